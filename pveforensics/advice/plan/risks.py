"""What can go wrong in a repair, as derived from what its steps do."""

import functools
import re
from collections.abc import Mapping

from pveforensics.resources import read_table
from pveforensics.rulepack.procedures import Procedure, RepairRisk, StepTemplate


def risks_of_procedure(procedure: Procedure, procedures: Mapping[str, Procedure]) -> list[RepairRisk]:
    """Return the risks of all steps that a procedure can have, including those of its fragments."""
    risks: set[RepairRisk] = set()
    for step in procedure.steps:
        risks.update(risks_of_procedure(procedures[step.include], procedures) if step.include else risks_of_step(step))
    return [risk for risk in RepairRisk if risk in risks]


def risks_of_step(step: StepTemplate) -> set[RepairRisk]:
    """Return the declared risks of a step, and those of the commands that it runs or quotes."""
    quoted = f"{step.text} {step.expect} {step.otherwise}".split("`")[1::2]
    commands = [command.replace("{tool}", "pct") for command in (*step.commands, *step.acts, *quoted)]
    derived = {risk for risk, pattern in _load_patterns().items() if any(map(pattern.search, commands))}
    return derived.union(step.risks)


@functools.cache
def _load_patterns() -> dict[RepairRisk, re.Pattern[str]]:
    table = read_table(__file__, "command_risks.toml")
    return {RepairRisk(risk): re.compile("|".join(patterns)) for risk, patterns in table.items()}
