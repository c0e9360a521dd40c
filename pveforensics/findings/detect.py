"""Applies all rules to the facts. The result has the findings, an outcome for each rule, and the benign messages."""

import os
from collections.abc import Iterable, Sequence
from itertools import chain

from msgspec.structs import replace

from pveforensics.common.attempts import STRICT, describe_error
from pveforensics.findings.apply_rule import FindingDraft, apply_to_match
from pveforensics.findings.causes import first_evidence
from pveforensics.findings.checks import find_inconclusive_check, qualify_checks, withhold_pass, write_checks
from pveforensics.findings.context import DoesNotHold
from pveforensics.findings.evaluate import evaluate, holds
from pveforensics.findings.index import CannotTell, FactIndex, start_us
from pveforensics.findings.merge import write_findings
from pveforensics.findings.rule_run import PRIMARIES, RuleRun
from pveforensics.findings.sentences import UNKNOWN_NODE, SentenceWords
from pveforensics.findings.shared_ids import SharedIds
from pveforensics.findings.starts import mark_starts
from pveforensics.findings.time_order import time_order
from pveforensics.model import Benign, Check, Criticality, Facts, Finding, Interval, Outcome, Verdicts, join_names
from pveforensics.model.wording import count_words, sort_names
from pveforensics.rulepack import RulePack
from pveforensics.rulepack.clauses import BenignRule, EventClause, Question, Rule
from pveforensics.rulepack.signatures import Signature

# Beyond this many findings of one rule, only the newest and most severe are reported, with the total.
FINDINGS_PER_RULE = 300


def apply_rules(
    rules: Sequence[Rule],
    questions: Sequence[Question],
    facts: Facts,
    benign: Sequence[BenignRule] = (),
    signatures: Sequence[Signature] = (),
) -> Verdicts:
    """Return the results of all rules. A rule that raises an exception gives a note and a `could_not_check` row."""
    run = RuleRun(FactIndex(facts, signatures), tuple(questions))
    by_rule: list[Verdicts] = []
    every: tuple[Rule | BenignRule, ...] = (*rules, *benign)
    for rule in every:
        try:
            by_rule.append(_apply_rule(rule, run) if isinstance(rule, Rule) else _explain_harmless_lines(rule, run))
        # One broken rule must not stop the others, because a partial report is better than none.
        except Exception as error:
            if os.environ.get(STRICT):
                raise
            failed = Check(rule.id, Outcome.COULD_NOT_CHECK, "The rule failed on this bundle")
            note = describe_error(f"rule {rule.id}", error, "it was skipped")
            by_rule.append(Verdicts(checks=(failed,) if isinstance(rule, Rule) else (), notes=(note,)))
    findings = sort_findings(finding for each in by_rule for finding in each.findings)
    return Verdicts(
        findings=mark_starts(findings, facts),
        checks=qualify_checks(chain.from_iterable(each.checks for each in by_rule), rules, findings, facts),
        benign=_drop_disputed([row for each in by_rule for row in each.benign], findings),
        notes=tuple(chain.from_iterable(each.notes for each in by_rule)),
        limits=tuple(chain.from_iterable(each.limits for each in by_rule)),
    )


def add_later_findings(
    rules: Sequence[Rule], states: Sequence[Interval], verdicts: Verdicts, facts: Facts, pack: RulePack
) -> Verdicts:
    """Return the verdicts with those of the rules whose states could be derived only after all others had run."""
    facts = replace(facts, history=replace(facts.history, intervals=(*facts.history.intervals, *states)))
    added = apply_rules(rules, pack.questions, facts)
    findings = sort_findings((*verdicts.findings, *SharedIds(pack).mark_findings(added.findings)))
    repeated = {rule.id for rule in rules}
    checks = (*(check for check in verdicts.checks if check.rule not in repeated), *added.checks)
    return replace(
        verdicts,
        findings=tuple(findings),
        checks=qualify_checks(checks, pack.rules, findings, facts),
        notes=(*verdicts.notes, *added.notes),
        limits=(*verdicts.limits, *added.limits),
    )


def sort_findings(findings: Iterable[Finding]) -> list[Finding]:
    """Return the findings in the order of the report: by start, and the more severe first."""
    return sorted(findings, key=lambda finding: (*time_order(finding)[:3], finding.rule, finding.nodes))


def _drop_disputed(benign: Sequence[Benign], findings: Sequence[Finding]) -> tuple[Benign, ...]:
    """Return the benign messages that no finding cites as the proof of a problem."""
    problems = (finding for finding in findings if finding.criticality is not Criticality.INFO)
    cited = {(line.path, line.line) for finding in problems for line in finding.proof}
    return tuple(row for row in benign if cited.isdisjoint((line.path, line.line) for line in row.evidence))


def _apply_rule(rule: Rule, run: RuleRun) -> Verdicts:
    """Return the findings of one rule, its rows in the list of checks, and the limits that it reached."""
    if rule.applies and isinstance(evaluate(rule.applies.clause, run.context("", {})), DoesNotHold):
        return Verdicts(checks=(Check(rule.id, Outcome.NOT_APPLICABLE, rule.applies.because),))
    absence = run.kind_of_absence(rule.find[0].clause)
    if absence is None:
        return _evaluate_rule(rule, run)
    # Most rules look for something that the bundle does not have. Their rows differ only by these keys of the rule.
    key = (absence, rule.check_conditions, bool(rule.check), bool(rule.component))
    rows = run.checks_without_facts.get(key)
    if rows is None:
        rows = run.checks_without_facts[key] = _evaluate_rule(rule, run).checks
    return Verdicts(checks=tuple(replace(row, rule=rule.id) for row in rows))


def _evaluate_rule(rule: Rule, run: RuleRun) -> Verdicts:
    """Return the results of a rule that applies to the installation."""
    primaries = run.first_matches(rule.find[0].clause)
    results = [apply_to_match(rule, matches, run) for matches in primaries.matches]
    doubts = [*primaries.doubts, *(result for result in results if isinstance(result, CannotTell))]
    drafts = [result for result in results if isinstance(result, FindingDraft)]
    findings, occurrences = write_findings(rule, drafts, FINDINGS_PER_RULE, index=run.index) if drafts else ([], 0)
    limits = [f"the rule {rule.id} examined only {PRIMARIES:,} matches on {node}" for node in primaries.cut]
    doubts += (CannotTell("there are too many related messages to examine all", node) for node in primaries.cut)
    is_nothing_lost = bool(findings) and all(map(_has_row_anyway, findings))
    if occurrences > FINDINGS_PER_RULE and not is_nothing_lost:
        reported = f"only the {FINDINGS_PER_RULE} newest and most severe are reported"
        limits.append(f"the rule {rule.id} found {occurrences} occurrences, and {reported}")
    checks = write_checks(rule, findings, doubts, run.index, was_tried=primaries.clear or bool(primaries.matches))
    if not findings and (inconclusive := find_inconclusive_check(rule, checks, run)):
        return Verdicts(checks=(inconclusive,), limits=tuple(limits))
    rows = withhold_pass(rule, checks, run, has_matched=bool(primaries.matches))
    return Verdicts(tuple(findings), checks=rows, limits=tuple(limits))


def _has_row_anyway(finding: Finding) -> bool:
    """Return whether a finding is a requested stop that has ended. The downtime has those without their findings."""
    return finding.class_ == "guest_stopped" and finding.end is not None


def _explain_harmless_lines(rule: BenignRule, run: RuleRun) -> Verdicts:
    """Return one benign message for all lines that a benign rule matches and that its `unless` does not exclude."""
    name = rule.step.name
    explained = [
        match
        for match, *_ in run.first_matches(rule.step.clause).matches
        if rule.unless is None or not holds(rule.unless, run.context(match.node, {name: match}))
    ]
    if not explained:
        return Verdicts()
    explained.sort(key=lambda match: (start_us(match), match.node))
    nodes = join_names(sort_names({match.node for match in explained} - {"", UNKNOWN_NODE}), most=None)
    times = sum(match.count for match in explained)
    values = {"node": nodes, "nodes": nodes, "times": str(times)}
    wording = SentenceWords({name: explained[0]}, values, dated=run.index.several_days)
    # The logs may have more such lines that the rule does not accept, and a state is not a number of lines.
    is_countable = isinstance(rule.step.clause, EventClause) and times > 1
    extent = [f"at least {count_words(times, 'line')}"] if is_countable else []
    extent += [f"on {nodes}"] if nodes else []
    text = wording.fill(rule.text) + (f" ({' '.join(extent)})" if extent else "")
    places = frozenset((line.path, line.line) for match in explained for line in match.evidence)
    return Verdicts(benign=(Benign(text, wording.fill(rule.why), first_evidence(explained), rule.id, places),))
