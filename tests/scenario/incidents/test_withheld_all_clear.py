"""A logged fact after which guests can be out in silence gets no all-clear, and is no outage either."""

from datetime import datetime

import pytest
from support.bundles.collected_state import DAY, PACK, case_of, log, output
from support.bundles.metric_files import DB, rrd_file
from support.checks.case_facts import found_status, missing_from, time_of_day
from support.recordings.index import recording_path
from support.shared_cases import recording_case

from pveforensics import pipeline
from pveforensics.model import Options, Status

VM_LIST = (
    "      VMID NAME   STATUS     MEM(MB)    BOOTDISK(GB) PID\n       100 web    running    512        8.00 1234\n"
)
FAILED = "VM 100 qmp command failed - VM 100 qmp command '{}' failed - {}"
TIMEOUT = FAILED.format("query-version", "unable to connect to VM 100 qmp socket - timeout after 50 retries")
AGENT_TIMEOUT = FAILED.format("guest-ping", "got timeout")
NETWORK = "systemd[1]: {} networking.service - Network initialization."
RESTART = (
    f"10:10:00 {NETWORK.format('Stopping')}..",
    f"10:10:02 {NETWORK.format('Stopped')}",
    f"10:10:05 {NETWORK.format('Finished')}",
)
BOOT = "kernel: Linux version 6.8.12-13-pve (build@proxmox) #1 SMP PREEMPT_DYNAMIC"


def seconds(time):
    return int(datetime.fromisoformat(f"{DAY}T{time}+00:00").timestamp())


def task(time, kind, *texts):
    upid = f"UPID:oak:00000064:00000C00:{seconds(time):08X}:{kind}:100:root@pam:"
    lines = (f"qm[9]: <root@pam> starting task {upid}", *texts, f"qm[9]: <root@pam> end task {upid} OK")
    return [f"{time} {line}" for line in lines]


def start(time):
    return task(time, "qmstart", "qm[10]: VM 100 started with PID 1234.")


def analyze(tmp_path, lines, counter=None):
    """Return the case of a node with VM 100. `counter` is its disk counter in the last poll of pvestatd."""
    files = {
        "oak/var/log/syslog": log(*lines),
        "oak/etc/pve/nodes/oak/qemu-server/100.conf": "name: web\nnet0: virtio=BC:24:11:00:01:00,bridge=vmbr0\n",
        "oak/commands/qm-list.txt": output("qm list", VM_LIST),
    }
    if counter is not None:
        values = f"1:0:134217728:19922944:67108864:0:90:0:{counter}:{counter}:19922944:0:0:0:0:0:0"
        files["oak/etc/pve/.rrd"] = f"pve-vm-9.0/100:90000:web:running:0:{seconds('10:29:00')}:{values}\n"
    return case_of(tmp_path, files)


def commands(case):
    return [step.remedy.command for step in case.steps]


def unplanned_guests(case):
    return [row.subject for row in case.outages if row.kind == "guest" and not row.planned]


def test_a_frozen_vm_with_one_timeout_is_in_doubt():
    case = recording_case("qemu-process-frozen")
    assert (found_status(case), time_of_day(case.summary.at)) == (Status.UNKNOWN, "07:22:28")
    assert "qm status 1004 --verbose" in commands(case)
    assert "5" not in case.at_end.brief
    assert unplanned_guests(case) == []


@pytest.mark.parametrize(
    ("lines", "counter"),
    [
        ([f"09:10:00 qm[9]: {TIMEOUT}"], "U"),
        ([f"10:25:00 qm[9]: {TIMEOUT}"], None),
        ([f"10:25:00 qm[9]: {TIMEOUT}"], 0),
        ([f"10:29:50 pvestatd[9]: {TIMEOUT}"], 512),
    ],
    ids=["the last poll got no counters", "no metrics", "a counter that can be a default", "after the last poll"],
)
def test_a_timeout_without_a_later_response_is_no_all_clear(tmp_path, lines, counter):
    case = analyze(tmp_path, lines, counter)
    assert found_status(case) is Status.UNKNOWN
    assert "qm status 100 --verbose" in commands(case)
    assert unplanned_guests(case) == []


@pytest.mark.parametrize(
    ("lines", "counter"),
    [
        ([f"10:25:00 qm[9]: {TIMEOUT}"], 512),
        ([], "U"),
        ([f"10:25:00 pvedaemon[9]: {AGENT_TIMEOUT}"], "U"),
        ([f"10:25:00 pvestatd[9]: {TIMEOUT}"], None),
        ([f"10:25:00 qm[9]: {TIMEOUT}", "10:26:00 vzdump[8]: INFO: Finished Backup of VM 100 (00:02:00)"], None),
        ([f"10:25:00 qm[9]: {TIMEOUT}", *task("10:26:00", "qmsnapshot")], None),
        ([f"10:25:00 qm[9]: {TIMEOUT}", *task("10:26:00", "qmstop"), *start("10:27:00")], None),
    ],
    ids=["polled since", "no timeout", "guest agent", "pvestatd fell silent", "backup", "snapshot", "new process"],
)
def test_a_vm_that_responded_again_is_not_in_doubt(tmp_path, lines, counter):
    assert "qm status 100 --verbose" not in commands(analyze(tmp_path, lines, counter))


@pytest.mark.parametrize(
    ("last_write", "rate", "is_in_doubt"),
    [("10:00:00", 4096, False), ("09:11:00", 4096, True), ("10:00:00", 0, True)],
    ids=["it wrote later", "its counters end with the timeout", "a rate that can be a default"],
)
def test_disk_activity_after_an_old_timeout_is_a_response(tmp_path, last_write, rate, is_in_doubt):
    def values_at(second):
        return {"cpu": 0.1, "diskwrite": rate} if second <= seconds(last_write) else {"cpu": 0.1}

    series = "pve-vm-9.0/100"
    history = tmp_path / "oak" / DB / series
    history.parent.mkdir(parents=True)
    history.write_bytes(rrd_file(series, seconds("10:28:00"), values_at, [("AVERAGE", 1, 80)]))
    case = analyze(tmp_path, [f"09:10:00 qm[9]: {TIMEOUT}"], "U")
    assert ("qm status 100 --verbose" in commands(case)) is is_in_doubt


def test_a_restart_of_the_network_soon_after_the_log_begins_is_not_its_boot():
    case = recording_case("networking-restarted-silently")
    assert (found_status(case), time_of_day(case.summary.at)) == (Status.UNKNOWN, "06:42:55")
    assert missing_from(case.summary.headline, "likely", "4", "VM 301", "CT 303") == []
    assert "bridge link show" in commands(case)
    assert unplanned_guests(case) == []


@pytest.mark.parametrize("is_rebooted", [False, True])
def test_a_reboot_of_the_guest_attaches_it_again(tmp_path, is_rebooted):
    reboot = [*task("10:20:00", "qmstop"), *start("10:20:10")] if is_rebooted else []
    case = analyze(tmp_path, [*start("09:05:00"), *RESTART, *reboot])
    expected = (Status.RECOVERED, "10:10:02") if is_rebooted else (Status.UNKNOWN, "10:10:00")
    assert (case.summary.status, time_of_day(case.summary.at)) == expected
    assert ("bridge link show" in commands(case)) is not is_rebooted


@pytest.mark.parametrize("kinds", [("qmreset",), ("qmpause", "qmresume")])
def test_a_guest_that_kept_its_process_is_not_attached_again(tmp_path, kinds):
    tasks = [line for minute, kind in enumerate(kinds, 20) for line in task(f"10:{minute}:00", kind)]
    case = analyze(tmp_path, [*start("09:05:00"), *RESTART, *tasks])
    assert "bridge link show" in commands(case)


@pytest.mark.parametrize(
    ("verbs", "is_attached"), [(("Stopping", "Stopped"), False), (("Reloading", "Reloaded"), True)]
)
def test_a_later_stop_of_the_network_undoes_the_restart_of_a_guest(tmp_path, verbs, is_attached):
    later = [f"10:25:00 {NETWORK.format(verbs[0])}..", f"10:25:02 {NETWORK.format(verbs[1])}"]
    case = analyze(tmp_path, [*start("09:05:00"), *RESTART, *task("10:20:00", "qmstop"), *start("10:20:10"), *later])
    assert found_status(case) is (Status.RECOVERED if is_attached else Status.UNKNOWN)
    assert ("bridge link show" in commands(case)) is not is_attached


def test_a_guest_that_started_after_a_further_restart_of_the_network_is_attached(tmp_path):
    again = [line.replace("10:10:", "10:22:") for line in RESTART]
    case = analyze(tmp_path, [*start("09:05:00"), *RESTART, *task("10:20:00", "qmstop"), *again, *start("10:23:00")])
    assert "bridge link show" not in commands(case)


def test_a_guest_that_started_during_a_further_restart_of_the_network_may_be_detached(tmp_path):
    stopping, *rest = (line.replace("10:10:", "10:22:") for line in RESTART)
    lines = [*start("09:05:00"), *RESTART, *task("10:20:00", "qmstop"), stopping, *start("10:22:01"), *rest]
    case = analyze(tmp_path, lines)
    assert "bridge link show" in commands(case)


def test_a_guest_that_was_migrated_before_a_further_restart_of_the_network_was_not_restarted(tmp_path):
    again = [line.replace("10:10:", "10:22:") for line in RESTART]
    upid = f"UPID:oak:00000064:00000C00:{seconds('10:20:00'):08X}:qmigrate:100:root@pam:"
    migration = [f"10:20:00 qm[9]: <root@pam> starting task {upid}", f"10:20:30 qm[9]: <root@pam> end task {upid} OK"]
    source = [*task("09:02:00", "qmstop"), *start("09:05:00"), *RESTART, *migration, *again]
    target = [line.replace("UPID:oak", "UPID:elm") for line in start("10:20:02")]
    files = {
        "oak/var/log/syslog": log(*source),
        "elm/var/log/syslog": log(*target, node="elm"),
        "oak/etc/pve/nodes/elm/qemu-server/100.conf": "name: web\nnet0: virtio=BC:24:11:00:01:00,bridge=vmbr0\n",
        "elm/commands/qm-list.txt": output("qm list", VM_LIST, node="elm"),
    }
    case = case_of(tmp_path, files)
    assert "network was restarted" in case.summary.headline


def test_the_stop_of_the_network_in_a_later_reboot_leaves_no_guest_detached(tmp_path):
    reboot = [
        "10:19:00 systemd-logind[5]: System is rebooting.",
        *task("10:19:10", "qmshutdown"),
        f"10:20:00 {NETWORK.format('Stopping')}..",
        f"10:20:02 {NETWORK.format('Stopped')}",
        "10:20:05 systemd-journald[3]: Journal stopped",
        f"10:20:40 {BOOT}",
        f"10:20:50 {NETWORK.format('Finished')}",
    ]
    case = analyze(tmp_path, [*start("09:05:00"), *RESTART, *reboot, *start("10:21:00")])
    assert "bridge link show" not in commands(case)


@pytest.mark.parametrize(
    "lines",
    [
        [f"10:10:00 {NETWORK.format('Reloading')}..", f"10:10:02 {NETWORK.format('Reloaded')}"],
        ["10:10:00 sudo[7]:     jlee : TTY=pts/0 ; PWD=/root ; USER=root ; COMMAND=/usr/sbin/ifreload -a"],
        ["10:10:00 sudo[7]:     jlee : TTY=pts/0 ; PWD=/root ; USER=root ; COMMAND=/bin/systemctl start networking"],
        [*task("10:05:00", "qmshutdown"), *RESTART, *start("10:15:00")],
        [*RESTART, "10:10:04 kernel: vmbr0: port 1(eno1) entered forwarding state"],
        [
            "10:09:00 systemd-logind[5]: System is rebooting.",
            *task("10:09:10", "qmshutdown"),
            *RESTART[:2],
            "10:10:05 systemd-journald[3]: Journal stopped",
            f"10:10:40 {BOOT}",
            f"10:10:50 {NETWORK.format('Finished')}",
            *start("10:11:00"),
        ],
    ],
    ids=[
        "reload",
        "ifreload",
        "start of the active unit",
        "no guest is running",
        "the ports stayed",
        "reboot of the node",
    ],
)
def test_work_on_the_network_that_detaches_no_guest_keeps_the_all_clear(tmp_path, lines):
    case = analyze(tmp_path, [*start("09:05:00"), *lines])
    assert case.summary.status is Status.NO_FAILURE
    assert unplanned_guests(case) == []


@pytest.mark.parametrize(
    ("name", "guest", "status"),
    [
        ("qemu-process-frozen", "1004", Status.UNKNOWN),
        ("qemu-process-frozen", "1002", Status.NO_FAILURE),
        ("networking-restarted-silently", "303", Status.UNKNOWN),
    ],
)
def test_the_report_about_one_guest_has_only_its_own_doubt(name, guest, status):
    case = pipeline.analyze([str(recording_path(name))], PACK, Options(guest=guest))
    assert found_status(case) is status
