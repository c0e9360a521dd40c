"""A finding states a cause, an end or a name only as far as the lines prove it."""

import pytest
from pve import case, tree

from pveforensics.findings.course import ending_of_state
from pveforensics.history.meanings import replication_cause
from pveforensics.model import Course, Ending

FAULTED = "class=statechange pool='tank' vdev=sdb1 vdev_state=FAULTED"
OTHER_FAULTED = "class=statechange pool='tank' vdev=sdc1 vdev_state=FAULTED"
ONLINE = "class=statechange pool='tank' vdev=sdb1 vdev_state=ONLINE"
RESILVERED = "class=resilver_finish pool='tank'"
PEER_LOST = (
    "[KNET  ] link: host: 2 link: 0 is down\n"
    "[TOTEM ] A new membership (1.a) was formed. Members left: 2\n"
    "[TOTEM ] Failed to receive the leave message. failed: 2\n"
)


def findings_of(rule, files):
    return [each for each in case(files).findings if each.rule == rule]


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


@pytest.mark.parametrize(
    ("error", "meaning"),
    [
        ("command 'pvesm export' failed: exit code 255", "command_failed"),
        ("prepare remote node failed - no result", "command_failed"),
        ("ssh: connect to host 192.0.2.2 port 22: No route to host, exit code 255", "unreachable"),
    ],
)
def test_only_a_connection_error_shows_an_unreachable_target(error, meaning):
    assert replication_cause(error) == meaning


def test_a_timeout_of_ceph_status_does_not_show_a_lost_monitor_quorum():
    output = "root@alpha:~# ceph status\n[errno 110] RADOS timed out (error connecting to the cluster)\n"
    (finding,) = findings_of("ceph-unhealthy", {"alpha/ceph.txt": output})
    assert finding.title == "Ceph was unresponsive"


def test_a_job_in_pvesr_status_exists_without_its_file_and_its_state_is_not_an_error_text():
    status = (
        "JobID      Enabled    Target                LastSync             NextSync   Duration  FailCount State\n"
        "100-0      Yes        local/beta   2026-03-11_01:00:03  2026-03-14_02:30:00        2.1          9 FAILED\n"
    )
    (finding,) = findings_of("job-failing-by-state", {**tree(), "alpha/pvesr-status.txt": status})
    assert "FAILED" not in finding.summary


@pytest.mark.parametrize(("joined", "ending"), [("2", Ending.RECOVERY), ("3", Ending.OPEN)])
def test_undated_lines_show_that_the_lost_peer_rejoined(joined, ending):
    lines = f"{PEER_LOST}[TOTEM ] A new membership (1.e) was formed. Members joined: {joined}\n"
    assert {each.ending for each in findings_of("one-end-unknown", {"alpha/corosync.txt": lines})} == {ending}


def test_a_hung_task_is_an_event():
    log = "Mar 14 02:10:00 alpha kernel: INFO: task nfsd:812 blocked for more than 122 seconds.\n"
    assert [each.course for each in findings_of("tasks-hang", {"alpha/var/log/syslog": log})] == [Course.EVENT]


def test_a_restart_of_the_observer_is_not_a_recovery():
    assert ending_of_state("restarted", has_length=True) is Ending.INTERRUPTED


@pytest.mark.parametrize(
    ("status", "sign"),
    [("read failure", "unreadable sectors"), ("electrical failure", "a failed self-test")],
)
def test_only_a_read_failure_in_a_self_test_means_unreadable_sectors(status, sign):
    report = (
        "root@alpha:~# smartctl -a /dev/sdb\n"
        "smartctl 7.3 2022-02-28 r5338 [x86_64-linux-6.8.12-4-pve] (local build)\n"
        "=== START OF READ SMART DATA SECTION ===\n"
        "SMART overall-health self-assessment test result: PASSED\n"
        f"# 1  Short offline       Completed: {status}       90%     1200         -\n"
    )
    (finding,) = findings_of("disk-unhealthy", {"alpha/smart.txt": report})
    assert finding.title.endswith(sign)


def test_a_pool_with_a_faulted_cache_device_is_not_degraded():
    status = (
        "  pool: tank\n state: ONLINE\nconfig:\n\n  NAME STATE READ WRITE CKSUM\n"
        "  tank ONLINE 0 0 0\n    sda ONLINE 0 0 0\n  cache\n    sdc FAULTED 0 9 0\n"
    )
    (finding,) = findings_of("pool-degraded", {"alpha/zpool.txt": status})
    assert finding.title.endswith("was online with a failed or missing device")


def test_a_firmware_record_is_not_called_a_machine_check():
    log = "Mar 14 02:10:00 alpha kernel: {1}[Hardware Error]: Hardware error from APEI Generic Hardware Error Source: 2"
    (finding,) = findings_of("machine-check", {"alpha/var/log/syslog": f"{log}\n"})
    assert "machine check" not in finding.title


def test_an_existing_volume_alone_does_not_prove_replication():
    log = "Mar 14 02:10:00 alpha pvedaemon[900]: volume 'tank/vm-310-disk-0' already exists\n"
    (finding,) = findings_of("copy-in-the-way", {"alpha/var/log/syslog": log})
    assert "replication" not in f"{finding.title} {finding.summary}".lower()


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


def test_the_caution_about_retransmits_does_not_claim_that_they_continue():
    storm = "".join(f"Mar 14 02:13:{n} alpha corosync[7]:   [TOTEM ] Retransmit List: {n}\n" for n in range(10, 30))
    log = f"{storm}Mar 15 02:13:30 alpha CRON[9]: (root) CMD (true)\n"
    (finding,) = findings_of("retransmit-storm", {"alpha/var/log/syslog": log})
    (caution,) = (each.text for each in finding.remedies if each.step == "hold")
    assert caution.endswith("if corosync is still logging retransmits")
