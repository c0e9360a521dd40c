"""Compares Debian package versions by epoch, upstream version and revision, as in deb-version(7)."""

import re

from pveforensics.common.lazy_pattern import LazyPattern

_VERSION = LazyPattern(
    r"(?:(?P<epoch>\d{1,9}):)?(?P<upstream>[0-9A-Za-z.+~:-]{1,200}?)(?:-(?P<revision>[0-9A-Za-z.+~]{1,100}))?", re.ASCII
)
_PARTS = re.compile(r"(\D*)(\d*)", re.ASCII)


def is_version(text: str) -> bool:
    """Return whether a text can be a package version: it begins with a digit and has only valid characters."""
    return bool(text[:1].isdigit() and _VERSION.fullmatch(text))


def compare(one: str, other: str) -> int:
    """Return -1, 0 or 1 if the first version is older than, equal to or newer than the second.

    Raises ValueError for an invalid version.
    """
    first, second = _order(one), _order(other)
    return (first > second) - (first < second)


def _order(version: str) -> tuple[object, ...]:
    """Return the sort key of a version: the epoch, then the alternating texts and numbers of its two parts."""
    found = _VERSION.fullmatch(version) if is_version(version) else None
    if not found:
        raise ValueError(f"invalid version: {version[:40]!r}")
    epoch = int(found["epoch"] or 0)
    return epoch, _part_order(found["upstream"]), _part_order(found["revision"] or "0")


def _part_order(part: str) -> list[tuple[list[int], int]]:
    """Return the sort key of an upstream version or a revision. Each text ends with 0, the rank of its end."""
    return [([*map(_weight, text), 0], int(number or 0)) for text, number in _PARTS.findall(part)]


def _weight(sign: str) -> int:
    """Return the rank of a character. `~` sorts before the end of a text (0), and letters before other characters."""
    if sign == "~":
        return -1
    return ord(sign) if sign.isalpha() else ord(sign) + 256
