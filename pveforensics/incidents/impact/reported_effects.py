"""What a finding says about a guest that it names, with the times that apply to this guest."""

from collections.abc import Collection, Sequence

from msgspec.structs import replace

from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.durations import bound_of
from pveforensics.incidents.failures import failure_time, is_current_failed_start, is_failed_start
from pveforensics.model import (
    Course,
    Ending,
    Finding,
    GuestFacts,
    GuestState,
    OutageRow,
)
from pveforensics.model.wording import name_guests
from pveforensics.timebase import Instant, Meaning

_EFFECTS = ("down", "data_lost", "hung", "unreachable", "unknown")
"""The effects on a guest, the worst first."""


_RULES_OF_SEVERAL_RUNS = ("backup-server-", "zfs-send-")


_DEFAULT_TEXTS = {
    "down": "Down",
    "data_lost": "Data lost",
    "hung": "Not responding",
    "unreachable": "Unreachable",
    "unknown": "Unknown",
}


def row_of_findings(index: CaseIndex, incident: str, guest: str, findings: Sequence[Finding]) -> OutageRow:
    """Return the row for the worst effect that these findings have on a guest.

    The row has times only if the finding is logged, and if they apply to this guest.
    """
    finding = min(findings, key=lambda finding: _worst_effect_first(finding, index.ongoing))
    effect = finding.impact.effect
    row = OutageRow(
        guest,
        effect,
        basis="logged",
        incident=incident,
        ongoing=_is_still_affected(index, guest, finding),
        evidence=finding.proof or finding.evidence[:3],
        facts=GuestFacts(text=describe_effect(effect, finding.impact.text)),
    )
    if effect == "unknown" and _is_kept_down(index, guest, findings):
        since = index.guests_at_end[guest].since
        return replace(row, effect="down", ongoing=True, start=since).with_facts(stays_down="start_failed")
    if finding.earlier and effect != "unknown":
        return _with_bounds_of_state(finding, row)
    # A finding about several guests gives the span for each of them only if something that they share failed.
    are_separate = finding.headline.about == "guests" and finding.class_ != "network_failure"
    is_shared = len(finding.guests) > 1 and (finding.intermittent or are_separate)
    if is_shared or _gathers_guests_of_runs(finding) or not index.is_from_logs(finding):
        return row
    if effect == "down" and (started := _start_on_other_node(index, guest, finding)):
        return _until_start(row, findings, started)
    return _with_times_of(finding, row)


def _start_on_other_node(index: CaseIndex, guest: str, failure: Finding) -> Instant | None:
    """Return when a guest was started on another node, if that is its first sign of life after a failed start."""
    if not is_failed_start(failure) or failure.start is None or failure.recovered_by is None:
        return None
    starts = (stay.start for stay in index.record_of(guest).stays if stay.fields["arrived_by"] == "start")
    return next((start for start in starts if start and start.us == failure.recovered_by.us), None)


def _until_start(row: OutageRow, findings: Sequence[Finding], started: Instant) -> OutageRow:
    """Give the row the time from the first failed start to the successful one. The guest was already down by then."""
    attempts = (failure for failure in findings if is_failed_start(failure))
    ended = (each for each in attempts if each.recovered_by and each.recovered_by.us == started.us)
    first = min(attempt.start for attempt in ended if attempt.start)
    return replace(row, start=first, start_bound="latest", end=started)


def describe_effect(effect: str, text: str) -> str:
    """Return the words of a rule for an effect, or else the general ones."""
    return name_guests(text) or _DEFAULT_TEXTS[effect]


def _is_kept_down(index: CaseIndex, guest: str, findings: Sequence[Finding]) -> bool:
    """Return whether a guest is down at the end of the logs because of a failed start among these findings."""
    state = index.guests_at_end.get(guest)
    is_down = state is not None and state.state is GuestState.DOWN
    return is_down and any(is_current_failed_start(failure, index.record_of(guest).unstarted) for failure in findings)


def _worst_effect_first(finding: Finding, ongoing: Collection[str]) -> tuple[int, ...]:
    """Return a sort key. Among equal effects, a lasting cut counts first, then a text, then a failed start."""
    is_failed_start = finding.rule == "guest-start-failed"
    effect = _EFFECTS.index(finding.impact.effect)
    is_still_cut_off = finding.impact.effect == "unreachable" and finding.id in ongoing
    return effect, not is_still_cut_off, not finding.impact.text, not is_failed_start, _gathers_guests_of_runs(finding)


def _gathers_guests_of_runs(finding: Finding) -> bool:
    """Return whether a finding has the guests of several tasks, of which only the first failed at its start."""
    return len(finding.guests) > 1 and finding.rule.startswith(_RULES_OF_SEVERAL_RUNS)


def _with_times_of(finding: Finding, row: OutageRow) -> OutageRow:
    """Give the row the times of its finding, with the bounds that follow from the meaning of its start."""
    start = failure_time(finding)
    row = replace(row, start=start, start_bound=bound_of(start.meaning) if start else "exact")
    # From the earliest possible start to the last sign, the error could go either way.
    has_no_bound = row.start_bound == "earliest" and finding.ending is not Ending.RECOVERY
    return row if has_no_bound else _with_span_of(finding, row)


def _with_bounds_of_state(state: Finding, row: OutageRow) -> OutageRow:
    """Give the row the times by which the state in an earlier bundle had begun and ended."""
    start_bound = bound_of(state.start.meaning) if state.start else "latest"
    row = replace(row, start=state.start, start_bound=start_bound)
    end = state.recovered_by
    if end is None or not end.meaning.is_latest:
        return replace(row, end=end)
    # Two upper bounds say nothing about the time between them.
    start = None if start_bound == "latest" else row.start
    return replace(row, start=start, end=end, end_bound="latest")


def _with_span_of(finding: Finding, row: OutageRow) -> OutageRow:
    """Give the row the end of its finding, if the effect is known or likely and lasted for that whole span."""
    # A guest stays cut off until its path is repaired, whereas other faults take effect only now and then.
    is_repaired_path = (
        row.effect == "unreachable" and finding.course is Course.FAULT and finding.ending is Ending.RECOVERY
    )
    is_lasting = finding.course is Course.OUTAGE or is_repaired_path
    is_continuous = is_lasting and not finding.intermittent and finding.start != finding.end
    is_likely_cut_off = finding.class_ == "network_failure" and bool(finding.impact.text)
    has_effect = row.effect != "unknown" or is_likely_cut_off
    if not has_effect or not is_continuous or finding.end is None:
        return row
    if finding.ending is Ending.RECOVERY and finding.recovered_by:
        return replace(row, end=finding.end.meant_as(Meaning.DETECTED), end_bound="latest")
    if finding.ending is Ending.RECOVERY:
        return replace(row, end=finding.end)
    return replace(row, end=finding.end, end_bound="earliest")


def _is_still_affected(index: CaseIndex, guest: str, finding: Finding) -> bool:
    """Return whether a finding's known effect on a guest persists. `down` and `hung` must match its final state."""
    if finding.id not in index.ongoing or finding.impact.effect == "unknown":
        return False
    if finding.impact.effect not in ("down", "hung"):
        return True
    return guest in index.guests_at_end and index.guests_at_end[guest].state in (GuestState.DOWN, GuestState.HUNG)
