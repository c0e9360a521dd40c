"""The totals follow each guest through its nodes and its lifetime, and are the sums of its rows."""

from unittest import mock

import pytest
from msgspec.structs import replace
from support.bundles.pve import case_on_disk
from support.simulations.cluster_month import DAY_S, ClusterMonth, busy_month, stamp

from pveforensics.case.document import make_document
from pveforensics.findings import detect
from pveforensics.incidents.assess import assess_case
from pveforensics.incidents.impact.availability import sum_availability
from pveforensics.model import GuestState
from pveforensics.report.availability import write_totals
from pveforensics.report.html import report_html
from pveforensics.report.markdown import markdown_summary
from pveforensics.report.terminal import terminal_answer, terminal_summary
from pveforensics.sources.logs.routine import guest_tasks

HOUR_S = 3600
OUTPUTS = (terminal_answer, terminal_summary, markdown_summary, report_html)


def ten_days(*nodes):
    """Return a cluster in which VM 100 has been running on alpha from the beginning, and that guest."""
    month = ClusterMonth(10, ("alpha", *nodes))
    return month, month.create(60, 100, "alpha")


def report_of(month, folder, files=(), **options):
    return make_document(case_on_disk(folder, month.files() | dict(files), logs=False, **options))


def cells_of(report, guest="VM 100"):
    """Return the outages, both sums, both shares and the covered time."""
    [cells] = [cells[1:] for cells in write_totals(report.availability) if cells[0].startswith(guest)]
    return cells


def killed(month, guest, start, end):
    month.kill(start, guest)
    month.start(end, guest)


def test_a_busy_syslog_loses_no_stop(tmp_path):
    with mock.patch.object(detect, "FINDINGS_PER_RULE", 20):
        report = report_of(busy_month(1_100, guests=10), tmp_path)
    assert [(row.duration_s, row.bound) for row in report.outages] == [(600, "exact")] * 1_100
    assert sum(total.unplanned.duration_s + total.requested.duration_s for total in report.availability) == 660_000
    assert (report.complete, report.are_totals_omitted) == (True, False)


def test_above_the_limit_the_report_says_so_and_has_no_totals_and_no_false_duration(tmp_path):
    with mock.patch.object(guest_tasks, "MOST_TASK_LINES", 400):
        report = report_of(busy_month(210, guests=10), tmp_path)
    assert 2 <= len(report.outages) < 210
    assert {row.duration_s for row in report.outages} == {600}
    assert (report.availability, report.are_totals_omitted) == ([], True)
    for write in OUTPUTS:
        assert "there are no totals" in " ".join(write(report).split())


def test_the_report_stores_a_share_that_is_close_to_one(tmp_path):
    month, guest = ten_days()
    killed(month, guest, DAY_S, DAY_S + 300)
    month.stop(2 * DAY_S, guest)
    month.start(2 * DAY_S + 100, guest)
    report = report_of(month, tmp_path)
    assert report.availability[0].availability == pytest.approx(1 - 400 / (10 * DAY_S - 60), abs=1e-9)
    assert cells_of(report)[3:5] == ("99.96%", "99.97%")


def test_a_gap_within_a_row_is_not_covered(tmp_path):
    month, guest = ten_days()
    month.gaps["alpha"] = (DAY_S + 60, 9 * DAY_S)
    killed(month, guest, DAY_S - HOUR_S, 9 * DAY_S + HOUR_S)
    _, unplanned, _, share, _, covered = cells_of(report_of(month, tmp_path))
    assert (unplanned, share) == ("up to 8 d 2 h", "95.79 to 97.89%")
    assert covered.startswith("2 d; ")


@pytest.mark.parametrize(("stopped", "share"), [(3 * DAY_S, "50 to 100%"), (None, "100%")])
def test_a_start_without_a_stop_after_a_gap_is_no_uptime(tmp_path, stopped, share):
    month, guest = ten_days()
    month.gaps["alpha"] = (DAY_S + 60, 7 * DAY_S)
    if stopped:
        month.stop(stopped, guest)
        month.start(9 * DAY_S, guest)
    assert cells_of(report_of(month, tmp_path))[3] == share


@pytest.mark.parametrize(("beta_has_logs", "days"), [(True, 10), (False, 9)])
def test_a_guest_is_measured_by_the_node_that_had_it_at_each_time(tmp_path, beta_has_logs, days):
    month = ClusterMonth(10, ("alpha", "beta"))
    guest = month.create(60, 100, "alpha")
    month.gaps["beta"] = (-1, 9 * DAY_S - HOUR_S if beta_has_logs else 11 * DAY_S)
    killed(month, guest, DAY_S, DAY_S + HOUR_S)
    month.migrate(9 * DAY_S + 60, guest, "beta")
    [total] = report_of(month, tmp_path).availability
    assert total.covered_s == pytest.approx(days * DAY_S, abs=60)
    assert total.availability == pytest.approx(1 - HOUR_S / total.covered_s)


@pytest.mark.parametrize("end", [ClusterMonth.kill, ClusterMonth.stop])
def test_a_new_guest_inherits_nothing_from_a_removed_one_with_its_id(tmp_path, end):
    month, old = ten_days()
    end(month, 2 * DAY_S, old)
    month.destroy(3 * DAY_S, old)
    month.create(9 * DAY_S, 100, "alpha")
    report = report_of(month, tmp_path)
    assert cells_of(report) == ("0", "None logged", "None logged", "100%", "100%", "24 h")
    assert not any(row.duration_s for row in report.outages)


def test_a_removed_guest_counts_until_its_removal(tmp_path):
    month, guest = ten_days()
    month.stop(3 * DAY_S + 60, guest)
    month.destroy(4 * DAY_S + 60, guest)
    report = report_of(month, tmp_path)
    assert cells_of(report, "VM 100, removed") == ("0", "None logged", "24 h", "75%", "100%", "4 d")
    assert "Until removed" in report_html(report)


def test_a_guest_that_is_restored_after_its_removal_is_the_same_one(tmp_path):
    month, guest = ten_days()
    month.stop(5 * DAY_S, guest)
    month.task(guest, 5 * DAY_S + 60, "qmdestroy")
    month.task(guest, 5 * DAY_S + 1800, "qmrestore")
    month.start(5 * DAY_S + HOUR_S, guest)
    [total] = report_of(month, tmp_path).availability
    assert (total.requested.duration_s + total.unplanned.duration_s, total.covered_s) == (HOUR_S, 10 * DAY_S - 60)


def test_a_crash_at_an_unknown_time_gives_a_range(tmp_path):
    month, _ = ten_days()
    month.crash(72 * 3000 + 10, "alpha", 72 * 3000 + 3 * DAY_S - 30)
    assert cells_of(report_of(month, tmp_path))[1:5] == ("up to 3 d", "None logged", *["69.99 to 99.997%"] * 2)


def test_an_outage_across_the_end_of_the_range_is_cut_there_in_every_output(tmp_path):
    month, guest = ten_days()
    killed(month, guest, 5 * DAY_S - 2 * HOUR_S, 6 * DAY_S)
    report = report_of(month, tmp_path, since=stamp(DAY_S), until=stamp(5 * DAY_S))
    assert cells_of(report) == ("1", "2 h", "None logged", "97.92%", "97.92%", "4 d")
    for write in OUTPUTS:
        assert "availability of 1 guest from 2 jun to 6 jun" in write(report).lower()
        assert "97.92%" in write(report)


def test_without_a_range_only_the_page_has_the_totals(tmp_path):
    month, guest = ten_days()
    killed(month, guest, DAY_S, DAY_S + HOUR_S)
    report = report_of(month, tmp_path)
    assert ["99.59%" in write(report) for write in OUTPUTS] == [False, False, False, True]


@pytest.mark.parametrize(("gap", "is_down"), [((0, 0), True), ((3 * DAY_S, 4 * DAY_S), False)])
def test_a_killed_guest_is_still_down_only_if_a_complete_log_has_no_start(tmp_path, gap, is_down):
    month, guest = ten_days()
    month.gaps["alpha"] = gap
    month.kill(2 * DAY_S, guest)
    report = report_of(month, tmp_path)
    assert (report.at_end.guests[0].state == GuestState.DOWN) is is_down
    assert (report.availability[0].availability is not None) is is_down


def test_every_guest_is_listed_unless_it_is_a_template_and_one_that_nothing_shows_running_has_no_share(tmp_path):
    month, _ = ten_days()
    configs = {101: "name: listed\n", 102: "name: unseen\n", 103: "name: base\ntemplate: 1\n"}
    files = {f"alpha/etc/pve/nodes/alpha/qemu-server/{vmid}.conf": text for vmid, text in configs.items()}
    files["alpha/commands/qm-list.txt"] = (
        "      VMID NAME                 STATUS     MEM(MB)    BOOTDISK(GB) PID\n"
        "       101 listed               running    1024               8.00 1011\n"
    )
    totals = report_of(month, tmp_path, files).availability
    assert [(total.guest, total.availability) for total in totals] == [("vm:100", 1), ("vm:101", 1), ("vm:102", None)]


class TestSumsOfRows:
    @pytest.fixture
    def total_with(self, tmp_path):
        """Return a function that sums a downtime of an hour, and another one with these changes."""
        month, guest = ten_days()
        killed(month, guest, DAY_S, DAY_S + HOUR_S)
        killed(month, guest, 2 * DAY_S, 2 * DAY_S + HOUR_S)
        index, _, table = assess_case(case_on_disk(tmp_path, month.files(), logs=False))

        def total(change):
            rows = change(*table.rows)
            return next(sum_availability(index, table.with_rows(rows), None))

        return total

    def test_a_row_from_before_the_logs_counts_whole(self, total_with):
        def earlier(row):
            return replace(row, start=row.start.plus(-2 * DAY_S), end=row.end.plus(-2 * DAY_S))

        total = total_with(lambda first, second: (earlier(first), second))
        assert (total.unplanned.count, total.unplanned.duration_s) == (2, 2 * HOUR_S)
        assert total.covered_s == 10 * DAY_S + HOUR_S

    def test_opposite_bounds_have_a_sum_beside_their_share(self, total_with):
        longer, shorter = {"end_bound": "earliest", "bound": "at_least"}, {"end_bound": "latest", "bound": "at_most"}
        total = total_with(lambda first, second: (replace(first, **longer), replace(second, **shorter)))
        assert (total.unplanned.duration_s, total.unplanned.bound) == (HOUR_S, "at_least")
        assert total.availability_min < total.availability < 1

    def test_a_failure_that_the_page_has_no_row_for_is_not_counted_but_leaves_no_share(self, total_with):
        total = total_with(lambda first, second: (first, replace(second, start=None, duration_s=None, incident=None)))
        assert (total.unplanned.count, total.unplanned.duration_s, total.availability) == (1, HOUR_S, None)

    def test_a_restart_that_failed_counts_from_its_stop_like_its_row(self, total_with):
        def as_failed_restart(stop, failure):
            stop = replace(stop, planned=True, end=failure.start, duration_s=DAY_S)
            return stop, replace(failure, stopped_at=stop.start)

        total = total_with(as_failed_restart)
        assert (total.unplanned.duration_s, total.requested.count) == (DAY_S + HOUR_S, 0)
