"""An outage ends when the thing works, and only then."""

import pytest
from support.bundles.metric_files import journal_line
from support.bundles.query_outputs import query_output
from support.bundles.repair_logs import START
from support.bundles.storage_logs import (
    BOOT,
    CFG,
    END,
    NFS,
    NODE,
    THIN,
    analyzed,
    epoch,
    graphs,
    mount,
    periods,
    polls,
    procedures,
    stamp,
    task,
    task_of_boot,
)
from support.checks.case_facts import fields_of, guests_out, leading_incident, leading_rows, time_of_day
from support.checks.invariants import find_contradictions
from support.shared_cases import recording_case

from pveforensics.model.outages import Capability

VM = "name: {}\nmemory: 512\nscsi0: thin:vm-{}-disk-0,size=8G\nnet0: virtio=BC:24:11:00:00:01,bridge=vmbr0\n"
BASIC_TARGET = "systemd[1]: Reached target basic.target - Basic System."
HALT = "systemd[1]: Reached target emergency.target - Emergency Mode."
INTERFACES = {
    "alpha/etc/network/interfaces": (
        "auto vmbr0\niface vmbr0 inet static\n\taddress 192.0.2.11/24\n\tgateway 192.0.2.1\n\tbridge-ports eno1\n"
    )
}


def checked(*lines, files=()):
    report = analyzed(*lines, files=files)
    assert not find_contradictions(report)
    return report


@pytest.mark.parametrize(
    ("name", "subject", "expected"),
    [
        ("tag-on-portless-bridge", "vm:305", ("16:37:14", "16:44:18")),
        ("emergency-mode", "node:kauri", ("10:32:49", "18:17:34")),
        ("emergency-mode-during", "node:kauri", ("10:32:49", None)),
    ],
)
def test_a_recorded_outage_ends_when_it_was_measured_to(name, subject, expected):
    rows = (row for row in recording_case(name).outages if row.subject == subject and not row.planned)
    assert [(time_of_day(row.start), time_of_day(row.end)) for row in rows] == [expected]


@pytest.mark.parametrize(
    ("name", "node", "expected"),
    [("ordering-cycle", "vega", ("16:42:18", "16:47:00")), ("too-few-nodes", "pve-b", ("16:09:15", "16:15:27"))],
)
def test_a_failed_autostart_ends_when_it_was_measured_to(name, node, expected):
    outages = recording_case(name).history.outages.observed[Capability.parse(f"service:pve-guests@{node}")]
    assert [(time_of_day(outage.failures[0].at), time_of_day(outage.end)) for outage in outages] == [expected]


def test_a_unit_that_stays_failed_does_not_hide_a_later_loss_of_quorum():
    rows = leading_rows(recording_case("too-few-nodes"))
    assert "quorum:pve-a" in {row.subject for row in rows}
    assert not [row for row in rows if row.kind == "service"]


def guests(**options):
    """Return the files of the VMs 100 and 101, each with the options that are given as `vm100` or `vm101`."""
    return {
        f"{NODE}/qemu-server/{vmid}.conf": VM.format(f"vm{vmid}", vmid) + options.get(f"vm{vmid}", "")
        for vmid in (100, 101)
    }


def upid(second, kind, vmid):
    return f"UPID:alpha:{second + 4096:08X}:00002AF3:{epoch(second):08X}:{kind}:{vmid}:root@pam:"


def start(second, vmid, program="pvedaemon"):
    """Return the lines of a start. One of several guests at once logs no result."""
    begin, end = task(second, "qmstart", vmid)
    process = (second + 2, f"{program}[81]: VM {vmid} started with PID {second + 5000}.")
    return [(second, begin[1].replace("pvedaemon", program)), process, *([end] if program == "pvedaemon" else [])]


def failed_start(second, vmid, seconds=3, error="volume 'local:iso/a.iso' does not exist"):
    begin, (_, end) = task(second, "qmstart", vmid)
    return [begin, (second + seconds, end.replace(" OK", f" {error}"))]


def reboot(second, *vmids):
    """Return a reboot that is requested at a second. The next boot begins 100 s later."""
    lines = [(second, "systemd-logind[5]: System is rebooting.")]
    for vmid in vmids:
        lines.append((second + 2, f"pve-guests[51]: <root@pam> starting task {upid(second + 2, 'qmshutdown', vmid)}"))
        lines.append((second + 10, f"qmeventd[52]: Starting cleanup for {vmid}"))
    lines.append((second + 40, "systemd[1]: Reached target reboot.target - System Reboot."))
    return [*lines, (second + 41, "systemd-journald[4]: Journal stopped"), (second + 100, BOOT)]


def failed_unit(second, unit):
    return second, f"systemd[1]: {unit}.service: Failed with result 'exit-code'."


def listed_as_failed(unit):
    row = {"unit": f"{unit}.service", "load": "loaded", "active": "failed", "sub": "failed", "startup": "enabled"}
    taken = stamp(END).strftime("%Y-%m-%dT%H:%M:%S+0000")
    return {"alpha/commands/unit-properties.txt": query_output("alpha", "unit_properties", [row], taken)}


RUNNING = (*start(100, 100), *start(120, 101))
AT_BOOT = guests(vm100="onboot: 1\n", vm101="onboot: 1\n")
FAILED_AUTOSTART = (*RUNNING, *reboot(1010, 100, 101), failed_unit(1150, "pve-guests"))


@pytest.mark.parametrize(
    ("repair", "files", "end"),
    [
        ([*start(1500, 100), *start(1600, 101)], AT_BOOT, 1603),
        ([*start(1500, 100, "pvenode"), *start(1510, 101, "pvenode")], AT_BOOT, 1510),
        ([*start(1500, 100), *failed_start(1600, 101)], AT_BOOT, 1603),
        (start(1500, 100), {**AT_BOOT, "alpha/etc/pve/ha/resources.cfg": "vm: 101\n\tstate stopped\n"}, 1503),
        ([*start(1500, 100), *task(1600, "qmdestroy", 101)], AT_BOOT, 1603),
        (start(1500, 100), AT_BOOT, None),
        ([], AT_BOOT, None),
    ],
    ids=[
        "one by one",
        "startall",
        "one has its own fault",
        "one is left to HA",
        "one is deleted",
        "one is forgotten",
        "no repair",
    ],
)
def test_the_start_at_boot_is_out_until_its_work_is_done(repair, files, end):
    report = checked(*FAILED_AUTOSTART, *repair, files=files | listed_as_failed("pve-guests"))
    assert periods(report, "service:pve-guests@alpha") == [(1150, end)]
    assert ("leftover-pve-guests" in procedures(report)) is (end is not None)


def test_a_start_at_boot_without_guests_to_start_is_only_a_follow_up():
    files = {"alpha/etc/pve/ha/resources.cfg": "# none\n", **listed_as_failed("pve-guests")}
    report = checked(*reboot(1010), failed_unit(1150, "pve-guests"), files=files)
    assert (report.summary.status, procedures(report)) == ("recovered", {"leftover-pve-guests"})


def test_a_later_reboot_is_no_part_of_a_start_at_boot_that_was_made_up_for():
    later = [*reboot(4010, 100, 101), *start(4150, 100, "pve-guests"), *start(4155, 101, "pve-guests")]
    report = checked(*FAILED_AUTOSTART, *start(1500, 100), *start(1600, 101), *later, files=AT_BOOT)
    assert [row.planned for row in report.outages if row.start_us > START.plus(4000).us] == [True] * 3


POOL = {"alpha/etc/pve/storage.cfg": "zfspool: thin\n\tpool tank\n\tcontent images\n", **AT_BOOT}
FORWARDING = "kernel: vmbr0: port 1(eno1) entered forwarding state"


@pytest.mark.parametrize(
    ("unit", "work", "end"),
    [
        ("networking", [(1500, FORWARDING)], 1500),
        ("networking", task(1500, "srvreload", "networking"), 1503),
        ("networking", [(1500, FORWARDING.replace("eno1", "tap100i0"))], None),
        ("networking", [(1123, "kernel: vmbr1: port 1(eno2) entered forwarding state")], None),
        ("networking", [(1500, "kernel: docker0: port 1(veth3fa9c1b) entered forwarding state")], None),
        ("zfs-import-cache", start(1500, 100), 1503),
        ("zfs-import-cache", failed_start(1500, 100), None),
    ],
)
def test_other_units_that_run_once_are_out_until_their_work_is_done(unit, work, end):
    report = checked(*reboot(1010), failed_unit(1120, unit), *work, files=POOL | INTERFACES | listed_as_failed(unit))
    assert periods(report, f"service:{unit}@alpha") == [(1120, end)]
    assert (report.summary.status == "recovered") is (end is not None)


def samples(*running):
    """Return the graphs of VM 100, which has a process in these periods."""

    def sample(second):
        since = next((first for first, last in running if first <= second <= last), None)
        usage = {} if since is None else {"uptime": second - since + 1, "cpu": 0.1, "mem": 99}
        return journal_line("pve2-vm/100", epoch(second), maxcpu=1, **usage)

    return graphs(*map(sample, range(900, END, 10)))


@pytest.mark.parametrize(
    ("lines", "running", "expected"),
    [
        (start(2000, 100), [(1105, 1140), (2002, END)], [(1003, 2002)]),
        ([*failed_start(1300, 100, 45, "got timeout")], [(1105, 1140), (1305, 1340)], [(1003, None)]),
        ([], [(1105, END)], [(1003, 1160)]),
    ],
    ids=["started later", "failed twice", "the process outlives the timeout"],
)
def test_the_process_of_a_start_that_fails_is_no_recovery(lines, running, expected):
    attempt = failed_start(1100, 100, 45, "start failed: command '/usr/bin/kvm -id 100' failed: got timeout")
    report = checked(
        *start(100, 100), *task(1000, "qmshutdown", 100), *attempt, *lines, files=samples((100, 1000), *running)
    )
    assert periods(report, "vm:100") == expected


@pytest.mark.parametrize("boot", [FAILED_AUTOSTART, FAILED_AUTOSTART[:-1]], ids=["pve-guests failed", "it ran"])
@pytest.mark.parametrize(("repair", "out"), [([], {"vm:101"}), (start(2000, 101), set())], ids=["open", "repaired"])
def test_a_guest_is_still_down_if_its_late_start_after_a_reboot_fails(boot, repair, out):
    report = checked(*boot, *start(1500, 100), *failed_start(1600, 101), *repair, files=AT_BOOT)
    assert (guests_out(report), report.summary.status) == (out, "ongoing" if out else "recovered")


def test_the_error_of_a_later_start_is_not_the_reason_why_the_start_at_boot_failed():
    report = checked(*FAILED_AUTOSTART, *start(1500, 100), *failed_start(1600, 101), files=AT_BOOT)
    explained = [finding.rule for finding in report.findings if finding.headline.because]
    assert explained == ["guest-start-failed"]


def test_a_start_that_a_lock_refuses_does_not_hide_the_end_of_a_running_vm():
    refused = failed_start(1100, 100, 10, "can't lock file '/var/lock/qemu-server/lock-100.conf' - got timeout")
    report = checked(*refused, (1120, "qmeventd[52]: Starting cleanup for 100"), *start(3000, 100), files=AT_BOOT)
    assert periods(report, "vm:100") == [(1120, 3002)]


def test_the_end_of_the_process_of_a_failed_start_begins_no_downtime():
    report = checked(*failed_start(1100, 100, 45, "got timeout"), (1150, "qmeventd[52]: Starting cleanup for 100"))
    assert (fields_of(report, "down"), leading_incident(report).kind) == ([], "guest-start-failed")


@pytest.mark.parametrize(
    ("lines", "end"),
    [
        ([(3000, BASIC_TARGET)], 3000),
        ([(2100, BOOT), (2190, HALT), *reboot(2810), (2920, BASIC_TARGET)], 2920),
        ([(3000, "pvedaemon[80]: starting server")], 3000),
        ([(1193, "systemd[1]: Started pve-cluster.service - The Proxmox VE cluster filesystem.")], None),
        ([(1195, "pvestatd[90]: received signal TERM"), (1196, "pvestatd[90]: server stopped")], None),
        ([(1500, "pvestatd[90]: ipcc_send_rec[1] failed: Connection refused")], None),
        (start(3000, 100, "pve-guests"), 3000),
        ([(1191, BASIC_TARGET), (1197, "pvedaemon[80]: starting server")], 1197),
    ],
    ids=[
        "continued",
        "reset in vain",
        "only a daemon shows it",
        "pmxcfs runs in that mode",
        "the mode stops a daemon",
        "a daemon is started in vain",
        "only a guest shows it",
        "continued at once",
    ],
)
def test_a_node_in_emergency_mode_is_not_back(lines, end):
    report = checked(*reboot(1010), (1190, HALT), *lines)
    (row,) = (row for row in leading_rows(report) if row.subject == "node:alpha" and not row.planned)
    assert (row.effect, row.condition) == ("down", "emergency_mode")
    assert (row.start, row.end) == (START.plus(1190), end and START.plus(end))
    assert leading_incident(report).kind == "emergency-mode"
    assert report.summary.status == ("recovered" if end else "ongoing")


def test_a_crash_after_the_end_of_emergency_mode_is_another_outage():
    repair = [(2100, BOOT), (2130, "pvedaemon[80]: starting server")]
    report = checked(*reboot(1010), (1190, HALT), *repair, (5100, BOOT), (5110, BASIC_TARGET))
    assert periods(report, "node:alpha")[-2:] == [(1190, 2130), (5000, 5100)]


MISSED_BOOT = (*RUNNING, *reboot(1010, 100, 101), *task_of_boot(1130, "startall", ""), *start(2000, 100))
CORRECTED = (2100, "pvedaemon[80]: <root@pam> update VM 100: -onboot 1")
FAILED_BOOT = (*RUNNING, *reboot(1010, 100, 101), (1190, HALT), (1800, BASIC_TARGET), *start(2000, 100))


@pytest.mark.parametrize(
    ("lines", "files", "out"),
    [
        ([*MISSED_BOOT, CORRECTED], guests(vm100="onboot: 1\n"), {"vm:101"}),
        (FAILED_BOOT, guests(), {"vm:101"}),
        ([*MISSED_BOOT, CORRECTED, *start(2200, 101)], guests(vm100="onboot: 1\n"), set()),
        ([*MISSED_BOOT, CORRECTED, *task(500, "qmshutdown", 101)], guests(vm100="onboot: 1\n"), set()),
        ([*MISSED_BOOT, CORRECTED], guests(vm100="onboot: 1\n", vm101="template: 1\n"), set()),
    ],
    ids=[
        "one of two is corrected",
        "after a failed boot",
        "both are started",
        "the other had been stopped",
        "the other has become a template",
    ],
)
def test_an_outage_lasts_while_a_guest_is_off_for_the_reason_that_was_repaired(lines, files, out):
    report = checked(*lines, files=files)
    assert (guests_out(report), leading_incident(report).status) == (out, "ongoing" if out else "recovered")
    assert {row.subject for row in leading_rows(report) if row.ongoing and not row.planned} == out


def hung_journal(*seconds):
    return [(at, "kernel: INFO: task jbd2/dm-6-8:2410 blocked for more than 122 seconds.") for at in seconds]


@pytest.mark.parametrize(
    ("lines", "status", "end"),
    [
        (hung_journal(1000), "unknown", 1125),
        ([*hung_journal(1000), mount(4000, "dm-6")], "recovered", 1125),
        ([*hung_journal(1000), *start(4000, 100)], "recovered", 1125),
        ([*hung_journal(*range(1000, 2200, 120)), *start(4000, 100)], "unknown", 2080),
        ([*hung_journal(1000), mount(1100, "dm-6")], "recovered", 1100),
        ([*hung_journal(*range(1000, 2200, 120)), mount(4000, "dm-6")], "recovered", 4000),
        ([*hung_journal(END - 100), mount(END - 50, "dm-6")], "recovered", END - 50),
        (hung_journal(END - 250, END - 130, END - 10), "ongoing", None),
    ],
    ids=[
        "one report",
        "mounted much later",
        "used much later",
        "another volume proves nothing",
        "mounted again",
        "the kernel stops reporting",
        "just before the end",
        "still reported",
    ],
)
def test_a_stall_of_a_thin_pool_ends_like_any_other(lines, status, end):
    report = checked(*task(100, "vzstart", 201), mount(101, "dm-6"), *lines)
    assert report.summary.status == status
    assert [until for _, until in periods(report, "storage:thin@alpha")] == [end]


def test_one_hung_thread_of_zfs_is_not_ongoing_for_hours():
    report = checked((1000, "kernel: INFO: task txg_sync:900 blocked for more than 122 seconds."), files=POOL)
    assert report.summary.status == "unknown"


def test_a_start_does_not_end_a_stall_after_other_tasks_have_used_up_the_reports():
    others = [
        (1000, f"kernel: INFO: task php{pid}:{pid} blocked for more than 122 seconds.") for pid in range(300, 309)
    ]
    report = checked(*task(100, "vzstart", 201), mount(101, "dm-6"), *hung_journal(1000), *others, *start(4000, 100))
    assert report.summary.status == "unknown"


@pytest.mark.parametrize(
    ("fault", "thread", "files"),
    [
        ("WARNING: Pool 'tank' has encountered an uncorrectable I/O failure and has been suspended.", "txg_sync", POOL),
        ("device-mapper: thin: 252:5: switching pool to out-of-data-space (queue IO) mode", "jbd2/dm-6-8", {}),
    ],
    ids=["suspended", "full"],
)
def test_a_fault_of_a_pool_outlasts_the_reports_of_its_hung_thread(fault, thread, files):
    hang = (1030, f"kernel: INFO: task {thread}:900 blocked for more than 122 seconds.")
    report = checked(*task(100, "vzstart", 201), mount(101, "dm-6"), (900, f"kernel: {fault}"), hang, files=files)
    assert periods(report, "storage:thin@alpha") == [(900, None)]


def boot_without_network(second):
    attempt = (second + 112, f"pve-guests[19]: <root@pam> starting task {upid(second + 112, 'qmstart', 100)}")
    return [*reboot(second, 100), attempt, (second + 113, "pve-guests[20]: bridge 'vmbr0' does not exist")]


@pytest.mark.parametrize(
    ("lines", "end"),
    [
        ([(1500, FORWARDING)], 1500),
        ([(1500, "sshd[24]: Accepted publickey for root from 192.0.2.40 port 50122 ssh2")], 1500),
        (start(1500, 100), 1503),
        ([*boot_without_network(2010), (2500, FORWARDING)], 2500),
        ([(1500, FORWARDING.replace("vmbr0", "vmbr1")), (1600, "login[15]: ROOT LOGIN  on '/dev/tty1'")], 4115),
        ([(1500, "sshd[24]: Accepted publickey for root from 127.0.0.1 port 50122 ssh2")], 4115),
        (
            [
                (1500, "sshd[24]: Accepted publickey for root from 192.0.2.50 port 50122 ssh2"),
                (1700, "pvedaemon[81]: bridge 'vmbr0' does not exist"),
                (2500, FORWARDING),
            ],
            2500,
        ),
    ],
    ids=[
        "uplink",
        "login",
        "guest",
        "after a reboot in vain",
        "another bridge and the console",
        "a login from the node itself",
        "a login while it is still missed",
    ],
)
def test_a_missing_bridge_is_back_with_its_first_sign(lines, end):
    routine = [*reboot(4010), (4115, "systemd[1]: Finished networking.service - Network initialization.")]
    report = checked(*start(100, 100), *boot_without_network(1010), *lines, *routine, files=AT_BOOT | INTERFACES)
    assert [loss.end.us for loss in report.history.intervals if loss.state == "not_created"] == [START.plus(end).us]


@pytest.mark.parametrize(
    ("other", "solved", "still_split"),
    [
        ("r1/0", {"r0/0": "manually solved"}, ["r1"]),
        ("r1/0", {"r1/0": "manually solved"}, ["r0"]),
        ("r0/1", {"r0/0": "manually solved"}, ["r0"]),
        ("r1/0", {"r0/0": "manually solved", "r1/0": "1 primaries, automatically solved"}, []),
    ],
)
def test_each_drbd_volume_has_its_own_split_brain(other, solved, still_split):
    line = "kernel: drbd {} drbd8 beta: Split-Brain detected{}"
    splits = [(1000, line.format(volume, " but unresolved, dropping connection!")) for volume in ("r0/0", other)]
    repairs = [(2000, line.format(volume, f", {how}. Sync from this node")) for volume, how in solved.items()]
    report = checked(*splits, *repairs)
    assert [
        split["disk"] for split in fields_of(report, "split_volumes") if split["closed_by"] != "back"
    ] == still_split
    assert (report.summary.status == "recovered") is (not still_split)


SPLIT = "kernel: drbd r0/0 drbd8 beta: Split-Brain detected but unresolved, dropping connection!"
SOLVED = "kernel: drbd r0/0 drbd8 beta: Split-Brain detected, manually solved. Sync from this node"


@pytest.mark.parametrize(
    ("lines", "status"),
    [
        ([(900, SPLIT), *reboot(1010), (2000, SOLVED)], "recovered"),
        ([(1000, SPLIT), (2000, SOLVED), (2500, SPLIT)], "unknown"),
        ([(2000, SOLVED.replace("manually", "0 primaries, automatically"))], "no_failure"),
    ],
    ids=["solved after a reboot", "split again", "solved at once"],
)
def test_the_last_line_about_a_drbd_volume_decides(lines, status):
    assert checked(*lines).summary.status == status


@pytest.mark.parametrize(
    ("share", "first_end", "second_end"), [("dumps", "10:38:59", "10:47:35"), ("filer", "10:38:35", "10:47:07")]
)
def test_a_share_was_mounted_between_two_boots_without_pmxcfs(share, first_end, second_end):
    case = recording_case("pmxcfs-hosts-entry-twice")
    rows = [row for row in case.outages if row.subject == f"storage:{share}@banyan"]
    assert [(time_of_day(row.start), time_of_day(row.end)) for row in rows] == [
        ("10:29:04", first_end),
        ("10:42:12", second_end),
    ]
    assert {row.incident for row in rows} == {case.summary.incident}


PMXCFS_FAILED_AT_BOOT = [
    (1000, BOOT),
    (1010, "systemd[1]: pve-cluster.service: Start request repeated too quickly."),
    (1010, "systemd[1]: pve-cluster.service: Failed with result 'exit-code'."),
    (1500, "systemd[1]: Started pve-cluster.service - The Proxmox VE cluster filesystem."),
]
POLLS_START = "systemd[1]: Started pvestatd.service - PVE Status Daemon."
POLLS_STOP = "systemd[1]: Stopping pvestatd.service - PVE Status Daemon..."
UNMOUNT = "systemd[1]: Unmounted mnt-pve-nas.mount - /mnt/pve/nas."
DAYS_LATER = 300_000


def end_of_unmounted_share(*lines, share=NFS):
    report = analyzed(*PMXCFS_FAILED_AT_BOOT, *lines, files={CFG: THIN + share})
    (row,) = [row for row in report.outages if row.subject == "storage:nas@alpha"]
    return row.end


@pytest.mark.parametrize(
    ("lines", "end_s"),
    [
        ([(1510, POLLS_START), (2000, UNMOUNT)], 1540),
        ([(1510, POLLS_START)], 1500),
        ([(1510, POLLS_START), (2000, UNMOUNT), *polls("storage 'nas' is not online", 1520, END)], None),
        ([(4000, POLLS_STOP), (4002, POLLS_START), (5000, UNMOUNT)], 1530),
        ([(1700, UNMOUNT.replace("Unmounted", "Mounted"))], 1700),
    ],
    ids=["confirmed", "no unmount", "offline", "pvestatd already ran", "logged mount"],
)
def test_only_an_undisputed_line_shows_that_a_share_was_mounted_after_pmxcfs_failed(lines, end_s):
    end = end_of_unmounted_share(*lines)
    assert (end and end.seconds_since(START)) == end_s


POLLS_KILLED = [
    (1800, POLLS_STOP),
    (1890, "systemd[1]: pvestatd.service: State 'stop-sigterm' timed out. Killing."),
    (1890, "systemd[1]: Stopped pvestatd.service - PVE Status Daemon."),
]


@pytest.mark.parametrize(
    ("lines", "end_s"),
    [
        ([(1810, "pvestatd[70]: status update time (295.100 seconds)")], 1840),
        ([(1810, "pvestatd[70]: status update time (6.100 seconds)")], 1540),
        ([*POLLS_KILLED, (1891, POLLS_START)], 1921),
        (POLLS_KILLED, 2000),
    ],
    ids=["its first round hung", "a later round was slow", "killed and started", "killed"],
)
def test_a_hung_pvestatd_mounts_no_share(lines, end_s):
    assert end_of_unmounted_share((1510, POLLS_START), *lines, (2000, UNMOUNT)).seconds_since(START) == end_s


def test_a_kill_of_pvestatd_after_the_unmount_shows_no_earlier_hang():
    much_later = [(at + 7200, line) for at, line in POLLS_KILLED]
    assert end_of_unmounted_share((1510, POLLS_START), (2000, UNMOUNT), *much_later).seconds_since(START) == 1540


@pytest.mark.parametrize(("unmounted", "end_s"), [("/srv/nas", 1540), ("/mnt/pve/nas", 1500)])
def test_an_unmount_counts_for_the_share_that_has_its_path(unmounted, end_s):
    lines = (1510, POLLS_START), (2000, f"systemd[1]: Unmounted {unmounted}.")
    end = end_of_unmounted_share(*lines, share=NFS.replace("\texport", "\tpath /srv/nas\n\texport"))
    assert end.seconds_since(START) == end_s


@pytest.mark.parametrize(
    "lines",
    [[(5000, UNMOUNT)], [(DAYS_LATER, POLLS_STOP), (DAYS_LATER, UNMOUNT)]],
    ids=["no pvestatd", "gap in the log"],
)
def test_an_unmount_alone_does_not_date_the_mount(lines):
    end = end_of_unmounted_share(*lines)
    assert end.seconds_since(START) == 1500
    assert end.meaning.is_earliest


@pytest.mark.parametrize(("ended", "downtimes"), [(1176, 1), (1500, 2)], ids=["it is torn down", "it runs for minutes"])
def test_ha_reports_no_return_with_a_process_that_ends_after_its_failed_start(ended, downtimes):
    attempt = [*failed_start(1100, 100, 45, "got timeout"), (1146, "pve-ha-lrm[70]: service status vm:100 started")]
    cleanup = (ended, "qmeventd[52]: Starting cleanup for 100")
    report = checked(*start(100, 100), *task(1000, "qmshutdown", 100), *attempt, cleanup, *start(2000, 100))
    assert len(periods(report, "vm:100")) == downtimes


POLLS_STOPPED = (1210, "systemd[1]: Stopped pvestatd.service - PVE Status Daemon.")


@pytest.mark.parametrize(
    ("state", "later", "is_ongoing"),
    [("timeout", [], True), ("present", [], False), ("timeout", [(3000, BOOT)], False)],
    ids=["the mount hangs", "the mount responds", "the node has booted since"],
)
def test_a_stopped_poller_ends_no_outage_of_a_share_that_still_hangs(state, later, is_ongoing):
    path = {"path": "/mnt/pve/nas", "state": state, "mount": "/mnt/pve/nas", "fstype": "nfs4"}
    paths = query_output("alpha", "referenced_paths", [path], stamp(END).strftime("%Y-%m-%dT%H:%M:%S%z"))
    files = {CFG: THIN + NFS, "alpha/commands/referenced-paths.txt": paths}
    report = checked(*polls("storage 'nas' is not online", 1000, 1200), POLLS_STOPPED, *later, files=files)
    first = next(row for row in report.outages if row.subject == "storage:nas@alpha")
    assert first.ongoing is is_ongoing
