"""Advice that Proxmox VE accepts, and that changes the setting which is at fault."""

import pytest
from pve import case, corosync

STOP_FAILED = """\
Mar 14 02:14:00 alpha pve-ha-crm[2061]: service 'ct:300': state changed from 'started' to 'request_stop'
Mar 14 02:15:20 alpha pve-ha-crm[2061]: service 'ct:300': state changed from 'request_stop' to 'error'
Mar 14 02:15:26 alpha pve-ha-lrm[4490]: service ct:300 is in an error state and needs manual intervention.
"""


def findings_of(rule, files):
    return [each for each in case(files).findings if each.rule == rule]


def cluster(size, *settings):
    text = corosync(tuple(f"n{number}" for number in range(size)))
    return {"n0/etc/pve/corosync.conf": text.replace("totem {", "\n  ".join(("totem {", *settings)))}


@pytest.mark.parametrize(
    ("size", "settings", "seconds", "advised"),
    [
        (32, (), 50, ["`token_coefficient: 125`"]),
        (3, ("token: 25000",), 56, ["`token`"]),
        (30, ("token: 5000",), 51, ["`token`", "`token_coefficient: 125`"]),
        (3, ("consensus: 55000",), 59, ["`consensus`"]),
        (3, ("token: 30000", "consensus: 36000"), 67, ["`token`", "`consensus`"]),
    ],
)
def test_only_the_timeouts_that_are_too_high_are_to_be_lowered(size, settings, seconds, advised):
    (finding,) = findings_of("token-near-fence-time", cluster(size, *settings))
    steps = " ".join(each.text for each in finding.remedies if each.step == "later")
    assert f"about {seconds} s" in finding.summary
    assert [each for each in ("`token`", "`token_coefficient: 125`", "`consensus`") if each in steps] == advised


def test_a_short_consensus_keeps_a_long_token_below_the_limit():
    assert findings_of("token-near-fence-time", cluster(3, "token: 21000", "consensus: 10000")) == []


def test_a_running_guest_leaves_the_error_state_by_its_removal_from_ha():
    (finding,) = findings_of("service-in-error", {"alpha/syslog": STOP_FAILED})
    checks = {remedy.requires.withheld: remedy.expect for remedy in finding.remedies if remedy.requires}
    assert set(checks) == {"ha-manager remove ct:300", "ha-manager set ct:300 --state disabled"}
    assert checks["ha-manager remove ct:300"].startswith("each affected guest is `running`")
    assert "--purge 0" in checks["ha-manager remove ct:300"]


def test_a_guest_whose_stop_failed_is_not_down():
    intervals = case({"alpha/syslog": STOP_FAILED}, rules=False).history.intervals
    assert [each for each in intervals if (each.subject, each.state) == ("guest:ct:300", "down")] == []


def kernel_log(release, banner, *messages):
    first = f"Mar 14 01:00:00 alpha kernel: Linux version {release} (build@proxmox) (gcc 10.2.1) #1 SMP {banner}\n"
    return {"alpha/syslog": first + "".join(f"Mar 14 02:00:00 alpha kernel: {message}\n" for message in messages)}


OOPS = ("BUG: kernel NULL pointer dereference, address: 0000000000000000", "Oops: 0000 [#1] SMP PTI")
FLUSH_ITERATION = (*OOPS, "RIP: 0010:blk_mq_put_rq_ref+0xa/0x60")
OVS_LOCKUP = ("watchdog: BUG: soft lockup - CPU#2 stuck for 26s! [handler4:911]", " do_output+0x5e/0x1b0 [openvswitch]")
ZFS_PANIC = ("PANIC at dsl_dataset.c:1116:dsl_dataset_deactivate_feature_impl()",)


@pytest.mark.parametrize(
    ("release", "banner", "messages", "fixed_in"),
    [
        ("6.8.4-3-pve", "PMX 6.8.4-3", (*OOPS, "RIP: 0010:blk_flush_complete_seq+0x291/0x2d0"), "6.8.8-1"),
        ("5.11.22-4-pve", "PVE 5.11.22-8", FLUSH_ITERATION, "5.11.22-9"),
        ("5.11.22-4-pve", "PVE 5.11.22-9", FLUSH_ITERATION, ""),
        ("5.11.22-5-pve", "", FLUSH_ITERATION, ""),
        ("5.11.22-3-pve", "", FLUSH_ITERATION, "5.11.22-9"),
        ("6.8.12-5-pve", "PMX 6.8.12-5", OVS_LOCKUP, "6.8.12-8"),
        ("6.8.12-9-pve", "PMX 6.8.12-9", OVS_LOCKUP, ""),
        ("6.11.0-2-pve", "PMX 6.11.0-2", OVS_LOCKUP, "6.11.11-2"),
        ("5.15.102-1-pve", "PVE 5.15.102-1", ZFS_PANIC, "5.15.107-1"),
        ("5.15.108-1-pve", "PVE 5.15.108-1", ZFS_PANIC, ""),
        ("6.1.10-1-pve", "PVE 6.1.10-1", ZFS_PANIC, "6.2.11-1"),
    ],
)
def test_the_fix_of_a_known_bug_is_a_later_kernel_package(release, banner, messages, fixed_in):
    known = {each.headline.known for each in case(kernel_log(release, banner, *messages)).findings} - {""}
    assert known == ({f"This matches a known bug, fixed in kernel {fixed_in}."} if fixed_in else set())


def test_the_package_list_gives_the_package_of_a_kernel_release():
    versions = "proxmox-ve: 7.0-2 (running kernel: 5.11.22-4-pve)\npve-manager: 7.0-11 (running version: 7.0-11/63d82f4e)\npve-kernel-5.11.22-4-pve: 5.11.22-8\n"
    files = kernel_log("5.11.22-4-pve", "", *FLUSH_ITERATION) | {"alpha/pveversion.txt": versions}
    (finding,) = findings_of("kernel-oops", files)
    assert "known bug of kernel 5.11.22-8" in finding.summary


def test_the_bluestore_warning_does_not_make_ceph_slow():
    line = "Health check failed: 1 OSD(s) experiencing slow operations in BlueStore (BLUESTORE_SLOW_OP_ALERT)"
    assert (
        findings_of("ceph-unhealthy", {"alpha/syslog": f"Mar 14 02:05:10 alpha ceph-mon[13]: cluster [WRN] {line}\n"})
        == []
    )
