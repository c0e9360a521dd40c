"""Adds to each recorded fault of a network path what it cut off, and whether other nodes had it too."""

from collections.abc import Iterator, Sequence

from pveforensics.common.span_index import SpanIndex, span_of_times
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Interval
from pveforensics.outages.symptoms.cut_off_guests import GuestsBehindPorts
from pveforensics.outages.symptoms.host_faults import is_fault_of_host
from pveforensics.setup.collected.configuration import Configuration
from pveforensics.timebase import SECOND

_PARTIAL_FAULTS = ("lossy", "dropping-large")
_TOGETHER_US = 10 * SECOND


def _has_cut_off(path: Interval) -> bool:
    return path.fields["fault"] not in _PARTIAL_FAULTS and "only_pings" not in path.fields


def find_extent(
    view: TimelineIndex, configuration: Configuration, intervals: Sequence[Interval]
) -> Iterator[tuple[int, dict[str, str]]]:
    """Yield the fields `guests`, `uplink` and `shared`. An interface that only serves the cluster is no uplink."""
    paths = [(position, path) for position, path in enumerate(intervals) if path.qualified_state == "recorded.path"]
    by_start = SpanIndex((path for _, path in paths), lambda path: span_of_times(path.start))
    behind = GuestsBehindPorts(view, configuration, intervals)
    for position, path in paths:
        fault = path.fields["fault"]
        if path.start is None or not _has_cut_off(path):
            continue
        uplink = path.fields["via"]
        are_guests_spared = is_fault_of_host(view, path.node, uplink, path.start, path.end)
        guests = "" if are_guests_spared else behind.fields_of(path, uplink).get("guests", "")
        is_uplink = bool(guests) or "gateway" in path.fields["roles"]
        alike = (other for other in by_start.around(path.start, _TOGETHER_US) if other.fields["fault"] == fault)
        # The two ends of a direct cable lose their links together too, but each of them has only one target.
        is_shared = any(other.node != path.node for other in alike) and path.fields["hosts"] != "1"
        yield (
            position,
            {"guests": guests, "uplink": "yes" if is_uplink else "no", "shared": "yes" if is_shared else "no"},
        )
