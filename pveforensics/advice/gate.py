"""The one place that decides whether something still needs its repair, whatever the rule of its failure believes.

What works gets no step, what is unknown gets a check, and what fails gets the repair. Steps that protect data bypass it.
"""

from collections.abc import Collection, Iterable, Iterator, Mapping

from msgspec.structs import replace

from pveforensics.advice.needs import Need
from pveforensics.advice.placeholders import fill_shell
from pveforensics.incidents.failures import has_left_data, is_failed_container_migration, storage_waited_for
from pveforensics.incidents.health import is_shown_working
from pveforensics.model import (
    AdvisedStep,
    AtEnd,
    Course,
    Ending,
    Finding,
    GuestState,
    NodeState,
    Remedy,
    RepairStage,
)
from pveforensics.model.advice import FixAim
from pveforensics.model.outages import LONGEST_RETRY_US, Aspect, Capability, Health, Outages
from pveforensics.rulepack.procedures import Procedure
from pveforensics.timebase import Instant

DATA_AT_RISK = ("overwritten", "doubtful")
"""The hastes of the steps that protect data."""

_CHECK = "check-health"
_CHECKED_ASPECTS = (Aspect.JOB, Aspect.PMXCFS, Aspect.QUORUM, Aspect.STORAGE, Aspect.UNLOCKED, Aspect.UNPAUSED)
"""These can come back without a trace. Anything else, such as a stopped guest, fails until it is seen to work."""

_MAY_RETURN_BY_ITSELF = ("hardware_error", "kernel_crash", "unclean_boot", "node_lost", "resource_exhaustion")


class RepairGate:
    """The health of what each finding broke. `recovered` has the IDs of the findings of the recovered incidents."""

    def __init__(self, at_end: AtEnd, outages: Outages, recovered: Collection[str] = ()) -> None:
        self._at_end = at_end
        self._end = at_end.at
        self._outages = outages
        self._recovered = recovered
        self._shown_working: dict[str, bool] = {}
        self._ongoing = frozenset(at_end.ongoing)
        self._unconfirmed = frozenset(at_end.unconfirmed)
        self._online = {node.name for node in at_end.nodes if node.state is NodeState.ONLINE}
        self._running = {guest.guest for guest in at_end.guests if guest.state is GuestState.RUNNING}
        self._is_any_guest_down = any(guest.state is GuestState.DOWN for guest in at_end.guests)

    def health(self, finding: Finding) -> Health:
        """Return the health at the end of the logs. A log that ends in a failure shows something that fails."""
        if finding.id in self._ongoing:
            return Health.FAILING
        has_fallen_silent = finding.ending is Ending.SILENCE and finding.course is Course.OUTAGE
        if has_fallen_silent or self.is_shown_working(finding) or self._ended_with_incident(finding):
            return Health.WORKING
        if finding.id in self._unconfirmed or _has_poll_lapsed(finding):
            return Health.UNKNOWN
        last_sign = _last_sign(finding)
        is_outdated = last_sign and self._end and self._end.us - last_sign.us > LONGEST_RETRY_US
        return Health.UNKNOWN if is_outdated else Health.FAILING

    def is_open(self, finding: Finding) -> bool:
        """Return whether what a finding broke may still need a repair."""
        return self.health(finding) is not Health.WORKING

    def is_shown_working(self, finding: Finding) -> bool:
        """Return whether there is proof of a recovery. Only that ends a precaution, and errors that stop are none."""
        if finding.id not in self._shown_working:
            self._shown_working[finding.id] = is_shown_working(finding, self._outages, self._at_end)
        return self._shown_working[finding.id]

    def has_passed(self, finding: Finding) -> bool:
        """Return whether a finding is an event whose nodes are back, even if a guest has not been started again."""
        has_ended = finding.logged_end or (finding.end and finding.class_ == "fencing")
        return bool(has_ended) and self._online.issuperset(finding.nodes)

    def are_guests_running(self, finding: Finding) -> bool:
        """Return whether a finding has guests, and all of them run at the end of the logs."""
        return bool(finding.guests) and self._running.issuperset(finding.guests)

    def _ended_with_incident(self, finding: Finding) -> bool:
        """Return whether a finding is part of a recovered outage. That does not make up for a backup that it cost."""
        if has_left_data(finding):
            return False  # Only proof ends the attempt to save the data.
        if is_failed_container_migration(finding):
            return False  # Its container comes back although the obstacle remains.
        lacks_backup = any(seen.capability.aspect in (Aspect.BACKUP, Aspect.BACKUPS) for seen in finding.observations)
        return finding.id in self._recovered and finding.end is not None and not lacks_backup

    def admit_needs(self, needs: Iterable[Need], procedures: Mapping[str, Procedure]) -> Iterator[Need]:
        """Yield the needs except those of what works. The fact `is_unconfirmed` asks for a check before the repair."""
        for need in needs:
            procedure = procedures[need.procedure]
            if protects_data(need, procedure) or self._is_confirmed(need):
                yield replace(need, facts={**need.facts, "is_unconfirmed": False})
            elif (health := self._health_of_need(need, procedure)) is not Health.WORKING:
                check = _check_of(need, procedure) if health is Health.UNKNOWN and _CHECK in procedures else None
                yield replace(need, facts={**need.facts, "is_unconfirmed": True}, check=check)

    def _is_confirmed(self, need: Need) -> bool:
        """Return whether a failure is known to last. A need without findings comes from the collected state."""
        return need.is_collected or not need.findings or any(finding.id in self._ongoing for finding in need.findings)

    def _health_of_need(self, need: Need, procedure: Procedure) -> Health:
        """Return the health of what a repair restores. A need can outlast its findings, as an HA error state does."""
        restored = _restored_by(need, procedure)
        last_signs = [_last_sign(finding) for finding in need.findings]
        if restored and all(last_signs):
            observed = self._outages.health(restored, max(filter(None, last_signs)).us)
            if observed is not Health.UNKNOWN:
                return observed
        healths = set(map(self.health, need.findings))
        return Health.UNKNOWN if Health.UNKNOWN in healths and Health.FAILING not in healths else Health.FAILING

    def is_obsolete(self, remedy: Remedy, finding: Finding) -> bool:
        """Return whether a remedy applies only until a recovery, a return or a start, and that has happened."""
        if _ends_with_problem(remedy, finding) and self.is_shown_working(finding):
            return True
        if remedy.while_offline:
            return bool(finding.nodes) and self._online.issuperset(finding.nodes) and not self._is_any_guest_down
        return remedy.while_down and self.are_guests_running(finding)

    def admit_steps(self, steps: Iterable[AdvisedStep], findings: Mapping[str, Finding]) -> Iterator[AdvisedStep]:
        """Yield the steps of the rules except the fixes of what works again. The findings keep those as remedies."""
        for step in steps:
            reasons = [findings[key] for key in step.findings if key in findings]
            if not reasons or any(self._needs_step(reason, step) for reason in reasons):
                yield step

    def _needs_step(self, finding: Finding, step: AdvisedStep) -> bool:
        """Return whether a finding still calls for a step. The class decides for a fix that declares no aim."""
        if storage_waited_for(finding) and _is_fix(step) and "retry backup" not in step.remedy.acts:
            return False  # The start of its guest shows that the storage works again.
        if step.remedy.aim is None:
            # The return of a node does not show that the reason for its loss is gone.
            may_recur = finding.is_node_end or may_return_by_itself(finding)
            return not _is_fix(step) or may_recur or self.is_open(finding)
        if step.remedy.aim is not FixAim.RESTORE or step.remedy.while_same_boot:
            return True
        health = self.health(finding)
        return health is Health.FAILING or (health is Health.UNKNOWN and not _is_settled_by_check(finding))


def protects_data(need: Need, procedure: Procedure) -> bool:
    """Return whether a repair saves data. A job that works again is exactly what would destroy that data."""
    return need.unsaved is not None or (need.stage or procedure.stage) is RepairStage.DATA


def is_lone_check(procedure: str, stage: RepairStage) -> bool:
    """Return whether a repair has shrunk to its check, and no other repair or guest waits for the result."""
    return procedure == _CHECK and stage.can_wait


def may_return_by_itself(finding: Finding) -> bool:
    """Return whether the recovery from a failure does not show that anything was fixed."""
    return finding.class_ in (*_MAY_RETURN_BY_ITSELF, "misconfiguration")


def outlasts_failure(step: AdvisedStep) -> bool:
    """Return whether a step is about data, a recurrence or a pending reboot, none of which a recovery settles."""
    return step.haste in (*DATA_AT_RISK, "again") or step.remedy.while_same_boot


def _is_fix(step: AdvisedStep) -> bool:
    return step.remedy.step == "press" and not outlasts_failure(step) and "retry backup" not in step.remedy.acts


def _is_settled_by_check(finding: Finding) -> bool:
    """Return whether what a finding broke can have come back unnoticed, and its rule has a command that shows it."""
    aspects = {seen.capability.aspect for seen in finding.observations}
    has_check = any(remedy.step == "look" and remedy.command and not remedy.aim for remedy in finding.remedies)
    return has_check and bool(aspects) and aspects.issubset(_CHECKED_ASPECTS)


def _has_poll_lapsed(finding: Finding) -> bool:
    """Return whether the errors of something that is polled stopped before the log did."""
    return finding.ending is Ending.LAPSED and any(seen.capability.is_polled for seen in finding.observations)


def _last_sign(finding: Finding) -> Instant | None:
    return finding.end or finding.logged_end or finding.start


def _restored_by(need: Need, procedure: Procedure) -> Capability | None:
    restored = fill_shell(procedure.restores, need.facts) if procedure.restores else None
    return Capability.parse(restored) if restored else None


def _check_of(need: Need, procedure: Procedure) -> Need | None:
    """Return the check that takes the place of a repair, if what it restores can have come back unnoticed."""
    restored = _restored_by(need, procedure)
    if restored is None or restored.aspect not in _CHECKED_ASPECTS or need.facts.get("has_own_check"):
        return None
    facts = {**need.facts, "aspect": restored.aspect.value, "repair": procedure.id}
    return replace(need, procedure=_CHECK, subject=str(restored), facts=facts, stage=need.stage or procedure.stage)


def _ends_with_problem(remedy: Remedy, finding: Finding) -> bool:
    """Return whether a remedy is moot once its problem is over.

    Precautions are, and so is the repair of a fault, which ends only when it is repaired. A step that concerns damaged
    data or a recurrence outlasts the problem.
    """
    if remedy.lasting or "retry backup" in remedy.acts:
        return True
    if remedy.haste in ("doubtful", "again"):
        return False
    if finding.course is Course.FAULT:
        return remedy.step in ("hold", "press")
    return finding.course is Course.OUTAGE and remedy.step == "hold" and remedy.haste != "overwritten"
