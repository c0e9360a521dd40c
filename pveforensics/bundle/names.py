"""Names of members: from whatever bytes an archive gives to a path that can be printed and cannot lead anywhere."""

import os
import re

_ARCHIVE_SUFFIXES = re.compile(r"(?<=.)(?:\.(?:tar|tgz|tbz2?|txz|tzst|zip|gz|bz2|xz|zst|lz4))+$", re.IGNORECASE)
SHOWN = 200


class UnsafeNameError(ValueError):
    """The name cannot be made a path inside the bundle; the text says why."""


def decode_name(raw: bytes) -> str:
    r"""UTF-8, with other bytes written as `\xff`: always printable, always encodable."""
    return raw.decode("utf-8", "backslashreplace")


def name_of_file(name: str) -> str:
    """A name in the file system, as an archive of the file would give it."""
    return decode_name(os.fsencode(name))


def printable(text: str) -> str:
    """Control characters and lone surrogates written as escapes, so that a name cannot steer a terminal."""
    if text.isascii() and text.isprintable():
        return text
    return "".join(
        char if char.isprintable() else char.encode("unicode_escape", "surrogatepass").decode("ascii") for char in text
    )


def shorten_for_message(text: str) -> str:
    """A name for a message: printable and not longer than a line."""
    text = printable(text[: SHOWN * 2])
    return text if len(text) <= SHOWN else text[: SHOWN - 1] + "…"


def normalised(name: str, limit: int) -> str:
    """The relative path of a member, without `.` and empty parts. Raises UnsafeNameError for `..`, an empty name and one over the limit."""
    if len(name) > limit or len(name.encode("utf-8", "surrogatepass")) > limit:
        raise UnsafeNameError(f"limit: the file name is longer than {limit:,} bytes")
    parts = [part for part in name.split("/") if part not in ("", ".")]
    if ".." in parts:
        raise UnsafeNameError("unsafe name: the path contains '..' and points outside the bundle")
    if not parts:
        raise UnsafeNameError("unsafe name: the file name is empty")
    return printable("/".join(parts))


def is_archive_name(name: str) -> bool:
    """True for a name that ends as those of archives and compressed files do."""
    return _ARCHIVE_SUFFIXES.search(name) is not None


def stem(name: str) -> str:
    """A file name without its archive suffixes: `pve1.tar.gz` gives `pve1`."""
    return _ARCHIVE_SUFFIXES.sub("", name)
