"""What the appendix says about an incident in addition to its story."""

from collections.abc import Iterator

from pveforensics.case import schema
from pveforensics.model import NarrativeTopic
from pveforensics.report.details import Fold, Row
from pveforensics.report.labels import LEADS, TOPICS, label_of
from pveforensics.report.phrases import as_sentence, capitalize, time_us
from pveforensics.report.story.compose import ToldReport
from pveforensics.report.story.scope import select_facts
from pveforensics.report.story.viewpoint import Viewpoint

_TOLD_BY_STORY = ("confidence", "missing_evidence", "root_cause")


def describe_background(report: ToldReport, incident: str) -> Iterator[Row]:
    """Yield the rating, the leads, and the key facts that the story leaves out."""
    summary = report.summaries.get(incident)
    near = time_us(summary.start) if summary else None
    if summary and report.is_failure(incident):
        yield Row("Impact level:", f"{capitalize(summary.impact_level)}. {summary.impact_reason}", near=near)
    for lead in summary.leads if summary else ():
        yield Row(f"{LEADS}:", lead.text, lines=lead.evidence, near=near)
    # Only the stories of users' rules have details.
    narrative = summary.narrative if summary and report.doc.stories is not None else ()
    for detail in (sentence for sentence in narrative if sentence.topic == NarrativeTopic.DETAIL):
        yield Row("Detail:", detail.text, lines=detail.evidence, near=near)
    if incident == report.lead_id:
        yield from _describe_leading(report, incident)


def _describe_leading(report: ToldReport, incident: str) -> Iterator[Row]:
    """Yield what only the leading incident has: the other key facts, and the prevention that is already done."""
    summary = report.summaries.get(incident)
    in_story = select_facts(Viewpoint(report, summary, report.focus))
    for fact in report.summary.facts:
        if fact not in in_story and fact.topic not in _TOLD_BY_STORY:
            yield _fact_row(report, fact)
    for measure in report.doc.prevention_done:
        if measure.incident == incident:
            yield Row("Already done:", as_sentence(measure.text))


def _fact_row(report: ToldReport, fact: schema.KeyFact) -> Row:
    text = f"{fact.answer} {fact.detail}"
    return Row(f"{label_of(TOPICS, fact.topic)}:", text, lines=fact.evidence, near=report.near(fact.findings))


def quote_stored_summary(report: ToldReport, incident: str) -> Fold:
    """Return the sentences that an earlier release wrote, because a story has room for only some of them."""
    summary = report.summaries.get(incident)
    rows: list[Row] = []
    if report.doc.stories is None:
        rows += _stored_result(report) if incident == report.lead_id else ()
        rows += _stored_incident(report, summary) if summary else ()
    shown = [row for row in rows if row.text.strip() or row.items or row.quoted]
    result = f"As pveforensics {report.doc.generator.version} wrote it"
    return Fold("", "Original summary", result, shown, "original summary")


def _stored_result(report: ToldReport) -> Iterator[Row]:
    summary, at_end = report.summary, report.doc.at_end
    # The headline is stored whole and in parts, and is shown once if both agree.
    headlines = (summary.headline, "".join(phrase.text for phrase in summary.headline_parts))
    yield from (Row("Summary:", headline) for headline in dict.fromkeys(headlines))
    yield Row("Status:", f"{at_end.statement} {at_end.detail}", near=report.end_of_logs)
    yield Row("Impact:", f"{summary.impact_reason} {summary.impact} {summary.worse_outage}")
    if summary.severity_reason:
        yield Row("Severity:", as_sentence(f"{summary.severity}, because {summary.severity_reason}"))
    yield Row("What happened:", " ".join(sentence.text for sentence in summary.narrative))
    yield from (_fact_row(report, fact) for fact in summary.facts if fact.topic in _TOLD_BY_STORY)
    record = report.incidents.get(report.lead_id)
    if record and record.trigger not in report.findings:
        yield Row("Trigger:", quoted=record.trigger)
    if report.doc.next_failure:
        yield Row("Next time:", report.doc.next_failure.scenario)


def _stored_incident(report: ToldReport, incident: schema.IncidentSummary) -> Iterator[Row]:
    near = time_us(incident.start)
    if incident.incident != report.lead_id:
        yield Row("Summary:", f"{incident.headline} {as_sentence(incident.chart_label)}", near=near)
        yield Row("Impact:", incident.impact, near=near)
        yield Row("What happened:", " ".join(sentence.text for sentence in incident.narrative), near=near)
        yield Row("Root cause:", incident.cause.text, near=near)
    for short_form in dict.fromkeys((incident.cause.brief, incident.cause.conclusion or "")):
        if short_form not in incident.cause.text:
            yield Row("Cause in short:", short_form, near=near)
    effects = (f"{row.guest}: {as_sentence(row.text)}" for row in report.impacts[incident.incident] if row.text)
    yield Row("Guests:", items=list(effects))
    yield Row("Detection:", incident.detection, near=near)
    yield Row("Resolution:", incident.resolution, items=[step.text for step in incident.response], near=near)
    yield Row("Without effect:", items=[step.attempt for step in incident.response if step.attempt], near=near)
