"""Compares the versions of one configuration file, and records each difference as a change."""

from collections.abc import Iterable, Mapping
from functools import cached_property

from msgspec import Struct, field
from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.common.marks import WITHHELD
from pveforensics.index.evidence import distinct_lines
from pveforensics.model.changes import SECTION_KEY, Change, ValueSource
from pveforensics.setup.versions.settings import (
    LINE_SEPARATOR,
    UNSET,
    FileId,
    SettingKey,
    Settings,
    SettingValue,
    properties_of,
)
from pveforensics.timebase import SECOND, Instant

_WRITE_DELAY_US = 5 * SECOND
NEW_VOLUME = LazyPattern(r"(?:file=)?[\w.-]+:(?:[\d.]+|cloudinit)(?:,|$)")
_OPTIONAL_NAME = LazyPattern(r"^(?:file|volume|model|macaddr|host|cputype|current|enabled|type|order)=")
_BOOLEANS = {"true": "1", "yes": "1", "on": "1", "false": "0", "no": "0", "off": "0"}


class FileVersion(Struct, frozen=True, dict=True):
    """The content of a file from `since` at the latest to `until` at the earliest.

    A version from the log is a request, which has only the keys that it sets.
    """

    source: ValueSource
    settings: Settings
    since: Instant | None
    until: Instant | None = None
    actor: str | None = None
    node: str = ""
    in_effect: Settings = field(default_factory=dict)
    """The values that apply instead until the next start, reload or boot."""

    @cached_property
    def options_by_section(self) -> Mapping[str, list[str]]:
        """The lines with which each section can be restored."""
        options = ((subject, key, value.text) for (subject, key), value in self.settings.items())
        return group_by_key((subject, f"{key} {text}") for subject, key, text in options if text and key != SECTION_KEY)


class FileComparison:
    """Follows the versions of a file from the oldest to the newest. The changes have no wording yet."""

    def __init__(self, file: FileId, versions: Iterable[FileVersion]) -> None:
        self.changes: list[Change] = []
        self._file = file
        self._whole: FileVersion | None = None
        self._requests: dict[SettingKey, FileVersion] = {}
        self._standing: dict[SettingKey, list[int]] = {}
        for version in versions:
            if version.source is ValueSource.LOG:
                self._add_request(version)
            else:
                self._add_content(version)

    def _add_request(self, request: FileVersion) -> None:
        for key, value in request.settings.items():
            previous = self._requests.get(key, self._whole)
            old = previous.settings.get(key, UNSET).text if previous else None
            if old is None or value.text == WITHHELD or properties_of(old) != properties_of(value.text):
                self._record(key, previous, request)
                self._requests[key] = request

    def _add_content(self, version: FileVersion) -> None:
        for key, request in self._requests.items():
            self._check_request(key, request, version)
        if self._whole is not None:
            for key in _differing_keys(self._whole.settings, version.settings):
                if key not in self._requests:
                    self._record(key, self._whole, version)
        self._whole = version
        self._requests = {}
        if version.in_effect:
            self._mark_pending(version)

    def _check_request(self, key: SettingKey, request: FileVersion, version: FileVersion) -> None:
        """Compare a request with the next content of the file. A request is logged before it is validated."""
        position = self._standing[key][-1]
        change = self.changes[position]
        found = version.settings.get(key, UNSET)
        if fulfills(found.text, change.new):
            evidence = distinct_lines(*change.evidence, found.line)
            self.changes[position] = replace(change, new=found.text, evidence=evidence)
            return
        is_saved_later = bool(version.since and request.since and version.since.us > request.since.us + _WRITE_DELAY_US)
        if not is_saved_later:
            self.changes[position] = replace(change, reverted_at=change.at)
        elif properties_of(found.text) == properties_of(change.old):
            self.changes[position] = replace(change, reverted_at=version.since)
        else:
            self._record(key, request, version)

    def _mark_pending(self, version: FileVersion) -> None:
        running = FileVersion(ValueSource.RUNNING_STATE, {**version.settings, **version.in_effect}, None)
        for key in _differing_keys(running.settings, version.settings):
            if key not in self._standing or self.changes[self._standing[key][-1]].reverted_at:
                self._record(key, running, version)
            position = self._standing[key][-1]
            change = self.changes[position]
            if not change.old_source:
                old = running.settings[key]
                evidence = distinct_lines(*change.evidence, old.line)
                change = replace(change, old=old.text, old_source=running.source, evidence=evidence)
            self.changes[position] = replace(change, is_pending=True)

    def _record(self, key: SettingKey, previous: FileVersion | None, version: FileVersion) -> None:
        old = previous.settings.get(key, UNSET) if previous else UNSET
        new = version.settings.get(key, UNSET)
        if previous and key[1] == SECTION_KEY and not new.text:
            old = old._replace(text=LINE_SEPARATOR.join((old.text, *previous.options_by_section[key[0]])))
        is_logged = version.source is ValueSource.LOG
        self._retire_replaced(key, new, version.since)
        self._standing[key].append(len(self.changes))
        change = Change(
            version.since,
            version.node or self._file.node,
            "",
            "config",
            distinct_lines(new.line, old.line),
            subject=key[0],
            key=key[1],
            file=self._file.path,
            old=old.text,
            new=new.text,
            old_source=previous.source if previous else ValueSource.UNKNOWN,
            actor=version.actor,
            is_time_exact=is_logged,
            after=previous.until if previous and not is_logged else None,
        )
        self.changes.append(change)

    def _retire_replaced(self, key: SettingKey, new: SettingValue, at: Instant | None) -> None:
        """Mark the earlier changes of a key of which nothing is left. An edit of another property replaces none."""
        standing = []
        for position in self._standing.get(key, ()):
            change = self.changes[position]
            introduced = properties_of(change.new) - properties_of(change.old)
            if introduced and introduced <= properties_of(new.text) and new.text != WITHHELD:
                standing.append(position)
            else:
                self.changes[position] = replace(change, reverted_at=change.reverted_at or at)
        self._standing[key] = standing


def _differing_keys(old: Settings, new: Settings) -> list[SettingKey]:
    """Return the keys whose values differ. A section that was added or removed is one difference."""
    texts = ((key, old.get(key, UNSET).text, new.get(key, UNSET).text) for key in {**old, **new})
    keys = [key for key, before, after in texts if before != after and properties_of(before) != properties_of(after)]
    whole_sections = {subject for subject, key in keys if key == SECTION_KEY}
    return [(subject, key) for subject, key in keys if key == SECTION_KEY or subject not in whole_sections]


def fulfills(stored: str, requested: str) -> bool:
    """Return whether a stored value is what a request asked for. Proxmox VE adds MAC addresses and volume names."""
    if not stored or not requested:
        return stored == requested
    return bool(NEW_VOLUME.match(requested)) or _words_of(requested) <= _words_of(stored)


def _words_of(value: str) -> set[str]:
    parts = (_OPTIONAL_NAME.sub("", part) for part in properties_of(value.lower()))
    return {_BOOLEANS.get(word, word) for part in parts for word in part.split("=")}
