"""Keeps a step from reading whole guests off a failing disk, whichever rule or repair asks for it.

A backup or migration stops at the first unreadable block, and the load can finish off a disk that still has the rest.
"""

from collections.abc import Collection, Iterator, Sequence

from msgspec.structs import replace

from pveforensics.advice.placeholders import RepairFacts
from pveforensics.advice.plan.effects import guards_of_remedy
from pveforensics.advice.states.context import StateContext
from pveforensics.common.grouping import group_by_key
from pveforensics.model import Finding, Remedy, join_names
from pveforensics.model.wording import sort_names
from pveforensics.rulepack.errors import IO_ERROR
from pveforensics.setup.dependencies.block_devices import disk_resource

_GUARD = "guard-heavy-read"
_OF_DISKS = ("hardware_error", "storage_failure")
_READABLE = ("hot", "worn", "silent")
"""The SMART warnings that do not show a failed request."""
_AFTER_IO_ERROR = (
    "Fix the cause of the I/O error before you run another full backup. "
    "Until then, copy only the most important data, and keep the older backups"
)


class ReadHazards:
    """The disks that may still be failing, and the guests whose last task could not read or write its data."""

    def __init__(self, context: StateContext) -> None:
        self._context = context
        faults = (finding for finding in context.case.findings if finding.class_ in _OF_DISKS)
        matches = (match.first for fault in filter(context.gate.is_open, faults) for match in fault.facts)
        disks = (disk for disk in matches if disk.is_about("disk") and disk.fields.get("how") not in _READABLE)
        self._disks = group_by_key((disk.node, disk) for disk in disks if not disk.fields.get("lost"))
        tasks = (
            each for each in context.case.findings if each.class_ == "task_failure" and each.error_kind == IO_ERROR
        )
        self._unreadable = {guest for task in filter(context.gate.is_open, tasks) for guest in task.guests}

    def facts(self, node: str, guests: Collection[str]) -> RepairFacts:
        """Return the facts of `guard-heavy-read`."""
        return {
            "failing_disks": sort_names(self._disks_below(node, guests)),
            "unreadable_guests": sort_names(self._unreadable.intersection(guests)),
        }

    def guard(self, remedy: Remedy, findings: Sequence[Finding]) -> Remedy:
        """Return a remedy that reads whole guests with a warning, or without that read if it has just failed."""
        if _GUARD not in guards_of_remedy(remedy):
            return remedy
        guests = {guest for finding in findings for guest in finding.guests}
        if any(each.error_kind == IO_ERROR for each in findings) or (guests and self._unreadable >= guests):
            return replace(remedy, text=_AFTER_IO_ERROR, command="", node="")
        nodes = sort_names(node for finding in findings for node in finding.nodes)
        disks = [f"disk {disk} on {node}" for node in nodes for disk in sort_names(self._disks_below(node, guests))]
        if not disks:
            return remedy
        # The text carries the warning, because steps with equal texts are merged later.
        warning = f"Check {join_names(disks)} first, because a full read strains a disk that has errors"
        return replace(remedy, text=f"{remedy.text}. {warning}")

    def _disks_below(self, node: str, guests: Collection[str]) -> Iterator[str]:
        """Yield the failing disks of a node, except those that none of the guests can be stored on."""
        dependencies = self._context.case.history.dependencies
        for disk in self._disks.get(node, ()):
            resource = disk_resource(self._context.view, node, disk.fields["dev"])
            uses = (dependencies.depends_on(dependencies.guest(guest), resource) for guest in guests)
            is_identified = disk.fields.get("path") == f"/dev/{resource.name}" and resource in dependencies
            if not guests or not is_identified or any(use is not False for use in uses):
                yield disk.fields.get("devs") or disk.fields["dev"]
