"""Works out the values with which an unmet requirement can be corrected. The steps are in `rules/repairs`."""

import re
from typing import NamedTuple

from pveforensics.common.setting_values import shown_value
from pveforensics.index.evidence import whole_number
from pveforensics.model.dependencies import DefectKind, ResourceKind, UnmetRequirement
from pveforensics.setup.dependencies.listings import similar_names
from pveforensics.setup.parts import Guest

_SAFE_CPU_TYPE = "kvm64"


class Correction(NamedTuple):
    """The existing `candidate` that may have been meant, and the `new_value` of the option. Each may be empty."""

    candidate: str = ""
    new_value: str = ""
    removes: bool = False


def find_correction(guest: Guest, unmet: UnmetRequirement) -> Correction:
    """Return how the option of a guest can be changed. Its other properties are kept."""
    value = _value_of(guest, unmet)
    is_own_name_missing = len(unmet.chain) == 1 and unmet.defect.kind is DefectKind.MISSING
    candidate = _find_candidate(guest, unmet) if is_own_name_missing else ""
    new_value = _with_name(value, unmet.resource.name, candidate) if candidate else _fitted_value(guest, unmet, value)
    # A value that cannot be shown whole must not be typed, because that would drop its other properties.
    is_usable = new_value != value and shown_value(unmet.key, new_value) == new_value
    return Correction(candidate, new_value if is_usable else "")


def find_dependent_limit(guest: Guest, key: str, new_value: str) -> dict[str, str]:
    """Return the option that is `also_lowered`, and what it is `lowered_to`. Proxmox VE refuses it above the new value."""
    limit = whole_number(new_value)
    dependent = {"memory": "balloon", "cores": "vcpus", "sockets": "vcpus"}.get(key, "")
    if dependent == "vcpus":
        limit *= whole_number(guest.options.get("sockets" if key == "cores" else "cores", "1"))
    if 0 < limit < whole_number(guest.options.get(dependent)):
        return {"also_lowered": dependent, "lowered_to": str(limit)}
    return {}


def _value_of(guest: Guest, unmet: UnmetRequirement) -> str:
    """Return the configured value. A raw LXC key can occur several times."""
    entries = (entry.value for entry in guest.lxc_entries if entry.evidence == unmet.chain[0].evidence)
    return next(entries, guest.options.get(unmet.key, ""))


def _with_name(value: str, old: str, new: str) -> str:
    return re.sub(
        rf"(?:^|(?<=bridge=)|(?<=path=)|(?<=volume=)){re.escape(old)}(?![^,\s])", lambda _: new, value, count=1
    )


def _find_candidate(guest: Guest, unmet: UnmetRequirement) -> str:
    """Return the name to which a resource may have been renamed. No disk is proposed, since it may hold other data."""
    kind = unmet.resource.kind
    if kind is ResourceKind.BRIDGE:
        in_use = ",".join(value for key, value in guest.options.items() if key.startswith("net")).split(",")
        return next((name for name in unmet.defect.similar if f"bridge={name}" not in in_use), "")
    if kind is ResourceKind.PATH and unmet.key.startswith(("mp", "lxc.")):
        return _renamed_path(guest, unmet)
    is_character_device = unmet.resource.name.startswith(("/dev/dri/", "/dev/tty", "/dev/video", "/dev/hidraw"))
    return _renamed_path(guest, unmet) if is_character_device else ""


def _renamed_path(guest: Guest, unmet: UnmetRequirement) -> str:
    """Return the path with its first missing part replaced by the only, or only similar, unused name beside it."""
    parent = f"{unmet.defect.actual.rstrip('/')}/"
    absent, slash, rest = unmet.resource.name.removeprefix(parent).partition("/")
    values = (*guest.options.values(), *(entry.value for entry in guest.lxc_entries))
    in_use = {word for value in values for word in re.split(r"[,=\s]", value)}
    names = [
        name for name in unmet.defect.similar if parent + name not in in_use and name not in (absent, "lost+found")
    ]
    if unmet.resource.kind is ResourceKind.DEVICE:
        names = [name for name in names if name.rstrip("0123456789") == absent.rstrip("0123456789")]
    elif len(names) > 1 or parent.count("/") <= 2:  # A directory such as /mnt holds unrelated things.
        names = list(similar_names(absent, names))
    return f"{parent}{names[0]}{slash}{rest}" if len(names) == 1 else ""


def _fitted_value(guest: Guest, unmet: UnmetRequirement, value: str) -> str:
    """Return a value that asks for no more than the node has, or an empty string."""
    first, *properties = value.split(",")
    if "media=cdrom" in properties:
        return ",".join(("none", *(part for part in properties if not part.startswith("size="))))
    if unmet.key == "cpu":
        return value.replace(unmet.defect.expected, _SAFE_CPU_TYPE, 1)
    if unmet.resource.kind is ResourceKind.CPU:
        sockets = whole_number(guest.options.get("sockets", "1")) if unmet.key == "cores" else 1
        return str(whole_number(unmet.defect.actual) // max(sockets, 1) or "")
    if unmet.resource.kind is ResourceKind.MEMORY:
        half_mib = whole_number(unmet.defect.actual.partition(" ")[0]) // 2
        step_mib = 1024 if half_mib >= 1024 else 128
        return str(half_mib // step_mib * step_mib or "")
    if unmet.resource.kind is ResourceKind.VLAN_TAG:
        return ",".join((first, *(part for part in properties if not part.startswith("tag="))))
    # The value 1 makes the device inherit the MTU of its bridge.
    return re.sub(r"\bmtu=\d+", "mtu=1", value) if unmet.defect.kind is DefectKind.INSUFFICIENT else ""
