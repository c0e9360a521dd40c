"""--outage and --ended state a ticket, which every output answers."""

import json
import re

import pytest
from support.checks.case_facts import missing_from
from support.command_line import run
from support.recordings.index import recording_path

import pveforensics
from pveforensics.clocks.dating.window import parse_ticket_times
from pveforensics.errors import UsageError
from pveforensics.model import Options, WallClock
from pveforensics.timebase import parse_moment

BUNDLE = recording_path("typo-inside-container")
HEALTHY = "ordinary-night-plain"
TICKET = ("--outage", "dns", "--at", "17:16", "--ended", "17:26")
OUTPUTS = ("-o", "report.html", "--json", "report.json", "--markdown", "report.md", "--jira", "report.jira")
HEADLINE = "CT 502 (dns) was reported unavailable"


def analyze(*arguments, cwd):
    return run("analyze", BUNDLE, "--jobs", "1", "--no-logs", *arguments, cwd=cwd)


@pytest.fixture(scope="module")
def directory(tmp_path_factory):
    """Return a directory with the reports on a ticket that nothing confirms."""
    root = tmp_path_factory.mktemp("outage")
    done = analyze(*TICKET, *OUTPUTS, cwd=root)
    assert done.returncode == 0, done.stderr
    (root / "terminal.txt").write_text(done.stdout)
    return root


def test_every_output_opens_with_the_ticket(directory):
    for name in ("terminal.txt", "report.html", "report.md", "report.jira"):
        assert HEADLINE in re.sub(r"<[^>]+>|\\", "", (directory / name).read_text()), name
    document = json.loads((directory / "report.json").read_text())
    (ticket,) = document["reported"]
    assert (ticket["subject"], ticket["confirmed"]) == ("ct:502", False)
    assert ticket["incident"] == document["summary"]["incident"]


def test_a_stored_report_still_answers_its_ticket(directory):
    done = run("render", "report.json", "--markdown", "again.md", cwd=directory)
    assert done.stdout.startswith(HEADLINE)
    assert (directory / "again.md").read_text() == (directory / "report.md").read_text()


def test_the_name_in_a_ticket_is_redacted(tmp_path):
    done = analyze("--outage", "web:prox1", "--outage", "old-nas", "--at", "17:16", "--redact", *OUTPUTS, cwd=tmp_path)
    assert done.returncode == 0, done.stderr
    for text in (done.stdout, *((tmp_path / name).read_text() for name in OUTPUTS[1::2])):
        assert missing_from(text, "prox1", "old-nas") == ["prox1", "old-nas"]


def test_the_terminal_mentions_the_option_only_without_a_ticket(directory):
    assert "--outage" in analyze("--json", "plain.json", cwd=directory).stdout
    assert "--outage" not in (directory / "terminal.txt").read_text().partition("--guest-log")[0]


def test_an_outage_can_be_reported_for_logs_that_show_no_failure(tmp_path):
    healthy = ("analyze", recording_path(HEALTHY), "--no-logs", "--json", "report.json")
    assert "reported unavailable" not in run(*healthy, cwd=tmp_path).stdout
    document = json.loads((tmp_path / "report.json").read_text())
    subject = f"web:{document['nodes'][0]['name']}"
    assert "reported unavailable" in run(*healthy, "--outage", subject, "--at=-10m", "--ended=-5m", cwd=tmp_path).stdout
    document = json.loads((tmp_path / "report.json").read_text())
    assert (document["reported"][0]["subject"], document["stories"][0]["outcome"]["is_over"]) == (subject, True)


def test_a_mistyped_name_gets_the_nearest_one(tmp_path):
    done = analyze("--outage", "storage:oldnas", cwd=tmp_path)
    assert (done.returncode, list(tmp_path.iterdir())) == (2, [])
    assert "Did you mean storage:old-nas?" in " ".join(done.stderr.split())


@pytest.mark.parametrize(
    "ticket",
    [{"ended": "17:26", "at": "17:16"}, {"ended": "17:26", "outage": 502}, {"outage": " "}],
    ids=["no subject", "no start", "empty subject"],
)
def test_an_incomplete_ticket_is_refused(ticket):
    with pytest.raises(UsageError, match=r"--ended needs|--outage: expected"):
        pveforensics.analyze(BUNDLE, **ticket)


def ticket_times(at, ended):
    first, last = parse_moment("2026-03-01T00:00:00Z"), parse_moment("2026-03-14T12:00:00Z")
    times = parse_ticket_times(Options(outages=("100",), at=at, ended=ended), last, WallClock("Europe/Berlin"), first)
    return [time.iso()[:16] for time in times[:2]]


@pytest.mark.parametrize(
    ("at", "ended", "times"),
    [
        ("2026-03-10 09:00", "09:30", ["2026-03-10T08:00", "2026-03-10T08:30"]),
        ("2026-03-10 23:50", "00:20", ["2026-03-10T22:50", "2026-03-10T23:20"]),
        ("2026-03-10 09:00", "2026-03-12 07:00", ["2026-03-10T08:00", "2026-03-12T06:00"]),
        ("2026-03-10 2pm", "2:30", ["2026-03-10T13:00", "2026-03-10T13:30"]),
        ("2026-03-10 11am", "1:30", ["2026-03-10T10:00", "2026-03-10T12:30"]),
        ("2026-03-10 11pm", "1:30", ["2026-03-10T22:00", "2026-03-11T00:30"]),
        ("2026-03-10 14:00", "2:30", ["2026-03-10T13:00", "2026-03-11T01:30"]),
        ("Mar 10", "Mar 10", ["2026-03-09T23:00", "2026-03-10T22:59"]),
        ("Mar 10 09:00", "Mar 11 00:00", ["2026-03-10T08:00", "2026-03-10T23:00"]),
    ],
)
def test_an_end_without_a_day_belongs_to_the_start(at, ended, times):
    assert ticket_times(at, ended) == times


def test_command_output_after_the_last_log_line_shows_which_day_is_meant():
    last, collected = parse_moment("2026-03-14T11:22:00Z"), parse_moment("2026-03-14T14:32:00Z")
    times = parse_ticket_times(Options(outages=("100",), at="14:22"), last, WallClock("UTC"), last, collected)
    assert times.start == parse_moment("2026-03-14T14:22:00Z")


def test_an_end_before_the_start_is_refused():
    with pytest.raises(UsageError, match="is before --at"):
        ticket_times("2026-03-10 09:00", "2026-03-10 08:00")
