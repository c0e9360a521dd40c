"""What a failure has left behind gets its step, and that step neither misleads nor harms."""

import pytest
from support.bundles.metric_files import journal_line
from support.bundles.pve import case, case_on_disk, corosync
from support.bundles.repair_logs import START
from support.bundles.storage_logs import (
    BOOT,
    CFG,
    END,
    NODE,
    SAN,
    SMB,
    THIN,
    analyzed,
    epoch,
    graphs,
    periods,
    pool_mode,
    procedures,
    stamp,
    task,
    writes,
)
from support.checks.case_facts import fields_of, leading_incident, missing_from
from support.checks.invariants import find_contradictions
from support.recordings.index import recording_path
from support.shared_cases import recording_case, shared_case

VM = f"{NODE}/qemu-server/100.conf"
CHECK = "leftover-failed-writes"


def checked_guests(report):
    return any(repair.procedure == CHECK and "VM 100" in repair.goal for repair in report.repairs)


@pytest.mark.parametrize(
    ("other", "is_checked"),
    [
        ("", False),
        ("efidisk0: thin:vm-100-disk-0,size=4M\nide2: none,media=cdrom\n", False),
        ("scsi0: thin:vm-100-disk-0,size=8G\n", True),
        ("scsi2: nas:0.0.1.scsi-b,size=8G\n", True),
    ],
)
def test_later_writes_prove_nothing_if_a_guest_has_another_disk(other, is_checked):
    files = {CFG: THIN + SAN, VM: f"memory: 512\nscsi1: nas:0.0.0.scsi-a,size=8G\n{other}"}
    counts = (
        journal_line("pve2-vm/100", epoch(at), maxcpu=1, diskwrite=max(0, at - 1700) * 999) for at in range(0, END, 30)
    )
    report = analyzed(
        (1000, "kernel: connection1:0: ping timeout of 5 secs expired, recv timeout 5, last rx 1, last ping 2, now 3"),
        (1120, "kernel: session1: session recovery timed out after 120 secs"),
        (1700, "iscsid[900]: connection1:0 is operational after recovery (112 attempts)"),
        files=files | graphs(*counts),
    )
    assert checked_guests(report) is is_checked


def lost_paths(*lines):
    return [
        (1000, "multipathd[6]: mpatha: remaining active paths: 0"),
        *lines,
        (1040, "multipathd[6]: mpatha: remaining active paths: 1"),
    ]


def io_error(device, operation="0x1:(WRITE)"):
    return 1010, f"kernel: I/O error, dev {device}, sector 4196352 op {operation} flags 0x8800 phys_seg 1 prio class 0"


ON_MULTIPATH = {
    CFG: "lvm: thin\n\tvgname san\n\tcontent images\n\tshared 1\n",
    "alpha/commands/block-devices.txt": (
        "### [alpha] query block_devices ###\n# began 2026-03-14T03:40:00+0000, limit 20 s\n"
        "dev=dm-5\tmapped=mpatha\tbelow=sdb sdc\ndev=dm-6\tmapped=san-vm--100--disk--0\tbelow=dm-5\n"
        "# ended 2026-03-14T03:40:00+0000, ok, exit 0\n"
    ),
}
ON_SMB = {
    CFG: SMB.replace("backup", "images"),
    **{f"{NODE}/qemu-server/{vmid}.conf": f"scsi0: nas:{vmid}/vm-{vmid}-disk-0.raw,size=8G\n" for vmid in (100, 101)},
}
SMB_LOST = (1000, "kernel: CIFS: VFS: \\\\192.0.2.3 has not responded in 180 seconds. Reconnecting...")


@pytest.mark.parametrize(
    ("lines", "files", "is_checked"),
    [
        (lost_paths(io_error("dm-5")), ON_MULTIPATH, True),
        (lost_paths(io_error("sdb")), ON_MULTIPATH, False),
        (lost_paths(io_error("dm-5", "0x0:(READ)")), ON_MULTIPATH, False),
        ([pool_mode(1000, "out-of-data-space (error IO)"), pool_mode(1030, "write")], {}, True),
        ([pool_mode(1000, "out-of-data-space (queue IO)"), pool_mode(1030, "write")], {}, False),
        ([SMB_LOST, *task(2000, "qmstart", 101)], ON_SMB, True),
    ],
    ids=["failed map", "failed path", "failed read", "pool without a queue", "pool with a queue", "SMB"],
)
def test_a_logged_failure_of_writes_outweighs_the_default_queue(lines, files, is_checked):
    assert checked_guests(analyzed(*lines, files=files)) is is_checked


def source_of_failed_resume():
    """Return the files of beta, whose migration of VM 100 to alpha fails to resume it at second 1060."""
    upid = f"UPID:beta:0000A036:05708460:{epoch(1000):08X}:qmigrate:100:root@pam:"
    steps = (
        (1000, "starting migration of VM 100 to node 'alpha' (192.0.2.11)"),
        (
            1055,
            "ERROR: tunnel replied 'ERR: resume failed - VM 100 qmp command 'cont' failed - got timeout' to command 'resume 100'",
        ),
        (1060, "ERROR: migration finished with problems (duration 00:01:00)"),
    )
    log = "".join(f"{stamp(second):%Y-%m-%d %H:%M:%S} {text}\n" for second, text in steps)
    source = {
        f"beta/var/log/pve/tasks/8/{upid}": f"{log}TASK ERROR: migration problems\n",
        "beta/var/log/pve/tasks/index": f"{upid} {epoch(1060):08X} migration problems\n",
        "beta/etc/pve/corosync.conf": corosync(("alpha", "beta")),
    }
    cron = "".join(
        f"{stamp(at).isoformat()} beta {program}: routine message\n"
        for at in range(0, END + 1, 200)
        for program in ("systemd[1]", "CRON[70]", "kernel")
    )
    source["beta/var/log/syslog"] = (
        f"{cron}{stamp(END).isoformat()} beta pvestatd[90]: status update time (5.100 seconds)\n"
    )
    return source


def failed_resume(*on_target, has_target_log=True, files=()):
    source = source_of_failed_resume()
    return analyzed(*on_target, files=source | dict(files)) if has_target_log else case(source)


@pytest.mark.parametrize(
    ("lines", "expected", "status"),
    [
        (task(4000, "qmresume", 100), [("paused", 4003)], "recovered"),
        ([*task(4000, "qmstop", 100), *task(4100, "qmstart", 100)], [("paused", 4003), ("down", 4103)], "recovered"),
        ([], [("paused", None)], "ongoing"),
    ],
    ids=["resumed", "stopped and started", "forgotten"],
)
def test_a_failed_resume_leaves_its_vm_paused(lines, expected, status):
    report = failed_resume(*lines)
    rows = [(row.effect, row.end and row.end.seconds_since(START)) for row in report.outages if row.subject == "vm:100"]
    assert (rows, leading_incident(report).status, find_contradictions(report)) == (expected, status, [])
    assert ("guest-paused" in procedures(report)) is (status == "ongoing")


@pytest.mark.parametrize(("second", "pauses"), [(900, 0), (2000, 1)])
def test_a_failed_resume_counts_only_in_the_selected_time(tmp_path, second, pauses):
    report = case_on_disk(tmp_path, source_of_failed_resume(), until=stamp(second).isoformat())
    assert len(fields_of(report, "left_paused")) == pauses


def test_a_vm_that_kept_writing_was_resumed_after_all():
    assert fields_of(failed_resume(files=writes(100)), "left_paused") == []


def test_without_the_log_of_the_target_the_end_of_a_pause_is_unknown():
    assert failed_resume(has_target_log=False).summary.status == "unknown"


NIC = "  device_id: 0000:3b:00.0"
DIMM = " fru_text: DIMM_B1"


@pytest.mark.parametrize(
    ("sections", "named"),
    [
        ([("corrected", NIC), ("fatal", DIMM)], ["DIMM_B1"]),
        ([("fatal", NIC), ("corrected", DIMM)], ["0000:3b:00.0"]),
        ([("recoverable", NIC), ("fatal", DIMM)], ["DIMM_B1"]),
        ([("corrected", NIC), ("fatal", "  section_type: general processor error")], []),
    ],
)
def test_a_reset_is_blamed_on_the_part_in_the_most_severe_section(sections, named):
    record = (
        line
        for number, (severity, part) in enumerate(sections)
        for line in (f" Error {number}, type: {severity}", part)
    )
    lines = ("BERT: Error records from previous boot:", *(f"[Hardware Error]: {line}" for line in record))
    report = analyzed((1100, BOOT), *((1100, f"kernel: {line}") for line in lines))
    (reset,) = (finding for finding in report.findings if finding.rule == "boot-without-shutdown")
    assert [part for part in ("0000:3b:00.0", "DIMM_B1") if part in reset.headline.lead] == named


def test_the_sdn_configuration_is_applied_only_after_a_check_for_pending_changes():
    interfaces = "auto vmbr0\niface vmbr0 inet manual\n\tbridge-ports {}\n"
    report = case(
        {
            "alpha/zones.json": '[{"status": "error", "zone": "dmz"}]',
            "beta/etc/network/interfaces": interfaces.format("eno1"),
            "beta/etc/network/interfaces.new": interfaces.format("eno3"),
        }
    )
    (check,) = (step.remedy for step in report.steps if "interfaces.new" in (step.remedy.command or ""))
    assert "beta" in check.text


def test_restoring_an_address_covers_the_hosts_file_and_the_unreachable_peer():
    (repair,) = recording_case("nodes-readdressed").repairs
    steps = " ".join(f"{step.text} {step.command}" for step in repair.steps)
    assert missing_from(steps, "2s/10.51.1.31/10.51.1.11/ /etc/hosts", "oslo2", "10.51.1.12") == []


@pytest.mark.parametrize(
    ("address", "is_checked"), [("", True), ("    inet 10.51.1.12/24 scope global vmbr0\n", False)]
)
def test_loose_files_of_an_unreachable_peer_answer_only_what_they_show(tmp_path, address, is_checked):
    peer = tmp_path / "oslo2"
    peer.mkdir()
    (peer / "history.txt").write_text("ifreload -a\nsystemctl restart corosync pve-cluster\n")
    (peer / "ip.txt").write_text(
        "1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 state UNKNOWN mode DEFAULT group default\n"
        f"2: vmbr0: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 state UP\n{address}"
    )
    report = shared_case(recording_path("nodes-readdressed"), peer)
    steps = (step for repair in report.repairs for step in repair.steps)
    assert any("10.51.1.12" in step.text for step in steps) == is_checked
    assert any("no system logs from oslo2" in gap for gap in report.summary.gaps)
    assert ("oslo2",) in [finding.nodes for finding in report.findings if finding.rule == "node-without-log"]


@pytest.mark.parametrize("request_", ["qmshutdown", "qmreboot"])
def test_a_vm_that_obeys_a_shutdown_was_not_left_paused(request_):
    assert "paused" not in {row.effect for row in failed_resume(*task(4000, request_, 100)).outages}


def test_a_pause_ends_without_a_task_when_its_vm_writes_again():
    written = {second: 999 * (min(second, 1050) + max(0, second - 4000)) for second in range(0, END, 30)}
    samples = (
        journal_line("pve2-vm/100", epoch(at), maxcpu=1, cpu=0.1, diskwrite=total) for at, total in written.items()
    )
    report = failed_resume(files=graphs(*samples))
    assert (periods(report, "vm:100"), report.summary.status) == ([(1060, 4020)], "recovered")


def test_a_deleted_vm_is_no_longer_paused():
    report = failed_resume((1900, "qmeventd[52]: Starting cleanup for 100"), *task(2000, "qmdestroy", 100))
    assert report.summary.status != "ongoing"
