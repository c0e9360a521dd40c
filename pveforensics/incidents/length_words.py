"""The one wording of how long some subjects were out."""

from collections.abc import Sequence

from pveforensics.incidents.durations import bounded_duration
from pveforensics.model import SubjectTotal
from pveforensics.timebase import duration_words

_ALIKE_S = 15
_ALIKE_SHARE = 0.03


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
        length = _describe_range(min(seconds), max(seconds), is_exact=bounds == {"exact"})
    return f"{length} in all" if any(len(total.periods) > 1 for total in totals) else length


def describe_length_so_far(totals: Sequence[SubjectTotal]) -> str:
    """Return the same for a table or a chart, which also says that an estimate is still growing."""
    length = describe_length(totals)
    is_growing = all(total.last.ongoing and total.bound != "at_least" and len(total.periods) == 1 for total in totals)
    return f"{length} so far" if length and is_growing else length


def _describe_minimum(totals: Sequence[SubjectTotal]) -> str:
    """Return the shortest of durations of which some are lower bounds. An estimate is no such bound."""
    shortest = min(totals, key=lambda total: total.seconds or 0)
    if shortest.bound == "about":
        return f"{bounded_duration(shortest.seconds or 0, 'about')} or more"
    return bounded_duration(shortest.seconds or 0, "at_least")


def _describe_range(shortest_s: float, longest_s: float, *, is_exact: bool) -> str:
    """Return words such as `81 s`, `about 9 min` or `7 to 10 min`."""
    if is_exact and duration_words(shortest_s) == duration_words(longest_s):
        return bounded_duration(longest_s, "exact")
    fewest, most = round(shortest_s / 60), round(longest_s / 60)
    negligible_s = max(min(_ALIKE_S, shortest_s), _ALIKE_SHARE * longest_s)
    if longest_s - shortest_s <= negligible_s:
        return bounded_duration(longest_s, "about")
    if is_exact and (fewest == 0 or most == 1):
        return bounded_duration(longest_s, "at_most")
    if fewest == most and longest_s >= 60:
        return f"about {most} min"  # The seconds of one subject would be false of another.
    if fewest == most:
        return f"{duration_words(shortest_s)} to {duration_words(longest_s)}"
    if not fewest:
        return f"{duration_words(shortest_s)} to {most:,} min"
    if most < 60:
        return f"{fewest} to {most} min"
    shortest = f"{fewest} min" if fewest < 60 else duration_words(shortest_s)
    return f"{shortest} to {duration_words(longest_s)}"
