"""The lines directly below the headline: which incident was selected, and what else is wrong now."""

from collections.abc import Iterable, Mapping, Sequence
from operator import attrgetter

from pveforensics.common.grouping import group_by_key
from pveforensics.findings.time_order import end_us
from pveforensics.incidents.incident_view import is_same_failure
from pveforensics.incidents.log_context import LogContext
from pveforensics.incidents.rank import sort_known_problems
from pveforensics.incidents.record import AssessedIncident
from pveforensics.incidents.selection import distance_us
from pveforensics.incidents.seriousness import seriousness_of
from pveforensics.incidents.standing import counted_at_us
from pveforensics.model import Finding, FindingKind, IncidentSummary, OtherProblem, Status
from pveforensics.model.wording import count_words, list_guests
from pveforensics.summary.clauses import as_sentence, write_clause
from pveforensics.timebase import DAY, SECOND, duration_words, parse_moment

_MOST_OF_ONE_KIND = 2


def list_other_problems(
    logs: LogContext,
    incidents: Sequence[AssessedIncident],
    lead: AssessedIncident | None,
    described: Mapping[str, IncidentSummary],
) -> tuple[OtherProblem, ...]:
    """Return the headlines of what else is newly wrong, and then the known problems. Many of one kind are counted."""
    news = sorted(filter(_is_newly_wrong, incidents), key=attrgetter("rank"))
    others = [incident for incident in (*news, *sort_known_problems(incidents)) if incident is not lead]
    problems = []
    by_kind = group_by_key(((incident.view.head.rule, incident.long_standing), incident) for incident in others)
    for alike in by_kind.values():
        shown = alike if len(alike) <= _MOST_OF_ONE_KIND else alike[:1]
        rest = len(alike) - len(shown)
        remark = f" The report lists {count_words(rest, 'more problem')} of this kind." if rest else ""
        for incident in shown:
            findings = tuple(finding.id for finding in incident.ongoing or incident.view.group)
            is_in_doubt = not incident.ongoing and _is_undated_failure(incident)
            doubt = " It is unknown whether this persists." if is_in_doubt else ""
            text = (_state_aftermath(logs, incident) or described[incident.id].headline) + doubt + remark
            problems.append(OtherProblem(text, incident.id, findings, incident.long_standing))
    return tuple(problems)


def find_listed_aftermath(incident: AssessedIncident) -> list[Finding]:
    """Return the worst failure that persists, if the incident's headline would name only what is over."""
    if incident.long_standing:
        return []
    reason = incident.cause.reason
    in_headline = (reason.finding if reason else None, incident.later_fault)
    is_headline_current = any(failure in in_headline for failure in incident.aftermath)
    if is_headline_current or not incident.aftermath or any(row.ongoing for row in incident.impact):
        return []
    worst = max(incident.aftermath, key=seriousness_of)
    return [failure for failure in incident.aftermath if is_same_failure(worst, failure)]


def _state_aftermath(logs: LogContext, incident: AssessedIncident) -> str:
    group = find_listed_aftermath(incident)
    clause = write_clause(group, "present", logs) if group else ""
    return as_sentence(clause) if clause else ""


def _is_newly_wrong(incident: AssessedIncident) -> bool:
    if incident.long_standing:
        return False
    return bool(incident.ongoing) or incident.is_requested_stop or _is_undated_failure(incident)


def _is_undated_failure(incident: AssessedIncident) -> bool:
    """Return whether something went wrong at an unknown time, so that it may be as recent as the leading incident."""
    head = incident.view.head
    is_logged_error = head.class_ == "misconfiguration" and head.kind is FindingKind.EVENT
    is_undated = incident.at is None and head.is_undated
    return is_undated and incident.status is not Status.RECOVERED and (incident.has_failed or is_logged_error)


def describe_selection(at: str | None, lead: AssessedIncident | None) -> str:
    """Return how the subject of the report relates to the time of `--at`, or nothing without that option."""
    if at is None:
        return ""
    moment = parse_moment(at)
    when = moment.utc_words()
    if lead is None or not lead.has_happened:
        return f"No incident was found at {when}, and none with a known time was found before or after it."
    distance = distance_us(lead, moment)
    if distance == 0:
        return f"This report is about the incident that was in progress at {when}."
    gap = duration_words(max(distance / SECOND, 1))
    relation = f"began {gap} later" if lead.start_us > moment.us else f"was last logged {gap} earlier"
    return f"This report is about the incident nearest to {when}, which {relation}."


def describe_time_since(
    logs: LogContext, incidents: Sequence[AssessedIncident], lead: AssessedIncident | None, findings: Iterable[Finding]
) -> str:
    """Return how long ago the leading incident ended and what was found since, if that is more than a day."""
    if lead is None or logs.end is None or not lead.has_failed or lead.ongoing or lead.long_standing:
        return ""
    now_us = logs.end.us
    ended_us = counted_at_us(lead, now_us)
    if now_us - ended_us <= DAY:
        return ""
    news = (other for other in incidents if other.has_failed and not other.long_standing)
    count = sum(counted_at_us(other, now_us) > ended_us for other in news)
    verb = "ended" if lead.status is Status.RECOVERED else "was last logged"
    age = count_words(round((now_us - ended_us) / DAY), "day")
    found = (
        f"The logs show {count_words(count, 'other failure')} since."
        if count
        else _describe_quiet_time(findings, ended_us)
    )
    return f"This incident {verb} about {age} before the end of the logs. {found}"


def _describe_quiet_time(findings: Iterable[Finding], since_us: int) -> str:
    """Return that nothing has failed. A start that worked when it was repeated is no incident, but kept a guest down."""
    errors = (error for error in findings if error.rule == "harmless-task-error")
    tasks = (match.first.fields for error in errors if end_us(error) > since_us for match in error.facts)
    guests = {task["guest"] for task in tasks if task.get("ordinary") == "repeated" and task.get("how") == "start"}
    if guests:
        return f"Since then, {list_guests(guests)} failed to start, but a later attempt succeeded."
    return "No unplanned outage was found since."
