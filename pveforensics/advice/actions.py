"""The order of the recommended actions, and the choice of the immediate ones.

Nothing here reads a sentence. Texts are only compared for equality, so steps from older JSON reports work as well.
"""

import enum
import math
from collections.abc import Collection, Sequence
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.advice.long_lists import drop_side_issues
from pveforensics.advice.purposes import assign_purposes
from pveforensics.advice.repair_selection import find_answered, is_outage_addressed
from pveforensics.common.grouping import group_by_key
from pveforensics.findings.same_steps import ANY_NODE, is_protective, merge_equal_steps
from pveforensics.incidents.causal_chain import NO_CHAIN, CausalChain
from pveforensics.model import (
    AdvisedStep,
    AtEnd,
    Course,
    Criticality,
    Ending,
    Finding,
    GuestState,
    NodeState,
    Purpose,
    Repair,
    Status,
)
from pveforensics.rulepack.vocabulary import HASTES

MOST_IMMEDIATE = 3

_RULES_ABOUT_ONLY_COPIES = ("newer-data-set-aside",)
_STEP_ORDER = {"hold": 0, "look": 1, "press": 2, "later": 3}
_PREVENTION_ORDER = {"later": 0, "press": 1}
_PURPOSE_ORDER: dict[str, int] = {purpose: position for position, purpose in enumerate(Purpose)}
_URGENCY = {haste: position for position, haste in enumerate(HASTES)}
_AFTER_ROOT_CAUSE = len(HASTES)  # The urgency of a step for a consequence that has ended.


class _Scope(enum.IntEnum):
    """What a step belongs to, in the order of the complete list."""

    LEADING = 0
    ONGOING = 1
    OTHER = 2


class _StepRank(NamedTuple):
    """The sort key of a step. Smaller values come first."""

    scope: _Scope
    age: float
    urgency: int
    is_project: bool
    is_side_issue: bool
    minus_severity: int
    minus_start: float
    finding: str
    kind: int


def order_actions(
    steps: Sequence[AdvisedStep],
    findings: Sequence[Finding],
    leading: Collection[str],
    at_end: AtEnd,
    status: Status = Status.UNKNOWN,
    *,
    chain: CausalChain = NO_CHAIN,
    repairs: Sequence[Repair] = (),
) -> tuple[AdvisedStep, ...]:
    """Return all steps with their purposes and without duplicates, those of the first screen (`immediate`) first.

    `leading` holds the ids of the findings of the incident that leads the report, and `status` and `chain` are its own.
    The other steps follow by purpose: for the leading incident, for ongoing failures, and then newest first.
    """
    ranking = _StepRanking(steps, findings, leading, at_end, status, chain)
    ordered = sorted(map(ranking.put_main_finding_first, steps), key=ranking.rank)
    node_names = {node.name for node in at_end.nodes}
    merged = merge_equal_steps(ordered, findings, node_names, ranking.scope)
    by_id = {finding.id: finding for finding in findings}
    past = _find_past_events(findings, at_end) if repairs else set()

    def is_current(step: AdvisedStep, finding: Finding) -> bool:
        return finding.id not in past and ranking.is_current(step, finding)

    merged = assign_purposes(list(map(ranking.put_main_finding_first, merged)), by_id, at_end, is_current)
    merged = _without_repeats_of(repairs, merged)
    has_repair = is_outage_addressed(repairs, leading)
    if status in (Status.ONGOING, Status.UNKNOWN) and not has_repair:
        merged = _with_step_for_now(merged, ranking)
    candidates = sorted(
        filter(ranking.may_be_immediate, merged), key=lambda step: (not is_protective(step), ranking.urgency(step))
    )
    if repairs:
        answered = find_answered(repairs)
        candidates = [step for step in candidates if _adds_to_repairs(step, answered, past, ranking)]
    immediate = _choose_immediate(candidates, ranking, chain, fills_slots=not repairs)
    others = [step for step in merged if step not in immediate]
    marked = (
        *(replace(step, immediate=True) for step in immediate),
        *(replace(step, immediate=False) for step in _by_purpose(_put_checks_first(others))),
    )
    return tuple(drop_side_issues(marked, by_id, {*leading, *at_end.ongoing}))


def _choose_immediate(
    candidates: Sequence[AdvisedStep], ranking: "_StepRanking", chain: CausalChain, *, fills_slots: bool
) -> list[AdvisedStep]:
    """Return the actions and the cautions of the first screen."""
    focused = _focus_on_causes([step for step in candidates if not _is_caution(step)], chain)
    actions = _choose_for_each_purpose(focused, ranking.rules, fills_slots=fills_slots)
    cautions = list(filter(_is_caution, candidates))
    # A warning that names only some of the preserved volumes would read as permission to destroy the others.
    essential = [step for step in cautions if ranking.rules.get(_main_finding(step)) in _RULES_ABOUT_ONLY_COPIES]
    relevant = [step for step in cautions if _is_caution_relevant(step, actions)]
    chosen = [step for step in _choose_caution(relevant, ranking) if step not in essential]
    return _by_purpose([*_put_checks_first(actions), *chosen, *essential])


def _find_past_events(findings: Sequence[Finding], at_end: AtEnd) -> set[str]:
    """Return the ids of the events whose nodes are back, even if a guest has not been started again."""
    online = {node.name for node in at_end.nodes if node.state is NodeState.ONLINE}
    ended = (finding for finding in findings if finding.logged_end or (finding.end and finding.class_ == "fencing"))
    return {finding.id for finding in ended if online.issuperset(finding.nodes)}


def _without_repeats_of(repairs: Sequence[Repair], steps: Sequence[AdvisedStep]) -> list[AdvisedStep]:
    """Return the steps without those that a repair already has."""
    taken = {(step.node, step.command or step.text.removesuffix(".")) for repair in repairs for step in repair.steps}
    taken |= {(ANY_NODE, action) for _, action in taken}
    return [step for step in steps if (step.remedy.node, step.remedy.command or step.remedy.text) not in taken]


def _adds_to_repairs(
    step: AdvisedStep, answered: Collection[str], past: Collection[str], ranking: "_StepRanking"
) -> bool:
    """Return whether a step belongs on a first screen that has a repair. What protects data always does."""
    if step.haste == "overwritten":
        return True
    if step.haste == "doubtful":
        return ranking.scope(step) != _Scope.OTHER or step.remedy.step == "hold"
    if _is_caution(step):
        return step.purpose == Purpose.NOW and any(name not in past for name in step.findings)
    return step.purpose != Purpose.NOW or _main_finding(step) not in answered


def _focus_on_causes(candidates: Sequence[AdvisedStep], chain: CausalChain) -> list[AdvisedStep]:
    """Return the candidates for the first screen, with the steps for the causes of the incident first.

    A side effect neither explains nor prevents the incident. Its steps for now wait for the others, unless it needs a
    change that saves data or ends a downtime.
    """
    for_now = [step for step in candidates if step.purpose == Purpose.NOW]
    urgent_changes = (step for step in for_now if step.remedy.step == "press" or step.remedy.requires is not None)
    needs_change = {name for step in urgent_changes if step.haste == "off" for name in step.findings}

    def can_wait(step: AdvisedStep) -> bool:
        is_urgent = step.haste in ("overwritten", "doubtful") or not needs_change.isdisjoint(step.findings)
        return chain.are_side_effects(step.findings) and not is_urgent

    for_later = [
        step for step in candidates if step.purpose != Purpose.NOW and not chain.are_side_effects(step.findings)
    ]
    return [*sorted(for_now, key=can_wait), *sorted(for_later, key=lambda step: chain.position(step.findings))]


def _by_purpose(steps: Sequence[AdvisedStep]) -> list[AdvisedStep]:
    return sorted(steps, key=lambda step: _PURPOSE_ORDER[step.purpose])


def _with_step_for_now(steps: list[AdvisedStep], ranking: "_StepRanking") -> list[AdvisedStep]:
    """Return the steps of an incident without a logged recovery. If none is for now, its first check becomes that."""
    if any(step.purpose == Purpose.NOW and not _is_caution(step) for step in filter(ranking.may_be_immediate, steps)):
        return steps
    first = next((step for step in steps if step.purpose == Purpose.DIAGNOSE and ranking.shows_state(step)), None)
    return [replace(step, purpose=Purpose.NOW) if step is first else step for step in steps]


def _put_checks_first(steps: Sequence[AdvisedStep]) -> list[AdvisedStep]:
    """Return the steps in their order, except that each check moves ahead of the first change for one of its findings."""
    checks = (step for step in steps if step.remedy.step == "look")
    checks_by_finding = group_by_key((name, check) for check in checks for name in check.findings)
    ordered: list[AdvisedStep] = []
    for step in steps:
        if step.remedy.step in ("press", "later"):
            for name in step.findings:
                ordered += checks_by_finding.pop(name, ())
        ordered.append(step)
    return list({id(step): step for step in ordered}.values())


class _StepRanking:
    """Ranks steps by what their findings mean at the end of the logs."""

    def __init__(
        self,
        steps: Sequence[AdvisedStep],
        findings: Sequence[Finding],
        leading: Collection[str],
        at_end: AtEnd,
        status: Status,
        chain: CausalChain,
    ) -> None:
        self._has_recovered = status is Status.RECOVERED
        self._findings = {finding.id: finding for finding in findings}
        self.rules = {finding.id: finding.rule for finding in findings}
        self._ongoing = frozenset(at_end.ongoing)
        self._running = {each.guest for each in at_end.guests if each.state is GuestState.RUNNING}
        incident = [finding for finding in findings if finding.id in leading]
        # Next to a failure, a merely informational finding asks for no immediate action.
        serious = [finding for finding in incident if finding.criticality is not Criticality.INFO]
        self._leading = {finding.id for finding in serious or incident}
        self._worst_rank = max((finding.criticality.rank for finding in serious or incident), default=0)
        self._incident = {finding.id for finding in incident}
        self._roots = chain.roots or self._leading
        self._urgency_of_checks = self._rate_checks(steps)

    def _rate_checks(self, steps: Sequence[AdvisedStep]) -> dict[str, int]:
        """Return for each finding id the urgency that its checks inherit. A smaller number is more urgent.

        A step marked `follows_check` can be taken only after a check, so the check must be as urgent as the most urgent
        of these steps. A finding without such a step has no entry. A precondition brings a check of its own.
        """
        urgencies: dict[str, int] = {}
        for step in steps:
            follows_check_of_rule = step.remedy.follows_check and step.remedy.requires is None
            for name in step.findings if follows_check_of_rule else ():
                urgencies[name] = min(urgencies.get(name, _AFTER_ROOT_CAUSE), self._own_urgency(step.haste, name))
        return urgencies

    def put_main_finding_first(self, step: AdvisedStep) -> AdvisedStep:
        """Return the step with its findings in order of importance. The first one decides the step's rank."""
        if len(step.findings) < 2:
            return step
        names = sorted(step.findings, key=lambda name: (name not in self._leading, self._rank_for(step, name)))
        return replace(step, findings=tuple(names))

    def rank(self, step: AdvisedStep) -> _StepRank:
        """Return the position of a step in the complete list."""
        return self._rank_for(step, _main_finding(step))

    def scope(self, step: AdvisedStep) -> int:
        """Return whether the step is for the leading incident, an ongoing failure or something else."""
        return self._scope_of(_main_finding(step))

    def urgency(self, step: AdvisedStep) -> int:
        """Return the position of a step in the order of immediate actions."""
        return self._urgency_for(step, _main_finding(step))

    def may_be_immediate(self, step: AdvisedStep) -> bool:
        """Return whether a step is a candidate for the immediate actions.

        Every step for the leading incident is. A step for another ongoing failure must be urgent, unless no incident
        leads. Any other step must be urgent and belong to a finding without an end that is a planned shutdown or of at
        least medium severity. The required urgency is higher if the step competes with a leading incident.
        """
        name = _main_finding(step)
        if self._is_repair_of_past_consequence(step):
            return False
        if name in self._leading:
            return True
        if self._leading and step.purpose != Purpose.NOW:  # It would read as the cause or the fix of the leading one.
            return False
        if name in self._ongoing:
            return self.urgency(step) <= _URGENCY["unprotected"] or not self._leading
        finding = self._findings.get(name)
        if finding is None or finding.end is not None:
            return False
        matters = not _is_minor(finding) or finding.class_ == "planned_shutdown"
        least_urgent = "doubtful" if self._leading else "unprotected"
        return matters and self.urgency(step) <= _URGENCY[least_urgent]

    def _is_repair_of_past_consequence(self, step: AdvisedStep) -> bool:
        """Return whether a step was urgent only while a mere consequence lasted. It prevents nothing."""
        is_repair = step.remedy.step in ("press", "hold") and step.haste in ("off", "unprotected")
        return is_repair and step.purpose != Purpose.NOW and _main_finding(step) not in self._roots

    def is_current(self, step: AdvisedStep, finding: Finding) -> bool:
        """Return whether the problem behind a step may persist, and matters enough to act on it now."""
        if finding.class_ == "task_failure" and self._is_harmless_task(finding):
            return False
        if self._is_unrelated_load(finding):
            return False
        if finding.id in self._ongoing:
            return True
        if finding.id not in self._leading:
            is_open = finding.end is None and not self._has_ended(finding, step.haste)
            return is_open and (not _is_minor(finding) or finding.class_ == "planned_shutdown")
        # A step that ends with its problem is still here only if no recovery is logged.
        is_unresolved = step.remedy.lasting and finding.ending is not Ending.SILENCE
        if self._has_ended(finding, step.haste) and not is_unresolved:
            return False
        # A running node can still need a reboot, and a risk outlasts the incident that it caused.
        return not self._has_recovered or step.remedy.while_same_boot or finding.class_ == "misconfiguration"

    def _is_unrelated_load(self, finding: Finding) -> bool:
        """Return whether a finding only measures the load after an incident that is over and does not include it."""
        is_load = finding.reading and finding.class_ == "resource_exhaustion"
        return is_load and self._has_recovered and finding.id not in self._incident

    def _is_harmless_task(self, task: Finding) -> bool:
        """Return whether a failed task is a side issue: it is outside the incident, or far less severe than that."""
        if task.id not in self._leading:
            return task.id not in self._ongoing or _is_minor(task)
        return task.id not in self._ongoing and task.criticality.rank < self._worst_rank - 1

    def shows_state(self, step: AdvisedStep) -> bool:
        """Return whether a step checks a lasting problem of the leading incident. A past event has no state to check."""
        name = _main_finding(step)
        reads_the_past = "--until" in step.remedy.command
        if step.remedy.step != "look" or reads_the_past or name not in self._leading:
            return False
        return self._findings[name].course is not Course.EVENT

    def is_about_data_loss(self, step: AdvisedStep) -> bool:
        """Return whether the step, or any other remedy of its findings, prevents a loss of data."""
        findings = (self._findings[name] for name in step.findings if name in self._findings)
        return step.haste == "overwritten" or any(
            remedy.haste == "overwritten" for finding in findings for remedy in finding.remedies
        )

    def _scope_of(self, name: str) -> _Scope:
        if name in self._incident:
            return _Scope.LEADING
        return _Scope.ONGOING if name in self._ongoing else _Scope.OTHER

    def _rank_for(self, step: AdvisedStep, name: str) -> _StepRank:
        """Return the sort key that a step has as a step of the finding with the id `name`."""
        finding = self._findings.get(name)
        scope = self._scope_of(name)
        minus_start = -_start_us(finding) if finding else math.inf
        return _StepRank(
            scope=scope,
            age=minus_start if scope is _Scope.OTHER else 0,
            urgency=self._urgency_for(step, name),
            is_project=step.remedy.step == "later",
            is_side_issue=name not in self._roots,
            minus_severity=-finding.criticality.rank if finding else 0,
            minus_start=minus_start,
            finding=name,
            kind=_STEP_ORDER.get(step.remedy.step, 0),
        )

    def _urgency_for(self, step: AdvisedStep, name: str) -> int:
        """Return the urgency of a step for one finding. A check is as urgent as the steps that depend on it."""
        urgency = self._own_urgency(step.haste, name)
        if step.remedy.step == "look":
            return min(urgency, self._urgency_of_checks.get(name, urgency))
        return urgency

    def _own_urgency(self, haste: str, name: str) -> int:
        """Return the urgency that a haste has for the finding with the id `name`. A smaller number is more urgent.

        A problem that has ended no longer blocks anything. Its step then only prevents a recurrence if it is for the
        root cause, and comes last otherwise. Steps for data that may still be at risk keep their urgency.

        A haste is the keyword by which a rule states how urgent a step is (see `HASTES`). `overwritten` and `doubtful`
        mark data at risk, and `again` marks the prevention of a recurrence.
        """
        urgency = _URGENCY.get(haste, _URGENCY["cause"])
        finding = self._findings.get(name)
        if finding is None or haste in ("overwritten", "doubtful") or not self._has_ended(finding, haste):
            return urgency
        return max(urgency, _URGENCY["again"]) if name in self._roots else _AFTER_ROOT_CAUSE

    def _has_ended(self, finding: Finding, haste: str) -> bool:
        """Return whether the logs show that the problem behind a step with this haste is over.

        A haste is the keyword by which a rule states how urgent a step is (see `HASTES`). `off` means that the step
        ends a downtime. A finding whose messages merely stopped (`LAPSED`) has not ended, and a fault ends only with a
        logged recovery.
        """
        if finding.id in self._ongoing:
            return False
        if finding.recovered_by is not None:
            return True
        # An event has no end of its own. Only the downtime that it caused can be over, once all of its guests run.
        if finding.course is Course.EVENT:
            return haste == "off" and bool(finding.guests) and self._running.issuperset(finding.guests)
        if finding.end is None or finding.ending is Ending.LAPSED:
            return False
        if finding.course is Course.FAULT:
            return finding.ending is Ending.RECOVERY
        # The last message of a root cause proves no end. A consequence waits for the root cause in any case.
        return finding.ending is not Ending.LAST_MESSAGE or finding.id not in self._roots


def _main_finding(step: AdvisedStep) -> str:
    """Return the id of the finding that decides a step's rank, or an empty string if it has none."""
    return step.findings[0] if step.findings else ""


def _is_minor(finding: Finding) -> bool:
    return finding.criticality.rank < Criticality.MEDIUM.rank


def _start_us(finding: Finding) -> float:
    moment = finding.start or finding.end
    return moment.us if moment else -math.inf


def _is_caution(step: AdvisedStep) -> bool:
    """Return whether a step only states what not to do. A `hold` step with a command is an action."""
    return step.remedy.step == "hold" and not step.remedy.command


def _choose_for_each_purpose(
    candidates: Sequence[AdvisedStep], rules: dict[str, str], *, fills_slots: bool
) -> list[AdvisedStep]:
    """Return the most urgent steps for now, and one step for each other purpose. Further checks can fill empty slots."""
    by_purpose = group_by_key((step.purpose, step) for step in candidates)
    chosen = _choose_actions(by_purpose[Purpose.NOW], rules, [], MOST_IMMEDIATE)
    # A measure says more than the check that leads to it.
    measures = sorted(by_purpose[Purpose.PREVENT], key=lambda step: _PREVENTION_ORDER.get(step.remedy.step, 2))
    for steps in (by_purpose[Purpose.DIAGNOSE], measures):
        chosen = _choose_actions(steps, rules, chosen, len(chosen) + 1)
    if fills_slots:
        chosen = _choose_actions(by_purpose[Purpose.DIAGNOSE] or measures, rules, chosen, MOST_IMMEDIATE)
    return sorted(chosen, key=lambda step: (step.haste != "overwritten", candidates.index(step)))


def _choose_actions(
    candidates: Sequence[AdvisedStep], rules: dict[str, str], earlier: Sequence[AdvisedStep], most: int
) -> list[AdvisedStep]:
    """Add the most urgent actions to the earlier ones. A second check of one rule only fills a slot that stays empty."""
    chosen = list(earlier)
    for allows_more_checks in (False, True):
        for step in candidates:
            if len(chosen) >= most:
                break
            if _can_join_chosen(step, chosen) and (allows_more_checks or not _is_second_check(step, chosen, rules)):
                chosen.append(step)
    return chosen


def _can_join_chosen(step: AdvisedStep, chosen: Sequence[AdvisedStep]) -> bool:
    """Return whether a step can join the chosen immediate actions.

    A step that depends on a check can join only after a check of its finding. At most one long-term (`later`) step is
    chosen, and no step is chosen twice.
    """
    if step in chosen or (step.remedy.follows_check and not any(_is_check_for(step, other) for other in chosen)):
        return False
    is_repeat = bool(step.remedy.command) and any(other.remedy.command == step.remedy.command for other in chosen)
    if is_repeat and step.purpose == Purpose.DIAGNOSE:
        return False
    return step.remedy.step != "later" or all(each.remedy.step != "later" for each in chosen)


def _is_check_for(step: AdvisedStep, other: AdvisedStep) -> bool:
    """Return whether `other` is the check of a step's precondition or, if it has none, a check of one of its findings."""
    if other.remedy.step != "look":
        return False
    if step.remedy.requires is not None:
        return other.remedy.command == step.remedy.requires.check.command
    return not set(step.findings).isdisjoint(other.findings)


def _is_second_check(step: AdvisedStep, chosen: Sequence[AdvisedStep], rules: dict[str, str]) -> bool:
    """Return whether the step is a check, and a check from the same rule has already been chosen.

    The check of a precondition does not count, because it leads to a change or replaces one.
    """
    if step.remedy.requires is not None:
        return False
    checked = {rules.get(_main_finding(each)) for each in chosen if each.remedy.step == "look"}
    return step.remedy.step == "look" and rules.get(_main_finding(step)) in checked


def _is_caution_relevant(caution: AdvisedStep, actions: Sequence[AdvisedStep]) -> bool:
    """Return whether a caution is for now, or belongs to one of the actions. Otherwise, it would stand alone.

    A caution whose goal is the precondition of one of the actions would only repeat what that action says.
    """
    if any(step.remedy.requires and step.remedy.requires.id == caution.remedy.goal != "" for step in actions):
        return False
    related = (step for step in actions if not set(step.findings).isdisjoint(caution.findings))
    return caution.purpose == Purpose.NOW or any(step.purpose == caution.purpose for step in related)


def _choose_caution(candidates: Sequence[AdvisedStep], ranking: _StepRanking) -> list[AdvisedStep]:
    """Return the one caution, if there is any. A caution that protects data outranks all others."""
    about_data = [step for step in candidates if ranking.is_about_data_loss(step)]
    about_failure = [step for step in candidates if ranking.scope(step) != _Scope.OTHER]
    return (about_data or about_failure)[:1]
