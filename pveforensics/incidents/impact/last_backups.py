"""Finds the last backup of each guest before an incident."""

from bisect import bisect_right
from collections.abc import Iterable, Mapping, Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.model import NODE_ENDING_CLASSES, Finding, GoodBackup, History, Incident, LastBackup
from pveforensics.timebase import Instant

NOTICED_S = 60.0  # Its peers report the loss of a node at most this long after its last sign of life.
_SHOW_LOSS_OF_NODE = NODE_ENDING_CLASSES | {"quorum_loss"}


def backups_by_guest(backups: Iterable[GoodBackup]) -> Mapping[str, Sequence[GoodBackup]]:
    """Return the backups of each guest by VMID, sorted by time."""
    return group_by_key((backup.vmid, backup) for backup in sorted(backups, key=lambda backup: backup.at.us))


def lasting_losses(history: History) -> list[tuple[Instant, list[str]]]:
    """Return the time and the configured guests of each loss of a node that has not returned."""
    absences = (gone for gone in history.intervals if gone.state == "unreachable" and gone.is_about("node"))
    lasting = (gone for gone in absences if gone.end is None and gone.fields.get("manner") == "vanished")
    guests_of = group_by_key((node, guest) for guest, node in history.guest_nodes.items())
    return [(gone.start, guests_of.get(gone.node, [])) for gone in lasting if gone.start is not None]


def _guests_on_lost_nodes(
    incident: Incident, by_id: Mapping[str, Finding], losses: Sequence[tuple[Instant, list[str]]]
) -> list[str]:
    """Return the guests of the lost nodes whose loss an incident reports, even if no line shows them running."""
    reports = (by_id[name] for name in incident.findings if by_id[name].class_ in _SHOW_LOSS_OF_NODE)
    starts = [report.start for report in reports if report.start is not None]
    reported = (guests for at, guests in losses if any(abs(at.seconds_since(start)) <= NOTICED_S for start in starts))
    return [guest for guests in reported for guest in guests]


def last_backups(
    incident: Incident,
    by_id: Mapping[str, Finding],
    backups: Mapping[str, Sequence[GoodBackup]],
    losses: Sequence[tuple[Instant, list[str]]] = (),
) -> tuple[LastBackup, ...]:
    """Return the last good backup before an incident, for each guest that it names or that had unplanned downtime.

    The guests of nodes that never returned (`losses`) are included if they have a backup.
    """
    downtimes = group_by_key((hit.guest, hit.down_from) for hit in incident.guests if hit.planned is not True)
    lost = [guest for guest in _guests_on_lost_nodes(incident, by_id, losses) if guest.partition(":")[2] in backups]
    naming = group_by_key((guest, by_id[name]) for name in incident.findings for guest in by_id[name].guests)
    failed_tasks = (by_id[name] for name in incident.findings if by_id[name].class_ == "task_failure")
    cited = {(line.path, line.line) for finding in failed_tasks for line in finding.evidence}
    guests = sorted({*downtimes, *lost, *naming})
    starts = {guest: _start_of_impact(downtimes[guest], naming[guest]) or incident.start for guest in guests}
    return tuple(_last_backup(guest, since, backups, cited) for guest, since in starts.items())


def _start_of_impact(downtimes: Sequence[Instant | None], naming: Sequence[Finding]) -> Instant | None:
    """Return when an incident reached a guest: its unplanned downtime, or else the first finding that harmed or names it.

    An incident can begin weeks earlier, and the backups of that time are still good. A requested stop is no impact.
    """
    harmful = [finding.start for finding in naming if finding.impact.effect != "unknown"]
    for starts in (downtimes, harmful, [finding.start for finding in naming]):
        if known := list(filter(None, starts)):
            return min(known)
    return None


def _last_backup(
    guest: str, since: Instant | None, backups: Mapping[str, Sequence[GoodBackup]], cited: set[tuple[str, int]]
) -> LastBackup:
    """Return the guest's last good backup before a time, or its last one if that time is unknown.

    A backup whose line is in `cited` belongs to the failed task itself and does not count. If no backup remains, the
    result names only the guest.
    """
    _, _, vmid = guest.partition(":")
    own = backups.get(vmid, ())
    usable = [backup for backup in own if cited.isdisjoint((line.path, line.line) for line in backup.evidence)]
    earlier_count = bisect_right(usable, since.us, key=lambda backup: backup.at.us) if since else len(usable)
    if not earlier_count:
        return LastBackup(guest)
    last = usable[earlier_count - 1]
    return LastBackup(guest, last.at, since.seconds_since(last.at) if since else None, last.evidence)
