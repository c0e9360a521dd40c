"""Outages that are minutes apart. `tests/fixtures/recordings/several-outages/README.md` says what happened."""

import pytest
from support.recordings.index import recording_path
from support.shared_cases import recording_case

from pveforensics.model import NodeEndQuery, Options
from pveforensics.pipeline import analyze
from pveforensics.rulepack import load_pack

ARCHIVE = recording_path("seven-outages")


@pytest.fixture(scope="module")
def case():
    """The report that pve3 mails after its reboot."""
    return analyze([str(ARCHIVE)], load_pack(examples=False), Options(lead=(NodeEndQuery("pve3", 0),)))


def incident_at(case, minute):
    (incident,) = (entry for entry in case.summary.incidents if entry.start and f"T{minute}" in entry.start.iso())
    return incident


def findings_at(case, minute):
    (incident,) = (incident for incident in case.incidents if incident.id == incident_at(case, minute).incident)
    return {finding.rule: finding for finding in case.findings if finding.id in incident.findings}


@pytest.mark.parametrize(
    ("minute", "rule", "vmids", "first_error"),
    [
        ("04:17", "node-cut-off", {100, 103, 200, 201}, "04:16:02"),
        ("04:25", "recovery-without-node", {104, 105, 106}, "04:25:25"),
        ("04:35", "self-fence", {104, 105, 106}, "04:34:37"),
        ("04:39", "not-recovered-while-disarmed", {100, 103, 200, 201}, "04:40:00"),
        ("04:48", "running-on-two-nodes", set(), "04:47:3"),
        ("04:52", "started-without-its-disk", {101, 102, 106, 202}, "04:52:44"),
    ],
)
def test_each_outage_has_its_own_findings_guests_and_first_error(case, minute, rule, vmids, first_error):
    key = incident_at(case, minute).incident
    rows = [row for row in case.impact if row.incident == key and row.effect == "down"]
    lines = (line for excerpt in case.log_excerpts if excerpt.incident == key for line in excerpt.lines)
    assert rule in findings_at(case, minute)
    assert {int(row.guest[3:]) for row in rows} == vmids
    has_relapse = minute == "04:52"
    assert any(len(row.total.periods) > 1 for row in rows) is has_relapse
    assert any(first_error in line.at.iso() for line in lines if not line.routine)


def test_only_the_last_fault_is_not_recovered(case):
    failures = (incident for incident in case.summary.incidents if incident.category in ("outage", "warning"))
    assert [failure for failure in failures if failure.status != "recovered"] == [incident_at(case, "04:52")]


def test_the_report_after_a_reboot_leads_with_that_reboot(case):
    assert case.summary.incident == incident_at(case, "04:35").incident


def test_the_age_of_lost_data_is_an_upper_bound(case):
    (age_s,) = (row.data_age_s for row in case.impact if row.data_age_s)
    assert 182 <= age_s <= 192


def test_a_job_without_a_common_snapshot_is_not_said_to_overwrite_data(case):
    assert "overwrites" not in findings_at(case, "04:52")["came-back-with-old-data"].summary


def test_one_changed_host_key_is_one_incident(case):
    assert findings_at(case, "04:32").keys() == {"target-key-unknown", "migration-failed", "migration-fails"}


def test_a_link_is_up_when_its_peer_has_joined(case):
    assert all(state.end for state in case.history.intervals if state.subject.startswith("link:"))


def test_neither_the_cluster_join_nor_our_own_lines_are_errors(case):
    assert not case.unexplained


def test_a_failed_recovery_is_shown_on_the_lost_node_instead_of_the_ha_master(case):
    assert incident_at(case, "04:25").nodes == ("pve3",)


def test_a_failed_start_in_the_first_of_two_outages_is_not_in_the_headline_of_both():
    headline = recording_case("seven-outages").summary.headline
    assert "twice" in headline
    assert "could not start" not in headline
    assert "has newer data on pve2" in headline
