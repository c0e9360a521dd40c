"""A return that nothing logs is dated no earlier than the bundle allows, and is not left to a bystander."""

from pathlib import Path

from support.checks.case_facts import leading_incident, leading_rows, listed_row, listed_rows
from support.recordings.unpacking import unpack
from support.shared_cases import shared_case

from pveforensics.case.document import make_document
from pveforensics.model.outages import LONGEST_RETRY_US

EPISODES = Path(__file__).parents[2] / "drills/episodes/customers-3"


def episode(name):
    return shared_case(EPISODES / name / "cluster.tgz")


def test_silence_shows_that_a_job_works_only_after_its_retry_was_due(tmp_path):
    unpack(EPISODES / "08-replica-snapshot-held/cluster.tgz", tmp_path)
    target = tmp_path / "inari/syslog"
    target.write_text("".join(line for line in target.read_text().splitlines(keepends=True) if " sshd" not in line))
    case = shared_case(tmp_path)
    (row,) = leading_rows(case)
    outcome = leading_incident(case).outcome
    assert (outcome.status, outcome.end_bound) == ("recovered", "latest")
    assert outcome.end.us - row.start_us > LONGEST_RETRY_US
    assert not row.duration_s
    assert not any("succeeded_at" in interval.fields for interval in case.history.intervals)


def test_the_return_of_the_qdevice_is_listed_before_the_quorum_that_it_restored():
    case = episode("04-qdevice-dead-in-maintenance")
    rows = listed_rows(case)
    assert rows.index(listed_row(case, "reached the QDevice")) + 1 == rows.index(listed_row(case, "regained quorum"))


def test_a_later_boot_does_not_make_a_departure_a_reboot():
    assert listed_rows(episode("04-qdevice-dead-in-maintenance"), "pmx-a", "rebooted") == []


def test_the_impact_of_a_slow_backup_in_stop_mode_follows_from_its_downtime():
    bundles = sorted((EPISODES / "05-stop-mode-job-in-office-hours").glob("*.t*"))
    document = make_document(shared_case(*bundles, at="Tuesday 09:15", ended="09:20", outages=("411",)))
    assert document.summary.impact_level == "minor"
    assert [row.effect for row in document.impact if row.guest == "ct:411"] == ["down"]
