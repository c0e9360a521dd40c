"""Gives each outage that no rule accounts for a finding, so that it becomes an incident whatever its cause.

The rules that read the `outage` states know no fault. They only supply the words and the first checks.
"""

from collections.abc import Iterator

from pveforensics.common.span_index import SpanIndex, span_of_times
from pveforensics.findings.detect import add_later_findings
from pveforensics.incidents.reported_outages import ReportedOutages
from pveforensics.model import ClosedBy, Facts, History, Interval, Verdicts
from pveforensics.model.dependencies import ResourceKind
from pveforensics.model.outages import Aspect, Outage
from pveforensics.outages.depths import depth_of
from pveforensics.outages.fold import outages_of
from pveforensics.rulepack import RulePack

OUTAGE_SUBJECT = "outage"


def report_unexplained_outages(verdicts: Verdicts, history: History, facts: Facts, pack: RulePack) -> Verdicts:
    """Return the verdicts with a finding for each main outage that none of them states."""
    reported = ReportedOutages(outages_of(history), history, verdicts.findings)
    # A limit on the findings of a rule makes no outage unexplained.
    periods = ((finding, period) for finding in verdicts.findings for period in finding.omitted_periods)
    omitted = SpanIndex(periods, lambda each: span_of_times(*each[1]))
    states = [
        state
        for outage in reported.find_unexplained()
        if all(outage.node not in each.nodes for each, _ in omitted.touching(outage.start_us, outage.last_sign_us))
        for state in _describe(outage)
    ]
    if not states:
        return verdicts
    return add_later_findings(pack.rules_about(OUTAGE_SUBJECT), states, verdicts, facts, pack)


def _describe(outage: Outage) -> Iterator[Interval]:
    """Yield an outage as a state that is named after its depth, such as `outage.storage`."""
    depth = depth_of(outage.capability)
    if depth is None:
        return
    resource, first = outage.resource, outage.decisive_failure
    is_guest = resource.kind is ResourceKind.GUEST
    guests = dict.fromkeys(guest for failure in outage.failures for guest in failure.guests)
    fields = {
        "capability": str(outage.capability),
        "aspect": outage.capability.aspect.value,
        "effect": (first.effect or outage.effect).value,
        "basis": "inferred" if first.is_inferred else "logged",
        "name": resource.name,
        "unit": resource.name if resource.kind is ResourceKind.SERVICE else "",
        "guests": resource.name if is_guest else " ".join(guests),
        "closed_by": _closed_by(outage),
    }
    if first.has_unknown_guests:
        fields["unknown_guests"] = "yes"
    subject = f"{OUTAGE_SUBJECT}:{resource.name}@{outage.node}"
    yield Interval(subject, depth.name.lower(), first.at, outage.end, fields, outage.evidence)


def _closed_by(outage: Outage) -> ClosedBy:
    end = outage.end
    if end is None:
        return ClosedBy.NOTHING
    # The failure of a guest is an event. Its downtime is the guest's own, and ends only with a proven start.
    is_event = outage.capability.aspect is Aspect.RUNNING
    return ClosedBy.LAST_MESSAGE if is_event or end.meaning.is_earliest else ClosedBy.BACK
