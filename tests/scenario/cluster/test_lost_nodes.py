"""What the headline and the timeline say about nodes whose loss or return only their peers logged."""

import re

import pytest
from support.checks.case_facts import leading_incident, list_text, main_failure, time_of_day

from pveforensics.case.document import document_json, make_document
from pveforensics.case.restore import restore_case
from pveforensics.migration.loading import load_document
from pveforensics.pipeline import analyze
from pveforensics.report.impact_table import start_of_finding
from pveforensics.rulepack import load_pack
from pveforensics.timebase import Meaning

PACK = load_pack((), examples=False)
MISSED = "02:13:21 pve-ha-crm[19]: node 'oak': state changed from 'online' => 'unknown'"
FENCE = (
    "02:14:11 pve-ha-crm[19]: service 'vm:310': state changed from 'started' to 'fence'",
    "02:14:11 pve-ha-crm[19]: node 'oak': state changed from 'unknown' => 'fence'",
    "02:15:21 pve-ha-crm[19]: fencing: acknowledged - got agent lock for node 'oak'",
    "02:15:21 pve-ha-crm[19]: recover service 'vm:310' from fenced node 'oak' to node 'elm'",
)


def case_of(folder, *rows, node="elm"):
    (folder / node).mkdir(exist_ok=True)
    (folder / node / "syslog").write_text("".join(f"2026-03-14T{row[:8]}+00:00 {node} {row[9:]}\n" for row in rows))
    return analyze([str(folder)], PACK)


def test_fence_order_is_only_the_latest_time_of_the_loss(tmp_path):
    case = case_of(tmp_path, *FENCE)
    fence = main_failure(case)
    assert (fence.class_, fence.start.meaning) == ("fencing", Meaning.FENCE_ORDER)
    assert re.findall(r"\d\d:\d\d", case.summary.headline) == ["02:15"]
    assert (case.story[0].text, case.story[0].bound) == ("oak had been lost.", "latest")
    assert case.impact[0].total.first.start_bound == "latest"


def test_meaning_of_a_start_survives_the_json_report(tmp_path):
    document = load_document(document_json(make_document(case_of(tmp_path, *FENCE))))
    (stored,) = [finding for finding in document.findings if finding.class_ == "fencing"]
    (restored,) = [finding for finding in restore_case(document).findings if finding.class_ == "fencing"]
    assert (stored.start_meaning, restored.start.meaning) == ("fence_order", Meaning.FENCE_ORDER)
    assert start_of_finding(stored).startswith("no later than ")


def test_fence_spans_the_loss_and_the_confirmation(tmp_path):
    link = "02:13:07 corosync[15]:   [KNET  ] link: host: 3 link: 0 is down"
    last = "02:13:07 corosync[15]:   [KNET  ] host: host: 3 has no active links"
    case = case_of(tmp_path, link, last, MISSED, *FENCE)
    assert re.findall(r"\d\d:\d\d", case.summary.headline) == ["02:13", "02:15"]
    assert [time_of_day(row.at) for row in case.story[:2]] == ["02:13:07", "02:13:21"]
    assert "oak" in case.story[1].text


def test_rejoin_within_a_second_cites_the_join(tmp_path):
    case = case_of(
        tmp_path,
        "02:13:14 corosync[15]:   [TOTEM ] A new membership (2.1e) was formed. Members left: 1",
        "02:13:14 corosync[15]:   [TOTEM ] Failed to receive the leave message. failed: 1",
        "02:13:14 corosync[15]:   [QUORUM] Members[2]: 2 3",
        "02:13:14 corosync[15]:   [TOTEM ] A new membership (1.22) was formed. Members joined: 1",
    )
    incident = leading_incident(case)
    assert (incident.kind, incident.status, incident.end.seconds_since(incident.start)) == ("vanished", "recovered", 0)
    assert "within a second" in case.summary.headline
    assert "Members joined: 1" in case.story[-1].evidence[0].text
    acts = [act for finding in case.findings for step in finding.remedies for act in step.acts]
    assert "power on node1" not in acts
    assert case.repairs == ()


def test_boot_that_only_a_login_record_shows_is_in_the_timeline(tmp_path):
    (tmp_path / "elm").mkdir()
    (tmp_path / "elm/last.txt").write_text(
        "reboot   system boot  6.8.12-4-pve    Sat Mar 14 02:22:00 2026 - still running\n"
    )
    case = case_of(
        tmp_path,
        "02:13:14 pmxcfs[14]: [status] notice: node lost quorum",
        "02:20:00 systemd-logind[7]: System is powering down.",
        "02:20:30 systemd-shutdown[1]: Syncing filesystems and block devices.",
    )
    assert [row.evidence[0].path for row in case.story if time_of_day(row.at) == "02:22:00"] == ["elm/last.txt"]


def test_three_qmp_timeouts_count_in_a_brief_excerpt(tmp_path):
    message = "pvestatd[36]: VM 310 qmp command failed - VM 310 qmp command 'query-status' failed - got timeout"
    case = case_of(tmp_path, *(f"02:13:{second} {message}" for second in (10, 20, 30)))
    assert any("vm:310" in finding.guests for finding in case.findings)


def test_undated_hang_does_not_outlast_a_link_that_came_up(tmp_path):
    card = "kernel: e1000e 0000:00:1f.6 eno1:"
    (tmp_path / "elm").mkdir()
    (tmp_path / "elm/dmesg").write_text("[ 9000.100000] e1000e 0000:00:1f.6 eno1: Detected Hardware Unit Hang:\n")
    hang, up = f"02:13:10 {card} Detected Hardware Unit Hang:", f"02:13:40 {card} NIC Link is Up 1000 Mbps Full Duplex"
    assert case_of(tmp_path, hang, up).summary.status != "ongoing"


LAST_LINE = "02:10:00 CRON[31]: (root) CMD (run-parts /etc/cron.hourly)"
PANIC = "02:10:00 kernel: Kernel panic - not syncing: Fatal exception"
NEXT_BOOT = (
    "02:40:00 kernel: Linux version 6.8.12-4-pve (build@proxmox) #1 SMP",
    "02:40:02 systemd-journald[40]: File /var/log/journal/1/system.journal corrupted or uncleanly shut down, renaming",
)


@pytest.mark.parametrize(("last", "meaning"), [(LAST_LINE, Meaning.LAST_LINE), (PANIC, Meaning.ITSELF)])
def test_last_line_is_only_the_earliest_time_of_an_unlogged_end(tmp_path, last, meaning):
    case = case_of(tmp_path, "02:00:00 systemd[1]: Started cron.service.", last, *NEXT_BOOT)
    (crash,) = [finding for finding in case.findings if finding.class_ == "unclean_boot"]
    assert crash.start.meaning is meaning
    assert any(row.bound == "earliest" for row in case.story) is meaning.is_earliest


@pytest.mark.parametrize(("minute", "is_listed"), [("10", True), ("55", False)])
def test_a_much_later_return_of_quorum_is_not_that_of_the_boot(tmp_path, minute, is_listed):
    boot = "kernel: Linux version 6.8.12-4-pve (build@proxmox) #1 SMP PREEMPT_DYNAMIC PMX 6.8.12-4"
    component = "corosync[9]:   [QUORUM] This node is within the"
    case = case_of(
        tmp_path,
        f"01:00:00 {boot}",
        "02:08:01 CRON[7]: (root) CMD (true)",
        f"02:10:00 {boot}",
        f"02:{minute}:20 {component} non-primary component and will NOT provide any services.",
        f"02:{minute}:33 {component} primary component and will provide service.",
    )
    crash = next(incident for incident in case.summary.incidents if incident.kind == "boot-without-shutdown")
    rows = list_text(case, crash)
    assert ("rejoined" in rows or "with quorum" in rows) is is_listed
