"""Says what the metrics show before a failure. It states values and times, and never a cause."""

from collections.abc import Sequence

from pveforensics.metrics.samples import Quantity
from pveforensics.model import Evidence, cite_sample, join_names
from pveforensics.model.wording import count_words
from pveforensics.summary.lead_up.gauges import CPU, IO_WAIT, MEMORY, STORAGE, Behavior, GaugeCourse, GaugeValue
from pveforensics.timebase import Instant

_COARSE_S = 300
_STALE_S = 45
_SHORTEST_COMPARISON_S = 600


def describe_courses(
    courses: Sequence[GaugeCourse], at: Instant, failure: str, grown_guest: str
) -> tuple[str, tuple[Evidence, ...]]:
    """Return the text about the most notable course, or about the normal values, with the samples behind it."""
    main = min(courses, key=lambda course: (not course.is_notable, course.behavior))
    if main.behavior is not Behavior.UNREMARKABLE or main.gauge is STORAGE:
        text, points = _describe_one(main, at, failure, grown_guest)
        evidence = [_cite(main, point) for point in points]
    else:
        basics = [course for course in courses if course.gauge in (MEMORY, CPU, IO_WAIT)] or [main]
        text = _describe_levels(basics, failure)
        evidence = [_cite(course, course.last) for course in basics]
    return " ".join((text, *_limitations(main, at, failure))), tuple(evidence)


def _cite(course: GaugeCourse, point: GaugeValue) -> Evidence:
    deducted = (Quantity.ARC_SIZE,) if course.gauge is MEMORY else ()
    return cite_sample(point.sample, course.gauge.quantity, *deducted)


def _describe_one(course: GaugeCourse, at: Instant, failure: str, grown_guest: str) -> tuple[str, list[GaugeValue]]:
    """Return the sentence about one gauge, and the values that it states."""
    gauge, last = course.gauge, course.last
    preposition = "of storage" if gauge is STORAGE else "on"
    subject = f"{gauge.name[0].upper()}{gauge.name[1:]} {preposition} {last.sample.subject.name}"
    level = gauge.format(last.value) + _usually(course)
    when = f"around the {failure}" if last.sample.at.us > at.us else f"before the {failure}"
    if course.behavior is Behavior.ROSE:
        base = course.base
        period = _period_words(max(at, last.sample.at).seconds_since(base.sample.at))
        share = f", mostly in {grown_guest}" if grown_guest and gauge is MEMORY else ""
        return f"{subject} rose from {gauge.format(base.value)} to {level} in the {period} {when}{share}.", [last, base]
    if course.behavior is Behavior.PEAKED:
        peak = course.peak
        return f"{subject} peaked at {gauge.format(peak.value)} and fell to {level} {when}.", [peak, last]
    observed_s = last.sample.at.seconds_since(course.before[0].sample.at)
    if course.usual is None and observed_s >= _SHORTEST_COMPARISON_S and course.is_steady:
        # Without any comparison, a high value would read like the cause.
        return f"{subject} was {level} {when}, as for most of the preceding {_period_words(observed_s)}.", [last]
    return f"{subject} was {level} {when}.", [last]


def _describe_levels(courses: Sequence[GaugeCourse], failure: str) -> str:
    """Return the sentence about a node on which nothing was high."""
    node = courses[0].last.sample.subject.name
    is_usual = all(course.is_usual(course.last.value) for course in courses)
    levels = []
    for course in courses:
        comparison = "" if course.is_usual(course.last.value) else _usually(course)
        levels.append(f"{course.gauge.format(course.last.value)} {course.gauge.name}{comparison}")
    verdict = ", close to its usual values" if is_usual else ""
    return f"Before the {failure}, {node} had {join_names(levels)}{verdict}."


def _usually(course: GaugeCourse) -> str:
    return "" if course.usual is None else f" (usually {course.gauge.format(course.usual)})"


def _limitations(course: GaugeCourse, at: Instant, failure: str) -> list[str]:
    """Return the sentences about what the samples cannot show."""
    sample = course.last.sample
    sentences = []
    if sample.resolution_s >= _COARSE_S:
        period = _period_words(sample.resolution_s)
        sentences.append(f"The values are averages over {period}, which do not rule out a short peak.")
    age_s = at.seconds_since(sample.at)
    if age_s > _STALE_S:
        sentences.append(f"The last value is from {_period_words(age_s)} before the {failure}.")
    return sentences


def _period_words(seconds: float) -> str:
    if seconds < 120:
        return count_words(round(seconds), "second")
    if seconds < 2 * 3600:
        return count_words(round(seconds / 60), "minute")
    return count_words(round(seconds / 3600), "hour")
