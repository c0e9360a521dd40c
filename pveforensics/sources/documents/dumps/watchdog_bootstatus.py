"""Reader of the `bootstatus` of the watchdogs, which `collect` lists together with the time of the boot."""

import re

from pveforensics.sources.documents.dumps.command_output import score_by_lines
from pveforensics.sources.documents.page import DocumentPage, DocumentReader
from pveforensics.sources.readings import DocumentReading, UndatedSnapshot
from pveforensics.timebase import SECOND

KIND = "watchdog_bootstatus"

_STATUS = re.compile(r"(?a)^sys/class/watchdog/watchdog\d+/bootstatus:(?P<flags>\d{1,10})$")
_BOOT_TIME = re.compile(r"(?a)^proc/stat:btime (?P<seconds>\d{1,10})$")
_WDIOF_CARDRESET = 0x20


def read(page: DocumentPage) -> DocumentReading:
    """Return a snapshot for each watchdog that reports a reset, dated at the boot that followed it.

    Many drivers, including softdog, never set the flag, so its absence proves nothing.
    """
    boot = next(filter(None, map(_BOOT_TIME.match, page.lines)), None)
    if boot is None:
        return DocumentReading()
    resets = []
    for number, line in page.filled():
        status = _STATUS.match(line)
        if status and int(status["flags"]) & _WDIOF_CARDRESET:
            resets.append(UndatedSnapshot(KIND, number, line, epoch_us=int(boot["seconds"]) * SECOND))
    return DocumentReading(snapshots=tuple(resets))


READERS = (DocumentReader(KIND, score_by_lines(_STATUS, _BOOT_TIME), read),)
