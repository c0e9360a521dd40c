"""A report claims a return, a repetition or a cause only for the very thing that the logs show."""

from unittest.mock import Mock

import pytest
from support.bundles.pve import case_on_disk
from support.bundles.storage_logs import BOOT, END, FILES, analyzed, stamp, task
from support.checks.case_facts import leading_incident, leading_rows
from support.shared_cases import recording_case

from pveforensics.incidents.assess import assess_case
from pveforensics.incidents.comebacks import ComebackKind
from pveforensics.incidents.impact.hung_guests import word_as_hang

MISSING_ISO = "volume 'local:iso/a.iso' does not exist"
SILENT_QEMU = (
    "VM 100 qmp command 'query-status' failed - unable to connect to VM 100 qmp socket - timeout after 588 retries"
)
REFUSAL = "VM 100 qmp command 'cont' failed - Resetting the Virtual Machine is required"
RESUME = "The resume of VM 100"
AT_BOOT = {"alpha/etc/pve/nodes/alpha/qemu-server/100.conf": "memory: 512\nonboot: 1\n"}


def failed(second, kind, error, seconds=3):
    begin, (_, end) = task(second, kind, 100)
    return begin, (second + seconds, end.replace(" OK", f" {error}"))


@pytest.mark.parametrize("is_stopped_again", [True, False])
def test_a_stop_is_undone_only_if_the_guest_was_left_running(is_stopped_again):
    last_stop = task(1400, "qmshutdown", 100) if is_stopped_again else ()
    lines = (*task(0, "qmstart", 100), *task(1000, "qmstop", 100), *task(1300, "qmstart", 100), *last_stop)
    incidents = assess_case(analyzed(*lines, files=AT_BOOT)).incidents
    assert any(incident.is_undone_stop for incident in incidents) is not is_stopped_again


@pytest.mark.parametrize(("error", "kinds"), [(MISSING_ISO, 1), ("bridge 'vmbr9' does not exist", 2)])
def test_failed_starts_are_alike_only_for_the_same_reason(error, kinds):
    cases = (analyzed(*failed(5000, "qmstart", text), files=AT_BOOT) for text in (MISSING_ISO, error))
    failures = [incident for case in cases for incident in assess_case(case).incidents if incident.has_failed]
    assert (len(failures), len({failure.repeat_key for failure in failures})) == (2, kinds)


@pytest.mark.parametrize(
    ("error", "effect", "subject"),
    [(SILENT_QEMU, "hung", "VM 100"), (SILENT_QEMU, "down", RESUME), (REFUSAL, "hung", RESUME)],
)
def test_a_failed_task_gives_way_only_to_the_hang_that_it_shows(error, effect, subject):
    case = analyzed(*task(0, "qmstart", 100), *failed(5000, "qmresume", error, seconds=61))
    (resume,) = (finding for finding in case.findings if finding.rule == "task-failed")
    index = Mock(**{"guest_reports.about.return_value": [Mock(effect=effect)]})
    assert word_as_hang(index, resume).headline.subject == subject


@pytest.mark.parametrize("outages", [("vm:100",), ()])
def test_a_guest_that_a_boot_skipped_is_an_outage_only_with_a_ticket(tmp_path, outages):
    shutdown = [(second, text.replace("pvedaemon", "pve-guests")) for second, text in task(1002, "qmshutdown", 100)]
    reboot = [(1000, "systemd-logind[5]: System is rebooting."), *shutdown]
    reboot += [(1040, "systemd[1]: Reached target reboot.target - System Reboot."), (1100, BOOT)]
    routine = [(second, "CRON[70]: routine message") for second in range(0, END, 200)]
    lines = sorted([*routine, *task(100, "qmstart", 100), *reboot, *task(1500, "qmstart", 100)])
    log = "".join(f"{stamp(second).isoformat()} alpha {text}\n" for second, text in lines)
    case = case_on_disk(tmp_path, {**FILES, "alpha/var/log/syslog": log}, outages=outages)
    assert [row.planned for row in case.outages if row.subject == "vm:100"] == [not outages]


def test_a_guest_that_was_started_after_the_repair_of_a_boot_counts():
    case = recording_case("networking-disabled-with-clients")
    (late,) = (row for row in leading_rows(case) if row.subject == "ct:259" and not row.planned)
    assert leading_incident(case).milestones.restored.us == late.end.us


def test_a_guest_that_is_attached_again_is_no_return_of_the_uplink():
    responses = (incident.response for incident in assess_case(recording_case("network-edit-after")).incidents)
    assert ComebackKind.UPLINK not in [back.kind for response in filter(None, responses) for back in response.comebacks]
