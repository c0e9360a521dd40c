"""Selects the logins and sudo commands of large logs, in which other nodes and monitoring agents cause thousands."""

import re
from collections import Counter
from collections.abc import Iterator

from pveforensics.rulepack.signatures import SignatureIndex
from pveforensics.sources.logs.routine.file_lines import RoutineLog
from pveforensics.sources.logs.routine.gathered import Numbers
from pveforensics.sources.logs.routine.habits import HABIT

_KINDS = frozenset({"session.opened", "session.closed", "sudo.command"})
_PID_AND_ORIGIN = re.compile(
    rb"[\[:](?:(?<=:)|(?<=\[)(\d+)\]:) (?:Accepted \S+ for (\S+ from \S+)|pam_unix| *(\S+ : (?:TTY=[pt])?))"
)
"""The origin is a user with an address, or a user of sudo. A logout and a login at a console have none.

It begins with `[pid]: ` or `: `. A class as the first element lets the search skip all other characters quickly.
"""


def find_session_lines(log: RoutineLog, index: SignatureIndex) -> Numbers:
    """Return the positions of all logins, logouts and sudo commands in a log."""
    return log.places_of(index, lambda signature: signature.kind in _KINDS)


def select_session_lines(log: RoutineLog, positions: Numbers) -> Iterator[int]:
    """Yield the positions of the lines that can be a person's: those at a terminal, and those of a rare origin."""
    counts = Counter(found[2] or found[3] for _, found in log.search(_PID_AND_ORIGIN, positions))
    automated_pids = set()
    for position, found in log.search(_PID_AND_ORIGIN, positions):
        pid, client, sudo_user = found.groups()
        if sudo_user:
            if b"TTY=" in sudo_user or counts[sudo_user] <= HABIT:
                yield position
        elif client and counts[client] > HABIT:
            automated_pids.add(pid)
        elif pid in automated_pids:
            automated_pids.remove(pid)
        else:
            yield position
