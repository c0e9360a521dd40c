"""Ends the degraded state of a ZFS pool when zed reports that its devices are online again or resilvered."""

from collections import defaultdict

from pveforensics.history.episodes import NodeEpisodes
from pveforensics.model import ClosedBy, Event, Interval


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
