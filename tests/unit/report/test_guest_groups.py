"""Many guests are grouped by what happened to them, in every format."""

import re

from many_guests import report_with_guests
from msgspec.structs import replace

from pveforensics.report.guest_groups import group_guests
from pveforensics.report.html import report_html
from pveforensics.report.markdown import markdown_summary
from pveforensics.report.terminal import terminal_summary


def test_the_groups_come_worst_first_with_their_pools_and_tags():
    text = terminal_summary(report_with_guests(40), 100)
    titles = re.findall(r"^-  ([\w ]+) \(10\)\.", text, re.MULTILINE)
    assert titles == ["Still down", "Lost writes", "Restarted by HA", "Restarted with the node"]
    assert "Pools: shop (10). Tags: prod (10)." in text


def test_the_ticket_names_exactly_the_guests_that_need_attention():
    named = {int(number) for number in re.findall(r"app(\d+)", markdown_summary(report_with_guests(40)))}
    assert named == {number for number in range(40) if number % 4 >= 2}


def test_the_page_lists_every_guest_and_has_a_lane_for_each_group():
    page = report_html(report_with_guests(520))
    outcomes = re.findall(r'<tr data-outcome="([^"]+)"', page)
    assert len(outcomes) == 520
    assert set(outcomes[:130]) == {"Still down"}
    assert all(f">130 {name}</text>" in page for name in ("still down", "lost writes", "by HA", "with node"))


def screen_with_guests(names, **changes):
    report = report_with_guests(40)
    rows = [replace(row, **changes) if row.name in names else row for row in report.impact]
    return " ".join(terminal_summary(replace(report, impact=rows), 100).split())


def test_a_guest_without_the_tag_of_its_group_is_named():
    rows = [replace(row, tags=[]) if row.name == "app7" else row for row in report_with_guests(40).impact]
    assert "VM 107 (app7) and 9 guests tagged prod." in group_guests(rows)[0].describe(most_named=3)


def test_guests_that_may_not_have_run_before_are_counted_apart():
    screen = screen_with_guests({"app3", "app7"}, effect="unknown", undecided=True)
    assert re.findall(r"- ([\w ]+ \(\d+\))", screen)[:2] == ["Still down (8)", "Possibly still down (2)"]


def test_a_few_guests_are_not_grouped():
    assert "guest-groups" not in report_html(report_with_guests(8))
