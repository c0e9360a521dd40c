"""Whether iptables or nftables drops a connection that the users of a node's web interface need."""

from ipaddress import ip_network

from pveforensics.index.evidence import distinct_lines
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model.dependencies import DefectKind
from pveforensics.setup.collected.interfaces import network_of
from pveforensics.setup.dependencies.firewall import parse_network
from pveforensics.setup.dependencies.node_defects import NodeDefect, epoch_time, is_recent_edit, newest_rows
from pveforensics.setup.dependencies.node_name import subnet_of_name
from pveforensics.setup.dependencies.packet_filter import FilterDrop, FirstPacket, find_drop, find_own_traffic_drop
from pveforensics.setup.dependencies.web_clients import WebClients, last_web_clients
from pveforensics.setup.service_table import SERVICES, SSH_PORT, WEB_PORT

_FILTER_FILES = ("/etc/nftables.conf", "/etc/iptables/", "/etc/ufw/")
_STILL_SERVED_S = 15
"""The web interface polls more often, and nobody notices a lockout and collects a bundle this fast."""
_LOCALHOST = ip_network("127.0.0.1/32")


def find_filter_block(view: TimelineIndex, node: str, port: int) -> NodeDefect | None:
    """Return what drops the requests of the last clients to a port, the replies, or the local requests to pvedaemon."""
    known = last_web_clients(view, node)
    is_served = known is not None and is_being_served(view, node, known)
    clients = None if is_served else known or _presumed_clients(view, node)
    if clients is not None and (defect := _find_client_block(view, node, clients, port)):
        return defect
    drop = _find_loopback_drop(view, node, "input") or _find_loopback_drop(view, node, "output")
    if drop is None:
        return None
    lines = distinct_lines(drop.rule.line)
    facts = {**drop.facts, "loopback": "yes"}
    return NodeDefect(DefectKind.RESTRICTED, "", drop.rule["target"], evidence=lines, problem="loopback", facts=facts)


def is_being_served(view: TimelineIndex, node: str, clients: WebClients) -> bool:
    """Return whether requests still arrived when the rules were listed, which outranks what the rules suggest."""
    listed = next((dump.at for dump in view.snapshots_of(node, "packet_filter")[-1:]), None)
    if listed is None or listed.seconds_since(clients.last_request) > _STILL_SERVED_S:
        return False
    files = (row for row, _ in newest_rows(view, node, "file_times") if row["path"].startswith(_FILTER_FILES))
    edits = filter(None, (epoch_time(row["modified"]) for row in files))
    return all(clients.last_request.seconds_since(edited) > _STILL_SERVED_S for edited in edits)


def find_ssh_drop(view: TimelineIndex, node: str, clients: WebClients) -> FilterDrop | None:
    """Return what keeps these clients from the SSH port, unless sshd is shown to use another one."""
    request = request_of(view, node, clients)
    ports = {row["port"] for row, _ in newest_rows(view, node, "listening_ports")}
    if request is None or (ports and str(SSH_PORT) not in ports):
        return None
    return find_drop(view, node, request._replace(port=SSH_PORT))


def describe_ports(port: int, *, has_ssh: bool) -> dict[str, str]:
    """Return the facts about the ports that a repair opens. SSH is among them only if the same rule blocks it."""
    if not has_ssh:
        return {"ports": str(port), "port_set": str(port)}
    return {"ports": f"{SSH_PORT},{port}", "port_set": f"{{{SSH_PORT},{port}}}", "also": "SSH"}


def _presumed_clients(view: TimelineIndex, node: str) -> WebClients | None:
    """Return the node's own subnet after a recent edit of a packet filter. The access logs cover only two days."""
    # A filter that admits some other network or interface shows where the users are.
    if find_drop(view, node, FirstPacket("input", protocol="tcp", port=WEB_PORT)) is None:
        return None
    subnet = subnet_of_name(view, node)
    for row, lines in newest_rows(view, node, "file_times"):
        edited = epoch_time(row["modified"])
        if subnet and edited and row["path"].startswith(_FILTER_FILES) and is_recent_edit(view, node, edited):
            return WebClients(edited, subnet, lines)
    return None


def request_of(view: TimelineIndex, node: str, clients: WebClients) -> FirstPacket | None:
    """Return the first packet of these clients, if it arrives from the network and the collected rules apply to it."""
    if clients.is_local or clients.network.version != 4:
        return None
    packet = FirstPacket("input", clients.network, protocol="tcp", port=WEB_PORT, is_of_web_client=True)
    near = network_of(view, node).stanza_near(clients.network.network_address)
    if near is None:
        return packet  # Clients in another subnet may arrive through a VPN, so their interface is unknown.
    stanza, _ = near
    # With several addresses, any of them may be the one for management.
    address = stanza.addresses[0].partition("/")[0] if len(stanza.addresses) == 1 else ""
    return packet._replace(inbound=stanza.name, destination=parse_network(address))


def _find_client_block(view: TimelineIndex, node: str, clients: WebClients, port: int) -> NodeDefect | None:
    request = request_of(view, node, clients)
    if request is None:
        return None
    reply = FirstPacket(
        "output", request.destination, clients.network, "tcp", outbound=request.inbound, state="established"
    )
    if find_drop(view, node, request) and (drop := find_drop(view, node, request._replace(port=port))):
        hook = request.hook
        problem = "banned" if drop.owner == "fail2ban" and drop.rule["client"] else "filter"
        has_ssh = find_ssh_drop(view, node, clients) == drop
    elif drop := find_drop(view, node, reply):
        hook = reply.hook
        problem = "replies"
        has_ssh = True
    else:
        return None
    facts = {
        **drop.facts,
        **describe_ports(port, has_ssh=has_ssh),
        "loopback": "yes" if _find_loopback_drop(view, node, hook) == drop else "",
        "stateless": "yes" if hook == reply.hook or find_own_traffic_drop(view, node) == drop else "",
    }
    return NodeDefect(
        DefectKind.RESTRICTED,
        expected=drop.rule["client"] or str(clients.network),
        actual=drop.rule["target"],
        evidence=distinct_lines(drop.rule.line, *clients.evidence),
        problem=problem,
        facts=facts,
    )


def _find_loopback_drop(view: TimelineIndex, node: str, hook: str) -> FilterDrop | None:
    """Return what drops the connection with which pveproxy passes each login to pvedaemon."""
    packet = FirstPacket(hook, _LOCALHOST, _LOCALHOST, "tcp", SERVICES["pvedaemon"].port, "lo", "lo")
    return find_drop(view, node, packet)
