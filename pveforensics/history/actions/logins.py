"""The periods in which somebody had a shell on a node."""

from collections.abc import Iterator, Mapping, Sequence

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key, only_name
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.common.span_index import SpanIndex, span_of_times
from pveforensics.history.actions.commands import has_run_unlogged_work
from pveforensics.history.jobs.tasks import all_tasks, tasks_of_node
from pveforensics.index.by_node import remembered
from pveforensics.index.evidence import lines_of_rows, pid_of_line
from pveforensics.index.row_times import row_time
from pveforensics.index.sorted_times import SortedTimes
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model.actions import Login
from pveforensics.timebase import DAY, HOUR, MINUTE, SECOND, Instant

_TASKS_THAT_CALL_TIMEDATECTL = ("vzstart", "vzreboot", "vzcreate", "vzrestore")
_LOGIN_TO_NODE = LazyPattern(r"HostKeyAlias=(?P<node>[\w.-]+)[^@]* root@(?P<address>[\d.]+) ")
_LONGEST_COLLECTION_US = 10 * MINUTE
_SHELL_LOGIN_US = 5 * SECOND
_BEFORE_COLLECTION_US = 30 * SECOND
"""The collection begins within this time of its own login."""


@remembered
def find_logins(view: TimelineIndex) -> tuple[Login, ...]:
    """Return the logins of people on all nodes by their start. The nodes also log in to each other."""
    peers = nodes_by_address(view)
    every = (_as_web_shell(view, login) if login.address in peers else login for login in _all_logins(view))
    return tuple(sorted((login for login in every if login.address not in peers), key=lambda login: login.start.us))


@remembered
def nodes_by_address(view: TimelineIndex) -> dict[str, str]:
    """Return the node that has each corosync, management or migration address."""
    nodes = {address: member.name for member in view.members for address in member.addresses}
    listed = (row for dump in view.dumps("members") for row in dump.rows if row.get("ip"))
    return dict(_in_other_networks(view, nodes)) | nodes | {row["ip"]: row.get("name", "") for row in listed}


def _in_other_networks(view: TimelineIndex, nodes: Mapping[str, str]) -> Iterator[tuple[str, str]]:
    """Yield addresses with their nodes. If one node keeps its last octet in another network, its peers do so too."""
    owners = group_by_key((address.rpartition(".")[2], node) for address, node in nodes.items())
    by_octet = {octet: only_name(set(names)) for octet, names in owners.items()}
    for node, address in set(_logged_addresses(view)):
        network, _, own_octet = address.rpartition(".")
        if network and by_octet.get(own_octet) == node:
            yield from ((f"{network}.{octet}", owner) for octet, owner in by_octet.items() if owner)


def _logged_addresses(view: TimelineIndex) -> Iterator[tuple[str, str]]:
    """Yield each node with the address that it resolved for itself, or at which a replication job tried to reach it."""
    for node in view.nodes:
        yield from ((node, start.fields.get("ip", "")) for start in view.events_of(node, "pmxcfs_started"))
        errors = (failure.fields.get("error", "") for failure in view.events_of(node, "replication.job_failed"))
        yield from ((login["node"], login["address"]) for error in errors if (login := _LOGIN_TO_NODE.search(error)))


@remembered
def _all_logins(view: TimelineIndex) -> list[Login]:
    return [login for node in view.nodes for login in _logins_of_node(view, node)]


def _as_web_shell(view: TimelineIndex, login: Login) -> Login:
    """Return a login from a peer as that of a person, if it began with a shell in the web interface of that peer."""
    shells = view.remember("web shells", lambda: _starts_of_web_shells(view))
    is_shell = shells.any_between(login.start.us - _SHELL_LOGIN_US, login.start.us + SECOND)
    return replace(login, address="") if is_shell else login


def _starts_of_web_shells(view: TimelineIndex) -> SortedTimes:
    return SortedTimes.build(task.start for task in all_tasks(view) if task.type == "vncshell" and task.start)


def sole_login(view: TimelineIndex, node: str, first_us: int, last_us: int) -> Login | None:
    """Return the login from which something was done in a period, if no other can have been used.

    A lasting login from a peer may be a person's too. A session that was merely left open names nobody.
    """
    logins = logins_at(view, node, first_us, last_us)
    if len({(login.user, login.address) for login in logins}) != 1 or not _is_in_use(view, logins[-1], last_us):
        return None
    lasting = view.remember("lasting logins", lambda: index_logins(list(filter(_is_lasting, _all_logins(view)))))
    rivals = (other for other in lasting.touching(first_us, last_us) if node in ("", other.node))
    own_starts = {login.start for login in logins}
    return logins[-1] if all(rival.start in own_starts for rival in rivals) else None


def has_worked_at(view: TimelineIndex, node: str, at: Instant) -> bool:
    """Return whether somebody had just logged in to a node as root, and was still there."""
    logins = logins_at(view, node, at.us, at.us)
    return any(login.user == "root" and at.us - login.start.us <= MINUTE for login in logins)


def _is_lasting(login: Login) -> bool:
    return login.end.us - login.start.us >= MINUTE


def _is_in_use(view: TimelineIndex, login: Login, at_us: int) -> bool:
    """Return whether a session recently gained the rights of root, at its login or through sudo."""
    is_recent_root = login.user == "root" and at_us - login.start.us <= HOUR
    return is_recent_root or has_run_unlogged_work(view, login, at_us)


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
    return is_short and starts_of_collections(view, login.node).any_between(login.start.us - SECOND, last_us)


@remembered
def starts_of_collections(view: TimelineIndex, node: str) -> SortedTimes:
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
