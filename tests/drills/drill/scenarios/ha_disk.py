"""HA starts a guest on a node that does not have its disk."""

import re
from collections.abc import Callable

from drill.episode import Episode
from drill.needs import (
    CLUSTER,
    HA_GUEST,
    ON_OWN_DISK,
    ON_ZFS,
    ONE_RING,
    PLAIN_CONTAINER,
    PLAIN_GUEST,
    PLAIN_VM,
    THREE_NODES,
    VM,
    WITH_HA,
    WITH_REPLICA,
    WITHOUT_REPLICA,
    SetupNeed,
)
from drill.site import Site, SiteGuest

from .registry import scenario
from .steps import subjects_of_node, wait_for_ha_state

_NO_DISK_WORDS = (
    r"(disk|volume|dataset|zvol|subvol).*(not exist|missing|only on|not on|not there|not replicated|is on)",
    r"(without|lacks?|not have|has no) .*(disk|volume|replica)",
    r"local (disk|storage)",
)
_GUEST_ON_OWN_DISK = PLAIN_GUEST.also(ON_OWN_DISK)
_REPLICATED_HA_GUEST = HA_GUEST.also(WITH_REPLICA)
_LONE_ZFS_CONTAINER = PLAIN_CONTAINER.also(ON_ZFS).also(WITHOUT_REPLICA)
_VM_ON_OWN_DISK = PLAIN_VM.also(ON_OWN_DISK)
_REPLICATED_HA_VM = VM.also(WITH_HA).also(WITH_REPLICA)
_LOCAL_DIRECTORY = SetupNeed("a directory with its own file system", lambda site: bool(_local_directories(site)))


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
    _endure_ha_error(episode, guest, survivor)
    recover()
    episode.wait_for(f"quorum:{guest.home}")
    _bring_home(episode, guest, survivor)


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
    _move_home(episode, guest)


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
    episode.logbook.require(wait_for_ha_state(episode, guest, observer, "error", 480), "HA did not give up")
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


def _local_directories(site: Site) -> list[str]:
    return [storage.name for storage in site.storages if storage.type == "dir" and storage.is_mountpoint]


@scenario(THREE_NODES, _LONE_ZFS_CONTAINER, without=("reboot", "relapse"))
def unreplicated_container_fails_over(episode: Episode) -> None:
    """A container on local ZFS is added to HA without a replication job, and later its node loses power."""
    guest = episode.pick(_LONE_ZFS_CONTAINER)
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
    episode.begin_fault(node, f"{node} loses power, while HA may recover {guest} where its disk is not")
    episode.hardware.cut_power(node)
    _endure_ha_error(episode, guest, episode.pick_node(node))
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
    episode.begin_fault(node, f"{node} is shut down, while HA may recover {guest} where its disk is not")
    intended = set(subjects_of_node(episode, node)) - {guest.subject}
    with episode.logbook.as_role("routine"), episode.logbook.planned(*intended):
        episode.admin.shut_down(node, "shutdown")
    _endure_ha_error(episode, guest, episode.pick_node(node))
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
    _endure_ha_error(episode, guest, episode.pick_node(node))
    episode.guests.request_ha_state(guest, "disabled")
    episode.pause(20)
    # HA may have tried the third node last, which has no replica.
    if (last_tried := episode.guests.node_of(guest)) != target:
        episode.admin.run(target, f"mv {guest.config_on(last_tried)} {guest.config_on(target)}", guest.subject)
        episode.pause(15)
    episode.admin.run(target, f"sed -i /^scsi1:/d {guest.config_on(target)}", guest.subject)
    episode.guests.request_ha_state(guest, "started")
    episode.wait_for(guest.subject)
    episode.hardware.power_on(node)


def _move_home(episode: Episode, guest: SiteGuest) -> None:
    """Power the node with the disk on, and start the guest there."""
    episode.hardware.power_on(guest.home)
    episode.wait_for(f"quorum:{guest.home}")
    _bring_home(episode, guest, episode.pick_node(guest.home))
