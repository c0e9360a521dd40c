"""Carries the lines that show a statement along with its words, until the text is divided into sentences."""

from collections.abc import Iterable, Sequence
from itertools import accumulate, chain, pairwise, repeat

from pveforensics.common.sentence_spans import find_sentences
from pveforensics.model import Evidence, Phrase
from pveforensics.model.evidence import Citation

MOST_LINES = 3


class CitedPhrase(Phrase, frozen=True):
    """Words together with the lines that show them, the best first."""

    evidence: tuple[Evidence, ...] = ()


def first_lines(lines: Iterable[Evidence]) -> tuple[Evidence, ...]:
    """Return as many distinct lines as a statement cites."""
    return tuple(dict.fromkeys(lines))[:MOST_LINES]


def cited(text: str, lines: Iterable[Evidence], *, strong: bool = False) -> Phrase:
    """Return words that these lines show."""
    return CitedPhrase(text, strong=strong, evidence=first_lines(lines))


def with_lines(sentence: Sequence[Phrase], lines: Iterable[Evidence]) -> tuple[Phrase, ...]:
    """Return a sentence whose first words cite these lines."""
    first, *rest = sentence
    return (cited(first.text, lines, strong=first.strong), *rest)


def without_lines(phrases: Iterable[Phrase]) -> tuple[Phrase, ...]:
    """Return the phrases as a report stores them."""
    return tuple(Phrase(phrase.text, phrase.strong, phrase.quiet) for phrase in phrases)


def cited_phrases(text: str, citations: Sequence[Citation]) -> tuple[Phrase, ...]:
    """Return a stored text as one phrase for each sentence, with the lines of that sentence."""
    starts = [sentence.start() for sentence in find_sentences(text)]
    parts = (text[start:end] for start, end in pairwise((*starts, len(text))))
    return tuple(
        cited(part, each.evidence) for part, each in zip(parts, chain(citations, repeat(Citation())), strict=False)
    )


def cite_sentences(phrases: Sequence[Phrase]) -> tuple[Citation, ...]:
    """Return the lines of each sentence that the phrases form. A phrase counts for the sentence in which it begins."""
    offsets = accumulate((len(phrase.text) for phrase in phrases), initial=0)
    beginnings = [
        (offset + len(phrase.text) - len(phrase.text.lstrip(". ")), phrase.evidence)
        for offset, phrase in zip(offsets, phrases, strict=False)
        if isinstance(phrase, CitedPhrase)
    ]
    citations = []
    for sentence in find_sentences("".join(phrase.text for phrase in phrases)):
        own = (lines for offset, lines in beginnings if sentence.start() <= offset < sentence.end())
        citations.append(Citation(first_lines(line for lines in own for line in lines)))
    return tuple(citations)
