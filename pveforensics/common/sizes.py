"""Reads sizes as commands and people write them."""

from pveforensics.common.lazy_pattern import LazyPattern

_PREFIXES = "kmgtp"
_SIZE = LazyPattern(rf"(?a)(?P<number>\d{{1,20}}(?:[.,]\d+)?) ?(?:(?P<prefix>[{_PREFIXES}])i?)?b?")


def read_size(text: str, base: int = 1024) -> float | None:
    """Return the bytes of a size such as `512`, `1.5M`, `1,5Gi` or `2 TiB`, or None for any other text."""
    found = _SIZE.fullmatch(text.lower())
    if found is None:
        return None
    power = _PREFIXES.index(found["prefix"]) + 1 if found["prefix"] else 0
    return float(found["number"].replace(",", ".")) * float(base**power)
