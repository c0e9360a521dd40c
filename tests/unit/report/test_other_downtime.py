"""The table of other downtime and the totals of each guest, which are both read from the record."""

import re

import pytest
from msgspec.structs import replace
from small_cases import DAY_S, at, chain, downtime, finding, reset, weeks
from support.shared_cases import recording_case

from pveforensics.case.document import make_document
from pveforensics.incidents.assess import assess_case
from pveforensics.incidents.impact.availability import sum_availability
from pveforensics.model import Course, Headline, Options
from pveforensics.report.availability import write_totals
from pveforensics.report.brief.html import brief_html
from pveforensics.report.html import report_html
from pveforensics.report.labels import TOTALS_COLUMNS
from pveforensics.report.markdown import markdown_summary
from pveforensics.report.other_downtime import list_downtime
from pveforensics.report.story.compose import tell_report
from pveforensics.report.terminal import terminal_summary
from pveforensics.report.text_reading import TextReading
from pveforensics.resources import templates_folder

HOUR_S = 3600
LAST_DAY = 20 * DAY_S
MORNING, NOON, LAST_WEEK = LAST_DAY + HOUR_S, LAST_DAY + 8 * HOUR_S, 14 * DAY_S


def stop(guest, start, end):
    return downtime(guest, start, end, state="stopped", planned="yes", node_before="beta")


def month(*more, **keys):
    """A long outage of beta leads. Alpha was reset on the same day and a week before."""
    resets = [reset("beta", MORNING, MORNING + 4 * HOUR_S), *(reset("alpha", s, s + 120) for s in (NOON, LAST_WEEK))]
    intervals = [
        *downtime("vm:104", MORNING, MORNING + 4 * HOUR_S, node_before="beta"),
        *downtime("vm:105", NOON, NOON + 300),
        *downtime("vm:105", LAST_WEEK, LAST_WEEK + 600),
    ]
    case = weeks(*resets, intervals=[*intervals, *more], **keys)
    index, _, table = assess_case(case)
    return replace(case, outages=table.rows, availability=tuple(sum_availability(index, table, None)))


def table_of(case):
    return TextReading(tell_report(make_document(case))).other_downtime


def subjects(entries):
    return [entry.what for entry in entries]


def totals_of(case):
    return {total.guest: total for total in make_document(case).availability}


def test_the_last_day_is_shown_and_older_outages_are_folded():
    table = table_of(month())
    assert [(entry.what, entry.cells[2]) for entry in table.shown] == [("VM 105", "5 min")]
    assert [(entry.what, entry.cells[2]) for entry in table.older] == [("VM 105", "10 min")]


def test_a_requested_stop_is_shown_only_for_a_guest_of_the_leading_incident():
    start = LAST_DAY + 12 * HOUR_S
    table = table_of(month(*stop("vm:104", start, start + 200), *stop("vm:300", start, start + 200)))
    assert (subjects(table.shown), subjects(table.requested)) == (["VM 105", "VM 104"], ["VM 300"])


@pytest.mark.parametrize("write", [terminal_summary, markdown_summary, report_html])
def test_every_output_has_the_rows(write):
    rest = write(make_document(month())).partition("Other downtime")[2]
    assert "VM 105" in rest
    assert "5 min" in rest


def test_the_brief_has_only_rows_of_its_own_guests():
    start = LAST_DAY + 12 * HOUR_S
    assert "Other downtime" not in brief_html(make_document(month()))
    page = brief_html(make_document(month(*stop("vm:104", start, start + 200))))
    assert "Other downtime" in page
    assert "VM 105" not in page


def test_a_date_means_the_whole_day():
    options = Options(at=at(LAST_WEEK - 2 * HOUR_S).iso(), day_end=at(LAST_WEEK + 22 * HOUR_S).iso())
    case = month(options=options)
    assert "VM 105 was down for 10 min." in case.summary.headline
    assert (case.summary.selection, table_of(case).shown) == ("", [])


def test_an_incident_without_downtime_is_in_the_long_summary():
    keys = {"class_": "task_failure", "course": Course.EVENT, "headline": Headline(says="lost a task")}
    case = weeks(reset("beta", MORNING, MORNING + 120), finding("gamma", NOON, NOON, rule="task", **keys))
    assert "gamma lost a task" in terminal_summary(make_document(case)).partition("Other incidents:")[2]


def test_the_totals_sum_the_rows_of_each_guest():
    total = totals_of(month(*stop("vm:105", DAY_S, DAY_S + 60)))["vm:105"]
    assert (total.unplanned.count, total.unplanned.duration_s) == (2, 900)
    assert (total.requested.count, total.requested.duration_s) == (1, 60)


def test_a_guest_with_a_row_of_unknown_length_has_no_percentage():
    case = month(*downtime("vm:300", NOON, None, state="node"))
    assert totals_of(case)["vm:300"].availability is None


@pytest.mark.parametrize(
    ("lowest", "highest", "words"),
    [
        (1.0, 1.0, "100%"),
        (0.9, 0.9, "90%"),
        (0.999_528, 0.999_528, "99.96%"),
        (0.999_962, 0.999_962, "99.997%"),
        (0.999_999_961, 0.999_999_961, "99.999997%"),
        (0.700_59, 0.998_01, "70.05 to 99.81%"),
        (0.0, 0.998_01, "at most 99.81%"),  # Earlier releases stored no lower limit.
    ],
)
def test_a_limit_is_rounded_so_that_it_stays_true_and_never_to_100(lowest, highest, words):
    total = replace(totals_of(month())["vm:104"], availability_min=lowest, availability=highest)
    assert write_totals([total])[0][4] == words


def test_a_stop_that_began_before_the_last_day_is_folded():
    table = table_of(month(*stop("vm:104", LAST_WEEK, LAST_DAY + 60)))
    assert (subjects(table.shown), subjects(table.requested)) == (["VM 105"], ["VM 104"])


def test_the_actor_of_a_guest_is_not_named_for_the_shutdown_of_its_node():
    reasons = [entry.reason for entry in table_of(recording_case("qemu-process-killed")).shown]
    assert "Requested reboot or shutdown of hv02" in reasons


def test_a_lock_is_no_downtime():
    case = month()
    lock = replace(case.outages[-1], subject="lock:vm:300", effect="locked", incident=None)
    assert subjects(table_of(replace(case, outages=(*case.outages, lock))).shown) == ["VM 105"]


def test_guests_that_went_down_with_a_node_have_its_failure_before_its_cause():
    entries = tell_report(make_document(recording_case("fenced-after-ifdown"))).downtime
    [reason] = [entry.reason for entry in entries if entry.nodes and "lost the cluster network" in entry.reason]
    assert reason.startswith("humle was reset by its watchdog")


def test_the_reason_of_a_guest_that_failed_itself_is_only_its_cause():
    report = tell_report(make_document(recording_case("iso-deleted")))
    [reason] = [entry.reason for entry in report.downtime if entry.incident == report.lead_id]
    assert reason.startswith("The ISO image ")


@pytest.mark.parametrize(("replicated", "reason"), [("vm:102", "The migration"), ("ct:200", "Replication")])
def test_the_reason_for_a_downtime_is_a_failure_of_that_guest(replicated, reason):
    job = Headline(subject="Replication", about="thing", says="failed", weight=50)
    failures = (
        finding("alpha", NOON, NOON + 900, class_="replication_failure", headline=job, guests=(replicated,)),
        finding("alpha", NOON, NOON + 14, class_="task_failure", headline=Headline(), title="The migration failed"),
    )
    failures = failures[0], replace(failures[1], rule="migration", guests=("ct:200",), course=Course.EVENT)
    case = weeks(*failures, intervals=downtime("ct:200", NOON, NOON + 14), incidents=chain(*failures, links=[]))
    case = replace(case, outages=assess_case(case).table.rows)
    [entry] = [entry for entry in list_downtime(tell_report(make_document(case))) if "ct:200" in entry.guests]
    assert entry.reason.startswith(reason)


def test_the_style_sheet_labels_the_totals_like_their_columns():
    style = (templates_folder() / "report.css").read_text()
    assert re.findall(r'\.totals td:nth-of-type\(\d\)::before { content: "(.+)"', style) == list(TOTALS_COLUMNS[1:])
