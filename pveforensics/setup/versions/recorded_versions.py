"""The earlier versions of a file, which follow from undoing its recorded edits one after another."""

from collections.abc import Iterator, Mapping, Sequence

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.index.recorded import RecordedLine, recorded_edits
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model.changes import ValueSource
from pveforensics.setup.versions.differences import FileVersion
from pveforensics.setup.versions.settings import (
    INTERFACES,
    LINE_SEPARATOR,
    UNSET,
    FileId,
    SettingKey,
    Settings,
    SettingValue,
    file_of_guest,
    gather_settings,
    properties_of,
)
from pveforensics.timebase import Instant

_GUEST_FILE = LazyPattern(r"/etc/pve/nodes/[^/]+/(qemu-server|lxc)/(\d+)\.conf")
_POLL_S = 5
"""A file still had its old content this long before an edit was noticed."""
_LONGEST_DELAY_S = 60
"""A recorder on a busy node can be this late."""
_MOST_EDITS = 200


def recorded_versions(
    view: TimelineIndex, current: Mapping[FileId, FileVersion]
) -> Iterator[tuple[FileId, FileVersion]]:
    """Yield the versions of each file that the bundle has."""
    edits = ((_file_of(edit, node), edit) for node in view.nodes for edit in recorded_edits(view, node))
    for file, own in group_by_key(edits).items():
        if file in current:
            newest_first = sorted(own, key=lambda edit: edit.at, reverse=True)[:_MOST_EDITS]
            yield from ((file, version) for version in _undo_edits(current[file], newest_first))


def edits_of_uncollected_network(
    view: TimelineIndex, current: Mapping[FileId, FileVersion]
) -> Iterator[tuple[FileId, Sequence[FileVersion]]]:
    """Yield each edit of a network file that the bundle lacks, as two versions that have only its key."""
    files = (FileId(INTERFACES, node) for node in view.nodes)
    for file in (file for file in files if file not in current):
        edits = [edit for edit in recorded_edits(view, file.node) if edit.name == file.path]
        for edit in edits[-_MOST_EDITS:]:
            before = FileVersion(ValueSource.RECORDER, _option_in(edit, "old"), None, edit.at.plus(-_POLL_S))
            yield file, (before, FileVersion(ValueSource.RECORDER, _option_in(edit, "new"), edit.at))


def _option_in(edit: RecordedLine, side: str) -> Settings:
    section, option, value = (edit.fields.get(name, "") for name in ("section", "option", side))
    return gather_settings([(f"interface:{section}", option, value, edit.evidence[0])] if section and value else [])


def _file_of(edit: RecordedLine, node: str) -> FileId:
    if guest := _GUEST_FILE.fullmatch(edit.name):
        return file_of_guest(f"{'ct' if guest[1] == 'lxc' else 'vm'}:{guest[2]}")
    return FileId(edit.name, "" if edit.name.startswith("/etc/pve/") else node)


def _undo_edits(current: FileVersion, newest_first: Sequence[RecordedLine]) -> list[FileVersion]:
    """Return the versions before the edits, the oldest first.

    An edit is skipped unless the file has its new value. Each node logs the edits of a shared file, and the recorder
    may have missed a later one.
    """
    versions: list[FileVersion] = []
    settings = current.settings
    for edit in newest_first:
        key = _key_of(edit, settings)
        old = _value_before(edit, settings.get(key, UNSET).text) if key else None
        if key is None or old is None:
            continue
        later = {**settings, key: SettingValue(settings.get(key, UNSET).text, edit.evidence[0])}
        settings = {**settings, key: SettingValue(old, edit.evidence[0])}
        saved = None if versions else _time_of_file(current, edit)
        before = min(edit.at.plus(-_POLL_S), saved or edit.at)
        if versions and versions[-1].until and edit.at > versions[-1].until:
            versions[-1] = replace(versions[-1], settings=settings)  # One save has changed several keys.
            continue
        if versions:
            versions[-1] = replace(versions[-1], settings=later, since=edit.at)
        elif saved is None:
            versions.append(FileVersion(ValueSource.RECORDER, later, edit.at, edit.at))
        versions.append(FileVersion(ValueSource.RECORDER, settings, None, before))
    return versions[::-1]


def _time_of_file(current: FileVersion, edit: RecordedLine) -> Instant | None:
    """Return the modification time, if it is that of the edit. A copy can lack it, or have that of the copying."""
    since = current.since
    return since if since and edit.at.plus(-_LONGEST_DELAY_S) <= since <= edit.at.plus(_POLL_S) else None


def _key_of(edit: RecordedLine, settings: Settings) -> SettingKey | None:
    """Return the key in the section of that name, or in the only subject of a file without sections."""
    section = edit.fields.get("section", "")
    subjects = {subject for subject, _ in settings if not section or subject.partition(":")[2] == section}
    return (subjects.pop(), edit.fields.get("option", "")) if len(subjects) == 1 else None


def _value_before(edit: RecordedLine, value: str) -> str | None:
    """Return a value without an edit, or None if it does not have it. Of a repeated key, only some lines change."""
    old, new = edit.fields.get("old", ""), edit.fields.get("new", "")
    if old == new:
        return None
    if properties_of(value) == properties_of(new):
        return old
    lines = value.split(LINE_SEPARATOR)
    if not new and edit.fields.get("option") == "rules" and old not in lines:
        return LINE_SEPARATOR.join((old, *lines))  # One of several firewall rules was removed or disabled.
    added = new.split(LINE_SEPARATOR)
    if len(lines) > 1 and set(added) <= set(lines):
        return LINE_SEPARATOR.join(filter(None, (*(line for line in lines if line not in added), old)))
    return None
