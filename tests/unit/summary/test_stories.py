"""The engine behind `rules/stories`: placeholders, conditions, order, shared parts and lint."""

import json

import pytest
from msgspec.structs import replace
from small_cases import NIC_HANG, account, at, finding, line, summarize_with

from pveforensics.authoring.run_examples import compare_narrative
from pveforensics.authoring.template_lint import story_problems
from pveforensics.common.attempts import STRICT
from pveforensics.errors import RulePackError
from pveforensics.incidents.circumstances.finder import CircumstanceFinder
from pveforensics.incidents.circumstances.story_context import StoryFact
from pveforensics.index.timeline_index import index_timeline
from pveforensics.model import Cause, Cluster, Course, Timeline
from pveforensics.model.sequence import EventSequence, RowKind, SequenceRow
from pveforensics.rulepack.stories import StoryExample
from pveforensics.rulepack.story_files import load_stories
from pveforensics.sources.identity import name_nodes
from pveforensics.summary.stories import kinds
from pveforensics.summary.stories.fill import fill_story
from pveforensics.summary.stories.statements import Statement, merge_by_time
from pveforensics.summary.stories.teller import Storyteller
from pveforensics.timebase import Meaning

FACTS = {
    "pool": StoryFact("tank", [line("alpha", 5)]),
    "disks": StoryFact(["sda", "sdb"]),
    "full": StoryFact(evidence=[line("alpha", 60)], at=at(60).meant_as(Meaning.DETECTED)),
    "hostile": StoryFact("{pool}[[x]]"),
}
HANG = finding(start=540, end=540, rule="nic", class_="network_failure", course=Course.EVENT, headline=NIC_HANG)
OUTVOTED = {"text": "{failure.at}, {nodes} was outvoted."}


@pytest.fixture
def story(tmp_path):
    def load(*sentences, **keys):
        content = {"id": "test", "title": "A test", "rules": "test-rule", "sentences": sentences, **keys}
        (tmp_path / "stories").mkdir(exist_ok=True)
        (tmp_path / "stories" / "test.yaml").write_text(json.dumps(content))
        return load_stories(tmp_path)[0]

    return load


def narrate(template, *findings):
    view = index_timeline(Timeline(()), name_nodes((), ()), Cluster())
    return summarize_with(account(*findings), teller=Storyteller([template], CircumstanceFinder(view)))


def texts_of(case):
    return [sentence.text.replace("2026-03-14 ", "").replace(" UTC", "") for sentence in case.summary.narrative]


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("{full.at}, {pool} was full.", ["By 2026-03-14 02:01:00 UTC, tank was full."]),
        ("Full {full.since}.", ["Full since at least 2026-03-14 02:01:00 UTC."]),
        ("{disks} {disks:is|are} in {pool}, which {pool:is|are} full.", ["sda and sdb are in tank, which is full."]),
        ("{pool} filled[[ {size}]][[ {disks}]].", ["tank filled sda and sdb."]),
        ("{pool} has {size}.", []),
        ("It filled up {pool.at}.", []),
        (["{size}.", {"text": "No.", "unless": "pool"}, {"text": "Yes.", "when": "pool=a|tank"}, "Late."], ["Yes."]),
        ("See {hostile}.", ["See {pool}[[x]]."]),
    ],
)
def test_a_sentence_has_only_known_facts(story, text, expected):
    assert [filled.statement.text for filled in fill_story(story({"text": text}), FACTS.get, ())] == expected


def test_a_sentence_cites_the_line_of_its_time_first_and_else_the_failure(story):
    template = story({"text": "{pool} was full {full.at}."}, {"text": "Writes need space."})
    dated, general = fill_story(template, FACTS.get, [line("beta", 1)])
    assert dated.statement.evidence == [line("alpha", 60), line("alpha", 5)]
    assert general.statement.evidence == [line("beta", 1)]


def test_passages_are_merged_by_time_and_an_undated_sentence_keeps_its_predecessor():
    def passage(**times):
        return [Statement(kinds.FAILURE, text, at=time) for text, time in times.items()]

    last_line = at(25).meant_as(Meaning.LAST_LINE_BEFORE_LOSS)
    merged = merge_by_time([passage(a=at(10), b=None, d=at(30)), passage(c=at(20)), passage(e=None, f=last_line)])
    assert "".join(statement.text for statement in merged) == "abcdef"


def test_what_a_story_leaves_out_gets_the_general_form(story):
    assert texts_of(narrate(story(OUTVOTED), HANG, finding())) == [
        "At 02:09:00, NIC eno1 hung.",
        "At 02:10:00, alpha was outvoted.",
    ]


def test_what_a_story_says_is_not_said_again(story):
    recovery = {"role": "recovery", "text": "It was over {recovered.at}."}
    case = narrate(story(OUTVOTED | {"covers": "network_failure"}, recovery), HANG, finding())
    assert texts_of(case) == ["At 02:10:00, alpha was outvoted.", "It was over at 02:11:00."]


def test_only_a_sentence_that_appears_replaces_a_shared_part(story):
    unexplained = finding(causes=(Cause("unknown", 0.5),))
    for text, is_open in (("{nodes} was alone.", False), ("{guests} did it.", True)):
        case = narrate(story(OUTVOTED, {"text": text, "replaces": "unknown"}), unexplained)
        assert ("Why alpha lost quorum." in texts_of(case)) is is_open


def test_a_story_does_not_turn_a_doubt_into_a_fact(story):
    assert "it is possible that" in texts_of(narrate(story(OUTVOTED), finding(confidence=0.6)))[0]


def test_failing_facts_cost_only_the_story(story, monkeypatch):
    monkeypatch.delenv(STRICT, raising=False)
    case = narrate(story(OUTVOTED, facts="absent"), finding())
    assert texts_of(case)[0] == "At 02:10:00, alpha lost quorum."
    assert "the story test was left out" in case.notes[-1]


def test_an_example_fails_on_a_wrong_order_or_an_unwanted_phrase():
    case = account(finding())
    example = StoryExample(name="test", fires=True, says=("At 02:10:00, alpha", "quorum"))
    assert compare_narrative(example, case) == ""
    assert "in this order" in compare_narrative(replace(example, says=example.says[::-1]), case)
    assert "expected no 'lost'" in compare_narrative(replace(example, never=("lost",)), case)


def test_an_example_sees_the_rows_that_no_sentence_has():
    rows = tuple(
        SequenceRow(at=at(second), kind=RowKind.ACTION, text=f"root@pam {verb} VM 100.")
        for second, verb in ((610, "stopped"), (620, "started"))
    )
    case = replace(account(finding()), sequences=(EventSequence(incident="i-1", rows=rows),))
    example = StoryExample(name="test", fires=True, says=("quorum", "At 02:10:10, root@pam stopped", "started VM"))
    assert compare_narrative(example, case) == ""
    assert "in this order" in compare_narrative(replace(example, says=example.says[::-1]), case)
    assert "expected no 'root@pam'" in compare_narrative(replace(example, never=("root@pam",)), case)


@pytest.mark.parametrize(
    ("sentence", "problem"),
    [
        ({"text": "[[{ndoes}]] failed."}, "unknown fact 'ndoes'"),
        ({"text": {"text": "It failed.", "unless": "cuase=x"}}, "unknown fact 'cuase'"),
        ({"text": "{failure.when}"}, "text: '{failure.when}' is not a valid placeholder"),
        ({"text": "It failed.", "covers": "nothing"}, "unknown rule or class 'nothing'"),
    ],
)
def test_lint_finds_misspelled_names(story, sentence, problem):
    assert any(message.startswith(problem) for _, message in story_problems(story(sentence), ()))


def test_an_unknown_key_is_an_error(story):
    with pytest.raises(RulePackError, match="cover"):
        story({"text": "It failed.", "cover": "fencing"})
