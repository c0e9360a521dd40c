"""The two directories of `fleet --redact`, which never mix with each other or with the output of a plain run.

The output directory has only pseudonyms. The ledger needs the real paths, so it is in a private directory next to it,
together with the redacted cases from which the output directory is filled.
"""

import gzip
import hashlib
from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path

from msgspec.structs import replace

from pveforensics.bundle.names import name_of_file, printable
from pveforensics.errors import LeakError, UsageError
from pveforensics.fleet.examine import CASE_ID_LENGTH
from pveforensics.fleet.ledger import Ledger, LedgerEntry
from pveforensics.fleet.locations import is_remote
from pveforensics.fleet.redacted_case import save_map
from pveforensics.fleet.store import OVERVIEW, STATE, SUMMARY, OutputStore, name_document, open_store
from pveforensics.fleet.tasks import BundleSource, CaseProblem, Examination, RunOptions
from pveforensics.redaction.name_map import NameMap, read_map
from pveforensics.redaction.redactor import Redactor, is_redacted

_REASONS: dict[CaseProblem | None, str] = {
    "no_bundle": "no log or configuration file was found",
    "damaged": "the bundle is damaged or too large",
    "unreadable": "cannot be read",
    "timeout": "timed out",
    "killed": "worker process was killed (out of memory?)",
    "error": "the analysis or its redaction failed",
}
"""These replace the reasons for cases without a report, which can quote names that no redactor has learned."""

_WITHHELD = "the report contains a name that another case identifies as private"
SHARED_MARKER = f"{STATE}/redacted"
PRIVATE_MARKER = f"{STATE}/map-fingerprint"
"""Identifies the map whose pseudonyms the stored cases have."""


class _CheckedStore(OutputStore):
    """An output directory whose overview is searched for the originals of the map before it is written."""

    def __init__(self, location: str, redactor: Redactor) -> None:
        super().__init__(location)
        self._redactor = redactor

    def write(self, name: str, data: bytes) -> None:
        """Create or replace a file. Raises LeakError."""
        if name in (OVERVIEW, SUMMARY):
            self._redactor.check(name, data)
        super().write(name, data)


class RedactedOutput:
    """The directory to share. Workers extend the map, so each step reads its file again."""

    def __init__(self, shared: OutputStore, private: OutputStore, map_path: str) -> None:
        self._shared = shared
        self._private = private
        self._map_path = map_path

    def find_outdated(self, entries: Iterable[LedgerEntry]) -> list[LedgerEntry]:
        """Return the cases whose JSON report contains a name that was added to the map after their analysis."""
        redactor = Redactor(read_map(self._map_path))
        return [
            entry for entry in entries if entry.result.document and not self._is_clean(entry.result.document, redactor)
        ]

    def copy_cases(self, entries: Iterable[LedgerEntry], withheld: Sequence[LedgerEntry]) -> list[LedgerEntry]:
        """Copy the JSON reports to the output directory, and return the entries as its tables show them."""
        name_map = read_map(self._map_path)
        withheld_documents = {entry.result.document for entry in withheld}
        shown = []
        for entry in sorted(entries, key=lambda entry: entry.source.location):
            result = entry.result
            if result.document in withheld_documents:
                result = Examination(result.case_id, "not_analyzed", "error", _WITHHELD)
            elif result.document:
                result = replace(result, document=self._copy_document(result.document, name_map))
            else:
                result = replace(result, reason=_REASONS.get(result.problem))
            # A hash of the content would confirm that a given bundle is part of the fleet.
            case_id = result.case_id and name_map.digest(result.case_id)[:CASE_ID_LENGTH]
            shown.append(
                replace(entry, source=_label_source(entry.source, name_map), result=replace(result, case_id=case_id))
            )
        save_map(name_map, self._map_path)
        self._shared.remove_cases_except({entry.result.document or "" for entry in shown})
        return shown

    def checked_store(self) -> OutputStore:
        """Return the output directory for the last step, which writes the tables and pages."""
        return _CheckedStore(self._shared.location, Redactor(read_map(self._map_path)))

    def _is_clean(self, document: str, redactor: Redactor) -> bool:
        try:
            redactor.check(document, gzip.decompress(self._private.read(document)))
        except LeakError:
            return False
        return is_redacted(self._private.read_document(document))

    def _copy_document(self, document: str, name_map: NameMap) -> str:
        """Return the name of the copy. It depends on the content, so that a changed report is rendered again."""
        data = self._private.read(document)
        name = name_document(name_map.digest(hashlib.sha256(data).hexdigest()))
        self._shared.write(name, data)
        return name


@contextmanager
def open_redacted_output(location: str, private: OutputStore, map_path: str) -> Iterator[RedactedOutput]:
    """Mark both directories and save the map. Raises UsageError if the stored cases were redacted with another map."""
    name_map = read_map(map_path)
    fingerprint = name_map.digest(PRIVATE_MARKER).encode()
    if private.list_names(PRIVATE_MARKER) and private.read(PRIVATE_MARKER) != fingerprint:
        raise UsageError(
            f"The cases in {location} were not redacted with the map {map_path}. "
            "Specify their map with --redact-map, or choose a new directory with -o."
        )
    with open_store(location) as shared:
        shared.write(SHARED_MARKER, b"")
        Ledger(shared)  # An empty ledger keeps every run from searching the directory for bundles.
        save_map(name_map, map_path)
        private.write(PRIVATE_MARKER, fingerprint)
        yield RedactedOutput(shared, private, map_path)


def _label_source(source: BundleSource, name_map: NameMap) -> BundleSource:
    """Return a source whose path, customer and ticket are replaced whole, because each can contain anything."""

    def label(kind: str, original: str) -> str:
        labels = name_map.labels.setdefault(kind, {})
        return labels.setdefault(printable(name_of_file(original)), f"{kind}{len(labels) + 1}")

    return BundleSource(
        location=label("case", source.location),
        files=tuple(replace(file, location="") for file in source.files),
        customer=source.customer and label("customer", source.customer),
        ticket=source.ticket and label("ticket", source.ticket),
    )


def private_directory(output: str) -> str:
    """Return the directory with the ledger of a redacted output directory."""
    return f"{output}.PRIVATE"


def default_map(output: str) -> str:
    """Return the map of a redacted output directory, unless --redact-map names another."""
    return f"{output}.PRIVATE-map.json"


def check_directories(options: RunOptions) -> None:
    """Raise UsageError if the run would put real names and pseudonyms into one directory."""
    output = options.output
    if options.redact_map is None:
        if OutputStore(output).list_names(STATE) & {SHARED_MARKER, PRIVATE_MARKER}:
            raise UsageError(
                f"{output} belongs to a run with --redact. Add --redact, or choose another directory with -o."
            )
        return
    if is_remote(output):
        raise UsageError("--redact requires a local output directory. Upload the directory after the run.")
    if Path(options.redact_map).resolve().is_relative_to(Path(output).resolve()):
        raise UsageError("--redact-map: The map contains the real names. Specify a file outside the output directory.")
    for directory, marker in ((output, SHARED_MARKER), (private_directory(output), PRIVATE_MARKER)):
        if _has_other_content(Path(directory), marker):
            raise UsageError(
                f"{directory} contains files that are not from a run with --redact. Choose a new directory with -o."
            )


def _has_other_content(directory: Path, marker: str) -> bool:
    """Return whether an unmarked directory has files, apart from the lock that a run creates before the marker."""
    if not directory.is_dir() or (directory / marker).exists():
        return False
    return any(path not in (directory / STATE, directory / STATE / "lock") for path in directory.rglob("*"))
