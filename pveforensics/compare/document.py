"""Puts two reports in order, checks that they are of one cluster, and assembles their comparison."""

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from pveforensics.case.schema import Generator, Span
from pveforensics.compare.changes import find_changes
from pveforensics.compare.identity import ClusterIdentity, ClusterMatch, same_cluster
from pveforensics.compare.reports import ComparedReport
from pveforensics.compare.rows import compare_findings
from pveforensics.compare.schema import Action, Comparison, Period, Row
from pveforensics.compare.summary import summarize
from pveforensics.compare.visibility import compare_checks, find_lost_sight
from pveforensics.errors import UsageError
from pveforensics.model import WallClock
from pveforensics.model.wording import date_words, local_time, sort_names
from pveforensics.timebase import SECOND
from pveforensics.version import __version__


def make_comparison(
    first: ComparedReport,
    second: ComparedReport,
    *,
    anyway: bool = False,
    now: str | None = None,
) -> Comparison:
    """Return the comparison of two reports. The one whose logs end first is the old one.

    Raises UsageError if they are not known to be of one cluster, unless `anyway` is set.
    """
    is_swapped = first.end is not None and second.end is not None and first.end.us > second.end.us
    old, new = (second, first) if is_swapped else (first, second)
    match = _match_clusters(old, new)
    if not match.same and not anyway:
        raise UsageError(
            f"{first.name} and {second.name} cannot be identified as the same cluster. {match.why} "
            "To compare them regardless, use --anyway."
        )
    clock = new.document.summary.clock
    old_label, new_label = _labels(old, new, clock)
    rows = compare_findings(old, new)
    changes, unchanged = find_changes(old, new)
    comparison = Comparison(
        generator=Generator(
            version=__version__, rules_sha256=new.document.generator.rules_sha256, options={"anyway": anyway}, now=now
        ),
        old=_period(old, old_label),
        new=_period(new, new_label),
        swapped=is_swapped,
        gap_s=round((new.start.us - old.end.us) / SECOND, 3) if old.end and new.start else None,
        same_cluster=match,
        at_end=new.document.at_end,
        at_end_problem=_problem_with_unknown_end(new),
        actions=_actions(new, rows),
        repairs=new.document.repairs,
        rows=rows,
        changes=changes,
        unchanged=unchanged,
        lost_sight=find_lost_sight(old, new),
        checks=compare_checks(old, new),
        notes=list(_notes(old, new, is_swapped=is_swapped)),
    )
    return replace(comparison, summary=summarize(comparison, clock))


def _match_clusters(old: ComparedReport, new: ComparedReport) -> ClusterMatch:
    if old.is_redacted != new.is_redacted:
        return ClusterMatch(why="Only one of the reports is redacted, so their names cannot be matched.")
    hashes = {bundle.sha256 for bundle in old.document.bundles}
    if hashes and all(hashes) and hashes == {bundle.sha256 for bundle in new.document.bundles}:
        return ClusterMatch(True, 1.0, "Both inputs are the same bundle.")
    return same_cluster(ClusterIdentity.from_document(old.document), ClusterIdentity.from_document(new.document))


def _labels(old: ComparedReport, new: ComparedReport, clock: WallClock) -> tuple[str, str]:
    """Return the shortest names that distinguish the two periods: their months, their dates, or `Old` and `New`."""
    if old.end is None or new.end is None:
        return "Old", "New"
    before, after = local_time(old.end, clock), local_time(new.end, clock)
    if before.date() == after.date():
        return "Old", "New"
    if before.year != after.year:
        return date_words(old.end, clock, year=True), date_words(new.end, clock, year=True)
    if before.month != after.month:
        return f"{before:%B}", f"{after:%B}"
    return date_words(old.end, clock), date_words(new.end, clock)


def _period(report: ComparedReport, label: str) -> Period:
    document = report.document
    return Period(
        name=report.name,
        label=label,
        bundles=document.bundles,
        cluster=document.cluster.name,
        nodes=sort_names(report.nodes),
        nodes_in_bundle=sort_names(report.nodes_in_bundle),
        start=report.start.iso() if report.start else None,
        end=report.end.iso() if report.end else None,
        coverage=[Span(start=start.iso(), end=end.iso()) for start, end in report.spans],
        complete=document.complete,
        redacted=report.is_redacted,
        version=document.generator.version,
        rules_sha256=document.generator.rules_sha256,
    )


def _actions(new: ComparedReport, rows: Sequence[Row]) -> list[Action]:
    """Return the steps of the new report, in its order, that address a finding of the new period.

    An immediate step for an event that both bundles show is still due, because the new logs are too short to end it.
    """
    row_of_finding = {finding: row.id for row in rows if row.accepted is None for finding in row.new.findings}
    row_of_urgent = _rows_of_recent_events(new, rows) | row_of_finding
    actions = []
    for step in new.document.steps:
        known = row_of_urgent if step.immediate else row_of_finding
        addressed = dict.fromkeys(known[finding] for finding in step.findings if finding in known)
        if addressed:
            actions.append(
                Action(rows=list(addressed), remedy=step.remedy, immediate=step.immediate, in_repair=bool(step.repair))
            )
    return actions


def _rows_of_recent_events(new: ComparedReport, rows: Sequence[Row]) -> dict[str, str]:
    """Return the id of the row for each finding of the new report that is too recent to count as not seen again."""
    recent = {(row.rule, row.subject): row.id for row in rows if row.too_soon and row.accepted is None}
    keys = {finding.id: (finding.rule, finding.subject) for finding in new.document.findings if not finding.accepted}
    return {finding: recent[key] for finding, key in keys.items() if key in recent}


def _problem_with_unknown_end(new: ComparedReport) -> str:
    """Return the problem to which a status such as "A recovery could not be confirmed" refers."""
    summary = new.document.summary
    leading = next((finding for finding in new.document.findings if finding.id in summary.findings[:1]), None)
    return f"{leading.claim}." if leading and summary.status == "unknown" and not summary.unjudged else ""


def _notes(old: ComparedReport, new: ComparedReport, *, is_swapped: bool) -> Iterator[str]:
    if is_swapped:
        yield f"The inputs were swapped, because the logs of {old.name} end before those of {new.name}."
    if old.end is None or new.end is None:
        yield "The order of the inputs could not be verified, because at least one of them has no dated logs."
    elif new.start is not None and new.start.us < old.end.us:
        yield "The logs overlap. Events up to the end of the old logs count only for the old bundle."
    if not old.has_same_analysis(new):
        yield "The reports were created with different rules or versions, which can cause differences. If possible, compare the bundles."
    has_one_map = old.has_map_of_run and new.has_map_of_run
    if old.is_redacted and new.is_redacted and not has_one_map:
        yield "Both reports are redacted. Their pseudonyms match only if both were created with the same redaction map."
    for report in (old, new):
        if not report.document.complete:
            yield f"{report.name} could be analyzed only in part."
