"""Puts the samples of the metrics files on the common clock."""

import functools
from collections.abc import Sequence

from pveforensics.clocks.align import Shifts, on_common_clock
from pveforensics.common.grouping import group_by_key
from pveforensics.metrics.store import MetricStore, RecordedSeries, SampleClock
from pveforensics.sources.readings import Document, NodeNames
from pveforensics.timebase import SECOND, Instant


def make_metric_store(documents: Sequence[Document], names: NodeNames, shifts: Shifts) -> MetricStore:
    """Return the samples in the documents. A sample has the time of the node that took it, not of its recorder."""
    recorded = group_by_key(
        (series.subject, RecordedSeries(series, names.node_of_path.get(document.path, "unknown"), document.path))
        for document in documents
        for series in document.series
    )
    clocks = {}
    for subject in recorded:
        # The sample of a guest does not name its node.
        senders = names.nodes if subject.kind == "guest" else (subject.node or subject.name,)
        if not shifts.keys().isdisjoint(senders):
            clock: SampleClock = functools.partial(_common_time, senders, shifts)
            clocks[subject] = clock
    return MetricStore(recorded, clocks)


def _common_time(senders: Sequence[str], shifts: Shifts, time_s: int) -> Instant:
    """Return the median time by the clocks of the possible senders, with an error that covers all of them."""
    stored = Instant(time_s * SECOND)
    candidates = sorted(on_common_clock(stored, node, shifts) or stored for node in senders)
    median = candidates[len(candidates) // 2]
    error_us = max(abs(candidate.us - median.us) + candidate.error_us for candidate in candidates)
    return Instant(median.us, error_us, median.basis)
