"""Corrects the end of a storage failure if a pool was repaired, or if only a scheduled job uses the storage."""

from collections import defaultdict

from msgspec import Struct

from pveforensics.history.episodes import Episode, NodeEpisodes
from pveforensics.model import ClosedBy, Event, Interval
from pveforensics.timebase import LONGEST_DAILY_PAUSE, Instant

_JOB_RUNNERS = ("pvescheduler", "vzdump", "pvesr")


class PoolRepairs:
    """Follows the last reported state of each device in the degraded pools of one node."""

    def __init__(self, episodes: NodeEpisodes) -> None:
        """Start with no known device."""
        self._episodes = episodes
        self._is_online: dict[str, dict[str, bool]] = defaultdict(dict)

    def read(self, event: Event) -> None:
        """Take the next event in order of time, and end the degraded episode of its ZFS pool if it shows a repair.

        A pool is repaired when all devices that zed reported are ONLINE again, or when a resilver finishes and the only
        reported device is a failed one.
        """
        if event.kind not in ("storage.zed_event", "zfs_deadman") or event.at is None:
            return
        pool, name = event.fields.get("pool", ""), event.fields.get("class", "")
        devices = self._is_online[pool]
        if name.endswith("statechange") and event.fields.get("vdev_state"):
            devices[event.fields.get("vdev", "")] = event.fields["vdev_state"] == "ONLINE"
            if all(devices.values()):
                self._end(pool, event, ClosedBy.BACK)
        elif name.endswith("resilver_finish") and list(devices.values()) == [False]:
            # The only failed device was replaced, or a spare took over. The line does not show the pool's new state.
            self._end(pool, event, ClosedBy.RESILVERED)

    def _end(self, pool: str, event: Event, closed_by: ClosedBy) -> None:
        """End the degraded episodes that zed reported for the pool, and cite the event that shows the repair."""
        del self._is_online[pool]
        for key, episode in list(self._episodes.going_on.items()):
            is_this_pool = episode.fields["pool"] == pool and episode.fields["source"] == "zed"
            if is_this_pool and episode.state == "degraded":
                episode.evidence += event.evidence[:1]
                self._episodes.end(key, event.at, closed_by)


def is_repaired_pool(trouble: Interval) -> bool:
    """Return whether zed ended a degraded state. A `zpool status` that still shows one is then a separate fact."""
    is_degraded_pool = trouble.state == "degraded" and trouble.fields["source"] == "zed"
    return is_degraded_pool and trouble.fields["closed_by"] in (ClosedBy.BACK, ClosedBy.RESILVERED)


class ScheduledRuns(Struct):
    """The latest error of each open storage problem, as long as it came from a scheduled job.

    Such a job logs nothing between its runs, so the errors of consecutive runs are joined.
    """

    episodes: NodeEpisodes
    latest: dict[tuple[str, ...], Event] = {}

    def bridge_pause(self, key: tuple[str, ...], error: Event) -> None:
        """Keep an episode open up to an error, if that is the next run of a job and failed like the previous one."""
        previous = self.latest.pop(key, None)
        if error.program not in _JOB_RUNNERS or error.at is None:
            return
        self.latest[key] = error
        episode = self.episodes.going_on.get(key)
        is_same_error = previous is not None and previous.fields.get("reason") == error.fields.get("reason")
        if episode is not None and is_same_error and self._has_persisted(episode, error.at):
            episode.last = error.at

    def _has_persisted(self, episode: Episode, until: Instant) -> bool:
        """Return whether nothing suggests that the storage worked after the last message of an episode."""
        view, node = self.episodes.view, self.episodes.node
        if episode.last is None or not 0 < until.us - episode.last.us <= LONGEST_DAILY_PAUSE:
            return False
        if view.events_between(node, episode.last.us, until.us, "backup.guest_end"):
            return False
        # A timeout can be sporadic. If it had lasted, a complete log would have the errors of pvestatd in between.
        return bool(episode.fields["refused"]) or not view.covered(node, episode.last, until)
