"""A page gives an edit, a stop, an error or a downtime only the origin that the bundle shows."""

from support.checks.case_facts import other_downtime
from support.checks.report_text import report_text
from support.shared_cases import recording_case

from pveforensics.case.document import make_document
from pveforensics.report.html import report_html
from pveforensics.report.story.compose import StoryReport


def page_of(name):
    return report_text(report_html(StoryReport(make_document(recording_case(name)))))


def test_two_firewall_requests_are_not_told_as_one_edit():
    page = page_of("firewall-rules-added")
    assert "enable and rules options" not in page
    assert "firewall of guest 104 was set to 1." in page
    assert "root@pam added the rule" in page


def test_container_that_ends_after_its_job_had_no_downtime():
    downtime = other_downtime(recording_case("scripted-guests"))
    assert [entry for entries in downtime for entry in entries if "ct:203" in entry.guests and entry.is_ongoing] == []


def test_stop_by_a_user_is_requested():
    downtime = other_downtime(recording_case("guest-on-isolated-bridge"))
    assert any("ct:1210" in entry.guests and entry.first.planned for entries in downtime for entry in entries)


def test_warning_of_a_migration_is_not_its_error():
    page = page_of("wrong-bridge-port-reset")
    assert "old backup job" not in page
    assert "'query-machines' failed - got timeout" in page
