"""No logic reads a sentence: with every word of the rule pack scrambled, all decisions stay the same."""

import hashlib
import re
from collections.abc import Mapping

import compose
import msgspec
import pytest
from msgspec.structs import replace

from pveforensics.authoring.run_examples import case_of_example
from pveforensics.pipeline import analyze
from pveforensics.rulepack import load_pack

PROSE_KEYS = {
    *("title", "summary", "why", "text", "caution", "expect", "because", "decided_by", "severity_reason", "check"),
    *("subject", "says", "many", "since_many", "now", "now_many", "recovered", "consequence", "reason", "detail"),
    *("nodes_after", "until", "phrases"),
}
NOT_SEARCHED = {"examples", "find", "clause", "step", "where", "when", "unless", "about"}


def scramble_text(text):
    def scramble_word(found):
        return found[0] if found[0].startswith("{") else "q" + hashlib.sha256(found[0].encode()).hexdigest()[:4]

    return re.sub(r"\{[^{}]*\}|[A-Za-z]+", scramble_word, text)


def is_prose(value, key):
    # `since` is a verb phrase in a headline, and a version in a known fault.
    return key in PROSE_KEYS or (key == "since" and hasattr(value, "since_many"))


def scramble(value, *, in_prose=False):
    if isinstance(value, str):
        return scramble_text(value) if in_prose else value
    if isinstance(value, tuple):
        return tuple(scramble(each, in_prose=in_prose) for each in value)
    if isinstance(value, Mapping) and in_prose:
        return {key: scramble(each, in_prose=True) for key, each in value.items()}
    if not isinstance(value, msgspec.Struct):
        return value
    keys = [key for key in value.__struct_fields__ if key not in NOT_SEARCHED]
    return replace(value, **{key: scramble(getattr(value, key), in_prose=is_prose(value, key)) for key in keys})


PACK = load_pack()
SCRAMBLED = PACK._replace(
    signatures=tuple(replace(each, says=scramble_text(each.says)) for each in PACK.signatures),
    rules=scramble(PACK.rules),
    questions=scramble(PACK.questions),
    benign=scramble(PACK.benign),
    consequences=scramble(PACK.consequences),
)


def decisions(case):
    """Return all that a case decides, without its sentences."""
    summary = case.summary
    return {
        "findings": [
            (each.id, each.criticality, each.confidence, each.start, each.end, each.course, each.ending, each.proof)
            for each in case.findings
        ],
        "commands": [[remedy.command for remedy in each.remedies] for each in case.findings],
        "steps": [(each.remedy.node, each.remedy.command, each.immediate, each.findings) for each in case.steps],
        "summary": (summary.status, summary.severity, summary.incident, summary.findings, summary.root_cause),
        "incidents": [(each.incident, each.status, each.head, each.roles) for each in summary.incidents],
        "at_end": (case.at_end.ongoing, case.at_end.nodes, case.at_end.guests),
        "impact": [replace(row, text="") for row in case.impact],
        "story": [(row.at, row.finding, row.basis, row.evidence) for row in case.story],
        "checks": [(each.rule, each.outcome) for each in case.checks],
    }


def test_no_word_of_a_sentence_survives_the_scrambling():
    rule = next(each for each in SCRAMBLED.rules if each.id == "lost-quorum")
    texts = [rule.title, rule.summary, rule.why, rule.headline.says, rule.headline.since, rule.remedies[0].text]
    assert all(texts)
    assert not [text for text in texts if "quorum" in text.lower() and "{" not in text]


@pytest.mark.parametrize("name", compose.SCENARIOS)
def test_a_scenario_is_decided_the_same_with_scrambled_sentences(name, scenarios):
    bundle = [str(scenarios / name / "bundle")]
    assert decisions(analyze(bundle, SCRAMBLED)) == decisions(analyze(bundle, PACK))


@pytest.mark.parametrize("rule", PACK.rules, ids=lambda rule: rule.id)
def test_an_example_is_decided_the_same_with_scrambled_sentences(rule):
    example = next(each for each in rule.examples if each.fires)
    assert decisions(case_of_example(example, SCRAMBLED)) == decisions(case_of_example(example, PACK))
