"""Ranks the incidents by four tiers, and then by harm and time. People collect a bundle because something stopped."""

from collections.abc import Sequence
from operator import attrgetter

from msgspec.structs import replace

from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.harm import (
    IncidentHarm,
    LossKind,
    counted_at_us,
    has_left_guest_down,
    is_newly_failing,
    measure_harm,
    was_only_retried,
)
from pveforensics.incidents.notable import find_last_stop, interest_without_news, is_outdated
from pveforensics.incidents.record import AssessedIncident, Tier
from pveforensics.model import ImpactLevel
from pveforensics.timebase import DAY, WEEK


def rank_incidents(index: CaseIndex, incidents: Sequence[AssessedIncident]) -> list[AssessedIncident]:
    """Return the incidents in their given order, each with its tier and its rank."""
    if not incidents:
        return []
    now_us = max(index.end.us if index.end else 0, *(counted_at_us(incident, 0) for incident in incidents))
    harms = {incident: measure_harm(incident, now_us) for incident in incidents}
    ages_us = {incident: now_us - counted_at_us(incident, now_us) for incident in incidents}
    tiers = {incident: _tier_of(index, incident, harms[incident], ages_us[incident]) for incident in incidents}

    def first_to_last(incident: AssessedIncident) -> tuple[object, ...]:
        if tiers[incident] is Tier.NOTHING_NEW:
            interest = interest_without_news(incident, ages_us[incident])
            return -tiers[incident], interest, harms[incident], -ages_us[incident]
        return -tiers[incident], -ages_us[incident], harms[incident]

    ordered = sorted(incidents, key=first_to_last, reverse=True)
    newest = ordered[0]
    tier = tiers[newest]
    # The day before the newest harm can reach beyond the last week.
    rival_tiers = (tier, Tier.OTHER_FAILURE) if tier is Tier.RECENT_HARM else (tier,)
    rivals = [other for other in ordered if tiers[other] in rival_tiers and ages_us[other] - ages_us[newest] <= DAY]
    leader = find_last_stop(tiers, now_us) or _choose_leader(tier, rivals, harms)
    ranks = _number_from(leader, ordered, has_time=bool(index.case.options.at))
    return [replace(each, tier=tiers[each], rank=ranks[each]) for each in incidents if each in ranks]


def first_ranked(incidents: Sequence[AssessedIncident]) -> AssessedIncident | None:
    """Return the one of these incidents that matters most."""
    return min(incidents, key=attrgetter("rank"), default=None)


def _number_from(
    leader: AssessedIncident, ordered: Sequence[AssessedIncident], *, has_time: bool
) -> dict[AssessedIncident, int]:
    """Return the ranks. Routine work has one only if it leads, or if the user may be asking for it with `--at`."""
    others = (incident for incident in ordered if incident is not leader)
    listed = (other for other in others if not other.is_routine_work or (has_time and other.is_undone_stop))
    return {incident: rank for rank, incident in enumerate((leader, *listed), 1)}


def _tier_of(index: CaseIndex, incident: AssessedIncident, harm: IncidentHarm, age_us: int) -> Tier:
    if not incident.has_failed or incident.long_standing or was_only_retried(incident) or is_outdated(incident, age_us):
        return Tier.NOTHING_NEW
    is_critical = bool(incident.ongoing) and incident.rating.level is ImpactLevel.CRITICAL
    if is_critical or has_left_guest_down(index, incident):
        return Tier.URGENT
    return Tier.RECENT_HARM if harm.kind is not LossKind.NOTHING and age_us <= WEEK else Tier.OTHER_FAILURE


def _choose_leader(
    tier: Tier, rivals: Sequence[AssessedIncident], harms: dict[AssessedIncident, IncidentHarm]
) -> AssessedIncident:
    """Return the newest incident of a day that does not give way to one that did far more harm."""
    if tier is Tier.NOTHING_NEW:
        return rivals[0]
    worst = max(harms[rival] for rival in rivals)

    def holds_its_place(rival: AssessedIncident) -> bool:
        return (tier is Tier.RECENT_HARM and is_newly_failing(rival)) or not worst.far_exceeds(harms[rival])

    return next(filter(holds_its_place, rivals))
