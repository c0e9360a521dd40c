"""Commands that a new user types without reading the docs either work or print one line with the right command."""

import gzip
import json
import re

import pytest
import typer
from support.command_line import run, run_process

import pveforensics
from pveforensics.cli import app


@pytest.fixture(scope="module")
def desk(scenarios, tmp_path_factory):
    """Return a directory that contains one small bundle."""
    folder = tmp_path_factory.mktemp("desk")
    (folder / "bundle").symlink_to(scenarios / "isolated-node-fenced" / "bundle")
    return folder


@pytest.mark.parametrize(
    ("arguments", "says"),
    [
        (["bundle"], "To analyze it, run: pveforensics analyze bundle"),
        (["other.tgz"], "To analyze it, run: pveforensics analyze other.tgz"),
        (["analyze", "bundle", "bnudle"], "bnudle does not exist"),
        (["analyze", "bundle", "-o", "case.json"], "To write the JSON report, use --json case.json"),
        (["analyze", "bundle", "-o", "-", "--json", "-"], "Only one output can be written to standard output"),
        (["render", "bundle.tgz"], "To analyze it, run: pveforensics analyze bundle.tgz"),
        (["help", "analyse"], "No such command 'analyse'"),
        (["completion", "csh"], "Use one of bash, zsh, fish"),
    ],
)
def test_a_wrong_guess_is_one_line_with_what_to_type(desk, arguments, says):
    (desk / "bundle.tgz").write_bytes(b"\x1f\x8b")
    done = run(*arguments, cwd=desk)
    assert done.returncode in (2, 3)
    assert says in done.stderr
    assert done.stderr.count("\n") == 1


def test_help_shows_a_line_to_copy_and_each_command(desk):
    assert "pveforensics analyze bundle.tgz" in run("--help", cwd=desk).stdout
    assert "--json FILE" in run("help", "analyze", cwd=desk).stdout
    assert "--example" in run("help", "rules", "test", cwd=desk).stdout


@pytest.mark.parametrize("columns", ["50", "100"])
@pytest.mark.parametrize("group", [[], ["rules"]])
def test_help_truncates_no_description(desk, group, columns):
    commands = run(*group, "--help", cwd=desk, COLUMNS=columns).stdout.lower().partition("commands:")[2]
    assert commands.split()[0] == ("list" if group else "analyze")
    assert "..." not in commands


@pytest.mark.parametrize("name", ["analyze", "render"])
def test_help_lists_each_option_once_and_the_common_ones_first(desk, name):
    text = run(name, "--help", cwd=desk).stdout
    listed = re.findall(r"^  (?:-\w, )?(--[a-z-]+)", text, re.MULTILINE)
    parameters = typer.main.get_command(app).commands[name].params
    declared = [option for parameter in parameters for option in parameter.opts if option.startswith("--")]
    assert sorted(listed) == sorted([*declared, "--help"])
    assert listed[:2] == ["--output", "--open"]
    # A new option lands in the last section until it is given its place.
    unsorted = re.findall(r"--[a-z-]+(?=.*  )", text.partition("Other options:")[2])
    assert set(unsorted) <= {"--jobs", "--now", "--quiet", "--verbose", "--help"}


@pytest.mark.parametrize(
    ("command", "usage"), [("analyze", "[BUNDLE]..."), ("timeline", "{BUNDLE}..."), ("rules lint", "[DIR]...")]
)
def test_help_names_an_argument_without_its_python_type(desk, command, usage):
    text = run(*command.split(), "--help", cwd=desk).stdout
    assert text.splitlines()[0].endswith(f"{command} [OPTIONS] {usage}")
    assert re.search(rf"^Arguments:\n  {usage.strip('[]{}.')}  [A-Z]", text, re.MULTILINE)


def test_help_lists_each_command_once_and_the_common_ones_first(desk):
    listing = run("--help", cwd=desk).stdout.partition("Common commands:")[2].partition("Examples:")[0]
    listed = re.findall(r"^  ([a-z]+) ", listing, re.MULTILINE)
    assert sorted(listed) == sorted(typer.main.get_command(app).commands)
    assert listed[:2] == ["analyze", "collect"]


def test_help_calls_each_output_by_its_name(desk):
    text = " ".join(run("analyze", "--help", cwd=desk).stdout.split())
    names = {"output": "report", "brief": "brief", "markdown": "summary", "jira": "summary"}
    for option, name in (names | {"postmortem": "post-mortem draft"}).items():
        assert f"--{option} FILE Write the {name} to FILE" in text


def test_help_explains_the_short_version_option(desk):
    assert re.search(r"-V +Short form of --version", run("--help", cwd=desk).stdout)


@pytest.mark.parametrize(("options", "name"), [([], "demo-cluster-postmortem.html"), (["-o", "x.html"], "x.html")])
def test_demo_writes_a_report_and_prints_its_summary(tmp_path, options, name):
    done = run("demo", *options, cwd=tmp_path)
    assert (done.returncode, done.stderr) == (0, "")
    assert "WHAT HAPPENED" in done.stdout
    assert done.stdout.endswith(f"report: {name}\n")
    assert [file.name for file in tmp_path.iterdir()] == [name]


def test_a_report_named_pdf_gets_a_warning(desk, tmp_path):
    analyzed = run("analyze", desk / "bundle", "-o", "a.pdf", "--json", "a.json", cwd=tmp_path)
    for done in (analyzed, run("render", "a.json", "-o", "b.PDF", cwd=tmp_path)):
        assert done.returncode == 0
        assert "is an HTML file" in done.stderr
        assert "print it to PDF" in done.stderr


@pytest.mark.parametrize("command", ["analyze", "timeline"])
def test_an_undated_log_on_stdin_gets_its_times_from_the_suggested_option(tmp_path, command):
    log = "Nov 22 09:00:05 pve1 pmxcfs[2]: [status] notice: node lost quorum\n"
    assert "--year" in run(command, "-", cwd=tmp_path, stdin=log).stderr
    dated = run(command, "-", "--year", "2025", cwd=tmp_path, stdin=log)
    # The timeline explains the mark of a year that the log does not state.
    assert [line for line in dated.stderr.splitlines() if not line.startswith("y after a time:")] == []
    assert "2025" in dated.stdout
    assert "09:00" in dated.stdout


@pytest.mark.parametrize("command", ["analyze", "timeline", "inventory"])
def test_a_note_on_a_file_that_was_used_is_not_listed_as_unread(tmp_path, command):
    log = b"2025-11-22T09:00:05Z pve1 pmxcfs[2]: [status] notice: node lost quorum\n"
    (tmp_path / "syslog.gz").write_bytes(gzip.compress(log) + b"trailing bytes")
    done = run(command, "syslog.gz", "-v", cwd=tmp_path)
    assert re.search(r"^note: syslog\S*: bytes after the end", done.stderr, re.MULTILINE)
    assert "not read" not in (done.stdout + done.stderr).lower()


def test_a_dash_is_stdout_and_nothing_else_goes_there(desk):
    page = run("analyze", "bundle", "-o", "-", cwd=desk)
    assert page.stdout.startswith("<!doctype html")
    assert page.stdout.rstrip().endswith("</html>")
    document = run("analyze", "bundle", "--json", "-", cwd=desk)
    assert json.loads(document.stdout)["schema"] == "pveforensics.case/1"
    assert not (desk / "-").exists()


def test_a_home_directory_after_an_equals_sign_is_expanded(desk, tmp_path):
    done = run("inventory", "bundle", "--json=~/stock.json", cwd=desk, HOME=str(tmp_path))
    assert done.returncode == 0, done.stderr
    assert (tmp_path / "stock.json").is_file()


def test_open_shows_the_report_in_the_browser(desk, tmp_path):
    browser = tmp_path / "browser"
    browser.write_text(f'#!/bin/sh\necho "$@" > {tmp_path}/shown\n')
    browser.chmod(0o755)
    done = run_process("analyze", "bundle", "--open", cwd=desk, BROWSER=str(browser))
    assert done.returncode == 0, done.stderr
    assert "bundle-postmortem.html" in (tmp_path / "shown").read_text()


def test_a_second_run_takes_no_output_of_the_first_for_evidence(scenarios, tmp_path):
    for file in (scenarios / "isolated-node-fenced" / "bundle").rglob("*"):
        if file.is_file():
            copy = tmp_path / file.relative_to(scenarios / "isolated-node-fenced" / "bundle")
            copy.parent.mkdir(parents=True, exist_ok=True)
            copy.write_bytes(file.read_bytes())
    outputs = ("--markdown", "ticket.md", "--timeline", "events.csv", "-q")
    for name in ("1.json", "2.json"):
        done = run("analyze", ".", "--json", name, *outputs, cwd=tmp_path)
        assert done.returncode == 0, done.stderr
    first, second = (json.loads((tmp_path / name).read_text()) for name in ("1.json", "2.json"))
    assert [each["title"] for each in first["findings"]] == [each["title"] for each in second["findings"]]
    assert len(first["events"]) == len(second["events"])


def test_an_unknown_kind_is_reported_with_similar_kinds(desk):
    assert "quorum_lost" in run("timeline", "bundle", "--kind", "quorum_lots", cwd=desk).stderr
    assert run("timeline", "bundle", "--kind", "quorum_*", cwd=desk).stderr == ""


def test_the_shell_gets_commands_on_tab(desk):
    script = run_process("completion", "bash", cwd=desk).stdout
    variable = re.search(r"(\w+)=complete_bash", script)[1]
    done = run_process(cwd=desk, COMP_WORDS="pveforensics an", COMP_CWORD="1", **{variable: "complete_bash"})
    assert done.stdout.split() == ["analyze"]


def test_a_case_from_python_draws_itself(desk, tmp_path):
    case = pveforensics.analyze([desk / "bundle"])
    assert re.fullmatch(r"<Case of \d+ nodes, \d+ events, \d+ findings: .{20,300}>", repr(case))
    assert case.to_html(tmp_path / "page.html") is None
    assert (tmp_path / "page.html").read_text() == case.to_html()
    assert json.loads(case.to_json())["schema"] == "pveforensics.case/1"
    assert "### What happened" in case.to_markdown()
    assert {"analyze", "timeline"} <= set(dir(pveforensics))


def test_the_manual_names_every_command_and_exit_code(desk, pytestconfig):
    manual = (pytestconfig.rootpath / "docs" / "pveforensics.1").read_text()
    listing = run("--help", cwd=desk).stdout.partition("Common commands:")[2].partition("Examples:")[0]
    commands = re.findall(r"^  ([a-z]+) ", listing, re.MULTILINE)
    assert len(commands) > 5
    assert set(commands) - {"version"} <= set(re.findall(r"^\.B ([a-z]+)$", manual, re.MULTILINE))
    assert set(re.findall(r"^\.B (\d+)$", manual, re.MULTILINE)) == {"0", "1", "2", "3", "4", "130"}


def test_a_terminal_that_lacks_a_character_gets_its_number(desk):
    (desk / "odd.log").write_text("Mar 14 02:14:06 pve1 foobard[12]: fatal error: panic failed cannot continue\n")
    done = run_process("analyze", "odd.log", cwd=desk, PYTHONIOENCODING="latin-1")
    assert done.returncode == 0
    assert r"\u201cfatal error: panic failed cannot" in done.stdout
