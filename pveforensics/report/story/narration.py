"""Divides the sentences of an incident between the top of its story and "What happened"."""

from collections.abc import Iterator

from pveforensics.case import schema
from pveforensics.incidents.causes.certainty import basis_of_failure
from pveforensics.model import ExplanationKind, IncidentCategory
from pveforensics.model.case import FIX
from pveforensics.model.summary import QUESTIONS
from pveforensics.report.story.statements import StatementKind, StoryBasis, StoryPart, split_with_lines, state
from pveforensics.report.story.viewpoint import Viewpoint

_BASES = {basis.value: basis for basis in StoryBasis}


def narrate(view: Viewpoint) -> list[schema.StoryStatement]:
    """Return the title, the lead, the sentences after the list, and the open questions."""
    incident = view.incident
    headline, (of_title, *of_remarks) = _split_headline(view)
    title, *remarks = headline
    change = _select_change(view)

    cited_remarks = zip(remarks, of_remarks, strict=True)
    change_kind = StatementKind.CAUSE if _is_change_concluded(incident) else StatementKind.TRIGGER
    basis_of_title = basis_of_failure(view.head) if view.head else StoryBasis.DERIVED
    return [
        state(StoryPart.TITLE, StatementKind.FAILURE, basis_of_title, title, of_title),
        *(
            state(StoryPart.LEAD, StatementKind.REMARK, StoryBasis.DERIVED, text, lines)
            for text, lines in cited_remarks
        ),
        *(state(StoryPart.LEAD, change_kind, StoryBasis.DERIVED, text, incident.lines.change) for text in change),
        *(_tell_fix(view) if view.is_failure and FIX not in view.report.quote_statements(view.id) else ()),
        *_tell_explanation(view),
    ]


def headline_of(story: schema.Story) -> list[str]:
    """Return the sentences with which every output begins: the title, and the remarks that open the lead."""
    return [each.text for each in _select_headline(story)]


def cite_headline(story: schema.Story) -> list[schema.Citation]:
    """Return the lines of each of those sentences."""
    return [schema.Citation(evidence=each.evidence) for each in _select_headline(story)]


def _select_headline(story: schema.Story) -> list[schema.StoryStatement]:
    return [each for each in story.statements if each.part == StoryPart.TITLE or each.kind == StatementKind.REMARK]


def _tell_explanation(view: Viewpoint) -> Iterator[schema.StoryStatement]:
    """Yield the sentences for this reader. The tests that would settle a question are follow-ups."""
    incident = view.incident
    has_explanation = incident.category != IncidentCategory.RISK and not view.is_old_news
    for sentence in incident.explanation if has_explanation else ():
        if sentence.kind == ExplanationKind.NEXT_TEST or not view.concerns_reader(sentence.text, sentence.evidence):
            continue
        basis = _BASES.get(sentence.basis, StoryBasis.DERIVED)
        if sentence.kind not in (ExplanationKind.CAUSE, *QUESTIONS):
            yield state(StoryPart.EVENTS, StatementKind.EVENT, basis, sentence.text, sentence.evidence)
        elif view.is_failure and sentence.kind in QUESTIONS:
            yield state(StoryPart.QUESTIONS, StatementKind.QUESTION, StoryBasis.UNKNOWN, sentence.text)
        elif view.is_failure and view.id not in view.report.stated_causes:
            yield state(StoryPart.EVENTS, StatementKind.CAUSE, basis, sentence.text, sentence.evidence)


def _split_headline(view: Viewpoint) -> tuple[list[str], list[list[str]]]:
    """Return the title and the sentences of the headline with which the lead begins, and the lines of each."""
    summary = view.report.summary
    title, *remarks = split_with_lines(summary.headline, summary.citations) or [("The logs show no incident.", [])]
    shown = [title, *((text, lines) for text, lines in remarks if view.concerns_reader(text))]
    return [text for text, _ in shown], [lines for _, lines in shown]


def _select_change(view: Viewpoint) -> list[str]:
    """Return what caused the failure, for the top of the page. A stated cause replaces a conclusion, but no event."""
    is_replaced = _is_change_concluded(view.incident) and view.id in view.report.stated_causes
    change = view.incident.cause.change
    return [change] if change and view.is_failure and not is_replaced else []


def _is_change_concluded(incident: schema.IncidentSummary) -> bool:
    """Return whether the sentence on the change calls it the cause. Otherwise, it is the first event of the story."""
    return incident.cause.change == incident.cause.origin


def _tell_fix(view: Viewpoint) -> list[schema.StoryStatement]:
    fix = view.incident.fix
    if not (fix and view.concerns_reader(fix)):
        return []
    lines = view.incident.lines
    shown = [*lines.fix, *lines.outcome[:1]] if lines.fix else []
    return [state(StoryPart.LEAD, StatementKind.FIX, StoryBasis.DERIVED, fix, shown)]
