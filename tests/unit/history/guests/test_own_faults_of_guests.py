"""Guests that their own settings or disks keep from starting, running or using the network."""

import os

import pytest
from support.bundles.pve import case, pack
from support.bundles.query_outputs import query_output

from pveforensics import pipeline
from pveforensics.findings.requirements import rejected_settings
from pveforensics.resources import read_table

COLLECTED = "2026-03-14T10:30:00+0000"
COLLECTED_S = 1773484200
HOOK_FAILED = (
    "run_buffer: 571 Script exited with status 1\nlxc_init: 845 Failed to run lxc.hook.pre-start for container"
)
INIT_FAILED = "sync_wait: 34 An error occurred in another process (expected sequence number 7)"
ROOTFS = "rootfs: local:200/vm-200-disk-0.raw"
NET = "net0: name=eth0,bridge=vmbr0,gw=10.0.0.1,ip=10.0.0.50/24"
INTERFACES = """auto vmbr0
iface vmbr0 inet static
  address 10.0.0.11/24
  gateway 10.0.0.1
  bridge-ports eno1
auto vmbr1
iface vmbr1 inet static
  address 10.9.0.11/24
  bridge-ports eno2
"""


def listing(kind, *rows):
    return {f"commands/{kind}.txt": query_output("alpha", kind, rows, COLLECTED)}


def guest(kind, settings, status, vmid=200):
    directory = "lxc" if kind == "ct" else "qemu-server"
    state = {"vmid": vmid, "type": kind, "node": "alpha", "status": status, "time": COLLECTED_S}
    return {f"etc/pve/nodes/alpha/{directory}/{vmid}.conf": f"memory: 512\nonboot: 1\n{settings}\n"} | listing(
        "guest_states", state
    )


def failed_start(kind, settings, output, vmid=200):
    """Return a stopped guest and its task log, which ends with the usual error unless the output has its own."""
    task = "vzstart" if kind == "ct" else "qmstart"
    if "TASK ERROR" not in output:
        error = f"startup for container '{vmid}' failed" if kind == "ct" else "QEMU exited with code 1"
        output += f"\nTASK ERROR: {error}"
    upid = f"UPID:alpha:{vmid:08X}:00009000:{COLLECTED_S - 60:08X}:{task}:{vmid}:root@pam:"
    return guest(kind, settings, "stopped", vmid) | {f"var/log/pve/tasks/0/{upid}": f"{output}\n"}


def root_with(settings="", **facts):
    row = {"vmid": 200, "option": "rootfs", "path": "/vz/a.raw", "state": "clean", **facts}
    return failed_start("ct", f"{ROOTFS}\n{settings}", HOOK_FAILED) | listing("container_disks", row)


def running(settings=NET, **facts):
    row = {"vmid": 200, "status": "running", "uptime": 600, "addressed": "yes", "gateway": "10.0.0.1", **facts}
    return guest("ct", settings, "running") | listing("container_states", row) | {"etc/network/interfaces": INTERFACES}


def analyze(files):
    result = case({f"alpha/{path}": text for path, text in files.items()})
    return result, "\n".join(step.command or "" for repair in result.repairs for step in repair.steps)


FAULTS = {
    "names CPUs that the node lacks": (
        failed_start("vm", "affinity: 8-11", "taskset: failed to set pid 12's affinity: Invalid argument"),
        "qm set 200 --delete affinity",
    ),
    "not supported by the installed QEMU": (
        failed_start("vm", "machine: pc-q35-11.0,viommu=intel", "kvm: unsupported machine type"),
        "--machine q35,viommu=intel",
    ),
    "b:200/b.raw is in use": (
        failed_start(
            "vm", "scsi0: a:200/a.raw\nscsi1: b:200/b.raw", 'kvm: -device scsi-hd,id=scsi1: Failed to get "write" lock'
        ),
        "fuser",
    ),
    "is immutable": (root_with(immutable="/etc/resolv.conf"), "rootfs/etc/.pve-ignore.resolv.conf"),
    "/sbin/init in the container does not exist": (root_with(init="missing", uid=0), "pct mount 200"),
    "contains no operating system": (root_with(init="missing"), "pct start 200"),
    "names a program that cannot be run": (
        failed_start(
            "ct",
            f"{ROOTFS}\nentrypoint: /gone.sh",
            INIT_FAILED,
        ),
        "200.conf",
    ),
    "is invalid": (
        failed_start(
            "ct",
            f"{NET},hwaddr=BD",
            "vm 200 - unable to parse value of 'net0' - format error\nTASK ERROR: format error hwaddr: invalid format",
        ),
        "200.conf",
    ),
    "mapping share does not exist": (
        failed_start("vm", "virtiofs0: share", "TASK ERROR: Directory ID share does not exist."),
        "qm start 200",
    ),
    "h.sh” runs a command that fails": (
        failed_start(
            "vm",
            "hookscript: a:snippets/h.sh",
            "mountpoint: /mnt/nas: No such file or directory\n"
            "TASK ERROR: hookscript error for 200 on pre-start: command '/h.sh 200 pre-start' failed: exit code 1",
        ),
        "qm start 200",
    ),
    "container cannot be run": (
        root_with(init="executable") | failed_start("ct", ROOTFS, INIT_FAILED),
        "pct mount 200",
    ),
    "is full": (root_with(state="full"), "pct resize 200 rootfs"),
    "files of a privileged container": (root_with("unprivileged: 1", uid=0), "4{/^unprivileged/d}"),
    "symbolic link": (
        root_with("mp0: /media,mp=/media")
        | listing("referenced_paths", {"path": "/media", "state": "present", "resolved": "/tank"}),
        "--mp0 /tank,mp=/media",
    ),
    "no DHCP lease": (running("net0: name=eth0,bridge=vmbr0,ip=dhcp", addressed="no"), "pct reboot 200"),
    "its subnet is on vmbr0": (running(NET.replace("vmbr0", "vmbr1"), replies="no"), NET.removeprefix("net0: ")),
    "VLAN tag 7": (running(f"{NET},tag=7", replies="no"), "ip=10.0.0.50/24\n"),
    "frozen": (running(status="frozen"), "cgroup.freeze"),
    "SIGSTOP": (
        guest("vm", "", "running") | listing("guest_processes", {"vmid": 200, "type": "vm", "pid": 77, "state": "T"}),
        "kill -CONT 77",
    ),
}


@pytest.mark.parametrize("cause", FAULTS)
def test_the_headline_has_the_cause_and_the_repair_removes_it(cause):
    files, command = FAULTS[cause]
    result, commands = analyze(files)
    assert cause in result.summary.headline
    assert command in commands


@pytest.mark.parametrize(
    "files",
    [
        pytest.param(running(f"{NET},tag=7", replies="yes"), id="a VLAN that works"),
        pytest.param(running(f"{NET},tag=7"), id="a gateway that was not asked"),
        pytest.param(running(addressed="no", uptime=5), id="just started"),
        pytest.param(running(f"{NET},link_down=1", addressed="no"), id="disconnected at an unknown time"),
    ],
)
def test_an_unusual_network_is_no_failure(files):
    assert analyze(files)[0].at_end.ongoing == ()


def test_a_setting_is_not_blamed_for_an_error_about_a_disk():
    output = "kvm: -drive file=/a.raw,id=drive-scsi0: Could not read image"
    assert "args" not in analyze(failed_start("vm", "args: -no-hpet\nscsi0: a:200/a.raw", output))[1]


REFUSALS = read_table(rejected_settings.__file__, "rejected_settings.toml")["settings"]
EXAMPLES = dict(enumerate(((entry, example) for entry in REFUSALS for example in entry["examples"]), start=300))


@pytest.fixture(scope="module")
def causes_of_examples():
    """Analyze all examples at once, as the guests of one node."""
    files = listing("referenced_paths", {"path": "/srv/media", "state": "present"})
    for vmid, (_, example) in EXAMPLES.items():
        setting, output = example["setting"], example["output"]
        kind = "ct" if setting.startswith(("lxc.", "net0: name")) else "vm"
        is_from_child = setting.startswith("lxc.") or output.startswith(("kvm:", "taskset:"))
        files |= failed_start(kind, setting, output if is_from_child else f"TASK ERROR: {output}", vmid)
    needs = (state.fields for state in analyze(files)[0].history.intervals if state.state == "unmet")
    return {int(need["guest"].partition(":")[2]): need for need in needs if need["role"] == "cause"}


@pytest.mark.parametrize("vmid", EXAMPLES, ids=lambda vmid: EXAMPLES[vmid][1]["setting"])
def test_each_known_refusal_leads_to_its_setting_and_correction(causes_of_examples, vmid):
    entry, example = EXAMPLES[vmid]
    cause = causes_of_examples[vmid]
    assert cause["option"] == example["setting"].partition(":")[0]
    assert cause["problem"] == entry.get("problem", "rejected")
    assert cause["new_value"] == example.get("corrected", "")
    assert bool(cause.get("removes")) is (example.get("corrected") == "")


def test_a_mount_entry_is_not_blamed_for_another_mount():
    output = 'safe_mount: 1334 Operation not permitted - Failed to mount "proc" onto "/rootfs/proc"'
    result, _ = analyze(failed_start("ct", "lxc.mount.entry: /srv srv none bind", output))
    assert "lxc.mount.entry" not in result.summary.headline


def test_an_invalid_id_map_is_not_removed():
    output = 'Failed to parse config file "/var/lib/lxc/200/config" at line "lxc.idmap = u 0 100000"'
    result, commands = analyze(failed_start("ct", "lxc.idmap: u 0 100000", output))
    assert "lxc.idmap" in result.summary.headline
    check = r"sed '/^\[/q' /etc/pve/lxc/200.conf | grep ^lxc.idmap"
    assert [command for command in commands.splitlines() if "sed" in command] == [check]


def test_simultaneous_failures_with_different_causes_stay_apart():
    files = failed_start("vm", "lock: backup", "TASK ERROR: VM is locked (backup)", 200)
    files |= failed_start("vm", "cores: 1", "kvm: something new failed", 201)
    files |= failed_start("vm", "cpu: host", "kvm: CPU model 'host' requires KVM or HVF", 202)
    files |= failed_start("vm", "cpu: EPYC", "kvm: unable to find CPU model 'EPYC'", 203)
    starts = [finding for finding in analyze(files)[0].findings if finding.rule == "guest-start-failed"]
    assert len(starts) == 4


def test_a_long_startup_delay_explains_the_guests_behind_it():
    upid = f"UPID:alpha:00000100:00000900:{COLLECTED_S - 240:08X}:qmstart:100:root@pam:"
    lines = {
        25: "kernel: Linux version 6.8.12-13-pve (build@proxmox) #1 SMP",
        26: f"pve-guests[900]: <root@pam> starting task {upid}",
        30: "CRON[2302]: (root) CMD (true)",
    }
    files = guest("vm", "", "stopped")
    files["etc/pve/nodes/alpha/qemu-server/100.conf"] = "cores: 1\nonboot: 1\nstartup: order=1,up=3000\n"
    files["syslog"] = "".join(f"2026-03-14T10:{minute}:00+00:00 alpha {text}\n" for minute, text in lines.items())
    result, commands = analyze(files)
    assert "VM 100 has a startup delay of 3000 seconds" in result.summary.headline
    assert "qm start 200" in commands


@pytest.mark.parametrize(
    ("rules", "age_s", "is_reported"),
    [
        pytest.param("|IN SSH(ACCEPT)", 600, True, id="the only rule is disabled"),
        pytest.param("IN DROP\nGROUP web", 600, True, id="a drop comes first"),
        pytest.param("GROUP web\nIN DROP", 600, False, id="a group accepts something"),
        pytest.param("", 900_000, False, id="only a rule of the datacenter is new"),
    ],
)
def test_a_firewall_that_newly_drops_everything_cuts_its_guest_off(tmp_path, rules, age_s, is_reported):
    assert is_firewall_blamed(tmp_path, rules, age_s, "[group web]\nIN HTTP(ACCEPT)") is is_reported


def test_enabling_the_datacenter_firewall_cuts_off_a_guest_with_old_settings(tmp_path):
    assert is_firewall_blamed(tmp_path, "", 900_000, "")


def test_rules_that_cannot_be_loaded_cut_off_no_guest(tmp_path):
    error = "2026-03-14T10:29:55+00:00 alpha pve-firewall[313]: status update error: unable to apply firewall changes\n"
    assert not is_firewall_blamed(tmp_path, "", 600, "", syslog=error)


def test_rules_take_effect_although_the_logger_cannot_be_reloaded(tmp_path):
    reason = "command 'systemctl try-reload-or-restart pvefw-logger.service' failed: exit code 1"
    error = f"2026-03-14T10:29:55+00:00 alpha pve-firewall[313]: status update error: {reason}\n"
    assert is_firewall_blamed(tmp_path, "IN DROP\nIN HTTP(ACCEPT)", 600, "", syslog=error)


def test_a_copy_with_the_address_of_a_running_guest_stays_isolated(tmp_path):
    states = (
        {"vmid": vmid, "type": "ct", "node": "alpha", "status": "running", "time": COLLECTED_S} for vmid in (200, 201)
    )
    original = guest("ct", f"{NET},tag=7", "running", 201) | listing("guest_states", *states)
    assert not is_firewall_blamed(tmp_path, "", 600, "", **original)


def is_firewall_blamed(tmp_path, rules, age_s, cluster_rules, **other_files):
    """Analyze a guest whose files have the given age, while cluster.fw has just been saved."""
    files = running(f"{NET},firewall=1") | other_files
    files["etc/pve/firewall/cluster.fw"] = f"[OPTIONS]\nenable: 1\n{cluster_rules}\n"
    files["etc/pve/firewall/200.fw"] = f"[OPTIONS]\nenable: 1\n[RULES]\n{rules}\n"
    heading = f"# pveforensics collect 0.3.0 on alpha\n# began {COLLECTED}\noutcome\twhat\twhy\n"
    files["collect/manifest.tsv"] = heading + "".join(f"taken\t{name}\t\n" for name in files)
    for name, text in files.items():
        path = tmp_path / "alpha" / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)
        saved_s = COLLECTED_S - (60 if path.name == "cluster.fw" else age_s)
        os.utime(path, (saved_s, saved_s))
    headline = pipeline.analyze([str(tmp_path)], pack()).summary.headline
    return "drops all incoming connections" in headline


@pytest.mark.parametrize("state", ["missing", "present"])
def test_only_a_missing_memory_image_is_discarded(state):
    volume = "local:200/vm-200-state-suspend.raw"
    row = {"path": "/var/lib/vz/images/200/vm-200-state-suspend.raw", "volume": volume, "state": state}
    files = guest("vm", f"lock: suspended\nvmstate: {volume}", "stopped") | listing("referenced_paths", row)
    files["etc/pve/storage.cfg"] = "dir: local\n\tpath /var/lib/vz\n\tcontent images\n"
    assert ("--delete vmstate" in analyze(files)[1]) is (state == "missing")


def test_a_copy_that_fails_in_the_dump_directory_shows_a_full_backup_storage():
    upid = f"UPID:alpha:00000100:00009000:{COLLECTED_S - 60:08X}:vzdump:200:root@pam:"
    log = """INFO: starting new backup job: vzdump 200 --mode suspend --storage usb
INFO: Starting Backup of VM 200 (lxc)
ERROR: rsync: [generator] mkdir "/mnt/usb/dump/vzdump-lxc-200.tmp/bin" failed: No space left on device (28)
ERROR: Backup of VM 200 failed - command 'rsync --stats' failed: exit code 23
TASK ERROR: job errors
"""
    assert "storage usb was full" in analyze({f"var/log/pve/tasks/0/{upid}": log})[0].summary.headline
