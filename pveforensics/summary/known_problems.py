"""Words each known problem in one line, and keeps it out of the first steps of a newer incident."""

from collections.abc import Collection, Iterator, Sequence

from msgspec.structs import replace

from pveforensics.incidents.failures import is_failed_start, is_orderly_shutdown, lines_of, nodes_of
from pveforensics.incidents.impact.impact_level import interrupts_backups
from pveforensics.incidents.log_context import LogContext
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model import AdvisedStep, Course, Finding, IncidentCategory, Phrase, Status, join_names
from pveforensics.model.wording import date_words, list_nodes, local_time, name_guests, time_words
from pveforensics.outages.known_problems import is_spare_storage
from pveforensics.summary.citations import cited
from pveforensics.summary.clauses import as_sentence, describe, write_clause
from pveforensics.summary.headline import write_headline
from pveforensics.summary.headline_parts import MOST_WORDS, HeadlinePart, first_that_fits, remark
from pveforensics.summary.tickets.headline import remark_on_downtime, state_late_report, state_report
from pveforensics.summary.times import TimePhrases
from pveforensics.timebase import Instant

_MOST_STORAGES = 3
_WORDS_BEFORE_DOWNTIME = 20
NOTHING_NEW = HeadlinePart((Phrase("Nothing new was found.", strong=True), Phrase(" ")))
NO_OUTAGE = HeadlinePart((Phrase("No outage was found.", strong=True), Phrase(" ")))


def write_own_headline(logs: LogContext, incident: AssessedIncident, times: TimePhrases) -> HeadlinePart:
    """Return the headline of an incident, or the one line of a known problem."""
    if incident.is_only_reported:
        return state_report(logs, incident.tickets, times, incident.view.head.headline.because)
    if late := incident.late_ticket:
        return state_late_report(logs, late, times)
    if incident.tickets and incident.tickets[0].measured and is_orderly_shutdown(incident.view.head):
        downtime = remark_on_downtime(logs, incident.tickets[0])
        return write_headline(logs, incident, times, most_words=_WORDS_BEFORE_DOWNTIME) + downtime
    if not incident.long_standing:
        return write_headline(logs, incident, times)
    return first_that_fits(list(state_known_problem(logs, incident)), MOST_WORDS)


def state_known_problem(logs: LogContext, incident: AssessedIncident) -> Iterator[HeadlinePart]:
    """Yield one sentence with the start of a known problem and its reason or harm, and then one without those."""
    has_ended = incident.main.seconds is not None and not incident.main.last.ongoing
    is_over = incident.is_main_failure_over or incident.are_nodes_back or has_ended
    if is_over and incident.ongoing and incident.category is IncidentCategory.OUTAGE:
        # Only something that the outage left behind persists, such as a guest that nobody started.
        yield write_headline(logs, incident, TimePhrases(logs.clock, logs.start, logs.end))
        return
    view = incident.view
    since = min(filter(None, (incident.at, incident.totals.start)), default=view.start)
    clause = _date_problem(logs, incident, since) if since else describe(view.group, logs)
    # A rule can have the node in the subject of its sentence, which then covers only one.
    alike = [failure for failure in view.problems if failure.rule == view.head.rule and not failure.guests]
    if elsewhere := set(nodes_of(alike)).difference(nodes_of(view.group)):
        clause += f" (also on {list_nodes(elsewhere)})"
    bare, lines = as_sentence(clause), lines_of(view.group)
    reason, harm = _describe_reason_or_harm(logs, incident)
    if reason:
        yield HeadlinePart((cited(bare.removesuffix("."), lines),)).explained_by(as_sentence(reason))
    else:
        yield HeadlinePart((cited(as_sentence(clause + harm), lines),))
    yield HeadlinePart((cited(bare, lines),))


def remark_on_other_storages(problem: AssessedIncident, incidents: Sequence[AssessedIncident]) -> HeadlinePart | None:
    """Return a sentence on the other storages without guests that have long been offline, if a problem is about one."""
    known = (incident for incident in incidents if incident.long_standing)
    spare = {name for incident in known for name in _offline_spare_storages(incident)}
    own = _offline_spare_storages(problem)
    others = sorted(spare - own)
    if not own or not others:
        return None
    subject = f"Storage {others[0]} is" if len(others) == 1 else f"Storages {join_names(others, _MOST_STORAGES)} are"
    return remark(f"{subject} offline too.", strong=False)


def _offline_spare_storages(incident: AssessedIncident) -> set[str]:
    return {name for failure in filter(is_spare_storage, incident.ongoing) for name in failure.storages}


def _date_problem(logs: LogContext, incident: AssessedIncident, start: Instant) -> str:
    group = incident.view.group
    date = date_words(start, logs.clock)
    since = f"since at least {date}" if start.meaning.is_latest else f"since {date}"
    if incident.is_of_unknown_age:
        since = "since the logs began or earlier"
    if repeated := _date_repeats(logs, incident, date):
        return repeated
    head = incident.view.head
    if incident.status is Status.UNKNOWN and head.course is Course.OUTAGE and not head.jobs:
        return f"{describe(group, logs)}, without a confirmed recovery {since}"
    if lasting := write_clause(group, "perfect", logs):
        return f"{lasting} {since}"
    return f"{describe(group, logs)}, without a recovery {since}"


def _date_repeats(logs: LogContext, incident: AssessedIncident, first_date: str) -> str:
    """Return a clause on a problem that recurred on several days, or an empty string."""
    group = incident.view.group
    of_rows = [row.start for row in incident.main.rows if row.start]
    starts = of_rows if incident.has_relapsed else _starts_of_events(group)
    days = len({local_time(moment, logs.clock).date() for moment in starts})
    if days <= 1:
        return ""
    if incident.main.last.ongoing and (lasting := write_clause(group, "perfect", logs)):
        earlier = first_date if days == 2 else f"{days - 1} earlier days"
        return f"{lasting} since {_last_beginning(logs, max(starts))}, as on {earlier}"
    return f"{describe(group, logs)} on {days} different days, starting on {first_date}"


def _last_beginning(logs: LogContext, start: Instant) -> str:
    """Return the time of day for a start on the last day of the logs, and otherwise its date."""
    date = date_words(start, logs.clock)
    return time_words(start, logs.clock) if logs.end and date == date_words(logs.end, logs.clock) else date


def _starts_of_events(group: Sequence[Finding]) -> list[Instant]:
    events = [failure for failure in group if failure.course is Course.EVENT]
    matched = (match.first.start for event in events for match in event.facts)
    return list(filter(None, (*matched, *(event.start for event in events))))


def _describe_reason_or_harm(logs: LogContext, incident: AssessedIncident) -> tuple[str, str]:
    """Return the words on the reason and those on the harm. A sentence has room for only one of them."""
    head = incident.view.head
    if incident.storages_without_guests:
        return "", ", but no guest uses a disk on it"
    reason = incident.cause.reason
    is_failed_backup = head.course is Course.EVENT and interrupts_backups(head)
    last_backup = incident.impact[0].last_backup if len(incident.impact) == 1 else None
    if reason and (is_failed_start(head) or (is_failed_backup and last_backup is None)):
        return f",{reason.conjunction.lstrip(',')} {name_guests(reason.clause)}", ""
    if head.jobs:
        return "", _describe_replica(incident)
    if head.rule == "scheduled-backup-not-run" and (age := _field_of([head], "age")):
        return "", f", so the last good backup is {age} old"
    if not is_failed_backup or len(incident.impact) != 1:
        return "", ""
    if last_backup is None:
        return "", ", with no earlier success logged"
    return "", f", after a last success on {date_words(last_backup, logs.clock)}"


def _describe_replica(incident: AssessedIncident) -> str:
    age = _field_of(incident.view.findings, "age")
    states = ("has diverged" if incident.has_diverged_replica else "", f"is {age} old" if age else "")
    return f", and the replica {' and '.join(filter(None, states))}" if any(states) else ""


def _field_of(findings: Sequence[Finding], name: str) -> str:
    values = (match.first.fields.get(name) for finding in findings for match in finding.facts)
    return next(filter(None, values), "")


def defer_steps(steps: Sequence[AdvisedStep], findings: Collection[str]) -> tuple[AdvisedStep, ...]:
    """Return the steps with those that concern only these findings moved off the first screen."""

    def deferred(step: AdvisedStep) -> AdvisedStep:
        is_only_about_them = bool(step.findings) and all(key in findings for key in step.findings)
        return replace(step, immediate=False) if is_only_about_them and not step.repair else step

    return tuple(sorted(map(deferred, steps), key=lambda step: not step.immediate))
