"""What was changed on the nodes, and when: packages, kernels, corosync.conf, files of /etc/pve, and what people did.

The text of a change is a past-tense clause that can stand as a sentence. Its `topic` says how much it matters.
"""

import re
from collections.abc import Iterator, Mapping, Sequence

from msgspec.structs import replace

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.history.actors import actor_of
from pveforensics.history.configuration import versions
from pveforensics.history.copies_of_etc_pve import written_files
from pveforensics.history.dependencies.service_table import ServiceRole, units_with
from pveforensics.history.evidence import lines_of_rows
from pveforensics.history.meanings import meaning_of
from pveforensics.history.row_times import row_time
from pveforensics.history.sorted_times import SortedTimes
from pveforensics.history.timeline_index import TimelineIndex
from pveforensics.history.trackers.guest.guest_changes import name_guest
from pveforensics.history.trackers.guest.tasks import CHANGES, NodeTask, tasks_of_node
from pveforensics.model import Change, Event, Evidence, Interval, Snapshot
from pveforensics.model.wording import count_words, guest_label
from pveforensics.rulepack.package_versions import compare, is_version
from pveforensics.timebase import DAY, HOUR, MINUTE, SECOND, Instant, parse_local

MOST = 2_000

KERNEL = re.compile(r"(?:pve|proxmox)-kernel-(?P<version>\d\S*?)-pve(?:-signed)?$")
"""Matches the name of a kernel package in the formats used before and since PVE 8."""

_CLUSTER_PACKAGE = LazyPattern(
    r"corosync|lib(?:knet|nozzle|qb|cpg|cmap|cfg|corosync|votequorum)|(?:lib)?pve-cluster|pve-ha-manager"
)
_CLUSTER_FILE = LazyPattern(r"corosync\.conf$|(?:^|/)(?:ha|sdn)/|\.fw$")

_TOPICS_OF_TASKS = {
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
_FILES_OF_NODE = frozenset({"etc/hosts", "etc/hostname", "etc/fstab", "etc/network/interfaces"})

_PAUSE_BETWEEN_RUNS_US = 600 * SECOND
"""dpkg.log does not say where a run ends, so a pause of this length separates two runs."""

PackageRow = Mapping[str, str]


def changes(view: TimelineIndex, intervals: Sequence[Interval]) -> tuple[Change, ...]:
    """Return all changes sorted by time, with undated ones last."""
    every = [*_packages(view), *_kernels(intervals), *_files(view), *_collected_files(view)]
    for node in view.nodes:
        for read in (_tasks, _cluster_changes, _firmware, _logins):
            every.extend(read(view, node))
    every.sort(key=lambda each: (each.at is None, each.at.us if each.at is not None else 0, each.node, each.what))
    return tuple(_without_side_effects(every))


def _without_side_effects(every: Sequence[Change]) -> Iterator[Change]:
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


def newest_changes(every: Sequence[Change]) -> tuple[Change, ...]:
    """Limit the sorted changes to `MOST`. The newest are kept, and undated ones fill any remaining slots."""
    dated = [each for each in every if each.at is not None]
    return (*dated[-MOST:], *every[len(dated) :])[:MOST]


def _packages(view: TimelineIndex) -> Iterator[Change]:
    """Yield the package changes from apt's history, or from dpkg.log for a node without one."""
    for node in dict.fromkeys(dump.node for dump in view.dumps("apt_history", "dpkg_log")):
        seen: set[tuple[str, str, str]] = set()
        for dump in view.snapshots_of(node, "apt_history") or view.snapshots_of(node, "dpkg_log"):
            for rows in _split_into_runs(dump, seen):
                for row, what, topic, subject in _describe_run(rows, has_ends=dump.kind == "apt_history"):
                    at = row_time(view, node, row["start"])
                    kind = "kernel" if topic == "kernel" else "package"
                    change = Change(at, node, what, kind, lines_of_rows(dump, row), topic, subject=subject)
                    yield _with_versions(change, dump, row)


def _with_versions(change: Change, log: Snapshot, row: PackageRow) -> Change:
    """Return a package change with its component and versions, if it gave a component another version."""
    component = versions.COMPONENT_OF_PACKAGE.get(row["package"])
    if component is None or row["old"] == row["new"] or not versions.was_installed(log, row):
        return change
    return replace(change, component=component, old=row["old"], new=row["new"])


def _split_into_runs(dump: Snapshot, seen: set[tuple[str, str, str]]) -> list[list[PackageRow]]:
    """Group the rows by the run of apt or dpkg, without the rows that another copy of the log has shown."""
    runs: list[list[PackageRow]] = []
    for row in dump.rows:
        key = (row["start"], row["package"], row["new"])
        if key in seen:
            continue
        seen.add(key)
        if runs and _is_same_run(dump.kind, runs[-1][-1], row):
            runs[-1].append(row)
        else:
            runs.append([row])
    return runs


def _is_same_run(kind: str, previous: PackageRow, row: PackageRow) -> bool:
    """Return whether two consecutive rows of a package log belong to the same run of apt or dpkg.

    apt's history gives all rows of a run the same start and command. In dpkg.log, only a pause separates runs.
    """
    if kind == "apt_history":
        return previous["start"] == row["start"] and previous.get("command") == row.get("command")
    pause_us = (parse_local(row["start"]) or 0) - (parse_local(previous["start"]) or 0)
    return abs(pause_us) < _PAUSE_BETWEEN_RUNS_US


def _describe_run(rows: Sequence[PackageRow], *, has_ends: bool) -> Iterator[tuple[PackageRow, str, str, str]]:
    """Yield the changes of one run of apt or dpkg, each as the row to cite, a description, a topic and a subject.

    A new kernel and each package in the `package` table of meanings.toml get their own change. All other packages are
    summarized in one change with the topic `bulk`.

    `has_ends` is true for apt's history, which logs the end of each run. A run without that end gets an additional
    change that says so.
    """
    # apt lists the packages before it touches them, so a run without an end or with an error proves only the attempt.
    is_cut = has_ends and not rows[0].get("end")
    is_done = not is_cut and not rows[0].get("error")
    others: list[PackageRow] = []
    for row in rows:
        kernel = KERNEL.fullmatch(row["package"])
        if kernel is not None and row["action"] in ("install", "upgrade"):
            yield row, f"kernel {kernel['version']}-pve {_was(is_done)} installed", "kernel", "package:kernel"
        elif meaning_of("package", row["package"]):
            topic = "cluster" if _CLUSTER_PACKAGE.match(row["package"]) else ""
            # A first installation replaces nothing that had been working.
            subject = "" if row["action"] == "install" else f"package:{row['package']}"
            yield row, _describe_package(row, _was(is_done)), topic, subject
        else:
            others.append(row)
    if others:
        yield others[0], _describe_others(others, is_rest=len(others) < len(rows), is_done=is_done), "bulk", ""
    if is_cut:
        yield rows[0], "an apt run started, and its end is not logged", "", "apt:unfinished"


def _was(is_done: bool, count: int = 1) -> str:
    """Return `was` or `were`, followed by `being` if the change is not known to have finished."""
    verb = "was" if count == 1 else "were"
    return verb if is_done else f"{verb} being"


def _describe_package(row: PackageRow, was: str) -> str:
    """Return a clause such as `corosync was upgraded from 3.1.7 to 3.1.9`. `was` is the result of `_was`."""
    package, old, new = row["package"], row.get("old", ""), row.get("new", "")
    if not new or row["action"] in ("remove", "purge"):
        return f"{package} {was} removed"
    if old == new or row["action"] == "reinstall":
        return f"{package} {new} {was} reinstalled"
    if not old or row["action"] == "install":
        return f"{package} {new} {was} installed"
    # dpkg.log calls a downgrade an upgrade too.
    is_downgrade = row["action"] == "downgrade" or (is_version(old) and is_version(new) and compare(new, old) < 0)
    return f"{package} {was} {'downgraded' if is_downgrade else 'upgraded'} from {old} to {new}"


def _describe_others(rows: Sequence[PackageRow], *, is_rest: bool, is_done: bool) -> str:
    """Return one clause for the packages that are not listed singly, such as `3 packages (including vim) were changed`.

    `is_rest` is true if the run also changed packages that are listed singly.
    """
    packages = count_words(len(rows), "other package" if is_rest else "package")
    example = f"{'including ' if len(rows) > 1 else ''}{rows[0]['package']}"
    command = rows[0].get("command", "")
    by = f" by `{command[:100]}`" if command else ""
    return f"{packages} ({example}) {_was(is_done, len(rows))} changed{by}"


def _kernels(intervals: Sequence[Interval]) -> Iterator[Change]:
    """Yield the boots that used a different kernel than the previous logged boot."""
    last_kernel_of_node: dict[str, str] = {}
    boots = [
        (each.start, each)
        for each in intervals
        if each.state == "running" and each.start is not None and each.fields.get("kernel")
    ]
    for start, boot in sorted(boots, key=lambda each: each[0].us):
        kernel, previous = boot.fields["kernel"], last_kernel_of_node.get(boot.node)
        if previous is not None and previous != kernel:
            what = f"the running kernel changed from {previous} to {kernel}"
            change = Change(start, boot.node, what, "kernel", boot.evidence[:1], topic="kernel", subject="boot:kernel")
            yield replace(change, component=versions.KERNEL, old=previous, new=kernel)
        last_kernel_of_node[boot.node] = kernel


def _files(view: TimelineIndex) -> Iterator[Change]:
    """Yield the last change of each relevant file in /etc/pve, once for all copies of config.db."""
    seen: set[tuple[str, str, str]] = set()
    for at, dump, row in written_files(view):
        key = (row["path"], row["version"], row["mtime"])
        if meaning_of("file", row["path"]) and key not in seen:
            seen.add(key)
            # config.db records the corosync ID of the writer. 0 is no node's ID, so the copy's own node is assumed.
            writer = view.resolve(row["writer"]) if row["writer"] != "0" else dump.node
            yield _file_change(at, writer, f"/etc/pve/{row['path']}", dump.evidence[:1])


def _collected_files(view: TimelineIndex) -> Iterator[Change]:
    """Yield the last change of each relevant file whose modification time `collect` preserved."""
    seen: set[tuple[str, str, str]] = set()
    for manifest in view.dumps("collect_manifest"):
        collected, saved = manifest.at, manifest.saved
        # Files that were copied after the collection have lost their times, and so has the manifest.
        if collected is None or saved is None or abs(saved.us - collected.us) > HOUR // 2:
            continue
        # A file that is older than the logs may simply date from the installation.
        logged_since_us = min(
            (log.start.us for log in view.coverage_of(manifest.node) if log.whole), default=collected.us
        )
        for row in filter(_is_dated_setting, manifest.rows):
            path = row["what"]
            node = manifest.node if path in _FILES_OF_NODE else ""  # Any node can have written a file in /etc/pve.
            modified = Instant(int(row["modified_us"]), SECOND)
            key = (node, path, row["modified_us"])
            if key not in seen and logged_since_us < modified.us < min(collected.us, saved.us):
                seen.add(key)
                yield _file_change(modified, node, f"/{path}", lines_of_rows(manifest, row))


def _is_dated_setting(row: Mapping[str, str]) -> bool:
    """Return whether a row of a manifest dates a relevant file. pmxcfs itself logs each new corosync.conf."""
    path = row.get("what", "")
    if "modified_us" not in row or path.endswith("corosync.conf"):
        return False
    is_of_cluster = path.startswith("etc/pve/") and bool(meaning_of("file", path.removeprefix("etc/pve/")))
    return is_of_cluster or path in _FILES_OF_NODE


def _file_change(at: Instant | None, node: str, path: str, evidence: tuple[Evidence, ...]) -> Change:
    topic = "cluster" if _CLUSTER_FILE.search(path) else ""
    return Change(at, node, f"{path} was modified", "config", evidence, topic, subject=f"file:{path}")


def _tasks(view: TimelineIndex, node: str) -> Iterator[Change]:
    """Yield the successful tasks that changed a guest, a storage, a service or the cluster."""
    for task in tasks_of_node(view, node):
        if task.type not in CHANGES or not task.status.startswith(("OK", "WARNINGS")):
            continue
        # A numeric ID is a VMID, except in tasks for Ceph, services and storages, where it may be an OSD number.
        is_about_guest = task.tid.isdigit() and not task.type.startswith(("ceph", "srv", "zfs", "lvm", "dir"))
        guest = name_guest(view, task.tid, task.type) if is_about_guest else ""
        what = _describe_task(task, guest)
        change = Change(task.start, node, what, "task", task.evidence[:1], _topic_of_task(task), guest)
        yield replace(change, actor=actor_of(*task.evidence), subject=_subject_of_task(task))


def _subject_of_task(task: NodeTask) -> str:
    if task.type.startswith("srv"):
        return f"service:{task.tid}"
    return _MEMBERS if task.type in ("clustercreate", "clusterjoin") else f"task:{task.type}"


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


def _firmware(view: TimelineIndex, node: str) -> Iterator[Change]:
    """Yield the boots that used a different BIOS version than the previous boot."""
    before = ""
    for at, event in view.dated_events(node, "kernel_firmware"):
        version = event.fields.get("version", "")
        if before and version and before != version:
            what = f"the BIOS version changed from {before} to {version}"
            change = Change(at, node, what, "kernel", event.evidence[:1], subject="boot:bios")
            yield replace(change, component=versions.BIOS, old=before, new=version)
        before = version or before


def _logins(view: TimelineIndex, node: str) -> Iterator[Change]:
    """Yield a change for the first password login of root on each day.

    Logins with an SSH key are left out, because the nodes use keys to log in to each other.
    """
    days: set[int] = set()
    for at, event in view.dated_events(node, "auth.success", "ssh_password_login"):
        if event.fields.get("user") in ("root", "root@pam") and at.us // DAY not in days:
            days.add(at.us // DAY)
            yield Change(at, node, "user root logged in", "login", event.evidence[:1], topic="login")
