"""The versions of the configuration that a node has anyway: its files, their copies, snapshots and logged requests."""

from collections.abc import Iterable, Iterator, Mapping, Sequence

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.common.setting_values import is_listed_key
from pveforensics.index.by_node import remembered
from pveforensics.index.cluster_log import ClusterLogUpdate, updates_in_journals, updates_without_journal
from pveforensics.index.evidence import whole_number
from pveforensics.index.row_times import row_time
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Evidence, Snapshot
from pveforensics.model.changes import ValueSource
from pveforensics.setup.collected.build import copies_of_view
from pveforensics.setup.versions import running_state
from pveforensics.setup.versions.differences import FileVersion
from pveforensics.setup.versions.file_times import modification_times, written_at
from pveforensics.setup.versions.recorded_versions import recorded_versions
from pveforensics.setup.versions.settings import (
    COROSYNC_CONF,
    FILE_KINDS,
    SHARED_FILES,
    UNSET,
    FileId,
    SettingLine,
    Settings,
    file_of_guest,
    gather_settings,
    guest_lines,
    guest_of,
    identify_file,
    read_deciding_lines,
    read_settings,
)
from pveforensics.timebase import Instant

VersionOfFile = tuple[FileId, FileVersion]

_OPTION = LazyPattern(r"(?:^| )-([a-z][\w-]*) ")
_KEY = LazyPattern(r"[a-z][\w-]*")


@remembered
def current_versions(view: TimelineIndex) -> Mapping[FileId, FileVersion]:
    """Return each file with the content that the next start or boot will use."""
    versions = {file: _current_version(view, dumps[0]) for file, dumps in _copies_by_file(view).items()}
    for dump in _other_versions(view, is_pending=True):
        if active := versions.get(identify_file(dump)):
            pending = _version_of(view, dump, ValueSource.FILE)
            in_effect = {**dict.fromkeys(pending.settings, UNSET), **active.settings}
            versions[identify_file(dump)] = replace(pending, in_effect=in_effect)
    if copies := _corosync_copies(view):
        versions[FileId(COROSYNC_CONF)] = replace(copies[-1], source=ValueSource.FILE)
    return dict(_absent_files(view)) | versions | dict(running_state.list_state(view))


def deciding_lines_of(view: TimelineIndex, file: FileId) -> list[Evidence]:
    """Return the lines that matter most in a file as it was collected."""
    copies = _copies_by_file(view).get(file)
    return read_deciding_lines(copies[0]) if copies else []


def earlier_versions(view: TimelineIndex) -> Iterator[VersionOfFile]:
    """Yield what the files are shown to have contained before."""
    for file, (best, *others) in _copies_by_file(view).items():
        if best.kind == "guest_config":
            yield from ((file, version) for version in _parent_snapshot(view, best))
        saved = _modified(view, best)
        by_time = {_modified(view, dump): dump for dump in others}
        for modified, dump in by_time.items():
            if saved and modified and modified.us < saved.us and dump.rows != best.rows:
                yield file, _version_of(view, dump, ValueSource.OTHER_NODE)
    for dump in _other_versions(view, is_pending=False):
        yield identify_file(dump), _saved_copy(view, dump)
    for version in _corosync_copies(view)[:-1]:
        yield FileId(COROSYNC_CONF), version
    yield from _requested_versions(updates_in_journals(view))
    yield from recorded_versions(view, current_versions(view))


@remembered
def _copies_by_file(view: TimelineIndex) -> Mapping[FileId, Sequence[Snapshot]]:
    """Return the complete copies of each file, the most current first."""
    dumps = (dump for kind in FILE_KINDS for dump in copies_of_view(view).uncut(kind) if dump.evidence)
    return dict(group_by_key((identify_file(dump), dump) for dump in dumps))


def _absent_files(view: TimelineIndex) -> Iterator[VersionOfFile]:
    """Yield an empty version of each shared file that the collector did not find in a working /etc/pve."""
    for manifest in view.uncut_dumps("collect_manifest"):
        listed = {f"/{row['what']}" for row in manifest.rows}
        is_complete = "/etc/pve/.members" in listed and "/etc/pve" not in listed and manifest.fields["ended"]
        if is_complete and manifest.node not in view.outdated_nodes:
            empty = FileVersion(ValueSource.FILE, {}, None)
            yield from ((FileId(path), empty) for path in SHARED_FILES if path not in listed)
            return


def _other_versions(view: TimelineIndex, *, is_pending: bool) -> Iterator[Snapshot]:
    for dump in view.uncut_dumps("other_version"):
        if dump.fields["of_kind"] in FILE_KINDS and bool(dump.fields["is_pending"]) == is_pending:
            yield replace(dump, kind=dump.fields["of_kind"])


def _modified(view: TimelineIndex, dump: Snapshot) -> Instant | None:
    return modification_times(view).get(dump.evidence[0].path)


def _version_of(view: TimelineIndex, dump: Snapshot, source: ValueSource) -> FileVersion:
    return FileVersion(source, read_settings(dump), _modified(view, dump), _modified(view, dump))


def _saved_copy(view: TimelineIndex, dump: Snapshot) -> FileVersion:
    """Return the copy that a package upgrade left, or that ifupdown2 made while the file still had this content."""
    if copied := row_time(view, dump.node, dump.fields["copied"]):
        return replace(_version_of(view, dump, ValueSource.IFUPDOWN_COPY), until=copied)
    return _version_of(view, dump, ValueSource.PACKAGE_BACKUP)


def _current_version(view: TimelineIndex, dump: Snapshot) -> FileVersion:
    version = _version_of(view, dump, ValueSource.FILE)
    if dump.kind == "interfaces":
        return replace(version, in_effect=running_state.find_live_network(view, dump.node, version))
    if dump.kind != "guest_config":
        return version
    pending = _with_deletions(list(guest_lines(dump, "PENDING")))
    in_effect = {key: version.settings.get(key, UNSET) for key in pending}
    in_effect |= running_state.find_live_bridges(view, dump.node, guest_of(dump), version.settings)
    return replace(version, settings={**version.settings, **pending}, in_effect=in_effect)


def _with_deletions(lines: Sequence[SettingLine]) -> Settings:
    """Return the settings of a request or a pending section. The keys that `delete` lists get an empty value."""
    deletions = (
        (subject, deleted, "", line)
        for subject, key, value, line in lines
        if key == "delete"
        for deleted in _KEY.findall(value)
    )
    return gather_settings(deletions) | gather_settings(lines)


def _parent_snapshot(view: TimelineIndex, dump: Snapshot) -> Iterator[FileVersion]:
    """Yield the snapshot from which the current state descends. After a rollback, the newer ones are no ancestors."""
    values = {(row["section"], row["key"]): row["value"] for row in dump.rows}
    parent = values.get(("", "parent"), "")
    taken = row_time(view, dump.node, values.get((parent, "snaptime"), "")) if parent else None
    if taken:
        yield FileVersion(ValueSource.SNAPSHOT, gather_settings(guest_lines(dump, parent)), taken, taken)


def requests_in_cluster_log(view: TimelineIndex) -> Iterator[VersionOfFile]:
    """Return the requests that no journal has, such as the last ones of a node that lost its power."""
    return _requested_versions(updates_without_journal(view))


def _requested_versions(updates: Iterable[ClusterLogUpdate]) -> Iterator[VersionOfFile]:
    for update in updates:
        for line in update.lines[:1]:
            settings = _with_deletions(list(_parse_options(update.guest, update.options, line)))
            version = FileVersion(ValueSource.LOG, settings, update.at, update.at, update.user, update.node)
            yield file_of_guest(update.guest), version


def _parse_options(guest: str, options: str, line: Evidence) -> Iterator[SettingLine]:
    """Yield the options of a request. They are sorted and unquoted, so nothing after the arguments of QEMU is certain."""
    parts = _OPTION.split(options)[1:]
    previous = ""
    for key, value in zip(parts[::2], parts[1::2], strict=True):
        if key > previous and is_listed_key(key):
            yield f"guest:{guest}", key, value, line
            previous = key
        if key == "args":
            return


@remembered
def _corosync_copies(view: TimelineIndex) -> Sequence[FileVersion]:
    """Return one copy for each version of corosync.conf, the oldest first. A node that was cut off has an old one."""
    settings = (setting for setting in view.timeline.settings if setting.evidence and "is_cut" not in setting.fields)
    by_path = group_by_key((setting.evidence[0].path, setting) for setting in settings)
    by_number = {}
    for path in sorted(path for path in by_path if path.endswith("/corosync.conf")):
        keyed = {setting.setting_key: setting for setting in by_path[path]}
        if number := keyed.pop("totem.config_version", None):
            by_number[whole_number(number.state)] = (modification_times(view).get(path), keyed)
    versions = []
    for _, (modified, keyed) in sorted(by_number.items()):
        lines = ((f"file:{COROSYNC_CONF}", key, setting.state, setting.evidence[0]) for key, setting in keyed.items())
        versions.append(FileVersion(ValueSource.OTHER_NODE, gather_settings(lines), modified, modified))
    return versions


def active_version(view: TimelineIndex, file: FileId) -> FileVersion | None:
    """Return the best copy of a file without its pending changes, or None if the bundle lacks the file."""
    copies = _copies_by_file(view).get(file)
    if not copies:
        return None
    return FileVersion(ValueSource.FILE, read_settings(copies[0]), written_at(view, copies[0].evidence[0]))
