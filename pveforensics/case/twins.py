"""Converts values of the model to their twins, the classes of the same name in the schema of the JSON report."""

import enum
import functools
from collections.abc import Callable, Mapping, Sequence
from typing import Any

from msgspec import Struct
from msgspec.structs import replace

from pveforensics import model
from pveforensics.case import schema
from pveforensics.case.cited_lines import CitedLines
from pveforensics.common.grouping import only_name
from pveforensics.common.masking import mask_fields, mask_secrets
from pveforensics.common.structure_masking import mask_texts
from pveforensics.findings.subjects import CLUSTER
from pveforensics.timebase import Instant, Meaning

_WITHOUT_CHANGE = frozenset({type(None), int, bool})
_RECURRING = frozenset({model.Cause, model.GuestEffect, model.Headline, model.Remedy, model.RuledOut})
"""Many findings have equal values of these classes, so they share one twin."""


class TwinMaker:
    """Converts the parts of one report: masked, rounded, and with ids in place of the lines, which go to `cited`."""

    def __init__(self, cited: CitedLines) -> None:
        self.cited = cited
        self._recurring: dict[Struct, Any] = {}

    def convert(self, value: Any) -> Any:
        """Return any value of the model in the form that it has in the report."""
        kind = type(value)
        if kind is str:
            return mask_secrets(value)
        if kind in _WITHOUT_CHANGE:
            return value
        if kind is tuple or kind is list:
            return self._convert_sequence(value) if value else []
        if kind is Instant:
            return value.iso()
        if kind is float:
            return round(value, 3)
        if kind in _RECURRING:
            return self._recurring_twin(value)
        if kind is model.Evidence:
            return self.cited.cite([value])[0]
        if kind is dict and all(type(item) is str for item in value.values()):
            return mask_fields(value)
        if isinstance(value, Struct):
            return self.twin(value)
        return value.value if isinstance(value, enum.Enum) else mask_texts(value)

    def twin(self, value: Struct, form: type[Struct] | None = None, /, **converted: Any) -> Any:
        """Return the twin of a struct, or another stored `form` of it. `converted` has fields in their final form."""
        kind = type(value)
        twin = form or _twin_of(kind)
        if twin is kind:  # The model and the schema share this class, which holds only strings and numbers.
            return mask_texts(value)
        differing = _DIFFERING_FIELDS[kind](value) if kind in _DIFFERING_FIELDS else {}
        for name in twin.__struct_fields__:
            if name not in converted:
                field = differing[name] if name in differing else getattr(value, name)
                if type(field) is str:  # Most fields are, so they are spared a call.
                    converted[name] = field and mask_secrets(field)
                else:
                    converted[name] = field if type(field) in _WITHOUT_CHANGE else self.convert(field)
        return twin(**converted)

    def _recurring_twin(self, value: Struct) -> Any:
        twin = self._recurring.get(value)
        if twin is None:
            twin = self._recurring[value] = self.twin(value)
        return twin

    def _convert_sequence(self, values: Sequence[Any]) -> Sequence[Any]:
        """Convert a sequence that is not empty to a list. Two floats are a range, which the schema declares as a tuple."""
        if type(values[0]) is model.Evidence:
            return self.cited.cite(values)
        if type(values[0]) is model.Placement:  # The rows of a guest mostly differ only in their node.
            return [replace(self._recurring_twin(replace(row, node="")), node=mask_secrets(row.node)) for row in values]
        items = list(map(self.convert, values))
        is_range = len(items) == 2 and type(items[0]) is float
        return tuple(items) if is_range else items


@functools.cache
def _twin_of(kind: type[Struct]) -> type[Struct]:
    """Return the schema's class for a class of the model."""
    return getattr(schema, kind.__name__.removesuffix("Info"), kind)


def start_meaning(finding: model.Finding) -> str:
    """Return what the start of a finding stands for."""
    return (finding.start.meaning if finding.start else Meaning.ITSELF).value


def subject_from_lists(finding: model.Finding | schema.Finding) -> str:
    """Return the subject of a finding that has none, as far as its lists show it."""
    node = only_name(finding.nodes)
    if len(finding.jobs) == 1:
        return f"job:{finding.jobs[0]}"
    if len(finding.storages) == 1:
        return f"storage:{finding.storages[0]}@{node}".removesuffix("@")
    if len(finding.guests) == 1:
        return f"guest:{finding.guests[0]}"
    return f"node:{node}" if node else CLUSTER


def _error_s(moment: Instant | None) -> float | None:
    return moment.error_us / 1e6 if moment is not None else None


def _proofs(reasons: tuple[model.Reason, ...]) -> list[model.Evidence]:
    return [line for reason in reasons for line in reason.evidence]


def _fields_of_node(node: model.NodeInfo) -> dict[str, Any]:
    return {"coverage": [schema.Span(start=start.iso(), end=end.iso()) for start, end in node.coverage]}


def _fields_of_offset(offset: model.ClockOffset) -> dict[str, Any]:
    return {"offset_s": offset.seconds, "error_s": offset.error, "stepped_s": offset.stepped}


def _fields_of_interval(interval: model.Interval) -> dict[str, Any]:
    return {
        "start_error_s": _error_s(interval.start),
        "end_error_s": _error_s(interval.end),
        "fields": dict(sorted(interval.fields.items())),
    }


def _fields_of_event(event: model.Event) -> dict[str, Any]:
    return {
        "error_s": _error_s(event.at),
        "basis": event.at.basis.value if event.at else "",
        "fields": dict(sorted(event.fields.items())),
    }


def _fields_of_finding(finding: model.Finding) -> dict[str, Any]:
    return {"subject": finding.subject or subject_from_lists(finding), "start_meaning": start_meaning(finding)}


def _fields_of_placement(placement: model.Placement) -> dict[str, Any]:
    return {"row": placement.row or None}


def _fields_of_cause(cause: model.Cause) -> dict[str, Any]:
    objections = [replace(reason, weight=-abs(reason.weight)) for reason in cause.speaks_against]
    return {
        "speaks_for": _proofs(cause.speaks_for),
        "speaks_against": _proofs(cause.speaks_against),
        "reasons": [*cause.speaks_for, *objections],
    }


_DIFFERING_FIELDS: Mapping[type[Struct], Callable[[Any], dict[str, Any]]] = {
    model.Cause: _fields_of_cause,
    model.ClockOffset: _fields_of_offset,
    model.Event: _fields_of_event,
    model.Finding: _fields_of_finding,
    model.Interval: _fields_of_interval,
    model.NodeInfo: _fields_of_node,
    model.Placement: _fields_of_placement,
}
"""By class, the fields that have another name or form in the schema than in the model."""
