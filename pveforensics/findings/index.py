"""Indexes the facts by kind, node and time, so that the matches in a window are found by binary search."""

from __future__ import annotations

import math
from bisect import bisect_left, bisect_right
from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from itertools import accumulate, chain, takewhile
from typing import Any

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.findings.logged_fields import find_logged_fields
from pveforensics.findings.older_rules import OlderFields
from pveforensics.findings.pve_versions import name_ha_restriction
from pveforensics.model import NO_FIELDS, Coverage, Event, Evidence, Facts, Interval, Snapshot
from pveforensics.model.subjects import HasSubject
from pveforensics.rulepack.signatures import Signature
from pveforensics.rulepack.vocabulary import KINDS_WITH_PROGRAM
from pveforensics.timebase import DAY, SECOND, Instant, merge_spans

FEWEST_LINES = 60
"""A node's system log with fewer lines is an excerpt. Somebody chose its lines, so what it lacks proves nothing."""

# Logs that are this close have no gap between them, because timestamps have a resolution of one second.
_TOUCHING_US = 2 * SECOND


class FactMatch(Struct, HasSubject, frozen=True, gc=False):
    """Anything that a clause can match: an event, an interval, command output or a series of events.

    For a single point in time, `start` equals `end`.
    """

    node: str
    start: Instant | None
    end: Instant | None
    fields: Mapping[str, str] = NO_FIELDS
    evidence: tuple[Evidence, ...] = ()
    what: str = ""
    subject: str = ""
    count: int = 1
    rows: tuple[Mapping[str, str], ...] = ()
    dump: Snapshot | None = None
    doubt: str = ""
    """The reason why a field of a state is `unknown`, if the state gives one."""
    parts: tuple[FactMatch, ...] = ()
    """The events of a series."""
    logged: Mapping[str, str] = NO_FIELDS
    """The whole values of the fields that are withheld in part. They must not reach a sentence or a finding."""

    @property
    def whole_fields(self) -> Mapping[str, str]:
        """All fields as they were logged, for comparisons."""
        return {**self.fields, **self.logged} if self.logged else self.fields

    @classmethod
    def of_event(cls, event: Event, signature: Signature | None = None) -> FactMatch:
        """Return an event as a match. A repeated message extends from its first line to its last."""
        fields = {"program": event.program, **event.fields} if event.kind in KINDS_WITH_PROGRAM else event.fields
        logged = find_logged_fields(fields, event.evidence, signature)
        end = event.last or event.at
        return cls(event.node, event.at, end, fields, event.evidence, event.kind, count=event.count, logged=logged)

    @classmethod
    def of_interval(cls, interval: Interval, older: Mapping[str, str] = NO_FIELDS) -> FactMatch:
        """Return an interval as a match. It gains the field `state`, and for a link also `to` and `link`."""
        fields = {**older, "state": interval.state, **interval.fields}
        if interval.is_about("link"):
            fields.update(to=interval.link.peer, link=interval.link.number)
        return cls(
            interval.node,
            interval.start,
            interval.end,
            fields,
            interval.evidence,
            interval.state,
            interval.subject,
            doubt=interval.fields.get("why", ""),
            logged=find_logged_fields(fields, interval.evidence),
        )

    @classmethod
    def of_snapshot(cls, dump: Snapshot) -> FactMatch:
        """Return command output as a match, with the rows of its table."""
        return cls(dump.node, dump.at, dump.at, dump.fields, dump.evidence, dump.kind, rows=dump.rows, dump=dump)

    @staticmethod
    def of_run(parts: Sequence[FactMatch]) -> FactMatch:
        """Combine several matches of one node into one that extends from the first to the last."""
        end = max((part.end for part in parts if part.end is not None), default=None)
        evidence = tuple(line for part in parts for line in part.evidence[:1])
        return replace(
            parts[0], end=end, evidence=evidence, count=sum(part.count for part in parts), parts=tuple(parts)
        )


def start_us(fact: FactMatch) -> float:
    """Return the start in microseconds. An unknown start sorts before all others."""
    return -math.inf if fact.start is None else fact.start.us


class NodeFacts:
    """The facts of one kind on one node, sorted by their start. Those without a time are kept separately."""

    def __init__(self, facts: Sequence[FactMatch], *, moments: bool) -> None:
        """Sort the facts. With `moments`, one without a start is undated. Otherwise, it began before the logs did."""
        self.undated = [fact for fact in facts if moments and fact.start is None]
        self.dated = sorted((fact for fact in facts if not (moments and fact.start is None)), key=start_us)
        self._moments = moments
        self._starts = [start_us(fact) for fact in self.dated]
        self._ends = [math.inf if fact.end is None else fact.end.us for fact in self.dated]
        # These maxima ascend, so a binary search can skip the facts that ended before a given time.
        self._latest_ends = list(accumulate(self._ends, max))
        self._by_value: dict[str, dict[str, list[int]]] = {}
        self._with_values: dict[tuple[str, frozenset[str]], NodeFacts] = {}

    def overlapping(self, start: float, end: float, *, backwards: bool = False) -> Iterator[FactMatch]:
        """Return the facts that overlap a range of microseconds, in order of their start or `backwards`."""
        places = range(bisect_left(self._latest_ends, start), bisect_right(self._starts, end))
        ordered = reversed(places) if backwards else places
        return (self.dated[position] for position in ordered if self._ends[position] >= start)

    def has_any_between(self, start: float, end: float) -> bool:
        """Return whether any fact overlaps a range of microseconds."""
        return bisect_left(self._latest_ends, start) < bisect_right(self._starts, end)

    def without_time(self) -> Iterator[FactMatch]:
        """Return the facts with neither a start nor an end."""
        without_start = takewhile(lambda fact: fact.start is None, self.dated)
        return chain(self.undated, (fact for fact in without_start if fact.end is None))

    def with_values(self, name: str, values: frozenset[str]) -> NodeFacts:
        """Return the facts in which a field has one of these values. A missing field counts as empty."""
        if (name, values) not in self._with_values:
            facts = [*self.dated, *self.undated]
            if name not in self._by_value:
                by_value = self._by_value[name] = defaultdict(list)
                for position, fact in enumerate(facts):
                    by_value[fact.fields.get(name, "")].append(position)
                    if name in fact.logged:
                        by_value[fact.logged[name]].append(position)
            places = sorted({position for value in values for position in self._by_value[name].get(value, ())})
            self._with_values[name, values] = NodeFacts([facts[position] for position in places], moments=self._moments)
        return self._with_values[name, values]


class FactsByNode:
    """Facts of one type by key and node. They are sorted on first use, because no rule asks for most keys."""

    def __init__(
        self, rows: Iterable[tuple[str, str, Any]], match_of: Callable[[Any], FactMatch], *, moments: bool
    ) -> None:
        self._facts: dict[str, dict[str, list[Any]]] = defaultdict(lambda: defaultdict(list))
        for key, node, fact in rows:
            self._facts[key][node].append(fact)
        self._match_of = match_of
        self._moments = moments
        self._sorted: dict[str, dict[str, NodeFacts]] = {}
        self._on_node: dict[tuple[tuple[str, ...], str], list[NodeFacts]] = {}
        self.keys = self._facts.keys()
        self.nodes = frozenset(node for by_node in self._facts.values() for node in by_node)

    def by_node(self, key: str) -> Mapping[str, NodeFacts]:
        """Return the facts with this key, by node."""
        if key in self._facts and key not in self._sorted:
            rows = sorted(self._facts[key].items())
            self._sorted[key] = {
                node: NodeFacts(list(map(self._match_of, facts)), moments=self._moments) for node, facts in rows
            }
        return self._sorted.get(key, {})

    def on_node(self, keys: tuple[str, ...], node: str) -> Sequence[NodeFacts]:
        """Return the facts of one node for each of the keys that has any there."""
        if (keys, node) not in self._on_node:
            self._on_node[keys, node] = [facts for key in keys for facts in self.of_kind(key, (node,))]
        return self._on_node[keys, node]

    def of_kind(self, key: str, nodes: Iterable[str] | None) -> list[NodeFacts]:
        """Return the facts with this key for each of the nodes that has any. `None` selects all nodes."""
        by_node = self.by_node(key)
        if nodes is None or not by_node:
            return list(by_node.values())
        return [by_node[node] for node in nodes if node in by_node]


class CannotTell(Struct, frozen=True):
    """The clause cannot be checked because a log or a time is missing. `node` is the node whose log is missing."""

    reason: str
    node: str = ""


class FactIndex:
    """All facts by node, and the periods that the logs of each node cover.

    Events and command output are indexed by kind, intervals by a state such as `node.inquorate`, and settings by key.
    """

    def __init__(self, facts: Facts, signatures: Sequence[Signature] = ()) -> None:
        self.dependencies = facts.history.dependencies
        self.unevaluated = facts.history.scope.unevaluated
        intervals = facts.history.intervals
        states = ((each.qualified_state, each.node, each) for each in intervals)
        settings = (*facts.settings, *(each for each in intervals if each.is_about("setting")))
        keys = ((each.setting_key, each.node, each) for each in settings)
        by_id = {signature.id: signature for signature in signatures}
        self.events = FactsByNode(
            ((event.kind, event.node, event) for event in facts.events),
            lambda event: FactMatch.of_event(event, by_id.get(event.signature)),
            moments=True,
        )
        older = OlderFields(facts)
        self.states = FactsByNode(states, lambda each: FactMatch.of_interval(each, older.derive(each)), moments=False)
        self.snapshots = FactsByNode(
            ((dump.kind, dump.node, dump) for dump in facts.snapshots), FactMatch.of_snapshot, moments=True
        )
        self.settings = FactsByNode(keys, FactMatch.of_interval, moments=False)
        self.nodes: tuple[str, ...] = tuple(
            sorted({*facts.nodes, *facts.in_bundle, *(each.node for each in facts.coverage)} - {""})
        )
        self.node_set = frozenset(self.nodes)
        self.in_bundle = facts.in_bundle
        self.containers = facts.history.containers
        self.outages = facts.history.outages
        self.without_zone = facts.without_zone
        self.ha_restriction = name_ha_restriction(facts.history)
        mentioned = self.events.nodes | self.states.nodes | self.snapshots.nodes | self.settings.nodes
        self.subjects: tuple[str, ...] = tuple(sorted(mentioned.union(self.nodes)))
        self.coverage = _merge_spans_by_name(_covered_by_full_logs(facts))
        self.extent = {node: (spans[0][0], spans[-1][1]) for node, spans in self.coverage.items()}
        self.fully_logged = _find_nodes_with_full_log(facts.coverage)
        self._log_of = {each.path: each.log or each.path for each in facts.coverage}
        self._logs = _merge_spans_by_name((self._log_of[each.path], each.start, each.end) for each in facts.coverage)
        self.several_days = _spans_several_days(facts)
        self.is_standalone = facts.history.is_standalone
        self.overall_coverage: dict[tuple[str, str, bool], CannotTell | None] = {}
        """The answers of `missing_coverage` for an unbounded window, which all rules share."""
        self._configured: dict[str, frozenset[str]] = {}
        self._cut_settings = _find_cut_settings(facts.settings)
        cut_dumps = (dump.kind for dump in facts.snapshots if "is_cut" in dump.fields)
        self.cut_lists = frozenset((*cut_dumps, *self._cut_settings))

    def nodes_with_cut_settings(self, section: str) -> set[str]:
        """Return the nodes whose settings of a section come from a file that was read only in part."""
        return self._cut_settings.get(section, set())

    def configured(self, section: str) -> frozenset[str]:
        """Return the nodes that have any setting in a section."""
        if section not in self._configured:
            keys = (key for key in self.settings.keys if key.startswith(section + "."))
            self._configured[section] = frozenset(node for key in keys for node in self.settings.by_node(key))
        return self._configured[section]

    def holds(self, source: str) -> bool:
        """Return whether the bundle has command output of this kind, or settings in this section."""
        return source in self.snapshots.keys or bool(self.configured(source))

    def describe_missing_log(self, node: str) -> str:
        """Return what the bundle lacks for a node without a complete system log."""
        if node == "unknown":
            return "the logs that name no node are too short or too selective for this check"
        if node in self.in_bundle or node in self.extent:
            return f"the logs of {node} are too short or too selective for this check"
        return f"no log of {node} could be identified in the bundle"

    def covers(self, node: str, low: float, high: float) -> bool:
        """Return whether a node's complete logs cover a range. An open edge extends only as far as the logs do."""
        if node not in self.extent:
            return False
        first, last = self.extent[node]
        low = first if low == -math.inf else low
        high = last if high == math.inf else high
        spans = self.coverage[node]
        # Only the last span that begins by `low` can cover the range. An empty range is always covered.
        position = bisect_right(spans, (low + _TOUCHING_US, math.inf)) - 1
        return low > high or (position >= 0 and spans[position][1] + _TOUCHING_US >= high)

    def lasts_until(self, match: FactMatch, start: Instant) -> float:
        """Return the microsecond until which a state without an end is known to have lasted.

        That is the end of the node's complete logs, or of the log that would have shown the end of the state. A log
        without coverage, such as that of the Ceph cluster, shows the state until its last line about it.
        """
        logs = {self._log_of.get(evidence.path, "") for evidence in match.evidence[:4]}
        ends = [high for log in logs for low, high in self._logs.get(log, ()) if low - SECOND <= start.us <= high]
        cited = [line.at.us for line in match.evidence if line.at is not None]
        return max((start.us, self.extent.get(match.node, (0, start.us))[1], *ends, *cited))


def _find_cut_settings(settings: Iterable[Interval]) -> dict[str, set[str]]:
    """Return the nodes with a cut configuration file, by the sections that it has."""
    cut = (setting for setting in settings if "is_cut" in setting.fields)
    by_section = group_by_key((setting.setting_key.partition(".")[0], setting.node) for setting in cut)
    return {section: set(nodes) for section, nodes in by_section.items()}


def _find_nodes_with_full_log(coverage: Iterable[Coverage]) -> frozenset[str]:
    """Return the nodes that have a complete system log that is more than an excerpt."""
    lines: Counter[str] = Counter()
    for span in coverage:
        if span.whole:
            lines[span.node] += FEWEST_LINES if span.lines is None else span.lines
    return frozenset(node for node, count in lines.items() if count >= FEWEST_LINES)


def _covered_by_full_logs(facts: Facts) -> Iterator[tuple[str, Instant, Instant]]:
    """Yield the periods that complete logs cover, each with its node.

    The downtime after a clean shutdown counts as covered, because no line can be missing from it.
    """
    logged = {each.node for each in facts.coverage if each.whole}
    yield from ((each.node, each.start, each.end) for each in facts.coverage if each.whole)
    for off in facts.history.intervals:
        is_clean_end = off.state == "ended" and off.fields.get("manner") == "clean"
        if is_clean_end and off.node in logged and off.start and off.end:
            yield off.node, off.start, off.end


def _merge_spans_by_name(rows: Iterable[tuple[str, Instant, Instant]]) -> dict[str, list[tuple[float, float]]]:
    """Return the sorted periods of each name in microseconds, with adjacent ones merged."""
    spans = group_by_key((name, (start, end)) for name, start, end in rows)
    return {
        name: [(start.us, end.us) for start, end in merge_spans(each, _TOUCHING_US)] for name, each in spans.items()
    }


def _spans_several_days(facts: Facts) -> bool:
    """Return whether the logs span more than one day in UTC, so that a time of day alone is ambiguous."""
    moments = [edge.us for each in facts.coverage for edge in (each.start, each.end)]
    moments += [event.at.us for event in facts.events[:1] + facts.events[-1:] if event.at]
    moments += [edge.us for each in facts.history.intervals for edge in (each.start, each.end) if edge]
    return not moments or min(moments) // DAY != max(moments) // DAY
