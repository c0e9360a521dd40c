"""Tracks the load on a node just before its boot ended, as recorded by `sar`, `atop`, `top`, `free` or `vmstat`."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from itertools import pairwise
from typing import NamedTuple

from pveforensics.history.evidence import distinct_lines, evidence_of_row
from pveforensics.history.timeline_index import TimelineIndex
from pveforensics.history.trackers.boot_ends import NodeLife
from pveforensics.history.trackers.boot_records import row_time
from pveforensics.history.trackers.node_life import lives_with_ends
from pveforensics.model import BootManner, Evidence, Interval
from pveforensics.timebase import HOUR, MINUTE, SECOND, Instant

_MEMORY_FULL_PERCENT = 97.0
_MEMORY_HIGH_PERCENT = 90.0
_SWAP_HIGH_PERCENT = 80.0
_MIN_RISE_PERCENT = 10.0
_IOWAIT_HIGH_PERCENT = 20.0
_CPU_IDLE_PERCENT = 50.0
_MAX_SAMPLE_AGE_US = 20 * MINUTE
"""The last sample may be this much older than the end of the boot."""


class Sample(NamedTuple):
    """The metrics of a node at one time, with the line that shows them."""

    at: Instant
    values: Mapping[str, str]
    line: Evidence | None


def track(view: TimelineIndex) -> tuple[Interval, ...]:
    """Return `node:<n>` burdened for the time before each end of a boot that was not a clean shutdown.

    `how` is `memory` if the node ran out of memory, and `none` if it was lightly loaded.
    """
    return tuple(burden for node in view.nodes for burden in _load_before_unclean_ends(view, node))


def _load_before_unclean_ends(view: TimelineIndex, node: str) -> Iterator[Interval]:
    """Yield what the last six hours of metrics show for each boot of a node that did not end cleanly."""
    samples = _read_samples(view, node)
    if not samples:
        return
    for life, ending in lives_with_ends(view, node):
        if life.end is None or ending.manner == BootManner.CLEAN or life.next is None:
            continue
        # A node may keep running, and recording metrics, for a while after its last log line.
        last_us = max(life.end.us, life.next_at.us - SECOND if life.next_at else 0)
        first_us = max(last_us - 6 * HOUR, life.start.us if life.start is not None else 0)
        recent = [sample for sample in samples if first_us <= sample.at.us <= last_us]
        # sar writes every ten minutes, and the last sample before a crash is often missing.
        if not recent or life.end.us - recent[-1].at.us > _MAX_SAMPLE_AGE_US:
            continue
        if (found := _classify_samples(recent)) is not None:
            start, fields = found
            lines = distinct_lines(recent[-1].line)
            yield Interval(f"node:{node}", "burdened", start, max(life.end, start), fields, lines)


def _read_samples(view: TimelineIndex, node: str) -> list[Sample]:
    """Return the samples of a node by time, merging those with the same time.

    Load and memory may be in separate files (`sar -q`, `sar -r`), and several nodes hold copies of the same metrics.
    """
    samples: dict[int, Sample] = {}
    for dump in view.snapshots_of(node, "load"):
        for at, row in _dated_rows(view, node, dump.rows):
            known = samples.get(at.us, Sample(at, {}, evidence_of_row(dump, row)))
            samples[at.us] = Sample(at, {**row, **known.values}, known.line)
    return [samples[us] for us in sorted(samples)]


def _dated_rows(
    view: TimelineIndex, node: str, rows: Sequence[Mapping[str, str]]
) -> Iterator[tuple[Instant, Mapping[str, str]]]:
    """Yield the rows whose time can be determined, with that time.

    `top` prints the time of day and the uptime but no date. Its rows are dated by the boot whose end they match.
    """
    for row in rows:
        if row["at"] and (at := row_time(view, node, row["at"])) is not None:
            yield at, row
    for boot_rows in _split_at_reboots([row for row in rows if "up" in row]):
        last = boot_rows[-1]
        for life, ending in lives_with_ends(view, node):
            if life.next is None or ending.manner == BootManner.CLEAN:
                continue
            if (last_at := _time_at_end_of_boot(view, life, last)) is not None:
                yield from ((last_at.plus(float(row["up"]) - float(last["up"])), row) for row in boot_rows)


def _split_at_reboots(rows: Sequence[Mapping[str, str]]) -> list[Sequence[Mapping[str, str]]]:
    """Return the rows of `top` in one group per boot. A drop in the uptime begins a new group."""
    if not rows:
        return []
    reboots = [index for index in range(1, len(rows)) if float(rows[index]["up"]) < float(rows[index - 1]["up"])]
    return [rows[first:end] for first, end in pairwise((0, *reboots, len(rows)))]


def _time_at_end_of_boot(view: TimelineIndex, life: NodeLife, row: Mapping[str, str]) -> Instant | None:
    """Return the time of a row of `top` if its time of day and its uptime both match the end of that boot.

    `life` is one boot of the node. `top` prints no date, so the day before, of and after the end of the boot are tried,
    and the time closest to that end is taken. It must be within 20 minutes of the end, and subtracting the uptime must
    lead to the start of the boot, if that is known.
    """
    end, booted = life.end, life.opening.at
    if end is None:
        return None
    dates = (end.plus(days * 86_400).iso()[:10] for days in (-1, 0, 1))
    candidates = filter(None, (row_time(view, life.node, f"{date} {row['time']}") for date in dates))
    at = min(candidates, key=lambda candidate: abs(candidate.us - end.us), default=Instant(0))
    is_same_boot = booted is None or abs(at.us - float(row["up"]) * SECOND - booted.us) <= _MAX_SAMPLE_AGE_US
    return at if is_same_boot and abs(at.us - end.us) <= _MAX_SAMPLE_AGE_US else None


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
    number of CPUs, or memory is full and no swap is recorded.
    """
    used = memory[-1]
    has_risen = used - min(memory) >= _MIN_RISE_PERCENT
    has_swap_filled = bool(swap) and swap[-1] >= _SWAP_HIGH_PERCENT and swap[-1] - min(swap) >= _MIN_RISE_PERCENT
    is_overloaded = _has_load(latest) and float(latest["load"]) >= float(latest["cpus"])
    is_under_pressure = used >= _MEMORY_HIGH_PERCENT and (has_swap_filled or is_overloaded)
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
