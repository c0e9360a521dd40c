"""Marks the steps that were part of the repair: the changes that the search finds, and the boots that applied them."""

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.incidents.action_results import STARTUP_US, JudgedAction
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.disruptions import ROUNDING_US
from pveforensics.incidents.fix.search import NOTICED_US, Credit, CreditSearch
from pveforensics.incidents.option_effects import EditFit
from pveforensics.incidents.recoveries import RecoveryKind, RecoveryStep
from pveforensics.incidents.relevance import RelevanceTest
from pveforensics.model.actions import Action, Verb
from pveforensics.model.response import ActionResult


def mark_fixes(
    index: CaseIndex, steps: Sequence[JudgedAction], recoveries: Sequence[RecoveryStep], test: RelevanceTest
) -> list[JudgedAction]:
    """Return the graded steps of all disruptions with those marked that prepared a recovery or put that into effect."""
    search = CreditSearch(index, steps, recoveries, test)
    endings = {step.action for step in steps if step.result is ActionResult.ENDED}
    found = group_by_key((credit.action, credit) for credit in search.find_all() if credit.action not in endings)
    marked = [_with_credit(step, found[step.action]) if step.action in found else step for step in steps]
    return list(_with_restarts_judged(marked, recoveries))


def with_return_of_link(step: JudgedAction) -> JudgedAction:
    """Return a fix as the end of its outage if the edit itself reconnected a running guest."""
    edit, outage = step.action, step.disruption
    is_certain_fix = step.result is ActionResult.PREPARED and not step.is_likely_fix
    is_return = outage.is_cut_off and edit.resource == outage.resource and edit.at.us == outage.end_us
    return replace(step, result=ActionResult.ENDED) if is_certain_fix and is_return and edit.options else step


def _with_credit(step: JudgedAction, found: Sequence[Credit]) -> JudgedAction:
    repaired = tuple(dict.fromkeys(credit.subject for credit in found))
    is_likely = all(credit.fit is EditFit.OPEN for credit in found)
    return replace(step, result=ActionResult.PREPARED, repaired=repaired, is_likely_fix=is_likely)


def _with_restarts_judged(steps: Sequence[JudgedAction], recoveries: Sequence[RecoveryStep]) -> Iterator[JudgedAction]:
    """Yield the steps with credit for the boots that applied a fix or brought back a vote, and for no earlier reboot."""
    fixes = [step for step in steps if step.result is ActionResult.PREPARED and not step.action.is_automatic]
    boots = sorted(filter(_is_boot_of_node, steps), key=lambda step: step.action.at.us)
    applying = {_boot_that_applied(fix, boots) for fix in fixes}
    for back in recoveries:
        applying.update(_boots_before_join(back, boots) if back.kind is RecoveryKind.NODE else ())
    for step in steps:
        if step.action in applying and step.result is ActionResult.UNKNOWN:
            yield replace(step, result=ActionResult.ENDED)
        elif step.result is ActionResult.ENDED and _is_reboot_before_fix(step, fixes):
            yield replace(step, result=ActionResult.UNKNOWN)
        else:
            yield step


def _is_boot_of_node(step: JudgedAction) -> bool:
    return step.action.verb in (Verb.BOOT, Verb.REBOOT) and not step.action.guest


def _boot_that_applied(fix: JudgedAction, boots: Sequence[JudgedAction]) -> Action | None:
    """Return the first boot of a node after it was changed, if what the change repaired came back with that boot."""
    change = fix.action
    own = (step.action for step in boots if step.action.node == change.node and not change.guest)
    boot = next((boot for boot in own if boot.last_us + ROUNDING_US >= change.at.us), None)
    if boot is None or not all(boot.last_us <= subject.end_us for subject in fix.repaired):
        return None
    return boot if any(subject.end_us <= boot.last_us + STARTUP_US for subject in fix.repaired) else None


def _boots_before_join(back: RecoveryStep, boots: Sequence[JudgedAction]) -> Iterator[Action]:
    """Yield the last boot of each node that was off while a vote was missing, and was starting up when it returned."""
    since_us = max(back.disruption.start_us, back.at.us - STARTUP_US)
    recent = (step.action for step in boots if since_us <= step.action.at.us <= back.at.us + NOTICED_US)
    return (boot for boot in {boot.node: boot for boot in recent}.values() if boot.verb is Verb.BOOT)


def _is_reboot_before_fix(step: JudgedAction, fixes: Sequence[JudgedAction]) -> bool:
    """Return whether a guest was only repaired while it was rebooting, so that the reboot alone would not have helped."""
    later = (fix for fix in fixes if fix.action.at.us > step.action.at.us + ROUNDING_US)
    return step.action.verb is Verb.REBOOT and any(step.disruption in fix.repaired for fix in later)
