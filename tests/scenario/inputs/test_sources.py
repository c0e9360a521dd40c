"""A report counts each file once, and says which node names and years it has only assumed."""

import json

import pytest

from pveforensics.case.document import make_document
from pveforensics.pipeline import analyze
from pveforensics.report import details
from pveforensics.report.html import report_html
from pveforensics.report.markdown import markdown_summary
from pveforensics.report.story.compose import StoryReport
from pveforensics.rulepack import load_pack

ERROR = "TASK ERROR: storage 'archive' is not online\n"
HOSTLESS_LOG = "Mar 14 02:13:21 node 'alpha': state changed from 'online' => 'unknown'\n"
MEMBERS = """Quorum information
------------------
Nodes:            3
Quorum:           2
Flags:            Quorate

Membership information
----------------------
   Nodeid      Votes Name
        1          1 alpha
        2          1 beta{local}
        3          1 gamma
"""


@pytest.fixture
def document_of(tmp_path):
    def make(files):
        for path, text in files.items():
            (tmp_path / path).parent.mkdir(exist_ok=True)
            (tmp_path / path).write_text(text)
        return make_document(analyze([str(tmp_path)], load_pack((), examples=False)))

    return make


def test_an_undated_file_with_two_readings_is_one_row_without_a_clock(document_of):
    report = StoryReport(document_of({"ticket/error.txt": ERROR}))
    assert len(report.doc.sources) == 2
    fold = details.sources(report)
    assert (fold.result, len(fold.rows)) == ("1 source", 1)


def test_a_name_from_a_path_is_declared_on_page_and_ticket(document_of):
    document = document_of({"ticket/error.txt": ERROR})
    assert "name assumed from a file path" in report_html(document)
    assert "name assumed from a file path" in markdown_summary(document)


def test_a_name_from_a_log_is_stated(document_of):
    report = StoryReport(document_of({"alpha/syslog": "Mar 14 02:00:21 alpha pveproxy[1900]: starting server\n"}))
    assert report.subject == ("Node ", "alpha", "")


@pytest.mark.parametrize(("local", "assumed"), [("", {"left": "placeholder"}), (" (local)", {})])
def test_a_directory_is_not_an_additional_member(document_of, local, assumed):
    files = {"left/pve-ha-crm.txt": HOSTLESS_LOG, "left/pvecm-status.txt": MEMBERS.format(local=local)}
    report = StoryReport(document_of(files))
    assert report.summary.node_count == 3
    assert {node.name: node.name_basis for node in report.doc.nodes if node.name_basis != "stated"} == assumed


def test_a_line_of_a_converted_file_is_cited_as_such(document_of):
    records = [{"pri": 3, "time": 90.5, "msg": "EXT4-fs error (device sdb1): ext4_find_entry:1455: inode #2"}] * 3
    page = report_html(document_of({"alpha/dmesg.json": json.dumps({"dmesg": records}, indent=2)}))
    assert "alpha/dmesg.json (converted to text), line 1" in page
    assert "converted to 3 lines of text" in page
