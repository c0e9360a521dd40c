"""The cause and the fix that the administrator stated. A cause replaces the open question and the search."""

from collections.abc import Collection, Mapping

from msgspec.structs import replace

from pveforensics.case import schema
from pveforensics.model import ExplanationKind, IncidentCategory, Purpose, Status
from pveforensics.model.case import STATEMENT_KINDS
from pveforensics.model.summary import QUESTIONS
from pveforensics.timebase import MINUTE, SECOND

ANALYSIS_RESULT = "analysis_result"
"""The topic of the key fact that keeps the headline which a statement has replaced."""
_FAILURES = (IncidentCategory.OUTAGE, IncidentCategory.WARNING)


def find_statements(doc: schema.Document) -> dict[str, dict[str, schema.Annotation]]:
    """Return the statements by their kind and the ID of their incident, which is empty for a report without any."""
    return {
        kind: {note.incident or "": note for note in doc.annotations if note.kind == kind} for kind in STATEMENT_KINDS
    }


def head_with_statement(doc: schema.Document) -> schema.Document:
    """Return a report that opens with the administrator's statement, unless the analysis found what that can be about.

    The quotation stays out of the headline, because `--redact` treats typed text differently.
    """
    summary = doc.summary
    kinds = [kind for kind, stated in find_statements(doc).items() if (summary.incident or "") in stated]
    if not kinds or _find_outages_of_lead(doc):
        return doc
    title = f"The administrator reported an outage and stated its {' and its '.join(kinds)}."
    facts = summary.facts
    if not any(fact.topic == ANALYSIS_RESULT for fact in facts):
        facts = [schema.KeyFact(topic=ANALYSIS_RESULT, answer=summary.headline), *facts]
    summary = replace(summary, headline=title, without_cause=title, citations=[], facts=facts)
    return replace(doc, summary=summary)


def _find_outages_of_lead(doc: schema.Document) -> list[schema.IncidentSummary | schema.OutageRow]:
    """Return the leading incident if it is a new failure, and else its stops that people can have noticed."""
    lead = next((each for each in doc.summary.incidents if each.incident == doc.summary.incident), None)
    is_nothing_new = doc.summary.news_status == Status.NO_FAILURE or doc.summary.unjudged
    if lead is None or (lead.long_standing and is_nothing_new):
        return []
    if lead.category in _FAILURES:
        return [lead]
    own = (row for row in doc.outages if row.incident == lead.incident)
    return [row for row in own if row.end is None or (row.duration_s or 0) * SECOND >= MINUTE]


def close_questions(doc: schema.Document, explained: Mapping[str, schema.Annotation]) -> schema.Document:
    """Return a report for display, without the search for the cause of these incidents and with only the notes."""
    doc = replace(doc, annotations=[note for note in doc.annotations if note.kind not in STATEMENT_KINDS])
    if not explained:
        return doc
    answered = (incident for incident in doc.summary.incidents if incident.incident in explained)
    findings = {key for incident in answered for role in incident.roles for key in role.findings}
    return replace(
        doc,
        summary=_closed_summary(doc.summary, explained),
        steps=[step for step in doc.steps if not _searches_cause(step, findings)],
    )


def close_repairs(doc: schema.Document, fixed: Collection[str]) -> schema.Document:
    """Return a report for display that does not call the repair of these incidents undetermined."""
    incidents = [_with_known_fix(each) if each.incident in fixed else each for each in doc.summary.incidents]
    return replace(doc, summary=replace(doc.summary, incidents=incidents))


def _with_known_fix(incident: schema.IncidentSummary) -> schema.IncidentSummary:
    explanation = [sentence for sentence in incident.explanation if sentence.kind != ExplanationKind.OPEN_FIX]
    return replace(incident, explanation=explanation)


def _closed_summary(summary: schema.Summary, explained: Mapping[str, schema.Annotation]) -> schema.Summary:
    if summary.incident in explained:
        facts = [fact for fact in summary.facts if fact.topic != "missing_evidence"]
        summary = replace(summary, facts=facts)
    incidents = [_closed(incident) if incident.incident in explained else incident for incident in summary.incidents]
    return replace(summary, incidents=incidents)


def _closed(incident: schema.IncidentSummary) -> schema.IncidentSummary:
    """Return an incident without its questions."""
    known = [each for each in incident.explanation if each.kind not in (*QUESTIONS, ExplanationKind.NEXT_TEST)]
    return replace(incident, explanation=known)


def _searches_cause(step: schema.AdvisedStep, findings: set[str]) -> bool:
    is_own = bool(step.findings) and findings.issuperset(step.findings)
    return is_own and step.purpose == Purpose.DIAGNOSE and step.remedy.step != "hold" and not step.repair
