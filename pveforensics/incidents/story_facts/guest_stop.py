"""The facts about a guest that a user stopped, or whose process ended without a request."""

from pveforensics.incidents.circumstances.story_context import StoryContext, StoryFact, StoryFacts
from pveforensics.model.actions import Verb
from pveforensics.model.dependencies import Resource, ResourceKind

FACTS = {
    "stopped": "The stop, if there was one of a single guest.",
    "guest_type": "`vm` or `ct`.",
    "request": "`stop`, `shutdown`, `rollback` or `hibernation`, if the task shows which of them was requested.",
    "hook_owner": "The guest whose hook script likely requested the stop.",
    "is_unmanaged": "The HA configuration is in the bundle and does not list the guest.",
    "stays_down": "No later start is logged.",
    "restart": "A clause that says who started the guest again.",
}

_NAMED_OPERATIONS = ("stop", "shutdown", "rollback", "hibernation")


def find_facts(context: StoryContext) -> StoryFacts:
    """Return how the guest was stopped, and whether anything would start it again."""
    finding = context.finding
    if len(context.group) > 1 or len(finding.guests) != 1 or not finding.nodes or finding.start is None:
        return {}
    guest = finding.guests[0]
    stop = finding.facts[0].first
    operation = stop.fields.get("operation")
    owner = stop.fields.get("hook_of")
    is_managed = stop.fields["managed"] == "yes"
    return {
        "stopped": context.fact_of([finding]),
        "guest_type": guest.partition(":")[0],
        "request": operation if operation in _NAMED_OPERATIONS else None,
        "hook_owner": context.name_guests([owner]) if owner else None,
        "is_unmanaged": not is_managed and context.configuration.resources is not None,
        "stays_down": StoryFact(stop.end is None, guests=(guest,)),
        "restart": _find_restart(context, guest),
    }


def _find_restart(context: StoryContext, guest: str) -> StoryFact | None:
    stop = context.finding
    if stop.start is None or stop.end is None:
        return None
    actions = context.index.actions.on_resource(Resource(ResourceKind.GUEST, guest), stop.start.us, stop.end.us)
    start = next((action for action in reversed(actions) if action.verb is Verb.START), None)
    return StoryFact(start, start.evidence, start.at) if start else None
