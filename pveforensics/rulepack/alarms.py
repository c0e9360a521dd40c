"""How trouble sounds: the words by which a line is noticed that no signature knows, and what takes the alarm out of them."""

import re

from msgspec import Struct

from pveforensics.rulepack.signatures import compile_once

TROUBLE = 2
"""Weight from which on a line sounds like trouble."""


class HarmlessPhrase(Struct, frozen=True):
    """An expression for words that mean nothing, or with `program` for whole lines of some programs, and why."""

    because: str
    match: str
    program: tuple[str, ...] = ()


class AlarmWords(Struct, frozen=True):
    """`broken` words tell of damage, `failed` ones that something did not work; programs are `weighty` or `light` by the begin of their names."""

    broken: tuple[str, ...] = ()
    failed: tuple[str, ...] = ()
    harmless: tuple[HarmlessPhrase, ...] = ()
    everyday: tuple[HarmlessPhrase, ...] = ()
    weighty: tuple[str, ...] = ()
    light: tuple[str, ...] = ()

    @property
    def all_words(self) -> tuple[str, ...]:
        """All words by which a line is noticed."""
        return (*self.broken, *self.failed)

    def weigh(self, program: str, message: str) -> int:
        """How much a line sounds like trouble: from `TROUBLE` on it does, and 0 is nothing."""
        name, text = program.lower(), message[:1_000]  # characters of a message that are judged
        if any(
            (not each.program or name in each.program) and compile_once(each.match, re.IGNORECASE).search(text)
            for each in self.everyday
        ):
            return 0
        for each in self.harmless:
            text = compile_once(each.match, re.IGNORECASE).sub(" ", text)
        text = text.lower()
        weight = (
            3 if any(word in text for word in self.broken) else 2 if any(word in text for word in self.failed) else 0
        )
        if not weight:
            return 0
        return weight + (1 if name.startswith(self.weighty) else -1 if name.startswith(self.light) else 0)
