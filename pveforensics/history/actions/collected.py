"""The actions that no system log has, and whose traces `collect` takes from other places."""

import re
from collections.abc import Iterator, Mapping, Sequence
from functools import partial
from itertools import filterfalse

from msgspec.structs import replace

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.history.actions.commands import interpret_command, is_read_only, with_command
from pveforensics.history.actions.edits import with_answer, with_options
from pveforensics.history.actions.logins import logins_at
from pveforensics.history.actions.resources import CONFIGURATION, METADATA, guest_resource, resource_on, vmids_in
from pveforensics.history.changes.edits import find_edits
from pveforensics.history.changes.packages import find_package_changes
from pveforensics.history.guests.guest_ids import name_guest
from pveforensics.history.jobs.tasks import NodeTask, tasks_of_node
from pveforensics.index.cluster_log import updates_without_journal
from pveforensics.index.evidence import lines_of_rows, whole_number
from pveforensics.index.row_times import DatedRow, dated_rows, row_time
from pveforensics.index.sorted_times import SortedTimes
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Event
from pveforensics.model.actions import TRUSTED_KEYS, Action, ActionTrace, Verb
from pveforensics.model.dependencies import ResourceKind
from pveforensics.model.edit_phrases import EditPhrase
from pveforensics.setup.versions.settings import INTERFACES
from pveforensics.timebase import FOREVER_US, HOUR, MINUTE, SECOND, Instant, Meaning

_LONGEST_COMMAND = 200
_SAME_LINE_US = 2 * SECOND
_EARLY_BOOT_US = 30 * SECOND
_DENIED = "Permission denied"
_PROXY_RETRY_US = 10 * SECOND
"""pveproxy replaces failed workers every 5 seconds, so a denial that persists is logged again within this time."""
_RETRY_US = 10 * MINUTE
_WRITTEN_BY_PROGRAMS = (
    "/etc/.git/",
    "/etc/cron.d/vzdump",
    "/etc/iproute2/rt_tables.d/ifupdown2_",
    "/etc/network/run",
)
_COPY_OF_PMXCFS = "/etc/corosync/corosync.conf"
_WRITTEN_BY_RELOAD = "/etc/network/interfaces.d/sdn"
_RENAMED_VOLUME = re.compile(r"\S+[ /](?P<old>[\w.+-]+) (?:\S+/)?(?P<new>[\w.+-]+)")
_ZFS_SETTINGS = ("zfs set", "zfs inherit", "zfs rename", "zpool set")
"""These commands are listed as changes, with their values."""
_SUFFIX_OF_COPY = LazyPattern(r"(?:\.~\d+)?~$|[._-](?:bak|backup|old|orig|save)(?:[._-]?\d[\d._-]*)?$")
_SAVED_GUEST_FILE = LazyPattern(r"/root/\d+\.conf")


def find_changed_files(view: TimelineIndex) -> Iterator[Action]:
    """Yield the last change of each listed file, unless a package or an edit with known values accounts for it."""
    packages = list(find_package_changes(view))
    upgrades = {
        node: SortedTimes.build(change.at for change in packages if change.at and change.node == node)
        for node in view.nodes
    }
    # Older times may merely be those of the installation.
    logs_begin_us = {
        node: min((log.start.us for log in view.coverage_of(node)), default=FOREVER_US) for node in view.nodes
    }
    compared = {(edit.node, edit.file, edit.at.us) for edit in find_edits(view) if edit.at}
    changes = _without_saved_copies(list(_changes_apart_from_boots(view, "changed_files")))
    for listed in filterfalse(partial(_is_part_of_reload, view), changes):
        at, node, row, _ = listed
        if row["path"].startswith(_WRITTEN_BY_PROGRAMS) or at.us < logs_begin_us.get(node, FOREVER_US):
            continue
        is_unpacked = not _was_written(row) and upgrades[node].any_between(at.us - MINUTE, at.us + MINUTE)
        if not is_unpacked and (node, row["path"], at.us) not in compared:
            yield _file_action(listed, ResourceKind.FILE)


def find_published_keys(view: TimelineIndex) -> Iterator[Action]:
    """Yield when the cluster got its copy of a new SSH host key. `pvecm updatecerts` logs nothing."""
    keys = list(dated_rows(view, "ssh_host_keys", "modified"))
    created = {(key.node, key.row["fingerprint"]): key.at for key in keys if key.row["origin"] == "own"}
    for at, _, row, lines in keys:
        node = row.get("node", "")
        since = created.get((node, row["fingerprint"]))
        if row["origin"] == "cluster" and since and since < at and view.covered(node, since, since):
            trust = resource_on(node, ResourceKind.FUNCTION, TRUSTED_KEYS)
            phrase = EditPhrase("publish", f"the new SSH host key of {node}", "to the cluster")
            yield Action(at, node, Verb.CHANGE, trust, ActionTrace.FILE_TIME, lines, is_harmless=True, phrase=phrase)


def _is_part_of_reload(view: TimelineIndex, listed: DatedRow) -> bool:
    """Return whether pmxcfs, or the task that applies the network configuration, renamed or generated a file."""
    path = listed.row["path"]
    if path == _COPY_OF_PMXCFS:
        writes = view.times_of(listed.node, "pmxcfs_corosync_conf_written", "pmxcfs_started")
        is_logged = view.covered(listed.node, listed.at, listed.at)
        return not is_logged or writes.any_between(listed.at.us - _EARLY_BOOT_US, listed.at.us + _EARLY_BOOT_US)
    is_renamed = path == INTERFACES and not _was_written(listed.row)
    if not is_renamed and not path.startswith(_WRITTEN_BY_RELOAD):
        return False
    tasks = (task for task in tasks_of_node(view, listed.node) if (task.type, task.tid) == ("srvreload", "networking"))
    return any(_began_within(task, listed.at.us - _SAME_LINE_US, listed.at.us + SECOND) for task in tasks)


def _without_saved_copies(changes: Sequence[DatedRow]) -> Iterator[DatedRow]:
    """Yield the changes, except for the copies made before an edit. A file that was only renamed has no original left."""
    edited_us = {(listed.node, listed.row["path"]): listed.at.us for listed in changes}
    for listed in changes:
        path = listed.row["path"]
        original = _SUFFIX_OF_COPY.sub("", path)
        precedes_edit = original != path and edited_us.get((listed.node, original), 0) >= listed.at.us - SECOND
        if not (precedes_edit or _SAVED_GUEST_FILE.fullmatch(original)):
            yield listed


def find_changed_paths(view: TimelineIndex) -> Iterator[Action]:
    """Yield the changes of what guests and jobs refer to. They write to their directories and images themselves."""
    for listed in _changes_apart_from_boots(view, "referenced_paths"):
        row = listed.row
        is_script = row["type"] == "file" and (":snippets/" in row["volume"] or not row["volume"])
        is_manual = is_script or not _was_written(row) or _is_made_for_failed_start(view, listed)
        if is_manual and not row["path"].startswith("/dev/"):
            yield _file_action(listed, ResourceKind.PATH)


def _is_made_for_failed_start(view: TimelineIndex, listed: DatedRow) -> bool:
    """Return whether a directory was created or filled in a login, right before the start that followed a failed one."""
    at, node, row, _ = listed
    if row["type"] != "directory" or row["volume"] or not logins_at(view, node, at.us - SECOND, at.us + SECOND):
        return False
    starts = [task for task in tasks_of_node(view, node) if task.type == "vzstart" and task.start]
    failed = {task.tid for task in starts if not task.has_succeeded and _began_within(task, at.us - HOUR, at.us)}
    return any(task.tid in failed and _began_within(task, at.us, at.us + _RETRY_US) for task in starts)


def _began_within(task: NodeTask, first_us: int, last_us: int) -> bool:
    return task.start is not None and first_us <= task.start.us <= last_us


def find_granted_permissions(view: TimelineIndex) -> Iterator[Action]:
    """Yield a change of each file that was denied to pveproxy and no longer is. Its next write erased the time."""
    for node in view.nodes:
        denials = _last_denials(view, node)
        for dump in view.snapshots_of(node, "proxy_paths")[-1:]:
            for row in (row for row in dump.rows if row["path"] in denials and "w" in row["access"]):
                denial = denials[row["path"]]
                at = denial.last or denial.at
                has_stopped = at and dump.at and at.us < dump.at.us - _PROXY_RETRY_US
                if at and has_stopped and not _has_later_change(view, node, row["path"], at):
                    file = resource_on(node, ResourceKind.FILE, row["path"])
                    lines = (*lines_of_rows(dump, row), *denial.evidence[-1:])
                    after = at.meant_as(Meaning.LAST_LINE)
                    action = Action(after, node, Verb.CHANGE, file, ActionTrace.FILE_TIME, lines, is_inferred=True)
                    yield replace(action, part="the owner or mode")


def _last_denials(view: TimelineIndex, node: str) -> dict[str, Event]:
    errors = (error for _, error in view.dated_events(node, "service.proxy_error") if _DENIED in error.fields.values())
    return {error.fields.get("file", ""): error for error in errors}


def _has_later_change(view: TimelineIndex, node: str, path: str, since: Instant) -> bool:
    """Return whether a change of a file or its directory is listed with its time."""
    paths = (path, path.rpartition("/")[0])
    rows = (row for dump in view.snapshots_of(node, "changed_files") for row in dump.rows if row["path"] in paths)
    return any(at and at.us >= since.us - SECOND for at in (row_time(view, node, row["changed"]) for row in rows))


def _was_written(row: Mapping[str, str]) -> bool:
    """Return whether the last change of a file was to its content. An editor renames it just after writing it."""
    return abs(whole_number(row["changed"]) - whole_number(row["modified"])) <= 1


def _changes_apart_from_boots(view: TimelineIndex, kind: str) -> Iterator[DatedRow]:
    """Yield the listed changes, except those of metadata during a boot. systemd-tmpfiles sets owners and modes then."""
    for listed in dated_rows(view, kind, "changed"):
        at, node, row, _ = listed
        is_booting = view.starts_of_boots(node).any_between(at.us - _EARLY_BOOT_US, at.us + _EARLY_BOOT_US)
        if not is_booting or _was_written(row) or logins_at(view, node, at.us - SECOND, at.us + SECOND):
            yield listed


def _file_action(listed: DatedRow, kind: ResourceKind) -> Action:
    at, node, row, lines = listed
    resource = resource_on(node, kind, row["path"])
    action = Action(at, resource.node, Verb.CHANGE, resource, ActionTrace.FILE_TIME, lines, is_inferred=True)
    if _was_written(row):
        return action
    # The times cannot distinguish chown from chmod or mv.
    owner = row.get("user") or ("root" if row["uid"] == "0" else f"UID {row['uid']}")
    detail = f"(now owner {owner}, mode {row['mode']})"
    return replace(action, part=METADATA, detail=detail, is_harmless=_is_usual_directory(row))


def _is_usual_directory(row: Mapping[str, str]) -> bool:
    """Return whether a directory of the system has its normal owner and mode. Others may need another owner."""
    usual_mode = "0700" if row["path"] in ("/root", "/root/.ssh") else "0755"
    is_of_system = row["path"].startswith(("/etc", "/root", "/usr"))
    return is_of_system and (row["type"], row["uid"], row["mode"]) == ("directory", "0", usual_mode)


def find_network_runs(view: TimelineIndex) -> Iterator[Action]:
    """Yield the runs of ifupdown2. After an error it still applies the rest, so its exit status proves no failure."""
    for at, node, row, lines in dated_rows(view, "network_runs", "time"):
        # The networking unit runs ifup and ifdown for all interfaces, and the journal shows that.
        if row["program"] == "ifreload" or row["interfaces"] not in ("", "lo"):
            command = f"{row['program']} {row['interfaces'] or '-a'}"[:_LONGEST_COMMAND]
            action = Action(at, node, Verb.RUN, None, ActionTrace.EFFECT, lines, command=command)
            yield from interpret_command(view, replace(action, has_succeeded=row["exit"] == "0" or None))


def find_storage_commands(view: TimelineIndex) -> Iterator[Action]:
    """Yield the commands that LVM archived, and those in `zpool history` that are not listed as changes."""
    for listed in dated_rows(view, "lvm_commands", "time"):
        yield from _storage_actions(view, listed, listed.row["program"], ResourceKind.VOLUME_GROUP, listed.row["vg"])
    for listed in dated_rows(view, "zpool_history", "at"):
        at, node, row, _ = listed
        if row["of_job"] or not row["arguments"] or row["action"] in _ZFS_SETTINGS:
            continue
        is_booting = view.starts_of_boots(node).any_between(at.us - 2 * MINUTE, at.us + MINUTE)
        if not (is_booting and row["action"] == "zpool import"):
            pool = re.split(r"[/@ ]", row["arguments"])[0]
            yield from _storage_actions(view, listed, row["action"], ResourceKind.POOL, pool)


def _storage_actions(
    view: TimelineIndex, listed: DatedRow, program: str, kind: ResourceKind, name: str
) -> Iterator[Action]:
    """Yield a removal of volumes, or an action on the guest whose volume a command names, or on its pool or group."""
    at, node, row, lines = listed
    command = f"{program} {row['arguments']}".strip()
    # LVM also archives its metadata for a query, such as that of pvestatd, if its last copy is out of date.
    if "_vzdump" in command or "@vzdump" in command or "-fleece-" in command or is_read_only(command):
        return
    action = with_command(Action(at, node, Verb.RUN, None, ActionTrace.EFFECT, lines), command)
    if program in ("zfs destroy", "lvremove"):
        yield from interpret_command(view, action)
        return
    vmids = vmids_in([row["arguments"]])
    if program == "lvrename" and not vmids and (renamed := _RENAMED_VOLUME.fullmatch(row["arguments"])):
        device = resource_on(node, ResourceKind.FILE, f"/dev/{name}/{renamed['old']}")
        yield replace(action, verb=Verb.RENAME, resource=device, detail=f"to /dev/{name}/{renamed['new']}")
        return
    resource = guest_resource(name_guest(view, vmids[0])) if vmids else resource_on(node, kind, name)
    yield replace(action, resource=resource, is_routine=program.startswith("zfs snap"))


def find_updates_without_journal(view: TimelineIndex) -> Iterator[Action]:
    """Yield the edits of guests that only the cluster log has, because the journal of their node is missing."""
    for update in updates_without_journal(view):
        guest = guest_resource(update.guest)
        edit = Action(update.at, update.node, Verb.CHANGE, guest, ActionTrace.TASK, update.lines, update.user)
        # The names of the options decide whether the edit can bear on a failure.
        options = with_options(edit, update.options).options
        edit = replace(edit, part=CONFIGURATION, options=options, logged_options=update.options)
        yield with_answer(view, edit, update.program)
