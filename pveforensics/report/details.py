"""Builds the collapsible lists ("folds") of the appendix. Each shows its result in one line while it is closed."""

from collections.abc import Container, Iterable, Sequence
from typing import NamedTuple

from pveforensics.case import schema
from pveforensics.common.grouping import group_by_key
from pveforensics.findings.fence_timing import is_on_time
from pveforensics.findings.sentences import UNKNOWN_NODE
from pveforensics.incidents.causes.root_cause import cause_name
from pveforensics.model import LIMIT, REMARK, Acceptance, NotRead, join_names
from pveforensics.model.backups import BackupState
from pveforensics.model.wording import count_words, guest_label, sort_names, with_actor
from pveforensics.report.clock import timestamp
from pveforensics.report.content import ReportContent, describe_occurrences
from pveforensics.report.impact_table import start_of_finding
from pveforensics.report.labels import (
    BOOT_ENDS,
    CLASSES,
    PLACEMENTS,
    describe_clock_offset,
    describe_time_zone,
    describe_year,
    label_of,
)
from pveforensics.report.phrases import as_sentence, capitalize, size_in_decimal, time_us
from pveforensics.timebase import duration_words

MOST_ROWS = 200
_MOST_GUESTS = 20
_MOST_AREAS = 4

BACKUP_STATES: dict[str, str] = {
    BackupState.FAILED: "The latest attempt failed",
    BackupState.ABORTED: "The latest job was interrupted",
    BackupState.NOT_RUN: "The backup job has stopped running",
    BackupState.JOB_DISABLED: "The backup job is disabled",
    BackupState.NO_JOB: "Not in any backup job",
    BackupState.NO_LOGS: "The logs of the guest's node are not in the bundle",
    BackupState.NOT_LOGGED: "No attempt in the period that the logs cover",
    BackupState.SUCCEEDED: "The latest logged attempt succeeded",
}


class Row(NamedTuple):
    """One entry of a fold. `quoted` is shown verbatim, `items` as a list below it, and `lines` are evidence ids."""

    name: str = ""
    text: str = ""
    quoted: str = ""
    lines: Sequence[str] = ()
    items: Sequence[str] = ()
    near: int | None = None


class Fold(NamedTuple):
    """A list with its title and its result. `brief` names it in the line of its group. Without rows it is not shown."""

    anchor: str
    title: str
    result: str
    rows: Sequence[Row]
    brief: str


def fencing_timing(report: ReportContent) -> Fold:
    """Return the steps of the leading incident's fences, beside the times that the protocol sets."""
    findings = report.look_up([key for role in report.lead_roles for key in role.findings])
    timed = [finding for finding in findings if finding.stopwatch]
    rows = [_timing_row(each, step, names_node=len(timed) > 1) for each in timed for step in each.stopwatch]
    measured = [step for each in timed for step in each.stopwatch if step.measured_s is not None]
    on_time = sum(is_on_time(step.measured_s, step.expected_s) for step in measured)
    result = f"{on_time} of {count_words(len(measured), 'measured step')} as expected"
    if len(rows) > len(measured):
        result += f"; {len(rows) - len(measured)} could not be measured"
    return Fold("fencing-timing", "Fencing timing", result, rows if measured else [], "fencing timing")


def _timing_row(finding: schema.Finding, step: schema.Measure, *, names_node: bool) -> Row:
    """Return a row with the measured and expected duration of one fencing step. `names_node` adds the node."""
    low, high = (round(edge) for edge in step.expected_s)
    expected = f"{low} s" if low == high else f"{low} to {high} s"
    text = f"Not measured (expected: {expected})."
    if step.measured_s is not None:
        verdict = "" if is_on_time(step.measured_s, step.expected_s) else " This is outside the expected range."
        text = f"Measured {duration_words(step.measured_s)} (expected: {expected}).{verdict}"
    node = f" ({join_names(finding.nodes)})" if names_node and finding.nodes else ""
    return Row(f"{step.step}{node}:", f"{text} {as_sentence(step.note)}".strip(), near=time_us(finding.start))


def accepted_findings(report: ReportContent) -> Fold:
    """Return the findings that the user accepts, each with its reason and its proof."""
    rows = [_accepted_row(report, each, each.accepted) for each in report.doc.findings if each.accepted]
    brief = count_words(len(rows), "accepted finding")
    return Fold("accepted-findings", "Accepted findings", count_words(len(rows), "finding"), rows, brief)


def _accepted_row(report: ReportContent, finding: schema.Finding, acceptance: Acceptance) -> Row:
    """Return the title of an accepted finding, with what the file says about it."""
    start = f" Start: {start_of_finding(finding)}." if finding.start else ""
    until = f" Accepted through {acceptance.expires}." if acceptance.expires else ""
    text = f"Severity: {finding.criticality}. Rule: `{finding.rule}`.{start}{until} Reason: {acceptance.reason}"
    return Row(as_sentence(finding.title), text, lines=report.proof_of(finding), near=time_us(finding.start))


def unrecognized_errors(report: ReportContent) -> Fold:
    """Return the messages that look like errors and match no rule. Those with a background finding come last."""
    background = [finding for finding in report.doc.findings if finding.background]
    cited = {line for finding in background for line in finding.evidence}
    errors = (error for error in report.doc.unexplained if cited.isdisjoint(error.evidence))
    rows = [Row(quoted=each.text, text=describe_occurrences(each), lines=each.evidence) for each in errors]
    rows += (_background_row(report, finding) for finding in background if not finding.accepted)
    kinds = count_words(len(rows), "kind")
    return Fold("unrecognized-errors", "Unrecognized errors", kinds, rows, f"{kinds} of unrecognized error")


def _background_row(report: ReportContent, finding: schema.Finding) -> Row:
    text = f"{finding.summary} The bundle shows no effect. Severity: {finding.criticality}. Rule: `{finding.rule}`."
    return Row(as_sentence(finding.title), text, lines=report.proof_of(finding), near=time_us(finding.start))


def benign_messages(report: ReportContent) -> Fold:
    """Return the alarming messages that have a harmless explanation."""
    rows = [Row(as_sentence(each.text), as_sentence(each.why), lines=each.evidence) for each in report.doc.benign]
    return Fold("benign-messages", "Benign messages", count_words(len(rows), "kind"), rows, "benign messages")


def causes_ruled_out(report: ReportContent) -> Fold:
    """Return the causes that the evidence excludes for the headline's finding."""
    head = report.findings.get(report.lead.head) if report.lead else None
    causes = head.ruled_out if head else []
    near = time_us(head.start) if head else None
    rows = [
        Row(f"{capitalize(cause_name(each.cause))}:", as_sentence(each.why), lines=each.evidence, near=near)
        for each in causes
    ]
    names = join_names([cause_name(each.cause) for each in causes], 5)
    return Fold("causes-ruled-out", "Causes ruled out", capitalize(names), rows, "causes ruled out")


def checks_passed(report: ReportContent) -> Fold:
    """Return the collapsible list of checks that found nothing, grouped by the files that they searched.

    A check may have passed for some nodes and not have been run for others. Its group then names those other nodes.
    """
    not_run = group_by_key((each.rule, each.node) for each in report.doc.checks if each.outcome == "could_not_check")
    clear = (check for check in report.doc.checks if check.outcome == "clear")
    # A check that was not run for an unnamed or unknown node appears only under "Checks not run".
    checks = [check for check in clear if {"", UNKNOWN_NODE}.isdisjoint(not_run.get(check.rule, ()))]
    by_scope = group_by_key((_scope_of_pass(each, not_run.get(each.rule, ())), each) for each in checks)
    rows = [
        Row(scope, items=_list_by_class(members))
        for scope, members in sorted(by_scope.items(), key=lambda pair: (-len(pair[1]), pair[0]))
    ]
    result = f"{_count_checks(checks)} found nothing in the files named below"
    if partial := sum(each.rule in not_run for each in checks):
        result += f"; {partial} of them could not be run for every node"
    limit = Row(text="A passed check means only that the messages or settings that it looks for were not found.")
    brief = f"{_count_checks(checks)} passed"
    return Fold("checks-passed", "Checks passed", result, [limit, *rows] if rows else [], brief)


def _scope_of_pass(check: schema.Check, not_run: Iterable[str]) -> str:
    """Return the heading for a passed check: the files that it searched, after the nodes for which it was `not_run`.

    The files are named because the problem may still show in another file.
    """
    searched = check.reason.rstrip(".").replace("Not found in", "These checks found nothing in", 1)
    if nodes := join_names(sort_names(not_run), None):
        return f"Not run for {nodes}. {searched}:"
    return f"{searched}:"


def checks_not_run(report: ReportContent) -> Fold:
    """Return each source that a check lacked, once, with the areas that it concerns. The JSON report has each check."""
    checks = [check for check in report.doc.checks if check.outcome == "could_not_check"]
    by_reason = group_by_key((check.reason, check) for check in checks)
    rows = [
        # A reason is already capitalized, unless it begins with the name of a file.
        Row(f"{reason.rstrip('.')}.", f"Affected areas: {_list_areas(members)}.")
        for reason, members in sorted(by_reason.items(), key=lambda pair: (-len(pair[1]), pair[0]))
    ]
    return Fold("checks-not-run", "Checks not run", "What the bundle lacks for them", rows, "checks not run")


def _list_areas(checks: Iterable[schema.Check]) -> str:
    return join_names(sorted({label_of(CLASSES, check.class_) for check in checks}), _MOST_AREAS)


def _count_checks(checks: Iterable[schema.Check]) -> str:
    return count_words(len({check.rule for check in checks}), "check")


def _list_by_class(checks: Iterable[schema.Check]) -> list[str]:
    """Return one line for each class, with its display name and the names of its checks, sorted by class."""
    by_class = group_by_key((label_of(CLASSES, check.class_), check) for check in checks)
    return [f"{name}: {_list_checks(members)}" for name, members in sorted(by_class.items())]


def _list_checks(checks: Sequence[schema.Check]) -> str:
    """Return the names of checks as one sentence, such as `First check (pve1, pve2); Second check`.

    The nodes are left out if the reason of every check already names its node, or if a node is unknown.
    """
    should_name_nodes = not all(check.node in check.reason.split() for check in checks)
    # A check without a name is shown by the ID of its rule, as code.
    nodes_by_name = group_by_key((check.name or f"`{check.rule}`", check.node) for check in checks)
    names = []
    for name, nodes in sorted(nodes_by_name.items()):
        is_for_nodes = should_name_nodes and all(nodes) and UNKNOWN_NODE not in nodes
        names.append(f"{name} ({join_names(sort_names(nodes))})" if is_for_nodes else name)
    return as_sentence("; ".join(names))


def all_changes(report: ReportContent) -> Fold:
    """Return the changes of the whole bundle, the newest first. The rows of a story cover only its own period."""
    newest_first = sorted(report.doc.changes, key=lambda each: each.at or "", reverse=True)
    rows = [
        Row(_when_and_where(each.at, each.node), as_sentence(with_actor(each.what, each.actor)), lines=each.evidence)
        for each in newest_first
    ]
    return Fold("changes", "Changes", "Selected package, configuration and guest changes in the logs", rows, "changes")


def _when_and_where(time: str | None, node: str) -> str:
    when = timestamp(time, "Time unknown")
    return f"{when}:" if node in ("", UNKNOWN_NODE) else f"{when}, {node}:"


def node_boots(report: ReportContent) -> Fold:
    """Return each boot with how it ended and what shows that."""
    rows = [
        Row(
            f"{node.name}{_span_of_boot(timestamp(boot.start, ''), timestamp(boot.end, ''))}:",
            _end_of_boot(boot.ended_by, boot.why),
            lines=boot.evidence,
            near=time_us(boot.end),
        )
        for node in report.doc.nodes
        for boot in node.boots
    ]
    # Every log belongs to some boot, but an excerpt does not show that boot's start.
    starts = sum(boot.start is not None for node in report.doc.nodes for boot in node.boots)
    result = f"{count_words(starts, 'boot')} detected" if starts else "No boot detected"
    return Fold("boots", "Boots", result, rows, "boots")


def _end_of_boot(ended_by: str, why: str) -> str:
    """Return a sentence about how a boot ended."""
    # A clean shutdown may be inferred from a mere request, so only what the logs show of it is stated.
    if ended_by == "clean_shutdown" and why:
        return as_sentence(capitalize(why))
    return as_sentence(": ".join(filter(None, (label_of(BOOT_ENDS, ended_by), why))))


def _span_of_boot(start: str, end: str) -> str:
    """Return `, START to END`, `, from START`, `, until END` or nothing, depending on which times are known."""
    if start and end:
        return f", {start} to {end}"
    if start:
        return f", from {start}"
    return f", until {end}" if end else ""


def failover_targets(report: ReportContent) -> Fold:
    """Return for each HA guest whether it could start on the nodes that HA may choose."""
    placements = report.doc.placement
    groups = group_by_key(((each.guest, each.verdict, each.why), each) for each in placements)
    rows = [
        Row(
            f"{guest_label(guest)} on {join_names(sort_names(each.node for each in members))}:",
            as_sentence(": ".join(filter(None, (label_of(PLACEMENTS, verdict), why)))),
            lines=members[0].evidence,
        )
        for (guest, verdict, why), members in groups.items()
    ]
    guests = count_words(len({each.guest for each in placements}), "HA guest")
    return Fold("failover-targets", "Failover targets", guests, rows, "failover targets")


def last_backups(report: ReportContent) -> Fold:
    """Return the last good backup of each guest, grouped by the reason why there is no newer one."""
    backups = report.doc.backups
    by_state = group_by_key((backup.state, backup) for backup in backups)
    rows = [
        Row(
            f"{title} ({count_words(len(members), 'guest')}):",
            lines=[line for backup in members for line in backup.evidence][:_MOST_GUESTS],
            items=list(map(describe_backup, members)),
        )
        for state, title in BACKUP_STATES.items()
        if (members := by_state.get(state))
    ]
    known = sum(backup.at is not None for backup in backups)
    result = f"Logged for {known} of {count_words(len(backups), 'guest')}"
    return Fold("last-backups", "Last good backups", result, rows, "last good backups")


def sources(report: ReportContent) -> Fold:
    """Return the files that could not be read, the notes, how the clocks were read, and the files that were."""
    doc = report.doc
    # A file that is both a log and command output has two entries.
    by_path = group_by_key((source.path, source) for source in doc.sources)
    files = by_path.values()
    dated = {source.node for source in doc.sources if source.first}
    damaged = [each for each in doc.not_read if each.damage]
    rows = [
        *(_not_read_row(each, by_path) for each in damaged),
        *(Row("Note:", as_sentence(note)) for note in doc.notes),
        *(_clock_row(node, doc.generator) for node in doc.nodes if node.coverage or node.name in dated),
        *map(_source_row, files),
        *(_not_read_row(each, by_path) for each in doc.not_read if not each.damage),
    ]
    # A system report counts as several sources, because each of its sections is read separately.
    result = count_words(len(files), "source") + _count_reading_problems(damaged)
    return Fold("sources", "Sources", result, rows, result)


def _count_reading_problems(damaged: Sequence[NotRead]) -> str:
    paths = {entry.path for entry in damaged if not (entry.is_internal_error or entry.reason.startswith(LIMIT))}
    return f"; {count_words(len(paths), 'file')} with a reading problem" if paths else ""


def _not_read_row(entry: NotRead, used: Container[str]) -> Row:
    """Return the row of a skipped file. It is only a note if it is a remark, or if the file was used undamaged."""
    if entry.is_internal_error:
        return Row(name="Incomplete analysis:", text=f"({entry.reason})", quoted=entry.path)
    if entry.reason.startswith(REMARK) or (entry.path in used and not entry.damage):
        return Row(name="Note:", text=f"({entry.reason.removeprefix(REMARK)})", quoted=entry.path)
    if entry.damage and entry.reason.startswith(LIMIT):
        return Row(name="Limit reached:", text=f"({entry.reason.removeprefix(LIMIT)})", quoted=entry.path)
    return Row(name="Reading problem:" if entry.damage else "Not read:", text=f"({entry.reason})", quoted=entry.path)


def _count_lines(readings: Sequence[schema.Source]) -> int:
    """Return the number of lines in one file. Its readings cover the same lines, so they are not added up."""
    return max(source.lines for source in readings)


def _source_row(readings: Sequence[schema.Source]) -> Row:
    """Return the row of one file, which has two readings if it is both a log and command output."""
    source = readings[0]
    kinds = " and ".join(dict.fromkeys(each.kind.replace("_", " ") for each in readings if each.kind))
    lines = count_words(_count_lines(readings), "line")
    facts = (kinds, f"converted to {lines} of text" if source.converted else lines, size_in_decimal(source.size))
    return Row(quoted=source.path, text=f"{', '.join(filter(None, facts))}, SHA-256 `{source.sha256[:16] or '?'}`")


def _clock_row(node: schema.Node, generator: schema.Generator) -> Row:
    """Return a row with a node's time zone, the source of its years, and its clock offset."""
    parts = [describe_time_zone(node), describe_year(node), describe_clock_offset(node, generator)]
    return Row("Clock:" if node.name == UNKNOWN_NODE else f"Clock of {node.name}:", " ".join(filter(None, parts)))


def folds_by_group(report: ReportContent) -> dict[str, list[Fold]]:
    """Return the folds of each group. The template adds those that are not plain lists."""
    return {
        "follow_up": [last_backups(report), failover_targets(report)],
        "messages": [accepted_findings(report), unrecognized_errors(report), benign_messages(report)],
        "checks": [checks_passed(report), checks_not_run(report), causes_ruled_out(report), fencing_timing(report)],
        "history": [all_changes(report), node_boots(report)],
        "sources": [sources(report)],
    }


def describe_backup(backup: schema.GuestBackup) -> str:
    """Return the guest with the time and the storage of its last good backup."""
    storage = f" on storage {backup.storage}" if backup.storage else ""
    return f"{guest_label(backup.guest, backup.name)}: {timestamp(backup.at, 'no good backup is logged')}{storage}"
