"""A status does not doubt what the rows show, and claims no more than they do."""

from itertools import pairwise
from pathlib import Path

import msgspec
import pytest
from support.bundles.pve import case_of_paste, case_on_disk
from support.bundles.repair_logs import START
from support.bundles.task_logs import TaskLog
from support.checks.case_facts import leading_incident
from support.checks.laws_of_status import LAWS_OF_STATUS
from support.checks.report_text import report_text
from support.recordings.index import recording_path
from support.shared_cases import recording_case, shared_case

from pveforensics.case.document import document_json, make_document
from pveforensics.report.html import report_html
from pveforensics.report.story.compose import StoryReport

EPISODES = Path(__file__).parents[2] / "drills/episodes"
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


@pytest.mark.parametrize(("is_started", "name"), [(True, "Running again"), (False, "Still stopped")])
def test_the_requested_stop_of_a_guest_is_no_all_clear_for_its_owner(tmp_path, is_started, name):
    log = TaskLog()
    log.others["alpha/etc/pve/nodes/alpha/lxc/200.conf"] = "arch: amd64\nhostname: wiki\n"
    log.run(500, 505, "vzstop", 200)
    if is_started:
        log.run(520, 525, "vzstart", 200)
    log.say(3000, ROUTINE)
    case = case_on_disk(tmp_path, log.files(), guest="200")
    outcome = StoryReport(make_document(case)).story.outcome
    assert case.summary.incident is None
    assert (outcome.status, outcome.name, outcome.is_over) == ("no_failure", name, is_started)


def with_crashes(*boots):
    """Return a node that crashed 20 s before each of these boots. Its log begins just after the last one."""

    def clock(second):
        return START.plus(second).iso()[11:19]

    records, journals = [], []
    for number, (start, following) in enumerate(pairwise((0, *boots, None))):
        end, manner = (following - 20, "- crash") if following else (start + 1000, "  still running")
        records.append(f"reboot   system boot  6.8.12-4-pve     Sat Mar 14 {clock(start)} 2026 {manner}\n")
        period = f"Sat 2026-03-14 {clock(start + 4)} UTC Sat 2026-03-14 {clock(end)} UTC"
        journals.append(f"{number - len(boots):3} {number + 1:032x} {period}\n")
    log = TaskLog()
    log.lines = [(boots[-1] + 4, BOOT), (boots[-1] + 1000, ROUTINE)]
    log.others["alpha/commands/last.txt"] = "".join(reversed(records))
    log.others["alpha/commands/journal-boots.txt"] = "".join(journals)
    return log


def test_a_crash_before_the_log_ends_with_its_own_row():
    case = with_crashes(500, 60_000).analyze()
    first, last = sorted(case.summary.incidents, key=lambda incident: incident.start)
    assert [row.end.seconds_since(START) for row in case.outages] == [500, 60_000]
    # The last boot is followed by a log, whose first line is the sign of work.
    assert [incident.outcome.end.seconds_since(START) for incident in (first, last)] == [500, 60_004]


@pytest.mark.parametrize(
    ("bundle", "is_named"),
    [
        (EPISODES / "customers-3/07-fenced-after-corosync-stop/cluster.tgz", False),
        (recording_path("scheduler-stopped"), True),
    ],
    ids=["a stale timestamp", "a failing job"],
)
def test_another_ongoing_incident_is_named_at_the_top_or_not_at_all(bundle, is_named):
    report = StoryReport(make_document(shared_case(bundle)))
    others = {other.incident for other in report.unresolved_incidents} - {report.lead_id}
    assert len(others) == 1
    assert any(statement.incident in others for statement in report.story.statements) is is_named
    label = next(line for line in report_text(report_html(report)).splitlines() if "Appendix" in line)
    assert "other incident" in label
    assert "ongoing" not in label
