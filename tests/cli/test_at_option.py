"""--at makes another incident the subject of the report."""

import json
import re
from datetime import datetime

import pytest
from support.checks.case_facts import leading_incident
from support.command_line import run
from support.simulations.simulations_reset import begun, ended, expired

import pveforensics
from pveforensics.clocks.dating.window import parse_incident_time
from pveforensics.errors import UsageError
from pveforensics.model import WallClock
from pveforensics.timebase import parse_moment


@pytest.fixture(scope="module")
def directory(tmp_path_factory):
    """Return a directory with a bundle and its reports. gamma is fenced at 02:16 CET, and alpha at 04:01."""
    root = tmp_path_factory.mktemp("at")
    simulation = begun(begin="2026-03-14T02:00:00+01:00")
    for node, cut in (("gamma", 960), ("alpha", 7260)):
        expired(simulation, node, cut - 3)
        ended(simulation, node, cut, cut + 200)
    for name, content in simulation.tree().items():
        path = root / "bundle" / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(content if isinstance(content, bytes) else content.encode())
    done = run("analyze", "bundle", "--jobs", "1", "-o", "plain.html", "--json", "plain.json", cwd=root)
    assert done.stdout.startswith("alpha ")
    (root / "plain.txt").write_text(done.stdout)
    return root


def test_the_hint_in_the_terminal_selects_its_incident_in_analyze_and_render(directory):
    (value,) = set(re.findall(r"--at=(\S+)", (directory / "plain.txt").read_text()))
    analyzed = run("analyze", "bundle", "--jobs", "1", "--at", value, "--json", "at.json", cwd=directory)
    rendered = run("render", "plain.json", "--at", value, "--markdown", "ticket.md", cwd=directory)
    headline, *_ = analyzed.stdout.split("\n\n")
    assert headline.startswith("gamma ")
    assert rendered.stdout.split("\n\n")[0] == headline
    assert "gamma " in (directory / "ticket.md").read_text().partition("\n")[0]
    plain, selected = (json.loads((directory / name).read_text()) for name in ("plain.json", "at.json"))
    assert parse_moment(selected["generator"]["options"]["at"]) == parse_moment(value)
    assert selected["findings"] == plain["findings"]


def test_python_takes_a_local_datetime(directory):
    case = pveforensics.analyze(directory / "bundle", at=datetime.fromisoformat("2026-03-14 02:17"), logs=False)
    assert case.options.at == "2026-03-14T01:17:00.000Z"
    assert (leading_incident(case).kind, leading_incident(case).nodes) == ("self-fence", ("gamma",))


@pytest.mark.parametrize("value", ["soon", "-99999w", "9999-12-31 23:59"])
@pytest.mark.parametrize("command", [("analyze", "bundle"), ("render", "plain.json")])
def test_an_invalid_time_is_refused_in_one_line(directory, command, value):
    done = run(*command, f"--at={value}", "-o", "refused.html", cwd=directory)
    (line,) = done.stderr.splitlines()
    assert done.returncode == 2
    assert f"--at {value}: expected a time" in line
    assert not (directory / "refused.html").exists()


@pytest.mark.parametrize(
    ("text", "expected"),
    [("-2h", "14T07:07"), ("10:15", "14T09:15"), ("22:00", "13T21:00"), ("yesterday 10:00", "13T09:00")],
)
def test_an_incomplete_time_refers_to_the_end_of_the_logs(text, expected):
    moment = parse_incident_time(text, parse_moment("2026-03-14T09:07:00Z"), WallClock("Europe/Berlin"))
    assert moment.iso() == f"2026-03-{expected}:00.000Z"


def test_no_date_is_invented_without_dated_logs():
    assert parse_incident_time("2026-03-14 02:00", None).iso() == "2026-03-14T02:00:00.000Z"
    with pytest.raises(UsageError, match="no dated log line"):
        parse_incident_time("09:00", None)
