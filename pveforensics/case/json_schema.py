"""Builds the JSON Schema of the JSON report from the types in `schema.py` and the notes in `json_schema.toml`."""

from collections.abc import Iterable, Mapping
from typing import Any

import msgspec

from pveforensics import model
from pveforensics.case import schema
from pveforensics.model.backups import BackupState
from pveforensics.resources import read_table
from pveforensics.rulepack.vocabulary import vocabulary

_DRAFT = "https://json-schema.org/draft/2020-12/schema"

_ENUMERATIONS: Mapping[str, Iterable[str]] = {
    "Document.schema": [schema.SCHEMA],
    "Finding.class": sorted(vocabulary().classes),
    "Finding.criticality": model.Criticality,
    "Finding.kind": model.FindingKind,
    "Summary.severity": model.Criticality,
    "Summary.status": model.Status,
    "IncidentSummary.severity": model.Criticality,
    "Summary.impact_level": model.ImpactLevel,
    "IncidentSummary.impact_level": model.ImpactLevel,
    "IncidentSummary.category": model.IncidentCategory,
    "IncidentCause.basis": model.CauseBasis,
    "IncidentSummary.status": model.Status,
    "NodeAtEnd.state": model.NodeState,
    "GuestAtEnd.state": model.GuestState,
    "GuestBackup.state": BackupState,
    "Check.outcome": model.Outcome,
    "Boot.ended_by": ["clean_shutdown", "fencing", "kernel_crash", "power_loss", "unclean_unknown", "end_of_log", ""],
    "Placement.verdict": ["ok", "stale", "start_fails", "wrong_data", "unknown"],
    "ImpactRow.effect": ["down", "hung", "unreachable", "data_lost", "unknown"],
    "ImpactRow.bound": ["exact", "at_least", "at_most"],
    "StoryRow.basis": ["logged", "inferred"],
}
"""The values that scripts can rely on. `schema.py` declares them as strings, so that a newer report still loads."""


class ObjectNotes(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """What the types do not say about one kind of object: its meaning, that of its keys, and which always exist."""

    description: str = ""
    required: str = ""
    keys: dict[str, str] = {}


def make_json_schema() -> dict[str, Any]:
    """Return the JSON Schema under which the reports of all releases are valid. It allows unknown keys."""
    definitions = msgspec.json.schema(schema.Document)["$defs"]
    for name, notes in msgspec.convert(read_table(__file__, "json_schema.toml"), dict[str, ObjectNotes]).items():
        _add_notes(definitions[name], notes)
    for path, values in _ENUMERATIONS.items():
        name, key = path.split(".")
        definitions[name]["properties"][key]["enum"] = [str(value) for value in values]
    for name in ("Finding", "Cause"):
        definitions[name]["properties"]["confidence"].update(minimum=0, maximum=1)
    for definition in definitions.values():
        for key in definition["properties"].values():
            key.pop("default", None)  # A default is what this program assumes, which is no statement about the cluster.
    document = definitions.pop("Document")
    return {"$schema": _DRAFT, **document, "title": schema.SCHEMA, "$defs": definitions}


def _add_notes(definition: dict[str, Any], notes: ObjectNotes) -> None:
    if notes.description:
        definition["description"] = notes.description
    required = {*definition["required"], *notes.required.split()}
    definition["required"] = [key for key in definition["properties"] if key in required]
    for key, description in notes.keys.items():
        definition["properties"][key]["description"] = description
