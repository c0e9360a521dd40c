"""What the administrator noted or stated about an incident."""

from collections.abc import Iterator

from msgspec.structs import replace

from pveforensics.case import schema
from pveforensics.model.case import CAUSE, FIX
from pveforensics.report.response import quote_note
from pveforensics.report.story.statements import StatementKind, StoryBasis, StoryPart, state
from pveforensics.report.story.viewpoint import Viewpoint

_MOST_NOTES = 20
_STATEMENTS = {
    CAUSE: (StoryPart.EVENTS, StatementKind.STATED_CAUSE, "Cause"),
    FIX: (StoryPart.STEPS, StatementKind.STATED_FIX, "Fix"),
}


def tell_annotations(view: Viewpoint) -> Iterator[schema.StoryStatement]:
    """Yield the stated cause and fix, and the notes. The leading story also has the notes that belong to no incident."""
    report = view.report
    for name, quotation in report.quote_statements(view.id).items():
        part, kind, label = _STATEMENTS[name]
        yield replace(state(part, kind, StoryBasis.STATED, quotation), label=label)
    own = [note for note in report.doc.annotations if (note.incident or report.lead_id) == view.id]
    for note in report.doc.annotations:
        statement = state(StoryPart.NOTES, StatementKind.NOTE, StoryBasis.STATED, quote_note(note))
        yield replace(statement, at=note.at, is_internal=note not in own[:_MOST_NOTES])
