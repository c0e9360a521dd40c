"""When each configuration file was last written, and the changes that only this time shows."""

from collections.abc import Iterator, Mapping

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.index.by_node import remembered
from pveforensics.index.copies_of_etc_pve import files_with_own_times, path_on_node, written_files
from pveforensics.index.evidence import lines_of_rows
from pveforensics.index.meanings import meaning_of
from pveforensics.index.row_times import row_time
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Change, Evidence, Snapshot
from pveforensics.model.changes import HOST_KEYS
from pveforensics.timebase import DAY, FOREVER_US, HOUR, SECOND, Instant

_CLUSTER_FILE = LazyPattern(r"corosync\.conf$|(?:^|/)(?:ha|sdn)/|\.fw$")
_FILE_OF_NODE = LazyPattern(
    r"etc/(?:hosts|hostname|fstab|network/interfaces|default/(?:grub|pveproxy)|modprobe\.d/.+\.conf)"
)
_LISTINGS = (
    "file_times",
    "custom_units",
    "apt_hooks",
    "package_files",
    "certificate_files",
    "ssh_host_keys",
    "boot_kernels",
    "name_servers",
)
_BEFORE_LOGS_US = 90 * DAY

_LONGEST_COLLECTION_US = HOUR // 2


def find_modified_files(view: TimelineIndex) -> Iterator[Change]:
    """Yield the last change of each file that matters and that Proxmox VE does not rewrite all the time."""
    yield from _files_in_database(view)
    yield from _files_of_plain_copies(view)
    seen = set()
    for manifest in manifests_with_times(view):
        earliest_us = _after_installation_us(view, manifest)
        for change in (*_copied_files(view, manifest), *_listed_files(view, manifest.node)):
            key = (change.node, change.subject, change.at)
            if key not in seen and change.at and manifest.at and earliest_us < change.at.us < manifest.at.us:
                seen.add(key)
                yield change


@remembered
def modification_times(view: TimelineIndex) -> Mapping[str, Instant]:
    """Return the times that `collect` or a plain copy preserved, by the path of each configuration file in the bundle."""
    times = _times_of_plain_copies(view)
    for manifest in manifests_with_times(view):
        for row in manifest.rows:
            if "modified_us" in row and row["what"].startswith(("etc/", "var/log/ifupdown2/")):
                times[_path_in_bundle(manifest, row["what"])] = Instant(int(row["modified_us"]), SECOND)
    return times


def _times_of_plain_copies(view: TimelineIndex) -> dict[str, Instant]:
    return {file.evidence[0].path: file.saved for file in files_with_own_times(view) if file.saved}


def _path_in_bundle(manifest: Snapshot, path: str) -> str:
    return manifest.evidence[0].path.removesuffix("collect/manifest.tsv") + path


def manifests_with_times(view: TimelineIndex) -> Iterator[Snapshot]:
    """Yield the manifests that have their own time. Files that were copied after the collection have lost theirs."""
    for manifest in view.dumps("collect_manifest"):
        if manifest.at and manifest.saved and abs(manifest.saved.us - manifest.at.us) <= HOUR // 2:
            yield manifest


def _after_installation_us(view: TimelineIndex, manifest: Snapshot) -> int:
    """Return the time before which a file may simply date from the installation, which also wrote the machine ID."""
    starts = (log.start for log in view.coverage_of(manifest.node) if log.whole)
    logged_us = min(start.us for start in (*starts, manifest.at) if start)
    installed = modification_times(view).get(_path_in_bundle(manifest, "etc/machine-id"))
    return min(logged_us, max(installed.us + DAY, logged_us - _BEFORE_LOGS_US)) if installed else logged_us


def _copied_files(view: TimelineIndex, manifest: Snapshot) -> Iterator[Change]:
    for row in manifest.rows:
        path = row.get("what", "")
        if "modified_us" not in row or not _is_setting(path):
            continue
        modified = modification_times(view)[_path_in_bundle(manifest, path)]
        node = "" if path.startswith("etc/pve/") else manifest.node  # Any node can have written a file in /etc/pve.
        if manifest.saved and modified.us < manifest.saved.us:
            yield _file_change(modified, node, f"/{path}", cite_time(manifest, f"/{path}", modified))


def _files_of_plain_copies(view: TimelineIndex) -> Iterator[Change]:
    """Yield the files of /etc/pve that were written since the logs begin. An older one may be as installed."""
    logged_us = min((log.start.us for log in view.timeline.coverage if log.whole), default=FOREVER_US)
    distinct = {(path_on_node(file), file.saved): file for file in reversed(files_with_own_times(view))}
    for (path, modified), file in distinct.items():
        if modified and modified.us > logged_us and _is_setting(path):
            yield _file_change(modified, "", f"/{path}", cite_time(file, f"/{path}", modified))


def _listed_files(view: TimelineIndex, node: str) -> Iterator[Change]:
    """Yield the files whose content stayed on the node."""
    for dump in view.snapshots_of(node, *_LISTINGS):
        for row in dump.rows:
            at, lines = row_time(view, node, row["modified"]), lines_of_rows(dump, row)
            if row.get("pinned"):
                yield Change(at, node, f"kernel {row['version']} was pinned", "kernel", lines, subject="package:kernel")
            elif row.get("origin") == "own":
                yield Change(at, node, "a new SSH host key was created", "config", lines, subject=HOST_KEYS)
            elif "path" in row and not row["path"].endswith("/pve-ssl.pem"):
                yield _file_change(at, node, row["path"], lines)


def _files_in_database(view: TimelineIndex) -> Iterator[Change]:
    """Yield the last change of each relevant file in /etc/pve, once for all copies of config.db."""
    seen: set[tuple[str, str, str]] = set()
    for at, dump, row in written_files(view):
        key = (row["path"], row["version"], row["mtime"])
        if meaning_of("file", row["path"]) and key not in seen:
            seen.add(key)
            # config.db records the corosync ID of the writer. 0 is no node's ID, so the copy's own node is assumed.
            writer = view.resolve(row["writer"]) if row["writer"] != "0" else dump.node
            path = f"/etc/pve/{row['path']}"
            yield _file_change(at, writer, path, cite_time(dump, path, at))


def cite_time(source: Snapshot, path: str, modified: Instant) -> tuple[Evidence, ...]:
    """Return the modification time of a file as evidence. No line of the file shows that it was changed."""
    text = f"{path} has the modification time {modified.utc_words()}"
    return tuple(Evidence(line.path, 0, line.node, text, derived=True) for line in source.evidence[:1])


def _is_setting(path: str) -> bool:
    """Return whether the time of a file is relevant. pmxcfs itself logs each new corosync.conf."""
    if path.endswith("corosync.conf"):
        return False
    is_of_cluster = path.startswith("etc/pve/") and bool(meaning_of("file", path.removeprefix("etc/pve/")))
    return is_of_cluster or bool(_FILE_OF_NODE.fullmatch(path))


def _file_change(at: Instant | None, node: str, path: str, evidence: tuple[Evidence, ...]) -> Change:
    topic = "cluster" if _CLUSTER_FILE.search(path) else ""
    return Change(at, node, f"{path} was modified", "config", evidence, topic, subject=f"file:{path}")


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
    times = _times_of_plain_copies(view)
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
