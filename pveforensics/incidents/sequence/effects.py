"""Makes one row of an action and the changes of state that are its effects."""

from collections.abc import Iterator, Mapping, Sequence
from functools import partial

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.common.span_index import SpanIndex
from pveforensics.incidents.action_index import INTERRUPTIONS
from pveforensics.incidents.failures import is_failed_start
from pveforensics.incidents.sequence.entries import (
    TOGETHER_US,
    Entry,
    ListedActions,
    Milestones,
)
from pveforensics.incidents.sequence.steps import STEP_PAUSE_US
from pveforensics.model import Finding
from pveforensics.model.actions import SHUTDOWN_TIMEOUT_US, Action, Verb
from pveforensics.model.dependencies import ResourceKind
from pveforensics.model.sequence import RowKind

_STOPS = frozenset((*INTERRUPTIONS, Verb.HIBERNATE, Verb.MIGRATE, Verb.RESTART, Verb.ROLL_BACK))
_RETURNS = frozenset((Verb.START, Verb.REBOOT, Verb.RESET, Verb.RESTART, Verb.RESUME, Verb.MIGRATE, Verb.UNLOCK))
_CLASSES_OF_REQUESTS = ("planned_shutdown", "guest_stopped")


def join_with_actions(states: Sequence[Entry], deeds: Sequence[Entry]) -> list[Entry]:
    """Return all rows, without the changes of state that are the very effect of a listed action."""
    own = list(_without_boots(deeds, states))
    work = _WorkByObject(deeds)
    failed = {
        each.id: deed for deed in deeds if isinstance(deed.source, ListedActions) for each in deed.source.failures
    }
    carriers = {state: _find_failed_task(state, failed) or work.carrier_of(state) for state in states}
    carried = group_by_key((carrier, state) for state, carrier in carriers.items() if carrier)
    return [*(_with_effects(deed, carried[deed]) for deed in own), *(each for each in states if not carriers[each])]


def without_effects(states: Sequence[Entry], rows: Sequence[Entry]) -> list[Entry]:
    """Return the changes of state that say more than an action in one of the `rows`."""
    work = _WorkByObject(rows)
    boots = {boot for row in rows if row.actions for boot in _boots_in(row)}
    others = (state for state in states if not (state.is_boot and boots.issuperset(_boots_in(state))))
    return [state for state in others if not work.carrier_of(state)]


def _find_failed_task(state: Entry, by_finding: Mapping[str, Entry]) -> Entry | None:
    is_start = state.kind is RowKind.FAILURE and len(state.findings) == 1
    return by_finding.get(state.findings[0].id) if is_start else None


def without_listed(activity: Sequence[Entry], rows: Sequence[Entry]) -> Iterator[Entry]:
    """Yield the activity without the actions that the `rows` report from another line: as an effect or a boot."""
    causes = _find_anonymous_causes(activity, rows)
    boots_us = group_by_key(boot for row in rows for boot in _boots_in(row))
    for entry in activity:
        are_listed = [
            any(abs(us - boot_us) <= STEP_PAUSE_US for us in boots_us[node]) for node, boot_us in _boots_in(entry)
        ]
        if not (entry in causes or (are_listed and all(are_listed))):
            yield entry


def _find_anonymous_causes(activity: Sequence[Entry], rows: Sequence[Entry]) -> set[Entry | None]:
    """Return the single actions whose effect is listed. One with an actor would add that."""
    single = (entry for entry in activity if entry.count == 1)
    anonymous = _WorkByObject([entry for entry in single if not any(action.actor for action in entry.actions)])
    return {anonymous.carrier_of(row) for row in rows if row.findings}


def _boots_in(entry: Entry) -> Iterator[tuple[str, int]]:
    """Yield the node and the time of each boot in a row, which can be an action or a milestone."""
    yield from ((action.node, action.at.us) for action in entry.actions if action.verb is Verb.BOOT)
    if isinstance(entry.source, Milestones):
        yield from ((each.node, each.at.us) for each in entry.source.reached if each.is_boot)


class _WorkByObject:
    """The listed actions by the name of what they acted on."""

    def __init__(self, deeds: Sequence[Entry]) -> None:
        work = ((action, deed) for deed in deeds for action in _actions_of(deed) if action.resource)
        by_name = group_by_key((action.resource.name, (action, deed)) for action, deed in work if action.resource)
        self._by_name = {
            name: SpanIndex(pairs, lambda pair: (pair[0].at.us, pair[0].last_us)) for name, pairs in by_name.items()
        }

    def carrier_of(self, state: Entry) -> Entry | None:
        """Return the row whose action brought a state about, if there is one for each of its objects."""
        carriers = (list(map(partial(self._find_carrier, state), names)) for names in _objects_of(state))
        return next((found[0] for found in carriers if found and all(found)), None)

    def _find_carrier(self, state: Entry, name: str) -> Entry | None:
        # A node or HA logs the effect of a request only with its next round, and a guest can be slow to start.
        is_start = state.kind is RowKind.RECOVERY and bool(state.guests)
        lag_us = SHUTDOWN_TIMEOUT_US if is_start else STEP_PAUSE_US
        work = self._by_name.get(name)
        last_us = max((state.at.us, *(each.end.us for each in state.findings if each.staggered and each.end)))
        nearby = work.touching(state.at.us - lag_us, last_us + TOGETHER_US) if work else ()
        return next((deed for action, deed in reversed(nearby) if _has_effect(action, state)), None)


def _actions_of(deed: Entry) -> list[Action]:
    return [*deed.actions, *(deed.source.stopped_guests if isinstance(deed.source, ListedActions) else ())]


def _objects_of(state: Entry) -> list[Sequence[str]]:
    """Return the names of the guests, services or nodes whose state has changed. A node also leaves with corosync."""
    of_tasks = [guest for finding in state.findings if finding.class_ == "task_failure" for guest in finding.guests]
    if state.guests or of_tasks:
        return [state.guests or of_tasks]
    if any(finding.class_ == "planned_shutdown" for finding in state.findings):
        return [state.nodes, ["corosync"]]
    return [services_of(state.findings)]


def services_of(findings: Sequence[Finding]) -> list[str]:
    """Return the services that were seen to fail, or else the units that the facts name."""
    seen = (observation.resource for finding in findings for observation in finding.observations)
    services = {resource.name for resource in seen if resource.kind is ResourceKind.SERVICE}
    units = {match.first.fields.get("unit", "") for finding in findings for match in finding.facts}
    return sorted(services or filter(None, units))


def _has_effect(action: Action, state: Entry) -> bool:
    """Return whether a change of state says no more than an action on its object at that time."""
    if not action.guest and state.nodes and action.node not in state.nodes:
        return False
    if state.kind is RowKind.RECOVERY:
        return action.verb in _RETURNS and action.has_succeeded is not False
    if action.has_succeeded is False and action.guest:
        # A reboot that fails to start its guest has stopped it.
        return _can_be_refusal(state.findings[0]) if state.findings else action.verb is Verb.REBOOT
    if not action.guest and action.verb is Verb.STOP:
        return True  # A daemon that was stopped has not failed.
    is_stop = isinstance(state.source, Milestones) or any(map(_is_plain_stop, state.findings))
    return is_stop and (action.verb in _STOPS or (action.verb is Verb.BACK_UP and not state.findings))


def _can_be_refusal(finding: Finding) -> bool:
    """Return whether a finding says no more than the row of a failed task. The headline has the origin of a lock."""
    return finding.class_ in ("task_failure", "stuck_lock") or is_failed_start(finding)


def _is_plain_stop(finding: Finding) -> bool:
    is_guest_down = finding.impact.effect == "down" and finding.headline.about == "guests"
    return finding.class_ in _CLASSES_OF_REQUESTS or (is_guest_down and not is_failed_start(finding))


def _with_effects(deed: Entry, states: Sequence[Entry]) -> Entry:
    """Return the row of an action with the weight of its effects, and with what their rules add."""
    return replace(
        deed,
        weight=min(entry.weight for entry in (deed, *states)),
        is_key=any(entry.is_key for entry in (deed, *states)),
        details=[details for state in states for details in state.details],
    )


def _without_boots(deeds: Sequence[Entry], states: Sequence[Entry]) -> Iterator[Entry]:
    """Yield the rows of actions, except those of the boots that are milestones."""
    reached = (each for state in states if isinstance(state.source, Milestones) for each in state.source.reached)
    boots_us = group_by_key((milestone.node, milestone.at.us) for milestone in reached if milestone.is_boot)
    for deed in deeds:
        boots = (action for action in deed.actions if action.verb is Verb.BOOT)
        if not any(abs(us - boot.at.us) <= STEP_PAUSE_US for boot in boots for us in boots_us[boot.node]):
            yield deed
