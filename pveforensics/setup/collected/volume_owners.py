"""Tells what a file that `zpool status -v` lists is to its guest: a disk in use, a replica, or a copy that nothing uses."""

from collections.abc import Collection
from posixpath import basename

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.setup.collected.configuration import Configuration
from pveforensics.setup.collected.replica_names import name_aside
from pveforensics.setup.parts import Disk, Guest, VolumeOwner

_VOLUME = LazyPattern(r"\b(?P<kind>vm|subvol|base)-(?P<vmid>\d{3,9})-(?:disk|state|cloudinit)[\w.-]*")


def find_volume_owner(configuration: Configuration, node: str, pool: str, file: str) -> VolumeOwner | None:
    """Return the owner of a file such as `tank/vm-100-disk-0@daily:<0x1>` or `/tank/subvol-200-disk-0/etc/hosts`."""
    found = _VOLUME.search(file)
    if found is None:
        return None
    guest = configuration.guest_of(found["vmid"])
    if guest is None:
        return VolumeOwner(f"{'ct' if found['kind'] == 'subvol' else 'vm'}:{found['vmid']}")
    disks = {configuration.dataset(disk): disk for disk in guest.disks if disk.name == found[0]}
    # The pool can be exported to the guest's node, and a guest that was moved without its disk has no other copy.
    lacks_own_copy = any(configuration.holds(guest.current_node, disk) is False for disk in disks.values())
    if not disks or "" in disks or lacks_own_copy:
        return VolumeOwner(guest.sid)
    dataset = _find_dataset(disks, pool, file[: found.end()])
    if not dataset:
        return VolumeOwner(guest.sid, is_in_use=False)
    is_elsewhere = guest.current_node != node and node in configuration.nodes
    return _owner_of_copy(configuration, guest, disks[dataset], node) if is_elsewhere else VolumeOwner(guest.sid)


def _find_dataset(datasets: Collection[str], pool: str, volume: str) -> str:
    """Return the dataset that a status names. A mount point shows only the last part of that name."""
    if not volume.startswith("/"):
        return volume if volume in datasets else ""
    in_pool = (dataset for dataset in datasets if dataset.startswith(f"{pool}/"))
    return next((dataset for dataset in in_pool if basename(dataset) == basename(volume)), "")


def _owner_of_copy(configuration: Configuration, guest: Guest, disk: Disk, node: str) -> VolumeOwner:
    """Return the owner of a disk's dataset on a node that does not have the guest. A failover reverses a job."""
    jobs = [job for job in configuration.jobs_of(guest.vmid) if node in (job.target, job.source)]
    if not jobs or not disk.replicated:
        return VolumeOwner(guest.sid, is_in_use=False)
    dataset = configuration.dataset(disk)
    return VolumeOwner(
        guest.sid,
        is_in_use=False,
        job=min(jobs, key=lambda job: job.target != node).id,
        source=guest.current_node,
        dataset=dataset,
        aside=name_aside(configuration.listing(node), dataset),
    )
