"""The exceptions that pveforensics raises for expected errors.

PveForensicsError
 +- UsageError         The command line or the configuration is invalid (exit code 2).
 +- RulePackError      A rule file is invalid (exit code 2). The message begins with file:line.
 +- InputError         The bundle cannot be opened or contains no recognized file (exit code 3).

A damaged file, an undecodable line or a failing tracker does not raise an exception.
It is recorded in the report, because an incomplete report is more useful than none.
"""

import errno
import traceback
from collections.abc import Mapping, Sequence

NO_MEMORY = "limit: there was not enough memory to read the file"
"""The reason for a file that is not at fault, and that another run may be able to read."""


def is_out_of_memory(error: BaseException) -> bool:
    """Return whether an error was caused by a lack of memory."""
    # At the memory limit, loading a native library fails with this message instead of a MemoryError.
    if isinstance(error, ImportError):
        return "failed to map segment" in str(error)
    return isinstance(error, MemoryError) or (isinstance(error, OSError) and error.errno == errno.ENOMEM)


def place_of_error(error: BaseException) -> str:
    """Return the module and line of the innermost frame that belongs to this program."""
    frames = ((frame.f_globals.get("__name__", ""), line) for frame, line in traceback.walk_tb(error.__traceback__))
    return next(
        (f"{module}:{line}" for module, line in reversed(list(frames)) if module.startswith("pveforensics")), "?"
    )


class PveForensicsError(Exception):
    """The base class of errors shown to the user. The one-line message states the problem and how to fix it."""


class UsageError(PveForensicsError):
    """An option, a time or a path is invalid, or the bundles belong to different clusters."""


class SubjectError(UsageError):
    """`--outage` does not name exactly one subject. `guests` has the names by ID, so that a form can offer them."""

    def __init__(self, message: str, guests: Mapping[str, str] | None = None, nodes: Sequence[str] = ()) -> None:
        super().__init__(message)
        self.guests = guests or {}
        self.nodes = nodes


class LeakError(UsageError):
    """A redacted output still contains an original or a secret, so that nothing may be written."""


class NewerFormatError(UsageError):
    """A stored file has a later version of its format than this program can read."""


class MissingLibraryError(UsageError, ImportError):
    """A table was requested, but pandas or pyarrow is not installed."""


class RulePackError(PveForensicsError):
    """A rule file violates the rule format. The message names the file and the line."""


class InputError(PveForensicsError):
    """No input could be opened, or none of its files was recognized."""


class PveForensicsWarning(UserWarning):
    """A problem did not stop the run, such as a killed worker process or a table that lacks rows."""


class AcceptWarning(PveForensicsWarning):
    """An entry of an accept file has no effect."""

    def __init__(self, *args: object, key: str = "") -> None:
        """`key` identifies the problem across runs, in which line numbers and counts in the message may change."""
        super().__init__(*args)
        self.key = key or str(self)
