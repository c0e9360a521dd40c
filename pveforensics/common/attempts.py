"""Runs a tracker or another part of the analysis so that its failure does not affect the rest."""

import os
from collections.abc import Callable, Iterator
from typing import Any, TypeVar, cast

Answer = TypeVar("Answer")

STRICT = "PVEFORENSICS_STRICT"
"""If this environment variable is set, as in tests, a failing tracker raises its exception."""

_END_OF_NOTE = ". Please report this bug"


def attempt(
    notes: list[str], nothing: Answer, make: Callable[..., Answer], *given: Any, loss: str = "findings may be missing"
) -> Answer:
    """Return `make(*given)`. If that fails, add a note that names the function and the `loss`, and return `nothing`."""
    try:
        found: Any = make(*given)
        # A generator raises its exceptions only when it is consumed.
        return cast("Answer", tuple(found) if isinstance(found, Iterator) else found)
    except Exception as error:
        if os.environ.get(STRICT):
            raise
        name = f"{make.__module__.rpartition('.')[2]}.{make.__qualname__}"
        notes.append(describe_error(f"tracker {name}", error, loss))
        return nothing


def describe_error(part: str, error: Exception, loss: str) -> str:
    """Return the note on a part of the analysis that has failed."""
    return f"The {part} failed ({type(error).__name__}: {error}), so {loss}{_END_OF_NOTE}"


def is_note_of_error(note: str) -> bool:
    """Return whether `describe_error` wrote a note."""
    return note.endswith(_END_OF_NOTE)
