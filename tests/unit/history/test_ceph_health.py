"""The health checks and the status of Ceph: what is down, how much of it, and what is only a warning."""

from pve import findings_of


def test_a_timeout_of_ceph_status_does_not_show_a_lost_monitor_quorum():
    output = "root@alpha:~# ceph status\n[errno 110] RADOS timed out (error connecting to the cluster)\n"
    (finding,) = findings_of("ceph-unhealthy", {"alpha/ceph.txt": output})
    assert finding.title == "Ceph was unresponsive"
