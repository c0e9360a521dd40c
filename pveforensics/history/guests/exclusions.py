"""Explains why HA found no node for a guest, with the reason that excludes each one."""

from collections.abc import Iterator, Mapping, Sequence
from enum import StrEnum
from typing import NamedTuple

from pveforensics.common.grouping import group_by_key
from pveforensics.common.span_index import index_intervals
from pveforensics.history.guests.records import GuestRecord, location_records
from pveforensics.index.by_node import group_neighbours
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.setting_lines import lines_of_options
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Event, Evidence, Interval, join_names
from pveforensics.model.wording import name_guests, sort_names
from pveforensics.setup.collected.affinity import affinity_of, node_priorities
from pveforensics.setup.collected.configuration import Configuration
from pveforensics.setup.dependencies.listings import last_change_of
from pveforensics.setup.parts import AffinityRule, HaResource
from pveforensics.timebase import MINUTE, Instant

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


def track(view: TimelineIndex, configuration: Configuration, intervals: Sequence[Interval]) -> Iterator[Interval]:
    """Yield the `excluded` state of `guest:<sid>@<fenced node>` if there is a reason against every other node."""
    failures = sorted(view.events_of_all("ha_service_recovery_failed"), key=lambda dated: dated[0])
    if not failures:
        return
    by_guest = group_by_key((event.fields.get("sid"), (at, event)) for at, event in failures)
    records = location_records(
        intervals, {sid: guest.landed or guest.node for sid, guest in configuration.guests.items()}
    )
    absences = index_intervals(filter(_is_absence, intervals))
    for resource in configuration.resources or ():
        for attempts in group_neighbours(by_guest[resource.sid], _continues_attempts):
            at, failure = attempts[-1]
            neighbors = _guests_kept_apart(configuration, records, resource.sid, at)
            absent = {absence.node: absence for absence in absences.touching(at.us, at.us)}
            nodes = [node for node in sort_names(configuration.nodes) if node != failure.fields.get("node")]
            exclusions = list(_find_exclusions(configuration, resource, nodes, absent, neighbors))
            if nodes and len(exclusions) == len(nodes) and not _were_rules_changed(view, failure.node, at):
                yield _excluded_interval(view, configuration, attempts, exclusions)


def _guests_kept_apart(
    configuration: Configuration, records: Mapping[str, GuestRecord], sid: str, at: Instant
) -> dict[str, str]:
    """Return the HA guests that a guest must be kept apart from, by the node that had them at a time."""
    others = sorted(configuration.apart.get(sid, frozenset()) & configuration.sids_to_keep_running)
    return {records[other].node_at(at): other for other in others if other in records}


def _continues_attempts(attempts: Sequence[tuple[Instant, Event]], attempt: tuple[Instant, Event]) -> bool:
    last_at, last = attempts[-1]
    return attempt[0].us - (last.last or last_at).us <= _RETRY_GAP_US


def _is_absence(interval: Interval) -> bool:
    """Return whether a node was outside the quorum or in maintenance mode."""
    if interval.state == "unreachable":
        return interval.subject.startswith("node:") and interval.fields.get("side") != "inquorate"
    return interval.state == "maintenance" and interval.subject.startswith("ha:")


def _were_rules_changed(view: TimelineIndex, node: str, since: Instant) -> bool:
    changes = (last_change_of(view, node, f"etc/pve/ha/{name}") for name in ("rules.cfg", "groups.cfg"))
    return any(change is not None and change.us > since.us for change in changes)


def _find_exclusions(
    configuration: Configuration,
    resource: HaResource,
    nodes: Sequence[str],
    absent: Mapping[str, Interval],
    neighbors: Mapping[str, str],
) -> Iterator[_Exclusion]:
    """Yield the reason against each node that has one, in the order in which the HA manager narrows them down."""
    rule = affinity_of(configuration, resource)
    allowed = node_priorities(rule, nodes)
    highest = max((priority for node, priority in allowed.items() if node not in absent), default=0)
    for node in nodes:
        if node in absent:
            reason = ExclusionReason.MAINTENANCE if absent[node].state == "maintenance" else ExclusionReason.OFFLINE
            yield _Exclusion(node, reason, evidence=absent[node].evidence[:1])
        elif node not in allowed:
            yield _Exclusion(node, ExclusionReason.STRICT, rule)
        elif node in neighbors:
            separation = _separating_rule(configuration, resource.sid, neighbors[node])
            yield _Exclusion(node, ExclusionReason.APART, separation, neighbors[node])
        elif allowed[node] < highest:
            yield _Exclusion(node, ExclusionReason.PRIORITY, rule)


def _separating_rule(configuration: Configuration, *sids: str) -> AffinityRule | None:
    """Return the rule that keeps two guests apart, or the guests that each of them is kept together with."""
    sides = [{sid, *configuration.together.get(sid, ())} for sid in sids]
    return next((rule for rule in configuration.separations if all(rule.resources & side for side in sides)), None)


def _excluded_interval(
    view: TimelineIndex,
    configuration: Configuration,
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
        "is_group": "yes" if _is_group(configuration, main.rule) else "",
        "nodes": join_names([exclusion.node for exclusion in alike[0]]),
        "why": ", and ".join(_describe(configuration, group) for group in alike),
    }
    rule_lines = (
        line
        for each in ranked
        if each.rule
        for line in lines_of_options(view, each.rule.evidence, "resources", "nodes")
    )
    lines = distinct_lines(*rule_lines, *(line for exclusion in ranked for line in exclusion.evidence))
    subject = f"guest:{failure.fields['sid']}@{failure.fields.get('node') or failure.node}"
    return Interval(subject, "excluded", start, attempts[-1][0], fields, lines[:12])


def _is_group(configuration: Configuration, rule: AffinityRule | None) -> bool:
    return rule is not None and (configuration.groups or {}).get(rule.id) is rule


def _describe(configuration: Configuration, alike: Sequence[_Exclusion]) -> str:
    """Return the clause about nodes that are excluded for the same reason."""
    rule = alike[0].rule
    nodes = join_names([exclusion.node for exclusion in alike], 9)
    if rule is None:
        state = "in maintenance mode" if alike[0].reason is ExclusionReason.MAINTENANCE else "offline"
        return f"{nodes} {'was' if len(alike) == 1 else 'were'} {state}"
    if alike[0].reason is ExclusionReason.APART:
        neighbors = join_names([f"{name_guests(exclusion.neighbor)} on {exclusion.node}" for exclusion in alike], 9)
        return f"the negative affinity rule {rule.id} keeps the guest apart from {neighbors}"
    kind, strict = ("HA group", "restricted") if _is_group(configuration, rule) else ("node affinity rule", "strict")
    if alike[0].reason is ExclusionReason.STRICT:
        return f"the {strict} {kind} {rule.id} does not allow {nodes}"
    return f"the {kind} {rule.id} gives {nodes} a lower priority, which HA does not try"
