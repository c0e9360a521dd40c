"""Keeps the sentences of an earlier release whole, and puts them where today's story looks for them."""

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from pveforensics.case import schema
from pveforensics.case.schema import OriginalPassage
from pveforensics.common.grouping import group_by_key
from pveforensics.common.sentence_spans import find_sentences
from pveforensics.migration.older_keys import OlderIncidentSummary, OlderKeys
from pveforensics.model import IncidentCategory, Status
from pveforensics.summary.clauses import as_sentence


def keep_original_summary(document: schema.Document, older: OlderKeys) -> schema.Document:
    """Return a report from before the stories with a quotation of its summary, including the keys that are retired."""
    if older.stories is not None:
        return document
    passages = [*_quote_result(document, older), *_quote_findings(document, older)]
    impacts = group_by_key((row.incident, row) for row in document.impact)
    for incident, retired in zip(document.summary.incidents, older.summary.incidents, strict=True):
        own = [] if incident.incident == document.summary.incident else list(_quote_account(incident, retired))
        own += _quote_details(incident, retired, impacts[incident.incident])
        passages += (replace(passage, incident=incident.incident, at=incident.start) for passage in own)
    filled = [passage for passage in passages if passage.text.strip() or passage.items or passage.quoted]
    return replace(document, original_summary=filled)


def _quote_result(document: schema.Document, older: OlderKeys) -> Iterator[OriginalPassage]:
    """Yield what the top of the page said."""
    summary, at_end = document.summary, document.at_end
    lead = summary.incident or ""
    # The headline is stored whole and in parts, and is quoted once if both agree.
    for headline in dict.fromkeys((summary.headline, "".join(phrase.text for phrase in older.summary.headline_parts))):
        yield OriginalPassage(incident=lead, label="Summary", text=headline)
    yield OriginalPassage(incident=lead, label="Status", text=f"{at_end.statement} {at_end.detail}", at=at_end.at)
    texts = {
        "Impact": f"{summary.impact_reason} {summary.impact} {older.summary.worse_outage}",
        "Severity": summary.severity_reason and as_sentence(f"{summary.severity}, because {summary.severity_reason}"),
        "What happened": " ".join(sentence.text for sentence in older.summary.narrative or ()),
        "Next time": document.next_failure.scenario if document.next_failure else "",
    }
    yield from (OriginalPassage(incident=lead, label=label, text=text) for label, text in texts.items())
    for fact in (fact for fact in summary.facts if fact.topic == "missing_evidence"):
        text = f"{fact.answer} {fact.detail}"
        yield OriginalPassage(incident=lead, label="Missing evidence", text=text, evidence=fact.evidence)


def _quote_findings(document: schema.Document, older: OlderKeys) -> Iterator[OriginalPassage]:
    """Yield what the first releases said beside their findings: triggers, titles of incidents and sources of years."""
    findings = {finding.id for finding in document.findings}
    for incident, retired in zip(document.incidents, older.incidents, strict=True):
        if retired.trigger not in findings:
            yield OriginalPassage(incident=incident.id, label="Trigger", quoted=retired.trigger)
        if incident.links and older.repairs is None and document.guest_story is None:
            yield OriginalPassage(incident=incident.id, label="Causal chain", text=as_sentence(incident.title))
    inferred = (node for node in document.nodes if not node.year_sources and node.year_basis not in ("", "stated"))
    yield OriginalPassage(label="Source of the year", items=[f"{node.name}: `{node.year_basis}`" for node in inferred])


def _quote_account(incident: schema.IncidentSummary, retired: OlderIncidentSummary) -> Iterator[OriginalPassage]:
    """Yield what the top of the page would have said about an incident that did not lead."""
    label = retired.chart_label and as_sentence(retired.chart_label)
    yield OriginalPassage(label="Summary", text=f"{incident.headline} {label}")
    yield OriginalPassage(label="Impact", text=retired.impact)
    yield OriginalPassage(label="What happened", text=" ".join(sentence.text for sentence in retired.narrative or ()))
    yield OriginalPassage(label="Root cause", text=incident.cause.text)


def _quote_details(
    incident: schema.IncidentSummary, retired: OlderIncidentSummary, rows: Sequence[schema.ImpactRow]
) -> Iterator[OriginalPassage]:
    for short_form in dict.fromkeys((incident.cause.brief, retired.cause.conclusion or "")):
        if short_form not in incident.cause.text:
            yield OriginalPassage(label="Cause in short", text=short_form)
    yield OriginalPassage(label="Guests", items=[f"{row.guest}: {as_sentence(row.text)}" for row in rows if row.text])
    yield OriginalPassage(label="Detection", text=incident.detection)
    yield OriginalPassage(label="Resolution", text=retired.resolution, items=[step.text for step in incident.response])
    yield OriginalPassage(label="Without effect", items=[step.attempt for step in retired.response if step.attempt])


def with_one_headline(document: schema.Document, older: OlderKeys) -> schema.Document:
    """Return a report whose headlines are those with which its stories began. Up to 0.11.0, they could differ."""
    summary = document.summary
    openings = {each.incident: each.opening for each in older.summary.incidents if each.opening}
    if all(openings.get(each.incident, each.headline) == each.headline for each in summary.incidents):
        return document
    incidents = [replace(each, headline=openings.get(each.incident, each.headline)) for each in summary.incidents]
    summary = replace(summary, incidents=incidents)
    lead = next((incident for incident in summary.incidents if incident.incident == summary.incident), None)
    if lead is None or lead.headline == summary.headline or not _had_own_opening(document, lead):
        return replace(document, summary=summary)
    original = document.original_summary
    if all(passage.text != summary.headline for passage in original):
        original = [OriginalPassage(incident=lead.incident, label="Summary", text=summary.headline), *original]
    summary = replace(summary, headline=lead.headline)
    return replace(document, summary=summary, original_summary=original)


def add_short_headlines(document: schema.Document) -> schema.Document:
    """Return a report in which the title of the leading incident serves as its headline without a cause."""
    summary = document.summary
    title = next((each.title for each in summary.incidents if each.incident == summary.incident), "")
    of_lead = next((as_sentence(found[0]) for found in find_sentences(title)), "")
    return replace(document, summary=replace(summary, without_cause=of_lead))


def _had_own_opening(document: schema.Document, lead: schema.IncidentSummary) -> bool:
    """Return whether the first story began with the sentences of its incident, and not with those of the report."""
    summary = document.summary
    is_old_news = lead.long_standing and (summary.news_status or summary.status) == Status.NO_FAILURE
    is_failure = lead.category in (IncidentCategory.OUTAGE, IncidentCategory.WARNING)
    return is_failure and not is_old_news and document.guest_story is None
