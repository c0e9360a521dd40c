"""No step strains a failing disk, or restores a guest whose own disks are intact."""

import pytest
from support.bundles.pve import case
from support.bundles.storage_logs import analyzed, epoch, procedures, rules
from support.checks.invariants import find_contradictions

UNREADABLE = "job failed with err -61 - No data available"
BAD_SECTOR = "kernel: critical medium error, dev sdd, sector 4096 op 0x0:(READ) flags 0x0 phys_seg 1 prio class 2"


def failed_backup(error, kind="qemu", vmid=100):
    upid = f"UPID:alpha:00002000:00002AF3:{epoch(1000):08X}:vzdump:{vmid}:root@pam:"
    return [
        (1000, f"pvedaemon[80]: <root@pam> starting task {upid}"),
        (1000, f"pvedaemon[8192]: INFO: starting new backup job: vzdump {vmid} --storage local --mode snapshot"),
        (1000, f"pvedaemon[8192]: INFO: Starting Backup of VM {vmid} ({kind})"),
        (1300, f"pvedaemon[8192]: ERROR: Backup of VM {vmid} failed - {error}"),
        (1300, f"pvedaemon[80]: <root@pam> end task {upid} job errors"),
    ]


def backup_steps(report):
    remedies = [
        *(step.remedy for step in report.steps),
        *(each for found in report.findings for each in found.remedies),
    ]
    return [remedy for remedy in remedies if remedy.command.startswith("vzdump")]


def causes_of_backup(report):
    rule_of = {finding.id: finding.rule for finding in report.findings}
    links = (link for incident in report.incidents for link in incident.links)
    return {rule_of[link.cause] for link in links if rule_of[link.effect] == "backup-task-failed"}


@pytest.mark.parametrize("error", [UNREADABLE, "job failed with err -5 - Input/output error"])
@pytest.mark.parametrize("earlier_errors", [(), (-2000, -500)])
def test_a_read_error_leads_to_its_disk_and_not_to_another_backup(error, earlier_errors):
    report = analyzed(*failed_backup(error), *((second, BAD_SECTOR) for second in (*earlier_errors, 1299)))
    assert causes_of_backup(report) == {"disk-errors"}
    assert not backup_steps(report)
    assert "smartctl -x /dev/sdd" in [step.remedy.command for step in report.steps if step.immediate]
    assert not find_contradictions(report)


def test_a_read_error_without_a_kernel_log_gets_no_second_backup_either():
    assert not backup_steps(analyzed(*failed_backup(UNREADABLE)))


def test_a_failing_disk_is_not_blamed_for_another_error_but_is_checked_before_the_backup():
    report = analyzed(*failed_backup("VM 100 qmp command 'backup' failed - got timeout"), (1299, BAD_SECTOR))
    assert not causes_of_backup(report)
    assert {"sdd" in remedy.text for remedy in backup_steps(report)} == {True}


def test_a_backup_is_simply_repeated_on_healthy_disks():
    report = analyzed(*failed_backup("VM 100 qmp command 'backup' failed - got timeout"))
    assert {"disk" in remedy.text for remedy in backup_steps(report)} == {False}


@pytest.mark.parametrize("has_failing_disk", [True, False])
def test_the_repair_of_an_interrupted_backup_checks_a_failing_disk_first(has_failing_disk):
    *begun, _, (ended, result) = failed_backup("")
    killed = ended, result.replace("job errors", "unexpected status")
    report = analyzed(*begun, killed, *([(900, BAD_SECTOR)] if has_failing_disk else []))
    (repair,) = (repair for repair in report.repairs if repair.procedure == "repeat-backups")
    backup = next(index for index, step in enumerate(repair.steps) if (step.command or "").startswith("vzdump"))
    assert any("sdd" in step.text for step in repair.steps[:backup]) is has_failing_disk


def cluster_with_damage(*files, on="beta", job="local: 100-0\n\ttarget beta\n\nlocal: 200-0\n\ttarget beta\n"):
    members = "".join(f"node {{\nname: {name}\nnodeid: {key}\n}}\n" for key, name in enumerate(("alpha", "beta"), 1))
    listed = "".join(f"        {file}\n" for file in files)
    return case(
        {
            "alpha/etc/pve/corosync.conf": f"totem {{\ncluster_name: a\nversion: 2\n}}\nnodelist {{\n{members}}}\n",
            "alpha/etc/pve/storage.cfg": "zfspool: fast\n\tpool ssd/guests\n\tcontent images,rootdir\n",
            "alpha/etc/pve/replication.cfg": job,
            "alpha/etc/pve/nodes/alpha/qemu-server/100.conf": "name: a\nscsi0: fast:vm-100-disk-0,size=8G\n",
            "alpha/etc/pve/nodes/alpha/lxc/200.conf": "hostname: b\nrootfs: fast:subvol-200-disk-0,size=8G\n",
            "alpha/etc/pve/nodes/beta/qemu-server/101.conf": "name: c\nscsi0: fast:vm-101-disk-0,size=8G\n",
            f"{on}/zpool-status.txt": (
                "  pool: ssd\n state: ONLINE\nconfig:\n\n\tNAME    STATE     READ WRITE CKSUM\n"
                "\tssd     ONLINE       0     0     0\n\t  sda1  ONLINE       0     0     6\n\n"
                f"errors: Permanent errors have been detected in the following files:\n\n{listed}"
            ),
        }
    )


def guests_with_lost_data(report):
    return {row.guest for row in report.impact if row.effect == "data_lost"}


@pytest.mark.parametrize(
    "file",
    [
        "ssd/guests/vm-100-disk-0:<0x1>",
        "ssd/guests/vm-100-disk-0@__replicate_100-0_1773450000__:<0x1>",
        "/ssd/guests/subvol-200-disk-0/etc/hosts",
        "ssd/guests/subvol-200-disk-0@daily:/etc/hosts",
        "/ssd/guests/subvol-200-disk-0/srv/Annual Report.pdf",
    ],
)
def test_a_damaged_replica_is_sent_again_and_is_no_lost_data(file):
    report = cluster_with_damage(file)
    assert "data-lost-in-pool" not in rules(report)
    assert procedures(report) == {"damaged-replica"}
    assert not guests_with_lost_data(report)
    assert not find_contradictions(report)


def test_damage_on_the_node_of_the_guest_is_lost_data():
    report = cluster_with_damage("ssd/guests/vm-100-disk-0:<0x1>", on="alpha")
    assert (guests_with_lost_data(report), procedures(report)) == ({"vm:100"}, set())


def test_a_file_after_a_name_with_spaces_has_its_own_owner():
    report = cluster_with_damage("/ssd/guests/subvol-200-disk-0/srv/a b.pdf", "ssd/guests/vm-101-disk-0:<0x1>")
    assert (guests_with_lost_data(report), procedures(report)) == ({"vm:101"}, {"damaged-replica"})


def test_a_local_guest_after_a_long_list_of_replicas_has_still_lost_data():
    snapshots = (f"ssd/guests/vm-100-disk-0@hourly-{number}:<0x1>" for number in range(40))
    report = cluster_with_damage(*snapshots, "ssd/guests/vm-101-disk-0:<0x1>")
    assert (guests_with_lost_data(report), procedures(report)) == ({"vm:101"}, {"damaged-replica"})


@pytest.mark.parametrize(
    "file", ["ssd/guests/vm-100-disk-0:<0x1>", "ssd/guests/old-vm-101-disk-0:<0x1>", "ssd/zsync/vm-101-disk-0:<0x1>"]
)
def test_a_copy_that_nothing_uses_is_damaged_without_its_guest(file):
    report = cluster_with_damage(file, job="")
    assert "data-lost-in-pool" in rules(report)
    assert (guests_with_lost_data(report), procedures(report)) == (set(), set())
