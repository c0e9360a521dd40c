"""The impact level follows from what happened to the guests, whatever the severity of the findings."""

import pytest
from msgspec.structs import replace
from small_cases import account, downtime, finding, line, rebooted, reset

from pveforensics.case.document import make_document
from pveforensics.migration.summaries import complete_summary
from pveforensics.model import Criticality, FailureHarm, GuestEffect, Headline, RuleTraits
from pveforensics.rulepack.vocabulary import SERVICES
from pveforensics.summary.stored_incidents import lead_with_time


def rating(case):
    return case.summary.impact_level, case.summary.impact_reason


def fence(*intervals):
    fenced = reset(criticality=Criticality.CATASTROPHIC)
    return account(fenced, intervals=intervals, nodes=[rebooted("alpha")])


@pytest.mark.parametrize(
    ("guests", "seconds", "level"), [(1, 80, "minor"), (4, 899, "minor"), (5, 80, "major"), (1, 900, "major")]
)
def test_a_fence_is_rated_by_the_number_of_guests_and_their_downtime(guests, seconds, level):
    case = fence(*(span for number in range(guests) for span in downtime(f"vm:{100 + number}", 600, 600 + seconds)))
    assert (case.summary.impact_level, case.summary.severity) == (level, Criticality.CATASTROPHIC)
    assert [incident.impact_level for incident in case.summary.incidents] == [level]


def test_a_restart_from_an_older_replica_is_major():
    case = fence(*downtime("vm:100", 600, 680, data_age_s="300"))
    assert (case.summary.impact_level, [row.data_age_s for row in case.impact]) == ("major", [300])
    assert "5 min" in case.summary.impact_reason


def test_a_fence_without_a_sign_of_its_guests_is_unknown():
    assert fence().summary.impact_level == "unknown"


def test_a_guest_that_is_still_unreachable_is_critical():
    cut = finding(end=None, class_="network_failure", guests=("vm:100",), impact=GuestEffect("unreachable"))
    level, reason = rating(account(cut))
    assert (level, "unreachable" in reason) == ("critical", True)


@pytest.mark.parametrize(("end", "level"), [(None, "major"), (660, "minor")])
def test_failing_replication_is_major_while_it_lasts(end, level):
    assert account(finding(end=end, class_="replication_failure")).summary.impact_level == level


def test_a_link_that_flapped_within_the_logs_has_no_impact():
    summary = account(finding(rule="flapping-link", class_="network_failure")).summary
    assert summary.impact_level == "none"


def test_a_report_without_a_failure_shows_a_serious_risk():
    lines = (line("alpha", None, "corosync.conf"),)
    keys = {"class_": "misconfiguration", "evidence": lines, "headline": Headline(says="has no QDevice")}
    risk = finding(start=None, end=None, severity_reason="one failure stops the cluster", **keys)
    summary = account(risk).summary
    assert "alpha has no QDevice" in summary.headline
    assert (summary.impact_level, summary.severity) == ("none", "high")
    assert summary.severity_reason == "one failure stops the cluster"


@pytest.mark.parametrize(("unit", "level"), [("pve-cluster", "major"), ("spiceproxy", "unknown")])
def test_a_general_service_failure_is_rated_by_its_unit(unit, level):
    failed = finding(end=None, class_="service_failure", subject=f"service:{unit}@alpha")
    assert rating(account(failed))[0] == level


@pytest.mark.parametrize(
    ("class_", "rule", "level"),
    [
        ("replication_divergence", "any-rule", "critical"),
        ("ha_replication_mismatch", "came-back-with-old-data", "critical"),
        ("ha_replication_mismatch", "runs-from-left-over-disk", "major"),
    ],
)
def test_only_data_that_replication_is_about_to_overwrite_is_critical(class_, rule, level):
    old_data = finding(end=None, class_=class_, rule=rule, guests=("vm:105",), impact=GuestEffect("data_lost"))
    found, reason = rating(account(old_data))
    assert found == level
    assert ("at risk of being overwritten" in reason) is (level == "critical")


@pytest.mark.parametrize("service", SERVICES)
def test_any_rule_can_say_what_it_interrupts(service):
    level, reason = rating(account(finding(end=None, class_="service_failure", traits=RuleTraits(interrupts=service))))
    assert level == "major"
    assert f"affects {service}" in reason.lower()


def test_the_harm_that_a_custom_rule_declares_survives_in_its_stored_report():
    damage = finding(end=None, class_="storage_failure", traits=RuleTraits(harm=FailureHarm.DAMAGES_DATA))
    stored = make_document(account(damage))
    assert rating(lead_with_time(stored, damage.start.iso())) == rating(stored)
    assert stored.summary.impact_level == "critical"


def test_a_report_without_impact_levels_is_rated_by_the_shipped_rules():
    stored = make_document(account(finding(end=None, class_="storage_failure", rule="filesystem-damaged")))
    older = replace(stored, summary=replace(stored.summary, impact_level="", impact_reason=""))
    assert rating(complete_summary(older)) == rating(stored)
    assert stored.summary.impact_level == "critical"
