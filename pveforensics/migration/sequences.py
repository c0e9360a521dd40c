"""Gives a report of 0.11.0 or earlier its timed lists. They have its steps, and its sentences follow as they are."""

from collections.abc import Iterator

from msgspec.structs import replace

from pveforensics.case import schema
from pveforensics.common.grouping import group_by_key
from pveforensics.model.sequence import RowKind


def add_sequences(document: schema.Document) -> schema.Document:
    """Return a report whose steps are its lists, and whose timeline and leads are their other activity.

    A summary that was derived has its own lists.
    """
    derived = {sequence.incident for sequence in document.sequences}
    steps = {each.incident: list(map(_as_row, each.response)) for each in document.summary.incidents if each.response}
    activity = group_by_key(sorted(_list_activity(document), key=lambda pair: pair[1].at or ""))
    stored = (incident for incident in dict.fromkeys((*steps, *activity)) if incident not in derived)
    added = [schema.EventSequence(incident=key, rows=steps.get(key, []), activity=activity[key]) for key in stored]
    return replace(document, sequences=[*document.sequences, *added])


def _list_activity(document: schema.Document) -> Iterator[tuple[str, schema.SequenceRow]]:
    for row in document.story:
        text = f"{row.text} {row.why}".strip()
        state = schema.SequenceRow(at=row.at, kind=RowKind.STATE.value, text=text, evidence=row.evidence)
        yield row.incident, replace(state, node=next(iter(row.nodes), ""), guests=row.guests, basis=row.basis)
    for incident in document.summary.incidents:
        for lead in incident.leads:
            # A lead can quote an unknown error, so it takes the kind that stays out of the brief.
            error = schema.SequenceRow(at=lead.at, kind=RowKind.ERROR.value, text=lead.text, evidence=lead.evidence)
            yield incident.incident, replace(error, node=lead.node)


def _as_row(step: schema.ResponseStep) -> schema.SequenceRow:
    return schema.SequenceRow(
        at=step.at,
        kind=RowKind.ACTION.value,
        text=step.text,
        short=step.short,
        node=step.node,
        actor=step.actor,
        basis=step.basis,
        result=step.result,
        evidence=step.evidence,
    )
