"""Tests the fields of a match against the `where` conditions of a clause. The answer is yes, no or maybe."""

import enum
import re
from collections.abc import Callable, Mapping

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.findings.sentences import SentenceWords
from pveforensics.model import NO_FIELDS
from pveforensics.rulepack.clauses import FieldTest, Where
from pveforensics.rulepack.package_versions import compare, is_version

UNKNOWN = "unknown"  # A field has this value if the logs do not show it.
_BITS = LazyPattern(r"\s*(?:(?P<hex>0x[0-9a-fA-F]{1,16}|[0-9a-f]{16})|(?P<dec>\d{1,18}))\s*", re.ASCII)
_NUMBER = LazyPattern(r"\s*(?P<number>[-+]?\d{1,18}(?:\.\d{1,9})?)\s*(?:ms|s|%)?\s*")


class Passes(enum.Enum):
    """The result of testing fields. It is `MAYBE` if a tested value is unknown."""

    NO = 0
    MAYBE = 1
    YES = 2


def fill_tests(where: Where, sentence_words: Callable[[], SentenceWords]) -> Where:
    """Return the tests with their placeholders filled in. An unknown value is dropped, so that nothing equals it."""
    if not where or not any("{" in "".join(test.values) for _, test in where):
        return where
    value_of = sentence_words().as_logged().value
    return tuple((name, _fill_test(test, value_of)) for name, test in where)


def _fill_test(test: FieldTest, value_of: Callable[[str], str | None]) -> FieldTest:
    filled = (value_of(value) if "{" in value else value for value in test.values)
    return FieldTest(test.op, tuple(value for value in filled if value is not None))


def check_fields(
    where: Where, fields: Mapping[str, str], logged: Mapping[str, str] = NO_FIELDS, *, doubtful: bool = False
) -> Passes:
    """Return whether the fields pass all tests. `logged` has the whole values of those that are withheld in part.

    With `doubtful`, the value `unknown` gives `MAYBE`, unless the test names that value.
    """
    answer = Passes.YES
    for name, test in where:
        value = fields.get(name, "")
        if test.op == "in" and value in test.values:  # This shortcut handles by far the most common case.
            continue
        if doubtful and value == UNKNOWN and test.op in ("in", "not") and UNKNOWN not in test.values:
            answer = Passes.MAYBE
        elif not (_passes_withheld(test, value, logged[name]) if name in logged else _passes(test, value)):
            return Passes.NO
    return answer


def _passes_withheld(test: FieldTest, shown: str, logged: str) -> bool:
    """Return whether a withheld value passes one test. A rule may quote either the log or a report."""
    results = (_passes(test, shown), _passes(test, logged))
    return all(results) if test.op in ("not", "lacks") else any(results)


def _passes(test: FieldTest, value: str) -> bool:
    """Return whether a value passes one test. `FieldTest` describes the operators."""
    match test.op:
        case "in":
            return value in test.values
        case "not":
            return value not in test.values
        case "has":
            return any(word in test.values for word in re.split(r"[\s,]+", value))
        case "contains":
            return any(part.lower() in value.lower() for part in test.values)
        case "lacks":
            return not any(part.lower() in value.lower() for part in test.values)
        case "bit":
            return _has_any_bit(value, test.values)
        case "versions":
            since, before = test.values
            return is_version(value) and compare(since, value) <= 0 < compare(before, value)
        case _:
            return _is_beyond_limit(test, value)


def _has_any_bit(value: str, bits: tuple[str, ...]) -> bool:
    """Return whether a decimal or hexadecimal number has one of these bits set."""
    found = _BITS.fullmatch(value)
    if found is None:
        return False
    number = int(found["hex"], 16) if found["hex"] else int(found["dec"])
    return any(number >> int(bit) & 1 for bit in bits if bit.isdecimal())


def _is_beyond_limit(test: FieldTest, value: str) -> bool:
    """Return whether a value passes a `below` or `above` test. It fails unless both sides are numbers."""
    measured = _NUMBER.fullmatch(value)
    limit = _NUMBER.fullmatch(test.values[0]) if test.values else None
    if measured is None or limit is None:
        return False
    if test.op == "below":
        return float(measured["number"]) < float(limit["number"])
    return float(measured["number"]) > float(limit["number"])
