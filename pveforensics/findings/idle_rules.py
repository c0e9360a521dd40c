"""Reports the rules that name something unknown, so that their silence is not taken for a passed check."""

from msgspec.structs import replace

from pveforensics.model import Check, Outcome, Verdicts
from pveforensics.rulepack import RulePack

_REASON = "The rule names something that this version does not know. Run `pveforensics rules lint` on its rule pack"


def report_unknown_names(verdicts: Verdicts, pack: RulePack) -> Verdicts:
    """Add a note for each unknown name. Such a rule keeps its findings, and otherwise counts as not run."""
    if not pack.unknown_names:
        return verdicts
    found = {finding.rule for finding in verdicts.findings}
    idle = {each.entry for each in pack.unknown_names} - found
    checks = [
        *(check for check in verdicts.checks if check.rule not in idle),
        *(
            Check(rule.id, Outcome.COULD_NOT_CHECK, _REASON, name=rule.check, class_=rule.class_)
            for rule in pack.rules
            if rule.id in idle
        ),
    ]
    return replace(verdicts, checks=tuple(checks), notes=(*verdicts.notes, *map(str, pack.unknown_names)))
