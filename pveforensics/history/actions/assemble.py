"""Joins the traces from all sources, so that each action has one record and, if possible, an actor."""

from collections.abc import Callable, Iterable, Iterator, Sequence

from msgspec.structs import replace

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.common.span_index import Span, SpanIndex
from pveforensics.history.actions import cluster, collected, commands, edits, nodes, tasks, unlocks, web
from pveforensics.history.actions.ha_rules import with_guests_of_rule
from pveforensics.history.actions.logins import sole_login
from pveforensics.history.actions.operation_traces import OperationTraces
from pveforensics.history.actions.resources import vmids_in
from pveforensics.history.actions.schedules import mark_scheduled
from pveforensics.history.episodes import end_of_logs_us
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Change
from pveforensics.model.actions import CRON_JOB, HA, Action, ActionTrace, Verb
from pveforensics.model.dependencies import Resource, ResourceKind
from pveforensics.timebase import FOREVER_US, MINUTE, SECOND

SOURCES: tuple[Callable[[TimelineIndex], Iterable[Action]], ...] = (
    commands.logged_commands,
    unlocks.find_unlocks,
    unlocks.find_unlocks_at_boot,
    tasks.find_tasks,
    tasks.find_aborts,
    tasks.find_refused_requests,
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
    collected.find_published_keys,
    collected.find_storage_commands,
    web.find_web_requests,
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

_SAME_EDIT_US = 10 * SECOND
"""On a busy node, a file is saved this long after its command, or this long before its request is logged."""

_IMPLIED_VERBS = {
    Verb.CHANGE: (Verb.SET, Verb.REMOVE, Verb.RESTART, Verb.RELOAD),
    Verb.DISABLE: (Verb.STOP, Verb.SHUT_DOWN),
    Verb.ENABLE: (Verb.START,),
    Verb.PAUSE: (Verb.HIBERNATE,),
    Verb.REBOOT: (Verb.START,),
    Verb.RESTART: (Verb.START, Verb.STOP),
    Verb.SHUT_DOWN: (Verb.STOP, Verb.REBOOT),
    Verb.STOP: (Verb.SHUT_DOWN, Verb.DISABLE),
}
_EDITS = (Verb.CHANGE, Verb.SET, Verb.REMOVE)
_HA_REQUESTS = (Verb.DISABLE, Verb.START, Verb.STOP)
"""What a change of the HA resource of a guest can turn out to be."""
_MOST_OPEN_CHAINS = 3
_SILENT_REMOVALS = ("ifdown ", "ip ", "kill ", "killall ", "mv ", "pkill ", "rm ", "umount ")
_HARMFUL_VERBS = (Verb.ABORT, Verb.BLOCK, Verb.MOVE, Verb.PAUSE, Verb.REMOVE, Verb.STOP, Verb.UNMOUNT)
_CONDITION = LazyPattern(r"&&|\|\||\b(?:if|while|until|case) ")
_WRITTEN_WITH = {
    ResourceKind.ACCOUNT: ("file:/etc/pve/user.cfg", "file:/etc/passwd", "file:/etc/shadow", "file:/etc/group"),
    ResourceKind.BACKUP_JOB: ("file:/etc/pve/jobs.cfg",),
    ResourceKind.GUEST: ("file:/etc/pve/ha/",),
    ResourceKind.HA_GROUP: ("file:/etc/pve/ha/",),
    ResourceKind.HA_RULE: ("file:/etc/pve/ha/",),
    ResourceKind.SERVICE: ("file:/etc/systemd/system/", "service:corosync-qdevice"),
    ResourceKind.STORAGE: ("file:/etc/pve/storage.cfg",),
}
"""The other resources on which an action on each kind leaves a trace."""
_EXECUTORS = ("", "root@pam", HA)
"""A command in a shell and a request to HA are carried out under these names, whoever asked."""


def find_actions(view: TimelineIndex, changes: Sequence[Change]) -> tuple[Action, ...]:
    """Return the actions of all nodes in order of time."""
    operations = OperationTraces(view)
    others = (trace for source in SOURCES for trace in source(view) if not operations.replaces(trace))
    worded = edits.with_deleted_images(edits.with_phrases(others, changes), changes)
    traces = [*operations.traces, *worded, *edits.actions_of_changes(view, changes)]
    collected_us = _end_of_collection_us(view)
    traces = [trace for trace in traces if trace.at.us <= collected_us]
    traces.sort(key=lambda trace: (_latest_us(trace), trace.trace))
    joined = [tasks.with_refusal(view, action) for action in _join_traces(traces, operations)]
    joined = [with_guests_of_rule(view, action) for action in joined]
    in_order = sorted(_without_side_effects(joined), key=lambda action: action.at.us)
    actions = list(edits.with_file_lines(view, in_order))
    return tuple(_with_inferred_actor(view, action) for action in mark_scheduled(view, actions))


def _end_of_collection_us(view: TimelineIndex) -> int:
    """Return when the last evidence was gathered, if that is known. A later time is that of a wrong clock or a copy."""
    outputs_us = [dump.at.us for dump in view.dumps("collect_manifest", "quorum_status") if dump.at]
    return max(end_of_logs_us(view), *outputs_us) + MINUTE if outputs_us else FOREVER_US


def _latest_us(trace: Action) -> int:
    """Return the latest time of a trace. The times of files are rounded down to the second."""
    return trace.at.us + SECOND - 1 if trace.trace is ActionTrace.FILE_TIME else trace.at.us


def _earliest_us(trace: Action) -> int:
    """Return the earliest time of a trace. The recorder sees an edit only with its next poll."""
    change = trace.change
    if change is None or change.after is None or change.is_time_exact:
        return trace.at.us
    return change.after.us if change.is_closely_dated else trace.at.us


def _join_traces(traces: Iterable[Action], operations: OperationTraces) -> Iterator[Action]:
    """Yield each action once, with the time and actor of its first trace and the result of its last."""
    chains: list[list[Action]] = []
    by_resource: dict[Resource | None, list[list[Action]]] = {}
    by_trace: dict[int, list[Action]] = {}
    for trace in traces:
        own = by_resource.setdefault(trace.resource, []) if trace.resource else []
        request = operations.request_of(trace)
        recorded = by_trace.get(id(request)) if request else None
        if chain := recorded or _open_chain(own, trace, is_decided=trace in operations):
            chain.append(trace)
        elif own and _was_saved_for(own[-1], trace):
            chain = own[-1]
            chain.insert(0, trace)
        else:
            chain = [trace]
            own.append(chain)
            chains.append(chain)
        by_trace[id(trace)] = chain
    return (_as_one_action(chain) for chain in chains if not _is_bare_cron_line(chain))


def _open_chain(chains: Sequence[list[Action]], trace: Action, *, is_decided: bool) -> list[Action] | None:
    """Return the recent action on its resource that a trace continues. Nearness never changes a decided requester."""
    # HA can take so long to notice a request that the next command comes first.
    count = _MOST_OPEN_CHAINS if trace.trace is ActionTrace.HA_STATE else 1
    for chain in reversed(chains[-count:]):
        has_other_requester = is_decided and chain[0].actor not in ("", trace.actor)
        if not has_other_requester and _continues(chain, trace):
            return chain
    return None


def _is_bare_cron_line(chain: Sequence[Action]) -> bool:
    """Return whether nothing shows that cron carried out a command, although that would have left a trace."""
    line = chain[0]
    is_bare = len(chain) == 1 and line.actor == CRON_JOB and line.trace is ActionTrace.REQUEST
    return is_bare and not _does_silent_harm(line)


def _does_silent_harm(line: Action) -> bool:
    """Return whether a script without conditions takes something away with a command that nothing logs."""
    takes_away = line.verb is Verb.BLOCK or line.command.startswith(_SILENT_REMOVALS)
    is_harmful = takes_away and line.verb in _HARMFUL_VERBS
    return is_harmful and not any(_CONDITION.search(cited.text) for cited in line.evidence)


def _continues(chain: Sequence[Action], trace: Action) -> bool:
    """Return whether a trace merely carries out what the earlier traces of its resource asked for."""
    first, last = chain[0], chain[-1]
    is_save_of_edit = trace.trace is ActionTrace.FILE_TIME and last.verb in _EDITS
    delay_us = _SAME_EDIT_US if is_save_of_edit else _DELAYS_US[trace.trace]
    if _earliest_us(trace) - last.last_us > delay_us or trace.actor not in (*_EXECUTORS, first.actor):
        return False
    if trace.trace is ActionTrace.FILE_TIME:
        return _has_saved(last, trace)
    is_ha_edit = first.verb is Verb.CHANGE and first.detail == cluster.IN_HA
    implied = _HA_REQUESTS if is_ha_edit else _IMPLIED_VERBS.get(first.verb, ())
    return trace.verb in (first.verb, *implied) and last.trace < trace.trace and last.has_succeeded is not False


def _has_saved(last: Action, file: Action) -> bool:
    """Return whether the time of a file is that of the trace before it."""
    if last.trace is ActionTrace.FILE_TIME:
        return file.at.us // SECOND == last.at.us // SECOND
    # A task saves its file before it ends, so a later time is the next attempt at a repair.
    return last.end is None or file.at.us <= last.end.us


def _was_saved_for(chain: Sequence[Action], request: Action) -> bool:
    """Return whether the web request for an edit follows a save that has no author. It is logged only when it ends."""
    is_web_edit = request.trace is ActionTrace.REQUEST and request.verb is Verb.CHANGE and not request.command
    is_bare_save = chain[0].trace is ActionTrace.FILE_TIME and not request.detail
    return is_web_edit and is_bare_save and request.at.us - chain[0].at.us <= _SAME_EDIT_US


def _as_one_action(chain: Sequence[Action]) -> Action:
    action = chain[0]
    for trace in chain[1:]:
        evidence = tuple(dict.fromkeys((*action.evidence, *trace.evidence)))
        action = replace(action, evidence=evidence, change=action.change or trace.change)
        if trace.trace is ActionTrace.FILE_TIME:
            continue
        if action.verb is Verb.CHANGE or trace.verb in (Verb.REBOOT, Verb.HIBERNATE):
            action = replace(action, verb=trace.verb, part=trace.part, detail=trace.detail, options=trace.options)
            action = replace(action, phrase=trace.phrase, logged_options=trace.logged_options)
        if trace.trace is ActionTrace.TASK:
            action = replace(action, node=trace.node, detail=trace.detail or action.detail)
        action = replace(action, end=trace.end or trace.at, has_succeeded=trace.has_succeeded)
        action = replace(action, error=trace.error, result_lines=trace.result_lines)
        action = replace(action, is_routine=action.is_routine or trace.is_routine)
        action = replace(action, is_unconfirmed_reboot=trace.is_unconfirmed_reboot)
    if action.command and [step.trace for step in chain[:2]] == [ActionTrace.REQUEST, ActionTrace.TASK]:
        action = replace(action, has_direct_task=True)
    return edits.with_compared_options(action, chain)


def _without_side_effects(actions: Sequence[Action]) -> Iterator[Action]:
    """Yield the actions, except for the traces that one of them left on other resources."""
    origins = (action for action in actions if action.resource and action.trace is not ActionTrace.FILE_TIME)
    by_time = SpanIndex(origins, _period_of_effects)
    for action in actions:
        is_anonymous = not action.actor and action.trace >= ActionTrace.EFFECT
        is_saved_file = action.change is not None and action.change.is_about("file")
        concurrent = by_time.around(action.at) if is_anonymous or is_saved_file else ()
        if not any(_has_left(origin, action) for origin in concurrent):
            yield action


def _period_of_effects(action: Action) -> Span:
    """Return when an action can have left traces. HA notices a request after its file was saved."""
    lead_us = cluster.HA_ROUND_US + SECOND if action.trace is ActionTrace.HA_STATE else 2 * SECOND
    return action.at.us - lead_us, action.last_us + 3 * SECOND


def _has_left(origin: Action, trace: Action) -> bool:
    """Return whether a trace is only what a program wrote or ran to carry out another action."""
    resource = origin.resource
    if resource is None or origin is trace or (trace.node and trace.node != origin.node):
        return False
    if trace.trace is ActionTrace.FILE_TIME and _is_of_same_file(origin, resource, trace):
        return True
    if trace.operands and origin.trace < ActionTrace.EFFECT:
        return _shares_operands(origin, trace)
    if resource.kind is ResourceKind.SERVICE and resource.name != "corosync":
        return origin.verb in (Verb.ENABLE, Verb.DISABLE) and trace.trace is ActionTrace.FILE_TIME
    is_outside_ha = bool(origin.guest) and not origin.is_ha_request
    return not is_outside_ha and str(trace.resource).startswith(_WRITTEN_WITH.get(resource.kind, ()))


def _is_of_same_file(origin: Action, target: Resource, save: Action) -> bool:
    """Return whether a save is that of a file which an action names, or of a setting in the file that it edited."""
    is_operand = save.resource is not None and save.resource.name in origin.operands
    return is_operand or (save.change is not None and bool(target.name) and save.change.file == target.name)


def _shares_operands(origin: Action, trace: Action) -> bool:
    is_work_on_disks = origin.guest and origin.verb is not Verb.START
    is_of_its_guest = is_work_on_disks and origin.guest.partition(":")[2] in vmids_in(trace.operands)
    return bool(is_of_its_guest) or not set(origin.operands).isdisjoint(trace.operands)


def _with_inferred_actor(view: TimelineIndex, action: Action) -> Action:
    """Return an action that names nobody with the account of the only login that can have been used."""
    if action.actor or action.is_scheduled or action.verb is Verb.BOOT:
        return action
    first_us = action.at.us - (cluster.HA_ROUND_US if action.trace is ActionTrace.HA_STATE else SECOND)
    node = "" if action.trace in (ActionTrace.HA_COMMAND, ActionTrace.HA_STATE) else action.node
    login = sole_login(view, node, first_us, _latest_us(action))
    if login is None:
        return action
    return replace(action, actor=login.user, login=login, evidence=(*action.evidence, *login.evidence))
