"""A node loses its network."""

from drill.episode import Episode
from drill.needs import BARE_PAIR, NO_HA, ONE_NETWORK
from drill.scenarios.interfaces import lan_port
from drill.scenarios.registry import scenario
from drill.scenarios.steps import cut_off_guests_with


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
