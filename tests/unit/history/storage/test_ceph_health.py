"""The health checks and the status of Ceph: what is down, how much of it, and what is only a warning."""

import json

import pytest
from support.bundles.collected_state import case_of
from support.bundles.pve import case_of_paste, findings_by_rule, findings_of

from pveforensics.sources.documents import read_document


def test_a_timeout_of_ceph_status_does_not_show_a_lost_monitor_quorum():
    output = "root@alpha:~# ceph status\n[errno 110] RADOS timed out (error connecting to the cluster)\n"
    (finding,) = findings_of("ceph-unhealthy", {"alpha/ceph.txt": output})
    assert finding.title == "Ceph was unresponsive"


def test_the_bluestore_warning_does_not_make_ceph_slow():
    line = "Health check failed: 1 OSD(s) experiencing slow operations in BlueStore (BLUESTORE_SLOW_OP_ALERT)"
    assert (
        findings_of("ceph-unhealthy", {"alpha/syslog": f"Mar 14 02:05:10 alpha ceph-mon[13]: cluster [WRN] {line}\n"})
        == []
    )


HEALTH = "ceph-mon[70]: cluster [WRN] Health check failed: {}"


def test_ceph_reports_how_much_is_down():
    checks = (
        "2/5 mons down, quorum a,b,c (MON_DOWN)",
        "6 osds down (OSD_DOWN)",
        "2 hosts (6 osds) down (OSD_HOST_DOWN)",
    )
    found = findings_by_rule(*(f"02:13:0{second} {HEALTH.format(check)}" for second, check in enumerate(checks)))[
        "ceph-unhealthy"
    ]
    assert found.headline.because == "6 OSDs were down"
    assert "2 hosts" in found.headline.consequence
    assert "2 of its 5 monitors" in found.headline.consequence
    assert found.criticality.value == "medium"


OSD_DOWN = {"summary": {"message": "1 osds down"}, "detail": [{"message": "osd.3 (root=default,host=beta) is down"}]}


@pytest.mark.parametrize(
    ("status", "count"),
    [
        ("health: HEALTH_WARN\n 2 osds down\nservices:\n osd: 12 osds: 7 up (since 1h), 9 in\n", "5 of 12 OSDs"),
        ("health: HEALTH_WARN\n 1 osds down\n 1 host (4 osds) down\n", "4 OSDs"),
        (
            json.dumps(
                {
                    "health": {"status": "HEALTH_WARN", "checks": {"OSD_DOWN": OSD_DOWN}},
                    "osdmap": {"num_osds": 8, "num_up_osds": 4},
                }
            ),
            "4 of 8 OSDs",
        ),
    ],
)
def test_osds_that_are_already_out_count_as_down(tmp_path, status, count):
    assert f"because {count} were down" in case_of_paste(tmp_path, status).summary.headline


INACTIVE = """\
HEALTH_WARN 1 osds down; Reduced data availability: 4 pgs inactive
[WRN] OSD_DOWN: 1 osds down
    osd.5 (root=default,host=alpha) is down
[WRN] PG_AVAILABILITY: Reduced data availability: 4 pgs inactive
    pg 2.1f is stuck inactive for 9m, current state undersized+degraded+peered, last acting [1]
"""
POOL_TABLE = """\
┌──────┬──────┬──────────┬────────┐
│ Name │ Size │ Min Size │ PG Num │
╞══════╪══════╪══════════╪════════╡
│ fast │    2 │        2 │    128 │
└──────┴──────┴──────────┴────────┘
"""


@pytest.mark.parametrize(
    ("pools", "is_named"),
    [
        ("pool 2 'fast' replicated size 2 min_size 2 crush_rule 0 pg_num 128\n", True),
        (POOL_TABLE, True),
        ('[{"pool_name": "fast", "size": 2, "min_size": 2}]', True),
        ("pool 2 'fast' replicated size 3 min_size 2 crush_rule 0 pg_num 128\n", False),
        ("pool 7 'fast' replicated size 2 min_size 2 crush_rule 0 pg_num 128\n", False),
    ],
)
def test_a_blocked_pool_that_needs_all_replicas_is_named(tmp_path, pools, is_named):
    case = case_of(tmp_path, {"alpha/health.txt": INACTIVE, "alpha/pools.txt": pools})
    (finding,) = (finding for finding in case.findings if finding.rule == "ceph-unhealthy")
    assert ("Pool fast has size 2 and min_size 2" in finding.summary) is is_named


def test_the_crash_of_an_osd_joins_the_health_output_that_names_it(tmp_path):
    log = (
        "Mar 14 02:10:00 alpha systemd[1]: ceph-osd@5.service: Main process exited, code=killed, status=6/ABRT\n"
        "Mar 14 02:10:00 alpha systemd[1]: ceph-osd@5.service: Failed with result 'signal'.\n"
    )
    case = case_of(tmp_path, {"alpha/health.txt": INACTIVE, "alpha/syslog": log})
    (incident,) = case.incidents
    assert len(incident.links) == 1
    assert case.summary.headline.startswith("Ceph is blocking")


def log_of(node, *lines):
    return {f"{node}/syslog": "".join(f"2026-03-14T{line[:8]}+00:00 {node}{line[8:]}\n" for line in lines)}


OSDS_DOWN = HEALTH.format("1 osds down (OSD_DOWN)")
HEALTHY = "ceph-mon[70]: cluster [INF] Cluster is now healthy"


def test_a_recovery_separates_different_outages(tmp_path):
    inactive = HEALTH.format("Reduced data availability: 9 pgs inactive (PG_AVAILABILITY)")
    full = HEALTH.format("1 full osd(s) (OSD_FULL)")
    log = log_of("alpha", f"02:10:00 {inactive}", f"02:14:00 {HEALTHY}", f"02:14:30 {full}")
    first, second = findings_of("ceph-unhealthy", log)
    assert first.end.seconds_since(first.start) == 240
    assert second.headline.now == "is blocking writes"
    assert "2 times" not in case_of(tmp_path, log).summary.headline


def test_a_peer_shows_the_recovery_that_a_shorter_log_misses():
    logs = log_of("alpha", f"02:10:00 {OSDS_DOWN}", f"02:14:00 {HEALTHY}") | log_of("beta", f"02:10:00 {OSDS_DOWN}")
    (finding,) = findings_of("ceph-unhealthy", logs)
    assert finding.end.seconds_since(finding.start) == 240
    assert "but serving I/O" in finding.title
    assert finding.headline.recovered == "was no longer degraded"


def test_a_lost_monitor_quorum_outranks_the_account_of_the_stopped_monitor():
    alone = "02:12:40 ceph-mon[70]: mon.beta@0(probing) e1 get_health_metrics reporting 6 slow ops"
    stop = "02:12:00 systemd[1]: Stopping ceph-mon@alpha.service - Ceph cluster monitor daemon..."
    logs = log_of("alpha", f"02:10:00 {OSDS_DOWN}", stop) | log_of("beta", f"02:10:00 {OSDS_DOWN}", alone)
    (finding,) = findings_of("ceph-unhealthy", logs)
    assert finding.title == "Ceph was unresponsive because its monitors had no quorum"
    assert "A stop of mon.alpha" in finding.summary


def status_of(node, output):
    heading = f"### [{node}] ceph --connect-timeout 10 status ###\n# began 2026-03-14T02:10:00+0000, limit 20 s"
    return {f"{node}/commands/ceph-status.txt": f"{heading}\n{output}\n# ended 2026-03-14T02:10:11+0000, ok, exit 0\n"}


@pytest.mark.parametrize(("of_peer", "titles"), [("timed out", ["Ceph was unresponsive"]), ("health: HEALTH_OK", [])])
def test_a_timeout_counts_unless_the_monitors_answered_a_peer(tmp_path, of_peer, titles):
    case = case_of(tmp_path, status_of("alpha", "timed out") | status_of("beta", of_peer))
    assert [finding.title for finding in case.findings if finding.rule == "ceph-unhealthy"] == titles


@pytest.mark.parametrize(
    ("complaint", "name", "command"),
    [
        ("mon beta is low on available space", "mon.beta", "df -h /var/lib/ceph"),
        ("1 daemons have recently crashed\n osd.3 crashed on host beta at 2026-03-14", "osd.3 on beta", "ceph crash"),
    ],
)
def test_a_warning_names_its_daemon_and_has_its_own_step(complaint, name, command):
    (finding,) = findings_of("ceph-unhealthy", {"alpha/health.txt": f"HEALTH_WARN {complaint}\n"})
    (step,) = finding.remedies
    assert name in finding.title
    assert command in step.command


def test_a_ceph_conf_is_read_among_other_output():
    text = b"HEALTH_OK\n\n[global]\n\tpublic_network = 192.0.2.0/24\nother output\nsize = 3\n"
    fields = {dump.kind: dump.fields for dump in read_document("alpha/all.txt", text, None).snapshots}
    assert fields["ceph_conf"] == {"public_network": "192.0.2.0/24"}


@pytest.mark.parametrize(("monitors", "start"), [(3, "02:12:00"), (5, "02:12:40")])
def test_the_quorum_ends_with_a_stop_only_if_that_cost_the_majority(monitors, start):
    log = log_of(
        "alpha",
        "02:10:00 " + HEALTH.format(f"1/{monitors} mons down, quorum alpha,beta (MON_DOWN)"),
        "02:10:01 ceph-mon[70]: cluster [WRN]     mon.gamma (rank 2) addr [v2:192.0.2.3:3300/0] is down (out of quorum)",
        "02:12:40 ceph-mon[70]: mon.alpha@0(probing) e1 get_health_metrics reporting 6 slow ops",
    )
    stop = log_of("beta", "02:12:00 systemd[1]: Stopping ceph-mon@beta.service - Ceph cluster monitor daemon...")
    (finding,) = findings_of("ceph-unhealthy", log | stop)
    assert start in finding.start.utc_words()


def test_the_headline_names_both_failed_osds(tmp_path):
    lines = (f"02:10:0{osd} systemd[1]: ceph-osd@{osd}.service: Start request repeated too quickly." for osd in (3, 4))
    headline = case_of(tmp_path, log_of("alpha", *lines)).summary.headline
    assert "ceph-osd@3" in headline
    assert "ceph-osd@4" in headline


def test_a_full_ceph_names_its_storage_and_the_running_guest(tmp_path):
    task = "UPID:alpha:00001001:0000AB01:69B4C120:qmstart:100:root@pam:"
    files = log_of(
        "alpha",
        f"02:00:00 pvedaemon[9]: <root@pam> starting task {task}",
        f"02:00:02 pvedaemon[9]: <root@pam> end task {task} OK",
        "02:10:00 " + HEALTH.format("1 full osd(s) (OSD_FULL)"),
        f"02:14:00 {HEALTHY}",
    )
    files["alpha/etc/pve/storage.cfg"] = "rbd: fast\n\tcontent images\n\tpool fast\n"
    for vmid in (100, 101):
        files[f"alpha/etc/pve/nodes/alpha/qemu-server/{vmid}.conf"] = f"memory: 512\nscsi0: fast:vm-{vmid}-disk-0\n"
    headline = case_of(tmp_path, files).summary.headline
    assert "blocking writes to fast" in headline
    assert "VM 100" in headline
    assert "VM 101" not in headline
