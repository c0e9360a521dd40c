"""The cables work, but a node's own addresses, routes or bridge filters cut it or its guests off."""

from ipaddress import ip_network

from drill.episode import Episode
from drill.needs import BARE_PAIR, CONTAINER, GUEST, NO_HA, ONE_NETWORK, ONE_NODE, WITH_ADDRESS

from .interfaces import lan_bridge
from .registry import scenario
from .steps import listed, subjects_of_node

_PINGED_CONTAINER = CONTAINER.also(WITH_ADDRESS)
_FILTER_BRIDGES = "net.bridge.bridge-nf-call-iptables"
_OLD_MAC = "3c:ec:ef:9a:41:7e"


@scenario(ONE_NODE, account="https://github.com/tailscale/tailscale/issues/14147")
def vpn_route_covers_lan(episode: Episode) -> None:
    """A policy route sends the node's own LAN into a tunnel. In the account, a VPN client accepted that route."""
    node, tunnel = episode.pick_node(), "tun0"
    lan = ip_network(f"{episode.site.nodes[node]}/24", strict=False)
    episode.label(
        f"{node} was unreachable, and its NFS storages and the guests on them hung, because an admin routed its own "
        f"LAN {lan} into the VPN interface {tunnel} with a policy route. Its link and address were intact.",
        f"{node} was unreachable around TIME, but its containers still responded",
        [r"\brout(e|es|ed|ing)\b", rf"{tunnel}|\bVPN\b", r"ip rule"],
        [f"node:{node}"],
    )
    episode.begin_fault(node, "an admin sets up a VPN whose routes include the local network")
    episode.admin.run(node, f"ip tuntap add {tunnel} mode tun")
    episode.admin.run(node, f"ip link set {tunnel} up")
    episode.admin.run(node, f"ip route add {lan} dev {tunnel} table 52")
    # The reply to this command no longer reaches the admin.
    episode.admin.run(node, "ip rule add pref 5270 lookup 52")
    episode.endure(node, on_console=True, seconds=(30, 50))
    episode.begin_repair(
        lambda: episode.admin.restart(node, "pveproxy", on_console=True),
        lambda: episode.admin.run(node, "ifreload -a", on_console=True),
    )
    episode.admin.run(node, f"ip route del {lan} table 52", on_console=True)


@scenario(ONE_NODE, _PINGED_CONTAINER, account="https://github.com/Tribler/tribler/issues/5406")
def bridged_traffic_filtered(episode: Episode) -> None:
    """Bridged packets pass through iptables, whose FORWARD chain drops them. In the account, an update began that."""
    node = episode.pick_node()
    guests = GUEST.guests(episode.site)
    episode.label(
        f"{listed(guests)} kept running but were unreachable, because an admin set {_FILTER_BRIDGES} to 1 and the "
        f"policy of the iptables FORWARD chain to DROP. {node} itself stayed reachable.",
        f"all guests were unreachable from about TIME, but {node} showed them as running",
        [r"iptables|firewall|packet filter", r"FORWARD.*DROP", r"bridge-nf|br_netfilter"],
        [guest.subject for guest in _PINGED_CONTAINER.guests(episode.site)],
    )
    episode.begin_fault(node, "an admin applies the packet filter settings of a Docker host")
    episode.admin.run(node, f"sysctl -w {_FILTER_BRIDGES}=1")
    episode.admin.run(node, "iptables -P FORWARD DROP")
    dropped_at = episode.logbook.actions[-1].at
    unpinged = [guest for guest in guests if guest.address is None]
    endings = [
        episode.logbook.infer(guest.subject, "unreachable", dropped_at, until_boot_of=node) for guest in unpinged
    ]
    episode.endure()
    episode.begin_repair(
        lambda: episode.guests.command(episode.pick(_PINGED_CONTAINER), "reboot"),
        lambda: episode.admin.run(node, "ifreload -a"),
    )
    episode.admin.run(node, f"sysctl -w {_FILTER_BRIDGES}=0")
    for end in endings:
        end()


@scenario(ONE_NODE, GUEST, account="https://github.com/CumulusNetworks/ifupdown2/issues/177")
def networking_disabled(episode: Episode) -> None:
    """The next boot configures no interface. In the account, purging the old ifupdown disabled the service."""
    node = episode.pick_node()
    bridge = lan_bridge(episode, node)
    episode.label(
        f"{node} was unreachable after a reboot and its guests did not start, because an admin had disabled "
        f"networking.service, so {bridge} was not created.",
        f"{node} did not come back from a reboot around TIME",
        [r"networking(\.service)?\b.*(disabled|not (start|run|enabled))", r"disabl\w+ networking"],
        [f"node:{node}", *(guest.subject for guest in episode.site.guests)],
    )
    episode.begin_fault(node, "an admin disables what looks like a leftover of the old ifupdown")
    episode.admin.run(node, "systemctl disable networking")
    episode.continue_innocently()
    guests = {guest.subject for guest in episode.site.guests}
    with episode.logbook.planned(*set(subjects_of_node(episode, node)) - guests):
        episode.admin.shut_down(node, "reboot")
    episode.logbook.require(episode.wait_for(f"node:{node}", "unreachable", 180), f"{node} had a network")
    episode.endure(node, on_console=True, seconds=(10, 25))
    episode.begin_repair(lambda: episode.admin.restart(node, "pveproxy", on_console=True))
    episode.admin.run(node, "systemctl enable --now networking", on_console=True)
    for subject in (f"node:{node}", *(storage.subject_on(node) for storage in episode.site.shares)):
        episode.wait_for(subject, limit_s=40)
    episode.admin.manage(node, f"node:{node}", "pvenode startall", f"POST /nodes/{node}/startall")


@scenario(BARE_PAIR, NO_HA, ONE_NETWORK, account="https://it-world-invest.com/en/blog/quorum-loss-incident")
def stale_arp_entry(episode: Episode) -> None:
    """One node has a wrong MAC address for its peer. The entry is static here, so that it does not expire."""
    node = episode.pick_node()
    peer = episode.pick_node(node)
    entry = f"{episode.site.nodes[peer]} dev {lan_bridge(episode, node)}"
    episode.label(
        f"{node} and {peer} lost quorum, because the ARP entry for {peer} on {node} had a wrong MAC address and did "
        "not expire. Both stayed reachable from the rest of the network, and the cluster has no third vote.",
        "from about TIME, each node showed the other as offline, although both were reachable",
        [r"\bARP\b", r"neighbou?r (entry|table|cache)", r"ip neigh", r"MAC address"],
        episode.on_each_node("quorum:"),
    )
    episode.begin_fault(node, "an ARP entry is stuck on a wrong MAC address")
    episode.hardware.happen(
        node, f"the ARP entry for {peer} goes stale", f"ip neigh replace {entry} lladdr {_OLD_MAC} nud permanent"
    )
    episode.endure()
    episode.begin_repair(
        lambda: episode.admin.restart(peer, "corosync"), lambda: episode.admin.restart(node, "pve-cluster")
    )
    episode.admin.run(node, f"ip neigh del {entry}")


@scenario(ONE_NODE, GUEST)
def bridge_autostart_removed(episode: Episode) -> None:
    """An edit drops the line that brings the bridge up at boot."""
    node, config = episode.pick_node(), "/etc/network/interfaces"
    bridge = lan_bridge(episode, node)
    guests = [guest.subject for guest in episode.site.guests]
    episode.label(
        f"{node} was unreachable after a reboot and its guests did not start, because an edit of {config} had removed "
        f"the line auto {bridge}, so the bridge was not created.",
        f"{node} did not come back from a reboot around TIME",
        [rf"auto {bridge}|{bridge}.*\bauto(start)?\b|\bautostart\b.*{bridge}", config],
        [f"node:{node}", *guests],
    )
    episode.begin_fault(node, "an admin deletes one line too many while tidying the network configuration")
    episode.admin.run(node, f"sed -i '/^auto {bridge}$/d' {config}")
    episode.continue_innocently()
    with episode.logbook.planned(*set(subjects_of_node(episode, node)).difference(guests)):
        episode.admin.shut_down(node, "reboot")
    episode.logbook.require(episode.wait_for(f"node:{node}", "unreachable", 180), f"{node} had a network")
    episode.endure(node, on_console=True, seconds=(10, 25))
    episode.begin_repair(
        lambda: episode.admin.restart(node, "pveproxy", on_console=True),
        lambda: episode.admin.run(node, "ifreload -a", on_console=True),
    )
    episode.admin.run(node, f"sed -i '/^iface {bridge} inet /i auto {bridge}' {config}", on_console=True)
    episode.admin.run(node, "ifreload -a", on_console=True)
    for subject in (f"node:{node}", *(storage.subject_on(node) for storage in episode.site.shares)):
        episode.wait_for(subject, limit_s=40)
    episode.admin.manage(node, f"node:{node}", "pvenode startall", f"POST /nodes/{node}/startall")
