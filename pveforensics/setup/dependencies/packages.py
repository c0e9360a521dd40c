"""The Proxmox VE packages that are not completely installed, and their files that are missing or damaged."""

from collections.abc import Mapping

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.index.by_node import remembered
from pveforensics.index.evidence import distinct_lines, lines_of_rows
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Event, Evidence
from pveforensics.model.dependencies import DefectKind
from pveforensics.setup.dependencies.node_defects import (
    NodeDefect,
    epoch_time,
    is_in_this_boot,
    newest_rows,
)
from pveforensics.setup.service_table import Service

_UNFINISHED = ("unpacked", "half-configured", "half-installed", "not correctly installed")
_REMOVED = ("config-files", "residual config")
_MISSING_MODULE = LazyPattern(r"Can't locate ([\w/]+)\.pm")


@remembered
def broken_packages(view: TimelineIndex, node: str) -> Mapping[str, NodeDefect]:
    """Return the packages that dpkg or `pveversion -v` shows as removed or partly installed."""
    # Without pve-manager, there is no `pveversion`, and it does not list every library.
    actions = _last_actions(view, node).items()
    states = {name: (_REMOVED[0], "", lines) for name, (row, lines) in actions if row["action"] in ("remove", "purge")}
    states |= {row["package"]: (row["version"], "", lines) for row, lines in newest_rows(view, node, "pveversion")}
    for row, lines in newest_rows(view, node, "package_states"):
        states[row["package"]] = (row["status"], row["unmet"], lines)
    broken = {package: state for package, state in states.items() if state[0] in (*_UNFINISHED, *_REMOVED)}
    defects = {}
    for package, (status, unmet, lines) in broken.items():
        action, logged = _last_actions(view, node).get(package, ({}, ()))
        is_removed = status in _REMOVED or action.get("action") == "remove"
        defects[package] = NodeDefect(
            DefectKind.MISSING if is_removed else DefectKind.FAILED,
            "installed",
            status,
            evidence=distinct_lines(*lines, *logged),
            problem="package_removed" if is_removed else "package_unfinished",
            facts={"package": package, "old": action.get("old", ""), "new": action.get("new", ""), "lacks": unmet},
        )
    return defects


@remembered
def _last_actions(view: TimelineIndex, node: str) -> Mapping[str, tuple[Mapping[str, str], tuple[Evidence, ...]]]:
    """Return the last installation, upgrade or removal of each package in dpkg.log."""
    logs = sorted(view.snapshots_of(node, "dpkg_log"), key=lambda log: log.fields.get("last", ""))
    last = {row["package"]: (log, row) for log in logs for row in log.rows}
    return {package: (row, lines_of_rows(log, row)) for package, (log, row) in last.items()}


@remembered
def module_errors(view: TimelineIndex, node: str) -> list[Event]:
    """Return the errors with which Perl refused to load a program in the current boot."""
    errors = view.events_of(node, "service.module_broken")
    return [error for error in errors if error.at is None or is_in_this_boot(view, node, error.at)]


@remembered
def find_damaged_module(view: TimelineIndex, node: str) -> NodeDefect | None:
    """Return a modified or missing file that one of those errors names. Other modifications prove nothing."""
    logged = "\n".join(line.text for error in module_errors(view, node) for line in error.evidence[:1])
    for row, lines in newest_rows(view, node, "package_files"):
        if row["path"] and row["path"].removeprefix("/usr/share/perl5/") in logged:
            return _damaged_file(view, node, row, lines)
    return None


@remembered
def find_removed_library(view: TimelineIndex, node: str) -> NodeDefect | None:
    """Return the removed package of a module that Perl did not find. Debian has `Net/IP.pm` in libnet-ip-perl."""
    broken = broken_packages(view, node)
    lines = (line.text for error in module_errors(view, node) for line in error.evidence[:1])
    for found in filter(None, map(_MISSING_MODULE.search, lines)):
        parts = found[1].lower().split("/")
        names = (f"lib{'-'.join(parts[:count])}-perl" for count in range(len(parts), 0, -1))
        if package := next(filter(broken.__contains__, names), None):
            return broken[package]
    return None


def find_damaged_script(view: TimelineIndex, node: str, service: Service) -> NodeDefect | None:
    """Return a script that a browser cannot run. Many nodes have a modified one that works."""
    for row, lines in newest_rows(view, node, "package_files"):
        if row["path"] in service.scripts and (row["syntax_error"] or _is_gone(row)):
            return _damaged_file(view, node, row, lines)
    return None


def find_missing_program(view: TimelineIndex, node: str, service: Service) -> NodeDefect | None:
    """Return the program or the unit file of a service if it is missing or empty."""
    endings = (f"bin/{service.process or service.unit}", f"/{service.unit}.service")
    for row, lines in newest_rows(view, node, "package_files"):
        if row["path"].endswith(endings) and _is_gone(row):
            return _damaged_file(view, node, row, lines)
    return None


def _is_gone(row: Mapping[str, str]) -> bool:
    return row["state"] == "missing" or row["size"] == "0"


def _damaged_file(view: TimelineIndex, node: str, row: Mapping[str, str], lines: tuple[Evidence, ...]) -> NodeDefect:
    """Return the defect of a package's file, with the apt hook that edits it after each installation."""
    path = row["path"]
    facts = {"package": row["package"], "file": path, "name": path.rpartition("/")[2], "number": row["syntax_error"]}
    for hook, hook_lines in newest_rows(view, node, "apt_hooks"):
        if path in hook["files"].split():
            facts["hook"] = hook["path"]
            lines += hook_lines
            break
    return NodeDefect(
        DefectKind.MISSING if _is_gone(row) else DefectKind.MISMATCH,
        "as packaged",
        row["state"],
        evidence=lines,
        problem="file_missing" if _is_gone(row) else "file_modified",
        facts=facts,
        since=epoch_time(row["modified"]),
    )
