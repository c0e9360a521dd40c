"""Finds the tracked state and the events behind the findings of a story."""

from collections.abc import Iterable, Mapping, Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.model import Event, Evidence, Finding, Interval
from pveforensics.summary.stories.context import StoryContext, StoryFact


def cited_fields(context: StoryContext, kind: str, state: str) -> Mapping[str, str]:
    """Return the fields of a state such as `storage` `offline` on which all findings of the story agree."""
    first, *others = (_fields_behind(context, finding, kind, state) for finding in context.group)
    return {name: value for name, value in first.items() if all(other.get(name) == value for other in others)}


def _fields_behind(context: StoryContext, finding: Finding, kind: str, state: str) -> Mapping[str, str]:
    def index_by_line() -> Mapping[Evidence, Sequence[Interval]]:
        periods = (period for period in context.index.case.history.intervals if period.state == state)
        return group_by_key((line, period) for period in periods for line in period.evidence)

    by_line = context.view.remember((cited_fields, state), index_by_line)
    cited = (period for line in finding.evidence for period in by_line.get(line, ()))
    return next((period.fields for period in cited if period.subject.startswith(f"{kind}:")), {})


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
