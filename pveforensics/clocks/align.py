"""Puts all nodes on one common clock, by removing the offsets and steps of their own clocks from the timeline."""

import warnings
from collections.abc import Iterator, Mapping, Sequence
from itertools import zip_longest

from msgspec.structs import replace

from pveforensics.clocks.eras import ClockStep, eras_of, steps_of
from pveforensics.clocks.offsets import NO_ERROR, NOTICED_S, ClockError, CommonClock, find_common_clock, offset_at_line
from pveforensics.common.grouping import group_by_key
from pveforensics.errors import PveForensicsWarning
from pveforensics.model import ClockOffset, ClosedBy, Coverage, Event, Interval, NodeClock, Options, Snapshot, Timeline
from pveforensics.model.actions import OmittedActivity
from pveforensics.model.wording import full_time_words
from pveforensics.timebase import (
    HOUR,
    QUARTER,
    SECOND,
    Instant,
    TimeBasis,
    duration_words,
    offset_text,
    parse_moment,
    upper_bound_words,
)

Shifts = Mapping[str, tuple[ClockError, ...]]

_MANUAL_ERROR_S = 0.5  # An offset that a person read from two clocks is no more exact than a measured one.


def align_clocks(timeline: Timeline, options: Options = Options()) -> tuple[Timeline, Shifts]:
    """Return the timeline on the common clock, and the offsets of each node whose clock differs from it.

    The timestamps in the evidence remain as the node wrote them. An offset in `options` replaces the measured one,
    with a warning if the two differ.
    """
    manual = options.clock_offsets
    in_written_order = sorted(timeline.events, key=lambda event: event.seq)
    by_node = group_by_key((event.node, event) for event in in_written_order if event.at is not None)
    steps = {node: steps_of(events) for node, events in by_node.items()}
    eras = {node: eras_of(events, steps[node]) for node, events in by_node.items()}
    zoned = {node for node in by_node if not _is_zone_assumed(timeline, node)}
    common = find_common_clock(by_node, eras, zoned, manual)
    contradictions = find_contradictions(manual, common)
    for contradiction in contradictions.values():
        warnings.warn(f"{contradiction}.", PveForensicsWarning, stacklevel=2)
    offsets = {**common.offsets, **manual_shifts(manual)}
    shifts = _with_effect(offsets)
    states = [
        _interval_stepped(node, step, shifts)
        for node, own_steps in steps.items()
        for step in (*own_steps, *common.steps.get(node, ()))
    ]
    notes = [*describe_manual_offsets(manual), *contradictions.values()]
    # A measurement that confirms a manual offset is still reported, because it is the evidence of a wrong clock.
    measured = {node: own for node, own in common.offsets.items() if node not in contradictions}
    for note, state in _describe_offsets(timeline, _with_effect(measured), common.reference):
        notes.append(note)
        if state is not None:
            states.append(state)
    states.sort(key=lambda state: (state.subject, state.start.us if state.start is not None else -1))
    aligned = _apply_offsets(timeline, offsets, (*notes, *common.notes))
    return replace(aligned, clock_states=tuple(states)), shifts


def apply_manual_offsets(timeline: Timeline, options: Options) -> Timeline:
    """Return the timeline of an inventory with the offsets in `options` removed. The clocks are not compared."""
    manual = options.clock_offsets
    if not manual:
        return timeline
    shifts = manual_shifts(manual)
    sources = tuple(
        replace(
            source,
            first=on_common_clock(source.first, source.node, shifts),
            last=on_common_clock(source.last, source.node, shifts),
        )
        for source in timeline.sources
    )
    return _apply_offsets(replace(timeline, sources=sources), shifts, describe_manual_offsets(manual))


def _apply_offsets(timeline: Timeline, offsets: Shifts, notes: Sequence[str]) -> Timeline:
    """Return the timeline on the common clock, with the offsets recorded in the clocks of the nodes."""
    clocks = {node: _node_clock(timeline, node, own) for node, own in offsets.items()}
    return replace(
        _timeline_on_common_clock(timeline, _with_effect(offsets)),
        clocks={**timeline.clocks, **clocks},
        notes=(*timeline.notes, *notes),
    )


def _with_effect(offsets: Shifts) -> Shifts:
    """Return the offsets of only those nodes whose times they change."""
    return {node: own for node, own in offsets.items() if any(map(_has_effect, own))}


def _has_effect(offset: ClockError) -> bool:
    """Return whether an offset moves times or widens their error."""
    return bool(offset.seconds or offset.doubt)


def _timeline_on_common_clock(timeline: Timeline, shifts: Shifts) -> Timeline:
    """Move the events, coverage and snapshots to the common clock, and restore their chronological order."""
    events = [_event_on_common_clock(event, shifts) for event in timeline.events]
    events.sort(key=lambda event: (event.at is None, event.at.us if event.at else 0, event.seq))
    coverage = [_coverage_on_common_clock(span, shifts) for span in timeline.coverage]
    coverage.sort(key=lambda span: (span.start, span.node, span.path))
    snapshots = [_snapshot_on_common_clock(dump, shifts) for dump in timeline.snapshots]
    omitted = [_omission_on_common_clock(each, shifts) for each in timeline.omitted_activity]
    omitted.sort(key=lambda each: each.first.us)
    timeline = replace(timeline, omitted_activity=tuple(omitted))
    return replace(timeline, events=tuple(events), coverage=tuple(coverage), snapshots=tuple(snapshots))


def _omission_on_common_clock(omitted: OmittedActivity, shifts: Shifts) -> OmittedActivity:
    first, last = sorted(on_common_clock(at, omitted.node, shifts) or at for at in (omitted.first, omitted.last))
    return replace(omitted, first=first, last=last)


def _snapshot_on_common_clock(dump: Snapshot, shifts: Shifts) -> Snapshot:
    """Return the snapshot with its time moved. Most need no copy, which matters because each task log is one."""
    return replace(dump, at=on_common_clock(dump.at, dump.node, shifts)) if dump.node in shifts else dump


def _node_clock(timeline: Timeline, node: str, errors: tuple[ClockError, ...]) -> NodeClock:
    """Return a node's clock with its offsets. The main offset is the one that covers the most events."""
    longest = max(errors, key=lambda offset: offset.events)
    return replace(
        timeline.clocks.get(node, NodeClock()),
        # Adding 0.0 turns a rounded -0.0 into 0.0.
        offset_s=round(longest.seconds, 3) + 0.0,
        error_s=round(longest.error, 3),
        offsets=tuple(
            ClockOffset(each.start, each.seconds, each.error, dict(each.kinds), each.against, each.stepped, each.pairs)
            for each in errors
            if each.seconds
        ),
    )


def shift_instant(at: Instant | None, offset: ClockError) -> Instant | None:
    """Subtract an offset from a time, and add the error of the offset to that of the time."""
    if at is None or not _has_effect(offset):
        return at
    basis = TimeBasis.ALIGNED if offset.seconds else at.basis
    return Instant(at.us - round(offset.seconds * SECOND), at.error_us + round(offset.error * SECOND), basis)


def on_common_clock(at: Instant | None, node: str, shifts: Shifts) -> Instant | None:
    """Convert a time on a node's clock to the common clock, with the offset that applied at that time.

    If the clock was set back, it showed some times twice. The later offset is used for those.
    """
    if at is None or node not in shifts:
        return at
    begun = [offset for offset in shifts[node] if offset.start is None or offset.start.us <= at.us]
    return shift_instant(at, begun[-1] if begun else shifts[node][0])


def put_on_common_clock(event: Event, shifts: Shifts) -> Event:
    """Move an event to the common clock by its time alone, because it has no position among its node's events."""
    return replace(
        event, at=on_common_clock(event.at, event.node, shifts), last=on_common_clock(event.last, event.node, shifts)
    )


def _event_on_common_clock(event: Event, shifts: Shifts) -> Event:
    """Move an event to the common clock, with the offset that applied when its line was written."""
    if event.node not in shifts:
        return event
    offset = offset_at_line(shifts[event.node], event.seq)
    fields = event.fields
    # A run of NUL bytes has the times of the lines around it in its fields, and these must move too.
    for side in ("before", "after") if event.kind == "syslog_nul_bytes" else ():
        if fields.get(side) and (at := shift_instant(parse_moment(fields[side]), offset)) is not None:
            fields = {**fields, side: at.iso()}
    return replace(event, at=shift_instant(event.at, offset), last=shift_instant(event.last, offset), fields=fields)


def _coverage_on_common_clock(span: Coverage, shifts: Shifts) -> Coverage:
    """Move a span to the common clock. Its ends are sorted, because different offsets can swap them."""
    start, end = (
        on_common_clock(span.start, span.node, shifts) or span.start,
        on_common_clock(span.end, span.node, shifts) or span.end,
    )
    return replace(span, start=min(start, end), end=max(start, end))


def _interval_stepped(node: str, step: ClockStep, shifts: Shifts) -> Interval:
    """Return the state `stepped` for a clock step. If its exact time is unknown, it spans the surrounding lines."""
    before, after = step.before, step.after
    if node in shifts:
        before = shift_instant(before, offset_at_line(shifts[node], step.seq - 1))
        after = shift_instant(after, offset_at_line(shifts[node], step.seq)) or after
    start = before if before is not None and before.us <= after.us and not step.exact else after
    size = "" if step.seconds is None else f"{abs(step.seconds):.0f}"
    seconds = "" if step.seconds is None else f"{step.seconds:+.1f}"
    fields = {"seconds": seconds, "size": size, "shown_by": step.shown_by, "at_boot": "yes" if step.at_boot else "no"}
    return Interval(f"clock:{node}", "stepped", start, after, fields, step.evidence)


def _size_of_offset(seconds: float, *, is_greatest: bool) -> str:
    """Return the size of an offset. That of a drifting clock is reported as an upper bound."""
    return upper_bound_words(abs(seconds)) if is_greatest else duration_words(abs(seconds))


def _describe_offsets(timeline: Timeline, shifts: Shifts, reference: str) -> Iterator[tuple[str, Interval | None]]:
    """Yield a note and a state for each measured offset. For a drifting clock, only the greatest offset is described.

    An offset that an unknown time zone explains has a note but no state.
    """
    last_event_at = {event.node: event.at for event in timeline.events if event.at is not None}
    for node, errors in sorted(shifts.items()):
        greatest = max(errors, key=lambda offset: abs(offset.seconds))
        reported = [(greatest, None)] if _is_drifting(errors) else zip_longest(errors, errors[1:])
        for offset, following in reported:
            # An offset without anchors was corrected by the time service, and is already reported as a step.
            if not offset.seconds or not offset.anchors:
                continue
            peers = ", ".join(offset.against) or reference
            proof = f"± {offset.error:.1f} s, from {offset.anchors} events shared with {peers}"
            zone_difference = _as_zone_difference(offset.seconds)
            if zone_difference is not None and _is_zone_assumed(timeline, node):
                shown = f"Its timestamps differ from those of the other nodes by {offset_text(zone_difference)}"
                yield f"The time zone of {node} is unknown. {shown} ({proof})", None
                continue
            deviation = _describe_deviation(offset, errors)
            note = f"The clock of {node} {deviation} ({proof}). Times are corrected in findings, but not in log lines"
            start, end = _span_of_offset(offset, following, errors, last_event_at[node])
            fields = _fields_of_offset(offset, following, drifts=_is_drifting(errors))
            yield note, Interval(f"clock:{node}", "off", start, end, fields, offset.evidence)


def _is_drifting(errors: Sequence[ClockError]) -> bool:
    """Return whether a node's offsets describe a drift. If so, each of them has the rate."""
    return bool(errors[0].drift)


def _as_zone_difference(seconds: float) -> int | None:
    """Return an offset in microseconds if two time zones can differ by it, which takes whole quarter hours.

    The offset may miss a quarter hour by 5 s. Time zones range from UTC-12 to UTC+14, so they differ by at most 26
    hours. Any other offset gives None.
    """
    difference = round(seconds * SECOND / QUARTER) * QUARTER
    is_close = abs(seconds * SECOND - difference) <= 5 * SECOND
    return difference if is_close and 0 < abs(difference) <= 26 * HOUR else None


def _describe_deviation(offset: ClockError, errors: Sequence[ClockError]) -> str:
    """Return the words that follow `The clock of pve1`. `errors` are all offsets of that node."""
    size = _size_of_offset(offset.seconds, is_greatest=_is_drifting(errors))
    if _is_drifting(errors):
        return f"drifted by {offset.drift:+.1f} s per hour and deviated by up to {size}"
    direction = "ahead of" if offset.seconds > 0 else "behind"
    start = offset.start if len(errors) > 1 else None
    since = f" from {full_time_words(start.as_datetime())} (node clock)" if start is not None else ""
    return f"was {size} {direction} the other nodes{since}"


def _span_of_offset(
    offset: ClockError, following: ClockError | None, errors: Sequence[ClockError], last_event_at: Instant
) -> tuple[Instant | None, Instant | None]:
    """Return the start and end, on the common clock, of the period in which a node's clock had an offset.

    It ends when the `following` offset begins, or else with the node's last event. For a drifting clock, the period
    covers all offsets of the node (`errors`). An end that would precede the start is returned as None.
    """
    first, last = (errors[0], errors[-1]) if _is_drifting(errors) else (offset, offset)
    start = shift_instant(first.start, first)
    end = shift_instant(last_event_at, last) if following is None else shift_instant(following.start, following)
    if start is not None and end is not None and end.us < start.us:
        return start, None
    return start, end


def _fields_of_offset(offset: ClockError, following: ClockError | None, *, drifts: bool) -> dict[str, str]:
    """Return the fields of the state `off`. Those that describe a drift are empty for a constant offset."""
    way = "gains" if offset.drift > 0 else "loses"
    return {
        "seconds": f"{offset.seconds:+.1f}",
        "size": f"{abs(offset.seconds):.0f}",
        "error": f"{offset.error:.1f}",
        "against": " ".join(offset.against),
        "anchors": str(offset.anchors),
        "duration": _size_of_offset(offset.seconds, is_greatest=drifts),
        "drift": f"{offset.drift:+.1f}" if drifts else "",
        "way": way if drifts else "",
        "rate": f"{abs(offset.drift):.1f}" if drifts else "",
        "closed_by": _how_offset_ended(following),
    }


def _how_offset_ended(following: ClockError | None) -> ClosedBy:
    """Return `corrected` only if the next offset shows the clock right again; otherwise the log merely ends."""
    return ClosedBy.CORRECTED if following is not None and abs(following.seconds) < 1 else ClosedBy.LAST_MESSAGE


def _is_zone_assumed(timeline: Timeline, node: str) -> bool:
    """Return whether the time zone of a node is unknown, or only borrowed from the other nodes."""
    clock = timeline.clocks.get(node, NodeClock())
    has_no_source = not clock.timezone_basis or "assumed" in clock.timezone_basis
    return (clock.timezone is None and has_no_source) or "weak" in clock.timezone_basis


def manual_shifts(manual: Mapping[str, float]) -> dict[str, tuple[ClockError, ...]]:
    """Return one offset for each node, which applies to all of its lines."""
    return {
        node: (NO_ERROR._replace(seconds=seconds, error=_MANUAL_ERROR_S if seconds else 0.0),)
        for node, seconds in manual.items()
    }


def describe_manual_offsets(manual: Mapping[str, float]) -> list[str]:
    """Return a note for each offset that was set."""
    notes = []
    for node, seconds in manual.items():
        note = f"The clock offset of {node} was set manually to {_offset_words(seconds)} with `--clock-offset`"
        notes.append(f"{note}. Times are corrected, except in quoted log lines" if seconds else note)
    return notes


def find_contradictions(manual: Mapping[str, float], common: CommonClock) -> dict[str, str]:
    """Return a sentence for each node whose logs prove another offset than the one that was set."""
    # The measurements are relative to the reference node, which has an offset itself if all nodes were given one.
    reference_s = manual.get(common.reference, 0.0)
    contradictions = {}
    for node, seconds in manual.items():
        proven = [offset for offset in common.offsets.get(node, ()) if offset.anchors or offset.seconds]
        differing = [offset for offset in proven if _differs(offset, seconds - reference_s)]
        if differing:
            shown = _describe_measurement(differing, is_partial=len(differing) < len(proven))
            contradictions[node] = (
                f"The logs show that the clock of {node} {shown}. "
                f"The offset of {_offset_words(seconds)} from `--clock-offset` is used nevertheless"
            )
    return contradictions


def _differs(measured: ClockError, seconds: float) -> bool:
    """Return whether an offset is further from a measured one than the measurement can explain."""
    return abs(measured.seconds + measured.doubt - seconds) >= max(NOTICED_S, measured.error)


def _describe_measurement(offsets: Sequence[ClockError], *, is_partial: bool) -> str:
    """Return the words that follow `the clock of pve1`, for the offset that covers the most events."""
    main = max(offsets, key=lambda offset: offset.events)
    peers = ", ".join(sorted(main.against)) or "its time server"
    is_changing = any(_differs(offset, main.seconds) for offset in offsets)
    period = " for part of the time" if is_partial or is_changing else ""
    if not main.seconds:
        return f"agreed with {peers}{period}"
    direction = "ahead of" if main.seconds > 0 else "behind"
    return f"was {duration_words(abs(main.seconds))} {direction} {peers}{period}"


def _offset_words(seconds: float) -> str:
    """Return an offset with its sign, such as `+90 s` or `-2 min`."""
    return f"+{duration_words(seconds)}" if seconds > 0 else duration_words(seconds)
