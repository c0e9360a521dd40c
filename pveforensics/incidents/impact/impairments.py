"""The rows of a guest that was out without a logged stop: it hung, was cut off, or could not use a disk.

The observers date them. Only an effect that no observer saw, as with a rule of a user, has the times of its finding.
"""

from collections.abc import Iterable, Iterator, Sequence

from msgspec.structs import replace

from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.durations import bound_of
from pveforensics.incidents.failures import runs_twice
from pveforensics.incidents.impact.guest_reports import AttributedOutage
from pveforensics.incidents.impact.guests_at_end import find_state_of_guest
from pveforensics.incidents.impact.reported_effects import describe_effect, row_of_findings
from pveforensics.model import Evidence, Finding, GuestFacts, GuestOutage, GuestState, OutageRow
from pveforensics.model.outages import SPORADIC, TOLERATED_STALL_US, Effect
from pveforensics.timebase import MINUTE, SECOND, Instant, Meaning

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


def find_impairments(index: CaseIndex, incident: str, guest: str, failures: Sequence[Finding]) -> list[OutageRow]:
    """Return the periods that have a start, and an end or proof that they last, in order of time."""
    observed = index.guest_reports.about(guest, failures)
    rows = [(row_of_report(index, incident, report), report.finding) for report in observed]
    backed = {report.finding.id for report in observed if report.effect == report.finding.impact.effect}
    stating = (failure for failure in failures if failure.impact.effect in IMPAIRMENTS and guest in failure.guests)
    unobserved = (failure for failure in stating if failure.id not in backed)
    rows += ((row_of_findings(index, incident, guest, [failure]), failure) for failure in unobserved)
    periods = (part for row, failure in rows for part in _while_running(index, row, failure))
    return _join_overlaps(_until_takeover(period, failures) for period in periods if period.end or period.ongoing)


def row_of_report(index: CaseIndex, incident: str, report: AttributedOutage) -> OutageRow:
    """Return the row of an observed outage."""
    start = report.first.at
    is_ongoing = _is_ongoing(index, report)
    end = None if is_ongoing else _end_of(report)
    start_bound, end_bound = bound_of(start.meaning), bound_of(end.meaning) if end else "exact"
    is_only_end_known = start_bound == "latest" and end is not None and end.us - start.us < SECOND
    return OutageRow(
        report.guest,
        report.effect,
        basis="logged",
        incident=incident,
        start=None if is_only_end_known else start,
        start_bound=start_bound,
        end=end,
        end_bound=end_bound,
        ongoing=is_ongoing,
        evidence=_evidence_of(report),
        facts=GuestFacts(text=_describe(report), disk_access=report.disk_access),
    )


def _is_ongoing(index: CaseIndex, report: AttributedOutage) -> bool:
    """Return whether an outage lasts. A guest that has since stopped no longer hangs."""
    if report.outage.worked_again is not None or report.finding.id not in index.ongoing:
        return False
    is_last = report.outage is index.outages.unrecovered(report.outage.capability)
    is_hung = find_state_of_guest(index, report.guest).state is GuestState.HUNG
    return is_last and (report.effect != "hung" or is_hung)


def _end_of(report: AttributedOutage) -> Instant | None:
    """Return the end of an outage that is not known to last. Without one, it has lasted until its last sign at least."""
    outage = report.outage
    if outage.worked_again is not None and outage.end is not None:
        return outage.end
    has_lasted = outage.last_sign_us - report.first.at.us > TOLERATED_STALL_US
    return Instant(outage.last_sign_us, meaning=Meaning.LAST_LINE) if has_lasted else None


def _describe(report: AttributedOutage) -> str:
    if report.disk_access:
        return _DISK_TEXTS[report.disk_access]
    if report.finding.impact.effect != report.effect:
        return describe_effect(report.effect, "Paused" if report.first.effect is Effect.PAUSED else "")
    text = describe_effect(report.effect, report.finding.impact.text)
    return f"{text}, with pauses between the timeouts" if report.first.condition == SPORADIC else text


def _evidence_of(report: AttributedOutage) -> tuple[Evidence, ...]:
    """Return the lines of an outage. The finding about a storage has chosen the most telling of its many errors."""
    of_finding = report.finding.proof or report.finding.evidence[:3]
    return of_finding if report.disk_access else report.outage.evidence[:_MOST_LINES] or of_finding


def _while_running(index: CaseIndex, row: OutageRow, failure: Finding) -> Iterator[OutageRow]:
    """Yield the parts of a report that are outside of the downtimes of its guest."""
    if row.start is None:
        return
    # The last timeout of a hang precedes the stop that ends it by up to one round of queries.
    until_us = row.end_us + (MINUTE if row.end_bound == "earliest" else 0) if row.end or row.ongoing else row.start_us
    for stop in index.downtimes_of(row.subject).touching(row.start_us, until_us):
        if stop.down_from and stop.down_from.us - row.start_us > (_SHUTDOWN_US if row.effect == "hung" else 0):
            yield _ending_at(row, stop.down_from)
        if not _has_outlasted(row, failure, stop):
            return
        row = replace(row, start=stop.down_to, start_bound="exact")
    yield row


def _has_outlasted(row: OutageRow, failure: Finding, stop: GuestOutage) -> bool:
    """Return whether a guest is shown to have started into the same fault."""
    is_later = stop.down_to is not None and stop.down_to.us + SECOND < row.end_us
    may_have_been_repaired = row.end_bound == "latest" and not stop.planned
    return is_later and not may_have_been_repaired and stop.node_after in ("", *failure.nodes)


def _ending_at(row: OutageRow, end: Instant) -> OutageRow:
    return replace(row, end=end, end_bound="exact", ongoing=False)


def _until_takeover(row: OutageRow, failures: Sequence[Finding]) -> OutageRow:
    """Return the row of a guest that was cut off with its node, up to the start of its second instance elsewhere."""
    if row.effect != "unreachable":
        return row
    starts = (failure.start for failure in failures if runs_twice(failure) and failure.subject_name == row.subject)
    takeover = min(filter(None, starts), default=None)
    return _ending_at(row, takeover) if takeover and row.start_us < takeover.us < row.end_us else row


def _join_overlaps(rows: Iterable[OutageRow]) -> list[OutageRow]:
    """Return the rows in order of time. A guest that is down is in another state than one that is impaired."""
    periods: list[OutageRow] = []
    for row in sorted(rows, key=lambda row: (row.start_us, bool(row.facts.disk_access))):
        overlaps = bool(periods) and row.start_us <= periods[-1].end_us
        if overlaps and (row.effect in IMPAIRMENTS) == (periods[-1].effect in IMPAIRMENTS):
            periods[-1] = _join(periods[-1], row)
        else:
            periods.append(row)
    return periods


def _join(first: OutageRow, second: OutageRow) -> OutageRow:
    """Return one period for two reports of it. What the guest itself showed says more than the state of its disk."""
    telling = min(first, second, key=lambda row: ["", *_DISK_TEXTS].index(row.facts.disk_access))
    earlier, last = sorted((first, second), key=lambda row: row.end_us)
    is_next_poll = last.end_bound == "latest" and last.end_us - earlier.end_us <= MINUTE
    if is_next_poll and earlier.end_bound == "exact":
        last = earlier
    evidence = tuple(dict.fromkeys((*telling.evidence, *first.evidence[:2], *last.evidence[:2])))[:_MOST_LINES]
    joined = replace(telling, start=first.start, start_bound=first.start_bound, evidence=evidence)
    return replace(joined, end=last.end, end_bound=last.end_bound, ongoing=last.ongoing)
