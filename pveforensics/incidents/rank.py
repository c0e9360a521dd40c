"""Owns the order of the incidents. `_position_of` is that order, and a time or a ticket only selects from it."""

from collections.abc import Sequence
from operator import attrgetter
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.common.span_index import SpanIndex
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.endings.outcome import as_failed_request
from pveforensics.incidents.failures import is_orderly_shutdown, is_skipped_at_boot
from pveforensics.incidents.notable import is_outdated, is_part_of_other_work
from pveforensics.incidents.record import AssessedIncident, Tier
from pveforensics.incidents.standing import (
    IncidentHarm,
    IncidentStanding,
    counted_at_us,
    find_standing,
    is_mere_message,
)
from pveforensics.model import FailureHarm, Status
from pveforensics.outages.known_problems import is_never_known, is_spare_storage
from pveforensics.timebase import DAY, HOUR, WEEK

_LAST_TIERS = {
    IncidentHarm.TRIFLE: Tier.TRIFLE,
    IncidentHarm.HABIT: Tier.HABIT,
    IncidentHarm.RISK: Tier.RISK,
    IncidentHarm.SIDE_EFFECT: Tier.SIDE_EFFECT,
}


class _Position(NamedTuple):
    """Where an incident belongs. Among those with the same position, the newest leads."""

    tier: Tier
    gives_way: tuple[bool, ...] = ()
    """Its reasons to follow the others of its tier, the weightiest first."""
    after: Tier | None = None
    """The tier at whose end it is listed instead."""


def _position_of(own: IncidentStanding, rivals: "_Rivals") -> _Position:
    """Return the position of an incident. People collect a bundle soon after what harmed them, so that comes first."""
    lacks_date = own.is_of_unknown_age and rivals.has_dated_outage

    # 1. Data is in danger at any age, or something failed on the last day and is still down.
    # A background service follows the guests and nodes that were out at that time.
    if own.harm is IncidentHarm.DATA_AT_RISK:
        return _Position(Tier.URGENT)
    if own.is_in_background and rivals.has_harm_to_guests_near(own):
        return _Position(Tier.RECENT_FAILURE, after=Tier.REQUESTED)
    if own.is_still_down and not lacks_date:
        return _Position(Tier.URGENT, after=Tier.URGENT)

    # 2. Other outages of the last day, and long ones of the last three days.
    if own.is_recent_outage:
        is_outlasted = rivals.has_outage_of_an_hour and not own.is_long
        is_noise = own.is_storm_inside_guests and rivals.has_crash
        gives_way = (lacks_date, is_noise, rivals.has_wider_outage_near(own), is_outlasted)
        return _Position(Tier.RECENT_OUTAGE, gives_way=gives_way)

    # 3. Other failures of the last day. A mere message follows an outage of the last week.
    if own.is_recent_failure:
        if rivals.has_outage_of_last_week and is_mere_message(own.incident):
            return _Position(Tier.RECENT_FAILURE, after=Tier.OLDER_FAILURE)
        is_unlikely_complaint = own.is_of_unknown_age or rivals.has_waiting_guest_beside(own)
        return _Position(Tier.RECENT_FAILURE, gives_way=(own.is_undated_message, is_unlikely_complaint))
    if own.is_serious_risk and rivals.is_uneventful:
        return _Position(Tier.RISK, after=Tier.RECENT_FAILURE)

    # 4. Interruptions on request, those that last first. A short one follows a failure of the last week.
    if own.harm is IncidentHarm.REQUESTED:
        if own.is_short_work and rivals.has_loss_of_last_week:
            return _Position(Tier.REQUESTED, after=Tier.OLDER_FAILURE)
        return _Position(Tier.REQUESTED, gives_way=(not own.incident.is_requested_stop,))

    # 5. Older failures. A known problem follows a new dropout of a storage, however short that was.
    if own.is_chronic and rivals.has_new_dropout:
        return _Position(Tier.OLDER_FAILURE, after=Tier.TRIFLE)
    if own.is_older_failure:
        is_stale = own.age_us > WEEK or rivals.has_outage_beside_spare_storage(own)
        return _Position(Tier.OLDER_FAILURE, after=Tier.OLDER_FAILURE if is_stale else None)

    # 6. Trifles, a request that changed nothing, habits, risks, and the side effects of planned work.
    if own.harm is IncidentHarm.FUTILE_REQUEST:
        return _Position(Tier.TRIFLE, after=Tier.TRIFLE)
    return _Position(_LAST_TIERS[own.harm])


def _sort_key(own: IncidentStanding, position: _Position, *, is_excerpt: bool) -> tuple[object, ...]:
    """Return the key by which the leading incident is the lowest. In an excerpt, severity counts for more than age."""
    view = own.incident.view
    mildness = (view.depth is None, -view.head.criticality.rank)
    group = (position.after or position.tier, position.after is not None, position.tier, position.gives_way)
    if position.tier is Tier.RISK or (is_excerpt and position.tier in (Tier.RECENT_FAILURE, Tier.TRIFLE)):
        return *group, mildness, own.age_us
    return *group, own.age_us, mildness


def rank_incidents(index: CaseIndex, incidents: Sequence[AssessedIncident]) -> list[AssessedIncident]:
    """Return the incidents in their given order, each with its tier, its rank and whether it is a known problem."""
    if not incidents:
        return []
    now_us = max(index.end.us if index.end else 0, *(counted_at_us(incident, 0) for incident in incidents))
    is_excerpt = _is_excerpt(index)
    standings = [find_standing(index, incident, now_us, is_excerpt=is_excerpt) for incident in incidents]
    rivals = _Rivals(standings)
    positions = {own: _position_of(own, rivals) for own in standings}
    leader, *others = sorted(standings, key=lambda own: _sort_key(own, positions[own], is_excerpt=is_excerpt))
    listed = (other for other in others if not is_part_of_other_work(index, other.incident))
    ranked = {}
    for rank, own in enumerate((leader, *listed), 1):
        outcome = own.incident.outcome
        ranked[own] = replace(
            own.incident,
            outcome=as_failed_request(outcome) if own.harm is IncidentHarm.FUTILE_REQUEST else outcome,
            tier=positions[own].tier,
            rank=rank,
            long_standing=_is_known_problem(own, positions[own].tier, leads=own is leader),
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


class _Rivals:
    """The other incidents of a bundle, as far as one may give way to them."""

    def __init__(self, standings: Sequence[IncidentStanding]) -> None:
        dated = [each for each in standings if each.is_dated_outage]
        self.has_dated_outage = bool(dated)
        self.has_crash = any(outage.incident.view.head.is_node_end for outage in dated)
        self.has_outage_of_an_hour = any(outage.length_us >= HOUR for outage in dated)
        losses = [each.incident for each in standings if each.is_loss_of_last_week]
        self.has_loss_of_last_week = bool(losses)
        self.has_outage_of_last_week = any(loss.is_outage for loss in losses)
        self.has_new_dropout = any(each.is_new_dropout for each in standings)
        self.is_uneventful = all(map(_yields_to_risk, standings))
        self._has_waiting_guest = any(each.holds_up_guest for each in standings)
        self._outages = SpanIndex(dated, attrgetter("span"))
        requested = [each for each in standings if each.harm is IncidentHarm.REQUESTED and each.is_of_last_day]
        self._requested = SpanIndex(requested, attrgetter("span"))

    def has_harm_to_guests_near(self, own: IncidentStanding) -> bool:
        """Return whether guests or a node were out within an hour of a new failure."""
        if not (own.is_recent_outage or own.is_recent_failure):
            return False
        first_us, last_us = own.span
        period = (first_us - HOUR, last_us + HOUR)
        if any(outage.has_lost_something_vital for outage in self._outages.touching(*period)):
            return True
        if own.incident.status is not Status.RECOVERED:
            return False  # The story of a requested stop would not say that the service is still down.
        stops = (work.incident for work in self._requested.touching(*period))
        return any(is_skipped_at_boot(stop.view.head) or stop.has_powered_off_guests for stop in stops)

    def has_wider_outage_near(self, own: IncidentStanding) -> bool:
        """Return whether a failure is over, and an outage within an hour of it took more away."""
        if own.incident.status is not Status.RECOVERED:
            return False
        first_us, last_us = own.span
        return any(outage.is_wider_than(own) for outage in self._outages.touching(first_us - HOUR, last_us + HOUR))

    def has_waiting_guest_beside(self, own: IncidentStanding) -> bool:
        """Return whether somebody only stopped a daemon, while a stopped guest is waiting for one of its tasks."""
        return own.incident.is_stopped_daemon and self._has_waiting_guest

    def has_outage_beside_spare_storage(self, own: IncidentStanding) -> bool:
        """Return whether only a storage without guests was out for a while, in a week that had a real outage."""
        incident = own.incident
        is_over_without_harm = not (incident.ongoing or incident.impact or incident.long_standing)
        are_spare = all(map(is_spare_storage, incident.view.problems))
        return self.has_outage_of_last_week and is_over_without_harm and are_spare


def _is_excerpt(index: CaseIndex) -> bool:
    """Return whether the input is only a short piece of logs. Its last line then says nothing about the failure."""
    is_short = index.start is None or index.end is None or index.end.us - index.start.us < DAY
    return is_short and all(source.format for source in index.case.sources)


def _yields_to_risk(own: IncidentStanding) -> bool:
    """Return whether a serious risk says more than an incident. Its headline also names the last reboots."""
    if own.incident.has_failed:
        return is_outdated(own.incident, own.age_us)
    return own.harm is not IncidentHarm.REQUESTED or is_orderly_shutdown(own.incident.view.head)


def _is_known_problem(own: IncidentStanding, tier: Tier, *, leads: bool) -> bool:
    """Return whether it is a habit, or an older failure that continues. One that leads is known only if it is no news."""
    incident = own.incident
    if own.is_inherited or tier is Tier.HABIT:
        return True
    if tier is not Tier.OLDER_FAILURE:
        return False
    if leads:
        return own.is_chronic
    is_left_over = bool(incident.ongoing) and own.age_us > WEEK
    return incident.long_standing or (is_left_over and not any(map(is_never_known, incident.ongoing)))
