"""Keeps a baseline for each state of the configuration that the nightly check has seen. `collect` includes them."""

import os
import time
from collections.abc import Sequence
from pathlib import Path

from pveforensics.sources.documents import read_page_with
from pveforensics.sources.documents.baseline import READER, STORED, SUFFIX, BaselineFile, stored_files, write_baseline
from pveforensics.sources.documents.page import make_page

DIRECTORY = "baselines"
MOST_BASELINES = 30
MOST_BYTES = 4 << 20
LONGEST_KEPT_S = 90 * 86_400


def store_baseline(directory: Path, files: Sequence[BaselineFile], now_s: int) -> None:
    """Store the files if they differ from the newest baseline. Otherwise, record that it still holds."""
    directory.mkdir(mode=0o700, exist_ok=True)
    path = directory / time.strftime(f"%Y%m%dT%H%M%SZ{SUFFIX}", time.gmtime(now_s))
    content = write_baseline(files, now_s, now_s)
    for newest in _list_baselines(directory)[:1]:
        if extended := _extend(newest, files, now_s):
            path, content = newest, extended
    temporary = directory / ".new"
    with os.fdopen(os.open(temporary, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600), "wb") as file:
        file.write(content)
        file.flush()
        os.fsync(file.fileno())
    os.utime(temporary, (now_s, now_s))
    temporary.replace(path)
    _remove_old_baselines(directory, path, now_s)


def _list_baselines(directory: Path) -> list[Path]:
    """Return the baselines, the newest first."""
    return sorted(
        (path for path in directory.iterdir() if STORED.fullmatch(path.name) and path.is_file()), reverse=True
    )


def _extend(path: Path, files: Sequence[BaselineFile], now_s: int) -> bytes | None:
    """Return a baseline with its period extended to now, or None if it is damaged or has other settings."""
    for dump in read_page_with(READER, make_page(path.name, path.read_bytes())).snapshots:
        stored = [file for file, _ in stored_files(dump.rows)]
        # A backup rewrites the file of a guest without changing a setting.
        if [file._replace(modified_s=0) for file in stored] == [file._replace(modified_s=0) for file in files]:
            return write_baseline(stored, int(dump.fields["first"]), now_s)
    return None


def _remove_old_baselines(directory: Path, current: Path, now_s: int) -> None:
    total_bytes = 0
    for count, path in enumerate(_list_baselines(directory), start=1):
        status = path.stat()
        total_bytes += status.st_size
        is_beyond_limits = (
            count > MOST_BASELINES or total_bytes > MOST_BYTES or now_s - status.st_mtime > LONGEST_KEPT_S
        )
        if is_beyond_limits and path != current:
            path.unlink()
