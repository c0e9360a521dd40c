"""Order of Debian package versions (man deb-version.7): epoch, upstream version, revision; `~` comes before everything."""

import re

_VERSION = re.compile(
    r"(?:(?P<epoch>\d{1,9}):)?(?P<upstream>[0-9A-Za-z.+~:-]{1,200}?)(?:-(?P<revision>[0-9A-Za-z.+~]{1,100}))?", re.ASCII
)
_PARTS = re.compile(r"(\D*)(\d*)", re.ASCII)


def is_version(text: str) -> bool:
    """True if the text can be a package's version: it begins with a digit and holds nothing else than versions do."""
    return bool(text[:1].isdigit() and _VERSION.fullmatch(text))


def compare(one: str, other: str) -> int:
    """-1, 0 or 1 as the first version is older than the second, the same or newer. Raises ValueError for what is no version."""
    first, second = _order(one), _order(other)
    return (first > second) - (first < second)


def _order(version: str) -> tuple[object, ...]:
    """What sorts as versions do: epoch, then of either part text and number in turn."""
    found = _VERSION.fullmatch(version) if is_version(version) else None
    if not found:
        raise ValueError(f"invalid version: {version[:40]!r}")
    parts = (found["upstream"], found["revision"] or "0")
    return int(found["epoch"] or 0), *(
        [([*map(_weight, text), 0], int(number or 0)) for text, number in _PARTS.findall(part)] for part in parts
    )


def _weight(sign: str) -> int:
    """`~` comes before the end of a text (0), letters before all other signs."""
    return -1 if sign == "~" else ord(sign) if sign.isalpha() else ord(sign) + 256
