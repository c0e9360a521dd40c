"""Masking: which parts of a text are secrets, and which only look like some."""

import re
import re._parser as regex_parser

import msgspec
import pytest
from hypothesis import given
from hypothesis import strategies as st
from support.bundles.secret_forms import CLEAN, SECRETS

from pveforensics.common import masking, typed_input
from pveforensics.common.masking import MASK, MAY_HOLD_SECRET, mask_fields, mask_lines, mask_secrets
from pveforensics.common.structure_masking import change_texts, mask_texts, secrets_in
from pveforensics.resources import read_table

HEAD = "2026-11-22T11:13:10.208308+00:00 pve1 app[7]: "


@pytest.mark.parametrize("before", ["", "\t", HEAD])
@pytest.mark.parametrize("marked", SECRETS)
def test_a_secret_is_masked_and_the_surrounding_text_is_kept(marked, before):
    text = before + re.sub("[«»]", "", marked)
    masked = before + re.sub("«.*?»", MASK, marked)
    assert mask_secrets(text) == masked
    assert mask_secrets(masked) == masked
    assert re.search(MAY_HOLD_SECRET, text)


@pytest.mark.parametrize(
    "subject", ["disk:scsi-SATA_Model9_Z1x2C3@alpha", "card:enP3s0f1@alpha", "storage:Backup02@alpha", "pool:Tank01@b"]
)
def test_the_subject_of_a_state_is_not_a_login(subject):
    assert mask_secrets(subject) == subject
    assert mask_secrets("connect storage:Backup02x@nas") == f"connect storage:{MASK}@nas"


def test_a_subject_on_an_address_is_not_a_login():
    assert mask_secrets("storage:tank-vm@192.0.2.14") == "storage:tank-vm@192.0.2.14"
    for login in ("guest:{}@192.0.2.14", "storage:{}@192.0.2.14:/vm", "connect storage:{}@192.0.2.14"):
        assert mask_secrets(login.format("tank-vm")) == login.format(MASK)


@pytest.mark.parametrize("before", ["", "\t", HEAD])
@pytest.mark.parametrize("text", CLEAN)
def test_text_that_is_not_a_secret_is_kept(text, before):
    assert mask_secrets(before + text) == before + text


@given(
    st.lists(
        st.sampled_from(
            [
                "token",
                "lost",
                "password",
                "for",
                "root",
                "key",
                "pve1",
                "3000",
                "changed",
                "10.0.0.1",
                "user",
                "failed,",
            ]
        )
    )
)
def test_a_sentence_about_secrets_has_none(words):
    text = "Note " + " ".join(words) + "."
    assert mask_secrets(text) == text


@given(st.text(alphabet="ab1 =:'\"\\,;&%@/-$(){}", max_size=60))
def test_masking_twice_is_masking_once(noise):
    once = mask_secrets(f"password={noise} token: {noise}")
    assert mask_secrets(once) == once


def test_the_short_last_line_of_a_key_is_masked_with_it():
    lines = [
        "-----BEGIN OPENSSH PRIVATE KEY-----",
        "b3BlbnNzaC1rZXk",
        "AAEC",
        "-----END OPENSSH PRIVATE KEY-----",
        "done.",
    ]
    assert mask_lines(lines) == (lines[0], MASK, MASK, lines[3], lines[4])
    assert mask_lines(["started", "AAEC"]) == ("started", "AAEC")


def test_values_without_secrets_are_the_same_objects():
    fields = {"node": "pve1", "reason": "timeout"}
    assert mask_fields(fields) is fields
    assert mask_texts(fields) is fields
    assert mask_texts({"a": ["password=abc", 3]}) == {"a": [f"password={MASK}", 3]}


def test_a_text_that_was_masked_before_still_gives_its_secrets():
    text = "mount failed: password=Vb4-kestrel-91"
    assert mask_secrets(text) == f"mount failed: password={MASK}"
    assert secrets_in(text) == secrets_in([text, text]) == {"Vb4-kestrel-91"}


def test_the_hints_treat_all_digits_alike():
    without_counts_and_classes = re.sub(r"\{[\d,]+\}|0-9", "", MAY_HOLD_SECRET)
    assert re.findall(r"\d", without_counts_and_classes) == []


class Row(msgspec.Struct):
    """An item of a list in a report."""

    text: str
    extra: object = None


@pytest.mark.parametrize("extra", [None, "\udc80", object(), 2**70])
@pytest.mark.parametrize("text", ['say "NEEDLE"\n', "needle", "größe Needle"])
def test_needles_skip_only_the_items_without_them(text, extra):
    plain = Row("hay")

    changed = change_texts([plain, {"key": Row(text, extra)}], str.swapcase, needles=["needle"])

    assert changed[0] is plain
    assert changed[1]["key"].text == text.swapcase()


def literal_runs(elements):
    """Return every way through a parsed expression, as its required literals with a gap for anything else."""
    runs = {""}
    for kind, value in elements:
        if kind is regex_parser.LITERAL:
            parts = {chr(value)}
        elif kind is regex_parser.IN and len(value) <= 4 and all(each is regex_parser.LITERAL for each, _ in value):
            parts = {chr(code) for _, code in value}
        elif kind is regex_parser.BRANCH:
            parts = set().union(*map(literal_runs, value[1]))
        elif kind is regex_parser.SUBPATTERN:
            parts = literal_runs(value[-1])
        elif kind is regex_parser.ASSERT:
            parts = {f"\0{run}\0" for run in literal_runs(value[1])}
        else:
            parts = {"\0"}
        runs = {run + part for run in runs for part in parts}
    return runs


def requires_one_of(expression, needed, spell=str):
    runs = literal_runs(regex_parser.parse(expression))
    return all(any(string in spell(run) for string in needed.split("|")) for run in runs)


def test_a_string_in_one_alternative_is_not_required():
    assert requires_one_of("x(?:ab|cd)", "xa|xc")
    assert not requires_one_of("x(?:ab|cd)", "ab")
    assert not requires_one_of("(?:ab)?c(?!d)", "ab|d")


def test_each_form_requires_the_string_that_selects_it():
    for expression, _, needed in read_table(masking.__file__, "masking.toml")["forms"]["secrets"]:
        without_parts = re.sub(r"\{[a-z_]+\}", ".", expression).replace(r"\K", "")
        assert requires_one_of(without_parts, needed, str.lower), expression


def test_each_form_of_typed_input_requires_the_string_that_selects_it():
    for needed, pattern, _ in typed_input._FORMS:
        assert requires_one_of(pattern.pattern, "|".join(needed)), pattern.pattern


@pytest.mark.parametrize("arguments", ["--password Xk29fjq1", "DB_PWD=Xk29fjq1", "token: Xk29fjq1"])
def test_the_directory_in_a_line_of_sudo_hides_no_secret(arguments):
    line = f"sudo[7]: admin : TTY=pts/0 ; PWD=/root ; USER=root ; COMMAND=/usr/bin/tool {arguments}"
    assert masking.secrets_in_line(line) == secrets_in(line) == {"Xk29fjq1"}
