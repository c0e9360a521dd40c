"""The state of the nightly check survives an upgrade, and a damaged one is named."""

import json

import pytest

from pveforensics.case import schema
from pveforensics.unattended.nightly_memory import MEMORY_FILE, SCHEMA, load_memory


def load(folder, problems):
    (folder / MEMORY_FILE).write_text(json.dumps({"schema": SCHEMA, "result": "last", "problems": problems}))
    return load_memory(folder)


def test_the_nulls_of_an_earlier_release_lose_no_problem(tmp_path):
    report = {"schema": schema.SCHEMA, "downtimes": None, "outages": None, "repairs": None}
    memory = load(tmp_path, [{"report": report, "is_open": True}])
    assert (memory.was_damaged, memory.result, [each.is_open for each in memory.problems]) == (False, "last", [True])


@pytest.mark.parametrize("problems", [7, [7], [{}], [{"report": []}], [{"report": {"summary": 7}}]])
def test_another_shape_counts_as_damage(tmp_path, problems):
    assert load(tmp_path, problems).was_damaged
