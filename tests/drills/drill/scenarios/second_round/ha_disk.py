"""HA recovers a guest on a node that does not have its disk."""

from drill.episode import Episode
from drill.needs import (
    ON_OWN_DISK,
    ON_ZFS,
    PLAIN_CONTAINER,
    PLAIN_VM,
    THREE_NODES,
    VM,
    WITH_HA,
    WITH_REPLICA,
    WITHOUT_REPLICA,
    SetupNeed,
)
from drill.scenarios.registry import scenario
from drill.scenarios.steps import subjects_of_node, wait_for_ha_state
from drill.site import Site, SiteGuest

_NO_DISK_WORDS = (
    r"(disk|volume|dataset|subvol).*(not exist|missing|only on|not on|not there|not replicated|is on)",
    r"(without|lacks?|not have|has no) .*(disk|volume|replica)",
    r"local (disk|storage)",
)
_CONTAINER_ON_ZFS = PLAIN_CONTAINER.also(ON_ZFS).also(WITHOUT_REPLICA)
_VM_ON_OWN_DISK = PLAIN_VM.also(ON_OWN_DISK)
_REPLICATED_HA_VM = VM.also(WITH_HA).also(WITH_REPLICA)


def _local_directories(site: Site) -> list[str]:
    return [storage.name for storage in site.storages if storage.type == "dir" and storage.is_mountpoint]


_LOCAL_DIRECTORY = SetupNeed("a directory with its own file system", lambda site: bool(_local_directories(site)))


@scenario(THREE_NODES, _CONTAINER_ON_ZFS, without=("reboot", "relapse"))
def unreplicated_container_fails_over(episode: Episode) -> None:
    """A container on local ZFS is added to HA without a replication job, and later its node loses power."""
    guest = episode.pick(_CONTAINER_ON_ZFS)
    node = guest.home
    episode.label(
        f"After {node} lost power, HA moved {guest} to a node that does not have its disk, because the disk is on "
        f"{guest.storage} and has no replication job. The container stayed down.",
        f"{guest.name} went down around TIME and HA did not bring it back",
        _NO_DISK_WORDS,
        [guest.subject, f"node:{node}"],
    )
    with episode.logbook.as_role("fault"):
        _add_to_ha(episode, guest)
    episode.pause(30, 45)
    episode.begin_fault(node, f"{node} loses power, while HA may recover {guest} where its disk is not")
    episode.hardware.cut_power(node)
    _await_ha_error(episode, guest)
    _move_home(episode, guest)


@scenario(THREE_NODES, _VM_ON_OWN_DISK, without=("reboot", "relapse"))
def shared_flag_on_local_directory(episode: Episode) -> None:
    """A local directory is marked as shared so that HA can use it, and later its node is shut down."""
    guest = episode.pick(_VM_ON_OWN_DISK)
    node = guest.home
    episode.label(
        f"After a planned shutdown of {node}, HA moved {guest} to a node that does not have its disk, because "
        f"{guest.storage} was marked as shared but is a local directory. The VM stayed down.",
        f"{guest.name} went down around TIME and HA did not bring it back",
        [*_NO_DISK_WORDS, r"(marked|flagged|declared) (as )?shared|shared.{1,3}1\b"],
        [guest.subject],
    )

    def set_shared(value: int) -> None:
        episode.admin.manage(node, None, f"pvesm set {guest.storage}", f"PUT /storage/{guest.storage}", shared=value)

    with episode.logbook.as_role("fault"):
        set_shared(1)
        _add_to_ha(episode, guest)
    episode.pause(30, 45)
    episode.begin_fault(node, f"{node} is shut down, while HA may recover {guest} where its disk is not")
    intended = set(subjects_of_node(episode, node)) - {guest.subject}
    with episode.logbook.as_role("routine"), episode.logbook.planned(*intended):
        episode.admin.shut_down(node, "shutdown")
    _await_ha_error(episode, guest)
    _move_home(episode, guest)
    set_shared(0)


@scenario(THREE_NODES, _REPLICATED_HA_VM, _LOCAL_DIRECTORY, without=("reboot", "relapse"))
def second_disk_skips_replication(episode: Episode) -> None:
    """A replicated VM gets a scratch disk with "Skip replication", and later its node loses power."""
    guest, storage = episode.pick(_REPLICATED_HA_VM), _local_directories(episode.site)[0]
    node, target = guest.home, str(guest.replica)
    episode.label(
        f"After {node} lost power, HA could not start {guest} on {target}, because its second disk scsi1 is on the "
        f"local storage {storage} and is excluded from replication.",
        f"{guest.name} went down around TIME and HA did not bring it back",
        [*_NO_DISK_WORDS, r"replicate=0|scsi1"],
        [guest.subject, f"node:{node}"],
    )
    with episode.logbook.as_role("fault"):
        episode.guests.configure(guest, scsi1=f"{storage}:0.03125,replicate=0")
    episode.pause(30, 45)
    episode.begin_fault(node, f"{node} loses power, while one disk of {guest} has no replica")
    episode.hardware.cut_power(node)
    _await_ha_error(episode, guest)
    episode.guests.request_ha_state(guest, "disabled")
    episode.pause(20)
    episode.admin.run(target, f"sed -i /^scsi1:/d {guest.config_on(target)}", guest.subject)
    episode.guests.request_ha_state(guest, "started")
    episode.wait_for(guest.subject)
    episode.hardware.power_on(node)


def _add_to_ha(episode: Episode, guest: SiteGuest) -> None:
    command = f"ha-manager add {guest.subject}"
    episode.admin.manage(guest.home, guest.subject, command, "POST /cluster/ha/resources", {"sid": guest.subject})


def _await_ha_error(episode: Episode, guest: SiteGuest) -> None:
    """Wait until HA has given up on a guest whose node is off. The repair follows."""
    survivor = episode.pick_node(guest.home)
    episode.logbook.require(wait_for_ha_state(episode, guest, survivor, "error", 480), "HA did not give up")
    episode.endure(survivor, seconds=(10, 20))
    episode.begin_repair(lambda: episode.guests.start(guest))


def _move_home(episode: Episode, guest: SiteGuest) -> None:
    """Power the node with the disk on, take the guest out of HA, and start it there."""
    survivor = episode.pick_node(guest.home)
    episode.hardware.power_on(guest.home)
    episode.wait_for(f"quorum:{guest.home}")
    episode.guests.request_ha_state(guest, "disabled")
    episode.pause(20)
    episode.admin.run(survivor, f"ha-manager remove {guest.subject}", guest.subject)
    move = f"mv {guest.config_on(episode.guests.node_of(guest))} {guest.config_on(guest.home)}"
    episode.admin.run(survivor, move, guest.subject)
    episode.pause(15)
    episode.guests.start(guest)
