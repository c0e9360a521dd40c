"""Concludes what a failed start lacked from the only change after which it worked."""

from msgspec.structs import replace

from pveforensics.incidents.causes.root_cause import Explanation, RootCause
from pveforensics.incidents.causes.triggers import Origin
from pveforensics.incidents.failures import is_failed_start, lacks_path_in_hook, quoted_reason
from pveforensics.incidents.response import IncidentResponse
from pveforensics.model import LIKELY, CauseBasis, Finding
from pveforensics.model.actions import Action, Verb
from pveforensics.model.dependencies import ResourceKind

_IN_MEMORY = "/run/"
_DEVICE_LINKS = "/dev/zvol/"


def explain_by_repair(cause: RootCause, origin: Origin, response: IncidentResponse | None) -> RootCause:
    """Return an unknown cause with the reason that its fix suggests. A trigger or an error says more than that."""
    is_open = cause.basis is CauseBasis.UNKNOWN and origin.trigger is None and not quoted_reason(cause.finding)
    changes = response.fix.changes if response and is_open else ()
    clause = _name_lack(cause.finding, changes[0].action) if len(changes) == 1 else ""
    if not clause:
        return cause
    return replace(cause, basis=CauseBasis.WEIGHED, confidence=LIKELY, reason=Explanation(clause, LIKELY))


def _name_lack(failure: Finding, fix: Action) -> str:
    """Return a clause on what a change supplied, or an empty string if it can have had several purposes."""
    resource = fix.resource
    if resource is None:
        return ""
    if resource.kind is ResourceKind.PATH and lacks_path_in_hook(failure):
        remark = ", which does not survive a reboot," if resource.name.startswith(_IN_MEMORY) else ""
        return f"its bind mount source {resource.name}{remark} was missing"
    if resource.name.startswith(_DEVICE_LINKS) and fix.command.startswith("ln "):
        return "the device link of its disk was missing"
    # The start of a container writes to its file system, whereas that of a VM does not look inside its disks.
    is_enlarged_container = fix.verb is Verb.RESIZE and fix.guest.startswith("ct:") and fix.guest in failure.guests
    return "its disk was full" if is_enlarged_container and is_failed_start(failure) else ""
