"""Opens a report in which nothing new has failed: with a doubt, a requested stop, or an all-clear and its scope."""

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.circumstances.extent import find_nodes_with_logs
from pveforensics.incidents.circumstances.missing_logs import find_missing_logs
from pveforensics.incidents.circumstances.quiet_logs import (
    count_tasks_without_end,
    find_backup_despite_habit,
    find_failed_units,
    find_last_rollback,
    has_new_error,
)
from pveforensics.incidents.endings.outcome import EndEvidence
from pveforensics.incidents.interruptions import find_interruptions
from pveforensics.incidents.notable import find_stops_before_removal
from pveforensics.incidents.page_status import is_nothing_new, is_without_outage
from pveforensics.incidents.rank import first_ranked, sort_known_problems
from pveforensics.incidents.record import AssessedIncident, Tier
from pveforensics.incidents.status import is_anything_checked
from pveforensics.incidents.system_logs import lacks_system_logs
from pveforensics.model import OutageRow, Outcome
from pveforensics.model.guest_logs import SOURCE_KIND as GUEST_LOG
from pveforensics.model.wording import count_words, guest_label, list_guests, list_nodes
from pveforensics.summary.doubts import find_doubt, find_failed_check, find_unexplained
from pveforensics.summary.headline import Headlines, add_names
from pveforensics.summary.missing_logs import CANNOT_JUDGE, state_missing_logs
from pveforensics.summary.opening import Opening
from pveforensics.summary.row_headline import open_with_row
from pveforensics.summary.sentences import Sentence
from pveforensics.summary.times import at_time, between_times

_NOT_LEADING = (Tier.HABIT, Tier.SIDE_EFFECT)
"""These need no repair, so they never become the subject of a report."""


def open_without_failure(
    index: CaseIndex, incidents: Sequence[AssessedIncident], headlines: Headlines, *, has_accepted: bool
) -> Opening:
    """Return the opening if the first incident is requested work, a known problem or a risk, or if there is none."""
    lead = first_ranked([incident for incident in incidents if incident.tier not in _NOT_LEADING])
    # An accepted failure is not to head the report again.
    stops = find_interruptions([row for row in headlines.rows if row.planned or not has_accepted], index.end)
    if doubt := _open_with_doubt(index, incidents, lead, stops):
        return doubt
    opening = _open_with_stop(index, incidents, headlines, stops)
    denial = list(_state_missing_evidence(index))
    if opening is None:
        unchecked = EndEvidence(is_in_doubt=not (_has_any_check_run(index) or is_anything_checked(index)))
        opening = Opening(headlines.write(lead), lead) if lead else Opening((), evidence=unchecked)
        denial = [*denial, *_state_all_clear(index, incidents, denial, has_accepted=has_accepted)]
    elif lead and not lead.is_routine_work and opening.incident is None:
        opening = replace(opening, headline=(*opening.headline, headlines.write(lead)[0]), incident=lead)
    remarks = list(_state_known_problem(index, incidents, headlines, opening)) or list(_state_unjudged(index))[:1]
    headline = [*denial, *opening.headline, *remarks] or [Sentence("No incident stands out in these logs")]
    return replace(opening, headline=add_names(index, headline))


def _open_with_doubt(
    index: CaseIndex, incidents: Sequence[AssessedIncident], lead: AssessedIncident | None, stops: Sequence[OutageRow]
) -> Opening | None:
    """Return the opening about what may be out. An old unexplained error yields to anything else that happened."""
    has_other_news = bool(stops) or (lead is not None and lead.has_happened)
    may_be_news = has_new_error(index) or not (has_other_news or sort_known_problems(incidents))
    # A known problem explains a failed check, but a stop that is over does not.
    failed_check = None if sort_known_problems(incidents) and not has_new_error(index) else find_failed_check(index)
    return find_doubt(index) or failed_check or (find_unexplained(index) if may_be_news else None)


def _open_with_stop(
    index: CaseIndex, incidents: Sequence[AssessedIncident], headlines: Headlines, stops: Sequence[OutageRow]
) -> Opening | None:
    """Return the opening about what users can have noticed on the last day, because that is no all-clear."""
    if removal := state_removal(index):
        return Opening([removal])
    if not stops:
        return None
    work = (incident for incident in incidents if incident.is_routine_work or incident.is_requested_stop)
    owners = {row.incident for row in stops}
    lead = first_ranked([incident for incident in work if incident.id in owners])
    return Opening(headlines.write(lead), lead) if lead else open_with_row(index, stops[0])


def state_removal(index: CaseIndex) -> Sentence | None:
    """Return the removal of guests that were in use. Their rows have no duration, and no incident has them."""
    stops = find_stops_before_removal(index)
    moments = [stop.down_from for stop in stops if stop.down_from]
    if not moments:
        return None
    guests, lines = {stop.guest for stop in stops}, stops[0].interval.evidence
    clause = f"{list_guests(guests)} {'was' if len(guests) == 1 else 'were'} stopped"
    when = f"{between_times(moments[0], moments[-1])} and then removed"
    return Sentence(clause, (*index.lines_at(moments[0], lines), *lines), when)


def _state_missing_evidence(index: CaseIndex) -> Iterator[Sentence]:
    """Yield what takes the place of an all-clear if the evidence could not have shown an outage."""
    if not is_anything_checked(index):
        has_run = _has_any_check_run(index)
        yield CANNOT_JUDGE
        yield Sentence("Only the configuration was checked" if has_run else "No check of logs or state could run")
    elif lacks_system_logs(index.case):
        yield CANNOT_JUDGE
    else:
        yield from state_missing_logs(index, find_missing_logs(index, None))


def _has_any_check_run(index: CaseIndex) -> bool:
    return any(check.outcome in (Outcome.CLEAR, Outcome.FOUND) for check in index.case.checks)


def _state_all_clear(
    index: CaseIndex, incidents: Sequence[AssessedIncident], missing: Sequence[Sentence], *, has_accepted: bool
) -> Iterator[Sentence]:
    """Yield what can be ruled out despite the `missing` evidence, if anything."""
    failures = [incident for incident in incidents if incident.has_failed]
    if missing:
        if list(missing) == [CANNOT_JUDGE] and not (incidents or has_accepted or index.case.unresolved_errors):
            yield Sentence("The other files show no failure")
    elif not failures and not index.case.unresolved_errors:
        denial = "Apart from accepted findings, no failure was found" if has_accepted else "No failure was found"
        yield Sentence(denial + _describe_extent(index))
    elif is_nothing_new(index, incidents) and not any(failure.is_of_unknown_age for failure in failures):
        yield Sentence("Nothing new was found")
    elif is_without_outage(index, incidents):
        yield Sentence("No outage was found")


def _describe_extent(index: CaseIndex) -> str:
    # Only logs have a format. A file that holds several logs has an entry for each.
    logs = (source for source in index.case.sources if source.format and source.kind != GUEST_LOG)
    by_path = group_by_key((source.path, source.lines) for source in logs)
    nodes = list_nodes(find_nodes_with_logs(index.case), index.count_nodes())
    return f" in {count_words(sum(map(max, by_path.values())), 'line')}" + (f" from {nodes}" if nodes else "")


def _state_known_problem(
    index: CaseIndex, incidents: Sequence[AssessedIncident], headlines: Headlines, opening: Opening
) -> Iterator[Sentence]:
    """Yield the title of the worst known problem, unless the opening already has one."""
    known = sort_known_problems(incidents)
    if not known or opening.incident in known:
        return
    worst = known[0]
    yield headlines.write(worst)[0]
    if backup := find_backup_despite_habit(index.case, worst):
        clause = f"This recurs, and the last successful backup to {backup.storage} began"
        yield Sentence(clause, backup.evidence, at_time(backup.at))


def _state_unjudged(index: CaseIndex) -> Iterator[Sentence]:
    """Yield what only the reader can judge. A rollback discards data on request, and often surprises somebody else."""
    case = index.case
    if (rollback := find_last_rollback(case)) and rollback.at:
        clause = f"{guest_label(rollback.guest)} was rolled back to a snapshot"
        yield Sentence(clause, rollback.evidence, at_time(rollback.at))
    if units := find_failed_units(case):
        others = f" and {count_words(len(units) - 1, 'other unit')}" if len(units) > 1 else ""
        yield Sentence(f"However, systemd lists {units[0]}{others} as failed")
    if count := count_tasks_without_end(case):
        yield Sentence(f"{'One task log ends' if count == 1 else f'{count} task logs end'} without a result")
