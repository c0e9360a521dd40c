"""What was done about an incident, and what the administrator noted or stated."""

from collections.abc import Iterable, Iterator
from itertools import groupby

from msgspec.structs import replace

from pveforensics.case import schema
from pveforensics.model import IncidentCategory, Status
from pveforensics.model.case import CAUSE, FIX
from pveforensics.model.response import ActionResult
from pveforensics.report.response import RESULTS, is_credited, quote_note
from pveforensics.report.story.statements import StatementKind, StoryBasis, StoryPart, split_sentences, state
from pveforensics.report.story.viewpoint import Viewpoint

_MOST_STEPS = 12
_MOST_NOTES = 20
_STATEMENTS = {
    CAUSE: (StoryPart.EVENTS, StatementKind.STATED_CAUSE, "Cause"),
    FIX: (StoryPart.STEPS, StatementKind.STATED_FIX, "Fix"),
}


def tell_steps(view: Viewpoint) -> Iterator[schema.StoryStatement]:
    """Yield the actions that the logs show, in order of time."""
    if not _has_response(view):
        return
    own = [step for step in view.incident.response if view.concerns_reader(step.text, step.evidence)]
    # The events have the retries of HA and systemd, and the table has the starts that follow from a boot.
    deeds = [step for step in own if is_credited(step) or not step.automatic]
    if view.is_requested_stop:
        deeds = list(filter(is_credited, deeds))  # Without a fault, other work on a stopped guest was no attempt.
    last_repair = next(filter(is_credited, reversed(deeds)), None)
    notable = [step for step in deeds if not step.routine or step in (last_repair, deeds[-1])]
    shown = sorted(notable, key=_importance)[:_MOST_STEPS]
    yield from _count_repeats(_state_step(step) for step in notable if step in shown)


def name_steps(view: Viewpoint) -> str:
    """Return the heading of the list."""
    return "What happened" if view.has_happened else "Latest activity"


def _has_response(view: Viewpoint) -> bool:
    """Return whether people acted on a failure or a stopped guest, or an outage has ended without them."""
    incident = view.incident
    if incident.long_standing or (incident.category == IncidentCategory.PLANNED and not view.is_requested_stop):
        return False
    is_past_outage = _is_repaired(view) and incident.category == IncidentCategory.OUTAGE
    return is_past_outage or any(not step.automatic for step in incident.response)


def _is_repaired(view: Viewpoint) -> bool:
    status = view.status if view.has_status_of_incident else view.incident.status
    has_repair = status != Status.ONGOING and any(map(is_credited, view.incident.response))
    return has_repair or status == Status.RECOVERED


def _importance(step: schema.ResponseStep) -> tuple[bool, ...]:
    """Return the key by which steps give way. One without a result can have been the repair, unlike a futile one."""
    return step.routine, not is_credited(step), step.automatic, step.result == ActionResult.NO_EFFECT


def _state_step(step: schema.ResponseStep) -> schema.StoryStatement:
    basis = StoryBasis.DERIVED if step.basis == "inferred" else StoryBasis.LOGGED
    statement = state(StoryPart.STEPS, StatementKind.STEP, basis, step.short or step.text, step.evidence)
    return replace(statement, at=step.at, result=step.result if step.result in RESULTS else ActionResult.UNKNOWN.value)


def _count_repeats(steps: Iterable[schema.StoryStatement]) -> Iterator[schema.StoryStatement]:
    """Yield equal steps in a row as one. Each keeps its line if it has an outcome, or if it ended another outage."""
    for _, alike in groupby(steps, key=lambda step: step.text):
        first, *repeats = alike
        deed, *outcome = split_sentences(first.text) or [""]
        deed = deed.removesuffix(".")
        has_result = any(step.result != ActionResult.UNKNOWN for step in (first, *repeats))
        if repeats and not (outcome or has_result):
            times = "twice" if len(repeats) == 1 else f"{len(repeats) + 1} times"
            yield replace(first, text=f"{deed} {times}.")
        else:
            yield first
            yield from (replace(step, text=" ".join((f"{deed} again.", *outcome))) for step in repeats)


def tell_annotations(view: Viewpoint) -> Iterator[schema.StoryStatement]:
    """Yield the stated cause and fix, and the notes. The leading story also has the notes that belong to no incident."""
    report = view.report
    for name, quotation in report.quote_statements(view.id).items():
        part, kind, label = _STATEMENTS[name]
        yield replace(state(part, kind, StoryBasis.STATED, quotation), label=label)
    own = [note for note in report.doc.annotations if (note.incident or report.lead_id) == view.id]
    for note in report.doc.annotations if view.is_lead else own:
        statement = state(StoryPart.NOTES, StatementKind.NOTE, StoryBasis.STATED, quote_note(note))
        yield replace(statement, at=note.at, is_internal=note not in own[:_MOST_NOTES])
