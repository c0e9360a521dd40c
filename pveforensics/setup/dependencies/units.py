"""The state of the systemd units of a node, and why systemd did not start one of them."""

from collections.abc import Iterator, Mapping, Sequence
from itertools import pairwise

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.index.by_node import remembered
from pveforensics.index.evidence import lines_of_rows, whole_number
from pveforensics.index.row_times import row_time
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Evidence, Snapshot, join_names
from pveforensics.model.dependencies import DefectKind
from pveforensics.setup.dependencies.node_defects import NodeDefect, is_in_this_boot, last_boot_start, newest_rows
from pveforensics.setup.service_table import PROXMOX_UNITS, START_TIMEOUT_S
from pveforensics.timebase import Instant


class ListedUnit(Struct, frozen=True):
    """A unit as systemctl shows it. A unit that has not run in this boot has no `since`."""

    active: str = ""
    startup: str = ""
    since: Instant | None = None
    is_queued: bool = False
    is_installed: bool = True
    after: tuple[str, ...] = ()
    requires: tuple[str, ...] = ()
    listed_at: Instant | None = None
    evidence: tuple[Evidence, ...] = ()

    @property
    def is_down(self) -> bool:
        """Whether the unit is shown to be neither running nor starting."""
        return self.active in ("failed", "inactive")

    @property
    def is_waiting(self) -> bool:
        """Whether systemd will start the unit once those before it have started."""
        return self.active == "inactive" and self.is_queued


@remembered
def listed_units(view: TimelineIndex, node: str) -> Mapping[str, ListedUnit]:
    """Return the last known state of each unit by its full name."""
    units = _units_by_status(view, node)
    for dump in view.snapshots_of(node, "unit_properties")[-1:]:
        for row in dump.rows:
            unit = units.get(row["unit"], ListedUnit())
            has_started_meanwhile = row["active"] == "active" and unit.active != "active"
            if not unit.active or has_started_meanwhile:
                unit = ListedUnit(row["active"], row["startup"], listed_at=dump.at, evidence=lines_of_rows(dump, row))
            order = tuple(row["after"].split())
            required = tuple(row["requires"].split())
            is_queued = unit.is_queued or bool(row["job"])
            unit = replace(unit, is_queued=is_queued, is_installed=row["load"] != "not-found")
            units[row["unit"]] = replace(unit, after=order, requires=required)
    return units


def _units_by_status(view: TimelineIndex, node: str) -> dict[str, ListedUnit]:
    """Return the units in the output of `systemctl status`, and in lists that have fewer details."""
    units: dict[str, ListedUnit] = {}
    for dump in view.snapshots_of(node, "unit_status"):
        for row in dump.rows:
            if not row["active"] or row.get("result") == "silent":
                continue
            known = units.get(row["unit"], ListedUnit())
            is_restarting = row["active"] == "activating" and (row.get("result") or _has_just_failed(view, dump, row))
            if row["active"] != known.active or row.get("startup"):
                units[row["unit"]] = ListedUnit(
                    active="failed" if is_restarting else row["active"],
                    startup=row.get("startup") or known.startup,
                    since=row_time(view, node, row.get("since", "")),
                    is_queued="job" in row,
                    listed_at=dump.at,
                    evidence=lines_of_rows(dump, row),
                )
    return units


def _has_just_failed(view: TimelineIndex, dump: Snapshot, row: Mapping[str, str]) -> bool:
    """Return whether a unit is starting only because systemd restarts it after each failure."""
    since = row_time(view, dump.node, row.get("since", ""))
    failures = view.events_with(dump.node, "unit", row["unit"], "service.failed")
    in_this_boot = (at for at, _ in failures[-1:] if is_in_this_boot(view, dump.node, at))
    return since is not None and any(since.seconds_since(at) <= START_TIMEOUT_S for at in in_this_boot)


def listed_service(view: TimelineIndex, node: str, unit: str) -> ListedUnit:
    """Return the state of a service by its short name. It is empty if no output shows the service."""
    return listed_units(view, node).get(f"{unit}.service", ListedUnit())


def find_start_obstacle(view: TimelineIndex, node: str, name: str) -> NodeDefect | None:
    """Return why systemd did not start a unit that is down. The fact `culprit` is the unit that must be corrected."""
    unit = listed_units(view, node)[name]
    if unit.startup == "masked" or (unit.startup, unit.active, unit.is_queued) == ("disabled", "inactive", False):
        facts = {"culprit": name}
        return NodeDefect(
            DefectKind.DISABLED, "enabled", unit.startup, evidence=unit.evidence, problem=unit.startup, facts=facts
        )
    if unit.active != "inactive" or unit.since is not None:
        return None
    if unit.is_queued:
        return _find_stuck_start(view, node, name)
    return _find_failed_requirement(view, node, name) or _find_cycle(view, node, name)


def _paths_from(units: Mapping[str, ListedUnit], first: str) -> Mapping[str, str]:
    """Map each unit after which `first` is ordered, directly or not, to its successor on the shortest path."""
    successors: dict[str, str] = {}
    pending = [first]
    for current in pending:
        for earlier in units[current].after:
            if earlier in units and earlier not in successors:
                successors[earlier] = current
                pending.append(earlier)
    return successors


def _path_to(successors: Mapping[str, str], first: str, last: str) -> list[str]:
    """Return the units from `first` to `last`, each of which starts after the next."""
    path = [last, successors[last]]
    while path[-1] != first:
        path.append(successors[path[-1]])
    return path[::-1]


def _find_cycle(view: TimelineIndex, node: str, name: str) -> NodeDefect | None:
    """Return the ordering cycle that has a unit, from the order of all units or else from the log of this boot."""
    successors = _paths_from(listed_units(view, node), name)
    drops = view.events_with(node, "unit", name, "service.ordering_cycle")[-1:]
    logged = tuple(line for at, event in drops if is_in_this_boot(view, node, at) for line in event.evidence[:1])
    if name not in successors and not logged:
        return None
    cycle = _path_to(successors, name, name) if name in successors else []
    facts, lines = next(_custom_lines(view, node, cycle, "After", "Before"), ({}, ()))
    facts["cycle"] = join_names(cycle[:-1], 8)
    return NodeDefect(DefectKind.MISMATCH, evidence=(*lines, *logged), problem="cycle", facts=facts)


def _find_stuck_start(view: TimelineIndex, node: str, name: str) -> NodeDefect | None:
    """Return the unit for whose start a queued unit has been waiting since the boot."""
    queued = {other: unit for other, unit in listed_units(view, node).items() if unit.is_queued}
    booted = last_boot_start(view, node)
    now = queued[name].listed_at
    if booted is None or now is None or now.seconds_since(booted) < START_TIMEOUT_S:
        return None
    for other in _paths_from(queued, name):
        # The services of Proxmox VE wait for quorum and for guests, which have findings of their own.
        if queued[other].active == "activating" and other.removesuffix(".service") not in PROXMOX_UNITS:
            lines = queued[other].evidence
            facts = {"culprit": other}
            return NodeDefect(
                DefectKind.INACTIVE, "active", "activating", evidence=lines, problem="waiting", facts=facts
            )
    return None


def _find_failed_requirement(view: TimelineIndex, node: str, name: str) -> NodeDefect | None:
    """Return a failed unit without which systemd does not start this one."""
    units = listed_units(view, node)
    for other in units[name].requires:
        if other in units and units[other].active == "failed":
            facts, lines = next(_custom_lines(view, node, [name, other], "Requires"), ({}, ()))
            facts["culprit"] = other
            lines += units[other].evidence
            return NodeDefect(DefectKind.FAILED, "active", "failed", evidence=lines, problem="required", facts=facts)
    return None


def _custom_lines(
    view: TimelineIndex, node: str, path: Sequence[str], *directives: str
) -> Iterator[tuple[dict[str, str], tuple[Evidence, ...]]]:
    """Yield the lines in /etc/systemd/system that join two units of a path, each with its text without that link.

    `Before` comes first. A unit usually needs what it starts after, so that line is the safer one to change.
    """
    links = set(pairwise(path))
    rows = [(row, lines) for row, lines in newest_rows(view, node, "custom_units") if row["directive"] in directives]
    for row, lines in sorted(rows, key=lambda listed: listed[0]["directive"] != "Before"):
        names = row["value"].split()
        for other in names:
            link = (other, row["unit"]) if row["directive"] == "Before" else (row["unit"], other)
            if link in links:
                remaining = " ".join(name for name in names if name != other)
                number = str(whole_number(row["number"]))
                facts = {"culprit": row["unit"], "file": row["path"], "number": number, "other": other}
                yield {**facts, "new_line": f"{row['directive']}={remaining}"}, lines
