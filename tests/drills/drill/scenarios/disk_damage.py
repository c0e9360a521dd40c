"""A disk of a node fails, or a file system or an image on it is damaged."""

import re

from drill.episode import Episode
from drill.needs import ON_OWN_DISK, ON_ZFS, ONE_NODE, PLAIN_VM, GuestNeed

from .kernel_log import (
    CRITICAL,
    ERROR,
    INFO,
    WARNING,
    KernelLine,
    device_of,
    log_as_kernel,
    logging_command,
    report_hung_task,
)
from .registry import scenario
from .steps import wait_for_autostart

_VM_ON_OWN_DISK = PLAIN_VM.also(ON_OWN_DISK)
_VM_ON_DATA_POOL = PLAIN_VM.also(ON_ZFS).also(
    GuestNeed(
        "alone on a pool other than the root pool",
        lambda site, guest: (
            site.storage_of(guest).pool_name != "rpool"
            and sum(other.storage == guest.storage for other in site.guests_on(guest.home)) == 1
        ),
    )
)


@scenario(_VM_ON_OWN_DISK, without=("reboot",))
def data_disk_turns_read_only(episode: Episode) -> None:
    """ext4 finds damaged metadata and stops writing. The lab aborts the file system, and logs the reason."""
    guest = episode.pick(_VM_ON_OWN_DISK)
    node, storage = guest.home, episode.site.storage_of(guest)
    subject, path = storage.subject_on(node), str(storage.path)
    device = device_of(episode, node, path)
    episode.label(
        f"{guest} could not write to its disk, because ext4 had found a damaged block bitmap on {device} and made the "
        f"file system of the storage {storage.name} read-only.",
        f"{guest.name} has been throwing disk errors since about TIME",
        [r"read.only", r"ext4.*(error|damage|corrupt)", r"file ?system.*(error|damage|corrupt)"],
        [guest.subject],
    )
    episode.begin_fault(node, "ext4 finds damaged metadata on the data disk")
    # In a container, anything but a loop device could be a file system of the lab's own host.
    abort = f"findmnt -fno MAJ:MIN --mountpoint {path} | grep -q '^ *7:' && mount -o remount,abort {path}"
    aborted = episode.hardware.happen(node, f"ext4 aborts its journal on {path}", abort, subject)
    episode.logbook.require(aborted.ok, f"{path} was not aborted")
    # The probe does not write to storages.
    storage_is_back = episode.logbook.infer(subject, "failing")
    finding = "ext4_validate_block_bitmap:423: comm kvm: bg 3: bad block bitmap checksum"
    log_as_kernel(
        episode,
        node,
        (CRITICAL, f"EXT4-fs error (device {device}): {finding}"),
        (ERROR, f"Aborting journal on device {device}-8."),
        (CRITICAL, f"EXT4-fs error (device {device}): ext4_journal_check_start:87: comm kvm: Detected aborted journal"),
        (CRITICAL, f"EXT4-fs ({device}): Remounting filesystem read-only"),
    )
    episode.endure()
    episode.begin_repair(
        lambda: episode.guests.command(guest, "reset"), lambda: episode.admin.restart(node, "pvestatd")
    )
    episode.guests.command(guest, "stop")
    # fsck exits with 1 if it has corrected something.
    for command in (f"umount {path}", f"fsck -fy {path} || test $? = 1", f"mount {path}"):
        episode.admin.run(node, command, subject)
    storage_is_back()
    episode.guests.start(guest)


def _lost_disk_lines(pool: str, port: int, vdev: str) -> list[KernelLine]:
    failure = f"zio pool={pool} vdev={vdev} error=5 type=2"
    return [
        (ERROR, f"ata{port}.00: exception Emask 0x10 SAct 0x0 SErr 0x4890000 action 0xe frozen"),
        (ERROR, f"ata{port}: SError: {{ PHYRdyChg 10B8B LinkSeq DevExch }}"),
        (INFO, f"ata{port}: hard resetting link"),
        (INFO, f"ata{port}: SATA link down (SStatus 0 SControl 300)"),
        (WARNING, f"ata{port}.00: disable device"),
        (WARNING, f"{failure} offset=48318472192 size=16384 flags=1572992"),
        (WARNING, f"{failure} offset=270336 size=8192 flags=721601"),
    ]


@scenario(ONE_NODE, _VM_ON_DATA_POOL, without=("reboot",))
def pool_suspended(episode: Episode) -> None:
    """The disks of a pool drop off their controller. The lab sets the health of its emulated pool and stops QEMU."""
    guest = episode.pick(_VM_ON_DATA_POOL)
    node, storage = guest.home, episode.site.storage_of(guest)
    subject, pool = storage.subject_on(node), storage.pool_name
    health, process = f"/dev/.hw/disk/zfs/{pool}/health", f"$(cat /run/qemu-server/{guest.id}.pid)"
    vdevs = re.findall(r"/dev/\S+", episode.hardware.peek(node, f"zpool status -P {pool}").text) or ["/dev/sdc1"]
    ports = dict(enumerate(vdevs, start=5))
    episode.label(
        f"{guest} froze, because ZFS had suspended the pool {pool} after a loose cable disconnected its SATA storage.",
        f"{guest.name} froze around TIME",
        [rf"(pool|{pool}).*suspend|suspend.*(pool|{pool})", r"SATA link"],
        [guest.subject],
    )
    episode.begin_fault(node, f"a loose cable disconnects the disks of the pool {pool}")
    for port, vdev in ports.items():
        log_as_kernel(episode, node, *_lost_disk_lines(pool, port, vdev))
    suspension = f"WARNING: Pool '{pool}' has encountered an uncorrectable I/O failure and has been suspended."
    log_as_kernel(episode, node, (WARNING, suspension))
    episode.hardware.happen(node, f"ZFS suspends {pool}", f"echo SUSPENDED > {health} && kill -STOP {process}", subject)
    # The probe checks only storages that are mounted.
    storage_is_back = episode.logbook.infer(subject, "hung")
    episode.pause(125, 140)
    frames = ("io_schedule+0x4c/0x80", "cv_wait_common+0xb0/0x140 [spl]", "txg_sync_thread+0x209/0x3b0 [zfs]")
    report_hung_task(episode, node, "txg_sync", "871", *frames)
    episode.endure(seconds=(10, 25))
    episode.begin_repair(
        lambda: episode.guests.command(guest, "reset"), lambda: episode.admin.restart(node, "pvestatd")
    )
    links = [(INFO, f"ata{port}: SATA link up 6.0 Gbps (SStatus 133 SControl 300)") for port in ports]
    episode.hardware.happen(node, "somebody reseats the cable", logging_command(*links), subject)
    episode.pause(10, 20)
    episode.admin.run(node, f"zpool clear {pool}", subject)
    resumption = f"WARNING: Pool '{pool}' was suspended and is being resumed. Failed I/O will be retried."
    log_as_kernel(episode, node, (WARNING, resumption))
    episode.hardware.peek(node, f"echo ONLINE > {health}; kill -CONT {process}")
    storage_is_back()


@scenario(ONE_NODE, _VM_ON_OWN_DISK, without=("relapse",))
def power_loss_damages_qcow2(episode: Episode) -> None:
    """A power failure destroys the header of a VM's second disk."""
    guest = episode.pick(_VM_ON_OWN_DISK)
    node, image = guest.home, f"vm-{guest.id}-disk-1.qcow2"
    path = f"{episode.site.storage_of(guest).path}/images/{guest.id}/{image}"
    episode.admin.run(node, f"pvesm alloc {guest.storage} {guest.id} {image} 1G", guest.subject)
    episode.guests.configure(guest, scsi1=f"{guest.storage}:{guest.id}/{image}")
    episode.label(
        f"A power failure stopped {node} and all its guests. {guest} did not start afterward, because the failure had "
        f"destroyed the header of its data disk {image}.",
        f"{guest.name} has been down since the power failure around TIME",
        [r"not in qcow2 format", r"(image|qcow2|header|disk).*(damaged|corrupt)", r"(damaged|corrupt).*(image|disk)"],
        [guest.subject, f"node:{node}"],
    )
    episode.continue_innocently()
    episode.begin_fault(node, "a power failure damages a disk image")
    # The guest does not use this disk, so QEMU does not write the header again.
    damaged = episode.hardware.peek(node, f"dd if=/dev/zero of={path} bs=4096 count=1 conv=notrunc,nocreat,fsync")
    episode.logbook.require(damaged.ok, f"{image} was not damaged")
    episode.hardware.cut_power(node)
    episode.wait_for(f"node:{node}", "down")
    episode.pause(30, 50)
    with episode.logbook.as_role("repair"):
        episode.hardware.power_on(node)
    wait_for_autostart(episode, node)
    episode.endure()
    episode.logbook.require(episode.needs_repair(guest.subject), f"{guest} started in spite of the fault")
    episode.begin_repair(lambda: episode.guests.start(guest), lambda: episode.admin.restart(node, "pvedaemon"))
    episode.guests.configure(guest, delete="scsi1")
    episode.guests.start(guest)
