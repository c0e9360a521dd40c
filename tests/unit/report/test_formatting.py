"""Page, ticket and terminal show what the incident summary says, and add no conclusion of their own."""

import html
import re

import cases
import golden_cases
import pytest
from msgspec.structs import replace

from pveforensics.case import schema
from pveforensics.case.document import document_json
from pveforensics.migration.loading import load_document
from pveforensics.migration.periods import add_periods
from pveforensics.model import FindingRole, Link
from pveforensics.report import details
from pveforensics.report.drawing.lanes import find_lanes
from pveforensics.report.html import report_html
from pveforensics.report.impact_table import impact_cells
from pveforensics.report.markdown import markdown_summary
from pveforensics.report.page import incident_parts
from pveforensics.report.story.compose import StoryReport
from pveforensics.report.terminal import terminal_summary

EVERY = {**cases.ALL, **golden_cases.GOLDEN}


def at(seconds):
    return cases.t(seconds).iso()


def completed(case):
    return StoryReport(cases.document(case)).doc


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
    head = StoryReport(document).lead.head
    return replace(document, findings=[replace(f, **changes) if f.id == head else f for f in document.findings])


def with_lead(document, **changes):
    return with_summary(document, incidents=[replace(document.summary.incidents[0], **changes)])


def test_every_output_repeats_the_summary_whatever_the_findings_say(fenced):
    explanation = [
        schema.ExplanationSentence(kind="mechanism", text="The tide came in."),
        schema.ExplanationSentence(kind="question", text="Why it rose."),
    ]
    headline = "Something odd happened."
    changed = with_summary(
        replace(fenced, at_end=replace(fenced.at_end, brief="All is odd. vm:7 floats.")),
        headline=headline,
    )
    changed = with_lead(changed, headline=headline, explanation=explanation)
    expected = (headline, "All is odd. VM 7 floats.", "The tide came in.", "Still unknown: Why it rose.")
    for output in outputs(changed):
        assert [each for each in expected if each not in output] == []


@pytest.mark.parametrize("name", sorted(set(EVERY) - {"hostile"}))
def test_the_prose_has_nothing_internal_and_no_time_in_another_zone(name):
    prose = page_text(cases.document(EVERY[name]()), hidden="style|script|textarea|pre|code|samp")
    assert re.findall(r"\b(?:f|e|ev|i)-[0-9a-f]{12}\b|\b(?:vm|ct)[: ]\d+|`|\d\d:\d\d:\d\d UTC|no_failure", prose) == []


def test_a_stored_report_gives_the_same_page(fenced):
    assert report_html(load_document(document_json(fenced))) == report_html(fenced)


@pytest.mark.parametrize("is_immediate", [True, False])
def test_only_a_pressing_step_gets_a_section_with_its_command(fenced, is_immediate):
    remedy = schema.Remedy(text="Start it", step="press", command="qm start 100")
    document = replace(fenced, steps=[schema.AdvisedStep(haste="off", remedy=remedy, immediate=is_immediate)])
    for text in outputs(document)[1:]:
        assert ("what to do" in text.lower(), remedy.command in text) == (is_immediate, is_immediate)


@pytest.mark.parametrize("expect", ["no errors", "Expected: no errors."])
def test_the_expected_output_has_its_label_once(fenced, expect):
    remedy = schema.Remedy(text="Scrub", step="press", command="zpool scrub -w tank", expect=expect)
    for output in outputs(replace(fenced, steps=[schema.AdvisedStep(haste="off", remedy=remedy, immediate=True)])):
        assert re.search(r"-w tank`? Expected: no errors\.", output)


def test_an_impact_row_claims_no_end_and_no_duration_that_it_does_not_have():
    row = schema.ImpactRow(guest="vm:105", effect="down", text="Down", start=at(0))
    assert (impact_cells(row).until, impact_cells(row).duration) == ("Unknown", "Unknown")
    ongoing = impact_cells(replace(row, ongoing=True, duration_s=7380, bound="at_least"))
    assert (ongoing.until, ongoing.duration) == ("Ongoing", "at least 2 h 3 min")


def test_the_terminal_quotes_the_proof_of_the_headline_then_the_root_cause_and_never_a_risk(fenced):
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
    assert "EVIDENCE\nsyslog, line 1:\n     head\nsyslog, line 1:\n     root\n\n" in f"{terminal_summary(document)}\n\n"


def test_many_guests_with_long_names_leave_a_ticket_its_evidence(fenced):
    row = schema.ImpactRow(guest="vm:1", name="n" * 400, incident=fenced.summary.incident, text="Down")
    ticket = markdown_summary(replace(fenced, impact=[row] * 50))
    assert len(ticket) <= 4000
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
    fold = details.fencing_timing(StoryReport(with_head(untimed, stopwatch=steps)))
    assert fold.result == "1 of 2 measured steps as expected; 1 could not be measured"


def test_the_appendix_lists_each_change_with_the_newest_first(fenced):
    changes = [
        schema.Change(at=at(-60), what="corosync was upgraded", kind="package"),
        schema.Change(at=at(-30), what="root logged in", kind="login"),
        schema.Change(at=at(-20), what="a backup ran", kind="task", topic="routine"),
        schema.Change(at=at(3000), what="a kernel was installed", kind="kernel"),
    ]
    report = StoryReport(replace(fenced, changes=changes))
    assert [row.text.lower() for row in details.all_changes(report).rows] == [f"{each.what}." for each in changes[::-1]]


def test_a_missing_source_is_stated_once_with_the_areas_that_it_concerns(fenced):
    checks = [
        schema.Check(rule=f"r{n}", name=f"Thing {n}", class_=class_, outcome="could_not_check", reason="It lacks a log")
        for n, class_ in enumerate(["storage_failure", "fencing"] * 150)
    ]
    text = page_text(replace(fenced, checks=checks))
    assert text.count("It lacks a log") == 1
    assert re.search(r"It lacks a log\. Affected areas: Fencing and Storage", text)
    assert "300" not in text


def test_other_incidents_share_rows_and_the_page_says_what_it_leaves_out():
    document = completed(cases.many(incidents=400))
    kinds = incident_parts.list_incidents(StoryReport(document))
    listed = [each for kind in kinds for each in kind.incidents]
    assert sum(kind.total for kind in kinds) == 400
    assert len(listed) == incident_parts.MOST_LISTED
    assert {page.summary.incident for page in document.pages} < {each.summary.incident for each in listed}
    page = report_html(document)
    assert len(page) < 1_500_000
    assert re.search(r"The JSON report .{0,30} has \d+ more incidents", page)


def lane_of(document, node, *intervals):
    """Return the bars of a node in a report of an earlier release, whose periods are derived from its intervals."""
    return bars_of(add_periods(replace(document, intervals=list(intervals))), node)


def bars_of(document, node):
    lanes, _ = find_lanes(StoryReport(document), (cases.t(0).us, cases.t(600).us))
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


def test_an_explanation_that_spans_days_dates_every_time(fenced):
    text = f"At {cases.t(-3 * 86400).utc_words()}, it began. At {cases.t(5).utc_words()}, it ended."
    changed = with_lead(fenced, explanation=[schema.ExplanationSentence(text=text)])
    for output in outputs(changed):
        assert "On 11 Mar at 03:00, it began. On 14 Mar at 03:00, it ended." in output


def test_what_left_the_first_screen_is_still_on_the_page(fenced):
    prediction = schema.NextFailure(text="If the moon fails, the tides stop.")
    text = page_text(with_head(replace(fenced, next_failure=prediction), severity_reason="nobody noticed"))
    assert "If the moon fails, the tides stop." in text
    assert "Severity: catastrophic, because nobody noticed." in text
