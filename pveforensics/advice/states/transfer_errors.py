"""Finds the setting that the error of a migration or replication run objects to, if it is still there."""

from collections.abc import Callable, Mapping
from typing import NamedTuple

from pveforensics.advice.placeholders import RepairFacts
from pveforensics.advice.states.context import StateContext
from pveforensics.model.wording import sort_names
from pveforensics.rulepack.errors import look_up_error
from pveforensics.setup.collected.configuration import Configuration
from pveforensics.setup.parts import Disk, Guest


class _RefusedTransfer(NamedTuple):
    """A guest that did not reach its `target`. `named` has the fields of the error."""

    configuration: Configuration
    guest: Guest
    target: str
    named: Mapping[str, str]


def correction_facts(context: StateContext, guest: Guest, error: str, target: str) -> RepairFacts:
    """Return the facts for the procedure `correct-transfer`, or none if it has no step for this error."""
    known = look_up_error(error)
    if known is None or known.meaning.id not in _FINDERS:
        return {}
    transfer = _RefusedTransfer(context.configuration, guest, target, known.fields)
    corrections = _FINDERS[known.meaning.id](transfer)
    return {"error": known.meaning.id, "corrections": corrections} if corrections else {}


def _volume_id(disk: Disk) -> str:
    return f"{disk.storage}:{disk.volume}" if disk.storage else disk.volume


def _local_images(transfer: _RefusedTransfer) -> list[RepairFacts]:
    drives = ((disk, transfer.configuration.storage(disk.storage)) for disk in transfer.guest.disks)
    local = (disk for disk, storage in drives if disk.kind == "cdrom" and storage and not storage.shared)
    return [{"option": disk.key, "volume": _volume_id(disk)} for disk in local]


def _bind_mounts(transfer: _RefusedTransfer) -> list[RepairFacts]:
    local = (disk for disk in transfer.guest.disks if disk.kind == "bind" and not disk.shared)
    return [_with_property(transfer.guest, disk, "shared", "1") for disk in local]


def _unreplicable_volumes(transfer: _RefusedTransfer) -> list[RepairFacts]:
    """Return the disk that the error names. An unused disk takes no options."""
    in_use = (disk for disk in transfer.guest.disks if disk.replicated and disk.kind not in ("unused", "vmstate"))
    named = (disk for disk in in_use if transfer.named["volume"] == _volume_id(disk))
    return [_with_property(transfer.guest, disk, "replicate", "0") for disk in named]


def _with_property(guest: Guest, disk: Disk, name: str, value: str) -> RepairFacts:
    others = [part for part in guest.options.get(disk.key, "").split(",") if not part.startswith(f"{name}=")]
    return {"option": disk.key, "volume": _volume_id(disk), "new_value": ",".join((*others, f"{name}={value}"))}


def _restricted_storages(transfer: _RefusedTransfer) -> list[RepairFacts]:
    storage = transfer.configuration.storage(transfer.named["storage"])
    node = transfer.named["host"]
    if storage is None or storage.nodes is None or node in storage.nodes:
        return []
    return [{"storage": storage.id, "excluded": node, "new_value": ",".join(sort_names({*storage.nodes, node}))}]


def _disabled_storages(transfer: _RefusedTransfer) -> list[RepairFacts]:
    storage = transfer.configuration.storage(transfer.named["storage"])
    return [{"storage": storage.id}] if storage and storage.disabled else []


def _missing_bridges(transfer: _RefusedTransfer) -> list[RepairFacts]:
    bridge = transfer.named["bridge"]
    return [{"bridge": bridge}] if transfer.target and bridge in transfer.guest.bridges else []


_FINDERS: Mapping[str, Callable[[_RefusedTransfer], list[RepairFacts]]] = {
    "local-cdrom": _local_images,
    "bind-mount": _bind_mounts,
    "volume-not-replicable": _unreplicable_volumes,
    "storage-not-on-node": _restricted_storages,
    "storage-disabled": _disabled_storages,
    "bridge-missing": _missing_bridges,
}
"""The keys are IDs of `rules/errors.yaml`."""
