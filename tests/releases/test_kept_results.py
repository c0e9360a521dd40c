"""Custom rules, filters and accept files give the results for which they were written."""

import hashlib
import json
import shutil
from collections import Counter

import pytest
from compare_release import HERE
from release_results import PACK
from support.command_line import run
from support.recordings.index import recording_path
from support.recordings.repaired_recordings import recorded_case

AGENT_LOG = HERE / "samples/own-agent"
HOOK_ERROR = "hookscript error for 100 on pre-start: command '/opt/gate --site=eastwing' failed: exit code 1"
WARNING = "as: it, event: chiller_warning"
STEPS_AND_COUNTS = {
    "equal": (f"{{{WARNING}, where: {{text: unit=north pump=stalled}}}}", 1),
    "negated": (f"{{{WARNING}, where: {{text: {{lacks: pump=tested}}}}}}", 1),
    "as-shown": (f"{{{WARNING}, where: {{text: {{contains: 'pump=[withheld]'}}}}}}", 2),
    "repeated": (
        f"{{{WARNING}}}, {{as: again, event: chiller_warning, count: 2, where: {{text: '{{it.fields.text}}'}}}}",
        0,
    ),
    "of-state": ("{as: it, state: task.failed, where: {error: {contains: site=eastwing}}}", 1),
}


def analyze(folder, *arguments):
    done = run("analyze", *arguments, "-o", "r.html", "--json", "r.json", "--jobs", "1", cwd=folder)
    assert done.returncode in (0, 1), done.stderr
    return done, json.loads((folder / "r.json").read_text())


def count_rules(report):
    return Counter(finding["rule"] for finding in report["findings"])


def test_a_rule_tests_what_was_logged_and_shows_none_of_it(tmp_path):
    pack = shutil.copytree(PACK, tmp_path / "pack")
    texts = "title: Title\nsummary: '{it.quote}'\nwhy: Why\nclass: hardware_error\ncriticality: low\nconfidence: 0.9\n"
    for name, (steps, _) in STEPS_AND_COUNTS.items():
        (pack / f"findings/hardware_error/{name}.yaml").write_text(f"id: {name}\n{texts}find: [{steps}]\n")
    bundle = shutil.copytree(AGENT_LOG, tmp_path / "bundle")
    task = "<root@pam> end task UPID:alpha:00000100:00000100:69B4BA54:qmstart:100:root@pam:"
    with (bundle / "alpha/syslog").open("a") as log:
        log.write(f"2026-03-14T02:31:01+01:00 alpha pvedaemon[9]: {task} {HOOK_ERROR}\n")

    done, report = analyze(tmp_path, bundle, "--rules", pack, "--fail-on", "high")

    results = count_rules(report)
    assert done.returncode == 1
    for name, (_, count) in STEPS_AND_COUNTS.items():
        assert results[name] == count, name
    outputs = done.stdout + json.dumps(report) + (tmp_path / "r.html").read_text()
    assert "=stalled" not in outputs
    assert "eastwing" not in outputs


def test_a_sample_may_state_the_logged_value_of_a_field(tmp_path):
    done = run("rules", "test", PACK, cwd=tmp_path)
    assert done.returncode == 0, done.stdout + done.stderr


@pytest.mark.parametrize("rows", [["--all"], ["--rules", PACK]], ids=["lines", "events"])
def test_grep_selects_by_withheld_text(tmp_path, rows):
    (row,) = run(
        "timeline", AGENT_LOG, *rows, "--grep", "pump=stalled", "--jobs", "1", cwd=tmp_path
    ).stdout.splitlines()
    assert "pump=[withheld] (sensor 4)" in row


@pytest.mark.parametrize(("subject", "exit_code"), [("alpha", 0), ("121", 1)])
def test_an_accept_entry_covers_the_rules_that_were_split_from_its_own(tmp_path, subject, exit_code):
    (tmp_path / "ok.yaml").write_text(f"- {{rule: backup-task-failed, subject: {subject}, reason: known}}\n")
    done, report = analyze(tmp_path, HERE / "samples/backup-hook", "--accept", "ok.yaml", "--fail-on", "low")
    assert count_rules(report)["backup-task-hook-failed"] == 1
    assert done.returncode == exit_code


@pytest.mark.parametrize(
    ("recording", "rules", "remaining"),
    [
        ("access-log-owned-by-root", ["daemon-reports-error"], set()),
        ("shutdown-holds-lock", ["lock-file-timeout", "task-failed"], set()),
        ("idmap-not-delegated", ["guest-start-failed"], {"guest-start-failed"}),
    ],
)
def test_an_accept_file_covers_an_outage_only_if_no_guest_failed(tmp_path, recording, rules, remaining):
    (tmp_path / "ok.yaml").write_text("".join(f"- {{rule: {rule}, reason: known}}\n" for rule in rules))
    _, report = analyze(tmp_path, recording_path(f"{recording}-after"), "--accept", "ok.yaml", "--no-logs")
    counted = (
        finding for finding in report["findings"] if not finding["accepted"] and finding["criticality"] != "info"
    )
    assert {finding["rule"] for finding in counted if finding["class"] != "misconfiguration"} == remaining


def test_an_accepted_failure_of_a_backup_stays_accepted_when_its_task_reports_it(tmp_path):
    (tmp_path / "ok.yaml").write_text("- {rule: guest-backup-failed, subject: 955, reason: known}\n")
    _, report = analyze(tmp_path, recording_path("backup-killed"), "--accept", "ok.yaml", "--no-logs")
    failures = [finding for finding in report["findings"] if finding["rule"] == "backup-task-failed"]
    assert len(failures) == 2
    assert all(finding["accepted"] for finding in failures)


def test_a_start_after_a_lock_timeout_shows_that_the_guest_is_unlocked():
    states = {(state.subject, state.state) for state in recorded_case("shutdown-holds-lock").history.intervals}
    assert ("worked:unlocked:vm:100", "again") in states


def test_an_interrupted_backup_is_still_due_after_its_guest_has_recovered():
    assert [repair.procedure for repair in recorded_case("network-edit").repairs] == ["repeat-backups"]


def test_a_line_that_an_older_collection_script_split_is_read_whole(tmp_path):
    status = tmp_path / "bundle/alpha/commands/systemctl-status.txt"
    status.parent.mkdir(parents=True)
    status.write_text(
        "### [alpha] systemctl status pve-cluster pvescheduler ###\n# began 2026-03-14T02:20:00+0000, limit 20 s\n"
        "Unit corosync.service could not be found.\n"
        "Mar 14 02:10:00 alpha pmxcfs[9]: [status] notice: node loUnit pvescheduler.service could not be found.\n"
        "st quorum\n"
    )
    _, report = analyze(tmp_path, "bundle")
    assert [line["line"] for line in report["evidence"].values() if line["text"].endswith("node lost quorum")] == [4]
    assert report["sources"][0]["sha256"] == hashlib.sha256(status.read_bytes()).hexdigest()
