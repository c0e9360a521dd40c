"""Kinds of fault from public reports that depend on more than one rule or file, each with a harmless twin."""

from datetime import datetime

import pytest
from support.bundles.query_outputs import query_output
from support.checks.case_facts import (
    cause_rule,
    fields_of,
    headline_rules,
    leading_incident,
    main_failure,
    missing_from,
    rules_of,
    time_of_day,
    whole_story,
)

from pveforensics.model import Options
from pveforensics.pipeline import analyze
from pveforensics.rulepack import load_pack
from pveforensics.rulepack.errors import look_up_error

PACK = load_pack(examples=False)
BOOT = "kernel: Linux version 6.8.12-4-pve (build@proxmox) #1 SMP"
CRON = "CRON[2101]: (root) CMD (true)"
GUESTS = "etc/pve/nodes/alpha"
SDN = {
    "etc/pve/sdn/controllers.cfg": "evpn: core\n\tasn 65000\n\tpeers 192.0.2.1\n\nbgp: edge\n\tasn 65000\n",
    "etc/pve/sdn/zones.cfg": "evpn: wide\n\tcontroller core\n\tvrf-vxlan 10\n\nsimple: lab\n\tdhcp dnsmasq\n",
    "etc/pve/sdn/vnets.cfg": "vnet: far\n\tzone wide\n\ttag 11\n\nvnet: near\n\tzone lab\n",
    f"{GUESTS}/qemu-server/100.conf": "memory: 512\nname: a\nnet0: virtio=BC:24:11:00:00:01,bridge=far\n",
    f"{GUESTS}/lxc/101.conf": "arch: amd64\nhostname: b\nnet0: name=eth0,bridge=near,ip=dhcp\n",
    f"{GUESTS}/lxc/102.conf": "arch: amd64\nhostname: c\nnet0: name=eth0,bridge=near,ip=192.0.2.9/24\n",
}


def case_of(folder, *lines, files=None):
    """Return the case of node alpha. Each line begins with its time on 14 March."""
    log = "".join(f"2026-03-14T{line[:8]}+00:00 alpha {line[9:]}\n" for line in lines)
    for path, text in {"journal.txt": log, **(files or {})}.items():
        file = folder / "alpha" / path
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text)
    return analyze([str(folder)], PACK, Options(logs=False))


@pytest.mark.parametrize("name", ["etc/pve/sdn/controllers.cfg", "etc/pve/sdn/controllers.txt"])
def test_a_controller_is_no_zone(tmp_path, name):
    files = {path: text for path, text in SDN.items() if "controllers" not in path}
    files[name] = "evpn: core\n\tasn 65000\n\tpeers 192.0.2.1\n"
    case = case_of(tmp_path, f"02:00:00 {CRON}", files=files)
    assert "requirement-unmet" not in {finding.rule for finding in case.findings}


def test_a_zone_that_only_a_controller_is_named_after_is_missing(tmp_path):
    files = SDN | {"etc/pve/sdn/vnets.cfg": "vnet: far\n\tzone core\n\nvnet: near\n\tzone lab\n"}
    case = case_of(tmp_path, f"02:00:00 {CRON}", files=files)
    assert [finding.guests for finding in case.findings if finding.rule == "requirement-unmet"] == [("vm:100",)]


@pytest.mark.parametrize(
    ("unit", "result", "zones", "users"),
    [
        ("frr", "start-limit-hit", "wide", "vm:100"),
        ("dnsmasq@lab", "timeout", "lab", "ct:101"),
        ("dnsmasq@other", "exit-code", None, None),
    ],
)
def test_a_failed_service_names_the_zone_and_the_guests_that_need_it(tmp_path, unit, result, zones, users):
    failure = f"02:10:00 systemd[1]: {unit}.service: Failed with result '{result}'."
    case = case_of(tmp_path, f"02:00:00 {CRON}", failure, f"02:30:00 {CRON}", files=SDN)
    fields = main_failure(case).facts[0].first.fields
    assert (fields.get("sdn_zones"), fields.get("sdn_users")) == (zones, users)


def forced_shutdown(minute):
    return (
        f"{minute}:25 upsmon[811]: UPS eaton@198.51.100.7: forced shutdown in progress",
        f"{minute}:25 upsmon[811]: Executing automatic power-fail shutdown",
        f"{minute}:30 systemd-logind[702]: System is powering down.",
        f"{minute}:50 systemd-journald[301]: Journal stopped",
    )


def test_the_shutdowns_after_a_test_of_the_ups_are_one_incident_with_their_cure(tmp_path):
    request = "02:30:25 upsmon[811]: Signal 10: User requested FSD"
    again = (f"02:40:00 {BOOT}", *forced_shutdown("02:40"), f"02:50:00 {BOOT}", *forced_shutdown("02:50"))
    case = case_of(tmp_path, request, *forced_shutdown("02:30"), *again)
    assert headline_rules(case) == {"ups-shuts-down-after-boot"}
    assert len(case.summary.incidents) == 1
    assert not fields_of(case, "on_battery")
    assert any("nut-server" in step.remedy.text for step in case.steps)


@pytest.mark.parametrize(
    ("ports", "rule"), [(("eno1", "eno2"), "network-loop-likely"), (("eno1", "eno1"), "network-loop")]
)
def test_a_loop_names_its_ports_and_no_bond(tmp_path, ports, rule):
    packets = (
        f"02:10:00 kernel: vmbr0: received packet on {port} with own address as source address" for port in ports
    )
    case = case_of(tmp_path, f"02:00:00 {CRON}", *packets)
    assert headline_rules(case) == {rule}
    assert not missing_from(main_failure(case).summary, *ports)
    assert not any("bonding" in step.remedy.command for step in case.steps)


@pytest.mark.parametrize(
    "error",
    [
        "I/O error, dev sdb, sector 81920 op 0x1:(WRITE) flags 0x0 phys_seg 1 prio class 2",
        "sd 3:0:0:0: [sdb] Synchronize Cache(10) failed: Result: hostbyte=DID_BAD_TARGET driverbyte=DRIVER_OK",
    ],
)
def test_a_failed_disk_leads_over_its_swap_errors(tmp_path, error):
    swap = "02:10:01 kernel: Write-error on swap-device (8:16:81928)"
    case = case_of(tmp_path, f"02:00:00 {CRON}", f"02:10:00 kernel: {error}", swap, f"02:30:00 {CRON}")
    assert "sdb" in case.summary.headline
    assert [finding.remedies for finding in case.findings if finding.rule == "swap-not-usable"] == [()]


def test_a_vm_that_takes_a_controller_is_the_cause_of_a_suspended_pool(tmp_path):
    upid = "UPID:alpha:003BC91D:0A31F7C2:69B4C431:qmstart:100:root@pam:"
    case = case_of(
        tmp_path,
        f"02:00:00 {BOOT}",
        "02:00:01 kernel: ahci 0000:03:00.0: AHCI 0001.0301 32 slots 6 ports 6 Gbps 0x3f impl SATA mode",
        f"02:13:05 pvedaemon[1501]: <root@pam> starting task {upid}",
        f"02:13:08 pvedaemon[1501]: <root@pam> end task {upid} OK",
        "02:13:12 kernel: WARNING: Pool 'tank' has encountered an uncorrectable I/O failure and has been suspended.",
        files={f"{GUESTS}/qemu-server/100.conf": "memory: 512\nname: nas\nhostpci0: 0000:03:00,pcie=1\n"},
    )
    assert cause_rule(case) == "disk-controller-taken"


@pytest.mark.parametrize(
    ("error", "is_damaged"),
    [("log I/O error -5", False), ("Metadata corruption detected at xfs_buf_ioend+0x5a/0x1d0 [xfs]", True)],
)
def test_a_stopped_file_system_is_called_damaged_only_with_evidence(tmp_path, error, is_damaged):
    stop = "02:10:00 kernel: XFS (sdb1): Filesystem has been shut down due to log error (0x2)."
    case = case_of(tmp_path, f"02:00:00 {CRON}", f"02:10:00 kernel: XFS (sdb1): {error}", stop, f"02:30:00 {CRON}")
    assert leading_incident(case).impact_level == "critical"
    assert ("damaged" in leading_incident(case).impact_reason) is is_damaged


@pytest.mark.parametrize(
    ("time", "warning", "is_mentioned"),
    [
        ("02:29:00", "CPU: 2 PID: 0 at net/sched/sch_generic.c:525 dev_watchdog+0x23a/0x250", True),
        ("02:30:00", "mm/page_alloc.c:4512 at __alloc_pages+0x2f1/0x340, CPU#4: kvm/2210", True),
        ("01:10:00", "CPU: 2 PID: 0 at net/sched/sch_generic.c:525 dev_watchdog+0x23a/0x250", False),
    ],
)
def test_a_kernel_warning_just_before_a_reset_is_mentioned_but_is_not_its_cause(tmp_path, time, warning, is_mentioned):
    service = "01:00:20 systemd[1]: Started cron.service - Regular background program processing daemon."
    before = (f"01:00:00 {BOOT}", service, "01:00:30 pvestatd[1820]: starting server")
    lines = (*before, f"{time} kernel: WARNING: {warning}", f"02:30:00 {CRON}", f"02:32:00 {BOOT}")
    reset = main_failure(case_of(tmp_path, *lines))
    assert reset.rule == "boot-without-shutdown"
    assert bool(reset.headline.lead) is is_mentioned
    assert max(reset.causes, key=lambda cause: cause.confidence).cause != "kernel_panic"


@pytest.mark.parametrize(
    ("error", "is_of_server"),
    [
        ("backup connect failed: command error: Permission denied (os error 13)", True),
        ("unable to open chunk store 'main' at \"/mnt/main/.chunks\" - Permission denied (os error 13)", True),
        ('error at "etc/shadow": EACCES: Permission denied', False),
        ("backup connect failed: command error: permission check failed", False),
    ],
)
def test_denied_files_of_a_backup_server_are_told_from_those_of_its_client(error, is_of_server):
    known = look_up_error(error)
    assert (known is not None and known.meaning.id == "datastore-not-writable") is is_of_server


def start_task(time, kind, vmid, result="OK"):
    start_s = int(datetime.fromisoformat(f"2026-03-14T{time}+00:00").timestamp())
    upid = f"UPID:alpha:{vmid:08X}:00000C00:{start_s:08X}:{kind}:{vmid}:root@pam:"
    yield f"{time} pvedaemon[1501]: <root@pam> starting task {upid}"
    yield f"{time} pvedaemon[1501]: <root@pam> end task {upid} {result}"


WITH_QDEVICE = """totem {\n cluster_name: duo\n}\nquorum {\n device {\n model: net\n votes: 1\n }\n}\nnodelist {
node {\n name: alpha\n nodeid: 1\n ring0_addr: 192.0.2.11\n}\nnode {\n name: beta\n nodeid: 2\n ring0_addr: 192.0.2.12\n}\n}\n"""


@pytest.mark.parametrize(
    ("repair", "is_cause", "needs_repair"), [("", True, True), ("02:20:00", True, False), ("01:50:00", False, False)]
)
def test_a_failed_qdevice_client_belongs_to_the_quorum_that_it_cost(tmp_path, repair, is_cause, needs_repair):
    lines = [
        "01:40:00 systemd[1]: corosync-qdevice.service: Failed with result 'exit-code'.",
        f"02:00:00 {CRON}",
        "02:13:07 corosync[1532]:   [TOTEM ] A new membership (1.2a) was formed. Members left: 2",
        "02:13:07 corosync[1532]:   [QUORUM] Members[1]: 1",
        "02:13:07 pmxcfs[1400]: [status] notice: node lost quorum",
        "02:16:00 corosync[1532]:   [TOTEM ] A new membership (1.2e) was formed. Members joined: 2",
        "02:16:00 corosync[1532]:   [QUORUM] Members[2]: 1 2",
        "02:16:00 pmxcfs[1400]: [status] notice: node has quorum",
        f"02:30:00 {CRON}",
    ]
    lines += [f"{repair} systemd[1]: Started corosync-qdevice.service - Corosync Qdevice daemon."] if repair else []
    case = case_of(tmp_path, *sorted(lines), files={"etc/pve/corosync.conf": WITH_QDEVICE})
    assert [loss["qdevice"] for loss in fields_of(case, "votes_lost")] == ["down" if is_cause else ""]
    steps = [step for step in case.steps if "qdevice-client-not-running" in rules_of(case, step.findings)]
    assert any(step.purpose == "now" for step in steps) is needs_repair


@pytest.mark.parametrize(("vmids", "time"), [((100,), "02:33"), ((100, 101, 102, 103), "02:33"), ((100, 101), "01:20")])
def test_the_error_of_a_start_after_a_crash_is_told(tmp_path, vmids, time):
    error = "iSCSI helper could not reach its portal"
    running = [line for vmid in vmids for line in start_task("01:30:00", "qmstart", vmid)]
    failing = [line for vmid in vmids for line in start_task(f"{time}:00", "qmstart", vmid, error)]
    others = ("01:00:30 pvestatd[1820]: starting server", f"02:30:00 {CRON}", f"02:32:00 {BOOT}", f"02:50:00 {CRON}")
    files = {f"{GUESTS}/qemu-server/{vmid}.conf": "memory: 512\nonboot: 1\n" for vmid in vmids}
    lines = sorted((f"01:00:00 {BOOT}", *running, *failing, *others), key=lambda line: line[:8])
    case = case_of(tmp_path, *lines, files=files)
    assert whole_story(case).count(error) == (1 if time > "02:32" else 0)


def ha_status(time, node, state):
    stamp = f"Sat Mar 14 {time} 2026"
    lrms = "".join(f"lrm {name} (active, {stamp})\n" for name in ("alpha", "beta"))
    return f"quorum OK\nmaster alpha (active, {stamp})\n{lrms}service ct:200 ({node}, {state})\n\n"


@pytest.mark.parametrize("last_state", ["error", "started"])
def test_repeated_outputs_date_a_failover_into_the_error_state(tmp_path, last_state):
    runs = (("02:10:00", "beta", "started"), ("02:12:00", "alpha", "error"), ("02:20:00", "alpha", last_state))
    (tmp_path / "watch.txt").write_text("".join(ha_status(*run) for run in runs))
    case = analyze([str(tmp_path)], PACK, Options(logs=False))
    assert (main_failure(case).guests, time_of_day(main_failure(case).start)) == (("ct:200",), "02:12:00")
    assert [error["moved_from"] for error in fields_of(case, "error")] == ["beta"]
    assert (leading_incident(case).status == "recovered") is (last_state == "started")


@pytest.mark.parametrize("folders", [("pre", "post"), ("monday", "tuesday")])
def test_the_folders_of_outputs_with_headings_are_no_nodes(tmp_path, folders):
    notes = "Drill\nStarted 2026-03-14 02:09:00 UTC\nPull the power of beta\nRun on all nodes\nAsk before a reset\n\n"
    for folder, time in zip(folders, ("02:10:00", "02:20:00"), strict=True):
        outputs = (f"##### {node} #####\n{ha_status(time, 'alpha', 'started')}" for node in ("alpha", "beta"))
        (tmp_path / folder).mkdir()
        (tmp_path / folder / "state.txt").write_text(notes + "".join(outputs))
    assert [node.name for node in analyze([str(tmp_path)], PACK, Options(logs=False)).nodes] == ["alpha", "beta"]


DOCKER_ID = "3f2a1b4c5d6e" + "0" * 52


@pytest.mark.parametrize(
    ("cgroup", "name"),
    [
        (f"/lxc/101/ns/system.slice/docker-{DOCKER_ID}.scope", "Docker container 3f2a1b4c5d6e in CT 101"),
        (f"/lxc/101/ns/docker/{DOCKER_ID}", "Docker container 3f2a1b4c5d6e in CT 101"),
        ("/lxc/101/ns/user.slice/run-r51.scope", "run-r51.scope in CT 101"),
        ("/lxc/101", "CT 101"),
    ],
)
def test_an_oom_kill_names_the_cgroup_whose_limit_was_reached(tmp_path, cgroup, name):
    victim = cgroup if "/ns/" in cgroup else f"{cgroup}/ns/system.slice/docker-{DOCKER_ID}.scope"
    case = case_of(
        tmp_path,
        "02:13:07 kernel: memory: usage 262144kB, limit 262144kB, failcnt 20",
        f"02:13:07 kernel: oom-kill:constraint=CONSTRAINT_MEMCG,oom_memcg={cgroup},task_memcg={victim},task=java,pid=7",
        files={f"{GUESTS}/lxc/101.conf": "arch: amd64\nmemory: 4096\n"},
    )
    assert case.summary.headline.startswith(name)
    assert "256 MiB" in whole_story(case)
    assert bool(fields_of(case, "exhausted")[0]["raised_to"]) is (name == "CT 101")


def lost_disk(tmp_path, passed, error_time="02:13:09", group_of_gpu="15"):
    """Return the case of I/O errors on the disk of a SATA controller, around the start of a VM with a PCI device."""
    groups = {"0000:03:00.0": "14", "0000:04:00.0": group_of_gpu}
    devices = [{"address": address, "iommu_group": group} for address, group in groups.items()]
    lines = (
        f"02:00:00 {BOOT}",
        "02:00:01 kernel: ahci 0000:03:00.0: AHCI 0001.0301 32 slots 6 ports 6 Gbps 0x3f impl SATA mode",
        "02:00:01 kernel: scsi host0: ahci",
        "02:00:02 kernel: sd 0:0:0:0: [sdb] Attached SCSI disk",
        *start_task("02:13:05", "qmstart", 100),
        f"{error_time} kernel: I/O error, dev sdb, sector 81920 op 0x1:(WRITE) flags 0x0 phys_seg 1 prio class 2",
        f"02:30:00 {CRON}",
    )
    files = {
        f"{GUESTS}/qemu-server/100.conf": f"memory: 512\nhostpci0: {passed}\n",
        "commands/pci-devices.txt": query_output("alpha", "pci_devices", devices, "2026-03-14T02:31:00+0000"),
    }
    return case_of(tmp_path, *sorted(lines, key=lambda line: line[:8]), files=files)


@pytest.mark.parametrize(("passed", "group"), [("03:00", "15"), ("04:00", "14")], ids=["itself", "its IOMMU group"])
def test_a_passthrough_explains_the_errors_of_the_disks_that_it_took(tmp_path, passed, group):
    assert cause_rule(lost_disk(tmp_path, passed, group_of_gpu=group)) == "disk-controller-taken"


@pytest.mark.parametrize(("passed", "time"), [("04:00", "02:13:09"), ("03:00", "02:12:00")], ids=["other", "later"])
def test_a_passthrough_explains_no_other_disk_errors(tmp_path, passed, time):
    assert not fields_of(lost_disk(tmp_path, passed, time), "taken")
