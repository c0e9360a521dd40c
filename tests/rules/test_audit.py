"""The audit of statements: its list stays current, and the situations that it found get true words."""

import csv
from pathlib import Path

import pytest
import yaml
from msgspec.structs import astuple, replace
from support.checks.scrambled_pack import PACK

from pveforensics.authoring.run_examples import case_of_example
from pveforensics.case.document import make_document
from pveforensics.report.story.compose import StoryReport
from pveforensics.rulepack.clauses import Example

HERE = Path(__file__).parent
RULES = {rule.id: rule for rule in PACK.rules}
SITUATIONS = yaml.safe_load((HERE / "ordinary_situations.yaml").read_text())
VERDICTS = {"holds", "reworded", "deleted", "condition corrected"}


def test_each_audited_rule_exists_and_has_a_verdict():
    lines = (line for line in (HERE / "audited_templates.tsv").read_text().splitlines() if not line.startswith("#"))
    rows = list(csv.DictReader(lines, delimiter="\t"))
    audited = {row["source"] for row in rows if "/" not in row["source"]}
    assert audited
    assert audited - RULES.keys() == set()
    assert {row["verdict"] for row in rows} <= VERDICTS


def compose(situation):
    examples = {example.name: example for example in RULES[situation["rule"]].examples}
    base = examples[situation["example"]] if "example" in situation else Example("", True)
    added = {node: base.lines.get(node, "") + text for node, text in situation.get("lines", {}).items()}
    return replace(base, lines={**base.lines, **added}, files={**base.files, **situation.get("files", {})})


@pytest.mark.parametrize("situation", SITUATIONS, ids=lambda situation: situation["situation"])
def test_the_words_are_true_in_an_ordinary_situation(situation):
    case = case_of_example(compose(situation), PACK)
    finding = next(finding for finding in case.findings if finding.rule == situation["rule"])
    if "says" in situation:
        assert situation["says"] in " | ".join(map(str, (finding.title, finding.summary, *astuple(finding.headline))))
        return
    if "reason" in situation:
        (incident,) = (incident for incident in case.summary.incidents if incident.head == finding.id)
        assert situation["reason"] in incident.cause.brief
        return
    story = StoryReport(make_document(case)).story
    page = " ".join((*(statement.text for statement in story.statements), *(row.effect for row in story.impact)))
    assert [words for words in situation.get("page", ()) if words not in page] == [], page
    kinds = {sentence.kind for incident in case.summary.incidents for sentence in incident.explanation}
    assert kinds.isdisjoint(situation.get("lacks", ())), page
    if "status" in situation:
        assert story.outcome.name == situation["status"]
    if "recovered_at" in situation:
        assert story.outcome.end[11:19] == situation["recovered_at"]
