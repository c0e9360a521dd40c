"""The words that mark an unrecognized line as an error, and the phrases in which these words are harmless."""

import re

from msgspec import Struct

from pveforensics.rulepack.signatures import compile_once

_JUDGED_CHARACTERS = 1_000
_USER_ACTION = "<"  # Such a line names a user, as in `<root@pam>`, and can quote any text that the user entered.
TROUBLE = 2
"""A line with at least this weight counts as an error."""


class HarmlessPhrase(Struct, frozen=True):
    """A regular expression for harmless words, or with `program` for whole lines of some programs, and the reason."""

    because: str
    match: str
    program: tuple[str, ...] = ()


class AlarmWords(Struct, frozen=True):
    """The content of `alarms.yaml`.

    `broken` words indicate damage, and `failed` words indicate that an operation did not work. Lines of programs whose
    names begin with an entry of `weighty` or `light` weigh more or less. `negations` count like `failed` words, but
    only in the lines of the `terse` programs.
    """

    broken: tuple[str, ...] = ()
    failed: tuple[str, ...] = ()
    negations: tuple[str, ...] = ()
    terse: tuple[str, ...] = ()
    harmless: tuple[HarmlessPhrase, ...] = ()
    routine: tuple[HarmlessPhrase, ...] = ()
    weighty: tuple[str, ...] = ()
    light: tuple[str, ...] = ()

    @property
    def all_words(self) -> tuple[str, ...]:
        """All words that mark a line as a possible error."""
        return (*self.broken, *self.failed, *self.negations)

    def weigh(self, program: str, message: str) -> int:
        """Return how alarming a log message of a program is. A weight of `TROUBLE` or more counts as an error.

        A routine message, or one without alarming words, weighs 0. Otherwise, its words set the weight. That is raised
        by one if the program is in the list `weighty`, or else lowered by one if it is in the list `light`.
        """
        name, text = program.lower(), message[:_JUDGED_CHARACTERS]
        if self._is_routine(name, text):
            return 0
        weight = self.weigh_words(text, negations=name in self.terse and not text.startswith(_USER_ACTION))
        if weight and name.startswith(self.weighty):
            return weight + 1
        if weight and name.startswith(self.light):
            return weight - 1
        return weight

    def _is_routine(self, program: str, text: str) -> bool:
        phrases = (each for each in self.routine if not each.program or program in each.program)
        return any(compile_once(each.match, re.IGNORECASE).search(text) for each in phrases)

    def weigh_words(self, text: str, *, negations: bool = False) -> int:
        """Return the weight of the most alarming word outside of the harmless phrases."""
        for each in self.harmless:
            text = compile_once(each.match, re.IGNORECASE).sub(" ", text)
        text = text.lower()
        if any(word in text for word in self.broken):
            return TROUBLE + 1
        failed = (*self.failed, *self.negations) if negations else self.failed
        return TROUBLE if any(word in text for word in failed) else 0
