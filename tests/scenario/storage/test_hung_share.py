"""Variations of a recording in which a share hangs during a backup, while the API lists it as available."""

import re

import pytest
from support.bundles.storage_logs import CFG, END, analyzed, polls
from support.checks.case_facts import found_status, main_failure
from support.checks.invariants import find_contradictions
from support.recordings.index import recording_path
from support.recordings.unpacking import unpack

from pveforensics.model import Options
from pveforensics.model.scope import CheckedArea
from pveforensics.pipeline import analyze
from pveforensics.rulepack import load_pack

JOURNAL = "var/log/journal.txt"
SIGNS = {
    "errors": (JOURNAL, r".*pvestatd.*(?:synology|got timeout).*\n"),
    "lookup": ("commands/referenced-paths.txt", r".*state=timeout.*\n"),
    "waiting": ("commands/processes.txt", r".*request_wait_answer.*\n"),
    "last report": ("etc/pve/.rrd", r".*/synology:.*\n"),
}


@pytest.fixture(scope="module")
def pack():
    return load_pack()


@pytest.fixture
def node(tmp_path):
    return unpack(recording_path("share-hangs-in-backup"), tmp_path) / "pve1"


def replace_in(path, pattern, new=""):
    text, count = re.subn(pattern, new, path.read_text())
    assert count
    path.write_text(text)


def analyze_with_signs(node, pack, *signs):
    replace_in(node / "commands/systemctl-status.txt", SIGNS["errors"][1])  # This repeats the journal.
    for name, (path, pattern) in SIGNS.items():
        if name not in signs:
            replace_in(node / path, pattern)
    case = analyze([str(node)], pack, Options(logs=False, jobs=1))
    assert find_contradictions(case) == []
    return case


@pytest.mark.parametrize("sign", ["errors", "lookup", "last report"])
def test_each_sign_outranks_the_cached_status(node, pack, sign):
    case = analyze_with_signs(node, pack, sign)
    assert found_status(case) != "no_failure"
    assert "storage" in case.summary.headline.lower()


def test_without_any_sign_the_cached_status_counts(node, pack):
    assert analyze_with_signs(node, pack).summary.status == "no_failure"


def test_an_error_of_the_startup_leaves_a_cached_status_undecided(node, pack):
    replace_in(node / JOURNAL, r".*T13:22:.*pvestatd.*synology.*\n")
    (node / "etc/pve/.rrd").unlink()
    case = analyze_with_signs(node, pack, "errors", "last report")
    assert case.summary.status == "no_failure"
    assert CheckedArea.STORAGES in case.history.scope.unchecked


def test_a_lookup_that_times_out_while_a_process_waits_is_a_hang(node, pack):
    case = analyze_with_signs(node, pack, "lookup", "waiting")
    assert case.summary.status == "ongoing"
    assert (main_failure(case).rule, main_failure(case).subject) == ("storage-hangs", "storage:synology@pve1")


def test_a_backup_to_another_storage_is_not_said_to_hang(node, pack):
    for log in (
        node / JOURNAL,
        node / "commands/systemctl-status.txt",
        *node.glob("var/log/pve/tasks/*/*6B33B3D5:vzdump:*"),
    ):
        replace_in(log, "--storage synology", "--storage local")
    headline = analyze_with_signs(node, pack, "errors").summary.headline
    assert "synology" in headline
    assert "CT 200" not in headline


@pytest.mark.parametrize(
    ("times", "is_clear"), [(("21:20", "21:30", "21:40"), True), (("22:20", "22:30", "22:40"), False)]
)
def test_the_startup_excuses_an_error_only_if_it_stops(node, pack, times, is_clear):
    message = "pve1 pve-firewall[430]: unable to frobnicate the rules: fatal error"
    added = [f"2026-12-29T13:{time}.000000+0000 {message}" for time in times]
    lines = sorted((*(node / JOURNAL).read_text().splitlines(), *added), key=lambda line: line[:26])
    (node / JOURNAL).write_text("\n".join(lines) + "\n")
    case = analyze_with_signs(node, pack)
    assert case.summary.status == "no_failure"  # The message is unknown, and nothing shows an effect.
    assert any("frobnicate" in line.text for finding in case.background for line in finding.evidence) is not is_clear


def test_each_share_of_a_hung_server_is_repaired_once():
    shares = "".join(f"nfs: {name}\n\tserver 192.0.2.3\n\texport /{name}\n\tcontent backup\n\n" for name in ("a", "b"))
    errors = [line for name in ("a", "b") for line in polls(f"storage '{name}' is not online", 5000, END)]
    hang = [(second, "kernel: nfs: server 192.0.2.3 not responding, still trying") for second in (5010, 5900)]
    (repair,) = analyzed(*errors, *hang, files={CFG: shares}).repairs
    assert repair.goal.endswith(" storages a and b on alpha.")
