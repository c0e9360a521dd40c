"""Finds the periods in which a node's metrics show that it waited for its disks or had far too few CPUs."""

from collections.abc import Iterator, Mapping, Sequence
from itertools import groupby

from pveforensics.history.nodes.metric_samples import Sample
from pveforensics.index.evidence import distinct_lines
from pveforensics.model import Interval
from pveforensics.timebase import SECOND, Instant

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
