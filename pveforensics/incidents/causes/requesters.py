"""Finds who asked for the planned shutdowns that led to a failure."""

from collections.abc import Sequence

from pveforensics.incidents.case_index import CaseIndex
from pveforensics.model import Finding
from pveforensics.model.actions import Action, ActionTrace, Verb
from pveforensics.model.dependencies import Resource, ResourceKind
from pveforensics.timebase import MINUTE, SECOND


def find_stop_requests(index: CaseIndex, stops: Sequence[Finding]) -> list[Action]:
    """Return the request for each shutdown or reboot, if the logs name the same account for all of them."""
    requests = [request for stop in stops if (request := _request_for(index, stop))]
    has_one_actor = len({request.actor for request in requests}) == 1
    return requests if has_one_actor and len(requests) == len(stops) else []


def _request_for(index: CaseIndex, stop: Finding) -> Action | None:
    if stop.rule != "orderly-shutdown" or stop.start is None or len(stop.nodes) != 1:
        return None
    node = Resource(ResourceKind.NODE, stop.nodes[0])
    recent = index.actions.on_resource(node, stop.start.us - MINUTE, stop.start.us + SECOND)
    stopping = (action for action in reversed(recent) if action.verb in (Verb.SHUT_DOWN, Verb.REBOOT))
    requests = (action for action in stopping if action.trace is ActionTrace.REQUEST)
    return next((request for request in requests if request.actor and not request.login), None)
