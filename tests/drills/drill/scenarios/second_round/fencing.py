"""The watchdog resets a node."""

from drill.episode import Episode
from drill.needs import CLUSTER, HA_GUEST, ONE_RING
from drill.scenarios.interfaces import corosync_port
from drill.scenarios.registry import scenario


@scenario(CLUSTER, HA_GUEST, ONE_RING, without=("reboot",))
def ring_cable_of_ha_node_fails(episode: Episode) -> None:
    """The only corosync cable of a node with HA fails, and is still broken after the reset."""
    guest = episode.pick(HA_GUEST)
    node = episode.guests.node_of(guest)
    port = corosync_port(episode, node)
    episode.label(
        f"{node} was fenced, because the cable of its only corosync interface {port} failed. After the reset, it had "
        "no quorum for as long as the cable was broken.",
        f"{node} rebooted around TIME and did not rejoin the cluster",
        [rf"{port}|carrier|cable", r"(corosync|cluster) (link|network|interface)"],
        [f"node:{node}", f"quorum:{node}", guest.subject],
    )
    episode.begin_fault(node, "the corosync cable of one node fails")
    episode.hardware.set_port(node, "ring", "down")
    episode.logbook.require(episode.wait_for(f"node:{node}", "down", 150), f"{node} was not reset")
    episode.wait_for(f"node:{node}")
    episode.wait_for(f"quorum:{node}", "down")
    episode.endure(episode.pick_node(node), seconds=(30, 45))
    episode.begin_repair(lambda: episode.admin.restart(node, "corosync"))
    episode.hardware.set_port(node, "ring", "up")
