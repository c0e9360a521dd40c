"""Evaluates a clause on the facts. The result is Holds with evidence, DoesNotHold, or CannotTell with a reason."""

import math
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from itertools import chain, islice
from typing import Any, NamedTuple

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.findings.conditions import UNKNOWN, Passes, check_fields, fill_tests
from pveforensics.findings.context import (
    CLEAR,
    EVERYTHING,
    DoesNotHold,
    Holds,
    Result,
    RuleContext,
    TimeWindow,
    describe_missing_input,
    resolve_window,
)
from pveforensics.findings.index import CannotTell, FactIndex, FactMatch, FactsByNode, NodeFacts, start_us
from pveforensics.findings.resources import are_unrelated_facts
from pveforensics.rulepack import clauses
from pveforensics.rulepack.clauses import Clause, Where
from pveforensics.timebase import SECOND

_DUMP_NAMES = {
    "bonding": "copy of /proc/net/bonding",
    "ceph_status": "output of `ceph status`",
    "chrony_sources": "output of `chronyc sources`",
    "chrony_tracking": "output of `chronyc tracking`",
    "df": "output of `df`",
    "ha_status": "output of `ha-manager status`",
    "iscsi_sessions": "output of `iscsiadm -m session -P 1`",
    "link_status": "output of `corosync-cfgtool -n`",
    "link_settings": "output of `ethtool`",
    "meminfo": "copy of /proc/meminfo",
    "memory_total": "output of `free` or `top`",
    "module_options": "configuration in /etc/modprobe.d",
    "pressure": "copy of /proc/pressure",
    "processes": "output of `ps`",
    "report_failure": "failed command in the output of `pvereport`",
    "shell_failure": "failed command in a terminal session",
    "timedatectl": "output of `timedatectl`",
    "upgrade_check": "output of an upgrade checker such as `pve8to9`",
    "zpool_status": "output of `zpool status`",
}


def evaluate(clause: Clause, context: RuleContext) -> Result:
    """Return whether a clause holds, does not hold or cannot be checked."""
    window = resolve_window(_span_of(clause), context.bound)
    # The window depends on an optional step without a match, so the clause shares that step's result.
    if isinstance(window, str):
        return context.missing.get(window, CLEAR)
    return _EVALUATORS[type(clause)](clause, window, context)


def holds(clause: Clause, context: RuleContext) -> bool:
    """Return whether a clause holds, without collecting evidence.

    An `any` clause stops at the first part that holds, which matters if it is evaluated for each of thousands of lines.
    """
    if isinstance(clause, clauses.AnyClause):
        return any(holds(part, context) for part in clause.parts)
    return isinstance(evaluate(clause, context), Holds)


def find_matches(clause: Clause, context: RuleContext) -> tuple[FactMatch, ...]:
    """Return the events or intervals that match a clause, or nothing if it does not hold or cannot be checked."""
    answer = evaluate(clause, context)
    return answer.matches if isinstance(answer, Holds) else ()


def _span_of(clause: Clause) -> clauses.ClauseWindow | None:
    """Return the window of a clause, or None if it applies at all times or leaves the window to its parts."""
    return getattr(clause.inner if isinstance(clause, clauses.ThresholdClause) else clause, "between", None)


def _is_node_selected(node: str, on: str, context: RuleContext, *, seen: bool = False) -> bool:
    """Return whether the `on` key of a clause (`same`, `other` or `any`) selects a node.

    `same` and `other` refer to `context.node`, the node being examined. Without one, every node is selected. With
    `seen`, `other` also selects nodes that appear only in the logs of their peers, such as `node2`.
    """
    if on == "any" or not context.node:
        return True
    if on == "other":
        return node != context.node and (seen or node in context.facts.node_set)
    return node == context.node


def _means_own_node(on: str, context: RuleContext) -> bool:
    return bool(context.node) and on not in ("any", "other")


def _nodes_meant(on: str, context: RuleContext) -> Iterator[str]:
    """Yield the nodes that `on` selects, the own node first. It is lazy because callers stop early."""
    own, index = context.node, context.facts
    if _means_own_node(on, context) or (on == "any" and own in index.node_set):
        yield own
    if not _means_own_node(on, context):
        yield from (node for node in index.nodes if node != own)


def missing_coverage(on: str, window: TimeWindow, context: RuleContext, *, peers: bool = False) -> CannotTell | None:
    """Return why the logs of the selected nodes do not cover the window, or None if they do.

    With `peers`, it is enough that the log of any one node covers it.
    """
    # The first step of every rule asks this about all times.
    if window is EVERYTHING:
        answers, key = context.facts.overall_coverage, (on, context.node, peers)
        if key not in answers:
            answers[key] = _find_missing_coverage(on, window, context, peers=peers)
        return answers[key]
    return _find_missing_coverage(on, window, context, peers=peers)


def _find_missing_coverage(on: str, window: TimeWindow, context: RuleContext, *, peers: bool) -> CannotTell | None:
    index = context.facts
    low = window.low.us
    high = window.high.us
    scope = "any" if peers else on
    if _means_own_node(scope, context) and index.covers(context.node, low, high):
        return None
    if next(_nodes_meant(scope, context), None) is None:
        missing = "log of another node" if on == "other" else "complete log of any node"
        return CannotTell(describe_missing_input(missing), context.node)
    if peers and any(index.covers(node, low, high) for node in index.extent if node):
        return None
    node = next((node for node in _nodes_meant(scope, context) if not index.covers(node, low, high)), None)
    if node is None:
        return None
    if node in index.extent:
        reason = f"the check needs log lines of {node} from before, after or between the periods provided"
        return CannotTell(reason, node)
    return CannotTell(index.describe_missing_log(node), node)


def _evaluate_event(clause: clauses.EventClause, window: TimeWindow, context: RuleContext) -> Result:
    found = _find_events(clause, window, context, max(context.limit, clause.count))
    if sum(match.count for match in found) >= clause.count:
        return Holds(found)
    return _not_found(clause.on, window, context, clause.kinds)


def _find_events(
    clause: clauses.EventClause, window: TimeWindow, context: RuleContext, limit: int | None = None
) -> tuple[FactMatch, ...]:
    facts_of_nodes = _facts_of_kinds(context.facts.events, clause.kinds, clause.on, context)
    if not facts_of_nodes:
        return ()
    where = fill_tests(clause.where, context.sentence_words)

    def passing(match: FactMatch) -> bool:
        has_fields = check_fields(where, match.fields, match.logged) is Passes.YES
        return has_fields and not (clause.dependency and _is_unrelated(match, context))

    return _ordered(facts_of_nodes, window, where, passing, clause.pick, limit)


def _is_unrelated(match: FactMatch, context: RuleContext) -> bool:
    """Return whether a match is about a thing that is known to be independent of that of the rule's first step."""
    first = next(iter(context.bound.values()), None)
    return first is not None and are_unrelated_facts(context.facts.dependencies, first, match)


def _facts_of_kinds(
    facts: FactsByNode, kinds: Sequence[str], on: str, context: RuleContext, *, seen: bool = False
) -> Sequence[NodeFacts]:
    """Return the facts of these kinds on the nodes that `on` selects. `_is_node_selected` explains `seen`."""
    if facts.keys.isdisjoint(kinds):  # Most rules look for something that the bundle does not have.
        return []
    if _means_own_node(on, context):
        return facts.on_node(tuple(kinds), context.node)
    of_all_nodes = chain.from_iterable(facts.by_node(kind).items() for kind in kinds)
    return [each for node, each in of_all_nodes if _is_node_selected(node, on, context, seen=seen)]


def _evaluate_snapshot(clause: clauses.SnapshotClause, window: TimeWindow, context: RuleContext) -> Result:
    """Return Holds with the command output that passes the tests of the clause.

    The result is CannotTell if the bundle has no such output, or if nothing passes and the output is truncated.
    """
    facts_of_nodes = _facts_of_kinds(context.facts.snapshots, clause.kinds, clause.on, context)
    if not facts_of_nodes:
        return CannotTell(describe_missing_input(" or ".join(map(_describe_dump, clause.kinds))), context.node)
    where, rows = (fill_tests(tests, context.sentence_words) for tests in (clause.where, clause.rows))

    def passing(match: FactMatch) -> bool:
        has_row = not rows or any(check_fields(rows, row) is Passes.YES for row in match.rows)
        return has_row and check_fields(where, match.fields) is Passes.YES

    found = _ordered(facts_of_nodes, window, where, passing, clause.pick, context.limit)
    if rows:
        found = tuple(_citing_rows(match, rows) for match in found)
    if found:
        return Holds(found)
    dumps = (match for facts in facts_of_nodes for match in (*facts.dated, *facts.undated))
    is_any_cut = not context.facts.cut_lists.isdisjoint(clause.kinds)
    if is_any_cut and (cut := next((match for match in dumps if "is_cut" in match.fields), None)):
        return CannotTell(f"the {_describe_dump(cut.what)} in the bundle is truncated", context.node)
    return CLEAR


def _citing_rows(match: FactMatch, tests: Where) -> FactMatch:
    """Return the match with the rows that pass as its evidence, because the first line of a dump proves nothing."""
    if match.dump is None:
        return match
    rows = (row for row in match.rows if check_fields(tests, row) is Passes.YES)
    lines = filter(None, map(match.dump.line_of_row, islice(rows, 3)))
    return replace(match, evidence=tuple(dict.fromkeys(lines)))


def _describe_dump(kind: str) -> str:
    return _DUMP_NAMES.get(kind) or f"output of {kind}"


def _ordered(
    facts_of_nodes: Sequence[NodeFacts],
    window: TimeWindow,
    where: Where,
    passing: Callable[[FactMatch], bool],
    pick: str,
    limit: int | None,
) -> tuple[FactMatch, ...]:
    """Return up to `limit` matches in the window that pass, the earliest or the latest first as `pick` says.

    `passing` decides, and must include the tests of `where`. Here, `where` only narrows the search.
    """
    if window.bounded:  # Most windows have nothing in them, which is cheap to find out.
        first_us, last_us = window.widest
        facts_of_nodes = [facts for facts in facts_of_nodes if facts.has_any_between(first_us, last_us)]
    if not facts_of_nodes:
        return ()
    backwards = pick == "last"
    # The `in` tests select the candidates. Unknown values are kept, because `passing` may report them as doubts.
    selections = [(name, frozenset((*test.values, UNKNOWN))) for name, test in where if test.op == "in"]
    rows: list[FactMatch] = []
    for facts in facts_of_nodes:
        # Narrowing by value first is faster, because a rule often looks for one job among thousands.
        candidates = facts
        for name, values in selections:
            candidates = candidates.with_values(name, values)
        rows.extend(islice(filter(passing, _in_window(candidates, window, backwards=backwards)), limit))
    return tuple(sorted(rows, key=start_us, reverse=backwards)[:limit])


def _in_window(facts: NodeFacts, window: TimeWindow, *, backwards: bool) -> Iterator[FactMatch]:
    """Return the facts in a window, the earliest first or, with `backwards`, the latest first."""
    if window.undated:
        return filter(window.is_in_file_order, facts.without_time())
    near = facts.overlapping(*window.widest, backwards=backwards)
    # An undated fact fits only a window that is open on both sides.
    return filter(window.holds, near) if window.bounded else chain(near, facts.undated)


def _not_found(
    on: str, window: TimeWindow, context: RuleContext, kinds: Sequence[str] = (), *, peers: bool = False
) -> Result:
    """Return the result of a clause that had no match in its window.

    This is CLEAR (it does not hold) only if the absence is proven. It is CannotTell if an event of these `kinds` has no
    timestamp, if the window has no time, or if the logs of the nodes that `on` selects do not cover the window. With
    `peers`, the log of any one node is enough.
    """
    if window.bounded and any(facts.undated for facts in _facts_of_kinds(context.facts.events, kinds, on, context)):
        return CannotTell("a relevant log line has no timestamp", context.node)
    if window.undated:
        return CannotTell("the time of the related event is unknown", context.node)
    return missing_coverage(on, window, context, peers=peers) or CLEAR


def _evaluate_state(clause: clauses.StateClause, window: TimeWindow, context: RuleContext) -> Result:
    """Return Holds if enough intervals of the states pass the clause, or else whether their absence is proven.

    An interval that might pass gives CannotTell. A state with `shown_by` comes from files or command output, so its
    absence is proven by having those in full. For any other state, the logs must cover the window.
    """
    facts_of_nodes = _facts_of_kinds(context.facts.states, clause.states, clause.on, context, seen=True)
    where = fill_tests(clause.where, context.sentence_words) if facts_of_nodes else ()
    doubts: list[CannotTell] = []

    def passing(match: FactMatch) -> bool:
        if clause.dependency and _is_unrelated(match, context):
            return False
        answer = _state_answer(clause, where, match, context.facts)
        if isinstance(answer, CannotTell):
            doubts.append(answer)
        return isinstance(answer, Holds)

    found = _ordered(facts_of_nodes, window, where, passing, clause.pick, max(context.limit, clause.count))
    if len(found) >= clause.count:
        return Holds(found)
    if doubts:
        return doubts[0]
    if clause.shown_by:
        names = " or ".join(sorted(clause.shown_by.values()))
        if not context.facts.cut_lists.isdisjoint(clause.shown_by):
            return CannotTell(f"the {names} in the bundle is truncated", context.node)
        is_shown = any(map(context.facts.holds, clause.shown_by))
        return CLEAR if is_shown else CannotTell(describe_missing_input(names), context.node)
    return _not_found(clause.on, window, context, peers=clause.seen_by_peers)


def _state_answer(clause: clauses.StateClause, where: Where, match: FactMatch, index: FactIndex) -> Result:
    """Return whether an interval passes the field tests and the duration limits of a state clause."""
    fields_result = check_fields(where, match.fields, match.logged, doubtful=True)
    duration_result = _lasts_long_enough(clause, match, index) if fields_result is not Passes.NO else CLEAR
    if fields_result is Passes.MAYBE and not isinstance(duration_result, DoesNotHold):
        return CannotTell(match.doubt or "the log does not contain enough detail", match.node)
    return duration_result


def _lasts_long_enough(clause: clauses.StateClause, match: FactMatch, index: FactIndex) -> Result:
    """Return whether the duration of a state is within the `min` and `max` of a clause.

    If an edge is unknown, only the shortest possible duration is known. That can satisfy `min`, but never `max`.
    """
    if clause.min_s is None and clause.max_s is None:
        return Holds()
    seconds = _shortest_duration_s(match, index)
    if seconds is None:
        return CannotTell("the duration is unknown", match.node)
    if clause.max_s is not None and seconds > clause.max_s:
        return CLEAR
    is_too_short = clause.min_s is not None and seconds < clause.min_s
    has_open_edge = match.start is None or match.end is None
    if has_open_edge and (is_too_short or clause.max_s is not None):
        return CannotTell("the duration is unknown, because the start or the end was not detected", match.node)
    return CLEAR if is_too_short else Holds()


def _shortest_duration_s(match: FactMatch, index: FactIndex) -> float | None:
    """Return the duration of a state with the edges of the log in place of unknown ones, or None if it has no log."""
    log_start, log_end = index.extent.get(match.node, (None, None))
    start = match.start.us if match.start else log_start
    end = log_end
    if match.end:
        end = match.end.us
    elif match.start:
        end = index.lasts_until(match, match.start)
    if start is None or end is None:
        return None
    return (end - start) / SECOND


def _evaluate_absence(clause: clauses.AbsenceClause, _: TimeWindow, context: RuleContext) -> Result:
    """Return Holds if none of the inner clauses holds, and CLEAR if one does.

    An inner clause that cannot be checked gives CannotTell, unless the absence is `best_effort`. A window that depends
    on a step without a match gives CannotTell in any case.
    """
    parts = clause.inner.parts if isinstance(clause.inner, clauses.AnyClause) else (clause.inner,)
    doubt: CannotTell | None = None
    for part in parts:
        result = evaluate(part, replace(context, limit=1))
        if isinstance(result, Holds):
            return CLEAR
        if isinstance(resolve_window(_span_of(part), context.bound), str):
            return CannotTell("the event that starts the period in question was not found", context.node)
        if isinstance(result, CannotTell):
            doubt = doubt or result
    return doubt if doubt and not clause.best_effort else Holds()


def _evaluate_threshold(clause: clauses.ThresholdClause, window: TimeWindow, context: RuleContext) -> Result:
    """Return Holds with one match for each series of events on one node that reaches the threshold."""
    events = _find_events(clause.inner, window, context)
    alike = group_by_key(((match.node, match.whole_fields.get(clause.for_each, "")), match) for match in events)
    runs = [run for matches in alike.values() for run in _find_runs(matches, clause, context.facts)]
    if runs:
        return Holds(tuple(sorted(runs, key=start_us)))
    return missing_coverage(clause.inner.on, window, context) or CLEAR


def _find_runs(matches: Sequence[FactMatch], clause: clauses.ThresholdClause, index: FactIndex) -> list[FactMatch]:
    """Return one match for each series of a node's events that reaches the threshold of the clause.

    If there is no such series, a clause can accept the lower count `in_excerpt`. That count applies only to events with
    too little log around them to show whether they repeated. If no event has a time, all count as one series.
    """
    dated = [match for match in matches if match.start is not None]
    runs = list(_crowded_runs(dated, clause))
    if not runs and clause.in_excerpt:
        partial = [match for match in dated if not _is_surrounded_by_log(match, clause.within_s, index)]
        runs = list(_crowded_runs(partial, replace(clause, count=clause.in_excerpt)))
        if not dated and sum(match.count for match in matches) >= clause.in_excerpt:
            runs = [matches]
    return [FactMatch.of_run(tuple(run)) for run in runs]


def _is_surrounded_by_log(match: FactMatch, within_s: float, index: FactIndex) -> bool:
    """Return whether a complete log shows enough time on one side of a line to reveal its repetitions."""
    at, reach = start_us(match), within_s * SECOND / 2
    first, last = index.extent.get(match.node, (at, at))
    return first <= at <= last and max(at - first, last - at) >= reach


class _TimedLines(NamedTuple):
    """A number of lines that were logged at one time, and the position of the match that they belong to."""

    us: float
    position: int
    number: int


def _crowded_runs(matches: Sequence[FactMatch], clause: clauses.ThresholdClause) -> Iterator[Sequence[FactMatch]]:
    """Yield the series of matches that reach a threshold.

    A window of `within_s` seconds slides over the lines. Overlapping windows with enough lines form one series.
    """
    lines: list[_TimedLines] = []
    for position, match in enumerate(matches):
        lines += (_TimedLines(us, position, number) for us, number in _spread_lines(match))
    lines.sort()
    values = [match.whole_fields.get(clause.distinct, "") for match in matches]

    runs: list[range] = []
    first = 0
    inside: Counter[str] = Counter()
    for last, line in enumerate(lines):
        inside[values[line.position]] += line.number
        while line.us - lines[first].us > clause.within_s * SECOND:
            inside[values[lines[first].position]] -= lines[first].number
            first += 1
        distinct = (times > 0 for value, times in inside.items() if value)
        amount = sum(distinct) if clause.distinct else inside.total()
        if amount >= clause.count:
            extends_last_run = bool(runs) and first < runs[-1].stop
            start = runs.pop().start if extends_last_run else first
            runs.append(range(start, last + 1))

    for run in runs:
        positions = {lines[index].position for index in run}
        yield [matches[position] for position in sorted(positions)]


def _spread_lines(match: FactMatch) -> Iterator[tuple[float, int]]:
    """Yield the times of a match's lines, each with the number of lines at that time.

    Repeated lines that were counted over more than a minute are assumed to be evenly spaced.
    """
    length_us = match.end.us - start_us(match) if match.end else 0
    # The lines are divided as evenly as possible into one batch for every 30 seconds.
    batch_count = min(match.count, math.ceil(length_us / (30 * SECOND))) if length_us > 60 * SECOND else 1
    for batch in range(batch_count):
        at_us = start_us(match) + length_us * batch / max(1, batch_count - 1)
        yield at_us, match.count * (batch + 1) // batch_count - match.count * batch // batch_count


def _evaluate_setting(clause: clauses.SettingClause, _: TimeWindow, context: RuleContext) -> Result:
    """Evaluate a setting.

    A truncated file proves what it states, but its missing part may hold the key or another value for it.

    With `missing`, the clause holds for the nodes that lack the key. Otherwise, it tests the stated values. If it does
    not hold and a truncated file could change that, the result is CannotTell.
    """
    all_cut = context.facts.nodes_with_cut_settings(clause.key.partition(".")[0])
    cut = {node for node in all_cut if _is_node_selected(node, clause.on, context)}
    if clause.missing:
        stated = context.facts.settings.by_node(clause.key).keys()
        result = _nodes_without_key(clause, context, stated | cut)
        doubtful = cut - stated
    else:
        result = _test_stated_values(clause, context)
        doubtful = cut
    if doubtful and not isinstance(result, Holds):
        return CannotTell(f"the file with the setting {clause.key} is truncated", context.node)
    return result


def _test_stated_values(clause: clauses.SettingClause, context: RuleContext) -> Result:
    """Return Holds with the values of a setting that pass the test, or CannotTell if no selected node has it.

    With `differs`, the values of the nodes are compared with each other instead.
    """
    facts_of_nodes = _facts_of_kinds(context.facts.settings, (clause.key,), clause.on, context)
    stated = [match for facts in facts_of_nodes for match in facts.dated]
    if not stated:
        return CannotTell(describe_missing_input(f"setting {clause.key}"), context.node)
    if clause.differs:
        return _compare_nodes(clause.key, context)
    where = fill_tests((("state", clause.test),) if clause.test else (), context.sentence_words)
    found = tuple(match for match in stated if check_fields(where, match.fields) is Passes.YES)
    return Holds(found) if found else CLEAR


def _compare_nodes(key: str, context: RuleContext) -> Result:
    """Return Holds if a setting differs between the nodes, and CannotTell if it is equal but unknown for a node."""
    by_node = context.facts.settings.by_node(key)
    every = [match for facts in by_node.values() for match in facts.dated]
    if len({match.fields["state"] for match in every}) > 1:
        return Holds(tuple(every))
    bare = [node for node in context.facts.nodes if node not in by_node]
    return CannotTell(describe_missing_input(f"setting {key} of {bare[0]}"), bare[0]) if bare else CLEAR


def _nodes_without_key(clause: clauses.SettingClause, context: RuleContext, stated: set[str]) -> Result:
    """Return Holds with the nodes whose configuration has the section but not the key."""
    configured = context.facts.configured(clause.key.partition(".")[0])
    if not configured:
        return CannotTell(describe_missing_input(f"setting {clause.key}"), context.node)
    candidates = configured & {context.node} if _means_own_node(clause.on, context) else configured
    bare = sorted(node for node in candidates if node not in stated and _is_node_selected(node, clause.on, context))
    return Holds(tuple(FactMatch(node, None, None, {"state": ""}, what=clause.key) for node in bare)) if bare else CLEAR


def _evaluate_verdict(clause: clauses.VerdictClause, window: TimeWindow, context: RuleContext) -> Result:
    meant = (match for match in context.verdicts(clause) if _is_node_selected(match.node, clause.on, context))
    found = tuple(filter(window.holds, meant))
    return Holds(found) if found else missing_coverage(clause.on, window, context) or CLEAR


def _evaluate_parts(clause: clauses.AllClause | clauses.AnyClause, _: TimeWindow, context: RuleContext) -> Result:
    """Evaluate `all` or `any` in three-valued logic. CannotTell is the result only if the other parts do not decide."""
    results = [evaluate(part, context) for part in clause.parts]
    holding = [result for result in results if isinstance(result, Holds)]
    if isinstance(clause, clauses.AllClause) and any(isinstance(result, DoesNotHold) for result in results):
        return CLEAR
    is_satisfied = len(holding) == len(results) if isinstance(clause, clauses.AllClause) else bool(holding)
    if is_satisfied:
        return Holds(tuple(match for result in holding for match in result.matches))
    return next((result for result in results if isinstance(result, CannotTell)), CLEAR)


_EVALUATORS: dict[type, Callable[[Any, TimeWindow, RuleContext], Result]] = {
    clauses.EventClause: _evaluate_event,
    clauses.StateClause: _evaluate_state,
    clauses.AbsenceClause: _evaluate_absence,
    clauses.SettingClause: _evaluate_setting,
    clauses.SnapshotClause: _evaluate_snapshot,
    clauses.ThresholdClause: _evaluate_threshold,
    clauses.VerdictClause: _evaluate_verdict,
    clauses.AllClause: _evaluate_parts,
    clauses.AnyClause: _evaluate_parts,
}
