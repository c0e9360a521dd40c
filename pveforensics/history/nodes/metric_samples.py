"""Merges the samples of a node's metrics, and finds the periods in which they show an overload."""

from bisect import bisect_right
from collections.abc import Iterator, Mapping, Sequence
from itertools import groupby, pairwise
from typing import NamedTuple

from pveforensics.history.nodes.boot_ends import NodeLife
from pveforensics.history.nodes.node_life import lives_with_ends
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.row_times import row_time
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.metrics.node_load import LOAD_QUANTITIES, node_load
from pveforensics.metrics.samples import MetricSample, Quantity
from pveforensics.model import BootManner, Evidence, Interval, Snapshot, cite_sample
from pveforensics.timebase import MINUTE, SECOND, Instant

_COARSEST_S = 1800
_MIN_SAMPLE_AGE_US = 3 * MINUTE
MAX_SAMPLE_AGE_US = 20 * MINUTE
"""The last sample may be this much older than the end of the boot."""

_IOWAIT_SEVERE_PERCENT = 40.0
_IOWAIT_HIGH_PERCENT = 20.0
_IO_STALL_PERCENT = 60.0
_DISK_BUSY_PERCENT = 90.0
_DISK_SLOW_MS = 200.0
_LOAD_PER_CPU_WAITING = 2.0
_LOAD_PER_CPU_STARVED = 4.0
_CPU_IDLE_PERCENT = 10.0
_MEMORY_STALL_PERCENT = 20.0
_SWAPPING_PERCENT = 90.0
_SHORTEST_US = 45 * SECOND


class Sample(NamedTuple):
    """The metrics of a node at one time, with the line that shows them."""

    at: Instant
    values: Mapping[str, str]
    source: Evidence | MetricSample | None

    @property
    def line(self) -> Evidence | None:
        """The evidence for the values. Few samples are cited, so it is made on demand."""
        return cite_sample(self.source, *LOAD_QUANTITIES) if isinstance(self.source, MetricSample) else self.source


class Recording(NamedTuple):
    """Samples without a gap or a reboot between them, and the time until which the last one describes the node."""

    samples: Sequence[Sample]
    end: Instant


def split_recordings(samples: Sequence[Sample], boot_starts: Sequence[Instant]) -> Iterator[Recording]:
    """Yield the continuous parts of a node's samples. A sample is valid for two intervals, or until the next boot."""
    first = 0
    for index, sample in enumerate(samples):
        interval_us = sample.at.us - samples[index - 1].at.us if index > first else MAX_SAMPLE_AGE_US
        valid_us = min(max(2 * interval_us, _MIN_SAMPLE_AGE_US), MAX_SAMPLE_AGE_US)
        next_boot = bisect_right(boot_starts, sample.at)
        end = min([sample.at.plus(valid_us / SECOND), *boot_starts[next_boot : next_boot + 1]])
        if index + 1 == len(samples) or samples[index + 1].at > end:
            yield Recording(samples[first : index + 1], end)
            first = index + 1


def read_samples(view: TimelineIndex, node: str) -> list[Sample]:
    """Return the samples of a node by time, merging those with the same time.

    Load and memory may be in separate files (`sar -q`, `sar -r`). The metrics of Proxmox VE take precedence.
    """
    samples = {sample.at.us: sample for sample in _stored_samples(view, node)}
    for dump in view.snapshots_of(node, "load"):
        for at, row in _dated_rows(view, node, dump.rows):
            known = samples.get(at.us, Sample(at, {}, dump.line_of_row(row)))
            samples[at.us] = Sample(at, {**row, **known.values}, known.source)
    return [samples[us] for us in sorted(samples)]


def load_snapshots(view: TimelineIndex) -> Iterator[Snapshot]:
    """Yield the metrics of each node as the table that custom rules read with `snapshot: load`."""
    for node in view.nodes:
        cited = [(sample, line) for sample in _stored_samples(view, node) if (line := sample.line)]
        if not cited:
            continue
        rows = tuple({"at": str(sample.at.us // SECOND), **sample.values, "text": line.text} for sample, line in cited)
        texts = frozenset(row["text"] for row in rows)
        _, first_line = cited[0]
        yield Snapshot("load", node, None, rows=rows, evidence=(first_line,), derived_texts=texts)


def _stored_samples(view: TimelineIndex, node: str) -> Iterator[Sample]:
    """Yield the samples that the charts show too. The current status alone does not show how long a load lasted."""
    store = view.timeline.metric_store
    for subject in store.subjects("node"):
        if view.resolve(subject.name) != node:
            continue
        stored = store.samples(subject, coarsest_s=_COARSEST_S)
        if all(Quantity.UPTIME in sample.values for sample in stored):
            continue
        for sample in stored:
            if load := node_load(sample.values):
                yield Sample(sample.at, {name: f"{value:.1f}" for name, value in load.items()}, sample)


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
    is_same_boot = booted is None or abs(at.us - float(row["up"]) * SECOND - booted.us) <= MAX_SAMPLE_AGE_US
    return at if is_same_boot and abs(at.us - end.us) <= MAX_SAMPLE_AGE_US else None


def find_overloads(node: str, samples: Sequence[Sample], end: Instant) -> Iterator[Interval]:
    """Yield `node:<n>` burdened, with `how` set to `io` or `cpu`, for each series of overloaded samples.

    The samples have no gaps, and the last one is valid until `end`.
    """
    ends = [*(sample.at for sample in samples[1:]), end]
    for how, group in groupby(range(len(samples)), key=lambda index: _overload(samples[index].values)):
        if not how:
            continue
        indexes = list(group)
        first, last = samples[indexes[0]], samples[indexes[-1]]
        # A sample describes the time since the one before it. A brief peak in a fine recording is normal.
        covered_us = last.at.us - samples[max(indexes[0] - 1, 0)].at.us
        if len(samples) > 1 and covered_us < _SHORTEST_US:
            continue
        fields = {"how": how, **_describe(last.values)}
        lines = distinct_lines(last.line, first.line)
        yield Interval(f"node:{node}", "burdened", first.at, ends[indexes[-1]], fields, lines)


def _overload(values: Mapping[str, str]) -> str:
    """Return `io` or `cpu` for the resource that a sample shows to be overloaded, or an empty string."""
    # A node that swaps also waits for its disks, but they are not at fault.
    is_swapping = min(_value(values, "memory"), _value(values, "swap")) >= _SWAPPING_PERCENT
    if is_swapping or _value(values, "memory_stall") >= _MEMORY_STALL_PERCENT:
        return ""
    load_per_cpu = _value(values, "load") / (_value(values, "cpus") or float("inf"))
    if _waits_for_disks(values, load_per_cpu):
        return "io"
    # Tasks that wait for I/O count toward the load too, so the load alone does not show a lack of CPUs.
    has_little_iowait = "iowait" in values and _value(values, "iowait") < _IOWAIT_HIGH_PERCENT
    is_busy = _value(values, "idle") < _CPU_IDLE_PERCENT
    return "cpu" if load_per_cpu >= _LOAD_PER_CPU_STARVED and has_little_iowait and is_busy else ""


def _waits_for_disks(values: Mapping[str, str], load_per_cpu: float) -> bool:
    """Return whether a sample shows that the node as a whole waited for I/O."""
    iowait = _value(values, "iowait")
    if iowait >= _IOWAIT_SEVERE_PERCENT:
        return True
    # I/O pressure alone is no proof, because guests that use io_uring raise it on an idle node.
    has_queue = load_per_cpu >= _LOAD_PER_CPU_WAITING
    if has_queue and (iowait >= _IOWAIT_HIGH_PERCENT or _value(values, "io_stall") >= _IO_STALL_PERCENT):
        return True
    return _has_slow_disk(values) and ("iowait" not in values or iowait >= _IOWAIT_HIGH_PERCENT)


def _has_slow_disk(values: Mapping[str, str]) -> bool:
    return _value(values, "busy") >= _DISK_BUSY_PERCENT and _value(values, "latency_ms") >= _DISK_SLOW_MS


def _describe(values: Mapping[str, str]) -> dict[str, str]:
    """Return the rounded metrics of a sample. The busiest disk is named only if it was saturated and slow."""
    is_slow = _has_slow_disk(values)
    names = ("load", "cpus", "iowait", *(("busy", "latency_ms") if is_slow else ()))
    fields = {name: f"{_value(values, name):.0f}" for name in names if name in values}
    return {**fields, "disk": values.get("disk", "") if is_slow else ""}


def _value(values: Mapping[str, str], name: str) -> float:
    return float(values.get(name) or 0)
