"""The overview of a bundle with several outages: what is ongoing, then the outages by impact, with their repeats."""

from collections import Counter
from collections.abc import Sequence
from operator import attrgetter
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.findings.time_order import end_us
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.causes.certainty import doubt_about
from pveforensics.incidents.failures import interrupts_web_interface
from pveforensics.incidents.impact.impact_level import outage_rows
from pveforensics.incidents.length_words import describe_length
from pveforensics.incidents.rank import first_ranked
from pveforensics.incidents.record import AssessedIncident, Tier, findings_of_known_problems
from pveforensics.incidents.repeats import follow_backup_starts
from pveforensics.incidents.standing import counted_at_us
from pveforensics.incidents.totals import as_estimate, sum_most_noticeable
from pveforensics.model import Finding, ImpactLevel, IncidentCategory, Overview, OverviewRow, Phrase, Status, Summary
from pveforensics.model.wording import WEEKDAYS, count_words, date_words, local_time, time_words
from pveforensics.summary.cause import word_cause
from pveforensics.summary.clauses import as_sentence, describe, in_mid_sentence, write_clause
from pveforensics.summary.headline import write_headline
from pveforensics.summary.headline_parts import MOST_WORDS, HeadlinePart, count_headline_words
from pveforensics.summary.impact import describe_impact
from pveforensics.summary.times import TimePhrases
from pveforensics.timebase import DAY, FOREVER_US, HOUR, MINUTE, Instant

_LEAST_REPEATS = 3
"""Two failures share a weekday by chance in one case of seven."""

_SAME_TIME_MINUTES = 30
_MINUTES_PER_DAY = 24 * 60


class _Length(NamedTuple):
    seconds: float
    text: str


def add_overview(
    index: CaseIndex, summary: Summary, incidents: Sequence[AssessedIncident], counted: Sequence[AssessedIncident] = ()
) -> Summary:
    """Return the summary with its overview. Its rating stays that of the leading incident, but names a worse outage.

    That outage must be of the last day, or one of those that the headline has `counted`.
    """
    if index.case.guest_story is not None:
        return summary
    summary = replace(summary, overview=_write_overview(index, [each for each in incidents if each.has_failed]))
    failures = [incident for incident in incidents if incident.has_failed and not incident.long_standing]
    if summary.selection:  # The user asked about one incident.
        return summary
    if newer := _find_displaced(failures, summary):
        return replace(summary, worse_outage=_introduce(index, newer))
    worst = max(counted or _recent_outages(failures, summary), key=_harm, default=None)
    if worst is None or worst.id == summary.incident or not _is_worse(worst, summary):
        return _with_other_downtime(summary, failures)
    return replace(summary, worse_outage=_introduce(index, worst))


def _find_displaced(failures: Sequence[AssessedIncident], summary: Summary) -> AssessedIncident | None:
    """Return the first newer failure that gave way to the leading one. An ongoing one is listed anyway."""
    lead = next((incident for incident in failures if incident.id == summary.incident), None)
    if lead is None or lead.tier is not Tier.RECENT_OUTAGE:
        return None
    past = (other for other in failures if other.tier <= Tier.RECENT_FAILURE and not other.ongoing)
    return first_ranked([other for other in past if counted_at_us(other, 0) > counted_at_us(lead, FOREVER_US)])


def _recent_outages(failures: Sequence[AssessedIncident], summary: Summary) -> list[AssessedIncident]:
    """Return the outages that ended at most a day before the headline's time. Ongoing ones are listed below it."""
    if summary.at is None:
        return []
    since_us = summary.at.us - DAY
    past = (outage for outage in _dated_outages(failures) if not outage.ongoing)
    return [outage for outage in past if outage.end and outage.end.us >= since_us]


def _is_worse(outage: AssessedIncident, summary: Summary) -> bool:
    """Return whether an outage is rated higher than the leading incident, or is the only one beside a mere warning."""
    lead = next((row for row in summary.incidents if row.incident == summary.incident), None)
    is_unlisted = lead is not None and lead.category is IncidentCategory.WARNING and not summary.overview.rows
    return is_unlisted or outage.rating.level.rank > max(summary.impact_level.rank, ImpactLevel.MINOR.rank)


def _with_other_downtime(summary: Summary, failures: Sequence[AssessedIncident]) -> Summary:
    """Return the summary with a count of the other outages, if its own incident had no downtime."""
    with_downtime = [incident for incident in failures if outage_rows(incident.impact)]
    is_lead_among_them = any(incident.id == summary.incident for incident in with_downtime)
    if not summary.overview.rows or not with_downtime or is_lead_among_them:
        return summary
    others = count_words(len(with_downtime), "other incident")
    return replace(summary, impact_reason=f"{summary.impact_reason} Guests were unavailable in {others}.")


def _introduce(index: CaseIndex, outage: AssessedIncident) -> str:
    """Return a sentence on an outage that the headline is not about."""
    clause = in_mid_sentence(_title(index, outage), index.nodes)
    at = outage.at
    when = f" on {date_words(at, index.clock)} at about {time_words(at, index.clock)}" if at else ""
    kind = "outage" if outage.is_outage else "incident"
    return f"In a separate {kind}{when} (impact: {outage.rating.level}), {clause}."


def _write_overview(index: CaseIndex, failures: Sequence[AssessedIncident]) -> Overview:
    """Return the overview of these failures, which is empty unless there were outages at different times."""
    outages = _dated_outages(failures)
    if _count_periods(outages) < 2:
        return Overview()
    newest_first = sorted(filter(_has_row, failures), key=attrgetter("start_us"), reverse=True)
    # One that is ongoing is never hidden among those that are over.
    repeats = group_by_key(((incident.repeat_key, bool(incident.ongoing)), incident) for incident in newest_first)
    groups = list(repeats.values())
    groups.sort(key=lambda group: (group[0].status is Status.ONGOING, max(map(_harm, group))), reverse=True)
    return Overview(
        rows=tuple(_row(index, group) for group in groups),
        newest=outages[-1].id,
        warnings=tuple(incident.id for incident in failures if not _has_row(incident)),
    )


def _has_row(incident: AssessedIncident) -> bool:
    return incident.is_outage or (incident.status is Status.ONGOING and not incident.long_standing)


def _dated_outages(incidents: Sequence[AssessedIncident]) -> list[AssessedIncident]:
    """Return the outages that have a time, the oldest first."""
    outages = (incident for incident in incidents if incident.is_outage and incident.at)
    return sorted(outages, key=attrgetter("start_us"))


def _count_periods(outages: Sequence[AssessedIncident]) -> int:
    """Return the number of separate periods. Incidents that overlap may be two views of one outage."""
    count, covered_until = 0, -1
    for outage in outages:
        count += outage.start_us > covered_until
        covered_until = max(covered_until, outage.start_us, *map(end_us, outage.view.group))
    return count


def _harm(incident: AssessedIncident) -> tuple[int, float, int]:
    """Return a key that orders incidents by impact level, then by the total downtime of their guests."""
    downtime_s = sum(row.affected_s for row in incident.impact)
    return incident.rating.level.rank, downtime_s, incident.view.head.criticality.rank


def _row(index: CaseIndex, group: Sequence[AssessedIncident]) -> OverviewRow:
    """Return the row of an outage and its repeats, which are given newest first."""
    newest, worst = group[0], max(group, key=_harm)
    title = _title(index, newest)
    effect = _describe_effect(worst)
    is_repeated = len(group) > 1
    how_often = count_times(group)
    return OverviewRow(
        incidents=tuple(incident.id for incident in group),
        title=as_sentence(title).removesuffix(".") + (f", {how_often}" if how_often else ""),
        impact_level=worst.rating.level,
        status=newest.status,
        duration=_describe_duration(group),
        effect=f"At worst: {effect}" if is_repeated and effect else effect,
        cause=_common_cause(index, group),
        pattern=describe_pattern(index, [incident.at for incident in group if incident.at], newest.view.head),
    )


def _title(index: CaseIndex, incident: AssessedIncident) -> str:
    """Return the name of a row. It adds what kept the guests down, or what persists after the main failure."""
    view = incident.view
    is_web_down = view.head in incident.ongoing and interrupts_web_interface(view.head)
    failure = describe(view.group, index, is_state=is_web_down or (bool(incident.ongoing) and not incident.is_outage))
    graver = describe(incident.graver_effects, index) if incident.graver_effects else ""
    if remaining := _remaining_failure(index, incident) or graver:
        failure = f"{failure}, and {in_mid_sentence(remaining, index.nodes)}"
    return doubt_about(view.head) + failure


def _remaining_failure(index: CaseIndex, incident: AssessedIncident) -> str:
    """Return what keeps an incident ongoing after its main failure is over, so that the two are not confused."""
    clauses = (write_clause([failure], "present", index) for failure in incident.aftermath)
    return next(filter(None, clauses), "")


def _length(incident: AssessedIncident) -> _Length | None:
    """Return for how long an incident was noticeable, as the list on the first screen has it; None if unknown."""
    totals = sum_most_noticeable(list(map(as_estimate, incident.rows))) or [incident.main]
    text = describe_length(totals)
    return _Length(max(total.seconds or 0 for total in totals), text) if text else None


def _describe_duration(group: Sequence[AssessedIncident]) -> str:
    """Return how long the outage lasted, or the longest of the repeats whose length is known."""
    if group[0].status is Status.ONGOING:
        return ""
    lengths = list(filter(None, map(_length, group)))
    if not lengths:
        return ""
    longest = max(lengths).text
    if len(group) == 1:
        return longest
    return f"{longest} (the longest)" if len(lengths) == len(group) else f"{longest} (the longest known)"


def _describe_effect(incident: AssessedIncident) -> str:
    """Return the effect on guests in at most two sentences, or nothing if it is unknown."""
    if incident.impact and all(row.effect in ("hung", "unreachable") for row in incident.impact):
        return incident.rating.reason
    head = incident.view.head
    # The title of such an incident has the age of the data.
    named = head.guests if head.rule == "newer-data-was-overwritten" else ()
    rows = [replace(row, data_age_s=None) if row.guest in named else row for row in incident.impact]
    if sentences := describe_impact(rows, 2):
        return " ".join(sentences[:2])
    return "" if incident.rating.level is ImpactLevel.UNKNOWN else incident.rating.reason


def _common_cause(index: CaseIndex, group: Sequence[AssessedIncident]) -> str:
    """Return the most frequent known cause, and how often it applies unless it always does."""
    causes = Counter(filter(None, (word_cause(index, incident).brief for incident in group)))
    if not causes:
        return ""
    cause, count = causes.most_common(1)[0]
    return cause if count == len(group) else f"In {count} of {len(group)} cases: {cause}"


def count_outages_in_headline(
    index: CaseIndex, times: TimePhrases, lead: AssessedIncident, incidents: Sequence[AssessedIncident]
) -> HeadlinePart | None:
    """Return a headline that counts the outages and names the newest, or None if the lead needs all the words."""
    outages = _dated_outages(incidents)
    is_countable = _count_periods(outages) == sum(incident.is_outage for incident in incidents) > 1
    is_grave = lead.rating.level is ImpactLevel.CRITICAL or any(row.data_age_s for row in lead.impact)
    is_anything_new_ongoing = bool(index.ongoing - findings_of_known_problems(incidents))
    if not is_countable or not _is_most_recent(lead, outages) or is_anything_new_ongoing or is_grave:
        return None
    span_us = lead.start_us - outages[0].start_us
    # A single earlier outage of another kind is no pattern, and the list of other incidents has it.
    is_pattern = len(outages) >= _LEAST_REPEATS or outages[0].repeat_key == lead.repeat_key
    if span_us < DAY or not is_pattern or doubt_about(lead.view.head):
        return None
    count = Phrase(f"{len(outages)} outages in {_period_words(span_us)}.", strong=True)
    if omitted := _count_omitted(outages):  # The period of those is unknown.
        count = Phrase(f"The logs show {len(outages) + omitted} outages.", strong=True)
    introduction = " Most recently, "
    spare = MOST_WORDS - count_headline_words((count, Phrase(introduction)))
    newest = write_headline(index, lead, times, most_words=spare)
    first, *rest = newest.sentence
    opening = Phrase(introduction + in_mid_sentence(first.text, index.nodes))
    headline = (count, opening, *(Phrase(part.text, quiet=part.quiet) for part in rest))
    return HeadlinePart(headline, newest.stated) if count_headline_words(headline) <= MOST_WORDS else None


def _is_most_recent(lead: AssessedIncident, outages: Sequence[AssessedIncident]) -> bool:
    """Return whether no other outage began later, or took a guest down later."""
    others = (row for outage in outages[:-1] for row in outage_rows(outage.impact))
    return lead is outages[-1] and not any(row.start and row.start.us > lead.start_us for row in others)


def count_times(repeats: Sequence[AssessedIncident]) -> str:
    """Return how often an incident happened, such as `3 times`, or nothing if it happened once."""
    starts = (relapse for incident in repeats for relapse in incident.relapses)
    count = len({*(incident.at for incident in repeats), *starts})
    if count < 2:
        return ""
    # The limit applies to a rule, so the omitted occurrences may have been on other nodes.
    return f"at least {count} times" if _count_omitted(repeats) else f"{count} times"


def _count_omitted(incidents: Sequence[AssessedIncident]) -> int:
    """Return how many more failures of these kinds the logs have than the report lists."""
    by_rule = {incident.view.head.rule: incident.view.head.omitted_repeats for incident in incidents}
    return sum(by_rule.values())


def _period_words(span_us: int) -> str:
    """Return a period that includes the span. An hour is disregarded, so that a weekly failure adds no day."""
    if span_us < HOUR:
        return count_words(-(-span_us // MINUTE), "minute")
    if span_us < DAY:
        return count_words(-(-span_us // HOUR), "hour")
    days = -(-(span_us - HOUR) // DAY)
    return count_words(days, "day") if days <= 14 else count_words(-(-days // 7), "week")


def describe_pattern(index: CaseIndex, starts: Sequence[Instant], failure: Finding) -> str:
    """Return a sentence on what is true of every start, or nothing if they fall on too few days or share nothing."""
    days = [local_time(start, index.clock).date() for start in starts]
    if len(set(days)) < _LEAST_REPEATS:
        return ""
    parts = []
    if len({day.weekday() for day in days}) == 1:
        parts.append(f"on a {WEEKDAYS[days[0].weekday()]}")
    if typical := _typical_time(index, starts):
        parts.append(f"at about {time_words(typical, index.clock)}")
    if failure.class_ != "task_failure" and follow_backup_starts(index, starts, failure.nodes):
        parts.append("within 30 minutes after the start of a backup")
    return f"Each began {' '.join(parts)}." if parts else ""


def _typical_time(index: CaseIndex, starts: Sequence[Instant]) -> Instant | None:
    """Return the start with the median time of day, if all are close together. They may surround midnight."""

    def minute_of_day(moment: Instant) -> int:
        local = local_time(moment, index.clock)
        return local.hour * 60 + local.minute

    def distance(moment: Instant) -> int:
        half_day = _MINUTES_PER_DAY // 2
        return (minute_of_day(moment) - minute_of_day(starts[0]) + half_day) % _MINUTES_PER_DAY - half_day

    ordered = sorted(starts, key=distance)
    is_close = distance(ordered[-1]) - distance(ordered[0]) <= _SAME_TIME_MINUTES
    return ordered[len(ordered) // 2] if is_close else None
