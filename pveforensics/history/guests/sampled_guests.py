"""Completes the downtimes of guests with the samples that every node stores of them.

A sample proves the state at its time. A gap proves nothing, because pvestatd, the network or the recording node may
have failed instead. It is a downtime only with a second witness: a sample of the stopped guest, or the end of its node.
"""

from collections.abc import Iterator, Sequence

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.history.cluster.membership import SHUTDOWN_STEP_US, losses_by_start
from pveforensics.history.episodes import end_of_logs_us
from pveforensics.history.guests.backup_processes import backup_at
from pveforensics.history.guests.guest_changes import find_second_instances
from pveforensics.history.guests.guest_requests import is_in_failed_start, requests_between
from pveforensics.history.guests.moves import moves_of
from pveforensics.history.nodes.states import NodeDeath, may_have_gone_down
from pveforensics.history.operations.record import GuestRequest, TaskOutcome
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.metrics.columns import HEARTBEAT_S
from pveforensics.metrics.samples import MetricSample, MetricSubject, Quantity, SampleRun
from pveforensics.model import BootManner, ClosedBy, Evidence, Interval, cite_sample
from pveforensics.timebase import FOREVER_US, MINUTE, SECOND, Instant, Meaning

_ROUND_US = 30 * SECOND
"""A sample and a log line about the same change are at most this far apart."""
_STAMP_US = 5 * SECOND
"""pvestatd can read a state this long after the time that it gives the sample."""
_SAMPLE_HOLDS_US = 30 * MINUTE
"""A guest is taken to run for this long after its last sample, unless something shows otherwise."""
_COARSEST_S = 1800
_PROVING_S = 60
"""A longer average leaves too much time in which the guest may have been stopped."""


class _SampleBreak(Struct, frozen=True):
    """A period without a sample of a running guest. `stopped` is the first sample in it that shows the guest stopped."""

    before: MetricSample
    stopped: MetricSample | None
    after: MetricSample | None

    @property
    def end_us(self) -> int:
        return self.after.at.us if self.after else FOREVER_US

    @property
    def presumed(self) -> str:
        return "yes" if self.before.resolution_s > _PROVING_S else "no"

    def overlaps(self, down: Interval) -> bool:
        has_begun = down.start is None or down.start.us < self.end_us
        return has_begun and (down.end is None or down.end.us > self.before.at.us)

    def evidence(self) -> tuple[Evidence, ...]:
        return tuple(cite_sample(sample) for sample in (self.before, self.stopped, self.after) if sample)


class SampledGuest:
    """The samples of one guest up to the end of the logs. `stays` and `home` show which node had the guest."""

    def __init__(
        self, view: TimelineIndex, guest: str, home: str, stays: Sequence[Interval], deaths: Sequence[NodeDeath]
    ) -> None:
        self._view = view
        self._guest = guest
        self._home = home
        self._stays = stays
        self._deaths = deaths
        self._subject = MetricSubject("guest", guest.partition(":")[2])
        store = view.timeline.metric_store
        until_us = end_of_logs_us(view) + _ROUND_US
        runs = (run for run in store.runs(self._subject) if run.first.at.us <= until_us)
        self._runs = [run for run in runs if not (self._is_only_process(run.first) and self._is_only_process(run.last))]
        self._statuses = list(filter(self._shows_guest_running, store.latest(self._subject)))
        self._breaks = list(_find_breaks(self._runs))
        for death in deaths if store else ():
            if gap := self._break_in_averages(death):
                self._breaks.append(gap)

    def _is_only_process(self, sample: MetricSample) -> bool:
        """Return whether a sample shows only the process of a start that failed, or of the backup of a stopped VM."""
        if not sample.is_running:
            return False
        if is_in_failed_start(self._view, self._guest, sample.at.plus(_STAMP_US / SECOND)):
            return True
        backup = backup_at(self._view, self._node_at(sample.at), self._guest, sample.at)
        return backup is not None and backup.is_of_stopped_vm

    def _shows_guest_running(self, sample: MetricSample) -> bool:
        return sample.is_running and not self._is_only_process(sample)

    def complete(self, logged: Sequence[Interval]) -> list[Interval]:
        """Return the logged downtimes with what the samples add to them, and those that only the samples show."""
        downs = [self._with_return(self._with_stop(down)) for down in logged]
        for gap in self._breaks:
            is_known = any(map(gap.overlaps, downs))
            if not is_known and (unlogged := self._unlogged_downtime(gap)):
                downs.append(self._with_return(unlogged))
        if len(downs) == len(logged):
            return downs
        return sorted(downs, key=lambda down: (down.start or down.end or Instant(FOREVER_US)).us)

    def running_after(self, down: Interval) -> Iterator[Interval]:
        """Yield `guest:<sid>` running if a sample from the end of the logs shows that, after its last downtime."""
        samples = (*self._statuses, *(run.last for run in self._runs[-1:]))
        last = max(samples, key=lambda sample: sample.at.us, default=None)
        if last is None or down.end is None or not last.is_running:
            return
        node = self._node_at(last.at)
        is_current = last.at.us >= max(down.end.us, end_of_logs_us(self._view) - _ROUND_US)
        if is_current and not may_have_gone_down(self._view, node, last.at):
            fields = {"node": node, "basis": "seen_running"}
            yield Interval(down.subject, "running", down.end, None, fields, (cite_sample(last),))

    def _break_in_averages(self, death: NodeDeath) -> _SampleBreak | None:
        """Return the break at a failure of the guest's node that is older than the journals."""
        is_in_journal = bool(self._runs) and self._runs[0].first.at.us <= death.at.us
        if is_in_journal or not death.sure or self._node_at(death.at) != death.node:
            return None
        store = self._view.timeline.metric_store
        earlier = store.samples(self._subject, death.at.plus(-_COARSEST_S), death.at, coarsest_s=_COARSEST_S)
        if not earlier or not earlier[-1].is_average or not earlier[-1].is_running:
            return None
        return self._break_after(earlier[-1], death)

    def _break_after(self, before: MetricSample, death: NodeDeath) -> _SampleBreak | None:
        """Return the break from the last average before a failure, or None if its outcome is unknown."""
        store = self._view.timeline.metric_store
        surely_down = death.at.plus(death.lag_s)
        # Most guests return with their node, so the rest of the series is rarely decoded.
        for until in ((death.back or surely_down).plus(_COARSEST_S), None):
            if until is None:
                later = store.outline(before.subject, surely_down, _COARSEST_S)
            else:
                later = store.samples(before.subject, surely_down, until, coarsest_s=_COARSEST_S)
            # The average in which a node went down begins with its last sign of life.
            later = [sample for sample in later if sample.start.us > surely_down.us]
            if after := next((sample for sample in later if sample.is_running), None):
                return _SampleBreak(before, None, after)
        # The newest rows are not written yet, so the guest may have returned with its node unrecorded.
        if death.back is not None and not any(
            sample.at.us >= end_of_logs_us(self._view) - _ROUND_US for sample in later
        ):
            return None
        return _SampleBreak(before, next(iter(later), None), None)

    def _node_at(self, at: Instant) -> str:
        """Return the node that had the guest at a time, or an empty string if that is unknown."""
        first_start = self._stays[0].start if self._stays else None
        first_end = self._stays[0].end if self._stays else None
        is_before_lines = at.us < (first_start or first_end or Instant(FOREVER_US)).us
        # The task list can show a migration that is older than the first line about the guest.
        if is_before_lines and (source := moves_of(self._view, self._guest).node_at(at, "")):
            return source
        for stay in self._stays:
            if stay.start is not None and at.us < stay.start.us:
                return stay.fields["node" if stay.fields["arrived_by"] == "start" else "came_from"]
            if stay.end is None or at.us < stay.end.us:
                return stay.fields["node"]
        return self._home

    def _with_stop(self, down: Interval) -> Interval:
        """Confirm that the guest ran before a presumed downtime, and date an exit that was logged late."""
        start = down.start
        if start is None:
            return down
        gap = next((gap for gap in self._breaks if gap.before.at.us <= start.us + _STAMP_US < gap.end_us), None)
        if gap is None:
            return down
        if gap.stopped is not None and gap.stopped.at.us < start.us:
            delay_us = start.us - gap.stopped.at.us
            if down.fields.get("unrequested") and _STAMP_US + gap.stopped.at.error_us < delay_us <= _ROUND_US:
                return replace(down, start=gap.stopped.at, evidence=(*down.evidence, cite_sample(gap.stopped)))
        elif down.fields["presumed"] == "yes" and start.us - gap.before.at.us <= _SAMPLE_HOLDS_US:
            fields = {**down.fields, "presumed": gap.presumed}
            return replace(down, fields=fields, evidence=(*down.evidence, cite_sample(gap.before)))
        return down

    def _with_return(self, down: Interval) -> Interval:
        """End a downtime where a sample or an uptime shows the guest running again, if the logs miss that start."""
        if down.start is None:
            return down
        until_us = down.end.us - _ROUND_US if down.end else FOREVER_US
        for stamp, sample in self._returns(down):
            at = self._end_of_start(down, stamp) if stamp == sample.at else stamp
            if down.start.us + _STAMP_US < stamp.us - stamp.error_us and at.us + at.error_us < until_us:
                fields = self._seen_at(at)
                lines = distinct_lines(*down.evidence[:3], cite_sample(sample, Quantity.UPTIME))
                return replace(down, end=at, fields={**down.fields, **fields, "unseen_on": ""}, evidence=lines)
        return down

    def _end_of_start(self, down: Interval, stamp: Instant) -> Instant:
        """Return the end of the start task in which a sample was taken, or else the time of the sample.

        A guest counts as running from its first process on, and pvestatd dates a whole round by its beginning.
        """
        tasks = requests_between(self._view, down.guest, stamp.us - _SAMPLE_HOLDS_US, stamp.us + _STAMP_US)
        ends = (task.end for task in tasks if task.has_started_guest and task.end)
        return max((stamp, *ends))

    def _returns(self, down: Interval) -> list[tuple[Instant, MetricSample]]:
        """Return the times at which the guest is first shown running again, in order."""
        firsts = (self._first_of_guest(run) for run in self._runs if run.first.is_running)
        returns = [(first.at, first) for first in firsts]
        if down.fields["end_basis"] != "start_logged":
            returns += _starts_by_uptime(self._statuses)
        if down.fields["end_basis"] in ("", "seen_running") and (average := self._first_running_average(down)):
            returns.append((average.at, average))
        return sorted(returns, key=lambda found: found[0].us)

    def _first_of_guest(self, run: SampleRun) -> MetricSample:
        """Return the first sample of a run that shows the guest itself. Its process can outlive a start that failed."""
        if not self._is_only_process(run.first):
            return run.first
        until = min(run.last.at, run.first.at.plus(_SAMPLE_HOLDS_US / SECOND))
        samples = self._view.timeline.metric_store.samples(self._subject, run.first.at, until)
        return next(filter(self._shows_guest_running, samples), run.last)

    def _first_running_average(self, down: Interval) -> MetricSample | None:
        """Return the first minute of a downtime in which the guest ran, for the times that no journal covers."""
        if down.start is None:
            return None
        # Until then, the old process may have run, and rrdtool may have bridged the gap after it.
        since = down.start.plus(int(down.fields["lag_s"]) + HEARTBEAT_S + _PROVING_S)
        until = min(filter(None, (down.end, Instant(end_of_logs_us(self._view)))))
        samples = self._view.timeline.metric_store.averages(self._subject, since, until, _PROVING_S)
        return next((sample for sample in samples if sample.is_average and self._shows_guest_running(sample)), None)

    def _unlogged_downtime(self, gap: _SampleBreak) -> Interval | None:
        """Return the downtime in a break, or None if there is no second witness."""
        node = self._node_at(gap.before.at)
        ends = (self._proven_end(gap, death) for death in self._deaths if death.node == node)
        fields = dict.fromkeys(("node_after", "closed_by", "end_basis", "recovered_to", "planned"), "")
        fields |= {"node_before": node, "presumed": gap.presumed, "frozen": "no", "lag_s": "0"}
        lines = gap.evidence()
        if death := next(filter(None, ends), None):
            fields |= {"state": "node", "planned": "no", "start_basis": "node_end", "lag_s": str(death.lag_s)}
            start = death.at
            lines = (*death.evidence[:1], *lines)
        elif gap.stopped is None or self._was_running_elsewhere(gap, node) or self._is_from_former_node(gap):
            return None
        elif reboot := self._reboot_at(gap.stopped.at) or self._reboot_before(gap.stopped.at, gap):
            fields |= {"state": "stopped", "start_basis": "sampled", "planned": "yes", "request": "reboot"}
            fields |= {"node_after": node, "closed_by": ClosedBy.STARTED, "end_basis": "start_logged"}
            return Interval(f"guest:{self._guest}", "down", reboot.at, reboot.end, fields, (*reboot.evidence, *lines))
        elif self._is_shutdown(node, gap.before.at, gap.stopped.at):
            fields |= {"state": "stopped", "start_basis": "sampled", "planned": "yes", "request": "node_shutdown"}
            start = gap.before.at.meant_as(Meaning.LAST_LINE)
        else:
            fields |= {"state": "ended", "start_basis": "sampled"}
            start = self._stopped_by(gap.before.at, gap.stopped.at).meant_as(Meaning.DETECTED)
        down = Interval(f"guest:{self._guest}", "down", start, None, fields, lines)
        return self._ended_by(down, start, gap.after) if gap.after else down

    def _was_running_elsewhere(self, gap: _SampleBreak, node: str) -> bool:
        """Return whether a break ends with a second instance. The samples in it are those of its new node."""
        own = (twice for twice in find_second_instances(self._view) if twice.fields["guest"] == self._guest)
        starts = (twice.start for twice in own if twice.start and twice.fields["other"] == node)
        return any(gap.before.at.us < start.us <= gap.end_us + _ROUND_US for start in starts)

    def _is_from_former_node(self, gap: _SampleBreak) -> bool:
        """Return whether a short break falls into the return of a node from which the guest was moved in its absence.

        That node reports the guest as stopped until it has received the current configuration.
        """
        if gap.stopped is None or gap.end_us - gap.stopped.at.us > _ROUND_US:
            return False
        for stay in self._stays:
            if stay.start is None:
                continue
            absence = losses_by_start(self._view, stay.fields["came_from"]).last_until(stay.start.us)
            rejoined = absence.end if absence else None
            if rejoined and stay.start < rejoined and abs(rejoined.us - gap.stopped.at.us) <= _ROUND_US:
                return True
        return False

    def _stopped_by(self, running: Instant, stopped: Instant) -> Instant:
        """Return by when a guest was down, given two samples. A reboot that failed between them has left it off."""
        tasks = requests_between(self._view, self._guest, running.us - _SAMPLE_HOLDS_US, stopped.us)
        failures = (task.end for task in tasks if task.type == "vzreboot" and task.outcome is TaskOutcome.FAILED)
        return next((end for end in failures if end and running < end < stopped), stopped)

    def _reboot_at(self, stopped: Instant) -> GuestRequest | None:
        """Return the successful reboot in which a sample was taken. That of a container logs no stop of its own."""
        tasks = requests_between(self._view, self._guest, stopped.us - _SAMPLE_HOLDS_US, stopped.us + _STAMP_US)
        reboots = (task for task in tasks if task.type == "vzreboot" and task.has_succeeded)
        return next((task for task in reboots if task.end and stopped.us <= task.end.us), None)

    def _reboot_before(self, stopped: Instant, gap: _SampleBreak) -> GuestRequest | None:
        """Return the reboot that precedes a single sample without CPU usage. It resets the counter of a container."""
        poll_s = stopped.seconds_since(gap.before.at)
        if gap.after is None or round(gap.after.at.seconds_since(stopped) / max(poll_s, 1)) > 1:
            return None
        tasks = requests_between(self._view, self._guest, gap.before.at.us, stopped.us)
        return next((task for task in tasks if task.type == "vzreboot" and task.has_succeeded and task.end), None)

    def _ended_by(self, down: Interval, start: Instant, running: MetricSample) -> Interval:
        """End a downtime at the start task that precedes a sample of the running guest, or else at that sample."""
        for task in requests_between(self._view, self._guest, start.us, running.at.us):
            if task.has_started_guest and task.end and task.end.us > start.us:
                fields = {"node_after": task.node, "closed_by": ClosedBy.STARTED, "end_basis": "start_logged"}
                lines = distinct_lines(*down.evidence, *task.evidence)
                return replace(down, end=task.end, fields={**down.fields, **fields}, evidence=lines)
        return replace(down, end=running.at, fields={**down.fields, **self._seen_at(running.at)})

    def _seen_at(self, at: Instant) -> dict[str, str]:
        """Return the fields of a downtime that a sample ends."""
        return {"node_after": self._node_at(at), "closed_by": ClosedBy.SEEN, "end_basis": "seen_running"}

    def _is_shutdown(self, node: str, running: Instant, stopped: Instant) -> bool:
        """Return whether a node began a planned shutdown soon after the last sample of the running guest."""
        window = running.us, min(stopped.us, running.us + _SAMPLE_HOLDS_US)
        has_left = any(loss.fields["manner"] == "clean" for loss in losses_by_start(self._view, node).between(*window))
        # Its guests stop before it leaves the cluster, so they can be sampled as stopped.
        later = losses_by_start(self._view, node).between(stopped.us, stopped.us + SHUTDOWN_STEP_US)
        has_left = has_left or any(loss.fields["meanwhile"] == "shut_down" for loss in later)
        return has_left or self._view.ends_of_boots(node, BootManner.CLEAN).any_between(*window)

    def _proven_end(self, gap: _SampleBreak, death: NodeDeath) -> NodeDeath | None:
        """Return the end of the node if the guest was running until then, and the node was not merely isolated."""
        next_us = gap.stopped.at.us if gap.stopped else gap.end_us
        last_us = gap.before.at.us
        if not last_us - _ROUND_US <= death.at.us < min(next_us - _ROUND_US, last_us + _SAMPLE_HOLDS_US):
            return None
        if death.sure:
            return death
        # An isolated node keeps its guests running, so they are known to be down only from its boot.
        statuses = self._view.timeline.metric_store.latest(MetricSubject("node", death.node))
        for booted, sample in _starts_by_uptime(statuses):
            if last_us < booted.us < next_us:
                lines = (cite_sample(sample, Quantity.UPTIME),)
                return replace(death, at=booted.meant_as(Meaning.DETECTED), lag_s=0, evidence=lines)
        return None


def _starts_by_uptime(samples: Sequence[MetricSample]) -> Iterator[tuple[Instant, MetricSample]]:
    for sample in samples:
        if uptime_s := sample.values.get(Quantity.UPTIME):
            yield sample.at.plus(-uptime_s), sample


def _find_breaks(runs: Sequence[SampleRun]) -> Iterator[_SampleBreak]:
    """Yield the break after each run of a running guest. The last one has no end."""
    before = stopped = None
    for run in runs:
        if not run.first.is_running:
            stopped = stopped or run.first
            continue
        if before is not None:
            yield _SampleBreak(before, stopped, run.first)
        before, stopped = run.last, None
    if before is not None:
        yield _SampleBreak(before, stopped, None)
