"""Do this first: at most three steps and one Don't, from what all findings ask for."""

import re
from collections.abc import Sequence

from msgspec.structs import replace

from pveforensics.case import schema
from pveforensics.report.answers.headline import name_list, plain_guests
from pveforensics.report.answers.importance import IncidentView
from pveforensics.report.phrases import criticality_rank

_MEND = "Mend what "  # how a step begins that leaves it to the reader what to do: one of them is enough
_URGENT = ("overwritten", "off", "doubtful", "unprotected")

_MINUTES = re.compile(r"(?<=\d\d-\d\d \d\d):\d\d:\d\d")
"""What follows the hour of a moment in a command: the same trouble begins some seconds later on the next node."""


def choose_first_steps(
    doc: schema.Document, lead: IncidentView | None
) -> tuple[list[schema.AdvisedStep], schema.AdvisedStep | None]:
    """The steps for the incident that leads, before them what would be lost elsewhere while somebody reads; and the reflex that would do harm."""
    told_of = lead.findings if lead else ()
    faults = [finding for finding in told_of if criticality_rank(finding.criticality) > 0]
    here = {finding.id for finding in faults or told_of}  # what was done on purpose asks for nothing beside a fault
    # Elsewhere only what is bad, or still lasts: what a moment's trouble of last week was is no step for tonight.
    elsewhere = {
        each.id for each in doc.findings if criticality_rank(each.criticality) > (1 if each.end is None else 2)
    }
    elsewhere |= {
        each.id for each in doc.findings if each.class_ == "planned_shutdown" and each.end is None
    }  # it is still to be ended
    fitting = [
        step
        for step in doc.steps
        if not (here if step.haste not in _URGENT else here | elsewhere).isdisjoint(step.findings)
    ]
    reflexes = [step for step in fitting if step.remedy.step == "hold" and not step.remedy.command]
    dont = next((step for step in reflexes if step.haste == "overwritten" or here.intersection(step.findings)), None)
    steps = _without_repeats([step for step in fitting if step not in reflexes], here)
    return list(map(_plain, steps)), _plain(dont) if dont else None


def _plain(step: schema.AdvisedStep) -> schema.AdvisedStep:
    """The step with its guests as people write them, but for what is typed."""
    remedy = step.remedy
    text, caution, expect = (
        "`".join(part if k % 2 else plain_guests(part) for k, part in enumerate(each.split("`")))
        for each in (remedy.text, remedy.caution, remedy.expect)
    )
    return replace(
        step, remedy=replace(remedy, text=text, caution=caution, expect=expect, node=plain_guests(remedy.node))
    )


def _without_repeats(steps: Sequence[schema.AdvisedStep], here: set[str]) -> list[schema.AdvisedStep]:
    """The first three that are worth the time: one look and one change for each finding, projects for another day last."""
    order = {haste: index for index, haste in enumerate((*_URGENT, "again"))}
    # By haste; of equals the leading incident's before the others'.
    ranked = sorted(
        steps, key=lambda step: (step.remedy.step == "later", order.get(step.haste, 9), here.isdisjoint(step.findings))
    )
    chosen: list[schema.AdvisedStep] = []
    looks: set[str] = set()
    untold: set[str] = set()
    for step in ranked:
        is_look = step.remedy.step == "look"
        if any(_is_same_step(step.remedy, each.remedy) for each in chosen):
            untold.update(step.findings if is_look else ())
            continue
        # what hangs on the answer of a look that is not told helps nobody
        if (is_look and looks.intersection(step.findings)) or (
            step.remedy.text.startswith("If ") and untold.issuperset(step.findings)
        ):
            continue
        looks.update(step.findings if is_look else ())
        chosen.append(step)
        if len(chosen) == 3:
            break
    return [_on_all_nodes(step, ranked) for step in chosen]


def _is_same_step(one: schema.Remedy, other: schema.Remedy) -> bool:
    """True if both say the same, type the same command, leave the same to the reader, or one looks at a part of what the other shows."""
    if not one.command or (one.text, one.node) == (other.text, other.node):
        return one.text == other.text or (one.text.startswith(_MEND) and other.text.startswith(_MEND))
    if _is_same_elsewhere(one, other):
        return True
    is_part = (
        one.step == other.step == "look"
        and other.command
        and (one.command in other.command or other.command in one.command)
    )
    return (is_part or one.command == other.command) and (
        one.node == other.node or "any node" in (one.node, other.node)
    )


def _is_same_elsewhere(one: schema.Remedy, other: schema.Remedy) -> bool:
    if not (one.command and one.node and other.node) or one.node == other.node:
        return False
    texts = (f"{each.text}\n{_MINUTES.sub('', each.command)}".replace(each.node, "\0") for each in (one, other))
    return next(texts) == next(texts)


def _on_all_nodes(step: schema.AdvisedStep, steps: Sequence[schema.AdvisedStep]) -> schema.AdvisedStep:
    """The step with the other nodes on which it is to be done as well; a command that names its node stays for that one."""
    others = sorted({each.remedy.node for each in steps if _is_same_elsewhere(each.remedy, step.remedy)})
    text = f"{step.remedy.text}, and the same on {name_list(others)}"
    return replace(step, remedy=replace(step.remedy, text=text)) if others else step
