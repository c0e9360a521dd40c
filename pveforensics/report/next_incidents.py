"""The other incidents in the terminal. No order is always right, so the reader gets the next few to choose from."""

from collections.abc import Sequence
from operator import attrgetter

from pveforensics.case import schema
from pveforensics.incidents.length_words import describe_length
from pveforensics.incidents.totals import SubjectTotal, sum_most_noticeable
from pveforensics.model import ImpactLevel, IncidentCategory, Status
from pveforensics.model.wording import list_guests
from pveforensics.report.clock import ReportClock
from pveforensics.report.content import ReportContent
from pveforensics.report.overview import when_words
from pveforensics.summary.rounding import round_durations
from pveforensics.timebase import SECOND

MOST_PROBLEMS = 5
_MOST_NEXT = 3
_MOST_SIMULTANEOUS = 8
"""A guest that is down for weeks coincides with everything in those weeks."""
_PROXY = "service:pveproxy@"
_LEVEL_RANKS = {level.value: level.rank for level in ImpactLevel}


class NextIncidents:
    """The next three incidents by rank, and each outage at the time of the leading one."""

    def __init__(self, report: ReportContent) -> None:
        self._report = report
        others = [incident for incident in report.happened if incident.incident != report.lead_id]
        self._simultaneous = report.simultaneous.during(report.lead)[:_MOST_SIMULTANEOUS] if report.lead else []
        problems = (*report.summary.other_problems[:MOST_PROBLEMS], *report.known_problems)
        with_line = [problem.incident for problem in problems if problem.incident]
        chosen = {incident.incident: incident for incident in (*others[:_MOST_NEXT], *self._simultaneous)}
        self.listed = [incident for key, incident in chosen.items() if key not in with_line]
        """Those that need a line. A current or known problem already has one."""
        if report.doc.guest_story:  # Its first screen has all downtimes of the guest.
            self.listed = []
        self.ids = [*map(attrgetter("incident"), self.listed), *with_line]
        """All incidents that the first screen names besides the leading one."""
        self.omitted_outages = [outage for outage in report.other_outages if outage.incident not in self.ids]

    def describe_extent(self, incident: schema.IncidentSummary) -> str:
        """Return how long a listed incident lasted, with its impact if that is worse than that of the leading one."""
        impact = f"{incident.impact_level} impact" if self._is_worse(incident) else ""
        intent = "requested" if incident.category == IncidentCategory.PLANNED else ""
        return ", ".join(filter(None, (intent, describe_duration(self._report, incident), impact)))

    def describe(self, incident: schema.IncidentSummary) -> str:
        """Return the line of a listed incident."""
        return describe_incident(self._report.clock, incident, self.describe_extent(incident))

    def _is_worse(self, incident: schema.IncidentSummary) -> bool:
        of_lead = _LEVEL_RANKS.get(self._report.summary.impact_level, 0)
        return _LEVEL_RANKS.get(incident.impact_level, 0) > max(of_lead, ImpactLevel.MINOR.rank)


def describe_incident(clock: ReportClock, incident: schema.IncidentSummary, extent: str = "") -> str:
    """Return a line such as `pve1 lost quorum (8 Sep 22:31, for 4 min)`, with a period."""
    facts = ", ".join(filter(None, (when_words(clock, incident), extent)))
    title = incident.title.removesuffix(".")
    return f"{title[:-1]}; {facts})." if title.endswith(")") else f"{title} ({facts})."


def describe_duration(report: ReportContent, incident: schema.IncidentSummary) -> str:
    """Return for how long the guests of an incident were out, or else the first other subjects of its table."""
    if incident.status == Status.ONGOING:
        return "ongoing"
    # A planned reboot among its steps is not an effect of the incident.
    own_rows = [row for row in report.rows_of(incident.incident) if incident.incident not in row.step_of]
    totals = sum_most_noticeable(own_rows)
    length = describe_length(totals) if totals else ""
    if not length:
        # A warning can be a single message, which has no duration.
        return "duration unknown" if incident.category == IncidentCategory.OUTAGE else ""
    if " min" in length:
        length = round_durations(length)
    if any(total.last.ongoing for total in totals):
        length += " so far"
    return _name_length(report, incident, totals, length)


def _name_length(
    report: ReportContent, incident: schema.IncidentSummary, totals: Sequence[SubjectTotal], length: str
) -> str:
    """Return a length with what it measures, unless the title of the incident says that."""
    if totals[0].first.subject.startswith(_PROXY):
        return f"web interface unavailable for {length}"
    # A split-brain begins when quorum is forced, so the time without quorum is not its duration.
    began_us = report.near([incident.head])
    if (
        totals[0].first.kind == "quorum"
        and began_us
        and all(total.last.end_us <= began_us + SECOND for total in totals)
    ):
        return f"after {length} without quorum"
    were_guests_out = totals[0].first.kind == "guest" and totals[0].first.effect != "failing"
    # The title of a stop already names its guests.
    if not were_guests_out or report.may_be_mistake(incident.incident):
        return f"for {length}"
    guests = list_guests((guest.first.subject for guest in totals), 1)
    reason = " because of a related failure" if _is_downtime_of_related_failure(report, incident) else ""
    return _describe_unavailable(incident.title, guests, length) + reason


def _is_downtime_of_related_failure(report: ReportContent, incident: schema.IncidentSummary) -> bool:
    """Return whether the main failure is about other guests, and a merely related one caused each downtime."""
    head = report.findings.get(incident.head)
    related = {key for role in incident.roles if role.role == "related" for key in role.findings}
    if head is None or not head.guests or not related:
        return False
    own = [row for row in report.doc.downtimes if row.incident == incident.incident]
    return bool(own) and all(row.finding in related and row.guest not in head.guests for row in own)


def _describe_unavailable(title: str, guests: str, length: str) -> str:
    """Return for how long guests were out. They are named unless the title begins with them."""
    if title.startswith(f"{guests} "):
        return f"unavailable for {length}"
    return f"{guests} unavailable for {length}"
