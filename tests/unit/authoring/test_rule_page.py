"""`rules show` answers what a reader of a finding asks."""

import re

import pytest

from pveforensics.authoring.new_rule import write_skeleton
from pveforensics.authoring.rule_page import show_entry
from pveforensics.errors import UsageError
from pveforensics.rulepack import load_pack

PACK = load_pack()
ONLY_OF_THE_PAST = ("guest-missed-boot", "guest-reconnected", "guest-started-again")
"""These rules report a guest that works again, so nothing is left to do."""


@pytest.mark.parametrize("rule", PACK.rules[::15], ids=lambda rule: rule.id)
def test_a_rule_is_shown_in_words_and_as_it_is_written(rule):
    text = show_entry(rule.id)
    assert text.startswith(f"# {rule.path}:{rule.line}\n")
    words, _, written = text.partition("\n## YAML source\n\n")
    for part in ("## Explanation", "## Detection"):
        assert part in words
    assert ("## What to do" in words) is (rule.id not in ONLY_OF_THE_PAST)
    # Commands have braces of their own, as in `${name}`, `{a,b}` and `{print $2}`.
    assert re.findall(r"(?<![$%])\{[a-z_][\w.]*\}|\[\[(?!:)", words) == []
    assert f"\nid: {rule.id}\n" in f"\n{written}\n"
    for remedy in rule.remedies:
        assert re.split(r"[{[]", remedy.text)[0] in words.replace("*", "")


def test_the_docs_field_of_a_finding_leads_to_its_rule():
    assert show_entry("docs/rules/self-fence.md") == show_entry("self-fence")
    assert show_entry("docs/rules/question-boot-end.md") == show_entry("boot-end")


def test_a_question_is_shown_with_its_weights():
    text = show_entry("boot-end")
    words = text.partition("## YAML source")[0]
    for part in ("| for (strong) |", "| for (moderate) |", "| against (weak) |", "The initial likelihood is low."):
        assert part in words
    assert not re.search(r"log-odds| [+-]\d+(\.\d)?\s", re.sub(r"`.*?`", "", words))
    assert "`self-fence`" in text


def test_placeholders_are_shown_in_angle_brackets():
    words = show_entry("self-fence").partition("## YAML source")[0]
    assert "# <node> " in words
    assert "<start time>" in words
    assert not re.search(r"(?<!\*)\*\w+\*(?!\*)", words)


def test_a_signature_is_shown_alone():
    first, second = PACK.signatures[1:3]
    text = show_entry(first.id)
    assert f"id: {first.id}" in text
    assert f"id: {second.id}" not in text
    with pytest.raises(UsageError, match="unknown rule, question or signature 'no-such'"):
        show_entry("no-such")


def test_the_page_shows_how_a_rule_is_reported(tmp_path):
    write_skeleton("my-rule", "quorum_loss", str(tmp_path), "corosync_quorum_lost", load_pack())
    page = show_entry("my-rule", [str(tmp_path)]).partition("## YAML source")[0]
    for part in (
        "Course: `event`",
        "Severity: medium, because",
        "Check name:",
        "Manual: https://pve.proxmox.com/",
    ):
        assert part in page
