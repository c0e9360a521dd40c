"""Decides which metrics can have to do with a failure, and so belong in a summary."""

from collections.abc import Sequence
from typing import NamedTuple

from pveforensics.incidents.failures import quoted_reason
from pveforensics.metrics.samples import Quantity
from pveforensics.model import NODE_ENDING_CLASSES, Boot, CauseBasis, Finding
from pveforensics.summary.lead_up.gauges import SIZES, STORAGE, Behavior, GaugeCourse
from pveforensics.timebase import MINUTE

_BUSY_STARTUP_US = 5 * MINUTE
_CPU_LOADS = (Quantity.CPU, Quantity.CPU_PRESSURE)
_CLASSES_OF_OVERLOAD = (*NODE_ENDING_CLASSES, "near_miss", "network_failure", "quorum_loss", "storage_failure")
"""An overload can stop a node, or delay it until it loses its peers or a storage."""


class MetricRelevance(NamedTuple):
    """The first fault of an incident, and the node whose metrics are judged against it."""

    fault: Finding
    basis: CauseBasis
    node: str
    boots: Sequence[Boot]

    def can_matter(self, course: GaugeCourse) -> bool:
        """Return whether a course can have led to the fault. A lack of memory or space can make anything fail."""
        if course.gauge is STORAGE:
            return True
        if course.gauge.quantity in SIZES:
            is_unexplained = self.basis is CauseBasis.UNKNOWN and not quoted_reason(self.fault)
            return self._can_be_overload() or is_unexplained
        # Any task can keep the CPUs busy for a moment.
        is_past_burst = course.gauge.quantity in _CPU_LOADS and course.behavior is Behavior.PEAKED
        return self._can_be_overload() and not is_past_burst and not self._is_load_of_startup(course)

    def _can_be_overload(self) -> bool:
        fault = self.fault
        if self.node not in fault.nodes:
            return False
        has_other_reason = bool(fault.headline.because)
        return fault.class_ == "resource_exhaustion" or (fault.class_ in _CLASSES_OF_OVERLOAD and not has_other_reason)

    def _is_load_of_startup(self, course: GaugeCourse) -> bool:
        """Return whether the highest load came while the node was starting its services and guests."""
        peak_us = course.peak.sample.at.us
        return any(boot.start and 0 <= peak_us - boot.start.us <= _BUSY_STARTUP_US for boot in self.boots)
