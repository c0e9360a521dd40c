"""Walks the steps of a plan from the state at the end of the logs, and refuses those that would fail or lose data."""

import copy
from collections import ChainMap
from collections.abc import Iterable, Iterator, Mapping
from typing import NamedTuple, Self

from pveforensics.advice.plan.effects import PlannedStep
from pveforensics.common.grouping import group_by_key
from pveforensics.model.plan_conditions import ConditionKind, PlanCondition

_SWITCHES = (ConditionKind.JOB_ENABLED, ConditionKind.HA_ACTIVE, ConditionKind.FAILBACK, ConditionKind.SCHEDULER)
_KnownConditions = Mapping[tuple[ConditionKind, str], bool]


class UnsavedData(NamedTuple):
    """Data of a guest that exists only on `node`, where a job or a migration from `source` would overwrite it."""

    guest: str
    node: str
    source: str
    jobs: tuple[str, ...] = ()
    datasets: tuple[str, ...] = ()
    failback: str = ""
    """The VMID or HA group whose failback setting lets HA migrate the guest to `node`."""
    may_rebalance: bool = False

    @property
    def vmid(self) -> str:
        """The number of the guest."""
        return self.guest.partition(":")[2]


class PlanChecker:
    """The state of the cluster while a plan is carried out. An unknown condition stops no step and protects no data."""

    def __init__(self, known: Iterable[PlanCondition], unsaved: Iterable[UnsavedData] = ()) -> None:
        self._known = {(condition.kind, condition.subject): condition.holds for condition in known}
        self._unsaved = {data: frozenset(data.datasets) for data in unsaved}
        self._data_by_subject = group_by_key((name, data) for data in self._unsaved for name in _subjects_of(data))
        self.switched_off: dict[PlanCondition, None] = {}
        """What the steps have disabled and not enabled again, in order."""

    def fork(self) -> Self:
        """Return a checker in the same state, whose steps do not change this one."""
        other = copy.copy(self)
        other._known, other._unsaved = dict(self._known), dict(self._unsaved)  # noqa: SLF001 - It is of this class.
        other.switched_off = dict(self.switched_off)
        return other

    def unmet(self, planned: PlannedStep) -> list[PlanCondition]:
        """Return the needs of a step that are known not to hold."""
        return [need for need in planned.needs if not self._may_hold(need)]

    def exposed(self, planned: PlannedStep) -> list[UnsavedData]:
        """Return the data for which a step would open a way to be overwritten."""
        after = ChainMap(self._changed_by((*planned.changes, *planned.side_effects)), self._known)
        touched = dict.fromkeys(data for _, subject in after.maps[0] for data in self._unsaved_about(subject))
        return [data for data in touched if set(_threats(data, after)).difference(_threats(data, self._known))]

    def take(self, planned: PlannedStep) -> None:
        """Apply the changes of a step."""
        for change in planned.changes:
            if change.kind is ConditionKind.DATA_SAVED:
                self._save(change.subject, planned.step.node)
            elif change.holds:
                self.switched_off.pop(change, None)
            elif change.kind in _SWITCHES and self._known.get((change.kind, change.subject), True):
                self.switched_off[change._replace(holds=True)] = None
        self._known |= self._changed_by(planned.changes)

    def _may_hold(self, need: PlanCondition) -> bool:
        if need.kind is ConditionKind.DATA_SAVED:
            return not self._unsaved_about(need.subject)
        return self._known.get((need.kind, need.subject), need.holds) == need.holds

    def _unsaved_about(self, subject: str) -> list[UnsavedData]:
        return [data for data in self._data_by_subject.get(subject, ()) if data in self._unsaved]

    def _changed_by(self, changes: Iterable[PlanCondition]) -> dict[tuple[ConditionKind, str], bool]:
        changed = {}
        for change in changes:
            if change.subject:
                changed[change.kind, change.subject] = change.holds
            else:
                changed |= {(kind, subject): change.holds for kind, subject in self._known if kind is change.kind}
        return changed

    def _save(self, subject: str, node: str) -> None:
        """Record that a dataset or a whole guest is safe on a node."""
        for data in self._unsaved_about(subject):
            if data.node != node:
                continue
            self._unsaved[data] -= {subject}
            if subject == data.vmid or not self._unsaved[data]:
                del self._unsaved[data]


def _subjects_of(data: UnsavedData) -> set[str]:
    return {data.vmid, data.node, data.source, data.failback, *data.jobs, *data.datasets}


def _threats(data: UnsavedData, known: _KnownConditions) -> Iterator[str]:
    """Yield the jobs that can overwrite the data in this state, and the guest if HA can migrate it there."""

    def may_hold(kind: ConditionKind, *subjects: str) -> bool:
        return all(known.get((kind, subject), True) for subject in subjects)

    nodes = (data.node, data.source)
    if not may_hold(ConditionKind.ONLINE, *nodes) or not may_hold(ConditionKind.QUORUM, *nodes):
        return
    if may_hold(ConditionKind.SCHEDULER, data.source):
        yield from (job for job in data.jobs if may_hold(ConditionKind.JOB_ENABLED, job))
    is_managed = may_hold(ConditionKind.HA_READY, data.vmid) and may_hold(ConditionKind.HA_ACTIVE, data.vmid)
    fails_back = bool(data.failback) and may_hold(ConditionKind.FAILBACK, data.failback)
    if is_managed and (fails_back or data.may_rebalance):
        yield data.guest
