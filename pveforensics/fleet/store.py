"""The output directory of a run. Names are relative to it.

cases/ab/<key>.json.gz   The JSON report of a case.
cases/ab/<key>.rows      Its rows for the tables, which spare later runs from reading the report.
state/                   The ledger, the list of rendered reports, and the lock.
"""

import gzip
import os
import re
from collections.abc import Collection, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

import msgspec

from pveforensics.bundle.limits import size_words
from pveforensics.case.document import document_json
from pveforensics.case.schema import SCHEMA, Document
from pveforensics.common.disk import naming_failures, try_lock
from pveforensics.errors import UsageError
from pveforensics.fleet.locations import is_remote
from pveforensics.fleet.rows import CaseRows, rows_of_document
from pveforensics.fleet.storage import make_private_directory
from pveforensics.fleet.storage_choice import storage_for
from pveforensics.fleet.tasks import Examination
from pveforensics.migration.loading import load_document, unpack_report

CASES = "cases"
LAKE = "lake"
REPORTS = "reports"
STATE = "state"
OVERVIEW = "overview.html"
SUMMARY = "fleet.json"

LEAST_FREE_BYTES = 1 << 30

_LOCK = f"{STATE}/lock"
_OWN_NAMES = frozenset({CASES, LAKE, REPORTS, OVERVIEW, SUMMARY})
_DOCUMENT_SUFFIX = ".json.gz"
_OWN_CASE_FILE = re.compile(rf"{CASES}/[0-9a-f]{{2}}/\.?[0-9a-f]{{32}}\.[^/]+")
"""Matches the files of cases and their temporary names. Other files in that directory are never deleted."""
_INTACT_START = re.compile(rb'\{\s*"schema": "%s"' % re.escape(SCHEMA.encode()))
_ROW_ERRORS = (OSError, UnicodeDecodeError, msgspec.DecodeError)


class _StoredCase(msgspec.Struct, frozen=True):
    result: Examination
    rows: CaseRows


class OutputStore:
    """Reads and writes the files of an output directory. A failure to write raises UsageError."""

    def __init__(self, location: str) -> None:
        self.location = location
        self._storage = storage_for(location)

    def locate(self, name: str) -> str:
        """Return the full location of a name."""
        return f"{self.location}/{name}"

    def list_names(self, directory: str) -> set[str]:
        """Return the names of all files below a directory, which may be missing."""
        return set(self.list_stamps(directory))

    def list_stamps(self, directory: str) -> dict[str, str]:
        """Return the size and modification time of all files below a directory, as one text for each name."""
        try:
            files = self._storage.list_files(self.locate(directory))
            return {file.location.removeprefix(self.locate("")): f"{file.size} {file.modified_us}" for file in files}
        except FileNotFoundError:
            return {}

    def read(self, name: str) -> bytes:
        """Return the content of a file. Raises OSError."""
        return self._storage.read(self.locate(name))

    def write(self, name: str, data: bytes) -> None:
        """Create or replace a file."""
        with naming_failures(self.locate(name)):
            self._storage.write(self.locate(name), data)

    def delete(self, name: str) -> None:
        """Remove a file or directory if it exists."""
        with naming_failures(self.locate(name)):
            self._storage.delete(self.locate(name))

    def require_free_space(self) -> None:
        """Raise UsageError if the disk is nearly full."""
        free = self._storage.free_bytes(self.location)
        if free is not None and free < LEAST_FREE_BYTES:
            raise UsageError(
                f"Only {size_words(free)} of disk space is free in {self.location}, but a run requires "
                f"{size_words(LEAST_FREE_BYTES)}. Free some space, and run the command again to continue."
            )

    def save_case(self, result: Examination, document: Document, rows: CaseRows) -> None:
        """Write the JSON report of a case and then its rows, whose presence shows that the case is complete."""
        name = result.document or ""
        self.write(name, gzip.compress(document_json(document), compresslevel=6, mtime=0))
        self.write(_name_rows(name), msgspec.msgpack.encode(_StoredCase(result, rows)))

    def find_result(self, document: str) -> Examination | None:
        """Return the result that was saved with a JSON report, or None if either is missing or damaged."""
        with suppress(*_ROW_ERRORS):
            result = self._read_case(document).result
            if self.find_damage(document, is_unchanged=False) is None:
                return result
        return None

    def find_damage(self, document: str, *, is_unchanged: bool) -> str | None:
        """Return why a stored case cannot be used, or None if it can.

        A report that `is_unchanged` since the last check is not opened, unless its rows have to be computed again.
        """
        try:
            if not self._has_rows(document):
                self.read_document(document)
            elif not is_unchanged:
                self._check_document(document)
        except OSError as error:
            return f"{document} cannot be read: {error.strerror or error}"
        except UsageError as error:
            return str(error).removeprefix(self.locate(""))
        return None

    def _has_rows(self, document: str) -> bool:
        with suppress(*_ROW_ERRORS):
            self._read_case(document)
            return True
        return False

    def _check_document(self, name: str) -> None:
        """Raise UsageError if a report is damaged. The checksum of gzip spares most reports from being parsed."""
        data = self.read(name)
        content = unpack_report(data, self.locate(name))
        was_compressed = content is not data
        if not (was_compressed and _INTACT_START.match(content) and content.endswith(b"\n}\n")):
            load_document(content, self.locate(name))

    def read_document(self, name: str) -> Document:
        """Return a JSON report. Raises OSError, or UsageError if it is damaged."""
        return load_document(self.read(name), self.locate(name))

    def read_rows(self, document: str) -> CaseRows:
        """Return the rows of a JSON report. They are computed again if their file is missing or has another format."""
        try:
            return self._read_case(document).rows
        except _ROW_ERRORS:
            return rows_of_document(self.read_document(document))

    def remove_cases_except(self, documents: Collection[str]) -> None:
        """Delete the files of all other cases, and what killed workers left behind."""
        needed = {*documents, *map(_name_rows, documents)}
        for name in self.list_names(CASES) - needed:
            if _OWN_CASE_FILE.fullmatch(name):
                self.delete(name)

    def _read_case(self, document: str) -> _StoredCase:
        return msgspec.msgpack.decode(self.read(_name_rows(document)), type=_StoredCase)


def name_document(key: str) -> str:
    """Return the name of the JSON report for the key of a case."""
    return f"{CASES}/{key[:2]}/{key[:32]}{_DOCUMENT_SUFFIX}"


def _name_rows(document: str) -> str:
    return document.removesuffix(_DOCUMENT_SUFFIX) + ".rows"


@contextmanager
def open_store(location: str) -> Iterator[OutputStore]:
    """Create the output directory if necessary, and keep other runs out of it. Remote storage offers no lock."""
    if is_remote(location):
        store = OutputStore(location)
        with naming_failures(location):
            _claim_remote_directory(store)
        yield store
        return
    with naming_failures(location):
        _prepare_directory(Path(location))
        descriptor = os.open(Path(location, _LOCK), os.O_RDWR | os.O_CREAT, 0o600)
    with os.fdopen(descriptor) as lock:
        if not try_lock(lock):
            raise UsageError(
                f"Another run is using {location}. Wait until it has finished, or choose another directory with -o."
            )
        yield OutputStore(location)


def _prepare_directory(directory: Path) -> None:
    """Create the directory, and refuse one in which a run would replace files that no run wrote."""
    if directory.exists() and not directory.is_dir():
        raise UsageError(f"Cannot write to {directory} because it is a file. Choose a directory with -o.")
    make_private_directory(directory)
    names = {path.name for path in directory.iterdir()}
    if not names:
        directory.chmod(0o700)
    if not (directory / _LOCK).exists():
        _refuse_foreign_files(str(directory), names)
    make_private_directory(directory / STATE)


def _claim_remote_directory(store: OutputStore) -> None:
    """Refuse a directory in which a run would replace files that no run wrote, and mark any other as an output."""
    if not store.list_names(_LOCK):
        _refuse_foreign_files(store.location, {name for name in _OWN_NAMES if store.list_names(name)})
        store.write(_LOCK, b"")


def _refuse_foreign_files(directory: str, names: set[str]) -> None:
    if foreign := sorted(names & _OWN_NAMES):
        raise UsageError(
            f"{directory} contains {foreign[0]}, but is not the output of an earlier run. "
            "Choose another directory with -o."
        )
