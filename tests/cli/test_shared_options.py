"""A shared option is the same on every command that has it, and takes effect there."""

import json
import webbrowser
from pathlib import Path

import pytest
import typer
from typer.testing import CliRunner

from pveforensics.cli import app
from pveforensics.fleet import local_engine
from pveforensics.sources.read import read_sources
from pveforensics.timeline import stream

SHARED = ("--accept", "--json", "--open", "--since", "--until", "--year", "--clock-offset", "--jobs")
COMMANDS = typer.main.get_command(app).commands

NODES = "".join(
    f"  node {{\n    name: {name}\n    nodeid: {number}\n    quorum_votes: 1\n    ring0_addr: 192.0.2.{number}\n  }}\n"
    for number, name in enumerate(("heron", "ibis"), 1)
)
COROSYNC_CONF = (
    f"nodelist {{\n{NODES}}}\nquorum {{\n  provider: corosync_votequorum\n}}\n"
    "totem {\n  cluster_name: marsh\n  config_version: 2\n  version: 2\n}\n"
)
SYSLOG = "".join(
    f"May  4 10:{minute:02}:00 heron pmxcfs[900]: [dcdb] notice: data verification successful\n"
    for minute in range(0, 51, 5)
)


def logged_period(coverage):
    return [coverage[0]["start"][:16], coverage[-1]["end"][:16]]


PERIOD_OF_RESULT = {
    "analyze": lambda result: logged_period(result["nodes"][0]["coverage"]),
    "inventory": lambda result: logged_period(result["nodes"][0]["coverage"]),
    "timeline": lambda result: [result["rows"][0]["time"][:16], result["rows"][-1]["time"][:16]],
    "compare": lambda result: logged_period(result["new"]["coverage"]),
    "fleet": lambda result: logged_period(result["clusters"][0]["periods"]),
}
CLOCK_OPTIONS = ("--year", "2019", "--clock-offset", "heron=+1h")


def options_of(command):
    return {name: option for option in COMMANDS[command].params for name in option.opts if name in SHARED}


def commands_with(option):
    return [command for command in COMMANDS if option in options_of(command)]


def run(command, *options):
    inputs = {"compare": ["marsh", "marsh"], "fleet": ["marsh", "--case", "folder"]}.get(command, ["marsh"])
    done = CliRunner().invoke(app, [command, *inputs, *options], catch_exceptions=False)
    assert done.exit_code == 0, done.output
    return done


@pytest.fixture(autouse=True)
def _bundle(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("marsh").mkdir()
    Path("marsh/corosync.conf").write_text(COROSYNC_CONF)
    Path("marsh/syslog").write_text(SYSLOG)


@pytest.fixture
def opened(monkeypatch):
    addresses = []
    monkeypatch.setattr(webbrowser, "open", lambda address: addresses.append(address) or True)
    return addresses


@pytest.fixture
def workers(monkeypatch):
    """Record the number of workers that a command asks for, but start only one."""
    requested = set()

    def read(*arguments, workers=1, **more):
        requested.add(workers)
        return read_sources(*arguments, **more)

    def make_engine(jobs, engine=local_engine.LocalEngine):
        requested.add(jobs)
        return engine(1)

    monkeypatch.setattr("pveforensics.stages.read.read_sources", read)
    monkeypatch.setattr("pveforensics.stages.inventory.read_sources", read)
    monkeypatch.setattr(stream, "read_sources", read)
    monkeypatch.setattr(local_engine, "LocalEngine", make_engine)
    return requested


@pytest.mark.parametrize("name", SHARED)
def test_an_option_has_one_definition(name):
    options = [options_of(command)[name] for command in commands_with(name)]
    assert len({(option.help, option.metavar, option.multiple, option.default) for option in options}) == 1


def test_every_command_with_a_time_range_is_tested():
    assert set(commands_with("--since")) == set(commands_with("--until")) == set(PERIOD_OF_RESULT)
    assert set(commands_with("--year")) == set(commands_with("--clock-offset")) == {*PERIOD_OF_RESULT, "whatif"}


@pytest.mark.parametrize("command", PERIOD_OF_RESULT)
def test_the_options_take_effect(command, opened, workers):
    has_page = command in commands_with("--open")
    window = ("--since", "09:10", "--until", "-10m")
    done = run(command, *CLOCK_OPTIONS, *window, "--jobs", "7", "--json", "-", *(["--open"] if has_page else []))
    assert PERIOD_OF_RESULT[command](json.loads(done.stdout)) == ["2019-05-04T09:10", "2019-05-04T09:40"]
    assert workers == {7}
    pages = [path.resolve().as_uri() for pattern in ("*.html", "fleet/*.html") for path in Path().glob(pattern)]
    assert opened == pages
    assert len(pages) == has_page


def test_the_options_take_effect_on_whatif(opened, workers):
    done = run("whatif", *CLOCK_OPTIONS, "--jobs", "7", "--json", "-", "--open")
    assert json.loads(done.stdout)["as_of"].startswith("2019-05-04T09:50")
    assert workers == {7}
    assert opened == [Path("marsh-whatif.html").resolve().as_uri()]
    assert Path("marsh-whatif.html").is_file()


def test_a_fleet_skips_a_node_that_a_bundle_does_not_have_and_names_it():
    done = run("fleet", "--year", "2019", "--clock-offset", "egret=+1h", "--jobs", "1", "--json", "copy.json")
    assert "--clock-offset egret: No cluster has a node with this name." in done.stderr
    assert Path("copy.json").read_bytes() == Path("fleet/fleet.json").read_bytes()
    assert json.loads(Path("copy.json").read_bytes())["clusters"][0]["as_of"].startswith("2019-05-04T10:50")


def test_compare_warns_that_a_json_report_keeps_its_times():
    run("analyze", "--year", "2019", "--jobs", "1", "--json", "old.json")
    done = CliRunner().invoke(app, ["compare", "old.json", "marsh", "--year", "2019", "--jobs", "1"])
    assert "do not apply to OLD" in done.stderr
    assert "NEW" not in done.stderr


@pytest.mark.parametrize("command", commands_with("--accept"))
def test_the_reason_for_accepting_a_risk_reaches_the_output(command):
    Path("accept.yaml").write_text("- rule: two-nodes-without-qdevice\n  reason: The third node is on order.\n")
    done = run(command, "--year", "2019", "--jobs", "1", "--accept", "accept.yaml", "--json", "-")
    pages = [page.read_text(encoding="utf-8") for page in Path().glob("fleet/reports/*.html")]
    assert any("The third node is on order." in text for text in (done.stdout, *pages))
