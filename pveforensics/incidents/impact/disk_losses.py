"""The periods in which a running guest could not use a disk, because the storage or device below it had failed."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple

from pveforensics.common.grouping import group_by_key
from pveforensics.history.guests.records import GuestRecord
from pveforensics.incidents.durations import bound_of
from pveforensics.model import LAPSED_AT, ClosedBy, Course, Finding, Interval
from pveforensics.model.outages import Aspect, Capability, Outages
from pveforensics.outages.depths import has_stopped_something
from pveforensics.timebase import SECOND, Instant

_TOLERATED_US = 30 * SECOND
"""A disk can stall this long without an error, which is the SCSI command timeout of Linux."""


class DiskLoss(NamedTuple):
    """One such period. `access` is `blocked`, `unwritable` or `failing`."""

    finding: Finding
    access: str
    start: Instant
    end: Instant | None
    end_bound: str


def find_disk_losses(
    findings: Iterable[Finding], intervals: Iterable[Interval], records: Mapping[str, GuestRecord], outages: Outages
) -> Mapping[tuple[str, str], Sequence[DiskLoss]]:
    """Return the losses by finding ID and guest. They come from the faults with `guest_io` or `stalled` guests."""
    faults = [interval for interval in intervals if interval.fields.get("guest_io") or interval.fields.get("stalled")]
    by_line = group_by_key(
        ((line.path, line.line), position) for position, fault in enumerate(faults) for line in fault.evidence
    )
    losses: list[tuple[str, DiskLoss]] = []
    for finding in findings:
        if finding.class_ in ("storage_failure", "hardware_error"):
            cited = {position for line in finding.evidence for position in by_line.get((line.path, line.line), ())}
            losses += _losses_of_finding(finding, [faults[position] for position in sorted(cited)], records, outages)
    return group_by_key(((loss.finding.id, guest), loss) for guest, loss in losses)


def _losses_of_finding(
    finding: Finding, faults: Iterable[Interval], records: Mapping[str, GuestRecord], outages: Outages
) -> Iterator[tuple[str, DiskLoss]]:
    named = {guest for guest in finding.guests if guest in records}
    for fault in faults:
        is_logged = bool(fault.fields.get("guest_io"))
        whole = _logged_loss(finding, fault) if is_logged else _inferred_loss(finding, fault, outages)
        guests = fault.fields.get("guests" if is_logged else "stalled", "").split()
        for guest in named.intersection(guests).difference(fault.fields.get("writing", "").split()):
            if whole and (loss := _part_of_guest(whole, fault, records[guest])):
                yield guest, loss


def _logged_loss(finding: Finding, fault: Interval) -> DiskLoss | None:
    if fault.start is None:
        return None
    is_end_logged = fault.fields.get("closed_by") == ClosedBy.BACK
    end = _last_sign(finding, fault, fault.start)
    end_bound = bound_of(end.meaning) if end and is_end_logged else "earliest"
    return DiskLoss(finding, fault.fields["guest_io"], fault.start, end, end_bound)


def _inferred_loss(finding: Finding, fault: Interval, outages: Outages) -> DiskLoss | None:
    """Return the outage of the storage as a loss, unless it was only a passing error."""
    storage = Capability(Aspect.STORAGE, fault.subject_name, fault.node)
    outage = outages.during(storage, fault.start.us) if fault.start else None
    if outage is None or not has_stopped_something(outage):
        return None
    end = outage.end
    return DiskLoss(finding, "blocked", outage.failures[0].at, end, bound_of(end.meaning) if end else "exact")


def _part_of_guest(loss: DiskLoss, fault: Interval, record: GuestRecord) -> DiskLoss | None:
    """Return the part of a loss during which the guest ran on the storage, unless that was too short to matter."""
    if not _was_running_on(record, fault, loss.start):
        return None
    left_at = _left_at(record, fault, loss.start)
    if left_at is not None and (loss.end is None or left_at < loss.end):
        loss = loss._replace(end=left_at, end_bound="exact")
    is_tolerated = loss.end is not None and loss.end.us - loss.start.us <= _TOLERATED_US
    return None if is_tolerated else loss


def _last_sign(finding: Finding, fault: Interval, start: Instant) -> Instant | None:
    """Return until when a fault is known to have lasted, or None if nothing suggests that it is over."""
    if fault.end is not None:
        return fault.end
    # A fault lasts until it is repaired, even if its messages stop.
    if fault.fields.get(LAPSED_AT) and finding.course is not Course.FAULT:
        return Instant(int(fault.fields[LAPSED_AT]))
    if finding.recovered_by is None:
        return finding.end
    # The lines have the time of their node, so only their distance applies to the common clock.
    written = [line.at for line in fault.evidence if line.at] or [start]
    return start.plus(max(written).seconds_since(min(written)))


def _was_running_on(record: GuestRecord, fault: Interval, start: Instant) -> bool:
    """Return whether the guest was running where the fault began."""
    is_cluster_wide = fault.is_about("ceph")
    if not is_cluster_wide and record.node_at(start) != fault.node:
        return False
    was_running = record.was_running_at(start)
    if was_running is not None:
        return was_running
    # A guest that is listed as running, and that no log shows starting or stopping, has run all along.
    has_changed = bool(record.downtimes) or any(run.fields.get("basis") != "listed" for run in record.runs)
    return not has_changed and any(listing.fields.get("status") != "stopped" for listing in record.listings)


def _left_at(record: GuestRecord, fault: Interval, start: Instant) -> Instant | None:
    """Return when the guest first stopped or escaped to another node after the fault began."""
    # No move escapes a fault of Ceph.
    moves = () if fault.is_about("ceph") else (stay.end for stay in record.stays)
    stops = (down.start for down in record.downtimes)
    return min((at for at in (*moves, *stops) if at is not None and at >= start), default=None)
