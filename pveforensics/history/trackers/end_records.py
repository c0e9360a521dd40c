"""What others than a node's own log tell of the end of its boot: its BMC, and its peers, if it outlived its log."""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from itertools import pairwise

from pveforensics.history.evidence import distinct_lines, lines_of_rows
from pveforensics.history.meanings import meaning_of
from pveforensics.history.rings import ring_memberships
from pveforensics.history.sorted_times import SortedSpans
from pveforensics.history.timeline_index import TimelineIndex
from pveforensics.history.trackers.boot_ends import FINAL
from pveforensics.history.trackers.boot_records import row_time
from pveforensics.history.trackers.membership import unreachable_nodes
from pveforensics.history.trackers.node_life import lives_with_ends
from pveforensics.history.trackers.quorum import windows_without_quorum
from pveforensics.model import Evidence, Interval, Snapshot
from pveforensics.timebase import SECOND, Instant


def track(view: TimelineIndex) -> tuple[Interval, ...]:
    """`node:<n>` bmc_record, a moment each by the BMC's own clock, with `what` it means and the `part` that failed, hung and cut_off_alive."""
    records = [record for dump in view.dumps("sel") for record in _records(view, dump)]
    cut_off = _cut_off_spans(view, records)
    hung = (shutdown for node in view.nodes for shutdown in _hung_shutdowns(view, node, records))
    return (
        *records,
        *hung,
        *(life for node in view.nodes for life in _lives_without_log(view, node, cut_off.get(node, ()))),
    )


_RESETS = {"watchdog": 60 * SECOND, "reset": 300 * SECOND, "power_cycled": 300 * SECOND}
"""Records of a reset, and how long after the last line of a shutdown they tell that it hung: some machines record each start as a reset."""
_LONG_START_US = 900 * SECOND
"""No machine needs so long from the end of a shutdown to its next start."""


def _hung_shutdowns(view: TimelineIndex, node: str, records: Sequence[Interval]) -> Iterator[Interval]:
    """`node:<n>` hung: a shutdown in order that did not come to its end until something reset the node, and the `unit` that would not stop."""
    for life, ending in lives_with_ends(view, node):
        if ending.manner != "clean" or ending.asked is None or life.end is None or life.next_at is None:
            continue
        last, back, is_over = life.end.us, life.next_at.us, not FINAL.isdisjoint(ending.markers)
        resets = (each for each in records if each.node == node and each.start and each.fields["what"] in _RESETS)
        reset = next(
            (each for each in resets if each.start and last + _RESETS[each.fields["what"]] <= each.start.us <= back),
            None,
        )
        if reset is not None and is_over and reset.fields["what"] != "watchdog":
            continue  # somebody worked at the machine
        stuck = [event for _, event in view.events_between(node, ending.asked.us, last + SECOND, "service.unit_stuck")]
        waited = bool(stuck) and not is_over and ending.by == "reboot" and back - last >= _LONG_START_US
        if reset is not None or waited:
            by = "" if reset is None else "watchdog" if reset.fields["what"] == "watchdog" else "hand"
            lines = (
                *(reset.evidence if reset is not None else ()),
                *(line for event in stuck for line in event.evidence[:1]),
            )
            fields = {"by": ending.by, "reset_by": by, "unit": stuck[-1].fields["unit"] if stuck else ""}
            yield Interval(
                f"node:{node}", "hung", life.end, reset.start if reset is not None else life.next_at, fields, lines
            )


_CutOff = tuple[Instant, Instant, Sequence[Evidence]]


def _lives_without_log(view: TimelineIndex, node: str, spans: Sequence[_CutOff]) -> Iterator[Interval]:
    """`node:<n>` cut_off_alive: its log had ended, and others show that it lived on without quorum for as long as its watchdog waits."""
    for life, ending in lives_with_ends(view, node) if spans else ():
        if ending.manner != "unclean" or life.end is None or life.next_at is None:
            continue
        for start, end, lines in spans:
            if life.end.us < start.us < end.us <= life.next_at.us:
                yield Interval(f"node:{node}", "cut_off_alive", start, end, {}, distinct_lines(*lines))
                break


def _cut_off_spans(view: TimelineIndex, records: Sequence[Interval]) -> Mapping[str, Sequence[_CutOff]]:
    """By node from when it had no quorum to when it was gone, if that is as long as its watchdog waits: by its BMC, or by a peer that had none either."""
    spans: dict[str, list[_CutOff]] = defaultdict(list)
    resets = [record for record in records if record.fields["what"] == "watchdog"]
    for lost in unreachable_nodes(view) if resets else ():
        for reset in resets:
            if lost.start and reset.start and lost.subject == reset.subject and lost.fields["side"] == "quorate":
                spans[lost.node].append((lost.start, reset.start, (*lost.evidence[:1], *reset.evidence)))
    for peer in view.nodes:
        windows, rings = SortedSpans.build(windows_without_quorum(view, peer)), ring_memberships(view, peer)
        for boot in view.boots_of(peer) if rings else ():  # who was with it to the end lived as long
            if boot.manner == "unclean" and boot.end is not None and windows.at(boot.end.us) is not None:
                last = max(
                    (ring for ring in rings if ring.at.us <= boot.end.us), key=lambda ring: ring.at.us, default=rings[0]
                )
                for node in set(last.members) - {peer}:
                    spans[node].append((last.at, boot.end, last.evidence[:2]))
        for ring, after in pairwise(rings):
            window = windows.at((ring.settled or ring.at).us + SECOND)
            if window is not None and (window.end is None or window.end.us >= after.at.us):
                for node in set(ring.members) & set(after.departed):
                    spans[node].append((ring.at, after.at, ring.evidence[:2]))
    # a node that lost quorum is reset 60 s after the last renewal of its lock, and about 10 more
    return {
        node: [span for span in found if 35 <= span[1].seconds_since(span[0]) <= 75] for node, found in spans.items()
    }


def _records(view: TimelineIndex, dump: Snapshot) -> Iterator[Interval]:
    entries: list[tuple[str, str, Mapping[str, str]]] = []
    for row in dump.rows:
        record = f"{row.get('sensor', '')} {row.get('event', '')}".strip()
        what = meaning_of("bmc", record)
        if what and row.get("direction") != "deasserted":
            entries.append((what, record, row))
    failed: Instant | None = None
    for (what, record, row), at in zip(
        entries, _moments(view, dump.node, [row.get("at", "") for _, _, row in entries]), strict=True
    ):
        # a machine that switches itself off for heat or a fault records the missing power right after the reason
        if at is None or (what == "power_cycled" and failed is not None and 0 <= at.us - failed.us <= 60 * SECOND):
            continue
        failed = at if what in ("thermal", "hardware") else failed
        fields = {"what": what, "part": _failed_part(what, record), "record": record[:200]}
        yield Interval(f"node:{dump.node}", "bmc_record", at, at, fields, lines_of_rows(dump, row))


def _failed_part(what: str, record: str) -> str:
    """Return what a BMC record reports as faulty, or an empty string."""
    if what == "thermal":
        return "temperature"
    return meaning_of("part", record) if what == "hardware" else ""


def _moments(view: TimelineIndex, node: str, written: Sequence[str]) -> list[Instant | None]:
    """When records were written: by the node's own zone, unless UTC fits the ends of its boots better, as a BMC knows no zone of its own."""
    off = [(life.end, life.next_at) for life, _ in lives_with_ends(view, node)]
    off += [
        (lost.start, lost.end)
        for lost in unreachable_nodes(view)
        if lost.node == node and lost.fields["meanwhile"] == "restarted"
    ]
    ends = [
        (end.us - 600 * SECOND, back.us + 600 * SECOND) for end, back in off if end is not None and back is not None
    ]
    own = [row_time(view, node, text) for text in written]
    # one that states its zone behind date and time is taken at its word
    utc = [row_time(view, node, f"{text} UTC" if len(text.split()) == 2 else text) for text in written]
    fitting = [
        sum(any(end <= at.us <= back for end, back in ends) for at in moments if at is not None)
        for moments in (own, utc)
    ]
    return utc if fitting[1] > fitting[0] else own
