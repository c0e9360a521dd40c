"""Makes one row of a boot and what it brought: the return to the cluster, its guests, and those that stayed down."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.incidents.action_results import STARTUP_US
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.causes.start_delays import StartDelay
from pveforensics.incidents.failures import is_orderly_shutdown, lines_of
from pveforensics.incidents.notable import find_guest_stops_of_round
from pveforensics.incidents.record import AssessedIncident
from pveforensics.incidents.sequence.entries import Entry, GuestDelay, ListedActions, Milestones, Weight
from pveforensics.incidents.sequence.steps import entry_of_step
from pveforensics.index.evidence import distinct_lines
from pveforensics.model import Evidence, Finding, GuestOutage
from pveforensics.model.actions import START_AT_BOOT, Verb
from pveforensics.model.incidents import DowntimeReason
from pveforensics.model.sequence import RowKind
from pveforensics.timebase import MINUTE, Instant

_PROMPT_US = MINUTE
"""What follows a boot later than this has waited for something, and keeps its own row."""
_NEAR_US = 3 * MINUTE
_WITHOUT_FAILOVER = (DowntimeReason.NOT_IN_HA, DowntimeReason.REMOVED_FROM_HA)


class _Remark(NamedTuple):
    """Why one guest stayed down, with the time of the boot or the loss of a node whose row reports it."""

    reason: DowntimeReason | Finding
    down: GuestOutage
    node: str
    at: Instant | None
    evidence: Sequence[Evidence]


def add_delays(index: CaseIndex, incident: AssessedIncident, entries: Sequence[Entry], guest: str) -> list[Entry]:
    """Return the rows with the guests, or the one `guest`, that stayed down after each boot or loss of a node."""
    boots = [entry for entry in entries if entry.is_boot]
    ends = [entry for entry in entries if entry.kind is RowKind.FAILURE and entry.findings[0].is_node_end]
    # If a node failed several times, the first of its rows says it.
    rows: dict[tuple[str, str], tuple[Entry, _Remark]] = {}
    for remark in _list_remarks(index, incident):
        row = _find_row(remark, ends if remark.reason in _WITHOUT_FAILOVER else boots)
        if row and guest in ("", remark.down.guest):
            rows.setdefault((_key_of(remark), remark.down.guest), (row, remark))
    by_row = group_by_key(rows.values())
    return [_with_remarks(entry, by_row[entry]) if by_row[entry] else entry for entry in entries]


def _list_remarks(index: CaseIndex, incident: AssessedIncident) -> Iterator[_Remark]:
    """Yield the reasons of the downtimes, except for the guests whose own failure says why they stayed down."""
    view = incident.view
    missed = [failure for failure in view.group if failure.rule == "guest-missed-boot"]
    failures = [view.head] if view.head.headline.about == "guests" else missed
    explained = {guest for failure in failures for guest in failure.guests}
    for down in find_guest_stops_of_round(index, view.group) if is_orderly_shutdown(view.head) else incident.guests:
        yield from _find_obstacle(index, incident.start_delays, down, is_explained=down.guest in explained)
        for state in down.explanations:
            reason = DowntimeReason(state.fields["reason"])
            is_after_boot = state.start != down.down_from
            if reason in _WITHOUT_FAILOVER or (is_after_boot and down.guest not in explained):
                yield _Remark(reason, down, state.fields["node"], state.start, state.evidence)


def _find_obstacle(
    index: CaseIndex, delays: Sequence[StartDelay], down: GuestOutage, *, is_explained: bool
) -> Iterator[_Remark]:
    """Yield the failure that kept a guest from starting at boot. The row of a failed start has its own reason."""
    cause = index.findings.get(down.caused_by or "")
    if delay := next((each for each in delays if each.down is down), None):
        if delay.blocker.class_ != "quorum_loss":
            node = down.node_after or down.node_before
            yield _Remark(delay.blocker, down, node, delay.booted, lines_of([delay.blocker]))
    elif cause and down.unplanned_from and cause.subject.startswith("service:pve-cluster@") and not is_explained:
        yield _Remark(cause, down, down.node_before, cause.start, lines_of([cause]))


def _key_of(remark: _Remark) -> str:
    return remark.reason.id if isinstance(remark.reason, Finding) else remark.reason


def _find_row(remark: _Remark, rows: Sequence[Entry]) -> Entry | None:
    distances = {row: abs(row.at.us - remark.at.us) for row in rows if remark.at and remark.node in row.nodes}
    nearest = min(distances, key=distances.__getitem__, default=None)
    return nearest if nearest and distances[nearest] <= _NEAR_US else None


def _with_remarks(entry: Entry, remarks: Sequence[_Remark]) -> Entry:
    alike = group_by_key((_key_of(remark), remark) for remark in remarks).values()
    delays = [GuestDelay(same[0].reason, [remark.down.guest for remark in same]) for same in alike]
    reasons = (line for same in alike for line in same[0].evidence[:1])
    returns = (line for remark in remarks for line in remark.down.interval.evidence[-1:])
    lines = distinct_lines(*entry.evidence, *reasons, *returns)
    # The wait for the lock is part of every recovery, so it must not displace an attempt at a repair.
    is_usual = all(delay.reason is DowntimeReason.HA_LOCK for delay in delays)
    return replace(entry, delays=delays, evidence=lines, weight=entry.weight if is_usual else Weight.ESSENTIAL)


def join_boots(entries: Sequence[Entry], main: Sequence[Finding]) -> list[Entry]:
    """Return the rows, which are in order, with one for the guests of each boot. If prompt, they are part of the boot."""
    boots = [entry for entry in entries if entry.is_boot]
    rows = [row for row in _join_starts(entries) if not _is_service_of_boot(row, boots, main)]
    brought = {row: _find_brought(row, rows[position + 1 :]) for position, row in enumerate(rows) if row.is_boot}
    joined = {entry for parts in brought.values() for entry in parts}
    return [_with_parts(row, brought[row]) if brought.get(row) else row for row in rows if row not in joined]


def _is_service_of_boot(row: Entry, boots: Sequence[Entry], main: Sequence[Finding]) -> bool:
    """Return whether a row only says that a service started with its node. The return of the `main` failure is news."""
    is_of_service = row.kind is RowKind.RECOVERY and any(each.is_about("service") for each in row.findings)
    if not is_of_service or any(each in main for each in row.findings):
        return False
    return any(set(row.nodes) <= set(boot.nodes) and 0 <= row.at.us - boot.at.us <= _PROMPT_US for boot in boots)


def _is_start_at_boot(entry: Entry) -> bool:
    if not isinstance(entry.source, ListedActions):
        return False
    first = entry.source.steps[0].action
    return first.verb is Verb.START and first.actor == START_AT_BOOT and first.has_succeeded is not False


def _join_starts(entries: Sequence[Entry]) -> Iterator[Entry]:
    """Yield the rows with one for the starts of a boot. Their results differ if the outage had spared some guests."""
    runs: dict[Entry, list[Entry]] = {}
    first = None
    for entry in entries:
        if entry.is_boot:
            first = None
        elif _is_start_at_boot(entry):
            first = first if first and entry.at.us - first.at.us <= STARTUP_US else entry
            runs.setdefault(first, []).append(entry)
    for entry in entries:
        if len(run := runs.get(entry, ())) > 1:
            steps = [step for each in run if isinstance(each.source, ListedActions) for step in each.source.steps]
            steps.sort(key=lambda step: step.action.at.us)
            yield replace(entry_of_step(steps), weight=min(each.weight for each in run))
        elif run or not _is_start_at_boot(entry):
            yield entry


def _find_brought(boot: Entry, later: Sequence[Entry]) -> list[Entry]:
    """Return the rows that followed a boot as a matter of course. A repair in between may have been needed for them."""
    brought = []
    for entry in later:
        is_next_boot = entry.is_boot and not set(entry.nodes).isdisjoint(boot.nodes)
        if entry.mark or is_next_boot or entry.at.us - boot.at.us > _PROMPT_US:
            break
        is_prompt = all(action.at.us - boot.at.us <= 2 * _PROMPT_US for action in entry.actions)
        is_start = _is_start_at_boot(entry) and is_prompt and set(entry.nodes) <= set(boot.nodes)
        is_rejoin = isinstance(entry.source, Milestones) and entry.source.reached[0].is_rejoin
        if is_start or (is_rejoin and set(entry.nodes) == set(boot.nodes)):
            brought.append(entry)
    return brought


def _with_parts(boot: Entry, parts: Sequence[Entry]) -> Entry:
    lines = distinct_lines(*boot.evidence, *(line for part in parts for line in part.evidence))
    guests = tuple(guest for part in parts for guest in part.guests)
    weight = min(entry.weight for entry in (boot, *parts))
    return replace(boot, after_boot=parts, evidence=lines, guests=guests, weight=weight)
