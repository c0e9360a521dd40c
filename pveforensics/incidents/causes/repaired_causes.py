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
_NEEDED_FROM_HOST = ("lxc.", "mp", "dev", "hostpci", "usb", "args", "hookscript", "affinity")
"""These options refer to something on the node, so they can fail a start whose error does not name them."""


def explain_by_repair(
    index: CaseIndex, cause: RootCause, origin: Origin, response: IncidentResponse | None
) -> RootCause:
    """Return an unknown cause with the reason that its fix suggests. A trigger or an error says more than that."""
    is_open = cause.basis is CauseBasis.UNKNOWN and origin.trigger is None and not quoted_reason(cause.finding)
    if not is_open or response is None or len(response.fix.changes) != 1:
        return cause
    clause = _name_lack(index, cause.finding, response)
    if not clause:
        return cause
    return replace(cause, basis=CauseBasis.WEIGHED, confidence=LIKELY, reason=Explanation(clause, LIKELY))


def is_link_of_disk(change: Action) -> bool:
    """Return whether a change created the link of a ZFS volume, which is normally the job of udev."""
    is_of_volume = change.resource is not None and change.resource.name.startswith(_DEVICE_LINKS)
    return is_of_volume and change.command.startswith("ln ")


def _name_lack(index: CaseIndex, failure: Finding, response: IncidentResponse) -> str:
    """Return a clause on what the only fix supplied, or an empty string if it can have had several purposes."""
    fix = response.fix.changes[0].action
    name = fix.resource.name if fix.resource else ""
    if has_lacked_source(index, failure, name):
        remark = ", which does not survive a reboot," if name.startswith(IN_MEMORY) else ""
        return f"its bind mount source {name}{remark} was missing"
    if is_link_of_disk(fix):
        return "the device link of its disk was missing"
    if lacks_path_in_hook(failure) or _was_followed_by_other_attempt(fix, response):
        return ""
    is_removal = fix.verb is Verb.REMOVE or (fix.phrase is not None and fix.phrase.verb == Verb.REMOVE)
    is_one_suspect = len(fix.options) == 1 and fix.options[0].startswith(_NEEDED_FROM_HOST)
    if is_removal and is_one_suspect and fix.guest in failure.guests and is_failed_start(failure):
        return f"its {fix.options[0]} option prevented the start"
    return "its disk was full" if _has_enlarged_root(failure, fix) else ""


def _was_followed_by_other_attempt(fix: Action, response: IncidentResponse) -> bool:
    """Return whether something else, such as a reboot, was tried before the next start could put a change to the test."""
    later = (step.action for step in response.steps if step.action.at > fix.at)
    following = next(later, None)
    return following is not None and following.resource != fix.resource


def _has_enlarged_root(failure: Finding, fix: Action) -> bool:
    """Return whether a container that did not start got a larger disk, other than that of a mount point.

    The start of a container writes to its root file system, whereas that of a VM does not look inside its disks.
    """
    is_own_resize = fix.verb is Verb.RESIZE and fix.guest.startswith("ct:") and fix.guest in failure.guests
    is_of_mount_point = any(map(MOUNT_POINT.fullmatch, fix.command.split()))
    return is_own_resize and not is_of_mount_point and is_failed_start(failure)
