"""Tells paths from URLs, and selects the storage that serves a location."""

import os
import re

from pveforensics.errors import UsageError
from pveforensics.fleet.storage import LocalStorage, Storage

_URL = re.compile(r"[A-Za-z][A-Za-z0-9+.-]+://")


def is_remote(location: str) -> bool:
    """Return whether a location is a URL and not a path of this machine."""
    return _URL.match(location) is not None


def normalize_location(typed: str) -> str:
    """Return a location in the form that its storage lists: an absolute path, or a URL without a final slash."""
    typed = typed.removeprefix("file://")
    return typed.rstrip("/") if is_remote(typed) else os.path.abspath(typed)  # noqa: PTH100 - Links keep their names.


def storage_for(location: str) -> Storage:
    """Return the storage of a location. Raises UsageError if it needs a library that is not installed."""
    if is_remote(location):
        raise UsageError(f"Cannot open {location} because it is not a local path.")
    return LocalStorage()
