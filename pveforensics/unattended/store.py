"""The results under /var/lib/pveforensics, with one directory for each unit and one below it for each run.

Only files with the names below are ever removed, and only from directories that are named like a result.
"""

import re
import shutil
from collections.abc import Collection, Iterator
from contextlib import contextmanager, suppress
from datetime import UTC, datetime, timedelta
from pathlib import Path

from pveforensics.collector.received_archive import private_archive_of
from pveforensics.common.disk import try_lock
from pveforensics.errors import PveForensicsError
from pveforensics.unattended.journal import log_info
from pveforensics.unattended.settings import MIB, UnattendedSettings

STATE_DIRECTORY = Path("/var/lib/pveforensics")
BOOT_DIRECTORY = "boot"

ARCHIVE = "evidence.tgz"
HTML_REPORT = "report.html"
JSON_REPORT = "report.json"
HTML_CHANGES = "changes.html"
JSON_CHANGES = "changes.json"
MAIL_TEXT = "mail.txt"

_ARCHIVES = (ARCHIVE, private_archive_of(Path(ARCHIVE)).name)
_OWN_NAMES = "|".join(map(re.escape, (*_ARCHIVES, HTML_REPORT, JSON_REPORT, HTML_CHANGES, JSON_CHANGES, MAIL_TEXT)))
# A run that was killed leaves its files under hidden temporary names.
_OWN_FILE = re.compile(rf"{_OWN_NAMES}|\.({_OWN_NAMES})\..+")
_RESULT_NAME = "%Y%m%dT%H%M%SZ"
_SMALLEST_RESULT_MIB = 32


class NoSpaceError(PveForensicsError):
    """A new result would leave less free space than the settings require."""


class ResultStore:
    """The results of one unit. Its own state files belong directly in `directory`, where nothing is removed."""

    def __init__(self, directory: Path, settings: UnattendedSettings) -> None:
        self.directory = directory
        self._settings = settings
        directory.mkdir(mode=0o700, parents=True, exist_ok=True)

    def results(self) -> list[Path]:
        """Return the directories of the stored results, oldest first."""
        return sorted(path for path in self.directory.iterdir() if _start_of(path) and _own_files(path))

    def new_result(self, now: datetime) -> Path:
        """Create the directory for a run that starts now."""
        start = now.astimezone(UTC)
        while (path := self.directory / start.strftime(_RESULT_NAME)).exists():
            start += timedelta(seconds=1)
        path.mkdir(mode=0o700)
        return path

    def available_mib(self) -> int:
        """Return the space that a new result may take. Raises NoSpaceError if that is too little to collect."""
        free_mib = shutil.disk_usage(self.directory).free // MIB
        spare_mib = free_mib - self._settings.min_free_mib
        if spare_mib < _SMALLEST_RESULT_MIB:
            raise NoSpaceError(
                f"Nothing was collected, because {self.directory} has only {free_mib} MiB of free space "
                f"and MIN_FREE_MIB is {self._settings.min_free_mib}."
            )
        return min(spare_mib, self._settings.keep_max_mib)

    def remove_old_results(self, now: datetime, protected: Collection[Path] = ()) -> None:
        """Remove the results beyond the limits on count, age and size. The newest and the `protected` ones stay."""
        if self._settings.problems:  # Any line that was ignored may have been meant to raise a limit.
            return
        total_bytes = 0
        for count, result in enumerate(reversed(self.results()), start=1):
            total_bytes += sum(path.stat().st_size for path in _own_files(result))
            is_beyond_limits = (
                count > self._settings.keep_results
                or total_bytes > self._settings.keep_max_mib * MIB
                or now - (_start_of(result) or now) > timedelta(days=self._settings.keep_days)
            )
            if is_beyond_limits and count > 1 and result not in protected:
                remove_result(result)
                log_info(f"Removed the old result {result}.")


@contextmanager
def lock_directory(directory: Path) -> Iterator[bool]:
    """Hold the lock of a unit's directory, and yield False if another run has it."""
    with (directory / "lock").open("w") as lock:
        yield try_lock(lock)


def remove_result(result: Path) -> None:
    """Remove the files of a result. Its directory stays if somebody has added a file."""
    for path in _own_files(result):
        path.unlink()
    with suppress(OSError):
        result.rmdir()


def _start_of(path: Path) -> datetime | None:
    """Return when the run of a result started, or None if the path is not the directory of a result."""
    if path.is_symlink() or not path.is_dir():
        return None
    try:
        return datetime.strptime(path.name, _RESULT_NAME).replace(tzinfo=UTC)
    except ValueError:
        return None


def _own_files(result: Path) -> list[Path]:
    return [path for path in result.iterdir() if _OWN_FILE.fullmatch(path.name) and path.is_file()]
