"""Turns the narratives that reports had up to 0.12.0 into explanations, with the sentences that their pages showed."""

from msgspec.structs import replace

from pveforensics.case import schema
from pveforensics.migration.older_keys import OlderKeys, OlderSentence
from pveforensics.model import ExplanationKind, SentenceBasis
from pveforensics.model.hedges import basis_at
from pveforensics.model.sequence import RowKind

_CAUSES = ("cause", "shared_power", "shared_switch", "shared_server")
_OPEN_ITEMS = (ExplanationKind.OPEN_FIX, ExplanationKind.OPEN_END)


def convert_narratives(document: schema.Document, older: OlderKeys) -> schema.Document:
    """Return the report with its explanations and gaps. The details that only its appendix had are quoted there."""
    summary = document.summary
    incidents = []
    details: list[schema.OriginalPassage] = []
    of_lead: list[OlderSentence] = []
    for incident, retired in zip(summary.incidents, older.summary.incidents, strict=True):
        narrative = retired.narrative or []
        is_lead = incident.incident == summary.incident
        of_lead = narrative if is_lead else of_lead
        is_of_guest = is_lead and document.guest_story is not None
        top = retired.opening or incident.headline
        shown = [_convert(each) for each in narrative if _was_shown(each, incident, top, is_of_guest=is_of_guest)]
        incidents.append(replace(incident, explanation=[*incident.explanation, *shown]))
        details += (_quote_detail(each, incident) for each in narrative if each.topic == "detail")
    gaps = [each.text for each in older.summary.narrative or () if each.role == "unknown" and each not in of_lead]
    summary = replace(summary, incidents=incidents, gaps=[*summary.gaps, *gaps])
    # A report from before the stories has all of its narratives in that quotation.
    passages = [*document.original_summary, *(details if older.stories is not None else ())]
    return replace(document, summary=summary, original_summary=passages)


def _was_shown(sentence: OlderSentence, incident: schema.IncidentSummary, top: str, *, is_of_guest: bool) -> bool:
    """Return whether a sentence added to the `top` of its page and to the list. The headline of `--guest` had no failure."""
    if sentence.in_list or sentence.topic == "detail":
        return False
    if sentence.topic in ("failure", "headline") or (sentence.topic == "change" and incident.cause.change):
        return is_of_guest
    is_in_headline = sentence.role != "unknown" and f" {sentence.text}" in top
    return not is_in_headline and (sentence.topic != "by_role" or sentence.role != "recovery")


def _convert(sentence: OlderSentence) -> schema.ExplanationSentence:
    if sentence.topic == ExplanationKind.NEXT_TEST:
        kind = ExplanationKind.NEXT_TEST
    elif sentence.role == "unknown":
        kind = ExplanationKind(sentence.kind) if sentence.kind in _OPEN_ITEMS else ExplanationKind.QUESTION
    else:
        kind = ExplanationKind.CAUSE if sentence.kind in _CAUSES else ExplanationKind.STATE
    # No line shows how Proxmox VE works.
    lines = [] if sentence.kind == "general_knowledge" else sentence.evidence
    basis = sentence.basis if sentence.kind else SentenceBasis.DERIVED.value
    return schema.ExplanationSentence(kind=kind.value, text=sentence.text, evidence=lines, basis=basis)


def _quote_detail(sentence: OlderSentence, incident: schema.IncidentSummary) -> schema.OriginalPassage:
    lines = sentence.evidence
    return schema.OriginalPassage(
        incident=incident.incident, label="Detail", text=sentence.text, evidence=lines, at=incident.start
    )


def add_origins(document: schema.Document, older: OlderKeys) -> schema.Document:
    """Return a report from before the stories with a sentence on the origin of each fault."""
    proofs = {finding.id: finding.proof or finding.evidence for finding in document.findings}
    # The oldest causes have neither a conclusion nor an origin, but only their short form.
    short = {each.incident for each in older.summary.incidents if each.cause.conclusion is None}
    narrated = {(each.incident, sentence.text) for each in older.summary.incidents for sentence in each.narrative or ()}

    def with_origin(incident: schema.IncidentSummary) -> schema.IncidentSummary:
        cause = incident.cause
        origin = cause.origin or (cause.brief if incident.incident in short else "")
        if (
            origin in ("", cause.change, *(each.text for each in incident.explanation))
            or (incident.incident, origin) in narrated
        ):
            return incident
        basis, lines = basis_at(cause.confidence or 0).value, proofs.get(cause.finding, [])
        sentence = schema.ExplanationSentence(
            kind=ExplanationKind.CAUSE.value, text=origin, evidence=lines, basis=basis
        )
        return replace(incident, explanation=[*incident.explanation, sentence])

    incidents = list(map(with_origin, document.summary.incidents))
    return replace(document, summary=replace(document.summary, incidents=incidents))


def add_key_rows(document: schema.Document) -> schema.Document:
    """Return a report in which a shortened summary keeps the failures and the marked rows of each list."""

    def with_keys(sequence: schema.EventSequence) -> schema.EventSequence:
        rows = [
            replace(row, is_key=row.is_key or bool(row.mark) or row.kind == RowKind.FAILURE) for row in sequence.rows
        ]
        return replace(sequence, rows=rows)

    return replace(document, sequences=list(map(with_keys, document.sequences)))
