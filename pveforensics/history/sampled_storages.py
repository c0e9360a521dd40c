"""Adds the samples that show a storage filling up to the failures that a lack of space caused."""

from msgspec.structs import replace

from pveforensics.metrics.samples import MetricSample, MetricSubject, Quantity
from pveforensics.metrics.store import MetricStore
from pveforensics.model import History, Interval, cite_sample
from pveforensics.timebase import Instant

_FULL_PERCENT = 90
"""A failed backup removes its partial archive, so the samples often miss the last percent."""
_EXHAUSTED_PERCENT = 97
"""A full ext4 file system shows less than 100%, because it keeps up to 2% for its metadata."""
_LEAST_RISE_PERCENT = 5
_MARGIN_S = 120  # This includes the first average of a whole minute after a failure.
_LOOKED_BACK_S = 1800


def cite_storage_usage(store: MetricStore, history: History) -> History:
    """Return the history with the usage of each full storage as further evidence."""
    if not store:
        return history
    return replace(history, intervals=tuple(_with_usage(store, interval) for interval in history.intervals))


def first_full_sample(store: MetricStore, storage: MetricSubject, before: Instant) -> MetricSample | None:
    """Return the first sample that shows a storage without free space shortly before a time."""
    samples = store.samples(storage, before.plus(-_LOOKED_BACK_S), before)
    return next((sample for sample in samples if (sample.percent(Quantity.DISK_USED) or 0) >= _EXHAUSTED_PERCENT), None)


def _with_usage(store: MetricStore, failure: Interval) -> Interval:
    """Cite the highest usage near a failure, and the lowest before it if the usage rose."""
    if failure.state == "full":
        storage, at = failure.fields.get("storage"), failure.start
    else:
        storage, at = failure.fields.get("full_storage"), failure.end
    if not storage or at is None:
        return failure
    subject = MetricSubject("storage", storage, failure.node)
    samples = store.samples(subject, at.plus(-_LOOKED_BACK_S), at.plus(_MARGIN_S))
    usages = [(percent, sample) for sample in samples if (percent := sample.percent(Quantity.DISK_USED)) is not None]
    if not usages:
        return failure
    highest, peak = max(usages, key=lambda usage: usage[0])
    if highest < _FULL_PERCENT:
        return failure
    earlier = (usage for usage in reversed(usages) if usage[1].at.us <= peak.at.us)
    lowest, low = min(earlier, key=lambda usage: round(usage[0]))
    cited = (low, peak) if highest - lowest >= _LEAST_RISE_PERCENT else (peak,)
    lines = (cite_sample(sample, Quantity.DISK_USED) for sample in cited)
    # A finding cites only the first few lines, so the samples directly follow the error and its reason.
    return replace(failure, evidence=(*failure.evidence[:2], *lines, *failure.evidence[2:]))
