"""Selects the routine lines that show when the ports of guests left their bridge, and when they returned."""

import re
from collections.abc import Iterator

import numpy as np

from pveforensics.rulepack.signatures import SignatureIndex
from pveforensics.sources.logs.routine.file_lines import RoutineLog
from pveforensics.sources.logs.routine.gathered import Numbers
from pveforensics.sources.readings import ScannedLog
from pveforensics.timebase import SECOND

_LAST_TEARDOWNS = 20
_LINES_PER_TEARDOWN = 500
_PORT = re.compile(rb"\((\w+)\) entered ")
_DISABLED = b"disabled state"


def select_ports(scan: ScannedLog, log: RoutineLog, index: SignatureIndex) -> Iterator[int]:
    """Yield the changes of guest ports from each of the last times at which a bridge may have dropped them.

    The last change of each port is kept too, because a port would otherwise seem to be still detached.
    """
    positions = log.places_of(index, lambda signature: signature.kind == "bridge_port_state")
    lines = log.columns.line[positions]
    uplinks = [record.line for record in scan.records if record.kind == "bridge_port_down"]
    joint_exits = lines[_starts_of_joint_exits(log, positions)].tolist()
    teardowns = (*uplinks[-_LAST_TEARDOWNS:], *joint_exits[-_LAST_TEARDOWNS:])
    for line in teardowns:
        yield from positions[lines >= line][:_LINES_PER_TEARDOWN].tolist()
    if teardowns:
        later = positions[lines >= min(teardowns)]
        yield from {port[1]: position for position, port in log.search(_PORT, later)}.values()


def _starts_of_joint_exits(log: RoutineLog, positions: Numbers) -> list[int]:
    """Return the index of the first line of each series in which several ports were disabled at once."""
    is_disabled = log.eight_bytes(positions, len(_DISABLED)).view("S8") == _DISABLED[:8]
    continues = is_disabled[:-1] & is_disabled[1:] & (np.diff(log.at[positions]) <= SECOND)
    edges = np.flatnonzero(np.diff(continues, prepend=False, append=False)).tolist()
    series = {first: positions[first : last + 1] for first, last in zip(edges[::2], edges[1::2], strict=True)}
    return [first for first, own in series.items() if len({port[1] for _, port in log.search(_PORT, own)}) > 1]
