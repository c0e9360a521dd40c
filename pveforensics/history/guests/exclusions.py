"""Explains why HA found no node for a guest, or refused to move it."""

from collections.abc import Iterator, Mapping, Sequence
from enum import StrEnum
from typing import NamedTuple

from pveforensics.common.grouping import group_by_key
from pveforensics.common.span_index import index_intervals
from pveforensics.history.episodes import end_of_logs_us
from pveforensics.history.guests.records import GuestRecord, location_records
from pveforensics.index.by_node import group_neighbours
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.setting_lines import lines_of_options
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Event, Evidence, Interval, join_names
from pveforensics.model.wording import name_guests, sort_names
from pveforensics.setup.dated import setup_of
from pveforensics.setup.parts import AffinityRule, HaConstraints, node_priorities
from pveforensics.timebase import DAY, MINUTE, Instant

_RETRY_GAP_US = 10 * MINUTE
"""The manager retries every ten seconds, so a failure after such a pause belongs to another outage."""


class ExclusionReason(StrEnum):
    """Why HA does not consider a node, with the reasons that a change of a rule can remove first."""

    APART = "apart"
    STRICT = "strict"
    PRIORITY = "priority"
    MAINTENANCE = "maintenance"
    OFFLINE = "offline"


class _Exclusion(NamedTuple):
    """The reason against one node. `neighbor` is the guest there from which the `rule` keeps this one apart."""

    node: str
    reason: ExclusionReason
    rule: AffinityRule | None = None
    neighbor: str = ""
    evidence: tuple[Evidence, ...] = ()


def track(view: TimelineIndex, intervals: Sequence[Interval]) -> Iterator[Interval]:
    """Yield the `excluded` state of `guest:<sid>@<fenced node>` if there is a reason against every other node."""
    failures = sorted(view.events_of_all("ha_service_recovery_failed"), key=lambda dated: dated[0])
    if not failures:
        return
    setup = setup_of(view)
    records = location_records(intervals, setup.last_nodes)
    absences = index_intervals(filter(_is_absence, intervals))
    for sid, of_guest in group_by_key((event.fields.get("sid", ""), (at, event)) for at, event in failures).items():
        for attempts in group_neighbours(of_guest, _continues_attempts):
            at, failure = attempts[-1]
            dated = setup.ha_constraints(sid, at)
            if dated.value is None or dated.rewritten:
                continue
            absent = {absence.node: absence for absence in absences.touching(at.us, at.us)}
            nodes = sort_names({member.name for member in setup.members(at)} - {failure.fields.get("node")})
            neighbors = _guests_kept_apart(dated.value, records, at)
            exclusions = list(_find_exclusions(dated.value, nodes, absent, neighbors))
            if nodes and len(exclusions) == len(nodes):
                yield _excluded_interval(view, dated.value, attempts, exclusions)


def _guests_kept_apart(constraints: HaConstraints, records: Mapping[str, GuestRecord], at: Instant) -> dict[str, str]:
    """Return the HA guests that a guest must be kept apart from, by the node that had them at a time."""
    return {records[other].node_at(at): other for other in sorted(constraints.running) if other in records}


def _continues_attempts(attempts: Sequence[tuple[Instant, Event]], attempt: tuple[Instant, Event]) -> bool:
    last_at, last = attempts[-1]
    return attempt[0].us - (last.last or last_at).us <= _RETRY_GAP_US


def _is_absence(interval: Interval) -> bool:
    """Return whether a node was outside the quorum or in maintenance mode."""
    if interval.state == "unreachable":
        return interval.is_about("node") and interval.fields.get("side") != "inquorate"
    return interval.state == "maintenance" and interval.is_about("ha")


def _find_exclusions(
    constraints: HaConstraints,
    nodes: Sequence[str],
    absent: Mapping[str, Interval],
    neighbors: Mapping[str, str],
) -> Iterator[_Exclusion]:
    """Yield the reason against each node that has one, in the order in which the HA manager narrows them down."""
    rule = constraints.affinity
    allowed = node_priorities(rule, nodes)
    highest = max((priority for node, priority in allowed.items() if node not in absent), default=0)
    for node in nodes:
        if node in absent:
            reason = ExclusionReason.MAINTENANCE if absent[node].state == "maintenance" else ExclusionReason.OFFLINE
            yield _Exclusion(node, reason, evidence=absent[node].evidence[:1])
        elif node not in allowed:
            yield _Exclusion(node, ExclusionReason.STRICT, rule)
        elif node in neighbors:
            separation = constraints.separations.get(neighbors[node])
            yield _Exclusion(node, ExclusionReason.APART, separation, neighbors[node])
        elif allowed[node] < highest:
            yield _Exclusion(node, ExclusionReason.PRIORITY, rule)


def _excluded_interval(
    view: TimelineIndex,
    constraints: HaConstraints,
    attempts: Sequence[tuple[Instant, Event]],
    exclusions: Sequence[_Exclusion],
) -> Interval:
    """Return the interval of the attempts. `why` has all reasons, and the other fields have the main one."""
    start, failure = attempts[0]
    ranked = sorted(exclusions, key=lambda exclusion: list(ExclusionReason).index(exclusion.reason))
    alike = list(group_by_key(((each.reason, each.rule and each.rule.id), each) for each in ranked).values())
    main = ranked[0]
    fields = {
        "guest": failure.fields["sid"],
        "how": main.reason.value,
        "rule": main.rule.id if main.rule else "",
        "is_group": "yes" if constraints.is_group and main.rule is constraints.affinity else "",
        "nodes": join_names([exclusion.node for exclusion in alike[0]]),
        "why": ", and ".join(_describe(constraints, group) for group in alike),
    }
    rules = (each.rule for each in ranked if each.rule)
    rule_lines = (line for rule in rules for line in lines_of_options(view, rule.evidence, "resources", "nodes"))
    lines = distinct_lines(*rule_lines, *(line for exclusion in ranked for line in exclusion.evidence))
    subject = f"guest:{failure.fields['sid']}@{failure.fields.get('node') or failure.node}"
    return Interval(subject, "excluded", start, attempts[-1][0], fields, lines[:12])


def _describe(constraints: HaConstraints, alike: Sequence[_Exclusion]) -> str:
    """Return the clause about nodes that are excluded for the same reason."""
    rule = alike[0].rule
    nodes = join_names([exclusion.node for exclusion in alike], 9)
    if rule is None:
        state = "in maintenance mode" if alike[0].reason is ExclusionReason.MAINTENANCE else "offline"
        return f"{nodes} {'was' if len(alike) == 1 else 'were'} {state}"
    if alike[0].reason is ExclusionReason.APART:
        neighbors = join_names([f"{name_guests(exclusion.neighbor)} on {exclusion.node}" for exclusion in alike], 9)
        return f"the negative affinity rule {rule.id} keeps the guest apart from {neighbors}"
    kind, strict = ("HA group", "restricted") if constraints.is_group else ("node affinity rule", "strict")
    if alike[0].reason is ExclusionReason.STRICT:
        return f"the {strict} {kind} {rule.id} does not allow {nodes}"
    return f"the {kind} {rule.id} gives {nodes} a lower priority, which HA does not try"


def track_refused_moves(view: TimelineIndex, _: Sequence[Interval]) -> Iterator[Interval]:
    """Yield `guest:<sid>` kept_apart for each pair of guests in a refusal that a configured rule separates.

    The messages of HA name neither the affinity rule nor the maintenance mode.
    """
    refusals = {
        (event.fields["sid"], event.fields["other"]): at
        for at, event in view.events_of_all("ha_move_refused_by_affinity")
    }
    for (sid, other), at in sorted(refusals.items()):
        constraints = setup_of(view).ha_constraints(sid, at).value
        if constraints and (rule := constraints.separations.get(other)):
            fields = {"guest": sid, "other": other, "rule": rule.id}
            yield Interval(f"guest:{sid}", "kept_apart", None, None, fields, distinct_lines(rule.evidence))


def track_maintenance(view: TimelineIndex, intervals: Sequence[Interval]) -> Iterator[Interval]:
    """Yield `ha:<n>` refusing_moves for the requests of the last day that a node's current maintenance made HA drop."""
    for mode in (interval for interval in intervals if interval.state == "left_in_maintenance"):
        changes_us = [at.us for at, _ in view.events_of_all_with("node", mode.node, "crm_node_state_changed")]
        since_us = max([end_of_logs_us(view) - DAY, *changes_us])
        dropped = view.events_of_all_with("target", mode.node, "crm_command_error")
        refusals = [(at, event) for at, event in dropped if at.us >= since_us]
        if refusals:
            start, first = min(refusals, key=lambda refusal: refusal[0])
            fields = {"sids": " ".join(sort_names({event.fields["sid"] for _, event in refusals}))}
            lines = distinct_lines(*first.evidence[:1], *mode.evidence)
            yield Interval(mode.subject, "refusing_moves", start, None, fields, lines)
