"""Finds the entry of /etc/fstab that keeps a node in emergency mode."""

from pveforensics.index.by_node import remembered
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.storage_outputs import mount_table
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model.dependencies import DefectKind
from pveforensics.setup.dependencies.mounts import known_mounts
from pveforensics.setup.dependencies.node_defects import NodeDefect
from pveforensics.setup.dependencies.units import ListedUnit, listed_units


@remembered
def find_boot_mount(view: TimelineIndex, node: str) -> NodeDefect | None:
    """Return a mount that the boot requires and that systemd has given up on. An entry with `nofail` is only wanted."""
    units = listed_units(view, node)
    target = units.get("local-fs.target", ListedUnit())
    has_booted = units.get("multi-user.target", ListedUnit()).active == "active"
    if not target.is_down or has_booted or mount_table(view, node) is None:
        return None
    failed = {name: units[name] for name in target.requires if name in units and units[name].is_down}
    for path, entry in known_mounts(view, node).items():
        unit = failed.get(_unit_of_mount(path))
        if unit is not None and not unit.is_queued:
            lines = distinct_lines(entry.line, *unit.evidence)
            facts = {"file": "/etc/fstab", "number": entry["line"]}
            return NodeDefect(
                DefectKind.INACTIVE, path, entry["device"], evidence=lines, problem="boot_mount", facts=facts
            )
    return None


def _unit_of_mount(path: str) -> str:
    escaped = path.strip("/").replace("-", r"\x2d").replace(" ", r"\x20")
    return f"{escaped.replace('/', '-')}.mount"
