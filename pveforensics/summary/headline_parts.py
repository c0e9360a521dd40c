"""A part of a headline together with the facts that it states, so that no decision has to read its words."""

import enum
from collections.abc import Iterable, Sequence

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.common.sentence_spans import find_sentences
from pveforensics.model import Evidence, Finding, ImpactRow, Phrase
from pveforensics.summary.citations import with_lines
from pveforensics.summary.times import Sentence

MOST_WORDS = 30


class ReasonPhrase(Phrase, frozen=True):
    """The end of a headline's first sentence, from the conjunction before its reason to its period."""


class StatedFacts(Struct, frozen=True):
    """What the top of the first screen says about the end of the logs, so that the status need not repeat it.

    These are the IDs of the failures said to persist, the guests said to be unavailable, and the nodes said to be absent.
    """

    findings: frozenset[str] = frozenset()
    guests: frozenset[str] = frozenset()
    nodes: frozenset[str] = frozenset()
    unconfirmed_nodes: frozenset[str] = frozenset()
    """The nodes of which it is said to be unknown whether they can be reached."""

    def __or__(self, other: "StatedFacts") -> "StatedFacts":
        return StatedFacts(
            self.findings | other.findings,
            self.guests | other.guests,
            self.nodes | other.nodes,
            self.unconfirmed_nodes | other.unconfirmed_nodes,
        )


class HeadlineFact(enum.Flag):
    """What a headline says about its incident, so that the rest of the story need not repeat it."""

    NOTHING = 0
    DURATION = enum.auto()
    REASON = enum.auto()
    QUOTE = enum.auto()
    CONSEQUENCE = enum.auto()
    GUESTS = enum.auto()


class HeadlinePart(Struct, frozen=True):
    """The words of a headline or of one of its sentences, and the facts that they state."""

    sentence: Sentence = ()
    stated: StatedFacts = StatedFacts()
    facts: HeadlineFact = HeadlineFact.NOTHING
    other_failures: frozenset[str] = frozenset()
    """The IDs of the findings that it reports in addition to the main failure."""
    abridged: int = 0
    """How many of its last phrases only abridge a statement that the story has in full, such as its lost data."""

    def __add__(self, other: "HeadlinePart") -> "HeadlinePart":
        return HeadlinePart(
            (*self.sentence, *other.sentence),
            self.stated | other.stated,
            self.facts | other.facts,
            self.other_failures | other.other_failures,
            other.abridged,
        )

    def followed_by(self, text: str) -> "HeadlinePart":
        """Return the statement with more words that state no further fact."""
        return replace(self, sentence=(*self.sentence, Phrase(text)))

    def explained_by(self, ending: str) -> "HeadlinePart":
        """Return the statement with the end of its sentence, which gives the reason."""
        return replace(self, sentence=(*self.sentence, ReasonPhrase(ending)))

    def shown_by(self, lines: Iterable[Evidence]) -> "HeadlinePart":
        """Return the same words with the lines that show their first sentence."""
        return replace(self, sentence=with_lines(self.sentence, lines))

    def saying(self, facts: HeadlineFact) -> "HeadlinePart":
        """Return the same words with the note that they say this."""
        return replace(self, facts=self.facts | facts)

    def telling(self, failure: Finding) -> "HeadlinePart":
        """Return the same words with the note that they tell this failure."""
        return replace(self, other_failures=self.other_failures | {failure.id})

    def as_abridgment(self) -> "HeadlinePart":
        """Return the same words as ones that the story replaces with its full statement."""
        return replace(self, abridged=len(self.sentence))


Pairing = tuple[Sequence[HeadlinePart], Sequence[HeadlinePart]]
"""The forms of a first sentence and the sentences that can follow them, each with the fullest first."""


def first_that_fits(options: Sequence[HeadlinePart], most_words: int) -> HeadlinePart:
    """Return the first option with at most this many words, or else the last one."""
    return next((option for option in options if count_headline_words(option.sentence) <= most_words), options[-1])


def fit_headline(
    forms: Sequence[HeadlinePart], choices: Iterable[Pairing], most_words: int = MOST_WORDS
) -> HeadlinePart:
    """Return the first pair of sentences that fits, or else the fullest of the `forms` of the first sentence alone."""
    pairs = (first + second for firsts, seconds in choices for first in firsts for second in seconds)
    fitting = (pair for pair in pairs if count_headline_words(pair.sentence) <= most_words)
    return next(fitting, None) or first_that_fits(forms, most_words)


def remark(sentence: str, stated: StatedFacts | None = None, *, strong: bool = True) -> HeadlinePart:
    """Return a second sentence."""
    return HeadlinePart((Phrase(f" {sentence}", strong=strong),), stated or StatedFacts())


def remark_on_guests(sentence: str, stated: StatedFacts | None = None) -> HeadlinePart:
    """Return a second sentence that only sums up the table of the guests."""
    return remark(sentence, stated).saying(HeadlineFact.GUESTS).as_abridgment()


def stated_by_failures(failures: Iterable[Finding]) -> StatedFacts:
    """Return what a sentence states if it says that these failures persist."""
    findings: set[str] = set()
    guests: set[str] = set()
    nodes: set[str] = set()
    for failure in failures:
        findings.add(failure.id)
        stops_guests = failure.impact.effect in ("down", "hung") or failure.class_ == "guest_stopped"
        if stops_guests and failure.headline.about == "guests":
            guests.update(failure.guests)
        if failure.headline.node_state or failure.class_ == "node_lost":
            nodes.update(failure.nodes)
    return StatedFacts(frozenset(findings), frozenset(guests), frozenset(nodes))


def stated_by_rows(rows: Iterable[ImpactRow]) -> StatedFacts:
    """Return what a sentence states if it gives the outcome of these guests."""
    lasting = (row for row in rows if row.ongoing and (row.effect == "down" or row.disk_access))
    return StatedFacts(guests=frozenset(row.guest for row in lasting))


def plain_text(sentence: Iterable[Phrase]) -> str:
    """Return the text of a sentence without its emphasis."""
    return "".join(phrase.text for phrase in sentence)


def title_without_reason(headline: Sentence) -> str:
    """Return the first sentence of a headline as it reads without its reason."""
    bare = plain_text(Phrase(".") if isinstance(phrase, ReasonPhrase) else phrase for phrase in headline)
    return next((sentence[0] for sentence in find_sentences(bare)), "")


def count_headline_words(sentence: Iterable[Phrase]) -> int:
    """Return the number of words that a sentence takes of the headline."""
    return len(plain_text(sentence).split())
