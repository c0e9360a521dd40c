"""Finds the kernels that were new when a node crashed."""

from collections.abc import Iterator, Sequence

from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model import CauseBasis, Change, Finding
from pveforensics.timebase import DAY

_NEW_KERNEL_US = 2 * DAY
"""For this long after its first boot, a kernel is worth naming beside a crash."""
_CRASHES = ("unclean_boot", "kernel_crash")


def find_new_kernels(index: CaseIndex, incident: AssessedIncident) -> Iterator[Change]:
    """Yield the installation and the first boot of each such kernel, unless the crash had another reason."""
    view, cause = incident.view, incident.cause
    is_open_crash = view.head.class_ in _CRASHES and cause.basis in (CauseBasis.UNKNOWN, CauseBasis.WEIGHED)
    if not (is_open_crash or cause.finding.class_ == "kernel_crash"):
        return
    changes = [change for change in index.case.history.changes if change.kind == "kernel"]
    for boot in (change for change in changes if change.subject == "boot:kernel"):
        if any(_was_new_at(index, boot, end) for end in view.group if boot.node in end.nodes):
            yield from (*_find_installations(changes, boot)[-1:], boot)


def _was_new_at(index: CaseIndex, boot: Change, crash: Finding) -> bool:
    """Return whether a node was still running the kernel of a recent first boot when it crashed."""
    crashed = crash.start or index.time_of_node_end(crash)
    if boot.at is None or crashed is None or (boot.reverted_at and boot.reverted_at < crashed):
        return False
    return 0 < crashed.us - boot.at.us <= _NEW_KERNEL_US


def _find_installations(changes: Sequence[Change], boot: Change) -> list[Change]:
    packages = (change for change in changes if change.subject == "package:kernel")
    installed = (change for change in packages if (change.node, change.new) == (boot.node, boot.new))
    return [change for change in installed if change.at and boot.at and change.at < boot.at]
