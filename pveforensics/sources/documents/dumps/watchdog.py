"""Readers of /sys/class/watchdog: its `identity`, and the `bootstatus` that `collect` lists with the time of the boot."""

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.documents.dumps.command_output import score_by_lines
from pveforensics.sources.documents.page import DocumentPage, DocumentReader
from pveforensics.sources.readings import DocumentReading, UndatedSnapshot
from pveforensics.timebase import SECOND

IDENTITY = "watchdog_identity"
BOOT_STATUS = "watchdog_bootstatus"

_STATUS = LazyPattern(r"(?a)^sys/class/watchdog/watchdog\d+/bootstatus:(?P<flags>\d{1,10})$")
_BOOT_TIME = LazyPattern(r"(?a)^proc/stat:btime (?P<seconds>\d{1,10})$")
_WDIOF_CARDRESET = 0x20


def score_identity(page: DocumentPage) -> float:
    """Recognize the file by its path, because its one line can be any name."""
    return 0.9 if page.path.endswith("watchdog/watchdog0/identity") and len(page.filled()) == 1 else 0.0


def read_identity(page: DocumentPage) -> DocumentReading:
    """Return one snapshot with the `identity`: the driver behind /dev/watchdog, which watchdog-mux opens."""
    ((number, line),) = page.filled()
    identity = line.strip()[:100]
    return DocumentReading(snapshots=(UndatedSnapshot(IDENTITY, number, identity, fields={"identity": identity}),))


def read_boot_status(page: DocumentPage) -> DocumentReading:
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
            resets.append(UndatedSnapshot(BOOT_STATUS, number, line, epoch_us=int(boot["seconds"]) * SECOND))
    return DocumentReading(snapshots=tuple(resets))


READERS = (
    DocumentReader(IDENTITY, score_identity, read_identity),
    DocumentReader(BOOT_STATUS, score_by_lines(_STATUS, _BOOT_TIME), read_boot_status),
)
