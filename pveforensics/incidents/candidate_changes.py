"""Finds the changes that touch what failed next. `candidate_changes.toml` says what each change touches."""

from bisect import bisect_left, bisect_right
from collections.abc import Iterable, Iterator, Sequence
from typing import Literal, NamedTuple

from msgspec import Struct, convert

from pveforensics.common.grouping import group_by_key
from pveforensics.findings.time_order import start_us
from pveforensics.incidents.linking.links import units_of
from pveforensics.model import Change, Finding, History
from pveforensics.resources import read_table
from pveforensics.timebase import DAY, MINUTE, SECOND, Instant

_LOOKED_BACK = 64  # At most this many changes of one entry, the latest ones, are considered for a failure.


class _ChangeReach(Struct, frozen=True, forbid_unknown_fields=True):
    """One entry of the table, whose heading describes the keys."""

    changes: tuple[str, ...]
    failures: tuple[str, ...]
    shared: Literal["node", "guest", "unit", "cluster"]
    minutes: int
    units: tuple[str, ...] = ()
    read_at_boot: bool = False
    is_latent: bool = False

    def covers(self, failure: Finding) -> bool:
        """Return whether a failure is of a kind that these changes can cause."""
        is_listed = f"{failure.class_}/{failure.rule}".startswith(self.failures)
        # A file or an upgrade can make a service fail, but it does not explain why a user stopped one.
        was_requested = bool(failure.causes) and failure.causes[0].cause == "operator"
        return is_listed or (not was_requested and not units_of(failure).isdisjoint(self.units))

    def connects(self, change: Change, failure: Finding) -> bool:
        """Return whether a change and a failure have the required thing in common."""
        if self.shared == "guest":
            return change.guest in failure.guests
        if self.shared == "unit" and change.subject.removeprefix("service:") not in units_of(failure):
            return False
        return self.shared == "cluster" or change.node in failure.nodes


_REACHES = convert(read_table(__file__, "candidate_changes.toml")["touches"], list[_ChangeReach])


class CandidateChange(NamedTuple):
    """A change, its time, and the failure that it may have caused."""

    at: Instant
    change: Change
    failure: Finding


class ChangeIndex:
    """The dated changes of a case by what they touch."""

    def __init__(self, history: History, findings: Iterable[Finding]) -> None:
        dated = sorted(((change.at, change) for change in history.changes if change.at), key=lambda pair: pair[0].us)
        self._by_reach = group_by_key(
            (reach, (at, change))
            for at, change in dated
            for reach in _REACHES
            if change.subject.startswith(reach.changes)
        )
        self._boots_us = group_by_key(sorted((boot.node, boot.start.us) for boot in history.boots if boot.start))
        newest_first = sorted((finding for finding in findings if finding.start), key=start_us, reverse=True)
        self._first_seen_us = {(finding.rule, finding.subject): start_us(finding) for finding in newest_first}

    def candidates_for(self, faults: Iterable[Finding]) -> list[CandidateChange]:
        """Return the changes that may have caused one of these faults, each once and the newest first."""
        by_change: dict[Change, CandidateChange] = {}
        for fault in faults:
            for candidate in self._preceding(fault):
                by_change.setdefault(candidate.change, candidate)
        return sorted(by_change.values(), key=lambda candidate: -candidate.at.us)

    def _preceding(self, fault: Finding) -> Iterator[CandidateChange]:
        """Yield the changes that touch a fault and took effect shortly before it."""
        for reach, changes in self._by_reach.items():
            if not reach.covers(fault):
                continue
            # The start of a fault may be rounded down to the second.
            last = bisect_left(changes, start_us(fault) + SECOND, key=lambda pair: pair[0].us)
            for at, change in changes[max(0, last - _LOOKED_BACK) : last]:
                if reach.connects(change, fault) and self._was_new(reach, at, fault):
                    yield CandidateChange(at, change, fault)

    def _was_new(self, reach: _ChangeReach, changed: Instant, fault: Finding) -> bool:
        """Return whether a change had not yet proved harmless when a fault began."""
        failed_us = start_us(fault)
        if reach.is_latent and self._first_seen_us.get((fault.rule, fault.subject), failed_us) + SECOND <= changed.us:
            return False
        applied_us = [changed.us]
        if reach.read_at_boot:
            applied_us += self._next_boots_us(fault.nodes, changed)
        return any(-SECOND < failed_us - moment_us <= reach.minutes * MINUTE for moment_us in applied_us)

    def _next_boots_us(self, nodes: Sequence[str], after: Instant) -> Iterator[int]:
        """Yield the first boot of each node after a time. It is unknown for a time long before the logs."""
        for node in nodes:
            boots_us = self._boots_us.get(node, [])
            position = bisect_right(boots_us, after.us)
            is_next_known = position > 0 or (bool(boots_us) and boots_us[0] - after.us <= DAY)
            if is_next_known and position < len(boots_us):
                yield boots_us[position]
