"""Fills the placeholders of a rule's sentences with names, field values, times and durations."""

import functools
import re
from collections.abc import Iterable, Iterator, Mapping
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.common.raw_lines import shown_part
from pveforensics.findings.index import FactMatch
from pveforensics.model import Evidence
from pveforensics.model.wording import name_guests, sort_names
from pveforensics.rulepack.clauses import PLACEHOLDER
from pveforensics.timebase import Instant, TimeBasis, duration_words

LONGEST_QUOTE = 160  # A quotation is cut after this many characters. The finding still cites the complete line.
UNKNOWN_TIME = "an unknown time"
UNKNOWN_NODE = "unknown"  # `pveforensics.sources.identity` gives this name to the node of a log that identifies none.
THIS_NODE = "this node"  # A sentence uses these words for a node whose name is unknown.
OPTIONAL = LazyPattern(r"\[\[(.*?)\]\]", re.DOTALL)
# These patterns begin with rare characters and check what precedes them in a lookbehind, which is ten times as fast.
_GAP = LazyPattern(r"  (?<=\S  ) *(?=\S)")  # An omitted part leaves this gap between its neighbors.
_ONE = LazyPattern(r"1 (?<=[( ]1 )(time|report|line|message|refusal|round|move|disk|program|host)s\b")
_ONE_MOMENT = LazyPattern(r"from ((?:\d{4}-\d\d-\d\d )?[\d:]+ UTC) (?:to|until) \1")
SEVERAL_GUESTS = "several guests"
"""The key that is among the values if `{guests}` is plural. No placeholder can have this name."""
_PLURAL_VERBS = {"is": "are", "was": "were", "has": "have", "does": "do", "passes": "pass"} | {
    f"{verb}s": verb for verb in ("need", "use", "run", "start", "stay", "remain")
}
_SINGULAR_VERB = LazyPattern(rf"^ ({'|'.join(_PLURAL_VERBS)})\b")
_PREPOSITION = LazyPattern(r"\b(?:of|by|for|from|to|in|on|with) $")


def _duration_in_words(match: FactMatch | None) -> tuple[str, bool]:
    """Return how long a step lasted, and whether that is known. A duration of zero is not worth stating."""
    if match is None or match.start is None or match.end is None:
        return UNKNOWN_TIME, False
    return duration_words(abs(match.end.seconds_since(match.start))), match.end > match.start


def _with_plural_verb(before: str, behind: str) -> str:
    """Return the text `behind` a list of several guests, with its leading verb in the plural ("were" for "was").

    The verb stays if the text `before` ends in a preposition: in "a disk of X and Y was", the guests are not the
    subject.
    """
    if _PREPOSITION.search(before):
        return behind
    return _SINGULAR_VERB.sub(lambda verb: f" {_PLURAL_VERBS[verb[1]]}", behind)


def clock_time(moment: Instant | None, *, dated: bool) -> str:
    """Return a time such as `02:14:31 UTC`. With `dated`, the date comes first."""
    if moment is None:
        return UNKNOWN_TIME
    text = moment.utc_words()[0 if dated else len("2026-03-14 ") :]
    return f"about {text}" if moment.is_approximate else text


def when_words(moment: Instant | None, *, dated: bool) -> str:
    """Return a time with the preposition that its meaning allows, such as `at or after 02:14:31 UTC`."""
    preposition = moment.meaning.preposition if moment else "at"
    return f"{preposition} {clock_time(moment, dated=dated)}"


def quote_line(line: Evidence) -> str:
    """Return the part of a line that its signature matched, or all of it if it has no match."""
    start, end = line.match or (0, len(line.text))
    if line.text.startswith(": ", start):  # The word before the colon is what the message is about.
        start = line.text.rfind(" ", 0, start) + 1
    quoted = " ".join(shown_part(line.text[start:end], line.text).split())
    return quoted if len(quoted) <= LONGEST_QUOTE else f"{quoted[:LONGEST_QUOTE]}…"


class _Slot(NamedTuple):
    """A placeholder such as `{loss.start}`, and the literal text up to the next one."""

    name: str
    part: str
    following: str


class _Section(NamedTuple):
    """A part of a template. It is optional if it was written in `[[ ]]`."""

    opening: str
    slots: tuple[_Slot, ...]
    is_optional: bool


@functools.cache
def _split_template(template: str) -> tuple[_Section, ...]:
    """Return the required and optional sections of a template in their order."""
    sections = []
    for index, text in enumerate(OPTIONAL.split(template)):
        opening, *pieces = (piece or "" for piece in PLACEHOLDER.split(text))
        slots = tuple(_Slot(*pieces[at : at + 3]) for at in range(0, len(pieces), 3))
        sections.append(_Section(opening, slots, is_optional=index % 2 == 1))
    return tuple(sections)


def _with_singular_units(text: str, section: _Section) -> str:
    """Replace `1 times` by `once` and `1 lines` by `1 line`, if a placeholder can have supplied the number."""
    if "1 " not in text or not any(slot.following.startswith(" ") for slot in section.slots):
        return text
    return _ONE.sub(lambda one: "once" if one[1] == "time" else f"1 {one[1]}", text)


def _tidy(text: str) -> str:
    """Return a filled template without the gaps and repetitions that its values can cause."""
    text = text.replace("about about ", "about ")  # An approximate time brings its own qualifier.
    if "  " in text:
        text = _GAP.sub(" ", text)
    text = text.strip()
    return _ONE_MOMENT.sub(r"at \1", text) if " UTC " in text else text


def _as_sentence(text: str) -> str:
    """Return a text with its guests named as in the GUI, and with a capital letter if it begins with `this node`."""
    text = name_guests(text)
    return f"T{text[1:]}" if text.startswith(THIS_NODE) else text


@functools.cache
def _fixed_sentence(template: str) -> str:
    """Return the sentence for a template without placeholders, which is the same for every finding."""
    return _as_sentence(_tidy("".join(section.opening for section in _split_template(template))))


class SentenceWords:
    """The values of placeholders: the matches by step name, and the words for the finding as a whole."""

    def __init__(
        self,
        matches: Mapping[str, FactMatch],
        values: Mapping[str, str],
        *,
        dated: bool,
        phrases: Mapping[str, Mapping[str, str]] | None = None,
        without_zone: frozenset[str] = frozenset(),
    ) -> None:
        """`values` has plain replacements such as `node`, and `phrases` has the wording for the values of fields."""
        self._matches = matches
        self._values = values
        self._dated = dated
        self._phrases = phrases or {}
        self._without_zone = without_zone

    def as_logged(self) -> "SentenceWords":
        """Return the words with nothing withheld from the fields, which is only for comparisons."""
        whole = {
            name: replace(match, fields=match.whole_fields) for name, match in self._matches.items() if match.logged
        }
        if not whole:
            return self
        return SentenceWords({**self._matches, **whole}, self._values, dated=self._dated, phrases=self._phrases)

    def fill(self, template: str) -> str:
        """Return the sentence for a template. A part in `[[ ]]` is omitted if one of its placeholders is unknown."""
        return _as_sentence(self._rendered(template)[0]) if "{" in template else _fixed_sentence(template)

    def value(self, template: str) -> str | None:
        """Return a value for a comparison, or None if one of its placeholders is unknown."""
        text, known = self._rendered(template) if template else ("", True)
        return text if known else None

    def facts_in(self, template: str) -> Iterator[str]:
        """Yield the values that a sentence states, which stay the same when it is reworded."""
        for section in _split_template(template):
            _, is_known = self._fill_section(section)
            for slot in section.slots if is_known or not section.is_optional else ():
                yield from self._facts_of(slot.name, slot.part)

    def _facts_of(self, name: str, part: str) -> Iterator[str]:
        """Yield the value of a placeholder. That of a phrase is the case that it covers, and the values in it."""
        placeholder = f"{name}.{part}"
        phrases = self._phrases.get(placeholder, {})
        if not part:
            yield f"{name}={self._values.get(name, '')}"
            return
        if not phrases or name not in self._matches or not part.startswith("fields."):
            yield f"{placeholder}={self._value(name, part)[0]}"
            return
        value = self._field_value(name, part)
        case = "*" if value and value not in phrases and "*" in phrases else value
        yield f"{placeholder}={case}"
        yield from SentenceWords(self._matches, self._values, dated=self._dated).facts_in(phrases.get(case, ""))

    def moment(self, name: str, part: str) -> Instant | None:
        """Return the time that a placeholder refers to, or None if it is not a time or is unknown."""
        match = self._matches.get(name)
        if match is None or part not in ("start", "at", "end"):
            return None
        return match.end if part == "end" else match.start

    def is_zone_guessed(self, name: str, moment: Instant) -> bool:
        """Return whether a moment of a step is a local timestamp that was read as UTC for want of a time zone."""
        is_local = moment.basis in (TimeBasis.ZONE_INFERRED, TimeBasis.YEAR_INFERRED)
        return is_local and self._matches[name].node in self._without_zone

    def _rendered(self, template: str) -> tuple[str, bool]:
        """Return the sentence, and whether all of its placeholders were known. Values are never read as templates."""
        sentence, is_complete = "", True
        for section in _split_template(template):
            text, is_known = self._fill_section(section)
            is_complete = is_complete and is_known
            if is_known or not section.is_optional:
                sentence += _with_singular_units(text, section)
        return _tidy(sentence), is_complete

    def _fill_section(self, section: _Section) -> tuple[str, bool]:
        """Return the text of one section, and whether all of its placeholders were known."""
        text, is_complete = section.opening, True
        for name, part, following in section.slots:
            value, is_known = self._value(name, part)
            is_plural = name == "guests" and SEVERAL_GUESTS in self._values
            text += value + (_with_plural_verb(text, following) if is_plural else following)
            is_complete = is_complete and is_known
        return text, is_complete

    def _value(self, name: str, part: str) -> tuple[str, bool]:
        """Return the text of a placeholder, and whether it is known.

        For `{loss.start}`, `name` is the rule step `loss` and `part` is `start`. A placeholder without a part, such as
        `{node}`, describes the finding as a whole.
        """
        match = self._matches.get(name)
        if not part:
            word = self._values.get(name, "") or self._fill_phrase(self._phrases.get(name, {}).get("", ""))
            return word or (THIS_NODE if name in ("node", "nodes") else "unknown"), bool(word)
        if part in ("start", "at", "end", "when"):
            return self._time_in_words(name, part)
        if part == "duration":
            return _duration_in_words(match)
        if match is None:
            return "unknown", False
        if part.startswith("fields."):
            return self._field_in_words(f"{name}.{part}", self._field_value(name, part))
        if part == "quote":
            return (quote_line(match.evidence[0]), True) if match.evidence else ("unknown", False)
        if part == "node" and match.node == UNKNOWN_NODE:
            return THIS_NODE, False
        text_by_part = {"node": match.node, "count": str(match.count), "state": match.fields.get("state", "")}
        return text_by_part[part] or "unknown", True

    def _field_value(self, name: str, part: str) -> str:
        """Return a field of a step. A withheld value can still select a phrase."""
        match, field = self._matches[name], part.removeprefix("fields.")
        has_phrase = field in match.logged and self._phrases.get(f"{name}.{part}", {}).get(match.logged[field])
        return match.logged[field] if has_phrase else match.fields.get(field, "")

    def _time_in_words(self, name: str, part: str) -> tuple[str, bool]:
        """Return a time of a step, and whether it is known. `when` is the start with its preposition."""
        if part == "when":
            start = self.moment(name, "start")
            return when_words(start, dated=self._dated), start is not None
        moment = self.moment(name, part)
        return clock_time(moment, dated=self._dated), moment is not None

    def _field_in_words(self, placeholder: str, value: str) -> tuple[str, bool]:
        """Return the phrase for a field's value, and whether it is known. `*` is the phrase for any other value."""
        phrases = self._phrases.get(placeholder, {})
        if phrase := phrases.get(value, phrases.get("*") if value else None):
            return self._fill_phrase(phrase), True
        return value or "unknown", bool(value)

    def _fill_phrase(self, phrase: str) -> str:
        """Fill in a phrase with the raw values of fields, because phrases that refer to each other would never end."""
        return SentenceWords(self._matches, self._values, dated=self._dated).fill(phrase) if "{" in phrase else phrase


def call_nodes(nodes: Iterable[str]) -> list[str]:
    """Return the sorted names with which a text or a step calls these nodes, of which one may have no name."""
    return [THIS_NODE if node == UNKNOWN_NODE else node for node in sort_names(nodes)]
