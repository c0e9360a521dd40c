"""Finds the time before a guest's first start, in which complete logs show that it was not running."""

from collections.abc import Iterator, Mapping, Sequence

from pveforensics.history.guests.guest_changes import GuestChange, GuestChangeKind
from pveforensics.history.guests.guest_listings import guests_listed_as_running
from pveforensics.history.guests.guest_requests import GuestRequest, requests_between
from pveforensics.index.by_node import remembered
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Boot, Interval
from pveforensics.sources.task_types import STARTING_TASKS
from pveforensics.timebase import FOREVER_US, Instant


def find_unstarted(view: TimelineIndex, changes: Sequence[GuestChange], homes: Mapping[str, str]) -> Iterator[Interval]:
    """Yield `guest:<sid>` not_started, from a boot of the guest's node until its first start, if there is one.

    `homes` maps the guests to their configured nodes. A guest that shows any sign of life without a start is left out.
    """
    first_changes = {change.guest: change for change in reversed(changes) if change.to != "backup"}
    seen_elsewhere = {change.guest for change in changes if change.node != homes.get(change.guest)}
    running = guests_listed_as_running(view)
    for guest, node in homes.items():
        since = _fully_logged_since(view, node)
        if since is None or since.start is None or guest in seen_elsewhere:
            continue
        requests = requests_between(view, guest, since.start.us, FOREVER_US)
        until = _first_start(requests)
        first = first_changes.get(guest)
        if first is not None and (first.what is not GuestChangeKind.STARTED or until is None):
            continue
        if until is not None or guest not in running:
            yield Interval(f"guest:{guest}", "not_started", since.start, until, {"node": node}, since.evidence[:1])


def _first_start(requests: Sequence[GuestRequest]) -> Instant | None:
    return next((request.at for request in requests if request.type in STARTING_TASKS), None)


def _is_collected_whole(view: TimelineIndex, node: str, start: Instant, end: Instant) -> bool:
    """Return whether `collect` saved a boot from the kernel's first line to its completion, which is no excerpt."""
    marks = (view.times_of(node, kind) for kind in ("boot_started", "boot_finished"))
    has_both_marks = all(times.any_between(start.us, end.us) for times in marks)
    return has_both_marks and bool(view.snapshots_of(node, "collect_manifest"))


@remembered
def _fully_logged_since(view: TimelineIndex, node: str) -> Boot | None:
    """Return the first boot from which on the node's log would show every start of a guest."""
    first = None
    for boot in reversed(view.boots_of(node)):
        end = boot.end or view.last_sign(node)
        if boot.start is None or end is None:
            break
        # Guests start with the task `startall` at the earliest, and a log without it may be an excerpt.
        tasks = view.events_between(node, boot.start.us, end.us, "pve_guests_stop")
        started = next((at for at, event in tasks if event.fields.get("type") == "startall"), None)
        if started is None and _is_collected_whole(view, node, boot.start, end):
            started = boot.start.plus(1)  # The coverage of a log begins just after the kernel's banner.
        if started is not None and view.covered(node, started, end):
            first = boot
        elif boot.has_ended:
            break
    return first
