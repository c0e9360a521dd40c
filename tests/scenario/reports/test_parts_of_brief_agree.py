"""The follow-ups, the status and the evidence of a brief agree with its headline and its table."""

import pytest
from support.checks.brief_text import brief_text
from support.shared_cases import recording_case

from pveforensics.case.document import make_document
from pveforensics.report.brief.html import brief_html


def brief_of(name):
    return brief_text(brief_html(make_document(recording_case(name))))


@pytest.mark.parametrize(
    ("name", "is_advised"), [("bridge-recreated", True), ("restart-without-authkey", False)], ids=["ifdown", "reload"]
)
def test_a_reload_is_advised_only_after_a_bridge_was_taken_down(name, is_advised):
    assert ("ifreload -a" in brief_of(name)) is is_advised


def test_a_line_that_only_dates_a_failure_is_not_its_evidence():
    assert "chronyd" not in brief_of("bridge-recreated")


def test_the_error_of_a_step_is_quoted_instead_of_the_success_of_its_task():
    evidence = brief_of("hook-blocks-restart-after-backup-collected").partition("## Evidence")[2]
    assert "hookscript error" in evidence
    assert "vzdump:244" not in evidence


def test_one_remaining_problem_is_not_counted():
    assert "1 other problem" not in brief_of("seven-outages")


def test_each_spare_storage_that_is_offline_has_a_follow_up():
    follow_ups = brief_of("ordinary-night-with-clients").partition("## Follow-up")[2]
    assert [follow_ups.count(storage) for storage in ("rdx", "ds218")] == [1, 1]
