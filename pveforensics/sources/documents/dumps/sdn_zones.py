"""Reads the status of SDN zones from `pvesh get /nodes/NODE/sdn/zones` and `/cluster/resources`."""

from collections.abc import Iterable, Mapping
from typing import Any

from pveforensics.common.grouping import group_by_key
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.model import join_names
from pveforensics.sources.documents.dumps.command_output import CommandOutput, node_of_prompts
from pveforensics.sources.documents.page import DocumentPage
from pveforensics.sources.readings import DocumentReading

_ASKED_NODE = LazyPattern(r"\bnodes/(?!localhost/)(?P<node>[\w.-]+)/sdn/zones")


def zone_of(entry: Mapping[str, Any]) -> str:
    """Return the zone whose status an entry of an API list has, or an empty string for any other entry."""
    if entry.get("status") not in ("ok", "available", "pending", "error"):
        return ""
    if entry.get("type") == "sdn":
        return str(entry.get("sdn") or entry.get("id", "")).rpartition("/")[2]
    if entry.get("network-type") == "zone":
        return str(entry.get("network", ""))
    return str(entry["zone"]) if entry.keys() == {"zone", "status"} else ""


def read_zones(entries: Iterable[Mapping[str, Any]], page: DocumentPage) -> DocumentReading:
    """Return a snapshot for each node, with its zones as rows. Its fields name and count those that have `failed`."""
    asked = _ASKED_NODE.search(page.lines[0])
    default_node = asked["node"] if asked else node_of_prompts(page.data)
    output = CommandOutput(page)
    by_node = group_by_key((str(entry.get("node") or default_node), entry) for entry in filter(zone_of, entries))
    for node, zones in by_node.items():
        failed = sorted(zone_of(entry) for entry in zones if entry["status"] == "error")
        output.node, output.text = node, ""
        output.begin(failed=join_names(failed, most=None), count=str(len(failed)), first=min(failed, default=""))
        for entry in zones:
            zone, status = zone_of(entry), entry["status"]
            output.find(str(entry.get("id", zone)), f"zone: {zone}, status: {status}")
            output.add({"zone": zone, "status": status})
    return output.reading("sdn_zone")
