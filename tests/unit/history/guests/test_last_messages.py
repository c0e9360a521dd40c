"""What the report claims when messages thin out or stop, and when one disk has several names."""

from support.bundles.pve import case
from test_blocked_guests import found, syslog, timeouts

HANG = "kernel: e1000e 0000:00:1f.6 eno1: Detected Hardware Unit Hang:"
SMB = r"kernel: CIFS: VFS: \\nas.example.net has not responded in 180 seconds. Reconnecting..."
IO_ERROR = "kernel: I/O error, dev sdb, sector 81920 op 0x1:(WRITE) flags 0x800 phys_seg 1 prio class 2"
REMOVED = "zed[700]: eid=9 class=statechange pool='data' vdev=sdb1 vdev_state=REMOVED"
SUSPENDED = "kernel: WARNING: Pool 'data' has encountered an uncorrectable I/O failure and has been suspended."
SECTORS = "smartd[912]: Device: /dev/sdb [SAT], {} Currently unreadable (pending) sectors"


def test_rare_timeouts_continue_a_hang_until_the_end_of_the_logs():
    rare = [timeouts(101, minute)[0] for minute in range(30, 120, 16)]
    result = case(syslog("alpha", *timeouts(101, 10), *rare))
    (hung,) = found(result, "guest-not-answering")
    assert hung.id in result.at_end.ongoing
    assert result.impact[0].text.endswith("with pauses between the timeouts")


def test_a_message_that_recurs_is_not_the_last():
    result = case(syslog("alpha", *timeouts(101, 10), timeouts(101, 90)[0]))
    assert not any(row.text.startswith("Last message") for row in result.story)


def test_messages_that_stop_are_not_a_recovery():
    result = case(syslog("alpha", (10, HANG), (11, HANG), (12, HANG)))
    assert result.summary.status == "unknown"


def test_an_smb_outage_starts_when_the_server_fell_silent():
    (outage,) = found(case(syslog("alpha", (20, SMB))), "nas-not-responding")
    assert outage.end.seconds_since(outage.start) == 180
    assert "had not responded since" in outage.summary
    assert "this occurrence begins" not in outage.summary


def test_three_names_of_one_disk_are_not_three_disks():
    port = "kernel: ata2.00: exception Emask 0x0 SAct 0x0 SErr 0x0 action 0x6 frozen"
    vdev = "kernel: zio pool=data vdev=/dev/disk/by-id/wwn-0x5001-part1 error=5 type=2 offset=8192 size=8192 flags=1"
    result = case(syslog("alpha", (10, port), (11, IO_ERROR), (12, vdev)))
    assert found(result, "disk-errors")
    assert not found(result, "several-disks-fail")


def test_a_pool_that_a_lost_disk_suspends_is_not_degraded():
    assert found(case(syslog("alpha", (10, REMOVED))), "pool-degraded")
    assert not found(case(syslog("alpha", (10, SUSPENDED), (10, REMOVED))), "pool-degraded")


def test_disk_errors_name_earlier_smart_warnings():
    result = case(syslog("alpha", (10, SECTORS.format(8)), (40, SECTORS.format(64)), (100, IO_ERROR)))
    assert "64 pending sectors" in found(result, "disk-unhealthy")[0].summary
    assert "SMART warnings" in found(result, "disk-errors")[0].summary


def test_one_qdevice_error_is_not_reported_as_ongoing():
    error = "corosync-qdevice[1611]: Connect timeout"
    (once,) = found(case(syslog("alpha", (10, error))), "qdevice-lost")
    (twice,) = found(case(syslog("alpha", (10, error), (11, error))), "qdevice-lost")
    assert "still being logged" not in once.summary
    assert "still being logged" in twice.summary
