"""The watchdog resets nodes, or they lose their power."""

from drill.episode import Episode
from drill.needs import CLUSTER, HA_EVERYWHERE, HA_GUEST, ON_NAS, ONE_RING, PLAIN_GUEST
from drill.probe.readings import OK

from .interfaces import corosync_port
from .registry import scenario
from .steps import await_fence

_HA_GUEST_ON_NAS = HA_GUEST.also(ON_NAS)
_LOSS_PERCENT = 85


@scenario(CLUSTER, HA_GUEST, ONE_RING, without=("reboot",))
def fenced_after_ifdown(episode: Episode) -> None:
    """An administrator takes the corosync interface of a node with HA down."""
    node = episode.pick(HA_GUEST).home
    port = corosync_port(episode, node)
    episode.label(
        f"{node} was fenced, because an admin took its corosync interface {port} down.",
        f"{node} rebooted out of nowhere around TIME",
        [rf"{port}|ifdown", r"(corosync|cluster) (link|network|interface)"],
        [f"node:{node}"],
    )
    episode.begin_fault(node, "an admin takes the wrong interface down")
    episode.admin.run(node, f"ifdown {port}")
    await_fence(episode, node)


@scenario(CLUSTER, HA_GUEST, without=("reboot",))
def fenced_after_corosync_stop(episode: Episode) -> None:
    """An administrator stops corosync while HA is active."""
    guest = episode.pick(HA_GUEST)
    node = guest.home
    episode.label(
        f"{node} was fenced, because an admin stopped corosync while HA was active.",
        f"{guest.name} was down around TIME",
        [r"stop\w* corosync", r"corosync.*stop"],
        [f"node:{node}"],
    )
    episode.begin_fault(node, "an admin stops corosync")
    episode.admin.run(node, "systemctl stop corosync")
    await_fence(episode, node)


@scenario(CLUSTER, HA_EVERYWHERE, ONE_RING, PLAIN_GUEST, without=("reboot",))
def all_nodes_fenced(episode: Episode) -> None:
    """The switch of the corosync network fails."""
    episode.label(
        "The corosync network failed, so all nodes lost quorum and fenced themselves, which stopped every guest.",
        "the whole cluster rebooted around TIME",
        [r"switch", r"(corosync|cluster) (link|network)", r"network.*(fail|down)"],
        episode.on_each_node("node:"),
    )
    episode.begin_fault(None, "the corosync switch fails")
    for node in episode.nodes:
        episode.hardware.set_port(node, "ring", "down")
    episode.endure(seconds=(90, 120))
    episode.begin_repair(
        lambda: episode.admin.restart(episode.pick_node(), "corosync"),
        lambda: episode.guests.start(episode.pick(PLAIN_GUEST)),
    )
    for node in episode.nodes:
        episode.hardware.set_port(node, "ring", "up")


@scenario(CLUSTER, _HA_GUEST_ON_NAS, without=("reboot",))
def rack_loses_power(episode: Episode) -> None:
    """Everything loses its power, and the NAS comes back last."""
    guest = episode.pick(_HA_GUEST_ON_NAS)
    episode.label(
        f"All nodes lost power at once, and {guest} stayed down afterward, because the NAS came back later than they.",
        f"everything went down around TIME, and {guest.name} took much longer to return",
        [r"power", r"without (a |any )?(clean )?shut", r"unclean|abrupt|crash"],
        episode.on_each_node("node:"),
    )
    episode.begin_fault(None, "the power of the rack fails")
    for node in episode.nodes:
        episode.hardware.cut_power(node)
    episode.hardware.set_nas("off")
    episode.pause(60, 100)
    episode.begin_repair()
    for node in episode.nodes:
        episode.hardware.power_on(node)
    episode.endure(seconds=(220, 240))
    episode.begin_repair(lambda: episode.guests.start(guest))
    episode.hardware.set_nas("ok")


@scenario(CLUSTER, ONE_RING, _HA_GUEST_ON_NAS, without=("reboot",))
def lossy_ring_fences_node(episode: Episode) -> None:
    """The only corosync link of a node with HA keeps its carrier, but loses most packets."""
    guest = episode.pick(_HA_GUEST_ON_NAS)
    node = episode.guests.node_of(guest)
    episode.label(
        f"{node} was fenced, because the switch port of its only corosync interface {corosync_port(episode, node)} "
        f"lost {_LOSS_PERCENT} % of its packets in each direction. The interface kept its link.",
        f"{node} rebooted around TIME, and nobody asked for it",
        [r"packet loss", r"(corosync|cluster) (link|network)", r"flap"],
        [f"node:{node}", guest.subject],
    )
    episode.begin_fault(node, "a transceiver of the corosync network goes bad")
    episode.hardware.set_port(node, "ring", "loss", _LOSS_PERCENT)
    episode.logbook.require(episode.wait_for(f"node:{node}", "down", 240), f"{node} was not reset")
    # Without quorum, pveproxy starts only after a timeout.
    episode.wait_for(f"web:{node}", limit_s=240)
    episode.endure(episode.pick_node(node), seconds=(15, 30))
    episode.begin_repair(lambda: episode.admin.restart(node, "corosync"))
    episode.hardware.set_port(node, "ring", "up")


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
