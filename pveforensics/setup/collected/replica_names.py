"""Names the datasets that make up a replica, and the names under which they can be set aside."""

import itertools

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.setup.collected.configuration import Configuration
from pveforensics.setup.parts import Guest, NodeDatasets

# Proxmox VE owns every volume with such a name (pve-storage:src/PVE/Storage/ZFSPoolPlugin.pm).
_OWNED = LazyPattern(r"(?:vm|base|subvol|basevol)-(?P<vmid>\d+)-")
_ASIDE = LazyPattern(r"/(?P<prefix>old-(?:\d+-)?)(?:vm|subvol)-\d+-")


def name_aside(listing: NodeDatasets, dataset: str) -> str:
    """Return a new name for a dataset that Proxmox VE does not own and that the node does not list yet."""
    pool, _, name = dataset.rpartition("/")
    prefixes = itertools.chain(["old"], (f"old-{number}" for number in itertools.count(2)))
    candidates = (f"{pool}/{prefix}-{name}" for prefix in prefixes)
    return next(aside for aside in candidates if aside not in listing.datasets and aside not in listing.snapshots)


def name_clone(aside: str) -> str:
    """Return the name for a clone of a dataset that was set aside. No part of it reads like the name of a disk."""
    pool, _, name = aside.rpartition("/")
    return pool + "/" + _OWNED.sub(r"clone-\g<vmid>-", name, count=1)


def renamed_together(listing: NodeDatasets, saved: str) -> dict[str, str]:
    """Return the new name of each dataset that was set aside with the prefix of the `saved` ones, if they share one."""
    stems = {found[0]: found["prefix"] for found in _ASIDE.finditer(saved)}
    if len(stems) != 1:
        return {}
    stem, prefix = stems.popitem()
    # A return to the saved disks leaves the ones that they have replaced.
    asides = (name for name in {*listing.datasets, *listing.snapshots} if stem in name and "-replaced" not in name)
    return {aside.replace(stem, stem.replace(prefix, "")): aside for aside in sorted(asides)}


def replaceable_datasets(configuration: Configuration, guest: Guest, job: str, source: str, target: str) -> list[str]:
    """Return the sorted datasets of a guest's replica on `target` that a full sync from `source` would replace.

    The result is empty if the storage of any disk is unknown, or if the source lacks a disk.
    """
    disks = [disk for disk in guest.disks if disk.replicated and _is_owned(disk.name, guest)]
    data_disks = [disk for disk in disks if disk.kind not in ("cdrom", "cloudinit")]
    for disk in data_disks:
        if configuration.storage(disk.storage) is None or configuration.holds(source, disk) is False:
            return []
    configured = {configuration.dataset(disk) for disk in data_disks if configuration.holds(target, disk) is not False}
    pools = {configuration.dataset(disk).rpartition("/")[0] for disk in disks}
    # A run also replaces or deletes the job's other volumes, such as the memory image of a snapshot.
    listed = configuration.listing(target).datasets_of_job(job)
    others = {name for name in listed if name.rpartition("/")[0] in pools and _is_owned(name, guest)}
    return sorted(filter(None, configured | others))


def set_aside_datasets(listing: NodeDatasets, guest: Guest, job: str) -> list[str]:
    """Return the sorted datasets that have snapshots of a job, and a prefix before the name of a disk of its guest."""
    leaves = ((dataset, dataset.rpartition("/")[2]) for dataset in listing.datasets_of_job(job))
    disks = ((dataset, _OWNED.search(leaf)) for dataset, leaf in leaves)
    return sorted(dataset for dataset, disk in disks if disk and disk.start() > 0 and disk["vmid"] == guest.vmid)


def _is_owned(volume: str, guest: Guest) -> bool:
    found = _OWNED.match(volume.rpartition("/")[2])
    return found is not None and found["vmid"] == guest.vmid
