"""The facts about a Proxmox VE service that failed, and about the services that needed it."""

from collections.abc import Sequence

from pveforensics.incidents.circumstances.story_context import StoryContext, StoryFact, StoryFacts
from pveforensics.incidents.failures import lines_of
from pveforensics.model import Finding, Interval
from pveforensics.timebase import MINUTE, SECOND

FACTS = {
    "unit": "The unit, if it failed once on one node.",
    "after_boot": "The node had booted within the three minutes before.",
    "started": "The time at which the unit was started again.",
    "dependents": "The units that failed as a result.",
    "left_failed": "Those of them that are still failed at the end of the logs.",
    "are_all_left_failed": "That is true of all of them.",
    "waiting": "The processes that were waiting for a FUSE mount when the bundle was collected.",
}

_PMXCFS = "pve-cluster"
_RULES_OF_ANY_UNIT = ("daemon-crashed", "daemon-start-limit", "inactive-daemon")
_SIGNS_OF_MISSING_PMXCFS = ("pmxcfs-not-running", "proxy-without-certificate", "pvestatd-degraded", "lrm-dead")


def find_facts(context: StoryContext) -> StoryFacts:
    """Return which unit failed, what it took along, and what has been started again."""
    finding = context.finding
    if len(context.group) > 1 or len(finding.nodes) != 1 or finding.intermittent:
        return {}
    unit = _unit_of(finding)
    subject = f"service:{unit}@{finding.nodes[0]}"
    signs = context.findings_on_same_nodes(*_SIGNS_OF_MISSING_PMXCFS) if unit == _PMXCFS else []
    hang = next(iter(context.index.intervals(subject, "hung")), None)
    return {
        "unit": StoryFact(unit, findings=signs),
        "after_boot": _follows_boot(context),
        "started": _find_start(context, subject),
        "waiting": StoryFact(hang.fields.get("waiting", ""), hang.evidence) if hang else None,
        **_find_dependents(context),
    }


def _unit_of(finding: Finding) -> str:
    if finding.rule not in _RULES_OF_ANY_UNIT:
        return _PMXCFS
    return finding.subject.removeprefix("service:").partition("@")[0]


def _follows_boot(context: StoryContext) -> bool:
    start = context.finding.start
    boots = context.view.starts_of_boots(context.finding.nodes[0])
    return start is not None and boots.any_between(start.us - 3 * MINUTE, start.us)


def _find_start(context: StoryContext, subject: str) -> StoryFact | None:
    index, end = context.index, context.finding.end
    if end is None or context.finding.id in index.ongoing:
        return None
    outages: Sequence[Interval] = index.series(subject, "down").spans.around(end, SECOND)
    for outage in outages:
        if outage.end and outage.fields.get("closed_by") == "started":
            return StoryFact(True, index.lines_at(outage.end, outage.evidence), outage.end)
    return None


def _find_dependents(context: StoryContext) -> StoryFacts:
    effects = context.incident.view.effects_of.get(context.finding.id, ())
    others = (other for other in context.findings_on_same_nodes(*_RULES_OF_ANY_UNIT) if other.id in effects)
    dependents = [other for other in others if _unit_of(other) != _unit_of(context.finding)]
    left_failed = [other for other in dependents if other.id in context.index.ongoing]
    return {
        "dependents": _name_units(dependents),
        "left_failed": _name_units(left_failed),
        "are_all_left_failed": len(left_failed) == len(dependents) > 1,
    }


def _name_units(failures: Sequence[Finding]) -> StoryFact:
    first_lines = [line for failure in failures for line in lines_of([failure])[:1]]
    return StoryFact(sorted(set(map(_unit_of, failures))), first_lines, findings=failures)
