"""The installations, upgrades and removals of packages."""

import re
from collections.abc import Iterator, Mapping, Sequence

from msgspec.structs import replace

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.history.nodes import versions
from pveforensics.index.by_node import group_neighbours
from pveforensics.index.evidence import lines_of_rows
from pveforensics.index.meanings import meaning_of
from pveforensics.index.row_times import row_time
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Change, Snapshot
from pveforensics.model.changes import ValueSource
from pveforensics.model.wording import count_words
from pveforensics.rulepack.package_versions import compare, is_version
from pveforensics.setup.service_table import SERVICES
from pveforensics.timebase import SECOND, parse_local

KERNEL = re.compile(r"(?:pve|proxmox)-kernel-(?P<version>\d\S*?)-pve(?:-signed)?$")
"""Matches the name of a kernel package in the formats used before and since PVE 8."""

_CLUSTER_PACKAGE = LazyPattern(
    r"corosync|lib(?:knet|nozzle|qb|cpg|cmap|cfg|corosync|votequorum)|(?:lib)?pve-cluster|pve-ha-manager"
)
_OF_SERVICES = frozenset(package for service in SERVICES.values() for package in service.packages)

_PAUSE_BETWEEN_RUNS_US = 600 * SECOND
"""dpkg.log does not say where a run ends, so a pause of this length separates two runs."""

PackageRow = Mapping[str, str]


def find_package_changes(view: TimelineIndex) -> Iterator[Change]:
    """Yield the package changes from apt's history, and those from dpkg.log that apt did not make."""
    for node in dict.fromkeys(dump.node for dump in view.dumps("apt_history", "dpkg_log")):
        seen: set[tuple[str, str, str]] = set()
        for dump in _package_logs(view, node):
            for rows in _split_into_runs(dump, seen):
                for row, what, topic, subject in _describe_run(rows, has_ends=dump.kind == "apt_history"):
                    at = row_time(view, node, row["start"])
                    kind = "kernel" if topic == "kernel" else "package"
                    change = Change(at, node, what, kind, lines_of_rows(dump, row), topic, subject=subject)
                    yield _with_versions(change, dump, row)


def _package_logs(view: TimelineIndex, node: str) -> Iterator[Snapshot]:
    histories = view.snapshots_of(node, "apt_history")
    by_apt = {_outcome(row) for history in histories for row in history.rows}
    yield from histories
    for log in view.snapshots_of(node, "dpkg_log"):
        yield replace(log, rows=tuple(row for row in log.rows if _outcome(row) not in by_apt))


def _outcome(row: PackageRow) -> tuple[str, str]:
    return row["package"], "" if row["action"] in ("remove", "purge") else row["new"]


def _with_versions(change: Change, log: Snapshot, row: PackageRow) -> Change:
    """Return a package change with its versions, and with its component if it gave one another version."""
    is_reinstalled = row["action"] == "reinstall" or row["old"] == row["new"]
    if change.subject == f"package:{row['package']}":
        _, new = _outcome(row)
        old = new if is_reinstalled else row["old"]
        change = replace(change, key="version", old=old, new=new, old_source=ValueSource.LOG)
        change = replace(change, is_unfinished=not _is_done(row))
    elif change.subject == "package:kernel" and (kernel := KERNEL.fullmatch(row["package"])):
        change = replace(change, new=f"{kernel['version']}-pve")
    component = versions.COMPONENT_OF_PACKAGE.get(row["package"])
    if component is None or is_reinstalled or not versions.was_installed(log, row):
        return change
    return replace(change, component=component, old=row["old"], new=row["new"])


def _split_into_runs(dump: Snapshot, seen: set[tuple[str, str, str]]) -> list[list[PackageRow]]:
    """Group the rows by the run of apt or dpkg, without the rows that another copy of the log has shown."""
    unseen = []
    for row in dump.rows:
        key = (row["start"], row["package"], row["new"])
        if key not in seen:
            seen.add(key)
            unseen.append(row)
    return list(group_neighbours(unseen, lambda run, row: _is_same_run(dump.kind, run[-1], row)))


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

    A new kernel and each package of a service or of meanings.toml get their own change. All other packages are
    summarized in one change with the topic `bulk`.

    `has_ends` is true for apt's history, which logs the end of each run. A run without that end gets an additional
    change that says so.
    """
    others: list[PackageRow] = []
    for row in rows:
        kernel = KERNEL.fullmatch(row["package"])
        if kernel is not None and row["action"] in ("install", "upgrade"):
            yield row, f"kernel {kernel['version']}-pve {_was([row])} installed", "kernel", "package:kernel"
        elif meaning_of("package", row["package"]) or row["package"] in _OF_SERVICES or _is_of_module(row):
            topic = "cluster" if _CLUSTER_PACKAGE.match(row["package"]) else ""
            # A first installation replaces nothing that had been working.
            subject = "" if row["action"] == "install" and not _is_of_module(row) else f"package:{row['package']}"
            yield row, _describe_package(row, _was([row])), topic, subject
        else:
            others.append(row)
    if others:
        yield others[0], _describe_others(others, is_rest=len(others) < len(rows)), "bulk", ""
    if has_ends and not rows[0].get("end"):
        yield rows[0], "an apt run started, and its end is not logged", "", "apt:unfinished"


def _is_of_module(row: PackageRow) -> bool:
    """Return whether a Perl module came or went. The error of a daemon that lacks one names it."""
    return row["package"].endswith("-perl") and row["action"] in ("install", "remove", "purge")


def _is_done(row: PackageRow) -> bool:
    """Return whether a change is known to have been made. apt and dpkg log a package before they touch it."""
    return row.get("end") != "" and not row.get("error") and not row.get("unfinished")


def _was(rows: Sequence[PackageRow]) -> str:
    """Return `was` or `were`, followed by `being` if the change is not known to have finished."""
    verb = "was" if len(rows) == 1 else "were"
    return verb if all(map(_is_done, rows)) else f"{verb} being"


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


def _describe_others(rows: Sequence[PackageRow], *, is_rest: bool) -> str:
    """Return one clause for the packages that are not listed singly, such as `3 packages (including vim) were changed`.

    `is_rest` is true if the run also changed packages that are listed singly.
    """
    packages = count_words(len(rows), "other package" if is_rest else "package")
    example = f"{'including ' if len(rows) > 1 else ''}{rows[0]['package']}"
    command = rows[0].get("command", "")
    by = f" by `{command[:100]}`" if command else ""
    return f"{packages} ({example}) {_was(rows)} changed{by}"
