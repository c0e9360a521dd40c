"""A failover that fails for a disk which its replication job skips."""

import pytest
from support.bundles.pve import case, tree
from support.checks.case_facts import fields_of

JOB = "local: 100-0\n\ttarget alpha\n\tsource beta\n"
VM = "name: db\nscsi0: local-zfs:vm-100-disk-1,size=8G\nvirtio1: local-zfs:vm-100-disk-10,replicate=0,size=8G\n"
CT = "arch: amd64\nrootfs: local-zfs:subvol-100-disk-0,size=8G\nmp0: local-zfs:subvol-100-disk-1,mp=/a,replicate=0\n"


def after_failover(configuration, error, jobs=JOB):
    kind, task, directory = ("ct", "vzstart", "lxc") if configuration == CT else ("vm", "qmstart", "qemu-server")
    upid = f"UPID:alpha:0000A119:00867CE8:69B4C378:{task}:100:root@pam:"
    files = tree(configuration, resources=f"{kind}: 100\n\tstate started\n", jobs=jobs, kind=directory)
    files["alpha/syslog"] = (
        f"Mar 14 02:09:55 alpha pve-ha-crm[1540]: recover service '{kind}:100' from fenced node 'beta' to node 'alpha'\n"
        f"Mar 14 02:10:00 alpha pve-ha-lrm[4072]: <root@pam> starting task {upid}\n"
        f"Mar 14 02:10:10 alpha pve-ha-lrm[4072]: <root@pam> end task {upid} {error}\n"
    )
    return case(files)


@pytest.mark.parametrize(
    ("configuration", "error", "disk"),
    [
        (VM, "timeout: no zvol device link for 'vm-100-disk-10' found after 10 sec.", "virtio1"),
        (CT, "zfs error: cannot open 'rpool/data/subvol-100-disk-1': dataset does not exist", "mp0"),
    ],
)
def test_the_skipped_disk_is_named_as_the_cause(configuration, error, disk):
    found = after_failover(configuration, error)
    assert [task.get("unreplicated_disk") for task in fields_of(found, "failed")] == [disk]
    assert disk in found.summary.headline
    assert "replicate=0" in found.summary.headline


@pytest.mark.parametrize(("volume", "jobs"), [("vm-100-disk-1", JOB), ("vm-100-disk-10", None)])
def test_the_option_is_no_cause_for_another_disk_or_without_a_job(volume, jobs):
    found = after_failover(VM, f"timeout: no zvol device link for '{volume}' found after 10 sec.", jobs)
    assert [task.get("unreplicated_disk") for task in fields_of(found, "failed")] == [None]
