"""Nothing fails while administrators look after accounts, storages, guests and nodes."""

from drill.episode import Episode
from drill.needs import BACKUP_SHARE, NAS_VM, NO_HA, ON_ZFS, PLAIN_CONTAINER, QDEVICE_PAIR, WITHOUT_REPLICA
from drill.scenarios.registry import scenario
from drill.scenarios.steps import SPARE_ID, retry_replication, subjects_of_node, wait_for_autostart

_CONTAINER_ON_ZFS = PLAIN_CONTAINER.also(ON_ZFS)
_LONE_CONTAINER = PLAIN_CONTAINER.also(WITHOUT_REPLICA)


def _run_each(episode: Episode, node: str, *commands: str, subject: str | None = None) -> None:
    """Type commands that must all succeed."""
    for command in commands:
        episode.logbook.require(episode.admin.run(node, command, subject).ok, f"`{command}` failed")
        episode.pause(4, 12)


@scenario()
def contractor_access_granted_and_revoked(episode: Episode) -> None:
    """A contractor gets an account, a role and an API token, and loses them when the work is done."""
    node, user = episode.pick_node(), "contractor@pve"
    episode.label(
        f"Nothing failed: an admin created the user {user} with read access and an API token, and later removed the "
        "token and the permission and disabled the account.",
        "we changed some permissions today; did that break anything?",
    )
    permission = "/vms --groups external --roles PVEAuditor"
    _run_each(
        episode,
        node,
        "pveum group add external",
        f"pveum user add {user} --groups external",
        f"pveum acl modify {permission}",
        f"pveum user token add {user} inventory --privsep 0",
    )
    episode.collect_midway()
    episode.continue_innocently()
    _run_each(
        episode,
        node,
        f"pveum user token remove {user} inventory",
        f"pveum acl delete {permission}",
        f"pveum user modify {user} --enable 0",
    )


@scenario(_CONTAINER_ON_ZFS, BACKUP_SHARE)
def pool_scrubbed_and_backups_pruned(episode: Episode) -> None:
    """The monthly care of the storages: a scrub, a fresh backup, and the removal of older ones."""
    guest, share = episode.pick(_CONTAINER_ON_ZFS), episode.guests.backup_share()
    node, pool = guest.home, episode.site.storage_of(guest).pool_name
    episode.label(
        f"Nothing failed: an admin scrubbed {pool}, backed up {guest}, and pruned its backups on {share} to the "
        "newest one.",
        "the disks were busy today and some backups are gone; is anything wrong?",
    )
    _run_each(episode, node, f"zpool scrub {pool}", "pvesm status")
    episode.logbook.require(episode.guests.back_up(guest).ok, f"{guest} has no backup")
    episode.collect_midway()
    _run_each(episode, node, f"pvesm prune-backups {share} --vmid {guest.id} --keep-last 1", f"zpool status {pool}")


@scenario(_LONE_CONTAINER)
def staging_container_cloned(episode: Episode) -> None:
    """A container is shut down for a moment to be cloned, and the clone is prepared for later use."""
    guest = episode.pick(_LONE_CONTAINER)
    node, clone = guest.home, f"ct:{SPARE_ID}"
    episode.label(
        f"Nothing failed: {guest} was shut down as planned, cloned to CT {SPARE_ID}, and started again. The clone was "
        "configured but never started.",
        "we set up a staging system today; did production suffer?",
    )
    with episode.logbook.planned(guest.subject):
        episode.guests.command(guest, "shutdown")
        command = f"pct clone {guest.id} {SPARE_ID} --full 1 --hostname {guest.name}-staging"
        _run_each(episode, node, command, subject=guest.subject)
        episode.guests.start(guest)
        episode.wait_for(guest.subject)
    episode.collect_midway()
    options = "--onboot 0 --tags staging --delete net0"
    _run_each(episode, node, f"pct set {SPARE_ID} {options}", f"pct config {SPARE_ID}", subject=clone)


@scenario(QDEVICE_PAIR, NO_HA, NAS_VM)
def node_of_pair_drained_and_rebooted(episode: Episode) -> None:
    """Without HA, an administrator empties one of two nodes, reboots it, and migrates its guests back."""
    node = episode.pick(NAS_VM).home
    peer, guests = episode.pick_node(node), episode.site.guests_on(node)
    episode.label(
        f"Nothing failed: an admin migrated guests from {node} to {peer}, rebooted {node} as planned, and migrated "
        f"them back. The QDevice kept {peer} quorate.",
        "did the maintenance go well?",
    )

    def migrate_all(target: str) -> None:
        for guest in guests:
            episode.logbook.require(episode.guests.migrate(guest, target), f"{guest} did not arrive on {target}")

    with episode.logbook.planned(*subjects_of_node(episode, node)):
        migrate_all(peer)
        episode.admin.reboot(node)
        wait_for_autostart(episode, node)
        retry_replication(episode)
        episode.wait_until(episode.is_healthy, 240)
        episode.collect_midway()
        migrate_all(node)
        episode.wait_until(episode.is_healthy, 120)
