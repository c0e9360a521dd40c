"""Decides which rows of `journalctl --list-boots` date a boot."""

import re
from collections.abc import Mapping, Sequence

from pveforensics.common.lazy_pattern import LazyPattern

_INDEX = LazyPattern(r"[-+]?\d{1,9}", re.ASCII)


def start_of_journal(rows: Sequence[Mapping[str, str]]) -> str:
    """Return the first entry of the oldest row, which is where the journal begins and not a boot time.

    The list shows the first entry that the journal still has of each boot. The journal drops its oldest entries, so the
    oldest row begins wherever rotation or `--vacuum-time` stopped. Every other row follows an entry of another boot.
    """
    return min(rows, key=_age_order).get("first", "") if rows else ""


def _age_order(row: Mapping[str, str]) -> tuple[int, str]:
    """Return the sort key of a row. The index outranks the time, because a node may boot with a wrong clock."""
    index = row.get("index", "")
    return int(index) if _INDEX.fullmatch(index) else 0, row.get("first", "")
