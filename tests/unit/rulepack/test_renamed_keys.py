"""A pack with the older names of keys means the same as one with the current names."""

import pytest
from written import HEAD, parsed

from pveforensics.errors import RulePackError
from pveforensics.rulepack.clauses import RENAMED_KEYS
from pveforensics.rulepack.load import load_error_meanings, load_folder, load_signatures, parse_rule
from pveforensics.rulepack.single_files import load_alarm_words, load_routine

RULE = HEAD + "confidence: 0.8\nfind: [{as: x, state: node.inquorate}]\n"
ACTIONS = "look: [A]\nhold: [B]\npress: [{text: C, haste: again}]\nlater: [D]\n"
SIGNATURE = "id: a\nkind: a\nsays: A\nmatch: fan is spinning\nsource: fand\nsamples: [fan is spinning]\n"


@pytest.mark.parametrize(
    ("name", "text", "load"),
    [
        ("findings/a.yaml", RULE + ACTIONS, lambda folders: load_folder(folders, "findings")),
        ("events/a.yaml", SIGNATURE + "everyday: true", load_signatures),
        ("routine.yaml", SIGNATURE + "look: [load]", load_routine),
        ("errors.yaml", "{id: a, means: full, sample: a, match: a, press: [A]}", load_error_meanings),
        ("alarms.yaml", "everyday: [{because: a, match: a}]", load_alarm_words),
    ],
)
def test_both_names_load_the_same(tmp_path, name, text, load):
    path = tmp_path / name
    path.parent.mkdir(exist_ok=True)
    path.write_text(text)
    with_older_names = load([tmp_path])
    for older, current in RENAMED_KEYS.items():
        text = text.replace(f"{older}:", f"{current}:")
    path.write_text(text)
    assert with_older_names
    assert load([tmp_path]) == with_older_names


@pytest.mark.parametrize(
    ("keys", "message"),
    [
        ("fix: [A]\npress: [B]", "press: this is the older name of 'fix'"),
        ("press: A", "press: expected a list"),
        ("haste: again", "haste: unknown key"),
    ],
)
def test_an_error_names_the_key_as_it_is_written(keys, message):
    with pytest.raises(RulePackError, match=message):
        parsed(RULE + keys, parse_rule)
