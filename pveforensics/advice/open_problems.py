"""Decides whether the problem behind a rule's action is still open at the end of the logs, and how urgent that is."""

from collections.abc import Collection, Sequence
from functools import partial

from pveforensics.incidents.recovery import has_stopped_reporting, is_over
from pveforensics.model import AdvisedStep, AtEnd, Course, Criticality, Ending, Finding, GuestState, Status
from pveforensics.model.outages import Outages
from pveforensics.rulepack.vocabulary import HASTES

URGENCY = {haste: position for position, haste in enumerate(HASTES)}
DATA_AT_RISK = ("overwritten", "doubtful")
_AFTER_ROOT_CAUSE = len(HASTES)  # The urgency of a step for a consequence that has ended.


class OpenProblems:
    """The findings of a case, seen from the incident that leads the report. Its `faults` begin with the root cause."""

    def __init__(
        self,
        findings: Sequence[Finding],
        leading: Collection[str],
        at_end: AtEnd,
        status: Status,
        faults: Sequence[str],
        outages: Outages,
    ) -> None:
        self._is_over = partial(is_over, outages=outages, at_end=at_end)
        self.findings = {finding.id: finding for finding in findings}
        self.ongoing = frozenset(at_end.ongoing)
        incident = [finding for finding in findings if finding.id in leading]
        self.incident = {finding.id for finding in incident}
        # Next to a failure, a merely informational finding asks for no immediate action.
        serious = [finding for finding in incident if finding.criticality is not Criticality.INFO] or incident
        self.leading = {finding.id for finding in serious}
        self.faults = {name: position for position, name in enumerate(dict.fromkeys(faults))}
        self.roots = self._find_roots(faults) or self.leading
        self._worst_rank = max((finding.criticality.rank for finding in serious), default=0)
        self.has_recovered = status is Status.RECOVERED
        self._running = {guest.guest for guest in at_end.guests if guest.state is GuestState.RUNNING}

    def _find_roots(self, faults: Sequence[str]) -> set[str]:
        """Return the root cause, and the findings of the same rule on other nodes."""
        rules = {self.findings[name].rule for name in faults[:1] if name in self.findings}
        return {name for name in self.incident if self.findings[name].rule in rules}

    def is_side_effect(self, name: str) -> bool:
        """Return whether a finding only results from the leading incident, so that fixing it prevents nothing."""
        if not self.faults or name in self.faults or name not in self.incident:
            return False
        return self.findings[name].class_ != "misconfiguration"

    def urgency(self, haste: str, name: str) -> int:
        """Return the urgency that one of `HASTES` has for a finding. A smaller number is more urgent.

        A problem that has ended no longer blocks anything. Its step then only prevents a recurrence if it is for the
        root cause, and comes last otherwise. Steps for data that may still be at risk keep their urgency.
        """
        urgency = URGENCY.get(haste, URGENCY["cause"])
        finding = self.findings.get(name)
        if finding is None or haste in DATA_AT_RISK or not self._can_wait(finding, haste):
            return urgency
        return max(urgency, URGENCY["again"]) if name in self.roots else _AFTER_ROOT_CAUSE

    def is_current(self, step: AdvisedStep, finding: Finding) -> bool:
        """Return whether the problem behind a step may persist, and matters enough to act on it now."""
        if finding.class_ == "task_failure" and self._is_harmless_task(finding):
            return False
        if self._is_unrelated_load(finding):
            return False
        if finding.id in self.ongoing:
            return True
        if finding.id not in self.leading:
            is_open = finding.end is None and not self._can_wait(finding, step.haste)
            return is_open and (not is_minor(finding) or finding.class_ == "planned_shutdown")
        # A step that ends with its problem is still here only if no recovery is logged.
        is_unresolved = step.remedy.lasting and finding.ending is not Ending.SILENCE
        if self._can_wait(finding, step.haste) and not is_unresolved:
            return False
        # A running node can still need a reboot, and a risk outlasts the incident that it caused.
        return not self.has_recovered or step.remedy.while_same_boot or finding.class_ == "misconfiguration"

    def _is_unrelated_load(self, finding: Finding) -> bool:
        """Return whether a finding only measures the load after an incident that is over and does not include it."""
        is_load = finding.reading and finding.class_ == "resource_exhaustion"
        return is_load and self.has_recovered and finding.id not in self.incident

    def _is_harmless_task(self, task: Finding) -> bool:
        """Return whether a failed task is a side issue: it is outside the incident, or far less severe than that."""
        if task.id not in self.leading:
            return task.id not in self.ongoing or is_minor(task)
        return task.id not in self.ongoing and task.criticality.rank < self._worst_rank - 1

    def _can_wait(self, finding: Finding, haste: str) -> bool:
        """Return whether a step with this haste is no longer urgent, which takes less than a proven recovery.

        A haste is the keyword by which a rule states how urgent a step is (see `HASTES`). `off` means that the step
        ends a downtime.
        """
        if finding.id in self.ongoing:
            return False
        # What caused an event may remain, so only the downtime is settled once all of its guests run.
        if finding.course is Course.EVENT and finding.recovered_by is None:
            return haste == "off" and bool(finding.guests) and self._running.issuperset(finding.guests)
        if self._is_over(finding):
            return True
        # A root cause must be shown to have gone quiet. A consequence waits for the root cause in any case.
        is_unobserved_root = finding.ending is Ending.LAST_MESSAGE and finding.id in self.roots
        return has_stopped_reporting(finding) and not is_unobserved_root


def is_minor(finding: Finding) -> bool:
    """Return whether the severity of a finding is below medium."""
    return finding.criticality.rank < Criticality.MEDIUM.rank
