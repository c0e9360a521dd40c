"""The periods in which a guest was running, but hung, was cut off, or could not use a disk.

Every report of such a period counts, whatever else is known about the guest.
"""

from collections.abc import Iterable, Iterator, Sequence

from msgspec.structs import replace

from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.durations import bound_of_edges
from pveforensics.incidents.failures import runs_twice
from pveforensics.incidents.impact.disk_losses import DiskLoss
from pveforensics.incidents.impact.guests_at_end import find_state_of_guest
from pveforensics.incidents.impact.reported_effects import row_of_findings
from pveforensics.model import Ending, Finding, GuestOutage, GuestState, ImpactRow
from pveforensics.timebase import MINUTE, SECOND, Instant

IMPAIRMENTS = ("hung", "unreachable")
_DISK_TEXTS = {
    "blocked": "Running without access to its storage",
    "unwritable": "Running, but unable to write new data",
    "failing": "Running on a disk that failed writes",
}
"""The kinds of `disk_access`, the worst first."""

_MOST_LINES = 6
_SHUTDOWN_US = 30 * SECOND
"""A guest also misses some queries while it shuts down."""


def find_impairments(index: CaseIndex, incident: str, guest: str, failures: Sequence[Finding]) -> list[ImpactRow]:
    """Return the dated periods in order of time. None overlaps another."""
    reporting = (failure for failure in failures if failure.impact.effect in IMPAIRMENTS)
    own = (part for failure in reporting for part in _parts_about(guest, failure))
    reports = [(row_of_findings(index, incident, guest, [part]), part) for part in own]
    losses = index.disk_losses(guest, failures)
    reports += ((row_of_disk_loss(index, incident, guest, loss), loss.finding) for loss in losses)
    periods = (part for row, failure in reports for part in _while_running(index, row, failure))
    return _join_overlaps(_until_takeover(period, failures) for period in periods if period.end or period.ongoing)


def _parts_about(guest: str, failure: Finding) -> list[Finding]:
    """Return a finding about several recovered guests, or several hangs, as one finding for each period of this guest."""
    states = [match.first for match in failure.facts if match.first.fields.get("guest") == guest]
    has_recovered_guests = len(failure.guests) > 1 and failure.ending is Ending.RECOVERY
    has_hung_again = len(states) > 1 and failure.impact.effect == "hung"
    are_dated = bool(states) and all(state.start and state.end for state in states)
    if not are_dated or not (has_recovered_guests or has_hung_again):
        return [failure]
    return [replace(failure, guests=(guest,), start=state.start, end=state.end, intermittent=False) for state in states]


def row_of_disk_loss(index: CaseIndex, incident: str, guest: str, loss: DiskLoss) -> ImpactRow:
    """Return the row of a guest that ran while its storage failed. The kernel reports that only after a timeout."""
    is_lasting = loss.end is None and loss.finding.id in index.ongoing
    return ImpactRow(
        guest,
        incident,
        effect="hung",
        disk_access=loss.access,
        text=_DISK_TEXTS[loss.access],
        start=loss.start,
        start_bound="latest",
        end=loss.end,
        end_bound=loss.end_bound if loss.end else "exact",
        bound="about" if loss.end_bound == "latest" else "at_least",
        ongoing=is_lasting and find_state_of_guest(index, guest).state is GuestState.HUNG,
        evidence=loss.finding.proof or loss.finding.evidence[:3],
    )


def _while_running(index: CaseIndex, row: ImpactRow, failure: Finding) -> Iterator[ImpactRow]:
    """Yield the parts of a report that are outside of the downtimes of its guest."""
    if row.start is None:
        return
    # The last timeout of a hang precedes the stop that ends it by up to one round of queries.
    until_us = row.end_us + (MINUTE if row.end_bound == "earliest" else 0) if row.end or row.ongoing else row.start_us
    for stop in index.downtimes_of(row.guest).touching(row.start_us, until_us):
        if stop.down_from and stop.down_from.us - row.start_us > (_SHUTDOWN_US if row.effect == "hung" else 0):
            yield _ending_at(row, stop.down_from)
        if not _has_outlasted(row, failure, stop):
            return
        row = replace(row, start=stop.down_to, start_bound="exact")
    yield row


def _has_outlasted(row: ImpactRow, failure: Finding, stop: GuestOutage) -> bool:
    """Return whether a guest is shown to have started into the same fault."""
    is_later = stop.down_to is not None and stop.down_to.us + SECOND < row.end_us
    may_have_been_repaired = row.end_bound == "latest" and not stop.planned
    return is_later and not may_have_been_repaired and stop.node_after in ("", *failure.nodes)


def _ending_at(row: ImpactRow, end: Instant) -> ImpactRow:
    bound = {"latest": "at_least", "earliest": "at_most"}.get(row.start_bound, "exact")
    return replace(row, end=end, end_bound="exact", ongoing=False, bound=bound)


def _until_takeover(row: ImpactRow, failures: Sequence[Finding]) -> ImpactRow:
    """Return the row of a guest that was cut off with its node, up to the start of its second instance elsewhere."""
    if row.effect != "unreachable":
        return row
    starts = (failure.start for failure in failures if runs_twice(failure) and failure.subject_name == row.guest)
    takeover = min(filter(None, starts), default=None)
    return _ending_at(row, takeover) if takeover and row.start_us < takeover.us < row.end_us else row


def _join_overlaps(rows: Iterable[ImpactRow]) -> list[ImpactRow]:
    periods: list[ImpactRow] = []
    for row in sorted(rows, key=lambda row: row.start_us):
        if periods and row.start_us <= periods[-1].end_us:
            periods[-1] = _join(periods[-1], row)
        else:
            periods.append(row)
    return periods


def _join(first: ImpactRow, second: ImpactRow) -> ImpactRow:
    """Return one period for two reports of it. What the guest itself showed says more than the state of its disk."""
    telling = min(first, second, key=lambda row: ["", *_DISK_TEXTS].index(row.disk_access))
    earlier, last = sorted((first, second), key=lambda row: row.end_us)
    is_next_poll = last.end_bound == "latest" and last.end_us - earlier.end_us <= MINUTE
    return with_edges(telling, first, earlier if is_next_poll and earlier.end_bound == "exact" else last)


def with_edges(row: ImpactRow, first: ImpactRow, last: ImpactRow) -> ImpactRow:
    """Return a row with the start of one period and the end of another."""
    return replace(
        row,
        start=first.start,
        start_bound=first.start_bound,
        end=last.end,
        end_bound=last.end_bound,
        ongoing=last.ongoing,
        bound=first.bound if first is last else bound_of_edges(first.start_bound, last.end_bound),
        evidence=tuple(dict.fromkeys((*row.evidence, *first.evidence[:2], *last.evidence[:2])))[:_MOST_LINES],
    )
