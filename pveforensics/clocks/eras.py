"""Eras: the spans in which a node's clock ran through, cut at boots and at the steps that the node's own lines show."""

import re
from bisect import bisect_left, bisect_right, insort
from collections.abc import Iterator, Mapping, Sequence
from itertools import pairwise
from typing import NamedTuple

from pveforensics.model import Event, Evidence
from pveforensics.timebase import SECOND, Instant, TimeBasis

BOOTS = ("boot_started", "boot_separator")
_NOTICED = "time.jump_detected"
_BY_SERVICE = {
    "clock_stepped": "time_service",
    _NOTICED: "jump_notice",
}  # the time service's own words (chrony:local.c, sched.c)
_UPTIME = re.compile(r"kernel(?:\[\d{0,9}\])?: \[ {0,9}(\d{1,9}\.\d{6})\]")
_TIME = re.compile(r"(?<![\d:])(\d\d?):(\d\d)(?::(\d\d))?")
_JUMP_S = 30.0
_SEEN_ROUND = 4
_MOST_FALL_S = 86_400.0


class ClockStep(NamedTuple):
    """A step of a node's clock: the line before and after it, and by how much it was set forward (seconds, None: unknown)."""

    seq: int
    before: Instant | None
    after: Instant
    seconds: float | None
    shown_by: str  # time_service, jump_notice, typed, boot_clock, kernel_seconds, stamps or other_nodes
    evidence: tuple[Evidence, ...]
    exact: bool = True  # the line behind it was written at the step itself; else it happened somewhere between the two
    at_boot: bool = False


class ClockEra(NamedTuple):
    """From which line on the clock ran through, and how far the step at its beginning took it, if a line says so."""

    seq: int
    start: Instant | None
    step: float | None
    events: int


def steps_of(line: Sequence[Event]) -> tuple[ClockStep, ...]:
    """The steps inside boots that the lines of one node show, in order; `line` is in the order in which it was written."""
    found = list(_steps_told(line, _BY_SERVICE))
    moments = sorted(step.after.us for step in found)
    # a binary journal states the wall clock and the time since boot of every entry
    by_journal = _steps_told(line, {"journal_clock_step": "boot_clock"})
    for step in (*by_journal, *_steps_typed(line), *_steps_by_uptime(line), *_steps_by_falling_stamps(line)):
        if not _is_known_step(step, moments):
            found.append(step)
            insort(moments, step.after.us)
    boots = [(event.seq, event.at) for event in line if event.kind in BOOTS and event.at is not None]
    return tuple(step._replace(at_boot=_is_at_boot(step, boots)) for step in sorted(found, key=lambda step: step.seq))


def _is_known_step(step: ClockStep, moments: Sequence[int]) -> bool:
    """True if the lines around a step hold one of the moments, which ascend: then it is the step that was found there."""
    if step.before is None:
        return False
    first, last = sorted((step.before.us, step.after.us))
    return bisect_left(moments, first - 5 * SECOND) < bisect_right(moments, last + 5 * SECOND)


def _is_at_boot(step: ClockStep, boots: Sequence[tuple[int, Instant]]) -> bool:
    """True if the clock was set right within minutes of the boot before."""
    above = bisect_right(boots, step.seq, key=lambda boot: boot[0])
    return above > 0 and step.after.seconds_since(boots[above - 1][1]) - max(0.0, step.seconds or 0.0) <= 600


def eras_of(line: Sequence[Event], steps: Sequence[ClockStep]) -> tuple[ClockEra, ...]:
    """The eras of a node by its lines, the first from its first line on."""
    sizes = {step.seq: step.seconds for step in steps}
    sizes |= _falls_at_boots(line, steps)
    pairs = enumerate(pairwise(line), 1)
    cuts = [
        index
        for index, (before, event) in pairs
        if event.seq in sizes or (event.kind in BOOTS and before.kind not in BOOTS)
    ]
    edges = [(line[first], first, last) for first, last in pairwise([0, *cuts, len(line)] if line else [])]
    return tuple(
        ClockEra(event.seq, event.at, sizes.get(event.seq) if first else None, last - first)
        for event, first, last in edges
    )


def _falls_at_boots(line: Sequence[Event], steps: Sequence[ClockStep]) -> Iterator[tuple[int, float]]:
    """Boots that began with a wrong hardware clock, which the time service put right soon after: so far the clock had fallen back at the boot."""
    places = [step.seq for step in steps]
    for before, event in pairwise(line):
        if event.kind in BOOTS and before.kind not in BOOTS and before.at is not None and event.at is not None:
            fell_s = before.at.seconds_since(event.at)  # at least: the machine was off for a while
            for step in steps[(following := bisect_left(places, event.seq)) : following + 1]:
                if step.at_boot and step.seconds and 0 < fell_s <= step.seconds:
                    yield event.seq, -step.seconds


def _steps_told(line: Sequence[Event], shown_by: Mapping[str, str]) -> Iterator[ClockStep]:
    """The steps that events of these kinds tell; a notice that the clock jumped does not say how far."""
    for index, event in enumerate(line):
        if event.at is None or event.kind not in shown_by:
            continue
        before = line[index - 1].at if index else None
        try:
            seconds = None if event.kind == _NOTICED else float(event.fields.get("seconds", ""))
        except ValueError:
            continue
        was_put_right = (
            before is not None and (seconds or 0) > _MOST_FALL_S and event.at.seconds_since(before) < (seconds or 0) / 2
        )
        if seconds is None or (1 <= abs(seconds) < 1e10 and not was_put_right):
            yield ClockStep(event.seq, before, event.at, seconds, shown_by[event.kind], event.evidence[:1])


def _steps_typed(line: Sequence[Event]) -> Iterator[ClockStep]:
    """Where somebody set the clock by hand: the command names the new time of day, its own line the old one."""
    for event, after in pairwise(line):
        times = (
            [_TIME.search(event.fields["to"]), _TIME.search(event.evidence[0].text)]
            if event.kind == "clock_set_typed"
            else []
        )
        new, old = (
            int(each[1]) * 3600 + int(each[2]) * 60 + int(each[3] or 0) if each else 0 for each in times or (None, None)
        )
        seconds = (new - old + 43_200) % 86_400 - 43_200
        passed = after.at.seconds_since(event.at) if times and after.at is not None and event.at is not None else 0
        # the command may have been refused, as while the time service runs: the next line must show the new time
        if after.at is not None and (passed < 0 if seconds < 0 else 0 < seconds <= passed + 2 < seconds + 600):
            yield ClockStep(after.seq, event.at, after.at, seconds, "typed", event.evidence[:1])


def _steps_by_uptime(line: Sequence[Event]) -> Iterator[ClockStep]:
    """Where the wall clock and the kernel's own seconds ran apart between two kernel lines of one boot."""
    last: tuple[Event, Instant, float] | None = None
    for event in line:
        if event.kind in BOOTS:
            last = None
        found = _UPTIME.search(event.evidence[0].text[:200]) if event.evidence else None
        if found is None or event.at is None or event.count > 1:
            continue
        up = float(found[1])
        # rsyslog stamps the lines of an early boot with its own start, up to minutes late; only later ones say that a clock fell back
        if last is not None and 300 <= last[2] <= up:
            before, at, earlier = last
            apart = event.at.seconds_since(at) - (up - earlier)
            # the kernel's stamps are not disciplined by NTP; a tsc runs apart by some 100 parts in a million at most
            if abs(apart) > _JUMP_S + 0.001 * (up - earlier):
                proof = before.evidence[:1] + event.evidence[:1]
                yield ClockStep(event.seq, at, event.at, apart, "kernel_seconds", proof, exact=False)
        last = (event, event.at, up)


def _steps_by_falling_stamps(line: Sequence[Event]) -> Iterator[ClockStep]:
    """Where the stamps of one file fall back and go on from there, by another amount than a zone's clock change.

    Several outputs put behind each other fall back as well, to the beginning of all of them: there other programs speak, or
    the same words again.
    """
    for index in range(_SEEN_ROUND, len(line) - _SEEN_ROUND):
        before, after = line[index - 1], line[index]
        if before.at is None or after.at is None or before.at.us - after.at.us < _JUMP_S * SECOND:
            continue
        earlier, later = line[max(0, index - 40) : index], line[index : index + 40]
        seconds = after.at.seconds_since(before.at)
        stated = {before.at.basis, after.at.basis} == {TimeBasis.STATED}
        if (
            after.kind in BOOTS
            or -seconds > _MOST_FALL_S
            or (not stated and abs(seconds / 900 - round(seconds / 900)) < 0.01)
        ):
            continue
        if _one_file(earlier, later) and _is_continuous(earlier, later):
            proof = before.evidence[:1] + after.evidence[:1]
            yield ClockStep(after.seq, before.at, after.at, seconds, "stamps", proof)


def _one_file(earlier: Sequence[Event], later: Sequence[Event]) -> bool:
    """True if both stretches stand in one file, the later below the earlier, by the same programs and in other words."""
    above, below = ([proof for event in side for proof in event.evidence[:1]] for side in (earlier, later))
    numbers = [proof.line for proof in (*above, *below)]
    shared = {event.program for event in earlier} & {event.program for event in later}
    again = {proof.text for proof in above} & {proof.text for proof in below}
    return (
        len({proof.path for proof in (*above, *below)}) == 1
        and numbers == sorted(numbers)
        and len(shared) > 1
        and not again
    )


def _is_continuous(earlier: Sequence[Event], later: Sequence[Event]) -> bool:
    """True if time runs forward on both sides, the later side below where the earlier one ended, above where it began."""
    sides = [[event.at.us for event in side if event.at is not None] for side in (earlier, later)]
    rising = all(side == sorted(side) for side in sides)
    return (
        rising
        and len(sides[1]) >= _SEEN_ROUND
        and sides[0][0] < sides[1][0]
        and sides[1][_SEEN_ROUND - 1] < sides[0][-1]
    )
