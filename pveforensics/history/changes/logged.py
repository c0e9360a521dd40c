"""The changes that tasks, commands and logins show, as candidates for the cause of a later failure."""

import re
from collections.abc import Iterator, Mapping, Sequence

from msgspec.structs import replace

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.history.actions.cluster import find_maintenance
from pveforensics.history.actions.resources import actor_of
from pveforensics.history.episodes import is_starting
from pveforensics.history.guests.guest_requests import requests_between
from pveforensics.history.jobs.tasks import CHANGES, NodeTask, tasks_of_node
from pveforensics.index.evidence import lines_of_rows
from pveforensics.index.row_times import row_time
from pveforensics.index.sorted_times import SortedTimes
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import BootManner, Change, Event, Evidence, Snapshot
from pveforensics.model.changes import ValueSource
from pveforensics.model.wording import guest_label
from pveforensics.setup.service_table import ServiceRole, units_with
from pveforensics.timebase import DAY, MINUTE, SECOND, Instant

_TOPICS_OF_TASKS = {
    "auth-realm-sync": "routine",
    "clustercreate": "cluster",
    "clusterjoin": "cluster",
    "qmrollback": "rollback",
    "vzrollback": "rollback",
}
_MEMBERS = "cluster:members"
_COROSYNC_CONF = "file:/etc/pve/corosync.conf"
_COROSYNC_RELOAD = f"{_COROSYNC_CONF}:reload"
_SUBJECTS_OF_EVENTS = {
    "pmxcfs_corosync_conf_written": _COROSYNC_CONF,
    "corosync_config_reload": _COROSYNC_RELOAD,
    "change.node_added": _MEMBERS,
    "change.node_removed": _MEMBERS,
}
_SERVICE_COMMAND = LazyPattern(r"systemctl \w+ (?P<unit>[\w-]+)")
_HA_MODE_COMMAND = LazyPattern(r"(?:dis)?arm-ha\b")
_GUEST = LazyPattern(r"\b(?:vm|ct):\d+")


def find_logged_changes(view: TimelineIndex) -> Iterator[Change]:
    """Yield the logged changes of all nodes."""
    for action in find_maintenance(view):
        what = f"{action.part} of {action.resource.name if action.resource else action.node} was {action.verb}d"
        yield Change(action.at, action.node, what, "config", action.evidence, "cluster", subject="ha:mode")
    for node in view.nodes:
        for read in (_tasks, _cluster_changes, _network_restarts, _ha_commands, _zfs_commands, _logins):
            yield from read(view, node)


def without_side_effects(every: Sequence[Change]) -> Iterator[Change]:
    """Yield the sorted changes, without the subject of those that only carry out another one.

    A join rewrites corosync.conf, and corosync reloads each new version of that file.
    """
    joins = SortedTimes.build(change.at for change in every if change.at and change.subject == _MEMBERS)
    edits = SortedTimes.build(change.at for change in every if change.at and change.subject == _COROSYNC_CONF)
    for change in every:
        if change.at is None or not change.subject.startswith(_COROSYNC_CONF):
            yield change
            continue
        around = change.at.us - MINUTE, change.at.us + MINUTE
        follows_edit = change.subject == _COROSYNC_RELOAD and edits.any_between(*around)
        yield replace(change, subject="") if follows_edit or joins.any_between(*around) else change


def _tasks(view: TimelineIndex, node: str) -> Iterator[Change]:
    """Yield the tasks that changed a guest, a storage, a service or the cluster."""
    for task in tasks_of_node(view, node):
        # A network reload that ends in an error has still applied all that it could.
        has_effect = task.has_succeeded or (task.type, task.tid) == ("srvreload", "networking")
        if task.type not in CHANGES or not has_effect:
            continue
        # A numeric ID is a VMID, except in tasks for Ceph, services and storages, where it may be an OSD number.
        guest = "" if task.type.startswith(("ceph", "srv", "zfs", "lvm", "dir")) else task.guest
        what = _describe_task(task, guest)
        change = Change(task.start, node, what, "task", _lines_of_task(view, task, guest), _topic_of_task(task), guest)
        yield replace(change, actor=actor_of(*task.evidence), subject=_subject_of_task(view, task, guest))


def _lines_of_task(view: TimelineIndex, task: NodeTask, guest: str) -> tuple[Evidence, ...]:
    """Return the line with the result of a task, and the one by which its action is known."""
    nearby = requests_between(view, guest, task.start.us - SECOND, task.start.us + SECOND) if task.start else ()
    of_action = (line for request in nearby if request.type == task.type for line in request.evidence[:1])
    return tuple(dict.fromkeys((*task.evidence[:1], *of_action)))


def _subject_of_task(view: TimelineIndex, task: NodeTask, guest: str) -> str:
    if task.type.startswith("srv"):
        return f"service:{task.tid}"
    if not guest:
        return _MEMBERS if task.type in ("clustercreate", "clusterjoin") else f"task:{task.type}"
    # A new guest replaces nothing that had been working, and an `update VM` line says more than its task.
    is_logged = task.type == "qmconfig" and view.events_with(task.node, "vmid", task.tid, "guest.updated")
    return "" if is_logged or task.type in ("qmcreate", "vzcreate", "qmclone") else f"guest:{guest}"


def _describe_task(task: NodeTask, guest: str) -> str:
    """Return the clause that describes a task's change, with its guest or other object filled in."""
    if task.type == "srvreload" and task.tid == "networking":
        return "the network configuration was applied"
    text: str = CHANGES[task.type]
    if task.tid:
        return text.format(guest_label(guest) or task.tid)
    # The task names no object, so `ZFS pool {} was created` becomes `a ZFS pool was created`.
    is_about_guest = text.startswith("{}") or " of {}" in text
    return text.format("a guest") if is_about_guest else re.sub(r"^(.*) \{\}", r"a \1", text)


def _topic_of_task(task: NodeTask) -> str:
    """Return the topic of a task's change: `cluster`, `rollback`, `routine` or an empty string for none.

    A task for a service (`srv...`) is routine unless it stops the service or the cluster depends on that service.
    """
    if not task.type.startswith("srv"):
        return _TOPICS_OF_TASKS.get(task.type, "")
    if task.tid in units_with(ServiceRole.CLUSTER):
        return "cluster"
    return "" if task.type == "srvstop" else "routine"


def _cluster_changes(view: TimelineIndex, node: str) -> Iterator[Change]:
    """Yield new versions of corosync.conf, added or removed nodes, and network or cluster commands."""
    for at, event in view.dated_events(node, *_SUBJECTS_OF_EVENTS, "change.network_command"):
        change = Change(at, node, _describe_cluster_change(event), "config", event.evidence[:1], topic="cluster")
        subject = _SUBJECTS_OF_EVENTS.get(event.kind) or _subject_of_command(event.fields["command"])
        yield replace(change, actor=actor_of(*change.evidence), subject=subject)


def _network_restarts(view: TimelineIndex, node: str) -> Iterator[Change]:
    """Yield each time that the network of a running node was taken down.

    `ifdown` logs nothing, but its hook makes chrony mark the time servers that have lost their route as offline.
    A change of the node's address has the same effect.
    """
    reported_us = 0
    for at, event in view.dated_events(node, "service.started", "time.source"):
        is_start = event.fields.get("unit") == "networking"
        is_restart = not _is_start_of_boot(view, node, at) if is_start else event.fields.get("state") == "offline"
        if is_restart and at.us - reported_us > MINUTE and _was_in_service(view, node, at):
            reported_us = at.us
            deed = "stopped or restarted" if is_start else "stopped or reconfigured"
            what = f"the network was {deed} (which can disconnect running guests)"
            yield Change(at, node, what, "task", event.evidence[:1], subject="service:networking")


def _is_start_of_boot(view: TimelineIndex, node: str, at: Instant) -> bool:
    """Return whether the network came up for the first time in a boot. A slow one can be later than the first task."""
    boot = view.boot_at(node, at)
    if boot is None or boot.start is None or not is_starting(view, node, at):
        return False
    earlier = view.events_between(node, boot.start.us, at.us - 1, "service.started")
    return all(event.fields.get("unit") != "networking" for _, event in earlier)


def _was_in_service(view: TimelineIndex, node: str, at: Instant) -> bool:
    """Return whether a node had begun to run tasks since its boot, and was not shutting down."""
    boot = view.boot_at(node, at)
    is_shutting_down = view.ends_of_boots(node, BootManner.CLEAN).any_between(at.us, at.us + 5 * MINUTE)
    if boot is None or boot.start is None or is_shutting_down:
        return False
    return view.times_of(node, "task.start", "task.end").any_between(boot.start.us, at.us)


def _subject_of_command(command: str) -> str:
    on_service = _SERVICE_COMMAND.match(command)
    return f"service:{on_service['unit']}" if on_service else f"command:{command}"


def _describe_cluster_change(event: Event) -> str:
    """Return the clause that describes a change to the cluster, such as `node pve3 was added to the cluster`."""
    fields = event.fields
    match event.kind:
        case "pmxcfs_corosync_conf_written":
            return f"corosync.conf was updated to version {fields['version']}"
        case "corosync_config_reload":
            return "corosync reloaded its configuration"
        case "change.network_command":
            return f"user {fields['user']} ran `{fields['command'][:100]}`"
        case "change.node_added":
            return f"node {fields['node']} was added to the cluster"
        case _:
            return f"node {fields['node']} was removed from the cluster"


def _ha_commands(view: TimelineIndex, node: str) -> Iterator[Change]:
    """Yield the requests to the HA manager. One that moves or stops a guest changes no setting."""
    for at, event in view.dated_events(node, "crm_command"):
        command = event.fields["command"][:100]
        change = Change(at, node, f"HA received the command `{command}`", "config", event.evidence[:1])
        if _HA_MODE_COMMAND.match(command):
            yield replace(change, subject="ha:mode", topic="cluster")
        elif guest := _GUEST.search(command):
            yield replace(change, topic="routine", guest=guest[0])


def _zfs_commands(view: TimelineIndex, node: str) -> Iterator[Change]:
    """Yield the commands in `zpool history`. An earlier command shows the old value of a property."""
    for dump in view.snapshots_of(node, "zpool_history")[-1:]:
        changes = [_zfs_command(view, dump, row) for row in dump.rows if changes_zfs_setup(row)]
        last_of_key: dict[tuple[str, str], int] = {}
        for position, change in enumerate(changes):
            earlier = last_of_key.get((change.subject, change.key))
            if earlier is not None and change.key not in ("", "name"):
                changes[position] = replace(change, old=changes[earlier].new, old_source=ValueSource.LOG)
                changes[earlier] = replace(changes[earlier], reverted_at=change.at)
            last_of_key[change.subject, change.key] = position
        yield from changes


def changes_zfs_setup(row: Mapping[str, str]) -> bool:
    """Return whether a command changed a pool or dataset, unlike a snapshot or the import at each boot."""
    is_operation = "@" in row["arguments"] or row["action"] in ("zpool import", "zpool clear")
    return bool(row["arguments"].strip()) and not is_operation


def _zfs_command(view: TimelineIndex, dump: Snapshot, row: Mapping[str, str]) -> Change:
    """Return one command. It has no actor, because the history names root for whatever Proxmox VE runs."""
    program, _, action = row["action"].partition(" ")
    arguments = row["arguments"].split()
    kind = "pool" if program == "zpool" else "dataset"
    what = f"`{row['action']} {row['arguments'][:200]}` was run"
    change = Change(row_time(view, dump.node, row["at"]), dump.node, what, "config", lines_of_rows(dump, row))
    if action in ("set", "inherit"):
        key, _, value = arguments[0].partition("=")
        return replace(change, subject=f"{kind}:{arguments[-1]}", key=key, new=value)
    if action == "rename":
        change = replace(change, key="name", old=arguments[0], new=arguments[-1], old_source=ValueSource.LOG)
    return replace(change, subject=f"{kind}:{arguments[0]}")


def _logins(view: TimelineIndex, node: str) -> Iterator[Change]:
    """Yield a change for the first password login of root on each day.

    Logins with an SSH key are left out, because the nodes use keys to log in to each other.
    """
    days: set[int] = set()
    for at, event in view.dated_events(node, "auth.success", "ssh_password_login"):
        if event.fields.get("user") in ("root", "root@pam") and at.us // DAY not in days:
            days.add(at.us // DAY)
            yield Change(at, node, "user root logged in", "login", event.evidence[:1], topic="login")
