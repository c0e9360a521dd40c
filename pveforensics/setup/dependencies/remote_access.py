"""Whether the firewalls, the settings of pveproxy and the address of a node suit the people who use its web interface."""

from collections.abc import Iterator
from ipaddress import ip_network

from msgspec.structs import replace

from pveforensics.index.by_node import remembered
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Evidence, join_names
from pveforensics.model.dependencies import DefectKind, Requirement, Resource, ResourceKind
from pveforensics.setup.collected.interfaces import Subnet, network_of, parse_ip, parse_network
from pveforensics.setup.dependencies.firewall import FirewallLine, HostFirewall, covers, firewall_of
from pveforensics.setup.dependencies.listings import last_change_of
from pveforensics.setup.dependencies.logins import web_logins
from pveforensics.setup.dependencies.network import INTERFACES_FILE
from pveforensics.setup.dependencies.node_defects import (
    NodeDefect,
    NodeFunction,
    WebClients,
    epoch_time,
    is_recent_edit,
    is_unused_since_edit,
    last_web_clients,
    locate_option,
    newest_rows,
)
from pveforensics.setup.dependencies.node_name import (
    check_hosts_entry,
    hosts_entries,
    management_address,
    subnet_of_name,
)
from pveforensics.setup.dependencies.node_network import uplink_of
from pveforensics.setup.dependencies.packet_filter import (
    FilterDrop,
    FirstPacket,
    find_drop,
    find_own_traffic_drop,
    find_unevaluated_rule,
)
from pveforensics.setup.dependencies.units import listed_service
from pveforensics.setup.service_table import PROXY, PROXY_DEFAULTS, SERVICES, SSH_PORT, WEB_PORT
from pveforensics.timebase import DAY, MINUTE, Instant

_REVERSE_PROXIES = ("nginx", "caddy", "haproxy", "traefik", "apache2", "cloudflared")
_HTTPS_PORT = 443
_EVERYBODY = ip_network("0.0.0.0/0")
_TAILSCALE = ip_network("100.64.0.0/10")  # It puts its own rules before those of Proxmox VE.

_OPEN_CONNECTION_US = 10 * MINUTE
"""A browser can use its open connections for this long after a change. A later request shows that it is admitted."""
_RECENT_US = 7 * DAY

_FILTER_FILES = ("/etc/nftables.conf", "/etc/iptables/", "/etc/ufw/")
_STILL_SERVED_S = 15
"""The web interface polls more often, and nobody notices a lockout and collects a bundle this fast."""
_LOCALHOST = ip_network("127.0.0.1/32")


def build(view: TimelineIndex) -> Iterator[Requirement]:
    """Yield an unmet requirement for each setting that shuts out the last users of a node's web interface."""
    for node in view.nodes:
        for defect in filter(None, _find_obstacles(view, node)):
            if "file" in defect.facts:
                part = Resource(ResourceKind.FILE, defect.facts["file"], node)
            elif defect.problem == "front":
                part = Resource(ResourceKind.UNIT, f"{defect.actual}.service", node)
            else:
                part = Resource(ResourceKind.FIREWALL, defect.facts["owner"], node)
            yield NodeFunction.REMOTE_ACCESS.requires(part, defect)


def _find_obstacles(view: TimelineIndex, node: str) -> Iterator[NodeDefect | None]:
    clients = last_web_clients(view, node)
    # Behind a reverse proxy, the port of pveproxy is closed on purpose.
    has_reverse_proxy = any(row["port"] == str(_HTTPS_PORT) for row, _ in newest_rows(view, node, "listening_ports"))
    port = _HTTPS_PORT if has_reverse_proxy else WEB_PORT
    yield _find_firewall_block(view, node, clients, port)
    yield _find_filter_block(view, node, port)
    if clients is None:
        return
    if not has_reverse_proxy and (failed_proxy := _find_failed_reverse_proxy(view, node, clients)):
        yield failed_proxy
        return
    if clients.is_local or not has_reverse_proxy:
        yield _find_denial(view, node, clients) or _find_loopback_listener(view, node, clients)
    if not clients.is_local:
        yield _find_new_address(view, node, clients) or _find_new_lease(view, node, clients)
        yield _find_narrow_subnet(view, node, clients)


@remembered
def host_firewall(view: TimelineIndex, node: str) -> HostFirewall | None:
    """Return the firewall of a node if it is enabled."""
    return firewall_of(view, node, subnet_of_name(view, node))


def _find_firewall_block(view: TimelineIndex, node: str, clients: WebClients | None, port: int) -> NodeDefect | None:
    """Return the line of a recently changed firewall that drops the last clients, or everybody if they are unknown."""
    firewall = host_firewall(view, node)
    if firewall is None:
        return None
    changed = max(filter(None, (last_change_of(view, node, path[1:]) for path in firewall.files)), default=None)
    end = view.last_sign(node)
    if changed is None or end is None or end.us - changed.us > _RECENT_US:
        return None
    if _bypasses_firewall(view, node, clients, changed):
        return None
    sources = clients.network if clients else _EVERYBODY
    block = firewall.find_block(sources, WEB_PORT)
    if block is None or firewall.find_block(sources, port) is None:
        return None
    ports = _describe_ports(port, has_ssh=firewall.find_block(sources, SSH_PORT) is block)
    return NodeDefect(
        DefectKind.RESTRICTED,
        expected=str(clients.network) if clients else "",
        actual=join_names(firewall.management_names) if block is firewall.switch else block.row["action"],
        evidence=block.evidence + (clients.evidence if clients else ()),
        problem=_kind_of_block(firewall, block),
        facts={"file": block.file, "number": block.row["line"], **ports},
        since=changed,
    )


def _kind_of_block(firewall: HostFirewall, block: FirewallLine) -> str:
    if block is firewall.switch:
        return "policy"
    return "blacklist" if block.is_in_blacklist else "rule"


def find_unevaluated_access(view: TimelineIndex, node: str) -> tuple[Evidence, ...]:
    """Return the line of a rule that may shut out the last users of a node, but cannot be evaluated."""
    clients = last_web_clients(view, node)
    if clients is None or clients.is_local or _is_being_served(view, node, clients):
        return ()
    firewall = host_firewall(view, node)
    if firewall is not None and (rule := firewall.find_unevaluated(clients.network, WEB_PORT)):
        return rule.evidence
    request = _request_of(view, node, clients)
    return find_unevaluated_rule(view, node, request) if request else ()


def _bypasses_firewall(view: TimelineIndex, node: str, clients: WebClients | None, changed: Instant) -> bool:
    if clients is None:
        # Without the access log, only a login shows that the users get in another way, such as through a tunnel.
        return any(at.us > changed.us + _OPEN_CONNECTION_US for at, _, _ in web_logins(view, node))
    is_exempt = clients.is_local or covers([_TAILSCALE], clients.network)
    return is_exempt or clients.last_request.us > changed.us + _OPEN_CONNECTION_US


def _find_denial(view: TimelineIndex, node: str, clients: WebClients) -> NodeDefect | None:
    """Return the access list that denies the last clients (pve-http-server, `check_host_access`)."""
    dumps = view.snapshots_of(node, "pveproxy_defaults")
    if not dumps:
        return None
    settings = dumps[-1].fields
    is_allowed = _is_listed(settings.get("ALLOW_FROM", ""), clients.network)
    is_denied = _is_listed(settings.get("DENY_FROM", ""), clients.network)
    is_refused = settings.get("POLICY") == "deny" if is_allowed == is_denied else is_denied
    if is_allowed is None or is_denied is None or not is_refused:
        return None
    return _refusal_by_proxy("access_list", clients, settings.get("ALLOW_FROM", ""), dumps[-1].evidence[:1])


def _refusal_by_proxy(problem: str, clients: WebClients, setting: str, lines: tuple[Evidence, ...]) -> NodeDefect:
    cited = (*lines, *clients.evidence)
    facts = {"file": PROXY_DEFAULTS}
    return NodeDefect(
        DefectKind.RESTRICTED, str(clients.network), setting, evidence=cited, problem=problem, facts=facts
    )


def _is_listed(entries: str, clients: Subnet) -> bool | None:
    networks = [clients if entry == "all" else parse_network(entry) for entry in entries.split(",") if entry]
    return covers(networks, clients)


def _find_failed_reverse_proxy(view: TimelineIndex, node: str, clients: WebClients) -> NodeDefect | None:
    """Return a reverse proxy that has failed since the last request, which came from the node itself."""
    for name in _REVERSE_PROXIES if clients.is_local else ():
        unit = listed_service(view, node, name)
        failures = view.events_with(node, "unit", f"{name}.service", "service.failed")
        since = next((at for at, _ in failures if at.us >= clients.last_request.us), None)
        if unit.active == "failed" and since is not None:
            lines = (*unit.evidence, *clients.evidence)
            return NodeDefect(DefectKind.FAILED, actual=name, evidence=lines, problem="front", since=since)
    return None


def _find_loopback_listener(view: TimelineIndex, node: str, clients: WebClients) -> NodeDefect | None:
    """Return a pveproxy that accepts only local connections, although its users connect directly."""
    listeners = [pair for pair in newest_rows(view, node, "listening_ports") if pair[0]["port"] == str(WEB_PORT)]
    if len(listeners) != 1 or clients.is_local:
        return None
    # With PROXY_REAL_IP_HEADER, the requests through a tunnel are logged with the addresses of their clients.
    started = listed_service(view, node, PROXY).since
    edited = last_change_of(view, node, PROXY_DEFAULTS[1:])
    if started and edited and edited.us <= started.us < clients.last_request.us:
        return None
    row, lines = listeners[0]
    address = parse_ip(row["address"])
    if address is None or not address.is_loopback or not row["process"].startswith("pveproxy"):
        return None
    return _refusal_by_proxy("listen", clients, str(address), lines)


def _find_new_address(view: TimelineIndex, node: str, clients: WebClients) -> NodeDefect | None:
    """Return an edit that took away the address in /etc/hosts, if nobody has used the web interface since."""
    entry = check_hosts_entry(view, node)
    edited = last_change_of(view, node, INTERFACES_FILE)
    named = last_change_of(view, node, "etc/hosts")
    if entry is None or entry.problem != "outdated" or edited is None or named is None:
        return None
    if named.us > edited.us or not is_unused_since_edit(view, node, edited):
        return None
    if any(entry.expected in member.addresses for member in view.cluster.members):
        return None  # The cluster was renumbered, so only /etc/hosts is outdated.
    interface, _ = management_address(view, node)
    stanza = network_of(view, node).stanzas[interface]
    former = parse_ip(entry.actual)
    is_near = former is not None and any(former in subnet for subnet in stanza.subnets)
    return NodeDefect(
        DefectKind.MISMATCH,
        actual=entry.expected,
        evidence=distinct_lines(stanza.line_of("address"), *entry.evidence, *clients.evidence),
        problem="new_address",
        facts={**locate_option(stanza, "address"), "former": entry.actual, "subnet": "same" if is_near else "new"},
    )


def _find_new_lease(view: TimelineIndex, node: str, clients: WebClients) -> NodeDefect | None:
    """Return a lease that replaced the address in /etc/hosts, if nobody has used the web interface since."""
    network = network_of(view, node)
    uplink = uplink_of(network)
    entry = next(iter(hosts_entries(view, node, node)), None)
    if uplink is None or entry is None or parse_ip(entry["address"]) in network.live_ips:
        return None
    leases = list(view.dated_events(node, "net.dhcp_lease"))
    was_leased = any(lease.fields["address"] == entry["address"] for _, lease in leases)
    if not was_leased and not is_recent_edit(view, node, last_change_of(view, node, INTERFACES_FILE)):
        return None
    for at, lease in leases:
        ip = parse_ip(lease.fields["address"])
        if ip is None or network.live_ips.get(ip) != uplink.name:
            continue
        if at.us < clients.last_request.us:
            return None
        lines = distinct_lines(*lease.evidence[:1], entry.line, *clients.evidence)
        facts = {**locate_option(uplink, ""), "former": entry["address"]}
        return NodeDefect(
            DefectKind.MISMATCH, actual=str(ip), evidence=lines, problem="new_lease", facts=facts, since=at
        )
    return None


def _find_narrow_subnet(view: TimelineIndex, node: str, clients: WebClients) -> NodeDefect | None:
    """Return a new prefix length that leaves out the gateway and the users on the same switch.

    The replies then go through the router, which may or may not pass them on.
    """
    network = network_of(view, node)
    uplink = uplink_of(network)
    gateway = parse_ip(uplink.gateway) if uplink else None
    subnet = subnet_of_name(view, node)
    if uplink is None or gateway is None or subnet is None or gateway in subnet or "pointopoint" in uplink.options:
        return None
    is_one_network = gateway in clients.network and covers([clients.network], subnet)
    if not is_one_network or not is_unused_since_edit(view, node, last_change_of(view, node, INTERFACES_FILE)):
        return None
    lines = distinct_lines(uplink.line_of("address"), *clients.evidence)
    facts = locate_option(uplink, "address")
    prefix = f"/{subnet.prefixlen}"
    return NodeDefect(DefectKind.MISMATCH, str(clients.network), prefix, evidence=lines, problem="prefix", facts=facts)


def _find_filter_block(view: TimelineIndex, node: str, port: int) -> NodeDefect | None:
    """Return what drops the requests of the last clients to a port, the replies, or the local requests to pvedaemon."""
    known = last_web_clients(view, node)
    is_served = known is not None and _is_being_served(view, node, known)
    clients = None if is_served else known or _presumed_clients(view, node)
    if clients is not None and (defect := _find_client_block(view, node, clients, port)):
        return defect
    drop = _find_loopback_drop(view, node, "input") or _find_loopback_drop(view, node, "output")
    return drop.as_defect("loopback", {"loopback": "yes"}) if drop else None


def _is_being_served(view: TimelineIndex, node: str, clients: WebClients) -> bool:
    """Return whether requests still arrived when the rules were listed, which outranks what the rules suggest."""
    listed = next((dump.at for dump in view.snapshots_of(node, "packet_filter")[-1:]), None)
    if listed is None or listed.seconds_since(clients.last_request) > _STILL_SERVED_S:
        return False
    files = (row for row, _ in newest_rows(view, node, "file_times") if row["path"].startswith(_FILTER_FILES))
    edits = filter(None, (epoch_time(row["modified"]) for row in files))
    return all(clients.last_request.seconds_since(edited) > _STILL_SERVED_S for edited in edits)


def find_ssh_drop(view: TimelineIndex, node: str, clients: WebClients) -> FilterDrop | None:
    """Return what keeps these clients from the SSH port, unless sshd is shown to use another one."""
    request = _request_of(view, node, clients)
    ports = {row["port"] for row, _ in newest_rows(view, node, "listening_ports")}
    if request is None or (ports and str(SSH_PORT) not in ports):
        return None
    return find_drop(view, node, request._replace(port=SSH_PORT))


def _describe_ports(port: int, *, has_ssh: bool) -> dict[str, str]:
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


def _request_of(view: TimelineIndex, node: str, clients: WebClients) -> FirstPacket | None:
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
    request = _request_of(view, node, clients)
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
        **_describe_ports(port, has_ssh=has_ssh),
        "loopback": "yes" if _find_loopback_drop(view, node, hook) == drop else "",
        "stateless": "yes" if hook == reply.hook or find_own_traffic_drop(view, node) == drop else "",
    }
    defect = drop.as_defect(problem, facts, *clients.evidence)
    return replace(defect, expected=drop.rule["client"] or str(clients.network))


def _find_loopback_drop(view: TimelineIndex, node: str, hook: str) -> FilterDrop | None:
    """Return what drops the connection with which pveproxy passes each login to pvedaemon."""
    packet = FirstPacket(hook, _LOCALHOST, _LOCALHOST, "tcp", SERVICES["pvedaemon"].port, "lo", "lo")
    return find_drop(view, node, packet)
