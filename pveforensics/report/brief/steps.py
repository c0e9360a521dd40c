"""The steps of the repair as the brief lists them. Attempts that did not help share a line."""

from collections.abc import Iterator, Sequence
from itertools import groupby
from typing import NamedTuple

from pveforensics.case import schema
from pveforensics.model import join_names
from pveforensics.model.response import ActionResult
from pveforensics.model.wording import count_words
from pveforensics.report.brief.privacy import split_sentences
from pveforensics.report.drawing.action_marks import style_of
from pveforensics.report.phrases import capitalize, time_us
from pveforensics.report.response import is_credited
from pveforensics.timebase import MINUTE, SECOND

_MOST_STEPS = 8
_MOST_ATTEMPTS = 5


class BriefStep(NamedTuple):
    """A step of the repair. `style` is the CSS class of its result."""

    at: str | None
    text: str
    style: str
    is_credited: bool


def select_steps(response: Sequence[schema.ResponseStep], recovered_us: int | None) -> list[BriefStep]:
    """Return the lines of the repair. Of too many, the last ones and those of people stay."""
    lines = list(_share_lines(_deciding_steps(response, recovered_us)))
    newest_first = lines[::-1]
    shown = sorted(newest_first, key=lambda line: _dispensability(line[0]))[:_MOST_STEPS]
    return [
        BriefStep(line[0].at, _describe_line(line), style_of(line[0]), is_credited(line[0]))
        for line in lines
        if line in shown
    ]


def _deciding_steps(response: Sequence[schema.ResponseStep], recovered_us: int | None) -> list[schema.ResponseStep]:
    """Return the steps up to the recovery, without automatic retries and the routine that follows from another step."""
    steps = [step for step in response if is_credited(step) or not step.automatic]
    if recovered_us is not None:
        steps = [step for step in steps if not _is_later(step, recovered_us)]
    if all(step.routine for step in filter(is_credited, steps)):
        return steps
    return [step for step in steps if not step.routine or step is steps[-1]]


def _is_later(step: schema.ResponseStep, recovered_us: int) -> bool:
    """Return whether a step followed the recovery. Returns within a minute are one step, with the time of the last."""
    return (time_us(step.at) or 0) > recovered_us + (MINUTE if step.automatic else SECOND)


def _share_lines(steps: Sequence[schema.ResponseStep]) -> Iterator[list[schema.ResponseStep]]:
    """Yield the steps of each line in order of time. Only a part of the repair separates futile attempts."""
    for _, run in groupby(steps, key=is_credited):
        members = list(run)
        attempts = list(filter(_is_merely_futile, members))
        for step in members:
            if step not in attempts:
                yield [step]
            elif step is attempts[0]:
                yield attempts


def _is_merely_futile(step: schema.ResponseStep) -> bool:
    """Return whether a step did neither good nor harm. A harmful one has no `attempt`, nor has any in an old report."""
    return step.result == ActionResult.NO_EFFECT and bool(step.attempt or not step.short)


def _dispensability(step: schema.ResponseStep) -> tuple[bool, bool]:
    return step.automatic, step.result == ActionResult.UNKNOWN


def _describe_line(steps: Sequence[schema.ResponseStep]) -> str:
    first = steps[0]
    if all(step.attempt for step in steps):
        attempts = list(dict.fromkeys(step.attempt for step in steps))
        if omitted := len(attempts[_MOST_ATTEMPTS:]):
            attempts[_MOST_ATTEMPTS:] = [count_words(omitted, "more attempt")]
        has_inner_list = len(attempts) > 1 and any(" and " in attempt for attempt in attempts)
        if has_inner_list:
            return f"These attempts did not help: {'; '.join(attempts)}."
        return f"{capitalize(join_names(attempts, None))} did not help."
    if len(steps) == 1:
        return first.short or first.text
    # A stored report has only whole sentences, each followed by its outcome.
    deeds = dict.fromkeys(deed for step in steps for deed in split_sentences(step.text)[:1])
    return f"{' '.join(deeds)} None of this helped."
