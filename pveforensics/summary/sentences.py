"""A sentence of a headline or status in its parts, together with the lines that show it."""

from collections.abc import Iterable, Sequence
from typing import NamedTuple

from pveforensics.common.sentence_spans import find_sentences
from pveforensics.model import Evidence
from pveforensics.model.evidence import Citation
from pveforensics.summary.citations import MOST_CITED, first_lines
from pveforensics.summary.clauses import as_sentence


class Sentence(NamedTuple):
    """A subject with its effect, the time with its duration, and the cause. The last two begin with their separator."""

    clause: str
    lines: Sequence[Evidence] = ()
    when: str = ""
    cause: str = ""
    further_lines: Sequence[Evidence] = ()
    """Of `lines`, only the first few are cited. These follow them, and show each subject, the cause or the end."""
    is_on_guests: bool = False
    """Whether it sums up the downtime of guests, so that an edit of the Impact table outdates it."""

    @property
    def text(self) -> str:
        """The whole sentence. Its times are in UTC, and each output converts them."""
        # A period within a quotation would not end the sentence.
        sentence = as_sentence(f"{self.clause}{self.when}{self.cause}").removesuffix(".")
        return f"{sentence[:-2]}”." if sentence.endswith(".”") else f"{sentence}."

    @property
    def without_cause(self) -> str:
        """The sentence for a page on which the administrator states the cause."""
        return self._replace(cause="").text


def join_sentences(sentences: Iterable[Sentence]) -> str:
    """Return the sentences as one text."""
    return " ".join(sentence.text for sentence in sentences)


def cite_sentences(sentences: Iterable[Sentence]) -> tuple[Citation, ...]:
    """Return the lines for each sentence of that text. The clause of a rule can consist of several."""
    citations = []
    for sentence in sentences:
        _, *further = find_sentences(sentence.text)
        lines = first_lines((*first_lines(sentence.lines), *sentence.further_lines), MOST_CITED)
        citations += [Citation(lines), *(Citation() for _ in further)]
    return tuple(citations)
