"""Finds the evidence for the status of a bundle, and selects the status that stands below the headline."""

from collections.abc import Sequence

from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.circumstances.quiet_logs import has_new_error
from pveforensics.incidents.endings.outcome import EndEvidence, Recovery, decide_outcome, displayed_status
from pveforensics.incidents.failures import is_failure
from pveforensics.incidents.outages import keeps_guest_out
from pveforensics.incidents.record import AssessedIncident, Tier
from pveforensics.incidents.standing import is_dispensable, is_mere_message
from pveforensics.incidents.status import is_state_in_doubt
from pveforensics.model import GuestState, Status


def find_bundle_evidence(
    index: CaseIndex, lead: AssessedIncident | None, of_headline: Status, incidents: Sequence[AssessedIncident]
) -> EndEvidence:
    """Return the evidence for a bundle, or for its one guest. Its `incidents` count only if the headline is no failure."""
    case = index.case
    is_own_guest_down = bool(case.guest_story) and any(each.state is GuestState.DOWN for each in case.at_end.guests)
    # The bundle was collected for an undone stop, so an older warning of unknown outcome does not decide its status.
    are_all_over = bool(lead and lead.is_undone_stop) or all(each.status is not Status.UNKNOWN for each in incidents)
    return EndEvidence(
        has_failed=of_headline is not Status.NO_FAILURE or any(map(is_failure, case.counted_findings)),
        persists=bool(case.at_end.ongoing) or is_own_guest_down,
        is_over=are_all_over if of_headline is Status.NO_FAILURE else of_headline is Status.RECOVERED,
        recovery=Recovery(None),
        is_in_doubt=is_state_in_doubt(index),
    )


def select_displayed_status(
    news: CaseIndex, lead: AssessedIncident | None, of_headline: Status, incidents: Sequence[AssessedIncident]
) -> Status | None:
    """Return the status of what the headline is about, or None if that is everything. `news` lacks the known problems."""
    if lead is None or not lead.has_failed:
        return _decide_without_known_problems(news, lead, of_headline, incidents)
    is_selected = bool(news.case.options.at or lead.tickets)
    is_calm = is_nothing_new(news, incidents) or is_without_outage(news, incidents)
    if lead.long_standing and is_calm and not is_selected:
        return decide_outcome(EndEvidence()).status
    # The owner of a guest must learn that it is still out, whichever incident that is due to.
    is_out = not is_selected and any(keeps_guest_out(row) for incident in incidents for row in incident.impact)
    if news.case.guest_story and (is_out or of_headline is not lead.status):
        return None
    return Status(displayed_status(lead.status, lead.outcome.status))


def _decide_without_known_problems(
    news: CaseIndex, lead: AssessedIncident | None, of_headline: Status, incidents: Sequence[AssessedIncident]
) -> Status:
    evidence = find_bundle_evidence(news, lead, of_headline, [each for each in incidents if not each.long_standing])
    is_uneventful = of_headline is Status.NO_FAILURE and is_nothing_new(news, incidents)
    return decide_outcome(evidence._replace(has_failed=False) if is_uneventful else evidence).status


def decide_without_logs(status: str) -> Status:
    """Return the status of a finished or stored report whose logs are missing or unread."""
    evidence = EndEvidence.from_stored_status(status, None)
    return decide_outcome(evidence._replace(is_in_doubt=not evidence.has_failed)).status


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
