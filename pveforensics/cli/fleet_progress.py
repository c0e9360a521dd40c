"""Shows the progress of a fleet run: as a bar on a terminal, and otherwise as occasional lines for a log."""

import contextlib
import math
import shutil
import sys
import time
from collections.abc import Iterator

from pveforensics.cli.outputs import print_notices
from pveforensics.cli.progress import BAR_COLUMNS, ERASE_LINE, REDRAW_S, write_status
from pveforensics.fleet.progress import RunProgress, ShowProgress

_LINE_EVERY_S = 30


@contextlib.contextmanager
def show_run_progress(*, quiet: bool) -> Iterator[ShowProgress]:
    """Provide the function that shows the progress on standard error."""
    if quiet:
        yield lambda _: None
        return
    is_terminal = sys.stderr.isatty()
    shown_at = -math.inf if is_terminal else time.monotonic()

    def show(progress: RunProgress) -> None:
        nonlocal shown_at
        is_new_bar = is_terminal and progress.done in (0, progress.total)
        if is_new_bar or time.monotonic() - shown_at >= (REDRAW_S if is_terminal else _LINE_EVERY_S):
            shown_at = time.monotonic()
            write_status(_draw_bar(progress) if is_terminal else f"pveforensics: {describe_progress(progress)}\n")

    try:
        yield show
    finally:
        if is_terminal:
            write_status(ERASE_LINE)


def warn_during_progress(text: str) -> None:
    """Print a warning on a line of its own, even if the bar is being shown."""
    if sys.stderr.isatty():
        write_status(ERASE_LINE)
    print_notices([f"pveforensics: {text}"])


def describe_progress(progress: RunProgress) -> str:
    """Return a text such as `Analyzing: 120 of 1,000, about 2 to 4 min left`."""
    text = f"{progress.step}: {progress.done:,} of {progress.total:,}"
    return f"{text}, {_describe_estimate(*progress.remaining_s)} left" if progress.remaining_s else text


def _describe_estimate(shortest_s: float, longest_s: float) -> str:
    """Return an estimate without claiming more precision than it has."""
    if longest_s < 60:
        return "less than 1 min"
    unit, unit_s = ("h", 3600) if shortest_s >= 2 * 3600 else ("min", 60)
    low, high = max(1, round(shortest_s / unit_s)), round(longest_s / unit_s)
    return f"about {low} {unit}" if low == high else f"about {low} to {high} {unit}"


def _draw_bar(progress: RunProgress) -> str:
    filled = BAR_COLUMNS * progress.done // progress.total
    line = f"[{'#' * filled:{BAR_COLUMNS}}] {describe_progress(progress)}"
    return ERASE_LINE + line[: shutil.get_terminal_size().columns - 1]  # A line that wraps could not be erased.
