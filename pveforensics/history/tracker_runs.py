"""Runs the parts that make the history, so that the failure of one costs only itself."""

import os
from collections.abc import Callable, Iterator
from typing import Any, TypeVar, cast

Answer = TypeVar("Answer")

STRICT = "PVEFORENSICS_STRICT"
"""Environment variable under which a failing tracker raises instead of leaving a note; for tests."""


def attempt(notes: list[str], nothing: Answer, make: Callable[..., Answer], *given: Any) -> Answer:
    """What `make` makes of what is given, or `nothing` and a note with its name if it fails: the others' work stands."""
    try:
        found: Any = make(*given)
        return cast(
            "Answer", tuple(found) if isinstance(found, Iterator) else found
        )  # a generator fails only as it is read
    except Exception as error:
        if os.environ.get(STRICT):
            raise
        name = f"{make.__module__.rpartition('.')[2]}.{make.__qualname__}"
        notes.append(f"The tracker {name} failed ({type(error).__name__}: {error}), so findings may be missing")
        return nothing
