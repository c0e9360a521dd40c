"""Outages and healthy setups from the lab. `fixtures/drills/README.md` says how they were recorded."""

import pytest
from drill_recordings import archive_of, drill_names, read_drill
from invariants import find_contradictions
from shared_cases import shared_case

from pveforensics.case.document import make_document
from pveforensics.report.terminal import terminal_answer


@pytest.mark.parametrize("name", drill_names())
def test_the_first_screen_explains_the_drill(name):
    drill = read_drill(name)
    case = shared_case(archive_of(name))
    document = make_document(case)
    screen = " ".join(terminal_answer(document, width=100).split())
    guests_out = {row.guest for row in document.at_end.guests if row.state in ("down", "hung")}
    guests_out |= {row.guest for row in document.impact if row.ongoing and row.effect == "unreachable"}

    assert document.summary.status == drill.status
    assert guests_out == drill.guests_out
    for phrase in drill.headline:
        assert phrase in document.summary.headline
    for phrase in drill.never:
        assert phrase not in screen
    remainder = screen
    for phrase in drill.screen:
        assert phrase in remainder
        remainder = remainder.partition(phrase)[2]
    assert find_contradictions(case) == []


def test_refused_connections_end_with_the_restart_of_pmxcfs():
    problems = shared_case(archive_of("collected-before-fence")).summary.other_problems
    assert [problem.text for problem in problems] == []


def test_a_node_is_guarded_once_by_a_repair_that_the_others_require():
    save, *others = shared_case(archive_of("collected-before-fence")).repairs
    guards = [repair.id for repair in (save, *others) for step in repair.steps if step.command == "pvesr list"]
    assert guards == [save.id]
    assert [save.id in repair.requires for repair in others] == [True, True]


def test_the_chain_is_checked_before_a_firewall_rule_is_added():
    (repair,) = shared_case(archive_of("nftables-without-web-port")).repairs
    commands = [(step.role, step.command.split()[:3]) for step in repair.steps if step.command]
    assert commands == [("check", ["nft", "list", "chain"]), ("change", ["nft", "insert", "rule"])]


def test_a_repair_ends_its_incident_although_the_node_soon_failed_again():
    incidents = make_document(shared_case(archive_of("restart-without-authkey"))).summary.incidents
    (fence,) = (incident for incident in incidents if "reset by its watchdog" in incident.headline)
    assert "authkey was missing" in fence.cause.text
    assert [step.result for step in fence.response if "authkey" in step.text] == ["prepared"]
    assert "The fault was likely in" not in str(fence)
    assert fence.response[-1].at.startswith("2026-12-29T10:45:3")


def test_only_the_guest_that_ha_recovered_is_credited_to_ha():
    case = shared_case(archive_of("manual-recovery"))
    moved = {outage.guest: outage.was_moved_by_hand for outage in case.guest_outages if outage.node_before == "pve3"}
    assert moved == {"ct:200": False, "ct:202": True, "vm:101": True}
    (rollback,) = (finding for finding in case.findings if finding.rule == "newer-data-set-aside")
    assert rollback.summary.startswith("An administrator recovered CT 202")


def test_services_that_were_killed_together_are_one_incident():
    case = shared_case(archive_of("manual-recovery"))
    crashes = {finding.id for finding in case.findings if finding.rule == "daemon-crashed"}
    assert [len(own) for incident in case.incidents if (own := crashes.intersection(incident.findings))] == [2]


def test_the_key_rows_of_a_fence_leave_out_the_quorum_losses_that_passed():
    case = shared_case(archive_of("link-flaps-then-stays-down"))
    key_rows = [row for row in case.story if row.key and row.incident == case.summary.incident]
    assert [row.at.utc_words()[11:19] for row in key_rows if "lost quorum" in row.text] == ["13:28:01"]
    assert not [row.text for row in key_rows if "regained" in row.text]


def test_nodes_that_were_stopped_one_after_another_do_not_share_one_time():
    opening = shared_case(archive_of("two-nodes-shut-down")).summary.narrative[0].text
    assert opening.startswith("Between 2026-12-29 17:06:36 UTC and 2026-12-29 17:06:48 UTC, pve2 and pve3 left")
