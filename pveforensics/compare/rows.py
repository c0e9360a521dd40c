"""Decides what became of each finding."""

from collections import Counter
from collections.abc import Sequence

import msgspec
from msgspec.structs import replace

from pveforensics.case.restore import restore_time
from pveforensics.case.schema import Evidence, Finding, Span
from pveforensics.compare.pairing import FindingPair, nodes_of, pair_findings
from pveforensics.compare.phrases import length_words, times_words
from pveforensics.compare.recoveries import (
    DATA_LOST_RULE,
    DATA_SAVED_RULE,
    describe_working,
    has_ended,
    is_reinterpreted,
    join_outcomes,
    works_again,
)
from pveforensics.compare.reports import ComparedReport, seconds_in
from pveforensics.compare.schema import STATUSES, Observation, Row, RowStatus
from pveforensics.compare.visibility import Blindness, can_check, doubt_resolution, find_blindness, find_witnesses
from pveforensics.model.basics import SEVERITY_RANKS, severity_rank
from pveforensics.model.wording import list_nodes, sort_names
from pveforensics.timebase import SECOND, Instant

_SAME_MOMENT_S = 60  # Two analyses of the same lines can differ this much, because each aligns the clocks again.
_SHORTEST_QUIET_S = 3600  # That an event did not recur within less time is no improvement.
_WORSE_RATE = 2 * 0.95  # Logs of "3 days" never have exactly the same length, so twice as often has a tolerance.
_WORSE_BY_AT_LEAST = 2
MISSING_LOG_RULE = "node-without-log"  # This is a state of the bundle, not an event that its logs would show.
_NEAR_FENCE_RULE = "watchdog-averted"
_LINES_PER_SIDE = 3


class RowVerdict(msgspec.Struct, frozen=True):
    """A status with its short form in words, its explanation, and what would settle it if it is unknown."""

    status: RowStatus
    result: str
    why: str
    collect: str = ""
    is_too_soon: bool = False
    has_recurred: bool = False


def compare_findings(old: ComparedReport, new: ComparedReport) -> list[Row]:
    """Return one row for each problem in either report, the most urgent first."""
    pairs = join_outcomes(pair_findings(old.document.findings, new.document.findings))
    rows = sorted((judge_pair(pair, old, new) for pair in pairs), key=_urgency)
    return [replace(row, id=f"r{number}") for number, row in enumerate(_distinguish_titles(rows), 1)]


def _distinguish_titles(rows: Sequence[Row]) -> list[Row]:
    """Add the node to titles that are equal on several nodes, so that a resolved row does not contradict another."""
    places = Counter(title for title, _nodes in {(row.title, tuple(row.nodes)) for row in rows})
    distinguished = []
    for row in rows:
        title = row.title.rstrip(". ")
        lacks_node = len(row.nodes) == 1 and row.nodes[0] not in title.split()
        is_ambiguous = places[row.title] > 1 and lacks_node
        distinguished.append(replace(row, title=f"{title} on {row.nodes[0]}") if is_ambiguous else row)
    return distinguished


def judge_pair(pair: FindingPair, old: ComparedReport, new: ComparedReport) -> Row:
    """Return the row of one problem, without its id."""
    return _PairJudge(pair, old, new).row()


def _urgency(row: Row) -> tuple[object, ...]:
    is_minor = row.accepted is not None or row.criticality == "info"
    rank = severity_rank(row.criticality)
    # A finding that may be new needs attention before those that are known to be unchanged.
    is_lasting_or_gone = row.status == "still_there" or row.new.outcome != "found"
    # The lesser risks that every bundle of a cluster has must not push a repair off the screen.
    is_standing_risk = row.status == "still_there" and row.kind == "state" and rank < SEVERITY_RANKS["high"]
    return (
        is_minor,
        row.is_history,
        is_standing_risk,
        is_lasting_or_gone,
        STATUSES.index(row.status),
        row.order_in_report,
        -rank,
        row.rule,
        row.subject,
        row.nodes,
    )


class _PairJudge:
    """Makes the row of one pair. `before` has its old findings, and `after` those that the new report adds."""

    def __init__(self, pair: FindingPair, old: ComparedReport, new: ComparedReport) -> None:
        self.old = old
        self.new = new
        self.rule = pair.findings[0].rule
        self.is_state = self.rule == MISSING_LOG_RULE or any(finding.kind == "state" for finding in pair.findings)
        self.witnesses = find_witnesses(pair.old, old) if pair.old else find_witnesses(pair.new, new)
        self.old_end = self._find_old_end()
        later = [finding for finding in pair.new if self.is_state or self._is_after_old_logs(finding)]
        self.predates_old_end = not pair.old and not later
        self.is_in_both = bool(pair.old and pair.new)
        self.before = pair.old
        self.after = pair.new if self.predates_old_end else tuple(later)
        self.outcome = _judge_outcome(pair, old, new)
        if self.outcome is not None:
            self.after = () if self.outcome.status == "repaired" else pair.new

    def row(self) -> Row:
        """Return the row, without its id."""
        verdict = self._verdict()
        findings, report = (self.after, self.new) if self.after else (self.before, self.old)
        main = _worst(findings)
        both = (*self.before, *self.after)
        is_accepted = all(finding.accepted for finding in findings)
        return Row(
            status=verdict.status,
            rule=self.rule,
            subject=main.subject,
            nodes=sort_names(nodes_of(both)),
            guests=sort_names(guest for finding in both for guest in finding.guests),
            kind="state" if self.is_state else "event",
            head=any(map(report.is_main, findings)),
            incident_rank=report.best_rank(findings),
            title=main.title,
            criticality=main.criticality,
            confidence=main.confidence,
            result=verdict.result,
            why=verdict.why,
            collect=verdict.collect,
            old=self._observe(self.before, self.old, verdict),
            new=self._observe(self.after, self.new, verdict),
            evidence_old=_cite(self.before, self.old),
            evidence_new=_cite(self.after, self.new),
            accepted=main.accepted if is_accepted else None,
            earlier=self._began_in_old_period(),
            too_soon=verdict.is_too_soon,
            recurred=verdict.has_recurred,
        )

    def _find_old_end(self) -> Instant | None:
        """Return the end of the old logs of the witnesses, or of all nodes if the witnesses have none."""
        spans = self.old.coverage(self.witnesses)
        return spans[-1][1] if spans else self.old.end

    def _is_after_old_logs(self, finding: Finding) -> bool:
        """Return whether an event of the new report happened or continued after the old logs end."""
        last = restore_time(finding.end) or restore_time(finding.start)
        if last is None or self.old_end is None or finding.id in self.new.ongoing:
            return True
        return last.us > self.old_end.us + _SAME_MOMENT_S * SECOND

    def _began_in_old_period(self) -> bool:
        """Return whether only the new report has the events, although they lie within the time of the old logs."""
        return self.predates_old_end and all(map(self._began_before_old_end, self.after))

    def _began_before_old_end(self, finding: Finding) -> bool:
        start = restore_time(finding.start)
        return start is not None and self.old_end is not None and start.us <= self.old_end.us

    def _verdict(self) -> RowVerdict:
        if self.outcome is not None:
            return self.outcome
        if self.before and self.after:
            return self._judge_in_both()
        return self._judge_only_old() if self.before else self._judge_only_new()

    def _judge_only_old(self) -> RowVerdict:
        verdict = self._judge_absence()
        was_ongoing = any(finding.id in self.old.ongoing for finding in self.before)
        is_too_soon = not self.is_state and not was_ongoing and self._new_log_seconds() < _SHORTEST_QUIET_S
        if is_too_soon and self.is_in_both:
            why = f"Both bundles show the same event. {self._describe_short_logs()}"
            return RowVerdict(verdict.status, "Same event", why, is_too_soon=True)
        # A bundle that lacks the logs of the event is a gap in the evidence, however soon it was collected.
        has_later_logs = self.new.nodes_in_bundle.issuperset(self.witnesses) and self._new_log_seconds() > 0
        return replace(verdict, is_too_soon=is_too_soon and has_later_logs)

    def _describe_short_logs(self) -> str:
        """Return why the new logs are too short to show whether an event recurs."""
        seconds = self._new_log_seconds()
        owner = f" of {list_nodes(self.witnesses)}" if self.witnesses else ""
        if seconds <= 0:
            return f"The new bundle has no logs{owner} from after the end of the old logs."
        length = "at most a minute" if seconds <= _SAME_MOMENT_S else length_words(seconds)
        return f"The new logs{owner} add {length} to the old logs, too little to rule out a recurrence."

    def _judge_absence(self) -> RowVerdict:
        if blindness := find_blindness(self.before, self.old, self.new, "new", is_state=self.is_state):
            return _unknown(blindness)
        if self.is_state:
            return self._judge_absent_state()
        seconds = self._new_log_seconds()
        if seconds <= _SAME_MOMENT_S:
            return _unknown(Blindness(self._describe_short_logs(), "Collect a bundle with later logs."))
        length = length_words(seconds)
        if fence := self._find_fence_after_near_miss():
            return RowVerdict("quiet", "Not seen, but the node was fenced", f"This is no improvement: {fence.claim}.")
        # Logs that overlap are longer than the time that counts.
        has_overlap = bool(self.new.start and self.old_end and self.new.start.us < self.old_end.us)
        extent = f"The new logs add {length} to the old logs" if has_overlap else f"The new logs cover {length}"
        why = f"{extent} and would have shown it."
        if reasons := [f"{check.reason.rstrip('. ')}." for check in self.new.checks[self.rule] if check.searched]:
            why = " ".join([f"{extent} and do not show it.", *reasons])
        why += " This does not prove that the cause was fixed."
        return RowVerdict("quiet", f"Not seen in {length} of logs", why)

    def _judge_absent_state(self) -> RowVerdict:
        if doubt := doubt_resolution(self.before, self.old, self.new):
            return _unknown(doubt)
        if self.rule == MISSING_LOG_RULE:
            why = "The new bundle has this log. This says nothing about the health of the node."
            return RowVerdict("repaired", "Log now included", why)
        return RowVerdict("repaired", "Resolved", "The check ran on the new bundle and no longer finds this.")

    def _find_fence_after_near_miss(self) -> Finding | None:
        """Return a later fence of a node that only came close to one in the old logs."""
        if self.rule != _NEAR_FENCE_RULE:
            return None
        nodes = nodes_of(self.before)
        fences = (each for each in self.new.document.findings if each.class_ == "fencing" and nodes & set(each.nodes))
        return next(filter(self._is_after_old_logs, fences), None)

    def _judge_only_new(self) -> RowVerdict:
        if self._began_in_old_period():
            why = "It happened before the old logs end, but only the new bundle shows it."
            return RowVerdict("cannot_tell", "Not new", why)
        blindness = find_blindness(self.after, self.new, self.old, "old", is_state=self.is_state)
        if blindness:
            return _unknown(replace(blindness, why=f"{self._describe_doubt()} {blindness.why}"))
        if self.predates_old_end:
            return _unknown(Blindness("It happened as the old logs end, and only the new bundle shows it."))
        if self.is_state:
            return RowVerdict("new", "New", "The check ran on the old bundle and did not find this.")
        seconds = seconds_in(self.old.coverage(self.witnesses or self.old.nodes))
        if not seconds:
            return _unknown(Blindness(f"{self._describe_doubt()} The old bundle has no dated logs for it."))
        return RowVerdict("new", "New", f"The old logs cover {length_words(seconds)} and do not show it.")

    def _describe_doubt(self) -> str:
        """Return what is unknown about a finding that the old bundle could not have shown."""
        starts = (restore_time(finding.start) for finding in self.after)
        old_end = self.old.end
        if not self.is_state and old_end and any(start and start.us > old_end.us for start in starts):
            return "It happened after the old logs end. It is unknown whether it had happened before."
        return "It is present, but it may not be new."

    def _judge_in_both(self) -> RowVerdict:
        old_level, new_level = _worst(self.before).criticality, _worst(self.after).criticality
        if severity_rank(new_level) > severity_rank(old_level):
            why = f"The severity rose from {old_level} to {new_level}."
            return RowVerdict("worse", f"Worse ({old_level} to {new_level})", why)
        old_nodes, new_nodes = nodes_of(self.before), nodes_of(self.after)
        # A node that the old bundle could not check may have been affected all along.
        added = {node for node in new_nodes - old_nodes if can_check(self.old, self.rule, node)}
        if old_nodes and len(added) > len(old_nodes - new_nodes):
            result = f"Worse ({len(old_nodes)} to {len(new_nodes)} nodes)"
            return RowVerdict("worse", result, f"It now also affects {list_nodes(added)}.")
        if not self.is_state:
            return self._judge_frequency()
        change = f" The severity fell from {old_level} to {new_level}." if old_level != new_level else ""
        return RowVerdict("still_there", "Unchanged", f"Both bundles show it.{change}")

    def _judge_frequency(self) -> RowVerdict:
        recurrences = [finding for finding in self.after if not self._began_before_old_end(finding)]
        if not recurrences:
            is_ongoing = any(finding.id in self.new.ongoing for finding in self.after)
            why = "It is still ongoing." if is_ongoing else "It continued after the end of the old logs."
            return RowVerdict("still_there", "Unchanged", f"Both bundles show the same event. {why}")
        old_count, new_count = len(self.before), len(recurrences)
        old_s = seconds_in(self.old.coverage(self.witnesses) or self.old.spans)
        new_s = self._new_log_seconds() or seconds_in(self.new.spans, self.old_end)
        if min(old_s, new_s) < 1:
            return RowVerdict("still_there", "Unchanged", "Both bundles show it.")
        why = (
            f"It was found {times_words(old_count)} in {length_words(old_s)} of old logs "
            f"and {times_words(new_count)} in {length_words(new_s)} of new logs."
        )
        is_more_frequent = new_count / new_s >= _WORSE_RATE * old_count / old_s
        if is_more_frequent and new_count >= old_count + _WORSE_BY_AT_LEAST:
            return RowVerdict("worse", f"Worse ({old_count} to {new_count})", why)
        # An event without a start can be the same one in both bundles.
        has_recurred = any(finding.start for finding in recurrences)
        return RowVerdict(
            "still_there", "Occurred again" if has_recurred else "Unchanged", why, has_recurred=has_recurred
        )

    def _new_log_seconds(self) -> float:
        """Return how long the new logs of the witnesses continue after the old ones. The shortest of them counts."""
        if not self.witnesses:
            return seconds_in(self.new.spans, self.old_end)
        present = (node for node in self.witnesses if node in self.new.nodes_in_bundle)
        return min((seconds_in(self.new.coverage([node]), self.old_end) for node in present), default=0.0)

    def _observe(self, findings: Sequence[Finding], report: ComparedReport, verdict: RowVerdict) -> Observation:
        if not findings:
            if verdict.status == "cannot_tell":
                return Observation(outcome="unknown", text="unknown")
            return Observation(outcome="clear", text="not present" if self.is_state else "none")
        main = _worst(findings)
        return Observation(
            outcome="found",
            text="present" if self.is_state else times_words(len(findings)),
            count=len(findings),
            criticality=main.criticality,
            confidence=main.confidence,
            title=main.title,
            summary=main.summary,
            nodes=sort_names(nodes_of(findings)),
            findings=[finding.id for finding in findings],
            occurrences=[Span(start=each.start, end=each.end) for each in findings if each.start or each.end],
            ongoing=any(finding.id in report.ongoing for finding in findings),
        )


def _judge_outcome(pair: FindingPair, old: ComparedReport, new: ComparedReport) -> RowVerdict | None:
    """Return the verdict on a failure whose end the new report shows, or None for any other."""
    if pair.old and pair.new and pair.old[0].rule != pair.new[0].rule:
        why = f"{pair.new[0].title.rstrip('. ')}."
        if pair.new[0].rule == DATA_SAVED_RULE and not is_reinterpreted(pair, old, new):
            return RowVerdict("repaired", "Resolved", why)
        if pair.new[0].rule == DATA_LOST_RULE:
            return RowVerdict("worse", "Worse (overwritten)", "Replication has since overwritten the newer data.")
    if has_ended(pair, old, new):
        return RowVerdict(
            "repaired", "Resolved", "It was ongoing in the old bundle. The new one shows that it has ended."
        )
    if works_again(pair, old, new):
        return RowVerdict("repaired", "Resolved", describe_working(pair.new))
    return None


def _unknown(blindness: Blindness) -> RowVerdict:
    return RowVerdict("cannot_tell", "Unknown", blindness.why, blindness.collect)


def _worst(findings: Sequence[Finding]) -> Finding:
    return max(findings, key=lambda finding: (severity_rank(finding.criticality), finding.confidence))


def _cite(findings: Sequence[Finding], report: ComparedReport) -> list[Evidence]:
    """Return the lines that prove the worst of the findings, without their context."""
    if not findings:
        return []
    main = _worst(findings)
    return [replace(line, before=(), after=()) for line in report.lines(main.proof or main.evidence)[:_LINES_PER_SIDE]]
