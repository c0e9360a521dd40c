"""FleetStorage at any URL that fsspec can open, such as `s3://bucket/directory`.

Drivers take their keys and passwords from their own configuration. No message of a driver is shown unmasked.
"""

import errno
import os
import posixpath
import shutil
import tempfile
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from datetime import UTC, datetime
from importlib import import_module
from pathlib import Path
from typing import Any

import fsspec
from dateutil import parser

from pveforensics.bundle.limits import MIB, size_words
from pveforensics.bundle.names import shorten_for_message
from pveforensics.common.install_advice import install_advice
from pveforensics.common.interrupts import cleaning_up
from pveforensics.common.masking import mask_secrets
from pveforensics.errors import UsageError
from pveforensics.fleet.locations import CHAIN, fsspec_url
from pveforensics.fleet.storage import StoredFile

_OBJECT_STORES = frozenset({"s3", "s3a", "gs", "gcs", "abfs", "az", "memory"})
"""An object appears only when its upload is complete, and renaming it would copy it."""

_WEB_PROTOCOLS = frozenset({"http", "https"})
_SMB_PORT = 445

_TIME_KEYS = ("mtime", "LastModified", "Last-Modified", "last_modified", "updated", "modify", "date_time", "created")
"""Each driver has its own name for the modification time."""

_DRIVERS = {"s3": "s3fs", "s3a": "s3fs", "gs": "gcsfs", "gcs": "gcsfs", "abfs": "adlfs", "az": "adlfs"}
_DRIVERS |= {"http": "aiohttp", "https": "aiohttp", "sftp": "paramiko", "ssh": "paramiko", "smb": "smbprotocol"}


class RemoteStorage:
    """A `FleetStorage` for URLs. `require_drivers` must have accepted them."""

    def list_files(self, location: str, skip: str | None = None) -> Iterator[StoredFile]:
        """Yield the files with the sizes and times that the listing has."""
        with _raising_os_errors():
            file_system, root = _open(location)
            file_system.invalidate_cache()
            entry = file_system.info(root) if root else {"type": "directory"}
            if _is_web_index(location, entry):
                raise OSError(errno.EISDIR, "HTTP cannot list a directory. Specify the URL of each bundle.")
            if entry["type"] != "directory":
                yield _describe_file(location, entry)
                return
        pending = [(location, root)]
        while pending:
            directory, path = pending.pop()
            try:
                with _raising_os_errors():
                    entries = file_system.ls(path, detail=True)
            except OSError as error:
                yield StoredFile(directory, error=error.strerror)
                continue
            for entry in entries:
                # Object stores may list a directory in itself, as an empty object whose name ends with a slash.
                if entry["name"].strip("/") == path.strip("/"):
                    continue
                child = posixpath.join(directory, posixpath.basename(entry["name"].rstrip("/")))
                if entry["type"] != "directory":
                    yield _describe_file(child, entry)
                elif child != skip:
                    pending.append((child, entry["name"]))

    def read(self, location: str) -> bytes:
        """Return the content of a small file."""
        with _raising_os_errors():
            file_system, path = _open(location)
            return bytes(file_system.cat_file(path))

    @contextmanager
    def local_copy(self, location: str, max_bytes: int) -> Iterator[str]:
        """Copy the file to a private temporary directory."""
        directory = tempfile.mkdtemp(prefix="pveforensics-")
        with cleaning_up(lambda: shutil.rmtree(directory, ignore_errors=True)):
            copy = Path(directory, location.rpartition("/")[2])
            with _raising_os_errors():
                _download(location, copy, max_bytes)
            yield str(copy)

    def write(self, location: str, data: bytes) -> None:
        """Upload the file. On a file system that shows partial files, it gets its name only when it is complete."""
        with _raising_os_errors():
            if _protocol(location) in _WEB_PROTOCOLS:
                raise OSError(errno.EROFS, "HTTP locations are read-only")
            file_system, path = _open(location)
            if _protocol(location) in _OBJECT_STORES:
                file_system.pipe_file(path, data)
                return
            directory, _, name = path.rpartition("/")
            temporary = f"{directory}/.{name[:40]}.{os.urandom(6).hex()}"
            file_system.makedirs(directory, exist_ok=True)
            with cleaning_up(lambda: _remove_quietly(file_system, temporary)):
                file_system.pipe_file(temporary, data)
                _replace(file_system, temporary, path)

    def delete(self, location: str) -> None:
        """Remove the files one by one, because `rm` would treat `*` and `[` in a name as a pattern."""
        with suppress(FileNotFoundError), _raising_os_errors():
            file_system, path = _open(location)
            file_system.invalidate_cache()
            for file in file_system.find(path):
                file_system.rm_file(file)

    def free_bytes(self, location: str) -> int | None:  # noqa: ARG002
        """Return None, because fsspec does not report free space."""
        return None


def require_drivers(location: str) -> None:
    """Raise UsageError unless fsspec has a driver for each protocol in a URL."""
    for protocol in (link.partition("://")[0] for link in location.split(CHAIN) if "://" in link):
        try:
            fsspec.get_filesystem_class(protocol)
        except ValueError as error:
            raise UsageError(f"Cannot open {location} because the protocol {protocol}:// is unknown.") from error
        except ImportError as error:
            advice = install_advice(_DRIVERS[protocol]) if protocol in _DRIVERS else str(error)
            raise UsageError(f"The driver for {protocol}:// is not installed. {advice}") from error


def _open(location: str) -> tuple[Any, str]:
    """Return the file system of a URL and the path in it."""
    file_system, path = fsspec.url_to_fs(fsspec_url(location))
    return file_system, path


def _protocol(location: str) -> str:
    return location.partition("://")[0]


def _is_web_index(location: str, entry: Mapping[str, Any]) -> bool:
    """Return whether a URL leads to the index page of a directory, which the HTTP driver calls a file."""
    if _protocol(location) not in _WEB_PROTOCOLS:
        return False
    is_saved_page = location.lower().endswith((".html", ".htm"))
    return entry.get("mimetype") == "text/html" and not is_saved_page


def _replace(file_system: Any, source: str, target: str) -> None:
    """Rename a file in one step, even if the target exists. The `mv` of the SMB driver refuses that."""
    if file_system.protocol != "smb":
        file_system.mv(source, target)
        return
    source_unc, target_unc = (f"//{file_system.host}{path}".replace("/", "\\") for path in (source, target))
    import_module("smbclient").replace(source_unc, target_unc, port=file_system.port or _SMB_PORT)


def _download(location: str, target: Path, max_bytes: int) -> None:
    """Count the bytes as they arrive, because a server may state a wrong size or none."""
    too_large = OSError(errno.EFBIG, f"The file is larger than {size_words(max_bytes)}")
    file_system, path = _open(location)
    with file_system.open(path, "rb") as source, target.open("xb") as copy:
        if (getattr(source, "size", None) or 0) > max_bytes:
            raise too_large
        while piece := source.read(MIB):
            if copy.tell() + len(piece) > max_bytes:
                raise too_large
            copy.write(piece)


def _remove_quietly(file_system: Any, path: str) -> None:
    with suppress(OSError), _raising_os_errors():
        file_system.rm_file(path)


def _describe_file(location: str, entry: Mapping[str, Any]) -> StoredFile:
    stamp = next((entry[key] for key in _TIME_KEYS if entry.get(key)), None)
    return StoredFile(location, int(entry.get("size") or 0), _microseconds(stamp))


def _microseconds(stamp: object) -> int:
    """Convert a time in any form that drivers use, or return 0. A time without a time zone is taken as UTC."""
    try:
        match stamp:
            case int() | float():
                return round(stamp * 1_000_000)
            case str():
                return _microseconds(parser.parse(stamp))
            case tuple():
                return _microseconds(datetime(*stamp).replace(tzinfo=UTC))  # noqa: DTZ001
            case datetime():
                return _microseconds(stamp.replace(tzinfo=stamp.tzinfo or UTC).timestamp())
    except (ValueError, OverflowError):
        return 0
    return 0


@contextmanager
def _raising_os_errors() -> Iterator[None]:
    """Turn the exceptions of all drivers into an OSError whose `strerror` is one line without secrets."""
    try:
        yield
    except FileNotFoundError as error:
        raise FileNotFoundError(errno.ENOENT, os.strerror(errno.ENOENT)) from error
    except Exception as error:
        text = getattr(error, "strerror", None) or str(error).strip() or type(error).__name__
        number = getattr(error, "errno", None) or (errno.EACCES if isinstance(error, PermissionError) else errno.EIO)
        raise OSError(number, shorten_for_message(mask_secrets(text.partition("\n")[0]))) from error
