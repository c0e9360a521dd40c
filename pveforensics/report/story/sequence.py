"""The timed list of a story and its other activity, as statements."""

from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.case import schema
from pveforensics.model import SentenceBasis
from pveforensics.model.case import FIX
from pveforensics.model.hedges import hedge
from pveforensics.model.response import ActionResult
from pveforensics.model.sequence import RowKind, RowMark
from pveforensics.model.wording import count_words
from pveforensics.report.clock import timestamp
from pveforensics.report.response import RESULTS
from pveforensics.report.story.statements import StatementKind, StoryBasis, StoryPart, state
from pveforensics.report.story.viewpoint import Viewpoint

_LABELS = {
    RowMark.TRIGGER.value: "Trigger",
    RowMark.FIX.value: "Fix",
    RowMark.LIKELY_FIX.value: hedge(SentenceBasis.LIKELY, "{Adjective} fix"),
    RowMark.WORKAROUND.value: "Workaround",
}


class StorySequence(NamedTuple):
    """The heading and the rows of the list, and the other activity with the sentence on its period."""

    title: str
    rows: list[schema.StoryStatement]
    activity: list[schema.StoryStatement]
    note: str


def tell_sequence(view: Viewpoint) -> StorySequence:
    """Return the list of an incident. A page without an outage has the latest activity of the bundle instead."""
    sequences = view.report.sequences
    is_of_bundle = "" in sequences and (view.is_old_news or not view.id or view.id not in sequences)
    sequence = sequences.get("" if is_of_bundle else view.id, schema.EventSequence())
    # The sentence of a rule can be about another guest without naming it as its object.
    own = (row for row in sequence.rows if row.guests or view.concerns_reader(row.text, row.evidence))
    rows = [_state_row(view, row) for row in own]
    activity = [replace(_state_row(view, row), part=StoryPart.ACTIVITY.value) for row in sequence.activity]
    is_about_outage = view.is_failure or bool(view.report.quote_statements(view.id))
    title = "Latest activity" if is_of_bundle and not is_about_outage else "What happened"
    return StorySequence(title, rows, activity, _describe_period(sequence) if activity else "")


def _state_row(view: Viewpoint, row: schema.SequenceRow) -> schema.StoryStatement:
    is_step = row.kind == RowKind.ACTION or row.result == ActionResult.ENDED
    part, kind = (StoryPart.STEPS, StatementKind.STEP) if is_step else (StoryPart.EVENTS, StatementKind.OCCURRENCE)
    basis = StoryBasis.DERIVED if row.basis == "inferred" else StoryBasis.LOGGED
    result = row.result if row.result in RESULTS else ActionResult.UNKNOWN.value
    is_restated = row.mark != RowMark.TRIGGER and FIX in view.report.quote_statements(view.id)
    return replace(
        state(part, kind, basis, row.text),
        evidence=row.evidence,
        short=row.short,
        label="" if is_restated else _LABELS.get(row.mark, ""),
        at=row.at,
        node=row.node,
        guests=row.guests,
        count=row.count,
        bound=row.bound,
        is_key=row.is_key,
        result=result if is_step else "",
        is_internal=row.kind in (RowKind.LOGIN, RowKind.ERROR),
    )


def _describe_period(sequence: schema.EventSequence) -> str:
    """Return what the activity covers. It is no complete record, because many changes leave no line."""
    period = (
        f" from {timestamp(sequence.start)} to {timestamp(sequence.end)}" if sequence.start and sequence.end else ""
    )
    omission = f" The limit leaves out {count_words(sequence.omitted, 'row')}." if sequence.omitted else ""
    if sequence.unread:
        entries = count_words(sequence.unread, "routine action")
        omission += f" The logs are large, so the analysis skipped about {entries} of this period."
    return f"These were also logged{period}. Their order shows no cause.{omission}"
