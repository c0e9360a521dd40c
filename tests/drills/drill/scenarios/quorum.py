"""Nodes without HA lose their quorum."""

from drill.episode import Episode
from drill.needs import BARE_PAIR, GUEST, NO_HA, PLAIN_GUEST, QDEVICE_PAIR, THREE_NODES, THREE_VOTES

from .registry import scenario
from .steps import listed, subjects_of_node

_QUORUM_WORDS = (r"quorum", r"\bvotes?\b")


@scenario(QDEVICE_PAIR, NO_HA, GUEST)
def qdevice_dead_in_maintenance(episode: Episode) -> None:
    """The QDevice dies unnoticed, and then one of the two nodes is shut down."""
    guest, qdevice = episode.pick(GUEST), episode.site.machines[0]
    remaining, serviced = guest.home, episode.pick_node(guest.home)
    episode.label(
        f"{remaining} lost quorum when {serviced} was shut down for maintenance, because the QDevice was already down.",
        f"with {serviced} off for maintenance, nothing could be changed on {remaining} around TIME",
        [r"q-?device|qnetd"],
        [f"quorum:{remaining}"],
    )
    episode.begin_fault(qdevice, "the host of the QDevice dies unnoticed")
    episode.hardware.cut_power(qdevice)
    episode.pause(60, 90)
    episode.continue_innocently()
    with episode.logbook.planned(*subjects_of_node(episode, serviced)):
        episode.admin.shut_down(serviced, "shutdown")
    episode.continue_innocently()
    episode.guests.configure(guest, description="checked")
    episode.endure(remaining)
    episode.begin_repair(
        lambda: episode.admin.restart(remaining, "corosync"), lambda: episode.admin.restart(remaining, "pve-cluster")
    )
    episode.hardware.power_on(qdevice)
    episode.pause(60)
    with episode.logbook.as_role("routine"):
        episode.hardware.power_on(serviced)


@scenario(BARE_PAIR, NO_HA, PLAIN_GUEST, without=("reboot",))
def half_of_pair_returns_from_blackout(episode: Episode) -> None:
    """After a power failure, only one of two nodes switches itself on, and it waits for quorum."""
    guest = episode.pick(PLAIN_GUEST)
    node, absent = guest.home, episode.pick_node(guest.home)
    episode.label(
        f"Both nodes lost power, and {absent} stayed off. {node} booted, but had no quorum with one of two votes, so "
        f"it did not start {listed(episode.site.guests_on(node))}.",
        f"{guest.name} has been down since about TIME, although its server is running",
        _QUORUM_WORDS,
        [guest.subject, f"quorum:{node}", f"node:{absent}"],
    )
    episode.begin_fault(None, f"the power fails, and {absent} does not switch itself on afterward")
    for machine in episode.nodes:
        episode.hardware.cut_power(machine)
    episode.pause(20, 35)
    with episode.logbook.as_role("repair"):
        episode.hardware.power_on(node)
    episode.wait_for(f"node:{node}")
    episode.wait_for(f"web:{node}")
    episode.logbook.require(episode.wait_for(f"quorum:{node}", "down"), f"{node} had quorum")
    episode.endure(node, seconds=(15, 30))
    episode.begin_repair(lambda: episode.guests.start(guest), lambda: episode.admin.restart(node, "corosync"))
    episode.hardware.power_on(absent)


@scenario(THREE_NODES, THREE_VOTES, NO_HA, PLAIN_GUEST, without=("reboot",))
def breaker_takes_two_of_three_nodes(episode: Episode) -> None:
    """Two nodes share a circuit. When its breaker trips, the third cannot start a guest."""
    guest = episode.pick(PLAIN_GUEST)
    node = guest.home
    dark = [other for other in episode.nodes if other != node]
    episode.label(
        f"{' and '.join(dark)} lost power together, so {node} lost quorum. {guest} was then shut down for a restart "
        "and could not be started until the other nodes were back.",
        f"{guest.name} could not be started around TIME, and other guests were down too",
        _QUORUM_WORDS,
        [guest.subject, f"quorum:{node}", *(f"node:{other}" for other in dark)],
    )
    episode.begin_fault(None, "the breaker of the circuit of two nodes trips")
    for other in dark:
        episode.hardware.cut_power(other)
    episode.wait_for(f"quorum:{node}", "down")
    episode.continue_innocently()
    episode.admin.run(node, f"{guest.tool} shutdown {guest.id}", guest.subject)
    episode.logbook.require(not episode.guests.start(guest).ok, f"{guest} started without quorum")
    episode.endure(node, seconds=(25, 45))
    episode.begin_repair(lambda: episode.guests.start(guest), lambda: episode.admin.restart(node, "pve-cluster"))
    for other in dark:
        episode.hardware.power_on(other)
    episode.wait_for(f"quorum:{node}", limit_s=180)
    episode.pause(10, 15)
    episode.guests.start(guest)
