"""The periods in which somebody had a shell on a node."""

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from pveforensics.common.span_index import SpanIndex, span_of_times
from pveforensics.history.jobs.tasks import tasks_of_node
from pveforensics.index.by_node import remembered
from pveforensics.index.evidence import lines_of_rows, pid_of_line
from pveforensics.index.row_times import row_time
from pveforensics.index.sorted_times import SortedTimes
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model.actions import Login
from pveforensics.timebase import DAY, MINUTE, SECOND, Instant

_TASKS_THAT_CALL_TIMEDATECTL = ("vzstart", "vzreboot", "vzcreate", "vzrestore")
_LONGEST_COLLECTION_US = 10 * MINUTE
_BEFORE_COLLECTION_US = 30 * SECOND
"""The collection begins within this time of its own login."""


@remembered
def find_logins(view: TimelineIndex) -> tuple[Login, ...]:
    """Return the logins of all nodes by their start. The nodes also log in to each other, which does not count."""
    peers = {address for member in view.members for address in member.addresses}
    peers.update(row["ip"] for dump in view.dumps("members") for row in dump.rows if row.get("ip"))
    logins = (login for node in view.nodes for login in _logins_of_node(view, node) if login.address not in peers)
    return tuple(sorted(logins, key=lambda login: login.start.us))


@remembered
def find_collections(view: TimelineIndex) -> tuple[Instant, ...]:
    """Return when somebody logged in to collect a bundle, in order of time."""
    sessions = (login for node in view.nodes for login in _logged_sessions(view, node))
    return tuple(sorted(login.start for login in sessions if _is_of_collection(view, login)))


def logins_at(view: TimelineIndex, node: str, first_us: int, last_us: int) -> list[Login]:
    """Return the logins that were open in a period on a node, or on any node if the name is empty."""
    every = view.remember("logins by time", lambda: index_logins(find_logins(view)))
    return [login for login in every.touching(first_us, last_us) if node in ("", login.node)]


def index_logins(logins: Sequence[Login]) -> SpanIndex[Login]:
    """Return the logins for queries by time."""
    return SpanIndex(logins, lambda login: (login.start.us, max(login.start.us, login.end.us)))


def _logins_of_node(view: TimelineIndex, node: str) -> list[Login]:
    logins = list(_logged_sessions(view, node))
    logged = index_logins(logins)
    logins += (
        listed
        for listed in _listed_sessions(view, node)
        if not any(login.user == listed.user for login in logged.around(listed.start, MINUTE))
    )
    return [login for login in logins if not _is_of_collection(view, login)]


def _is_of_collection(view: TimelineIndex, login: Login) -> bool:
    """Return whether a collection began right after a login that did not last."""
    last_us = min(login.end.us, login.start.us + _BEFORE_COLLECTION_US)
    is_short = login.end.us - login.start.us <= _LONGEST_COLLECTION_US
    return is_short and _starts_of_collections(view, login.node).any_between(login.start.us - SECOND, last_us)


@remembered
def _starts_of_collections(view: TimelineIndex, node: str) -> SortedTimes:
    """Return when collections began. An earlier one shows in the service that its call of `timedatectl` starts."""
    stated = (manifest.at for manifest in view.snapshots_of(node, "collect_manifest") if manifest.at)
    calls = (at for at, _ in view.events_with(node, "unit", "systemd-timedated", "service.started"))
    tasks = (task for task in tasks_of_node(view, node) if task.type in _TASKS_THAT_CALL_TIMEDATECTL)
    setups = SpanIndex(tasks, lambda task: span_of_times(task.start, task.end))
    earlier = (at for at in calls if not setups.around(at, SECOND))
    return SortedTimes.build((*stated, *earlier))


def _logged_sessions(view: TimelineIndex, node: str) -> Iterator[Login]:
    """Yield the sessions in the system log. One process logs both the beginning and the end of a session."""
    open_by_pid: dict[str, Login] = {}
    for at, event in view.dated_events(node, "session.opened", "ssh_password_login", "session.closed"):
        pid = pid_of_line(event.text)
        earlier = open_by_pid.pop(pid, None)
        if event.kind == "session.closed":
            if earlier:
                yield replace(earlier, end=min(at, earlier.end))
            continue
        if earlier:
            yield _without_logout(earlier)
        boot = view.boot_at(node, at)
        end = boot.end if boot and boot.end else at
        open_by_pid[pid] = Login(
            node, event.fields["user"], event.fields.get("address", ""), at, end, event.evidence[:1]
        )
    yield from map(_without_logout, open_by_pid.values())


def _without_logout(login: Login) -> Login:
    """Limit a session whose end is not logged. One lost line must not attribute the work of months to it."""
    return replace(login, end=min(login.end, login.start.plus(DAY / SECOND)))


def _listed_sessions(view: TimelineIndex, node: str) -> Iterator[Login]:
    """Yield the sessions that `last` lists. One without a logout lasted until its boot ended."""
    for dump in view.snapshots_of(node, "last"):
        for row in (row for row in dump.rows if row["what"] == "user"):
            start = row_time(view, node, row["start"])
            boot = view.boot_at(node, start) if start and row.get("end_word") in ("still", "crash", "down") else None
            end = boot.end if boot else row_time(view, node, row.get("end", ""))
            if start and end:
                yield Login(node, row["user"], row.get("host", ""), start, end, lines_of_rows(dump, row))
