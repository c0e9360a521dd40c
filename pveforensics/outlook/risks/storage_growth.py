"""Finds storages that have grown steadily and will be full within a week."""

import math
from collections.abc import Iterator, Sequence
from itertools import count, pairwise, takewhile

from pveforensics.common.grouping import group_by_key
from pveforensics.index.row_times import newest_time
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.metrics.samples import MetricSample, MetricSubject, Quantity
from pveforensics.metrics.store import MetricStore
from pveforensics.model import Interval, cite_sample
from pveforensics.outlook.risks import make_risk
from pveforensics.setup.collected.configuration import Configuration
from pveforensics.timebase import DAY, SECOND, Instant

_WARNING_DAYS = 7
_FEWEST_DAYS = 4
_MOST_DAYS = 9
"""More than a week is examined, so that a weekly cleanup is always part of the trend."""
_TREND_RESOLUTION_S = 3 * 3600


def track(view: TimelineIndex, configuration: Configuration, _: Sequence[Interval]) -> Iterator[Interval]:
    """Yield `config:growth@<node>` for each such storage. A shared storage is reported for one node only."""
    store = view.timeline.metric_store
    subjects = store.subjects("storage")
    now = newest_time(view) if subjects else None
    if now is None:
        return
    histories = {subject: _samples_by_day(store, subject, now) for subject in subjects}
    if max(map(len, histories.values())) < _FEWEST_DAYS:
        why = "the metrics of the storages cover too few days to show a trend"
        yield make_risk("growth", subjects[0].node, "filling_up", (), present="unknown", why=why)
    reported_shares = set()
    for subject, days in histories.items():
        if subject.name in reported_shares or len(days) < _FEWEST_DAYS:
            continue
        risk = _predict(store, subject, days)
        if risk is None:
            continue
        if (configured := configuration.storage(subject.name)) and configured.shared:
            reported_shares.add(subject.name)
        yield risk


def _predict(store: MetricStore, subject: MetricSubject, days: Sequence[Sequence[MetricSample]]) -> Interval | None:
    """Return the risk if the highest usage of the last day, growing as before, reaches the size in time."""
    growth = _steady_growth([sum(map(_used, day)) / len(day) for day in days])
    if growth <= 0:
        return None
    last_day = days[-1]
    newest = [last_day[-1], *filter(_has_usage, store.samples(subject, last_day[-1].at))][-1]
    was_cleaned_up = _used(newest) < min(map(_used, last_day)) - growth
    highest = max(map(_used, (*last_day, newest)))
    total = newest.values[Quantity.DISK_TOTAL]
    days_left = max(math.ceil((total - highest) / growth), 1)
    if was_cleaned_up or days_left > _WARNING_DAYS:
        return None
    return make_risk(
        "growth",
        subject.node,
        "filling_up",
        tuple(cite_sample(sample, Quantity.DISK_USED) for sample in (newest, days[0][0])),
        storage=subject.name,
        percent=f"{100 * _used(newest) / total:.0f}",
        daily_percent=f"{100 * growth / total:.1f}",
        observed_days=str(len(days)),
        time_left="a day" if days_left == 1 else f"{days_left} days",
    )


def _samples_by_day(store: MetricStore, subject: MetricSubject, now: Instant) -> list[list[MetricSample]]:
    """Return the samples of the last consecutive periods of 24 hours, oldest first."""
    start = now.plus(-_MOST_DAYS * DAY / SECOND)
    recorded = store.samples(subject, start, now, finest_s=_TREND_RESOLUTION_S) or store.samples(subject, start, now)
    samples = list(filter(_has_usage, recorded))
    if not samples or now.us - samples[-1].at.us > DAY:
        return []
    by_age = group_by_key(((samples[-1].at.us - sample.at.us) // DAY, sample) for sample in samples)
    days = [by_age[age] for age in takewhile(by_age.__contains__, count())]
    # The oldest period is usually incomplete, so a daily cycle would distort its mean.
    return list(reversed(days[:-1]))


def _steady_growth(daily_means: Sequence[float]) -> float:
    """Return the usual growth per day, or 0 if space was freed on some day.

    The means hide the daily rise and fall of a backup storage, and the median of their changes hides a single jump.
    """
    changes = sorted(later - earlier for earlier, later in pairwise(daily_means))
    # A jump raises two means in turn, so the two largest changes never decide.
    usual = changes[min((len(changes) - 1) // 2, len(changes) - 3)]
    return usual if changes[0] > -usual else 0


def _has_usage(sample: MetricSample) -> bool:
    return sample.percent(Quantity.DISK_USED) is not None


def _used(sample: MetricSample) -> float:
    return sample.values[Quantity.DISK_USED]
