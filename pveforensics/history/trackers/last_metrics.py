"""What a node had to bear before its boot ended: its last metrics, as `sar`, `atop`, `top`, `free` and `vmstat` recorded them."""

from collections.abc import Iterator, Mapping, Sequence
from itertools import pairwise

from pveforensics.history.evidence import distinct_lines, evidence_of_row
from pveforensics.history.timeline_index import TimelineIndex
from pveforensics.history.trackers.boot_records import row_time
from pveforensics.history.trackers.node_life import lives_with_ends
from pveforensics.model import Evidence, Interval
from pveforensics.timebase import SECOND, Instant

_FULL, _NEARLY, _SWAPPED, _ROSE = 97.0, 90.0, 80.0, 10.0
_CALM_MEMORY, _CALM_WAIT, _CALM_IDLE = 90.0, 20.0, 50.0
_LATE_US = 20 * 60 * SECOND
"""So long before its end the last sample of a node may be."""

Sample = tuple[Instant, Mapping[str, str], Evidence | None]


def track(view: TimelineIndex) -> tuple[Interval, ...]:
    """`node:<n>` burdened, up to the end of a boot that was no shutdown: `how` is memory, or none if the node had nothing to bear."""
    return tuple(burden for node in view.nodes for burden in _burdens(view, node))


def _burdens(view: TimelineIndex, node: str) -> Iterator[Interval]:
    samples: dict[int, Sample] = {}
    dumps = view.snapshots_of(node, "load")
    for dump in dumps:
        for at, row in _dated_rows(view, node, dump.rows):
            # Load and memory may lie in files of their own (`sar -q`, `sar -r`), and several nodes hold copies of the same metrics.
            _, known, line = samples.get(at.us, (at, {}, evidence_of_row(dump, row)))
            samples[at.us] = (at, {**row, **known}, line)
    for life, ending in lives_with_ends(view, node) if samples else ():
        if life.end is None or ending.manner == "clean" or life.next is None:
            continue
        # a node may live on for a while without writing a line, and is measured as long as it lives
        until = max(life.end.us, life.next_at.us - SECOND if life.next_at else 0)
        first = max(until - 6 * 3600 * SECOND, life.start.us if life.start is not None else 0)
        before = [samples[us] for us in sorted(samples) if first <= us <= until]
        # sar writes every ten minutes, and the last sample of a dying node is often missing
        if not before or life.end.us - before[-1][0].us > _LATE_US:
            continue
        if (found := _weigh_samples(before)) is not None:
            start, fields = found
            yield Interval(
                f"node:{node}", "burdened", start, max(life.end, start), fields, distinct_lines(before[-1][2])
            )


def _dated_rows(
    view: TimelineIndex, node: str, rows: Sequence[Mapping[str, str]]
) -> Iterator[tuple[Instant, Mapping[str, str]]]:
    """The rows with their moments. `top` prints no day: what it recorded up to the end of a boot is of the day of that end."""
    yield from ((at, row) for row in rows if row["at"] and (at := row_time(view, node, row["at"])) is not None)
    undated = [row for row in rows if "up" in row]
    boots = [index for index, row in enumerate(undated) if index and float(row["up"]) < float(undated[index - 1]["up"])]
    for first, end in pairwise((0, *boots, len(undated))):
        last = undated[end - 1] if end else {}
        for life, ending in lives_with_ends(view, node) if last else ():
            if life.end is None or life.next is None or ending.manner == "clean":
                continue
            end_us, opened = life.end.us, life.opening.at
            days = (life.end.plus(day * 86_400).iso()[:10] for day in (-1, 0, 1))
            near = [at for day in days if (at := row_time(view, node, f"{day} {last['time']}")) is not None]
            at = min(near, key=lambda at: abs(at.us - end_us), default=Instant(0))
            is_same_boot = opened is None or abs(at.us - float(last["up"]) * SECOND - opened.us) <= _LATE_US
            if is_same_boot and abs(at.us - end_us) <= _LATE_US:
                yield from ((at.plus(float(row["up"]) - float(last["up"])), row) for row in undated[first:end])


def _weigh_samples(samples: Sequence[Sample]) -> tuple[Instant, Mapping[str, str]] | None:
    """What the samples before an end show, and since when; None if they decide nothing."""
    memory = [(float(row["memory"]), at) for at, row, _ in samples if "memory" in row]
    swap = [float(row["swap"]) for _, row, _ in samples if "swap" in row]
    last = {name: value for _, row, _ in samples for name, value in row.items()}
    waits, idle = float(last.get("iowait") or 0) >= _CALM_WAIT, float(last.get("idle") or 0) >= _CALM_IDLE
    if not memory:
        return _weigh_free_memory(samples, last, waits=waits)
    used, lowest = memory[-1][0], min(memory)[0]
    percents: dict[str, str] = {name: f"{float(last[name]):.0f}" for name in ("memory", "swap") if name in last}
    fields: dict[str, str] = {**percents, "load": last.get("load", ""), "before": f"{lowest:.0f}"}
    swapped = bool(swap) and swap[-1] >= _SWAPPED and swap[-1] - min(swap) >= _ROSE
    overrun = bool(last.get("load") and last.get("cpus")) and float(last["load"]) >= float(last["cpus"])
    # a cache that fills the memory is no shortage: it must have risen, and the swap with it if there is one, or all waits for it
    if used - lowest >= _ROSE and ((used >= _NEARLY and (swapped or overrun)) or (used >= _FULL and not swap)):
        return [at for value, at in memory if value <= lowest + 1][-1], {"how": "memory", **fields}
    idle = idle or bool(last.get("load") and last.get("cpus") and float(last["load"]) < float(last["cpus"]) / 2)
    return (samples[-1][0], {"how": "none", **fields}) if idle and not waits and used < _CALM_MEMORY else None


def _weigh_free_memory(
    samples: Sequence[Sample], last: Mapping[str, str], *, waits: bool
) -> tuple[Instant, Mapping[str, str]] | None:
    """The same where only the free memory was recorded (`vmstat`): it ran out if hardly any is left, more was swapped, and all waits for that."""
    free = [(float(row["left"]), at, float(row["swapped"])) for at, row, _ in samples if "left" in row]
    most = max(free, default=(0.0,))[0]
    # the last twentieth is what the kernel keeps for itself
    if not most or not waits or free[-1][0] > most / 20 or free[-1][2] <= free[0][2]:
        return None
    since = [at for amount, at, _ in free if amount >= 0.95 * most][-1]
    return since, {"how": "memory", "memory": "", "swap": "", "load": last.get("load", ""), "before": ""}
