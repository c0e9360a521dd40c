"""Owns the order of the incidents. A time or a ticket only selects from it.

No order is always right, because logs cannot show which outage is on the ticket. Do not add an exception for a bundle.
"""

from collections.abc import Sequence
from operator import attrgetter

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.notable import is_outdated, is_part_of_other_work
from pveforensics.incidents.record import AssessedIncident, Tier
from pveforensics.incidents.standing import (
    IncidentHarm,
    IncidentStanding,
    counted_at_us,
    find_standing,
    is_mere_message,
)
from pveforensics.model import FailureHarm
from pveforensics.outages.known_problems import is_never_known
from pveforensics.timebase import DAY, WEEK

_MUCH_MORE = 5
"""An earlier incident leads over a later one of its tier if it did this many times the harm."""
_TIERS_AT_ANY_AGE = {
    IncidentHarm.DATA_AT_RISK: Tier.DATA_AT_RISK,
    IncidentHarm.TRIFLE: Tier.TRIFLE,
    IncidentHarm.HABIT: Tier.HABIT,
    IncidentHarm.RISK: Tier.RISK,
    IncidentHarm.SIDE_EFFECT: Tier.SIDE_EFFECT,
}


def _tier_of(own: IncidentStanding) -> Tier:
    """Return the tier of an incident. People collect a bundle soon after what harmed them, so that comes first."""
    if own.harm in _TIERS_AT_ANY_AGE:
        return _TIERS_AT_ANY_AGE[own.harm]
    if own.harm is IncidentHarm.REQUESTED:
        return Tier.REQUESTED
    if own.is_of_last_day:
        return Tier.STILL_OUT if own.is_newly_down and not own.is_of_unknown_age else Tier.RECENT_FAILURE
    if own.had_worked and own.age_us <= WEEK:
        return Tier.OUT_FOR_DAYS if own.is_still_out else Tier.FAILURE_OF_WEEK
    return Tier.OUTDATED if is_outdated(own.incident, own.age_us) else Tier.OLDER_FAILURE


def _assign_tiers(standings: Sequence[IncidentStanding]) -> dict[IncidentStanding, Tier]:
    """Return the tier of each incident. A short stop or a mere message yields to a failure of the last week."""
    tiers = {own: _tier_of(own) for own in standings}
    if Tier.FAILURE_OF_WEEK not in tiers.values():
        return tiers
    short_stops = (own for own in standings if tiers[own] is Tier.REQUESTED and not own.is_long)
    messages = (own for own in standings if tiers[own] is Tier.RECENT_FAILURE and is_mere_message(own.incident))
    return tiers | dict.fromkeys(messages, Tier.MESSAGE) | dict.fromkeys(short_stops, Tier.SHORT_STOP)


def _sort_tier(tier: Tier, standings: Sequence[IncidentStanding], *, is_excerpt: bool) -> list[IncidentStanding]:
    """Return the incidents of one tier, the latest first, unless another one did much more harm."""
    most_harm_s = max(own.harm_s for own in standings)

    def key(own: IncidentStanding) -> tuple[object, ...]:
        view = own.incident.view
        is_dwarfed = own.harm_s * _MUCH_MORE < most_harm_s
        mildness = (view.depth is None, -view.head.criticality.rank)
        # A risk has no time, and the last line of an excerpt says nothing about the complaint.
        is_timeless = tier is Tier.RISK or (is_excerpt and not own.harm_s)
        return is_dwarfed, mildness if is_timeless else (), own.age_us, mildness

    return sorted(standings, key=key)


def rank_incidents(index: CaseIndex, incidents: Sequence[AssessedIncident]) -> list[AssessedIncident]:
    """Return the incidents in their given order, each with its tier, its rank and whether it is a known problem."""
    if not incidents:
        return []
    now_us = max(index.end.us if index.end else 0, *(counted_at_us(incident, 0) for incident in incidents))
    is_excerpt = _is_excerpt(index)
    standings = [find_standing(index, incident, now_us, is_excerpt=is_excerpt) for incident in incidents]
    tiers = _assign_tiers(standings)
    by_tier = group_by_key((tier, own) for own, tier in tiers.items())
    leader, *others = (
        own for tier in sorted(by_tier) for own in _sort_tier(tier, by_tier[tier], is_excerpt=is_excerpt)
    )
    listed = (other for other in others if not is_part_of_other_work(index, other.incident))
    ranked = {}
    for rank, own in enumerate((leader, *listed), 1):
        ranked[own] = replace(
            own.incident,
            tier=tiers[own],
            rank=rank,
            long_standing=_is_known_problem(own, leads=own is leader),
            is_news=own.is_news,
            is_of_unknown_age=own.is_of_unknown_age and not own.incident.long_standing,
        )
    return [ranked[own] for own in standings if own in ranked]


def rank_last(ranked: Sequence[AssessedIncident], added: Sequence[AssessedIncident]) -> list[AssessedIncident]:
    """Return the `ranked` incidents and then those that only a ticket has `added`, because it is the weakest witness."""
    last = enumerate(added, len(ranked) + 1)
    return [*ranked, *(replace(incident, tier=Tier.RECENT_FAILURE, rank=rank) for rank, incident in last)]


def first_ranked(incidents: Sequence[AssessedIncident]) -> AssessedIncident | None:
    """Return the one of these incidents that matters most."""
    return min(incidents, key=attrgetter("rank"), default=None)


def sort_known_problems(incidents: Sequence[AssessedIncident]) -> list[AssessedIncident]:
    """Return the known problems, the worst first. All are old, so their age does not show which one matters."""

    def mildness(problem: AssessedIncident) -> tuple[int, ...]:
        is_harmless = problem.view.head.traits.harm is FailureHarm.NONE
        return not problem.has_diverged_replica, -problem.rating.level.rank, is_harmless, problem.rank

    return sorted((incident for incident in incidents if incident.long_standing), key=mildness)


def _is_excerpt(index: CaseIndex) -> bool:
    """Return whether the input is only a short piece of logs. Its last line then says nothing about the failure."""
    is_short = index.start is None or index.end is None or index.end.us - index.start.us < DAY
    return is_short and all(source.format for source in index.case.sources)


def _is_known_problem(own: IncidentStanding, *, leads: bool) -> bool:
    """Return whether it is a habit, or an older failure that continues. One that leads is known only if it is no news."""
    incident = own.incident
    if own.is_inherited or own.harm is IncidentHarm.HABIT:
        return True
    if own.harm is not IncidentHarm.FAILURE or own.is_of_last_day:
        return False
    if leads:
        return incident.long_standing and not own.is_news
    is_left_over = bool(incident.ongoing) and own.age_us > WEEK
    return incident.long_standing or (is_left_over and not any(map(is_never_known, incident.ongoing)))
