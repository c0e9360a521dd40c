"""The lists of a JSON report as pandas DataFrames."""

from collections.abc import Sequence

import msgspec
import pandas as pd

from pveforensics.case import schema
from pveforensics.case.restore import restore_events
from pveforensics.timeline.tables import event_table, text_array

# These types are stated because pandas cannot infer them from a column that is empty or has only nulls.
_COLUMN_TYPES: dict[object, str] = {float: "float64", float | None: "float64", int: "int64", bool: "bool"}


def records_frame(kind: type[msgspec.Struct], records: Sequence[msgspec.Struct]) -> pd.DataFrame:
    """Return one row for each record and one column for each key of `kind`. Nested values are lists and dictionaries."""
    rows = msgspec.to_builtins(records)
    fields = msgspec.structs.fields(kind)
    return pd.DataFrame({key.encode_name: _column(key.type, [row[key.encode_name] for row in rows]) for key in fields})


def _column(kind: object, values: list[object]) -> pd.Series:
    if kind == schema.Time:
        times = pd.to_datetime(pd.Series(values, dtype=object), utc=True, format="ISO8601", errors="coerce")
        return times.dt.as_unit("us")
    if kind is str:
        return text_array(map(str, values)).to_pandas()
    return pd.Series(values, dtype=_COLUMN_TYPES.get(kind, "object"))


class _MetricRow(msgspec.Struct, frozen=True, gc=False):
    incident: str
    subject: str
    quantity: str
    unit: str
    usual: float | None
    at: schema.Time
    value: float
    resolution_s: int


def metrics_frame(document: schema.Document) -> pd.DataFrame:
    """Return one row for each point in the charts of a report."""
    rows: list[_MetricRow] = []
    for lead_up in document.metrics:
        for chart in lead_up.charts:
            for series in chart.series:
                shared = (lead_up.incident, series.subject, series.quantity, chart.unit, series.usual)
                rows += (_MetricRow(*shared, point.at, point.value, point.resolution_s) for point in series.points)
    return records_frame(_MetricRow, rows)


def stored_event_frame(document: schema.Document) -> pd.DataFrame:
    """Return the events of a JSON report with the columns of the timeline. The report does not store their `program`."""
    table = event_table(restore_events(document))
    # An id cannot be computed again from a time in milliseconds.
    stored_ids = text_array(event.id for event in document.events)
    return table.set_column(table.column_names.index("event"), "event", stored_ids).to_pandas()
