"""Splits a single error line into its source, its subject and its reason."""

import re
from typing import NamedTuple

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.rulepack.error_structure import ErrorStructure, ErrorSubject
from pveforensics.rulepack.reasons import unwrap_reason

UNRECOGNIZED_RULES = "unrecognized-"
"""The IDs of the rules that report errors by their structure begin with this."""

_SUBSYSTEM = re.compile(r"^\[[A-Za-z]+ *\] +")
_CUT_MARK = LazyPattern(r"\s*[\[(]?(?:\.{3}|…)[\])]?$")


class ErrorParts(NamedTuple):
    """What the structure of an error shows. A part that it does not show is empty.

    `program` and the Perl `module` are the source. `reason` is the innermost message, as it was logged. `class_` is the
    class of findings that the error belongs to, and `because` says what shows that.
    """

    program: str
    module: str
    subject: ErrorSubject
    reason: str
    class_: str
    because: str

    @property
    def source(self) -> str:
        """The program and the Perl module in which the error arose."""
        return f"{self.program} ({self.module})" if self.program and self.module else self.program or self.module


def split_error(program: str, message: str, structure: ErrorStructure) -> ErrorParts:
    """Return the source, the subject and the reason of an error message. No signature needs to know it."""
    origin = structure.locate(program, message)
    reason = unwrap_reason(_CUT_MARK.sub("", _SUBSYSTEM.sub("", message.strip())))
    return ErrorParts(program, origin.module, origin.subject, reason, origin.class_, origin.because)
