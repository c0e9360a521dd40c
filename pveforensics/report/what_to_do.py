"""The recommended steps as they are displayed, in groups by their purpose."""

from collections.abc import Iterable, Sequence
from itertools import pairwise
from typing import NamedTuple

from pveforensics.case import schema
from pveforensics.common.grouping import group_by_key
from pveforensics.model import Purpose
from pveforensics.model.wording import name_guests
from pveforensics.report.phrases import as_sentence

SAVES_DATA = "overwritten"
"""The `haste` of a step without which data is about to be lost."""
_TITLES = {Purpose.NOW: "Now", Purpose.DIAGNOSE: "Find the cause", Purpose.PREVENT: "Prevent it"}


class AdvisedAction(NamedTuple):
    """One recommended step in whole sentences. `near` is the time from which its timestamps are dated."""

    text: str
    caution: str
    node: str
    command: str
    expected: str
    finding: schema.Finding | None
    near: int | None
    is_caution: bool
    is_immediate: bool
    purpose: str = Purpose.NOW
    is_check: bool = False
    finding_ids: Sequence[str] = ()
    protects_data: bool = False

    @property
    def text_with_caution(self) -> str:
        """The step and its caution, which no output may separate."""
        return f"{self.text} {self.caution}".strip()


def action_of(
    remedy: schema.Remedy, near: int | None, finding: schema.Finding | None = None, *, is_immediate: bool
) -> AdvisedAction:
    """Return a recommended step for display."""
    has_label = not remedy.expect or remedy.expect.startswith("Expected")
    return AdvisedAction(
        text=as_sentence(remedy.text),
        caution=as_sentence(remedy.caution),
        node=name_guests(remedy.node),
        command=remedy.command,
        expected=as_sentence(remedy.expect if has_label else f"Expected: {remedy.expect}"),
        finding=finding,
        near=near,
        is_caution=remedy.step == "hold" and not remedy.command,
        is_immediate=is_immediate,
        is_check=remedy.step == "look",
    )


def without_repeated_conditions(steps: Sequence[AdvisedAction]) -> list[AdvisedAction]:
    """Return the steps, in which a change refers to the check directly before it instead of repeating its result."""
    shortened = list(steps[:1])
    for check, change in pairwise(steps):
        condition = f"Proceed only if {check.expected.removeprefix('Expected: ')}"
        if check.expected and change.caution.endswith(condition):
            reference = "Proceed only if the previous step shows the expected result."
            shortened.append(change._replace(caution=change.caution.removesuffix(condition) + reference))
        else:
            shortened.append(change)
    return shortened


def group_actions(actions: Iterable[AdvisedAction]) -> dict[str, list[AdvisedAction]]:
    """Return the steps and then the cautions of each purpose that has any, by its title."""
    by_purpose = group_by_key((action.purpose, action) for action in actions)
    groups = {}
    for purpose, title in _TITLES.items():
        if members := by_purpose.get(purpose):
            steps = without_repeated_conditions([action for action in members if not action.is_caution])
            groups[title] = [*steps, *(action for action in members if action.is_caution)]
    return groups
