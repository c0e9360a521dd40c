"""The HA rules that applied to a guest at a time."""

from pveforensics.index.by_node import remembered
from pveforensics.index.sorted_times import TimeSequence
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Event
from pveforensics.setup.basis import Basis, Dated, date_by_file
from pveforensics.setup.collected.affinity import affinity_of
from pveforensics.setup.collected.build import configuration_of_view, copies_of_view
from pveforensics.setup.collected.configuration import Configuration
from pveforensics.setup.parts import AffinityRule, HaConstraints, HaResource
from pveforensics.setup.versions.file_times import written_at
from pveforensics.timebase import Instant


@remembered
def _resources(view: TimelineIndex) -> dict[str, HaResource]:
    return {resource.sid: resource for resource in configuration_of_view(view).resources or ()}


def _written(view: TimelineIndex, *kinds: str) -> Instant | None:
    files = (file for kind in kinds for file in copies_of_view(view).uncut(kind)[:1])
    return max(filter(None, (written_at(view, file.evidence[0]) for file in files)), default=None)


@remembered
def _first_message(view: TimelineIndex, sid: str) -> Event | None:
    messages = view.events_of_all_with(
        "sid", sid, "ha_service_added", "ha_service_started", "crm_service_state_changed"
    )
    return next((event for _, event in sorted(messages, key=lambda message: message[0].us)), None)


def later_addition(view: TimelineIndex, sid: str, at: Instant | None) -> Event | None:
    """Return the line with which HA first took on a guest, if that was after a time."""
    first = _first_message(view, sid)
    if first is None or first.kind != "ha_service_added":
        return None
    return first if at and first.at and first.at > at else None


@remembered
def _decisions(view: TimelineIndex, sid: str) -> TimeSequence[Event]:
    kinds = ("ha_service_added", "ha_service_removed", "ha_service_started", "crm_service_state_changed")
    messages = sorted(view.events_of_all_with("sid", sid, *kinds), key=lambda message: message[0].us)
    return TimeSequence((event for _, event in messages), lambda event: event.at)


def earlier_removal(view: TimelineIndex, sid: str, at: Instant | None) -> Event | None:
    """Return the line with which HA had given up a guest by a time, unless the logs miss its return to HA."""
    if at is None:
        return None
    last = _decisions(view, sid).last_until(at.us)
    if last is None or last.kind != "ha_service_removed":
        return None
    following = _decisions(view, sid).first_from(at.us + 1)
    has_stayed_out = following.kind == "ha_service_added" if following else sid not in _resources(view)
    return last if has_stayed_out else None


def resource_at(view: TimelineIndex, sid: str, at: Instant | None) -> Dated[HaResource]:
    """Return the HA resource of a guest."""
    if addition := later_addition(view, sid, at):
        return Dated(None, Basis.SHOWN, addition.evidence[:1], addition.at)
    if configuration_of_view(view).resources is None:
        return Dated(None, Basis.UNKNOWN)
    lines = tuple(file.evidence[0] for file in copies_of_view(view).uncut("ha_resources")[:1])
    return date_by_file(sid, _written(view, "ha_resources"), at, lines).with_value(_resources(view).get(sid))


def constraints_at(view: TimelineIndex, sid: str, at: Instant | None) -> Dated[HaConstraints]:
    """Return the group or rules of a guest."""
    configuration = configuration_of_view(view)
    if configuration.resources is None and configuration.rules is None:
        return Dated(None, Basis.UNKNOWN)
    affinity = affinity_of(configuration, _resources(view).get(sid, HaResource(sid)))
    others = configuration.apart.get(sid, frozenset())
    constraints = HaConstraints(
        affinity,
        is_group=affinity is not None and sid not in configuration.rules_by_sid,
        separations={other: rule for other in others if (rule := _separating_rule(configuration, sid, other))},
        running=others & configuration.sids_to_keep_running,
    )
    return date_by_file(constraints, _written(view, "ha_rules", "ha_groups"), at)


def _separating_rule(configuration: Configuration, *sids: str) -> AffinityRule | None:
    """Return the rule that keeps two guests apart, or the guests that each of them is kept together with."""
    sides = [{sid, *configuration.together.get(sid, ())} for sid in sids]
    return next((rule for rule in configuration.separations if all(rule.resources & side for side in sides)), None)
