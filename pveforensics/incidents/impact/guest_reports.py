"""Relates the observed outages of guests to the findings that report them, and so to their incidents."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple

from pveforensics.common.grouping import group_by_key
from pveforensics.common.span_index import SpanIndex
from pveforensics.history.guests.records import GuestRecord
from pveforensics.incidents.failures import is_failure, span_of_failure
from pveforensics.incidents.reported_outages import ReportedOutages
from pveforensics.model import Finding
from pveforensics.model.dependencies import ResourceKind
from pveforensics.model.outages import Aspect, Capability, Effect, Observation, Outage, Outages
from pveforensics.outages.depths import has_stopped_something
from pveforensics.timebase import Meaning

_EFFECTS: Mapping[Aspect, Mapping[Effect, str]] = {
    Aspect.RUNNING: {Effect.DOWN: "down"},
    Aspect.UNPAUSED: {Effect.PAUSED: "hung", Effect.HUNG: "hung"},
    Aspect.REACHABLE: {Effect.UNREACHABLE: "unreachable"},
    Aspect.WRITABLE: {Effect.HUNG: "hung"},
    Aspect.DISKS: {Effect.HUNG: "hung"},
}
"""The failures that make a guest unavailable, each with its effect in the impact table."""

_BELOW_DISKS = ("storage_failure", "hardware_error")


def effects_as_downtime(capability: Capability) -> Mapping[Effect, str]:
    """Return the ways in which the failure of a capability makes a guest unavailable, if there are any."""
    return _EFFECTS.get(capability.aspect, {}) if capability.resource.kind is ResourceKind.GUEST else {}


class AttributedOutage(NamedTuple):
    """An outage of a guest from its `first` failure that made it unavailable, and a finding that accounts for it."""

    outage: Outage
    first: Observation
    effect: str
    finding: Finding

    @property
    def guest(self) -> str:
        """The guest that was out."""
        return self.outage.resource.name

    @property
    def disk_access(self) -> str:
        """`blocked`, `unwritable` or `failing` if the guest was out because of its disk."""
        return self.first.condition if self.outage.capability.aspect is Aspect.DISKS else ""


class AttributedOutages:
    """The outages of guests by their findings. The stops in the record of a guest have their own attribution."""

    def __init__(
        self,
        outages: Outages,
        reported: ReportedOutages,
        findings: Sequence[Finding],
        records: Mapping[str, GuestRecord],
    ) -> None:
        self._reported = reported
        self._records = records
        self._naming = group_by_key((guest, finding) for finding in findings for guest in set(finding.guests))
        of_guests = (own for capability, own in outages.observed.items() if effects_as_downtime(capability))
        reports = sorted((report for own in of_guests for report in self._attribute(own)), key=_time_order)
        self._by_finding = group_by_key((report.finding.id, report) for report in reports)
        self._by_finding_and_guest = group_by_key(((report.finding.id, report.guest), report) for report in reports)

    def guests_of(self, findings: Iterable[Finding]) -> list[tuple[str, Finding]]:
        """Return each guest whose outage one of these findings accounts for, with that finding."""
        return [(report.guest, finding) for finding in findings for report in self._by_finding.get(finding.id, ())]

    def about(self, guest: str, findings: Iterable[Finding]) -> list[AttributedOutage]:
        """Return the outages of a guest that these findings account for, in order of time."""
        reports = (report for finding in findings for report in self._by_finding_and_guest.get((finding.id, guest), ()))
        return sorted(reports, key=_time_order)

    def disk_losses(self, guest: str, findings: Iterable[Finding]) -> list[AttributedOutage]:
        """Return those of the same outages in which the guest could not use a disk."""
        return [report for report in self.about(guest, findings) if report.disk_access]

    def _attribute(self, outages: Sequence[Outage]) -> Iterator[AttributedOutage]:
        """Yield the reports of the outages of one capability."""
        capability = outages[0].capability
        guest, effects = capability.resource.name, effects_as_downtime(capability)
        stops = self._records[guest].downtimes if guest in self._records else ()
        recorded = {stop.start for stop in stops} if capability.aspect is Aspect.RUNNING else set()
        naming = SpanIndex(filter(is_failure, self._naming.get(guest, ())), span_of_failure)
        for outage in outages:
            first = _onset([failure for failure in outage.failures if failure.effect in effects])
            if first is None or first.effect is None or first.at in recorded:
                continue
            effect = effects[first.effect]
            findings = self._findings_of(outage, effect, naming.touching(outage.start_us, outage.last_sign_us))
            yield from (AttributedOutage(outage, first, effect, finding) for finding in findings)

    def _findings_of(self, outage: Outage, effect: str, naming: Sequence[Finding]) -> Sequence[Finding]:
        """Return the findings that state an outage, or else one about what failed with it."""
        if outage.capability.aspect is Aspect.DISKS:
            lines = {(line.path, line.line) for failure in outage.failures for line in failure.evidence}
            below = (finding for finding in naming if finding.class_ in _BELOW_DISKS)
            return [finding for finding in below if any((line.path, line.line) in lines for line in finding.evidence)]
        if stating := [finding for finding in naming if finding.impact.effect == effect]:
            return stating
        return self._reported.findings_around(outage)[:1] if has_stopped_something(outage) else ()


def _onset(failures: Sequence[Observation]) -> Observation | None:
    """Return the failure that dates an outage. A witness of its moment outweighs one that knows only an earlier bound."""
    match failures:
        case [bound, witness, *_] if bound.at.meaning.is_earliest and witness.at.meaning is Meaning.ITSELF:
            return witness
    return next(iter(failures), None)


def _time_order(report: AttributedOutage) -> int:
    return report.first.at.us
