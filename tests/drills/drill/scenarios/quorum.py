"""Nodes without HA lose their quorum."""

from drill.episode import Episode
from drill.needs import GUEST, NO_HA, QDEVICE_PAIR

from .registry import scenario
from .steps import subjects_of_node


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
