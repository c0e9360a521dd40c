from msgspec.structs import replace
from nodelog import at, boot, dump, log, told

from pveforensics.history.storage import storages as storage

DOWN = "kernel: nfs: server 192.0.2.9 not responding, still trying"
UP = "kernel: nfs: server 192.0.2.9 OK"
OFFLINE = "pvestatd: storage 'nas' is not online"
CONFIG = dump("storage_cfg", rows=[{"_type": "nfs", "_id": "nas", "server": "192.0.2.9", "content": "images,iso"}])


def test_a_server_is_unreachable_from_one_kernel_message_to_the_next():
    [(start, end, fields)] = told(storage.track(log((100, DOWN), (400, UP))), "storage:192.0.2.9@alpha", "offline")
    assert (start, end, fields["kind"], fields["source"], fields["closed_by"]) == (100, 400, "nfs", "kernel", "back")


def test_server_that_never_answers_again_stays_away():
    [(start, end, _)] = told(storage.track(log((100, DOWN))), "storage:192.0.2.9@alpha", "offline")
    assert (start, end) == (100, None)


def test_silence_of_the_kernel_proves_nothing_and_that_of_pvestatd_does():
    [(_, end, fields)] = told(storage.track(log((100, OFFLINE), (110, OFFLINE))), "storage:nas@alpha", "offline")
    assert (end, fields["closed_by"], fields["count"]) == (110, "quiet", "2")
    [(_, end, _)] = told(storage.track(log((100, OFFLINE), until=200)), "storage:nas@alpha", "offline")
    assert end is None


def test_two_outages_are_two():
    found = told(storage.track(log((100, OFFLINE), (110, OFFLINE), (3000, OFFLINE))), "storage:nas@alpha", "offline")
    assert [(start, end) for start, end, _ in found] == [(100, 110), (3000, 3000)]


def test_the_configuration_gives_the_storage_of_a_server_and_its_contents():
    [(start, end, fields)] = told(
        storage.track(log((100, DOWN), (110, OFFLINE), (400, UP), snapshots=[CONFIG])), "storage:nas@alpha", "offline"
    )
    assert (start, end, fields["holds"], fields["kind"]) == (100, 400, "guests", "nfs")


def test_what_the_storage_blocked_is_reported():
    [(_, _, fields)] = told(
        storage.track(log((90, "pvestatd: status update time (61.000 seconds)"), (100, DOWN))),
        "storage:192.0.2.9@alpha",
        "offline",
    )
    assert fields["blocked"] == "pvestatd"


def test_shutdown_takes_storage_away_without_a_failure():
    assert storage.track(log((100, DOWN), boots=[boot("alpha", 0, 150, "clean", 300)])) == ()


def test_first_minutes_of_a_boot_are_marked():
    [(_, _, fields)] = told(
        storage.track(log((60, OFFLINE), boots=[boot("alpha", 0, None, "open")])), "storage:nas@alpha", "offline"
    )
    assert fields["phase"] == "starting"


def test_boot_that_ends_ends_the_outage():
    boots = [boot("alpha", 0, 500, "unclean", 600), boot("alpha", 600, None, "open")]
    found = told(storage.track(log((100, DOWN), (1000, DOWN), boots=boots)), "storage:192.0.2.9@alpha", "offline")
    assert [(start, end) for start, end, _ in found] == [(100, 500), (1000, None)]


def test_line_without_a_time_counts_only_where_nothing_is_known_with_one():
    [(start, _, _)] = told(storage.track(log((100, DOWN), (None, DOWN))), "storage:192.0.2.9@alpha", "offline")
    assert start == 100
    [(start, end, _)] = told(storage.track(log((None, DOWN))), "storage:192.0.2.9@alpha", "offline")
    assert (start, end) == (None, None)


def test_suspended_pool_in_a_dump_has_no_time_whatever_its_scrub_says():
    rows = [{"name": "sdc", "state": "FAULTED", "role": "device"}]
    scan = "resilvered 0B in 00:00:00 with 0 errors on Mon Sep  1 13:03:19 2025"
    dumps = [dump("zpool_status", {"pool": "tank", "state": "SUSPENDED", "scan": scan}, rows)]
    [(start, end, fields)] = told(storage.track(log(snapshots=dumps)), "storage:tank@alpha", "offline")
    assert (start, end, fields["how"]) == (None, None, "suspended")
    assert (fields["devices"], fields["unusable"]) == ("sdc FAULTED", "sdc")


def test_a_missing_device_degrades_a_pool_but_a_manual_offline_does_not():
    bad, away = (
        {"name": "sdc", "state": "FAULTED", "role": "device"},
        {"name": "sdd", "state": "OFFLINE", "role": "device"},
    )
    assert told(
        storage.track(log(snapshots=[dump("zpool_status", {"pool": "tank", "state": "DEGRADED"}, [bad])])),
        "storage:tank@alpha",
        "degraded",
    )
    assert storage.track(log(snapshots=[dump("zpool_status", {"pool": "tank", "state": "ONLINE"}, [away])])) == ()


def test_inactive_storage_in_pvesm_status():
    rows = [
        {"storage": "nas", "type": "nfs", "status": "inactive"},
        {"storage": "old", "type": "nfs", "status": "disabled"},
    ]
    assert [each.subject for each in storage.track(log(snapshots=[dump("pvesm_status", {}, rows)]))] == [
        "storage:nas@alpha"
    ]


def test_no_space_below_mnt_refers_to_the_share():
    line = "pvestatd: mkdir /mnt/pve/nas/template: No space left on device at /usr/share/perl5/PVE/Storage/Plugin.pm line 1323."
    assert told(storage.track(log((100, line))), "storage:nas@alpha", "full")
    assert storage.track(log((100, "pvestatd: unable to write /var/lib/x: No space left on device"))) == ()


def test_a_missing_guest_dataset_is_not_a_missing_pool():
    assert (
        storage.track(log((100, "pvedaemon: zfs error: cannot open 'tank/vm-100-disk-0': dataset does not exist")))
        == ()
    )
    [(_, _, fields)] = told(
        storage.track(log((100, "pvestatd: zfs error: cannot open 'tank': no such pool"))),
        "storage:tank@alpha",
        "offline",
    )
    assert fields["how"] == "missing"


def test_iscsi_session_recovers():
    lost = (
        "kernel:  connection1:0: ping timeout of 5 secs expired, recv timeout 5, last rx 4295, last ping 4296, now 4297"
    )
    back = "iscsid: connection1:0 is operational after recovery (3 attempts)"
    [(start, end, _)] = told(storage.track(log((100, lost), (140, back))), "storage:iscsi-session1@alpha", "offline")
    assert (start, end) == (100, 140)


def test_losing_one_of_two_paths_is_not_an_outage():
    assert storage.track(log((100, "multipathd: mpatha: remaining active paths: 1"))) == ()
    assert told(
        storage.track(log((100, "multipathd: mpatha: remaining active paths: 0"))), "storage:mpatha@alpha", "offline"
    )


def test_a_session_below_a_map_of_paths_is_a_path_and_no_storage():
    first, second = (
        f"kernel:  connection{number}:0: ping timeout of 5 secs expired, recv timeout 5" for number in (1, 2)
    )
    lines = [(100, first), (115, "multipathd: mpatha: remaining active paths: 1"), (900, second)]
    lines += [
        (915, "multipathd: mpatha: remaining active paths: 0"),
        (1200, "multipathd: mpatha: remaining active paths: 1"),
    ]
    san = dump(
        "storage_cfg", rows=[{"_type": "lvm", "_id": "san", "vgname": "vg_san", "shared": "1", "content": "images"}]
    )
    found = storage.track(log(*lines, snapshots=[san]))
    assert [(start, end) for start, end, _ in told(found, "storage:san@alpha", "offline")] == [(915, 1200)]
    assert [fields["devices"] for _, _, fields in told(found, "storage:mpatha@alpha", "degraded")] == ["iscsi-session1"]
    assert len(found) == 2


def test_hung_task_of_zfs_is_a_stall_and_that_of_a_guest_is_not():
    [(_, _, fields)] = told(
        storage.track(log((100, "kernel: INFO: task txg_sync:1234 blocked for more than 120 seconds."))),
        "storage:zfs@alpha",
        "slow",
    )
    assert fields["source"] == "kernel"
    assert storage.track(log((100, "kernel: INFO: task CPU 0/KVM:1234 blocked for more than 120 seconds."))) == ()


def test_suspended_pool_names_only_its_own_devices_that_failed_at_that_time():
    error = "kernel: zio pool={} vdev=/dev/{} error=5 type=1 offset=8192 size=8192 flags=721601"
    lines = (
        (100, error.format("tank", "sda1")),
        (899, error.format("other", "sdb1")),
        (899, error.format("tank", "sdc1")),
        (900, "kernel: WARNING: Pool 'tank' has encountered an uncorrectable I/O failure and has been suspended."),
    )
    [(_, _, fields)] = told(storage.track(log(*lines)), "storage:tank@alpha", "offline")
    assert fields["unusable"] == "sdc"


DIRECTORY = dump("storage_cfg", rows=[{"_type": "dir", "_id": "nas", "path": "/mnt/nas", "is_mountpoint": "1"}])
NOT_MOUNTED = (
    "pvestatd: unable to activate storage 'nas' - "
    "directory is expected to be a mount point but is not mounted: '/mnt/nas'"
)


def mount_table(node, mount):
    table = dump("mounts", rows=[{"mount": mount, "type": "ext4"}], path=f"{node}/proc/self/mounts")
    return replace(table, node=node, saved=at(105))


def outages_of_directory(line, *tables):
    view = log(line, until=110, snapshots=[DIRECTORY, *tables])
    return [(start, end) for start, end, _ in told(storage.track(view), "storage:nas@alpha", "offline")]


def test_a_later_mount_table_ends_only_the_outage_of_an_unmounted_storage():
    table = mount_table("alpha", "/mnt/nas")
    assert outages_of_directory((100, NOT_MOUNTED), table) == [(100, 100)]
    assert outages_of_directory((108, NOT_MOUNTED), table) == [(108, None)]
    assert outages_of_directory((100, OFFLINE), table) == [(100, None)]


def test_the_mount_table_shows_an_outage_before_pvestatd_does():
    table = mount_table("alpha", "/")
    assert outages_of_directory((100, UP), table, mount_table("beta", "/mnt/nas")) == [(None, None)]
    assert outages_of_directory((100, UP), table) == []
