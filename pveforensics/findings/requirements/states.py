"""Turns obstacles into the state `need.unmet`, from which a rule and the repairs take their facts."""

from collections.abc import Mapping

from pveforensics.findings.requirements.obstacles import Obstacle, ObstacleRole, blocks_start
from pveforensics.model import Interval, join_names
from pveforensics.model.dependencies import WRITE_DEFECTS, DefectKind, Resource, ResourceKind, UnmetRequirement
from pveforensics.sources.identity import UNKNOWN

_SPECIFIC_PROBLEMS = {
    (ResourceKind.MOUNT, DefectKind.INACTIVE): "unmounted",
    (ResourceKind.POOL, DefectKind.MISSING): "not_imported",
    (ResourceKind.STORAGE, DefectKind.MISMATCH): "wrong_content",
    (ResourceKind.CPU, DefectKind.INSUFFICIENT): "too_few_cpus",
    (ResourceKind.CPU, DefectKind.MISMATCH): "cpu_type",
    (ResourceKind.DEVICE, DefectKind.MISMATCH): "no_device",
    (ResourceKind.ID_MAP, DefectKind.MISSING): "not_granted",
    (ResourceKind.ID_MAP, DefectKind.IN_USE): "mapped_twice",
    (ResourceKind.VLAN_TAG, DefectKind.DISABLED): "vlan_refused",
    (ResourceKind.IMAGE, DefectKind.MISMATCH): "wrong_format",
    (ResourceKind.IMAGE, DefectKind.MISSING): "no_backing_file",
    (ResourceKind.FILE_SYSTEM, DefectKind.INSUFFICIENT): "no_space",
    (ResourceKind.FILE_SYSTEM, DefectKind.MISSING): "no_system",
    (ResourceKind.SETTING, DefectKind.MISSING): "wrong_distribution",
    (ResourceKind.SETTING, DefectKind.MISMATCH): "wrong_owner",
}
"""The defects that take their own wording and repair for a kind of resource."""

_NAMED_AS_VOLUMES = (ResourceKind.VOLUME, ResourceKind.IMAGE, ResourceKind.FILE_SYSTEM)
_EMPTIED_AT_BOOT = ("/run", "/var/run", "/tmp", "/dev/shm")  # noqa: S108 - These are paths of the node.
_MOUNTED_DISKS = ("/run/media/", "/var/run/media/")
"""udisks mounts disks here. An empty directory in place of one can pass for the deletion of its files."""
_TRACKED_ELSEWHERE = frozenset(
    {ResourceKind.NIC, ResourceKind.BOND, ResourceKind.VLAN, ResourceKind.ROUTE, ResourceKind.SERVER, ResourceKind.DISK}
)


def has_own_finding(unmet: UnmetRequirement) -> bool:
    """Return whether the trackers of storages and networks report a defect, whoever depends on the resource."""
    kind = unmet.resource.kind
    is_outage = unmet.defect.kind in (*WRITE_DEFECTS, DefectKind.FAILED, DefectKind.DOWN)
    is_offline = (kind, unmet.defect.kind) == (ResourceKind.STORAGE, DefectKind.INACTIVE)
    return is_outage or is_offline or kind in _TRACKED_ELSEWHERE


def state_of_obstacle(obstacle: Obstacle, node: str, details: Mapping[str, str], *, is_reported: bool) -> Interval:
    """Return the state of one obstacle. `is_reported` means that another rule already describes the broken resource."""
    unmet = obstacle.unmet
    defect = unmet.defect
    names = {resource.kind: resource.name for resource in unmet.resources}
    volume = next((names[kind] for kind in _NAMED_AS_VOLUMES if kind in names), "")
    line = unmet.chain[0].evidence
    fields = {
        **unmet.state_fields,
        "user_kind": str(unmet.user.kind),
        "user_name": unmet.user.name,
        "basis": obstacle.basis,
        "role": str(obstacle.role),
        "reported": "yes" if is_reported else "no",
        "effect": _effect_on_user(obstacle),
        "host": "" if unmet.resource.node == UNKNOWN else unmet.resource.node,
        "thing": _kind_of_thing(unmet),
        "resource": _display_name(unmet.resource),
        "problem": defect.problem or _SPECIFIC_PROBLEMS.get((unmet.resource.kind, defect.kind), str(defect.kind)),
        "similar": join_names(defect.similar, 3),
        "alternatives": join_names(defect.similar) if len(defect.similar) <= 3 else "",
        "emptied_at_boot": _volatile_parent(unmet),
        "option": unmet.key,
        "refers_to": unmet.resources[1].name,
        "indirect": "yes" if len(unmet.chain) > 1 else "",
        "storage": names.get(ResourceKind.STORAGE) or volume.partition(":")[0],
        "mount": names.get(ResourceKind.MOUNT, ""),
        "mapping": names.get(ResourceKind.MAPPING, "").partition("/")[2],
        "file": line.path.rpartition("/")[2] if line else "",
        "file_line": str(line.line) if line else "",
        **details,
    }
    return Interval(f"need:{unmet.resource.kind}@{node}", "unmet", None, None, fields, unmet.evidence)


def _volatile_parent(unmet: UnmetRequirement) -> str:
    """Return the directory above a missing path that is emptied at each boot, or an empty string."""
    if (unmet.resource.kind, unmet.defect.kind) != (ResourceKind.PATH, DefectKind.MISSING):
        return ""
    if unmet.resource.name.startswith(_MOUNTED_DISKS):
        return ""
    return next((parent for parent in _EMPTIED_AT_BOOT if unmet.resource.name.startswith(f"{parent}/")), "")


def _effect_on_user(obstacle: Obstacle) -> str:
    if obstacle.unmet.user.kind is not ResourceKind.GUEST:
        return "no_service"
    if not blocks_start(obstacle.unmet):
        return "no_data" if obstacle.unmet.resource.kind is ResourceKind.MOUNT else "no_device"
    if obstacle.role is ObstacleRole.REFUTED:
        return "doubtful_start"
    return "no_start" if obstacle.role is ObstacleRole.CAUSE else "no_next_start"


def _display_name(resource: Resource) -> str:
    """Return the name of a resource as the web interface shows it."""
    if resource.kind is ResourceKind.MAPPING:
        return resource.name.partition("/")[2]
    if resource.kind is ResourceKind.PCI_DEVICE and resource.name.count(":") == 1:
        return f"0000:{resource.name}"
    if resource.kind is ResourceKind.VLAN_TAG:
        return resource.name.rpartition(".")[0]
    return resource.name.rpartition(":")[2] if resource.kind is ResourceKind.GUEST else resource.name


def _kind_of_thing(unmet: UnmetRequirement) -> str:
    """Return what the broken resource is to its user, such as an ISO image rather than any volume."""
    resource = unmet.resource
    if unmet.key == "kvm":
        return "kvm"
    if resource.kind is ResourceKind.VOLUME and ":iso/" in resource.name:
        return "iso"
    if resource.kind is ResourceKind.VOLUME and unmet.key in ("hookscript", "cicustom"):
        return unmet.key
    if resource.kind is ResourceKind.PATH and unmet.key.startswith(("mp", "lxc.")):
        return "bind"
    if resource.kind is ResourceKind.ID_MAP and unmet.defect.kind is DefectKind.MISSING:
        return "id_file"
    return str(resource.kind)
