"""Explains why a rule fired or did not on an example or a bundle, and how the answers to a question were weighed."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.authoring.rule_page import describe_clause, describe_field_test
from pveforensics.authoring.run_examples import EXAMPLE_OPTIONS, MemoryBundle, example_files
from pveforensics.bundle.inputs import open_bundles
from pveforensics.clocks import date_events
from pveforensics.errors import InputError, UsageError
from pveforensics.findings.apply_rule import try_steps
from pveforensics.findings.causes import QuestionAnswer
from pveforensics.findings.conditions import Passes, check_fields, fill_tests
from pveforensics.findings.context import DoesNotHold, Holds, Result, RuleContext, moment_of, resolve_window
from pveforensics.findings.evaluate import evaluate, find_matches
from pveforensics.findings.index import CannotTell, FactIndex, FactMatch
from pveforensics.findings.rule_run import RuleRun, on_one_node
from pveforensics.findings.sentences import clock_time
from pveforensics.model import Criticality, Facts, Options
from pveforensics.rulepack import RulePack, clauses
from pveforensics.rulepack.clauses import BenignRule, Clause, Question, Rule
from pveforensics.rulepack.errors import using_errors
from pveforensics.rulepack.signatures import Signature
from pveforensics.sources.guest_logs import separate_guest_logs
from pveforensics.sources.identity import name_nodes
from pveforensics.sources.members import ReadableBundle
from pveforensics.sources.read import read_sources
from pveforensics.stages.explain import facts_of
from pveforensics.stages.observe import observe
from pveforensics.stages.read import date_input
from pveforensics.stages.reconstruct import reconstruct
from pveforensics.timebase import SECOND, Instant, duration_words

_MOST_ATTEMPTS = 50  # Only this many matches of the first step are explained.
_ANSWER = {"holds": "matched", "clear": "FAILED", "unknown": "NOT COVERED"}
_OPTIONAL = {"holds": "matched", "clear": "not found", "unknown": "not covered"}
_EXPECTED = {True: "must fire", False: "must not fire", None: "must be inconclusive"}

Explained = Rule | BenignRule | Question


def explain_rule(
    identity: str, pack: RulePack, *, example: str = "", bundles: Sequence[str] = (), options: Options = Options()
) -> Iterator[str]:
    """Yield lines of text that show, for each attempt of a rule, which steps held and why the others did not.

    The rule runs on the bundles if there are any, or else on the named example, or else on all of its examples. Raises
    UsageError for an unknown rule or example, and InputError if nothing in the bundles could be read.
    """
    rule = next((each for each in pack.entries if each.id == identity), None)
    if rule is None:
        raise UsageError(
            f"unknown rule, question or benign message '{identity}'. Run `pveforensics rules list` to list the IDs"
        )
    if bundles:
        with open_bundles(bundles) as bundle:
            facts = _find_facts(bundle, pack, options)
        yield from _explain_attempts(rule, pack, facts, f"on {', '.join(bundles)}")
        return
    for each in _examples(rule, pack, example):
        title = f"example '{each.name}' ({_EXPECTED[each.fires]})"
        try:
            facts = _find_facts(MemoryBundle(example_files(each, pack)), pack, EXAMPLE_OPTIONS)
        except InputError as error:
            yield f"{identity}: {title}: the example could not be read: {error}"
        else:
            yield from _explain_attempts(rule, pack, facts, title)


def _find_facts(bundle: ReadableBundle, pack: RulePack, options: Options) -> Facts:
    """Read, date and reconstruct a bundle as an analysis does, and return the facts that rules are run on."""
    with using_errors(pack.added_errors):
        sources = separate_guest_logs(read_sources(bundle, pack.signatures))
        names = name_nodes(sources.logs, sources.documents)
        timeline = date_input(sources, names, date_events(sources, names, options), options).timeline
        return facts_of(names, timeline, observe(reconstruct(timeline, names)).history, pack.signatures)


def _examples(rule: Explained, pack: RulePack, name: str) -> tuple[clauses.Example, ...]:
    """Return the examples to run. A question has none of its own, so it uses those of the rules that ask it."""
    rules = [each for each in pack.rules if each.causes == rule.id] if isinstance(rule, Question) else [rule]
    every = [example for each in rules for example in each.examples]
    chosen = tuple(each for each in every if not name or each.name == name)
    if not chosen:
        known = "; ".join(each.name for each in every) or "none"
        raise UsageError(
            f"{rule.id} has no example named '{name}'. Available examples: {known}"
            if name
            else f"{rule.id} has no examples"
        )
    return chosen


def _explain_attempts(rule: Explained, pack: RulePack, facts: Facts, title: str) -> Iterator[str]:
    """Yield a heading, and then each attempt of a rule or each weighing of a question on these facts."""
    yield f"{rule.id}: {title}"
    if isinstance(rule, Question):
        yield from _weighings(rule, pack, facts)
        return
    if isinstance(rule, BenignRule):  # A benign rule is traced as a rule with one step.
        traced = Rule(rule.id, "", rule.text, rule.why, Criticality.INFO, (rule.step,), confidence=0.5)
    trials = trace_rule(rule if isinstance(rule, Rule) else traced, pack.questions, facts, pack.signatures)
    for trial in trials:
        yield from _describe_attempt(trial, rule)
    if not trials:
        yield "  The rule was not evaluated, because the bundle contains no nodes."


def _describe_attempt(trial: RuleAttempt, rule: Rule | BenignRule) -> Iterator[str]:
    """Yield the outcome of one attempt, and two lines per step: what it requires, and why it held or did not."""
    where = " ".join(
        filter(None, (f"on {trial.node}" if trial.node else "across all nodes", f"at {trial.at}" if trial.at else ""))
    )
    outcome = {"found": "fires", "clear": "does not fire", "unknown": "cannot be checked"}[trial.outcome]
    yield f"  {where}: {outcome}"
    for step in trial.steps:
        answer = (_OPTIONAL if step.optional else _ANSWER)[step.answer]
        yield f"    {answer:12} {step.step}{' (optional)' if step.optional else ''}: {_without_markdown(step.clause)}"
        yield f"    {'':12} {'= ' if step.answer == 'holds' else '- '}{_without_markdown(step.why)}"
    if isinstance(rule, BenignRule) and rule.unless and trial.outcome == "found":
        yield f"    {'unless':12} {_without_markdown(describe_clause(rule.unless))}"


def _weighings(question: Question, pack: RulePack, facts: Facts) -> Iterator[str]:
    """Yield each answer to a question, with the evidence for and against every hypothesis."""
    asked = trace_questions(question, pack.questions, facts, pack.signatures)
    for where, answer in asked:
        yield f"  {where}"
        for row in answer:
            yield f"    {row.hypothesis.name:20} {'excluded' if row.excluded else f'{row.confidence:.2f}'}"
            if row.hypothesis.prior:
                yield f"      {row.hypothesis.prior:+g} before any evidence"
            yield from (f"      +{reason.weight:g} {reason.text}" for reason in row.speaks_for)
            yield from (f"      -{reason.weight:g} {reason.text}" for reason in row.against)
            if row.excluded:
                yield f"      x {row.excluded.why}"
    if not asked:
        yield f"  The question was not evaluated, because there is no match for {_without_markdown(describe_clause(question.about.clause))}"


def _without_markdown(text: str) -> str:
    return text.replace("`", "").replace("*", "")


Placed = clauses.EventClause | clauses.StateClause | clauses.SnapshotClause


class StepTrace(Struct, frozen=True):
    """The result of one step on one node.

    `answer` is holds, clear or unknown, and `why` gives the evidence or obstacle.
    """

    step: str
    clause: str
    answer: str
    why: str
    optional: bool = False


class RuleAttempt(Struct, frozen=True):
    """One attempt of a rule: the node, the time of the first match, and every step up to the one that failed."""

    node: str
    at: str
    steps: tuple[StepTrace, ...]

    @property
    def outcome(self) -> str:
        """The conclusion that the rule itself would reach: `found`, `clear` or `unknown`."""
        answers = [each.answer for each in self.steps if not each.optional]
        if "clear" in answers:
            return "clear"
        return "unknown" if "unknown" in answers else "found"


def trace_rule(
    rule: Rule, questions: Sequence[Question], facts: Facts, signatures: Sequence[Signature] = ()
) -> tuple[RuleAttempt, ...]:
    """Return every attempt of a rule. If its first step has no match, return the reason for each node."""
    run = RuleRun(FactIndex(facts, signatures), tuple(questions))
    if rule.applies and isinstance(evaluate(rule.applies.clause, run.context("", {})), DoesNotHold):
        skipped = StepTrace("applies", describe_clause(rule.applies.clause), "clear", rule.applies.because)
        return (RuleAttempt("", "", (skipped,)),)
    first = rule.find[0]
    trials = tuple(
        RuleAttempt(
            matches[0].node,
            clock_time(matches[0].start, dated=True),
            tuple(_trace_step(step, result, context, run) for step, result, context in try_steps(rule, matches, run)),
        )
        for matches in run.first_matches(first.clause).matches[:_MOST_ATTEMPTS]
    )
    return trials or tuple(_why_first_step_fails(first, run))


def _why_first_step_fails(first: clauses.RuleStep, run: RuleRun) -> Iterator[RuleAttempt]:
    """Yield an attempt for each node that traces only the first step, for a rule whose first step has no match."""
    for node in run.index.subjects or ("",):
        context = run.context(node, {})
        clause = on_one_node(first.clause) if node else first.clause
        yield RuleAttempt(
            node, "", (_trace_step(replace(first, clause=clause), evaluate(clause, context), context, run),)
        )


def _trace_step(step: clauses.RuleStep, result: Result, context: RuleContext, run: RuleRun) -> StepTrace:
    """Return the result of one step of a rule, with the reason for it."""
    match result:
        case Holds():
            answer = "holds"
            why = _describe_matches(result.matches)
        case CannotTell():
            answer = "unknown"
            why = f"not covered: {result.reason}"
        case _:
            answer = "clear"
            why = why_not(step.clause, context, run)
    return StepTrace(step.name, describe_clause(step.clause), answer, why, step.optional)


# --- why a clause does not hold --------------------------------------------------------------


def why_not(clause: Clause, context: RuleContext, run: RuleRun) -> str:
    """Return why a clause does not hold, such as a missing event, another node, a time outside the window or a field."""
    match clause:
        case clauses.EventClause() | clauses.StateClause() | clauses.SnapshotClause():
            return _find_failing_condition(clause, context)
        case clauses.AbsenceClause():
            result = evaluate(clause.inner, context)
            return (
                f"found {_describe_matches(result.matches)}"
                if isinstance(result, Holds)
                else "there is no reference time from which to check the absence"
            )
        case clauses.ThresholdClause():
            return _why_threshold_fails(clause, context)
        case clauses.SettingClause():
            stated = [
                f"{node}: {match.fields.get('state', '')}"
                for node, facts in context.facts.settings.by_node(clause.key).items()
                for match in facts.dated
            ]
            return f"the configured values are {'; '.join(stated[:5])}" if stated else "the setting is not configured"
        case clauses.VerdictClause():
            return _why_verdict_fails(clause, context, run)
        case clauses.AllClause():
            failed = next(
                (part for part in clause.parts if isinstance(evaluate(part, context), DoesNotHold)), clause.parts[0]
            )
            return f"{describe_clause(failed)}: {why_not(failed, context, run)}"
        case clauses.AnyClause():
            return "; ".join(f"{describe_clause(part)}: {why_not(part, context, run)}" for part in clause.parts)


def _find_failing_condition(clause: Placed, context: RuleContext) -> str:
    """Describe the first condition that no fact passes, in the order kind, node, fields, window and count."""
    window = resolve_window(clause.between, context.bound)
    if isinstance(window, str):
        return f"the window depends on step '{window}', which has no match"
    kinds, subject = (clause.states, "state") if isinstance(clause, clauses.StateClause) else (clause.kinds, "event")
    subject = "output" if isinstance(clause, clauses.SnapshotClause) else subject
    # The clause is stripped of its conditions, which are then added back one at a time.
    bare: Placed = type(clause)(kinds, on=clause.on, pick=clause.pick)
    everywhere = find_matches(replace(bare, on="any"), context)
    if not everywhere:
        return f"no such {subject} in the bundle"
    here = find_matches(bare, context)
    if not here:
        return f"no such {subject} on {context.node or 'these nodes'}; it was found on {', '.join(sorted({each.node for each in everywhere}))}"
    fitting = find_matches(replace(bare, where=clause.where), context)
    if not fitting:
        near = find_matches(replace(bare, between=clause.between), context) or here
        return f"a field differs: {_describe_wrong_fields(clause, near[0], context)} ({_describe_matches(near[:1])})"
    if in_window := find_matches(replace(bare, where=clause.where, between=clause.between), context):
        return _why_matches_do_not_suffice(clause, in_window)
    return f"{'the fields match, but ' if clause.where else ''}the {subject} is outside the window: {_describe_nearest_match(clause, fitting, context)}"


def _why_matches_do_not_suffice(clause: Placed, both: tuple[FactMatch, ...]) -> str:
    """Describe why facts that match both the fields and the window still fail: their count, duration or table rows."""
    occurrences = sum(match.count for match in both)
    if isinstance(clause, clauses.EventClause | clauses.StateClause) and occurrences < clause.count:
        return f"found {occurrences} of the {clause.count} required occurrences"
    if isinstance(clause, clauses.StateClause) and (clause.min_s is not None or clause.max_s is not None):
        lasted = [each.end.seconds_since(each.start) for each in both if each.start and each.end]
        lengths = (
            f"the state lasted {', '.join(duration_words(each) for each in lasted[:5])}"
            if lasted
            else "the duration of the state is unknown"
        )
        return f"{lengths} ({_describe_matches(both[:1])})"
    return (
        f"no table row matches ({_describe_matches(both[:1])})"
        if isinstance(clause, clauses.SnapshotClause)
        else _describe_matches(both)
    )


def _describe_wrong_fields(clause: Placed, match: FactMatch, context: RuleContext) -> str:
    """Describe each field of a fact that fails the clause's test, with its actual and its required value."""
    wrong = []
    # A filled test could quote what is withheld from an earlier step.
    has_withheld_text = any(step.logged for step in context.bound.values())
    for (name, written), (_, test) in zip(clause.where, fill_tests(clause.where, context.sentence_words), strict=True):
        if check_fields(((name, test),), match.fields, match.logged) is not Passes.YES:
            expected = (
                f"required: a value that {describe_field_test(written if has_withheld_text else test)}"
                if test.values
                else "the expected value is unknown"
            )
            wrong.append(f"`{name}` is `{match.fields.get(name, '')}` ({expected})")
    return "; ".join(wrong) or "only the combination of fields does not match"


def _describe_nearest_match(clause: Placed, matches: tuple[FactMatch, ...], context: RuleContext) -> str:
    """Describe the match that is nearest to the window of a clause, and how far outside the window it is."""
    if clause.between is None:
        return _describe_matches(matches[:1])
    low = moment_of(clause.between.start, context.bound)
    high = moment_of(clause.between.end, context.bound)

    def seconds_outside(match: FactMatch) -> float:
        seconds, _ = _seconds_from_window(match, low, high)
        return seconds

    nearest = min(matches, key=seconds_outside)
    seconds, side = _seconds_from_window(nearest, low, high)
    window = f"the window is {_moment(low)} to {_moment(high)}"
    if not side:
        return f"{_describe_matches((nearest,))}; {window}"
    return f"the nearest is {_describe_matches((nearest,))}, {duration_words(seconds)} {side} it; {window}"


def _seconds_from_window(match: FactMatch, low: Instant | None, high: Instant | None) -> tuple[float, str]:
    """Return how many seconds a match is before or after the window, or 0 if that is unknown."""
    if low and match.end and match.end.us < low.us:
        return (low.us - match.end.us) / SECOND, "before"
    if high and match.start and match.start.us > high.us:
        return (match.start.us - high.us) / SECOND, "after"
    return 0.0, ""


def _why_threshold_fails(clause: clauses.ThresholdClause, context: RuleContext) -> str:
    """Describe why a threshold is not reached: nothing matches, or too few matches are close together on one node."""
    found = find_matches(replace(clause.inner, count=1), context)
    if not found:
        return _find_failing_condition(replace(clause.inner, count=1), context)
    count = sum(match.count for match in found)
    if clause.distinct:
        count = len({match.fields.get(clause.distinct, "") for match in found} - {""})
    return f"the window contains {count}, but no node has {clause.count} within {duration_words(clause.within_s)} ({_describe_matches(found[:1])})"


def _why_verdict_fails(clause: clauses.VerdictClause, context: RuleContext, run: RuleRun) -> str:
    """Describe how the question was answered instead, or why it was not evaluated."""
    asked = [answer for answer in run.answers(clause.question) if not context.node or answer[0].node == context.node]
    if not asked:
        about = run.questions[clause.question].about.clause
        about = on_one_node(about) if context.node else about
        return f"the question {clause.question} was not evaluated, because it requires {describe_clause(about)}; {why_not(about, context, run)}"
    rows = []
    for match, answered in asked[:5]:
        ranked = ", ".join(f"{each.hypothesis.name} {each.confidence:.2f}" for each in answered[:4])
        rows.append(f"at {clock_time(match.start, dated=True)} the answer is {ranked}")
    return "; ".join(rows)


# --- words -----------------------------------------------------------------------------------


def _moment(moment: Instant | None) -> str:
    return clock_time(moment, dated=True) if moment else "open"


def _describe_matches(matches: tuple[FactMatch, ...]) -> str:
    """Describe the first match, and say how many more there are."""
    if not matches:
        return "no occurrence was found"
    first = matches[0]
    what = f"{first.what or first.subject or 'a match'} on {first.node or 'an unknown node'}"
    when = _moment(first.start) if first.start == first.end else f"from {_moment(first.start)} to {_moment(first.end)}"
    return f"{what} {when}" + (f" and {len(matches) - 1} more" if len(matches) > 1 else "")


def trace_questions(
    question: Question, questions: Sequence[Question], facts: Facts, signatures: Sequence[Signature] = ()
) -> tuple[tuple[str, QuestionAnswer], ...]:
    """Return each answer to a question, with the node and time that it is about."""
    run = RuleRun(FactIndex(facts, signatures), tuple(questions))
    return tuple((_describe_matches((match,)), answer) for match, answer in run.answers(question.id))
