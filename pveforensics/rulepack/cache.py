"""Keeps compiled data in the user's cache directory. Entries are verified, and a failure to store one is ignored.

The directory is used only if the current user owns it and no other user can write to it. This matters under `sudo`,
where the home directory may belong to another user. Entries are opened without following symbolic links, include a
digest, and contain only plain data. A tampered entry could produce incorrect rules but cannot execute code. For that
reason, compiled templates are never cached there.
"""

import contextlib
import hashlib
import os
import stat
from pathlib import Path

from pveforensics.common.disk import writing_atomically

_DIGEST = hashlib.sha256().digest_size


def folder() -> Path:
    """Return the cache directory."""
    import platformdirs  # noqa: PLC0415 - Neither the build nor a run with the prebuilt rules needs the cache.

    return Path(platformdirs.user_cache_dir("pveforensics", appauthor=False))


def load_cached(name: str, key: str) -> bytes | None:
    """Return the data for a key, or None if it is missing, is damaged or could have been written by another user."""
    path = _path(name, key)
    try:
        if not (_is_private(folder().lstat()) and _is_private(path.lstat())):
            return None
        data = path.read_bytes()
    except OSError:
        return None
    digest, content = data[:_DIGEST], data[_DIGEST:]
    return content if hashlib.sha256(key.encode() + content).digest() == digest else None


def save_cached(name: str, key: str, data: bytes) -> None:
    """Store the data if the directory is writable and private. The file is replaced atomically."""
    path = _path(name, key)
    with contextlib.suppress(OSError):
        path.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
        if not _is_private(path.parent.lstat()):
            return
        with writing_atomically(path) as file:
            file.write(hashlib.sha256(key.encode() + data).digest() + data)
        # Only the eight newest entries of each kind are kept.
        for old in sorted(folder().glob(f"{name}-*"), key=lambda entry: entry.stat().st_mtime, reverse=True)[8:]:
            old.unlink(missing_ok=True)


def _is_private(status: os.stat_result) -> bool:
    """Return whether only this user can have written to a path. Under sudo, the home may belong to another user."""
    if not hasattr(os, "geteuid"):  # On Windows, each user's directory is private.
        return True
    return (
        status.st_uid == os.geteuid()
        and not stat.S_ISLNK(status.st_mode)
        and not status.st_mode & (stat.S_IWGRP | stat.S_IWOTH)
    )


def _path(name: str, key: str) -> Path:
    return folder() / f"{name}-{hashlib.sha256(key.encode()).hexdigest()[:32]}"
