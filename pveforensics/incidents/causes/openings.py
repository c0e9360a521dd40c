"""Finds the restart, upgrade or edit with which a failure began, although nothing proves that it was the trigger."""

from collections.abc import Iterator
from itertools import pairwise

from pveforensics.history.actions.resources import METADATA
from pveforensics.incidents.bearing import Bearing, BearingTest
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.causes.prerequisites import terms_in
from pveforensics.incidents.causes.triggers import NOTICED_US
from pveforensics.incidents.failures import failure_time, is_failed_start
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model.actions import NETWORKING, Action, Verb
from pveforensics.model.changes import ChangeRole
from pveforensics.model.dependencies import Resource, ResourceKind
from pveforensics.timebase import SECOND

_OPENING_VERBS = {
    ResourceKind.FILE: (Verb.CHANGE,),
    ResourceKind.PACKAGE: (Verb.CHANGE, Verb.REMOVE),
    ResourceKind.SERVICE: (Verb.RESTART, Verb.RELOAD),
    ResourceKind.STORAGE: (Verb.CHANGE,),
}
"""What takes effect at once on each kind of resource."""
_UNITS_OF_CONNECTIONS = ("corosync", "ssh", NETWORKING)
"""Their restart applies settings on which other things depend. That of another daemon harms only itself."""


def find_opening_action(index: CaseIndex, incident: AssessedIncident) -> Action | None:
    """Return the first such action on what failed, or on something that it needed, just before the first sign."""
    has_known_origin = incident.trigger or any(known.role is ChangeRole.CAUSE for known in incident.changes)
    if has_known_origin or not incident.has_failed:
        return None
    faults = [incident.cause.finding, *incident.view.group]
    first_sign = min(filter(None, map(failure_time, incident.view.problems)), default=index.end)
    if first_sign is None:
        return None
    test = BearingTest(faults, index.case.history)
    if test.is_short_of_space:
        return None  # A storage fills up whatever was done just then.
    if attachment := _find_attachment(index, incident, test, first_sign.us):
        return attachment
    steps = _list_steps(incident)
    recent = index.actions.on_resource(None, first_sign.us - NOTICED_US, first_sign.us + SECOND)
    openings = (action for action in recent if _takes_effect_at_once(action) and action not in steps)
    return next((action for action in openings if _touches(test, incident, action)), None)


def find_repetitions(index: CaseIndex, incident: AssessedIncident) -> Iterator[Action]:
    """Yield what began a failure, for each time that it was done again between a recovery and a relapse."""
    first = _find_first_action(index, incident) if incident.relapses else None
    if first is None or first.resource is None:
        return
    steps = _list_steps(incident)
    for earlier, later in pairwise(incident.main.rows):
        between = index.actions.on_resource(first.resource, earlier.end_us, later.start_us + SECOND)
        alike = [action for action in between if _deed_of(action) == _deed_of(first)]
        yield from (action for action in alike[-1:] if action.at > first.at and action not in steps)


def _find_first_action(index: CaseIndex, incident: AssessedIncident) -> Action | None:
    """Return the trigger, the edit that is the cause, or else the action with which the failure began."""
    if incident.trigger:
        return incident.trigger.action
    causes = (known for known in incident.changes if known.role is ChangeRole.CAUSE)
    cause = min(causes, key=lambda known: known.at.us, default=None)
    if cause is None:
        return find_opening_action(index, incident)
    guest = Resource(ResourceKind.GUEST, cause.change.guest) if cause.change.guest else None
    simultaneous = index.actions.on_resource(guest, cause.at.us, cause.at.us + SECOND)
    return next((action for action in simultaneous if action.change == cause.change), None)


def _deed_of(action: Action) -> tuple[object, ...]:
    return action.verb, action.part, action.detail, action.command, action.is_reversal, action.has_succeeded


def _list_steps(incident: AssessedIncident) -> set[Action]:
    return {judged.action for judged in incident.response.steps} if incident.response else set()


def _find_attachment(index: CaseIndex, incident: AssessedIncident, test: BearingTest, failed_us: int) -> Action | None:
    """Return the edit that had just given a guest the volume or script that the error of its start names.

    It is no trigger, because Proxmox VE accepts only a file that exists. That can have been lost or changed afterward.
    """
    failure = incident.cause.finding
    if not is_failed_start(failure) or len(failure.guests) != 1:
        return None
    guest = Resource(ResourceKind.GUEST, failure.guests[0])
    for action in reversed(index.actions.on_resource(guest, failed_us - NOTICED_US, failed_us)):
        if action.verb is Verb.START and action.has_succeeded:
            return None
        files = [term for term in terms_in(action.detail) if "/" in term]
        if action.verb is Verb.SET and files and test.says(*files, *action.options):
            return action
    return None


def _takes_effect_at_once(action: Action) -> bool:
    if action.resource is None or action.is_automatic or action.part == METADATA:
        return False
    return action.verb in _OPENING_VERBS.get(action.resource.kind, ())


def _touches(test: BearingTest, incident: AssessedIncident, action: Action) -> bool:
    """Return whether an action bears on a failure. The restart of what failed does so even if it did not succeed."""
    resource = action.resource
    if resource is None:
        return False
    if resource in test.failed:
        return True
    if resource.kind is ResourceKind.SERVICE and resource.name not in _UNITS_OF_CONNECTIONS:
        return False
    own = [known for known in incident.changes if not set(known.change.evidence).isdisjoint(action.evidence)]
    if resource.kind is ResourceKind.PACKAGE:
        return bool(own)
    is_of_unmet_need = any(known.need for known in own)
    return is_of_unmet_need or test.bearing_of(action) >= Bearing.NEEDED
