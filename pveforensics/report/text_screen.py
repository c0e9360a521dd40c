"""What the terminal texts of `whatif` and `compare` share: wrapping, color, and lists that -v shows in full."""

import sys
from collections.abc import Iterable, Sequence

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.model.wording import count_words
from pveforensics.report.clock import ReportClock
from pveforensics.report.prose import plain_prose
from pveforensics.report.repair_text import PlainRepairs
from pveforensics.report.safe_text import VERBATIM, as_one_line, wrap_lines
from pveforensics.report.terminal import PLAIN

_NARROWEST, _WIDEST_PROSE = 40, 100
_SHELL_WORD = LazyPattern(r"""(?:'[^']*'|"[^"]*"|\\.|\S)+""")
_CONTINUATION = " \\"


class TextScreen:
    """The base of a class that writes the sections of a terminal text, each as lines."""

    def __init__(self, clock: ReportClock, width: int, *, verbose: bool, colour: bool) -> None:
        self.clock = clock
        self.width = max(_NARROWEST, width)
        self.verbose = verbose
        self.colour = colour
        self.repair_writer = PlainRepairs(clock, min(self.width, _WIDEST_PROSE))

    def _limit(self, most: int) -> int:
        return sys.maxsize if self.verbose else most

    def _more(self, count: int, noun: str, indent: str = "") -> list[str]:
        return self._wrap(f"Use -v to show {count_words(count, f'more {noun}')}.", indent) if count else []

    def _wrap(self, text: str, label: str = "", near: int | None = None) -> list[str]:
        plain = plain_prose(text, self.clock, near)
        return wrap_lines(plain, min(self.width, _WIDEST_PROSE), label, " " * len(label))

    def _paint(self, text: str, style: str) -> str:
        return f"{style}{text}{PLAIN}" if self.colour and text else text


def join_blocks(blocks: Iterable[Iterable[str]]) -> str:
    """Return the lines of the blocks as one text, with an empty line between those that have any."""
    return "\n\n".join(filter(None, map("\n".join, blocks)))


def command_lines(node: str, lines: Sequence[str], width: int = sys.maxsize) -> list[str]:
    """Return commands as a block that can be copied as a whole. Those wider than `width` continue after a backslash."""
    commands = [as_one_line(line) for line in lines]
    where = [f"on {as_one_line(node)}:"] if node and commands else []
    single_line = VERBATIM + "  ".join(where + commands)
    if len(commands) == 1 and len(single_line) <= width:
        return [single_line]
    return [VERBATIM + line for line in where] + [line for command in commands for line in _fold(command, width)]


def _fold(command: str, width: int) -> list[str]:
    """Return the indented lines of a command, broken only between the words of the shell."""
    if len(VERBATIM + command) <= width:
        return [VERBATIM + command]
    first, *rest = _SHELL_WORD.findall(command)
    lines = [VERBATIM + first]
    for word in rest:
        if len(f"{lines[-1]} {word}{_CONTINUATION}") <= width:
            lines[-1] += f" {word}"
        else:
            lines[-1] += _CONTINUATION
            lines.append(f"{VERBATIM}  {word}")
    return lines
