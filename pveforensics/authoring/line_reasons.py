"""Finds the reason that a log line states for a failure, with the checks that fit this reason."""

from collections.abc import Collection, Sequence
from typing import NamedTuple

import msgspec
from msgspec import Struct

from pveforensics.authoring.single_lines import RecognizedLine
from pveforensics.findings.index import FactMatch
from pveforensics.findings.sentences import OPTIONAL, SentenceWords
from pveforensics.resources import rules_folder
from pveforensics.rulepack.clauses import ErrorMeaning
from pveforensics.rulepack.errors import KnownError, look_up_error
from pveforensics.rulepack.yamlfile import load_yaml


class ErrorCheck(Struct, frozen=True, forbid_unknown_fields=True):
    """An entry of `error-checks.yaml`, which describes its keys."""

    errors: tuple[str, ...]
    diagnose: tuple[str, ...] = ()
    because: str = ""
    except_with: tuple[str, ...] = ()

    def covers(self, meaning: ErrorMeaning) -> bool:
        """Return whether the entry names an error or its kind."""
        return meaning.id in self.errors or meaning.means in self.errors


class StatedReason(NamedTuple):
    """A past-tense clause that says why an operation failed, and the IDs of the checks for it."""

    because: str
    look: tuple[str, ...]


def load_error_checks() -> tuple[ErrorCheck, ...]:
    """Return the entries of the shipped `error-checks.yaml` in their order."""
    return msgspec.convert(load_yaml(rules_folder() / "error-checks.yaml"), tuple[ErrorCheck, ...])


def find_stated_reason(
    line: RecognizedLine, checks: Sequence[ErrorCheck], own_looks: Collection[str]
) -> StatedReason | None:
    """Return the reason in a line whose verdict has the checks `own_looks`, or None if it states no known one."""
    known = _look_up_variable_text(line)
    if known is None:
        return None
    check = next((check for check in checks if check.covers(known.meaning)), ErrorCheck(()))
    if known.meaning.general and any(look in own_looks for look in check.except_with):
        return None
    because = _word_reason(known) or check.because
    return StatedReason(because, check.diagnose) if because else None


def _look_up_variable_text(line: RecognizedLine) -> KnownError | None:
    """Return the known error of a line, unless it is only in the fixed words, which the signature already explains."""
    has_variable_error = any(map(look_up_error, (*line.fields.values(), line.unmatched)))
    # The whole message is looked up, because its fixed words can make the error more specific.
    return look_up_error(line.message) if has_variable_error else None


def _word_reason(known: KnownError) -> str:
    """Return the clause of an error, or an empty string if it has none or needs a name that the line lacks."""
    fields = {"reporter": "the node", **known.fields}
    wording = SentenceWords({"error": FactMatch("", None, None, fields)}, {}, dated=False)
    template = known.meaning.because
    has_all_names = wording.value(OPTIONAL.sub("", template)) is not None
    return wording.fill(template) if has_all_names else ""
