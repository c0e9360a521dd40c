"""A page names everything that was out, with the times that the logs give it, and nothing else."""

import pytest
from small_cases import DAY_S, account, at, chain, downtime, finding, meant, weeks
from support.checks.case_facts import printed_headline
from support.checks.impact_rows import shown_rows

from pveforensics.model import Course, Ending, GuestEffect, Headline, OutageRow
from pveforensics.model.action_wording import describe_deed
from pveforensics.model.actions import Action, ActionTrace, Verb
from pveforensics.model.dependencies import Resource, ResourceKind
from pveforensics.timebase import Meaning


def guest_row(start, end, **fields):
    return OutageRow("vm:100", "down", "logged", at(start), at(end), duration_s=end - start, **fields)


@pytest.mark.parametrize(("is_of_repair", "effects"), [(True, 2), (False, 1)])
def test_the_reboot_before_a_failure_keeps_its_row_beside_that_of_the_repair(is_of_repair, effects):
    web = OutageRow("web:alpha", "failing", "logged", at(300), at(900), duration_s=600)
    rows = shown_rows([guest_row(100, 290, planned=True), web, guest_row(500, 700, during_repair=is_of_repair)])
    of_guest = [row for row in rows if row.is_of_guests]
    assert len(of_guest) == effects
    periods = [(period.start, period.end) for row in of_guest if not row.planned for period in row.periods]
    assert periods == [(at(500).iso(), at(700).iso())]


def crash(node, last_line, boot):
    headline = Headline(says="went down", many="went down")
    end = finding(node, last_line, boot, rule="crash", class_="unclean_boot", course=Course.EVENT, headline=headline)
    return meant(end, Meaning.LAST_LINE)


@pytest.mark.parametrize(("last_line", "is_bounded_by_first_boot"), [(610, True), (900, False)])
def test_nodes_that_stopped_together_were_down_by_the_first_boot(last_line, is_bounded_by_first_boot):
    ends = crash("alpha", 600, 780), crash("beta", last_line, 2400)
    headline = printed_headline(account(*ends, incidents=chain(*ends)))
    boot = at(780 if is_bounded_by_first_boot else 2400)
    assert f"and {boot.iso()[11:16]}" in headline


def failed_job(job, start):
    headline = Headline(subject=f"Replication job {job}", says="failed", about="thing")
    keys = {"course": Course.EVENT, "ending": Ending.LAST_MESSAGE, "jobs": (job,), "headline": headline}
    return finding("alpha", start, start, rule="job-failed", class_="replication_failure", **keys)


@pytest.mark.parametrize(("second", "is_added"), [("101-0", True), ("100-0", False)])
def test_the_headline_names_every_replication_job_that_failed(second, is_added):
    jobs = failed_job("100-0", 600), failed_job(second, 601)
    headline = printed_headline(account(*jobs, incidents=chain(*jobs)))
    assert second in headline
    assert ("The same happened" in headline) == is_added


@pytest.mark.parametrize(("down_s", "does_web_lead"), [(60, True), (1200, False)])
def test_a_longer_outage_of_the_web_interface_leads_over_the_stop_of_one_guest(down_s, does_web_lead):
    start = 21 * DAY_S - 3000
    keys = {"class_": "service_failure", "headline": Headline(says="lost its web interface")}
    web = finding("alpha", start, start + 1000, rule="web", needs_working=("web@alpha",), **keys)
    keys = {"class_": "guest_crash", "headline": Headline(says="crashed", about="guests"), "guests": ("vm:100",)}
    stop = finding("beta", start + 1100, start + 1100 + down_s, rule="exit", impact=GuestEffect("down"), **keys)
    down = downtime("vm:100", start + 1100, start + 1100 + down_s, node_before="beta")
    assert weeks(web, stop, intervals=down).summary.findings[0] == (web if does_web_lead else stop).id


@pytest.mark.parametrize(("took_s", "is_request"), [(340, True), (20, False)])
def test_a_shutdown_that_took_minutes_is_told_as_its_request(took_s, is_request):
    guest = Resource(ResourceKind.GUEST, "vm:100")
    task = Action(at(0), "alpha", Verb.SHUT_DOWN, guest, ActionTrace.TASK, has_succeeded=True, end=at(took_s))
    assert ("was requested" in describe_deed(task)) == is_request


@pytest.mark.parametrize(("stopped", "is_shown"), [(120, True), (400, False)])
def test_a_reboot_shows_the_guests_that_it_stopped_after_the_one_that_did_not_return(stopped, is_shown):
    first = OutageRow("vm:101", "down", "logged", at(100), at(290), duration_s=190, planned=True)
    victim = OutageRow("vm:102", "down", "logged", at(110), at(900), duration_s=790)
    own = guest_row(stopped, stopped + 60, planned=True), guest_row(500, 700, during_repair=True)
    rows = shown_rows([first, victim, *own])
    assert any(row.planned and "vm:100" in row.subjects for row in rows) is is_shown
