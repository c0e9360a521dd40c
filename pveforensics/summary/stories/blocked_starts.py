"""Tells what would have refused the start of a guest that somebody had stopped. Such a refusal is often not logged."""

from collections.abc import Iterator

from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.circumstances.blocked_starts import find_blocked_starts, find_guests_without_pmxcfs
from pveforensics.incidents.failures import lines_of
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model.outages import Aspect, Capability
from pveforensics.model.wording import list_guests
from pveforensics.summary.stories import kinds
from pveforensics.summary.stories.statements import Statement


def tell_blocked_starts(index: CaseIndex, incident: AssessedIncident) -> Iterator[Statement]:
    """Yield a sentence for each lost quorum, storage or pmxcfs that the stopped guests of an incident had to wait for."""
    for outage, stops in find_blocked_starts(index, incident).items():
        guests = list_guests(stop.guest for stop in stops)
        if outage.is_open and all(stop.end is None for stop in stops):
            text = f"{guests} cannot be started, because {_describe(outage.capability, is_over=False)}."
        else:
            until = f" until {outage.restored_at.utc_words()}" if outage.restored_at else " for part of that time"
            reason = _describe(outage.capability, is_over=True)
            text = f"{guests} could not have been started{until}, because {reason}."
        at = max(min(stop.start for stop in stops), outage.failures[0].at)
        yield Statement(kinds.HOLDUP, text, outage.evidence, at=at)
    for key, missed in find_guests_without_pmxcfs(index, incident).items():
        failure = index.findings[key]
        guests = list_guests(down.guest for down in missed)
        text = f"{guests} could not start when {missed[0].node_before} booted, because pve-cluster was not running."
        yield Statement(kinds.HOLDUP, text, lines_of([failure])[:1], at=failure.start)


def _describe(need: Capability, *, is_over: bool) -> str:
    if need.aspect is Aspect.QUORUM:
        return f"{need.node} {'had' if is_over else 'has'} no quorum"
    return f"storage {need.name} {'was' if is_over else 'is'} unavailable on {need.node}"
