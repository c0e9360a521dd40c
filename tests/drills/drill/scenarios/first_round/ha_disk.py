"""HA starts a guest on a node that does not have its disk."""

from drill.episode import Episode
from drill.needs import CLUSTER, ON_OWN_DISK, ON_ZFS, PLAIN_CONTAINER, PLAIN_VM, WITHOUT_REPLICA
from drill.scenarios.registry import scenario
from drill.scenarios.steps import wait_for_ha_state
from drill.site import SiteGuest

_NO_DISK_WORDS = (
    r"(disk|volume|dataset|subvol).*(not exist|missing|only on|not on|not there|not replicated)",
    r"(without|lacks?|not have|has no) .*(disk|volume|replica)",
    r"local (disk|storage)",
)
_LONE_ZFS_CONTAINER = PLAIN_CONTAINER.also(ON_ZFS).also(WITHOUT_REPLICA)
_VM_ON_OWN_DISK = PLAIN_VM.also(ON_OWN_DISK)


@scenario(CLUSTER, _LONE_ZFS_CONTAINER, without=("reboot", "relapse"))
def ha_container_never_replicated(episode: Episode) -> None:
    """A container on local ZFS gets HA but no replication job, and later its node loses power."""
    guest = episode.pick(_LONE_ZFS_CONTAINER)
    node, survivor = guest.home, episode.pick_node(guest.home)
    episode.label(
        f"After {node} lost power, HA moved {guest} to a node that does not have its disk, so it stayed down. The "
        f"disk is on {guest.storage}, and the container had been added to HA without a replication job.",
        f"{guest.name} went down around TIME and HA did not bring it back",
        _NO_DISK_WORDS,
        [guest.subject, f"node:{node}"],
    )
    with episode.logbook.as_role("fault"):
        _add_to_ha(episode, guest)
    episode.begin_fault(node, f"{node} loses power, while {guest} has HA but no replica")
    episode.hardware.cut_power(node)
    _endure_ha_error(episode, guest, survivor)
    episode.hardware.power_on(node)
    episode.wait_for(f"quorum:{node}")
    _bring_home(episode, guest, survivor)


@scenario(CLUSTER, _VM_ON_OWN_DISK, without=("reboot", "relapse"))
def local_storage_marked_shared(episode: Episode) -> None:
    """An administrator checks "Shared" on a local directory, so HA relocates a VM without its disk."""
    guest = episode.pick(_VM_ON_OWN_DISK)
    node, target, storage = guest.home, episode.pick_node(guest.home), guest.storage
    episode.label(
        f"{guest} stayed down after HA had relocated it to {target}, because its disk was only on {node}. An admin "
        f"had marked the local storage {storage} as shared, so the disk was not copied.",
        f"{guest.name} did not come back after it was moved around TIME",
        [*_NO_DISK_WORDS, r"(marked|flagged|declared|set) (as )?shared"],
        [guest.subject],
    )

    def set_shared(value: int) -> None:
        episode.admin.manage(node, None, f"pvesm set {storage}", f"PUT /storage/{storage}", shared=value)

    episode.begin_fault(node, f"an admin marks the local storage {storage} as shared and adds {guest} to HA")
    set_shared(1)
    # With a further relocation, HA could return the VM to its disk by chance.
    _add_to_ha(episode, guest, max_relocate=0)
    episode.continue_innocently()
    command, request = f"ha-manager relocate {guest.subject} {target}", f"POST /cluster/ha/resources/{guest.subject}"
    episode.admin.manage(node, guest.subject, command, f"{request}/relocate", {"node": target})
    _endure_ha_error(episode, guest, node)
    set_shared(0)
    _bring_home(episode, guest, node)


def _add_to_ha(episode: Episode, guest: SiteGuest, **options: object) -> None:
    command, request = f"ha-manager add {guest.subject}", "POST /cluster/ha/resources"
    episode.admin.manage(guest.home, guest.subject, command, request, {"sid": guest.subject}, **options)
    wait_for_ha_state(episode, guest, guest.home, "started", 60)
    episode.pause(20, 30)


def _endure_ha_error(episode: Episode, guest: SiteGuest, observer: str) -> None:
    episode.logbook.require(wait_for_ha_state(episode, guest, observer, "error", 420), "HA did not give up")
    episode.endure(observer, seconds=(10, 25))
    episode.begin_repair(lambda: episode.guests.start(guest), lambda: episode.guests.request_ha_state(guest, "started"))


def _bring_home(episode: Episode, guest: SiteGuest, node: str) -> None:
    """Take a guest out of HA, move its configuration back to its disk, and start it."""
    episode.guests.request_ha_state(guest, "disabled")
    episode.pause(20)
    episode.admin.run(node, f"ha-manager remove {guest.subject}", guest.subject)
    move = f"mv {guest.config_on(episode.guests.node_of(guest))} {guest.config_on(guest.home)}"
    episode.admin.run(node, move, guest.subject)
    episode.pause(15)
    episode.guests.start(guest)
