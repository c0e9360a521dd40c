"""The limits on what an upload may put on the disk."""

import unicodedata
from collections.abc import Sequence
from http import HTTPStatus

from pveforensics.bundle.limits import size_words
from pveforensics.common import disk
from pveforensics.serve.refusal import RefusedRequestError, bad_request, disk_full
from pveforensics.serve.settings import ServerSettings

MOST_FILES = 1000
LONGEST_NAME = 1000
_LONGEST_PATH_BYTES = 700
"""With the data directory, a path must stay below the 1,024 bytes that macOS allows."""
_LONGEST_PART_BYTES = 255


def check_size(size: int, settings: ServerSettings) -> None:
    """Raise RefusedRequestError if the files of one case are too large."""
    if size > settings.max_size_bytes:
        raise RefusedRequestError(
            HTTPStatus.REQUEST_ENTITY_TOO_LARGE,
            f"The upload exceeds the size limit of {size_words(settings.max_size_bytes)}.",
        )


def check_space(size: int, settings: ServerSettings) -> None:
    """Raise RefusedRequestError if `size` more bytes would use the space that is reserved for reports."""
    if disk.free_bytes(settings.data) - size < settings.reserve_bytes:
        raise disk_full()


def check_file(number: int, name: str) -> None:
    """Raise RefusedRequestError for a file that would bloat the record of its case."""
    if number >= MOST_FILES:
        raise RefusedRequestError(
            HTTPStatus.REQUEST_ENTITY_TOO_LARGE, f"A case can have at most {MOST_FILES:,} files. Upload an archive."
        )
    if len(name) > LONGEST_NAME:
        raise bad_request(f"A file name is longer than {LONGEST_NAME:,} characters.")


def check_paths(files: Sequence[tuple[int, str]]) -> None:
    """Raise RefusedRequestError unless each file has a place of its own within the directory of that number."""
    places: set[tuple[int, str]] = set()
    directories: set[tuple[int, str]] = set()
    for number, name in files:
        if not _is_plain_path(name):
            raise bad_request(f"The path {name!r} cannot be stored. Upload the directory as an archive.")
        parts = name.casefold().split("/")  # Some file systems ignore the case.
        places.add((number, "/".join(parts)))
        directories.update((number, "/".join(parts[:depth])) for depth in range(1, len(parts)))
    if len(places - directories) < len(files):
        raise bad_request("Two files of a directory have the same path. Upload the directory as an archive.")


def _is_plain_path(name: str) -> bool:
    """Return whether a name begins with a directory, stays within it, and fits every file system."""
    has_control_character = any(unicodedata.category(character) in ("Cc", "Cs") for character in name)
    if "/" not in name or has_control_character or len(name.encode()) > _LONGEST_PATH_BYTES:
        return False
    return all(part not in ("", ".", "..") and len(part.encode()) <= _LONGEST_PART_BYTES for part in name.split("/"))
