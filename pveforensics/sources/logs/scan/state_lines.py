"""Folds the lines that set a state, such as that of a link or of quorum, without changing the order of the states.

Other frequent lines are added to an earlier record of their minute. That would put a loss before the recovery that it
followed, or a recovery before its loss.
"""

from __future__ import annotations

from collections.abc import Hashable
from typing import TYPE_CHECKING, NamedTuple

from pveforensics.timebase import MINUTE, SECOND

if TYPE_CHECKING:
    from pveforensics.sources.logs.scan.records import RecordDraft

_LINK_LOSSES = frozenset({"knet_link_down", "nic_link_down"})
_LINK_RETURNS = frozenset({"knet_link_up", "knet_mtu_reset", "nic_link_up"})
_OF_LINKS = _LINK_LOSSES | _LINK_RETURNS | {"knet_no_active_links", "knet_active_links", "knet_best_link"}

STATE_KINDS = _OF_LINKS | {
    "bond_all_slaves_down",
    "bond_slave_down",
    "corosync_members",
    "corosync_quorum_gained",
    "corosync_quorum_lost",
    "corosync_sync_joined",
    "corosync_sync_left",
    "corosync_sync_members",
    "crm_node_state_changed",
    "crm_status_changed",
    "ha_lock_acquired",
    "ha_lock_lost",
    "lrm_status_changed",
    "pmxcfs_members",
    "pmxcfs_quorum_gained",
    "pmxcfs_quorum_lost",
    "totem_leave_not_received",
    "totem_membership_changed",
}
"""The kinds of events that trackers read as a sequence, so that each line undoes or continues the one before it."""

FEW_FLAPS = 100
"""Up to this number of flaps in a log, each has its own records."""

_FOLDED_US = 10 * MINUTE
_LONGEST_PAUSE_US = MINUTE
"""After a longer pause, the next flap begins a network episode of its own."""
_SAME_LENGTH_US = 2 * SECOND
"""A heartbeat and a timestamp in whole seconds each make the length of a flap vary by one."""


class StateLine(NamedTuple):
    """A line with its record. `message` is equal for lines that say the same in the same boot."""

    message: Hashable
    at_us: int
    draft: RecordDraft


class StateLines:
    """The state lines of one host, in file order. A flap is all lines from the loss of a link to the next loss."""

    def __init__(self) -> None:
        self._flap: list[StateLine] = []
        self._has_returned = False
        self._model: list[StateLine] = []
        """The previous flap, whose records also count its repetitions."""
        self._flaps = 0
        self._latest: StateLine | None = None

    def record_to_repeat(self, message: Hashable, at_us: int) -> RecordDraft | None:
        """Return the record of the latest line if this one only repeats it, which changes no state."""
        latest = self._latest
        is_repeat = (
            latest is not None and latest.message == message and latest.at_us // _FOLDED_US == at_us // _FOLDED_US
        )
        return latest.draft if latest and is_repeat else None

    def add(self, line: StateLine) -> list[RecordDraft]:
        """Add a line, and return the records of the flap before it if earlier records now count them.

        The last flap of a series keeps its records, so the last state and its time are those of the log.
        """
        self._latest = line
        kind = line.draft.record.kind
        if kind not in _OF_LINKS:
            # A flap that changed a membership or the quorum is an outage of its own.
            self._flap, self._model, self._has_returned = [], [], False
            return []
        folded = []
        if kind in _LINK_LOSSES and self._has_returned:
            folded = self._end_flap(line.at_us)
        if self._flap or kind in _LINK_LOSSES:
            self._flap.append(line)
            self._has_returned |= kind in _LINK_RETURNS
        return folded

    def _end_flap(self, next_us: int) -> list[RecordDraft]:
        flap, model = self._flap, self._model
        self._flap, self._has_returned = [], False
        self._flaps += 1
        is_in_series = 0 <= next_us - flap[-1].at_us <= _LONGEST_PAUSE_US
        if not (is_in_series and self._flaps > FEW_FLAPS and _is_repetition(flap, model)):
            self._model = flap if is_in_series else []
            return []
        for line, first in zip(flap, model, strict=True):
            draft = line.draft
            first.draft.repeat(max(draft.count, draft.leveled), draft.record.line, draft.last or draft.record.stamp)
        return [line.draft for line in flap]


def _is_repetition(flap: list[StateLine], model: list[StateLine]) -> bool:
    """Return whether a flap has the lines of an earlier one of the same ten minutes, at about the same intervals."""
    if len(flap) != len(model) or flap[0].at_us // _FOLDED_US != model[0].at_us // _FOLDED_US:
        return False
    delay_us = flap[0].at_us - model[0].at_us
    return all(
        line.message == first.message and abs(line.at_us - first.at_us - delay_us) <= _SAME_LENGTH_US
        for line, first in zip(flap, model, strict=True)
    )
