"""A node loses a storage although the disk or server behind it works."""

from drill.episode import Episode
from drill.needs import (
    NAS_VM,
    ON_OWN_DISK,
    ON_ZFS,
    ONE_NODE,
    PLAIN_CONTAINER,
    PLAIN_GUEST,
    PLAIN_VM,
    SEVERAL_NODES,
    WITHOUT_HA,
    WITHOUT_REPLICA,
    GuestNeed,
)
from drill.site import SiteGuest

from .registry import scenario
from .steps import fail_to_restart, listed, reboot_into_fault, wait_for_autostart

_PLAIN_NAS_VM = NAS_VM.also(WITHOUT_HA)
_GUEST_ON_OWN_DISK = PLAIN_GUEST.also(ON_OWN_DISK)
_VM_ON_ZFS = PLAIN_VM.also(ON_ZFS)
_GUEST_ON_DATA_POOL = PLAIN_GUEST.also(ON_ZFS).also(
    GuestNeed("outside the root pool", lambda site, guest: site.storage_of(guest).pool_name != "rpool")
)
_LONE_CONTAINER = PLAIN_CONTAINER.also(WITHOUT_REPLICA)
_LONE_GUEST = PLAIN_GUEST.also(WITHOUT_REPLICA)


@scenario(_PLAIN_NAS_VM, account="https://cr0x.net/es/proxmox-nfs-stale-file-handle-evitar")
def nas_handles_stale(episode: Episode) -> None:
    """The file system behind an export is replaced, so the NAS responds but rejects all file handles."""
    guest = episode.pick(_PLAIN_NAS_VM)
    share = episode.site.storage_of(guest)
    dependents = [other for other in episode.site.guests if other.storage == share.name]
    episode.label(
        f"{listed(dependents)} could not write to disk, because the export of the NFS storage {share.name} had been "
        "changed on the NAS, which stayed online but rejected all file handles as stale.",
        f"{guest.name} has been throwing disk errors since about TIME, but the NAS is up",
        [r"stale (NFS |file )*(handle|mount)", r"(handle|mount)s? .*stale", r"ESTALE"],
        [guest.subject, *episode.on_each_node(f"storage:{share.name}@")],
    )
    episode.begin_fault(None, "the file system behind the export is replaced")
    episode.hardware.set_nas("stale", share)
    episode.endure()
    episode.begin_repair(
        lambda: episode.admin.restart(guest.home, "pvestatd"),
        lambda: episode.admin.run(guest.home, f"umount {share.path}", share.subject_on(guest.home)),
    )
    episode.hardware.set_nas("ok", share)


@scenario(ONE_NODE, _GUEST_ON_OWN_DISK, account="https://blog.c0xl.ch/p/proxmox-recovery")
def data_disk_not_mounted(episode: Episode) -> None:
    """A data disk is not mounted at boot. Here its fstab entry is commented out; in the account, the mount failed."""
    guest = episode.pick(_GUEST_ON_OWN_DISK)
    node, storage = guest.home, episode.site.storage_of(guest)
    subject = storage.subject_on(node)
    dependents = [other for other in episode.site.guests if other.storage == storage.name]
    expected = [subject, *(dependent.subject for dependent in dependents)]
    episode.label(
        f"{listed(dependents)} did not start after a planned reboot, because the entry for {storage.path} had been "
        f"commented out in /etc/fstab, so the storage {storage.name} was not mounted.",
        f"{guest.name} did not come back after the reboot around TIME",
        [r"fstab", rf"\b{storage.name}\b.*(not|failed to) (be )?mount", rf"(not|failed to) mount.*\b{storage.name}\b"],
        expected,
    )
    episode.begin_fault(node, "an admin comments out the wrong line of /etc/fstab")
    episode.admin.run(node, rf"sed -i.bak '\,\s{storage.path}\s,s/^/#/' /etc/fstab")
    episode.continue_innocently()
    with episode.logbook.planned(*episode.probe.latest.keys() - expected):
        episode.admin.reboot(node)
        episode.wait_for(f"web:{node}")
    episode.endure()
    episode.begin_repair(lambda: episode.guests.start(guest), lambda: episode.admin.run(node, "mount -a", subject))
    episode.admin.run(node, "mv /etc/fstab.bak /etc/fstab")
    episode.admin.run(node, "systemctl daemon-reload")
    episode.admin.run(node, f"mount {storage.path}", subject)
    for dependent in dependents:
        episode.guests.start(dependent)


@scenario(_LONE_GUEST, account="https://github.com/proxmox/pve-storage/issues/7")
def storage_section_skipped(episode: Episode) -> None:
    """A blank line makes a section of storage.cfg invalid. In the account, a content type did that."""
    guest = episode.pick(_LONE_GUEST)
    node, storage, config = guest.home, episode.site.storage_of(guest), "/etc/pve/storage.cfg"
    episode.label(
        f"{guest} did not start, because a manual edit had left a blank line in the section of its storage "
        f"{storage.name} in storage.cfg, so Proxmox VE skipped that section.",
        f"{guest.name} did not start around TIME, and a storage is missing from the GUI",
        [r"storage\.cfg", r"storage (configuration|definition)"],
        [guest.subject],
    )
    episode.admin.run(node, f"cp {config} /root/storage.cfg.bak")
    episode.begin_fault(node, "an admin leaves a blank line in storage.cfg")
    episode.admin.run(node, f"sed -i '/^{storage.type}: {storage.name}$/G' {config}", storage.subject_on(node))
    fail_to_restart(episode, guest)
    episode.admin.run(node, f"cp /root/storage.cfg.bak {config}", storage.subject_on(node))
    episode.guests.start(guest)


@scenario(ONE_NODE, _VM_ON_ZFS, account="https://github.com/SaumonNet/proxmox-nixos/issues/122")
def pool_not_ready_at_boot(episode: Episode) -> None:
    """A ZFS storage cannot be activated until after the autostart. The account's log suggests a missing zpool."""
    guest = episode.pick(_VM_ON_ZFS)
    node, storage = guest.home, episode.site.storage_of(guest)
    subject, program = storage.subject_on(node), "/usr/sbin/zpool"
    dependents = [other for other in episode.site.guests if other.storage == storage.name]
    episode.label(
        f"{listed(dependents)} did not start after a planned reboot, because the storage {storage.name} could not be "
        "activated while the zpool command was missing. The storage recovered soon, but nothing retried the starts.",
        f"{guest.name} did not come back after the reboot around TIME",
        [r"zpool", r"not (be )?activate", rf"{storage.name}\b.*(unavailable|not available|inactive|offline)"],
        [dependent.subject for dependent in dependents],
    )
    episode.begin_fault(node, "the zpool command is missing during a planned reboot")
    episode.hardware.happen(node, "an update takes zpool away", f"mv {program} {program}.new", subject)
    # The probe checks only storages that are mounted.
    storage_is_back = episode.logbook.infer(subject, "failing")
    reboot_into_fault(episode, node)
    wait_for_autostart(episode, node)
    with episode.logbook.as_role("repair"):
        episode.hardware.happen(node, "the update puts zpool back", f"mv {program}.new {program}", subject)
    storage_is_back()
    episode.endure()
    episode.logbook.require(episode.needs_repair(guest.subject), f"{guest} started in spite of the fault")
    episode.begin_repair(lambda: episode.admin.restart(node, "pvestatd"))
    for dependent in dependents:
        episode.guests.start(dependent)


@scenario(SEVERAL_NODES, _LONE_CONTAINER)
def storage_excludes_own_node(episode: Episode) -> None:
    """The node list of a storage leaves out the node of a guest, which shows at its next start."""
    guest = episode.pick(_LONE_CONTAINER)
    other = episode.pick_node(guest.home)
    command, request = f"pvesm set {guest.storage}", f"PUT /storage/{guest.storage}"
    subject = episode.site.storage_of(guest).subject_on(guest.home)
    episode.label(
        f"{guest} did not start on {guest.home} after a shutdown, because an admin had restricted its storage "
        f"{guest.storage} to {other}.",
        f"{guest.name} did not start around TIME",
        [r"not available on", r"restrict|limited to", r"node list"],
        [guest.subject],
    )
    episode.begin_fault(other, "an admin restricts a storage to the wrong node")
    episode.admin.manage(other, subject, command, request, nodes=other)
    fail_to_restart(episode, guest)
    if any(name.startswith("replication:") for name in episode.probe.troubles()):
        episode.logbook.sequels.append("Replication jobs on that storage failed for the same reason.")
    episode.admin.manage(other, subject, command, request, delete="nodes")
    episode.guests.start(guest)


def _guests_beside(episode: Episode, guest: SiteGuest) -> list[SiteGuest]:
    """Return the guests that have the node and the storage of this one, including itself."""
    return [other for other in episode.site.guests_on(guest.home) if other.storage == guest.storage]


def _botch_storage_work(episode: Episode, guests: list[SiteGuest], mistake: str, repair: str) -> None:
    """Shut the guests of a storage down for a command, after which they do not start until the other has run."""
    first = guests[0]
    node, subject = first.home, episode.site.storage_of(first).subject_on(first.home)
    with episode.logbook.as_role("routine"):
        for guest in guests:
            episode.guests.command(guest, "shutdown")
    episode.logbook.require(episode.admin.run(node, mistake, subject).ok, f"`{mistake}` failed")
    if not episode.site.storage_of(first).is_mounted:
        # The probe checks only storages that are mounted.
        episode.logbook.infer(subject, "failing")
    episode.continue_innocently()
    episode.logbook.require(not episode.guests.start(first).ok, f"{first} started without its storage")
    episode.endure(seconds=(25, 45))
    episode.begin_repair(lambda: episode.guests.start(first), lambda: episode.admin.restart(node, "pvestatd"))
    episode.admin.run(node, repair, subject)
    episode.logbook.end_inferred(subject)
    for guest in guests:
        episode.guests.start(guest)


@scenario(_GUEST_ON_OWN_DISK)
def data_disk_left_unmounted(episode: Episode) -> None:
    """The file system of a directory storage is unmounted for a check, and not mounted again."""
    guest = episode.pick(_GUEST_ON_OWN_DISK)
    storage, guests = episode.site.storage_of(guest), _guests_beside(episode, guest)
    episode.label(
        f"{listed(guests)} stayed down after a shutdown for maintenance, because an admin had unmounted {storage.path} "
        f"and not mounted it again, so the storage {storage.name} was offline.",
        f"{guest.name} did not come back after the maintenance around TIME",
        [r"unmounted|umount", r"not (be )?mounted"],
        [storage.subject_on(guest.home), *(other.subject for other in guests)],
    )
    episode.begin_fault(guest.home, "an admin unmounts a data disk for a check, and forgets it")
    _botch_storage_work(episode, guests, f"umount {storage.path}", f"mount {storage.path}")


@scenario(ONE_NODE, _GUEST_ON_DATA_POOL, without=("reboot",))
def pool_renamed(episode: Episode) -> None:
    """A ZFS pool is imported under a new name, while storage.cfg keeps the old one."""
    guest = episode.pick(_GUEST_ON_DATA_POOL)
    guests = _guests_beside(episode, guest)
    pool = episode.site.storage_of(guest).pool_name
    renamed = f"{pool}-ssd"
    episode.label(
        f"{listed(guests)} stayed down after a shutdown for maintenance, because an admin had imported the pool {pool} "
        f"as {renamed}, while the storage {guest.storage} still had the old name.",
        f"{guest.name} did not come back after the maintenance around TIME",
        [renamed, r"renam", r"no such pool|pool.*(not|failed to) (be )?import"],
        [other.subject for other in guests],
    )

    def rename(old: str, new: str) -> str:
        return f"zpool export {old} && zpool import {old} {new}"

    episode.begin_fault(guest.home, "an admin renames a pool")
    _botch_storage_work(episode, guests, rename(pool, renamed), rename(renamed, pool))
