"""Divides the sentences of an incident between the top of its story and "What happened"."""

from collections.abc import Iterator, Sequence

from pveforensics.case import schema
from pveforensics.incidents.causes.certainty import basis_of_failure
from pveforensics.model import IncidentCategory, NarrativeRole, NarrativeTopic
from pveforensics.model.case import FIX
from pveforensics.report.story.statements import StatementKind, StoryBasis, StoryPart, split_with_lines, state
from pveforensics.report.story.viewpoint import Viewpoint
from pveforensics.summary.stories import kinds

_BASES = {basis.value: basis for basis in StoryBasis}


def narrate(view: Viewpoint) -> list[schema.StoryStatement]:
    """Return the title, the lead, the events and the open questions. The topic of a sentence says where it belongs."""
    incident = view.incident
    narrative = _select_narrative(view)
    headline, (of_title, *of_remarks) = _split_headline(view)
    title, *remarks = headline
    change = _select_change(view)
    questions = filter(view.concerns_reader, select_questions(narrative) if view.is_failure else ())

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
        *_tell_events(view, narrative, headline[1:]),
        *(state(StoryPart.QUESTIONS, StatementKind.QUESTION, StoryBasis.UNKNOWN, text) for text in questions),
    ]


def headline_of(story: schema.Story) -> list[str]:
    """Return the sentences with which every output begins: the title, and the remarks that open the lead."""
    return [each.text for each in _select_headline(story)]


def cite_headline(story: schema.Story) -> list[schema.Citation]:
    """Return the lines of each of those sentences."""
    return [schema.Citation(evidence=each.evidence) for each in _select_headline(story)]


def _select_headline(story: schema.Story) -> list[schema.StoryStatement]:
    return [each for each in story.statements if each.part == StoryPart.TITLE or each.kind == StatementKind.REMARK]


def _tell_events(
    view: Viewpoint, narrative: Sequence[schema.NarrativeSentence], remarks: Sequence[str]
) -> Iterator[schema.StoryStatement]:
    # The story of a rule does not know whether the headline had room for the same quotation or consequence.
    news = (sentence for sentence in narrative if sentence.text not in remarks)
    yield from (_state_event(each) for each in news if _is_event(view, each))


def _is_event(view: Viewpoint, sentence: schema.NarrativeSentence) -> bool:
    """Return whether a sentence adds to the top and the table."""
    is_elsewhere = sentence.in_list or sentence.topic in (NarrativeTopic.DETAIL, NarrativeTopic.NEXT_TEST)
    if sentence.role == NarrativeRole.UNKNOWN or is_elsewhere:
        return False
    if sentence.topic in (NarrativeTopic.FAILURE, NarrativeTopic.HEADLINE):
        return view.is_led_by_guest
    if sentence.kind in kinds.CAUSES:
        return view.is_failure and view.id not in view.report.stated_causes
    return sentence.topic == NarrativeTopic.EXPLANATION or sentence.role != NarrativeRole.RECOVERY


def _state_event(sentence: schema.NarrativeSentence) -> schema.StoryStatement:
    kind = StatementKind.CAUSE if sentence.kind in kinds.CAUSES else StatementKind.EVENT
    basis = _BASES.get(sentence.basis, StoryBasis.DERIVED)
    # A later stop is no event of the outage, but those who read its downtimes have noticed that one too.
    part = StoryPart.IMPACT if sentence.kind == kinds.LATER_STOP.name else StoryPart.EVENTS
    lines = [] if sentence.kind == kinds.GENERAL_KNOWLEDGE else sentence.evidence
    return state(part, kind, basis, sentence.text, lines)


def _select_narrative(view: Viewpoint) -> list[schema.NarrativeSentence]:
    """Return the sentences for this reader. The trigger stays even if it is about another guest."""
    if view.incident.category == IncidentCategory.RISK or view.is_old_news:
        return []
    first, rest = view.incident.narrative[:1], view.incident.narrative[1:]
    return [*first, *(sentence for sentence in rest if view.concerns_reader(sentence.text, sentence.evidence))]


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
    return [state(StoryPart.LEAD, StatementKind.FIX, StoryBasis.DERIVED, fix, view.incident.lines.fix)]


def select_questions(narrative: Sequence[schema.NarrativeSentence]) -> list[str]:
    """Return what is unknown, without the test that would settle it."""
    unknown = (sentence for sentence in narrative if sentence.role == NarrativeRole.UNKNOWN)
    return [each.text for each in unknown if each.topic not in (NarrativeTopic.DETAIL, NarrativeTopic.NEXT_TEST)]
