"""Divides the sentences of an incident between the top of its story and "What happened"."""

from collections.abc import Iterable, Sequence

from pveforensics.case import schema
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.model import CONFIRMED, LIKELY, CauseBasis, IncidentCategory, NarrativeRole, NarrativeTopic
from pveforensics.model.case import CAUSE, FIX
from pveforensics.report.clock import timestamp
from pveforensics.report.response import is_credited
from pveforensics.report.story.statements import StatementKind, StoryBasis, StoryPart, split_sentences, state
from pveforensics.report.story.viewpoint import Viewpoint

_MOST_SENTENCES = 8
_MOST_PLANNED_STOPS = 3
_WORD = LazyPattern(r"\w(?:[\w./:@-]*\w)?")
_TIME = LazyPattern(r"(?:\d{4}-\d\d-\d\d )?\d\d:\d\d:\d\d UTC")
_LOCAL_TIME = LazyPattern(r"\b(?:on \d\d? \w{3} )?at \d\d:\d\d\b")
_FILLERS = frozenset(
    {
        "a",
        "an",
        "the",
        "and",
        "or",
        "at",
        "by",
        "on",
        "about",
        "after",
        "shortly",
        "between",
        "had",
        "has",
        "was",
        "were",
    }
    | {
        "because",
        "as",
        "result",
        "likely",
        "possible",
        "possibly",
        "same",
        "time",
        "then",
        "this",
        "that",
        "to",
        "it",
        "is",
        "triggered",
        "failure",
        "when",
        "etc/pve",
    }
)


def narrate(view: Viewpoint, alerts: Sequence[schema.StoryStatement]) -> list[schema.StoryStatement]:
    """Return the title, the lead, the events and the open questions. None repeats another, or one of the `alerts`."""
    incident, stated = view.incident, view.report.quote_statements(view.id)
    narrative = _select_narrative(view)
    title, *remarks = _split_headline(view)
    repeats = RepeatFilter(title)
    change = repeats.add_new(_select_change(view))
    events = (*select_events(narrative, is_failure_stated=view.guest is None), *_planned_stops(view), incident.earlier)
    events_told = repeats.add_new(without_longer_form(without_told_remarks(events, title, remarks), change))
    questions = list(filter(view.concerns_reader, select_questions(narrative))) if view.is_failure else []
    repeats.add_new(questions)
    causes = repeats.add_new(select_causes(incident.cause)) if view.is_failure and CAUSE not in stated else []
    repeats.add_new(f"{alert.label}: {alert.text}" for alert in alerts if alert.kind == StatementKind.DATA_LOSS)
    remarks = repeats.add_new(without_shorter_form(remarks, change))

    of_failure = view.proof_of([incident.head] if view.head else view.report.summary.findings[:1])
    of_cause = view.proof_of([incident.cause.finding])
    of_guests = [key for row in view.impact for key in row.evidence[:1]]
    lines = {text: each.evidence for each in narrative for text in (each.text, _without_recovery(each))}
    change_kind = StatementKind.CAUSE if _is_change_concluded(incident) else StatementKind.TRIGGER
    of_change = narrative[0].evidence if narrative else of_cause
    basis_of_title = _basis_of(view.head.confidence) if view.head else StoryBasis.DERIVED
    basis_of_cause = _basis_of(incident.cause.confidence)
    return [
        state(StoryPart.TITLE, StatementKind.FAILURE, basis_of_title, title, of_failure),
        *(state(StoryPart.LEAD, StatementKind.REMARK, StoryBasis.DERIVED, text, of_guests) for text in remarks),
        *(state(StoryPart.LEAD, change_kind, basis_of_cause, text, of_change) for text in change),
        *(_tell_fix(view) if view.is_failure and FIX not in stated else ()),
        *(
            state(StoryPart.EVENTS, StatementKind.EVENT, StoryBasis.LOGGED, text, lines.get(text, ()))
            for text in events_told
        ),
        *(state(StoryPart.EVENTS, StatementKind.CAUSE, basis_of_cause, text, of_cause) for text in causes),
        *(state(StoryPart.QUESTIONS, StatementKind.QUESTION, StoryBasis.UNKNOWN, text) for text in questions),
    ]


def _basis_of(confidence: float | None) -> StoryBasis:
    return StoryBasis.LOGGED if (confidence or 0) >= CONFIRMED else StoryBasis.LIKELY


def _select_narrative(view: Viewpoint) -> list[schema.NarrativeSentence]:
    """Return the sentences for this reader. The trigger stays even if it is about another guest."""
    if view.incident.category == IncidentCategory.RISK or view.is_old_news:
        return []
    first, rest = view.incident.narrative[:1], view.incident.narrative[1:]
    return [*first, *(sentence for sentence in rest if view.concerns_reader(sentence.text, sentence.evidence))]


def _split_headline(view: Viewpoint) -> list[str]:
    """Return the sentences of the headline. That of the whole report may also count other incidents."""
    own = (view.incident.opening or view.incident.headline) if view.has_own_opening else ""
    first, *rest = split_sentences(own or view.report.summary.headline) or ["The logs show no incident."]
    rest = list(filter(view.concerns_reader, rest))
    counts_other_stops = view.guest is not None and view.has_proof and len(view.guest.down) > 1
    return [first, *(rest[:-1] if counts_other_stops else rest)]


def _planned_stops(view: Viewpoint) -> list[str]:
    """Return the last stops of guests beside a known problem, whose headline has no room for them."""
    loose = [row for row in view.report.doc.story if not row.incident] if view.is_old_news else []
    stops = (f"At {timestamp(row.at)}, {row.text}" for row in loose[-_MOST_PLANNED_STOPS:])
    return list(filter(view.concerns_reader, stops))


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
    lines = [
        key for step in view.incident.response if is_credited(step) and not step.automatic for key in step.evidence
    ]
    return [state(StoryPart.LEAD, StatementKind.FIX, StoryBasis.DERIVED, fix, lines)]


class RepeatFilter:
    """Finds the sentences that only repeat an earlier text.

    Stories mark what they restate, but those of stored reports and of users' rule packs have no such marks.
    A single new word keeps a sentence, so that no fact is lost.
    """

    def __init__(self, headline: str) -> None:
        self._texts = [_words_of(headline)]

    def has(self, text: str) -> bool:
        """Return whether one earlier text has all words of this one."""
        own = _words_of(text)
        return any(own <= earlier for earlier in self._texts)

    def add_new(self, texts: Iterable[str]) -> list[str]:
        """Return those texts that say something new, and remember them."""
        news = []
        for text in texts:
            if not self.has(text):
                news.append(text)
                self._texts.append(_words_of(text))
        return news


def _words_of(text: str) -> set[str]:
    return {found[0] for found in _WORD.finditer(_TIME.sub("", text).lower())} - _FILLERS


def without_longer_form(story: Sequence[str], moved: Sequence[str]) -> list[str]:
    """Return a story without the first sentence that has all words of one which was moved to the top of the page."""
    longer = [text for text in story for short in moved if RepeatFilter(text).has(short)]
    return [text for text in story if text not in longer[:1]]


def without_told_remarks(story: Sequence[str], title: str, remarks: Sequence[str]) -> list[str]:
    """Return a story without the sentences that only repeat a remark of the headline, with names from its title."""
    openings = [RepeatFilter(f"{title} {remark}") for remark in remarks]
    return [text for text in story if not any(opening.has(text) for opening in openings)]


def without_shorter_form(remarks: Sequence[str], moved: Sequence[str]) -> list[str]:
    """Return the remarks of a headline without those that a moved sentence has in full. They have only local times."""
    return [text for text in remarks if not any(RepeatFilter(full).has(_LOCAL_TIME.sub("", text)) for full in moved)]


def select_events(narrative: Sequence[schema.NarrativeSentence], *, is_failure_stated: bool) -> list[str]:
    """Return the trigger, the mechanism and why it lasted. Of too many sentences, the effects give way first."""
    events = [sentence for sentence in narrative if _explains(sentence, is_failure_stated=is_failure_stated)]
    shown = sorted(events, key=_dispensability)[:_MOST_SENTENCES]
    return [_without_recovery(sentence) for sentence in events if sentence in shown]


def _explains(sentence: schema.NarrativeSentence, *, is_failure_stated: bool) -> bool:
    if sentence.role == NarrativeRole.UNKNOWN or sentence.topic in (NarrativeTopic.DETAIL, NarrativeTopic.NEXT_TEST):
        return False
    if sentence.topic == NarrativeTopic.FAILURE:
        return not is_failure_stated
    return sentence.topic == NarrativeTopic.EXPLANATION or sentence.role != NarrativeRole.RECOVERY


def _dispensability(sentence: schema.NarrativeSentence) -> tuple[bool, bool]:
    is_essential = sentence.topic == NarrativeTopic.EXPLANATION or sentence.role == NarrativeRole.CONTRIBUTING
    return not is_essential, sentence.role == NarrativeRole.EFFECT


def _without_recovery(sentence: schema.NarrativeSentence) -> str:
    """Return a text without the downtime that follows the reason for a late recovery. The table has that."""
    return " ".join(split_sentences(sentence.text)[:1]) if sentence.role == NarrativeRole.RECOVERY else sentence.text


def select_questions(narrative: Sequence[schema.NarrativeSentence]) -> list[str]:
    """Return what is unknown, without the test that would settle it."""
    unknown = (sentence for sentence in narrative if sentence.role == NarrativeRole.UNKNOWN)
    return [each.text for each in unknown if each.topic not in (NarrativeTopic.DETAIL, NarrativeTopic.NEXT_TEST)]


def select_causes(cause: schema.IncidentCause) -> list[str]:
    """Return what is known of the cause apart from the events. An earlier failure that led to it is one of those."""
    if cause.conclusion is None:
        return [cause.brief]
    if cause.origin is None:
        return split_sentences(cause.conclusion)[cause.basis == CauseBasis.LINKED :]
    is_likely = cause.basis == CauseBasis.WEIGHED and (cause.confidence or 0) >= LIKELY
    has_own_reason = cause.basis == CauseBasis.STATED or is_likely
    return [cause.brief if has_own_reason else "", cause.origin]
