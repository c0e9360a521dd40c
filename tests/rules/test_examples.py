"""The examples and samples of the shipped pack pass `rules test`, and the report of each example is sound.

The analysis of an example is the expensive part, so all tests of a rule share it.
"""

import re
import shlex
from typing import NamedTuple

import pytest
from msgspec.structs import replace
from support.checks.invariants import find_contradictions, find_false_statements, outputs_show_the_summary
from support.checks.scrambled_pack import PACK, SCRAMBLED, decisions
from support.variations import sample

from pveforensics.authoring.run_examples import (
    _with_plain_outcomes,
    case_of_example,
    compare_repairs,
    compare_with_example,
    example_files,
    run_examples,
)
from pveforensics.common.grouping import group_by_key
from pveforensics.errors import InputError
from pveforensics.findings.errors.error_series import reads_unrecognized_errors
from pveforensics.model import Case
from pveforensics.rulepack.clauses import Example, Rule

UNFILLED = re.compile(r"\[\[|\{\w+[.}]|<[A-Za-z][^<>|]*>|\bunknown time\b")
NOTHING = PACK._replace(signatures=(), rules=(), benign=(), procedures=())


class Analyzed(NamedTuple):
    rule: Rule
    cases: list[tuple[Example, Case]]


@pytest.fixture(scope="module", params=PACK.rules, ids=lambda rule: rule.id)
def analyzed(request):
    """Return a rule with the cases of its examples, except the inconclusive ones."""
    examples = (example for example in request.param.examples if example.fires is not None)
    return Analyzed(request.param, [(example, case_of_example(example, PACK)) for example in examples])


def group_inconclusive_examples():
    """Return the inconclusive examples with their rules, grouped by input. Hundreds of rules use the same few lines."""
    examples = ((rule, example) for rule in PACK.rules for example in rule.examples if example.fires is None)
    by_input = group_by_key(
        # Only some rules make an example search for error keywords.
        ((*example_files(example, PACK).items(), reads_unrecognized_errors(rule)), (rule, example))
        for rule, example in examples
    )
    return list(by_input.values())


def failures_of(**chosen):
    """Return the failures that `rules test` reports for a part of the pack."""
    return [result for result in run_examples(PACK, NOTHING._replace(**chosen)) if not result.ok]


def test_each_example_gives_the_expected_findings(analyzed):
    differences = [
        (example.name, compare_with_example(analyzed.rule, example, case)) for example, case in analyzed.cases
    ]
    assert [(name, difference) for name, difference in differences if difference] == []


@pytest.mark.parametrize("group", group_inconclusive_examples(), ids=lambda group: group[0][0].id)
def test_each_inconclusive_example_is_unreadable_or_inconclusive_in_a_sound_report(group):
    _, first = group[0]
    try:
        case = case_of_example(first, PACK)
    except InputError:
        return
    assert find_contradictions(case, is_excerpt=True) == []

    # A report also qualifies its checks, so these examples need the analysis of `rules test`, which does not.
    plain = case_of_example(first, _with_plain_outcomes(PACK))
    differences = [(rule.id, compare_with_example(rule, example, plain)) for rule, example in group]
    assert [(name, difference) for name, difference in differences if difference] == []


def test_the_report_of_each_example_agrees_with_itself(analyzed):
    for example, case in analyzed.cases:
        assert find_false_statements(case, is_excerpt=True) == [], example.name
    firing_first = sorted(analyzed.cases, key=lambda pair: not pair[0].fires)
    for example, case in sample(firing_first):
        # The rows of the hundreds of other rules are rendered with their own examples.
        own_checks = tuple(check for check in case.checks if check.rule == analyzed.rule.id)
        assert list(outputs_show_the_summary(replace(case, checks=own_checks))) == [], example.name


@pytest.mark.parametrize("rule", sample(PACK.rules), ids=lambda rule: rule.id)
def test_an_example_is_decided_the_same_with_scrambled_sentences(rule):
    example = next(example for example in rule.examples if example.fires)
    assert decisions(case_of_example(example, SCRAMBLED)) == decisions(case_of_example(example, PACK))


def test_a_printed_remedy_can_be_run_unchanged(analyzed):
    # An example has no steps if its problem is over, or if its logs already answer the checks.
    advice = (
        [remedy for finding in case.findings if finding.rule == analyzed.rule.id for remedy in finding.remedies]
        for example, case in analyzed.cases
        if example.fires
    )
    remedies = next(filter(None, advice), [])
    assert remedies or all(template.where for template in analyzed.rule.remedies)
    for remedy in remedies:
        texts = (remedy.text, remedy.command, remedy.caution, remedy.expect)
        assert [text for text in texts if UNFILLED.search(text)] == []
        assert shlex.split(remedy.command) or not remedy.command, remedy.command


@pytest.mark.parametrize("procedure", [entry for entry in PACK.procedures if entry.goal], ids=lambda entry: entry.id)
def test_each_example_of_a_procedure_gives_the_expected_repair_in_a_sound_report(procedure):
    for example in procedure.examples:
        case = case_of_example(example, PACK)
        assert compare_repairs(procedure.id, example, case.repairs) == "", example.name
        find_faults = find_contradictions if example in sample(procedure.examples) else find_false_statements
        assert find_faults(case, is_excerpt=True) == [], example.name


def test_a_guest_of_a_standalone_node_starts_after_its_node_without_waiting_for_quorum():
    # An example can expect only the commands of its own procedure, and another one starts the guest.
    (procedure,) = (entry for entry in PACK.procedures if entry.id == "node-down")
    (example,) = (example for example in procedure.examples if example.name.endswith("does not wait for quorum"))
    repairs = case_of_example(example, PACK).repairs
    commands = [step.command for repair in repairs for step in repair.steps if step.command]
    services, memory, *start = commands
    assert services == "systemctl is-active pve-cluster pvedaemon pvestatd"
    assert "MemAvailable" in memory  # The OOM killer had stopped the VM.
    assert start == ["qm start 103", "qm status 103"]


@pytest.mark.parametrize("benign", PACK.benign, ids=lambda benign: benign.id)
def test_each_example_of_a_benign_message_gives_the_expected_result(benign):
    assert failures_of(benign=(benign,)) == []


def test_the_scanner_reads_each_sample_as_expected():
    assert failures_of(signatures=PACK.signatures) == []
