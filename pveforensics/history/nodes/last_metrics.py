"""Tracks the load on a node just before its boot ended, as recorded by `sar`, `atop`, `top`, `free` or `vmstat`."""

from collections.abc import Callable, Iterator, Mapping, Sequence

from pveforensics.history.nodes.metric_samples import (
    MAX_SAMPLE_AGE_US,
    Recording,
    Sample,
    find_overloads,
    read_samples,
    split_recordings,
)
from pveforensics.history.nodes.node_life import lives_with_ends
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.metrics.samples import MetricSubject
from pveforensics.model import BootManner, Interval
from pveforensics.timebase import HOUR, SECOND, Instant

_MEMORY_FULL_PERCENT = 97.0
_MEMORY_HIGH_PERCENT = 90.0
_SWAP_HIGH_PERCENT = 80.0
_MIN_RISE_PERCENT = 10.0
_IOWAIT_HIGH_PERCENT = 20.0
_CPU_IDLE_PERCENT = 50.0
_MEMORY_STALL_PERCENT = 40.0
_LOOKED_BACK_US = 6 * HOUR


def track(view: TimelineIndex) -> tuple[Interval, ...]:
    """Return `node:<n>` burdened for overloads, and for the time before a node went down unexpectedly or fell silent.

    `how` is `memory` if the node ran out of memory, `io` if it waited for its disks, `cpu` if it had far more work than
    CPUs, and `none` if it was lightly loaded. `charted` is `yes` if the lead-up describes the load before that end.
    """
    # The peers of a node that is missing from the bundle have copies of its metrics.
    nodes = dict.fromkeys((*view.nodes, *(member.name for member in view.members)))
    return tuple(burden for node in nodes for burden in _burdens(view, node))


def _burdens(view: TimelineIndex, node: str) -> list[Interval]:
    """Return the burdens of one node. An overload during a memory shortage is only a symptom of that shortage."""
    samples = read_samples(view, node)
    if not samples:
        return []
    boot_starts = sorted(life.next_at for life, _ in lives_with_ends(view, node) if life.next_at)
    recordings = list(split_recordings(samples, boot_starts))
    before_ends = list(_load_before_unclean_ends(view, node, samples))
    before_silence = [found for found in _shortages_before_gaps(node, recordings) if not _overlaps(found, before_ends)]
    final = [*before_ends, *before_silence]
    shortages = [found for found in final if found.fields["how"] == "memory"]
    overloads = (found for recording in recordings for found in find_overloads(node, *recording))
    return [*final, *(found for found in overloads if not _overlaps(found, shortages))]


def _overlaps(burden: Interval, others: Sequence[Interval]) -> bool:
    """Return whether the last moments of a burden are within one of the others."""
    end_us = burden.end.us if burden.end else 0
    spans = ((other.start.us, other.end.us) for other in others if other.start and other.end)
    return any(first_us <= end_us <= last_us + MAX_SAMPLE_AGE_US for first_us, last_us in spans)


def _shortages_before_gaps(node: str, recordings: Sequence[Recording]) -> Iterator[Interval]:
    """Yield the memory shortages after which the metrics break off.

    This needs no log of the node. Its peers keep copies of its metrics, which end when it stops responding.
    """
    for samples, end in recordings:
        if len(samples) == 1:
            continue  # One sample shows no rise, and each half-hour average is a recording of its own.
        last = samples[-1]
        found = _classify_samples([sample for sample in samples if last.at.us - sample.at.us <= _LOOKED_BACK_US])
        if found is not None and found[1]["how"] == "memory":
            start, fields = found
            yield Interval(f"node:{node}", "burdened", start, end, fields, distinct_lines(last.line))


def _load_before_unclean_ends(view: TimelineIndex, node: str, samples: Sequence[Sample]) -> Iterator[Interval]:
    """Yield what the last six hours of metrics show for each boot of a node that did not end cleanly."""
    for life, ending in lives_with_ends(view, node):
        if life.end is None or ending.manner == BootManner.CLEAN or life.next is None:
            continue
        # A node may keep running, and recording metrics, for a while after its last log line.
        last_us = max(life.end.us, life.next_at.us - SECOND if life.next_at else 0)
        first_us = max(last_us - _LOOKED_BACK_US, life.start.us if life.start is not None else 0)
        recent = [sample for sample in samples if first_us <= sample.at.us <= last_us]
        # sar writes every ten minutes, and the last sample before a crash is often missing.
        if not recent or life.end.us - recent[-1].at.us > MAX_SAMPLE_AGE_US:
            continue
        if (found := _classify_samples(recent)) is not None:
            start, fields = found
            since = life.end.plus(-MAX_SAMPLE_AGE_US / SECOND)
            charted = view.timeline.metric_store.samples(MetricSubject("node", node), since, life.end)
            fields = {**fields, "charted": "yes" if charted else "no"}
            lines = distinct_lines(recent[-1].line)
            yield Interval(f"node:{node}", "burdened", start, max(life.end, start), fields, lines)


def _classify_samples(samples: Sequence[Sample]) -> tuple[Instant, Mapping[str, str]] | None:
    """Return the start and the fields of the condition that the samples show, or None if they are inconclusive.

    `how` is `memory` for a shortage, which starts when usage was last within one percentage point of its minimum. It is
    `none`, at the last sample, if CPU, I/O and memory were all lightly loaded.
    """
    latest = {name: value for sample in samples for name, value in sample.values.items()}
    waits_for_io = float(latest.get("iowait") or 0) >= _IOWAIT_HIGH_PERCENT
    memory = _series(samples, "memory")
    if not memory:
        return _classify_free_memory(samples, latest, waits_for_io=waits_for_io)
    lowest = min(memory)
    fields: dict[str, str] = {name: f"{float(latest[name]):.0f}" for name in ("memory", "swap") if name in latest}
    fields |= {"load": latest.get("load", ""), "before": f"{lowest:.0f}"}
    if _is_memory_exhausted(memory, _series(samples, "swap"), latest):
        return _last_time(samples, "memory", lambda percent: percent <= lowest + 1), {"how": "memory", **fields}
    if _is_cpu_idle(latest) and not waits_for_io and memory[-1] < _MEMORY_HIGH_PERCENT:
        return samples[-1].at, {"how": "none", **fields}
    return None


def _series(samples: Sequence[Sample], name: str) -> list[float]:
    """Return the recorded values of one metric, in order."""
    return [float(sample.values[name]) for sample in samples if name in sample.values]


def _last_time(samples: Sequence[Sample], name: str, condition: Callable[[float], bool]) -> Instant:
    """Return the time of the last sample in which a metric meets the condition. There must be one."""
    recorded = (sample for sample in samples if name in sample.values)
    return [sample.at for sample in recorded if condition(float(sample.values[name]))][-1]


def _is_memory_exhausted(memory: Sequence[float], swap: Sequence[float], latest: Mapping[str, str]) -> bool:
    """Return whether memory usage rose to a shortage.

    High usage alone may be just a cache. It must have risen, and either the swap filled up too, the load reached the
    number of CPUs, tasks were stalled waiting for memory, or memory is full and no swap is recorded.
    """
    used = memory[-1]
    has_risen = used - min(memory) >= _MIN_RISE_PERCENT
    has_swap_filled = bool(swap) and swap[-1] >= _SWAP_HIGH_PERCENT and swap[-1] - min(swap) >= _MIN_RISE_PERCENT
    is_overloaded = _has_load(latest) and float(latest["load"]) >= float(latest["cpus"])
    is_stalled = float(latest.get("memory_stall") or 0) >= _MEMORY_STALL_PERCENT
    is_under_pressure = used >= _MEMORY_HIGH_PERCENT and (has_swap_filled or is_overloaded or is_stalled)
    is_full = used >= _MEMORY_FULL_PERCENT and not swap
    return has_risen and (is_under_pressure or is_full)


def _is_cpu_idle(latest: Mapping[str, str]) -> bool:
    """Return whether at least half of the CPU capacity was unused, by the idle time or by the load average."""
    if float(latest.get("idle") or 0) >= _CPU_IDLE_PERCENT:
        return True
    return _has_load(latest) and float(latest["load"]) < float(latest["cpus"]) / 2


def _has_load(values: Mapping[str, str]) -> bool:
    """Return whether both the load average and the number of CPUs were recorded."""
    return bool(values.get("load") and values.get("cpus"))


def _classify_free_memory(
    samples: Sequence[Sample], latest: Mapping[str, str], *, waits_for_io: bool
) -> tuple[Instant, Mapping[str, str]] | None:
    """Return the start and the fields of a memory shortage if only the free memory was recorded, as by `vmstat`.

    Memory ran out if almost none is free, swap usage has grown, and the CPUs are waiting for I/O.
    """
    recorded = [sample for sample in samples if "left" in sample.values]
    free, swapped = _series(recorded, "left"), _series(recorded, "swapped")
    most_free = max(free, default=0.0)
    # The kernel keeps about the last 5 % in reserve.
    if not most_free or not waits_for_io or free[-1] > most_free / 20 or swapped[-1] <= swapped[0]:
        return None
    # The shortage starts when the free memory was last within 5 % of its maximum.
    since = _last_time(recorded, "left", lambda amount: amount >= 0.95 * most_free)
    return since, {"how": "memory", "memory": "", "swap": "", "load": latest.get("load", ""), "before": ""}
