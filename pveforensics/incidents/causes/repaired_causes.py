"""Concludes what a failed start lacked from the only change after which it worked."""

from msgspec.structs import replace

from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.causes.root_cause import Explanation, RootCause
from pveforensics.incidents.causes.triggers import Origin
from pveforensics.incidents.failures import is_failed_start, lacks_path_in_hook, quoted_reason
from pveforensics.incidents.fix.evident_repairs import MOUNT_POINT, has_lacked_source
from pveforensics.incidents.response import IncidentResponse
from pveforensics.model import LIKELY, CauseBasis, Finding
from pveforensics.model.actions import Action, Verb

IN_MEMORY = "/run/"
_DEVICE_LINKS = "/dev/zvol/"


def explain_by_repair(
    index: CaseIndex, cause: RootCause, origin: Origin, response: IncidentResponse | None
) -> RootCause:
    """Return an unknown cause with the reason that its fix suggests. A trigger or an error says more than that."""
    is_open = cause.basis is CauseBasis.UNKNOWN and origin.trigger is None and not quoted_reason(cause.finding)
    changes = response.fix.changes if response and is_open else ()
    clause = _name_lack(index, cause.finding, changes[0].action) if len(changes) == 1 else ""
    if not clause:
        return cause
    return replace(cause, basis=CauseBasis.WEIGHED, confidence=LIKELY, reason=Explanation(clause, LIKELY))


def is_link_of_disk(change: Action) -> bool:
    """Return whether a change created the link of a ZFS volume, which is normally the job of udev."""
    is_of_volume = change.resource is not None and change.resource.name.startswith(_DEVICE_LINKS)
    return is_of_volume and change.command.startswith("ln ")


def _name_lack(index: CaseIndex, failure: Finding, fix: Action) -> str:
    """Return a clause on what a change supplied, or an empty string if it can have had several purposes."""
    name = fix.resource.name if fix.resource else ""
    if has_lacked_source(index, failure, name):
        remark = ", which does not survive a reboot," if name.startswith(IN_MEMORY) else ""
        return f"its bind mount source {name}{remark} was missing"
    if is_link_of_disk(fix):
        return "the device link of its disk was missing"
    return "its disk was full" if _has_enlarged_root(failure, fix) and not lacks_path_in_hook(failure) else ""


def _has_enlarged_root(failure: Finding, fix: Action) -> bool:
    """Return whether a container that did not start got a larger disk, other than that of a mount point.

    The start of a container writes to its root file system, whereas that of a VM does not look inside its disks.
    """
    is_own_resize = fix.verb is Verb.RESIZE and fix.guest.startswith("ct:") and fix.guest in failure.guests
    is_of_mount_point = any(map(MOUNT_POINT.fullmatch, fix.command.split()))
    return is_own_resize and not is_of_mount_point and is_failed_start(failure)
