"""The `whatif` command and function: exit codes, outputs and redaction."""

import json
import re
import subprocess
import sys
from pathlib import Path

import pytest
from support.bundles.whatif_clusters import STORAGE_CFG, SampleCluster, SampleGuest

import pveforensics
from pveforensics.cli import main
from pveforensics.sources.saved_text.own_outputs import is_own_output

# The node `backup` has an ordinary word as its name.
CLUSTER = SampleCluster(
    nodes=("backup", "quokka", "wombat"),
    guests=(
        SampleGuest("vm:100", "quokka", "marzipan", storage="local-zfs", replicas={"wombat": 540}),
        SampleGuest("vm:101", "backup", "nougat", storage="tresor", ha_options={"group": "bakery"}),
    ),
    groups="group: bakery\n\tnodes backup\n\trestricted 1\n",
    storages=STORAGE_CFG.replace("nas", "tresor"),
    version="4.0.7",
)
PRIVATE = re.compile(r"quokka|wombat|marzipan|nougat|tresor|bakery|10\.0\.1\d\.|(?<![\w-])backup(?![\w-])")
FILES = ("-o", "w.html", "--json", "w.json", "--markdown", "w.md")


@pytest.fixture
def run(tmp_path, monkeypatch, capfd):
    CLUSTER.write(tmp_path / "bundle")
    monkeypatch.chdir(tmp_path)

    def run_whatif(*options):
        monkeypatch.setattr(sys, "argv", ["pveforensics", "whatif", "bundle", *options])
        with pytest.raises(SystemExit) as leaving:
            main()
        return leaving.value.code, *capfd.readouterr()

    return run_whatif


def test_no_file_is_written_by_default_and_only_fail_on_changes_the_exit_code(run):
    code, out, _ = run()
    assert (code, [path.name for path in Path().iterdir()]) == (0, ["bundle"])
    assert "single failures would cause an outage or data loss" in out
    assert run("-q", "--fail-on", "high") == (1, "", "")
    assert run("-q", "--fail-on", "high", "--fail", "node:wombat")[0] == 0


def test_fail_on_names_what_reached_the_level_and_a_shared_storage_counts_only_if_chosen(run):
    error = " ".join(run("--fail-on", "high")[2].split())
    assert ("(catastrophic, link:0)" in error, "--fail-on high" in error) == (True, True)
    SampleCluster(guests=(SampleGuest("vm:100", "pve2"),), links=2).write(Path("sound"))
    Path("bundle").rename("unused")
    Path("sound").rename("bundle")
    assert run("--fail-on", "high")[0] == 0
    assert run("--fail-on", "high", "--fail", "storage:nas")[0] == 1


@pytest.mark.parametrize("options", [(), ("--fail", "node:backup")])
def test_every_line_fits_a_narrow_terminal_and_commands_stay_valid(run, monkeypatch, options):
    monkeypatch.setenv("COLUMNS", "60")
    _, out, error = run("--fail-on", "high", *options)
    assert max(map(len, (out + error).splitlines())) <= 60
    assert "ha-manager groupset bakery --nodes backup,quokka" in " ".join(out.replace("\\\n", "").split())


def test_accepted_findings_do_not_count_and_get_no_fix_but_other_harm_does(run):
    Path("known.yaml").write_text(
        "- {rule: one-corosync-link, reason: The switch of quokka is ordered.}\n"
        "- {rule: ha-without-another-node, subject: vm:100, reason: This is another guest.}\n"
    )
    code, out, _ = run("--accept", "known.yaml", "--fail-on", "high", "--json", "-")
    document = json.loads(out)
    accepted = [scenario for scenario in document["scenarios"] if scenario["is_accepted"]]
    assert [(scenario["id"], scenario["fixes"]) for scenario in accepted] == [("link:0", [])]
    assert (code, document["scenarios"][0]["id"]) == (1, "node:backup")

    Path("known.yaml").write_text(Path("known.yaml").read_text().replace("vm:100", "vm:101"))
    code, out, _ = run("--accept", "known.yaml", "--fail-on", "high", "--redact")
    assert (code, "one-corosync-link is accepted" in out, PRIVATE.findall(out)) == (0, True, [])
    assert run("--accept", "known.yaml", "--json", "known.yaml")[0] == 2


def test_several_failures_are_one_scenario(run):
    code, out, _ = run("--fail", "node:quokka", "--fail", "reboot:wombat", "--json", "-", "--now", "2026-11-22T09:00Z")
    document = json.loads(out)
    assert (code, document["schema"]) == (0, "pveforensics.whatif/1")
    assert document["generator"]["now"] == "2026-11-22T09:00:00.000Z"
    assert [each["fail"] for each in document["scenarios"]] == [["node:quokka", "reboot:wombat"]]


def test_an_unknown_node_is_a_usage_error_that_respects_redaction(run):
    code, _, error = run("--fail", "node:kwokka")
    assert (code, "backup, quokka and wombat" in error) == (2, True)
    code, _, error = run("--fail", "node:kwokka", "--redact")
    assert (code, PRIVATE.findall(error), "kwokka" in error) == (2, [], False)


def test_a_standalone_node_has_nothing_to_simulate(run):
    Path("bundle/backup/etc/pve/corosync.conf").unlink()
    code, _, error = run()
    assert (code, "no cluster configuration" in error) == (3, True)


def test_a_damaged_file_gives_a_partial_result(run):
    Path("bundle/quokka/syslog.1.gz").write_bytes(b"\x1f\x8b\x08\x00" + b"\xff" * 64)
    code, out, _ = run("--json", "-")
    assert (code, json.loads(out)["complete"]) == (4, False)


@pytest.mark.parametrize("options", [(), ("--fail", "cut:backup", "--fail", "storage:tresor")])
def test_no_output_has_a_private_name_or_counts_as_evidence(run, options):
    code, out, error = run(*options, *FILES, "--redact", "-v")
    assert code == 0
    assert PRIVATE.findall(error) == []
    document = json.loads(Path("w.json").read_text())
    # The keyword `backup` in storage.cfg is no name.
    document["evidence"] = {key: line["text"].replace(",backup", "") for key, line in document["evidence"].items()}
    assert PRIVATE.findall(json.dumps(document) + out + Path("w.md").read_text()) == []
    assert all(map(is_own_output, (out.encode(), *(Path(name).read_bytes() for name in FILES[1::2]))))
    assert run(*options, *FILES, "-q")[0] == 0


def test_the_line_of_a_redacted_post_mortem_has_pseudonyms(tmp_path):
    SampleCluster(CLUSTER.nodes, CLUSTER.guests[:1], links=2).write(tmp_path)
    line = pveforensics.analyze(tmp_path, redact=True).document.next_failure
    assert "stays down" in line.text
    assert PRIVATE.findall(repr(line)) == []


def test_the_function_works_before_and_after_the_package_of_the_same_name_is_imported(tmp_path):
    script = (
        "import sys, pveforensics as pf\n"
        "first = pf.whatif(sys.argv[1], fail='node:quokka')\n"
        "import pveforensics.whatif.schema as schema\n"
        "from pveforensics import whatif\n"
        "assert whatif(sys.argv[1], fail=['node:quokka']).to_json() == first.to_json()\n"
        "assert schema.SCHEMA in first.to_json() and first.to_html() and first.to_markdown()\n"
        "print(first.scenarios[0].guests[0].fate)\n"
    )
    command = [sys.executable, "-P", "-c", script, str(CLUSTER.write(tmp_path))]
    assert subprocess.run(command, capture_output=True, text=True, check=True).stdout == "restarts\n"


def test_the_quoted_part_of_a_long_status_file_does_not_end_within_a_name(tmp_path):
    SampleCluster(nodes=tuple(f"quokka-island-{number}" for number in range(1, 8))).write(tmp_path)
    document = pveforensics.whatif(tmp_path, fail="node:quokka-island-1", redact=True).document
    [line] = [each.text for each in document.evidence.values() if each.path.endswith("manager_status")]
    assert line.endswith('"online",')
