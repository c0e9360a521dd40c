"""Finds why an outage lasted: the blocker that kept each guest down after its node was up again."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.failures import failure_time, is_failure
from pveforensics.incidents.impact.guest_surroundings import has_failed_to_start
from pveforensics.incidents.incident_view import IncidentView
from pveforensics.incidents.linking.links import CLASSES
from pveforensics.model import Finding, GuestOutage
from pveforensics.model.incidents import DowntimeReason
from pveforensics.timebase import MINUTE, Instant

_STARTUP_US = 2 * MINUTE
"""A node has joined its cluster and begun to start its guests within this time of its boot."""


class StartDelay(NamedTuple):
    """The failure because of which a guest stayed down after the boot of its node."""

    blocker: Finding
    down: GuestOutage
    booted: Instant


def find_start_delays(index: CaseIndex, view: IncidentView) -> list[StartDelay]:
    """Return what kept the guests of an incident down after a boot, unless it is the main failure itself."""
    delays = (delay for outage in index.outages_in(view.incident.id) for delay in _find_delay(index, outage))
    return [delay for delay in delays if delay.blocker.rule != view.head.rule]


def with_risks_of_delays(index: CaseIndex, delays: Sequence[StartDelay], risks: Sequence[Finding]) -> list[Finding]:
    """Return the risks of an incident with those that let it last, such as two nodes without a QDevice."""
    rules = {rule for delay in delays for rule in CLASSES.get(delay.blocker.class_, {}).get("repeated_by", ())}
    return [
        *risks,
        *(risk for risk in index.findings_of_rules(sorted(rules)) if risk not in risks and not risk.earlier),
    ]


def _find_delay(index: CaseIndex, outage: GuestOutage) -> Iterator[StartDelay]:
    node = outage.node_after or outage.node_before
    start, end = outage.down_from, outage.down_to
    if outage.planned or start is None or end is None or end.meaning.is_latest:
        return
    boot = index.series(f"node:{node}", "running").starts.first_after(start)
    if boot is None or boot.start is None or end.us - boot.start.us <= _STARTUP_US:
        return
    for blocker in _find_blockers_after_boot(index, outage, node, (boot.start, end))[:1]:
        yield StartDelay(blocker, outage, boot.start)


def _find_blockers_after_boot(
    index: CaseIndex, outage: GuestOutage, node: str, wait: tuple[Instant, Instant]
) -> list[Finding]:
    obstacles = list(filter(is_failure, index.look_up(outage.obstacles)))
    if any(has_failed_to_start(obstacle) and node not in obstacle.nodes for obstacle in obstacles):
        return []  # The guest had been moved away, so it was not waiting for this node.
    losses = [loss for loss in obstacles if loss.class_ == "quorum_loss" and node in loss.nodes]
    return losses if losses and DowntimeReason.NO_QUORUM in outage.reasons else _find_missed_storages(obstacles, *wait)


def _find_missed_storages(obstacles: Sequence[Finding], booted: Instant, started: Instant) -> list[Finding]:
    """Return the failed storages of a guest whose start failed early in its wait."""
    halfway_us = (booted.us + started.us) // 2
    early = [each for each in obstacles if (at := failure_time(each)) and booted.us <= at.us <= halfway_us]
    return [each for each in early if each.class_ == "storage_failure"] if any(map(has_failed_to_start, early)) else []
