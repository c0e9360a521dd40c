"""The repairs as they are displayed. An output shows all steps of a repair, or only its goal and its cautions."""

from collections.abc import Callable, Iterable, Sequence
from typing import NamedTuple

from pveforensics.case import schema
from pveforensics.model import RepairStage
from pveforensics.model.wording import count_words, name_guests
from pveforensics.report.phrases import as_sentence
from pveforensics.report.safe_text import show_command

_MOST_GOALS = 6


class StepPart(NamedTuple):
    """A command, where to type it, and what to expect or do otherwise. `command` is empty for manual work."""

    node: str
    command: str
    outcomes: str


class DisplayedStep(NamedTuple):
    """One numbered step."""

    text: str
    parts: list[StepPart]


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


class RepairSelection(NamedTuple):
    """The repairs that an output shows whole, and those that it names by their goals."""

    whole: Sequence[DisplayedRepair]
    by_goal: Sequence[DisplayedRepair] = ()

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
        return [caution for caution in cautions if caution not in shown]

    def introduce_goals(self, where: str) -> str:
        """Return the sentence before the goals, which says where the steps are."""
        if any(repair.protects_data for repair in self.by_goal):
            return f"Data is at risk. Before you change anything else, follow the steps {where}:"
        return f"{'Then follow' if self.whole else 'Follow'} the steps {where}:"


def display_repairs(repairs: Sequence[schema.Repair]) -> list[DisplayedRepair]:
    """Return the repairs in their order. Several are numbered, so that every output refers to them alike."""
    return [_display(repair, number, is_only=len(repairs) == 1) for number, repair in enumerate(repairs, 1)]


def select_repairs(
    repairs: Sequence[DisplayedRepair], is_whole: Callable[[DisplayedRepair], bool] = lambda repair: repair.is_immediate
) -> RepairSelection:
    """Divide the repairs into those that are shown whole, by default those of the first screen, and the others."""
    return RepairSelection(list(filter(is_whole, repairs)), [repair for repair in repairs if not is_whole(repair)])


def _display(repair: schema.Repair, number: int, *, is_only: bool) -> DisplayedRepair:
    return DisplayedRepair(
        anchor=f"repair-{number}",
        title=_labeled("Repair" if is_only else f"Repair {number}", repair.goal),
        cautions=[as_sentence(caution) for caution in repair.cautions],
        table=repair.table,
        steps=_display_steps(repair.steps),
        afterward=_labeled("Afterward", " ".join(repair.afterward)),
        findings=repair.findings,
        is_immediate=repair.immediate,
        protects_data=repair.stage == RepairStage.DATA,
    )


def _display_steps(steps: Iterable[schema.RepairStep]) -> list[DisplayedStep]:
    """Return the numbered steps. Consecutive commands with the same outcomes state them once, after the last."""
    displayed: list[DisplayedStep] = []
    for step in steps:
        outcomes = f"{_labeled('Expected', step.expect)} {_labeled('Otherwise', step.otherwise)}".strip()
        if not (displayed and step.continues and step.command):
            displayed.append(DisplayedStep(_instruction(step), []))
        parts = displayed[-1].parts
        if parts and parts[-1].outcomes == outcomes:
            parts[-1] = parts[-1]._replace(outcomes="")
        parts.append(StepPart(name_guests(step.node), show_command(step.command or ""), outcomes))
    return displayed


def _instruction(step: schema.RepairStep) -> str:
    if step.command:
        return as_sentence(step.text)
    return _labeled(f"Manual step on {step.node}" if step.node else "Manual step", step.text)


def _labeled(label: str, text: str) -> str:
    if not text:
        return ""
    return as_sentence(text if text.startswith(label) else f"{label}: {text}")
