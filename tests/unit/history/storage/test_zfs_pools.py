"""Errors and states of ZFS pools: which device is at fault, how to check it, and when the pool is repaired."""

import pytest
from support.bundles.pve import case, commands_of, excerpt, findings_by_rule, findings_of

from pveforensics.model import Ending

FAULTED = "class=statechange pool='tank' vdev=sdb1 vdev_state=FAULTED"
OTHER_FAULTED = "class=statechange pool='tank' vdev=sdc1 vdev_state=FAULTED"
ONLINE = "class=statechange pool='tank' vdev=sdb1 vdev_state=ONLINE"
RESILVERED = "class=resilver_finish pool='tank'"


@pytest.mark.parametrize(
    ("events", "endings"),
    [
        ([FAULTED], [Ending.OPEN]),
        ([FAULTED, ONLINE], [Ending.RECOVERY]),
        ([FAULTED, RESILVERED], [Ending.LAST_MESSAGE]),
        ([FAULTED, OTHER_FAULTED, ONLINE, RESILVERED], [Ending.OPEN]),
        ([FAULTED, ONLINE, FAULTED], [Ending.OPEN]),
    ],
)
def test_a_degraded_pool_ends_when_zed_shows_its_repair(events, endings):
    log = "".join(f"Mar 14 02:1{n}:00 alpha zed[900]: eid={n} {text}\n" for n, text in enumerate(events))
    assert [each.ending for each in findings_of("pool-degraded", {"alpha/var/log/syslog": log})] == endings


def test_a_pool_with_a_faulted_cache_device_is_not_degraded():
    status = (
        "  pool: tank\n state: ONLINE\nconfig:\n\n  NAME STATE READ WRITE CKSUM\n"
        "  tank ONLINE 0 0 0\n    sda ONLINE 0 0 0\n  cache\n    sdc FAULTED 0 9 0\n"
    )
    (finding,) = findings_of("pool-degraded", {"alpha/zpool.txt": status})
    assert finding.title.endswith("was online with a failed or missing device")


@pytest.mark.parametrize(
    ("pool", "state", "words"),
    [
        ("tank", "DEGRADED", "degraded"),
        ("tank", "ONLINE", "reporting a device fault"),
        ("rpool", "DEGRADED", "reporting a device fault"),
    ],
)
def test_only_the_state_of_the_pool_shows_that_it_is_degraded(pool, state, words):
    files = {
        "alpha/var/log/syslog": f"Mar 14 02:10:00 alpha zed[900]: eid=1 {FAULTED}\n",
        "alpha/zpool.txt": f"  pool: {pool}\n state: {state}\nconfig:\n\n\tNAME STATE READ WRITE CKSUM\n"
        f"\t{pool} {state} 0 0 0\n\nerrors: No known data errors\n",
    }
    assert f"ZFS pool tank on alpha was {words}" in [each.title for each in findings_of("pool-degraded", files)]


@pytest.mark.parametrize(("error", "rule"), [(52, "pool-found-errors"), (5, "disk-errors")])
def test_a_checksum_error_is_not_a_failing_disk(error, rule):
    line = f"01:00:00 kernel: zio pool=tank vdev=/dev/sdb1 error={error} type=1 offset=8192 size=8192 flags=1"
    assert [each.rule for each in case(excerpt(line)).findings] == [rule]


ZED = "zed[50]: eid=3 class={} pool='tank' vdev={} size=4096 offset=8192 priority=0 err={} flags=0x180880"


def test_checksum_errors_alone_do_not_blame_the_disk():
    found = findings_by_rule(f"02:13:01 {ZED.format('checksum', 'sdb1', 52)}")
    assert "disk-errors" not in found
    assert "sdb1" in found["pool-found-errors"].summary


@pytest.mark.parametrize(
    ("vdev", "command"),
    [
        ("sdb1", "smartctl -x /dev/sdb"),
        ("ata-SAMPLE_7-part3", "smartctl -x /dev/disk/by-id/ata-SAMPLE_7"),
        ("wwn-0x5000000000000007", "smartctl -x /dev/disk/by-id/wwn-0x5000000000000007"),
        ("bay7", "timeout -k 5 20 zpool status -LP tank"),
    ],
)
def test_a_pool_member_is_checked_by_a_path_that_exists(vdev, command):
    commands = commands_of(findings_by_rule(f"02:13:01 {ZED.format('io', vdev, 5)}")["disk-errors"])
    assert [other for other in commands if other != "timeout -k 5 20 zpool status -v tank"] == [command]
