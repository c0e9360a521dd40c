"""Words a round of planned shutdowns for a headline."""

import math
from collections.abc import Iterator, Sequence
from itertools import pairwise

from msgspec.structs import replace

from pveforensics.findings.matched_facts import matches_of
from pveforensics.findings.time_order import end_us, start_us
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.failures import lines_of, nodes_of
from pveforensics.incidents.incident_view import is_prompt_restart
from pveforensics.incidents.length_words import describe_length, joint_duration
from pveforensics.incidents.notable import last_round
from pveforensics.incidents.record import AssessedIncident
from pveforensics.incidents.totals import sum_by_subject
from pveforensics.model import (
    Finding,
    NodeState,
    Phrase,
)
from pveforensics.model.wording import (
    list_guests,
    list_nodes,
)
from pveforensics.summary.citations import cited
from pveforensics.summary.clauses import as_sentence, describe
from pveforensics.summary.failure_clause import state_failure
from pveforensics.summary.incident_lines import lines_of_guests
from pveforensics.summary.times import Sentence, TimePhrases
from pveforensics.timebase import (
    DAY,
    SECOND,
    Instant,
    duration_words,
)


def find_last_round(index: CaseIndex) -> list[Finding]:
    """Return the last round of planned shutdowns."""
    return last_round([stop for stop in index.case.findings if stop.class_ == "planned_shutdown" and stop.start])


def find_recent_round(index: CaseIndex) -> list[Finding]:
    """Return those of its shutdowns that began on the last day of the logs."""
    return [stop for stop in find_last_round(index) if index.end and index.end.us - start_us(stop) <= DAY]


def name_planned_work(index: CaseIndex, stops: Sequence[Finding]) -> str:
    """Return a sentence on planned stops without their time."""
    if _is_rolling_restart(stops):
        return f"{_name_rolling_restart(index, stops)}."
    clause = describe(stops, index)
    return as_sentence(f"{clause} and later booted again" if _powered_on_at(index, stops) else clause)


def state_planned_work(index: CaseIndex, times: TimePhrases, stops: Sequence[Finding]) -> Sentence:
    """Return a sentence on planned stops. After a power-off, it also says that the nodes are running again."""
    if _is_rolling_restart(stops):
        return _state_rolling_restart(index, times, stops)
    powered_on = _powered_on_at(index, stops)
    if powered_on is None:
        return (*state_failure(index, stops, times).sentence, Phrase("."))
    # The span of several power-offs of one node would read as the time for which it was off.
    last_stops = list({stop.nodes: stop for stop in stops}.values())
    statement = state_failure(index, last_stops, times).sentence
    verb = "has" if len(last_stops) == 1 else "have"
    since, *_ = times.since(powered_on)
    earlier = _state_earlier_shutdown(times, [stop for stop in stops if stop not in last_stops])
    return (*statement, Phrase(f" and {verb} been up again"), since, Phrase("."), *earlier)


def _state_earlier_shutdown(times: TimePhrases, stops: Sequence[Finding]) -> Sentence:
    """Return a sentence on the first of these stops, because the downtime of a round includes all of them."""
    first = min(stops, key=start_us, default=None)
    if first is None or first.start is None:
        return ()
    when, *_ = times.when(first.start)
    return (cited(" An earlier shutdown began", lines_of([first])), replace(when, strong=False), Phrase("."))


def _is_rolling_restart(stops: Sequence[Finding]) -> bool:
    """Return whether corosync was restarted on several nodes, and was running again on each before the next stop."""
    are_restarts = all(stop.rule == "corosync-stopped" and is_prompt_restart(stop) for stop in stops)
    if not are_restarts or len(nodes_of(stops)) <= 1:
        return False
    return all(end_us(earlier) < start_us(later) for earlier, later in pairwise(sorted(stops, key=start_us)))


def _name_rolling_restart(index: CaseIndex, stops: Sequence[Finding]) -> str:
    nodes = list_nodes(nodes_of(stops), index.count_nodes(stops[0].start))
    return f"corosync was restarted one node at a time on {nodes}"


def _state_rolling_restart(index: CaseIndex, times: TimePhrases, stops: Sequence[Finding]) -> Sentence:
    """Return the sentences on a rolling restart. Its period alone would read as one stop of the whole cluster."""
    edges = [edge for stop in stops for edge in (stop.start, stop.end) if edge]
    longest_s = max(end_us(stop) - start_us(stop) for stop in stops) / SECOND
    length = Phrase(f". Each restart took at most {duration_words(math.ceil(longest_s) or 1)}.")
    return (
        cited(_name_rolling_restart(index, stops), lines_of(stops), strong=True),
        *times.between(min(edges), max(edges)),
        length,
    )


def _powered_on_at(index: CaseIndex, stops: Sequence[Finding]) -> Instant | None:
    """Return when the last node began its current boot, if these stops were power-offs and all nodes are online."""
    online = {node.name for node in index.case.at_end.nodes if node.state is NodeState.ONLINE}
    names = {name for stop in stops for name in stop.nodes}
    if not names <= online or not all(stop.end and _may_be_power_off(stop) for stop in stops):
        return None
    current_boots = (boot for name in names for boot in index.nodes[name].boots[-1:])
    return max((boot.start for boot in current_boots if boot.start), default=None)


def _may_be_power_off(stop: Finding) -> bool:
    return any(match.first.fields.get("outcome") in ("poweroff", "unknown") for match in stop.facts)


def describe_downtime_of_work(work: AssessedIncident | None) -> Iterator[Phrase]:
    """Yield a sentence on how long the guests, or else quorum, were out for work that is over, and a shorter one."""
    if work is None or work.final_stops:
        return
    rows = work.planned_downtimes
    duration = joint_duration(rows) if all(row.end for row in rows) else ""
    if duration:
        yield from _word_downtime(work, duration)
    losses = [row for row in work.rows if row.kind == "quorum"] if not rows else []
    if losses and all(row.end for row in losses) and (length := describe_length(sum_by_subject(losses))):
        yield cited(f" Quorum was lost for {length}.", losses[0].proof)


def _word_downtime(work: AssessedIncident, duration: str) -> Iterator[Phrase]:
    """Yield the forms of that sentence. After a power-off, no all-clear sets the downtime apart from an outage."""
    has_other_trigger = any(end.fields.get("trigger") for end in matches_of(work.view.group, "end"))
    is_requested = work.has_powered_off_guests and not has_other_trigger
    guests = [row.guest for row in work.planned_downtimes]
    verb = "was" if len(guests) == 1 else "were"
    state = "down on request" if is_requested else "down"
    lines = list(lines_of_guests(work, guests))
    yield cited(f" {list_guests(guests, 1)} {verb} {state} for {duration}.", lines)
    yield cited(f" {'Requested guest' if is_requested else 'Guest'} downtime was {duration}.", lines)
