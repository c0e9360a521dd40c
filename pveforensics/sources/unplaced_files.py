"""Sets aside what a file says about its own node if several nodes can have written it.

Otherwise, the listings of all nodes would together become one more node, with the guests and disks of the real ones.
"""

from collections.abc import Mapping, Sequence

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.model import NotRead
from pveforensics.model.evidence import UNPLACED
from pveforensics.resources import read_table
from pveforensics.sources.identity import UNKNOWN, name_nodes, name_said
from pveforensics.sources.read import Sources
from pveforensics.sources.readings import Document, NodeNames, UndatedSnapshot

_KINDS = read_table(__file__, "unplaced_files.toml")
_OF_CLUSTER = frozenset(_KINDS["of_cluster"])
_USABLE = _OF_CLUSTER.union(_KINDS["about_data"])


def place_files(sources: Sources) -> tuple[Sources, NodeNames]:
    """Name the nodes, and return the sources with an entry in `not_read` for each file that lacks its node."""
    names = name_nodes(sources.logs, sources.documents)
    if len(set(names.nodes) - {UNKNOWN}) < 2:
        return sources, names
    homes = _homes_of_guests(sources.documents, names)
    unplaced = {log.path for log in sources.logs if names.node_of_path[log.path] == UNKNOWN}
    documents = []
    for document in sources.documents:
        placed, nameless_kinds = _place_document(document, names, homes)
        if nameless_kinds - _OF_CLUSTER:
            unplaced.add(document.path)
        if placed.snapshots or not document.snapshots:
            documents.append(placed)
    entries = (NotRead(path, UNPLACED, damage=False) for path in sorted(unplaced))
    return sources._replace(documents=tuple(documents), not_read=(*sources.not_read, *entries)), names


def _place_document(document: Document, names: NodeNames, homes: Mapping[str, str]) -> tuple[Document, set[str]]:
    """Return a document with only the dumps that can be used, and the kinds of those that lack a node."""
    node = names.node_of_path[document.path]
    is_in_directory_of_node = node != UNKNOWN and names.aliases.get(document.node_hint.lower()) == node
    if is_in_directory_of_node:
        return document, set()
    dumps = [_with_home(dump, homes) for dump in document.snapshots]
    usable = tuple(dump for dump in dumps if dump.kind in _USABLE or not _lacks_node(dump, node, names))
    return replace(document, snapshots=usable), {dump.kind for dump in dumps if _lacks_node(dump, node, names)}


def _lacks_node(dump: UndatedSnapshot, node_of_file: str, names: NodeNames) -> bool:
    """Return whether nothing shows the node that a dump is about. Every node has the `lrm_status` of all nodes."""
    return not name_said(dump.node, names.aliases) and (node_of_file == UNKNOWN or dump.kind == "lrm_status")


def _homes_of_guests(documents: Sequence[Document], names: NodeNames) -> dict[str, str]:
    """Return the node that has the configuration of each guest, by VMID. pmxcfs knows best, so its list comes last."""
    dumps = group_by_key((dump.kind, (document.path, dump)) for document in documents for dump in document.snapshots)
    homes: dict[str, str] = {}
    for _, dump in (*dumps["ha_status"], *dumps["manager_status"]):
        homes |= {row["name"].partition(":")[2]: row.get("node", "") for row in dump.rows if row["type"] == "service"}
    for path, dump in (*dumps["qm_list"], *dumps["pct_list"]):
        node = name_said(dump.node, names.aliases) or names.node_of_path[path]
        homes |= {row.get("vmid", ""): node for row in dump.rows if node != UNKNOWN}
    for _, dump in dumps["vmlist"]:
        homes |= {row["vmid"]: row.get("node", "") for row in dump.rows}
    return homes


def _with_home(dump: UndatedSnapshot, homes: Mapping[str, str]) -> UndatedSnapshot:
    """Return the configuration of a guest with the node that its lost path had named. Other dumps are unchanged."""
    if dump.kind != "guest_config" or dump.node:
        return dump
    home = homes.get(dump.fields["vmid"], "")
    return replace(dump, node=home, fields={**dump.fields, "node": home})
