"""States a failure: the clause of its rule in the tense of its rows, followed by their times."""

from collections.abc import Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.incidents.length_words import describe_length
from pveforensics.incidents.log_context import LogContext
from pveforensics.incidents.main_rows import list_periods_of
from pveforensics.incidents.record import AssessedIncident
from pveforensics.incidents.totals import sum_periods
from pveforensics.model import Finding, SubjectTotal
from pveforensics.summary.clauses import describe, write_clause
from pveforensics.summary.sentences import Sentence
from pveforensics.summary.total_words import date_lasting_failure, date_past_failure

_EXITS = ("crash", "unknown")


def state_main_failure(logs: LogContext, incident: AssessedIncident, *, with_duration: bool) -> Sentence:
    """Return the main failure of an incident and when it occurred."""
    start = incident.main.first.start
    comes_and_goes = incident.view.incident.is_habit and len(incident.main.periods) > 1
    is_chronic = incident.long_standing and incident.view.head in incident.ongoing and not comes_and_goes
    if is_chronic and start and (clause := write_clause(incident.view.group, "perfect", logs)):
        return Sentence(clause, logs.lines_of_failures(incident.view.group), f" since at least {start.utc_words()}")
    group = _select_counted(logs, incident) if incident.has_relapsed else incident.view.group
    return _state(logs, group, incident.main, with_duration=with_duration)


def state_failure(logs: LogContext, group: Sequence[Finding]) -> Sentence:
    """Return the same for other findings."""
    return _state(logs, group, sum_periods(list_periods_of(logs, group)), with_duration=True)


def _select_counted(logs: LogContext, incident: AssessedIncident) -> Sequence[Finding]:
    """Return the failures that last, or else the first ones of each subject that failed as often as the main one."""
    view = incident.view
    lasting = [failure for failure in view.group if failure.id in logs.ongoing]
    if lasting and incident.main.last.ongoing:
        return lasting
    by_subject = group_by_key((failure.subject, failure) for failure in view.group)
    as_frequent = (own for own in by_subject.values() if len(own) == len(by_subject[view.head.subject]))
    # The first period of a bridge has one finding for each of its guests.
    return [failure for own in as_frequent for failure in own if failure.start == own[0].start]


def _state(logs: LogContext, group: Sequence[Finding], total: SubjectTotal, *, with_duration: bool) -> Sentence:
    lines = logs.lines_of_failures(group)
    if total.last.ongoing and (clause := write_clause(group, "perfect" if total.has_onset else "present", logs)):
        return Sentence(clause, lines, date_lasting_failure(total))
    when = date_past_failure(total, with_duration=with_duration)
    if with_duration and _is_exit_of_daemon(group, total):
        when = f"{date_past_failure(total, with_duration=False)} and was down for {describe_length([total])}"
    is_one_moment = total.first.start is not None and total.first.start_us == total.last.end_us
    if is_one_moment and all(map(logs.has_rejoined_at_once, group)):
        when += " and rejoined within a second"
    return Sentence(describe(group, logs), lines, when)


def _is_exit_of_daemon(group: Sequence[Finding], total: SubjectTotal) -> bool:
    """Return whether one daemon crashed or was killed, and is back. The length is not that of the crash."""
    is_single = len(group) == len(total.periods) == 1 and group[0].rule == "daemon-crashed"
    has_exited = any(match.first.fields.get("ended") in _EXITS for match in group[0].facts)
    return is_single and has_exited and total.last.end is not None and bool(total.seconds)
