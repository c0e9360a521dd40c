"""Fills the sentences of the program with pseudonyms where they have placeholders; see `placeholders.py`."""

import re
from collections.abc import Iterator, Mapping
from itertools import repeat
from operator import itemgetter
from typing import Any

from msgspec import Struct
from msgspec.structs import astuple

from pveforensics import model
from pveforensics.case import schema
from pveforensics.redaction.replace import Context, Replacer, any_of
from pveforensics.timebase import Instant

SUFFIX = "0zq"
"""Makes a placeholder of a name. Being a suffix that begins with zero, it keeps the order of sorted names."""

_SUFFIX_IN_ANY_CASE = re.compile(SUFFIX, re.IGNORECASE)
_WITHOUT_SENTENCES = (schema.Evidence, model.Evidence, Instant)


class Sentences:
    """The texts that were written with placeholders, each found by the text that has the names instead."""

    def __init__(self, replacer: Replacer) -> None:
        self._replacer = replacer
        self._by_field: dict[tuple[str, str], str] = {}
        self._by_lowercase: dict[str, str] = {}
        names = "|".join(map(re.escape, sorted(replacer.ordinary_spellings(), key=len, reverse=True)))
        self._ordinary = any_of(replacer.ordinary_spellings())
        self._placeholder = re.compile(f"({names}){SUFFIX}", re.IGNORECASE)

    def learn(self, value: object) -> None:
        """Remember the texts in a result that was made from facts with placeholders."""
        for key, marked in dict.fromkeys(_texts_in(value)):
            if not self._ordinary.search(marked.lower()):
                continue  # A search cannot go wrong in it.
            plain = _SUFFIX_IN_ANY_CASE.sub("", marked)
            # If the same text was written with a name and with a word, the doubt is decided for the pseudonym.
            self._by_field[key, plain] = max(marked, self._by_field.get((key, plain), ""), key=len)
            self._by_lowercase[plain.lower()] = max(marked, self._by_lowercase.get(plain.lower(), ""), key=len)

    def fill(self, text: str, key: str, context: Context) -> str:
        """Return the text of the field `key` with pseudonyms. It is searched only if its wording is unknown."""
        marked = self._by_field.get((key, text))
        # A name at the start of a sentence may have been capitalized like a word.
        if marked is None and context is Context.SENTENCE:
            marked = self._by_lowercase.get(text.lower())
        if marked is None:
            return self._replacer.replace(text, context)
        # Splitting puts the names at the odd positions. The rest may still have names that are no ordinary words.
        pieces = enumerate(self._placeholder.split(marked))
        return "".join(
            self._replacer.replace(piece, Context.NAME if position % 2 else Context.OUTPUT)
            for position, piece in pieces
        )


def _texts_in(value: Any) -> Iterator[tuple[str, str]]:
    """Yield each text in a nested value with the name of its field. Quoted lines are left out."""
    waiting = [("", value)]
    while waiting:
        key, value = waiting.pop()
        if isinstance(value, str):
            yield key, value
        elif isinstance(value, list | tuple | frozenset):
            waiting += zip(repeat(key), value)
        elif isinstance(value, Struct) and not isinstance(value, _WITHOUT_SENTENCES):
            waiting += filter(itemgetter(1), zip(value.__struct_fields__, astuple(value), strict=True))
        elif isinstance(value, Mapping):
            waiting += value.items()
