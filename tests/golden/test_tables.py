"""The expected facts and the known faults are those of reports that exist."""

import csv
from pathlib import Path

from support.checks.expected_facts import expected_facts, report_names


def test_each_golden_report_has_expected_facts():
    assert list(expected_facts()) == report_names()


def test_each_known_fault_has_a_report_and_a_reason():
    with Path(__file__).with_name("known-faults.tsv").open(encoding="utf-8", newline="") as file:
        faults = list(csv.DictReader(file, delimiter="\t", quoting=csv.QUOTE_NONE))
    assert {fault["report"] for fault in faults} <= set(report_names())
    assert [fault for fault in faults if not fault["reason"] or fault["false_statement"] not in ("yes", "no")] == []
