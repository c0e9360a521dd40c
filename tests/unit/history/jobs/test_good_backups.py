"""Successful backups are found in every source, including the last one before an incident."""

import pytest

from pveforensics.history.jobs.good_backups import find_good_backups
from pveforensics.incidents.impact.last_backups import backups_by_guest, last_backups
from pveforensics.index.timeline_index import index_timeline
from pveforensics.model import Event, Evidence, Finding, GoodBackup, GuestImpact, Incident, Snapshot, Timeline
from pveforensics.sources.documents import read_document
from pveforensics.sources.readings import NodeNames
from pveforensics.timebase import SECOND, Instant, parse_moment

JOB = """\
INFO: starting new backup job: vzdump 301 302 --storage keep
INFO: Starting Backup of VM 301 (qemu)
INFO: Backup started at 2026-03-12 23:00:04
INFO: creating vzdump archive '/mnt/keep/dump/vzdump-qemu-301-2026_03_12-23_00_04.vma.zst'
INFO: Finished Backup of VM 301 (00:02:00)
INFO: Backup finished at 2026-03-12 23:02:04
INFO: Starting Backup of VM 302 (lxc)
INFO: Backup started at 2026-03-12 23:02:04
ERROR: Backup of VM 302 failed - no space left on device
INFO: Failed at 2026-03-12 23:02:09
TASK ERROR: job errors
"""
LISTED = """\
root@alpha:~# pvesm list keep
Volid                                                   Format  Type             Size VMID
keep:backup/vzdump-lxc-302-2026_03_10-23_02_04.tar.zst  tar.zst backup     1234567890 302
keep:backup/vzdump-qemu-301-2026_03_11-23_00_04.vma.dat vma.dat backup     1234567890 301
pbs:backup/vm/303/2026-03-09T22:00:00Z                  pbs-vm  backup     1234567890 303
"""


def found(path="", text="", events=()):
    dumps = []
    if text:
        document = read_document(path, text.encode(), None)
        dumps = [
            Snapshot(raw.kind, "alpha", None, raw.fields, raw.rows, (Evidence(path, raw.line, "alpha", raw.text),))
            for raw in document.snapshots
        ]
    view = index_timeline(
        Timeline(tuple(events), snapshots=tuple(dumps)), NodeNames(("alpha",), frozenset({"alpha"}), {}, {}, {})
    )
    return [(each.vmid, each.at.iso()[:19]) for each in find_good_backups(view)]


def test_a_job_log_shows_which_guests_were_backed_up():
    assert found("alpha/vzdump-job.log", JOB) == [("301", "2026-03-12T23:00:04")]


def test_lists_of_storages_name_finished_archives_only():
    assert found("alpha/backups.txt", LISTED) == [("303", "2026-03-09T22:00:00"), ("302", "2026-03-10T23:02:04")]


def test_a_line_of_vzdump_counts_from_the_begin_of_the_backup():
    line = Event(
        "backup.guest_end", "alpha", parse_moment("2026-03-12T23:02:04Z"), {"vmid": "301", "duration": "00:02:00"}
    )
    assert found(events=[line]) == [("301", "2026-03-12T23:00:04")]


@pytest.mark.parametrize(("status", "number"), [("OK", 1), ("WARNINGS: 1", 1), ("job errors", 0)])
def test_a_task_for_one_guest_counts_if_it_went_well(status, number):
    line = Event(
        "task.end", "alpha", parse_moment("2026-03-12T23:02:04Z"), {"type": "vzdump", "tid": "301", "status": status}
    )
    assert len(found(events=[line])) == number


def test_the_last_backup_before_the_incident_counts_and_its_absence_is_reported():
    at = [Instant(day * 86_400 * SECOND) for day in range(5)]
    finding = Finding("r", "storage_failure", None, 0.9, "t", "s", guests=("vm:302",), start=at[3])
    incident = Incident(
        "t", finding.id, (finding.id,), start=at[3], guests=(GuestImpact("vm:301"), GuestImpact("vm:309", planned=True))
    )
    backups = backups_by_guest([GoodBackup("301", at[1]), GoodBackup("301", at[2]), GoodBackup("301", at[4])])
    told = last_backups(incident, {finding.id: finding}, backups)
    assert [(each.guest, each.at, each.age_s) for each in told] == [("vm:301", at[2], 86_400.0), ("vm:302", None, None)]


@pytest.mark.parametrize(("is_planned", "day"), [(True, 6), (False, 2)])
def test_the_last_backup_is_the_one_before_the_guest_itself_was_affected(is_planned, day):
    at = [Instant(day * 86_400 * SECOND) for day in range(9)]
    disk = Finding("disk", "hardware_error", None, 0.9, "t", "s", start=at[1])
    hang = Finding("hang", "service_failure", None, 0.9, "t", "s", guests=("vm:301",), start=at[7])
    stop = GuestImpact("vm:301", down_from=at[3], planned=is_planned)
    incident = Incident("t", disk.id, (disk.id, hang.id), start=at[1], guests=(stop,))
    backups = backups_by_guest(GoodBackup("301", moment) for moment in at[::2])
    assert last_backups(incident, {disk.id: disk, hang.id: hang}, backups)[0].at == at[day]
