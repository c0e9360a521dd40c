"""What a module of facts can read, and what it returns."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from typing import TypeAlias

from msgspec import Struct

from pveforensics.common.grouping import only_name
from pveforensics.findings.matched_facts import agreed_fields, matches_of, read_part
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.failures import lines_of
from pveforensics.incidents.record import AssessedIncident
from pveforensics.incidents.start_times import first_seen_in
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Event, Evidence, Finding, StepMatch
from pveforensics.model.actions import Action
from pveforensics.setup.collected.build import configuration_of_view
from pveforensics.setup.collected.configuration import Configuration
from pveforensics.setup.dated import Setup
from pveforensics.timebase import MINUTE, Instant

_MOST_CITED_MATCHES = 5


class GuestNames(Struct, frozen=True):
    """The name of each of some guests by its ID. It is empty if the bundle does not have it."""

    names: Mapping[str, str]


class NodeGroup(Struct, frozen=True):
    """Some nodes, and the size of their cluster at the time, which is 0 if it is unknown."""

    names: Collection[str]
    cluster_size: int


class ErrorToQuote(Struct, frozen=True):
    """The whole text of an error, which a sentence quotes."""

    text: str


FactValue: TypeAlias = str | bool | Sequence[str] | GuestNames | NodeGroup | ErrorToQuote | Action


class StoryFact(Struct, frozen=True):
    """A value with the lines that show it and its time. An empty or false value is unknown."""

    value: FactValue = True
    evidence: Sequence[Evidence] = ()
    at: Instant | None = None
    findings: Sequence[Finding] = ()
    """The findings that need no further sentence once this fact has been used."""
    guests: Sequence[str] = ()
    """The guests whose state needs no further sentence then. Their restarts are still reported."""
    count: int | None = None
    """How many things the value names, if it is a phrase such as `all 3 nodes`."""


StoryFacts: TypeAlias = Mapping[str, StoryFact | FactValue | None]


class StoryContext(Struct, frozen=True):
    """The equal findings that a story is about, with their incident, the case and the command output."""

    index: CaseIndex
    incident: AssessedIncident
    group: Sequence[Finding]
    view: TimelineIndex

    @property
    def finding(self) -> Finding:
        """The most important finding of the group."""
        head = self.incident.view.head
        return head if head in self.group else self.group[0]

    @property
    def only_node(self) -> str:
        """The node of the story, or an empty string if it has several, which one node's figures do not describe."""
        return only_name({node for finding in self.group for node in finding.nodes})

    @property
    def configuration(self) -> Configuration:
        """The configuration as it was collected, for sentences about the present."""
        return configuration_of_view(self.view)

    @property
    def setup(self) -> Setup:
        """The configuration over time, for sentences about the failure."""
        return Setup(self.view)

    def matches(self, step: str) -> list[StepMatch]:
        """Return what a step of the rule matched, for all findings of the story."""
        return matches_of(self.group, step)

    def fields_of(self, step: str) -> Mapping[str, str]:
        """Return the fields on which all matches of a step agree."""
        return agreed_fields(self.matches(step))

    def matched_fact(self, name: str) -> StoryFact | None:
        """Return a fact such as `lock.fields.vmid`, with the lines and the time of its step."""
        step, _, part = name.partition(".")
        matches = self.matches(step)
        if not matches:
            return None
        if part == "end":
            at = max(filter(None, (match.end for match in matches)), default=None)
        else:
            at = min(filter(None, (match.start for match in matches)), default=None)
        lines = [line for match in matches[:_MOST_CITED_MATCHES] for line in match.evidence]
        if part == "end" and at:
            # An undated line that ends a state, such as one of a file, is its last.
            lines = [*(self.index.lines_at(at, reversed(lines)) or lines[-1:]), *lines]
        return StoryFact(read_part(matches, part), lines, at)

    def findings_of(self, *rules_or_classes: str) -> list[Finding]:
        """Return the findings of the incident that have one of these rules or classes."""
        wanted = set(rules_or_classes)
        return [finding for finding in self.incident.view.findings if wanted & {finding.rule, finding.class_}]

    def findings_on_same_nodes(self, *rules: str) -> list[Finding]:
        """Return the findings of these rules in the incident that have the nodes of the story."""
        return [other for other in self.findings_of(*rules) if other.nodes == self.finding.nodes]

    def simultaneous(self, rule: str, at: Instant | None) -> list[Finding]:
        """Return those of one rule that began within a minute of a time."""
        others = self.findings_on_same_nodes(rule)
        return [other for other in others if at and other.start and abs(other.start.us - at.us) <= MINUTE]

    def cited_events(self, *kinds: str) -> list[Event]:
        """Return the events of these kinds that the findings of the story cite, in order of time."""
        cited = (event for finding in self.group for event in self.index.events_cited_by(finding))
        return sorted(
            (event for event in cited if event.kind in kinds), key=lambda event: event.at.us if event.at else 0
        )

    def fact_of(self, findings: Sequence[Finding], value: FactValue = True) -> StoryFact | None:
        """Return a fact that stands for these findings, with their lines and their first time."""
        if not findings:
            return None
        at = first_seen_in(self.index, self.incident.view, findings)
        lines = lines_of(findings)
        dating = self.index.lines_at(at, lines) if at else ()
        return StoryFact(value, (*dating, *lines), at, findings)

    def name_guests(self, guests: Iterable[str]) -> StoryFact:
        """Return a fact that reads `VM 100 (dc01)` or `12 guests`."""
        names = {guest: self.index.record_of(guest).name for guest in guests}
        return StoryFact(GuestNames(names), count=len(names))

    def name_nodes(self, nodes: Iterable[str]) -> StoryFact:
        """Return a fact that reads `alpha and beta` or `all 3 nodes`."""
        names = set(nodes)
        return StoryFact(NodeGroup(names, self.index.count_nodes(self.finding.start)), count=len(names))


def first_event(events: Iterable[Event], field: str = "") -> StoryFact | None:
    """Return the time and lines of the first event, with the value of one of its fields if that is named."""
    event = next(iter(events), None)
    if event is None:
        return None
    return StoryFact(event.fields.get(field, "") if field else True, event.evidence, event.at)
