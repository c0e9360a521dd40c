"""Joins the traces from all sources, so that each action has one record and, if possible, an actor."""

from collections.abc import Callable, Iterable, Iterator, Sequence

from msgspec.structs import replace

from pveforensics.history.actions import cluster, collected, commands, edits, nodes, tasks
from pveforensics.history.actions.logins import logins_at
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Change
from pveforensics.model.actions import HA, Action, ActionTrace, Verb
from pveforensics.model.dependencies import Resource
from pveforensics.timebase import SECOND

SOURCES: tuple[Callable[[TimelineIndex], Iterable[Action]], ...] = (
    commands.find_commands,
    commands.find_unlocks,
    tasks.find_tasks,
    tasks.find_aborts,
    edits.find_guest_updates,
    edits.find_saved_guest_files,
    cluster.find_ha_requests,
    cluster.find_forced_votes,
    nodes.find_unit_actions,
    nodes.find_unmounts,
    nodes.find_mounts,
    nodes.find_power_actions,
    collected.find_changed_files,
    collected.find_changed_paths,
    collected.find_granted_permissions,
    collected.find_network_runs,
    collected.find_storage_commands,
    collected.find_web_requests,
    collected.find_monitor_resumes,
    collected.find_updates_without_journal,
)
"""Each source yields what it sees, even if another one shows the same action."""

_DELAYS_US = {
    ActionTrace.REQUEST: 0,
    ActionTrace.DELEGATING_TASK: 30 * SECOND,
    ActionTrace.HA_COMMAND: 30 * SECOND,
    ActionTrace.HA_STATE: 30 * SECOND,
    ActionTrace.TASK: 30 * SECOND,
    ActionTrace.EFFECT: 20 * SECOND,
    ActionTrace.FILE_TIME: 5 * SECOND,
}
"""How long each trace can take to appear after the previous one. The HA services work in rounds of ten seconds."""

_IMPLIED_VERBS = {
    Verb.CHANGE: (Verb.SET, Verb.REMOVE, Verb.RESTART, Verb.RELOAD),
    Verb.DISABLE: (Verb.STOP, Verb.SHUT_DOWN),
    Verb.ENABLE: (Verb.START,),
    Verb.REBOOT: (Verb.START,),
    Verb.RESTART: (Verb.START, Verb.STOP),
    Verb.SHUT_DOWN: (Verb.STOP, Verb.REBOOT),
    Verb.STOP: (Verb.SHUT_DOWN, Verb.DISABLE),
}
_EXECUTORS = ("", "root@pam", HA)
"""A command in a shell and a request to HA are carried out under these names, whoever asked."""


def find_actions(view: TimelineIndex, changes: Sequence[Change]) -> tuple[Action, ...]:
    """Return the actions of all nodes in order of time."""
    traces = [trace for source in SOURCES for trace in source(view)]
    traces += edits.actions_of_changes(changes)
    traces.sort(key=lambda trace: (_latest_us(trace), trace.trace))
    actions = (_with_inferred_actor(view, action) for action in _join_traces(traces))
    return tuple(sorted(actions, key=lambda action: action.at.us))


def _latest_us(trace: Action) -> int:
    """Return the latest time of a trace. The times of files are rounded down to the second."""
    return trace.at.us + SECOND - 1 if trace.trace is ActionTrace.FILE_TIME else trace.at.us


def _join_traces(traces: Iterable[Action]) -> Iterator[Action]:
    """Yield each action once, with the time and actor of its first trace and the result of its last."""
    chains: list[list[Action]] = []
    newest: dict[Resource | None, list[Action]] = {}
    for trace in traces:
        chain = newest.get(trace.resource) if trace.resource else None
        if chain and _is_part_of(chain[-1], trace):
            continue
        if chain and _continues(chain, trace):
            chain.append(trace)
        else:
            newest[trace.resource] = [trace]
            chains.append(newest[trace.resource])
    return map(_as_one_action, chains)


def _is_part_of(task: Action, trace: Action) -> bool:
    """Return whether a running migration or backup started, stopped or resumed its guest."""
    is_step = trace.verb in (Verb.START, Verb.STOP, Verb.SHUT_DOWN, Verb.RESUME) and trace.actor in ("", "root@pam")
    is_running = task.verb in (Verb.MIGRATE, Verb.BACK_UP) and trace.at.us <= task.last_us
    return is_step and is_running and trace.has_succeeded is True


def _continues(chain: Sequence[Action], trace: Action) -> bool:
    """Return whether a trace merely carries out what the earlier traces of its resource asked for."""
    first, last = chain[0], chain[-1]
    if trace.at.us - last.last_us > _DELAYS_US[trace.trace] or trace.actor not in (*_EXECUTORS, first.actor):
        return False
    if trace.trace is ActionTrace.FILE_TIME:
        if last.trace is ActionTrace.FILE_TIME:
            return trace.at.us // SECOND == last.at.us // SECOND and not (trace.change and trace.change.key)
        # A task saves its file before it ends, so a later time is the next attempt at a repair.
        return last.end is None or trace.at.us <= last.end.us
    is_same_verb = first.verb in (trace.verb, Verb.RUN) or trace.verb in _IMPLIED_VERBS.get(first.verb, ())
    return is_same_verb and last.trace < trace.trace and last.has_succeeded is not False


def _as_one_action(chain: Sequence[Action]) -> Action:
    action = chain[0]
    for trace in chain[1:]:
        evidence = tuple(dict.fromkeys((*action.evidence, *trace.evidence)))
        action = replace(action, evidence=evidence, change=action.change or trace.change)
        if trace.trace is ActionTrace.FILE_TIME:
            continue
        if action.verb in (Verb.CHANGE, Verb.RUN) or trace.verb is Verb.REBOOT:
            action = replace(action, verb=trace.verb, part=trace.part, detail=trace.detail)
        if trace.trace is ActionTrace.TASK:
            action = replace(action, node=trace.node, detail=trace.detail or action.detail)
        action = replace(action, end=trace.end or trace.at, has_succeeded=trace.has_succeeded)
        action = replace(action, is_routine=action.is_routine or trace.is_routine)
    return action


def _with_inferred_actor(view: TimelineIndex, action: Action) -> Action:
    """Return an action that names nobody with the only account that was logged in then, if there is one."""
    if action.actor or action.verb is Verb.BOOT:
        return action
    first_us = action.at.us - (cluster.HA_ROUND_US if action.trace is ActionTrace.HA_STATE else SECOND)
    node = "" if action.trace in (ActionTrace.HA_COMMAND, ActionTrace.HA_STATE) else action.node
    logins = logins_at(view, node, first_us, _latest_us(action))
    if len({(login.user, login.address) for login in logins}) != 1:
        return action
    login = logins[-1]
    return replace(action, actor=login.user, login=login, evidence=(*action.evidence, *login.evidence))
