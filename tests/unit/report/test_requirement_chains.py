"""The diagram from the symptom to the broken part."""

import re

import cases
from msgspec.structs import replace

from pveforensics.case import schema
from pveforensics.case.schema import RequirementRow
from pveforensics.report.html import report_html
from pveforensics.report.page.requirement_chains import find_chains
from pveforensics.report.story.compose import StoryReport


def figures_of(*rows):
    """Return the text of each diagram, and the whole page."""
    document = StoryReport(cases.document(cases.fenced())).doc
    line = schema.Evidence(path="alpha/101.conf", line=7, node="alpha", text="net0: bridge=vmbr1")
    rows = [replace(row, incident=row.incident or document.summary.incident, evidence=["e-net0"]) for row in rows]
    page = report_html(replace(document, requirements=rows, evidence={**document.evidence, "e-net0": line}))
    figures = re.findall(r'<figure class="needs">(.*?)</figure>', page, re.DOTALL)
    return [" ".join(re.sub("<[^>]*>", " ", figure).split()) for figure in figures], page


def row(guest="vm:101", port="eno2", **keys):
    needs = f"nic:{port}@alpha"
    chain = [f"guest:{guest}@alpha", "bridge:vmbr1@alpha", needs]
    return schema.RequirementRow(user=guest, needs=needs, chain=chain, defect="missing", **keys)


def test_the_chain_ends_at_the_broken_part_and_quotes_its_configuration_line():
    (figure,), _ = figures_of(row(actual="enp3s0"))
    assert figure.startswith("Guest VM 101 needs Bridge vmbr1 needs NIC eno2 missing Found: enp3s0")
    assert figure.endswith("line 7 net0: bridge=vmbr1")


def test_guests_behind_one_part_share_a_diagram_without_the_values_of_only_one():
    (figure,), _ = figures_of(row(actual="a"), row("vm:102", actual="b"))
    assert figure.startswith("Guest VM 101 and VM 102 needs")
    assert "Found" not in figure


def test_a_suspicion_is_marked_and_a_name_is_escaped():
    (figure,), _ = figures_of(row(port="<b>", basis="suspected"))
    assert "&lt;b&gt; likely missing" in figure


def test_further_chains_are_counted_and_those_of_other_incidents_are_not():
    figures, page = figures_of(*(row(port=f"eno{number}") for number in range(5)), row(port="x", incident="i-other"))
    assert len(figures) == 3
    assert "2 more unmet requirements" in page


PATH = ["vm:101", "storage:ssd@pve1", "mount:/mnt/ssd@pve1"]


def full_mount_below(chain):
    return RequirementRow(user=chain[0], needs=chain[-1], purpose="run", defect="full", actual="0", chain=chain)


def test_a_chain_that_is_part_of_a_longer_one_is_left_out():
    (chain,) = find_chains([full_mount_below(PATH[1:]), full_mount_below(PATH)], ())
    assert [box.names for box in chain.boxes] == ["VM 101", "ssd", "/mnt/ssd"]


def test_a_full_part_is_shown_without_a_bare_number():
    (chain,) = find_chains([full_mount_below(PATH[1:])], ())
    assert (chain.defect, chain.actual) == ("full", "")


def test_a_function_of_a_node_is_named_in_words():
    unmet = RequirementRow(user="function:web_interface@alpha", needs="function:dns@alpha", defect="failed")
    (chain,) = find_chains([unmet], ())
    assert [box.names for box in chain.boxes] == ["web interface", "DNS"]
