"""The disk of a guest, or its replica, is missing or cannot be used."""

from drill.episode import Episode
from drill.needs import GUEST, ON_OWN_DISK, ON_ZFS, PLAIN_VM, WITH_REPLICA, WITHOUT_REPLICA
from drill.waiting import wait_between_jobs

from .registry import scenario
from .steps import endure_failing_job, fail_to_restart

_VM_ON_OWN_DISK = PLAIN_VM.also(ON_OWN_DISK)
_VM_ON_ZFS = PLAIN_VM.also(ON_ZFS).also(WITHOUT_REPLICA)
_REPLICATED_GUEST = GUEST.also(WITH_REPLICA)


@scenario(_VM_ON_OWN_DISK, account="https://github.com/bpg/terraform-provider-proxmox/issues/1763")
def disk_destroyed_with_old_vm(episode: Episode) -> None:
    """A VM uses a data disk that still belongs to its predecessor, and the predecessor is destroyed."""
    guest = episode.pick(_VM_ON_OWN_DISK)
    node, old_id = guest.home, max(other.id for other in episode.site.guests) + 20
    image = f"vm-{old_id}-disk-0"
    episode.label(
        f"{guest} did not start, because its data disk {image} had been deleted when VM {old_id}, which still owned "
        "that disk, was destroyed.",
        f"{guest.name} did not start around TIME",
        [image, rf"(destroy|delet|remov).*\b{old_id}\b", r"(disk|volume).*(deleted|missing|not exist)"],
        [guest.subject],
    )
    episode.admin.run(node, f"qm create {old_id} --name {guest.name}-old --scsi0 {guest.storage}:1", f"vm:{old_id}")
    episode.guests.configure(guest, scsi1=f"{guest.storage}:{old_id}/{image}.raw")
    episode.continue_innocently()
    episode.begin_fault(node, f"an admin destroys the old VM {old_id}")
    episode.admin.manage(node, f"vm:{old_id}", f"qm destroy {old_id}", f"DELETE /nodes/{node}/qemu/{old_id}", purge=1)
    fail_to_restart(episode, guest)
    episode.guests.configure(guest, delete="scsi1")
    episode.guests.start(guest)


@scenario(_VM_ON_ZFS, account="https://github.com/fabianishere/pve-edge-kernel/issues/183")
def zvol_link_missing(episode: Episode) -> None:
    """The device link of a zvol disappears, so the start of its VM waits for minutes without an error."""
    guest = episode.pick(_VM_ON_ZFS)
    node, link = guest.home, f"/dev/zvol/{episode.site.dataset_of(guest)}"
    device = episode.hardware.peek(node, f"readlink {link}").text
    episode.label(
        f"The start of {guest} hung after a shutdown, because the device link {link} of its intact zvol was missing.",
        f"{guest.name} did not come back around TIME, and its start task just spins",
        [r"zvol", r"device link"],
        [guest.subject],
    )
    episode.begin_fault(node, f"the link of the zvol disappears when {guest} is shut down")
    with episode.logbook.as_role("routine"):
        episode.guests.command(guest, "shutdown")
    episode.hardware.happen(node, "udev drops the link of the zvol", f"rm {link}", guest.subject)
    episode.pause(5, 15)
    with episode.logbook.as_role("routine"):
        episode.admin.request(node, f"POST {guest.url_on(node)}/status/start", None, guest.subject, awaits_task=False)
    episode.endure()
    episode.begin_repair(lambda: episode.guests.start(guest), lambda: episode.admin.restart(node, "pvestatd"))
    episode.admin.run(node, f"ln -s {device} {link}", guest.subject)
    if not episode.wait_for(guest.subject, limit_s=30):
        episode.guests.start(guest)


@scenario(_REPLICATED_GUEST, account="https://github.com/LINBIT/linstor-proxmox/issues/27")
def storage_restricted_to_source(episode: Episode) -> None:
    """A storage is restricted to one node, so no disk can be sent to another. In the account, a migration failed."""
    guest = episode.pick(_REPLICATED_GUEST)
    node = episode.guests.node_of(guest)
    command, request = f"pvesm set {guest.storage}", f"PUT /storage/{guest.storage}"
    subject = episode.site.storage_of(guest).subject_on(str(guest.replica))
    episode.label(
        f"The replication of {guest} failed, like all jobs on {guest.storage}, because that storage had been "
        f"restricted to {node} and was no longer available on {guest.replica}.",
        f"replication errors for {guest.name} since about TIME",
        [r"not available on", r"restrict|limited to", r"storage\.cfg", r"node list"],
        [guest.replication],
    )
    wait_between_jobs()
    episode.begin_fault(node, "an admin restricts the storage to one node")
    episode.admin.manage(node, subject, command, request, nodes=node)
    endure_failing_job(episode, guest)
    episode.admin.manage(node, subject, command, request, delete="nodes")


@scenario(_REPLICATED_GUEST, account="https://github.com/jimsalterjrs/sanoid/issues/629")
def replica_snapshot_held(episode: Episode) -> None:
    """A held snapshot on the target blocks the rollback that precedes each receive. In the account, syncoid sent."""
    guest = episode.pick(_REPLICATED_GUEST)
    target, snapshot = str(guest.replica), f"{episode.site.dataset_of(guest)}@offsite"
    episode.label(
        f"The replication of {guest} failed, because an admin had taken and held the snapshot {snapshot} on {target}, "
        "so zfs receive could not roll the replica back.",
        f"replication errors for {guest.name} since about TIME",
        [r"\bh[eo]ld\b.*snapshot|snapshot.*\bh[eo]ld\b", r"@offsite", r"dataset.*busy"],
        [guest.replication],
    )
    wait_between_jobs()
    episode.begin_fault(target, "an admin takes and holds a snapshot of the replica for an off-site copy")
    episode.admin.run(target, f"zfs snapshot {snapshot}", guest.replication)
    episode.admin.run(target, f"zfs hold keep {snapshot}", guest.replication)
    endure_failing_job(episode, guest)
    episode.admin.run(target, f"zfs release keep {snapshot}", guest.replication)
