"""A service's name in the place of a secret stays in the evidence and in the repair, unlike a real secret."""

import json

import pytest
from support.command_line import run

PASSWORD = "Oak-Leaf-7"


def write_log(directory, unit, command):
    messages = [
        f"systemd[1]: {unit}.service: Failed with result 'exit-code'.",
        f"systemd[1]: Failed to start {unit}.service - A service.",
        f"CRON[42]: (root) CMD ({command})",
        f"CRON[43]: (root) CMD (mount.sh --password {PASSWORD})",
        f"pmxcfs[9]: [main] crit: no login with {PASSWORD}",
    ]
    lines = (f"2026-03-14T02:11:5{second}.000000+00:00 alpha {text}\n" for second, text in enumerate(messages))
    (directory / "syslog").write_text("".join(lines))


@pytest.mark.parametrize("options", [[], ["--redact"]])
@pytest.mark.parametrize("command", ["curl https://hc.example/ping/pve-cluster", "zabbix_sender --key pve.cluster"])
def test_the_repair_names_its_unit(tmp_path, command, options):
    write_log(tmp_path, "pve-cluster", command)
    done = run("analyze", "syslog", "--json", "-", *options, cwd=tmp_path)
    assert "systemctl start pve-cluster" in json.dumps(json.loads(done.stdout)["repairs"])
    assert PASSWORD not in done.stdout


@pytest.mark.parametrize(
    "command", [["analyze", "--json", "-"], ["timeline"], ["timeline", "--all"], ["timeline", "--journal"]]
)
@pytest.mark.parametrize(("options", "unit"), [([], "nightly-db-dump"), (["--redact"], "unit1")])
def test_a_custom_unit_keeps_its_name_or_gets_its_pseudonym(tmp_path, command, options, unit):
    write_log(tmp_path, "nightly-db-dump", "zabbix_sender --key db-dump")
    done = run(*command, "syslog", *options, cwd=tmp_path)
    assert f"{unit}.service" in done.stdout
    assert "nightly-*" not in done.stdout
    assert PASSWORD not in done.stdout


@pytest.mark.parametrize("options", [[], ["--all"]])
def test_grep_finds_the_name_of_a_program(tmp_path, options):
    write_log(tmp_path, "pve-cluster", "true")
    lines = run("timeline", "syslog", "--grep", "^systemd$", *options, cwd=tmp_path).stdout.splitlines()
    assert ["pve-cluster.service" in line for line in lines] == [True, True]
