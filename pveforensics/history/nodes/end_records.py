"""Tracks what other sources show about the end of a boot: the BMC event log, and the peers of the node."""

from collections.abc import Iterator, Mapping, Sequence
from itertools import pairwise
from typing import NamedTuple

from pveforensics.common.grouping import group_by_key
from pveforensics.history.cluster.membership import losses_of_node, unreachable_nodes
from pveforensics.history.cluster.quorum import inquorate_spans
from pveforensics.history.nodes.boot_ends import FINAL, BootEnd
from pveforensics.history.nodes.node_life import lives_with_ends
from pveforensics.history.nodes.states import powered_off
from pveforensics.index.evidence import distinct_lines, lines_of_rows
from pveforensics.index.meanings import meaning_of
from pveforensics.index.rings import ring_memberships, rings_by_time
from pveforensics.index.row_times import row_time
from pveforensics.index.sorted_times import SortedSpans
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import BootManner, Event, Evidence, Interval, Snapshot
from pveforensics.timebase import MINUTE, SECOND, Instant


def track(view: TimelineIndex) -> tuple[Interval, ...]:
    """Return the states bmc_record, powered_off, hung and cut_off_alive of `node:<n>`.

    A bmc_record is a point in time on the BMC's clock. `what` is its meaning, and `part` the component that failed.
    """
    records = [record for dump in view.dumps("sel") for record in _bmc_records(view, dump)]
    queried = {dump.node for dump in view.dumps("chassis_status")}
    cut_off = _cut_off_spans(view, records)
    hung = (shutdown for node in view.nodes for shutdown in _hung_shutdowns(view, node, records))
    return (
        *records,
        *hung,
        *filter(None, (powered_off(view, node) for node in sorted(queried))),
        *(life for node in view.nodes for life in _running_after_last_line(view, node, cut_off.get(node, ()))),
    )


_HANG_DELAY_US_BY_RESET = {"watchdog": MINUTE, "reset": 5 * MINUTE, "power_cycled": 5 * MINUTE}
"""The BMC records of a reset, with the delay after the last line of a shutdown from which they indicate a hang.

The delay is needed because some machines record every start as a reset.
"""
_LONG_START_US = 15 * MINUTE
"""No machine takes this long from the end of a shutdown to its next start."""


def _hung_shutdowns(view: TimelineIndex, node: str, records: Sequence[Interval]) -> Iterator[Interval]:
    """Yield `node:<n>` hung for each requested shutdown that did not finish until the node was reset."""
    resets = [record for record in records if record.node == node and record.fields["what"] in _HANG_DELAY_US_BY_RESET]
    for life, ending in lives_with_ends(view, node):
        if ending.manner != BootManner.CLEAN or ending.asked is None or life.end is None or life.next_at is None:
            continue
        reset = _late_reset(resets, life.end, life.next_at)
        timeouts = view.events_between(node, ending.asked.us, life.end.us + SECOND, "service.unit_stuck")
        stuck = [event for _, event in timeouts]
        if _has_hung(ending, reset, stuck, life.next_at.us - life.end.us):
            end = reset.start if reset is not None else life.next_at
            fields, lines = _describe_hang(ending, reset, stuck)
            yield Interval(f"node:{node}", "hung", life.end, end, fields, lines)


def _late_reset(resets: Sequence[Interval], last_line: Instant, next_boot: Instant) -> Interval | None:
    """Return the first reset between two boots that came too late to be part of a normal reboot."""
    for reset in resets:
        earliest_us = last_line.us + _HANG_DELAY_US_BY_RESET[reset.fields["what"]]
        if reset.start and earliest_us <= reset.start.us <= next_boot.us:
            return reset
    return None


def _has_hung(ending: BootEnd, reset: Interval | None, stuck: Sequence[Event], downtime_us: int) -> bool:
    """Return whether a requested shutdown hung.

    `reset` is a reset that the BMC recorded well after the last log line. It shows a hang if the watchdog caused it or
    the shutdown never logged its final step. Without such a reset, a hang requires all of these: a unit that failed to
    stop (`stuck`), no final step, and a reboot that took at least 15 minutes.
    """
    has_finished = not FINAL.isdisjoint(ending.markers)
    if reset is not None:
        # A manual reset after a finished shutdown only shows that somebody worked on the machine.
        return not has_finished or reset.fields["what"] == "watchdog"
    return bool(stuck) and not has_finished and ending.by == "reboot" and downtime_us >= _LONG_START_US


def _describe_hang(
    ending: BootEnd, reset: Interval | None, stuck: Sequence[Event]
) -> tuple[dict[str, str], tuple[Evidence, ...]]:
    """Return the fields and the evidence of a hung shutdown. `unit` is the last unit that failed to stop."""
    fields = {"by": ending.by, "reset_by": "", "unit": stuck[-1].fields["unit"] if stuck else ""}
    lines = tuple(line for event in stuck for line in event.evidence[:1])
    if reset is None:
        return fields, lines
    fields["reset_by"] = "watchdog" if reset.fields["what"] == "watchdog" else "hand"
    return fields, (*reset.evidence, *lines)


class _CutOff(NamedTuple):
    """The time from a node's loss of quorum until it went down."""

    node: str
    start: Instant
    end: Instant
    evidence: Sequence[Evidence]


def _running_after_last_line(view: TimelineIndex, node: str, spans: Sequence[_CutOff]) -> Iterator[Interval]:
    """Yield `node:<n>` cut_off_alive where a node kept running after its log had stopped.

    `spans` are the periods in which its BMC or its peers show the node running without quorum until its watchdog was
    due. For each boot (`life`) that ended uncleanly, the first span between the last log line of that boot and the
    start of the next boot is yielded.
    """
    for life, ending in lives_with_ends(view, node) if spans else ():
        if ending.manner != BootManner.UNCLEAN or life.end is None or life.next_at is None:
            continue
        for span in spans:
            if life.end.us < span.start.us < span.end.us <= life.next_at.us:
                lines = distinct_lines(*span.evidence)
                yield Interval(f"node:{node}", "cut_off_alive", span.start, span.end, {}, lines)
                break


def _cut_off_spans(view: TimelineIndex, records: Sequence[Interval]) -> Mapping[str, Sequence[_CutOff]]:
    """Return, by node, the periods without quorum that lasted as long as the watchdog timeout.

    The sources are the node's BMC and the peers that were in the same partition.
    """
    spans = list(_cut_off_until_bmc_reset(view, records))
    for peer in view.nodes:
        windows = inquorate_spans(view, peer)
        spans += _cut_off_until_peer_ended(view, peer, windows)
        spans += _cut_off_until_departure(view, peer, windows)
    # A node that lost quorum is reset 60 s after the last renewal of its lock, plus about 10 s.
    return group_by_key((span.node, span) for span in spans if 35 <= span.end.seconds_since(span.start) <= 75)


def _cut_off_until_bmc_reset(view: TimelineIndex, records: Sequence[Interval]) -> Iterator[_CutOff]:
    """Yield the time from each loss of a node by the quorate partition to each watchdog reset in its BMC log."""
    resets = [record for record in records if record.fields["what"] == "watchdog"]
    if not resets:
        return
    for lost in unreachable_nodes(view):
        for reset in resets:
            if lost.start and reset.start and lost.subject == reset.subject and lost.fields["side"] == "quorate":
                yield _CutOff(lost.node, lost.start, reset.start, (*lost.evidence[:1], *reset.evidence))


def _cut_off_until_peer_ended(view: TimelineIndex, peer: str, without_quorum: SortedSpans) -> Iterator[_CutOff]:
    """Yield the periods in which other nodes were running without quorum until `peer` went down uncleanly.

    If the peer had no quorum when it went down, neither had the other nodes in its last corosync membership. Those
    nodes were running from that membership until the peer's last line, or the peer would have logged a new membership.
    """
    rings = ring_memberships(view, peer)
    if not rings:
        return
    for boot in view.boots_of(peer):
        if boot.manner != BootManner.UNCLEAN or boot.end is None or without_quorum.at(boot.end.us) is None:
            continue
        by_time = rings_by_time(view, peer)
        latest = by_time.last_until(boot.end.us)
        last = by_time.between(latest.at.us, latest.at.us)[0] if latest else rings[0]
        for node in set(last.members) - {peer}:
            yield _CutOff(node, last.at, boot.end, last.evidence[:2])


def _cut_off_until_departure(view: TimelineIndex, peer: str, without_quorum: SortedSpans) -> Iterator[_CutOff]:
    """Yield the periods in which other nodes were running without quorum, according to the log of `peer`.

    If the peer had no quorum during a corosync membership (`ring`), neither had the other members. For each member that
    is missing from the next membership, the period between the two memberships is yielded.
    """
    for ring, following in pairwise(ring_memberships(view, peer)):
        window = without_quorum.at((ring.settled or ring.at).us + SECOND)
        if window is not None and (window.end is None or window.end.us >= following.at.us):
            for node in set(ring.members) & set(following.departed):
                yield _CutOff(node, ring.at, following.at, ring.evidence[:2])


def _bmc_records(view: TimelineIndex, dump: Snapshot) -> Iterator[Interval]:
    """Yield the entries of a BMC event log that have a known meaning and time."""
    entries: list[tuple[str, str, Mapping[str, str]]] = []
    for row in dump.rows:
        record = f"{row.get('sensor', '')} {row.get('event', '')}".strip()
        what = meaning_of("bmc", record)
        if what and row.get("direction") != "deasserted":
            entries.append((what, record, row))
    last_fault_at: Instant | None = None
    times = _record_times(view, dump.node, [row.get("at", "") for _, _, row in entries])
    for (what, record, row), at in zip(entries, times, strict=True):
        if at is None:
            continue
        # A machine that powers off for heat or a fault records the power loss right after its cause. Only the cause
        # is reported.
        follows_fault = last_fault_at is not None and 0 <= at.us - last_fault_at.us <= MINUTE
        if what == "power_cycled" and follows_fault:
            continue
        last_fault_at = at if what in ("thermal", "hardware") else last_fault_at
        fields = {"what": what, "part": _failed_part(what, record), "record": record[:200]}
        yield Interval(f"node:{dump.node}", "bmc_record", at, at, fields, lines_of_rows(dump, row))


def _failed_part(what: str, record: str) -> str:
    """Return what a BMC record reports as faulty, or an empty string."""
    if what == "thermal":
        return "temperature"
    return meaning_of("part", record) if what == "hardware" else ""


def _record_times(view: TimelineIndex, node: str, timestamps: Sequence[str]) -> list[Instant | None]:
    """Return the times of BMC records, which usually state no time zone.

    They are read in the node's time zone, unless more of them match the node's downtimes when read as UTC.
    """
    downtimes = _padded_downtimes_us(view, node)

    def count_matches(times: list[Instant | None]) -> int:
        return sum(any(first <= at.us <= last for first, last in downtimes) for at in times if at is not None)

    local = [row_time(view, node, text) for text in timestamps]
    # A timestamp that states a zone after its date and time keeps that zone.
    utc = [row_time(view, node, f"{text} UTC" if len(text.split()) == 2 else text) for text in timestamps]
    return utc if count_matches(utc) > count_matches(local) else local


def _padded_downtimes_us(view: TimelineIndex, node: str) -> list[tuple[int, int]]:
    """Return the periods between the boots of a node, extended by ten minutes on both sides."""
    downtimes = [(life.end, life.next_at) for life, _ in lives_with_ends(view, node)]
    losses = losses_of_node(view, node)
    downtimes += ((lost.start, lost.end) for lost in losses if lost.fields["meanwhile"] == "restarted")
    return [(start.us - 10 * MINUTE, end.us + 10 * MINUTE) for start, end in downtimes if start and end]
