"""Finds the routine lines of a file that are close to an event or that form a storm."""

import re
from collections.abc import Iterator, Sequence

import numpy as np

from pveforensics.rulepack.signatures import SignatureIndex
from pveforensics.sources.logs.routine.file_lines import RoutineLog
from pveforensics.sources.logs.routine.gathered import Mask, Numbers, storms_of
from pveforensics.sources.logs.routine.line_times import FileTimes, TimeSpan
from pveforensics.sources.readings import MatchedLine
from pveforensics.sources.task_types import CONSOLE_TASKS
from pveforensics.timebase import DAY, HOUR, MINUTE, SECOND

NEAR_US = MINUTE
"""An action that started within this time of an event may be related to it."""

BEFORE_US = 10 * MINUTE
"""An action that started within this time before a quorum loss, fencing or boot may have caused it."""

REPEATED_US = 2 * MINUTE
"""Messages that corosync repeats within this time before a cluster event may be signs of the same problem."""

MAILED_US = 5 * MINUTE
"""A mail that was sent within this time after an event may report it. HA reports a node once it is fenced."""

AUTOSTART_US = 2 * HOUR
"""A node has started its guests within this time of its boot."""

LOCKED_US = DAY
"""The time that is examined before a lock error with an unknown guest. A task may hold a lock for this long."""

HEAVY = frozenset(
    {
        "boot_started",
        "boot_separator",
        "corosync_quorum_lost",
        "pmxcfs_quorum_lost",
        "watchdog_expired",
        "ha_lock_lost",
        "corosync_started",
        "corosync_stopping",
        "node_shutdown_requested",
        "node_reboot_requested",
        "node_poweroff_requested",
    }
)
"""The events before which a longer period is examined."""

APART = frozenset(
    {"task.end", "backup.job_end", "backup.guest_start", "backup.guest_end", "service.started", "service.stopped"}
)
"""Kinds of routine lines that concern only their own guest, task or service. Closeness in time is irrelevant."""

STACK = frozenset({"corosync", "pmxcfs", "pve-ha-lrm", "pve-ha-crm", "watchdog-mux"})
NETWORK = ("nic_", "net.", "bond_", "network_")
"""`STACK` are the programs of the cluster stack. `NETWORK` are the prefixes of the kernel's network events."""

_GUEST_PORT, _MAIL, _MOUNT = "bridge_port_state", "mail.sent", "filesystem.mounted"

DENSE, DENSE_LONG = 5, 20
"""The number of lines in one minute, and in ten minutes, that make a storm, such as corosync's Retransmit List."""

APART_US = 2 * MINUTE
"""A pause longer than this separates two storms."""

_CONSOLE = re.compile(f":(?:{'|'.join(sorted(CONSOLE_TASKS))}):".encode())
_CONTAINER = re.compile(rb"Started pve-container@")


class NewsOfLog:
    """The periods around the events ("news") of one log in which its routine lines matter."""

    def __init__(
        self,
        news: Sequence[MatchedLine],
        times: FileTimes,
        boots: Sequence[TimeSpan],
        reported: Sequence[TimeSpan] = (),
    ) -> None:
        """Compute the periods in which routine log lines, such as task starts, may explain an event.

        `news` are the events of this log, and `boots` are the downtimes of all nodes. Every event gets a period for
        actions that may have caused it, which is longer for a major event such as a quorum loss. A cluster or network
        event also gets one for repeated corosync messages, and a network event one for the bridge ports of guests.
        A lock error without a VMID gets the whole day before it. All lines of the `reported` periods matter.
        """
        self.moments: list[int] = []
        self._action_periods: list[TimeSpan] = []
        self._cluster_periods: list[TimeSpan] = []
        self._port_periods: list[TimeSpan] = []
        self._mail_periods: list[TimeSpan] = []
        self._lock_periods: list[TimeSpan] = []
        self._boots = boots  # Thousands of task logs have no routine lines, and need no periods around these.
        self._reported = reported
        for record in news:
            if record.stamp is None:
                continue
            at = times.moment_of(record.line, record.stamp)
            self.moments.append(at)
            lead_us = BEFORE_US if record.kind in HEAVY else NEAR_US
            self._action_periods.append(_stretch_around(times, record, at, lead_us))
            if record.kind in HEAVY:
                self._mail_periods.append(TimeSpan(at - BEFORE_US, at + MAILED_US))
            if record.program in STACK or record.kind.startswith(NETWORK):
                self._cluster_periods.append(_stretch_around(times, record, at, REPEATED_US))
            if record.kind.startswith((*NETWORK, "bridge_")):
                self._port_periods.append(_stretch_around(times, record, at, NEAR_US))
            if record.kind == "lock.guest_locked" and not record.fields.get("vmid"):
                self._lock_periods.append(TimeSpan(at - LOCKED_US, at))

    def _around_boots(self, after_us: int) -> list[TimeSpan]:
        """Return a period for each end of a downtime, because the node may have been down for weeks."""
        return [TimeSpan(at - BEFORE_US, at + after_us) for boot in self._boots for at in boot]

    def near_lines(self, log: RoutineLog, index: SignatureIndex) -> set[int]:
        """Return the positions of the routine log lines that are close enough to an event to matter.

        These are actions, such as task starts, close to an event or a boot. Opening a console does not count as one.
        Also included are rapidly repeated messages (storms) close to a cluster event, the ports of guests close to a
        network event, the mails that may report an event, the starts of containers after a boot, and all lines in the
        day before a lock error without a VMID.
        """
        signatures = log.columns.signature
        kinds = np.array([signature.kind for signature in index.signatures])
        is_storm = storms_of(index)
        is_action = ~is_storm & ~np.isin(kinds, [*APART, _GUEST_PORT, _MAIL, _MOUNT])
        is_near = _are_within(log, [*self._action_periods, *self._around_boots(NEAR_US)])
        actions = np.flatnonzero(is_action[signatures] & is_near)
        consoles = {position for position, _ in log.search(_CONSOLE, actions)}
        others = _are_within(log, [*self._lock_periods, *self._reported])
        others |= is_storm[signatures] & _are_within(log, self._cluster_periods)
        others |= (kinds == _GUEST_PORT)[signatures] & _are_within(log, self._port_periods)
        is_mail = (kinds == _MAIL)[signatures]
        others |= is_mail & _are_within(log, [*self._mail_periods, *self._around_boots(MAILED_US)])
        others[self._first_after_events(log, is_mail)] = True
        # All tasks that start guests are kept here too. Without its task, a start would pass for a restart from inside.
        after_boots = [TimeSpan(boot.until, boot.until + AUTOSTART_US) for boot in self._boots]
        units = np.flatnonzero((kinds == "service.started")[signatures] & _are_within(log, after_boots))
        others[[position for position, _ in log.search(_CONTAINER, units)]] = True
        return {*actions.tolist()} - consoles | {*np.flatnonzero(others).tolist()}

    def _first_after_events(self, log: RoutineLog, is_mail: Mask) -> Numbers:
        """Return the position of the first mail after each event, if it follows soon enough to report the event."""
        mails = log.order[is_mail[log.order]]
        moments = np.array(self.moments, np.int64)
        # The mail can be logged just before the line that it reports.
        following = np.searchsorted(log.at[mails], moments - SECOND)
        has_mail = following < len(mails)
        firsts = mails[following[has_mail]]
        timely: Numbers = firsts[log.at[firsts] <= moments[has_mail] + MAILED_US]
        return timely

    def are_near(self, log: RoutineLog) -> Mask:
        """Return a mask of the lines that are close to any event or in the last minutes of the log."""
        end = log.moments.end or 0
        periods = [*self._action_periods, *self._around_boots(NEAR_US), *self._cluster_periods, *self._reported]
        return _are_within(log, [*periods, TimeSpan(end - BEFORE_US, end)])


def _are_within(log: RoutineLog, spans: list[TimeSpan]) -> Mask:
    """Return a mask of the lines within any of the periods."""
    moments = log.at[log.order]
    begins = np.searchsorted(moments, [span.since for span in spans])
    ends = np.searchsorted(moments, [span.until for span in spans], "right")
    # Each period adds 1 at its first line and subtracts 1 after its last, so the running sum is positive inside.
    changes = np.bincount(begins, minlength=len(log) + 1) - np.bincount(
        np.maximum(begins, ends), minlength=len(log) + 1
    )
    within = np.empty(len(log), np.bool_)
    within[log.order] = np.cumsum(changes)[:-1] > 0
    return within


def _stretch_around(times: FileTimes, record: MatchedLine, at: int, before: int) -> TimeSpan:
    """Return the period from `before` microseconds ahead of a record to `NEAR_US` after its last repetition."""
    until = times.moment_of(record.line, record.last) if record.last is not None else at
    return TimeSpan(at - before, until + NEAR_US)


def find_storms(log: RoutineLog, index: SignatureIndex) -> Iterator[int]:
    """Yield the positions of the lines to keep of each frequently repeated message in a log.

    The lines of a message are split into groups at each pause. A message that is harmless in small numbers, such as
    corosync's Retransmit List, keeps every group that is dense enough to be a storm. A message that is never routine
    (`everyday` is None) keeps the first line of each group. Both also keep their first and last line, which show that
    the program was logging. Other routine messages are skipped.
    """
    numbers = log.columns.signature[log.order]
    # `bincount` replaces `unique`, whose imports alone would take longer than this function.
    for number in np.flatnonzero(np.bincount(numbers)).tolist():
        signature = index.signatures[number]
        if signature.everyday is not None and not signature.storm:
            continue
        places = log.order[numbers == number]
        yield from (int(places[0]), int(places[-1]))
        moments, durations = log.at[places], (log.columns.last - log.columns.moment)[places]
        group_starts = np.concatenate(
            (np.zeros(1, np.int64), np.flatnonzero(moments[1:] - (moments + durations)[:-1] > APART_US) + 1)
        )
        is_dense = _is_storm(moments, log.columns.times[places])
        if signature.everyday is None:
            yield from places[group_starts].tolist()
        elif is_dense.any():
            has_storm = np.logical_or.reduceat(is_dense, group_starts)
            yield from places[np.repeat(has_storm, np.diff(np.append(group_starts, len(places))))].tolist()


def _is_storm(moments: Numbers, counts: Numbers) -> Mask:
    """Return a mask of the lines that end a sliding window of one or ten minutes with enough lines for a storm."""
    sums = np.concatenate((np.zeros(1, np.int64), np.cumsum(counts)))
    crowded = np.zeros(len(moments), np.bool_)
    for width, enough in ((NEAR_US, DENSE), (10 * MINUTE, DENSE_LONG)):
        crowded |= sums[1:] - sums[np.searchsorted(moments, moments - width)] >= enough
    return crowded
