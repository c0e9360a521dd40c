"""Whether the firewall and the access list of pveproxy admit the people who use the web interface."""

from collections.abc import Iterator
from ipaddress import ip_network
from typing import NamedTuple

from pveforensics.history.by_node import remembered
from pveforensics.history.cluster_config.interfaces import Subnet
from pveforensics.history.dependencies.firewall import HostFirewall, covers, firewall_of, parse_network
from pveforensics.history.dependencies.listings import last_change_of
from pveforensics.history.dependencies.node_defects import NodeDefect, NodeFunction, epoch_time, newest_rows
from pveforensics.history.dependencies.node_name import subnet_of_name
from pveforensics.history.dependencies.service_table import WEB_PORT
from pveforensics.history.timeline_index import TimelineIndex
from pveforensics.model import Evidence, join_names
from pveforensics.model.dependencies import DefectKind, Requirement, RequirementPurpose, Resource, ResourceKind
from pveforensics.timebase import DAY, MINUTE, Instant

_PROXY_DEFAULTS = "/etc/default/pveproxy"
_EVERYBODY = ip_network("0.0.0.0/0")
_TAILSCALE = ip_network("100.64.0.0/10")  # It puts its own rules before those of Proxmox VE.

_OPEN_CONNECTION_US = 10 * MINUTE
"""A browser can use its open connections for this long after a change. A later request shows that it is admitted."""
_RECENT_US = 7 * DAY


class _WebClients(NamedTuple):
    last_request: Instant
    network: Subnet
    evidence: tuple[Evidence, ...]


def build(view: TimelineIndex) -> Iterator[Requirement]:
    """Yield an unmet requirement for each file that shuts out the last users of a node's web interface."""
    for node in view.nodes:
        clients = _last_clients(view, node)
        for defect in filter(None, (_find_firewall_block(view, node, clients), _find_denial(view, node, clients))):
            file = Resource(ResourceKind.FILE, defect.facts["file"], node)
            yield Requirement(NodeFunction.REMOTE_ACCESS.on(node), (file,), RequirementPurpose.REACH, defect=defect)


@remembered
def host_firewall(view: TimelineIndex, node: str) -> HostFirewall | None:
    """Return the firewall of a node if it is enabled."""
    return firewall_of(view, node, subnet_of_name(view, node))


def _last_clients(view: TimelineIndex, node: str) -> _WebClients | None:
    """Return the network that used the web interface last. Shutting out an earlier one may well be intended."""
    clients = []
    for row, lines in newest_rows(view, node, "web_clients"):
        last_request = epoch_time(row["last"])
        network = parse_network(row["network"])
        if last_request is not None and network is not None:
            clients.append(_WebClients(last_request, network, lines))
    return max(clients, key=lambda client: client.last_request.us, default=None)


def _find_firewall_block(view: TimelineIndex, node: str, clients: _WebClients | None) -> NodeDefect | None:
    """Return the line of a recently changed firewall that drops the last clients, or everybody if they are unknown."""
    firewall = host_firewall(view, node)
    if firewall is None:
        return None
    changed = max(filter(None, (last_change_of(view, node, path[1:]) for path in firewall.files)), default=None)
    end = view.last_sign(node)
    if changed is None or end is None or end.us - changed.us > _RECENT_US or _bypasses_firewall(clients, changed):
        return None
    block = firewall.find_block(clients.network if clients else _EVERYBODY, WEB_PORT)
    if block is None:
        return None
    return NodeDefect(
        DefectKind.RESTRICTED,
        expected=str(clients.network) if clients else "",
        actual=join_names(firewall.management_names) if block is firewall.switch else block.row["action"],
        evidence=block.evidence + (clients.evidence if clients else ()),
        problem="policy" if block is firewall.switch else "rule",
        facts={"file": block.file, "number": block.row["line"]},
        since=changed,
    )


def _bypasses_firewall(clients: _WebClients | None, changed: Instant) -> bool:
    if clients is None:
        return False
    is_exempt = clients.network.network_address.is_loopback or covers([_TAILSCALE], clients.network)
    return is_exempt or clients.last_request.us > changed.us + _OPEN_CONNECTION_US


def _find_denial(view: TimelineIndex, node: str, clients: _WebClients | None) -> NodeDefect | None:
    """Return the access list that denies the last clients (pve-http-server, `check_host_access`)."""
    dumps = view.snapshots_of(node, "pveproxy_defaults")
    if clients is None or not dumps:
        return None
    settings = dumps[-1].fields
    is_allowed = _is_listed(settings.get("ALLOW_FROM", ""), clients.network)
    is_denied = _is_listed(settings.get("DENY_FROM", ""), clients.network)
    is_refused = settings.get("POLICY") == "deny" if is_allowed == is_denied else is_denied
    if is_allowed is None or is_denied is None or not is_refused:
        return None
    return NodeDefect(
        DefectKind.RESTRICTED,
        expected=str(clients.network),
        actual=settings.get("ALLOW_FROM", ""),
        evidence=(*dumps[-1].evidence[:1], *clients.evidence),
        problem="access_list",
        facts={"file": _PROXY_DEFAULTS},
    )


def _is_listed(entries: str, clients: Subnet) -> bool | None:
    return covers(
        [clients if entry == "all" else parse_network(entry) for entry in entries.split(",") if entry], clients
    )
