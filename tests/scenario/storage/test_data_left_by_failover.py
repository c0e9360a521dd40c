"""A failover states the data that it left behind, even if the bundle cannot date a sync."""

import pytest
from support.bundles.pve import case, job, tree, vm
from support.checks.case_facts import fields_of, leading_impact, leading_incident
from support.checks.invariants import find_contradictions
from support.simulations.changing_cluster import EDITED, FAULT, ChangingCluster

from pveforensics.case.document import make_document
from pveforensics.report.story.compose import tell_report
from pveforensics.report.story.reading import TeamReading


def alerts_of(report):
    """Return the text of each alert of the leading story by its kind."""
    story = TeamReading(tell_report(make_document(report))).story
    return {statement.kind: statement.text for statement in story.statements if statement.part == "alert"}


def recovered_without_traces(storage="tank"):
    """Return a cluster in which HA recovered VM 100 on beta. No run of its job has left a line."""
    cluster = ChangingCluster()
    cluster.add_guest(100, "gamma", storage)
    cluster.fence_gamma(100)
    return cluster


def migrate_back(cluster):
    cluster.task("beta", EDITED, "qmigrate", 100)
    cluster.task("gamma", EDITED + 1, "qmstart", 100)
    cluster.move_file(100, "gamma", EDITED + 3)
    cluster.add_job(100, "gamma", "beta", EDITED + 3)


def back_up_and_edit_jobs(cluster):
    cluster.move_file(100, "beta", EDITED)
    cluster.say("beta", EDITED + 1, "pvescheduler", "INFO: Finished Backup of VM 100 (00:00:40)")
    cluster.add_job(100, "beta", "gamma", EDITED + 300)


def edit_after_job_was_reversed(cluster):
    cluster.add_job(100, "beta", "gamma", FAULT + 180)
    cluster.edit(cluster.file_of(100), "memory: 512", "memory: 1024")


@pytest.mark.parametrize(
    ("rewrite", "alert"),
    [(migrate_back, "data_loss"), (back_up_and_edit_jobs, "hazard"), (edit_after_job_was_reversed, "hazard")],
)
def test_a_later_write_to_the_configuration_does_not_hide_the_loss(rewrite, alert):
    cluster = recovered_without_traces()
    rewrite(cluster)
    report = cluster.analyze()

    row = leading_impact(report)["vm:100"]
    assert (row.lost_by_failover, row.data_age_s) == (True, None)
    assert "any writes after the last sync are missing" in alerts_of(report)[alert]
    assert not find_contradictions(report)


@pytest.mark.parametrize("rewrite", [migrate_back, back_up_and_edit_jobs, edit_after_job_was_reversed])
def test_a_recovery_on_shared_storage_loses_nothing_despite_a_job(rewrite):
    cluster = recovered_without_traces("nas")
    rewrite(cluster)
    report = cluster.analyze()

    assert not leading_impact(report)["vm:100"].lost_by_failover
    assert alerts_of(report).keys().isdisjoint(("data_loss", "hazard"))


def test_disks_that_were_moved_to_zfs_after_the_recovery_lost_nothing():
    cluster = recovered_without_traces("nas")
    cluster.task("beta", EDITED - 400, "qmmove", 100)
    cluster.edit(cluster.file_of(100), "nas:", "tank:")
    back_up_and_edit_jobs(cluster)

    assert not fields_of(cluster.analyze(rules=False), "restored")


def task(node, minute, kind, result="OK"):
    upid = f"UPID:{node}:0000A1B2:{minute:08X}:{0x69B4B310 + 60 * minute:08X}:{kind}:100:root@pam:"
    opening = f"Mar 14 01:{minute}:0{{}} {node} pve-ha-lrm[2062]: <root@pam>"
    return f"{opening.format(0)} starting task {upid}\n{opening.format(2)} end task {upid} {result}\n"


def after_failed_recovery(error, configuration, *, kind="vm", on_alpha="", on_beta="", jobs=None):
    """Return the case of a guest that lacked a disk on beta, and started there later."""
    start = "qmstart" if kind == "vm" else "vzstart"
    log = (
        "Mar 14 01:00:00 beta CRON[2101]: (root) CMD (true)\n"
        "Mar 14 01:10:00 beta pve-ha-crm[2061]: node 'alpha': state changed from 'online' => 'unknown'\n"
        f"Mar 14 01:10:50 beta pve-ha-crm[2061]: service '{kind}:100': state changed from 'started' to 'fence'\n"
        "Mar 14 01:12:00 beta pve-ha-crm[2061]: fencing: acknowledged - got agent lock for node 'alpha'\n"
        f"Mar 14 01:12:00 beta pve-ha-crm[2061]: recover service '{kind}:100' from fenced node 'alpha' to node 'beta'\n"
        f"{task('beta', 13, start, error)}{task('beta', 30, start)}{on_beta}"
    )
    files = tree(
        configuration,
        resources=f"{kind}: 100\n\tstate started\n",
        jobs=jobs,
        home="beta",
        kind="qemu-server" if kind == "vm" else "lxc",
    )
    return case({**files, "beta/var/log/syslog": log, **({"alpha/var/log/syslog": on_alpha} if on_alpha else {})})


SHARED = "nas:100/vm-100-disk-0.qcow2"
MISSING_FILE = "volume 'local:100/vm-100-disk-0.raw' does not exist"
MISSING_LV = "no such logical volume pve/vm-100-disk-0"
MISSING_ZVOL = "timeout: no zvol device link for 'vm-100-disk-1' found after 300 sec found."
DROPPED = {
    "removed": (MISSING_FILE, vm(scsi0=SHARED), {}),
    "detached": (MISSING_FILE, vm(scsi0=SHARED, unused0="local:100/vm-100-disk-0.raw"), {}),
    "a namesake on another storage": (MISSING_LV, vm(scsi0="local-zfs:vm-100-disk-0"), {"jobs": job()}),
    "a zvol": (MISSING_ZVOL, vm(scsi0=SHARED), {}),
    "a mount point": (MISSING_LV, "hostname: web\nrootfs: nas:100/vm-100-disk-1.raw\n", {"kind": "ct"}),
    "a restricted storage": ("storage 'narrow' is not available on node 'beta'", vm(scsi0=SHARED), {}),
    "migrated without it": (MISSING_FILE, vm(scsi0=SHARED), {"on_beta": task("beta", 40, "qmigrate")}),
}
KEPT = {
    "a file": (MISSING_FILE, vm(scsi0="local:100/vm-100-disk-0.raw"), {}),
    "a logical volume": (MISSING_LV, vm(scsi0="local-lvm:vm-100-disk-0"), {}),
    "a zvol": (MISSING_ZVOL, vm(scsi0="local-zfs:vm-100-disk-1"), {}),
    "moved": (MISSING_FILE, vm(scsi0=SHARED), {"on_alpha": task("alpha", 20, "qmmove")}),
    "migrated with it": (MISSING_FILE, vm(scsi0=SHARED), {"on_alpha": task("alpha", 20, "qmigrate")}),
    "restored": (MISSING_FILE, vm(scsi0=SHARED), {"on_beta": task("beta", 40, "qmrestore")}),
}


@pytest.mark.parametrize("name", DROPPED)
def test_a_dropped_disk_is_named_and_is_no_prevention(name):
    error, configuration, more = DROPPED[name]
    report = after_failed_recovery(error, configuration, **more)

    assert "no longer has its disk" in alerts_of(report)["hazard"]
    assert "may still be on alpha" in alerts_of(report)["hazard"]
    assert leading_incident(report).lines.hazard
    assert not report.prevention_done


@pytest.mark.parametrize("name", KEPT)
def test_a_disk_that_the_guest_kept_is_not_dropped(name):
    error, configuration, more = KEPT[name]
    (start,) = fields_of(after_failed_recovery(error, configuration, **more), "failed")

    assert "dropped" not in start


def test_moving_the_disk_to_shared_storage_is_prevention():
    error, configuration, more = KEPT["moved"]

    assert after_failed_recovery(error, configuration, **more).prevention_done
