"""Finds the metrics that stopped in a period. They show faults that leave no line, such as a changed switch port."""

from collections.abc import Iterator, Sequence
from itertools import zip_longest
from typing import NamedTuple

from pveforensics.metrics.samples import MetricSample, Quantity
from pveforensics.metrics.store import MetricStore
from pveforensics.timebase import Instant

_COARSEST_S = 300
_SHORTEST_GAP_S = 90
_MISSED_SAMPLES = 3
_COMPARED_SAMPLES = 5
_REMAINING_SHARE = 0.02


class MetricStop(NamedTuple):
    """The last sample before a quantity fell to almost nothing. Without a quantity, the samples themselves ended."""

    last: MetricSample
    quantity: Quantity | None = None


def find_stops(store: MetricStore, start: Instant, end: Instant) -> Iterator[MetricStop]:
    """Yield the stops of each node, storage and guest."""
    subjects = (subject for kind in ("node", "storage", "guest") for subject in store.subjects(kind))
    series = [store.samples(subject, start, end, coarsest_s=_COARSEST_S) for subject in subjects]
    # Where all samples end, the files may simply not have been written yet.
    newest = max((samples[-1].at for samples in series if samples), default=start)
    for samples in series:
        active = [sample for sample in samples if sample.is_running or sample.subject.kind == "storage"]
        yield from _gaps(active, newest)
        yield from _ends_of_traffic(active)


def _gaps(samples: Sequence[MetricSample], newest: Instant) -> Iterator[MetricStop]:
    for sample, following in zip_longest(samples, samples[1:]):
        gap_s = (following.start if following else newest).seconds_since(sample.at)
        if gap_s > max(_SHORTEST_GAP_S, _MISSED_SAMPLES * sample.resolution_s):
            yield MetricStop(sample)


def _ends_of_traffic(samples: Sequence[MetricSample]) -> Iterator[MetricStop]:
    measured = [sample for sample in samples if Quantity.NET_IN in sample.values]
    rates = [sample.values[Quantity.NET_IN] for sample in measured]
    for position in range(_COMPARED_SAMPLES, len(rates) - _MISSED_SAMPLES):
        lowest_before = min(rates[position - _COMPARED_SAMPLES : position])
        # The sample at `position` can include a part of both periods.
        highest_after = max(rates[position + 1 : position + 1 + _MISSED_SAMPLES])
        if highest_after < lowest_before * _REMAINING_SHARE:
            yield MetricStop(measured[position], Quantity.NET_IN)
            return
