"""The facts that the repairs of shares, full storages and file systems have in common."""

from collections.abc import Iterable, Iterator, Mapping

from pveforensics.advice.placeholders import RepairFacts
from pveforensics.advice.states.context import StateContext
from pveforensics.common.grouping import group_by_key
from pveforensics.findings.sentences import UNKNOWN_NODE
from pveforensics.history.guests.guest_listings import guests_listed_as_running
from pveforensics.model import ClosedBy, Finding, GuestState, StepMatch
from pveforensics.model.dependencies import Resource, ResourceKind
from pveforensics.model.wording import sort_names


def open_faults(context: StateContext, *rules: str) -> Iterator[tuple[StepMatch, tuple[Finding, ...]]]:
    """Yield the latest state that open findings of the rules matched for each subject, with those findings."""
    matched = [(match.first, finding) for finding in context.open_findings(*rules) for match in finding.facts]
    for _, of_subject in sorted(group_by_key((fault.subject, (fault, finding)) for fault, finding in matched).items()):
        latest = max((fault for fault, _ in of_subject), key=_recency)
        # A finding about several nodes stays open until the last of them has recovered.
        if latest.fields.get("closed_by") != ClosedBy.BACK:
            yield latest, tuple({finding.id: finding for _, finding in of_subject}.values())


def _recency(fault: StepMatch) -> tuple[bool, int]:
    return fault.end is None, fault.start.us if fault.start else 0


def name_on_node(name: str, node: str) -> str:
    """Return a subject such as `nas on pve1`."""
    return name if node == UNKNOWN_NODE else f"{name} on {node}"


def users_of_mount(context: StateContext, node: str, mount: str, kind: ResourceKind) -> list[str]:
    """Return the guests or storages that keep files below a mount point. A bind mount counts too."""
    if not mount:
        return []
    dependencies = context.case.history.dependencies

    def is_below(resource: Resource) -> bool:
        is_file = resource.kind in (ResourceKind.PATH, ResourceKind.MOUNT)
        return is_file and f"{resource.name}/".startswith(f"{mount}/")

    users = (user for user in dependencies.users if user.kind is kind and user.node == node)
    return sort_names(user.name for user in users if any(map(is_below, dependencies.needs_of(user))))


def unguarded_storages(context: StateContext, node: str, mount: str) -> list[str]:
    """Return the directory storages that stay active without their mount, and then fill the file system below it."""
    storages = map(context.configuration.storage, users_of_mount(context, node, mount, ResourceKind.STORAGE))
    directories = (storage for storage in storages if storage and storage.type == "dir")
    enabled = (storage for storage in directories if storage.options.get("disable", "0") == "0")
    return [storage.id for storage in enabled if not storage.required_mount_point]


def last_rows(context: StateContext, node: str, kind: str) -> tuple[Mapping[str, str], ...]:
    """Return the table of a node's last command output of a kind."""
    dumps = context.view.snapshots_of(node, kind)
    return dumps[-1].rows if dumps else ()


def guest_records(context: StateContext, guests: Iterable[str]) -> list[RepairFacts]:
    """Return the facts of each guest, for a step that is repeated."""
    return [context.guest_facts(guest) for guest in sort_names(guests)]


def running_guests(context: StateContext) -> set[str]:
    """Return the guests that are known to have a process at the end of the logs."""
    with_process = (GuestState.RUNNING, GuestState.HUNG)
    # Only the guests that a failure names have a state at the end, so the listings decide for the others.
    states = dict.fromkeys(guests_listed_as_running(context.view), GuestState.RUNNING)
    states |= {guest.guest: guest.state for guest in context.case.at_end.guests}
    return {guest for guest, state in states.items() if state in with_process}
