"""Words the totals of an incident. It sees no finding, so it cannot give a number that the table lacks."""

from collections.abc import Sequence

from pveforensics.incidents.durations import with_bound, word_edge
from pveforensics.incidents.length_words import describe_length
from pveforensics.incidents.totals import as_estimate
from pveforensics.model import OutageRow, SubjectTotal
from pveforensics.model.incidents import UNWRITABLE
from pveforensics.model.outages import EMERGENCY_MODE
from pveforensics.model.wording import list_guests
from pveforensics.summary.times import at_time, between_times, is_one_time, since_time
from pveforensics.timebase import MINUTE, Instant, Meaning, ordinal_word

_STATES = ("down", "paused", "unreachable")
_TIMES = {1: "once", 2: "twice", 3: "three times", 4: "four times", 5: "five times"}


def times_words(count: int) -> str:
    """Return `twice`, `three times` or `12 times`."""
    return _TIMES.get(count, f"{count:,} times")


def date_past_failure(total: SubjectTotal, *, with_duration: bool = True) -> str:
    """Return words such as ` at … for 3 min` or ` twice between … and …`, or nothing if it is undated."""
    start, end = total.first.start, total.last.end
    if start is None:
        return f" before {end.utc_words()}" if end else ""
    start = with_bound(start, total.first.start_bound)
    duration = _word_duration([total]) if with_duration and end else ""
    if len(total.periods) > 1:
        return (
            f" {times_words(len(total.periods))}{_word_span(total, start, end or total.last.start or start)}{duration}"
        )
    if end is None and start.meaning is Meaning.TASK_START:
        return f" in a task that began at {start.utc_words()}"
    does_start_suffice = _is_measured(total) if with_duration else not _is_state(total)
    if total.seconds and does_start_suffice:
        return at_time(start) + duration
    return at_time(start) if end is None or start.meaning is Meaning.LOG_START else _word_span(total, start, end)


def _word_span(total: SubjectTotal, start: Instant, end: Instant) -> str:
    """Return ` between … and …`, or each bound of the table, as in ` from … until at least …`."""
    start_bound, end_bound = as_estimate(total.first).start_bound, as_estimate(total.last).end_bound
    if start_bound == end_bound == "exact" or is_one_time(start, end):
        return between_times(start, end)
    first, last = word_edge(start_bound, start.utc_words(), "from"), word_edge(end_bound, end.utc_words(), "until")
    return f" from {first} until {last}"


def _word_duration(totals: Sequence[SubjectTotal]) -> str:
    length = describe_length(totals)
    return f" for {length}" if length else ""


def has_stated_duration(total: SubjectTotal) -> bool:
    """Return whether `date_past_failure` can give the duration of a failure, and not only its edges."""
    if not (total.first.start and total.last.end and describe_length([total])):
        return False
    return len(total.periods) > 1 or (bool(total.seconds) and _is_measured(total))


def _is_state(total: SubjectTotal) -> bool:
    """Return whether it is a mode or a lock. These last for a period, so a start alone would read as a moment."""
    return total.first.condition == EMERGENCY_MODE or total.first.kind == "lock"


def _is_measured(total: SubjectTotal) -> bool:
    """Return whether a duration says more than the two edges. Those of less than a minute look the same."""
    row = total.first
    is_estimate = total.bound == "about" or (row.start_close and row.start_bound == "latest")
    is_noticed_lock = row.kind == "lock" and row.start_bound == "latest"
    if is_noticed_lock:
        return False
    return not is_estimate or row.end_us - row.start_us < MINUTE


def date_lasting_failure(total: SubjectTotal) -> str:
    """Return words such as ` since … for the second time` or ` as of …`, or nothing if it is undated."""
    start, count = total.last.start, len(total.periods)
    if start is None:
        return ""
    when = since_time(with_bound(start, total.last.start_bound)) if total.has_onset else f" as of {start.utc_words()}"
    is_repeat = count > 1 and total.last.kind != "lock"  # Each lock has its own origin.
    return f"{when} for the {ordinal_word(count)} time" if is_repeat else when


def describe_guests(guests: Sequence[SubjectTotal]) -> str:
    """Return a clause such as `6 guests were down for 7 to 10 min`. All of them are back, still out, or neither."""
    rows = [row for guest in guests for row in guest.rows]
    state = _name_state(rows)
    names = list_guests(guest.first.subject for guest in guests)
    is_presumed = state == "down" and any(row.basis == "inferred" and not row.presumed_running for row in rows)
    presumably = "presumably " if is_presumed else ""
    last = guests[0].last
    if not (last.end or last.ongoing):
        return f"{names} {presumably}{'went' if state == 'down' else 'became'} {state}"
    duration = _word_duration(guests)
    singular, plural = "was", "were"
    if last.ongoing:
        singular, plural = ("has been", "have been") if duration else ("is still", "are still")
    return f"{names} {singular if len(guests) == 1 else plural} {presumably}{state}{duration}"


def _name_state(rows: Sequence[OutageRow]) -> str:
    conditions = {row.condition for row in rows}
    if UNWRITABLE in conditions:
        return "unable to write new data" if len(conditions) == 1 else "unavailable or unable to write new data"
    return next((state for state in _STATES if all(row.effect == state for row in rows)), "unavailable")
