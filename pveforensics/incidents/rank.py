"""Orders the incidents by their tier, and then the newest first. People collect a bundle soon after a failure."""

from collections.abc import Mapping, Sequence
from itertools import starmap
from operator import attrgetter
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.common.span_index import Span, SpanIndex
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.failures import is_orderly_shutdown
from pveforensics.incidents.notable import is_outdated, is_part_of_other_work
from pveforensics.incidents.record import AssessedIncident, Tier
from pveforensics.incidents.standing import (
    IncidentStanding,
    counted_at_us,
    find_standing,
    has_vital_outage,
    has_web_outage,
    is_ended_lesser_failure,
    is_ended_stop_of_one_guest,
    is_mere_message,
    is_within_outage_of_cluster,
)
from pveforensics.model import Course, Criticality, FailureHarm
from pveforensics.outages.known_problems import is_never_known, is_spare_storage
from pveforensics.timebase import DAY, HOUR, WEEK


class _PlaceInOrder(NamedTuple):
    """The sort key of an incident. The lowest comes first."""

    tier: Tier
    lacks_date: bool
    gives_way: bool
    mildness_in_excerpt: tuple[int, ...]
    age_us: int
    mildness: tuple[int, ...]


def rank_incidents(index: CaseIndex, incidents: Sequence[AssessedIncident]) -> list[AssessedIncident]:
    """Return the incidents in their given order, each with its tier, its rank and whether it is a known problem."""
    if not incidents:
        return []
    now_us = max(index.end.us if index.end else 0, *(counted_at_us(incident, 0) for incident in incidents))
    is_excerpt = _is_excerpt(index)
    standings = {incident: find_standing(index, incident, now_us, is_excerpt=is_excerpt) for incident in incidents}
    leader, *others = sorted(incidents, key=_Order(standings, is_excerpt=is_excerpt).place_of)
    listed = (other for other in others if not is_part_of_other_work(index, other))
    ranked = {}
    for rank, incident in enumerate((leader, *listed), 1):
        standing = standings[incident]
        is_known = standing.is_inherited or _is_known_problem(incident, standing, leads=incident is leader)
        ranked[incident] = replace(
            incident,
            tier=standing.tier,
            rank=rank,
            long_standing=is_known,
            is_news=standing.is_news,
            is_of_unknown_age=standing.is_of_unknown_age and not is_excerpt and not incident.long_standing,
        )
    return [ranked[incident] for incident in incidents if incident in ranked]


def first_ranked(incidents: Sequence[AssessedIncident]) -> AssessedIncident | None:
    """Return the one of these incidents that matters most."""
    return min(incidents, key=attrgetter("rank"), default=None)


def sort_known_problems(incidents: Sequence[AssessedIncident]) -> list[AssessedIncident]:
    """Return the known problems, the worst first. All are old, so their age does not show which one matters."""

    def mildness(problem: AssessedIncident) -> tuple[int, ...]:
        is_harmless = problem.view.head.traits.harm is FailureHarm.NONE
        return not problem.has_diverged_replica, -problem.rating.level.rank, is_harmless, problem.rank

    return sorted((incident for incident in incidents if incident.long_standing), key=mildness)


class _Order:
    """Places an incident among all others, to some of which it may give way."""

    def __init__(self, standings: Mapping[AssessedIncident, IncidentStanding], *, is_excerpt: bool) -> None:
        self._standings = standings
        self._is_excerpt = is_excerpt
        dated = {incident: standing for incident, standing in standings.items() if _is_dated_outage(standing)}
        self._has_dated_outage = bool(dated) and not is_excerpt
        outages = (each for each in dated.values() if each.tier is Tier.RECENT_OUTAGE)
        self._has_outage_of_an_hour = any(outage.length_us >= HOUR for outage in outages)
        older = (incident for incident, standing in standings.items() if standing.tier is Tier.OLDER_FAILURE)
        losses = [each for each in older if standings[each].had_worked and standings[each].age_us <= WEEK]
        self._has_loss_of_last_week = bool(losses)
        self._has_outage_of_last_week = any(loss.is_outage for loss in losses)
        self._is_uneventful = all(_yields_to_risk(incident, standing) for incident, standing in standings.items())
        self._has_new_dropout = any(starmap(_is_new_dropout, standings.items()))
        self._is_guest_held_up = any(standing.holds_up_guest for standing in standings.values())
        self._web_outages = SpanIndex(filter(has_web_outage, dated), _span_of)
        self._vital_outages = SpanIndex(filter(self._leads_over_lesser_failures, dated), _span_of)

    def _leads_over_lesser_failures(self, outage: AssessedIncident) -> bool:
        return has_vital_outage(outage) and not self._longer_web_outages(outage)

    def _longer_web_outages(self, incident: AssessedIncident) -> list[AssessedIncident]:
        """Return the outages of a web interface, which every user shares, that outweigh the stop of one guest."""
        if not is_ended_stop_of_one_guest(incident):
            return []
        length_us = self._standings[incident].length_us
        nearby = _within_an_hour(self._web_outages, incident)
        return [outage for outage in nearby if self._standings[outage].length_us > length_us]

    def _graver_outages(self, incident: AssessedIncident) -> Sequence[AssessedIncident]:
        """Return the outages that lead over a failure that has ended, even if they ended before it."""
        if is_ended_lesser_failure(incident):
            return _within_an_hour(self._vital_outages, incident)
        if not is_ended_stop_of_one_guest(incident):
            return []
        nearby = _within_an_hour(self._vital_outages, incident)
        of_cluster = [outage for outage in nearby if is_within_outage_of_cluster(incident, outage)]
        return [*of_cluster, *self._longer_web_outages(incident)]

    def place_of(self, incident: AssessedIncident) -> _PlaceInOrder:
        """Return the sort key of an incident. An ended failure follows the graver outages around it."""
        own = self._own_place(incident)
        is_chronic = own.tier is Tier.OLDER_FAILURE and incident.long_standing and not self._standings[incident].is_news
        if is_chronic and self._has_new_dropout:
            return own._replace(tier=Tier.TRIFLE, gives_way=True)
        if own.tier is not Tier.RECENT_OUTAGE:
            return own
        outage = min(map(self._own_place, self._graver_outages(incident)), default=None)
        if outage is None or outage < own:
            return own
        return outage._replace(mildness=(*outage.mildness, own.age_us))

    def _own_place(self, incident: AssessedIncident) -> _PlaceInOrder:
        standing, head = self._standings[incident], incident.view.head
        mildness = (incident.view.depth is None, -head.criticality.rank)
        key = _PlaceInOrder(standing.tier, False, False, (), standing.age_us, mildness)
        if self._gives_way_to_last_week(incident, standing):
            return key._replace(tier=Tier.OLDER_FAILURE, age_us=WEEK + 1, mildness=(standing.tier, standing.age_us))
        match standing.tier:
            case Tier.URGENT | Tier.RECENT_OUTAGE if standing.is_of_unknown_age and self._has_dated_outage:
                return key._replace(tier=Tier.RECENT_OUTAGE, lacks_date=True)
            case Tier.URGENT:
                return key._replace(gives_way=not standing.endangers_data)
            case Tier.RECENT_OUTAGE:
                return key._replace(gives_way=self._has_outage_of_an_hour and not standing.is_long)
            case Tier.RECENT_FAILURE | Tier.TRIFLE if self._is_excerpt:
                return key._replace(mildness_in_excerpt=mildness)
            case Tier.TRIFLE:
                return key._replace(gives_way=standing.is_futile_request)
            case Tier.RECENT_FAILURE if incident.is_stopped_daemon and self._is_guest_held_up:
                return key._replace(gives_way=True)
            case Tier.RECENT_FAILURE:
                return key._replace(lacks_date=_is_undated_message(incident), gives_way=standing.is_of_unknown_age)
            case Tier.REQUESTED:
                return key._replace(gives_way=not incident.is_requested_stop)
            case Tier.RISK:
                is_pressing = self._is_uneventful and head.criticality.rank >= Criticality.HIGH.rank
                return key._replace(tier=Tier.RECENT_FAILURE if is_pressing else Tier.RISK, age_us=0)
        return key

    def _gives_way_to_last_week(self, incident: AssessedIncident, standing: IncidentStanding) -> bool:
        if standing.tier is Tier.REQUESTED:
            return self._has_loss_of_last_week and not standing.is_long and not incident.has_failed
        if standing.tier is Tier.OLDER_FAILURE and not incident.long_standing:
            return self._has_outage_of_last_week and _is_past_loss_of_spare_storage(incident)
        return standing.tier is Tier.RECENT_FAILURE and self._has_outage_of_last_week and is_mere_message(incident)


def _is_dated_outage(standing: IncidentStanding) -> bool:
    return standing.tier <= Tier.RECENT_OUTAGE and standing.age_us <= DAY and not standing.is_of_unknown_age


def _is_new_dropout(incident: AssessedIncident, standing: IncidentStanding) -> bool:
    """Return whether a storage for guests was briefly out on the last day, which says more than a known problem."""
    if standing.tier is not Tier.TRIFLE or standing.age_us > DAY or incident.view.incident.is_familiar:
        return False
    head = incident.view.head
    has_lost_storage = head.class_ == "storage_failure" and head.course is Course.OUTAGE
    return has_lost_storage and not all(map(is_spare_storage, incident.view.problems))


def _is_past_loss_of_spare_storage(incident: AssessedIncident) -> bool:
    are_spare = all(map(is_spare_storage, incident.view.problems))
    return are_spare and not incident.ongoing and not incident.impact


def _span_of(incident: AssessedIncident) -> Span:
    return incident.start_us, max(incident.start_us, counted_at_us(incident, 0))


def _within_an_hour(outages: SpanIndex[AssessedIncident], incident: AssessedIncident) -> Sequence[AssessedIncident]:
    first_us, last_us = _span_of(incident)
    return outages.touching(first_us - HOUR, last_us + HOUR)


def _is_undated_message(incident: AssessedIncident) -> bool:
    return incident.at is None and not incident.ongoing


def _is_excerpt(index: CaseIndex) -> bool:
    """Return whether the input is only a short piece of logs. Its last line then says nothing about the failure."""
    is_short = index.start is None or index.end is None or index.end.us - index.start.us < DAY
    return is_short and all(source.format for source in index.case.sources)


def _yields_to_risk(incident: AssessedIncident, standing: IncidentStanding) -> bool:
    """Return whether a serious risk says more than an incident. Its headline also names the last reboots."""
    if incident.has_failed:
        return is_outdated(incident, standing.age_us)
    return standing.tier is not Tier.REQUESTED or is_orderly_shutdown(incident.view.head)


def _is_known_problem(incident: AssessedIncident, standing: IncidentStanding, *, leads: bool) -> bool:
    """Return whether it is a habit, or an older failure that continues. One that leads is known only if it is no news."""
    if standing.tier is not Tier.OLDER_FAILURE:
        return standing.tier is Tier.HABIT
    if leads:
        return incident.long_standing and not standing.is_news
    is_left_over = bool(incident.ongoing) and standing.age_us > WEEK
    return incident.long_standing or (is_left_over and not any(map(is_never_known, incident.ongoing)))
