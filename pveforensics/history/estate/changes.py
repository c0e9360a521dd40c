"""What was changed on the nodes, and when: packages, kernels, corosync.conf, files of /etc/pve, and what people did."""

import re
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence

from pveforensics.history.copies_of_etc_pve import written_files
from pveforensics.history.evidence import lines_of_rows
from pveforensics.history.meanings import meaning_of
from pveforensics.history.timeline_index import TimelineIndex
from pveforensics.history.trackers.boot_records import row_time
from pveforensics.history.trackers.guest_changes import name_guest
from pveforensics.history.trackers.tasks import CHANGES, tasks_of_node
from pveforensics.model import Change, Interval
from pveforensics.timebase import DAY

MOST = 2_000

KERNEL = re.compile(r"(?:pve|proxmox)-kernel-(?P<version>\d\S*?)-pve(?:-signed)?$")
"""A kernel by its package's name, before and since PVE 8."""

_LOGGED = {
    "pmxcfs_corosync_conf_written": "config",
    "corosync_config_reload": "config",
    "kernel_firmware": "kernel",
    "auth.success": "login",
    "ssh_password_login": "login",
    "change.node_removed": "config",
    "change.network_command": "config",
}
"""Lines of a log that tell of a change, and its kind."""


def changes(view: TimelineIndex, intervals: Sequence[Interval]) -> tuple[Change, ...]:
    """All of them by time, the newest ones if there are too many; those that cannot be dated last."""
    every = [*_packages(view), *_kernels(intervals), *_files(view)]
    every += [change for node in view.nodes for read in (_tasks, _logged) for change in read(view, node)]
    every.sort(key=lambda each: (each.at is None, each.at.us if each.at is not None else 0, each.node, each.what))
    undated = [each for each in every if each.at is None]
    return (*every[: len(every) - len(undated)][-MOST:], *undated)[:MOST]


def _packages(view: TimelineIndex) -> Iterator[Change]:
    for node in dict.fromkeys(dump.node for dump in view.dumps("apt_history", "dpkg_log")):
        seen: set[tuple[str, str, str]] = set()
        for dump in view.snapshots_of(node, "apt_history") or view.snapshots_of(node, "dpkg_log"):
            runs: dict[tuple[str, str], list[Mapping[str, str]]] = defaultdict(list)
            for row in dump.rows:
                key = (row["start"], row["package"], row["new"])
                if key not in seen:
                    seen.add(key)
                    runs[
                        row["start"] if dump.kind == "apt_history" else row["start"][:10], row.get("command", "")
                    ].append(row)
            for (_, command), rows in runs.items():
                for row, what, kind in _run(rows, command, has_ends=dump.kind == "apt_history"):
                    yield Change(row_time(view, node, row["start"]), node, what, kind, lines_of_rows(dump, row))


def _run(
    rows: Sequence[Mapping[str, str]], command: str, *, has_ends: bool
) -> Iterator[tuple[Mapping[str, str], str, str]]:
    """One run of apt (or one day of dpkg): a line for each package that matters, one for all the others."""
    others: list[Mapping[str, str]] = []
    for row in rows:
        kernel, old, new = KERNEL.fullmatch(row["package"]), row.get("old", ""), row.get("new", "")
        if kernel is not None and row["action"] in ("install", "upgrade"):
            yield row, f"kernel {kernel['version']}-pve installed (in use from the next boot on)", "kernel"
        elif meaning_of("package", row["package"]):
            done = f"{old} -> {new}" if old and new else f"{new or old} {'installed' if new else 'removed'}"
            yield row, f"{row['package']} {done}", "package"
        else:
            others.append(row)
    if others:
        by = f" by `{command[:100]}`" if command else ""
        example = f"{others[0]['package']}{', ...' if len(others) > 1 else ''}"
        yield (
            others[0],
            f"{len(others)} {'more ' if len(others) < len(rows) else ''}packages changed{by} ({example})",
            "package",
        )
    if has_ends and not rows[0].get("end"):
        yield rows[0], "a package run has no end: the node went down in the middle of it, or it still ran", "package"


def _kernels(intervals: Sequence[Interval]) -> Iterator[Change]:
    """Boots into another kernel than the boot before, as far as the logs reach."""
    last: dict[str, str] = {}
    lives = [
        (each.start, each)
        for each in intervals
        if each.state == "running" and each.start is not None and each.fields.get("kernel")
    ]
    for start, life in sorted(lives, key=lambda each: each[0].us):
        kernel, before = life.fields["kernel"], last.get(life.node)
        if before is not None and before != kernel:
            yield Change(start, life.node, f"booted kernel {kernel} (before: {before})", "kernel", life.evidence[:1])
        last[life.node] = kernel


def _files(view: TimelineIndex) -> Iterator[Change]:
    """The last change of each file that matters, once for all copies of config.db."""
    seen: set[tuple[str, str, str]] = set()
    for at, dump, row in written_files(view):
        key = (row["path"], row["version"], row["mtime"])
        if meaning_of("file", row["path"]) and key not in seen:
            seen.add(key)
            writer = view.resolve(row["writer"]) if row["writer"] != "0" else dump.node
            yield Change(at, writer, f"/etc/pve/{row['path']} last changed", "config", dump.evidence[:1])


def _tasks(view: TimelineIndex, node: str) -> Iterator[Change]:
    """Each finished task that changed something for good."""
    for task in tasks_of_node(view, node):
        kind, about = task.type, task.tid
        guest = (
            name_guest(view, about, kind).replace(":", " ")
            if about.isdigit() and not kind.startswith("ceph")
            else about
        )
        what = " ".join(CHANGES.get(kind, "").format(guest or ("a service" if kind.startswith("srv") else "")).split())
        what = "network settings applied" if what and about == "networking" else what
        if what and task.status.startswith(("OK", "WARNINGS")):
            yield Change(task.start, node, what, "task", task.evidence[:1])


def _logged(view: TimelineIndex, node: str) -> Iterator[Change]:
    """New versions of corosync.conf and of the firmware, and each day's first login as root."""
    firmware, days = "", set()
    for at, event in view.dated_events(node, *_LOGGED):
        what, fields = "", event.fields
        match event.kind:
            case "pmxcfs_corosync_conf_written":
                what = f"corosync.conf version {fields.get('version', '?')} written"
            case "corosync_config_reload":
                what = f"corosync.conf reloaded (asked for by {view.resolve(fields.get('node', ''))})"
            case "change.network_command":
                what = f"`{fields['command'][:100]}` typed by {fields['user']}"
            case "change.node_removed":
                what = f"node {fields['node']} removed from the cluster"
            case "kernel_firmware":
                before, firmware = firmware, fields.get("version", "")
                what = f"firmware (BIOS) {firmware} (before: {before})" if before and before != firmware else ""
            case _ if (
                fields.get("user") in ("root", "root@pam") and at.us // DAY not in days
            ):  # no other node uses a password
                days.add(at.us // DAY)
                what = "root logged in"
        if what:
            yield Change(at, node, what, _LOGGED[event.kind], event.evidence[:1])
