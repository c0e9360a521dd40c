"""Finds the actions that did not cause a failure, but made its consequences worse."""

from collections.abc import Iterator, Sequence
from enum import Enum, auto
from typing import NamedTuple

from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.causes.prerequisites import excluding_rules
from pveforensics.incidents.incident_view import IncidentView
from pveforensics.model import AffectedGuest, FailureHarm, Finding
from pveforensics.model.actions import Action, Verb
from pveforensics.model.dependencies import Resource, ResourceKind
from pveforensics.timebase import DAY, FOREVER_US, MINUTE, SECOND

_LONGEST_DELAY_US = 90 * DAY
_PLACEMENT_KINDS = (ResourceKind.HA_RULE, ResourceKind.HA_GROUP)
_RULES_OF_MISSING_DISKS = ("started-without-its-disk", "ha-start-without-disk")


class AddedHarm(Enum):
    """What an earlier action added to a failure."""

    OLD_REPLICA = auto()
    """Replication had stopped with it, so the guest was recovered with old data."""
    NO_REPLICA = auto()
    """It let HA move a guest whose disks are on one node only."""
    REMOVED_REPLICA = auto()
    """It ended the replication of a guest that HA later moved."""
    REMOVED_OTHER_JOB = auto()
    """It removed an earlier one of those jobs, which can be the one to the node that HA chose."""
    WRONG_NODE = auto()
    """It let HA choose a node without the disks."""
    NO_NODE = auto()
    """It left HA no node for the guest."""
    SECOND_COPY = auto()
    """It started a guest that was still running elsewhere."""


class Aggravation(NamedTuple):
    """An action and the guest that it harmed. `node` is where that showed."""

    action: Action
    harm: AddedHarm
    guest: str
    node: str = ""


def find_aggravations(index: CaseIndex, view: IncidentView, impact: Sequence[AffectedGuest]) -> list[Aggravation]:
    """Return the first such action for each guest, and the removals of its other jobs.

    An action without an account says no more than the failure does.
    """
    found = [aggravation for row in impact if row.data_age_s for aggravation in _stopped_replication(index, row)]
    for finding in (finding for finding in view.findings if finding.start and finding.guests and finding.nodes):
        found += _removed_replication(index, finding)
        found += _misplacement(index, finding)
        found += _second_start(index, finding)
    by_subject = {_subject_of(each): each for each in reversed(found) if each.action.author}
    return sorted(by_subject.values(), key=lambda aggravation: aggravation.action.at.us)


def _subject_of(aggravation: Aggravation) -> str:
    is_other_job = aggravation.harm is AddedHarm.REMOVED_OTHER_JOB
    return str(aggravation.action.resource) if is_other_job else aggravation.guest


def _stopped_replication(index: CaseIndex, row: AffectedGuest) -> Iterator[Aggravation]:
    """Yield the action on a job after which it ran no more. An edit with unknown values counts if the repair has another."""
    if row.start is None or row.data_age_s is None:
        return
    synced_us = row.start.us - round(row.data_age_s * SECOND)
    since_sync = index.actions.on_resource(None, synced_us, row.start.us)
    for action in [action for action in since_sync if _is_job_of(row.guest, action.resource)][-1:]:
        later = index.actions.on_resource(action.resource, row.start.us, FOREVER_US)
        was_undone = any(edit.verb in (Verb.CHANGE, Verb.ENABLE) for edit in later)
        if action.verb is Verb.DISABLE or (action.verb is Verb.CHANGE and was_undone):
            yield Aggravation(action, AddedHarm.OLD_REPLICA, row.guest)


def _removed_replication(index: CaseIndex, failure: Finding) -> Iterator[Aggravation]:
    """Yield the removals of all replication jobs of a guest, if HA then started it on a node without its disk.

    The target of a removed job is unknown, so the last removal need not be the one that deleted the missing disk.
    """
    if failure.start is None or failure.rule not in _RULES_OF_MISSING_DISKS:
        return
    guest = failure.guests[0]
    earlier = index.actions.on_resource(None, failure.start.us - _LONGEST_DELAY_US, failure.start.us)
    of_jobs = [action for action in earlier if _is_job_of(guest, action.resource)]
    has_no_job_left = bool(index.record_of(guest).configured_on) and not _is_replicated(index, guest)
    if not (of_jobs and of_jobs[-1].verb is Verb.REMOVE and has_no_job_left):
        return
    last = of_jobs[-1]
    yield Aggravation(last, AddedHarm.REMOVED_REPLICA, guest, failure.nodes[0])
    for action in reversed(of_jobs):
        if action.verb is Verb.REMOVE and str(action.resource) != str(last.resource):
            yield Aggravation(action, AddedHarm.REMOVED_OTHER_JOB, guest, failure.nodes[0])


def _misplacement(index: CaseIndex, failure: Finding) -> Iterator[Aggravation]:
    """Yield the last action that decided where HA may put a guest which it then could not start."""
    guest, node, rules = failure.guests[0], failure.nodes[0], excluding_rules(failure)
    if failure.start is None or not (rules or failure.rule in _RULES_OF_MISSING_DISKS):
        return
    own = [Resource(ResourceKind.GUEST, guest)]
    for action in reversed(index.actions.around_resources(own, failure.start.us - _LONGEST_DELAY_US, failure.start.us)):
        is_placement = action.resource is not None and action.resource.kind in _PLACEMENT_KINDS
        if is_placement and str(action.resource) in rules:
            yield Aggravation(action, AddedHarm.NO_NODE, guest)
        elif is_placement and not rules and guest in action.operands:
            yield Aggravation(action, AddedHarm.WRONG_NODE, guest, node)
        elif action.verb is Verb.ADD and action.guest and not rules and not _is_replicated(index, guest):
            yield Aggravation(action, AddedHarm.NO_REPLICA, guest, node)


def _is_replicated(index: CaseIndex, guest: str) -> bool:
    return any(_is_job_of(guest, user) for user in index.case.history.dependencies.users)


def _is_job_of(guest: str, resource: Resource | None) -> bool:
    vmid = guest.partition(":")[2]
    return resource is not None and resource.kind is ResourceKind.JOB and resource.name.startswith(f"{vmid}-")


def _second_start(index: CaseIndex, failure: Finding) -> Iterator[Aggravation]:
    if failure.start is None or failure.traits.harm is not FailureHarm.RUNS_TWICE:
        return
    guest = Resource(ResourceKind.GUEST, failure.guests[0])
    for action in index.actions.on_resource(guest, failure.start.us - MINUTE, failure.start.us + SECOND)[-1:]:
        if action.verb is Verb.START and action.has_succeeded:
            yield Aggravation(action, AddedHarm.SECOND_COPY, guest.name)
