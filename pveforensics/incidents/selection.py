"""Selects the incident that the user asked for, by a ticket, a time or the end of a node, and the errors about it."""

from collections import Counter
from collections.abc import Collection, Iterable, Mapping, Sequence
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.rank import first_ranked
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model import Case, Event, Finding, NodeEndQuery, Options
from pveforensics.model.findings import ErrorRelevance, has_no_effect
from pveforensics.timebase import FOREVER_US, HOUR, MINUTE, SECOND, Instant, parse_moment

_MILLISECOND = SECOND // 1000
NEAR_US = 15 * MINUTE
"""How far from a failure, or from the time of `--at`, something can be and still count as close to it."""


class AskedPeriod(NamedTuple):
    """What `--at` stands for: a second, the whole minute of a time without seconds, or a whole day."""

    start: Instant
    end: Instant
    is_day: bool = False

    @classmethod
    def around(cls, moment: Instant) -> "AskedPeriod":
        """Return the period of a time."""
        return cls(moment, Instant(moment.us + (MINUTE if moment.us % MINUTE == 0 else SECOND) - 1))

    def distance_us(self, first_us: int, last_us: int) -> int:
        """Return how far it is from a span, or 0 if they overlap."""
        if self.end.us < first_us:
            return first_us - self.start.us
        return max(0, self.start.us // SECOND * SECOND - last_us)

    def is_near(self, distance_us: int) -> bool:
        """Return whether something at this distance can be what was meant. People round a time, but not a day."""
        return distance_us <= (0 if self.is_day else NEAR_US)


def find_asked_period(options: Options) -> AskedPeriod | None:
    """Return the period of `--at`, if that was given."""
    if options.at is None:
        return None
    start = parse_moment(options.at)
    return AskedPeriod(start, parse_moment(options.day_end), True) if options.day_end else AskedPeriod.around(start)


def find_requested(index: CaseIndex, incidents: Sequence[AssessedIncident]) -> AssessedIncident | None:
    """Return the incident that the options name as the subject of the report, if there is one."""
    options = index.case.options
    if answers := list_answers(index, incidents):
        return answers[0]
    if asked := find_asked_period(options):
        return find_incident_in(incidents, asked)
    ends = find_node_ends(index.findings.values(), options.lead)
    return next((incident for end in ends for incident in incidents if end.id in incident.view.incident.findings), None)


def list_answers(index: CaseIndex, incidents: Iterable[AssessedIncident]) -> list[AssessedIncident]:
    """Return the incidents that answer the tickets, the best answer first. The order of the tickets breaks a tie."""

    def best_first(answer: AssessedIncident) -> tuple[int, int]:
        best = answer.tickets[0]
        return best.verdict, index.case.history.tickets.index(best.ticket)

    return sorted((incident for incident in incidents if incident.tickets), key=best_first)


def find_incident_in(incidents: Sequence[AssessedIncident], asked: AskedPeriod) -> AssessedIncident | None:
    """Return the incident that was in progress at a time and began last, or the first of a day, or else the nearest."""
    dated = [incident for incident in incidents if incident.has_happened]
    if named := _find_by_own_time(dated, asked.start):
        return named

    def nearest_first(incident: AssessedIncident) -> tuple[bool, int, int, int]:
        # Requested work yields to a failure that the time narrowly misses.
        distance = distance_us(incident, asked) + (MINUTE if incident.is_routine_work else 0)
        # A known problem is in progress at any time, and must not hide an incident that was narrowly missed.
        is_near_news = not incident.long_standing and distance <= HOUR
        return not is_near_news, distance, 0 if asked.is_day else -_first_sign_us(incident), incident.rank

    return min(dated, key=nearest_first, default=None)


def assign_own_times(starts: Mapping[str, int]) -> dict[str, int]:
    """Return the time that selects each incident and no other, given their starts by ID.

    That is the second in which it began. Where that is ambiguous, it is the first free millisecond from its start.
    """
    per_second = Counter(start_us // SECOND for start_us in starts.values())
    times = {}
    taken_us = 0
    for key, start_us in sorted(starts.items(), key=lambda entry: entry[1] // _MILLISECOND):
        second_us = start_us - start_us % SECOND
        # A full minute would stand for all of that minute.
        if per_second[start_us // SECOND] == 1 and second_us % MINUTE:
            times[key] = second_us
            continue
        taken_us = max(start_us - start_us % _MILLISECOND, taken_us + _MILLISECOND)
        if taken_us % SECOND == 0:
            taken_us += _MILLISECOND
        times[key] = taken_us
    return times


def _find_by_own_time(incidents: Sequence[AssessedIncident], moment: Instant) -> AssessedIncident | None:
    """Return the incident for which a report prints this time, or else one that began in that second."""
    if moment.us % MINUTE == 0:
        return None
    own_times = assign_own_times({incident.id: incident.start_us for incident in incidents})
    named = [incident for incident in incidents if own_times[incident.id] == moment.us]
    return first_ranked(named or [each for each in incidents if each.start_us // SECOND == moment.us // SECOND])


def distance_us(incident: AssessedIncident, asked: AskedPeriod) -> int:
    """Return how far a period is from an incident, or 0 if the incident was in progress then."""
    is_lasting = bool(incident.ongoing) or incident.is_requested_stop
    end_us = incident.end.us if incident.end else incident.start_us
    return asked.distance_us(_first_sign_us(incident), FOREVER_US if is_lasting else end_us)


def _first_sign_us(incident: AssessedIncident) -> int:
    start = incident.view.start
    return start.us if start else incident.start_us


def find_node_ends(findings: Collection[Finding], queries: Iterable[NodeEndQuery]) -> list[Finding]:
    """Return the ends that each query selects, newest first.

    A mere loss of contact counts only if there is nothing else, because it can also have followed the reboot.
    """
    found = []
    for query in queries:
        on_node = (finding for finding in findings if query.node.lower() in map(str.lower, finding.nodes))
        ends = [end for end in on_node if end.is_node_end and _time_of_end_us(end) > query.after_us]
        proven = [finding for finding in ends if finding.class_ != "node_lost"]
        found += sorted(proven or ends, key=_time_of_end_us, reverse=True)
    return found


def _time_of_end_us(finding: Finding) -> int:
    # Login records date a crash only by the boot that followed it.
    time = finding.start or finding.end
    return time.us if time else 0


def mark_background_errors(case: Case, lead: AssessedIncident | None) -> Case:
    """Mark the unrecognized errors that have nothing to do with the lead. Only the report lists them."""
    errors = []
    for error in case.unexplained:
        is_relevant = is_new_at_requested_time(case, error) or (_bears_on(error, lead) and not _is_chronic(case, error))
        errors.append(error if is_relevant else replace(error, fields={**error.fields, "background": "yes"}))
    return replace(case, unexplained=tuple(errors))


def is_new_at_requested_time(case: Case, error: Event) -> bool:
    """Return whether an error first appeared close to the time of `--at`."""
    if case.options.at is None or error.at is None or error.fields.get("relevance") == ErrorRelevance.HABITUAL:
        return False
    return abs(error.at.us - parse_moment(case.options.at).us) <= NEAR_US and not _is_chronic(case, error)


def _is_chronic(case: Case, error: Event) -> bool:
    return has_no_effect(error) and any((line.path, line.line) in case.chronic_lines for line in error.evidence[:1])


def _bears_on(error: Event, lead: AssessedIncident | None) -> bool:
    relevance = error.fields.get("relevance", ErrorRelevance.OPEN)
    if lead is None or not lead.has_happened or error.at is None:
        return relevance in (ErrorRelevance.OPEN, ErrorRelevance.RECURRING)
    start_us = lead.view.start.us if lead.view.start else lead.start_us
    if relevance == ErrorRelevance.OPEN and not has_no_effect(error):
        return (error.last or error.at).us >= start_us - HOUR
    end_us = lead.end.us + NEAR_US if lead.end and not lead.ongoing else FOREVER_US
    return relevance != ErrorRelevance.HABITUAL and start_us - NEAR_US <= error.at.us <= end_us
