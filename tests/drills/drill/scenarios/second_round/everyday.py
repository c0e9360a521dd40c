"""Somebody gives a valid command to the wrong node or guest. No log shows that it was a mistake."""

from drill.episode import Episode
from drill.needs import CLUSTER, HA_GUEST
from drill.scenarios.registry import scenario
from drill.scenarios.steps import listed


@scenario(CLUSTER, HA_GUEST, without=("reboot", "forgotten"))
def production_node_rebooted_by_mistake(episode: Episode) -> None:
    """An administrator reboots a node with all its guests on it. HA does not move them during a reboot."""
    node = episode.guests.node_of(episode.pick(HA_GUEST))
    guests = [guest for guest in episode.site.guests if episode.guests.node_of(guest) == node]
    episode.label(
        f"{listed(guests)} were down, because an admin rebooted {node} by mistake. The shutdown was clean, and the "
        "node was not fenced.",
        f"{node} rebooted around TIME, and no maintenance was announced",
        [r"(requested|asked|admin|root|clean).*(reboot|shut)", r"(reboot|shut).*(requested|cleanly|by root)"],
        [f"node:{node}", *(guest.subject for guest in guests)],
        requested=True,
    )
    episode.begin_fault(node, "an admin reboots the wrong node")
    episode.admin.reboot(node)
    episode.endure(episode.pick_node(node), seconds=(20, 40))
    episode.begin_repair()


@scenario(HA_GUEST, without=("reboot", "forgotten"))
def wrong_ha_resource_set_to_stopped(episode: Episode) -> None:
    """A change meant for another guest sets the requested state of an HA resource to stopped."""
    guest = episode.pick(HA_GUEST)
    episode.label(
        f"{guest} was down, because an admin set its requested HA state to stopped, so HA shut it down.",
        f"{guest.name} went down around TIME and HA did not bring it back",
        [r"\bHA\b.*stop", r"stop.*\bHA\b", r"ha-manager set"],
        [guest.subject],
        requested=True,
    )
    episode.begin_fault(guest.home, "an admin changes the state of the wrong HA resource")
    episode.guests.request_ha_state(guest, "stopped")
    episode.endure(seconds=(70, 100))
    episode.begin_repair(lambda: episode.admin.restart(guest.home, "pvestatd"))
    episode.guests.request_ha_state(guest, "started")
    episode.wait_for(guest.subject)
