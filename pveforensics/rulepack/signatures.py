"""Signatures, which recognize the messages of known programs, and the index that finds them by their literals."""

import functools
import re
from collections import deque
from collections.abc import Mapping, Sequence
from typing import NamedTuple

from msgspec import Struct

from pveforensics.common.grouping import group_by_key
from pveforensics.rulepack.required_literals import DIGIT, occurs_in, required_literals

LONGEST_MESSAGE = 2048
"""Only this many characters of a message are matched, so that a malicious line cannot take quadratic time."""


LONGEST_ENDING = 8
"""The suffix that marks a routine line has at most this many characters, which the fast scan compares at once."""


compile_once = functools.cache(re.compile)


class SampleLine(NamedTuple):
    """A line that the signature must match, with the fields that it must give."""

    line: str
    fields: Mapping[str, str]


class ShortForm(NamedTuple):
    """An expression for a message that lacks its tag or its end. If `tagged`, the line must name its program."""

    match: str
    anchors: tuple[str, ...]
    tagged: bool


class Signature(Struct, frozen=True, omit_defaults=True):
    """One message of one program.

    `match` is searched for in the text after `program[pid]: `, and its named groups become the fields. `programs` has
    lowercase names, or is empty for any program. If `pid` is set, the line must have it. A `tagged` signature is not
    tried on lines that lack the program name.

    Signatures whose lines are `quoting` other programs are tried first, and `general` ones last. The lines of a `storm`
    are counted per minute.

    `timeline` means that no rule or tracker needs the event, so long logs are not searched for it. With `guard`, they
    are searched anyway, because the signature takes lines away from a more general one.

    A line that ends with `everyday` (any line, if that is empty) is routine and matters only next to other events. Long
    logs keep such lines unparsed until these events are known (`sources/logs/routine/gathered.py`).
    """

    id: str
    kind: str
    says: str
    match: str
    programs: tuple[str, ...] = ()
    pid: str = ""
    quoting: bool = False
    general: bool = False
    storm: bool = False
    samples: tuple[SampleLine, ...] = ()
    not_samples: tuple[str, ...] = ()
    severity: str = ""
    timeline: bool = False
    guard: bool = False
    everyday: str | None = None
    tagged: bool = False
    anchors: tuple[str, ...] = ()
    path: str = ""
    line: int = 0
    unused_because: str = ""
    short_forms: tuple[ShortForm, ...] = ()
    is_shortened: bool = False
    """True for the copy of a signature that matches one of its short forms."""
    is_trouble: bool = False
    """True if its verdict is `trouble`, whatever the fields of the line."""
    may_be_trouble: bool = False
    """True if any of its verdicts is `trouble` or `depends`."""
    is_harmless: bool = False
    """True if its verdict is `harmless`, whatever the fields of the line."""
    rules: tuple[str, ...] = ()
    """For an error or other trouble, the finding rules that its verdict names. Their checks cannot pass next to it."""
    check: tuple[str, ...] = ()
    """The text and the command of the first check that its verdict names."""
    extends: bool = False
    """True if a user's signature states that its kind is the built-in kind of that name."""
    shadowed_by: tuple[str, ...] = ()
    """For a user's signature, the built-in signatures that are tried earlier and match one of its samples."""

    @property
    def pattern(self) -> re.Pattern[str]:
        """The expression, compiled when a line first needs it."""
        return compile_once(self.match)

    @property
    def is_alarming(self) -> bool:
        """Whether the program logs the message at the level of an error or higher."""
        return self.severity in ("err", "crit", "alert", "emerg")

    @property
    def is_error(self) -> bool:
        """Whether a report must show the message: it is alarming, or it is trouble that no rule would report."""
        is_overlooked = self.is_trouble and self.timeline and not self.unused_because
        return (self.is_alarming and not self.is_harmless) or is_overlooked

    def may_be_tried(self, program: str, pid: str) -> bool:
        """Return whether the signature applies to a program and pid. Unless `tagged`, a missing program is accepted."""
        if self.tagged and not program:
            return False
        if self.programs and program and program.lower() not in self.programs:
            return False
        return not self.pid or not pid or pid == self.pid

    def search(self, message: str) -> re.Match[str] | None:
        """Return the match in the first `LONGEST_MESSAGE` characters of a message, which a terminal may have padded."""
        is_padded = message[-1:].isspace()
        if is_padded and (found := self.pattern.search(message.rstrip(), 0, LONGEST_MESSAGE)):
            return found
        return self.pattern.search(message, 0, LONGEST_MESSAGE)


class RoutineMessage(Struct, frozen=True):
    """An everyday message that no rule needs. With `when`, it is harmless only under that condition.

    `look` has the IDs of checks in `looks.yaml`. A line that matches the expression `unless` is not this message.
    """

    signature: Signature
    when: str = ""
    look: tuple[str, ...] = ()
    unless: str = ""

    @property
    def is_harmless(self) -> bool:
        """Whether the message is harmless without any condition."""
        return not self.when

    @property
    def id(self) -> str:
        """The ID of the signature."""
        return self.signature.id

    @property
    def path(self) -> str:
        """The file that defines the message."""
        return self.signature.path

    @property
    def line(self) -> int:
        """The line at which its definition begins."""
        return self.signature.line


class SignatureIndex:
    """Numbers the signatures and their anchors, and maps each anchor to the signatures that require it."""

    def __init__(self, signatures: Sequence[Signature]) -> None:
        self.signatures = tuple(signatures)
        self.numbers = {signature.id: number for number, signature in enumerate(self.signatures)}
        users: dict[str, list[int]] = {}
        for number, signature in enumerate(self.signatures):
            for text in signature.anchors or required_literals(signature.match):
                users.setdefault(text, []).append(number)
        self.texts = tuple(users)
        self.users = tuple(tuple(numbers) for numbers in users.values())
        boots = {number for number, signature in enumerate(self.signatures) if signature.kind == "boot_started"}
        self.boot_anchors = frozenset(
            position for position, numbers in enumerate(self.users) if not boots.isdisjoint(numbers)
        )

    def numbers_by_text(self, text: str) -> list[int]:
        """Return the numbers of the signatures with an anchor that occurs in `text`, in pack order."""
        by_piece = self._anchors_by_piece
        pieces = by_piece.keys() & {(), *zip(text, text[1:], text[2:], text[3:], strict=False)}
        candidates = (number for piece in pieces for number, part in by_piece[piece] if part in text)
        return self.numbers_by_literal({number for number in candidates if occurs_in(self.texts[number], text)})

    @functools.cached_property
    def _anchors_by_piece(self) -> Mapping[tuple[str, ...], list[tuple[int, str]]]:
        """Each anchor's number and longest part without a placeholder, by its last four characters if it has as many."""
        parts = enumerate(max(anchor.split(DIGIT), key=len) for anchor in self.texts)
        return group_by_key((tuple(part[-4:]) if len(part) >= 4 else (), (number, part)) for number, part in parts)

    def numbers_by_literal(self, found: set[int]) -> list[int]:
        """Return the numbers of the signatures that have the anchors with these indexes, in pack order."""
        numbers: set[int] = set()
        for anchor in found:
            if anchor < len(self.users):
                numbers.update(self.users[anchor])
        return sorted(numbers)

    def first_match(
        self, numbers: Sequence[int], program: str, pid: str, message: str
    ) -> tuple[Signature, re.Match[str]] | None:
        """Return the first signature (message pattern) that matches a log message, with its match, or None.

        `numbers` are the indexes of the signatures to try. A shortened signature matches a message that lacks its tag
        or its end. It is skipped if shortened signatures of several event kinds match, because the kind is then
        unknown.
        """
        for number in numbers:
            signature = self.signatures[number]
            if signature.may_be_tried(program, pid) and (match := signature.search(message)):
                is_ambiguous = signature.is_shortened and self._count_short_kinds(numbers, program, pid, message) > 1
                if not is_ambiguous:
                    return (signature, match) if program else self._widest(numbers, signature, match)
        return None

    def _widest(
        self, numbers: Sequence[int], first: Signature, match: re.Match[str]
    ) -> tuple[Signature, re.Match[str]]:
        """Return the match of another program that also explains the words before this one, or else this one.

        Without a tag, only the words tell the messages of two programs apart, and one can be the end of the other.
        """
        if not (match.start() and first.programs) or first.quoting:
            return first, match
        for other in (self.signatures[number] for number in numbers):
            is_rival = other.programs and set(other.programs).isdisjoint(first.programs) and not other.general
            wider = other.search(match.string) if is_rival and other.may_be_tried("", "") else None
            if wider and wider.start() < match.start() and wider.end() >= match.end():
                return other, wider
        return first, match

    def _count_short_kinds(self, numbers: Sequence[int], program: str, pid: str, message: str) -> int:
        """Return the number of event kinds of which the message could be a short form."""
        shortened = (self.signatures[number] for number in numbers if self.signatures[number].is_shortened)
        return len({each.kind for each in shortened if each.may_be_tried(program, pid) and each.search(message)})


# Signatures cannot be hashed, so this is not a dictionary.
_recent_indexes: deque[tuple[tuple[Signature, ...], SignatureIndex]] = deque(maxlen=8)


def shared_index(signatures: tuple[Signature, ...]) -> SignatureIndex:
    """Return one index for equal signatures, because building it takes as long as reading a small bundle."""
    recent = tuple(_recent_indexes)  # Another thread may add one.
    for known, index in recent:
        if known is signatures:  # Comparing the signatures takes a quarter of a small analysis.
            return index
    index = next((index for known, index in recent if known == signatures), None) or SignatureIndex(signatures)
    _recent_indexes.append((signatures, index))
    return index


def forget_indexes() -> None:
    """Let go of the shared indexes, which keep the signatures of their packs alive."""
    _recent_indexes.clear()


def unmatched_text(match: re.Match[str]) -> str:
    """Return the parts of a message before and after a match."""
    return f"{match.string[: match.start()]} {match.string[match.end() :]}"


def match_line(index: SignatureIndex, program: str, pid: str, message: str) -> tuple[Signature, re.Match[str]] | None:
    """Return the first signature in pack order that matches a message, with its match."""
    return index.first_match(index.numbers_by_text(message), program, pid, message)
