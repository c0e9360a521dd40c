"""HA reacts to missing machines: it recovers their guests, or resets the node that is left without quorum."""

from drill.episode import Episode
from drill.needs import CLUSTER, HA_GUEST, ON_NAS, THREE_VOTES
from drill.probe.readings import OK

from .registry import scenario
from .steps import subjects_of_node

_HA_GUEST_ON_NAS = HA_GUEST.also(ON_NAS)


@scenario(
    THREE_VOTES,
    HA_GUEST,
    account="https://www.mrplanb.com/blog/the-day-a-three-node-cluster-refused-to-trust-itself",
    without=("reboot",),
)
def last_node_fenced_in_maintenance(episode: Episode) -> None:
    """Two of the three voters are shut down together, so the node that should carry on fences itself."""
    guest = episode.pick(HA_GUEST)
    remaining = episode.guests.node_of(guest)
    serviced = [machine for machine in episode.site.machines if machine != remaining]
    episode.label(
        f"{remaining} lost quorum and was reset by its HA watchdog, which stopped {guest}, because an admin had shut "
        f"down both other voters, {' and '.join(serviced)}, at the same time.",
        f"{remaining} rebooted around TIME, although the maintenance was on other machines",
        [r"q-?device|qnetd", r"(1|one) of (3|three) votes", rf"{serviced[-1]}.*(shut|powered) (down|off)"],
        [f"node:{remaining}", f"quorum:{remaining}", guest.subject],
    )
    episode.begin_fault(serviced[-1], "an admin shuts two of three voters down")
    with episode.logbook.planned(*(subject for machine in serviced for subject in subjects_of_node(episode, machine))):
        for machine in serviced:
            if machine == episode.site.qdevice:
                episode.admin.run(machine, "systemctl poweroff", on_console=True)
            else:
                episode.admin.shut_down(machine, "shutdown")
    episode.wait_for(f"node:{remaining}", "down", 150)
    episode.wait_for(f"node:{remaining}")
    episode.endure(remaining, seconds=(15, 30))
    episode.begin_repair(lambda: episode.admin.restart(remaining, "corosync"))
    for machine in serviced:
        episode.hardware.power_on(machine)


@scenario(CLUSTER, _HA_GUEST_ON_NAS, without=("reboot",))
def node_loses_power(episode: Episode) -> None:
    """One node loses its power, and is switched on again after HA has recovered its guest."""
    guest = episode.pick(_HA_GUEST_ON_NAS)
    node = episode.guests.node_of(guest)
    episode.label(
        f"{node} lost power. HA recovered {guest} on another node, and the guests without HA stayed down until "
        f"{node} was switched on again.",
        f"{guest.name} was down for a few minutes around TIME",
        [r"power", r"without (a |any )?(clean )?shut", r"unclean|abrupt|crash"],
        [f"node:{node}", guest.subject],
    )

    def is_recovered() -> bool:
        return episode.guests.node_of(guest) != node and episode.probe.state(guest.subject) == OK

    episode.begin_fault(node, "the power of one node fails")
    episode.hardware.cut_power(node)
    episode.logbook.require(episode.wait_until(is_recovered, 300), f"HA did not recover {guest}")
    episode.endure(episode.pick_node(node), seconds=(10, 25))
    episode.begin_repair()
    episode.hardware.power_on(node)
