"""Selects the logins and sudo commands of large logs, in which other nodes and monitoring agents cause thousands."""

import re
from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence, Sized
from typing import NamedTuple

import numpy as np

from pveforensics.common.grouping import group_by_key
from pveforensics.rulepack.signatures import SignatureIndex
from pveforensics.sources.logs.routine import KEPT_OF_NODE
from pveforensics.sources.logs.routine.file_lines import RoutineLog
from pveforensics.sources.logs.routine.gathered import Numbers
from pveforensics.sources.logs.routine.habits import HABIT

_KINDS = frozenset({"session.opened", "session.closed", "sudo.command"})
_MOST_PERSONAL = 1_000
"""A user with more logins in one file is automated, even if each address is rare."""
_PID_AND_ORIGIN = re.compile(
    rb"[\[:](?:(?<=:)|(?<=\[)(\d+)\]:) (?:Accepted \S+ for (\S+ from \S+)|pam_unix(\(login)?| *(\S+ : (?:TTY=[pt])?))"
)
"""The origin is a user with an address, or a user of sudo. A logout and a login at a console have none.

It begins with `[pid]: ` or `: `. A class as the first element lets the search skip all other characters quickly.
"""


def find_session_lines(log: RoutineLog, index: SignatureIndex) -> Numbers:
    """Return the positions of all logins, logouts and sudo commands in a log."""
    return log.places_of(index, lambda signature: signature.kind in _KINDS)


class SessionLines(NamedTuple):
    """The positions of the lines of sessions in one log."""

    personal: Sequence[int]
    """Those that can be a person's: the lines at a terminal, and those of a rare origin."""
    frequent: Mapping[bytes, Numbers]
    """The other logins and sudo commands by their origin, except for the logins of the nodes."""
    logouts: Mapping[int, int]
    """The logout of each login."""


class NodeAddresses(NamedTuple):
    """The addresses from which the nodes log in to each other."""

    every: Collection[str] = ()
    replicating: Collection[str] = ()
    """The newest logins from these are kept, because they are the only trace of a replication run.

    So are those with the same last octet in another network, such as that for migration.
    """


def sort_session_lines(
    log: RoutineLog, positions: Numbers, parsed_logins: Collection[bytes], peers: NodeAddresses
) -> SessionLines:
    """Divide the lines at these positions by their origin.

    `parsed_logins` has the PIDs of the logins that are not routine, such as those with a password.
    """
    open_by_pid: dict[bytes, int] = {}
    by_origin: dict[bytes, list[int]] = defaultdict(list)
    logouts: dict[int, int] = {}
    personal: list[int] = []
    unpaired: list[int] = []
    for position, found in log.search(_PID_AND_ORIGIN, positions):
        pid, client, console, sudo_user = found.groups()
        if client:
            open_by_pid[pid] = position
            by_origin[client].append(position)
        elif sudo_user:
            (personal if b"TTY=" in sudo_user else by_origin[sudo_user]).append(position)
        elif pid in open_by_pid:
            logouts[open_by_pid.pop(pid)] = position
        else:
            (personal if console or pid in parsed_logins else unpaired).append(position)
    automated = _automated_origins(by_origin)
    personal += _lines_of_people_and_replication(by_origin, automated, peers)
    personal += [logouts[position] for position in personal if position in logouts]
    # The first logouts can end the logins of the previous file.
    personal += unpaired[:HABIT]
    return SessionLines(personal, _lines_from_outside(by_origin, automated, peers), logouts)


def _lines_of_people_and_replication(
    by_origin: Mapping[bytes, Sequence[int]], automated: Collection[bytes], peers: NodeAddresses
) -> Iterator[int]:
    for origin in by_origin.keys() - automated:
        yield from by_origin[origin]
    for origin in _origins_of_replication(by_origin, peers):
        yield from by_origin[origin][-KEPT_OF_NODE:]


def _origins_of_replication(origins: Collection[bytes], peers: NodeAddresses) -> set[bytes]:
    numbers = {_root_from(address).rpartition(b".")[2] for address in peers.replicating}
    return {each for each in origins if each.startswith(_root_from("")) and each.rpartition(b".")[2] in numbers}


def _lines_from_outside(
    by_origin: Mapping[bytes, Sequence[int]], automated: Mapping[bytes, bytes], peers: NodeAddresses
) -> dict[bytes, Numbers]:
    """Return the lines of the automated origins that are not nodes, by their name."""
    of_nodes = _origins_of_replication(by_origin, peers).union(map(_root_from, peers.every))
    outside = group_by_key((name, by_origin[origin]) for origin, name in automated.items() if origin not in of_nodes)
    return {name: np.sort(np.concatenate(parts)) for name, parts in outside.items()}


def _root_from(address: str) -> bytes:
    return f"root from {address}".encode()


def _automated_origins(lines: Mapping[bytes, Sized]) -> dict[bytes, bytes]:
    """Return the frequent origins, and all of a user who keeps logging in from new addresses, as a build server does.

    Each has a name, which is the same for all those of such a user.
    """
    automated = {origin: origin for origin, own in lines.items() if len(own) > HABIT}
    rare = group_by_key((origin.partition(b" ")[0], origin) for origin in lines if origin not in automated)
    for user, origins in rare.items():
        if sum(len(lines[origin]) for origin in origins) > _MOST_PERSONAL:
            automated |= dict.fromkeys(origins, user)
    return automated
