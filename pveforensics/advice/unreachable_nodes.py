"""Keeps commands off the nodes that the collection could not log in to, until a step has restored the access."""

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from pveforensics.model import AtEnd, Repair, RepairStep, StepRole


def require_access(repairs: Sequence[Repair], at_end: AtEnd) -> tuple[Repair, ...]:
    """Return the repairs with a login before the first command of each on an unreachable node."""
    unreachable = {node.name for node in at_end.nodes if node.is_unreachable}
    return tuple(replace(repair, steps=tuple(_after_logins(repair.steps, unreachable))) for repair in repairs)


def _after_logins(steps: Sequence[RepairStep], unreachable: set[str]) -> Iterator[RepairStep]:
    pending = set(unreachable)
    for step in steps:
        if step.node not in pending:
            yield step
            continue
        pending.remove(step.node)
        text = f"Log in to {step.node}, on its console if SSH still fails."
        yield RepairStep(StepRole.CHECK, text, expect="a root shell.", otherwise="Stop until the node is reachable.")
        yield replace(step, continues=False)
