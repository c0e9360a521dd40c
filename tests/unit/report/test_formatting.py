"""Page, ticket and terminal show what the incident summary says, and add no conclusion of their own."""

import html
import re

import cases
import golden_cases
import pytest
from msgspec.structs import replace

from pveforensics.case import schema
from pveforensics.case.document import document_json, load_document, make_document
from pveforensics.model import FindingRole, Link, Phrase
from pveforensics.report import details, incidents
from pveforensics.report.drawing.lanes import find_lanes
from pveforensics.report.html import report_html
from pveforensics.report.impact_table import impact_cells
from pveforensics.report.markdown import markdown_summary
from pveforensics.report.story.compose import ToldReport
from pveforensics.report.terminal import terminal_summary

EVERY = {**cases.ALL, **golden_cases.GOLDEN}


def at(seconds):
    return cases.t(seconds).iso()


def completed(case):
    return ToldReport(make_document(case)).doc


@pytest.fixture(scope="module")
def fenced():
    return completed(cases.fenced())


def page_text(document, hidden="style|script|textarea"):
    page = re.sub(rf"<({hidden})\b.*?</\1>", " ", report_html(document), flags=re.DOTALL)
    page = re.sub(r"</?(?:b|span|a|code|mark)\b[^>]*>", "", page)
    return " ".join(html.unescape(re.sub(r"<[^>]+>", " ", page)).split())


def outputs(document):
    ticket = markdown_summary(document).replace("**", "")
    return page_text(document), " ".join(ticket.split()), " ".join(terminal_summary(document).split())


def with_summary(document, **changes):
    return replace(document, summary=replace(document.summary, **changes))


def with_head(document, **changes):
    head = ToldReport(document).lead.head
    return replace(document, findings=[replace(f, **changes) if f.id == head else f for f in document.findings])


def test_every_output_repeats_the_summary_whatever_the_findings_say(fenced):
    fact = schema.KeyFact(topic="changes", answer="The moon.", detail=f"It rose at {cases.t(5).utc_words()}.")
    changed = with_summary(
        replace(fenced, at_end=replace(fenced.at_end, brief="All is odd. vm:7 floats.")),
        headline="Something odd happened.",
        headline_parts=[Phrase("Something odd happened.")],
        severity="low",
        severity_reason="nobody noticed",
        facts=[fact],
        narrative=[
            schema.NarrativeSentence(role="trigger", text="The tide came in.", link="came in"),
            schema.NarrativeSentence(role="unknown", text="Why it did."),
        ],
        impact="Nobody was hurt.",
        impact_level="minor",
        impact_reason="Nobody noticed.",
    )
    expected = (
        "Something odd happened.",
        "Impact: minor. Nobody noticed.",
        "All is odd. VM 7 floats.",
        "The moon. It rose at 03:00:05.",
        "The tide came in. Still unknown: Why it did.",
        "Nobody was hurt.",
    )
    for output in outputs(changed):
        assert [each for each in expected if each not in output] == []


@pytest.mark.parametrize("name", sorted(set(EVERY) - {"hostile"}))
def test_the_prose_has_nothing_internal_and_no_time_in_another_zone(name):
    prose = page_text(make_document(EVERY[name]()), hidden="style|script|textarea|pre|code|samp")
    assert re.findall(r"\b(?:f|e|ev|i)-[0-9a-f]{12}\b|\b(?:vm|ct)[: ]\d+|`|\d\d:\d\d:\d\d UTC|no_failure", prose) == []


def test_a_stored_report_gives_the_same_page(fenced):
    assert report_html(load_document(document_json(fenced))) == report_html(fenced)


@pytest.mark.parametrize(
    ("status", "has_step", "is_calm"),
    [("no_failure", False, True), ("no_failure", True, False), ("recovered", False, False), ("unknown", True, False)],
)
def test_no_action_is_required_only_without_a_failure_and_without_any_step(fenced, status, has_step, is_calm):
    steps = [schema.AdvisedStep(haste="again", remedy=schema.Remedy(text="Add a link"))] * has_step
    for output in outputs(with_summary(replace(fenced, steps=steps), status=status)):
        assert ("No action required." in output) is is_calm
        assert ("Nothing." in output) is (status == "recovered")
        assert ("Check the current state" in output) is (status == "unknown")


@pytest.mark.parametrize("status", ["ongoing", "recovered", "unknown", "no_failure"])
def test_the_status_line_is_red_only_while_the_failure_is_ongoing(fenced, status):
    assert ('class="now ongoing"' in report_html(with_summary(fenced, status=status))) is (status == "ongoing")


@pytest.mark.parametrize("expect", ["no errors", "Expected: no errors."])
def test_the_expected_output_has_its_label_once(fenced, expect):
    step = schema.AdvisedStep(haste="off", remedy=schema.Remedy(text="Check", expect=expect), immediate=True)
    for output in outputs(replace(fenced, steps=[step])):
        assert "Check. Expected: no errors." in output


def test_an_impact_row_claims_no_end_and_no_duration_that_it_does_not_have():
    row = schema.ImpactRow(guest="vm:105", effect="down", text="Down", start=at(0))
    assert (impact_cells(row).until, impact_cells(row).duration) == ("Unknown", "Unknown")
    ongoing = impact_cells(replace(row, ongoing=True, duration_s=7380, bound="at_least"))
    assert (ongoing.until, ongoing.duration) == ("Ongoing", "at least 2 h 3 min")


def test_the_ticket_quotes_the_proof_of_the_headline_then_the_root_cause_and_never_a_risk(fenced):
    names = ("risk", "root", "head")
    lead = schema.IncidentSummary(
        incident="i",
        head="head",
        roles=[
            FindingRole("root_cause", ("root",)),
            FindingRole("consequence", ("head",)),
            FindingRole("risk", ("risk",)),
        ],
    )
    document = replace(
        with_summary(fenced, incident="i", root_cause="root", incidents=[lead]),
        findings=[schema.Finding(id=name, evidence=["other", name], proof=[name]) for name in names],
        evidence={name: schema.Evidence(path="syslog", line=1, text=name) for name in (*names, "other")},
    )
    assert "```\nsyslog, line 1: head\nsyslog, line 1: root\n```" in markdown_summary(document)


def test_a_long_ticket_gives_up_guests_before_its_evidence(fenced):
    row = schema.ImpactRow(guest="vm:1", name="n" * 400, incident=fenced.summary.incident, text="Down")
    ticket = markdown_summary(replace(fenced, impact=[row] * 50))
    assert len(ticket) <= 4000
    assert "Effect not determined (50)" in ticket
    assert "### Evidence" in ticket


def test_the_page_keeps_the_reasoning(fenced):
    reasons = [schema.Reason(text="the link went first", weight=2), schema.Reason(text="a ping worked", weight=-1)]
    causes = [
        schema.Cause(cause="network", confidence=0.8, reasons=reasons),
        schema.Cause(cause="gnomes", confidence=0.1),
    ]
    link = Link(fenced.findings[0].id, fenced.findings[1].id, "one needs the other")
    document = replace(with_head(fenced, causes=causes), incidents=[replace(fenced.incidents[0], links=[link])])
    text = page_text(document)
    assert "Likely cause: network failure. Supporting evidence: the link went first." in text
    assert "Contradicting evidence: a ping worked." in text
    assert "gnomes" not in text
    for kept in ("one needs the other", "the line before", "the line after", "Time in the log: Mar 14"):
        assert kept in text


@pytest.mark.parametrize("address", ["https://pve.proxmox.com/pve-docs/", "javascript:x", "docs/a.md", "http://a"])
def test_only_an_https_address_is_linked(fenced, address):
    assert (f'href="{address}"' in report_html(with_head(fenced, manual=address))) is address.startswith("https")


def test_only_measured_steps_of_a_fence_are_counted(fenced):
    steps = [schema.Measure(step="Step", expected_s=(60, 60), measured_s=seconds) for seconds in (60, 200, None)]
    untimed = replace(fenced, findings=[replace(finding, stopwatch=[]) for finding in fenced.findings])
    fold = details.fencing_timing(ToldReport(with_head(untimed, stopwatch=steps)))
    assert fold.result == "1 of 2 measured steps as expected; 1 could not be measured"


def test_recent_changes_are_neither_logins_nor_later_than_the_failure(fenced):
    changes = [
        schema.Change(at=at(-60), what="corosync was upgraded", kind="package"),
        schema.Change(at=at(-30), what="root logged in", kind="login"),
        schema.Change(at=at(-20), what="a backup ran", kind="task", topic="routine"),
        schema.Change(at=at(3000), what="a kernel was installed", kind="kernel"),
    ]
    report = ToldReport(replace(fenced, changes=changes))
    assert [row.text for row in details.recent_changes(report).rows] == ["corosync was upgraded."]
    assert len(details.other_activity(report).rows) == 3
    for fold in (details.recent_changes(report), details.other_activity(report)):
        assert fold.result.startswith("Selected ")


def test_all_checks_are_named_and_their_reason_is_stated_once(fenced):
    checks = [
        schema.Check(rule=f"r{n}", name=f"Thing {n}", class_=class_, outcome="could_not_check", reason="It lacks a log")
        for n, class_ in enumerate(["storage_failure", "fencing"] * 150)
    ]
    text = page_text(replace(fenced, checks=checks))
    assert text.count("It lacks a log") == 1
    assert all(re.search(rf"{check.name}\b", text) for check in checks)


def test_other_incidents_share_rows_and_the_page_says_what_it_leaves_out():
    document = completed(cases.many(incidents=400))
    kinds = incidents.other_incidents(ToldReport(document), ())
    listed = [each for kind in kinds for each in kind.incidents]
    assert sum(kind.total for kind in kinds) == 399
    assert len(listed) == incidents.MOST_LISTED
    assert sum(each.part is not None for each in listed) == incidents.MOST_IN_FULL
    assert all(kind.incidents[0].part.key_rows and kind.incidents[0].part.cards for kind in kinds)
    page = report_html(document)
    assert len(page) < 1_500_000
    assert re.search(r"The JSON report .{0,30} has \d+ more incidents", page)


def lane_of(document, node, *intervals):
    """Return the bars of a node in a report of an earlier release, whose periods are derived from its intervals."""
    nodes = [replace(stored, periods=[]) for stored in document.nodes]
    return bars_of(replace(document, nodes=nodes, intervals=list(intervals)), node)


def bars_of(document, node):
    lanes, _ = find_lanes(ToldReport(document), (cases.t(0).us, cases.t(600).us))
    return [(bar.state, bar.label) for bar in next(lane for lane in lanes if lane.name == node).bars]


@pytest.mark.parametrize("opened_by", ["start", "lost"])
def test_a_node_without_quorum_is_not_drawn_as_healthy(fenced, opened_by):
    window = schema.Interval(
        subject="node:alpha", state="inquorate", start=at(9), end=at(20), fields={"opened_by": opened_by}
    )
    assert lane_of(fenced, "alpha", window) == [("up", ""), ("degraded", "No quorum"), ("up", "")]


@pytest.mark.parametrize(("own_log", "is_drawn"), [("no", False), ("yes", True)])
def test_retransmits_are_drawn_only_on_a_node_that_logged_them(fenced, own_log, is_drawn):
    fields = {"shape": "storm", "own_log": own_log}
    storm = schema.Interval(subject="node:alpha", state="network_trouble", start=at(9), end=at(20), fields=fields)
    assert (("degraded", "Network errors") in lane_of(fenced, "alpha", storm)) is is_drawn


def test_a_network_fault_is_not_drawn_into_the_next_startup(fenced):
    fault = schema.Interval(subject="node:alpha", state="network_trouble", start=at(10), end=at(300))
    reset = replace(fault, state="ended", start=at(70), end=at(200), fields={"manner": "unclean"})
    periods = [
        schema.NodePeriod(state=state, start=at(start), end=at(end))
        for state, start, end in (("online", 0, 70), ("down", 70, 200), ("online", 200, 600))
    ]
    document = replace(fenced, nodes=[schema.Node(name="alpha", periods=periods)], intervals=[fault, reset])
    assert [state for state, _ in bars_of(document, "alpha")] == ["up", "degraded", "down", "up"]


def test_a_lost_node_without_a_log_has_a_lane_and_is_never_drawn_as_up(fenced):
    lost = schema.Interval(subject="node:delta", state="unreachable", start=at(100), fields={"manner": "vanished"})
    document = replace(fenced, nodes=[*fenced.nodes, schema.Node(name="delta")])
    assert lane_of(document, "delta", lost) == [("unknown", ""), ("degraded", "Unreachable")]


def test_a_guest_is_named_in_the_place_of_a_command_but_not_in_the_command(fenced):
    remedy = schema.Remedy(text="Check it", node="the node of vm:512", command="ha-manager set vm:512")
    for output in outputs(replace(fenced, steps=[schema.AdvisedStep(haste="off", remedy=remedy, immediate=True)])):
        assert re.search(r"the node of VM 512\W*ha-manager set vm:512", output)


def test_a_narrative_that_spans_days_dates_every_time(fenced):
    text = f"At {cases.t(-3 * 86400).utc_words()}, it began. At {cases.t(5).utc_words()}, it ended."
    changed = with_summary(fenced, narrative=[schema.NarrativeSentence(role="trigger", text=text)])
    for output in outputs(changed):
        assert "On 11 Mar at 03:00:00, it began. On 14 Mar at 03:00:05, it ended." in output


def test_what_left_the_first_screen_is_still_on_the_page(fenced):
    prediction = schema.NextFailure(text="If the moon fails, the tides stop.")
    text = page_text(with_summary(replace(fenced, next_failure=prediction), severity_reason="nobody noticed"))
    assert "If the moon fails, the tides stop." in text
    assert "Severity: catastrophic, because nobody noticed." in text
