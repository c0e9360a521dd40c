"""Selects the status that stands below the headline. `summary.status` also covers the known problems."""

from collections.abc import Sequence

from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.circumstances.quiet_logs import has_new_error
from pveforensics.incidents.outages import keeps_guest_out
from pveforensics.incidents.record import AssessedIncident, Tier
from pveforensics.incidents.standing import is_dispensable, is_mere_message
from pveforensics.incidents.status import overall_status
from pveforensics.model import Status


def select_displayed_status(
    news: CaseIndex, lead: AssessedIncident | None, of_headline: Status, incidents: Sequence[AssessedIncident]
) -> Status | None:
    """Return the status of what the headline is about, or None if that is everything. `news` lacks the known problems."""
    is_selected = bool(news.case.options.at or (lead and lead.tickets))
    is_calm = is_nothing_new(news, incidents) or is_without_outage(news, incidents)
    if lead and lead.long_standing and is_calm and not is_selected:
        return Status.NO_FAILURE
    if lead and lead.has_failed:
        # The owner of a guest must learn that it is still out, whichever incident that is due to.
        is_in_doubt = of_headline is not lead.status or (not is_selected and _is_any_guest_out(incidents))
        return None if news.case.guest_story and is_in_doubt else lead.shown_status
    return _status_without_known_problems(news, of_headline, incidents)


def _is_any_guest_out(incidents: Sequence[AssessedIncident]) -> bool:
    return any(keeps_guest_out(row) for incident in incidents for row in incident.impact)


def _status_without_known_problems(
    news: CaseIndex, of_headline: Status, incidents: Sequence[AssessedIncident]
) -> Status | None:
    others = [incident.status for incident in incidents if not incident.long_standing]
    if len(others) == len(incidents):
        return None
    status = overall_status(news, of_headline, others)
    is_uneventful = of_headline is Status.NO_FAILURE and is_nothing_new(news, incidents)
    return Status.NO_FAILURE if is_uneventful and status is Status.RECOVERED else status


def is_nothing_new(index: CaseIndex, incidents: Sequence[AssessedIncident]) -> bool:
    """Return whether the logs show no failure of the last week, and nothing that may be one."""
    return not any(incident.is_news for incident in incidents) and not has_new_error(index)


def is_without_outage(index: CaseIndex, incidents: Sequence[AssessedIncident]) -> bool:
    """Return whether nothing has failed but for known problems that no guest depends on, and minor messages."""

    def is_negligible(failure: AssessedIncident) -> bool:
        if failure.long_standing:
            return is_dispensable(failure)
        return failure.tier is Tier.TRIFLE and is_mere_message(failure)

    failures = (incident for incident in incidents if incident.has_failed)
    return all(map(is_negligible, failures)) and not has_new_error(index)
