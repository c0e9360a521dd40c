"""The data directory as a whole: its lock, its layout and the access key."""

import re
import secrets
import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from pveforensics.common.disk import replace_file, try_lock
from pveforensics.errors import UsageError


@contextmanager
def claim_directory(data: Path) -> Iterator[None]:
    """Prepare the directory and keep other servers out of it during the block. Raises UsageError."""
    data.mkdir(mode=0o700, parents=True, exist_ok=True)
    _refuse_foreign_directory(data)
    with (data / "lock").open("ab") as lock:
        if not try_lock(lock):
            raise UsageError(
                f"Another server is already using {data}. Stop it, or choose a different directory with --data."
            )
        data.chmod(0o700)
        for name in ("tmp", "trash"):
            shutil.rmtree(data / name, ignore_errors=True)
        for name in ("cases", "tmp", "trash"):
            (data / name).mkdir(exist_ok=True)
        yield


def _refuse_foreign_directory(data: Path) -> None:
    """Raise UsageError if a directory has `tmp` or `trash` but does not belong to this server.

    The server empties both at each start, which must not happen in a directory such as the user's home.
    """
    names = {path.name for path in data.iterdir()}
    is_ours = "cases" in names and not names.isdisjoint(("lock", "key"))
    if not is_ours and not names.isdisjoint(("tmp", "trash")):
        raise UsageError(f"{data} contains files of another program. Choose an empty directory with --data.")


def load_key(data: Path) -> str:
    """Return the access key, and create one if there is none. Raises UsageError for a key that is too weak."""
    path = data / "key"
    if not path.exists():
        replace_file(path, f"{secrets.token_urlsafe(24)}\n".encode())
    key = path.read_text(encoding="ascii", errors="replace").strip()
    if not re.fullmatch(r"[A-Za-z0-9_-]{32,}", key):
        raise UsageError(f"{path} does not contain a valid access key. Delete the file to create a new key.")
    return key
