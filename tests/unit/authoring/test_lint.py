"""The checks name every kind of mistake that would cost a reader's trust."""

import pytest
from written import HEAD

from pveforensics.authoring.lint import CHECKS, LintedPack, read_entries

EXAMPLES = """
examples:
  - {name: fires, lines: {alpha: text}, expect: {fires: true}}
  - {name: not, lines: {alpha: text}, expect: {fires: false}}
  - {name: cannot tell, lines: {alpha: text}, expect: {could_not_check: true}}
"""
GOOD = HEAD + "confidence: 0.8\nfind:\n  - {as: x, state: node.inquorate}\n" + EXAMPLES
KINDS = {"a": frozenset({"pid"}), "b": frozenset()}


def lint(folder):
    entries, broken = read_entries([folder])
    pack = LintedPack(tuple(entries), (), (), (), {}, KINDS)
    return [*broken, *(problem for check in CHECKS for problem in check(pack))]


def problems(tmp_path, text, name="quorum_loss/a-rule.yaml"):
    path = tmp_path / "findings" / name
    path.parent.mkdir(parents=True)
    path.write_text(text)
    return [problem.message for problem in lint(tmp_path)]


def test_a_good_rule_passes(tmp_path):
    assert problems(tmp_path, GOOD) == []


@pytest.mark.parametrize(
    ("state", "words", "is_reported"),
    [
        ("node.ended", "at {x.start}", True),
        ("node.ended", "{x.when}", False),
        ("node.ended", "at {x.at}", False),
        ("node.inquorate", "at {x.start}", False),
    ],
)
def test_a_time_that_can_be_a_bound_needs_its_qualifier(tmp_path, state, words, is_reported):
    text = GOOD.replace("node.inquorate", state).replace("{x.start}", "{node}")
    text = text.replace("why:", f'severity_reason: "it happened {words}"\nwhy:')
    assert any("can be a bound" in message for message in problems(tmp_path, text)) is is_reported


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        ("expect: {fires: true}", "expect: {fires: false}", "add an example that fires"),
        ("name: fires,", "name: fires, base: no-such,", "unknown base 'no-such'; available bases: none"),
        ("expect: {fires: false}", "expect: {fires: true}", "add an example that does not fire"),
        ("expect: {could_not_check: true}", "expect: {fires: false}", "add an example that cannot be checked"),
        ("state: node.inquorate", "state: node.inqorate", "unknown state 'node.inqorate'"),
        (
            "state: node.inquorate",
            "state: node.inquorate, where: {colour: red}",
            "node.inquorate has no field 'colour'",
        ),
        ("state: node.inquorate", "event: c", "no signature produces 'c'"),
        ("state: node.inquorate", "event: b, where: {pid: 3}", "b has no field 'pid'"),
        (
            "state: node.inquorate",
            "threshold: {event: b}, count: 2, within: 5s, distinct: pid",
            "distinct: b has no field 'pid'",
        ),
        ("id: a-rule", "id: b-rule", "expected the file name 'a-rule'"),
        ("class: quorum_loss", "class: fencing", "the rule is stored in quorum_loss/, but its class is 'fencing'"),
        ("class: quorum_loss", "class: lost", "class: expected one of"),
        ("why:", "check: {name: A, tasks: no_such}\nwhy:", "tasks: 'no_such' does not exist"),
        ("why:", "check: {name: A, outputs: no_such}\nwhy:", "outputs: 'no_such' does not exist"),
        ("why:", "check: {name: A, denied_by_errors: no_such}\nwhy:", "denied_by_errors: 'no_such' does not exist"),
        (
            "why:",
            "check: {name: A, second_input: {kind: no_such, name: b}}\nwhy:",
            "second_input: 'no_such' does not exist",
        ),
        ("why:", "impact: {effect: down}\nwhy:", "text: this key is required"),
        ("why:", "impact: {harm: much}\nwhy:", "harm: expected one of"),
        ("why:", "causes: no-such\nwhy:", "unknown question 'no-such'"),
        ("{x.start}", "{x.fields.colour}", "the step has no field 'colour'"),
        ("why:", 'severity_reason: "{x.fields.colour}"\nwhy:', "the step has no field 'colour'"),
        ("why:", 'impact: {text: "{x.fields.colour}"}\nwhy:', "the step has no field 'colour'"),
        ("why:", 'headline: {says: a, now: "{x.fields.colour}"}\nwhy:', "the step has no field 'colour'"),
        ("why:", 'check: "Quorum of {node}"\nwhy:', "expected a name without placeholders"),
        ("why:", 'headline: {says: "was {x.fields.colour}"}\nwhy:', "the step has no field 'colour'"),
        ("why:", 'fix: [{text: go, command: "pvecm expected 1"}]\nwhy:', "needs a caution"),
        ("why:", 'fix: [{text: go, command: "systemctl stop corosync"}]\nwhy:', "needs a caution"),
        (
            "node.inquorate}",
            "node.inquorate}\n  - {as: y, event: a, between: [x.end + 5s, x.start]}",
            "the window ends before it begins",
        ),
        (
            "state: node.inquorate",
            "state: node.inquorate, min: 60s, max: 30s",
            "min: the value must not be greater than max",
        ),
    ],
)
def test_each_mistake_is_named(tmp_path, old, new, message):
    assert old in GOOD
    found = problems(tmp_path, GOOD.replace(old, new, 1))
    assert any(message in each for each in found), found


def test_a_verdict_must_name_a_hypothesis(tmp_path):
    folder = tmp_path / "questions"
    folder.mkdir()
    (folder / "q.yaml").write_text(
        "id: q\nabout: {as: end, state: node.ended}\nhypotheses: [{name: a, cause: unknown, prior: 0}]\n"
    )
    text = GOOD.replace("confidence: 0.8\n", "").replace("state: node.inquorate", "verdict: q, is: [a, z]")
    text = text.replace("at {x.start}", "{x.when}")
    assert problems(tmp_path, text) == ["is: question 'q' has no hypothesis 'z'"]


def test_a_rule_that_is_always_decidable_gives_a_reason(tmp_path):
    text = GOOD.replace("expect: {could_not_check: true}", "expect: {fires: false}").replace(
        "why:", "always_tells: no log is needed\nwhy:"
    )
    assert problems(tmp_path, text) == []


def test_a_broken_file_does_not_hide_the_others(tmp_path):
    (tmp_path / "benign").mkdir()
    (tmp_path / "benign" / "broken.yaml").write_text("- {id: a, event: a\n")
    (tmp_path / "benign" / "list.yaml").write_text(
        "- {id: b, event: zz, text: t, why: w}\n- {id: c, event: a, text: t, why: w}\n"
    )
    found = [str(problem) for problem in lint(tmp_path)]
    assert len(found) == 2
    assert "broken.yaml" in found[0]
    assert found[1].endswith("list.yaml:1: event: no signature produces 'zz'")


def test_a_caution_or_a_harmless_command_is_enough(tmp_path):
    remedies = 'fix: [{text: go, command: "rm x", caution: "gone", on: "{node}"}, {text: look, command: "pvecm status", on: any node}]\nwhy:'
    assert problems(tmp_path, GOOD.replace("why:", remedies)) == []


@pytest.mark.parametrize(("says", "is_reported"), [("[[left {node}]]", True), ("left[[ {node}]]", False)])
def test_the_verb_of_a_headline_cannot_be_optional(tmp_path, says, is_reported):
    text = GOOD.replace("why:", f'headline: {{says: "{says}"}}\nwhy:')
    assert any("can lose its verb" in message for message in problems(tmp_path, text)) is is_reported
