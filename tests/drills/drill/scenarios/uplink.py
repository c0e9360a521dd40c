"""The NIC, the cable or the switch port of a node fails, while its configuration is right."""

from drill.episode import Episode
from drill.needs import NO_HA, ONE_NETWORK, ONE_NODE, SEVERAL_NODES

from .interfaces import lan_port
from .kernel_log import CRITICAL, ERROR, WARNING, log_as_kernel, logging_command
from .registry import scenario
from .steps import cut_off_guests_with, wait_for_autostart

_NIC = "igb 0000:03:00.0"


def _set_traffic(episode: Episode, node: str, text: str, *, passes: bool) -> None:
    """Stop or resume all traffic of a node without a change of its link. The truth has `text` as the reason."""
    state, percent = ("up", 0) if passes else ("loss", 100)
    episode.logbook.act(
        None, node, "physical", text, f"node:{node}", lambda: episode.lab.link(node, "lan", state, percent)
    )


def _power_cycle(episode: Episode, node: str) -> None:
    """Cut the power of a node, which revives its NIC."""
    episode.hardware.cut_power(node)
    episode.wait_for(f"node:{node}", "down")
    episode.lab.link(node, "lan", "up", 0)
    episode.pause(20, 40)
    episode.hardware.power_on(node)
    episode.wait_for(f"node:{node}")
    wait_for_autostart(episode, node)


@scenario(SEVERAL_NODES, NO_HA, ONE_NETWORK, without=("reboot",))
def nic_overheats(episode: Episode) -> None:
    """The thermal protection of a NIC stops it until the server has been powered off."""
    node = episode.pick_node()
    peer, port = episode.pick_node(node), lan_port(episode, node)
    episode.label(
        f"{node} and its guests were unreachable and cut off from the cluster and the NAS, because its NIC {port} "
        "(igb) had overheated and shut down its link.",
        f"{node} and its guests were unreachable from about TIME, although the server was on",
        [r"overheat|thermal|temperature"],
        [f"node:{node}", f"quorum:{node}"],
    )
    cut_off_guests_with(episode, node)
    episode.begin_fault(node, "the NIC overheats")
    episode.logbook.act(
        None, node, "physical", f"{port} overheats", f"node:{node}", lambda: episode.lab.link(node, "lan", "down", 0)
    )
    log_as_kernel(episode, node, (ERROR, f"{_NIC} {port}: The network adapter was stopped because it overheated"))
    episode.endure(node, on_console=True)
    episode.begin_repair(
        lambda: episode.admin.restart(peer, "corosync"),
        lambda: episode.admin.run(node, "ifreload -a", on_console=True),
    )
    _power_cycle(episode, node)


@scenario(ONE_NODE, without=("reboot",))
def nic_drops_off_bus(episode: Episode) -> None:
    """The NIC loses its PCIe link, and only a power cycle brings it back."""
    node = episode.pick_node()
    port = lan_port(episode, node)
    episode.label(
        f"{node} and its guests were unreachable and cut off from the NAS, because its NIC {port} (igb) had lost its "
        "PCIe link.",
        f"{node} and everything on it was unreachable from about TIME, although the server was on",
        [r"PCIe", rf"(\bNIC\b|{port}|\bigb\b).*(hang|hung|failed|driver|timed out|\bbus\b)"],
        [f"node:{node}"],
    )
    cut_off_guests_with(episode, node)
    episode.begin_fault(node, "the NIC drops off the PCIe bus")
    messages = logging_command(
        (ERROR, f"{_NIC} {port}: PCIe link lost"),
        (WARNING, "------------[ cut here ]------------"),
        (WARNING, "igb: Failed to read reg 0xc030!"),
        (WARNING, "WARNING: CPU: 1 PID: 214 at drivers/net/ethernet/intel/igb/igb_main.c:724 igb_rd32+0x93/0xb0 [igb]"),
        (WARNING, "Workqueue: events igb_watchdog_task [igb]"),
        (WARNING, "---[ end trace 0000000000000000 ]---"),
    )
    episode.hardware.happen(node, f"{port} loses its PCIe link", messages)
    _set_traffic(episode, node, f"{port} stops passing traffic", passes=False)
    episode.pause(6, 9)
    timeout = f"{_NIC} {port}: NETDEV WATCHDOG: CPU: 1: transmit queue 0 timed out 5376 ms"
    log_as_kernel(episode, node, (CRITICAL, timeout), (ERROR, f"{_NIC} {port}: Reset adapter"))
    episode.endure(node, on_console=True)
    episode.begin_repair(
        lambda: episode.admin.run(node, "ifreload -a", on_console=True),
        lambda: episode.admin.restart(node, "pveproxy", on_console=True),
    )
    _power_cycle(episode, node)


@scenario(SEVERAL_NODES, NO_HA, ONE_NETWORK)
def switch_port_in_wrong_vlan(episode: Episode) -> None:
    """The network team moves the switch port of a node to another VLAN. Nothing changes on the node."""
    node = episode.pick_node()
    peer = episode.pick_node(node)
    episode.label(
        f"{node} and its guests were unreachable and cut off from the cluster and the NAS, because its switch port had "
        "been moved to another VLAN. The link stayed up, and nothing had changed on the node.",
        f"{node} showed as offline and its guests were unreachable from about TIME",
        [r"\bVLAN\b", r"\bswitch\b", r"network (outside|beyond)|(external|upstream) network"],
        [f"node:{node}", f"quorum:{node}"],
    )
    cut_off_guests_with(episode, node)
    episode.begin_fault(node, "the network team applies a VLAN change to the wrong switch port")
    _set_traffic(episode, node, "switch port (lan): moved to another VLAN", passes=False)
    episode.endure(peer)
    episode.begin_repair(
        lambda: episode.admin.restart(node, "corosync", on_console=True),
        lambda: episode.admin.run(node, "ifreload -a", on_console=True),
    )
    _set_traffic(episode, node, "switch port (lan): moved back to its VLAN", passes=True)


@scenario(ONE_NODE)
def damaged_cable_flaps(episode: Episode) -> None:
    """A damaged patch cable makes the link flap for some minutes, and then fails completely."""
    node = episode.pick_node()
    port = lan_port(episode, node)
    episode.label(
        f"{node} and its guests were unreachable again and again, because a damaged patch cable made the link of "
        f"{port} flap and finally stay down.",
        f"connections to {node} and its guests kept dropping from about TIME, and then nothing responded",
        [r"carrier|cable|flap", rf"{port}.*(lost its link|no link|link (was|went) down)"],
        [f"node:{node}"],
    )
    cut_off_guests_with(episode, node)
    episode.begin_fault(node, "a patch cable is pinched in the door of the rack")
    for _ in range(episode.random.randint(4, 6)):
        episode.hardware.set_port(node, "lan", "down")
        episode.pause(6, 16)
        episode.hardware.set_port(node, "lan", "up")
        episode.pause(10, 30)
    episode.hardware.set_port(node, "lan", "down")
    episode.endure(node, on_console=True, seconds=(30, 50))
    episode.begin_repair(lambda: episode.admin.run(node, "ifreload -a", on_console=True))
    episode.hardware.set_port(node, "lan", "up")
