"""Every output shows all steps of a repair, or its goal and its cautions. A ticket may begin one that saves data."""

import html
import re
from collections.abc import Callable

import pytest
from msgspec.structs import replace

from pveforensics.case import schema
from pveforensics.compare.schema import Comparison
from pveforensics.model.advice import FOR_EVERY_ROW
from pveforensics.redaction.name_map import read_map
from pveforensics.redaction.redactor import Redactor
from pveforensics.report.compare.html import compare_html
from pveforensics.report.compare.markdown import compare_markdown
from pveforensics.report.html import report_html
from pveforensics.report.jira import jira_summary
from pveforensics.report.markdown import markdown_summary
from pveforensics.report.postmortem import postmortem_markdown
from pveforensics.report.terminal import ANSWER_LINES, terminal_answer, terminal_summary
from pveforensics.report.ticket import LIMIT

Output = Callable[[schema.Document], str]


def repair(name: str, count: int, *, immediate: bool) -> schema.Repair:
    steps = [
        schema.RepairStep(text="Check the volume.", node="alpha", command=f"zfs list '{name}  <{number}>'")
        for number in range(count)
    ]
    return schema.Repair(id=name, goal=f"Save {name}.", cautions=[f"Keep {name}."], steps=steps, immediate=immediate)


def report(*repairs: schema.Repair) -> schema.Document:
    copies = [
        schema.AdvisedStep(haste="off", remedy=schema.Remedy(text="A copy"), immediate=True, repair=source.id)
        for source in repairs
    ]
    return schema.Document(
        schema=schema.SCHEMA,
        summary=schema.Summary(headline="A failure.", impact_level="major"),
        repairs=list(repairs),
        steps=copies,
    )


def visible(page: str) -> str:
    return html.unescape(page.partition("<textarea")[0])


def counts(text: str, source: schema.Repair) -> set[int]:
    return {text.count(str(step.command)) for step in source.steps}


FIRST, SECOND = repair("mail", 12, immediate=True), repair("shop", 3, immediate=False)


@pytest.mark.parametrize("write", [terminal_answer, terminal_summary, markdown_summary, jira_summary])
def test_a_summary_has_the_first_repair_whole_and_none_that_can_wait(write: Output) -> None:
    text = write(report(FIRST, SECOND))
    assert (counts(text, FIRST), counts(text, SECOND)) == ({1}, {0})
    assert ("Keep mail." in text, "Keep shop." in text) == (True, False)
    assert "A copy" not in text


def test_a_full_terminal_keeps_the_whole_plan_and_its_cautions() -> None:
    first = repair("mail", 30, immediate=True)
    second = replace(SECOND, immediate=True)
    hold = schema.Remedy(text="Do not clear the log", step="hold")
    caution = schema.AdvisedStep(haste="cause", remedy=hold, immediate=True, purpose="diagnose")
    text = terminal_answer(replace(report(first, second), steps=[caution]))
    assert (counts(text, first), counts(text, second)) == ({1}, {1})
    assert all(part in text for part in ("Save shop.", "Keep shop.", hold.text))


@pytest.mark.parametrize("write", [terminal_answer, markdown_summary])
def test_repairs_and_actions_form_one_numbered_list(write: Output) -> None:
    document = report(SECOND, repair("wiki", 1, immediate=True), repair("chat", 1, immediate=True))
    before, after = (
        schema.AdvisedStep(haste="off", remedy=schema.Remedy(text=text), immediate=True) for text in ("Fix", "Test")
    )
    text = write(replace(document, steps=[before, *document.steps[1:], after]))
    numbered = re.findall(r"^(\d)\W+(\w+)", text, re.MULTILINE)
    assert numbered == [("1", "Fix"), ("2", "Check"), ("3", "Check"), ("4", "Test")]


def test_a_long_plan_keeps_its_fallbacks() -> None:
    steps = [replace(step, role="verify", expect="Listed.", otherwise="Ask.") for step in FIRST.steps]
    text = terminal_answer(report(replace(FIRST, steps=steps)), 100)
    assert (counts(text, FIRST), text.count("Expected: Listed. Otherwise: Ask.")) == ({1}, len(steps))


@pytest.mark.parametrize("write", [terminal_answer, terminal_summary, markdown_summary, jira_summary])
@pytest.mark.parametrize("stage", ["data", "guests"])
def test_the_repair_of_another_problem_is_named_only_as_a_hazard(write: Output, stage: str) -> None:
    other = replace(SECOND, immediate=True, stage=stage, findings=["f-other"], requires=[])
    text = write(report(replace(FIRST, requires=[]), other))
    is_hazard = stage == "data"
    above, _, own = re.split(r"(?i)(what to do)", text)
    assert ("The report has the steps and cautions of that repair: Save shop." in " ".join(above.split())) == is_hazard
    assert (counts(own, FIRST), "shop" in own) == ({1}, False)
    is_whole = is_hazard and write is terminal_summary
    assert (counts(above, other), "Keep shop." in above) == ({int(is_whole)}, is_whole)


def test_a_command_for_several_nodes_appears_once() -> None:
    steps = [replace(FIRST.steps[0], node=node, continues=node != "alpha") for node in ("alpha", "beta", "gamma")]
    text = terminal_answer(report(replace(FIRST, steps=steps)))
    assert (text.count("zfs list"), "on alpha, beta and gamma:" in text) == (1, True)


def test_an_alternative_has_its_steps_only_in_the_long_forms() -> None:
    document = report(FIRST, replace(SECOND, immediate=True, alternative_to=FIRST.goal))
    assert "Alternative: Save shop." in terminal_answer(document)
    assert (counts(terminal_answer(document), SECOND), counts(terminal_summary(document), SECOND)) == ({0}, {1})
    assert counts(visible(report_html(document)), SECOND) == {1}


def test_a_document_has_each_step_once() -> None:
    document, comparison = report(FIRST, SECOND), Comparison(repairs=[FIRST, SECOND])
    pages = map(visible, (report_html(document), compare_html(comparison)))
    for text in (*pages, compare_markdown(comparison)):
        assert counts(text, FIRST) == counts(text, SECOND) == {1}
        assert "A copy" not in text


def test_the_post_mortem_draft_has_only_the_repair_of_its_story() -> None:
    text = postmortem_markdown(report(FIRST, SECOND))
    assert (counts(text, FIRST), counts(text, SECOND)) == ({1}, {0})
    assert "A copy" not in text


@pytest.mark.parametrize("write", [markdown_summary, jira_summary])
def test_a_ticket_never_has_a_part_of_an_ordinary_repair(write: Output) -> None:
    outcomes = set()
    for count in range(40, 80, 3):
        long = repair("mail", count, immediate=True)
        text = write(report(long))
        (shown,) = counts(text, long)
        assert len(text) <= LIMIT
        assert "Keep mail." in text
        assert shown or "Follow the steps in the report" in text
        outcomes.add(shown)
    assert outcomes == {0, 1}


@pytest.mark.parametrize("write", [markdown_summary, jira_summary])
@pytest.mark.parametrize(("length", "begins"), [(300, True), (LIMIT, False)])
def test_no_step_of_a_ticket_overtakes_one_that_saves_data(write: Output, length: int, *, begins: bool) -> None:
    steps = [replace(step, command=f"{step.command} {'x' * length}") for step in FIRST.steps]
    document = report(replace(FIRST, steps=steps, stage="data"), replace(SECOND, immediate=True))
    other = schema.AdvisedStep(haste="off", remedy=schema.Remedy(text="Run the job"), immediate=True)
    text = write(replace(document, steps=[*document.steps, other]))
    shown = [str(step.command) in text for step in steps]
    assert (shown[0], shown[-1], shown) == (begins, False, sorted(shown, reverse=True))
    assert (len(text) <= LIMIT, counts(text, SECOND), "Run the job" in text) == (True, {0}, False)
    assert "Keep mail." in text
    assert (f"which has {shown.count(False)} more steps" if begins else "Data is at risk") in text


def test_a_long_command_stays_on_one_line() -> None:
    long = replace(FIRST, steps=[schema.RepairStep(text="List them.", command="zfs list" + " tank/disk" * 600)])
    assert counts(terminal_summary(report(long), 40), long) == counts(visible(report_html(report(long))), long) == {1}


def test_each_command_keeps_its_own_outcome() -> None:
    steps = [
        schema.RepairStep(text="Verify.", command=f"qm status {vmid}", expect=state, continues=vmid > 100)
        for vmid, state in ((100, "running"), (101, "running"), (102, "stopped"))
    ]
    text = " ".join(terminal_summary(report(replace(FIRST, steps=steps))).split())
    assert "1 Verify. qm status 100 qm status 101 Expected: running. qm status 102 Expected: stopped." in text


@pytest.mark.parametrize("node", ["kestrel7", "backup"])
def test_redaction_covers_the_names_and_the_id_of_a_repair(node: str) -> None:
    move = schema.RepairStep(text=f"Start it on {node}.", node=node, command=f"ls /etc/pve/nodes/{node}/lxc")
    private = replace(FIRST, id="r-0123456789ab", steps=[move], table=[["Node"], [node]])
    redacted = Redactor(read_map(None)).redact_document(replace(report(private), nodes=[schema.Node(name=node)]))
    (public,) = redacted.repairs or ()
    assert node not in repr(public)
    assert redacted.steps[0].repair == public.id != private.id


def bulk_leftover(rows: int) -> schema.Repair:
    table = [["Guest"], *([f"VM {100 + row}"] for row in range(rows))]
    leftover = repair("options", 2, immediate=True)
    return replace(leftover, stage="leftovers", table=table, cautions=[*leftover.cautions, FOR_EVERY_ROW])


def plan_with_leftover(rows: int) -> schema.Document:
    document = report(repair("wiki", 3, immediate=True), bulk_leftover(rows))
    action = schema.AdvisedStep(haste="off", remedy=schema.Remedy(text="Test"), immediate=True)
    return replace(document, steps=[*document.steps, action])


@pytest.mark.parametrize(("write", "rows"), [(terminal_answer, 2), (terminal_summary, 50)])
def test_a_leftover_keeps_its_table_and_its_numbers(write: Output, rows: int) -> None:
    text = write(plan_with_leftover(rows))
    assert "".join(re.findall(r"^(\d) ", text, re.MULTILINE)) == "123456"
    assert all(part in text for part in ("Follow-up: Save options.", "Keep options.", f"VM {99 + rows}", "first row"))


def test_a_full_terminal_leaves_the_steps_after_the_repair_to_the_report_but_not_their_cautions() -> None:
    text = terminal_answer(plan_with_leftover(50))
    assert "".join(re.findall(r"^(\d) ", text, re.MULTILINE)) == "123"
    assert ("3 more steps" in text, "Keep options." in text, "first row" in text) == (True, True, False)
    assert len(text.splitlines()) <= ANSWER_LINES


def test_a_full_terminal_names_a_leftover_that_is_the_only_repair() -> None:
    text = terminal_answer(report(bulk_leftover(50)))
    assert ("Follow-up: Save options." in text, "Keep options." in text, "VM 149" in text) == (True, True, False)


def test_an_urgent_repair_keeps_its_table_in_a_full_terminal() -> None:
    assert "VM 149" in terminal_answer(report(replace(bulk_leftover(50), stage="guests")))
