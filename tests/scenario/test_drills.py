"""Outages and healthy setups from the lab. `tests/fixtures/recordings/README.md` explains their labels."""

import pytest
from support.checks.case_facts import leading_impact, leading_incident, leading_rows, listed_row, time_of_day
from support.recordings.drill_recordings import DrillFacts, drill_names, first_screen, read_drill
from support.shared_cases import recording_case


@pytest.mark.parametrize("name", drill_names())
def test_the_report_has_the_facts_of_the_drill(name):
    drill, case = read_drill(name), recording_case(name)
    facts = DrillFacts(case)

    assert {key: getattr(facts, key) for key in drill.facts} == drill.facts
    for key, items in drill.includes.items():
        for item in items:
            assert item in getattr(facts, key), key
    for key, items in drill.excludes.items():
        assert [item for item in items if item in getattr(facts, key)] == [], key
    # The absence of a rule that does not exist would prove nothing.
    assert set(drill.excludes.get("rules", ())) <= {check.rule for check in case.checks}
    assert _missing_steps(case, drill.response) == []


def _missing_steps(case, expected):
    """Return the labeled steps that the response lacks or has out of order."""
    remaining = iter(leading_incident(case).response if expected else ())
    return [
        (at, result, name)
        for at, result, name in expected
        if not any((time_of_day(step.at), step.result) == (at, result) and name in step.text for step in remaining)
    ]


@pytest.mark.parametrize("name", [name for name in drill_names() if read_drill(name).screen or read_drill(name).never])
def test_the_first_screen_has_the_names_and_commands_of_the_drill(name):
    drill, screen = read_drill(name), first_screen(name)
    for text in drill.never:
        assert text not in screen
    remainder = screen
    for text in drill.screen:
        assert text in remainder
        remainder = remainder.partition(text)[2]


@pytest.mark.parametrize(
    ("name", "bystander"), [("bridge-port-corrected-by-reload", "CT 201"), ("hosts-entry-restored", "pve-guests")]
)
def test_a_bystander_is_no_step_of_the_repair(name, bystander):
    steps = leading_incident(recording_case(name)).response
    assert steps
    assert [step.text for step in steps if bystander in step.text] == []


def test_a_node_is_guarded_once_by_a_repair_that_the_others_require():
    save, *others = recording_case("collected-before-fence").repairs
    guards = [repair.id for repair in (save, *others) for step in repair.steps if step.command == "pvesr list"]
    assert guards == [save.id]
    assert [save.id in repair.requires for repair in others if not repair.alternative_to] == [True, True, True]


def test_the_chain_is_checked_before_a_firewall_rule_is_added():
    (repair,) = recording_case("nftables-without-web-port").repairs
    commands = [(step.role, step.command.split()[:3]) for step in repair.steps if step.command]
    assert commands == [("check", ["nft", "list", "chain"]), ("change", ["nft", "insert", "rule"])]


def test_a_repair_ends_its_incident_although_the_node_soon_failed_again():
    incidents = recording_case("restart-without-authkey").summary.incidents
    (fence,) = (incident for incident in incidents if incident.kind == "self-fence")
    assert "authkey" in fence.cause.text
    assert fence.cause.basis == "linked"
    assert [step.result for step in fence.response if "authkey" in step.text] == ["prepared"]
    assert "10:45:30" <= time_of_day(fence.response[-1].at) < "10:45:40"


def test_only_the_guest_that_ha_recovered_is_credited_to_ha():
    case = recording_case("manual-recovery")
    moved = {outage.guest: outage.was_moved_by_hand for outage in case.guest_outages if outage.node_before == "pve3"}
    assert moved == {"ct:200": False, "ct:202": True, "vm:101": True}
    rows = leading_impact(case).values()
    assert [row.guest for row in rows if row.restarted_by == "ha"] == ["ct:200"]
    assert [row.guest for row in rows if row.data_age_s is not None] == ["ct:202"]
    (rollback,) = (finding for finding in case.findings if finding.rule == "newer-data-set-aside")
    assert rollback.guests == ("ct:202",)
    assert "HA" not in rollback.summary.split()


def test_services_that_were_killed_together_are_one_incident():
    case = recording_case("manual-recovery")
    crashes = {finding.id for finding in case.findings if finding.rule == "daemon-crashed"}
    assert [len(own) for incident in case.incidents if (own := crashes.intersection(incident.findings))] == [2]


def test_the_key_rows_of_a_fence_leave_out_the_quorum_losses_that_passed():
    case = recording_case("link-flaps-then-stays-down")
    losses = {finding.id for finding in case.findings if finding.rule == "lost-quorum"}
    key_rows = [row for row in case.story if row.key and row.incident == case.summary.incident]
    times = [time_of_day(row.at) for row in key_rows if row.finding in losses]
    assert [at for at in times if at < "13:28:55"] == ["13:28:01"]


def test_a_fence_of_one_node_is_no_repeat_of_a_failed_switch():
    case = recording_case("corosync-switch-rebooted")
    resets = [row.subject for row in leading_rows(case) if row.subject.startswith("node:")]
    assert sorted(resets) == ["node:pve1"] * 2 + ["node:pve2"] * 2


def test_nodes_that_were_stopped_one_after_another_do_not_share_one_time():
    stops = listed_row(recording_case("two-nodes-shut-down"), "pve2", "pve3", "within 13 s")
    assert time_of_day(stops.at) == "17:06:36"
