"""The outages and guest downtimes of an incident in the one form against which actions are judged."""

from collections.abc import Iterable, Iterator, Sequence
from itertools import chain

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.common.span_index import SpanIndex
from pveforensics.incidents.failures import is_failure
from pveforensics.incidents.incident_view import IncidentView
from pveforensics.incidents.totals import sum_by_subject
from pveforensics.model import Finding, OutageRow
from pveforensics.model.dependencies import Resource, ResourceKind
from pveforensics.model.outages import Aspect, Outage, SeenIn
from pveforensics.setup.service_table import AUTOSTART
from pveforensics.timebase import FOREVER_US, SECOND, Instant, Meaning

ROUNDING_US = 2 * SECOND
"""Tasks are dated only to the second."""
_ASPECTS_OF_EFFECTS = {
    "down": Aspect.RUNNING,
    "hung": Aspect.UNPAUSED,
    "paused": Aspect.UNPAUSED,
    "unreachable": Aspect.REACHABLE,
}
_ASPECTS_OF_JOBS = (Aspect.BACKUP, Aspect.BACKUPS, Aspect.JOB, Aspect.MIGRATION, Aspect.REPLICATION, Aspect.TASK)


class Disruption(Struct, frozen=True, eq=False):
    """A period in which one resource did not work. Unless it is watched, `end` is only an upper bound."""

    resource: Resource
    aspect: Aspect
    start_us: int
    last_failure_us: int
    """When it was last seen to fail, apart from a state that simply lasted until the end."""
    end: Instant | None
    is_watched: bool = False
    """Whether its end was noticed when it happened, and not only at the next use."""
    down_from_us: int | None = None
    """The start of its row in the downtime table, if it has one."""
    is_lasting: bool = False
    """Whether it is a state that can have lasted until `end` without any further error."""
    is_side_effect: bool = False
    """Whether it is a job or pve-guests that failed because something else was out."""

    @property
    def is_downtime(self) -> bool:
        """Whether it is the downtime of a guest."""
        return self.down_from_us is not None

    @property
    def is_cut_off(self) -> bool:
        """Whether a guest kept running without its network."""
        return self.is_downtime and self.aspect is Aspect.REACHABLE

    @property
    def is_of_job(self) -> bool:
        """Whether a job or task failed, whose next run shows if it works."""
        return self.aspect in _ASPECTS_OF_JOBS

    @property
    def guest(self) -> str:
        """The guest that did not work, or an empty string."""
        return self.resource.name if self.resource.kind is ResourceKind.GUEST else ""

    @property
    def end_us(self) -> int:
        """The time of its end, or FOREVER_US."""
        return self.end.us if self.end else FOREVER_US


def find_disruptions(
    view: IncidentView, first_sign: Instant, outages: Sequence[Outage], rows: Sequence[OutageRow]
) -> list[Disruption]:
    """Return what was out in an incident. The rows of a guest stand for its lock and its failed tasks."""
    failures = list(filter(is_failure, view.problems))
    reporters = {seen.capability: failure for failure in failures for seen in failure.observations}
    reported = (found for outage in outages for found in _of_outage(outage, reporters.get(outage.capability)))
    every = _with_downtimes(reported, rows, first_sign)
    if all(disruption.is_of_job for disruption in every):
        return every or list(_of_unknown_function(failures[0], first_sign))
    of_nodes = (one for one in every if one.resource.kind is ResourceKind.NODE and one.is_watched)
    losses = SpanIndex(of_nodes, lambda loss: (loss.start_us - ROUNDING_US, max(loss.start_us, loss.end_us)))
    every = list(_with_returns_of_networks(every))
    return [
        replace(one, is_side_effect=_follows_others(one, failures[0]) or _follows_node(one, losses)) for one in every
    ]


def _with_downtimes(reported: Iterable[Disruption], rows: Sequence[OutageRow], first_sign: Instant) -> list[Disruption]:
    """Return the disruptions with the rows of each guest in place of what else was reported of it."""
    by_resource = group_by_key((found.resource, found) for found in reported)
    of_guests = (row for row in rows if row.kind == "guest" and row.effect in _ASPECTS_OF_EFFECTS and not row.planned)
    downtimes: list[Disruption] = []
    for guest in sum_by_subject(of_guests):
        first, *later = (_of_period(period, first_sign) for period in guest.periods)
        parts = by_resource.pop(first.resource, [])
        start_us = min(part.start_us for part in (first, *parts))
        # A lock that refused a task only after the guest was back has its own repair.
        downtimes += (part for part in parts if part.aspect is Aspect.UNLOCKED and part.start_us > guest.last.end_us)
        last_failure_us = start_us if first.is_lasting else first.last_failure_us
        downtimes += (replace(first, start_us=start_us, last_failure_us=last_failure_us), *later)
    return [*_join_alike(chain.from_iterable(by_resource.values())), *downtimes]


def _of_period(rows: Sequence[OutageRow], first_sign: Instant) -> Disruption:
    """Return one disruption for a guest that went from one state directly into the next. A stop is no recovery."""
    last, start_us = rows[-1], (rows[0].start or first_sign).us
    guest, aspect = Resource(ResourceKind.GUEST, last.subject), _ASPECTS_OF_EFFECTS[last.effect]
    has_fallen_silent = last.effect != "down" and last.end_bound == "earliest"
    if has_fallen_silent:
        return Disruption(guest, aspect, start_us, last.end_us, None, down_from_us=start_us)
    is_watched = last.end is not None and last.end_bound != "latest"
    return Disruption(guest, aspect, start_us, start_us, last.end, is_watched, down_from_us=start_us, is_lasting=True)


def _with_returns_of_networks(disruptions: Sequence[Disruption]) -> Iterator[Disruption]:
    """Give each share whose errors stopped during an outage of its node's network the end of that outage."""
    uplinks = group_by_key((one.resource, one) for one in disruptions if one.aspect is Aspect.REACHABLE and one.end)
    for one in disruptions:
        is_undated = one.end is None or one.end.meaning is Meaning.OUTPUT
        is_silent_share = one.aspect is Aspect.STORAGE and is_undated and not one.is_lasting
        own = uplinks[Resource(ResourceKind.NODE, one.resource.node)] if is_silent_share else ()
        ends = (uplink.end for uplink in own if uplink.start_us <= one.last_failure_us <= uplink.end_us)
        yield replace(one, end=next(ends, one.end))


def _follows_node(disruption: Disruption, losses: SpanIndex[Disruption]) -> bool:
    """Return whether a service only logged errors while a node was out."""
    if disruption.resource.kind is not ResourceKind.SERVICE or disruption.is_lasting:
        return False
    at_start = losses.touching(disruption.start_us, disruption.start_us)
    return any(disruption.last_failure_us <= loss.end_us for loss in at_start)


def _follows_others(disruption: Disruption, first_fault: Finding) -> bool:
    """Return whether something has no repair of its own while more is out. pve-guests is over when its guests run."""
    if disruption.aspect is Aspect.JOB and first_fault.class_ == "replication_divergence":
        return False  # A diverged replica never recovers together with something else.
    return disruption.is_of_job or (disruption.resource.name == AUTOSTART and disruption.end is not None)


def _of_outage(outage: Outage, reporter: Finding | None) -> Iterator[Disruption]:
    """Yield an outage. If only one rule knows what failed in it, the finding of that rule names the resources."""
    proof = outage.worked_again
    end = proof.at if proof else None
    if proof and proof.source is SeenIn.OUTPUT:
        end = proof.at.meant_as(Meaning.OUTPUT)
    end_us = end.us if end else FOREVER_US
    signs_us = [failure.last_us if failure.last_us < end_us - SECOND else failure.at.us for failure in outage.failures]
    is_tracked = any(seen.source is SeenIn.STATE for seen in (*outage.failures, proof) if seen)
    is_watched = is_tracked and end is not None and not end.meaning.is_latest
    is_lasting = is_tracked and not outage.has_fallen_silent
    aspect = outage.capability.aspect
    for resource in _resources_of(reporter) if reporter and aspect is Aspect.OTHER else [outage.resource]:
        yield Disruption(resource, aspect, outage.start_us, max(signs_us), end, is_watched, is_lasting=is_lasting)


def _join_alike(disruptions: Iterable[Disruption]) -> Iterator[Disruption]:
    """Yield the disruptions without overlaps for each resource. Its jobs fail and recover independently."""
    alike = group_by_key(((one.resource, one.aspect if one.is_of_job else None), one) for one in disruptions)
    return chain.from_iterable(map(_without_overlaps, alike.values()))


def _without_overlaps(disruptions: Sequence[Disruption]) -> Iterator[Disruption]:
    """Yield the disruptions of one resource with those that overlap as one, such as a lost link and a lost quorum."""
    current, *later = disruptions
    for following in later:
        has_fallen_silent = current.aspect is Aspect.STORAGE and current.end is None and not current.is_lasting
        if following.start_us > (current.last_failure_us if has_fallen_silent else current.end_us):
            yield current
            current = following
            continue
        # An end that was noticed says more than the later time at which the state was collected.
        last = max(current, following, key=lambda one: (one.is_watched, one.end_us))
        signs_us = (one.last_failure_us for one in (current, following) if one.last_failure_us <= last.end_us)
        last_failure_us = max(signs_us, default=current.start_us)
        aspects = (one.aspect for one in (last, current, following) if one.aspect is not Aspect.OTHER)
        aspect = next(aspects, Aspect.OTHER) if last.resource.kind is ResourceKind.STORAGE else last.aspect
        current = replace(last, aspect=aspect, start_us=current.start_us, last_failure_us=last_failure_us)
    yield current


def _of_unknown_function(failure: Finding, first_sign: Instant) -> Iterator[Disruption]:
    """Yield disruptions without an end for a failure that reports no outage, so that its attempts are listed."""
    for resource in _resources_of(failure):
        yield Disruption(resource, Aspect.OTHER, first_sign.us, (failure.end or first_sign).us, None)


def _resources_of(failure: Finding) -> list[Resource]:
    storages = [Resource(ResourceKind.STORAGE, name, node) for name in failure.storages for node in failure.nodes]
    guests = [Resource(ResourceKind.GUEST, guest) for guest in failure.guests]
    if failure.subject.startswith(ResourceKind.GUEST):
        storages = []
    return storages or guests or [Resource(ResourceKind.NODE, node) for node in failure.nodes]
