"""Checks the time zones and clock offsets that the user set for single nodes."""

import datetime as dt
from collections.abc import Mapping
from numbers import Real
from typing import TypeVar

from msgspec.structs import replace

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.errors import UsageError
from pveforensics.model import Options
from pveforensics.sources.readings import NodeNames
from pveforensics.timebase import DAY, SECOND, load_zone

_Setting = TypeVar("_Setting")

_MOST_YEARS = 10  # A larger offset could move a time out of the range of dates that the program handles.
_LARGEST_OFFSET_S = _MOST_YEARS * 366 * DAY // SECOND

_SECONDS_OF_UNIT = {"d": 86400, "h": 3600, "min": 60, "m": 60, "s": 1}
_PART = LazyPattern(rf"([0-9]+(?:\.[0-9]+)?) ?({'|'.join(_SECONDS_OF_UNIT)}) ?")
_OFFSET = LazyPattern(rf"[+-]?(?:{_PART.pattern})+")


def parse_clock_offset(text: str) -> float:
    """Return the seconds of an offset such as `+90s` or `-1h30m`. Raises UsageError if it has another form."""
    if not _OFFSET.fullmatch(text):
        raise UsageError(
            f"--clock-offset {text}: The offset is not valid. Use a number with a unit, such as +90s, -2m or +1h30m."
        )
    seconds = sum(float(number) * _SECONDS_OF_UNIT[unit] for number, unit in _PART.findall(text))
    return -seconds if seconds and text.startswith("-") else seconds


def load_requested_zone(name: str) -> dt.tzinfo:
    """Return the time zone that the user named. Raises UsageError if it is unknown."""
    rule = load_zone(name) if isinstance(name, str) else None
    if rule is None:
        raise UsageError(f"--timezone {name}: The time zone is unknown. Use a name such as Europe/Berlin.")
    return rule


def check_clock_values(options: Options) -> None:
    """Raise UsageError for an invalid time zone or clock offset of a node. This check needs no bundle."""
    for zone in options.timezones.values():
        load_requested_zone(zone)
    for seconds in options.clock_offsets.values():
        if not _is_valid_offset(seconds):
            raise UsageError(
                f"--clock-offset: The offset must be a number of seconds that amounts to at most {_MOST_YEARS} years."
            )


def _is_valid_offset(seconds: object) -> bool:
    """Return whether a value, which may come from Python code, is a number in the supported range."""
    return isinstance(seconds, Real) and abs(float(seconds)) <= _LARGEST_OFFSET_S


def resolve_clock_options(options: Options, names: NodeNames) -> Options:
    """Return the options with each node under the name that the report uses.

    Raises UsageError for an unknown node, an unknown time zone or an invalid offset.
    """
    check_clock_values(options)
    offsets = {node: float(seconds) for node, seconds in options.clock_offsets.items()}
    return replace(
        options,
        timezones=_by_known_node("--timezone", options.timezones, names, options),
        clock_offsets=_by_known_node("--clock-offset", offsets, names, options),
    )


def _by_known_node(
    option: str, settings: Mapping[str, _Setting], names: NodeNames, options: Options
) -> dict[str, _Setting]:
    """Return the settings by node name, sorted so that the order of the options does not change the output."""
    by_node = {}
    for given, setting in settings.items():
        node = _find_node(str(given), names)
        if node is not None:
            by_node[node] = setting
        elif not options.skips_absent_nodes:
            choices = f"Use one of {', '.join(sorted(names.nodes))}." if names.nodes else "The logs name no node."
            raise UsageError(f"{option} {given}: The bundle has no such node. {choices}")
    return {node: by_node[node] for node in sorted(by_node)}


def _find_node(given: str, names: NodeNames) -> str | None:
    """Return the node for a short or fully qualified name in any letter case, or None if there is none."""
    if given in names.nodes:
        return given
    known = {**names.aliases, **{node.lower(): node for node in names.nodes}}
    node = known.get(given.lower()) or known.get(given.lower().partition(".")[0])
    return node if node in names.nodes else None
