"""Finds the events behind the findings of a story."""

from collections.abc import Iterable

from pveforensics.model import Event, Finding
from pveforensics.summary.stories.context import StoryContext, StoryFact


def cited_events(context: StoryContext, findings: Iterable[Finding], *kinds: str) -> list[Event]:
    """Return the events of these kinds that the findings cite, in order of time."""
    events = (event for finding in findings for event in context.index.events_cited_by(finding))
    return sorted((event for event in events if event.kind in kinds), key=lambda event: event.at.us if event.at else 0)


def first_event(events: Iterable[Event], field: str = "") -> StoryFact | None:
    """Return the time and lines of the first event, with the value of one of its fields if that is named."""
    event = next(iter(events), None)
    if event is None:
        return None
    return StoryFact(event.fields.get(field, "") if field else True, event.evidence, event.at)


def only_node(context: StoryContext) -> str:
    """Return the node of the story, or an empty string if it has several, which one node's figures do not describe."""
    nodes = {node for finding in context.group for node in finding.nodes}
    return nodes.pop() if len(nodes) == 1 else ""
