"""Lets hours pass on the nodes within a minute or so."""

import time

from .episode import Episode
from .errors import DrillError
from .logbook import log
from .needs import CONTAINER
from .node_clock import NodeClock, TimeLapse

_CLOCK_ERROR_S = 2


def set_clocks_back(episode: Episode, hours: int) -> None:
    """Leave room for all time lapses of an episode, so that no node gets ahead of the real time."""
    episode.logbook.clock = NodeClock(time.time(), hours)
    episode.lab.set_clocks_back(hours)


def pass_hours(episode: Episode, hours: int) -> None:
    """Age the running nodes. The probe cannot date an outage meanwhile, so only the locks of jobs may come and go."""
    if not hours:
        return
    logbook = episode.logbook
    containers = [guest.subject for guest in CONTAINER.guests(episode.site)]
    began_at = time.time()

    episode.lab.age(hours)
    episode.admin.log_out()
    if not episode.wait_until(episode.is_healthy, 300):
        raise DrillError(f"The base did not survive a time lapse: {episode.probe.troubles()}")
    logbook.clock.lapses.append(TimeLapse(began_at, time.time(), hours))
    log.info("%d hours have passed on the nodes", hours)

    # On a storage without snapshots, a backup freezes a container for a moment.
    failed = episode.probe.troubled_since(began_at).difference(containers, logbook.left_broken)
    for subject in sorted(failed):
        logbook.require(subject.startswith("lock:"), f"{subject} failed in a time lapse")
    for node in episode.nodes:
        if episode.probe.state(f"node:{node}") != "down":
            logbook.require(_has_expected_time(episode, node), f"the clock of {node} was wrong after a time lapse")


def _has_expected_time(episode: Episode, node: str) -> bool:
    clock = episode.logbook.clock
    earliest = clock.on_nodes(time.time()) - _CLOCK_ERROR_S
    shown = episode.hardware.peek(node, "date +%s").text
    latest = clock.on_nodes(time.time()) + _CLOCK_ERROR_S
    return shown.isdigit() and earliest <= int(shown) <= latest
