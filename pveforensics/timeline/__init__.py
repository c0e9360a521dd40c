"""The merged timeline of all nodes as tables and files.

Programs use `to_arrow` and `to_pandas`. The command line uses `engine`.

    case = pveforensics.analyze("bundle.tgz")
    table = pveforensics.timeline.to_arrow(case)

docs/reference/timeline.md describes the columns. Arrow and pandas are loaded by the functions that need them.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from pveforensics.sources.table_libraries import require_libraries

if TYPE_CHECKING:
    import pandas as pd
    import pyarrow as pa

    from pveforensics.model import Case

__all__ = ["to_arrow", "to_pandas"]


def to_arrow(case: Case) -> pa.Table:
    """Return the events of a case as an Arrow table, one row each, in time order. Undated events come last."""
    require_libraries("An Arrow table", "pyarrow")
    from pveforensics.timeline.tables import event_table  # noqa: PLC0415 - pyarrow only where a table is made

    return event_table(case.events)


def to_pandas(case: Case) -> pd.DataFrame:
    """Return the events of a case as a pandas DataFrame, with zone-aware times and with names as categories."""
    require_libraries("A DataFrame of events", "pandas", "pyarrow")
    return to_arrow(case).to_pandas()
