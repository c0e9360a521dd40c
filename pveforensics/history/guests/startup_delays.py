"""Finds the long startup delays with which one guest held up the others at a boot."""

from collections.abc import Iterator
from typing import NamedTuple

from pveforensics.history.guests.guest_requests import requests_between
from pveforensics.history.guests.starts import STALLED_AUTOSTART_US, last_autostart
from pveforensics.history.operations.record import GuestRequest
from pveforensics.index.evidence import distinct_lines, whole_number
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Evidence
from pveforensics.setup.dated import setup_of
from pveforensics.setup.references import parse_properties
from pveforensics.sources.task_types import STARTING_TASKS
from pveforensics.timebase import FOREVER_US, SECOND, Instant


class StartupDelay(NamedTuple):
    """The wait that followed the start of a guest at boot."""

    start: GuestRequest
    began: Instant
    seconds: int
    evidence: tuple[Evidence, ...]


def find_startup_delay(view: TimelineIndex, node: str, guest: str, since_us: int, until_us: int) -> StartupDelay | None:
    """Return the long delay that began while a guest was waiting for its start, and had not elapsed at `until_us`."""
    for delay in _delays_between(view, node, since_us, until_us):
        delay_us = delay.seconds * SECOND
        if delay_us < STALLED_AUTOSTART_US or delay.began.us + delay_us <= until_us:
            continue
        earlier = requests_between(view, guest, since_us, delay.start.at.us)
        if not any(task.type in STARTING_TASKS for task in earlier):
            return delay
    return None


def _delays_between(view: TimelineIndex, node: str, first_us: int, last_us: int) -> Iterator[StartupDelay]:
    """Yield the logged delays. Not every log has them, so the configuration is used for the node's newest start."""
    last_logged = None
    for began, wait in view.events_between(node, first_us, last_us, "task.startup_delay"):
        # Two processes log the start and the wait, in either order.
        if last_logged := last_autostart(view, node, began.us + SECOND):
            yield StartupDelay(last_logged, began, whole_number(wait.fields["seconds"]), wait.evidence[:1])
    newest = last_autostart(view, node, FOREVER_US)
    if newest is None or newest == last_logged or not first_us <= newest.at.us <= last_us:
        return
    if configured := setup_of(view).guest(newest.guest, newest.at).value:
        seconds = whole_number(parse_properties(configured.options.get("startup", "")).get("up"))
        yield StartupDelay(newest, newest.at, seconds, distinct_lines(configured.lines.get("startup")))
