"""Describes one incident: its root cause, the order of its findings, its title and its recurrence."""

import math
from collections.abc import Collection, Mapping, Sequence

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.findings.counting import choose_head
from pveforensics.findings.time_order import start_us, time_order
from pveforensics.incidents.linking.links import reach, time_of_findings
from pveforensics.model import Criticality, Finding, Incident, Link
from pveforensics.timebase import ordinal_word

LASTING = ("misconfiguration", "resource_exhaustion", "hardware_error")
"""Findings of these classes are standing conditions. They cause an incident only when something triggers it."""

_SPANS = ((86_400, "day"), (3600, "hour"), (60, "minute"), (1, "second"))


def make_incident(
    group: Sequence[Finding], context: Sequence[Finding], links: Sequence[Link], during_repair: Sequence[str] = ()
) -> Incident:
    """Return the incident of a group of findings, without its guests.

    `context` has the findings that merely overlap it, and `links` has the links within the group.
    """
    causes = group_by_key((link.effect, link.cause) for link in links)
    effects = group_by_key((link.cause, link.effect) for link in links)
    by_id = {finding.id: finding for finding in group}

    # Only a finding without a cause can be the root.
    uncaused = (name for name in by_id if name not in causes)
    consequences_of = {name: [by_id[effect] for effect in reach(name, effects) - {name}] for name in uncaused}
    candidates = _before_repair([by_id[name] for name in consequences_of], during_repair)
    root = _choose_root_cause(candidates, consequences_of)
    order = _causal_order(group, causes, root)
    places = {finding.id: index for index, finding in enumerate(order)}
    start, end = time_of_findings(group)
    return Incident(
        title=_title(root, consequences_of[root.id]),
        root=root.id,
        findings=tuple(finding.id for finding in (*order, *context)),
        links=tuple(sorted(links, key=lambda link: (places[link.effect], places[link.cause]))),
        start=start,
        end=end,
        head=choose_head(root.id, list(places), links, {each.id: each.criticality.rank for each in group}),
        during_repair=tuple(during_repair),
    )


def _title(root: Finding, consequences: Sequence[Finding]) -> str:
    """Return the title of the root, followed by that of its worst consequence unless that is less severe."""
    later = [each for each in consequences if _is_known_to_follow(root, each)]
    worst = max(later, key=lambda each: (each.criticality.rank, start_us(each), each.id), default=None)
    led_to = f". Consequence: {worst.title}" if worst and worst.criticality.rank >= root.criticality.rank else ""
    return f"{root.title}{led_to}"


def _is_known_to_follow(root: Finding, effect: Finding) -> bool:
    """Return whether an effect is dated and does not precede its cause, as it does if the cause was logged late."""
    return effect.start is not None and start_us(effect) >= start_us(root)


def _before_repair(findings: Sequence[Finding], during_repair: Sequence[str]) -> Sequence[Finding]:
    """Return the findings that the repair did not cause, or all if it caused them all."""
    return [finding for finding in findings if finding.id not in during_repair] or findings


def _choose_root_cause(free: Sequence[Finding], consequences_of: Mapping[str, Sequence[Finding]]) -> Finding:
    """Return the root cause among the findings that have no cause themselves.

    A finding with consequences precedes one without. Then the highest severity of the finding and its consequences
    decides. In a tie, a standing condition wins, and then the earliest.
    """

    def key(finding: Finding) -> tuple[object, ...]:
        worst = max(each.criticality.rank for each in (finding, *consequences_of[finding.id]))
        return (not consequences_of[finding.id], -worst, finding.class_ not in LASTING, *time_order(finding))

    return min(free, key=key)


def _causal_order(group: Sequence[Finding], causes: Mapping[str, Sequence[str]], root: Finding) -> list[Finding]:
    """Return the findings with the root first and each one after its causes, but otherwise in order of time."""
    waiting = sorted(group, key=lambda each: (each is not root, *time_order(each)))
    placed: dict[str, Finding] = {}
    while waiting:
        ready = (position for position, each in enumerate(waiting) if placed.keys() >= set(causes.get(each.id, ())))
        finding = waiting.pop(next(ready))
        placed[finding.id] = finding
    return list(placed.values())


def count_recurrences(
    incidents: Sequence[Incident], by_id: Mapping[str, Finding], members: Collection[str]
) -> tuple[Incident, ...]:
    """Return the incidents, with `recurrence` set and added to the title of those that happened more than once.

    Undated incidents are not counted.
    """
    alike = group_by_key(
        (_fingerprint(incident, by_id, members), (incident.start, incident.id))
        for incident in incidents
        if incident.start
    )
    phrases: dict[str, str] = {}
    for times in (sorted(times) for times in alike.values() if len(times) > 1):
        seconds = times[-1][0].seconds_since(times[0][0])
        size, unit = next((row for row in _SPANS if seconds >= row[0]), _SPANS[-1])
        # The span is rounded up to whole days, hours, minutes or seconds.
        amount = max(1, math.ceil(seconds / size))
        span = f"{amount} {unit}{'' if amount == 1 else 's'}"
        for index, (_, name) in enumerate(times, 1):
            which = "time" if index == len(times) else f"of {len(times)} times"
            phrases[name] = f"{ordinal_word(index)} {which} in {span}"
    return tuple(
        replace(each, recurrence=phrases[each.id], title=f"{each.title} ({phrases[each.id]})")
        if each.id in phrases
        else each
        for each in incidents
    )


def _fingerprint(incident: Incident, by_id: Mapping[str, Finding], members: Collection[str]) -> tuple[object, ...]:
    """Return a key that is equal for recurrences of one incident.

    It has the rules of the root and of the severe findings, and their nodes unless these are the whole cluster.
    """
    findings = [by_id[name] for name in incident.findings]
    grave = [finding for finding in findings if finding.criticality.rank >= Criticality.HIGH.rank]  # Minor ones vary.
    main = grave or [finding for finding in findings if finding.criticality is not Criticality.INFO]
    nodes = frozenset(node for finding in main for node in finding.nodes)
    is_everywhere = len(members) > 1 and nodes.issuperset(members)
    return by_id[incident.root].rule, frozenset(finding.rule for finding in main), None if is_everywhere else nodes
