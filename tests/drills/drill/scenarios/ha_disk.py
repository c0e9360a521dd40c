"""HA recovers a guest on a node that does not have its disk."""

import re
from collections.abc import Callable

from drill.episode import Episode
from drill.needs import CLUSTER, HA_GUEST, ON_OWN_DISK, ONE_RING, PLAIN_GUEST, THREE_NODES, WITH_REPLICA
from drill.site import SiteGuest

from .registry import scenario
from .steps import wait_for_ha_state

_NO_DISK_WORDS = (
    r"(disk|volume|dataset|zvol).*(not exist|missing|only on|not on|not there|not replicated|is on)",
    r"(without|lacks?|not have|has no) .*(disk|volume|replica)",
    r"local (disk|storage)",
)
_GUEST_ON_OWN_DISK = PLAIN_GUEST.also(ON_OWN_DISK)
_REPLICATED_HA_GUEST = HA_GUEST.also(WITH_REPLICA)


@scenario(CLUSTER, ONE_RING, _GUEST_ON_OWN_DISK, without=("reboot", "relapse"))
def ha_local_directory(episode: Episode) -> None:
    """A guest on a local directory is added to HA, and later its node is fenced."""
    guest = episode.pick(_GUEST_ON_OWN_DISK)
    with episode.logbook.as_role("fault"):
        command = f"ha-manager add {guest.subject}"
        episode.admin.manage(guest.home, guest.subject, command, "POST /cluster/ha/resources", {"sid": guest.subject})
    _strand(
        episode,
        guest,
        "lost its corosync link and was fenced",
        lambda: episode.hardware.set_port(guest.home, "ring", "down"),
        lambda: episode.hardware.set_port(guest.home, "ring", "up"),
    )


@scenario(THREE_NODES, _REPLICATED_HA_GUEST, without=("reboot", "relapse"))
def ha_rule_names_wrong_node(episode: Episode) -> None:
    """A strict rule names a node without the replica, and later the guest's node loses its power."""
    guest = episode.pick(_REPLICATED_HA_GUEST)
    rules = episode.hardware.peek(guest.home, "cat /etc/pve/ha/rules.cfg").text
    own_rule = re.search(rf"^node-affinity: (\S+)\n(?:\t.+\n)*?\tresources .*\b{guest.subject}\b", rules, re.MULTILINE)
    rule = f"set node-affinity {own_rule[1]}" if own_rule else f"add node-affinity keep-{guest.name}"
    nodes = f"{guest.home},{episode.pick_node(guest.home, guest.replica)}"
    with episode.logbook.as_role("fault"):
        command = f"ha-manager rules {rule} --resources {guest.subject} --strict 1 --nodes {nodes}"
        episode.admin.run(guest.home, command, guest.subject)
    _strand(
        episode,
        guest,
        "lost power",
        lambda: episode.hardware.cut_power(guest.home),
        lambda: episode.hardware.power_on(guest.home),
    )


def _strand(
    episode: Episode, guest: SiteGuest, failure: str, fail: Callable[[], None], recover: Callable[[], None]
) -> None:
    survivor = episode.pick_node(guest.home)
    episode.label(
        f"After {guest.home} {failure}, HA moved {guest} to a node that does not have its disk on {guest.storage}, "
        "so it stayed down.",
        f"{guest.name} went down around TIME and HA did not bring it back",
        _NO_DISK_WORDS,
        [guest.subject, f"node:{guest.home}"],
    )
    episode.pause(40, 70)
    episode.begin_fault(guest.home, f"{guest.home} {failure}, while HA may recover {guest} where its disk is not")
    fail()
    episode.logbook.require(wait_for_ha_state(episode, guest, survivor, "error", 480), "HA did not give up")
    episode.endure(survivor, seconds=(10, 30))
    episode.begin_repair(lambda: episode.guests.start(guest), lambda: episode.guests.request_ha_state(guest, "started"))
    recover()
    episode.wait_for(f"quorum:{guest.home}")
    episode.guests.request_ha_state(guest, "disabled")
    episode.pause(20)
    episode.admin.run(survivor, f"ha-manager remove {guest.subject}", guest.subject)
    move = f"mv {guest.config_on(episode.guests.node_of(guest))} {guest.config_on(guest.home)}"
    episode.admin.run(survivor, move, guest.subject)
    episode.pause(15)
    episode.guests.start(guest)
