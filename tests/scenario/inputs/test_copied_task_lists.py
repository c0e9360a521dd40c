"""Task lists as people copy them from the web interface, or save them from a spreadsheet."""

import csv
import io

import pytest
from support.bundles.pve import case_on_disk
from support.checks.case_facts import fields_of, time_of_day

from pveforensics.incidents.system_logs import lacks_system_logs

HEADER = ("Start Time ↓", "End Time", "Node", "User name", "Description", "Status")
ROWS = (
    ("Mar 04 14:30:00", "", "cedar", "root@pam", "Shell", ""),
    ("Mar 04 14:22:06", "Mar 04 14:22:07", "cedar", "root@pam", "CT 212 - Start", "Error: CT is locked (backup)"),
    ("Mar 04 14:10:00", "Mar 04 14:10:03", "cedar", "ada@pve", "VM 100 - Start", "OK"),
    ("Mar 04 11:00:00", "Mar 04 12:40:09", "birch", "ada@pve", "VM/CT 300 - Backup", "Error: job errors"),
)
JOURNAL = "Mar 04 14:00:00 cedar CRON[1]: (root) CMD (true)\n"
FAILURES = {("birch", "vm:300", "12:40:09"), ("cedar", "ct:212", "14:22:07")}


def saved(rows, order=range(6), **dialect):
    text = io.StringIO()
    csv.writer(text, **dialect).writerows([row[index] for index in order] for row in rows)
    return text.getvalue()


def joined(rows, separator):
    return "".join(separator.join(filter(None, row)) + "\n" for row in rows)


def with_dates(day):
    return [tuple(cell.replace("Mar 04", day) for cell in row) for row in ROWS]


def failures_in(folder, text):
    findings = case_on_disk(folder, {"one.txt": text}, timezone="UTC").findings
    failures = (finding for finding in findings if finding.rule == "listed-task-failed")
    return {(*finding.nodes, *finding.guests, time_of_day(finding.start)) for finding in failures}


FORMS = {
    "tabs": saved(ROWS, delimiter="\t"),
    "commas": saved((HEADER, *ROWS)),
    "semicolons": saved(ROWS, delimiter=";"),
    "quotes": saved((HEADER, *ROWS), quoting=csv.QUOTE_ALL),
    "reordered": saved((HEADER, *ROWS), order=(5, 4, 2, 3, 1, 0)),
    "reordered without a header": saved(ROWS, order=(4, 5, 3, 0, 1, 2), delimiter=";"),
    "two blanks": joined(ROWS, "  "),
    "one blank": joined(ROWS, " "),
    "a line for each cell": joined(ROWS, "\n\t\n"),
    "a title": "Tasks of Wednesday\n\n" + saved((HEADER, *ROWS)),
    "markdown": "".join(f"| {' | '.join(row)} |\n" for row in (HEADER, ("---",) * 6, *ROWS)),
    "ISO dates": saved((HEADER, *with_dates("2026-03-04"))),
    "dates with slashes": saved(with_dates("14/03/2026")),
    "German": saved(with_dates("04.03.2026"), delimiter=";").replace("Error:", "Fehler:"),
}


@pytest.mark.parametrize("form", FORMS)
def test_each_failed_task_keeps_its_node_its_guest_and_its_end(tmp_path, form):
    assert failures_in(tmp_path, FORMS[form]) == FAILURES


def test_a_single_row_names_its_node(tmp_path):
    assert failures_in(tmp_path, joined(ROWS[1:2], "\t")) == {("cedar", "ct:212", "14:22:07")}


def test_an_error_without_quotation_marks_keeps_its_commas(tmp_path):
    row = (*ROWS[1][:5], "Error: could not activate storage 'fast', zfs error: cannot import 'tank': I/O error")
    (finding,) = case_on_disk(tmp_path, {"one.csv": joined([row], ",")}).findings
    assert finding.nodes == ("cedar",)
    assert row[5] in finding.evidence[0].text


@pytest.mark.parametrize(
    ("description", "status", "is_failure"),
    [
        ("Backup Job", "Error: job errors", True),
        ("VM/CT 100 - Console", "Error: Failed to run vncproxy.", False),
        ("VM 100 - Migrate", "Error: interrupted by signal", False),
        ("Backup Job", "Warnings: 1", False),
    ],
)
def test_only_failed_work_is_reported(tmp_path, description, status, is_failure):
    assert bool(failures_in(tmp_path, saved([(*ROWS[1][:4], description, status)]))) is is_failure


@pytest.mark.parametrize(("later", "is_over"), [("CT 212 - Start", True), ("CT 213 - Start", False)])
def test_a_later_success_of_the_same_task_ends_its_failure(tmp_path, later, is_over):
    retry = ("Mar 04 14:40:00", "Mar 04 14:40:02", "cedar", "root@pam", later, "OK")
    found = case_on_disk(tmp_path, {"one.csv": saved((retry, ROWS[1]))})
    (failure,) = (finding for finding in found.findings if finding.rule == "listed-task-failed")
    assert (failure.recovered_by is not None) is is_over


def test_a_list_without_nodes_belongs_to_the_node_of_its_directory(tmp_path):
    found = case_on_disk(tmp_path, {"cedar/tasks.csv": saved((HEADER, ROWS[1]), order=(0, 1, 3, 4, 5))})
    assert [(finding.nodes, finding.guests) for finding in found.findings] == [(("cedar",), ("ct:212",))]


def test_successful_tasks_rule_out_no_outage(tmp_path):
    assert lacks_system_logs(case_on_disk(tmp_path, {"one.csv": saved(ROWS[2:3])}))


@pytest.mark.parametrize(
    ("text", "cause"),
    [
        (saved((ROWS[1], ("yesterday", "yesterday", *ROWS[3][2:]))), "line 2 has no readable time"),
        (saved((HEADER, *ROWS[1:]), order=(0, 1, 2, 3, 5)), "line 2 has no description"),
        (saved((HEADER, *ROWS[1:]), order=range(5)), "column Status"),
    ],
)
def test_a_list_that_lacks_something_names_the_cause(tmp_path, text, cause):
    (note,) = case_on_disk(tmp_path, {"one.csv": text, "cedar/syslog": JOURNAL}).not_read
    assert cause in note.reason


UPID = "UPID:cedar:0000A10B:008F71E0:69A84016:vzstart:212:root@pam:"
LOCKED = "CT is locked (backup)"


@pytest.mark.parametrize(
    "text",
    [
        f"endtime,id,node,starttime,status,type,upid\n1772634137,212,cedar,1772634134,{LOCKED},vzstart,{UPID}\n",
        f'"{LOCKED}";"{UPID}";"2026-03-04 15:22:14";"2026-03-04 15:22:17"\n',
        f"{UPID}\t69A84019\t{LOCKED}\n",
        f"{UPID} vzstart 212 root@pam 1772634134 1772634137 {LOCKED}\n",
    ],
)
def test_a_table_with_upids_is_read_like_the_list_of_the_node(tmp_path, text):
    found = case_on_disk(tmp_path, {"tasks.csv": text})
    (task,) = (state for state in found.history.intervals if state.state == "failed")
    assert (task.node, task.fields["guest"], task.fields["reason"]) == ("cedar", "ct:212", LOCKED)
    assert time_of_day(task.end) == "14:22:17"


def test_a_table_of_something_else_is_no_task_list(tmp_path):
    logins = "time,user,action,status\n2026-03-04 14:22:06,bob@example.com,Web login,Error: wrong password\n"
    found = case_on_disk(tmp_path, {"logins.csv": logins, "cedar/syslog": JOURNAL})
    assert not fields_of(found, "failed")
    assert not [finding for finding in found.findings if finding.class_ == "task_failure"]
