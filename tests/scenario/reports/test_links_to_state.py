"""A statement about the collected state or the configuration links to a line that shows it."""

import re
from pathlib import Path

import pytest
from support.shared_cases import recording_case, shared_case

from pveforensics.case.document import make_document
from pveforensics.report.story.compose import StoryReport

EPISODES = Path(__file__).parents[2] / "drills/episodes/customers-2"


def first_line(case, words):
    report = StoryReport(make_document(case))
    statement = next(each for each in report.story.statements if words in each.text)
    return report.doc.evidence[statement.evidence[0]].text


@pytest.mark.parametrize(
    ("episode", "words", "line"),
    [
        ("09-ring-cable-of-ha-node-fails", "VM 123 was started", r"VM 123|qmstart:123"),
    ],
)
def test_the_first_line_is_about_the_statement(episode, words, line):
    assert re.search(line, first_line(shared_case(EPISODES / episode / "cluster.tgz"), words))


def test_the_server_of_a_storage_is_shown_by_its_setting():
    assert re.fullmatch(r"\s*server [\d.]+", first_line(recording_case("flaky-nas-dies"), "is on the server at"))
