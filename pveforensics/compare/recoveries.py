"""Decides whether a failure that was ongoing in the old report has ended, which silent logs alone do not show."""

from collections.abc import Sequence

from pveforensics.case.restore import restore_time
from pveforensics.case.schema import Finding
from pveforensics.compare.pairing import FindingPair
from pveforensics.compare.reports import ComparedReport
from pveforensics.model import Course, Ending
from pveforensics.model.wording import name_guests

DATA_AT_RISK_RULE = "came-back-with-old-data"
DATA_SAVED_RULE = "newer-data-set-aside"
DATA_LOST_RULE = "newer-data-was-overwritten"

_GUEST_STATES = {"running": "is running", "unlocked": "is not locked"}


def join_outcomes(pairs: Sequence[FindingPair]) -> list[FindingPair]:
    """Pair data that was at risk on an old node with the new finding that says whether it was saved or lost."""
    outcomes = {
        pair.new[0].subject: pair
        for pair in pairs
        if not pair.old and pair.new[0].rule in (DATA_SAVED_RULE, DATA_LOST_RULE)
    }
    joined = []
    for pair in pairs:
        is_no_longer_at_risk = not pair.new and pair.old[0].rule == DATA_AT_RISK_RULE
        if is_no_longer_at_risk and (outcome := outcomes.pop(pair.old[0].subject, None)):
            joined.append((pair, outcome))
    replaced = [part for both in joined for part in both]
    others = [pair for pair in pairs if pair not in replaced]
    return [*others, *(FindingPair(risk.old, outcome.new) for risk, outcome in joined)]


def is_reinterpreted(pair: FindingPair, old: ComparedReport, new: ComparedReport) -> bool:
    """Return whether a recovery would be only another version's reading of what the old bundle already had."""
    if old.has_same_analysis(new):
        return False
    if old.end is None or new.end is None or new.end.us <= old.end.us:
        return True
    recoveries = [restore_time(finding.end) if finding.ending == Ending.RECOVERY else None for finding in pair.new]
    return bool(recoveries) and all(moment and moment.us <= old.end.us for moment in recoveries)


def has_ended(pair: FindingPair, old: ComparedReport, new: ComparedReport) -> bool:
    """Return whether a lasting failure was ongoing in the old report, and the new report shows its recovery.

    If the new logs no longer reach back to the failure, command output must show that what failed is working. A failure
    that has come back since is judged by how often it occurs.
    """
    is_event = any(finding.course == Course.EVENT and finding.id in old.ongoing for finding in pair.old)
    # Months later, a working node says nothing about a fence. In logs that overlap, it is the end of that very failure.
    has_overlap = new.start is not None and old.end is not None and new.start.us < old.end.us
    if is_event and not has_overlap:
        return False
    return not _has_recurred(pair, new) and shows_recovery(pair, old, new)


def _has_recurred(pair: FindingPair, new: ComparedReport) -> bool:
    """Return whether the new report has more occurrences. The failed attempts during one outage are one occurrence."""
    outages = {
        new.incident_of[finding.id].incident if new.is_in_outage(finding) else finding.id for finding in pair.new
    }
    return len(outages) > len(pair.old)


def shows_recovery(pair: FindingPair, old: ComparedReport, new: ComparedReport) -> bool:
    """Return whether the new report proves that what was failing at the end of the old one is working."""
    ongoing = [finding for finding in pair.old if finding.id in old.ongoing]
    if not ongoing or any(finding.id in new.ongoing for finding in pair.new):
        return False
    if is_reinterpreted(pair, old, new):
        return False
    if pair.new and all(map(new.has_recovered, pair.new)):
        return True
    needs = [_needs_working(finding) for finding in ongoing]
    if old.end is None or not all(needs):
        return False
    return all(new.shows_working(thing, old.end) for things in needs for thing in things)


def _needs_working(finding: Finding) -> Sequence[str]:
    """Return what must work for a failure to be over. A fenced node must have rejoined the cluster."""
    if finding.class_ == "fencing" and not finding.needs_working:
        return [f"member@{node}" for node in finding.nodes]
    return finding.needs_working


def works_again(pair: FindingPair, old: ComparedReport, new: ComparedReport) -> bool:
    """Return whether only the new report shows that what failed, such as the start of a guest, is working."""
    was_unresolved = any(_is_unresolved(finding, old) for finding in pair.old)
    if not was_unresolved or not pair.new or _has_recurred(pair, new) or is_reinterpreted(pair, old, new):
        return False
    return all(finding.recovered_by is not None and finding.id not in new.ongoing for finding in pair.new)


def _is_unresolved(finding: Finding, report: ComparedReport) -> bool:
    """Return whether neither command output nor a later start of its guest has ended a failure in its own report."""
    if finding.recovered_by is not None:
        return False
    if finding.course != Course.EVENT:
        return finding.ending == Ending.LAST_MESSAGE
    last = restore_time(finding.end) or restore_time(finding.start)
    if last is None or not finding.needs_working:
        return True
    guests = (need.partition(":") for need in finding.needs_working)
    return not all(kind == "running" and report.shows_start(guest, last) for kind, _, guest in guests)


def describe_working(findings: Sequence[Finding]) -> str:
    """Return what ended these events. An unlocked guest, for example, does not show that its snapshot now succeeds."""
    needs = {need for finding in findings for need in finding.needs_working}
    kind, _, guest = needs.pop().partition(":") if len(needs) == 1 else ("", "", "")
    if kind in _GUEST_STATES:
        return name_guests(f"The new bundle shows that {guest} {_GUEST_STATES[kind]}.")
    return "The new bundle shows that what failed is working again."
