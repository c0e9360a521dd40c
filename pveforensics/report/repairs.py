"""The repairs as they are displayed. An output shows a repair in its order from the first step, or only its goal."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from itertools import accumulate, dropwhile, takewhile
from typing import NamedTuple

from pveforensics.case import schema
from pveforensics.common.grouping import group_by_key
from pveforensics.model import RepairStage, StepRole, join_names
from pveforensics.model.advice import FOR_EVERY_ROW, IF_INTERRUPTED
from pveforensics.model.wording import count_words, name_guests
from pveforensics.report.phrases import as_sentence
from pveforensics.report.safe_text import show_command
from pveforensics.report.what_to_do import AdvisedAction

_MOST_GOALS = 6
_AFTERWARD = "Afterward"
_UNTESTED = "These steps have not been tested in a lab."
CAUTIONS_ABOUT_STEPS = frozenset({_UNTESTED, FOR_EVERY_ROW, IF_INTERRUPTED})
"""These mean nothing to a reader who sees only the goal."""


class StepPart(NamedTuple):
    """A command, where to type it, and what to expect or do otherwise. `command` is empty for manual work."""

    node: str
    command: str
    outcomes: str


class DisplayedStep(NamedTuple):
    """One numbered step."""

    text: str
    parts: list[StepPart]
    decides: bool = False
    role: str = StepRole.CHANGE


class DisplayedRepair(NamedTuple):
    """A repair in whole sentences. The first row of `table` is its header."""

    anchor: str
    title: str
    cautions: Sequence[str]
    table: Sequence[Sequence[str]]
    steps: Sequence[DisplayedStep]
    afterward: str
    findings: Sequence[str]
    is_immediate: bool
    protects_data: bool
    is_alternative: bool = False
    is_precaution: bool = False
    is_leftover: bool = False
    goal: str = ""
    """The title without its label."""
    id: str = ""
    """The ID of the repair in the JSON report. The steps that must precede a repair share it."""


class RepairSelection(NamedTuple):
    """The repairs that an output shows whole, and those that it names by their goals."""

    whole: Sequence[DisplayedRepair]
    by_goal: Sequence[DisplayedRepair] = ()

    @property
    def plan(self) -> list[tuple[int, DisplayedRepair]]:
        """The repairs that form the one numbered list, each with the number of its first step."""
        planned = [repair for repair in self.whole if not repair.is_alternative]
        first_numbers = accumulate((len(repair.steps) for repair in planned), initial=1)
        return list(zip(first_numbers, planned, strict=False))

    @property
    def next_number(self) -> int:
        """The number with which other steps continue that list."""
        return 1 + sum(len(repair.steps) for _, repair in self.plan)

    @property
    def afterward(self) -> str:
        """What can wait until that list is done."""
        texts = (repair.afterward.removeprefix(f"{_AFTERWARD}: ") for _, repair in self.plan if repair.afterward)
        return _labeled(_AFTERWARD, " ".join(dict.fromkeys(texts)))

    @property
    def alternatives(self) -> list[DisplayedRepair]:
        """The whole repairs that replace that list if their condition holds."""
        return [repair for repair in self.whole if repair.is_alternative]

    @property
    def listed(self) -> list[DisplayedRepair]:
        """The repairs whose goals there is room for. One that protects data is always among them."""
        return [repair for rank, repair in enumerate(self.by_goal) if rank < _MOST_GOALS or repair.protects_data]

    @property
    def unlisted(self) -> int:
        """The number of repairs that are only counted."""
        return len(self.by_goal) - len(self.listed)

    @property
    def goals(self) -> list[str]:
        """The items of the list of goals."""
        goals = [repair.title for repair in self.listed]
        return [*goals, f"{count_words(self.unlisted, 'more repair')}."] if self.unlisted else goals

    @property
    def other_cautions(self) -> list[str]:
        """The cautions of the repairs whose steps are not shown, because they hold from now on."""
        shown = {caution for repair in self.whole for caution in repair.cautions}
        cautions = dict.fromkeys(caution for repair in self.by_goal for caution in repair.cautions)
        return [caution for caution in cautions if caution not in shown and caution not in CAUTIONS_ABOUT_STEPS]

    def without_alternatives(self) -> "RepairSelection":
        """Return the selection with only the goals of the alternatives."""
        return RepairSelection([repair for _, repair in self.plan], [*self.alternatives, *self.by_goal])

    def without_leftovers(self) -> "RepairSelection":
        """Return the selection with only the goals of the follow-ups at the end of the list."""
        count = len(list(dropwhile(lambda repair: repair.is_leftover, reversed(self.whole))))
        return RepairSelection(self.whole[:count], [*self.whole[count:], *self.by_goal])

    def beginning(self, count: int) -> "RepairSelection":
        """Return the first steps of the list. Each step is safe after those before it, so the list can end anywhere."""
        begun = [(number, repair) for number, repair in self.plan if number <= count]
        whole = [repair for _, repair in begun]
        first_number, last = begun[-1]
        steps = last.steps[: count - first_number + 1]
        if omitted := len(last.steps) - len(steps):
            rest = f"Continue in the report, which has {count_words(omitted, 'more step')} of this repair."
            whole[-1] = last._replace(steps=steps, afterward=rest)
        return RepairSelection(whole, [*self.whole[len(whole) :], *self.by_goal])

    def through_decision(self) -> "RepairSelection":
        """Return the steps up to the last check that shows whether there is any data to save."""
        steps = (step for _, repair in self.plan for step in repair.steps)
        deciding = [number for number, step in enumerate(steps, 1) if step.decides]
        return self.beginning(deciding[-1]) if deciding else self

    def introduce_goals(self, where: str) -> str:
        """Return the sentence before the goals, which says where the steps are."""
        if any(repair.protects_data for repair in self.by_goal):
            return f"Data is at risk. Before you change anything else, follow the steps {where}:"
        if any(repair.is_immediate and not repair.is_alternative for repair in self.by_goal):
            return f"{'Then follow' if self.whole else 'Follow'} the steps {where}:"
        if all(repair.is_alternative for repair in self.by_goal):
            return f"If that is not possible, follow the steps {where}:"
        return f"Other repairs, with the steps {where}:"


def find_preceding_steps(steps: Iterable[schema.AdvisedStep]) -> dict[str, list[schema.AdvisedStep]]:
    """Return the immediate actions of rules that the plan puts before a repair, by the ID of that repair."""
    preceding: dict[str, list[schema.AdvisedStep]] = {}
    waiting = []
    for step in takewhile(lambda step: step.immediate, steps):
        if not step.repair:
            waiting.append(step)
        elif waiting:
            preceding.setdefault(step.repair, []).extend(waiting)
            waiting.clear()
    return preceding


def find_other_faults(
    doc: schema.Document, preceding: Mapping[str, Sequence[schema.AdvisedStep]]
) -> dict[str, schema.Finding]:
    """Return the fault that the `preceding` steps of a repair are for, if it belongs to another incident."""
    faults = {}
    for repair in (repair for repair in doc.repairs if repair.id in preceding):
        own = {key for incident in doc.incidents if incident.id == repair.incident for key in incident.findings}
        asking = [key for step in preceding[repair.id] for key in step.findings]
        fault = next((finding for finding in doc.findings if finding.id in asking[:1]), None)
        if fault and own.isdisjoint(asking):
            faults[repair.id] = fault
    return faults


def display_repairs(
    repairs: Sequence[schema.Repair],
    preceding: Mapping[str, Sequence[AdvisedAction]] | None = None,
    other_faults: Mapping[str, schema.Finding] | None = None,
) -> list[DisplayedRepair]:
    """Return the repairs in their order, those at the top of the report first.

    Each begins with its `preceding` actions. Those for one of the `other_faults` get a heading of their own.
    """
    displayed: list[DisplayedRepair] = []
    for repair in sorted(repairs, key=lambda repair: not repair.immediate):
        actions = (preceding or {}).get(repair.id, ())
        if fault := (other_faults or {}).get(repair.id):
            goal = f"Fix this fault first. {as_sentence(fault.title)}"
            own = schema.Repair(id=repair.id, goal=goal, findings=[fault.id], immediate=True)
            displayed.append(_display(own, len(displayed) + 1, actions))
            actions = ()
        displayed.append(_display(repair, len(displayed) + 1, actions))
    return displayed


def select_repairs(
    repairs: Sequence[DisplayedRepair], is_whole: Callable[[DisplayedRepair], bool] = lambda repair: repair.is_immediate
) -> RepairSelection:
    """Divide the repairs into those shown whole, by default those at the top of the report, and the others."""
    return RepairSelection(list(filter(is_whole, repairs)), [repair for repair in repairs if not is_whole(repair)])


def _display(repair: schema.Repair, number: int, preceding: Iterable[AdvisedAction]) -> DisplayedRepair:
    is_alternative = repair.alternative_to is not None
    is_leftover = repair.stage == RepairStage.LEFTOVERS
    label = "Follow-up" if is_leftover else "Repair"
    cautions = [as_sentence(caution) for caution in repair.cautions]
    reading = [f"See {repair.manual} before you go further."] if repair.manual else []
    return DisplayedRepair(
        anchor=f"repair-{number}",
        title=_labeled("Alternative" if is_alternative else label, repair.goal),
        cautions=[*cautions, _UNTESTED] if repair.untested else cautions,
        table=repair.table,
        steps=[*map(_display_action, preceding), *_display_steps(repair.steps)],
        afterward=_labeled(_AFTERWARD, " ".join((*reading, *repair.afterward))),
        findings=repair.findings,
        is_immediate=repair.immediate,
        protects_data=repair.stage == RepairStage.DATA,
        is_alternative=is_alternative,
        is_precaution=repair.precaution,
        is_leftover=is_leftover,
        goal=as_sentence(repair.goal),
        id=repair.id,
    )


def _display_action(action: AdvisedAction) -> DisplayedStep:
    part = StepPart(action.node, show_command(action.command), action.expected)
    return DisplayedStep(action.text_with_caution, [part], role=StepRole.CHECK if action.is_check else StepRole.CHANGE)


def _display_steps(steps: Iterable[schema.RepairStep]) -> list[DisplayedStep]:
    displayed: list[DisplayedStep] = []
    for step in steps:
        expected = _labeled("Expected", step.expect)
        outcomes = f"{expected} {_labeled('Otherwise', step.otherwise)}".strip()
        if not (displayed and step.continues and step.command):
            displayed.append(DisplayedStep(_instruction(step), [], step.decides, step.role))
        displayed[-1].parts.append(StepPart(name_guests(step.node), show_command(step.command or ""), outcomes))
    return [step._replace(parts=_without_repeats(step.parts)) for step in displayed]


def _without_repeats(parts: Iterable[StepPart]) -> list[StepPart]:
    """Return each command once with all of its nodes. Equal outcomes follow only the last of their commands."""
    merged: list[StepPart] = []
    for (command, outcomes), nodes in group_by_key(
        ((part.command, part.outcomes), part.node) for part in parts
    ).items():
        if merged and merged[-1].outcomes == outcomes:
            merged[-1] = merged[-1]._replace(outcomes="")
        merged.append(StepPart(join_names(nodes, None), command, outcomes))
    return merged


def _instruction(step: schema.RepairStep) -> str:
    if step.command:
        return as_sentence(step.text)
    return _labeled(f"Manual step on {step.node}" if step.node else "Manual step", step.text)


def _labeled(label: str, text: str) -> str:
    if not text:
        return ""
    return as_sentence(text if text.startswith(label) else f"{label}: {text}")
