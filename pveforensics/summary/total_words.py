"""Words the totals of an incident. It sees no finding, so it cannot give a number that the table lacks."""

from collections.abc import Sequence

from pveforensics.incidents.durations import bounded_duration
from pveforensics.incidents.totals import INTERMITTENT, SubjectTotal
from pveforensics.model import Phrase
from pveforensics.model.wording import list_guests
from pveforensics.summary.times import Sentence, TimePhrases
from pveforensics.timebase import MINUTE, Meaning, duration_words, ordinal_word

_STATES = ("down", "paused", "unreachable")
_ALIKE_S = 15
_ALIKE_SHARE = 0.03
_TIMES = {1: "once", 2: "twice", 3: "three times", 4: "four times", 5: "five times"}


def times_words(count: int) -> str:
    """Return `twice`, `three times` or `12 times`."""
    return _TIMES.get(count, f"{count:,} times")


def date_past_failure(total: SubjectTotal, times: TimePhrases, *, with_duration: bool = True) -> Sentence:
    """Return words such as ` at 02:16 for 3 min` or ` twice between 02:16 and 02:40`, or nothing if it is undated."""
    start, end = total.first.start, total.last.end
    if start is None:
        return times.before(end) if end else ()
    length = describe_length([total]) if with_duration and end else ""
    if len(total.periods) > 1:
        count = Phrase(f" {times_words(len(total.periods))}", strong=True)
        when = (count, *times.between(start, end or total.last.start or start))
        return (*when, Phrase(f" for {length}", strong=True)) if length else when
    if end is None and start.meaning is Meaning.TASK_START:
        return (Phrase(" in a task that began"), *times.at("at", start))
    if total.seconds and (not with_duration or _is_measured(total)):
        return times.lasting(start, length)
    return times.when(start) if end is None or start.meaning is Meaning.LOG_START else times.between(start, end)


def _is_measured(total: SubjectTotal) -> bool:
    """Return whether a duration says more than the two edges. Those of less than a minute look the same."""
    row = total.first
    is_vague = row.start_bound == "latest" or total.bound == "about"
    return row.condition != INTERMITTENT and (not is_vague or row.end_us - row.start_us < MINUTE)


def date_lasting_failure(total: SubjectTotal, times: TimePhrases) -> Sentence:
    """Return words such as ` since 02:16 for the second time` or ` as of 02:16`, or nothing if it is undated."""
    start, count = total.last.start, len(total.periods)
    if start is None:
        return ()
    when = times.since(start) if total.has_onset else times.as_of(start)
    return (*when, Phrase(f" for the {ordinal_word(count)} time")) if count > 1 else when


def describe_guests(guests: Sequence[SubjectTotal], most_names: int) -> str:
    """Return a clause such as `6 guests were down for 7 to 10 min`. Either all of them are back or none is."""
    rows = [row for guest in guests for row in guest.rows]
    state = next((state for state in _STATES if all(row.effect == state for row in rows)), "unavailable")
    if state == "down" and any(row.basis == "inferred" for row in rows):
        state = "presumably down"
    length = describe_length(guests)
    singular, plural = "was", "were"
    if guests[0].last.ongoing:
        singular, plural = ("has been", "have been") if length else ("is still", "are still")
    names = list_guests((guest.first.subject for guest in guests), most_names)
    clause = f"{names} {singular if len(guests) == 1 else plural} {state}"
    return f"{clause} for {length}" if length else clause


def describe_length(totals: Sequence[SubjectTotal]) -> str:
    """Return a duration or a range that holds for each subject, or nothing if there is none."""
    seconds = [total.seconds for total in totals if total.seconds is not None]
    bounds = {total.bound for total in totals}
    if len(seconds) < len(totals) or bounds >= {"at_least", "at_most"}:
        return ""
    if "at_least" in bounds:
        length = _describe_minimum(totals)
    elif "at_most" in bounds and max(totals, key=lambda total: total.seconds or 0).bound != "about":
        length = bounded_duration(max(seconds), "at_most")
    else:
        length = describe_range(min(seconds), max(seconds), is_exact=bounds == {"exact"})
    return f"{length} in all" if any(len(total.periods) > 1 for total in totals) else length


def _describe_minimum(totals: Sequence[SubjectTotal]) -> str:
    """Return the shortest of durations of which some are lower bounds. An estimate is no such bound."""
    shortest = min(totals, key=lambda total: total.seconds or 0)
    if shortest.bound == "about":
        return f"{bounded_duration(shortest.seconds or 0, 'about')} or more"
    return bounded_duration(shortest.seconds or 0, "at_least")


def describe_range(shortest_s: float, longest_s: float, *, is_exact: bool) -> str:
    """Return words such as `81 s`, `about 9 min 5 s` or `7 to 10 min`."""
    if is_exact and duration_words(shortest_s) == duration_words(longest_s):
        return duration_words(longest_s)
    fewest, most = round(shortest_s / 60), round(longest_s / 60)
    negligible_s = max(min(_ALIKE_S, shortest_s), _ALIKE_SHARE * longest_s)
    if longest_s - shortest_s <= negligible_s or fewest == most > 1:
        return bounded_duration(longest_s, "about")
    if fewest in (0, most) and is_exact:
        return bounded_duration(longest_s, "at_most")
    if fewest == most:
        return bounded_duration(longest_s, "about")
    if not fewest:
        return f"{duration_words(shortest_s)} to {most:,} min"
    if most < 60:
        return f"{fewest} to {most} min"
    shortest = f"{fewest} min" if fewest < 60 else duration_words(shortest_s)
    return f"{shortest} to {duration_words(longest_s)}"
