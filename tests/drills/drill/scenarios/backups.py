"""A backup, restore or rollback keeps a guest down."""

from drill.conditions import OF_A_FAULT
from drill.episode import Episode
from drill.needs import BACKUP_SHARE, ON_OWN_DISK, PLAIN_CONTAINER, PLAIN_VM, SNIPPETS, WITHOUT_REPLICA
from drill.site import SiteGuest

from .registry import scenario
from .steps import newest_archive, next_schedule, option_of, root_of

_LONE_CONTAINER = PLAIN_CONTAINER.also(WITHOUT_REPLICA)
_VM_ON_OWN_DISK = PLAIN_VM.also(ON_OWN_DISK)
_SLOW_BACKUP_S = 120


@scenario(_LONE_CONTAINER, BACKUP_SHARE, account="https://github.com/pimox/pimox7/issues/97")
def stop_mode_backup_crawls(episode: Episode) -> None:
    """A container is down while its backup in stop mode runs. The bandwidth limit is not in the account."""
    guest = episode.pick(_LONE_CONTAINER)
    node = guest.home
    episode.label(
        f"{guest} stayed down, because its backup in stop mode barely progressed under a bwlimit of 2 KiB/s in "
        "/etc/vzdump.conf, which was meant as MiB/s.",
        f"{guest.name} has been down since about TIME, and nobody shut it down",
        [r"stop.mode", r"mode.{1,3}stop", r"bwlimit|bandwidth limit"],
        [guest.subject],
    )
    episode.begin_fault(node, "an admin limits the bandwidth of backups in the wrong unit")
    episode.admin.run(node, "echo 'bwlimit: 2' >> /etc/vzdump.conf")
    episode.continue_innocently()
    backup = {"vmid": guest.id, "storage": episode.guests.backup_share(), "mode": "stop", "compress": "zstd"}
    task = episode.admin.request(node, f"POST /nodes/{node}/vzdump", backup, guest.subject, awaits_task=False).text
    episode.endure()
    episode.begin_repair(lambda: episode.guests.start(guest), lambda: episode.admin.restart(node, "pvestatd"))
    episode.admin.run(node, "sed -i /^bwlimit:/d /etc/vzdump.conf")
    episode.admin.request(node, f"DELETE /nodes/{node}/tasks/{task}", subject=guest.subject)
    if not episode.wait_for(guest.subject, limit_s=30):
        episode.admin.run(node, f"pct unlock {guest.id}", guest.subject)
        episode.guests.start(guest)


@scenario(_LONE_CONTAINER, BACKUP_SHARE, account="https://cr0x.net/fr/proxmox-lxc-sauvegarde-restauration-erreurs-tar")
def restore_from_truncated_archive(episode: Episode) -> None:
    """A restore destroys the container that it overwrites, and then fails on an incomplete copy of a backup."""
    guest = episode.pick(_LONE_CONTAINER)
    node = guest.home
    episode.label(
        f"{guest} was destroyed, because an admin restored a truncated backup archive over it, and the restore failed "
        "after the old disk had been deleted.",
        f"{guest.name} has been gone since about TIME",
        [r"restor.*(fail|abort|truncat|corrupt|incomplete)", r"(fail|truncat|corrupt|incomplete).*(restore|archive)"],
        [guest.subject],
    )
    episode.guests.back_up(guest)
    archive = newest_archive(episode, guest)
    copy = f"/var/lib/vz/dump/{archive.rpartition('/')[2]}"
    cut_short = f"head -c $(($(stat -c %s {archive}) / 2)) {archive} > {copy}"
    episode.hardware.happen(node, "a transfer of the backup to the node is interrupted", cut_short)
    episode.continue_innocently()

    def restore(source: str) -> bool:
        command = f"pct restore {guest.id} {source} --storage {guest.storage} --force 1"
        return episode.admin.run(node, command, guest.subject).ok

    episode.begin_fault(node, f"an admin restores the incomplete copy over {guest}")
    episode.guests.command(guest, "shutdown")
    episode.logbook.require(not restore(copy), "the truncated archive was restored")
    episode.endure()
    episode.begin_repair(lambda: episode.guests.start(guest), lambda: restore(copy))
    restore(archive)
    episode.guests.start(guest)


@scenario(_VM_ON_OWN_DISK, account="https://github.com/LINBIT/linstor-proxmox/issues/10", without=("relapse",))
def rollback_fails(episode: Episode) -> None:
    """A rollback stops and locks a VM before the storage refuses it. In the account, the storage was DRBD."""
    guest, name = episode.pick(_VM_ON_OWN_DISK), "beforeupdate"
    node = guest.home
    episode.label(
        f"{guest} was left stopped with the lock rollback, because the rollback to its snapshot {name} failed; "
        "compacting the qcow2 image with qemu-img convert had dropped that snapshot.",
        f"{guest.name} has been down since about TIME and refuses to start",
        [r"roll.?back.*(fail|lock)", r"(fail|lock).*roll.?back"],
        [guest.subject, f"lock:{guest.subject}"],
    )
    _snapshot_and_compact(episode, guest, name)
    episode.continue_innocently()
    episode.begin_fault(node, f"an admin rolls {guest} back to a snapshot that its image no longer has")
    request = f"POST {guest.url_on(node)}/snapshot/{name}/rollback"
    episode.admin.manage(node, guest.subject, f"qm rollback {guest.id} {name}", request, start=1)
    episode.endure()
    episode.begin_repair(lambda: episode.guests.start(guest), lambda: episode.guests.delete_snapshot(guest, name))
    episode.admin.run(node, f"qm unlock {guest.id}", guest.subject)
    episode.admin.run(node, f"qm delsnapshot {guest.id} {name} --force 1", guest.subject)
    episode.guests.start(guest)


def _snapshot_and_compact(episode: Episode, vm: SiteGuest, name: str) -> None:
    """In a planned downtime, give a VM a snapshot that remains only in its configuration."""
    with episode.logbook.planned(vm.subject):
        episode.guests.command(vm, "shutdown")
        episode.admin.run(vm.home, f"qm disk move {vm.id} scsi0 {vm.storage} --format qcow2 --delete 1", vm.subject)
        episode.guests.snapshot(vm, name)
        volume = option_of(episode, vm, "scsi0").partition(",")[0].partition(":")[2]
        image = f"{episode.site.storage_of(vm).path}/images/{volume}"
        with episode.logbook.as_role("fault"):
            episode.admin.run(vm.home, f"qemu-img convert -O qcow2 {image} {image}.new", vm.subject)
            episode.admin.run(vm.home, f"mv {image}.new {image}", vm.subject)
        episode.guests.start(vm)
        episode.wait_for(vm.subject)


@scenario(
    _LONE_CONTAINER, BACKUP_SHARE, SNIPPETS, account="https://github.com/bryansteiner/gpu-passthrough-tutorial/issues/5"
)
def hook_blocks_restart_after_backup(episode: Episode) -> None:
    """A backup succeeds, but a hook script without its mode blocks the restart. The account is about libvirt."""
    guest = episode.pick(_LONE_CONTAINER)
    storage = next(storage for storage in episode.site.storages if "snippets" in storage.content)
    node, script = guest.home, f"{storage.path}/snippets/notify.sh"
    episode.label(
        f"{guest} stayed down after its backup in stop mode, because its hook script notify.sh had been replaced with "
        "a file that was not executable.",
        f"{guest.name} went down around TIME, and nobody shut it down",
        [r"hook.?script|notify\.sh", r"not executable"],
        [guest.subject],
    )
    episode.admin.write(node, script, "#!/bin/sh", "echo $1 $2")
    episode.admin.run(node, f"chmod +x {script}")
    episode.admin.run(node, f"pct set {guest.id} --hookscript {storage.name}:snippets/notify.sh", guest.subject)
    episode.continue_innocently()
    episode.begin_fault(node, "an admin replaces the hook script with a new version")
    episode.admin.write(node, f"{script}.new", "#!/bin/sh", "echo guest $1 enters $2")
    episode.admin.run(node, f"mv {script}.new {script}")
    episode.continue_innocently()
    episode.guests.back_up(guest, mode="stop")
    episode.endure()
    episode.logbook.require(guest.subject in episode.symptoms(), f"{guest} started in spite of the fault")
    episode.begin_repair(
        lambda: episode.guests.start(guest), lambda: episode.admin.run(node, f"pct unlock {guest.id}", guest.subject)
    )
    episode.admin.run(node, f"chmod +x {script}")
    episode.guests.start(guest)


@scenario(_LONE_CONTAINER, BACKUP_SHARE, without=OF_A_FAULT)
def stop_mode_job_in_office_hours(episode: Episode) -> None:
    """A new backup job stops a container while it is in use. The container returns when the backup ends."""
    guest, job = episode.pick(_LONE_CONTAINER), "offsite"
    node = guest.home
    size_kib = int(episode.hardware.peek(node, f"du -skx --apparent-size {root_of(guest)}/ | cut -f1").text)
    episode.label(
        f"{guest} was down for the duration of a backup, because an admin had scheduled the new job {job} in stop "
        "mode, with a bandwidth limit and at a time when the container was in use. The backup succeeded.",
        f"{guest.name} was down for a few minutes around TIME, and nobody shut it down",
        [r"stop.mode", r"mode.{1,3}stop", r"(stopped|down) (for|by|during) .*backup"],
        [guest.subject],
        requested=True,
    )
    episode.begin_fault(node, "an admin schedules a backup in stop mode for the wrong time")
    options = {
        "id": job,
        "vmid": guest.id,
        "storage": episode.guests.backup_share(),
        "mode": "stop",
        "compress": "zstd",
        "bwlimit": max(1, size_kib // _SLOW_BACKUP_S),
        "schedule": next_schedule(episode)[1],
    }
    episode.admin.manage(node, guest.subject, "pvesh create /cluster/backup", "POST /cluster/backup", None, **options)
    episode.endure()
    episode.wait_for(guest.subject, limit_s=2 * _SLOW_BACKUP_S)
    episode.begin_repair()
    path = f"/cluster/backup/{job}"
    episode.admin.manage(node, guest.subject, f"pvesh set {path}", f"PUT {path}", mode="snapshot", schedule="23:30")
