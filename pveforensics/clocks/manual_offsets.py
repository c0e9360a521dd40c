"""Describes the clock offsets that the user set, and compares them with the offsets that the logs prove."""

from collections.abc import Mapping, Sequence

from pveforensics.clocks.offsets import NO_ERROR, NOTICED_S, ClockError, CommonClock
from pveforensics.timebase import duration_words

_MANUAL_ERROR_S = 0.5  # An offset that a person read from two clocks is no more exact than a measured one.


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
