"""The list on a page without an outage, on a page about one guest, and in the brief."""

import pytest
from support.bundles.pve import case_on_disk
from support.bundles.repair_logs import GUEST, START, TOO_MANY_CORES, RepairLog, failed_start
from support.checks.brief_text import brief_text
from support.checks.case_facts import listed_rows, missing_from, printed_headline, sequence_of
from support.checks.report_text import report_text

from pveforensics.case.document import make_document
from pveforensics.report.brief.html import brief_html
from pveforensics.report.html import report_html
from pveforensics.report.story.compose import StoryReport

CERTIFICATE = "/etc/pve/local/pveproxy-ssl.pem"
DAY_S = 86_400


def seconds_of(rows):
    return [row.at.seconds_since(START) for row in rows]


def test_a_page_without_an_outage_lists_the_latest_work():
    log = RepairLog()
    log.task(100, "qmsnapshot", 100)
    log.login(390, 420)
    log.restart(400, "pveproxy")
    log.say(402, f"pveproxy[820]: Using '{CERTIFICATE}' as certificate for the web interface.")
    case = log.analyze()
    assert not case.incidents
    assert seconds_of(listed_rows(case)) == [100, 400, 402]
    assert [row.kind for row in sequence_of(case).activity] == ["login"]
    page = report_text(report_html(make_document(case)))
    assert missing_from(page, "Latest activity", "snapshot of VM 100", "pveproxy was restarted", CERTIFICATE) == []


def test_a_page_without_an_outage_has_ten_rows_from_the_last_day():
    log = RepairLog()
    log.task(100, "qmsnapshot", 100)
    seconds = [2 * DAY_S + 100 * number for number in range(12)]
    for number, second in enumerate(seconds):
        log.task(second, "qmsnapshot", 100, f"user{number}@pve")
    sequence = sequence_of(log.analyze())
    assert (seconds_of(sequence.activity), seconds_of(sequence.rows)) == (seconds[:2], seconds[2:])


def test_guests_that_were_removed_together_are_counted():
    log = RepairLog()
    for number in range(80):
        log.task(20 + number, "qmstart", 100 + number, "root@pam", program="pve-guests")
        log.task(600 + 3 * number, "qmstop", 100 + number)
        log.task(602 + 3 * number, "qmdestroy", 100 + number)
    case = log.analyze()
    assert "80 guests were stopped between 02:10 and 02:13 and then removed" in printed_headline(case)
    assert [(row.at.seconds_since(START), row.count) for row in listed_rows(case)] == [(20, 80), (600, 80), (602, 80)]


def test_a_page_with_an_outage_has_no_list_of_the_latest_work():
    case = failed_start().analyze()
    assert [sequence.incident for sequence in case.sequences] == [case.summary.incident]
    assert "Latest activity" not in report_text(report_html(make_document(case)))


@pytest.mark.parametrize(("guest", "expected"), [(None, [300, 400]), ("100", [400])])
def test_a_page_about_one_guest_chooses_rows_by_their_object_and_not_their_words(tmp_path, guest, expected):
    log = failed_start()
    log.update(300, 101, "-cpuunits 100", "cy@pve")
    log.update(400, 100, "-cpuunits 101", "cy@pve")
    files = log.files() | {"alpha/etc/pve/nodes/alpha/qemu-server/101.conf": GUEST.replace("web", "db")}
    story = StoryReport(make_document(case_on_disk(tmp_path, files, guest=guest))).story
    edits = sorted(each.at for each in (*story.statements, *story.activity) if "cy@pve" in each.text)
    assert [edit[11:19] for edit in edits] == [START.plus(second).iso()[11:19] for second in expected]


def test_the_brief_has_the_rows_without_commands_logins_and_accounts_and_no_other_activity():
    log = failed_start()
    log.sudo(400, "qm start 100")
    log.task(401, "qmstart", 100, "root@pam", TOO_MANY_CORES, program="qm")
    log.login(595, 620)
    log.task(600, "qmstart", 100, "root@pam", TOO_MANY_CORES, program="qm")
    log.task(700, "qmsnapshot", 101)
    document = make_document(log.analyze())
    private = ["qm start 100", "192.0.2.5", "logged in", "kim", "ada@pve", "bo@pve", "snapshot of VM 101"]
    story = StoryReport(document).story
    assert missing_from(" ".join(each.text for each in (*story.statements, *story.activity)), *private) == []
    brief = brief_html(document)
    assert missing_from(brief, *private) == private
    assert missing_from(brief_text(brief), "02:01:40", "02:03:20", "02:06:40", "02:15:00", "02:16:00") == []
