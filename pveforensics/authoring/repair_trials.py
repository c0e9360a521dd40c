"""Describes and checks the record of how a repair was tested."""

from collections.abc import Iterator, Sequence

from pveforensics.advice.plan.risks import risks_of_procedure
from pveforensics.rulepack.procedures import Procedure, RepairRisk, RepairTrial, TrialExtent

_RISKS = {
    RepairRisk.DATA_LOSS: "data loss",
    RepairRisk.GUEST_STOP: "guest downtime",
    RepairRisk.NODE_RESET: "node reset",
    RepairRisk.LOCKOUT: "loss of access",
}
_EXTENTS = {
    TrialExtent.REPAIR: "Complete repair, on {version}.",
    TrialExtent.COMMANDS: "Commands only, on {version}.",
    TrialExtent.NONE: "Not tested.",
}


def describe_risks(procedure: Procedure, procedures: Sequence[Procedure]) -> str:
    """Return the risks of a repair in words, or an empty string if it has none."""
    by_id = {other.id: other for other in procedures}
    return ", ".join(_RISKS[risk] for risk in risks_of_procedure(procedure, by_id))


def describe_trial(trial: RepairTrial) -> str:
    """Return how much of a repair was tested, and on which version."""
    extent = _EXTENTS[trial.extent].format(version=trial.version)
    stop = f"It stopped at a check when {trial.stopped_when}." if trial.stopped_when else ""
    return " ".join(filter(None, (extent, trial.limits, stop)))


def trial_problems(procedure: Procedure, procedures: Sequence[Procedure]) -> Iterator[str]:
    """Yield what the record of a repair lacks. A fragment is tested as part of the repairs that include it."""
    if procedure.tested is None:
        if procedure.goal and (risks := describe_risks(procedure, procedures)):
            yield f"tested: record how this repair was tested, because it risks {risks}"
    elif procedure.is_tested and not procedure.tested.version:
        yield "tested: it needs the `version` on which the test ran"
