"""Explains a headline: which finding leads and why, and which rule supplied each part."""

from collections.abc import Iterator, Sequence

from pveforensics.authoring.run_examples import case_of_example
from pveforensics.errors import InputError, UsageError
from pveforensics.incidents.assess import assess_case
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.record import AssessedIncident
from pveforensics.incidents.seriousness import seriousness_of
from pveforensics.model import Case, Finding, Options
from pveforensics.model.wording import name_guests
from pveforensics.pipeline import analyze
from pveforensics.rulepack import RulePack
from pveforensics.summary.accepted_findings import without_accepted
from pveforensics.summary.assemble import choose_opening
from pveforensics.summary.headline import Headlines
from pveforensics.summary.opening import Opening

HEADLINE = "headline"
"""The value of `--why` that selects this trace."""

_RULE_TEXTS = (
    *("says", "many", "since", "since_many", "now", "now_many"),
    *("because", "because_many", "reason", "reason_elsewhere", "detail", "known", "consequence"),
)
"""The fields of `model.Headline` that supply the wording of a headline."""


def explain_headline(
    pack: RulePack,
    chosen: RulePack | None,
    example: str = "",
    bundles: Sequence[str] = (),
    options: Options = Options(),
) -> Iterator[str]:
    """Yield the trace of the headline of the bundles, or else of the examples of the `chosen` rules.

    Raises UsageError if that selects nothing, and InputError if nothing in the bundles could be read.
    """
    if bundles:
        yield f"{HEADLINE}: on {', '.join(bundles)}"
        yield from trace_headline(analyze(bundles, pack, options))
        return
    if chosen is None:
        raise UsageError(f"--why {HEADLINE} requires the ID of a rule, or --bundle PATH.")
    examples = [(rule, own) for rule in chosen.rules for own in rule.examples if example in ("", own.name)]
    if not examples:
        known = "; ".join(own.name for rule in chosen.rules for own in rule.examples) or "none"
        raise UsageError(f"No example of a rule was selected. Available examples: {known}")
    for rule, own in examples:
        yield f"{HEADLINE}: example '{own.name}' of {rule.id}"
        try:
            yield from trace_headline(case_of_example(own, pack))
        except InputError as error:
            yield f"  The example could not be read: {error}"


def trace_headline(case: Case) -> list[str]:
    """Return the lines that explain the headline of a finished case, whose opening is chosen again for this."""
    index, incidents, table = assess_case(without_accepted(case))
    opening = choose_opening(index, incidents, Headlines(index, table.rows))
    return [f"  {case.summary.headline}", *_describe_lead(opening, incidents), *_describe_parts(index, opening)]


def _describe_lead(opening: Opening, incidents: Sequence[AssessedIncident]) -> Iterator[str]:
    """Yield why an incident leads, and then all incidents by rank, each with its gravest findings first."""
    if opening.incident is None:
        yield "  No incident leads, because none is a recent failure."
    else:
        yield f"  The finding of {opening.incident.view.head.rule} is the main failure of the incident that leads."
        yield "  Incidents are ranked by their tier. The latest comes first, unless another did five times the harm."
    for finding in opening.findings:
        yield f"  Based on {finding.rule}: {finding.title}"
    for incident in sorted(incidents, key=lambda incident: incident.rank):
        yield from _describe_incident(incident, is_leading=incident is opening.incident)


def _describe_incident(incident: AssessedIncident, *, is_leading: bool) -> Iterator[str]:
    view = incident.view
    facts = (
        f"tier {incident.tier.name.lower()}",
        "known problem" if incident.long_standing else "",
        "stopped nothing" if view.depth is None else f"stopped {view.depth.name.lower()}",
        f"status {incident.status.value}",
        f"impact {incident.rating.level.value}",
        incident.category.value,
    )
    when = f" at {incident.at.iso()}" if incident.at else ""
    yield f"  {'Leading' if is_leading else 'Other'} incident{when}: {', '.join(filter(None, facts))}"
    for finding in sorted(
        view.problems, key=lambda finding: (finding is view.head, seriousness_of(finding)), reverse=True
    ):
        is_reason = incident.cause.reason is not None and incident.cause.reason.finding is finding
        yield f"    {finding.rule} ({finding.criticality}{', reason' if is_reason else ''}): {finding.title}"


def _describe_parts(index: CaseIndex, opening: Opening) -> Iterator[str]:
    """Yield each part of the headline with the texts of rules that it contains."""
    yield "  Parts"
    for sentence in opening.headline:
        parts = {"clause": sentence.clause, "time": sentence.when, "cause": sentence.cause}
        for role, part in ((role, part) for role, part in parts.items() if part):
            yield f"    {role} '{part.strip()}'"
            texts = (name for finding in index.findings.values() for name in _texts_within(part, finding))
            yield from (f"      contains {name}" for name in dict.fromkeys(texts))


def _texts_within(part: str, finding: Finding) -> Iterator[str]:
    """Yield the names of the texts of a finding that occur in a part of the headline."""
    texts = {f"headline.{name}": getattr(finding.headline, name) for name in _RULE_TEXTS}
    if not finding.headline.says:
        texts["title"] = finding.title
    for name, text in texts.items():
        if text and name_guests(text).rstrip(". ").lower() in part.lower():
            yield f"{name} of the rule {finding.rule}"
