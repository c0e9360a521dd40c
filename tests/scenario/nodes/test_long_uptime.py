"""The logs of a node that has been up for months begin after its boot, and after the starts of its guests."""

from datetime import UTC, datetime, timedelta

import pytest
from support.bundles.collected_state import DAY, case_of, log, output
from support.bundles.query_outputs import query_output
from support.checks.case_facts import leading_incident, leading_rows, main_failure, time_of_day

BOOT = "kernel: Linux version 6.8.12-13-pve (build@proxmox) #1 SMP PREEMPT_DYNAMIC"
LOGIN = "pvedaemon[900]: <root@pam> successful auth for user 'root@pam'"
CRASH = (f"09:30:00 {LOGIN}", f"09:40:00 {BOOT}")
NO_ISO = "volume 'local:iso/installer.iso' does not exist"
STORAGES = """dir: local\n\tpath /var/lib/vz\n\tcontent iso

lvmthin: thin\n\tthinpool data\n\tvgname pve\n\tcontent images,rootdir

nfs: nas\n\texport /vm\n\tpath /mnt/pve/nas\n\tserver 192.0.2.20\n\tcontent images

nfs: attic\n\texport /dump\n\tpath /mnt/pve/attic\n\tserver 192.0.2.21\n\tcontent backup
"""


def upid(time, kind, vmid=""):
    start_s = int(datetime.fromisoformat(f"{DAY}T{time}+00:00").timestamp())
    return f"UPID:oak:{vmid or 99:08X}:00000C00:{start_s:08X}:{kind}:{vmid}:root@pam:"


def task(time, kind, vmid, *texts, result="OK"):
    yield f"{time} pvedaemon[900]: <root@pam> starting task {upid(time, kind, vmid)}"
    yield from (f"{time} {text}" for text in texts)
    yield f"{time} pvedaemon[900]: <root@pam> end task {upid(time, kind, vmid)} {result}"


def start_by_user(time, vmid):
    return task(time, "qmstart", vmid, f"pvedaemon[901]: VM {vmid} started with PID 5{vmid}.")


def autostart(minute, errors):
    """Yield the start of the VMs at boot. `errors` has the error of each, which is empty if it starts."""
    yield f"{minute}:00 pve-guests[700]: <root@pam> starting task {upid(f'{minute}:00', 'startall')}"
    for second, (vmid, error) in enumerate(errors.items(), 10):
        time = f"{minute}:{second}"
        yield f"{time} pve-guests[701]: <root@pam> starting task {upid(time, 'qmstart', vmid)}"
        yield f"{time} pve-guests[{vmid}]: start VM {vmid}: {upid(time, 'qmstart', vmid)}"
        if error:
            yield f"{time} pvesh[700]: Starting VM {vmid} failed: {error}"
        else:
            yield f"{time} pve-guests[{vmid}]: VM {vmid} started with PID 4{vmid}."
    yield f"{minute}:50 pve-guests[700]: <root@pam> end task {upid(f'{minute}:00', 'startall')} OK"


def offline(storage, first_minute, last_minute):
    times = (f"09:{minute:02}:{tens}5" for minute in range(first_minute, last_minute) for tens in range(6))
    return [f"{time} pvestatd[800]: storage '{storage}' is not online" for time in times]


def vm(vmid, options="onboot: 1\n", storage="thin"):
    return {f"etc/pve/nodes/oak/qemu-server/{vmid}.conf": f"memory: 512\nscsi0: {storage}:vm-{vmid}-disk-0\n{options}"}


def listing(statuses):
    rows = "".join(f"{vmid:>10} test {status} 512 8.00 0\n" for vmid, status in statuses.items())
    return {"commands/qm-list.txt": output("qm list", f"      VMID NAME STATUS MEM(MB) BOOTDISK(GB) PID\n{rows}")}


def analyze(folder, lines, files, earlier=""):
    files = {
        "var/log/syslog": earlier + log(f"09:00:00 {LOGIN}", f"09:55:00 {LOGIN}", *lines),
        "etc/pve/storage.cfg": STORAGES,
        **files,
    }
    return case_of(folder, {f"oak/{path}": text for path, text in files.items()})


def rows_of(case, subject):
    return [
        (row.effect, time_of_day(row.start), time_of_day(row.end)) for row in case.outages if row.subject == subject
    ]


@pytest.fixture(scope="module")
def power_cut(tmp_path_factory):
    lines = [
        *offline("attic", 10, 30),
        "09:05:00 pveforensics-recorder[300]: recorder/1 service recorder is running",
        "09:05:00 pveforensics-recorder[300]: recorder/1 guest vm:104 is stopped",
        "09:05:00 pveforensics-recorder[300]: recorder/1 guest vm:105 is running",
        *CRASH,
        *autostart("09:41", {100: "", 101: "start failed: QEMU exited with code 1", 102: NO_ISO, 104: ""}),
        *(line for vmid in (101, 103, 105) for line in start_by_user("09:50:00", vmid)),
    ]
    files = vm(100) | vm(101) | vm(102) | vm(103, "") | vm(104) | vm(105, "")
    return analyze(tmp_path_factory.mktemp("power-cut"), lines, files)


@pytest.mark.parametrize(
    ("vmid", "end", "basis"),
    [
        pytest.param(100, "09:41:10", "inferred", id="started at boot"),
        pytest.param(101, "09:50:00", "inferred", id="its start at boot failed"),
        pytest.param(105, "09:50:00", "logged", id="running according to the recorder"),
    ],
)
def test_a_guest_that_was_running_is_down_from_the_crash(power_cut, vmid, end, basis):
    assert rows_of(power_cut, f"vm:{vmid}") == [("down", "09:30:00", end)]
    assert [row.basis for row in leading_rows(power_cut) if row.subject == f"vm:{vmid}"] == [basis]


@pytest.mark.parametrize(
    "vmid", [102, 103, 104], ids=["its defect is older", "only a user starts it", "stopped according to the recorder"]
)
def test_the_crash_takes_down_no_other_guest(power_cut, vmid):
    assert f"vm:{vmid}" not in {row.subject for row in leading_rows(power_cut)}


@pytest.mark.parametrize(("error", "is_merged"), [("start failed: QEMU exited with code 1", False), (NO_ISO, True)])
def test_a_missing_iso_image_explains_no_other_error(tmp_path, error, is_merged):
    starts = autostart("09:41", {101: error, 102: NO_ISO})
    case = analyze(tmp_path, [*CRASH, *starts], vm(101) | vm(102))
    failures = [finding for finding in case.findings if finding.rule == "guest-start-failed"]
    assert len(failures) == (1 if is_merged else 2)


def test_a_dead_backup_storage_is_no_part_of_a_crash(power_cut):
    assert main_failure(power_cut).class_ == "unclean_boot"
    assert rows_of(power_cut, "storage:attic@oak")
    assert "storage:attic@oak" not in {row.subject for row in leading_rows(power_cut)}


@pytest.mark.parametrize(("first_minute", "is_part"), [(0, False), (11, True)], ids=["already dead", "lost with it"])
def test_a_storage_that_is_dead_when_the_log_begins_is_no_effect_of_a_lost_uplink(tmp_path, first_minute, is_part):
    lines = [
        *offline("attic", first_minute, 60),
        *(f"10:{minute:02}:55 pvestatd[800]: storage 'attic' is not online" for minute in range(30)),
        "09:10:58 kernel: e1000e 0000:00:1f.6 eno1: NIC Link is Down",
        "09:10:58 kernel: vmbr0: port 1(eno1) entered disabled state",
        *offline("nas", 11, 20),
        "09:20:00 kernel: e1000e 0000:00:1f.6 eno1: NIC Link is Up 1000 Mbps Full Duplex, Flow Control: None",
    ]
    case = analyze(tmp_path, lines, vm(100, storage="nas"))
    owners = {row.subject: row.incident for row in case.outages}
    assert (owners["storage:attic@oak"] == owners["storage:nas@oak"]) is is_part
    known = [incident.incident for incident in case.summary.incidents if incident.long_standing]
    assert known == ([] if is_part else [owners["storage:attic@oak"]])


def test_a_lost_storage_of_guests_still_belongs_to_the_reset(tmp_path):
    case = analyze(tmp_path, [*offline("nas", 10, 30), *CRASH, *autostart("09:41", {100: ""})], vm(100, storage="nas"))
    assert {"storage:nas@oak", "node:oak", "vm:100"} <= {row.subject for row in leading_rows(case)}


def test_a_logged_boot_shows_that_a_guest_was_not_running(tmp_path):
    lines = [f"08:59:00 {BOOT}", *autostart("09:02", {100: ""}), *CRASH, *autostart("09:41", {100: "", 101: ""})]
    case = analyze(tmp_path, lines, vm(100) | vm(101))
    assert [(row.subject, row.basis) for row in leading_rows(case) if row.kind == "guest"] == [("vm:100", "logged")]


@pytest.mark.parametrize(("last_lines", "is_down"), [((), True), (("end task {} OK",), False)], ids=["cut", "complete"])
def test_a_shutdown_stops_the_guests_that_its_log_does_not_reach(tmp_path, last_lines, is_down):
    stop_all = upid("09:30:01", "stopall")
    lines = [
        "09:30:00 systemd-logind[500]: System is rebooting.",
        *(
            f"09:30:01 pve-guests[950]: <root@pam> {text.format(stop_all)}"
            for text in ("starting task {}", *last_lines)
        ),
        f"09:40:00 {BOOT}",
        *autostart("09:41", {100: ""}),
    ]
    assert bool(analyze(tmp_path, lines, vm(100)).guest_outages) is is_down


def test_a_guest_hangs_with_its_storage_before_it_is_stopped(tmp_path):
    timeout = "VM 100 qmp command failed - VM 100 qmp command 'query-proxmox-support' failed - got timeout"
    lines = [
        *offline("nas", 10, 30),
        *(f"09:{minute}:30 pvestatd[800]: {timeout}" for minute in range(11, 20)),
        *task("09:20:00", "qmstop", 100),
        *start_by_user("09:31:00", 100),
        *start_by_user("09:32:00", 101),
    ]
    case = analyze(tmp_path, lines, vm(100, storage="nas") | vm(101, storage="nas"))
    assert rows_of(case, "vm:100") == [("hung", "09:10:05", "09:20:00"), ("down", "09:20:00", "09:31:00")]
    assert not rows_of(case, "vm:101")


@pytest.mark.parametrize(("threads", "storages"), [(("kmmpd-dm-8", "jbd2/dm-8-8"), ["thin"]), (("jbd2/dm-8-8",), [])])
def test_multi_mount_protection_shows_that_a_stalled_volume_is_that_of_a_container(tmp_path, threads, storages):
    reports = (("09:10:00", 122), ("09:12:03", 245))
    text = "{} kernel: INFO: task {}:675 blocked for more than {} seconds."
    lines = [text.format(time, thread, seconds) for time, seconds in reports for thread in threads]
    case = analyze(tmp_path, lines, {"etc/pve/nodes/oak/lxc/200.conf": "rootfs: thin:vm-200-disk-0,size=4G\n"})
    stalls = [state for state in case.history.intervals if state.qualified_state == "storage.slow"]
    assert [stall.fields["ids"] for stall in stalls if stall.fields.get("ids")] == storages


MISSING_ISO = {
    "path": "/var/lib/vz/template/iso/installer.iso",
    "volume": "local:iso/installer.iso",
    "state": "missing",
}
BROKEN_VM = (
    vm(199, "onboot: 1\nide2: local:iso/installer.iso,media=cdrom\n")
    | listing({199: "stopped"})
    | {"commands/referenced-paths.txt": query_output("oak", "referenced_paths", [MISSING_ISO], f"{DAY}T10:29:00+0000")}
)
BACKUP_FAILS = (
    "09:10:00 pvescheduler[950]: INFO: Starting Backup of VM 100 (qemu)",
    "09:10:30 pvescheduler[950]: ERROR: Backup of VM 100 failed - vma_queue_write: write error - Broken pipe",
)


def test_a_defect_of_unknown_age_leads_if_nothing_is_seen_to_fail(tmp_path):
    case = analyze(tmp_path, [], BROKEN_VM)
    assert main_failure(case).guests == ("vm:199",)
    assert not leading_incident(case).long_standing


@pytest.mark.parametrize(
    ("lines", "leader"),
    [
        pytest.param(BACKUP_FAILS, "vm:100", id="it is only listed as stopped"),
        pytest.param([*BACKUP_FAILS, *task("09:20:00", "qmstart", 199, result=NO_ISO)], "vm:199", id="a user needs it"),
    ],
)
def test_a_defect_of_unknown_age_gives_way_to_a_logged_failure(tmp_path, lines, leader):
    assert main_failure(analyze(tmp_path, lines, BROKEN_VM | vm(100))).guests == (leader,)


def test_a_failed_start_at_boot_does_not_date_a_defect(tmp_path):
    case = analyze(tmp_path, [*CRASH, *autostart("09:41", {100: "", 199: NO_ISO})], BROKEN_VM | vm(100))
    assert main_failure(case).class_ == "unclean_boot"


def test_a_guest_that_has_been_stopped_throughout_days_of_logs_is_a_known_problem(tmp_path):
    first = datetime.fromisoformat(DAY).replace(hour=9, tzinfo=UTC) - timedelta(days=3)
    times = (first + timedelta(minutes=minutes) for minutes in range(0, 3 * 24 * 60, 20))
    earlier = "".join(f"{time.isoformat()} oak CRON[4242]: (root) CMD (true)\n" for time in times)
    assert leading_incident(analyze(tmp_path, [], BROKEN_VM, earlier)).long_standing


@pytest.mark.parametrize(("state", "is_armed"), [("started", True), ("ignored", False)])
def test_a_running_ha_guest_shows_that_ha_is_armed(tmp_path, state, is_armed):
    files = vm(100) | listing({100: "running"}) | {"etc/pve/ha/resources.cfg": f"vm: 100\n\tstate {state}\n"}
    case = analyze(tmp_path, [], files)
    assert any(state.qualified_state == "ha.armed" for state in case.history.intervals) is is_armed


def test_a_guest_that_ha_fails_to_start_is_down_from_the_crash(tmp_path):
    lines = [*CRASH, "09:42:00 pve-ha-lrm[980]: unable to start service vm:100", *start_by_user("09:50:00", 100)]
    assert rows_of(analyze(tmp_path, lines, vm(100, "")), "vm:100") == [("down", "09:30:00", "09:50:00")]


def test_the_recorder_counts_before_its_first_hourly_summary(tmp_path):
    changes = (("09:10:06", "hung (was=responding age=6)"), ("09:15:00", "responding (was=hung age=0)"))
    lines = [f"{time} pveforensics-recorder[300]: recorder/1 storage nas is {state}" for time, state in changes]
    case = analyze(tmp_path, lines, {})
    assert rows_of(case, "storage:nas@oak") == [("hung", "09:10:00", "09:15:00")]


@pytest.mark.parametrize(
    ("lines", "files"),
    [
        ([*task("09:48:00", "qmclone", 100), *start_by_user("09:50:00", 101)], {}),
        ([*task("09:48:00", "qmcreate", 101), *start_by_user("09:50:00", 101)], {}),
        ([*task("09:48:00", "qmrestore", 101)], listing({100: "running", 101: "stopped"})),
        (["09:48:00 pvedaemon[900]: <root@pam> update VM 101: -onboot 1"], {}),
        ([], vm(101, "onboot: 1\ntemplate: 1\n")),
        ([], {"etc/pve/ha/resources.cfg": "vm: 101\n\tstate stopped\n"}),
    ],
    ids=["cloned later", "created later", "restored later", "set to start later", "a template", "stopped by HA"],
)
def test_a_guest_that_the_boot_passed_over_was_not_running_before_the_crash(tmp_path, lines, files):
    case = analyze(tmp_path, [*CRASH, *autostart("09:41", {100: ""}), *lines], vm(100) | vm(101) | files)
    assert {row.subject for row in case.outages if row.kind == "guest"} == {"vm:100"}


def restart_of_network(tmp_path, lines):
    """Return the case of a restart of networking at 09:10, after which the port of CT 200 is on its bridge again."""
    restart = (
        "09:10:00 systemd[1]: Stopping networking.service - Network initialization...",
        "09:10:02 systemd[1]: Stopped networking.service - Network initialization.",
        "09:10:05 systemd[1]: Finished networking.service - Network initialization.",
    )
    link = "{}: {}: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc noqueue {}state UP group default qlen 1000\n"
    links = "1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue state UNKNOWN group default qlen 1000\n"
    links += link.format(2, "eno1", "master vmbr0 ") + link.format(8, "vmbr0", "")
    links += "    inet 192.0.2.11/24 scope global vmbr0\n"
    links += link.format(9, "veth200i0@if2", "master vmbr0 ")
    files = {
        "etc/pve/nodes/oak/lxc/200.conf": "rootfs: thin:vm-200-disk-0,size=4G\nnet0: name=eth0,bridge=vmbr0,ip=dhcp\n",
        "commands/ip-address.txt": output("ip address", links),
    }
    return analyze(tmp_path, [*restart, *lines], files)


UNIT_ENDS = "systemd[1]: pve-container@200.service: Deactivated successfully."
UNIT_STARTS = "systemd[1]: Started pve-container@200.service - PVE LXC Container: 200."


@pytest.mark.parametrize(
    "lines",
    [
        pytest.param([*task("09:20:00", "vzreboot", 200, UNIT_ENDS, UNIT_STARTS)], id="rebooted"),
        pytest.param([*task("09:20:00", "vzreboot", 200)], id="rebooted without lines of its unit"),
        pytest.param(
            [*task("09:19:00", "vzstop", 200, UNIT_ENDS), *task("09:20:00", "vzstart", 200, UNIT_STARTS)], id="stopped"
        ),
        pytest.param([f"09:19:00 {UNIT_ENDS}", *task("09:20:00", "vzstart", 200, UNIT_STARTS)], id="halted inside"),
        pytest.param([f"09:19:58 {UNIT_ENDS}", f"09:20:00 {UNIT_STARTS}"], id="rebooted inside"),
    ],
)
def test_a_container_that_is_restarted_later_had_lost_its_port_in_a_restart_of_the_network(tmp_path, lines):
    assert rows_of(restart_of_network(tmp_path, lines), "ct:200")[0][:2] == ("unreachable", "09:10:02")


def test_the_first_restart_of_a_container_attaches_its_port(tmp_path):
    inside = (f"09:19:58 {UNIT_ENDS}", f"09:20:00 {UNIT_STARTS}")
    report = restart_of_network(tmp_path, [*inside, *task("09:50:00", "vzreboot", 200, UNIT_ENDS, UNIT_STARTS)])
    ends = [end for effect, _, end in rows_of(report, "ct:200") if effect == "unreachable"]
    assert max(ends) <= "09:20:00"


def test_a_container_that_is_only_started_later_had_no_port_to_lose(tmp_path):
    assert not rows_of(restart_of_network(tmp_path, task("09:20:00", "vzstart", 200, UNIT_STARTS)), "ct:200")


FENCE = (
    "09:30:20 pve-ha-crm[88]: node 'oak': state changed from 'online' => 'unknown'",
    "09:31:20 pve-ha-crm[88]: node 'oak': state changed from 'unknown' => 'fence'",
    "09:32:20 pve-ha-crm[88]: fencing: acknowledged - got agent lock for node 'oak'",
)
OF_SYSTEM = ("CRON[7]: (root) CMD (true)", "systemd[1]: idle", "chronyd[3]: idle", "smartd[4]: idle")
OF_USER = {"user-1000.log": ["09:30:00 sudo[77]: pam_unix(sudo:session): session closed for user root"]}


@pytest.mark.parametrize(
    ("old_boot", "rule"),
    [
        pytest.param({"system.log": [f"09:28:00 {text}" for text in OF_SYSTEM]} | OF_USER, "boot-without-shutdown"),
        pytest.param({"system@0006-64f7.journal~": [f"09:30:00 {OF_SYSTEM[0]}"]}, "boot-without-shutdown"),
        pytest.param({"system.log": [f"07:28:00 {text}" for text in OF_SYSTEM]} | OF_USER, "lost-to-ha"),
        pytest.param(OF_USER, "lost-to-ha"),
    ],
    ids=[
        "a user logged the last line",
        "the journal was set aside",
        "the system log ends hours earlier",
        "no system log",
    ],
)
def test_a_crash_needs_only_the_last_minutes_of_the_system_log(tmp_path, old_boot, rule):
    logs = old_boot | {"system.journal": [f"09:40:00 {text}" for text in (BOOT, *OF_SYSTEM)]}
    texts = {name: "".join(f"{DAY}T{line[:8]}+00:00 oak {line[9:]}\n" for line in own) for name, own in logs.items()}
    files = {f"oak/{name}": text for name, text in texts.items()} | {"elm/syslog": log(*FENCE, node="elm")}
    assert main_failure(case_of(tmp_path, files)).rule == rule


def test_a_metric_server_that_is_down_is_no_part_of_a_failed_start(tmp_path):
    error = "pvestatd[800]: node status update error: metrics send error 'influx': failed to send metrics: Connection refused"
    polls = [f"09:{minute}:10 {error}" for minute in range(41, 55)]
    case = analyze(tmp_path, [*CRASH, *autostart("09:41", {199: NO_ISO}), *polls], BROKEN_VM)
    incidents = {finding: incident.id for incident in case.incidents for finding in incident.findings}
    by_rule = {finding.rule: incidents.get(finding.id) for finding in case.findings}
    assert by_rule["metrics-not-sent"] != by_rule["guest-start-failed"]
