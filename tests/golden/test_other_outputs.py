"""The summaries, the post-mortem draft and the notebook fragment say what the story says, and have a few golden files."""

import html
import re

import pytest
from support.checks.golden_files import TextFile
from support.recordings.index import all_archives
from support.shared_cases import shared_case

from pveforensics.case.document import make_document
from pveforensics.report.jira import jira_summary
from pveforensics.report.markdown import markdown_summary
from pveforensics.report.notebook import notebook_fragment
from pveforensics.report.phrases import time_us
from pveforensics.report.postmortem import postmortem_markdown
from pveforensics.report.prose import plain_prose
from pveforensics.report.story.compose import StoryReport
from pveforensics.report.story.reading import TeamReading
from pveforensics.report.terminal import ANSWER_LINES, terminal_answer, terminal_summary
from pveforensics.sources.saved_text.own_outputs import is_own_output

ARCHIVES = all_archives()
WITH_GOLDEN_FILES = ("cluster.softdog-after-lost-link", "guests.start-hook-fails", "healthy.ordinary-night")
OUTPUTS = {
    "terminal": terminal_answer,
    "verbose": terminal_summary,
    "markdown": markdown_summary,
    "jira": jira_summary,
    "postmortem": postmortem_markdown,
    "notebook": notebook_fragment,
}
WITH_LIMIT = ("terminal", "markdown", "jira")
OMITTED_STEPS = re.compile(r"report lists [^.]*?(\d+) (?:more )?event")


def report_of(name):
    return StoryReport(make_document(shared_case(ARCHIVES[name])))


def letters(text):
    """Return a text without anything that markup or wrapping can change."""
    return re.sub(r"[\W_]", "", html.unescape(text))


@pytest.mark.parametrize("output", OUTPUTS)
@pytest.mark.parametrize("name", WITH_GOLDEN_FILES)
def test_output(name, output, snapshot):
    text = OUTPUTS[output](report_of(name))
    # The checksum and the version would change with every release.
    assert re.sub(r"(?<=sha256 )\w+|(?<=pveforensics )\d[^,]*", "...", text) == snapshot(extension_class=TextFile)


@pytest.mark.parametrize("name", sorted(ARCHIVES)[::7])
def test_every_output_says_what_the_story_says(name):
    report = report_of(name)
    story = TeamReading(report)
    title = letters(plain_prose(story.title.text, story.headline_clock, story.near))
    alerts = [plain_prose(alert.text, story.clock, story.near) for alert in story.alerts]
    events = [plain_prose(event.text, story.events_clock, story.near) for event in story.events]
    steps = [plain_prose(step.text, story.clock, time_us(step.at)) for step in story.steps]
    for output, write in OUTPUTS.items():
        text = write(report)
        shown = letters(text)
        assert title in shown, output
        assert [each for each in (story.status(), *alerts) if letters(each) not in shown] == [], output
        saves_data = any(repair.protects_data for repair in story.repairs.whole)
        if output in ("markdown", "jira") and saves_data and "What happened" not in text:
            continue  # Only the steps that save data may displace the story.
        # A terminal is one screen, on which a long repair displaces the explanation.
        if output != "terminal" or not story.has_repair:
            assert [each for each in events if letters(each) not in shown] == [], output
        assert output == "notebook" or is_own_output(text.encode()), output
        omitted = OMITTED_STEPS.search(" ".join(text.split())) if output in WITH_LIMIT else None
        assert sum(letters(each) not in shown for each in steps) <= (int(omitted[1]) if omitted else 0), output

    blocks = terminal_answer(report, 100).split("\n\n")
    others = ("WHAT TO DO", "Also wrong now", "Known problems", "Also in these logs")
    assert "\n\n".join(block for block in blocks if not block.startswith(others)).count("\n") < ANSWER_LINES
