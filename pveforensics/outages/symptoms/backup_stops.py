"""Finds the guests that a backup in stop mode kept down while somebody needed them, or at a crawl."""

from collections.abc import Iterable, Iterator, Mapping, Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.history.guests.container_restarts import result_of_backup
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
    stops = [down for down in intervals if down.state == "down" and down.fields.get("request") == "backup"]
    if not stops:
        return
    in_backup = _backup_locks(locked_guests(view, configuration, intervals))
    refusals = _backup_locks(lock for lock in intervals if lock.qualified_state == "lock.met")
    for down in stops:
        if start := _start_if_within_backup(view, down, in_backup[down.guest]):
            yield from _unusual_stop(view, down, start, refusals[down.guest])


def _start_if_within_backup(view: TimelineIndex, down: Interval, locks: Sequence[Interval]) -> Instant | None:
    """Return the start of a downtime, unless its backup died or could not start the guest, which is then the failure."""
    if down.start is None:
        return None
    result = result_of_backup(view, down.fields["node_before"], down.guest, down.start)
    has_returned_with_backup = result and result.at and down.end and down.end <= result.at.plus(1)
    is_still_running = result is None and down.end is None and locks
    return down.start if has_returned_with_backup or is_still_running else None


def _backup_locks(locks: Iterable[Interval]) -> Mapping[str, list[Interval]]:
    """Return the locks of backups by guest, except those that are known to be left over."""
    of_backups = (lock for lock in locks if lock.fields.get("lock") == "backup" and lock.fields.get("held") != "no")
    return group_by_key((lock.fields["guest"], lock) for lock in of_backups)


def _unusual_stop(
    view: TimelineIndex, down: Interval, start: Instant, refusals: Sequence[Interval]
) -> Iterator[Interval]:
    node = down.fields["node_before"]
    until_us = down.end.us if down.end else FOREVER_US
    was_needed = any(lock.start and start.us <= lock.start.us < until_us for lock in refusals)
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
