"""Selects the few log lines of a brief, and leaves out those parts of them that say nothing to its reader."""

from collections.abc import Sequence

from msgspec.structs import replace

from pveforensics.case import schema
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.report.brief.privacy import Anonymizer
from pveforensics.report.safe_text import shorten
from pveforensics.rulepack.reasons import shorten_command

_MOST_LINES = 4
_LONGEST_LINE = 320
_END_OF_MESSAGE = 24
"""Lines that end in this many equal characters are one message, as several logs or repeats have it."""
_TASK_FOLDER = "/pve/tasks/"
_TASK_ID = LazyPattern(r"(?<=UPID:)[\w.-]+(?::[0-9A-F]{8,9}){3}(?=:)")
_SUDO_CONTEXT = LazyPattern(r"(?:TTY|PWD)=.*?(?= ; COMMAND=)")


def select_lines(cited: Sequence[schema.Evidence], private: Anonymizer, *, needs_first: bool) -> list[schema.Evidence]:
    """Return the first of these lines in order of time, each with its text as the brief shows it."""
    useful = _prefer_dated([line for line in cited if not line.derived], needs_first=needs_first)
    by_message = {line.text[-_END_OF_MESSAGE:]: line for line in reversed(useful)}
    distinct = (line for line in useful if line in by_message.values())
    shown = [replace(line, text=text) for line in distinct if (text := _abridge(private.log_line(line.text)))]
    return sorted(shown[:_MOST_LINES], key=lambda line: (line.at is None, line.at or ""))


def _prefer_dated(lines: list[schema.Evidence], *, needs_first: bool) -> list[schema.Evidence]:
    """Return the lines with a timestamp. With `needs_first`, the first one also stays if it is from the log of a task."""
    of_task = [line for line in lines[:1] if needs_first and _TASK_FOLDER in line.path]
    # The result of a job only says that one of its guests failed.
    dated = (line for line in lines if line.written and not line.text.endswith(": job errors"))
    # A row of a command's output means little without its heading, so it is the last resort.
    return [*of_task, *dated] or lines


def _abridge(text: str) -> str:
    """Return a line without the numbers of its task, the directory of its user and the middle of a long command."""
    text = _SUDO_CONTEXT.sub("…", _TASK_ID.sub("…", text))
    return shorten(shorten_command(text), _LONGEST_LINE)
