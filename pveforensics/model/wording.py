"""How names, counts and times are written, in one way for the rules, the summary and every output."""

import datetime
import functools
import re
from collections.abc import Iterable

from pveforensics.model.basics import join_names
from pveforensics.model.summary import WallClock
from pveforensics.timebase import Instant, load_zone

MONTHS = (
    *("January", "February", "March", "April", "May", "June"),
    *("July", "August", "September", "October", "November", "December"),
)
"""The names of the months. Those of the standard library follow the locale, and reports are in English."""

WEEKDAYS = ("Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday", "Sunday")

# Code and quotations come first, so that a guest id inside them is matched as a part of them and stays as it is.
_GUEST_ID = re.compile(r"`[^`]*`|“[^”]*”|(?<![\w/'\"-])(vm|ct)[: ](\d+)\b")
_MAY_BE_GUEST_ID = re.compile(r"(?:vm|ct)[: ]\d")
_NUMBER = re.compile(r"\d+")


def name_guests(text: str) -> str:
    """Write guest ids as the Proxmox VE GUI does, `VM 105` for `vm:105`, except in code and quotations."""
    if not _MAY_BE_GUEST_ID.search(text):  # Most texts have none, and this search is much faster.
        return text
    return _GUEST_ID.sub(lambda found: f"{found[1].upper()} {found[2]}" if found[1] else found[0], text)


@functools.lru_cache(maxsize=2**12)
def guest_label(guest: str, name: str = "") -> str:
    """Return `VM 105`, or `VM 105 (web)` if the name is known."""
    label = name_guests(guest)
    return f"{label} ({name})" if name else label


def repeats_error(sentence: str, error: str) -> bool:
    """Return whether a sentence already contains an error, apart from a prefix that ends in `ERROR:`."""
    message = error.split("ERROR: ", 1)[-1].rstrip(".! ")
    return bool(message) and message in sentence


def sort_names(names: Iterable[str]) -> list[str]:
    """Return each name once, with numbers in numeric order: pve2 comes before pve10."""
    distinct = set(names)
    return sorted(distinct, key=_numeric_order) if len(distinct) > 1 else list(distinct)


@functools.lru_cache(maxsize=2**12)  # The same nodes and guests are sorted for many sentences.
def _numeric_order(name: str) -> tuple[str, str]:
    return _NUMBER.sub(lambda number: number[0].zfill(12), name), name


def list_nodes(names: Iterable[str], cluster_size: int = 0) -> str:
    """Return `alpha`, `alpha and beta`, `all 3 nodes` or `12 nodes`."""
    nodes = sort_names(names)
    if len(nodes) == cluster_size > 2:
        return f"all {cluster_size} nodes"
    if len(nodes) > 4:
        return f"{len(nodes)} nodes"
    return join_names(nodes, None)


def list_guests(guests: Iterable[str], most: int = 3) -> str:
    """Return `VM 105`, `CT 200 and VM 105` or `12 guests`."""
    distinct = set(guests)
    if len(distinct) > most:
        return count_words(len(distinct), "guest")
    return join_names([guest_label(guest) for guest in sort_names(distinct)], None)


def count_words(count: int, singular: str) -> str:
    """Return `1 node`, `2 nodes` or `12,345 lines`."""
    return f"{count:,} {singular}{'' if count == 1 else 's'}"


def start_with_nodes(text: str) -> str:
    """Capitalize `all 3 nodes` at the start of a sentence. The name of a node keeps its case."""
    return re.sub(r"^all(?= \d+ nodes\b)", "All", text) if text.startswith("all ") else text


@functools.lru_cache(maxsize=2**6)  # Each form of a headline asks for the same times.
def local_time(moment: Instant, clock: WallClock = WallClock()) -> datetime.datetime:
    """Return the time that the wall clock shows at a moment."""
    utc = moment.as_datetime()
    try:
        return utc.astimezone(load_zone(clock.zone) or utc.tzinfo)
    except OverflowError:
        return utc


def date_words(moment: Instant, clock: WallClock = WallClock(), *, year: bool = False) -> str:
    """Return `14 Mar` or `14 Mar 2026`."""
    local = local_time(moment, clock)
    date = f"{local.day} {MONTHS[local.month - 1][:3]}"
    return f"{date} {local.year}" if year else date


def zone_words(local: datetime.datetime) -> str:
    """Return the abbreviation of the time zone of a local time, or an offset such as `UTC+5:30` if it has none."""
    name = local.tzname() or ""
    if re.fullmatch("[A-Za-z]+", name):
        return name
    minutes = round((local.utcoffset() or datetime.timedelta()).total_seconds() / 60)
    hours, rest = divmod(abs(minutes), 60)
    return f"UTC{'-' if minutes < 0 else '+'}{hours}" + (f":{rest:02}" if rest else "")


def is_in_repeated_hour(local: datetime.datetime) -> bool:
    """Return whether the wall clock shows a time twice, because daylight saving time ends."""
    return local.utcoffset() != local.replace(fold=1 - local.fold).utcoffset()


def full_time_words(local: datetime.datetime) -> str:
    """Return a local time as `14 Mar 2026 02:16:05 CET`, for a text that has no header with the year and time zone."""
    return f"{local.day} {MONTHS[local.month - 1][:3]} {local.year} {local:%H:%M:%S} {zone_words(local)}"


def without_parentheses(text: str) -> str:
    """Return a text without its remarks in parentheses, for a label that has little space."""
    return re.sub(r" \([^()]*\)", "", text)


def with_actor(change: str, actor: str | None) -> str:
    """Return the description of a change with who made it, unless that is unknown or already named."""
    if not actor or actor in change:
        return change
    ending = "." if change.endswith(".") else ""
    return f"{change.removesuffix('.')} (by {actor}){ending}"
