"""The checks of what belongs to the leading incident. Each returns its complaints, or None if it does not apply."""

from .comparison import QUIET_LOG_S, Comparison
from .outage_checks import ANOTHER_LEAD, Complaints
from .timing import seconds


def check_together(comparison: Comparison) -> Complaints:
    """The fault, its effects, its relapse and what its repair stopped are one incident."""
    if comparison.truth.chronic is None:
        return None
    if comparison.incident is None:
        return [ANOTHER_LEAD]
    failed = {outage.subject for outage in comparison.main_outages}
    complaints = []
    for other in comparison.incidents:
        is_same_period = comparison.fault_at - QUIET_LOG_S <= seconds(other["start"]) <= comparison.end
        if other is not comparison.incident and is_same_period and comparison.subjects_of(other) & failed:
            complaints.append(other["headline"])
    return complaints


def check_background(comparison: Comparison) -> Complaints:
    """No chronic problem is part of the incident or of its headline, or gets the first repair as if it were new."""
    if not comparison.chronic:
        return None
    incident = comparison.incident
    if incident is None:
        return [ANOTHER_LEAD]
    merged = sorted(comparison.subjects_of(incident) & comparison.chronic)
    complaints = [f"{subject} is part of it" for subject in merged]
    complaints += [f"{name} is in the headline" for name in comparison.chronic_names_in(incident["headline"])]
    known = {other["incident"] for other in comparison.incidents if other["long_standing"]}
    repairs = comparison.report["repairs"]
    if repairs and repairs[0]["incident"] not in {incident["incident"], *known}:
        complaints.append(f"the first repair is: {repairs[0]['goal']}")
    return complaints
