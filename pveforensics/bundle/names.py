"""Converts the names in an archive to printable paths that cannot point outside the bundle."""

import os
import re

from pveforensics.common.lazy_pattern import LazyPattern

_ARCHIVE_SUFFIXES = LazyPattern(r"(?<=.)(?:\.(?:tar|tgz|tbz2?|txz|tzst|zip|gz|bz2|xz|zst|lz4))+$", re.IGNORECASE)
_HOLDS_FILES = LazyPattern(r"\.(?:tar(?:\.\w+)?|tgz|tbz2?|txz|tzst|zip)$", re.IGNORECASE)
SHOWN = 200


class UnsafeNameError(ValueError):
    """A name cannot be converted to a path inside the bundle. The message gives the reason."""


def decode_name(raw: bytes) -> str:
    r"""Decode a name as UTF-8. Invalid bytes are escaped as `\xff`, so the result can always be encoded."""
    return raw.decode("utf-8", "backslashreplace")


def name_of_file(name: str) -> str:
    """Return a name from the file system as it would be decoded from an archive."""
    return decode_name(os.fsencode(name))


def printable(text: str) -> str:
    """Escape control characters and lone surrogates, so that a name cannot control a terminal."""
    if text.isascii() and text.isprintable():
        return text
    return "".join(
        char if char.isprintable() else char.encode("unicode_escape", "surrogatepass").decode("ascii") for char in text
    )


def shorten_for_message(text: str) -> str:
    """Return a name that is printable and short enough for a message."""
    text = printable(text[: SHOWN * 2])
    return text if len(text) <= SHOWN else text[: SHOWN - 1] + "…"


def normalised(name: str, limit: int) -> str:
    """Return the relative path of a member, without `.` and empty components.

    Raises UnsafeNameError if the name contains `..`, is empty, or is longer than `limit` bytes.
    """
    if len(name) > limit or len(name.encode("utf-8", "surrogatepass")) > limit:
        raise UnsafeNameError(f"limit: the file name is longer than {limit:,} bytes")
    parts = name.split("/")
    if "" in parts or "." in parts:
        parts = [part for part in parts if part not in ("", ".")]
    if ".." in parts:
        raise UnsafeNameError("unsafe name: the path contains '..' and points outside the bundle")
    if not parts:
        raise UnsafeNameError("unsafe name: the file name is empty")
    return printable("/".join(parts))


def names_several_files(name: str) -> bool:
    """Return whether a name has the suffix of a tar or zip archive, unlike that of one compressed file."""
    return _HOLDS_FILES.search(name) is not None


def is_archive_name(name: str) -> bool:
    """Return whether a name has the suffix of an archive or a compressed file."""
    return _ARCHIVE_SUFFIXES.search(name) is not None


def stem(name: str) -> str:
    """Return a file name without its archive suffixes, such as `pve1` for `pve1.tar.gz`."""
    return _ARCHIVE_SUFFIXES.sub("", name)
