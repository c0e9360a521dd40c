"""Groups the messages about one problem into an episode, and determines when that episode ended."""

from collections.abc import Callable, Iterable, Iterator, Mapping

from msgspec import Struct, field

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.common.span_index import Span, SpanIndex
from pveforensics.history.nodes.boot_ends import REQUEST_US
from pveforensics.index.by_node import boot_end_after, remembered
from pveforensics.index.row_times import end_of_logs, row_time
from pveforensics.index.sorted_times import SortedTimes
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import LAPSED_AT, BootManner, ClosedBy, Event, Evidence, Interval, Snapshot
from pveforensics.timebase import FOREVER_US, MINUTE, SECOND, Instant, is_still_repeating, longest_pause_us

_SECONDS_OF = {"min": 60, "h": 3600, "day": 86_400, "week": 7 * 86_400, "month": 30 * 86_400, "year": 365 * 86_400}
_AGE = LazyPattern(rf"(\d{{1,3}}) ?({'|'.join(_SECONDS_OF)})")

_FIRST_LINES = 4
"""An episode cites this many of its first lines, followed by the latest."""

_HUNG_TASK_REPORTS = 10
HUNG_TASK_CHECK_US = 125 * SECOND
"""By default, the kernel looks for hung tasks about every two minutes, and reports ten of them in one boot."""

_BEFORE_REQUEST_US = 30 * SECOND
"""Whoever shuts a node down may stop something else just before."""


class Episode(Struct):
    """One problem of one subject, from its first message until a recovery message or the end of the boot."""

    subject: str
    state: str
    start: Instant | None
    last: Instant | None
    quiet_us: int = 0
    count: int = 0
    fields: dict[str, str] = field(default_factory=dict)
    evidence: list[Evidence] = field(default_factory=list)
    signatures: set[str] = field(default_factory=set)
    last_kind: str = ""

    def add(self, at: Instant | None, event: Event) -> None:
        """Count one more message, and cite it if it is among the first, is of a new kind, or is the latest."""
        self.count += event.count
        self.last_kind = event.kind
        last = event.last or at
        if last is not None and (self.last is None or last.us > self.last.us):
            self.last = last
        for line in event.evidence[:1]:
            if line in self.evidence:
                continue
            del self.evidence[_FIRST_LINES:]
            if event.signature not in self.signatures and len(self.signatures) < _FIRST_LINES:
                self.evidence.insert(len(self.signatures), line)
                self.signatures.add(event.signature)
            else:
                self.evidence.append(line)

    def cite_end(self, lines: Iterable[Evidence]) -> None:
        """Cite what ended the episode in place of its latest line."""
        self.evidence = [*self.evidence[:_FIRST_LINES], *lines]

    def first_repetition(self, at: Instant | None, event: Event) -> Instant | None:
        """Return when a message came next. `message repeated N times` covers the time since the previous line."""
        if at is None or self.last is None or event.count == 1 or "message repeated " not in event.text:
            return at
        return self.last.plus(at.seconds_since(self.last) / event.count)

    def is_overdue(self, until: Instant | None) -> bool:
        """Return whether the message would have been repeated by that time if the problem had persisted."""
        if self.start is None or self.last is None or until is None:
            return False
        return until.us - self.last.us > min(self.quiet_us, longest_pause_us(self.start, self.last, self.count))

    def note_lapse(self) -> None:
        """Record that the problem is shown only up to its last message, although nothing shows its end."""
        if self.last is not None:
            self.fields[LAPSED_AT] = str(self.last.us)

    def as_interval(self, end: Instant | None, closed_by: ClosedBy) -> Interval:
        """Return the episode as an interval. `end` is None if it is unknown."""
        fields = {**self.fields, "count": str(self.count), "closed_by": closed_by}
        return Interval(self.subject, self.state, self.start, end, fields, tuple(self.evidence))


def events_of_kinds(view: TimelineIndex, node: str, *kinds: str) -> Iterator[tuple[Instant | None, Event]]:
    """Return a node's events of these kinds with their times. Events without a time come last."""
    return ((event.at, event) for event in view.events_of(node, *kinds))


def events_about(view: TimelineIndex, node: str, *kinds: str) -> list[tuple[Instant, Event]]:
    """Return the dated events of these kinds, from all logs, whose field `node` names this node."""
    return [
        (at, event) for at, event in view.events_of_all(*kinds) if view.resolve(event.fields.get("node", "")) == node
    ]


def is_stopping(view: TimelineIndex, node: str, at: Instant | None) -> bool:
    """Return whether the node was shutting down cleanly, when stopping daemons and vanishing storage are normal."""
    return at is not None and bool(_shutdown_periods(view, node).around(at))


def is_due_to_shutdown(view: TimelineIndex, node: str, at: Instant | None) -> bool:
    """Return whether a clean shutdown explains an error. One that came before the request may be the reason for it."""
    if at is None:
        return False
    requests = _shutdown_requests(view, node)
    for start_us, end_us in _shutdown_periods(view, node).around(at):
        is_request_logged = requests.any_between(start_us, end_us)
        if not is_request_logged or requests.any_between(start_us, at.us + _BEFORE_REQUEST_US):
            return True
    return False


def _shutdown_requests(view: TimelineIndex, node: str) -> SortedTimes:
    return view.times_of(node, "clean_reboot_requested", "clean_poweroff_requested", "clean_kexec_requested")


@remembered
def _shutdown_periods(view: TimelineIndex, node: str) -> SpanIndex[Span]:
    """Return the start and end of each clean shutdown of a node, in microseconds.

    A shutdown lasts at least three minutes. It begins with its request if that is logged earlier, because guests and
    mounts can take long to stop.
    """
    requests = _shutdown_requests(view, node)
    stops = []
    for boot in view.boots_of(node):
        if boot.manner == BootManner.CLEAN and boot.end is not None:
            booted_us = boot.start.us if boot.start is not None else 0
            request = requests.after(max(boot.end.us - REQUEST_US, booted_us) - 1) or boot.end
            # In a short boot, three minutes would reach back to the request of the shutdown before.
            stops.append((max(booted_us, min(boot.end.us - 3 * MINUTE, request.us)), boot.end.us))
    return SpanIndex(stops, lambda stop: stop)


def is_starting(view: TimelineIndex, node: str, at: Instant | None) -> bool:
    """Return whether a logged boot began in the last two minutes, when network and storage are still coming up."""
    return at is not None and view.starts_of_boots(node).any_between(at.us - 2 * MINUTE, at.us)


def end_of_logs_us(view: TimelineIndex) -> int:
    """Return the time of the last line of any node, or 0."""
    end = end_of_logs(view)
    return end.us if end else 0


def newest_of(dumps: Iterable[Snapshot]) -> Snapshot | None:
    """Return the latest of these command outputs. One without a time counts as the oldest."""
    return max(dumps, key=lambda dump: dump.at.us if dump.at else 0, default=None)


def _end_of_observation(view: TimelineIndex, node: str, episode: Episode) -> Instant | None:
    """Return the latest time up to which another message about this problem would have been seen.

    That is normally the last time at which the node is known to have been running. If the episode's lines come from the
    output of `systemctl status`, the time at which that command was run counts if it is later.
    """
    cited = {line.path for line in episode.evidence}
    statuses = view.snapshots_of(node, "unit_status")
    dumps = (dump for dump in statuses if not cited.isdisjoint(line.path for line in dump.evidence))
    taken = (time_of_unit_status(view, node, row) for dump in dumps for row in dump.rows)
    return max(filter(None, (view.last_sign(node), *taken)), default=None)


def time_of_unit_status(view: TimelineIndex, node: str, row: Mapping[str, str]) -> Instant | None:
    """Return the earliest time at which systemd can have printed `since <time>; <age> ago`."""
    since = row_time(view, node, row.get("since", ""))
    age = _AGE.match(row.get("age", ""))
    if since is None or age is None:
        return None
    amount, unit = age.group(1, 2)
    return since.plus(int(amount) * _SECONDS_OF[unit])


def _are_hung_tasks_muted(view: TimelineIndex, node: str, last: Instant) -> bool:
    """Return whether the kernel had used up its reports of hung tasks by its next check. Older kernels do not say so."""
    span = view.booted_us(node, last), last.us + HUNG_TASK_CHECK_US
    reports = view.events_between(node, *span, "hung_task")[-_HUNG_TASK_REPORTS:]
    is_announced = bool(view.events_between(node, *span, "kernel.hung_task_limit"))
    return is_announced or sum(event.count for _, event in reports) >= _HUNG_TASK_REPORTS


class NodeEpisodes(Struct):
    """Collects the episodes of one node while its log is read.

    `going_on` holds the open episodes by key, and `over` the intervals of the finished ones. An episode finishes after
    `quiet_us` without a message, or with its boot unless `outlives_boot` is set. Episodes that `is_grave` rejects are
    dropped.

    With `is_polled`, a daemon repeats the message while the problem lasts, so a much later end of the boot is not the
    end of the episode. With `marks_startup`, the field `phase` is `starting` for an episode that passed with the startup.
    """

    view: TimelineIndex
    node: str
    quiet_us: int
    outlives_boot: bool = False
    is_polled: bool = False
    marks_startup: bool = False
    is_grave: Callable[[Episode], bool] = lambda _: True
    going_on: dict[tuple[str, ...], Episode] = field(default_factory=dict)
    over: list[Interval] = field(default_factory=list)

    def add(
        self, at: Instant | None, event: Event, subject: str, state: str, fields: dict[str, str], *apart: str
    ) -> Episode:
        """Add a message to its episode and return that episode.

        `fields` are used only for a new episode. Messages that differ in `apart` belong to separate episodes.
        """
        key = (subject, state, *apart)
        earlier = self.going_on.get(key)
        self.close_if_over(key, earlier.first_repetition(at, event) if earlier else at)
        if key not in self.going_on:
            self.going_on[key] = Episode(subject, state, at, at, self.quiet_us, fields=fields)
        self.going_on[key].add(at, event)
        return self.going_on[key]

    def close_if_over(self, key: tuple[str, ...], at: Instant | None) -> None:
        """Close an episode if its quiet time or its boot had ended by that time."""
        episode = self.going_on.get(key)
        if episode is None or episode.last is None or at is None:
            return
        end = None if self.outlives_boot else boot_end_after(self.view, self.node, episode.last)
        if at.us - episode.last.us > episode.quiet_us or (end is not None and end.us < at.us):
            self._close_by_silence(key)

    def end(self, key: tuple[str, ...], at: Instant | None, why: ClosedBy) -> None:
        """Close an episode because a message shows that the problem is over."""
        self.close_if_over(key, at)
        self._close(key, at, why)

    def recover(self, key: tuple[str, ...], event: Event) -> None:
        """Close an episode with the line that shows its recovery, and cite that line."""
        self.close_if_over(key, event.at)
        if episode := self.going_on.get(key):
            episode.cite_end(event.evidence[:1])
        self._close(key, event.at, ClosedBy.BACK)

    def close(self) -> list[Interval]:
        """Close the remaining episodes as far as the log shows an end, and return all intervals."""
        for key in list(self.going_on):
            self._close_by_silence(key)
        return self.over

    def leave_open(self) -> list[Interval]:
        """Return all intervals, leaving the remaining episodes without an end, because silence does not end them."""
        for key in list(self.going_on):
            self._close(key, None, ClosedBy.NOTHING)
        return self.over

    def _close_by_silence(self, key: tuple[str, ...]) -> None:
        """Close an episode (a series of messages about one problem) for which no recovery was logged.

        If the log covers the whole quiet time after the last message, the episode ends at that message. Otherwise it
        ends with its boot, or gets no end if that boot has not ended. Before that, a repeating message that stopped
        much earlier is handled separately. That step may already close the episode, in which case the final close does
        nothing.
        """
        last, quiet_us = self.going_on[key].last, self.going_on[key].quiet_us
        if last is not None and self.view.covered(self.node, last, last.plus(quiet_us / SECOND)):
            is_muted = self.going_on[key].last_kind == "hung_task" and _are_hung_tasks_muted(self.view, self.node, last)
            self._close(key, last, ClosedBy.LAST_MESSAGE if is_muted else ClosedBy.QUIET)
        else:
            end = boot_end_after(self.view, self.node, last)
            watched_until = end or _end_of_observation(self.view, self.node, self.going_on[key])
            if quiet_us != FOREVER_US and self.going_on[key].is_overdue(watched_until):
                self._handle_stopped_repeats(key, end)
            self._close(key, end, ClosedBy.BOOT_END if end is not None else ClosedBy.NOTHING)

    def _handle_stopped_repeats(self, key: tuple[str, ...], boot_end: Instant | None) -> None:
        """Handle an episode whose message stopped repeating long before the end of its boot or of the log.

        If the boot has no known end, the episode stays open and records its last message. If the boot ended, a polled
        problem is closed at its last message, and any other is left for the caller to close with the boot.
        """
        episode = self.going_on[key]
        if boot_end is None:
            episode.note_lapse()
        elif self.is_polled:
            self._close(key, episode.last, ClosedBy.LAST_MESSAGE)

    def _close(self, key: tuple[str, ...], at: Instant | None, why: ClosedBy) -> None:
        """End an episode, if it is open, and keep its interval unless `is_grave` rejects it."""
        episode = self.going_on.pop(key, None)
        if episode is None or not self.is_grave(episode):
            return
        if self.marks_startup:
            episode.fields["phase"] = "starting" if self._has_passed_with_startup(episode, at, why) else ""
        self.over.append(episode.as_interval(at, why))

    def _has_passed_with_startup(self, episode: Episode, end: Instant | None, why: ClosedBy) -> bool:
        """Return whether a problem began and ended while its node was starting. One that outlasts that is a failure."""
        first, last = episode.start, episode.last
        if first is None or last is None or not is_starting(self.view, self.node, first):
            return False
        boot_end = boot_end_after(self.view, self.node, last) if why is ClosedBy.QUIET else None
        if boot_end and is_still_repeating(first, last, boot_end):
            return False  # The errors stopped only because the node went down again.
        if why not in (ClosedBy.NOTHING, ClosedBy.BOOT_END):
            return is_starting(self.view, self.node, end or last)
        would_log_recovery = episode.quiet_us == FOREVER_US
        if would_log_recovery or not is_starting(self.view, self.node, last):
            return False
        return not is_still_repeating(first, last, end or self.view.last_sign(self.node) or last)
