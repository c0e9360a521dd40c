"""Relates findings to the outages that they report. `linking` then joins the findings into incidents."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from itertools import pairwise, product

from pveforensics.common.grouping import group_by_key
from pveforensics.common.span_index import SpanIndex
from pveforensics.findings.time_order import time_order
from pveforensics.incidents.failures import (
    HARMLESS_CLASSES,
    failure_time,
    interrupts_web_interface,
    is_brief,
    is_failed_start,
    is_failure,
    is_loss_for_guests,
    is_refused_by_lock,
    is_risk,
    runs_twice,
)
from pveforensics.model import Course, Criticality, Finding, History
from pveforensics.model.dependencies import ResourceKind
from pveforensics.model.outages import Aspect, Capability, Depth, Effect, Outage, Outages
from pveforensics.outages.depths import depth_of, has_stopped_something
from pveforensics.outages.groups import OutageGroup, find_main_outage, group_outages
from pveforensics.setup.service_table import PROXY
from pveforensics.timebase import MINUTE, SECOND, Meaning

_TOGETHER_US = 30 * SECOND

_ASPECTS_OF_EFFECTS = {"down": Aspect.RUNNING, "hung": Aspect.UNPAUSED, "unreachable": Aspect.REACHABLE}
_OWN_TO_GUEST = (Effect.CANNOT_START, Effect.PAUSED)
"""These are logged for one guest. Its other outages follow from the main one, whose finding covers them."""


class ReportedOutages:
    """The groups of outages, and for each outage the findings that report it."""

    def __init__(self, outages: Outages, history: History, findings: Iterable[Finding]) -> None:
        self.groups = group_outages(outages, history)
        self._groups_by_outage = {outage: group for group in self.groups for outage in group.outages}
        self._by_start = SpanIndex(self._groups_by_outage, lambda outage: (outage.start_us, outage.start_us))
        relevant = [finding for finding in findings if finding.class_ not in HARMLESS_CLASSES and not is_risk(finding)]
        self._reported = {
            finding.id: _find_outages(finding, outages) or self._simultaneous_outages(finding) for finding in relevant
        }
        pairs = [(outage, finding) for finding in relevant for outage in self._reported[finding.id]]
        failures = list(filter(is_failure, relevant))
        self._stated = {failure.id: _stated_among(self._reported[failure.id], failure) for failure in failures}
        self._depths = {failure.id: _depth(failure, self._stated[failure.id]) for failure in failures}
        self._reporters = group_by_key((outage, finding) for outage, finding in pairs if is_failure(finding))
        self._mentioned = group_by_key(pairs)

    def of_finding(self, finding: Finding) -> Sequence[Outage]:
        """Return the outages that a finding reports."""
        return self._reported.get(finding.id, ())

    def reporters_of(self, outage: Outage) -> Sequence[Finding]:
        """Return the findings that report an outage."""
        return self._reporters.get(outage, ())

    def mentions_of(self, outage: Outage) -> Sequence[Finding]:
        """Return the findings about an outage, including those that take it for harmless."""
        return self._mentioned.get(outage, ())

    def is_expected(self, outage: Outage) -> bool:
        """Return whether the rules know an outage only as harmless, such as a job whose target was shut down."""
        return outage in self._mentioned and outage not in self._reporters

    def findings_of(self, group: OutageGroup) -> list[Finding]:
        """Return the findings that report any outage of a group."""
        reporters = (finding for outage in group.outages for finding in self.reporters_of(outage))
        return list({finding.id: finding for finding in reporters}.values())

    def findings_around(self, outage: Outage) -> Sequence[Finding]:
        """Return the findings that report an outage, or else those of its group."""
        group = self._groups_by_outage.get(outage)
        return self.reporters_of(outage) or (self.findings_of(group) if group else ())

    def depth_of(self, finding: Finding) -> Depth | None:
        """Return the depth of the deepest thing that a finding shows to have stopped, or None if it is only a message."""
        return self._depths.get(finding.id)

    def brief_depth_of(self, finding: Finding) -> Depth | None:
        """Return the depth of the deepest outage that a failure is about, however short that was."""
        about = _named_among(self.of_finding(finding), finding) if is_failure(finding) else ()
        return min((depth for depth in map(_depth_as_subject, about) if depth is not None), default=None)

    def main_outages_of(self, failures: Sequence[Finding]) -> list[Outage]:
        """Return the deepest outages that each of some failures states, or nothing unless each states one."""
        found: list[Outage] = []
        for failure in failures:
            stated = self._stated.get(failure.id, ())
            deepest = find_main_outage(stated)
            if deepest is None:
                return []
            found += (outage for outage in stated if depth_of(outage.capability) is depth_of(deepest.capability))
        return list(dict.fromkeys(found))

    def find_unexplained(self) -> Iterator[Outage]:
        """Yield the main outages that no finding states, and those of guests that no finding reports at all."""
        for group in self.groups:
            if group.main is None or self.is_expected(group.main):
                continue
            depth = depth_of(group.main.capability)
            is_explained = any(self._accounts_for(finding, group.main) for finding in self.findings_of(group))
            for outage in filter(_is_certain, group.outages):
                is_main = depth_of(outage.capability) is depth or self._is_overlooked_origin(outage, group)
                is_overlooked_guest = outage.effect in _OWN_TO_GUEST and outage not in self._mentioned
                is_overlooked = is_overlooked_guest or self._is_cut_before_reset(outage, group.main)
                if not is_explained if is_main else is_overlooked:
                    yield outage

    def _is_cut_before_reset(self, outage: Outage, main: Outage) -> bool:
        """Return whether no finding reports that a node had lost its network well before its unclean shutdown."""
        if outage.capability != Capability(Aspect.REACHABLE, node=main.node) or outage in self._mentioned:
            return False
        is_reset = any(finding.class_ == "unclean_boot" for finding in self.reporters_of(main))
        return is_reset and main.start_us - outage.start_us >= MINUTE

    def _is_overlooked_origin(self, outage: Outage, group: OutageGroup) -> bool:
        """Return whether a group began with a full storage that no finding reports."""
        return outage is group.outages[0] and outage.capability.aspect is Aspect.SPACE and outage not in self._mentioned

    def has_hung_something(self, failure: Finding) -> bool:
        """Return whether something hung in the outages that go with a failure."""
        groups = filter(None, map(self._groups_by_outage.get, self.of_finding(failure)))
        return any(outage.effect is Effect.HUNG for group in set(groups) for outage in group.outages)

    def _accounts_for(self, finding: Finding, main: Outage) -> bool:
        """Return whether a finding states something as deep as an outage, or has a full storage as its reason."""
        if main.capability.aspect is Aspect.SPACE and main.capability.name in finding.storages:
            return True
        if main in self._stated[finding.id] and self.depth_of(finding) is not Depth.DATA:
            return True
        own, depth = self.depth_of(finding), depth_of(main.capability)
        return own is not None and own is not Depth.DATA and depth is not None and own <= depth

    def pair_findings(self, is_known: Callable[[Finding], bool]) -> Iterator[tuple[str, str]]:
        """Yield pairs of IDs that chain the new findings of each group of outages, and put the known ones before each."""
        for group in self.groups:
            in_order = sorted(self.findings_of(group), key=time_order)
            news = [finding.id for finding in in_order if not is_known(finding)]
            yield from pairwise(news)
            newest_known = {finding.subject: finding.id for finding in in_order if is_known(finding)}
            yield from product(newest_known.values(), news)

    def named_by(self, failure: Finding) -> set[Capability]:
        """Return what was out in the outages that a failure is about, as opposed to merely logged during."""
        return {outage.capability for outage in _named_among(self.of_finding(failure), failure)}

    def _simultaneous_outages(self, failure: Finding) -> list[Outage]:
        """Return the outages that began and ended together with the messages of a failure, on one of its nodes."""
        start, end = failure.start, failure.end
        if start is None or end is None or end.us - start.us < MINUTE or not is_failure(failure):
            return []
        near = (outage for outage in self._by_start.around(start, _TOGETHER_US) if outage.node in failure.nodes)
        together = (outage for outage in near if abs(outage.until_us - end.us) <= _TOGETHER_US)
        return [outage for outage in together if not _is_of_other_guest(outage, failure)]


def _is_of_other_guest(outage: Outage, failure: Finding) -> bool:
    resource = outage.resource
    return failure.is_about("guest") and resource.kind is ResourceKind.GUEST and resource.name != failure.subject_name


def find_stated_outages(failure: Finding, outages: Outages) -> list[Outage]:
    """Return the outages that a failure is about."""
    return _stated_among(_find_outages(failure, outages), failure)


def _find_outages(failure: Finding, outages: Outages) -> list[Outage]:
    """Return the outages that a failure observed itself, or that what it names was in at its time."""
    at = failure_time(failure)
    named = (*map(Capability.parse, failure.needs_working), *_named_capabilities(failure))
    sought = [(seen.capability, seen.at.us) for seen in failure.observations if seen.effect]
    is_of_proxy = any(capability.resource.name == PROXY for capability in named)
    served = [Capability(Aspect.WEB, node=node) for node in failure.nodes if is_of_proxy]
    sought += ((capability, at.us) for capability in (*named, *served) if at)
    found = [outages.during(capability, at_us) for capability, at_us in sought]
    found += _further_gaps(failure, named, outages)
    if failure.end is None and (at is None or at.meaning is Meaning.OUTPUT):
        # Collected state shows that the last outage is not over.
        found += map(outages.unrecovered, named)
    reportable = [outage for outage in dict.fromkeys(filter(None, found)) if _can_report(failure, outage)]
    return _without_later_node_loss(failure, reportable, outages)


def _further_gaps(failure: Finding, named: Sequence[Capability], outages: Outages) -> list[Outage]:
    """Return the outages within the finding of an uplink that failed again and again."""
    start, end = failure.start, failure.end
    if start is None or end is None or not (failure.intermittent and _cuts_off(failure)):
        return []
    cut_off = (capability for capability in named if capability.aspect is Aspect.REACHABLE)
    gaps = (gap for capability in cut_off for gap in outages.observed.get(capability, ()))
    return [gap for gap in gaps if start.us <= gap.start_us < end.us]


def _without_later_node_loss(failure: Finding, reportable: list[Outage], outages: Outages) -> list[Outage]:
    """Return the outages except those of a node that went down later. A failed request is no sign of these."""
    at = failure_time(failure)
    if at is None or failure.class_ not in ("task_failure", "stuck_lock"):
        return reportable
    later = (outage for outage in reportable if outage.start_us > at.us)
    with_node = [each for each in later if outages.during(Capability(Aspect.ONLINE, node=each.node), each.start_us)]
    return [outage for outage in reportable if outage not in with_node]


def _can_report(failure: Finding, outage: Outage) -> bool:
    """Return whether an outage has a depth, and did not begin after a lock was gone or had refused a task."""
    if failure.class_ == "stuck_lock":
        over = failure.recovered_by
    else:
        over = failure.end if is_refused_by_lock(failure) and outage.capability.aspect is Aspect.RUNNING else None
    is_later = over is not None and over.us < outage.start_us
    return depth_of(outage.capability) is not None and not is_later


def _is_certain(outage: Outage) -> bool:
    """Return whether an outage stopped something. A guest whose node was merely lost may have kept running."""
    is_downtime = outage.capability.aspect is Aspect.RUNNING and outage.effect is Effect.DOWN
    is_presumed = is_downtime and outage.failures[0].at.meaning is not Meaning.ITSELF
    return has_stopped_something(outage) and not is_presumed


def _named_capabilities(failure: Finding) -> Iterator[Capability]:
    """Yield what a failure can have stopped according to its class and effect. This also works for a stored report."""
    for node in failure.nodes:
        yield from _capabilities_on_node(failure, node)
    for needed in map(Capability.parse, failure.needs_working):
        yield from _same_daemon(needed)
    yield from (Capability(aspect, guest) for aspect in _aspects_of_guests(failure) for guest in failure.guests)


def _same_daemon(needed: Capability) -> Iterator[Capability]:
    """Yield the other capabilities that fail with a daemon's. One that cannot do its work may also fail to start."""
    if needed.aspect in (Aspect.WORK, Aspect.PMXCFS):
        yield Capability(Aspect.SERVICE, needed.resource.name, needed.node)
    elif needed == Capability(Aspect.SERVICE, "pve-cluster", needed.node):
        yield Capability(Aspect.PMXCFS, node=needed.node)
    elif needed == Capability(Aspect.SERVICE, "corosync", needed.node):
        yield Capability(Aspect.QUORUM, node=needed.node)


def _capabilities_on_node(failure: Finding, node: str) -> Iterator[Capability]:
    unnamed = {
        Aspect.PRESENT: failure.is_node_end,
        Aspect.QUORUM: failure.class_ == "quorum_loss",
        Aspect.WEB: interrupts_web_interface(failure),
        Aspect.REACHABLE: _cuts_off(failure),
    }
    yield from (Capability(aspect, node=node) for aspect, fits in unnamed.items() if fits)
    for name in failure.storages if failure.class_ == "storage_failure" else ():
        yield from (Capability(aspect, name, node) for aspect in (Aspect.STORAGE, Aspect.SPACE, Aspect.IO))
    if failure.class_ == "resource_exhaustion":
        yield from (Capability(Aspect.SPACE, name, node) for name in failure.storages)
    if failure.is_about("ceph"):
        yield Capability(Aspect.IO, "ceph", node)
    if failure.is_about("service"):
        yield from (Capability(aspect, failure.subject_name, node) for aspect in (Aspect.SERVICE, Aspect.WORK))


def _cuts_off(failure: Finding) -> bool:
    return failure.class_ == "network_failure" and failure.impact.effect == "unreachable"


def _aspects_of_guests(failure: Finding) -> Iterator[Aspect]:
    if aspect := _ASPECTS_OF_EFFECTS.get(failure.impact.effect):
        yield aspect
    if failure.class_ == "stuck_lock":
        yield Aspect.UNLOCKED
    is_request = failure.class_ in ("task_failure", "stuck_lock") and failure.traits.interrupts != "backups"
    is_kill = failure.class_ == "resource_exhaustion"
    if is_request or is_kill or is_failed_start(failure):
        yield from (Aspect.RUNNING, Aspect.UNPAUSED)
    if runs_twice(failure):
        yield from (Aspect.RUNNING, Aspect.REACHABLE)  # The first instance seemed to be down.


def _named_among(reported: Sequence[Outage], finding: Finding) -> list[Outage]:
    """Return the outages that a finding is about, as opposed to merely logged during."""
    named = {*map(Capability.parse, finding.needs_working), *_named_capabilities(finding)}
    return [outage for outage in reported if outage.capability in named]


def _stated_among(reported: Sequence[Outage], finding: Finding) -> list[Outage]:
    """Return the outages that stopped something and that a finding is about."""
    stated = list(filter(has_stopped_something, _named_among(reported, finding)))
    if finding.course is Course.EVENT:
        # A daemon that hangs logs nothing until it is killed.
        return [outage for outage in stated if outage.capability.aspect is not Aspect.WORK]
    return stated


def _depth(failure: Finding, stated: Iterable[Outage]) -> Depth | None:
    depths = (_declared_depth(failure), *map(_depth_as_subject, stated))
    deepest = min((depth for depth in depths if depth is not None), default=None)
    # No guest depends on a storage that holds only backups or ISO images, so its loss weighs like that of a service.
    has_no_disks = deepest is Depth.STORAGE and not failure.guests and failure.criticality.rank < Criticality.HIGH.rank
    return Depth.SERVICE if has_no_disks else deepest


def _depth_as_subject(outage: Outage) -> Depth | None:
    """Return the depth of an outage as the subject of a report. A full storage is rather the reason of what failed."""
    return Depth.SERVICE if outage.capability.aspect is Aspect.SPACE else depth_of(outage.capability)


def _declared_depth(failure: Finding) -> Depth | None:
    """Return the depth of what a rule says has stopped. An undated excerpt and a rule of a user have no observer."""
    if runs_twice(failure):
        return Depth.DATA
    if failure.is_node_end:
        return Depth.NODE if is_loss_for_guests(failure) else None
    if is_loss_for_guests(failure):
        return Depth.QUORUM if failure.class_ == "quorum_loss" else Depth.STORAGE
    if is_brief(failure):
        return None
    if _cuts_off(failure):
        return Depth.UPLINK
    if failure.class_ == "stuck_lock" and failure.guests and failure.course is not Course.EVENT:
        return Depth.LOCK
    return Depth.GUEST if failure.impact.effect in _ASPECTS_OF_EFFECTS else None
