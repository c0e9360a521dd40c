"""Ranks the copies of /etc/pve in a bundle, which may come from several nodes, config.db, reports or single files."""

import functools
from collections.abc import Callable, Iterator, Mapping, Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.index.by_node import remembered
from pveforensics.index.evidence import whole_number
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Snapshot
from pveforensics.timebase import MINUTE, SECOND, Instant

_ROOT = LazyPattern(r"^(?P<root>(?:.*/)?(?:etc/pve|config\.db))/")
_INNER = LazyPattern(
    r"/?(?:nodes/[^/]+/(?:qemu-server|lxc)|qemu-server|lxc|ha|mapping|sdn|ha-config|vm-configs|ct-configs|sdn-config)$"
)


_KINDS_OF_FULL_COPY = frozenset({"storage_cfg", "ha_resources", "guest_config"})
"""A copy of /etc/pve that has all of these kinds of files is assumed to be complete."""


_KINDS_OF_RECURSIVE_COPY = frozenset({"lrm_status", "vmlist"})
"""The daemons keep these files for themselves. Nobody selects them by hand, so they come with the whole directory."""


_KINDS_OF_VIRTUAL_FILES = frozenset({"members", "metrics", "vmlist"})


_KINDS_OF_HA_STATUS = frozenset({"manager_status", "lrm_status"})
"""These files have rows only after HA has managed a guest."""


def copy_of_file(dump: Snapshot) -> str:
    """Return the root directory of the copy of /etc/pve to which a file belongs."""
    path = dump.evidence[0].path if dump.evidence else ""
    return _copy_of_directory(path.rpartition("/")[0])


@functools.lru_cache(maxsize=4096)
def _copy_of_directory(directory: str) -> str:
    if found := _ROOT.match(f"{directory}/"):
        return found["root"]
    return _INNER.sub("", directory)


def written_files(view: TimelineIndex) -> Iterator[tuple[Instant, Snapshot, Mapping[str, str]]]:
    """Yield the modification time, dump and row of each file in config.db that is dated from 2001 to 2099."""
    for dump in view.dumps("config_db"):
        for row in dump.rows:
            epoch = whole_number(row["mtime"])
            if 978_307_200 <= epoch < 4_102_444_800:
                yield Instant(epoch * SECOND, SECOND), dump, row


@remembered
def files_with_own_times(view: TimelineIndex) -> Sequence[Snapshot]:
    """Return the files in the plain copies of /etc/pve whose `saved` is the time of their last change."""
    collected = {dump.evidence[0].path.removesuffix("collect/manifest.tsv") for dump in view.dumps("collect_manifest")}
    copies = group_by_key((copy_of_file(dump), dump) for dump in view.timeline.snapshots if dump.evidence)
    plain = (files for root, files in copies.items() if root.removesuffix("etc/pve") not in {root, *collected})
    return [file for files in plain if _has_kept_times(files) for file in files if file.saved]


def _has_kept_times(files: Sequence[Snapshot]) -> bool:
    """Return whether a copy has the times of pmxcfs, which dates its virtual files to 1970. `cp` and `scp` lose them."""
    virtual = [file for file in files if file.kind in _KINDS_OF_VIRTUAL_FILES]
    # This file states when it was written, and so reveals an archive that has local times without a zone.
    stamped = (file for file in files if file.kind == "lrm_status")
    is_shifted = any(abs(file.saved.us - file.at.us) > 10 * MINUTE for file in stamped if file.saved and file.at)
    return bool(virtual) and not any(file.saved for file in virtual) and not is_shifted


def path_on_node(file: Snapshot) -> str:
    """Return the path of a file of /etc/pve on its node, without the leading slash."""
    return "etc/pve/" + file.evidence[0].path.rpartition("etc/pve/")[2]


def _is_full_copy(root: str, dumps: Sequence[Snapshot]) -> bool:
    """Return whether the dumps below a root directory appear to be all of /etc/pve."""
    if not root.endswith("etc/pve") or any("lacks_files" in dump.fields for dump in dumps):
        return False
    kinds = {dump.kind for dump in dumps}
    missing = _KINDS_OF_FULL_COPY - kinds
    is_recursive = kinds >= _KINDS_OF_RECURSIVE_COPY
    # Where HA was never used, its resources.cfg does not exist. Where it was, somebody left the file out.
    was_ha_used = any(dump.rows for dump in dumps if dump.kind in _KINDS_OF_HA_STATUS)
    return not missing or (is_recursive and missing == {"ha_resources"} and not was_ha_used)


def _outdated_roots(files: Mapping[str, Sequence[Snapshot]], is_outdated: Callable[[Snapshot], bool]) -> set[str]:
    """Return the outdated copies of /etc/pve. The other files of a node, such as its command output, are current."""
    return {root for root, own in files.items() if _ROOT.match(f"{root}/") and is_outdated(own[0])}


class CopiesOfEtcPve:
    """The dumps of a bundle, ordered so that those from the best copy of /etc/pve come first."""

    def __init__(self, dumps: Sequence[Snapshot], is_outdated: Callable[[Snapshot], bool] = lambda _: False) -> None:
        """Rank the copies by whether they are up to date, their number of files, the database version and the name."""
        files = group_by_key((copy_of_file(dump), dump) for dump in dumps)
        databases = [dump for dump in dumps if dump.kind == "config_db" and dump.evidence]
        versions = {dump.evidence[0].path: whole_number(dump.fields.get("version")) for dump in databases}
        # If a copy is complete, a file that it lacks does not exist.
        self.has_whole_database = any(dump.fields.get("whole") == "yes" for dump in databases)
        self.is_whole = self.has_whole_database or any(_is_full_copy(root, own) for root, own in files.items())
        self.has_recursive_copy = any(
            _is_full_copy(root, own) and any(dump.kind in _KINDS_OF_RECURSIVE_COPY for dump in own)
            for root, own in files.items()
        )
        outdated = _outdated_roots(files, is_outdated)
        ranked = sorted(files, key=lambda root: (root in outdated, -len(files[root]), -versions.get(root, 0), root))
        self._dumps_by_kind = group_by_key((dump.kind, dump) for root in ranked for dump in files[root])

    def uncut(self, kind: str) -> list[Snapshot]:
        """Return the dumps of a kind that are not truncated. Entries missing from the rest would seem removed."""
        return [dump for dump in self.all(kind) if "is_cut" not in dump.fields]

    def all(self, kind: str) -> list[Snapshot]:
        """Return all dumps of a kind, starting with those from the best copy."""
        return list(self._dumps_by_kind[kind])
