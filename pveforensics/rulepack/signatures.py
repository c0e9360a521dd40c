"""Signatures: what a line of a known program means, and which of them the literals in a line point to."""

import functools
import re
from collections.abc import Mapping, Sequence
from typing import NamedTuple

from msgspec import Struct

from pveforensics.rulepack.required_literals import occurs_in, required_literals

LONGEST_MESSAGE = 2048
"""Characters of a message that an expression is tried on: a hostile line must not cost quadratic time."""


LONGEST_ENDING = 8
"""Characters of the end of a line by which everyday lines may be told: as many as the fast scan compares at once."""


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


class Signature(Struct, frozen=True):
    """One message of one program: `match` is searched in the text behind `program[pid]: `; named groups are the fields.

    `programs` are lower case, empty for any; `pid` if set is demanded of the line. A `general` one is tried after all that are not, one whose lines are `quoting` others before. With `storm` its lines are counted by the minute.
    `timeline` says that no rule or tracker needs it: it is there to be shown among the events;
    long logs are not searched for it. `everyday` says that the line is ordinary if it ends so (any line, if empty) and tells something
    only beside others: long logs keep such lines as they stand until it is known beside which (`sources/logs/everyday/gathered.py`). `guard` says that it must be all the same, as it takes lines from a more general signature.
    A `tagged` one means nothing without its program: lines that lost their tag are not tried on it.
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

    @property
    def pattern(self) -> re.Pattern[str]:
        """The expression, compiled when a line first needs it."""
        return compile_once(self.match)

    @property
    def is_alarming(self) -> bool:
        """True if the program itself calls it an error, or worse."""
        return self.severity in ("err", "crit", "alert", "emerg")

    def may_be_tried(self, program: str, pid: str) -> bool:
        """True if a line of this program and pid may be tried; a line without a program may always, unless `tagged`."""
        if self.tagged and not program:
            return False
        if self.programs and program and program.lower() not in self.programs:
            return False
        return not self.pid or not pid or pid == self.pid

    def search(self, message: str) -> re.Match[str] | None:
        """The match in a message, of which only the first 2048 characters are looked at."""
        return self.pattern.search(message, 0, LONGEST_MESSAGE)


class SignatureIndex:
    """Signatures with their anchors, numbered: which signatures a literal that was found can stand for."""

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
        """Numbers of the signatures of which an anchor stands in `text`, in pack order."""
        return self.numbers_by_literal({number for number, anchor in enumerate(self.texts) if occurs_in(anchor, text)})

    def numbers_by_literal(self, found: set[int]) -> list[int]:
        """Numbers of the signatures to which the anchors with these indexes belong, in pack order."""
        return sorted({number for anchor in found if anchor < len(self.users) for number in self.users[anchor]})

    def first_match(
        self, numbers: Sequence[int], program: str, pid: str, message: str
    ) -> tuple[Signature, re.Match[str]] | None:
        """The first of these signatures that matches the message."""
        for number in numbers:
            signature = self.signatures[number]
            if signature.may_be_tried(program, pid) and (match := signature.search(message)):
                is_ambiguous = signature.is_shortened and self._count_short_kinds(numbers, program, pid, message) > 1
                if not is_ambiguous:
                    return signature, match
        return None

    def _count_short_kinds(self, numbers: Sequence[int], program: str, pid: str, message: str) -> int:
        """Return the number of event kinds of which the message could be a short form."""
        shortened = (self.signatures[number] for number in numbers if self.signatures[number].is_shortened)
        return len({each.kind for each in shortened if each.may_be_tried(program, pid) and each.search(message)})


def match_line(index: SignatureIndex, program: str, pid: str, message: str) -> tuple[Signature, re.Match[str]] | None:
    """The first signature in pack order that matches this message, with its match."""
    return index.first_match(index.numbers_by_text(message), program, pid, message)
