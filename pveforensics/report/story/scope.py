"""What only the team needs to judge a story: why it leads, what was checked, and what the bundle lacks."""

from collections.abc import Iterator

from msgspec.structs import replace

from pveforensics.advice.log_collection import SAVE_JOURNAL
from pveforensics.case import schema
from pveforensics.report.completeness import describe_unplaced_files, has_no_system_logs
from pveforensics.report.labels import TOPICS, label_of
from pveforensics.report.story.statements import StatementKind, StoryBasis, StoryPart, state
from pveforensics.report.story.viewpoint import Viewpoint
from pveforensics.summary.missing_logs import MISSING_LOGS

_ALWAYS = frozenset({"analysis_result", "findings", "internal_error"})
_WITHOUT_FAILURE = _ALWAYS | {"accepted", "benign", "not_checked", "working"}
"""An all-clear has to state its scope."""


def tell_scope(view: Viewpoint) -> Iterator[schema.StoryStatement]:
    """Yield these statements."""
    statements = (*_tell_selection(view), *_tell_gaps(view), *map(_state_fact, select_facts(view)))
    yield from (replace(statement, is_internal=True) for statement in statements)


def tell_missing_logs(view: Viewpoint) -> Iterator[schema.StoryStatement]:
    """Yield the alerts that ask for the nodes of loose files, and for further logs."""
    if unplaced := describe_unplaced_files(view.report.doc):
        alert = state(StoryPart.ALERT, StatementKind.GAP, StoryBasis.UNKNOWN, unplaced)
        yield replace(alert, label="Files without a node", is_internal=True)
    for fact in view.report.summary.facts:
        if fact.topic == MISSING_LOGS:
            alert = replace(_state_fact(fact), part=StoryPart.ALERT.value, kind=StatementKind.GAP.value)
            yield replace(alert, command=schema.StoryCommand(line=SAVE_JOURNAL), is_internal=True)


def select_facts(view: Viewpoint) -> list[schema.KeyFact]:
    """Return the key facts of the leading story. Without a failure, they are its content. The appendix has the rest."""
    return [fact for fact in view.report.summary.facts if _is_needed(view, fact)]


def _is_needed(view: Viewpoint, fact: schema.KeyFact) -> bool:
    if view.is_failure:
        return fact.topic in _ALWAYS
    if view.is_requested_stop and fact.topic in ("not_checked", "working"):
        return False
    if fact.topic == "missing_evidence":
        # The headline says that logs are missing, and the open question of a known problem is no part of this story.
        return not (has_no_system_logs(view.report.doc) or view.is_old_news)
    return fact.topic in _WITHOUT_FAILURE


def _state_fact(fact: schema.KeyFact) -> schema.StoryStatement:
    text = f"{fact.answer} {fact.detail}".strip()
    statement = state(StoryPart.SCOPE, StatementKind.KEY_FACT, StoryBasis.DERIVED, text, fact.evidence)
    return replace(statement, label=label_of(TOPICS, fact.topic))


def _tell_selection(view: Viewpoint) -> Iterator[schema.StoryStatement]:
    if text := view.report.summary.selection:
        yield state(StoryPart.LEAD, StatementKind.SELECTION, StoryBasis.DERIVED, text)


def _tell_gaps(view: Viewpoint) -> Iterator[schema.StoryStatement]:
    """Yield the gaps of the whole bundle, which continue the open questions of its incident."""
    for gap in view.report.summary.gaps if view.is_failure else ():
        yield state(StoryPart.QUESTIONS, StatementKind.GAP, StoryBasis.UNKNOWN, gap)
