"""Assigns each downtime of a guest to one incident, and finds the guest's last backup before it."""

from bisect import bisect_right
from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence

from pveforensics.grouping import group_by_key
from pveforensics.incidents.linking.links import is_active_between
from pveforensics.model import (
    NODE_ENDING_CLASSES,
    Finding,
    GoodBackup,
    GuestImpact,
    History,
    Incident,
    Interval,
    LastBackup,
)
from pveforensics.span_index import Span, SpanIndex
from pveforensics.timebase import SECOND, Instant

# A guest can go down this long after the findings end, because of fence delay, lock expiry and recovery.
RECOVERY_S = 600.0
EARLY_S = 5.0  # A guest's downtime may be logged this long before the first line about its cause.
NOTICED_S = 60.0  # Its peers report the loss of a node at most this long after its last sign of life.
SHUTDOWN_S = 180.0  # A guest that was asked to stop during an incident may take this long to do so.
_SHOW_LOSS_OF_NODE = NODE_ENDING_CLASSES | {"quorum_loss"}


def guests_hit(
    incidents: Iterable[Incident], by_id: Mapping[str, Finding], intervals: Iterable[Interval]
) -> dict[str, tuple[GuestImpact, ...]]:
    """Return the guests that went down during or after each incident, by the incident's id.

    A guest counts if it ran on a node of the incident, or if one of the findings names it.
    """
    hit: dict[str, list[GuestImpact]] = defaultdict(list)
    areas = sorted(
        (_IncidentScope(one, one.start, by_id) for one in incidents if one.start),
        key=lambda area: (area.start, area.incident.id),
    )
    by_time = SpanIndex(areas, _IncidentScope.widest_span)
    for down in intervals:
        moment = down.start or down.end
        if down.state == "down" and down.subject.startswith("guest:") and moment is not None:
            near = by_time.around(moment, moment.error_us)
            # The latest matching incident is chosen, because an earlier one is less likely to be the cause.
            nearest = next((area for area in reversed(near) if _is_in_scope(down, area)), None)
            if nearest is not None:
                hit[nearest.incident.id].append(impact_of_downtime(down, waited=_waited_for_quorum(down, nearest)))
    return {
        name: tuple(sorted(guests, key=lambda guest: (guest.guest, guest.down_from.us if guest.down_from else 0)))
        for name, guests in hit.items()
    }


class _IncidentScope:
    """The period in microseconds, the nodes and the guests that an incident may have affected."""

    def __init__(self, incident: Incident, start: Instant, by_id: Mapping[str, Finding]) -> None:
        findings = [by_id[name] for name in incident.findings]
        self.incident = incident
        self.findings = findings
        self.node_ends = [finding for finding in findings if finding.class_ in NODE_ENDING_CLASSES]
        self.quorum_losses = [finding for finding in findings if finding.class_ == "quorum_loss"]
        self.start = start.us
        self.since = start.us - start.error_us - EARLY_S * SECOND
        self.until = (incident.end or start).us
        self.nodes = {node for finding in findings for node in finding.nodes}
        self.guests = {guest for finding in findings for guest in finding.guests}

    def widest_span(self) -> Span:
        """Return the period outside of which no downtime of the incident can begin."""
        return round(self.since - NOTICED_S * SECOND), round(max(self.start, self.until) + RECOVERY_S * SECOND)


def _is_in_scope(down: Interval, area: _IncidentScope) -> bool:
    """Return whether a downtime began within the period of an incident, on one of its nodes or for one of its guests."""
    if _went_down_with_lost_node(down, area):
        return True
    is_named = down.subject.removeprefix("guest:") in area.guests
    slack_s = RECOVERY_S
    if down.fields.get("planned") == "yes":  # A requested stop is no consequence, and counts only during the incident.
        slack_s = SHUTDOWN_S if is_named else EARLY_S
    until = area.until + slack_s * SECOND
    moment = down.start or down.end
    error_us = down.start.error_us if down.start else 0
    if moment is None or not area.since - error_us <= moment.us <= until:
        return False
    if not is_named and not is_active_between(area.findings, moment.us - error_us, moment.us + error_us):
        return False
    node_before = down.fields.get("node_before", "")
    # A guest whose node is unknown may have run on a node of the incident.
    return not node_before or node_before in area.nodes or is_named


def _went_down_with_lost_node(down: Interval, area: _IncidentScope) -> bool:
    """Return whether a downtime is dated by the last sign of life of a node whose loss the incident reports."""
    if down.start is None or down.fields.get("start_basis") != "node_end":
        return False
    node = down.fields.get("node_before", "")
    losses = (finding for finding in area.node_ends if node in finding.nodes)
    return any(loss.start is not None and 0 <= loss.start.seconds_since(down.start) <= NOTICED_S for loss in losses)


def _waited_for_quorum(down: Interval, area: _IncidentScope) -> bool:
    """Return whether a guest stayed down until its node regained quorum. Even a planned stop is then an outage."""
    node = down.fields.get("node_before", "")
    for lost in area.quorum_losses:
        if down.start is None or lost.start is None or node not in lost.nodes or down.start.us > lost.start.us:
            continue
        # The guest waited if both are still ongoing, or if it started within the recovery time after quorum returned.
        if down.end is None or lost.end is None:
            waited = down.end == lost.end
        else:
            waited = -EARLY_S <= down.end.seconds_since(lost.end) <= RECOVERY_S - EARLY_S
        if waited:
            return True
    return False


def impact_of_downtime(down: Interval, *, waited: bool) -> GuestImpact:
    """Return a downtime as an impact. If the guest `waited` for quorum, even a requested stop counts as unplanned."""
    age = down.fields.get("data_age_s", "")
    return GuestImpact(
        guest=down.subject.removeprefix("guest:"),
        name=down.fields.get("name", ""),
        down_from=down.start,
        down_to=down.end,
        data_age_s=float(age) if age.isdecimal() else None,
        node_before=down.fields.get("node_before", ""),
        node_after=down.fields.get("node_after", ""),
        planned=False if waited else {"yes": True, "no": False}.get(down.fields.get("planned", "")),
    )


def backups_by_guest(backups: Iterable[GoodBackup]) -> Mapping[str, Sequence[GoodBackup]]:
    """Return the backups of each guest by VMID, sorted by time."""
    by_guest: dict[str, list[GoodBackup]] = defaultdict(list)
    for backup in sorted(backups, key=lambda each: each.at.us):
        by_guest[backup.vmid].append(backup)
    return by_guest


def lasting_losses(history: History) -> list[tuple[Instant, list[str]]]:
    """Return the time and the configured guests of each loss of a node that has not returned."""
    absences = (gone for gone in history.intervals if gone.state == "unreachable" and gone.subject.startswith("node:"))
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
    usable = [backup for backup in backups.get(vmid, ()) if not _is_cited(backup, cited)]
    earlier_count = bisect_right(usable, since.us, key=lambda backup: backup.at.us) if since else len(usable)
    if not earlier_count:
        return LastBackup(guest)
    last = usable[earlier_count - 1]
    return LastBackup(guest, last.at, since.seconds_since(last.at) if since else None, last.evidence)


def _is_cited(backup: GoodBackup, cited: set[tuple[str, int]]) -> bool:
    return any((line.path, line.line) in cited for line in backup.evidence)
