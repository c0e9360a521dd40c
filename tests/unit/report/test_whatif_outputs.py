"""The terminal text, the Markdown and the page of `whatif`."""

import re

import pytest
from msgspec.structs import replace
from support.documents.whatif_documents import (
    DISK_LINE,
    REPLICATE,
    document,
    loss_of_pve2,
    result,
    scenario,
    west,
)

from pveforensics.case.schema import Cluster, Evidence
from pveforensics.model import NotRead
from pveforensics.report.page_parts import policy_hash
from pveforensics.report.whatif.html import whatif_html
from pveforensics.report.whatif.markdown import whatif_markdown
from pveforensics.report.whatif.matrix import MatrixBuilder, count_results
from pveforensics.report.whatif.terminal import whatif_terminal
from pveforensics.whatif import schema


def visible_page(doc):
    """Return the page without its style sheet, and without the Markdown that its button copies."""
    return whatif_html(doc).partition("<main>")[2].partition("<textarea")[0]


def flat_terminal(doc, **options):
    return " ".join(whatif_terminal(doc, 120, **options).split())


OUTPUTS = pytest.mark.parametrize("render", [flat_terminal, whatif_markdown, visible_page])


def test_guests_with_the_same_results_share_a_column_and_the_worst_come_first():
    doc = west()
    matrix = MatrixBuilder(doc, doc.scenarios).build(8)
    assert [column.heading for column in matrix.columns] == [
        "VM 100 db",
        "VM 101 web",
        "CT 200 dns",
        "VM 300 and 2 more",
    ]
    assert [cell.text for cell in matrix.rows[1].cells] == ["DOWN pve1: no disk", "pve3, 2 min", "", ""]


def test_the_last_column_counts_the_guests_that_have_no_column():
    doc = west()
    matrix = MatrixBuilder(doc, doc.scenarios).build(2)
    assert matrix.columns[-1].heading == "5 others"
    assert [row.cells[-1].text for row in matrix.rows] == [
        "DOWN",
        "VM 101 restarted",
        "VM 101 restarted",
        "CT 200 restarted",
        "",
    ]


def test_a_counted_cell_does_not_hide_a_start_with_wrong_data():
    start = schema.PredictedStart(node="pve1", verdict="wrong_data")
    wrong = replace(result("vm:100", "restarts", "pve1, WRONG DATA", "catastrophic"), starts=[start])
    doc = document([scenario("node:pve2", "catastrophic", "", [wrong, result("vm:101", "restarts", "pve3")])])
    (cell,) = MatrixBuilder(doc, doc.scenarios).build(1).rows[0].cells
    assert (cell.text, cell.tone) == ("VM 100 with WRONG DATA, 1 restarted", "bad")


def test_the_terminal_shows_the_bad_failures_as_a_matrix():
    lines = whatif_terminal(west(), 100).splitlines()
    assert lines[0] == "west: 3 of 5 single failures would cause an outage or data loss (as of 2 Mar 2026 14:07 CET)"
    assert lines[3:9] == [
        "failure    quorum  fenced  VM 100              VM 101       CT 200",
        "                           db                  web          and 3 more",
        "link:0     LOST    all     DOWN                DOWN         DOWN",
        "node:pve2  kept    -       DOWN pve1: no disk  pve3, 2 min  .",
        "cut:pve2   kept    pve2    DOWN pve1: no disk  pve3, 2 min  .",
        'Legend: A "." or "-" means that no effect on a guest or node was found. A node and a time show where',
    ]
    assert "2 more failures of medium or lower severity. Use -v to show all." in lines


def test_verbose_shows_every_failure():
    assert "reboot:pve3" not in flat_terminal(west())
    assert "reboot:pve3 info kept" in flat_terminal(west(), verbose=True)


@pytest.mark.parametrize("width", [40, 60, 80, 200])
def test_only_commands_are_wider_than_the_terminal(width):
    lines = whatif_terminal(west(), width, verbose=True).splitlines()
    assert [line for line in lines if len(line) > width and REPLICATE not in line] == []


def test_a_narrow_terminal_gets_a_list():
    assert "node:pve2 (severity: high)\n   If pve2 fails" in whatif_terminal(west(), 40)


def test_color_changes_no_text():
    colored = whatif_terminal(west(), colour=True)
    assert "\x1b[1;31mDOWN" in colored
    assert re.sub(r"\x1b\[[\d;]+m", "", colored) == whatif_terminal(west())


@OUTPUTS
def test_a_chosen_failure_shows_steps_times_and_configuration_lines(render):
    text = render(west(scenarios=[loss_of_pve2()], mode="chosen"))
    for expected in ("+2 min 5 s", "fails to start on pve1", DISK_LINE, "100.conf, line 7"):
        assert expected in text


@OUTPUTS
def test_fixes_say_whether_they_are_proven_and_unknowns_are_shown(render):
    text = render(west())
    for expected in (
        REPLICATE,
        "copies the whole disk",
        "Protects VM 100",
        "Not verified",
        "memory of pve3 is unknown",
    ):
        assert expected in text


@OUTPUTS
def test_a_failure_that_harms_only_a_node_says_so(render):
    doc = document([scenario("node:pve2", "high", "Title", overcommitted=["pve1"])])
    assert "memory overcommitted on pve1" in render(doc)


@OUTPUTS
def test_input_that_was_read_in_part_is_named(render):
    assert "read only in part (a.tar)" in render(west(complete=False, not_read=[NotRead("a.tar", "truncated")]))


def test_the_first_sentence_of_the_page_is_short_even_for_many_combined_failures():
    long = "If " + " and ".join(f"pve{number} fails" for number in range(12))
    page = visible_page(west(scenarios=[replace(loss_of_pve2(), title=long)], mode="chosen", headline=long))
    assert "<h1><b>This scenario is not tolerated.</b></h1>" in page
    assert long in page


def test_guests_that_are_down_as_expected_are_counted_apart_from_the_others():
    guests = [
        replace(result("vm:100", "down", "DOWN: no node", "high"), cause="no_node"),
        replace(result("vm:101", "down", "down, no HA"), cause="not_ha"),
        replace(result("ct:200", "down", "down, frozen"), cause="frozen"),
    ]
    assert count_results(guests) == "1 DOWN, 1 down without HA, 1 frozen"


@OUTPUTS
def test_a_long_list_of_steps_is_chronological_and_keeps_the_worst_guest(render):
    worst = schema.ScenarioStep(after_s=125, text="The worst guest fails to start.")
    early = [schema.ScenarioStep(after_s=0, text=f"Guest {number} goes down.") for number in range(400)]
    text = render(west(scenarios=[replace(loss_of_pve2(), guest_steps=[worst, *early])], mode="chosen"))
    assert text.index("Guest 0 goes down") < text.index(worst.text)
    assert "Guest 399 goes down" not in text


@OUTPUTS
def test_every_command_of_a_long_fix_is_shown(render):
    commands = [f"pvesr schedule-now {number}-0" for number in range(100, 112)]
    text = render(west(fixes=[replace(west().fixes[0], command="\n".join(commands))]))
    assert [command for command in commands if command not in text] == []


def test_the_page_folds_the_later_steps_of_a_long_chosen_scenario():
    steps = [schema.ScenarioStep(text=f"Step {number} " + "word " * 60) for number in range(40)]
    page = visible_page(west(scenarios=[replace(loss_of_pve2(), steps=steps, guest_steps=[])], mode="chosen"))
    assert page.index("Step 4 ") < page.index("<summary><b>35 more steps") < page.index("Step 39 ")


def test_the_terminal_says_how_many_commands_it_leaves_out():
    doc = west(fixes=[replace(west().fixes[0], command="\n".join(f"run {number}" for number in range(20)))])
    assert "run 11 Use -v to show 8 more commands." in flat_terminal(doc)
    assert "run 19" in flat_terminal(doc, verbose=True)


def test_an_uncertain_failure_is_never_called_harmless():
    doc = document([scenario("node:pve1", "low", "Title"), scenario("node:pve2", "low", "Title", is_uncertain=True)])
    assert "node:pve2 ? kept" in flat_terminal(doc)
    assert "No action required" not in visible_page(doc)


@OUTPUTS
@pytest.mark.parametrize("scenarios", [[], [scenario("node:pve1", "info", "Title")]])
def test_an_empty_matrix_is_rendered(render, scenarios):
    doc = document(scenarios, guests={}, cluster=Cluster(), as_of=None, timezone=None)
    assert doc.headline in render(doc)


@pytest.mark.parametrize("mode", ["single_failures", "chosen"])
def test_hostile_text_is_shown_literally(mode):
    evil = "<img src=x>|[a](b)\x1b[2J\u202e\n# {0}</textarea>"
    guest = replace(result("vm:100", "down", evil, "high"), name=evil)
    step = schema.ScenarioStep(text=evil, evidence=["e-1", "missing"])
    only = scenario(f"node:{evil}", "high", evil, [guest], steps=[step], fenced=[evil], waits=[evil], not_known=[evil])
    fix = schema.RankedFix(number=1, text=evil, node=evil, command=evil, caution=evil, scenarios=[only.id])
    fields = {"cluster": Cluster(name=evil), "evidence": {"e-1": Evidence(path=evil, text=evil)}, "notes": [evil]}
    doc = document([only], {"vm:100": evil}, mode=mode, headline=evil, timezone=evil, fixes=[fix], **fields)
    page, markdown = whatif_html(doc), whatif_markdown(doc)
    for text in (page, markdown, whatif_terminal(doc, 40), whatif_terminal(doc, 400)):
        assert not re.search("[\x1b\u202e]", text)
    assert "<img" not in page
    assert page.count("</textarea>") == 1
    outside_code = re.sub(r"(?s)```.*?```|`[^`\n]*`", "", markdown)
    assert not re.search(r"(?m)(?<!\\)[<\[]|^# ", outside_code)


def test_the_page_allows_only_its_own_style_and_script_and_every_link_has_a_target():
    page = whatif_html(west())
    for tag in ("style", "script"):
        assert policy_hash(re.search(f"(?s)<{tag}>(.*?)</{tag}>", page)[1]) in page
    assert " style=" not in page
    assert set(re.findall(r'href="#([^"]+)"', page)) <= set(re.findall(r' id="([^"]+)"', page))
    assert page.index(REPLICATE) < page.index('class="matrix"')


def test_a_large_cluster_gives_a_small_page_that_says_what_it_leaves_out():
    guests = {f"vm:{number}": f"guest{number}" for number in range(100, 400)}
    results = [result(guest, "down", f"DOWN {guest}", "high") for guest in guests]
    scenarios = [scenario(f"node:pve{number}", "high", "Title", results) for number in range(16)]
    page = visible_page(document(scenarios, guests))
    assert len(page) < 150_000
    assert "4 more failures with a bad outcome" in page
    assert "has 270 more results" in page
