"""The downtime of the guests that a planned shutdown of their node stopped."""

from collections.abc import Iterator, Sequence

from pveforensics.history.guests import overlaps
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.downtime import row_of_hits
from pveforensics.incidents.durations import joint_duration
from pveforensics.incidents.guests_at_end import find_state_of_guest
from pveforensics.incidents.impact_rows import with_duration
from pveforensics.incidents.linking.impact import impact_of_downtime
from pveforensics.model import Finding, GuestState, ImpactRow, Interval
from pveforensics.span_index import open_span
from pveforensics.wording import list_guests

_STOPPING_S = 600.0
"""A node may stop its guests this long before the first line about its own shutdown."""
_MOST_NAMES = 3


def describe_planned_downtime(index: CaseIndex, stops: Sequence[Finding]) -> str:
    """Return sentences on the guests that these planned shutdowns stopped, or nothing."""
    rows = list(_rows_of_stopped_guests(index, _guests_with_downtime(index), stops))
    sentences = []
    if restarted := [row for row in rows if row.end is not None]:
        duration = joint_duration(restarted)
        sentences.append(f"{_subject(restarted)} down{f' for {duration}' if duration else ''} as planned.")
    if stopped := [row for row in rows if row.end is None]:
        sentences.append(f"{_subject(stopped)} stopped as planned, and no restart is logged.")
    return " ".join(sentences)


def find_guests_left_stopped(index: CaseIndex) -> Iterator[tuple[str, Finding]]:
    """Yield each guest that a planned shutdown stopped and that nothing shows running afterward, with that shutdown."""
    stops = [finding for finding in index.case.findings if finding.class_ == "planned_shutdown"]
    guests = _guests_with_downtime(index) if stops else []
    not_running = [guest for guest in guests if find_state_of_guest(index, guest).state is not GuestState.RUNNING]
    for stop in stops:
        rows = _rows_of_stopped_guests(index, not_running, [stop])
        yield from ((row.guest, stop) for row in rows if row.end is None)


def _guests_with_downtime(index: CaseIndex) -> list[str]:
    return [guest for guest, record in index.guests.items() if record.downtimes]


def _subject(rows: Sequence[ImpactRow]) -> str:
    """Return the guests with the verb that agrees, such as `VM 101 was`."""
    return f"{list_guests((row.guest for row in rows), _MOST_NAMES)} {'was' if len(rows) == 1 else 'were'}"


def _rows_of_stopped_guests(index: CaseIndex, guests: Sequence[str], stops: Sequence[Finding]) -> Iterator[ImpactRow]:
    """Yield a row for each guest, with its last downtime during one of the shutdowns."""
    for guest in guests:
        downs = [down for stop in stops for down in _downtimes_during(index, guest, stop)]
        if downs:
            last = max(reversed(downs), key=lambda down: down.start.us if down.start else 0)
            yield with_duration(row_of_hits(index, stops, [impact_of_downtime(last, waited=False)]), None)


def _downtimes_during(index: CaseIndex, guest: str, stop: Finding) -> list[Interval]:
    """Return the downtimes of a guest that a shutdown began."""
    downs = index.series(f"guest:{guest}", "down").spans.touching(*open_span(stop.start, stop.end))
    return [down for down in downs if _is_stopped_by(stop, down)]


def _is_stopped_by(stop: Finding, down: Interval) -> bool:
    """Return whether a planned downtime began on a node as that was shut down."""
    if stop.start is None or down.start is None or down.fields.get("planned") != "yes":
        return False
    is_recent = stop.start.seconds_since(down.start) <= _STOPPING_S
    return is_recent and down.fields.get("node_before") in stop.nodes and overlaps(down, stop.start, stop.end)
