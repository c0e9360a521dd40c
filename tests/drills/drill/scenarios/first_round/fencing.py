"""The watchdog resets a node that has lost the cluster."""

from drill.episode import Episode
from drill.needs import CLUSTER, HA_GUEST, ON_NAS, ONE_RING
from drill.probe.readings import OK
from drill.scenarios.interfaces import corosync_port
from drill.scenarios.registry import scenario

_HA_GUEST_ON_NAS = HA_GUEST.also(ON_NAS)


@scenario(CLUSTER, ONE_RING, _HA_GUEST_ON_NAS, without=("reboot",))
def loose_corosync_cable_fences_node(episode: Episode) -> None:
    """The only corosync cable of a node comes loose, and is found after the node has been reset."""
    guest = episode.pick(_HA_GUEST_ON_NAS)
    node = guest.home
    port = corosync_port(episode, node)
    episode.label(
        f"{node} was fenced, because the cable of its only corosync link ({port}) came loose. HA recovered {guest} on "
        f"another node, and {node} had no quorum until the cable was plugged in again.",
        f"{node} rebooted around TIME, and some of its guests did not come back",
        [r"carrier|cable", port, r"(corosync|cluster) (link|network)"],
        [f"node:{node}", f"quorum:{node}", guest.subject],
    )

    def is_recovered() -> bool:
        return episode.guests.node_of(guest) != node and episode.probe.state(guest.subject) == OK

    episode.begin_fault(node, "the corosync cable comes loose")
    episode.hardware.set_port(node, "ring", "down")
    episode.logbook.require(episode.wait_until(is_recovered, 300), f"HA did not recover {guest}")
    episode.wait_for(f"web:{node}")
    episode.wait_for(f"quorum:{node}", "down")
    episode.endure(episode.pick_node(node), seconds=(15, 30))
    episode.begin_repair(
        lambda: episode.admin.restart(node, "corosync"), lambda: episode.admin.restart(node, "pve-cluster")
    )
    episode.hardware.set_port(node, "ring", "up")
