"""Decides what the nightly check reports: what is new, worse or resolved, measured against all that it has reported."""

from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.case.restore import restore_time
from pveforensics.case.schema import Document, Finding
from pveforensics.compare.pairing import FindingPair, nodes_of, objects_of, pair_findings
from pveforensics.compare.recoveries import DATA_SAVED_RULE, join_outcomes, shows_recovery
from pveforensics.compare.reports import ComparedReport
from pveforensics.compare.rows import MISSING_LOG_RULE, judge_pair
from pveforensics.compare.schema import Row
from pveforensics.compare.visibility import standing_refusals
from pveforensics.model import Ending, join_names
from pveforensics.model.basics import SEVERITY_RANKS, severity_rank
from pveforensics.model.wording import name_guests, sort_names
from pveforensics.report.phrases import known_times
from pveforensics.timebase import DAY
from pveforensics.unattended.boot_state import MailedFinding
from pveforensics.unattended.nightly_items import (
    SAME_MOMENT_US,
    NewsItem,
    highest_rank,
    join_by_incident,
    needs_action,
    was_mailed,
)
from pveforensics.unattended.nightly_memory import CheckMemory, KnownProblem, excerpt_report

_FIRST_RUN_US = DAY
"""The first run reports the past events of this period."""

_FORGET_US = 7 * DAY
"""A problem that the logs of its nodes have not shown for this long is new when it returns."""

_LONG_PAUSE_US = 2 * DAY
"""A severe event that returns after this time is news again."""


class CheckNews(NamedTuple):
    """What one run has to report, and the state after it."""

    items: Sequence[NewsItem]
    lost_nodes: Sequence[str]
    returned_nodes: Sequence[str]
    unchanged: int
    memory: CheckMemory


def find_news(memory: CheckMemory, document: Document, now_us: int, mailed: Sequence[MailedFinding] = ()) -> CheckNews:
    """Return the news in a report. `now_us` is the time of the run, and `mailed` is what boot units have reported."""
    report = ComparedReport(document, "new")
    missing = frozenset(report.nodes.keys() - report.nodes_in_bundle)
    judge = _NewsJudge(memory, report, missing, now_us, mailed)
    decisions = [judge.judge(known, findings) for known, findings in _pair_problems(memory, document)]
    problems = (decision.problem for decision in decisions if decision.problem)
    return CheckNews(
        items=join_by_incident((decision.item for decision in decisions if decision.item), report),
        lost_nodes=sort_names(missing - memory.missing_nodes),
        returned_nodes=sort_names(memory.missing_nodes & report.nodes_in_bundle),
        unchanged=sum(decision.is_unchanged for decision in decisions),
        memory=replace(
            memory,
            rules_sha256=document.generator.rules_sha256,
            problems=tuple(problems),
            read_until_us={node: judge.read_after_run(node) for node in report.nodes},
            missing_nodes=missing,
            is_partial=not document.complete,
            was_damaged=False,
        ),
    )


def _pair_problems(memory: CheckMemory, document: Document) -> Iterator[tuple[KnownProblem | None, Sequence[Finding]]]:
    """Yield each problem with what is known of it, and with its findings in the new report."""
    # A missing node is reported by itself, and informational findings are never reported.
    findings = [
        finding for finding in document.findings if finding.criticality != "info" and finding.rule != MISSING_LOG_RULE
    ]
    # The IDs of findings are unique only within one report.
    owners = {id(finding): problem for problem in memory.problems for finding in problem.report.findings}
    known_findings = [finding for problem in memory.problems for finding in problem.report.findings]
    for pair in join_outcomes(pair_findings(known_findings, findings)):
        yield _join_problems([owners[id(finding)] for finding in pair.old]), pair.new


class _Decision(NamedTuple):
    """What to remember of a problem, and what to report."""

    problem: KnownProblem | None
    item: NewsItem | None = None

    @property
    def is_unchanged(self) -> bool:
        """Whether the problem is still present, is not accepted, and is not reported again."""
        if self.item or not self.problem:
            return False
        return self.problem.is_confirmed and not _is_accepted(self.problem.report.findings)


class _NewsJudge:
    """Judges each problem of one run."""

    def __init__(
        self,
        memory: CheckMemory,
        report: ComparedReport,
        missing: frozenset[str],
        now_us: int,
        mailed: Sequence[MailedFinding],
    ) -> None:
        self.memory = memory
        self.report = report
        self.missing = missing
        self.now_us = now_us
        self.mailed = mailed

    def judge(self, known: KnownProblem | None, findings: Sequence[Finding]) -> _Decision:
        """Return the decision for the findings of one problem, of which there may be none any longer."""
        if known is None:
            return self._judge_unknown(findings)
        old = ComparedReport(known.report, "old")
        pair = FindingPair(tuple(known.report.findings), tuple(findings))
        row = judge_pair(pair, old, self.report)
        if item := self._find_regression(known, findings, row):
            return _Decision(self._remember(findings, known), item)
        if not known.is_open or any(map(self.report.is_open, findings)):
            return self._keep(known, findings)
        if row.status != "repaired" and not shows_recovery(pair, old, self.report):
            return _Decision(self._carry_over(known))
        has_outcome = bool(findings) and findings[0].rule == DATA_SAVED_RULE
        reported = list(filter(old.is_open, pair.old))
        item = NewsItem("resolved", reported or pair.old, row.why if has_outcome else "")
        return _Decision(self._remember(findings) if findings else None, None if _is_accepted(item.findings) else item)

    def read_after_run(self, node: str) -> int:
        """Return the time up to which the logs of a node have been read, including this run."""
        spans = self.report.coverage([node])
        if node in self.missing or not spans:
            return self._read_until([node])
        # A line that is dated in the future must not hide the events until then.
        return min(spans[-1][1].us, self.now_us)

    def _read_until(self, nodes: Iterable[str]) -> int:
        """Return the time up to which earlier runs have read the logs of all these nodes, or else of any node."""
        times = self.memory.read_until_us
        default = self.now_us - _FIRST_RUN_US
        return min((times.get(node, default) for node in nodes), default=max(times.values(), default=default))

    def _judge_unknown(self, findings: Sequence[Finding]) -> _Decision:
        if not any(needs_action(finding, self.report) for finding in findings):
            # If it were remembered, a later occurrence that does need action would count as already reported.
            return _Decision(None)
        # Logs that were already read can give other findings if a node is missing, or if they now begin in mid-incident.
        fresh = [
            finding
            for finding in filter(self._may_be_news, findings)
            if self.report.is_open(finding) or self._is_unread(finding, finding.end, finding.start)
        ]
        return _Decision(self._remember(findings), NewsItem("new", fresh) if fresh else None)

    def _find_regression(self, known: KnownProblem, findings: Sequence[Finding], row: Row) -> NewsItem | None:
        """Return the news about a known problem that has returned or become worse."""
        counting = list(filter(self._may_be_news, findings))
        if _has_worse_outcome(row, counting):
            return NewsItem("worse", counting, row.why)
        recurrences = [finding for finding in counting if self._has_recurred(finding, known)]
        active = [finding for finding in counting if finding in recurrences or self._is_present(finding, known)]
        if not active:
            return None
        if _is_accepted(known.report.findings):
            return NewsItem("new", active, "It is no longer accepted.")
        if self._has_returned(known, active, recurrences):
            return NewsItem("new", recurrences or active, "This problem has occurred again.")
        remark = self._describe_worsening(known, active, row, has_recurred=bool(recurrences))
        return NewsItem("worse", active, remark) if remark else None

    def _has_returned(self, known: KnownProblem, active: Sequence[Finding], recurrences: Sequence[Finding]) -> bool:
        """Return whether a problem is back. An event that recurs every day is reported once, unless it is an outage."""
        if (
            any(map(self.report.is_in_outage, recurrences))
            or highest_rank(recurrences) == SEVERITY_RANKS["catastrophic"]
        ):
            return True
        if known.is_confirmed:
            return False
        if highest_rank(recurrences) >= SEVERITY_RANKS["high"] and _pause_us(known, recurrences) > _LONG_PAUSE_US:
            return True
        return any(map(self.report.is_open, recurrences if known.is_open else active))

    def _describe_worsening(
        self, known: KnownProblem, active: Sequence[Finding], row: Row, *, has_recurred: bool
    ) -> str:
        if highest_rank(active) > severity_rank(known.severity):
            return f"The severity rose from {known.severity} to {_severity(active)}."
        if added := objects_of(active) - known.affected:
            return name_guests(f"It now also affects {join_names(sort_names(added))}.")
        is_spreading = row.status == "worse" and row.old.criticality == row.new.criticality
        return row.why if is_spreading and (has_recurred or nodes_of(active) - known.affected) else ""

    def _keep(self, known: KnownProblem, findings: Sequence[Finding]) -> _Decision:
        """Return the decision for a problem that has not changed."""
        seems_reopened = not known.is_open and bool(self.missing) and any(map(self.report.is_open, findings))
        if not findings or (seems_reopened and not _is_accepted(findings)):
            return _Decision(self._carry_over(known))
        return _Decision(self._remember(findings, known))

    def _carry_over(self, known: KnownProblem) -> KnownProblem | None:
        """Return a problem of which this run has no news, or None if it is time to forget it."""
        # An edit that corosync refused stays without effect after the refusal has left the collected logs.
        refusals = standing_refusals(known.report, self.report.document)
        known = replace(known, report=replace(known.report, events=refusals))
        if not self.missing.isdisjoint(nodes_of(known.report.findings)):
            return replace(known, seen_us=self.now_us)
        return replace(known, is_confirmed=False) if self.now_us - known.seen_us <= _FORGET_US else None

    def _remember(self, findings: Sequence[Finding], known: KnownProblem | None = None) -> KnownProblem:
        is_open = any(map(self.report.is_open, findings))
        severity, affected = _severity(findings), frozenset(nodes_of(findings) | objects_of(findings))
        if known and not _is_accepted(known.report.findings) and (known.is_open or not is_open):
            severity = max(severity, known.severity, key=severity_rank)
            affected |= known.affected
        return KnownProblem(
            report=excerpt_report(self.report, findings),
            is_open=is_open,
            is_confirmed=is_open,
            severity=severity,
            affected=affected,
            seen_us=self.now_us,
        )

    def _may_be_news(self, finding: Finding) -> bool:
        """Return whether a finding needs action and is not a past event that the mail after a reboot has reported."""
        if finding.accepted or finding.background or not needs_action(finding, self.report):
            return False
        return self.report.is_open(finding) or not was_mailed(finding, self.mailed)

    def _is_present(self, finding: Finding, known: KnownProblem) -> bool:
        """Return whether a problem is open. One that had ended can look open while the node with its end is missing."""
        return self.report.is_open(finding) and (known.is_open or not self.missing)

    def _is_unread(self, finding: Finding, *times: str | None) -> bool:
        """Return whether the first known one of these times is after the logs of earlier runs. No time counts as such."""
        moment = next(filter(None, map(restore_time, times)), None)
        return moment is None or moment.us > self._read_until(finding.nodes)

    def _has_recurred(self, finding: Finding, known: KnownProblem) -> bool:
        """Return whether an event has happened again. Several occurrences can be one finding, whose end then moves."""
        is_end_an_occurrence = not known.is_open and finding.ending not in (Ending.RECOVERY, Ending.INTERRUPTED)
        time = (finding.end if is_end_an_occurrence else None) or finding.start
        moment = restore_time(time)
        if finding.kind == "state" or moment is None or not self._is_unread(finding, time):
            return False
        return all(moment.us > earlier_us + SAME_MOMENT_US for earlier_us in _times_us(known.report.findings))


def _times_us(findings: Sequence[Finding]) -> list[int]:
    return [us for finding in findings for us in known_times(finding.start, finding.end)]


def _pause_us(known: KnownProblem, recurrences: Sequence[Finding]) -> int:
    """Return the time between the last known occurrence of an event and the next one."""
    last_us = max(_times_us(known.report.findings), default=0)
    return min(us for us in _times_us(recurrences) if us > last_us + SAME_MOMENT_US) - last_us


def _has_worse_outcome(row: Row, findings: Sequence[Finding]) -> bool:
    """Return whether a worse finding of another rule has replaced a problem, as when data at risk is overwritten."""
    return row.status == "worse" and any(finding.rule != row.rule for finding in findings)


def _join_problems(problems: Sequence[KnownProblem]) -> KnownProblem | None:
    """Return the one problem that several have become, because their findings are now merged."""
    if not problems:
        return None
    leading = max(problems, key=lambda problem: (problem.is_open, problem.seen_us))
    severity = max((problem.severity for problem in problems), key=severity_rank)
    affected = frozenset(name for problem in problems for name in problem.affected)
    return replace(leading, severity=severity, affected=affected)


def _is_accepted(findings: Sequence[Finding]) -> bool:
    return all(finding.accepted for finding in findings)


def _severity(findings: Sequence[Finding]) -> str:
    return max((finding.criticality for finding in findings), key=severity_rank)
