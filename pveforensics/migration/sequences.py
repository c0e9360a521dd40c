"""Gives a report of 0.11.0 or earlier its timed lists. They have its steps, and its sentences follow as they are."""

from msgspec.structs import replace

from pveforensics.case import schema
from pveforensics.model.sequence import RowKind


def add_sequences(document: schema.Document) -> schema.Document:
    """Return a report with a list for each incident that has steps. A summary that was derived has its own lists."""
    derived = {sequence.incident for sequence in document.sequences}
    stored = (each for each in document.summary.incidents if each.response and each.incident not in derived)
    added = [schema.EventSequence(incident=each.incident, rows=list(map(_as_row, each.response))) for each in stored]
    return replace(document, sequences=[*document.sequences, *added])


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
