"""The times of findings as numbers, for sorting and comparing."""

from pveforensics.model import Finding


def time_order(finding: Finding) -> tuple[bool, int, int, str]:
    """Return the sort key of a finding: by start, then the more severe first. Undated findings come last."""
    return (finding.start is None, start_us(finding), -finding.criticality.rank, finding.id)


def start_us(finding: Finding) -> int:
    """Return the start in microseconds, or 0 if it is unknown."""
    return finding.start.us if finding.start else 0


def end_us(finding: Finding) -> int:
    """Return the end in microseconds, or the start if the end is unknown."""
    return finding.end.us if finding.end is not None else start_us(finding)
