"""Finds the machine ID of each node, by which a cluster is recognized in another bundle."""

from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import SourceInfo
from pveforensics.sources.host_names import JOURNAL_DIRECTORY


def find_machine_ids(view: TimelineIndex) -> dict[str, str]:
    """Return the machine ID of each node, or an empty string if its files show none or contradict each other."""
    return {node: _machine_id(view, node) for node in view.nodes}


def _machine_id(view: TimelineIndex, node: str) -> str:
    stated = {dump.fields["machine_id"] for dump in view.snapshots_of(node, "machine_id")} - {""}
    candidates = stated or _ids_of_newest_journal([each for each in view.timeline.sources if each.node == node])
    return candidates.pop() if len(candidates) == 1 else ""


def _ids_of_newest_journal(sources: list[SourceInfo]) -> set[str]:
    """Return the ID after which journald named the directory that it wrote last.

    Older directories are left over from the image that the node was made from, or from before its ID was changed.
    """
    journals = [
        (source.last.us, found["machine_id"])
        for source in sources
        if source.last is not None and (found := JOURNAL_DIRECTORY.search(source.path))
    ]
    newest_us = max((last_us for last_us, _ in journals), default=None)
    return {machine_id for last_us, machine_id in journals if last_us == newest_us}
