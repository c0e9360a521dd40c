"""The facts about a guest that a user stopped, or whose process ended without a request."""

from pveforensics.model.action_wording import describe_actions
from pveforensics.model.actions import Verb
from pveforensics.model.dependencies import Resource, ResourceKind
from pveforensics.summary.stories.context import StoryContext, StoryFact, StoryFacts

FACTS = {
    "stopped": "The stop, if there was one of a single guest.",
    "guest_type": "`vm` or `ct`.",
    "request": "`stop`, `shutdown`, `rollback` or `hibernation`, if the task shows which of them was requested.",
    "is_unmanaged": "The HA configuration is in the bundle and does not list the guest.",
    "stays_down": "No later start is logged.",
    "restart": "A clause that says who started the guest again.",
}

_REQUEST_OF_TASK = {
    "qmstop": "stop",
    "vzstop": "stop",
    "qmshutdown": "shutdown",
    "vzshutdown": "shutdown",
    "qmrollback": "rollback",
    "vzrollback": "rollback",
    "qmsuspend": "hibernation",
}


def find_facts(context: StoryContext) -> StoryFacts:
    """Return how the guest was stopped, and whether anything would start it again."""
    finding = context.finding
    if len(context.group) > 1 or len(finding.guests) != 1 or not finding.nodes or finding.start is None:
        return {}
    guest = finding.guests[0]
    stop = finding.facts[0].first
    is_managed = stop.fields["managed"] == "yes"
    return {
        "stopped": context.fact_of([finding]),
        "guest_type": guest.partition(":")[0],
        "request": _find_request(context),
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
    return StoryFact(describe_actions([start]), start.evidence, start.at) if start else None


def _find_request(context: StoryContext) -> str | None:
    tasks = {event.fields.get("type", "") for event in context.index.events_cited_by(context.finding)}
    requests = {_REQUEST_OF_TASK[task] for task in tasks if task in _REQUEST_OF_TASK}
    return requests.pop() if len(requests) == 1 else None
