"""The network from which the web interface of a node was last used."""

from typing import NamedTuple

from pveforensics.index.by_node import remembered
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Evidence
from pveforensics.setup.collected.interfaces import Subnet
from pveforensics.setup.dependencies.firewall import parse_network
from pveforensics.setup.dependencies.node_defects import epoch_time, is_recent_edit, newest_rows
from pveforensics.timebase import MINUTE, Instant

_APPLY_US = MINUTE
"""The requests that apply an edit still arrive the old way."""


class WebClients(NamedTuple):
    """A /24 or /64 network with logged-in users."""

    last_request: Instant
    network: Subnet
    evidence: tuple[Evidence, ...]

    @property
    def is_local(self) -> bool:
        """Whether the requests came from the node itself, as through a reverse proxy or an SSH tunnel."""
        first = self.network.network_address
        return first.is_loopback or first.is_unspecified


@remembered
def last_web_clients(view: TimelineIndex, node: str) -> WebClients | None:
    """Return the network that used the web interface last. Shutting out an earlier one may well be intended."""
    clients = []
    for row, lines in newest_rows(view, node, "web_clients"):
        last_request = epoch_time(row["last"])
        network = parse_network(row["network"])
        if last_request is not None and network is not None:
            clients.append(WebClients(last_request, network, lines))
    return max(clients, key=lambda client: client.last_request.us, default=None)


def is_unused_since_edit(view: TimelineIndex, node: str, edited: Instant | None) -> bool:
    """Return whether the web interface was used before a recent edit, and never after it."""
    clients = last_web_clients(view, node)
    if clients is None or edited is None:
        return False
    return clients.last_request.us <= edited.us + _APPLY_US and is_recent_edit(view, node, edited)
