"""Selects the sentences of "What happened" that add something to the headline and the table of a brief."""

from collections.abc import Iterable, Sequence

from pveforensics.case import schema
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.model import LIKELY, CauseBasis, NarrativeRole, NarrativeTopic
from pveforensics.report.brief.privacy import split_sentences

_MOST_SENTENCES = 8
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
