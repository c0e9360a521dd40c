"""The columns of the fleet tables, which docs/reference/fleet-tables.md describes. Columns are only ever added."""

import pyarrow as pa

SCHEMA_VERSION = 1

_TEXT = pa.string()
_TEXTS = pa.list_(pa.string())
_TIME = pa.timestamp("ms", tz="UTC")
_KEYS = {"case_id": _TEXT, "cluster_id": _TEXT}

_CASES = {
    "case_id": _TEXT,
    "path": _TEXT,
    "customer": _TEXT,
    "ticket": _TEXT,
    "status": _TEXT,
    "reason": _TEXT,
    "duplicate_of": _TEXT,
    "cluster_id": _TEXT,
    "cluster_name": _TEXT,
    "cluster_sure": pa.float32(),
    "nodes": pa.int16(),
    "nodes_expected": pa.int16(),
    "log_start": _TIME,
    "log_end": _TIME,
    "worst": _TEXT,
    "findings": pa.int32(),
    "size": pa.int64(),
    "modified": _TIME,
    "seconds": pa.float32(),
    "rules": _TEXT,
    "document": _TEXT,
}
_FINDINGS = {
    **_KEYS,
    "finding_id": _TEXT,
    "incident_id": _TEXT,
    "head": pa.bool_(),
    "rule": _TEXT,
    "class": _TEXT,
    "kind": _TEXT,
    "criticality": _TEXT,
    "level": pa.int8(),
    "confidence": pa.float32(),
    "subject": _TEXT,
    "nodes": _TEXTS,
    "guests": _TEXTS,
    "start": _TIME,
    "end": _TIME,
    "occurrence_id": _TEXT,
    "cause": _TEXT,
    "title": _TEXT,
    "first_action_s": pa.float32(),
    "recovery_s": pa.float32(),
}
_NODES = {
    **_KEYS,
    "node": _TEXT,
    "nodeid": pa.int16(),
    "machine_id": _TEXT,
    "in_bundle": pa.bool_(),
    "log_hours": pa.float32(),
    "boots": pa.int16(),
    "unclean_boots": pa.int16(),
}
_VERSIONS = {**_KEYS, "node": _TEXT, "component": _TEXT, "device": _TEXT, "version": _TEXT}
_CHANGES = {
    **_KEYS,
    "node": _TEXT,
    "at": _TIME,
    "kind": _TEXT,
    "component": _TEXT,
    "old": _TEXT,
    "new": _TEXT,
    "text": _TEXT,
    "actor": _TEXT,
}
_CHECKS = {**_KEYS, "rule": _TEXT, "node": _TEXT, "outcome": _TEXT}

TABLE_SCHEMAS = {
    "cases": pa.schema(_CASES),
    "findings": pa.schema(_FINDINGS),
    "nodes": pa.schema(_NODES),
    "versions": pa.schema(_VERSIONS),
    "changes": pa.schema(_CHANGES),
    "checks": pa.schema(_CHECKS),
}

TIME_COLUMNS = {"cases": "log_end", "findings": "start", "changes": "at"}
"""The rows of a cluster are sorted by these columns. In the other tables, they are in the order of their cases."""
