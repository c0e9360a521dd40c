"""Oopses, hung tasks and hardware records in the kernel log, and the kernel packages that fix known bugs."""

import pytest
from support.bundles.pve import case, findings_of

from pveforensics.model import Course


def test_a_hung_task_is_an_event():
    log = "Mar 14 02:10:00 alpha kernel: INFO: task nfsd:812 blocked for more than 122 seconds.\n"
    assert [each.course for each in findings_of("tasks-hang", {"alpha/var/log/syslog": log})] == [Course.EVENT]


def test_a_firmware_record_is_not_called_a_machine_check():
    log = "Mar 14 02:10:00 alpha kernel: {1}[Hardware Error]: Hardware error from APEI Generic Hardware Error Source: 2"
    (finding,) = findings_of("machine-check", {"alpha/var/log/syslog": f"{log}\n"})
    assert "machine check" not in finding.title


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
