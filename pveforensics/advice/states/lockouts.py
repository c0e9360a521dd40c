"""Finds the line that would lock people or nodes out again if a firewall that is off were turned on."""

from collections.abc import Iterable, Iterator
from ipaddress import ip_network

from pveforensics.advice.placeholders import Fact
from pveforensics.history.actions.logins import find_logins
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.setup.collected.interfaces import parse_network
from pveforensics.setup.dependencies.firewall import FirewallLine, HostFirewall, configured_firewall
from pveforensics.setup.dependencies.node_defects import last_web_clients
from pveforensics.setup.dependencies.node_name import subnet_of_name
from pveforensics.setup.service_table import SSH_PORT, WEB_PORT

FIREWALL_UNITS = ("pve-firewall", "proxmox-firewall")
_COROSYNC_PORT = 5405
_EVERYBODY = ip_network("0.0.0.0/0")


def lockout_facts(view: TimelineIndex, nodes: Iterable[str]) -> dict[str, Fact]:
    """Return the file, the number and the kind of the first such line on these nodes, or no facts."""
    copy_on = next((dump.node for dump in view.dumps("firewall_config")), "")
    for node in nodes:
        has_own_copy = bool(view.snapshots_of(node, "firewall_config"))
        firewall = configured_firewall(view, node, subnet_of_name(view, node), "" if has_own_copy else copy_on)
        if firewall and (block := next(filter(None, _find_blocks(view, node, firewall)), None)):
            kind = "policy" if block is firewall.switch else "rule"
            return {"lockout": kind, "lockout_file": block.file, "lockout_line": block.row["line"]}
    return {}


def _find_blocks(view: TimelineIndex, node: str, firewall: HostFirewall) -> Iterator[FirewallLine | None]:
    """Yield what drops the last users of the web interface and of SSH, and the corosync traffic of each peer."""
    clients = last_web_clients(view, node)
    logins = (login for login in reversed(find_logins(view)) if login.node == node)
    admin = next((network for login in logins if (network := parse_network(login.address))), None)
    usual = admin or subnet_of_name(view, node) or _EVERYBODY
    yield firewall.find_block(clients.network if clients and not clients.is_local else usual, WEB_PORT)
    yield firewall.find_block(usual, SSH_PORT)
    yield from _find_corosync_drops(view, node, firewall)


def _find_corosync_drops(view: TimelineIndex, node: str, firewall: HostFirewall) -> Iterator[FirewallLine]:
    addresses = (address for member in view.members if member.name != node for address in member.addresses)
    for peer in (network for address in addresses if (network := parse_network(address))):
        rules = (firewall.find_rule(peer, _COROSYNC_PORT, "udp", direction=direction) for direction in ("IN", "OUT"))
        yield from (rule for rule in rules if rule and rule.row["action"] != "ACCEPT")
