"""The commands in the README, the guide and the reference work as they are written."""

import io
import json
import re
import shlex
import shutil
import tarfile
from collections.abc import Iterator
from itertools import takewhile
from pathlib import Path

import pytest
import typer
from markdown_it import MarkdownIt
from markdown_it.token import Token
from support.command_line import run

import pveforensics
from pveforensics.cli import app

ROOT = Path(__file__).parents[2]
DEMO = ROOT / "demo" / "demo-cluster.tgz"
PAGES = [ROOT / "README.md", *sorted(ROOT.glob("docs/guide/*.md")), *sorted(ROOT.glob("docs/reference/*.md"))]

SHORT_DEMO_FILE = re.compile(r"/syslog$|/timezone$|^alpha/etc/pve/")
COPIES_OF_BUNDLE = ("repaired.tgz", "before.tgz", "after.tgz", "tickets/acme/june.tgz")
# A code block in one of these languages is the content of the file that the page's commands read.
FILE_OF_LANGUAGE = {"yaml": "accepted.yaml", "csv": "tickets.csv"}
# These commands need another machine or never end, so only their options are checked. `demo` has tests of its own.
NOT_RUN = {"--ssh", "--local", "--scheduler", "serve", "demo"}
OPTION_FILE_OR_QUOTE = re.compile(r"[-.']")
SAVES_EVIDENCE = re.compile(r"(?: > (?:\$\(mktemp )?|\btar .*-c\w*f )\S+\.(?:tgz|gz|log)\b")
PLACEHOLDER = re.compile(r"[A-Z]{2,}(\.\.\.)?|.*/ID/.*")


def parse(page: Path) -> list[Token]:
    return MarkdownIt("commonmark").enable("table").parse(page.read_text(encoding="utf-8"))


def command_lines(tokens: list[Token]) -> Iterator[str]:
    """Yield the lines of the shell blocks, and the inline code that is more than the name of a command."""
    for token in tokens:
        if token.info in ("sh", "console"):
            yield from (line.removeprefix("$ ") for line in token.content.splitlines())
        for child in token.children or ():
            if child.type == "code_inline" and OPTION_FILE_OR_QUOTE.search(child.content):
                yield child.content


def commands_of(page: Path) -> list[list[str]]:
    """Return the arguments of each complete pveforensics command, up to a pipe or a redirection."""
    lines = [line for line in command_lines(parse(page)) if line.startswith("pveforensics ") and " < " not in line]
    commands = [shlex.split(line, comments=True)[1:] for line in lines]
    commands = [list(takewhile(lambda word: word not in ("|", ">"), command)) for command in commands]
    return [command for command in commands if not any(map(PLACEHOLDER.fullmatch, command))]


def write_short_demo(target: Path) -> list[str]:
    """Write the demo with one configuration and the minutes of its outage, and return its log lines.

    This takes a fifth of the time of the whole demo to analyze.
    """
    lines = []
    with tarfile.open(DEMO) as demo, tarfile.open(target, "w:gz") as short:
        for member in demo:
            if not member.isfile() or not SHORT_DEMO_FILE.search(member.name):
                continue
            content = demo.extractfile(member).read().decode()
            if member.name.endswith("syslog"):
                outage = re.findall(r"2026-03-14T02:1[1-3]:.*\n", content)
                lines.extend(outage)
                content = "".join(outage)
            member.size = len(content.encode())
            short.addfile(member, io.BytesIO(content.encode()))
    return lines


def as_loki_record(line: str) -> str:
    """Return a log line as `logcli query --output jsonl` prints it."""
    time, host, program, message = re.match(r"(\S+) (\S+) ([^\[:]+)\S* (.*)", line).groups()
    return json.dumps({"labels": {"host": host, "syslog_identifier": program}, "line": message, "timestamp": time})


@pytest.fixture(scope="module")
def inputs(tmp_path_factory) -> Path:
    """Return a directory with the files that the manual assumes."""
    directory = tmp_path_factory.mktemp("manual")
    bundle = directory / "cluster.tgz"
    lines = write_short_demo(bundle)
    for name in COPIES_OF_BUNDLE:
        (directory / name).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(bundle, directory / name)
    pveforensics.analyze(bundle).to_json(directory / "before.json")
    (directory / "export.jsonl").write_text("\n".join(map(as_loki_record, sorted(lines))), encoding="utf-8")
    return directory


def check_options(arguments: list[str]) -> None:
    """Raise a usage error unless the command accepts the arguments."""
    name, *options = arguments
    typer.main.get_command(app).commands[name].make_context(name, options)


@pytest.mark.parametrize("page", [page for page in PAGES if commands_of(page)], ids=lambda page: page.name)
@pytest.mark.usefixtures("inline_fleet", "without_browser")
def test_the_commands_of_a_page_succeed_in_their_order(page, inputs, tmp_path):
    shutil.copytree(inputs, tmp_path, dirs_exist_ok=True)
    (tmp_path / "tests").symlink_to(ROOT / "tests")  # The README analyzes a recording of the checkout.
    for token in parse(page):
        if token.info in FILE_OF_LANGUAGE:
            (tmp_path / FILE_OF_LANGUAGE[token.info]).write_text(token.content, encoding="utf-8")

    for arguments in commands_of(page):
        if NOT_RUN.intersection(arguments):
            check_options(arguments)
            continue
        done = run(*arguments, cwd=tmp_path)
        allowed_codes = (0, 1) if "--fail-on" in arguments else (0,)
        assert done.returncode in allowed_codes, f"{shlex.join(arguments)}: {done.stderr}"


def test_the_rule_of_the_tutorial_passes_its_checks(inputs, tmp_path):
    page = ROOT / "docs" / "development" / "writing-rules.md"
    shutil.copy(inputs / "cluster.tgz", tmp_path)
    for token in parse(page):
        if token.info == "yaml" and token.content.startswith("# "):
            path = tmp_path / token.content.splitlines()[0].removeprefix("# ")
            path.parent.mkdir(parents=True)
            path.write_text(token.content, encoding="utf-8")

    commands = commands_of(page)
    assert ["rules", "test", "acme"] in commands
    for arguments in commands:
        done = run(*arguments, cwd=tmp_path)
        assert done.returncode == 0, f"{shlex.join(arguments)}: {done.stdout}{done.stderr}"


def test_commands_are_found_in_blocks_tables_and_sentences(tmp_path):
    page = tmp_path / "page.md"
    page.write_text(
        "```sh\npveforensics demo  # A comment\npveforensics collect | ssh alpha sh\nls\n```\n"
        "Run `pveforensics explain 'a b'`, not `pveforensics rules show` or `pveforensics render -o FILE`.\n\n"
        "| x |\n|---|\n| `pveforensics analyze a.tgz` |\n"
    )
    assert commands_of(page) == [["demo"], ["collect"], ["explain", "a b"], ["analyze", "a.tgz"]]


def test_no_printed_command_saves_evidence_for_all_to_read_or_over_an_earlier_file():
    sources = [ROOT / "docs/pveforensics.1", *PAGES, *ROOT.glob("rules/**/*.yaml"), *ROOT.glob("reports/**/*.j2")]
    sources += [path for suffix in ("py", "toml", "sh") for path in ROOT.glob(f"pveforensics/**/*.{suffix}")]
    lines = [line for source in sources for line in source.read_text(encoding="utf-8").splitlines()]
    saving = [line for line in lines if SAVES_EVIDENCE.search(line)]
    assert len(saving) > 5
    assert [line for line in saving if "(umask 077; set -C; " not in line and "> $(mktemp " not in line] == []


def test_a_command_that_is_not_run_still_needs_known_options():
    with pytest.raises(Exception, match="No such option"):
        check_options(["analyze", "--ssh", "root@alpha", "--browse"])
