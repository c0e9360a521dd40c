"""Selects the routine lines that show when the ports of guests left their bridge, and when they returned."""

import re
from collections.abc import Iterator, Sequence
from itertools import pairwise
from typing import NamedTuple

from pveforensics.rulepack.signatures import SignatureIndex
from pveforensics.sources.logs.routine.file_lines import RoutineLog
from pveforensics.sources.readings import ScannedLog
from pveforensics.timebase import SECOND

_LAST_TEARDOWNS = 20
_LINES_PER_TEARDOWN = 500
_CHANGE = re.compile(rb"\((?P<port>\w+)\) entered (?P<state>\w+)")


class _PortLine(NamedTuple):
    position: int
    port: bytes
    is_disabled: bool


def select_ports(scan: ScannedLog, log: RoutineLog, index: SignatureIndex) -> Iterator[int]:
    """Yield the changes of guest ports from each of the last times at which a bridge may have dropped them.

    The last change of each port is kept too, because a port would otherwise seem to be still detached.
    """
    positions = log.places_of(index, lambda signature: signature.kind == "bridge_port_state")
    changes = [
        _PortLine(position, change["port"], change["state"] == b"disabled")
        for position, change in log.search(_CHANGE, positions)
    ]
    uplinks = [record.line for record in scan.records if record.kind == "bridge_port_down"]
    teardowns = (*uplinks[-_LAST_TEARDOWNS:], *_first_lines_of_joint_exits(log, changes)[-_LAST_TEARDOWNS:])
    if not teardowns:
        return
    lines = log.columns.line[positions]
    for line in teardowns:
        yield from positions[lines >= line][:_LINES_PER_TEARDOWN].tolist()
    yield from {change.port: change.position for change in changes}.values()


def _first_lines_of_joint_exits(log: RoutineLog, changes: Sequence[_PortLine]) -> list[int]:
    """Return the number of the first line of each series in which several ports were disabled at once."""
    firsts = []
    is_in_series = False
    for first, second in pairwise(changes):
        are_disabled = first.is_disabled and second.is_disabled
        continues = are_disabled and log.at[second.position] - log.at[first.position] <= SECOND
        if continues and not is_in_series and first.port != second.port:
            firsts.append(int(log.columns.line[first.position]))
            is_in_series = True
        is_in_series &= bool(continues)
    return firsts
