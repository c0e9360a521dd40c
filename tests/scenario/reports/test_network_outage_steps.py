"""The account of a network outage has its reboot, all its storages and reasons, and steps that explain themselves."""

import pytest
from msgspec.structs import replace
from support.bundles.storage_logs import BOOT, CFG, NFS, NODE, analyzed, polls, reboot, task, task_of_boot
from support.checks.case_facts import fields_of, leading_incident, leading_rows, listed_row, listed_rows, missing_from
from support.shared_cases import recording_case

from pveforensics.incidents.assess import assess_case
from pveforensics.incidents.sequence.rolling_restarts import join_rolling_restarts
from pveforensics.model.actions import Verb
from pveforensics.timebase import MINUTE


def test_a_guest_that_failed_for_another_reason_is_named_with_it():
    (failure,) = (each for each in recording_case("networking-disabled").findings if each.rule == "guest-start-failed")
    assert missing_from(failure.headline.because, "vmbr0", "VM 141", "nas") == []


@pytest.mark.parametrize(
    ("recording", "enabled"), [("networking-disabled", "yes"), ("networking-disabled-with-clients", "")]
)
def test_only_a_new_link_shows_that_the_network_was_enabled(recording, enabled):
    assert [fields["enabled_since"] for fields in fields_of(recording_case(recording), "not_created")] == [enabled]


def test_each_share_of_an_unreachable_server_has_a_row():
    subjects = {row.subject for row in leading_rows(recording_case("networking-disabled"))}
    assert {"storage:nas@banksia", "storage:backup@banksia"} <= subjects


@pytest.mark.parametrize(("server", "phase"), [("192.0.2.3", ""), ("192.0.2.4", "starting")])
def test_a_late_share_stays_part_of_the_boot_if_another_server_failed(server, phase):
    late = f"nfs: late\n\tserver {server}\n\texport /b\n\tcontent backup\n\n"
    errors = (*polls("storage 'nas' is not online", 1020, 3000), *polls("storage 'late' is not online", 1020, 1080))
    case = analyzed((1000, BOOT), *errors, files={CFG: NFS + late})
    assert [fields["phase"] for fields in fields_of(case, "offline") if fields["storage"] == "late"] == [phase]


@pytest.mark.parametrize(
    ("recording", "is_explained"),
    [
        pytest.param("interface-taken-down", True, id="side effect of a network outage"),
        pytest.param("fenced-after-corosync-stop", True, id="side effect of a fence"),
        pytest.param("storage-restricted-to-source", False, id="the failure itself"),
        pytest.param("both-copies-run-with-clients", False, id="several runs"),
    ],
)
def test_the_only_run_of_a_job_states_a_failure_that_was_a_side_effect(recording, is_explained):
    runs = [step for step in leading_incident(recording_case(recording)).response if "replication job" in step.short]
    assert {"had failed" in run.short for run in runs} == {is_explained}


def test_the_reboot_before_a_missing_uplink_opens_the_story():
    case = recording_case("wrong-bridge-port-corrected")
    assert listed_rows(case)[0] == listed_row(case, "pve1 was rebooted")


def test_a_reboot_from_which_the_guests_returned_does_not_open_a_later_network_outage():
    restart = (*task_of_boot(905, "qmshutdown", 100), *reboot(900), *task_of_boot(982, "qmstart", 100))
    loss = ("e1000e 0000:00:1f.6 eno1: NIC Link is Down", "vmbr0: port 1(eno1) entered disabled state")
    files = {
        "alpha/etc/network/interfaces": "auto vmbr0\niface vmbr0 inet manual\n\tbridge-ports eno1\n",
        f"{NODE}/qemu-server/100.conf": "name: c\nonboot: 1\nnet0: virtio=BC:24:11:00:01:00,bridge=vmbr0\n",
    }
    case = analyzed(*task(500, "qmstart", 100), *restart, *((2000, f"kernel: {line}") for line in loss), files=files)
    assert "vm:100" in {row.subject for row in leading_rows(case)}
    assert listed_rows(case)[0] == listed_row(case, "eno1", "lost its link")


def test_guests_are_restarted_one_by_one_only_if_each_start_follows_its_own_shutdown():
    incidents = assess_case(recording_case("wrong-bridge-port-corrected")).incidents
    (response,) = (incident.response for incident in incidents if incident.has_failed)
    steps = [step for step in response.steps if step.action.guest and not step.action.is_automatic]
    assert [step.action.verb for step in join_rolling_restarts(steps, MINUTE)] == [Verb.RESTART] * 6
    all_down_at_once = sorted(steps, key=lambda step: step.action.verb is Verb.START)
    assert join_rolling_restarts(all_down_at_once, MINUTE) == all_down_at_once
    assert join_rolling_restarts(list(map(_with_late_start, steps)), MINUTE) == list(map(_with_late_start, steps))


def _with_late_start(step):
    action = step.action
    return replace(step, action=replace(action, at=action.at.plus(600))) if action.verb is Verb.START else step
