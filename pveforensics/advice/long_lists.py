"""Shortens the list of steps of a bundle with many findings. The omitted steps remain with their findings."""

from collections import Counter
from collections.abc import Collection, Mapping, Sequence

from pveforensics.model import AdvisedStep, Criticality, Finding, Purpose

_SHORT_LIST = 12
_MOST_CHECKS_OF_A_RULE = 1


def drop_side_issues(
    steps: Sequence[AdvisedStep], findings: Mapping[str, Finding], current: Collection[str]
) -> list[AdvisedStep]:
    """Return the steps of a long list without most of those for findings that are over and beside the point.

    `current` holds the ids of the leading and the ongoing findings. Of the others, the lasting improvements remain,
    and one check for each kind of serious failure.
    """
    if len(steps) <= _SHORT_LIST:
        return list(steps)
    checks: Counter[str] = Counter()
    remaining = []
    for step in steps:
        reasons = [findings[name] for name in step.findings if name in findings]
        if _is_essential(step, reasons, current):
            remaining.append(step)
        elif step.remedy.step == "look" and any(map(_is_worth_a_check, reasons)):
            checks[reasons[0].rule] += 1
            remaining += [step] if checks[reasons[0].rule] <= _MOST_CHECKS_OF_A_RULE else []
    return remaining


def _is_essential(step: AdvisedStep, reasons: Sequence[Finding], current: Collection[str]) -> bool:
    remedy = step.remedy
    if step.immediate or step.purpose == Purpose.NOW or remedy.step == "later" or remedy.requires:
        return True
    return not reasons or any(finding.id in current or finding.class_ == "misconfiguration" for finding in reasons)


def _is_worth_a_check(finding: Finding) -> bool:
    """Return whether a finding is a serious failure, or a gap in the evidence that may hide one."""
    if finding.class_ == "planned_shutdown":
        return False
    return finding.class_ == "evidence_gap" or finding.criticality.rank >= Criticality.HIGH.rank
