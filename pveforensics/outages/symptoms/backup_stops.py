"""Finds the containers that a backup in stop mode kept down despite a start request, or with a very low bandwidth limit."""

from collections.abc import Iterator, Sequence

from pveforensics.history.guests.container_restarts import result_of_backup
from pveforensics.history.guests.guest_requests import requests_between
from pveforensics.index.evidence import distinct_lines, whole_number
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import ClosedBy, Evidence, Interval
from pveforensics.outages.symptoms.node_tasks import locked_guests
from pveforensics.setup.collected.configuration import Configuration
from pveforensics.timebase import DAY, FOREVER_US, Instant

_LOW_LIMIT_KIB = 1024
"""Below this limit, each gigabyte takes more than a quarter of an hour. It usually results from a mistaken unit."""


def track(view: TimelineIndex, configuration: Configuration, intervals: Sequence[Interval]) -> Iterator[Interval]:
    """Yield `guest:<sid>@<n>` down_for_backup. Without a refused start or a low limit, such a stop is routine."""
    for_backups = (down for down in intervals if down.state == "down" and down.fields.get("request") == "backup")
    # A VM runs again as soon as its backup has begun, however long that takes.
    stops = [down for down in for_backups if down.guest.startswith("ct:")]
    if not stops:
        return
    locks = (lock.fields for lock in locked_guests(view, configuration, intervals))
    in_backup = {lock["guest"] for lock in locks if lock["lock"] == "backup" and lock["held"] != "no"}
    for down in stops:
        if start := _start_if_within_backup(view, down, is_locked=down.guest in in_backup):
            yield from _unusual_stop(view, down, start)


def _start_if_within_backup(view: TimelineIndex, down: Interval, *, is_locked: bool) -> Instant | None:
    """Return the start of a downtime, unless its backup died or could not start the guest, which is then the failure."""
    if down.start is None:
        return None
    result = result_of_backup(view, down.fields["node_before"], down.guest, down.start)
    has_returned_with_backup = result and result.at and down.end and down.end <= result.at.plus(1)
    is_still_running = result is None and down.end is None and is_locked
    return down.start if has_returned_with_backup or is_still_running else None


def _unusual_stop(view: TimelineIndex, down: Interval, start: Instant) -> Iterator[Interval]:
    node = down.fields["node_before"]
    until_us = down.end.us if down.end else FOREVER_US
    requests = requests_between(view, down.guest, start.us, until_us)
    was_needed = any(request.type == "vzstart" and request.has_failed for request in requests)
    limit_kib, lines = _read_limit(view, node, down.guest, start)
    is_crawling = 0 < limit_kib < _LOW_LIMIT_KIB
    if was_needed or is_crawling:
        fields = {
            "guest": down.guest,
            "limit": f"{limit_kib:,} KiB/s" if limit_kib else "",
            "crawls": "yes" if is_crawling else "",
            "closed_by": ClosedBy.BACK if down.end else ClosedBy.NOTHING,
        }
        evidence = distinct_lines(*down.evidence[:1], *lines)
        yield Interval(f"guest:{down.guest}@{node}", "down_for_backup", start, down.end, fields, evidence)


def _read_limit(view: TimelineIndex, node: str, guest: str, stopped: Instant) -> tuple[int, tuple[Evidence, ...]]:
    """Return the bandwidth limit of the backup that stopped a guest, or 0, with the lines of that backup."""
    starts = view.events_between(node, stopped.us - DAY, stopped.us, "backup.guest_start")
    for begun, start in starts[-1:]:
        if start.fields.get("vmid") != guest.partition(":")[2]:
            break
        # The log of a backup has whole seconds, whereas the journal has fractions.
        for _, limit in view.events_between(node, begun.plus(-1).us, stopped.us, "backup.bandwidth_limit")[-1:]:
            return whole_number(limit.fields["kib"]), (*limit.evidence[:1], *start.evidence[:1])
        return 0, start.evidence[:1]
    return 0, ()
