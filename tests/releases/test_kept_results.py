"""Custom rules, filters and accept files give the results for which they were written."""

import hashlib
import json
import shutil

import pytest
from compare_release import HERE, PACK, find_losses, list_cut_runs, print_losses
from release_results import count_results, observe, sum_downtimes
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

    results = count_results(report)
    assert done.returncode == 1
    for name, (_, count) in STEPS_AND_COUNTS.items():
        assert results[f"finding {name}"] == count, name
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
    assert count_results(report)["finding backup-task-hook-failed"] == 1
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


def test_a_start_after_a_lock_timeout_shows_that_the_guest_is_unlocked():
    states = {(state.subject, state.state) for state in recorded_case("shutdown-holds-lock").history.intervals}
    assert ("worked:unlocked:vm:100", "again") in states


def test_a_fault_that_command_output_shows_keeps_its_first_line_as_the_trigger():
    incidents = recorded_case("access-log-owned-by-root", "during").incidents
    assert any("unable to open log file" in incident.trigger for incident in incidents)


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


def outcome(exit_code, **keys):
    report = {"intervals": [], "events": [], "findings": [], **keys}
    return {"exit": exit_code, "error": "Broken.", "results": count_results(report)}


def test_the_comparison_lists_each_loss_once_and_no_gain():
    finding = {"rule": "a", "criticality": "high", "nodes": ["alpha"], "guests": []}
    old = outcome(1, findings=[finding], impact=[{"actor": "root", "duration_s": 0}] * 2)
    new = outcome(0, impact=[{"actor": None, "duration_s": 0, "added": "yes"}])
    assert list(find_losses(old, new)) == [
        "exit code (1 -> 0)",
        "finding a (1 -> 0)",
        "key findings (1 -> 0)",
        "key impact[].actor (1 -> 0)",
        "rows of impact (2 -> 1)",
    ]


def test_a_run_that_fails_in_both_versions_is_no_agreement():
    assert list(find_losses(outcome(2), outcome(2))) == ["the older version failed with exit code 2: Broken."]


def test_a_correction_explains_only_its_own_losses():
    corrections = [{"why": "It was a false alarm.", "results": ["^one/report: finding a "]}]
    assert print_losses(["one/report: finding a (1 -> 0)", "two/report: finding a (1 -> 0)"], corrections) == 1


def test_a_changed_severity_is_listed_although_the_exit_code_is_the_same():
    old, new = outcome(1) | {"severity": "catastrophic"}, outcome(1) | {"severity": "high"}
    assert list(find_losses(old, new)) == ["highest severity (catastrophic -> high)"]


@pytest.mark.parametrize(
    ("periods", "losses"),
    [
        ([60], ["unplanned downtime of vm:100 (150 s -> 60 s)"]),
        ([60, 90, 30], ["unplanned downtime of vm:100 (150 s -> 180 s)"]),
        ([151], []),
    ],
)
def test_a_lost_or_added_period_of_a_guest_is_listed(periods, losses):
    def with_downtimes(lengths_s):
        rows = [{"guest": "vm:100", "planned": False, "duration_s": seconds} for seconds in lengths_s]
        return outcome(0) | {"downtimes": sum_downtimes({"downtimes": rows})}

    assert list(find_losses(with_downtimes([60, 90]), with_downtimes(periods))) == losses


def test_a_new_recovery_is_listed():
    old, new = (outcome(0) | {"statuses": {"the report": status}} for status in ("ongoing", "recovered"))
    assert list(find_losses(old, new)) == ["status of the report (ongoing -> recovered)"]


def test_a_repaired_fault_is_also_rated_without_the_earlier_logs_and_before_its_repair():
    bundle = recording_path("nas-dies")
    whole = observe(["analyze", bundle, "--json", "report.json", "--no-logs", "--jobs", "1"])
    (_, since), (_, until) = list_cut_runs({"nas": bundle, "unselected": bundle}, {"nas/report": whole})
    assert "2026-12-30T09:20:00" < since[since.index("--since") + 1] < "2026-12-30T09:30:00"
    assert observe(since)["statuses"]["the report"] == "recovered"
    assert "2026-12-30T09:33:48" < until[until.index("--until") + 1] < "2026-12-30T09:36:02"
    assert observe(until)["severity"] == "high"
    assert (whole["statuses"]["the report"], whole["statuses"]["vm:810"]) == ("recovered", "running")
