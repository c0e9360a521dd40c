"""The network loses, limits or filters packets. No node has HA, so none is fenced."""

from drill.episode import Episode
from drill.needs import (
    BARE_PAIR,
    CLUSTER,
    NAS_VM,
    NO_HA,
    ONE_LINK,
    ONE_NETWORK,
    ONE_NODE,
    PLAIN_CONTAINER,
    WITH_ADDRESS,
)

from .interfaces import corosync_port, lan_bridge, lan_port
from .registry import scenario
from .steps import cut_off_guests_with, option_of, subjects_of_node

_INTERFACES = "/etc/network/interfaces"
_LOSS_PERCENT = 45
_ADDRESSED_CONTAINER = PLAIN_CONTAINER.also(WITH_ADDRESS)


def _try_on_console(episode: Episode, node: str) -> None:
    episode.begin_repair(
        lambda: episode.admin.restart(node, "pvestatd", on_console=True),
        lambda: episode.admin.restart(node, "pvedaemon", on_console=True),
    )


def _edit_bridge_port(episode: Episode, node: str, bridge: str, port: str, *, on_console: bool) -> None:
    edit = f"sed -i '/^iface {bridge} /,/bridge-ports/s/bridge-ports .*/bridge-ports {port}/' {_INTERFACES}"
    episode.admin.run(node, edit, on_console=on_console)


def _expect_isolation(episode: Episode, node: str) -> list[str]:
    """Return what fails when a node loses the network of corosync. On the LAN, its guests are cut off too."""
    if episode.site.cluster_net != "lan":
        return [f"quorum:{node}"]
    cut_off_guests_with(episode, node)
    return [f"node:{node}", f"quorum:{node}"]


@scenario(CLUSTER, NO_HA, ONE_LINK)
def cable_pulled(episode: Episode) -> None:
    """The cable that carries corosync is pulled from one node."""
    node = episode.pick_node()
    port = corosync_port(episode, node)
    episode.label(
        f"{node} lost its quorum, because the cable of {port} was pulled.",
        f"{node} showed as offline around TIME although it was running",
        [r"carrier|cable", rf"{port}.*(lost its link|no link|link (was|went) down)"],
        _expect_isolation(episode, node),
    )
    episode.begin_fault(node, "somebody pulls the wrong cable")
    episode.hardware.set_port(node, episode.site.cluster_net, "down")
    episode.endure(episode.pick_node(node), seconds=(40, 60))
    _try_on_console(episode, node)
    episode.hardware.set_port(node, episode.site.cluster_net, "up")


@scenario(CLUSTER, NO_HA, ONE_LINK)
def interface_taken_down(episode: Episode) -> None:
    """An administrator at the console runs ifdown on the interface that carries corosync."""
    node = episode.pick_node()
    port = corosync_port(episode, node)
    episode.label(
        f"{node} lost its quorum, because an admin took {port} down with ifdown.",
        f"{node} showed as offline around TIME although it was running",
        [r"ifdown", rf"{port}.*(set|taken|switched) down", rf"(set|took) {port} down", r"administratively"],
        _expect_isolation(episode, node),
    )
    episode.begin_fault(node, "an admin takes the wrong interface down")
    episode.admin.run(node, f"ifdown {port}", on_console=True)
    episode.endure(episode.pick_node(node), seconds=(40, 60))
    _try_on_console(episode, node)
    episode.admin.run(node, f"ifup {port} && ifreload -a", on_console=True)


@scenario(CLUSTER, NO_HA, ONE_NETWORK)
def packet_loss(episode: Episode) -> None:
    """The switch port of one node loses many packets, but keeps its link."""
    node = episode.pick_node()
    episode.label(
        f"The switch port of {node} lost {_LOSS_PERCENT} % of its packets in each direction, but kept its link.",
        f"{node} and its guests came and went from about TIME",
        [r"packet loss", r"(lost|losing|loses|dropped).*packets", r"packets.*(lost|dropped)"],
        [f"link:{node}"],
    )
    cut_off_guests_with(episode, node)
    began_at = episode.begin_fault(node, "a transceiver goes bad")
    episode.hardware.set_port(node, "lan", "loss", _LOSS_PERCENT)
    # The probe sees only the moments in which several pings in a row are lost.
    link_is_clean = episode.logbook.infer(f"link:{node}", "failing")
    episode.endure(node, on_console=True, seconds=(80, 100))
    episode.logbook.require(f"node:{node}" in episode.probe.troubled_since(began_at), "no pings were lost")
    _try_on_console(episode, node)
    episode.hardware.set_port(node, "lan", "up")
    link_is_clean()


@scenario(NAS_VM, NO_HA)
def small_mtu(episode: Episode) -> None:
    """The switch port of one node drops full-size packets."""
    guest = episode.pick(NAS_VM)
    node = guest.home
    episode.label(
        f"The switch port of {node} dropped full-size packets (MTU), so its NFS storages and {guest} hung.",
        f"{guest.name} froze around TIME, but {node} answered pings",
        [r"\bMTU\b", r"(large|full-size) packets"],
        [guest.subject],
    )
    episode.begin_fault(node, "a change on the switch limits the port to 1300 bytes")
    episode.hardware.set_port(node, "lan", "mtu", 1300)
    episode.endure(node, on_console=True)
    _try_on_console(episode, node)
    episode.hardware.set_port(node, "lan", "up")


@scenario(CLUSTER, NO_HA)
def firewall_drops_corosync(episode: Episode) -> None:
    """A hardening rule drops UDP. The QDevice favors the lowest node ID, so the last node loses."""
    node = episode.nodes[-1]
    rule = "INPUT -p udp --dport 1024:9999 -j DROP"
    episode.label(
        f"An iptables rule on {node} dropped the packets of corosync, so the node lost quorum.",
        f"{node} showed as offline around TIME although it was running",
        [r"firewall|iptables|packet filter"],
        [f"quorum:{node}"],
    )
    episode.begin_fault(node, "a hardening rule drops UDP")
    episode.admin.run(node, f"iptables -I {rule}")
    episode.endure()
    episode.begin_repair(
        lambda: episode.admin.restart(node, "corosync"), lambda: episode.admin.restart(node, "pve-cluster")
    )
    episode.admin.run(node, f"iptables -D {rule}")


@scenario(CLUSTER, NO_HA, ONE_NETWORK)
def switch_reboots(episode: Episode) -> None:
    """The only switch is dead for a minute or two."""
    episode.label(
        "The switch went down, so all nodes lost each other, their quorum and the NAS until it was back.",
        "everything was unreachable for a few minutes around TIME",
        [r"switch", r"carrier", r"lost (its|their) links?"],
        [*episode.on_each_node("node:"), *episode.on_each_node("quorum:")],
    )
    episode.begin_fault(None, "the only switch reboots for a firmware update")
    for node in episode.nodes:
        cut_off_guests_with(episode, node)
        episode.hardware.set_port(node, "lan", "down")
    episode.endure(episode.pick_node(), on_console=True, seconds=(40, 60))
    episode.begin_repair()
    for node in episode.nodes:
        episode.hardware.set_port(node, "lan", "up")


@scenario(ONE_NODE)
def address_edit_reverted(episode: Episode) -> None:
    """A typo changes the node's address. The edit is undone, so the file no longer shows it."""
    node = episode.pick_node()
    address = episode.site.nodes[node]
    octets = address.split(".")
    octets[2] = str(int(octets[2]) ^ 1)
    wrong = ".".join(octets)
    episode.label(
        f"{node} was unreachable, because an edit of {_INTERFACES} changed its address to {wrong} until it was undone.",
        f"{node} was unreachable around TIME",
        [wrong, r"address.*chang|chang.*address"],
        [f"node:{node}"],
    )
    episode.begin_fault(node, "an admin mistypes the address and applies it")
    episode.admin.run(node, f"sed -i 's|address {address}/|address {wrong}/|' {_INTERFACES}", on_console=True)
    episode.admin.run(node, "ifreload -a", on_console=True)
    episode.endure(node, on_console=True)
    _try_on_console(episode, node)
    episode.admin.run(node, f"sed -i 's|address {wrong}/|address {address}/|' {_INTERFACES}", on_console=True)
    episode.admin.run(node, "ifreload -a", on_console=True)


@scenario(ONE_NODE, account="https://hexie.dev/bridge-with-no-slave/", without=("relapse",))
def nic_renamed(episode: Episode) -> None:
    """The NIC gets another name, so the bridge has no uplink. In the account, a moved disk caused that at a boot."""
    node = episode.pick_node()
    bridge, port, renamed = lan_bridge(episode, node), lan_port(episode, node), "enp7s0"
    episode.label(
        f"{node} and its guests were unreachable, because {port} had become {renamed} and was no port of {bridge}.",
        f"{node} and all guests were unreachable around TIME",
        [rf"{renamed}|renamed", rf"{port}.*(missing|gone|not exist|removed)", rf"{bridge}.*(port|uplink)"],
        [f"node:{node}"],
    )
    cut_off_guests_with(episode, node)
    episode.begin_fault(node, "the NIC comes back under another name")
    rename = f"ip link set {port} nomaster down && ip link set {port} name {renamed}"
    episode.hardware.happen(node, f"{port} becomes {renamed}", rename)
    episode.endure(node, on_console=True)
    _try_on_console(episode, node)
    episode.admin.run(node, f"sed -i 's/\\b{port}\\b/{renamed}/' {_INTERFACES}", on_console=True)
    episode.admin.run(node, "ifreload -a", on_console=True)


@scenario(ONE_NODE, account="https://github.com/la-cc/hetzner-proxmox-single/issues/8")
def bridge_port_wrong(episode: Episode) -> None:
    """The bridge is given the NIC name from a guide, which takes effect at the next boot."""
    node = episode.pick_node()
    bridge, port, wrong = lan_bridge(episode, node), lan_port(episode, node), "eth0"
    episode.label(
        f"{node} and its guests were unreachable after a reboot, because an edit of {_INTERFACES} had replaced {port} "
        f"with {wrong}, which does not exist, as the port of {bridge}.",
        f"{node} did not come back from a reboot around TIME",
        [rf"\b{wrong}\b", r"bridge.ports?", rf"{bridge}.*(port|uplink)", _INTERFACES],
        [f"node:{node}"],
    )
    cut_off_guests_with(episode, node)
    episode.begin_fault(node, "an admin copies the name of the bridge port from a guide")
    _edit_bridge_port(episode, node, bridge, wrong, on_console=False)
    episode.continue_innocently()
    guests = {guest.subject for guest in episode.site.guests}
    with episode.logbook.planned(*set(subjects_of_node(episode, node)) - guests):
        episode.admin.shut_down(node, "reboot")
    episode.logbook.require(episode.wait_for(f"node:{node}", "unreachable", 180), f"{node} had a network")
    episode.endure(node, on_console=True, seconds=(10, 25))
    _try_on_console(episode, node)
    _edit_bridge_port(episode, node, bridge, port, on_console=True)
    episode.admin.run(node, "systemctl reboot", on_console=True)
    episode.wait_for(f"node:{node}", "down", 240)


@scenario(ONE_NODE)
def lone_server_unplugged(episode: Episode) -> None:
    """Somebody tidies the patch panel, and unplugs the only server."""
    node = episode.pick_node()
    port = lan_port(episode, node)
    episode.label(
        f"{node} and its guests were unreachable and cut off from the NAS, because the cable of {port} was unplugged.",
        f"{node} and everything on it was unreachable around TIME",
        [r"carrier|cable", rf"{port}.*(link|down)"],
        [f"node:{node}"],
    )
    cut_off_guests_with(episode, node)
    episode.begin_fault(node, "somebody unplugs the wrong patch cable")
    episode.hardware.set_port(node, "lan", "down")
    episode.endure(node, on_console=True)
    episode.begin_repair(lambda: episode.admin.restart(node, "pveproxy", on_console=True))
    episode.hardware.set_port(node, "lan", "up")


@scenario(_ADDRESSED_CONTAINER)
def container_gets_foreign_address(episode: Episode) -> None:
    """An administrator gives the wrong container an address in another subnet."""
    guest = episode.pick(_ADDRESSED_CONTAINER)
    network, octets = option_of(episode, guest, "net0"), str(guest.address).split(".")
    octets[2] = str(int(octets[2]) ^ 1)
    wrong = ".".join(octets)
    episode.label(
        f"{guest} kept running but was unreachable, because an admin had changed the address of its net0 from "
        f"{guest.address} to {wrong}.",
        f"{guest.name} was unreachable around TIME, although it was running",
        [wrong, r"net0", r"\b(IP|address)\b.*chang|chang.*\b(IP|address)\b"],
        [guest.subject],
    )
    episode.begin_fault(guest.home, "an admin changes the address of the wrong container")
    episode.guests.configure(guest, net0=network.replace(f"ip={guest.address}/", f"ip={wrong}/"))
    episode.endure()
    episode.begin_repair(lambda: episode.admin.run(guest.home, "pve-firewall restart"))
    episode.guests.configure(guest, net0=network)


@scenario(BARE_PAIR, NO_HA, ONE_NETWORK)
def switch_port_of_pair_disabled(episode: Episode) -> None:
    """The network team disables the switch port of one of two nodes."""
    node = episode.pick_node()
    peer, port = episode.pick_node(node), lan_port(episode, node)
    episode.label(
        f"{node} and its guests were unreachable and both nodes lost quorum, because the switch port of {port} on "
        f"{node} had been disabled.",
        f"{node} and its guests were unreachable around TIME",
        [r"carrier|cable|switch port", rf"{port}.*(lost its link|no link|link (was|went) down)"],
        [f"node:{node}", *episode.on_each_node("quorum:")],
    )
    cut_off_guests_with(episode, node)
    episode.begin_fault(node, "the network team disables a switch port that it takes for unused")
    episode.hardware.set_port(node, "lan", "down")
    episode.endure(peer)
    episode.begin_repair(
        lambda: episode.admin.restart(peer, "corosync"),
        lambda: episode.admin.restart(node, "pvedaemon", on_console=True),
    )
    episode.hardware.set_port(node, "lan", "up")


@scenario(ONE_NODE)
def reload_removes_uplink(episode: Episode) -> None:
    """The bridge is given a port that does not exist, and the edit is applied while the guests are running."""
    node = episode.pick_node()
    bridge, port, wrong = lan_bridge(episode, node), lan_port(episode, node), "enp9s0"
    episode.label(
        f"{node} and its guests kept running but were unreachable, because an admin replaced {port} with {wrong}, which "
        f"does not exist, as the port of {bridge} in {_INTERFACES}, and ran ifreload.",
        f"{node} and all guests were unreachable from about TIME",
        [wrong, r"bridge.ports?", rf"{bridge}.*(port|uplink)", _INTERFACES],
        [f"node:{node}"],
    )
    cut_off_guests_with(episode, node)
    episode.begin_fault(node, "an admin mistypes the port of the bridge and applies the edit")
    _edit_bridge_port(episode, node, bridge, wrong, on_console=False)
    # The reply to this command no longer reaches the admin.
    episode.admin.run(node, "ifreload -a")
    episode.endure(node, on_console=True)
    _try_on_console(episode, node)
    _edit_bridge_port(episode, node, bridge, port, on_console=True)
    episode.admin.run(node, "ifreload -a", on_console=True)
