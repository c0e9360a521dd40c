"""Compares the copies of a guest's disks that outlive its node: on shared storage, in a replica and in a backup."""

import math
from collections.abc import Sequence
from typing import NamedTuple

from pveforensics.outlook.placement.checks import PlacementCheck
from pveforensics.setup.parts import Disk, Guest

_FIRMWARE = ("efi", "tpm")
_WORTH_A_RESTORE_S = 3600
"""A restore takes long, so it replaces a replica only if the backup is this much newer."""


class SurvivingDisks(NamedTuple):
    """The volumes of a guest by what one other node has of them. `replica_age_s` is infinite if nothing limits it."""

    shared: Sequence[Disk]
    replicated: Sequence[Disk]
    lost: Sequence[Disk]
    replica_age_s: float

    @property
    def lost_data(self) -> list[str]:
        """The keys of the lost volumes without which the guest cannot work."""
        return [disk.key for disk in self.lost if disk.kind not in _FIRMWARE]

    @property
    def lost_firmware(self) -> list[str]:
        """The keys of the lost EFI and TPM volumes."""
        return [disk.key for disk in self.lost if disk.kind in _FIRMWARE]

    @property
    def data(self) -> list[Disk]:
        """The volumes with data that the node has."""
        return [disk for disk in (*self.shared, *self.replicated) if disk.kind not in _FIRMWARE]

    def may_be_older_than(self, backup_age_s: float) -> bool:
        """Return whether a replica may lack writes that a backup of this age has."""
        return bool(self.replicated) and backup_age_s < self.replica_age_s

    def is_replaced_by(self, backup_age_s: float) -> bool:
        """Return whether a backup of this age is clearly the best copy of every volume."""
        is_much_newer = backup_age_s + _WORTH_A_RESTORE_S < self.replica_age_s < math.inf
        return is_much_newer and all(disk in self.replicated and _is_backed_up(disk) for disk in self.data)


def find_surviving_disks(guest: Guest, checks: Sequence[PlacementCheck]) -> SurvivingDisks:
    """Return what a node has of a guest's volumes, from the placement checks for that node."""
    disks = [disk for disk in guest.disks if disk.holds_data]
    missing = {check.subject for check in checks if check.verdict not in ("ok", "stale")}
    replicas = {check.subject: check for check in checks if check.verdict == "stale"}
    available = [disk for disk in disks if disk.key not in missing]
    return SurvivingDisks(
        shared=[disk for disk in available if disk.key not in replicas],
        replicated=[disk for disk in available if disk.key in replicas],
        lost=[disk for disk in disks if disk.key in missing],
        replica_age_s=max(map(_age_of, replicas.values()), default=0),
    )


def _age_of(replica: PlacementCheck) -> float:
    return math.inf if replica.age_s is None else replica.age_s


def _is_backed_up(disk: Disk) -> bool:
    """Return whether vzdump includes a volume. A mount point of a container is left out by default."""
    return disk.options.get("backup", "0" if disk.kind == "mount" else "1") in ("1", "yes", "on", "true")
