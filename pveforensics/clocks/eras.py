"""Splits a node's log into eras: periods in which its clock ran continuously, without a boot or a clock step."""

from bisect import bisect_left, bisect_right, insort
from collections.abc import Iterator, Mapping, Sequence
from itertools import pairwise
from typing import NamedTuple

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.model import Event, Evidence
from pveforensics.timebase import QUARTER, SECOND, Instant, TimeBasis

BOOTS = ("boot_started", "boot_separator")
_NOTICED = "time.jump_detected"
# These events are messages of the time service itself (chrony: local.c, sched.c).
_BY_SERVICE = {"clock_stepped": "time_service", _NOTICED: "jump_notice"}
_UPTIME = LazyPattern(r"kernel(?:\[\d{0,9}\])?: \[ {0,9}(\d{1,9}\.\d{6})\]")
_TIME = LazyPattern(r"(?<![\d:])(\d\d?):(\d\d)(?::(\d\d))?")
_JUMP_S = 30.0
_MIN_LINES_AROUND_STEP = 4
_LARGEST_FALL_S = 86_400.0
# This many lines on each side of a falling timestamp are compared to decide whether they belong to one log.
_COMPARED_LINES = 40


class ClockStep(NamedTuple):
    """A step of a node's clock, with the times of the lines before and after it.

    `seconds` is how far the clock was set forward, or None if that is unknown.
    """

    seq: int
    before: Instant | None
    after: Instant
    seconds: float | None
    shown_by: str  # time_service, jump_notice, typed, boot_clock, kernel_seconds, stamps or other_nodes
    evidence: tuple[Evidence, ...]
    exact: bool = True  # If False, the step happened at an unknown time between `before` and `after`.
    at_boot: bool = False


class ClockEra(NamedTuple):
    """A period of continuous clock time from line `seq` on. `step` is the clock step that began it, if known."""

    seq: int
    start: Instant | None
    step: float | None
    events: int


def steps_of(line: Sequence[Event]) -> tuple[ClockStep, ...]:
    """Return the clock steps within the boots of one node. `line` holds its events in the order they were written.

    A step is a jump of the clock. The messages of the time service are trusted most. The journal, a typed command, the
    kernel's uptime and falling timestamps add only steps that are not known yet. Steps shortly after a boot are marked
    `at_boot`.
    """
    found = list(_steps_reported(line, _BY_SERVICE))
    moments = sorted(step.after.us for step in found)
    # A binary journal records both the wall clock and the time since boot for every entry.
    by_journal = _steps_reported(line, {"journal_clock_step": "boot_clock"})
    for step in (*by_journal, *_steps_typed(line), *_steps_by_uptime(line), *_steps_by_falling_stamps(line)):
        if not _is_known_step(step, moments):
            found.append(step)
            insort(moments, step.after.us)
    boots = [(event.seq, event.at) for event in line if event.kind in BOOTS and event.at is not None]
    return tuple(step._replace(at_boot=_is_at_boot(step, boots)) for step in sorted(found, key=lambda step: step.seq))


def _is_known_step(step: ClockStep, moments: Sequence[int]) -> bool:
    """Return whether one of the known steps (`moments`, ascending) is between the lines around this step.

    Several sources can reveal one step at slightly different lines, so a margin of five seconds applies.
    """
    if step.before is None:
        return False
    first, last = sorted((step.before.us, step.after.us))
    return bisect_left(moments, first - 5 * SECOND) < bisect_right(moments, last + 5 * SECOND)


def _is_at_boot(step: ClockStep, boots: Sequence[tuple[int, Instant]]) -> bool:
    """Return whether a step happened within ten minutes after the preceding boot."""
    earlier_boot_count = bisect_right(boots, step.seq, key=lambda boot: boot[0])
    # A forward step inflates the apparent time since the boot, so its size is subtracted.
    return (
        earlier_boot_count > 0
        and step.after.seconds_since(boots[earlier_boot_count - 1][1]) - max(0.0, step.seconds or 0.0) <= 600
    )


def eras_of(line: Sequence[Event], steps: Sequence[ClockStep]) -> tuple[ClockEra, ...]:
    """Split the events of a node into eras at each boot and clock step. The first era begins at the first event.

    An era is a period in which a node's clock ran without a boot or a clock step. `line` holds the events of the node
    in the order in which they were written.
    """
    if not line:
        return ()
    step_at_seq = {step.seq: step.seconds for step in steps}
    step_at_seq |= _falls_at_boots(line, steps)
    cuts = [
        index
        for index, (before, event) in enumerate(pairwise(line), 1)
        if event.seq in step_at_seq or _begins_boot(event, before)
    ]
    eras = []
    for first, end in pairwise([0, *cuts, len(line)]):
        event = line[first]
        eras.append(ClockEra(event.seq, event.at, step_at_seq.get(event.seq) if first else None, end - first))
    return tuple(eras)


def _begins_boot(event: Event, before: Event) -> bool:
    """Return whether an event is the first of the consecutive lines that mark a boot."""
    return event.kind in BOOTS and before.kind not in BOOTS


def _falls_at_boots(line: Sequence[Event], steps: Sequence[ClockStep]) -> Iterator[tuple[int, float]]:
    """Yield the `seq` and the (negative) clock step of each boot that began with a hardware clock that was behind.

    Such a boot seems to start before the previous line, and its first clock step soon sets the clock forward by at
    least that much. The clock is taken to have fallen back at the boot by the size of that correction.
    """
    step_seqs = [step.seq for step in steps]
    for before, event in pairwise(line):
        if _begins_boot(event, before) and before.at is not None and event.at is not None:
            fell_s = before.at.seconds_since(event.at)  # This is a lower bound, because the downtime is unknown.
            next_step_index = bisect_left(step_seqs, event.seq)
            for step in steps[next_step_index : next_step_index + 1]:  # Empty if no step follows the boot.
                if step.at_boot and step.seconds and 0 < fell_s <= step.seconds:
                    yield event.seq, -step.seconds


def _steps_reported(line: Sequence[Event], shown_by: Mapping[str, str]) -> Iterator[ClockStep]:
    """Yield the clock steps that are logged explicitly, such as chrony's `System clock was stepped by 42 seconds`.

    `line` holds the events of one node. `shown_by` maps the event kinds to consider to the `shown_by` value of their
    steps. A mere notice of a jump states no size, and gives a step whose `seconds` is None. Other events are skipped if
    their size is unreadable, under one second or absurd (1e10 seconds is over 300 years).
    """
    for index, event in enumerate(line):
        if event.at is None or event.kind not in shown_by:
            continue
        previous_at = line[index - 1].at if index else None
        try:
            seconds = None if event.kind == _NOTICED else float(event.fields.get("seconds", ""))
        except ValueError:
            continue
        # A forward step of over a day should leave a gap of about that size after the previous line. If the gap is
        # under half of it, that line does not show the wrong time, and shifting it by the step would misdate it.
        is_already_corrected = (
            previous_at is not None
            and (seconds or 0) > _LARGEST_FALL_S
            and event.at.seconds_since(previous_at) < (seconds or 0) / 2
        )
        if seconds is None or (1 <= abs(seconds) < 1e10 and not is_already_corrected):
            yield ClockStep(event.seq, previous_at, event.at, seconds, shown_by[event.kind], event.evidence[:1])


def _steps_typed(line: Sequence[Event]) -> Iterator[ClockStep]:
    """Yield the steps where someone set the clock manually.

    The command contains the new time of day, and the timestamp of its line shows the old one.
    """
    for event, after in pairwise(line):
        if event.kind != "clock_set_typed" or event.at is None or after.at is None:
            continue
        new, old = _second_of_day(event.fields["to"]), _second_of_day(event.evidence[0].text)
        seconds = (new - old + 43_200) % 86_400 - 43_200  # The smaller step is assumed, so at most 12 hours.
        passed = after.at.seconds_since(event.at)
        # The command can fail, for example while the time service runs. The next line must show the new time.
        # It must be earlier after a backward step, and later by the step plus up to ten minutes after a forward one.
        took_effect = passed < 0 if seconds < 0 else 0 < seconds <= passed + 2 < seconds + 600
        if took_effect:
            yield ClockStep(after.seq, event.at, after.at, seconds, "typed", event.evidence[:1])


def _second_of_day(text: str) -> int:
    """Return the first time of day in a text as seconds since midnight, or 0 if there is none."""
    found = _TIME.search(text)
    return int(found[1]) * 3600 + int(found[2]) * 60 + int(found[3] or 0) if found else 0


def _steps_by_uptime(line: Sequence[Event]) -> Iterator[ClockStep]:
    """Yield a step wherever the wall clock and the uptime diverge between two kernel lines of one boot."""
    last: tuple[Event, Instant, float] | None = None
    for event in line:
        if event.kind in BOOTS:
            last = None
        found = _UPTIME.search(event.text[:200])
        if found is None or event.at is None or event.count > 1:
            continue
        uptime_s = float(found[1])
        # Rsyslog stamps early boot lines with its own start time, up to minutes late, so they prove nothing.
        if last is not None and 300 <= last[2] <= uptime_s:
            before, before_at, earlier_uptime_s = last
            step_s = event.at.seconds_since(before_at) - (uptime_s - earlier_uptime_s)
            # NTP does not discipline the uptime, and a TSC drifts by a few hundred parts per million at most.
            if abs(step_s) > _JUMP_S + 0.001 * (uptime_s - earlier_uptime_s):
                proof = before.evidence[:1] + event.evidence[:1]
                yield ClockStep(event.seq, before_at, event.at, step_s, "kernel_seconds", proof, exact=False)
        last = (event, event.at, uptime_s)


def _steps_by_falling_stamps(line: Sequence[Event]) -> Iterator[ClockStep]:
    """Yield a step wherever the timestamps of a file fall back and continue from there.

    A fall by whole quarter hours in local time is ignored, because daylight saving time can explain it. Concatenated
    command output also falls back, but to the start of the log, and with other programs or repeated lines.
    """
    for index in range(_MIN_LINES_AROUND_STEP, len(line) - _MIN_LINES_AROUND_STEP):
        before, after = line[index - 1], line[index]
        if before.at is None or after.at is None or before.at.us - after.at.us < _JUMP_S * SECOND:
            continue
        earlier = line[max(0, index - _COMPARED_LINES) : index]
        later = line[index : index + _COMPARED_LINES]
        seconds = after.at.seconds_since(before.at)
        are_offsets_stated = {before.at.basis, after.at.basis} == {TimeBasis.STATED}
        quarter_hours = seconds / (QUARTER // SECOND)
        may_be_zone_change = not are_offsets_stated and abs(quarter_hours - round(quarter_hours)) < 0.01
        if after.kind in BOOTS or -seconds > _LARGEST_FALL_S or may_be_zone_change:
            continue
        if _are_from_one_log(earlier, later) and _is_continuous(earlier, later):
            proof = before.evidence[:1] + after.evidence[:1]
            yield ClockStep(after.seq, before.at, after.at, seconds, "stamps", proof)


def _are_from_one_log(earlier: Sequence[Event], later: Sequence[Event]) -> bool:
    """Return whether `later` continues `earlier` in the same file, with the same programs and no repeated lines."""
    above = [event.evidence[0] for event in earlier if event.evidence]
    below = [event.evidence[0] for event in later if event.evidence]
    paths = {proof.path for proof in (*above, *below)}
    numbers = [proof.line for proof in (*above, *below)]
    shared_programs = {event.program for event in earlier} & {event.program for event in later}
    repeated_lines = {proof.text for proof in above} & {proof.text for proof in below}
    return len(paths) == 1 and numbers == sorted(numbers) and len(shared_programs) > 1 and not repeated_lines


def _is_continuous(earlier: Sequence[Event], later: Sequence[Event]) -> bool:
    """Return whether time runs forward on both sides of a fall, and `later` begins within the period of `earlier`.

    Several lines of `later` must be within that period, so that a single late line is not taken for a clock step.
    """
    before = [event.at.us for event in earlier if event.at is not None]
    after = [event.at.us for event in later if event.at is not None]
    if before != sorted(before) or after != sorted(after) or len(after) < _MIN_LINES_AROUND_STEP:
        return False
    return before[0] < after[0] and after[_MIN_LINES_AROUND_STEP - 1] < before[-1]
