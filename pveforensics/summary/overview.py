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
from pveforensics.incidents.record import AssessedIncident
from pveforensics.incidents.repeats import follow_backup_starts
from pveforensics.incidents.totals import as_estimate, sum_most_noticeable
from pveforensics.model import Finding, ImpactLevel, Overview, OverviewRow, Status, Summary
from pveforensics.model.wording import WEEKDAYS, count_words, local_time, time_words
from pveforensics.summary.cause import word_cause
from pveforensics.summary.clauses import as_sentence, describe, in_mid_sentence, write_clause
from pveforensics.summary.impact import describe_impact
from pveforensics.timebase import Instant

_LEAST_REPEATS = 3
"""Two failures share a weekday by chance in one case of seven."""

_SAME_TIME_MINUTES = 30
_MINUTES_PER_DAY = 24 * 60


class _Length(NamedTuple):
    seconds: float
    text: str


def add_overview(index: CaseIndex, summary: Summary, incidents: Sequence[AssessedIncident]) -> Summary:
    """Return the summary with its overview. Its rating stays that of the leading incident."""
    if index.case.guest_story is not None:
        return summary
    failures = [incident for incident in incidents if incident.has_failed]
    summary = replace(summary, overview=_write_overview(index, failures))
    if summary.selection:  # The user asked about one incident.
        return summary
    return _with_other_downtime(summary, [failure for failure in failures if not failure.long_standing])


def _with_other_downtime(summary: Summary, failures: Sequence[AssessedIncident]) -> Summary:
    """Return the summary with a count of the other outages, if its own incident had no downtime."""
    with_downtime = [incident for incident in failures if outage_rows(incident.impact)]
    is_lead_among_them = any(incident.id == summary.incident for incident in with_downtime)
    if not summary.overview.rows or not with_downtime or is_lead_among_them:
        return summary
    others = count_words(len(with_downtime), "other incident")
    return replace(summary, impact_reason=f"{summary.impact_reason} Guests were unavailable in {others}.")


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
