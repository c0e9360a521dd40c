"""Makes one row of each event, however many records report it."""

from collections.abc import Iterator, Mapping, Sequence
from functools import partial

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.common.span_index import SpanIndex
from pveforensics.incidents.action_index import INTERRUPTIONS
from pveforensics.incidents.comebacks import ComebackKind
from pveforensics.incidents.failures import is_failed_start
from pveforensics.incidents.incident_view import is_same_failure
from pveforensics.incidents.sequence.entries import (
    TOGETHER_US,
    Comebacks,
    Deeds,
    Entry,
    FailureEdge,
    Milestones,
    group_simultaneous,
)
from pveforensics.incidents.sequence.steps import STEP_PAUSE_US
from pveforensics.incidents.sequence.subjects import is_only_file_time
from pveforensics.index.by_node import group_neighbours
from pveforensics.model import Finding
from pveforensics.model.actions import SHUTDOWN_TIMEOUT_US, Action, Verb
from pveforensics.model.dependencies import ResourceKind
from pveforensics.model.sequence import RowKind
from pveforensics.timebase import MINUTE, SECOND, Meaning

_STOPS = frozenset((*INTERRUPTIONS, Verb.HIBERNATE, Verb.MIGRATE, Verb.RESTART, Verb.ROLL_BACK))
_RETURNS = frozenset((Verb.START, Verb.REBOOT, Verb.RESET, Verb.RESTART, Verb.RESUME, Verb.MIGRATE, Verb.UNLOCK))
_CLASSES_OF_REQUESTS = ("planned_shutdown", "guest_stopped")
_CLASSES_OF_CONNECTIONS = ("network_failure", "node_lost", "quorum_loss")


def join_with_actions(states: Sequence[Entry], deeds: Sequence[Entry]) -> list[Entry]:
    """Return all rows, without the changes of state that are the very effect of a listed action."""
    work = _WorkByObject(deeds)
    failed = {each.id: deed for deed in deeds if isinstance(deed.source, Deeds) for each in deed.source.failures}
    carriers = {
        state: _find_failed_task(state, failed) or work.carrier_of(state) or _find_same_line(state, deeds)
        for state in states
    }
    carried = group_by_key((carrier, state) for state, carrier in carriers.items() if carrier)
    boots = [state for state in states if isinstance(state.source, Milestones) and state.source.reached[0].is_boot]
    own = [deed for deed in deeds if not _is_boot_among(deed, boots)]
    return [*(_with_effects(deed, carried[deed]) for deed in own), *(each for each in states if not carriers[each])]


def _find_failed_task(state: Entry, by_finding: Mapping[str, Entry]) -> Entry | None:
    is_start = state.kind is RowKind.FAILURE and len(state.findings) == 1
    return by_finding.get(state.findings[0].id) if is_start else None


def _find_same_line(state: Entry, deeds: Sequence[Entry]) -> Entry | None:
    """Return the row of an action that the sentence of a story is about."""
    simultaneous = (deed for deed in deeds if state.source is None and abs(deed.at.us - state.at.us) <= SECOND)
    return next((deed for deed in simultaneous if _shares_source(deed, state)), None)


def _shares_source(deed: Entry, state: Entry) -> bool:
    """Return whether two rows cite one line, or if one is the time of a file, whether the other cites that file."""
    files = {action.resource.name for action in deed.actions if action.resource and is_only_file_time(action)}
    cites_file = any(line.path.endswith(name) for line in state.evidence for name in files)
    return cites_file or not set(deed.evidence).isdisjoint(state.evidence)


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
    return [*deed.actions, *(deed.source.stopped_guests if isinstance(deed.source, Deeds) else ())]


def _objects_of(state: Entry) -> list[Sequence[str]]:
    """Return the names of the guests, services or nodes whose state has changed. A node also leaves with corosync."""
    if guests := state.guests or [
        name for each in state.findings if each.class_ == "task_failure" for name in each.guests
    ]:
        return [guests]
    if any(finding.class_ == "planned_shutdown" for finding in state.findings):
        return [state.nodes, ["corosync"]]
    seen = (observation.resource for finding in state.findings for observation in finding.observations)
    return [sorted({resource.name for resource in seen if resource.kind is ResourceKind.SERVICE})]


def _has_effect(action: Action, state: Entry) -> bool:
    """Return whether a change of state says no more than an action on its object at that time."""
    if not action.guest and state.nodes and action.node not in state.nodes:
        return False
    if state.kind is RowKind.RECOVERY:
        return action.verb in _RETURNS and action.has_succeeded is not False
    if action.has_succeeded is False and action.guest:
        return bool(state.findings) and _can_be_refusal(state.findings[0], action)
    if not action.guest and action.verb is Verb.STOP:
        return True  # A daemon that was stopped has not failed.
    is_stop = isinstance(state.source, Milestones) or any(map(_is_plain_stop, state.findings))
    return is_stop and (action.verb in _STOPS or (action.verb is Verb.BACK_UP and not state.findings))


def _can_be_refusal(finding: Finding, task: Action) -> bool:
    """Return whether a finding reports that a task failed, and not what that left behind."""
    is_of_task = finding.class_ == "task_failure" or is_failed_start(finding)
    return is_of_task or (finding.class_ == "stuck_lock" and task.verb is Verb.START)


def _is_plain_stop(finding: Finding) -> bool:
    is_guest_down = finding.impact.effect == "down" and finding.headline.about == "guests"
    return finding.class_ in _CLASSES_OF_REQUESTS or (is_guest_down and not is_failed_start(finding))


def _with_effects(deed: Entry, states: Sequence[Entry]) -> Entry:
    """Return the row of an action with the weight of its effects, and with what their stories add."""
    weight = min((deed.weight, *(state.weight for state in states)))
    # A story knows the content of a file, of which the action has only the time.
    has_content = not any(map(is_only_file_time, deed.actions))
    sentences = (sentence for state in states for sentence in state.sentences)
    remarks = [sentence for sentence in sentences if not (sentence.row_text and has_content)]
    return replace(deed, weight=weight, sentences=remarks)


def _is_boot_among(deed: Entry, boots: Sequence[Entry]) -> bool:
    booted = [action for action in deed.actions if action.verb is Verb.BOOT]
    known = ((boot, action) for boot in boots for action in booted if action.node in boot.nodes)
    return any(abs(boot.at.us - action.at.us) <= STEP_PAUSE_US for boot, action in known)


def join_returns(entries: Sequence[Entry]) -> list[Entry]:
    """Return the rows with only the furthest step of each return to the cluster, and each return only once."""
    ends = [entry for entry in entries if entry.kind is RowKind.RECOVERY]
    covered = set(_find_covered_returns(ends))
    connections = ((end.at, end) for end in ends if end not in covered and _stage_of_return(end))
    for _, together in group_simultaneous(connections, lambda one, other: bool({*one.nodes} & {*other.nodes})):
        furthest = max(together, key=lambda end: (_stage_of_return(end), len(end.nodes)))
        covered.update(end for end in together if end is not furthest)
    return [entry for entry in entries if entry not in covered]


def _find_covered_returns(ends: Sequence[Entry]) -> Iterator[Entry]:
    """Yield the comebacks that the end of a finding or a milestone reports too, unless they say more."""
    others = SpanIndex((end for end in ends if not isinstance(end.source, Comebacks)), lambda end: (end.at.us,) * 2)
    for end in ends:
        if not isinstance(end.source, Comebacks):
            continue
        back = end.source.returns[-1]
        simultaneous = others.around(end.at, TOGETHER_US)
        if back.missing_port:
            yield from (other for other in simultaneous if _stage_of_return(other))
        elif simultaneous and back.kind is not ComebackKind.ONE_INSTANCE:
            yield end


def _stage_of_return(end: Entry) -> int:
    """Return how far a node has come with a row, from its network to its quorum, or 0 for any other return."""
    if end.guests:
        return 0
    if isinstance(end.source, Milestones):
        reached = end.source.reached[0]
        stage = len(_CLASSES_OF_CONNECTIONS) if reached.is_return_of_quorum else len(_CLASSES_OF_CONNECTIONS) - 1
        return 0 if reached.is_boot else stage
    classes = [finding.class_ for finding in end.findings if finding.class_ in _CLASSES_OF_CONNECTIONS]
    return _CLASSES_OF_CONNECTIONS.index(classes[0]) + 1 if classes else 0


def join_neighbors(entries: Sequence[Entry]) -> Iterator[Entry]:
    """Yield the rows, which are in order, with one for the same change on several nodes within a minute."""
    for first, *others in group_neighbours(entries, _is_same_change):
        if not (others and first.edge):
            yield first
            continue
        alike = (first, *others)
        findings = [finding for entry in alike for finding in entry.findings]
        # Each of them holds by the time of the last one.
        at = others[-1].at.meant_as(Meaning.DETECTED) if first.at.meaning.is_latest else first.at
        yield replace(
            first,
            at=at,
            source=FailureEdge(first.edge, findings),
            nodes=tuple(node for entry in alike for node in entry.nodes),
            evidence=tuple(line for entry in alike for line in entry.evidence[:1]),
            weight=min(entry.weight for entry in alike),
        )


def _is_same_change(group: Sequence[Entry], entry: Entry) -> bool:
    first = group[0]
    if not (first.findings and entry.findings) or first.edge is not entry.edge or first.sentences or entry.sentences:
        return False
    is_elsewhere = all(set(entry.nodes).isdisjoint(other.nodes) for other in group)
    is_soon = entry.at.us - first.at.us < MINUTE
    return is_elsewhere and is_soon and is_same_failure(first.findings[0], entry.findings[0])
