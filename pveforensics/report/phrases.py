"""Words for readers: times, durations, names and numbers, each written in one way in all outputs."""

import datetime
import functools
import re
from collections import Counter
from collections.abc import Iterable

from msgspec import Struct

from pveforensics.case import schema
from pveforensics.model import Criticality
from pveforensics.resources import read_table
from pveforensics.timebase import Instant, duration_words, load_zone, parse_moment, rfc3339

_DAYS = ("Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday", "Sunday")


class WallClock(Struct, frozen=True):
    """The zone in which the cluster lives. `assumed` if nothing in the bundle names it, `year_assumed` if no stamp has a year."""

    zone: str = "UTC"
    assumed: bool = False
    year_assumed: bool = False

    @property
    def is_utc(self) -> bool:
        """True if there is no other time to show."""
        return self.zone == "UTC"

    @property
    def label(self) -> str:
        """`Berlin`, `UTC`, `UTC-4`, `EST/EDT`."""
        if offset := re.fullmatch(r"([+-])0?(\d+):(\d\d)", self.zone):
            return f"UTC{offset[1]}{offset[2]}{'' if offset[3] == '00' else ':' + offset[3]}"
        return re.sub(r"^([A-Z]{3})\d([A-Z]{3})$", r"\1/\2", self.zone.rpartition("/")[2].replace("_", " "))

    def time(self, us: int, *, seconds: bool = False) -> str:
        """`02:16`, or `02:16:05`."""
        return local_time(us, self.zone).strftime("%H:%M:%S" if seconds else "%H:%M")

    def utc(self, us: int, *, seconds: bool = False) -> str:
        """The same moment in UTC."""
        return local_time(us).strftime("%H:%M:%S" if seconds else "%H:%M")

    def day(self, us: int, *, weekday: bool = False, year: bool = True) -> str:
        """`14 March 2026`, `Saturday 14 March 2026`, `14 March`."""
        moment = local_time(us, self.zone)
        date = f"{moment.day} {MONTHS[moment.month - 1]}" + (f" {moment.year}" if year else "")
        return f"{_DAYS[moment.weekday()]} {date}" if weekday else date

    def same_day(self, one: int, other: int) -> bool:
        """True if both moments are on one day of the wall's calendar."""
        return local_time(one, self.zone).date() == local_time(other, self.zone).date()


_UTC_STAMP = re.compile(r"(\bat )?(?:(\d{4}-\d\d-\d\d) )?(\d\d:\d\d:\d\d) UTC\b")
_DAY_US = 86_400_000_000


def in_local_time(text: str, clock: WallClock, near: int | None) -> str:
    """A rule's sentence with its stamps on the wall clock; one without a day is of the day nearest to the finding."""
    if clock.is_utc or " UTC" not in text:
        return text

    def on_wall_clock(found: re.Match[str]) -> str:
        before, day, time = found.groups(default="")
        if day:
            us = time_us(f"{day}T{time}Z") or 0
            return f"{before and 'on '}{clock.day(us, year=False)}{' at' if before else ','} {clock.time(us, seconds=True)}"
        if near is None:
            return found[0]
        after = ((time_us(f"1970-01-01T{time}Z") or 0) - near) % _DAY_US
        return before + clock.time(near + after - (_DAY_US if after > _DAY_US / 2 else 0), seconds=True)

    return _UTC_STAMP.sub(on_wall_clock, text)


def find_wall_clock(doc: schema.Document) -> WallClock:
    """The zone of most nodes that wrote logs; UTC where none tells it."""
    seen = [node for node in doc.nodes if node.in_bundle] or doc.nodes
    sure = [
        node
        for node in seen
        if not any(word in node.timezone_basis.lower() for word in ("assum", "default", "unknown"))
    ]
    stated = Counter(node.timezone for node in sure if node.timezone and load_zone(node.timezone))
    year_assumed = bool(seen) and all("assum" in node.year_basis or "mtime" in node.year_basis for node in seen)
    zone = min(stated, key=lambda name: (-stated[name], name), default="UTC")
    return WallClock(
        "UTC" if zone in ("Etc/UTC", "Etc/GMT") else zone, assumed=bool(seen) and not stated, year_assumed=year_assumed
    )


_UNITS = ((180, "s", 1), (7_200, "minutes", 60), (172_800, "hours", 3_600), (float("inf"), "days", 86_400))
"""Up to so many seconds a length is told in this unit."""


@functools.lru_cache(maxsize=4096)
def duration_range(least_s: float, longest_s: float | None = None) -> str:
    """`80 to 140 s`, `3 to 5 minutes`: rounded outwards, so that the truth lies inside; one number where both round to it."""
    most_s = least_s if longest_s is None else longest_s
    unit, size = next((unit, size) for below, unit, size in _UNITS if most_s < below)
    step = size * (10 if unit == "s" and most_s >= 20 else 1)
    if most_s - least_s < step / 2:
        exact = 1 if unit == "s" and most_s < 60 else step // size
        low = high = max(1, round((least_s + most_s) / 2 / (size * exact)) * exact)
    else:
        low, high = int(least_s // step) * step // size, -int(-most_s // step) * step // size
    named = unit.removesuffix("s") if high == 1 and unit != "s" else unit
    return f"{high} {named}" if low == high else f"up to {high} {named}" if low == 0 else f"{low} to {high} {named}"


def downtime_words(least_s: float, most_s: float) -> str:
    """How long guests were down: to the second where all were down equally long, else as a range."""
    return duration_words(most_s) if most_s - least_s < 15.0 else duration_range(least_s, most_s + 1)


MONTHS = (
    "January",
    "February",
    "March",
    "April",
    "May",
    "June",
    "July",
    "August",
    "September",
    "October",
    "November",
    "December",
)

CAUSES: dict[str, dict[str, str]] = read_table(__file__, "causes.toml")

_NAMED_NODES = 6  # so many nodes in a row are counted in a sentence; fewer are named
_RANKS = {each.value: each.rank for each in Criticality}


def count_named_nodes(text: str, nodes: Iterable[str]) -> str:
    """`the others (31 nodes)` for a sentence that names 31; a short row of names stays."""
    every = sorted(filter(None, nodes), key=len, reverse=True)
    if len(every) < _NAMED_NODES or text.count(" ") < _NAMED_NODES - 1:
        return text
    name = "|".join(map(re.escape, every))
    row = rf"(?<![\w.-])(?:{name})(?:(?:, | and | )(?:{name})(?![\w-])){{{_NAMED_NODES - 1},}}"
    return re.sub(row, lambda found: f"{len(re.split(', | and | ', found[0]))} nodes", text)


def criticality_rank(criticality: str) -> int:
    """0 for info (and for words unknown to this version) to 4 for catastrophic."""
    return _RANKS.get(criticality, 0)


def cause_word(cause: str) -> str:
    """A cause's name in plain words."""
    return CAUSES.get(cause, {}).get("word", cause.replace("_", " "))


@functools.lru_cache(maxsize=65536)
def time_us(time: str | None) -> int | None:
    """Microseconds since 1970 of a document's time; None for none, or for a text that is no time."""
    try:
        return parse_moment(time).us if time else None
    except ValueError:
        return None


def known_times(*times: str | None) -> list[int]:
    """Microseconds of those moments that are known."""
    return [us for us in map(time_us, times) if us is not None]


def local_time(us: int, zone: str = "UTC") -> datetime.datetime:
    """The wall clock of a zone at a moment."""
    moment = Instant(us).as_datetime()
    try:
        return moment.astimezone(load_zone(zone) or moment.tzinfo)
    except OverflowError:
        return moment


def stamp_words(us: int) -> str:
    """`2026-03-14 02:14:31`."""
    return rfc3339(us)[:19].replace("T", " ")


def begin_sentence(text: str) -> str:
    """The text with a capital first."""
    return text[:1].upper() + text[1:]


def begin_with_nodes(text: str) -> str:
    """`All 3 nodes` with a capital first; the name of a node or guest stays as it is written."""
    return re.sub(r"^all(?= \d+ nodes\b)", "All", text)


def count_words(count: int, one: str) -> str:
    """`1 node`, `2 nodes`, `12,345 lines`."""
    return f"{count:,} {one}{'' if count == 1 else 's'}"


def all_of(count: int, many: str) -> str:
    """`Both nodes`, `All 3 nodes`."""
    return f"Both {many}" if count == 2 else f"All {count} {many}"


def size_in_decimal(count: int) -> str:
    """`812 bytes`, `3.4 MB` (decimal)."""
    for unit, step in (("GB", 10**9), ("MB", 10**6), ("kB", 10**3)):
        if count >= step:
            return f"{count / step:.1f} {unit}"
    return count_words(count, "byte")
