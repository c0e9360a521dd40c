"""Joins the findings of one cluster's cases into occurrences, because the logs of two bundles can overlap."""

from collections.abc import Iterator, Sequence

import msgspec

from pveforensics.common.grouping import group_by_key
from pveforensics.fleet.rows import CaseRows, FileRow, FindingRow
from pveforensics.model import FindingKind, content_id
from pveforensics.timebase import MINUTE, rfc3339

_SAME_START_US = MINUTE


class ClusterCase(msgspec.Struct, frozen=True, gc=False):
    """A case of a cluster, with the certainty that it belongs there."""

    file: FileRow
    rows: CaseRows
    sure: float


class Sighting(msgspec.Struct, frozen=True, gc=False):
    """A finding in one case."""

    case_id: str
    finding: FindingRow


class FaultOccurrence(msgspec.Struct, frozen=True, gc=False):
    """One thing that happened, with its finding in each case that shows it. A state is a single, undated occurrence."""

    occurrence_id: str
    start_us: int | None
    sightings: tuple[Sighting, ...]

    @property
    def counts(self) -> bool:
        """Whether this is a dated fault that at least one case counts."""
        return self.start_us is not None and any(each.finding.is_fault for each in self.sightings)

    @property
    def finding(self) -> FindingRow:
        """The finding that describes the occurrence best."""
        findings = (each.finding for each in self.sightings)
        return max(findings, key=lambda finding: (finding.is_fault, finding.confidence, finding.level))


class ClusterRecord(msgspec.Struct, frozen=True, gc=False):
    """The cases and occurrences of one cluster, both in order of time."""

    cluster_id: str
    cases: tuple[ClusterCase, ...]
    occurrences: tuple[FaultOccurrence, ...]

    @property
    def faults(self) -> list[FaultOccurrence]:
        """The occurrences that count."""
        return [occurrence for occurrence in self.occurrences if occurrence.counts]


def record_cluster(cluster_id: str, cases: Sequence[ClusterCase]) -> ClusterRecord:
    """Find the occurrences in the cases of a cluster."""
    by_fault = group_by_key(
        ((finding.rule, finding.subject), Sighting(case.file.case_id, finding))
        for case in cases
        for finding in case.rows.findings
    )
    occurrences = [
        FaultOccurrence(content_id("o", cluster_id, rule, subject, start_us), start_us, tuple(same))
        for (rule, subject), sightings in by_fault.items()
        for start_us, same in _split_by_time(sightings)
    ]
    occurrences.sort(key=lambda occurrence: (occurrence.start_us or 0, occurrence.occurrence_id))
    return ClusterRecord(cluster_id, tuple(cases), tuple(occurrences))


def format_time(us: int | None) -> str | None:
    """Return a time in the form that the fleet document uses."""
    return None if us is None else rfc3339(us)


def _split_by_time(sightings: Sequence[Sighting]) -> Iterator[tuple[int | None, list[Sighting]]]:
    """Yield the start and the sightings of each occurrence of one fault."""
    by_start = group_by_key((_start_of_event(each.finding), each) for each in sightings)
    if undated := by_start.pop(None, None):
        yield None, undated
    first_us, same = 0, list[Sighting]()
    for start_us in sorted(start for start in by_start if start is not None):
        if same and not _is_same_occurrence(first_us, same, start_us, by_start[start_us]):
            yield first_us, same
            same = []
        if not same:
            first_us = start_us
        same.extend(by_start[start_us])
    if same:
        yield first_us, same


def _is_same_occurrence(first_us: int, earlier: Sequence[Sighting], start_us: int, later: Sequence[Sighting]) -> bool:
    """Return whether findings start together, or whether the logs of another case begin in the middle of the fault."""
    if start_us - first_us <= _SAME_START_US:
        return True
    is_in_other_case = {each.case_id for each in earlier}.isdisjoint(each.case_id for each in later)
    return is_in_other_case and any(start_us <= (each.finding.end_us or first_us) for each in earlier)


def _start_of_event(finding: FindingRow) -> int | None:
    return finding.start_us if finding.kind == FindingKind.EVENT else None
