"""Chooses the rows that name a login, as the only sign of who made a change."""

from bisect import bisect_left, bisect_right
from collections.abc import Sequence

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.record import AssessedIncident
from pveforensics.incidents.sequence.entries import TOGETHER_US, Entry
from pveforensics.incidents.sequence.leads import has_open_cause
from pveforensics.model.actions import Login
from pveforensics.model.sequence import RowKind
from pveforensics.timebase import HOUR, SECOND, Meaning

_MOST_IN_AN_HOUR = 12
"""A client that logs in more often is a script, and one of its logins precedes any event."""


def logins_between(index: CaseIndex, first_us: int, last_us: int) -> Sequence[Login]:
    """Return the logins of people that began in a period."""
    logins = index.case.history.logins
    begin = bisect_left(logins, first_us, key=lambda login: login.start.us)
    return logins[begin : bisect_right(logins, last_us, key=lambda login: login.start.us)]


def add_logins(index: CaseIndex, incident: AssessedIncident, entries: Sequence[Entry]) -> list[Entry]:
    """Return the rows with root's login before the start and the end of a fault whose cause is unknown."""
    root = incident.cause.finding
    if not has_open_cause(incident) or root.is_node_end:
        return list(entries)
    start = next((entry for entry in entries if entry.kind is RowKind.FAILURE and root in entry.findings), None)
    if start is None or _find_login(index, start) is None:
        return list(entries)
    ends = (entry for entry in entries if entry.kind is RowKind.RECOVERY and root.end and entry.at.us == root.end.us)
    edges = (start, next(ends, None))
    return [replace(entry, login=_find_login(index, entry)) if entry in edges else entry for entry in entries]


def name_logins_once(rows: Sequence[Entry]) -> list[Entry]:
    """Return the rows, of which one names each account and address: the first that is marked, or else a key row."""
    logins = {row: login for row in rows if row.actions and (login := row.actions[0].live_login)}
    by_origin = group_by_key(((login.user, login.address), row) for row, login in logins.items())
    naming = {min(alike, key=lambda row: (not row.mark, not row.is_key)) for alike in by_origin.values()}
    return [replace(row, repeats_login=True) if row in logins and row not in naming else row for row in rows]


def _find_login(index: CaseIndex, entry: Entry) -> Login | None:
    if entry.at.meaning is not Meaning.ITSELF:
        return None
    recent = logins_between(index, entry.at.us - TOGETHER_US, entry.at.us + SECOND - 1 - entry.at.us % SECOND)
    own = [login for login in recent if login.user == "root" and login.node in entry.nodes and login.address]
    if not own:
        return None
    login = own[-1]
    earlier = logins_between(index, login.start.us - HOUR, login.start.us)
    alike = [other for other in earlier if (other.node, other.address) == (login.node, login.address)]
    return login if len(alike) <= _MOST_IN_AN_HOUR else None
