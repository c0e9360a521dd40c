"""Each command runs once, so that the short suite notices one that is broken as a whole."""

import shutil

import pytest
import typer
from support.command_line import run
from support.shared_cases import demo_json

from pveforensics import __version__
from pveforensics.cli import app
from pveforensics.resources import demo_bundle

RUNS = {
    "analyze": (["cluster.tgz"], "gamma"),
    "collect": ([], "#!/bin/sh"),
    "compare": (["case.json", "case.json"], "demo"),
    "completion": (["bash"], "complete"),
    "demo": ([], "gamma"),
    "explain": (["pvestatd[1]: storage 'nas' is not online"], "storage-offline"),
    "fleet": (["cluster.tgz", "-o", "fleet"], "Fleet overview"),
    "help": (["analyze"], "--brief"),
    "inventory": (["cluster.tgz"], "gamma"),
    "render": (["case.json", "-o", "-"], "VM 105"),
    "rules": (["list"], "self-fence"),
    "schema": ([], "pveforensics.case/1"),
    "timeline": (["cluster.tgz"], "gamma"),
    "version": ([], __version__),
    "whatif": (["cluster.tgz"], "VM 105"),
}
"""The arguments of each command, and a part of its output."""


def test_every_command_is_listed():
    # The server does not end, so the short suite has an upload from tests/serve instead.
    assert {*RUNS, "serve"} == set(typer.main.get_command(app).commands)


@pytest.mark.parametrize("command", RUNS)
@pytest.mark.usefixtures("inline_fleet", "without_browser")
def test_a_command_succeeds_on_the_demo(command, tmp_path):
    shutil.copy(demo_bundle(), tmp_path / "cluster.tgz")
    (tmp_path / "case.json").write_bytes(demo_json())
    arguments, expected = RUNS[command]

    done = run(command, *arguments, cwd=tmp_path)

    assert done.returncode == 0, done.stderr
    assert expected in done.stdout
