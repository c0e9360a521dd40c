"""Guests that hang while a storage is blocked, the span in which Ceph blocks I/O, and what was running at the time."""

import pytest
from support.bundles.pve import case

from pveforensics.model import Ending

NFS_DOWN = "kernel: nfs: server 192.0.2.50 not responding, still trying"
NFS_UP = "kernel: nfs: server 192.0.2.50 OK"
FULL = "ceph-mon[1300]: cluster [ERR] Health check failed: 1 full osd(s) (OSD_FULL)"
NOT_FULL = "ceph-mon[1300]: cluster [INF] Health check cleared: OSD_FULL (was: 1 full osd(s))"
NEARFULL = "ceph-mon[1300]: cluster [WRN] Health check failed: 1 nearfull osd(s) (OSD_NEARFULL)"
OSD_DOWN = "ceph-mon[1300]: cluster [WRN] Health check failed: 1 osds down (OSD_DOWN)"
OOM = "kernel: Out of memory: Killed process 4001 ({}) total-vm:9000kB, anon-rss:8000kB, file-rss:0kB, shmem-rss:0kB"
ROUTINE = ("CRON[2101]: (root) CMD (true)", "sshd[3001]: ok", "systemd[1]: ok", "postfix[900]: ok")


def syslog(node, *lines):
    """Return a complete log of two hours; each line is a minute after 01:00 and a message."""
    routine = [(minute, text) for minute in range(0, 120, 7) for text in ROUTINE]
    rows = sorted((*routine, *lines), key=lambda row: row[0])
    text = "".join(f"2026-03-14T{1 + at // 60:02}:{at % 60:02}:00+00:00 {node} {line}\n" for at, line in rows)
    return {f"{node}/var/log/syslog": text}


def timeouts(vmid, start, reason="got timeout"):
    line = f"pvestatd[1820]: VM {vmid} qmp command failed - VM {vmid} qmp command 'query-proxmox-support' failed - "
    return [(start + minute, line + reason) for minute in range(5)]


def found(result, rule):
    return [finding for finding in result.findings if finding.rule == rule]


def is_linked(result, cause_rule):
    (cause,), (hung,) = found(result, cause_rule), found(result, "guest-not-answering")
    links = {(link.cause, link.effect) for incident in result.incidents for link in incident.links}
    return (cause.id, hung.id) in links


def test_every_unresponsive_vm_is_named_with_its_own_span():
    result = case(syslog("alpha", *timeouts(101, 10), *timeouts(102, 10), *timeouts(103, 30)))
    hung = found(result, "guest-not-answering")
    assert [finding.guests for finding in hung] == [("vm:101", "vm:102"), ("vm:103",)]
    assert {finding.impact.effect for finding in hung} == {"hung"}


def test_a_vm_that_is_not_running_does_not_hang():
    assert not found(case(syslog("alpha", *timeouts(101, 10, "not running"))), "guest-not-answering")


@pytest.mark.parametrize(
    ("storage_lines", "expected"),
    [([(10, NFS_DOWN), (70, NFS_UP)], True), ([(10, NFS_DOWN)], True), ([(10, NFS_DOWN), (30, NFS_UP)], False)],
)
def test_a_hang_belongs_to_the_storage_outage_during_which_it_began(storage_lines, expected):
    assert is_linked(case(syslog("alpha", *storage_lines, *timeouts(101, 60))), "nas-not-responding") is expected


@pytest.mark.parametrize(("health", "expected"), [(FULL, True), (NEARFULL, False), (OSD_DOWN, False)])
def test_only_a_blocked_ceph_explains_a_hang_on_another_node(health, expected):
    result = case(syslog("alpha", (10, health)) | syslog("beta", *timeouts(101, 60)))
    assert is_linked(result, "ceph-unhealthy") is expected


def test_ceph_names_the_guests_whose_disks_it_holds_and_explains_no_other():
    storages = "rbd: fast\n\tpool fast\n\tcontent images\n\ndir: local\n\tpath /var/lib/vz\n\tcontent images\n"
    configuration = {
        "alpha/etc/pve/storage.cfg": storages,
        "alpha/etc/pve/nodes/beta/qemu-server/100.conf": "memory: 512\nscsi0: fast:vm-100-disk-0,size=8G\n",
        "alpha/etc/pve/nodes/beta/qemu-server/101.conf": "memory: 512\nscsi0: local:101/vm-101-disk-0.raw,size=8G\n",
    }
    result = case(configuration | syslog("alpha", (10, FULL)) | syslog("beta", *timeouts(101, 12)))
    assert found(result, "ceph-unhealthy")[0].guests == ("vm:100",)
    assert not is_linked(result, "ceph-unhealthy")


def test_ceph_blocks_writes_only_while_an_osd_is_full():
    result = case(syslog("alpha", (5, NEARFULL), (10, OSD_DOWN), (40, FULL), (50, NOT_FULL)))
    (ceph,) = found(result, "ceph-unhealthy")
    assert (ceph.end.seconds_since(ceph.start), ceph.ending) == (600, Ending.RECOVERY)
    assert "35 min" in ceph.headline.consequence


def test_the_full_osd_is_the_cause_in_the_headline():
    detail = {"alpha/ceph-health.txt": "HEALTH_ERR 1 full osd(s)\n[ERR] OSD_FULL: 1 full osd(s)\n    osd.4 is full\n"}
    (ceph,) = found(case(detail | syslog("alpha", (40, FULL))), "ceph-unhealthy")
    assert (ceph.headline.since, ceph.headline.because) == ("has been blocking writes", "osd.4 is full")


@pytest.mark.parametrize(("finished", "expected"), [(20, True), (8, False)])
def test_a_backup_is_mentioned_only_if_it_was_running(finished, expected):
    start = (5, "pvescheduler[3001]: INFO: Starting Backup of VM 101 (qemu)")
    end = (finished, "pvescheduler[3001]: INFO: Finished Backup of VM 101 (00:03:00)")
    (outage,) = found(case(syslog("alpha", start, end, (10, NFS_DOWN))), "nas-not-responding")
    assert ("backup of VM 101" in outage.summary) is expected


@pytest.mark.parametrize(
    ("status", "guests"),
    [
        ({"alpha/qm-status-140.txt": "status: io-error\n"}, ("vm:140",)),
        ({"alpha/notes.txt": "root@alpha:~# qm status 140\nstatus: io-error\n"}, ("vm:140",)),
        ({"alpha/qm-status-140.txt": "status: running\n"}, ()),
    ],
)
def test_a_full_thin_pool_names_the_vm_that_is_paused(status, guests):
    full = "kernel: device-mapper: thin: 252:4: switching pool to out-of-data-space (error IO) mode"
    assert found(case(status | syslog("alpha", (10, full))), "thin-pool-full")[0].guests == guests


def test_no_start_is_recommended_unless_the_oom_killer_terminated_a_known_vm():
    (oom,) = found(case(syslog("alpha", (10, OOM.format("java")))), "out-of-memory")
    assert not [remedy for remedy in oom.remedies if remedy.text.startswith("Start")]
