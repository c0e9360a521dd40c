"""Decides what each step is for, given the state at the end of the logs: to act now, to diagnose or to prevent."""

from collections.abc import Callable, Mapping, Sequence

from msgspec.structs import replace

from pveforensics.advice.gate import DATA_AT_RISK
from pveforensics.model import AdvisedStep, AtEnd, Course, Finding, GuestState, Purpose

_IMPAIRED = frozenset({"off", "unprotected"})
_COLLECTS_LOGS = "pveforensics analyze --ssh"

IsCurrent = Callable[[AdvisedStep, Finding], bool]
"""Returns whether the problem for which a finding asks for a step may persist, and matters enough to act on it now."""


def assign_purposes(
    steps: Sequence[AdvisedStep], findings: Mapping[str, Finding], at_end: AtEnd, is_current: IsCurrent
) -> list[AdvisedStep]:
    """Return the steps with their purposes. A check or a caution is for now if a change for its finding is."""
    down = {guest.guest for guest in at_end.guests if guest.state is GuestState.DOWN}

    def is_needed_now(step: AdvisedStep) -> bool:
        if step.remedy.step == "later":
            return False
        if step.haste in DATA_AT_RISK:
            return True
        is_about_down_guest = any(
            not down.isdisjoint(findings[name].guests) for name in step.findings if name in findings
        )
        if is_about_down_guest and step.remedy.step == "press" and (step.remedy.while_down or step.haste == "off"):
            return True
        current = [findings[name] for name in step.findings if name in findings and is_current(step, findings[name])]
        return any(_addresses_state(step, finding, at_end) for finding in current)

    changes = (step for step in steps if step.remedy.step == "press")
    changed_now = {name for step in changes if is_needed_now(step) for name in step.findings}

    def purpose_of(step: AdvisedStep) -> Purpose:
        precedes_change = step.remedy.step in ("look", "hold") and not changed_now.isdisjoint(step.findings)
        if precedes_change or is_needed_now(step):
            return Purpose.NOW
        return _purpose_after_failure(step, [findings[name] for name in step.findings if name in findings])

    return [replace(step, purpose=purpose_of(step)) for step in steps]


def _addresses_state(step: AdvisedStep, finding: Finding, at_end: AtEnd) -> bool:
    """Return whether a step for a current problem deals with the problem itself, rather than its cause or its return."""
    remedy = step.remedy
    if finding.needs_ticket and remedy.step == "look":
        return False  # Whoever reported it knows its state, so such a check looks for its cause.
    if step.haste in _IMPAIRED:
        return True
    if finding.class_ == "misconfiguration":
        return False
    if remedy.lasting or remedy.while_down or remedy.while_offline or remedy.while_same_boot:
        return True
    if remedy.step == "press":
        return finding.id in at_end.ongoing or finding.course is not Course.EVENT
    only_explains = remedy.step == "look" and step.haste == "cause"
    return finding.id in at_end.ongoing and not only_explains


def _purpose_after_failure(step: AdvisedStep, findings: Sequence[Finding]) -> Purpose:
    """Return the purpose of a step that can wait. A check of a risk, or of a precondition, belongs to its change."""
    remedy = step.remedy
    is_about_risk = bool(findings) and all(finding.class_ == "misconfiguration" for finding in findings)
    if is_about_risk or remedy.requires is not None:
        return Purpose.PREVENT
    if remedy.command.startswith(_COLLECTS_LOGS):
        return Purpose.DIAGNOSE
    serves_diagnosis = remedy.step == "look" or (remedy.step == "hold" and step.haste != "again")
    return Purpose.DIAGNOSE if serves_diagnosis else Purpose.PREVENT
