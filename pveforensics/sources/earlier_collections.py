"""Separates the collections of a node that was collected more than once. Only the newest shows its present state."""

from collections.abc import Container, Iterator, Mapping, Sequence
from typing import NamedTuple

from pveforensics.sources.documents import baseline
from pveforensics.sources.documents.dumps import collect_manifest
from pveforensics.sources.read import Sources
from pveforensics.sources.readings import Document
from pveforensics.timebase import HOUR

_HISTORICAL = ("var/log/", "var/lib/rrdcached/", "var/lib/systemd/pstore/", "sys/fs/pstore/")
"""These directories record the past, which a later collection may no longer reach back to."""
_RUNNING_TASKS = "var/log/pve/tasks/active"


class _NodeDirectory(NamedTuple):
    """The files that one run of `collect` took from one node."""

    began_us: int
    node: str
    root: str


def split_collections(sources: Sources) -> Sources:
    """Return the sources without the superseded state, and with each earlier collection under `earlier`."""
    directories = sorted(set(_find_directories(sources.documents)))
    newest_us = {directory.node: directory.began_us for directory in directories}
    # The files of a collection at the top of a bundle cannot be distinguished from those of the others.
    superseded = [
        directory for directory in directories if directory.began_us < newest_us[directory.node] and directory.root
    ]
    if not superseded:
        return sources
    paths = {document.path for document in sources.documents}
    later_roots = {
        old.root: [new.root for new in directories if new.node == old.node and new > old] for old in superseded
    }
    current = (document for document in sources.documents if not _is_superseded(document, later_roots, paths))
    earlier = (_sources_below(sources, run) for run in _group_runs(superseded))
    return sources._replace(documents=tuple(current), earlier=tuple(earlier))


def _find_directories(documents: Sequence[Document]) -> Iterator[_NodeDirectory]:
    for document in documents:
        if name := collect_manifest.STORED.search(document.path):
            root = document.path[: name.start()]
            manifests = (dump for dump in document.snapshots if dump.kind == collect_manifest.KIND and dump.node)
            yield from (_NodeDirectory(dump.epoch_us, dump.node, root) for dump in manifests if dump.epoch_us)


def _is_superseded(document: Document, later_roots: Mapping[str, Sequence[str]], paths: Container[str]) -> bool:
    """Return whether a file shows an earlier state, or is a task log that a later collection has in full."""
    root = next(filter(document.path.startswith, later_roots), None)
    if root is None or document.kind == baseline.KIND:
        return False
    name = document.path.removeprefix(root)
    if not name.startswith(_HISTORICAL) or name == _RUNNING_TASKS:
        return True
    return "UPID:" in name and any(later + name in paths for later in later_roots[root])


def _group_runs(directories: Sequence[_NodeDirectory]) -> Iterator[list[_NodeDirectory]]:
    """Yield the directories of each collection of the cluster, which takes every node once and within an hour."""
    run: list[_NodeDirectory] = []
    for directory in directories:
        if any(other.node == directory.node or directory.began_us - other.began_us > HOUR for other in run):
            yield run
            run = []
        run.append(directory)
    yield run


def _sources_below(sources: Sources, directories: Sequence[_NodeDirectory]) -> Sources:
    roots = tuple(directory.root for directory in directories)
    logs = tuple(log for log in sources.logs if log.path.startswith(roots))
    documents = tuple(document for document in sources.documents if document.path.startswith(roots))
    return sources._replace(logs=logs, documents=documents)
