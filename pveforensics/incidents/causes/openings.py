"""Finds the restart, upgrade or edit with which a failure began, although nothing proves that it was the trigger."""

from pveforensics.history.actions.resources import METADATA
from pveforensics.incidents.bearing import Bearing, BearingTest
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.causes.triggers import NOTICED_US
from pveforensics.incidents.failures import failure_time
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model.actions import NETWORKING, Action, Verb
from pveforensics.model.changes import ChangeRole
from pveforensics.model.dependencies import ResourceKind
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
    steps = {judged.action for judged in incident.response.steps} if incident.response else set()
    recent = index.actions.on_resource(None, first_sign.us - NOTICED_US, first_sign.us + SECOND)
    openings = (action for action in recent if _takes_effect_at_once(action) and action not in steps)
    return next((action for action in openings if _touches(test, incident, action)), None)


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
    if resource.kind is ResourceKind.PACKAGE:
        return any(not set(known.change.evidence).isdisjoint(action.evidence) for known in incident.changes)
    return test.bearing_of(action) >= Bearing.NEEDED
