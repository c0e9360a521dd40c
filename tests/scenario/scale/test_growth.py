"""No function does quadratic work. The tests count executed lines at two sizes, so they do not depend on the machine."""

import pytest
from support.growth.executed_lines import count_lines, find_superlinear
from support.growth.growing_bundles import AXES
from support.simulations.cluster_simulation import write_tree
from support.variations import RUNS_ALL

from pveforensics.case.document import document_json, make_document
from pveforensics.common.grouping import group_by_key
from pveforensics.pipeline import analyze
from pveforensics.report.clock import ReportClock
from pveforensics.report.html import report_html
from pveforensics.report.markdown import markdown_summary
from pveforensics.report.story.compose import StoryReport
from pveforensics.rulepack import load_pack
from pveforensics.summary import pages

FACTOR = 4
PACK = load_pack(examples=False)
TESTED_AXES = list(AXES) if RUNS_ALL else ["fences", "mixed-faults", "recovered-guests", "routine-tasks"]


def write_reports(bundle):
    """Analyze a bundle, render its reports and return the JSON report."""
    document = make_document(analyze([str(bundle)], PACK))
    content = StoryReport(document)
    document_json(document)
    report_html(content)
    markdown_summary(content)
    return document


@pytest.mark.parametrize("axis", [AXES[name] for name in TESTED_AXES], ids=TESTED_AXES)
def test_the_work_of_each_function_grows_no_faster_than_the_input(axis, tmp_path, monkeypatch):
    # Both would otherwise grow in a step: a small input has fewer pages, and hardly a line from another day.
    monkeypatch.setattr(pages, "MOST_PAGES", 2)
    monkeypatch.setattr(ReportClock, "date_if_different", ReportClock.date)
    write_tree(axis.make(axis.test_size), tmp_path / "small")
    write_tree(axis.make(axis.test_size * FACTOR), tmp_path / "large")
    reports = []

    write_reports(tmp_path / "small")  # The first run also imports modules and builds tables.
    small = count_lines(lambda: reports.append(write_reports(tmp_path / "small")))
    large = count_lines(lambda: reports.append(write_reports(tmp_path / "large")))
    if find_superlinear(small, large, FACTOR):
        # The search is compiled once, when a process has read enough. That can fall into any run, but not into two.
        large &= count_lines(lambda: write_reports(tmp_path / "large"))

    few, many = map(axis.measure, reports)
    assert many - few >= axis.test_size
    assert find_superlinear(small, large, FACTOR) == {}


def test_a_quadratic_loop_is_found_and_a_linear_one_is_not():
    def group(count):
        return count_lines(lambda: group_by_key((number, number) for number in range(count)))

    small = group(1_000)

    assert find_superlinear(small, group(1_000 * FACTOR), FACTOR) == {}
    assert find_superlinear(small, group(1_000 * FACTOR**2), FACTOR) != {}
