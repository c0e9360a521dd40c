"""What the appendix says about an incident in addition to its story."""

from collections.abc import Iterator

from pveforensics.report.details import Fold, Row
from pveforensics.report.labels import TOPICS, label_of
from pveforensics.report.phrases import as_sentence, capitalize, time_us
from pveforensics.report.story.compose import StoryReport
from pveforensics.report.story.scope import select_facts
from pveforensics.report.story.viewpoint import Viewpoint

_TOLD_BY_STORY = ("missing_evidence", "missing_logs")


def describe_background(report: StoryReport) -> Iterator[Row]:
    """Yield the rating, the key facts that the story leaves out, and the prevention that is done."""
    incident, summary = report.lead_id, report.lead
    near = time_us(summary.start) if summary else None
    if summary and report.is_failure(incident):
        yield Row("Impact level:", f"{capitalize(summary.impact_level)}. {summary.impact_reason}", near=near)
    in_story = select_facts(Viewpoint(report, summary, report.focus))
    for fact in report.summary.facts:
        if fact not in in_story and fact.topic not in _TOLD_BY_STORY:
            text = f"{fact.answer} {fact.detail}"
            yield Row(f"{label_of(TOPICS, fact.topic)}:", text, lines=fact.evidence, near=report.near(fact.findings))
    for measure in report.doc.prevention_done:
        if measure.incident == incident:
            yield Row("Already done:", as_sentence(measure.text))


def quote_original_summary(report: StoryReport, incident: str) -> Fold:
    """Return the sentences that an earlier release wrote, because a story has room for only some of them."""
    passages = (each for each in report.doc.original_summary if (each.incident or report.lead_id) == incident)
    rows = [
        Row(f"{each.label}:", each.text, each.quoted, each.evidence, each.items, time_us(each.at)) for each in passages
    ]
    result = f"As pveforensics {report.doc.generator.version} wrote it"
    return Fold("", "Original summary", result, rows, "original summary")
