"""Records the size, time and result of every file, so that a later run opens only the new ones.

Object stores cannot append, so the ledger consists of numbered files. A later entry for a location replaces an earlier
one. It is written with the `json` module, which unlike msgspec can store file names that are not valid UTF-8.
"""

import json
import re
import time
from collections.abc import Iterable
from contextlib import suppress

import msgspec

from pveforensics.case.fleet_schema import FLEET_SCHEMA
from pveforensics.common.stored_formats import require_known_format
from pveforensics.errors import UsageError
from pveforensics.fleet.store import STATE, SUMMARY, OutputStore
from pveforensics.fleet.tasks import BundleSource, Examination

LEDGER_SCHEMA = "pveforensics.fleet-ledger/1"
"""Every entry states it, because earlier releases skip an unknown key but not an unknown line."""

_SEGMENT = re.compile(rf"(?:(?P<output>.*)/)?{STATE}/ledger-(?P<number>\d{{8}})\.json")

_SAVE_EVERY_S = 2.0
"""Entries wait this long to be saved together. If they are lost, their JSON reports are still found and reused."""


class JoinedCase(msgspec.Struct, frozen=True):
    """The result of analyzing the bundles of several nodes together. `parts` has their own JSON reports by location."""

    parts: dict[str, str]
    result: Examination


class LedgerEntry(msgspec.Struct, frozen=True):
    """A case as it was last seen, and its result under the given `settings` and `rules`."""

    source: BundleSource
    result: Examination
    settings: str
    rules: str
    schema: str = LEDGER_SCHEMA
    checked: str = ""
    """The size and time that the stored JSON report had when it was last found intact."""
    joined: JoinedCase | None = None
    """The case that counts in place of this one, together with the bundles of other nodes."""


class Ledger:
    """The entries of an output directory by location. Raises UsageError if they are damaged or too new."""

    def __init__(self, store: OutputStore) -> None:
        self.entries: dict[str, LedgerEntry] = {}
        self._store = store
        self._unsaved: list[LedgerEntry] = []
        self._saved_at = time.monotonic()
        _require_known_summary(store)
        segments = filter(None, map(_SEGMENT.fullmatch, store.list_names(STATE)))
        self._numbers = sorted(int(segment["number"]) for segment in segments)
        for number in self._numbers:
            self.entries.update((entry.source.location, entry) for entry in self._load(number))
        if not self._numbers:
            self._write(())  # This marks the directory as an output from the start.

    def add(self, entry: LedgerEntry) -> None:
        """Record an entry. One without a JSON report is saved at once if it took a timeout or a crash to learn it."""
        self.entries[entry.source.location] = entry
        self._unsaved.append(entry)
        is_due = time.monotonic() - self._saved_at >= _SAVE_EVERY_S
        if is_due or entry.result.problem in ("timeout", "killed"):
            self._write(self._unsaved)

    def rewrite(self) -> None:
        """Save all entries as one file. Those that were removed from `entries` are gone afterward."""
        self._write(self.entries.values())
        while len(self._numbers) > 1:
            self._store.delete(_name_segment(self._numbers.pop(0)))

    def _write(self, entries: Iterable[LedgerEntry]) -> None:
        number = max(self._numbers, default=0) + 1
        lines = b"".join(json.dumps(msgspec.to_builtins(entry)).encode() + b"\n" for entry in entries)
        self._store.write(_name_segment(number), lines)
        self._numbers.append(number)
        self._unsaved = []
        self._saved_at = time.monotonic()

    def _load(self, number: int) -> list[LedgerEntry]:
        name = _name_segment(number)
        try:
            return [_parse_entry(line, self._store.locate(name)) for line in self._store.read(name).splitlines()]
        except (ValueError, msgspec.ValidationError) as error:
            raise UsageError(
                f"{self._store.locate(name)} is damaged. Delete it, and run the command again with all bundles. "
                "Cases whose bundles no longer exist are then lost."
            ) from error


def _parse_entry(line: bytes, location: str) -> LedgerEntry:
    """Return an entry. Its version is checked first, so that an entry of a newer version is not taken for damage."""
    entry = json.loads(line)
    require_known_format(entry.get("schema") if isinstance(entry, dict) else None, LEDGER_SCHEMA, location)
    return msgspec.convert(entry, LedgerEntry)


def _require_known_summary(store: OutputStore) -> None:
    """Raise UsageError if a run would replace results of a newer version. Damaged results are simply written again."""
    with suppress(OSError, ValueError, AttributeError):
        stated = json.loads(store.read(SUMMARY)).get("schema")
        require_known_format(stated, FLEET_SCHEMA, store.locate(SUMMARY))


def output_directory_of(location: str) -> str | None:
    """Return the output directory if the location is a file of its ledger."""
    segment = _SEGMENT.fullmatch(location)
    return segment["output"] if segment else None


def _name_segment(number: int) -> str:
    return f"{STATE}/ledger-{number:08}.json"
