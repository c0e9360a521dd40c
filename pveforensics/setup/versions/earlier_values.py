"""The value that a setting had at a time, according to the earlier versions of its file."""

from bisect import bisect_left
from collections.abc import Mapping, Sequence

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.index.by_node import remembered
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model.changes import ValueSource
from pveforensics.setup.basis import Basis, Dated
from pveforensics.setup.versions.baselines import baseline_versions
from pveforensics.setup.versions.collected_versions import active_version, earlier_versions, requests_in_cluster_log
from pveforensics.setup.versions.differences import FileVersion, fulfills
from pveforensics.setup.versions.settings import UNSET, FileId, SettingKey, properties_of
from pveforensics.timebase import FOREVER_US, Instant

_ABSENT = FileVersion(ValueSource.FILE, {}, None)


class FileHistory:
    """The earlier versions of one file, followed by the collected one."""

    def __init__(self, earlier: Sequence[FileVersion], collected: FileVersion) -> None:
        self._collected = collected
        self._copies = [version for version in earlier if version.source is not ValueSource.LOG]
        requests = (version for version in earlier if version.source is ValueSource.LOG)
        self._requests = dict(group_by_key((key, request) for request in requests for key in request.settings))
        differing = (
            key
            for copy in self._copies
            for key in (*copy.settings, *collected.settings)
            if not _agree(copy, collected, key)
        )
        self._edited_keys = tuple(dict.fromkeys((*differing, *self._requests)))
        self._versions_by_key: dict[SettingKey, list[FileVersion]] = {}

    def differences(self, at: Instant) -> dict[SettingKey, Dated[str]]:
        """Return the settings that had another value than the collected one at a time, or an unknown one."""
        values = ((key, self.value(key, at)) for key in self._edited_keys)
        return {key: dated for key, dated in values if dated.value != _text(self._collected, key)}

    def next_request(self, key: SettingKey, at: Instant) -> str | None:
        """Return the value in the first logged request for a key from a time on."""
        requests = self._requests.get(key, [])
        position = bisect_left(requests, at.us, key=_until_us)
        return _text(requests[position], key) if position < len(requests) else None

    def value(self, key: SettingKey, at: Instant) -> Dated[str]:
        """Return the value at a time, which is empty if the key was not set."""
        written = self._collected.since
        if written is not None and written.us <= at.us:
            return _dated(self._collected, key, Basis.SHOWN)
        versions = self._versions_with(key)
        position = bisect_left(versions, at.us, key=_until_us)
        found = _value_between(versions[position - 1] if position else None, versions[position], key, at)
        return found if found.is_shown else replace(found, rewritten=versions[position].since)

    def _versions_with(self, key: SettingKey) -> list[FileVersion]:
        if key not in self._versions_by_key:
            versions = (*self._copies, *self._requests.get(key, ()), self._collected)
            self._versions_by_key[key] = sorted(versions, key=_until_us)
        return self._versions_by_key[key]


def _value_between(before: FileVersion | None, after: FileVersion, key: SettingKey, at: Instant) -> Dated[str]:
    """Return the value at a time from the nearest versions on both sides."""
    if after.source is ValueSource.LOG:
        return _dated(before, key, Basis.ASSUMED) if before else Dated(None, Basis.UNKNOWN, _dated(after, key).evidence)
    had_begun = after.since is not None and after.since.us <= at.us
    if had_begun or (before is not None and _agree(before, after, key)):
        return _dated(after, key, Basis.SHOWN)
    # A snapshot can be years old, and a request is logged even if it is refused or stays pending.
    if before is None or before.source is ValueSource.SNAPSHOT:
        return _dated(after, key)
    if before.source is ValueSource.LOG:
        return _dated(before if after.since or after is _ABSENT else after, key)
    return Dated(None, Basis.UNKNOWN) if after.since else _dated(before if after is _ABSENT else after, key)


def _agree(before: FileVersion, after: FileVersion, key: SettingKey) -> bool:
    if before.source is ValueSource.LOG:
        return fulfills(_text(after, key), _text(before, key))
    return properties_of(_text(before, key)) == properties_of(_text(after, key))


def _dated(version: FileVersion, key: SettingKey, basis: Basis = Basis.ASSUMED) -> Dated[str]:
    setting = version.settings.get(key, UNSET)
    return Dated(setting.text, basis, distinct_lines(setting.line))


def _text(version: FileVersion, key: SettingKey) -> str:
    return version.settings.get(key, UNSET).text


def _until_us(version: FileVersion) -> int:
    return version.until.us if version.until else FOREVER_US


@remembered
def dated_versions(view: TimelineIndex) -> Mapping[FileId, Sequence[FileVersion]]:
    """Return the earlier versions of each file that has any with a time, the oldest first."""
    known = (*baseline_versions(view), *earlier_versions(view), *requests_in_cluster_log(view))
    versions = [(file, version) for file, version in known if version.until]
    return dict(group_by_key(sorted(versions, key=lambda entry: _until_us(entry[1]))))


@remembered
def history_of_file(view: TimelineIndex, file: FileId) -> FileHistory | None:
    """Return the history of a file, or None if no earlier version of it is known."""
    earlier = dated_versions(view).get(file)
    return FileHistory(earlier, active_version(view, file) or _ABSENT) if earlier else None


def differences_at(view: TimelineIndex, file: FileId, at: Instant | None) -> dict[SettingKey, Dated[str]]:
    """Return the settings of a file that are known to have been edited since a time, with their values then."""
    history = history_of_file(view, file) if at else None
    return history.differences(at) if history and at else {}
