"""Too few nodes have power for a majority. No node has HA."""

from drill.episode import Episode
from drill.needs import BARE_PAIR, NO_HA, PLAIN_GUEST, THREE_NODES, THREE_VOTES
from drill.scenarios.registry import scenario
from drill.scenarios.steps import listed

_QUORUM_WORDS = (r"quorum", r"\bvotes?\b")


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
