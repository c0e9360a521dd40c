"""The health checks and the status of Ceph: what is down, how much of it, and what is only a warning."""

from pve import findings_of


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
