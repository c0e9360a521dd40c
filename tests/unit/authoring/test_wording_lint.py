"""`rules lint` warns about nonstandard wording in prose, and only there."""

import pytest

from pveforensics.authoring.wording_lint import lint_wording
from pveforensics.resources import rules_folder


def warnings_of(pack, kind, text):
    (pack / kind).mkdir()
    (pack / kind / "entry.yaml").write_text(text)
    return [(each.line, each.message) for each in lint_wording([pack])]


def test_the_shipped_pack_has_no_warning():
    assert list(map(str, lint_wording([rules_folder()]))) == []


def test_a_warning_has_the_line_the_key_and_the_replacement(tmp_path):
    text = "id: x\nprevent:\n  - text: Restart it by hand.\n"
    assert warnings_of(tmp_path, "findings", text) == [(3, "text: instead of 'by hand', write: manually")]


@pytest.mark.parametrize(
    ("kind", "text"),
    [
        ("findings", "title: Mend the link"),
        ("findings", "why: |\n  It waits for\n  ever."),
        ("findings", "headline: {since: has been in trouble}"),
        ("findings", "phrases: {x.fields.how: {not: ran full}}"),
        ("findings", "not_to_confuse: [A reboot on purpose]"),
        ("findings", "fix: [Mend the link]"),
        ("findings", "diagnose: [{text: See whether it runs}]"),
        ("questions", "hypotheses: [{for: [{because: the others lost it}]}]"),
        ("benign", "- {why: It recovers by itself.}"),
        ("events", "- {says: The pool ran full.}"),
    ],
)
def test_all_prose_is_checked(tmp_path, kind, text):
    assert len(warnings_of(tmp_path, kind, text)) == 1


@pytest.mark.parametrize(
    "text",
    [
        "title: We recommend an amendment",
        "title: List the expansion cards to tell them apart",
        "title: The `card` of {x.fields.card} in /dev/dri/card",
        'title: The log reports "in trouble"',
        "diagnose: [{command: echo by hand}]",
        "find: [{where: {why: by hand}}]",
        "examples: [{name: by hand, expect: by hand}]",
        "title: [invalid YAML by hand",
    ],
)
def test_quotations_and_data_are_not_checked(tmp_path, text):
    assert warnings_of(tmp_path, "findings", text) == []
