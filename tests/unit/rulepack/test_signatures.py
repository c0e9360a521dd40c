"""A signature pack loads whole or names the file and line that is wrong."""

import re

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from pveforensics.errors import RulePackError
from pveforensics.rulepack.load import load_signatures
from pveforensics.rulepack.required_literals import DIGIT, NoLiteralError, required_literals
from pveforensics.rulepack.signatures import SignatureIndex, match_line

ENTRY = r"""
- id: quorum.lost
  kind: corosync_quorum_lost
  says: The node has lost quorum.
  program: [corosync]
  match: '\[QUORUM\] This node is within the non-primary component'
  source: corosync/corosync:exec/vsf_quorum.c
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [QUORUM] This node is within the non-primary component'
      fields: {}
"""


def pack(folder, **files):
    (folder / "events").mkdir(exist_ok=True)
    for name, text in files.items():
        (folder / "events" / f"{name}.yaml").write_text(text)
    return [folder]


def test_entries_come_in_order_of_files_and_lines_and_general_ones_last(tmp_path):
    second = ENTRY.replace("quorum.lost", "b.one") + ENTRY.replace("quorum.lost", "b.two")
    general = ENTRY.replace("quorum.lost", "a.any").replace("  says:", "  general: true\n  says:")
    loaded = load_signatures(pack(tmp_path, b=second, a=general + ENTRY))
    assert [(each.id, each.line) for each in loaded] == [("quorum.lost", 13), ("b.one", 2), ("b.two", 12), ("a.any", 2)]
    assert loaded[0].programs == ("corosync",)
    assert loaded[0].anchors == ("[QUORUM] This node is within the non-primary component",)


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        ("kind: corosync_quorum_lost", "kin: x", r"3: kin: unknown key"),
        ("says: The node has lost quorum.", "says: [a]", r"4: says: expected a string; got a list"),
        ("  source: corosync/corosync:exec/vsf_quorum.c\n", "", r"2: source: this key is required"),
        (
            r"'\[QUORUM\] This node is within the non-primary component'" + "\n  source",
            "'(unclosed'\n  source",
            r"6: match: invalid regular expression",
        ),
        (
            r"'\[QUORUM\] This node is within the non-primary component'" + "\n  source",
            r"'\ud800 is half a character'" + "\n  source",
            r"6: match: .* surrogates not allowed",
        ),
        (
            r"'\[QUORUM\] This node is within the non-primary component'" + "\n  source",
            r"'\w+ \d+'" + "\n  source",
            r"6: match: every match must contain a literal",
        ),
        (
            r"'\[QUORUM\] This node is within the non-primary component'" + "\n  source",
            "'(?i)lost quorum'\n  source",
            r"6: match: case-insensitive",
        ),
        (
            r"'\[QUORUM\] This node is within the non-primary component'" + "\n  source",
            "'lost (?=quorum)quorum'\n  source",
            r"6: match: lookarounds",
        ),
        (
            "says: The",
            "routine: ' longer than 8'\n  says: The",
            r"4: routine: expected true or a suffix of up to 8 ASCII",
        ),
        (
            "says: The",
            "storm: true\n  routine: ': OK'\n  says: The",
            r"5: routine: the value must be true or false",
        ),
        ("says: The", "id: again\n  says: The", r"4: duplicate key 'id' \(first defined on line 2\)"),
    ],
)
def test_an_invalid_entry_is_reported_with_file_and_line(tmp_path, old, new, message):
    assert old in ENTRY
    with pytest.raises(RulePackError, match=r"a\.yaml:" + message):
        load_signatures(pack(tmp_path, a=ENTRY.replace(old, new)))


def test_an_id_is_taken_once(tmp_path):
    with pytest.raises(RulePackError, match=r"b\.yaml:2: id: 'quorum.lost' is already used in .*a\.yaml:2"):
        load_signatures(pack(tmp_path, a=ENTRY, b=ENTRY))


def test_the_program_decides_only_where_the_line_names_one(tmp_path):
    index = SignatureIndex(load_signatures(pack(tmp_path, a=ENTRY)))
    message = "  [QUORUM] This node is within the non-primary component and will NOT provide any services."
    assert match_line(index, "Corosync", "1", message)[0].id == "quorum.lost"
    assert match_line(index, "", "", message)
    assert match_line(index, "pmxcfs", "1", message) is None


@pytest.mark.parametrize(
    ("pattern", "literals"),
    [
        (r"\[TOTEM *\] Token has not been received in (?P<ms>\d+) ms", ("] Token has not been received in ",)),
        (r"status change (?P<a>\w+) => (?P<b>\w+)", ("status change ",)),
        (r"(?P<x>primary|preview) thing", ("preview thing", "primary thing")),
        (r"(?:first words|other words)+ \d", ("first words", "other words")),
        (r"\d+ \w* quorum again", (" quorum again",)),
        (r"took \((?P<s>(?:2|1[0-9])[0-9]+) s", (f"took (1{DIGIT}{DIGIT}", f"took (2{DIGIT}")),
        (r"(?P<port>ata[0-9]): (?P<what>disabled|failed: .+)", (f"ata{DIGIT}: disabled", f"ata{DIGIT}: failed: ")),
        (r"(?P<port>\w+): (?P<what>disabled|failed: .+)", (": disabled", ": failed: ")),
    ],
)
def test_anchors_are_the_longest_that_every_match_holds(pattern, literals):
    assert required_literals(pattern) == literals


WORDS = st.text("abc", min_size=1, max_size=7).map(re.escape)
PATTERNS = st.recursive(
    WORDS | st.sampled_from([r"\d+", ".", "[ab]", "[^x]", r"\s*"]),
    lambda inner: st.one_of(
        st.lists(inner, min_size=1, max_size=3).map("".join),
        st.lists(inner, min_size=2, max_size=3).map(lambda parts: f"(?:{'|'.join(parts)})"),
        inner.map(lambda part: f"(?:{part})?"),
        inner.map(lambda part: f"(?:{part})+"),
        inner.map(lambda part: f"(?P<n>{part})" if "(?P" not in part else part),
    ),
    max_leaves=8,
)


@given(PATTERNS, st.data())
@settings(max_examples=150)
def test_every_match_contains_an_anchor(pattern, data):
    try:
        literals = required_literals(pattern)
    except (NoLiteralError, re.error):
        return
    text = data.draw(st.from_regex(pattern))
    found = re.search(pattern, text)
    assert found is None or any(literal in found.group() for literal in literals)
