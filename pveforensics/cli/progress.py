"""Shows how much of the input has been read, and the progress of a fleet run, which a log gets as occasional lines."""

import contextlib
import math
import shutil
import sys
import time
from collections.abc import Callable, Iterator
from typing import TYPE_CHECKING, NamedTuple

from pveforensics.cli.outputs import print_notices

if TYPE_CHECKING:
    from pveforensics.bundle.progress import ShowBytes
    from pveforensics.fleet.progress import RunProgress, ShowProgress
ERASE_LINE = "\r\x1b[K"
_REDRAW_S = 0.1
_BAR_COLUMNS = 20
_LINE_EVERY_S = 30


class ProgressCallbacks(NamedTuple):
    """The functions that receive the path being read and the number of bytes read."""

    show_path: Callable[[str], None] = lambda _: None
    show_bytes: "ShowBytes | None" = None


@contextlib.contextmanager
def show_progress(*, quiet: bool, shows_paths: bool) -> Iterator[ProgressCallbacks]:
    """Provide the functions that draw the progress bar. They do nothing unless standard error is a terminal."""
    if quiet or not sys.stderr.isatty():
        yield ProgressCallbacks()
        return
    line = _ProgressLine(shows_paths=shows_paths)
    try:
        yield ProgressCallbacks(line.show_path, line.show_bytes)
    finally:
        write_status(ERASE_LINE)  # This also clears the line before an error message.


class _ProgressLine:
    """One line with a bar, the bytes read and the current path.

    The live display of rich is not used. It draws from a thread, which is not safe when workers are forked, and it
    hides the cursor, which a stopped run would not restore.
    """

    def __init__(self, *, shows_paths: bool) -> None:
        from rich.console import Console

        self._console = Console(stderr=True)
        self._shows_paths = shows_paths
        self._label = ""
        self._done = 0
        self._total: int | None = None
        self._drawn_at = -math.inf

    def show_path(self, path: str) -> None:
        """Show the path that is being read."""
        is_first = not self._label
        self._label = path if self._shows_paths else "Reading the bundle"
        self._draw(at_once=is_first)

    def show_bytes(self, done: int, total: int | None) -> None:
        """Show how many bytes have been read. There is no bar if their total is unknown."""
        self._done = done
        self._total = total
        self._draw(at_once=done == total)

    def _draw(self, *, at_once: bool) -> None:
        """Replace the line, unless it was drawn a moment ago."""
        from rich.text import Text

        now = time.monotonic()
        if not at_once and now - self._drawn_at < _REDRAW_S:
            return
        self._drawn_at = now
        label = "".join(char if char.isprintable() else "?" for char in self._label)
        line = Text.assemble(*self._bar(), self._amount(), "  ", label)
        line.truncate(self._console.width - 1)  # A line that wraps could not be erased.
        with self._console.capture() as captured:
            self._console.print(line, end="", soft_wrap=True)
        write_status(ERASE_LINE + captured.get())

    def _bar(self) -> list[tuple[str, str]]:
        """Return the pieces of the bar with their styles. Without color, only the completed part is visible."""
        from rich.progress_bar import ProgressBar

        if not self._total:
            return []
        bar = ProgressBar(self._total, self._done, width=_BAR_COLUMNS)
        pieces = [(segment.text, str(segment.style or "")) for segment in self._console.render(bar)]
        columns = sum(len(text) for text, _ in pieces)
        return [*pieces, (" " * (_BAR_COLUMNS + 1 - columns), "")]

    def _amount(self) -> str:
        """Return the bytes read, such as ` 25%  4 MiB of 16 MiB`."""
        from pveforensics.bundle.limits import size_words

        if not self._total:
            return size_words(self._done)
        done = min(self._done, self._total)  # A log can grow after the total was determined.
        return f"{100 * done // self._total:3}%  {size_words(done)} of {size_words(self._total)}"


def write_status(text: str) -> None:
    """Write to the terminal. If it is gone, the run continues, and no input is reported as unreadable."""
    with contextlib.suppress(OSError):
        sys.stderr.write(text)
        sys.stderr.flush()


@contextlib.contextmanager
def show_run_progress(*, quiet: bool) -> Iterator["ShowProgress"]:
    """Provide the function that shows the progress on standard error."""
    if quiet:
        yield lambda _: None
        return
    is_terminal = sys.stderr.isatty()
    shown_at = -math.inf if is_terminal else time.monotonic()

    def show(progress: "RunProgress") -> None:
        nonlocal shown_at
        is_new_bar = is_terminal and progress.done in (0, progress.total)
        if is_new_bar or time.monotonic() - shown_at >= (_REDRAW_S if is_terminal else _LINE_EVERY_S):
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


def describe_progress(progress: "RunProgress") -> str:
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


def _draw_bar(progress: "RunProgress") -> str:
    filled = _BAR_COLUMNS * progress.done // progress.total
    line = f"[{'#' * filled:{_BAR_COLUMNS}}] {describe_progress(progress)}"
    return ERASE_LINE + line[: shutil.get_terminal_size().columns - 1]  # A line that wraps could not be erased.
