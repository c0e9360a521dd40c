"""Selects the logins and sudo commands of large logs, in which other nodes and monitoring agents cause thousands."""

import re
from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping

from pveforensics.common.grouping import group_by_key
from pveforensics.rulepack.signatures import SignatureIndex
from pveforensics.sources.logs.routine.file_lines import RoutineLog
from pveforensics.sources.logs.routine.gathered import Numbers
from pveforensics.sources.logs.routine.habits import HABIT

_KINDS = frozenset({"session.opened", "session.closed", "sudo.command"})
_MOST_PERSONAL = 1_000
"""A user with more logins in one file is automated, even if each address is rare."""
_PERSON = b""
"""The origin of the lines that are a person's in any case."""
_PID_AND_ORIGIN = re.compile(
    rb"[\[:](?:(?<=:)|(?<=\[)(\d+)\]:) (?:Accepted \S+ for (\S+ from \S+)|pam_unix(\(login)?| *(\S+ : (?:TTY=[pt])?))"
)
"""The origin is a user with an address, or a user of sudo. A logout and a login at a console have none.

It begins with `[pid]: ` or `: `. A class as the first element lets the search skip all other characters quickly.
"""


def find_session_lines(log: RoutineLog, index: SignatureIndex) -> Numbers:
    """Return the positions of all logins, logouts and sudo commands in a log."""
    return log.places_of(index, lambda signature: signature.kind in _KINDS)


def select_session_lines(
    log: RoutineLog, positions: Numbers, parsed_logins: Collection[bytes], peers: Collection[str]
) -> Iterator[int]:
    """Yield the positions of the lines that can be a person's: those at a terminal, and those of a rare origin.

    `parsed_logins` has the PIDs of the logins that are not routine, such as those with a password.
    The newest logins from the addresses of `peers` are kept too, because they are the only trace of a replication run.
    """
    origin_of_pid = dict.fromkeys(parsed_logins, _PERSON)
    lines_by_origin: dict[bytes, list[int]] = defaultdict(list)
    counts: dict[bytes, int] = defaultdict(int)
    unpaired = []
    for position, found in log.search(_PID_AND_ORIGIN, positions):
        pid, client, console, sudo_user = found.groups()
        if client:
            origin = origin_of_pid[pid] = client
            counts[client] += 1
        elif sudo_user:
            origin = _PERSON if b"TTY=" in sudo_user else sudo_user
            counts[sudo_user] += 1
        elif pid in origin_of_pid:
            origin = origin_of_pid.pop(pid)
        elif console or pid in parsed_logins:
            origin = _PERSON
        else:
            unpaired.append(position)
            continue
        lines_by_origin[origin].append(position)
    for origin in lines_by_origin.keys() - _automated_origins(counts):
        yield from lines_by_origin[origin]
    for address in peers:
        yield from lines_by_origin.get(f"root from {address}".encode(), [])[-HABIT:]
    # The first logouts can end the logins of the previous file.
    yield from unpaired[:HABIT]


def _automated_origins(counts: Mapping[bytes, int]) -> set[bytes]:
    """Return the frequent origins, and all of a user who keeps logging in from new addresses, as a build server does."""
    rare = (origin for origin, count in counts.items() if count <= HABIT)
    automated = {origin for origin, count in counts.items() if count > HABIT}
    for origins in group_by_key((origin.partition(b" ")[0], origin) for origin in rare).values():
        if sum(counts[origin] for origin in origins) > _MOST_PERSONAL:
            automated.update(origins)
    return automated
