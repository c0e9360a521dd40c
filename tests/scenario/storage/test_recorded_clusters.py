"""Bundles of a cluster with real ZFS. `tests/fixtures/recordings/replication/README.md` says what happened."""

import msgspec
import pytest
from msgspec.structs import replace
from support.checks.case_facts import missing_from, rules_told_by_headline
from support.recordings.index import RECORDINGS, recording_path
from support.shared_cases import recording_case

from pveforensics.case.document import case_document
from pveforensics.case.schema import Document
from pveforensics.compare.document import make_comparison
from pveforensics.compare.reports import ComparedReport
from pveforensics.pipeline import analyze
from pveforensics.rulepack import load_pack

NAMES = sorted(name for name, recording in RECORDINGS.items() if recording.lab == "pve8-zfs")
COLLECTED = [name for name in NAMES if RECORDINGS[name].form == "collected"]
PACK = load_pack((), examples=False)


@pytest.mark.parametrize("name", NAMES)
def test_no_file_is_taken_for_damaged(name):
    case = recording_case(name)
    assert [problem for problem in case.not_read if problem.damage] == []
    assert case.complete


@pytest.mark.parametrize("name", COLLECTED)
def test_a_vacuumed_journal_does_not_begin_with_a_boot(name):
    boots = {(boot.node, boot.start.iso()[11:19]) for boot in recording_case(name).history.boots}
    first_boots = {(node, "12:11:07") for node in ("pve1", "pve2", "pve3")}
    assert boots - {("pve1", "12:24:52")} == first_boots


def test_a_healthy_cluster_has_no_failure():
    case = recording_case("healthy-cluster")
    assert case.summary.status == "no_failure"
    assert [finding.rule for finding in case.findings if finding.class_ == "evidence_gap"] == []


@pytest.mark.parametrize("name", ["fenced-newer-data-on-old-node", "fenced-newer-data-pvereport"])
def test_only_the_isolated_node_went_down(name):
    findings = recording_case(name).findings
    (reset,) = (finding for finding in findings if finding.class_ in ("fencing", "unclean_boot"))
    assert (reset.rule, reset.nodes, reset.causes[0].cause) == ("self-fence", ("pve1",), "network")


def rules_of(name):
    return {finding.rule for finding in recording_case(name).findings}


def advised_commands(name):
    return [step.remedy.command for step in recording_case(name).steps]


@pytest.mark.parametrize("name", ["fenced-newer-data-on-old-node", "fenced-newer-data-pvereport"])
def test_the_newest_data_is_protected_from_the_run_back(name):
    assert "came-back-with-old-data" in rules_told_by_headline(recording_case(name))
    assert missing_from(recording_case(name).summary.headline, "VM 100 (web)", "replication") == []
    assert "pvesr disable 100-0" in advised_commands(name)
    assert "pvesr schedule-now 100-0" not in advised_commands(name)


def test_the_journals_alone_show_that_the_newest_data_is_on_the_old_node():
    journals = sorted(recording_path("fenced-newer-data-pvereport").glob("*-journal.txt"))
    case = analyze([str(path) for path in journals], PACK)
    (at_risk,) = (finding for finding in case.findings if finding.rule == "came-back-with-old-data")
    assert (at_risk.jobs, at_risk.id in case.at_end.ongoing) == (("100-0",), True)


def test_hours_of_silence_do_not_show_what_became_of_the_newest_data(tmp_path):
    for journal in recording_path("fenced-newer-data-pvereport").glob("*-journal.txt"):
        node = journal.name.partition("-")[0]
        later = (f"Dec 26 {hour}:00:01 {node} CRON[77]: (root) CMD (true)\n" for hour in (14, 15, 16))
        (tmp_path / journal.name).write_text(journal.read_text() + "".join(later))
    assert analyze([str(tmp_path)], PACK).summary.status == "unknown"


def test_no_data_is_at_risk_after_replication_has_run_back():
    assert "came-back-with-old-data" not in rules_of("risk-after-an-old-recovery")
    assert "pvesr disable 100-0" not in advised_commands("risk-after-an-old-recovery")


def test_the_last_line_of_a_replication_log_does_not_limit_the_data_loss():
    # The replica is from 12:22:02, and that log ends at 12:22:29. The node ran until 12:24:38 and booted at 12:24:52.
    intervals = recording_case("risk-after-an-old-recovery").history.intervals
    assert [interval.fields["data_age_s"] for interval in intervals if "data_age_s" in interval.fields] == ["170"]


def test_a_replica_without_a_snapshot_has_diverged_but_was_not_modified():
    rules = rules_of("snapshot-destroyed-on-target")
    assert "replica-diverged" in rules
    assert "replica-was-written-to" not in rules


def test_a_repaired_replica_has_recovered():
    summary = recording_case("divergence-repaired").summary
    assert (summary.status, recording_case("snapshot-destroyed-on-target").summary.status) == ("recovered", "ongoing")


@pytest.mark.parametrize("has_old_logs", [True, False])
def test_the_comparison_shows_the_repair(has_old_logs):
    old, new = (
        msgspec.convert(case_document(recording_case(name)), Document)
        for name in ("snapshot-destroyed-on-target", "divergence-repaired")
    )
    if not has_old_logs:
        new = replace(new, findings=[finding for finding in new.findings if finding.kind == "state"])
    rows = make_comparison(ComparedReport(old, "old"), ComparedReport(new, "new")).rows
    assert {row.rule: row.status for row in rows if row.status != "still_there"} == {
        "no-common-snapshot": "repaired",
        "replica-diverged": "repaired",
        "job-failing-by-state": "repaired",
    }


def test_a_repaired_replica_leaves_nothing_to_change():
    case = recording_case("divergence-repaired")
    repaired = [finding for finding in case.findings if finding.class_ == "replication_divergence"]
    assert repaired
    assert {remedy.step for finding in repaired for remedy in finding.remedies} <= {"look"}


def test_the_repair_says_when_replication_overwrites_the_newest_data():
    first_step = recording_case("fenced-newer-data-on-old-node").repairs[0].steps[0]
    assert "2026-12-26 12:31:01" in first_step.text
