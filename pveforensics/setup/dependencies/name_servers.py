"""Whether a node has a DNS server that can respond. No query is sent, so only the state of the node shows that."""

from collections.abc import Iterator

from msgspec.structs import replace

from pveforensics.index.evidence import distinct_lines
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model.dependencies import DefectKind, Requirement, RequirementPurpose, Resource, ResourceKind
from pveforensics.model.wording import guest_label
from pveforensics.setup.collected.build import configuration_of_view
from pveforensics.setup.collected.interfaces import network_of, parse_ip
from pveforensics.setup.dependencies.listings import listing_of
from pveforensics.setup.dependencies.network import UNANSWERED
from pveforensics.setup.dependencies.node_defects import (
    NodeDefect,
    NodeFunction,
    epoch_time,
    is_recent_edit,
    newest_rows,
)
from pveforensics.setup.dependencies.node_network import default_routes, is_isolated
from pveforensics.setup.references import parse_properties

_MOST_SERVERS = 3  # The resolver of glibc ignores any further ones.
_TAILSCALE_DNS = ("100.100.100.100", "fd7a:115c:a1e0::53")


def build(view: TimelineIndex) -> Iterator[Requirement]:
    """Yield an unmet requirement for each node of whose DNS servers none can respond."""
    for node in view.nodes:
        for row, lines in newest_rows(view, node, "name_servers"):
            is_edited = is_recent_edit(view, node, epoch_time(row["modified"]))
            addresses = row["addresses"].split()[:_MOST_SERVERS] or [""]
            defects = [_check_server(view, node, address, is_edited=is_edited) for address in addresses]
            if defects[0] is not None and all(defects):
                defect = replace(defects[0], evidence=(*lines, *defects[0].evidence))
                file = Resource(ResourceKind.FILE, row["path"], node)
                yield Requirement(NodeFunction.DNS.on(node), (file,), RequirementPurpose.REACH, defect=defect)


def _check_server(view: TimelineIndex, node: str, address: str, *, is_edited: bool) -> NodeDefect | None:
    """Return why a server cannot respond. The installer accepts 127.0.0.1 for a node that is to have no DNS."""
    network = network_of(view, node)
    ip = parse_ip(address)
    if ip is None or ip.is_loopback:
        is_unserved = listing_of(view, node, "listening_ports", "port").absence_of("53") is not None
        problem = "not_listening" if address else "none"
        is_missed = is_unserved and is_edited and bool(default_routes(view, node))
        return NodeDefect(DefectKind.MISSING, address, problem=problem) if is_missed else None
    if address in _TAILSCALE_DNS and network.listing and "tailscale0" not in network.live:
        return NodeDefect(DefectKind.MISSING, address, evidence=network.listing.evidence[:1], problem="tailscale")
    neighbor = listing_of(view, node, "ip_neighbors", "address").rows.get(address)
    if neighbor is None or neighbor["state"] not in UNANSWERED or (is_isolated(view, node) and not is_edited):
        return None
    facts = {"server": next(_guests_at(view, address), "")}
    return NodeDefect(DefectKind.DOWN, address, evidence=distinct_lines(neighbor.line), problem="silent", facts=facts)


def _guests_at(view: TimelineIndex, address: str) -> Iterator[str]:
    for guest in configuration_of_view(view).guests.values():
        nics = (parse_properties(value) for key, value in guest.options.items() if key.startswith(("net", "ipconfig")))
        if any(nic.get("ip", "").startswith(f"{address}/") for nic in nics):
            yield guest_label(guest.sid)
