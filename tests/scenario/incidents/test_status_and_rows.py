"""A status does not doubt what the rows show, and claims no more than they do."""

import msgspec
import pytest
from support.bundles.pve import case_of_paste, case_on_disk
from support.checks.case_facts import leading_incident
from support.checks.laws_of_status import LAWS_OF_STATUS
from support.shared_cases import recording_case

from pveforensics.case.document import document_json, make_document
from pveforensics.report.story.compose import StoryReport

FAILOVER = """\
root@beta:~# journalctl -u pve-ha-crm
Mar 02 09:00:10 beta pve-ha-crm[900]: node 'gamma': state changed from 'online' => 'unknown'
Mar 02 09:01:00 beta pve-ha-crm[900]: node 'gamma': state changed from 'unknown' => 'fence'
Mar 02 09:02:00 beta pve-ha-crm[900]: fencing: acknowledged - got agent lock for node 'gamma'
Mar 02 09:02:00 beta pve-ha-crm[900]: service '{guest}': state changed from 'fence' to 'recovery'
Mar 02 09:02:00 beta pve-ha-crm[900]: recover service '{guest}' from fenced node 'gamma' to node 'beta'
Mar 02 09:02:00 beta pve-ha-crm[900]: service '{guest}': state changed from 'recovery' to 'started'  (node = beta)
"""
HA_STATUS = """\
root@beta:~# ha-manager status
quorum OK
master beta (active, Mon Mar  2 09:10:00 2026)
lrm alpha (idle, Mon Mar  2 09:10:00 2026)
lrm beta (active, Mon Mar  2 09:10:00 2026)
lrm gamma (old timestamp - dead?, Mon Mar  2 08:59:55 2026)
service {guest} (beta, started)
"""
BOOT = "kernel: Linux version 6.8.12-4-pve (build@proxmox) #1 SMP"
STARTED = "systemd[1]: Started pve-container@200.service - PVE LXC Container: 200."
ROUTINE = "systemd[1]: Starting man-db.service - Daily man-db regeneration..."


def faults_of(case):
    return [fault for law in LAWS_OF_STATUS for fault in law(case)]


@pytest.mark.parametrize("guest", ["vm:105", "ct:200"])
def test_a_guest_that_is_listed_as_started_after_its_failover_is_back(tmp_path, guest):
    files = {"beta/pasted.txt": FAILOVER.format(guest=guest), "beta/ha-status.txt": HA_STATUS.format(guest=guest)}
    case = case_on_disk(tmp_path, files)
    assert [(state.guest, state.state) for state in case.at_end.guests] == [(guest, "running")]
    assert (case.summary.status, leading_incident(case).outcome.status) == ("unknown", "partly_confirmed")
    assert case.summary.headline.endswith(" was down.")
    assert faults_of(case) == []


def test_the_order_to_start_a_guest_does_not_show_that_it_is_back(tmp_path):
    case = case_of_paste(tmp_path, FAILOVER.format(guest="vm:105"), "beta/pasted.txt")
    assert [state.state for state in case.at_end.guests] == ["unknown"]
    assert leading_incident(case).outcome.status == "unconfirmed"


@pytest.mark.parametrize(("later", "is_running"), [(ROUTINE, True), (BOOT, False)], ids=["same boot", "next boot"])
def test_a_guest_runs_from_its_logged_start_until_its_node_goes_down(tmp_path, later, is_running):
    upid = "UPID:alpha:000001F8:00000682:69A5365A:vzstart:200:root@pam:"
    lines = (
        ("07:00:00", BOOT),
        ("07:03:54", f"pvedaemon[504]: <root@pam> starting task {upid}"),
        ("07:03:54", f"pvedaemon[505]: starting CT 200: {upid}"),
        ("07:03:55", STARTED),
        ("07:03:56", f"pvedaemon[504]: <root@pam> end task {upid} OK"),
        ("08:00:00", later),
        ("09:00:00", ROUTINE),
    )
    log = "".join(f"2026-03-02T{time}+00:00 alpha {text}\n" for time, text in lines)
    case = case_on_disk(tmp_path, {"alpha/var/log/syslog": log}, guest="200")
    assert ("CT 200 is running on alpha" in f"{case.at_end.statement} {case.at_end.detail}") == is_running


def test_a_stored_report_shows_the_recovery_that_data_at_risk_had_hidden_from_its_summary():
    document = make_document(recording_case("fenced-after-ifdown"))
    assert (document.summary.status, document.summary.news_status) == ("ongoing", "recovered")
    stored = msgspec.json.decode(document_json(document))
    stored["summary"]["news_status"] = "unknown"
    assert StoryReport(stored).story.outcome.status == "recovered"
