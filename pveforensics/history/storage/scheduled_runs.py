"""Joins the storage errors of consecutive runs of a scheduled job, which logs nothing between its runs."""

from msgspec import Struct

from pveforensics.history.episodes import Episode, NodeEpisodes
from pveforensics.model import Event
from pveforensics.timebase import LONGEST_DAILY_PAUSE, Instant

_JOB_RUNNERS = ("pvescheduler", "vzdump", "pvesr")


class ScheduledRuns(Struct):
    """The latest error of each open storage problem, as long as it came from a scheduled job."""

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
        # A timeout can come and go. If it had lasted, a complete log would have the errors of pvestatd in between.
        return bool(episode.fields["refused"]) or not view.covered(node, episode.last, until)
