"""Makes the content of a baseline from a bundle, and reads the baselines that a bundle has."""

from collections.abc import Iterator, Sequence

from pveforensics.index.by_node import remembered
from pveforensics.index.row_times import newest_time
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Evidence, Snapshot
from pveforensics.model.changes import ValueSource
from pveforensics.setup.versions.collected_versions import VersionOfFile, current_versions
from pveforensics.setup.versions.differences import FileVersion
from pveforensics.setup.versions.settings import FileId, SettingValue
from pveforensics.sources.documents.baseline import KIND, BaselineFile, stored_files
from pveforensics.timebase import SECOND, Instant


@remembered
def time_of_collection(view: TimelineIndex) -> Instant | None:
    """Return when the configuration was copied, or else the newest time in the bundle."""
    return max(filter(None, (dump.at for dump in view.dumps("collect_manifest"))), default=None) or newest_time(view)


def files_to_store(view: TimelineIndex) -> list[BaselineFile]:
    """Return the configuration and state of a bundle, as a baseline holds them."""
    files = []
    for file, version in sorted(current_versions(view).items()):
        settings = {key: value.text for key, value in version.settings.items() if value.text}
        files.append(BaselineFile(file.path, file.node, version.since.us // SECOND if version.since else 0, settings))
    return files


@remembered
def baseline_versions(view: TimelineIndex) -> Sequence[VersionOfFile]:
    """Return the versions in all baselines, the oldest first."""
    dumps = sorted(view.uncut_dumps(KIND), key=lambda dump: int(dump.fields["first"]))
    return [version for dump in dumps for version in _versions_in(view, dump)]


def _versions_in(view: TimelineIndex, dump: Snapshot) -> Iterator[VersionOfFile]:
    first, last = (_time(int(dump.fields[name])) for name in ("first", "last"))
    path = dump.evidence[0].path
    for stored, heading in stored_files(dump.rows):
        node = view.resolve(stored.node) if stored.node else ""
        settings = {
            key: SettingValue(text, Evidence(path, number, node or dump.node, f"{key[1]}: {text}", derived=True))
            for number, (key, text) in enumerate(stored.settings.items(), heading + 1)
        }
        since = _time(stored.modified_s) or first
        yield FileId(stored.path, node), FileVersion(ValueSource.BASELINE, settings, since, last)


def _time(epoch_s: int) -> Instant | None:
    return Instant(epoch_s * SECOND, SECOND) if epoch_s > 0 else None
