"""When each collected configuration file was last written."""

from collections.abc import Mapping

from pveforensics.index.by_node import remembered
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Evidence
from pveforensics.setup.versions.file_times import modification_times
from pveforensics.timebase import HOUR, Instant

_LONGEST_COLLECTION_US = HOUR // 2


def written_at(view: TimelineIndex, line: Evidence | None) -> Instant | None:
    """Return when the file of a line was last written, or None if the bundle has not preserved that time."""
    return write_times(view).get(line.path) if line else None


@remembered
def write_times(view: TimelineIndex) -> Mapping[str, Instant]:
    """Return the times on the common clock by path. A file that is no older than its manifest has the time of a copy."""
    manifests = {
        dump.evidence[0].path.removesuffix("collect/manifest.tsv"): dump for dump in view.dumps("collect_manifest")
    }
    saved = {dump.evidence[0].path: dump.saved for dump in view.timeline.snapshots if dump.evidence and dump.saved}
    times = {}
    for path, written in {**saved, **modification_times(view)}.items():
        root, is_setting, _ = path.rpartition("etc/")
        manifest = manifests.get(root) if is_setting else None
        if manifest is None or manifest.at is None or manifest.saved is None:
            continue
        has_original_times = abs(manifest.saved.us - manifest.at.us) <= _LONGEST_COLLECTION_US
        if has_original_times and written.us < manifest.saved.us:
            clock = view.timeline.clocks.get(manifest.node)
            times[path] = written.plus(-clock.offset_s) if clock else written
    return times
