"""Salvages the records of a JSON document that is incomplete."""

import json
from typing import Any

from pveforensics.common.lazy_pattern import LazyPattern

_OBJECT = LazyPattern(r'\{\s*"|\[\s*[\d"]')
_DEEPEST = 5
"""At most this many objects and lists are expected to enclose the records."""
_MOST_READ = 4
"""The search for complete objects may read a text at most this many times."""
_MOST_DIGITS = 100


def _parse_integer(digits: str) -> int | str:
    """Keep an absurdly long number as text, because Python refuses to convert it."""
    return int(digits) if len(digits) <= _MOST_DIGITS else digits


_decode = json.JSONDecoder(strict=False, parse_int=_parse_integer).raw_decode


def find_objects(text: str) -> tuple[list[Any], int]:
    """Return the outermost complete objects of a damaged document, and the number of incomplete ones.

    The enclosing objects do not count as incomplete, since they break whenever the beginning or the end is missing.
    """
    found: list[Any] = []
    offset, incomplete, budget = 0, 0, _MOST_READ * len(text)
    while budget > 0 and (begin := _OBJECT.search(text, offset)):
        try:
            value, offset = _decode(text, begin.start())
            found.append(value)
        except json.JSONDecodeError as error:
            budget -= error.pos - begin.start()
            offset = begin.start() + 1
            incomplete += 1
        except RecursionError:
            break
    return found, max(incomplete - _DEEPEST, 0)
