"""A statement about several stops or steps holds for each of them, and none denies what the page lists."""

from pathlib import Path

from support.checks.case_facts import (
    has_undetermined_fix,
    leading_impact,
    leading_incident,
    listed_row,
    listed_rows,
    marked_rows,
    time_of_day,
)
from support.checks.report_text import report_text
from support.shared_cases import recording_case, shared_case

from pveforensics.case.document import make_document
from pveforensics.report.html import report_html
from pveforensics.report.story.compose import StoryReport

EPISODES = Path(__file__).parents[2] / "drills/episodes/customers-3"


def line_of(name, words):
    page = report_text(report_html(StoryReport(make_document(recording_case(name)))))
    (line,) = (line for line in page.splitlines() if words in line)
    return line


def test_a_mount_by_a_person_leaves_no_open_question_about_the_fix():
    assert not has_undetermined_fix(leading_incident(recording_case("cluster-faults-repaired")))


def test_the_abort_of_a_hung_task_leaves_no_open_question_about_the_fix():
    case = shared_case(EPISODES / "23-start-hook-holds-lock/cluster.tgz")
    assert not has_undetermined_fix(leading_incident(case))


def test_a_start_that_merely_works_again_leaves_the_fix_open():
    assert has_undetermined_fix(leading_incident(recording_case("start-hook-fails")))


def test_a_repair_that_went_wrong_is_not_how_the_outage_began():
    case = recording_case("repair-causes-fence")
    assert marked_rows(case, "trigger") == []
    assert listed_row(case, "systemctl stop pve-cluster corosync", "made the outage worse")
    assert "pveproxy is hung" in line_of("repair-causes-fence", "Evidence of the incident")


def test_a_command_that_began_the_outage_is_its_trigger():
    assert marked_rows(recording_case("too-many-vcpus"), "trigger")


def test_guests_that_were_stopped_and_started_one_by_one_were_not_all_stopped_at_once():
    case = shared_case(EPISODES.with_name("customers-4") / "45-nic-renamed/cluster.tgz")
    assert listed_row(case, "restarted", "VM 100", "CT 120")
    assert not listed_rows(case, "stopped", "VM 100", "CT 120")


def test_only_the_reboot_that_stopped_guests_says_so():
    rows = listed_rows(recording_case("pmxcfs-hosts-entry-twice"), "was rebooted")
    told = [(time_of_day(row.at), row.count, "stopped 5 guests" in row.text) for row in rows]
    assert told == [("10:28:24", 1, True), ("10:41:20", 1, True), ("10:43:44", 1, False)]


def test_nodes_that_were_shut_down_together_keep_one_row():
    assert listed_row(recording_case("corosync-switch-rebooted"), "pve1, pve2 and pve3", "stopped 8 guests")


def test_a_sync_between_the_reset_and_the_failover_loses_no_data():
    """blr-n2 was back in time to replicate at 11:43:06. Only the cleanup after that transfer failed."""
    case = recording_case("fenced-after-corosync-stop-plain")
    row = leading_impact(case)["vm:2020"]
    assert not row.data_age_s
    assert not row.lost_by_failover
    (told,) = (sentence for sentence in leading_incident(case).explanation if sentence.kind == "data")
    assert "from its replica" in told.text
    assert "finalize-local-job 2020-0" in told.evidence[0].text
