"""Tests a rule pack by running its samples and examples through the real readers and the real pipeline."""

import contextlib
import sqlite3
from collections.abc import Iterator, Mapping, Sequence

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.errors import InputError, RulePackError
from pveforensics.findings.errors.error_series import reads_unrecognized_errors
from pveforensics.findings.logged_fields import find_logged_fields
from pveforensics.incidents.unexplained_outages import OUTAGE_SUBJECT
from pveforensics.model import BundleInfo, Case, Check, Event, Evidence, Finding, NotRead, Options, Outcome, Repair
from pveforensics.pipeline import make_case
from pveforensics.rulepack import RulePack
from pveforensics.rulepack.clauses import (
    BenignRule,
    CheckConditions,
    EventClause,
    Example,
    Rule,
    StateClause,
    all_clauses,
)
from pveforensics.rulepack.errors import using_errors
from pveforensics.rulepack.procedures import RepairExample
from pveforensics.rulepack.shadowing import search_line
from pveforensics.rulepack.signatures import Signature, SignatureIndex
from pveforensics.rulepack.single_files import unknown_base
from pveforensics.sources.logs.formats.recognize import recognize
from pveforensics.sources.logs.scan import make_matcher, scan_log
from pveforensics.sources.logs.scan.matcher import Matcher
from pveforensics.sources.members import MadeMember
from pveforensics.sources.read import read_sources
from pveforensics.sources.readings import MatchedLine

EXAMPLE_OPTIONS = Options(timezone="UTC", year=2026)
"""The timestamps in examples have neither a year nor a time zone."""


class ExampleResult(Struct, frozen=True):
    """The result of one example or sample. If it failed, `message` describes the difference."""

    rule: str
    name: str
    ok: bool
    message: str = ""


class MemoryBundle:
    """A bundle that consists of the texts of an example."""

    def __init__(self, texts: Mapping[str, str]) -> None:
        self._texts = dict(texts)
        self.infos: tuple[BundleInfo, ...] = (BundleInfo("example", sum(map(len, self._texts.values())), ""),)
        self.not_read: tuple[NotRead, ...] = ()

    def members(self) -> Iterator[MadeMember]:
        """Yield the texts as files, sorted by path."""
        for path, text in sorted(self._texts.items()):
            # An example gives its config.db as SQL statements.
            is_sql = path.endswith("config.db") and text.startswith("CREATE TABLE")
            data = _database_of_sql(text) if is_sql else text.encode("utf-8", "surrogatepass")
            yield MadeMember(path, data, None, path.partition("/")[0] if "/" in path else "")


def _database_of_sql(text: str) -> bytes:
    with contextlib.closing(sqlite3.connect(":memory:")) as database:
        database.executescript(text)
        return database.serialize()


def run_examples(pack: RulePack, mine: RulePack | None = None) -> list[ExampleResult]:
    """Return the result of every sample and example in the pack, or only of those in `mine`."""
    chosen = mine or pack
    results = _test_chosen_signatures(chosen.signatures, pack)
    rules: tuple[Rule | BenignRule, ...] = (*chosen.rules, *chosen.benign)
    plain = _with_plain_outcomes(pack)
    results += [_run_example(rule, example, plain) for rule in rules for example in rule.examples]
    for procedure in chosen.procedures:
        results += [_run_template_example(procedure.id, example, plain) for example in procedure.examples]
    return results


def _test_chosen_signatures(chosen: Sequence[Signature], pack: RulePack) -> list[ExampleResult]:
    # A user's signature also gets the lines that a built-in one takes, so it is tested without that one.
    shadowed = [signature for signature in chosen if signature.shadowed_by]
    shadowing = {name for signature in shadowed for name in signature.shadowed_by}
    results = _test_signatures([entry for entry in chosen if not entry.shadowed_by], pack.signatures)
    return results + _test_signatures(shadowed, [entry for entry in pack.signatures if entry.id not in shadowing])


def _run_template_example(template: str, example: RepairExample, pack: RulePack) -> ExampleResult:
    """Return the result of running an example of a repair through the pipeline."""
    try:
        case = case_of_example(example, pack)
    except Exception as error:  # noqa: BLE001 - An exception in any stage is reported as a failed example.
        return ExampleResult(template, example.name, ok=False, message=f"{type(error).__name__}: {error}")
    message = compare_repairs(template, example, case.repairs)
    return ExampleResult(template, example.name, not message, message)


def compare_repairs(procedure: str, example: RepairExample, repairs: Sequence[Repair]) -> str:
    """Return how the repairs differ from what an example of a procedure expects, or an empty string."""
    own = [repair for repair in repairs if repair.procedure == procedure]
    if bool(own) != example.fires:
        found = ", ".join(repair.procedure for repair in repairs) or "none"
        return f"expected {'this repair' if example.fires else 'no such repair'}; got {found}"
    commands = "; ".join(step.command for repair in own or repairs for step in repair.steps if step.command)
    return _compare_repair_texts(example, commands, " ".join(map(_prose_of, own)))


def _compare_repair_texts(example: RepairExample, commands: str, prose: str) -> str:
    remaining = commands
    for command in example.commands:
        if command not in remaining:
            return f"expected `{command}` in this order; got {commands}"
        remaining = remaining.partition(command)[2]
    if unwanted := [command for command in example.never if command in commands]:
        return f"expected no `{unwanted[0]}`; got {commands}"
    return next((f"expected '{phrase}'; got {prose}" for phrase in example.says if phrase not in prose), "")


def _prose_of(repair: Repair) -> str:
    of_steps = (text for step in repair.steps for text in (step.text, step.expect, step.otherwise))
    return " ".join(filter(None, (repair.goal, *repair.cautions, *of_steps, *repair.afterward)))


def _test_signatures(tested: Sequence[Signature], signatures: Sequence[Signature]) -> list[ExampleResult]:
    """Return the results of the samples of some signatures, which compete with the other `signatures`."""
    if not tested:
        return []
    index = SignatureIndex(signatures)
    matcher = make_matcher(index)
    return [result for signature in tested for result in _test_samples(signature, index, matcher)]


def _with_plain_outcomes(pack: RulePack) -> RulePack:
    """Return the pack without the keys that qualify a check.

    An example tests the steps of its rule. It is always an excerpt, and need not show the rule's component.
    """
    plain = (replace(rule, check="", component="", check_conditions=CheckConditions()) for rule in pack.rules)
    return pack._replace(rules=tuple(plain))


def example_files(example: Example, pack: RulePack) -> dict[str, str]:
    """Return the files of an example by path, including those of its base. Raises RulePackError for an unknown base."""
    if example.base and example.base not in pack.bases:
        raise RulePackError(unknown_base(example.base, pack.bases))
    texts = {
        f"{node}/var/log/syslog": text if text.endswith("\n") else text + "\n" for node, text in example.lines.items()
    }
    return {**pack.bases.get(example.base, {}), **texts, **example.files}


def case_of_example(example: Example, pack: RulePack) -> Case:
    """Return the case that the pipeline produces for an example. Raises InputError if nothing is recognized."""
    # The search for error keywords takes time, and only the rules for unrecognized errors depend on it.
    needs_keywords = any(example in rule.examples for rule in pack.rules if reads_unrecognized_errors(rule))
    keywords = pack.alarms.all_words if needs_keywords else ()
    general = pack.rules_about(OUTAGE_SUBJECT)
    if any(example in rule.examples for rule in general):
        pack = pack._replace(rules=general)  # They report only what no other rule does.
    with using_errors(pack.added_errors):
        sources = read_sources(MemoryBundle(example_files(example, pack)), pack.signatures, alarm_words=keywords)
    options = replace(EXAMPLE_OPTIONS, outages=(example.outage,) if example.outage else ())
    return make_case(sources, pack, options, is_one_cluster=True)  # An example has only the lines that it is about.


def _run_example(rule: Rule | BenignRule, example: Example, pack: RulePack) -> ExampleResult:
    """Return the result of running one example through the pipeline.

    An example that must be inconclusive (`fires` is None) also passes if nothing in it can be read.
    """
    try:
        case = case_of_example(example, pack)
    except InputError as error:
        message = "" if example.fires is None else f"the example could not be read: {error}"
        return ExampleResult(rule.id, example.name, not message, message)
    except Exception as error:  # noqa: BLE001 - An exception in any stage is reported as a failed example.
        return ExampleResult(rule.id, example.name, ok=False, message=f"{type(error).__name__}: {error}")
    if isinstance(rule, Rule):
        message = compare_with_example(rule, example, case)
    else:
        is_listed = any(each.rule == rule.id for each in case.benign)
        labels = {True: "it", False: "nothing"}
        message = (
            "" if is_listed == bool(example.fires) else f"expected {labels[not is_listed]}; got {labels[is_listed]}"
        )
    if message and example.fires:
        message = "; ".join((*describe_taken_lines(rule, case.events, pack.signatures), message))
    return ExampleResult(rule.id, example.name, not message, message)


def compare_with_example(rule: Rule, example: Example, case: Case) -> str:
    """Return how the result of a rule differs from what an example expects, or an empty string."""
    if broken := next((note for note in case.notes if f"rule {rule.id} failed" in note), ""):
        return broken
    if found := [finding for finding in case.findings if finding.rule == rule.id]:
        return _compare_findings(found, example)
    return _compare_checks([check for check in case.checks if check.rule == rule.id], example)


def _compare_findings(found: Sequence[Finding], example: Example) -> str:
    """Return the difference for a rule that fired. It is enough that one finding has the expected details."""
    if not example.fires:
        return f"expected no finding; got '{found[0].title}' ({found[0].criticality}, {found[0].confidence})"
    if example.count and len(found) != example.count:
        return f"expected {example.count} findings; got {len(found)}"
    differences = [_difference_from_expected(finding, example) for finding in found]
    return differences[0] if all(differences) else ""


def _compare_checks(checks: Sequence[Check], example: Example) -> str:
    """Return the difference for a rule that did not fire."""
    outcomes = "; ".join(f"{check.outcome.value}: {check.reason}" for check in checks) or "nothing"
    if example.fires:
        return f"expected a finding; got {outcomes}"
    if example.fires is None and not any(check.outcome is Outcome.COULD_NOT_CHECK for check in checks):
        return f"expected could_not_check; got {outcomes}"
    return ""


def _difference_from_expected(finding: Finding, example: Example) -> str:
    """Return the first way in which a finding differs from what an example expects, or an empty string."""
    if example.nodes and set(example.nodes) != set(finding.nodes):
        return f"expected nodes {', '.join(example.nodes)}; got {', '.join(finding.nodes) or 'none'}"
    if example.cause and (not finding.causes or finding.causes[0].cause != example.cause):
        return f"expected cause {example.cause}; got {', '.join(f'{each.cause} {each.confidence}' for each in finding.causes) or 'none'}"
    if example.criticality and finding.criticality != example.criticality:
        return f"expected criticality {example.criticality}; got {finding.criticality}"
    if finding.confidence < example.at_least:
        return f"expected a confidence of at least {example.at_least}; got {finding.confidence}"
    return ""


def _wrong_fields(expected: Mapping[str, str], record: MatchedLine, signature: Signature) -> dict[str, str | None]:
    """Return the fields of a sample that have the expected value neither as they are shown nor as they were logged."""
    shown = record.fields
    logged = find_logged_fields(shown, [Evidence("", record.line, "", record.text, match=record.match)], signature)
    return {
        name: shown.get(name) for name, value in expected.items() if value not in (shown.get(name), logged.get(name))
    }


def _test_samples(signature: Signature, index: SignatureIndex, matcher: Matcher) -> Iterator[ExampleResult]:
    """Yield a result for each sample, which must match with its fields, and for each line that must not match."""
    for sample in signature.samples:
        records = _read_sample(sample.line, index, matcher)
        record = next((each for each in records if each.signature == signature.id), None)
        wrong = record and _wrong_fields(sample.fields, record, signature)
        if record is None:
            message = f"expected {signature.kind}; got {', '.join(each.signature for each in records) or 'nothing'}"
        else:
            message = f"expected fields {dict(sample.fields)}; got {wrong}" if wrong else ""
        yield ExampleResult(signature.id, sample.line[:80], not message, message)
    for line in signature.not_samples:
        hit = any(each.signature == signature.id for each in _read_sample(line, index, matcher))
        yield ExampleResult(
            signature.id,
            f"not: {line[:74]}",
            not hit,
            "the line must not match this signature, but it does" if hit else "",
        )


def _read_sample(line: str, index: SignatureIndex, matcher: Matcher) -> tuple[MatchedLine, ...]:
    """Return the records that the real scanner finds in a log that consists of this one line."""
    data = (line if line.endswith("\n") else line + "\n").encode("utf-8", "surrogatepass")
    return scan_log("sample", [data], index, recognition=recognize(data, "sample"), matcher=matcher).records


def describe_taken_lines(
    rule: Rule | BenignRule, events: Sequence[Event], signatures: Sequence[Signature]
) -> list[str]:
    """Return a clause for each pair of signatures of which the earlier one takes a line that the rule may need."""
    clauses: dict[tuple[str, str], str] = {}
    for line, winner, loser in _contested_lines(events, signatures):
        if _may_need(rule, loser):
            clauses.setdefault(
                (winner.id, loser.id),
                f"the earlier signature {winner.id} ({winner.path}:{winner.line}) takes the line '{line}' "
                f"from {loser.id}, so it yields {winner.kind} instead of {loser.kind}",
            )
    return list(clauses.values())


def _contested_lines(
    events: Sequence[Event], signatures: Sequence[Signature]
) -> Iterator[tuple[str, Signature, Signature]]:
    """Yield each line with the signature that took it, and a later one that would have given another event kind."""
    positions = {signature.id: position for position, signature in enumerate(signatures)}
    for event in events:
        if event.signature not in positions or not event.evidence:
            continue
        winner, *later = signatures[positions[event.signature] :]
        line = event.evidence[0].text
        for loser in later:
            # A user's signature still gets the lines of the built-in signatures that are known to shadow it.
            is_lost = loser.kind != winner.kind and winner.id not in loser.shadowed_by
            if is_lost and search_line(loser, line):
                yield line, winner, loser


def _may_need(rule: Rule | BenignRule, signature: Signature) -> bool:
    """Return whether a rule reads the events of a signature, or reads a state, which any specific message can change."""
    clauses = list(all_clauses((rule,)))
    if any(isinstance(clause, EventClause) and signature.kind in clause.kinds for clause in clauses):
        return True
    return not signature.general and any(isinstance(clause, StateClause) for clause in clauses)
