"""Quotes what releases up to 0.12.0 wrote about other incidents and in their key facts. A table has replaced that."""

from collections.abc import Iterator

from msgspec.structs import replace

from pveforensics.case import schema
from pveforensics.case.schema import OriginalPassage
from pveforensics.migration.older_keys import OlderKeys

_RETIRED_FACTS = {
    "changes": "Changes",
    "confidence": "Confidence",
    "later_shutdown": "Later downtime",
    "latest_evidence": "Latest evidence",
    "nearest_outages": "Nearest outages",
    "recurrence": "Risk of recurrence",
    "requested_time": "Around the requested time",
    "risk": "Configuration risk",
    "root_cause": "Root cause",
    "ticket": "Next step",
    "unexplained_boot": "Unexplained boot",
}
_OF_OTHER_INCIDENTS = ("other_outage", "other_problem")


def quote_asides(document: schema.Document, older: OlderKeys) -> schema.Document:
    """Return a report from before the table with those sentences in `original_summary`, and without those facts."""
    if older.availability is not None:
        return document
    passages = (*document.original_summary, *_quote_other_incidents(document, older), *_quote_facts(document))
    filled = [passage for passage in passages if passage.text.strip() or passage.items or passage.quoted]
    facts = [fact for fact in document.summary.facts if fact.topic not in _RETIRED_FACTS]
    return replace(document, original_summary=filled, summary=replace(document.summary, facts=facts))


def _quote_other_incidents(document: schema.Document, older: OlderKeys) -> Iterator[OriginalPassage]:
    summary = older.summary
    yield OriginalPassage(label="Since then", text=summary.since_then)
    yield OriginalPassage(label="Other problems", items=[problem.text for problem in summary.other_problems])
    rows = ((row.title, row.duration, row.effect, row.cause, row.pattern) for row in summary.overview.rows)
    yield OriginalPassage(label="Outages", items=["; ".join(filter(None, row)) for row in rows])
    for incident in summary.incidents:
        yield OriginalPassage(incident=incident.incident, label="Before", text=incident.earlier)
    for story in document.stories:
        lines = [statement.text for statement in story.statements if statement.kind in _OF_OTHER_INCIDENTS]
        yield OriginalPassage(incident=story.incident, label="Other incidents", items=lines)


def _quote_facts(document: schema.Document) -> Iterator[OriginalPassage]:
    for fact in document.summary.facts:
        if label := _RETIRED_FACTS.get(fact.topic):
            yield OriginalPassage(label=label, text=f"{fact.answer} {fact.detail}".strip(), evidence=fact.evidence)
