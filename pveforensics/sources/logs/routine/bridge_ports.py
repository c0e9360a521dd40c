"""Selects the routine lines that show when the ports of guests left their bridge, and when they returned."""

import re
from collections.abc import Container, Iterator, Sequence
from itertools import pairwise

import numpy as np

from pveforensics.common.grouping import group_by_key
from pveforensics.rulepack.signatures import SignatureIndex
from pveforensics.sources.logs.routine.file_lines import RoutineLog
from pveforensics.sources.logs.routine.gathered import Mask, Numbers
from pveforensics.sources.readings import ScannedLog
from pveforensics.timebase import SECOND

_LAST_TEARDOWNS = 20
_LINES_PER_TEARDOWN = 500
_MOST_KEPT_WHOLE = 1_000
"""A log with this few lines on ports keeps more than their edges, because the NIC of a container can come late."""
_TEARDOWN_US = 2 * SECOND
"""A bridge that is taken down disables all of its ports within this time."""
_PORT = re.compile(
    rb"vmbr\w+: port \d+\((?P<port>[a-z]+(?P<vmid>\d+)[ip](?P<nic>\d+))\) entered (?P<state>disabled|forwarding)"
)
"""The routine lines were chosen by a literal, so they also have other states and the bridges of the firewall."""
_DISABLED = b"disabled state"


def select_ports(scan: ScannedLog, log: RoutineLog, index: SignatureIndex) -> Iterator[int]:
    """Yield when guest ports left and returned, for each of the last times at which a bridge may have dropped them.

    The last change of each port is kept too, because a port would otherwise seem to be still detached.
    """
    positions = log.places_of(index, lambda signature: signature.kind == "bridge_port_state")
    lines = log.columns.line[positions]
    uplinks = [record for record in scan.records if record.kind == "bridge_port_down"][-_LAST_TEARDOWNS:]
    is_disabled = log.eight_bytes(positions, len(_DISABLED)).view("S8") == _DISABLED[:8]
    joint_exits = lines[_starts_of_joint_exits(log, positions, is_disabled)].tolist()
    teardowns = (*(uplink.line for uplink in uplinks), *joint_exits[-_LAST_TEARDOWNS:])
    if not teardowns:
        return
    following = {position for line in teardowns for position in positions[lines >= line][:_LINES_PER_TEARDOWN].tolist()}
    if len(positions) <= _MOST_KEPT_WHOLE:
        yield from following
    disabled = positions[is_disabled]
    uplink_times = [log.moments.moment_of(uplink.line, uplink.stamp) for uplink in uplinks if uplink.stamp]
    with_uplink = disabled[_count_near(log.at[disabled], np.array(uplink_times, np.int64)) > 0]
    with_others = disabled[_count_near(log.at[disabled], log.at[disabled]) > 1]
    exits = following.intersection(with_others.tolist()).union(with_uplink.tolist())
    later = positions[lines >= min(teardowns)]
    last_changes = set({line["port"]: position for position, line in log.search(_PORT, later)}.values())
    yield from last_changes
    # A NIC gets another port when its firewall is toggled.
    changes = (
        (line.group("vmid", "nic"), (position, line["state"])) for position, line in log.search(_PORT, positions)
    )
    for states in group_by_key(changes).values():
        yield from _edges_of_exits(states, exits, last_changes)


def _count_near(times: Numbers, others: Numbers) -> Numbers:
    """Return how many of the other times can be part of the same teardown as each time."""
    ordered = np.sort(others)
    return np.searchsorted(ordered, times + _TEARDOWN_US, "right") - np.searchsorted(ordered, times - _TEARDOWN_US)


def _edges_of_exits(states: Sequence[tuple[int, bytes]], exits: Container[int], last: Container[int]) -> Iterator[int]:
    """Yield the lines of one NIC from its last attachment before each exit to its return.

    Its `last` line gets the same context, without which a repetition would pass for an exit. Its first attachment may
    be the return from an exit in the previous file.
    """
    attachments = [number for number, (_, state) in enumerate(states) if state == b"forwarding"]
    yield from (states[number][0] for number in attachments[:1])
    for attached, returned in pairwise((-1, *attachments, len(states))):
        detached = states[attached + 1 : returned]
        if detached and (detached[0][0] in exits or detached[-1][0] in last):
            yield from (position for position, _ in states[max(attached, 0) : returned + 1])


def _starts_of_joint_exits(log: RoutineLog, positions: Numbers, is_disabled: Mask) -> list[int]:
    """Return the index of the first line of each series in which several ports were disabled at once."""
    continues = is_disabled[:-1] & is_disabled[1:] & (np.diff(log.at[positions]) <= SECOND)
    edges = np.flatnonzero(np.diff(continues, prepend=False, append=False)).tolist()
    series = {first: positions[first : last + 1] for first, last in zip(edges[::2], edges[1::2], strict=True)}
    return [first for first, own in series.items() if len({line["port"] for _, line in log.search(_PORT, own)}) > 1]
