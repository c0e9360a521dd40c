"""The findings that the mail after a reboot has reported, which the nightly check does not report again."""

from collections.abc import Iterable

from pveforensics.case.schema import Finding
from pveforensics.compare.reports import moment_of
from pveforensics.model.basics import severity_rank
from pveforensics.timebase import SECOND
from pveforensics.unattended.boot_state import MailedFinding

SAME_MOMENT_US = 60 * SECOND  # Each analysis aligns the clocks again, which can move an event.


def record_finding(finding: Finding) -> MailedFinding | None:
    """Return what identifies an event in a later analysis, or None for a state or an event without a time."""
    times_us = [moment.us for moment in map(moment_of, (finding.start, finding.end)) if moment]
    if finding.kind == "state" or not times_us:
        return None
    return MailedFinding(
        rule=finding.rule,
        subject=finding.subject,
        severity=finding.criticality,
        affected=frozenset((*finding.nodes, *finding.guests, *finding.storages, *finding.jobs)),
        first_us=min(times_us),
        last_us=max(times_us),
    )


def was_mailed(finding: Finding, mailed: Iterable[MailedFinding]) -> bool:
    """Return whether a mail has reported this very event, and it has not since grown in time, severity or reach."""
    current = record_finding(finding)
    return current is not None and any(_covers(record, current) for record in mailed)


def _covers(record: MailedFinding, current: MailedFinding) -> bool:
    is_same_problem = (record.rule, record.subject) == (current.rule, current.subject)
    began_together = abs(current.first_us - record.first_us) <= SAME_MOMENT_US
    has_continued = current.last_us > record.last_us + SAME_MOMENT_US
    is_more_severe = severity_rank(current.severity) > severity_rank(record.severity)
    has_spread = not current.affected <= record.affected
    return is_same_problem and began_together and not (has_continued or is_more_severe or has_spread)
