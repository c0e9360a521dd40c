"""The few log lines of a brief, without those parts of them that say nothing to its reader."""

from collections.abc import Iterable, Sequence
from pathlib import PurePosixPath

from msgspec.structs import replace

from pveforensics.case import schema
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.report.brief.privacy import Anonymizer
from pveforensics.report.clock import ReportClock
from pveforensics.report.content import ReportContent
from pveforensics.report.phrases import time_us
from pveforensics.report.safe_text import shorten
from pveforensics.report.story.proofs import TASK_FOLDER, TIME_OF_DAY, common_time_us, has_timestamp, is_logged
from pveforensics.rulepack.reasons import shorten_command
from pveforensics.timebase import DAY, MINUTE

_END_OF_MESSAGE = 24
"""Lines that end in this many equal characters are one message, as several logs or repeats have it."""
_MOST_LINES = 3
_LONGEST_LINE = 360
_TASK_ID = LazyPattern(r"(?<=UPID:)[\w.-]+(?::[0-9A-F]{8,9}){3}(?=:)")
_SUDO_CONTEXT = LazyPattern(r"(?:TTY|PWD)=.*?(?= ; COMMAND=)")
_SSH_OPTIONS = LazyPattern(r"(?<=/ssh )-e none(?: -o '[^']*')+ \S+(?: --)?")
_PERL_LOCATION = LazyPattern(r"(?<!error) at /usr/share/perl5/\S+ line \d+\.$")


def select_lines(proofs: Iterable[Sequence[schema.Evidence]], private: Anonymizer) -> list[schema.Evidence]:
    """Return one line of each of the first proofs in order of time, with its text as the brief shows it."""
    by_message: dict[str, schema.Evidence] = {}
    for lines in proofs:
        shown = (replace(line, text=_abridge(private.log_line(line.text))) for line in lines)
        if best := next((line for line in shown if line.text), None):
            message = best.text[-_END_OF_MESSAGE:]
            # The list of tasks has the same errors as the journal, but without a readable time.
            by_message[message] = max(by_message.get(message, best), best, key=has_timestamp)
    return sorted(list(by_message.values())[:_MOST_LINES], key=_place_in_time)


def _place_in_time(line: schema.Evidence) -> str:
    """Return the key that orders lines. A row of command output has the time of the collection, but shows the failure."""
    is_row = not line.written and TASK_FOLDER not in line.path
    return "" if is_row else line.at or ""


def label_line(line: schema.Evidence, report: ReportContent, clock: ReportClock, private: Anonymizer) -> str:
    """Return what a line does not say about itself: its node, the file of a row, and its time on this page."""
    node = "" if line.node in line.text else line.node
    file_name = private.log_line(PurePosixPath(line.path).name)
    note = _describe_time(line, report, clock) if is_logged(report, line) else file_name
    return f"{', '.join(filter(None, (node, note)))}:" if note else node


def _describe_time(line: schema.Evidence, report: ReportContent, clock: ReportClock) -> str:
    """Return the time of a line that shows another one, so that it is not taken for part of another incident."""
    own_us, true_us = time_us(line.at), common_time_us(report, line)
    shown = TIME_OF_DAY.search(line.written)
    if own_us is None or true_us is None or shown is None:
        return ""
    stamp_us = time_us(line.written) or own_us
    if abs(stamp_us - own_us) > DAY or abs(own_us - true_us) >= MINUTE:
        return f"{clock.with_zone(true_us)} (the clock was wrong)"
    return "" if shown[0] == clock.time(own_us) else clock.with_zone(true_us)


def _abridge(text: str) -> str:
    """Return a line without what only a developer needs. If it is still too long, its command gives way to its error."""
    for needless in (_TASK_ID, _SUDO_CONTEXT, _SSH_OPTIONS):
        text = needless.sub("…", text)
    text = _PERL_LOCATION.sub(" …", text)
    return text if len(text) <= _LONGEST_LINE else shorten(shorten_command(text), _LONGEST_LINE)
