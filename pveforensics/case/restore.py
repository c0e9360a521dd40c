"""Rebuilds a case from its JSON report, so that later stages can run without the bundle."""

import enum
import functools
import types
import typing
from collections.abc import Iterable, Mapping
from typing import Any, TypeVar

import msgspec

from pveforensics import model
from pveforensics.case import schema
from pveforensics.model.case import Annotation
from pveforensics.model.sequence import EventSequence
from pveforensics.model.tickets import TicketOutcome
from pveforensics.rulepack.traits import shipped_traits
from pveforensics.timebase import SECOND, Instant, Meaning, TimeBasis, parse_moment

Value = TypeVar("Value", bound=msgspec.Struct)

_OPTIONAL_INSTANT = Instant | None
_PLAIN_TYPES = frozenset({str, bool, int, float, str | None, float | None})
"""Most fields have one of these types, whose values are stored as they are."""


class StoredFinding(model.Finding, frozen=True, dict=True):
    """A finding that keeps its stored id, which cannot be computed again from times in milliseconds."""

    stored_id: str = ""

    @functools.cached_property
    def id(self) -> str:
        """The id in the JSON report."""
        return self.stored_id


class StoredIncident(model.Incident, frozen=True):
    """An incident that keeps its stored id."""

    stored_id: str = ""

    @property
    def id(self) -> str:
        """The id in the JSON report."""
        return self.stored_id


def restore_case(document: schema.Document) -> model.Case:
    """Return the case behind a report, as far as the report holds it: events may be sampled, and secrets are masked."""
    restorer = _Restorer(document.evidence)
    nodes = tuple(map(restorer.node, document.nodes))
    history = model.History(
        cluster=restorer.twin(model.Cluster, document.cluster),
        intervals=restorer.twins(model.Interval, document.intervals),
        boots=tuple(boot for node in nodes for boot in node.boots),
        partitions=restorer.twins(model.Partition, document.partitions),
        changes=restorer.twins(model.Change, document.changes),
    )
    window = {name: document.generator.options.get(name) for name in ("since", "until")}
    since, until = (value if isinstance(value, str) else None for value in window.values())
    return model.Case(
        version=document.generator.version,
        rules_sha256=document.generator.rules_sha256,
        options=model.Options(since=since, until=until),
        bundles=tuple(document.bundles),
        history=history,
        nodes=nodes,
        sources=restorer.twins(model.SourceInfo, document.sources),
        not_read=tuple(document.not_read),
        events=restorer.twins(model.Event, document.events),
        findings=tuple(restorer.finding(each) for each in document.findings if not each.background),
        background=tuple(restorer.finding(each) for each in document.findings if each.background),
        incidents=tuple(map(restorer.incident, document.incidents)),
        requirements=restorer.twins(model.RequirementRow, document.requirements),
        repairs=restorer.twins(model.Repair, document.repairs),
        steps=restorer.twins(model.AdvisedStep, document.steps),
        prevention_done=tuple(document.prevention_done),
        annotations=restorer.twins(Annotation, document.annotations),
        checks=restorer.twins(model.Check, document.checks),
        unexplained=tuple(map(restorer.unexplained, document.unexplained)),
        outages=restorer.twins(model.OutageRow, document.outages),
        possible_downtimes=tuple(restorer.row_of_guest(row) for row in document.downtimes if row.effect == "unknown"),
        reported=restorer.twins(TicketOutcome, document.reported),
        metrics=restorer.twins(model.LeadUp, document.metrics),
        guest_story=restorer.twin(model.GuestStory, document.guest_story) if document.guest_story else None,
        next_failure=restorer.twin(model.NextFailure, document.next_failure) if document.next_failure else None,
    )


def restore_excerpts(document: schema.Document) -> tuple[model.LogExcerpt, ...]:
    """Return the log excerpts of a report."""
    return _Restorer(document.evidence).twins(model.LogExcerpt, document.log_excerpts)


def restore_summary(case: model.Case, document: schema.Document) -> model.Case:
    """Return a restored case with the summary, the final state, the impact and the timeline of its report."""
    restorer = _Restorer(document.evidence)
    return msgspec.structs.replace(
        case,
        summary=restorer.twin(model.Summary, document.summary),
        at_end=restorer.twin(model.AtEnd, document.at_end),
        pages=restorer.twins(model.IncidentPage, document.pages),
        impact=tuple(map(restorer.affected_guest, document.impact)),
        story=restorer.twins(model.StoryRow, document.story),
        sequences=restorer.twins(EventSequence, document.sequences),
    )


def restore_events(document: schema.Document) -> tuple[model.Event, ...]:
    """Return the events that a report holds, with the error and the basis of their times."""
    return tuple(map(_Restorer(document.evidence).event, document.events))


def restore_rows(rows: Iterable[schema.OutageRow]) -> list[model.OutageRow]:
    """Return rows of the table of outages without their evidence."""
    restorer = _Restorer({})
    return [restorer.twin(model.OutageRow, row, evidence=(), proof=()) for row in rows]


def restore_impact(document: schema.Document) -> tuple[model.AffectedGuest, ...]:
    """Return the guests of the incidents of a report."""
    return tuple(map(_Restorer(document.evidence).affected_guest, document.impact))


def restore_downtimes(document: schema.Document) -> list[model.OutageRow]:
    """Return the rows behind the downtimes of a report."""
    return list(map(_Restorer(document.evidence).row_of_guest, document.downtimes))


def restore_total(stored: schema.ImpactRow) -> model.SubjectTotal:
    """Return the times of a row of the impact or of the downtimes."""
    return _Restorer({}).affected_guest(msgspec.structs.replace(stored, evidence=[])).total


def restore_time(time: str | None) -> Instant | None:
    """Return a stored time, or None if it is missing or invalid."""
    try:
        return parse_moment(time) if time else None
    except ValueError:  # The schema accepts dates such as 31 February.
        return None


@functools.cache
def _shared_fields(kind: type[msgspec.Struct], stored: type[msgspec.Struct]) -> dict[str, Any]:
    """Return the type of each field of a model class that its stored twin has too."""
    return {field.name: field.type for field in msgspec.structs.fields(kind) if field.name in stored.__struct_fields__}


class _Restorer:
    """Turns the parts of a report into their twins in `model/`, with lines in place of evidence ids."""

    def __init__(self, evidence: Mapping[str, schema.Evidence]) -> None:
        self.lines = {key: self.twin(model.Evidence, line) for key, line in evidence.items()}

    def twin(self, kind: type[Value], stored: msgspec.Struct, /, **given: Any) -> Value:
        """Return a model value with the fields that it shares with its stored twin, and those that are given."""
        values = {
            name: getattr(stored, name) if field in _PLAIN_TYPES else self._value(field, getattr(stored, name))
            for name, field in _shared_fields(kind, type(stored)).items()
            if name not in given
        }
        return kind(**values, **given)

    def twins(self, kind: type[Value], stored: Iterable[msgspec.Struct]) -> tuple[Value, ...]:
        """Return the twins of a list."""
        return tuple(self.twin(kind, each) for each in stored)

    def row_of_guest(self, stored: schema.ImpactRow) -> model.OutageRow:
        """Return one row with the edges and the facts of a row of the impact or of the downtimes."""
        planned = stored.planned if isinstance(stored, schema.DowntimeRow) else False
        row = self.twin(
            model.OutageRow,
            stored,
            subject=stored.guest,
            basis="inferred" if stored.presumed else "logged",
            incident=stored.incident or None,
            planned=bool(planned),
            facts=self.twin(model.GuestFacts, stored, may_be_planned=planned is None),
        )
        return msgspec.structs.replace(row, bound="about") if row.is_estimate else row

    def affected_guest(self, stored: schema.ImpactRow) -> model.AffectedGuest:
        """Return a row of the impact. It stores only the sum of its periods, so one row stands for each of them."""
        row = self.row_of_guest(stored)
        seconds = None if stored.duration_s is None else stored.duration_s - stored.uptime_s
        return model.AffectedGuest.from_row(
            row, model.SubjectTotal([[row]] * max(1, stored.outage_count), seconds, row.bound)
        )

    def node(self, stored: schema.Node) -> model.NodeInfo:
        """Return a node with its boots, its coverage and its clock offsets."""
        spans = [(restore_time(span.start), restore_time(span.end)) for span in stored.coverage]
        offsets = (
            model.ClockOffset(restore_time(each.start), each.offset_s, each.error_s, {})
            for each in stored.clock_offsets
        )
        return self.twin(
            model.NodeInfo,
            stored,
            boots=tuple(self.twin(model.Boot, boot, node=stored.name) for boot in stored.boots),
            coverage=tuple((start, end) for start, end in spans if start and end),
            clock_offsets=tuple(offsets),
        )

    def finding(self, stored: schema.Finding) -> model.Finding:
        """Return a finding. The report stores the meaning of its start under a separate key."""
        start = restore_time(stored.start)
        if start is not None:
            start = start.meant_as(self._value(Meaning, stored.start_meaning))
        return self.twin(StoredFinding, stored, start=start, traits=shipped_traits(stored.rule), stored_id=stored.id)

    def incident(self, stored: schema.Incident) -> model.Incident:
        """Return an incident with its guests and backups."""
        guests = self.twins(model.GuestImpact, stored.impact.guests)
        backups = self.twins(model.LastBackup, stored.impact.backups)
        return self.twin(StoredIncident, stored, guests=guests, backups=backups, stored_id=stored.id)

    def event(self, stored: schema.Event) -> model.Event:
        """Return an event. The report stores the error and the basis of its time under separate keys."""
        at = restore_time(stored.at)
        if at is not None:
            at = Instant(at.us, round((stored.error_s or 0) * SECOND), self._value(TimeBasis, stored.basis))
        return self.twin(model.Event, stored, at=at)

    def unexplained(self, stored: schema.UnexplainedLine) -> model.Event:
        """Return an unrecognized error as the event that it was."""
        fields = {
            "text": stored.text,
            "says": stored.says,
            "nodes": " ".join(stored.nodes),
            "weight": str(stored.weight),
            "relevance": stored.relevance,
            "no_effect": "yes" if stored.no_effect else "",
        }
        return self.twin(model.Event, stored, kind="", node="", at=restore_time(stored.start), fields=fields)

    def _value(self, kind: Any, stored: Any) -> Any:
        """Convert a stored value to the type `kind` of its field in the model.

        Times are parsed, lists become tuples, and structs become their twins. An unknown enum value becomes the first
        member of its enum. Any other value is returned unchanged.
        """
        if kind == _OPTIONAL_INSTANT:
            return restore_time(stored)
        if typing.get_origin(kind) is tuple and isinstance(stored, list):
            return self._items(typing.get_args(kind)[0], stored)
        if isinstance(kind, enum.EnumType):
            members: Mapping[str, Any] = {member.value: member for member in kind}  # type: ignore[var-annotated]
            return members.get(stored, next(iter(members.values())))
        is_other_struct = isinstance(stored, msgspec.Struct) and not isinstance(kind, types.UnionType)
        return self.twin(kind, stored) if is_other_struct and not isinstance(stored, kind) else stored

    def _items(self, kind: Any, stored: list[Any]) -> tuple[Any, ...]:
        """Convert a stored list to a tuple of `kind`. Evidence ids become their lines, and unknown ids are dropped."""
        if kind is model.Evidence:
            return tuple(self.lines[key] for key in stored if key in self.lines)
        if kind is model.Reason:  # A cause stores the ids of its reasons' lines under these names.
            return ()
        return tuple(self._value(kind, each) for each in stored)
