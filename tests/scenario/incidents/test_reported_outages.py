"""A ticket chooses what the report opens with. It takes nothing away, and a wrong one makes nothing up."""

import functools

import pytest
from support.bundles.busy_nodes import BusyNodes, time_at
from support.bundles.pve import case_on_disk, excerpt, words_of
from support.bundles.storage_logs import END, FILES, stamp, task, task_of_boot
from support.checks.brief_text import brief_text
from support.checks.case_facts import explanation_of, leading_incident, leading_rows, missing_from, other_problems
from support.checks.invariants import find_contradictions, find_false_statements
from support.recordings.index import recording_path
from support.shared_cases import recording_case
from support.simulations.cluster_simulation import write_tree
from support.variations import sample

from pveforensics.case.document import make_document
from pveforensics.errors import UsageError
from pveforensics.model import ImpactLevel, Options, Status
from pveforensics.pipeline import analyze
from pveforensics.report.brief.html import brief_html
from pveforensics.report.story.compose import StoryReport
from pveforensics.rulepack import load_pack
from pveforensics.timebase import MINUTE

PROGRAMS = ("systemd[1]", "CRON[70]", "sshd[71]", "kernel")
TRUE_TICKETS = [
    ("bridge-does-not-exist", "505"),
    ("nas-full", "105"),
    ("pvedaemon-hangs", "web:cedar"),
    ("thin-pool-full", "201"),
    ("nas-frozen-wrong-node-rebooted", "151"),
    ("power-cut-one-node-returns", "nuc"),
    ("guests-run-twice", "nuc"),
    ("oom-in-container", "201"),
    ("nfs-hang-in-backup", "storage:nas"),
    ("flaky-nas-dies", "105"),
    ("switch-recovers-after-restart", "601"),
    ("tag-on-portless-bridge", "305"),
    ("nodes-readdressed", "oslo2"),
    ("nic-renamed", "201"),
    ("disk-io-errors", "storage:hdd"),
    ("root-full-of-backups", "web"),
]
"""Each is about the incident that leads without it."""


@functools.cache
def answered(name, subject, at=None, ended=None):
    options = Options(logs=False, outages=(subject,), at=at, ended=ended)
    return analyze([str(recording_path(name))], load_pack(examples=False), options)


def brief_of(case):
    return brief_text(brief_html(make_document(case)))


def measured_rows(case):
    """Return them to the minute, because the routine lines that a ticket keeps can date an edge more exactly."""
    rows = (row for row in case.outages if row.basis != "reported")
    return [(row.subject, row.effect, row.incident, row.start_us // MINUTE, row.end_us // MINUTE) for row in rows]


def repair_ids(case):
    return {repair.id for repair in case.repairs}


@pytest.mark.parametrize(("name", "subject"), sample(TRUE_TICKETS))
def test_a_true_ticket_loses_no_cause_guest_step_or_warning(name, subject):
    plain = recording_case(name)
    incident = leading_incident(plain)
    rough_start = incident.start.plus(120).iso()[:16] + "Z"
    case = answered(name, subject, rough_start, incident.end and incident.end.plus(180).iso()[:16] + "Z")
    answer = leading_incident(case)
    assert (answer.incident, answer.cause, answer.response) == (incident.incident, incident.cause, incident.response)
    # It may add something, such as a silence of its guest that is too weak a sign without it.
    assert missing_from(measured_rows(case), *measured_rows(plain)) == []
    assert missing_from((*case.impact, *case.repairs, *case.steps), *plain.impact, *plain.repairs, *plain.steps) == []
    assert missing_from(other_problems(case), *other_problems(plain)) == []
    assert missing_from(brief_of(case), *brief_of(plain).splitlines()) == []
    assert set(find_false_statements(case)) <= set(find_false_statements(plain))


def test_a_ticket_makes_a_requested_stop_an_outage():
    case = answered("wrong-guest-stopped", "files", "2026-12-30 11:29")
    incident = leading_incident(case)
    assert case.reported[0].confirmed
    assert (incident.status, incident.impact_level) == (Status.RECOVERED, ImpactLevel.MINOR)
    assert [(row.subject, row.planned) for row in leading_rows(case)] == [("vm:100", True)]
    assert "root@pam stopped it" in case.summary.headline


def test_a_ticket_that_nothing_confirms_leads_as_a_report_and_not_as_a_measurement():
    case = answered("typo-inside-container", "dns", "17:16", "17:26")
    (outcome,) = case.reported
    incident = leading_incident(case)
    assert (outcome.subject, outcome.confirmed, outcome.incident) == ("ct:502", False, incident.incident)
    assert [(row.subject, row.basis, row.duration_s) for row in leading_rows(case)] == [("ct:502", "reported", 600)]
    assert (incident.status, incident.impact_level) == (Status.UNKNOWN, ImpactLevel.UNKNOWN)
    assert missing_from(brief_of(case), "reported", "CT 502 running", "dnsmasq", "17:23") == []
    assert "old-nas" not in brief_of(case)
    assert any("old-nas" in problem.text for problem in other_problems(case))
    assert find_contradictions(case) == []


def test_a_ticket_adds_no_measured_row_no_repair_and_no_finding_for_fail_on():
    plain = recording_case("typo-inside-container")
    case = answered("typo-inside-container", "dns", "17:16", "17:26")
    assert (measured_rows(case), repair_ids(case)) == (measured_rows(plain), repair_ids(plain))
    assert [finding.id for finding in case.rated_findings] == [finding.id for finding in plain.rated_findings]


def test_the_changes_before_a_ticket_are_named_without_being_called_its_cause():
    case = answered("sensor-addon-blank-ui", "web", "16:36")
    assert missing_from(brief_of(case), "pvemanagerlib.js") == []
    assert leading_incident(case).cause.basis == "unknown"
    assert any(step.remedy.command for step in case.steps if step.immediate)


def test_the_report_says_why_there_are_no_metrics():
    assert "metric server" in brief_of(answered("fault-at-the-clients", "111", "16:20", "16:25"))


@pytest.mark.parametrize(
    ("subject", "at", "ended"),
    [("502", "17:36", "17:43"), ("505", "16:36", "16:43"), ("505", "2026-12-01 17:36", "17:43")],
    ids=["other guest", "other time zone", "outside the logs"],
)
def test_a_wrong_ticket_is_not_blamed_on_the_real_outage_and_does_not_hide_it(subject, at, ended):
    plain = recording_case("bridge-does-not-exist")
    case = answered("bridge-does-not-exist", subject, at, ended)
    assert not case.reported[0].confirmed
    assert {row.basis for row in leading_rows(case)} == {"reported"}
    assert leading_incident(case).cause.basis == "unknown"
    assert (measured_rows(case), repair_ids(case)) == (measured_rows(plain), repair_ids(plain))
    top = (each for each in StoryReport(make_document(case)).story.statements if each.part != "events")
    assert any("VM 505" in each.text for each in top)
    assert find_false_statements(case) == []


def test_a_step_in_a_period_that_is_only_reported_has_no_result(tmp_path):
    case = BusyNodes(tmp_path).task(6500, "reboot", 100).analyze(outages=("100",), at=time_at(2000))
    steps = leading_incident(case).response
    assert [step.result for step in steps if "boot" in step.text] == ["unknown"]


def quiet_night(folder, *lines, **options):
    """Analyze the complete log of a node from 01:10 to 03:40. The lines are pairs of a second after 02:00 and a text."""
    usual = [(second, f"{program}: routine message") for second in range(-3000, END, 200) for program in PROGRAMS]
    ordered = sorted((*usual, *task(-2900, "qmstart", 100), *lines), key=lambda line: line[0])
    log = "".join(f"{stamp(second).isoformat()} alpha {text}\n" for second, text in ordered)
    write_tree({path: text.encode() for path, text in {**FILES, "alpha/var/log/syslog": log}.items()}, folder)
    return analyze([str(folder)], load_pack(examples=False), Options(logs=False, **options))


def test_only_an_error_that_is_logged_just_in_the_time_of_a_ticket_is_a_lead(tmp_path):
    chronic = [(second, "fancontrol[5]: Error: cannot read the sensor") for second in range(-2000, END, 300)]
    new = [(second, "keepalived[6]: Error: failed to send the advertisement") for second in (1850, 1900)]
    case = quiet_night(tmp_path, *chronic, *new, outages=("100",), at="02:30", ended="02:40")
    (lead,) = leading_incident(case).leads
    assert "advertisement" in lead.text
    assert "advertisement" not in brief_of(case)


@pytest.mark.parametrize(
    ("second", "vmid", "command", "is_told"),
    [
        (1850, 100, "query-version", True),
        (600, 100, "query-version", False),
        (1850, 101, "query-version", False),
        (1850, 100, "guest-ping", False),
    ],
)
def test_a_ticket_tells_a_single_command_that_its_vm_left_unanswered(tmp_path, second, vmid, command, is_told):
    error = f"qm[417]: VM {vmid} qmp command failed - VM {vmid} qmp command '{command}' failed - got timeout"
    case = quiet_night(tmp_path, (second, error), outages=("100",), at="02:30", ended="02:40")
    assert ("did not respond to a command" in brief_of(case)) == is_told


def test_a_start_at_boot_without_a_logged_end_is_no_evidence_about_a_ticket(tmp_path):
    start, *_ = task_of_boot(-2000, "qmstart", 100)
    case = quiet_night(tmp_path, start, outages=("100",), at="02:30")
    assert [fact.answer for fact in case.summary.facts if fact.topic == "latest_evidence"] == []


def test_a_guest_without_downtime_at_a_time_gets_the_extent_of_that_statement(tmp_path):
    case = quiet_night(tmp_path, guest="100", at="02:30")
    assert missing_from(case.summary.headline, "no downtime", "02:30", "covers the logs") == []


def test_a_ticket_about_one_guest_is_answered_in_the_report_about_that_guest(tmp_path):
    case = quiet_night(tmp_path, guest="100", outages=("100",), at="02:30")
    assert "reported unavailable" in case.summary.headline
    assert case.summary.status is Status.UNKNOWN


@pytest.mark.parametrize(("at", "status"), [("02:05", Status.RECOVERED), ("03:30", Status.ONGOING)])
def test_a_report_on_one_guest_has_the_status_of_the_outage_on_its_ticket(tmp_path, at, status):
    victim = "task_memcg=/qemu.slice/100.scope,task=kvm,pid=4711,uid=0"
    killed = (
        (300, f"kernel: oom-kill:constraint=CONSTRAINT_NONE,nodemask=(null),global_oom,{victim}"),
        (300, "kernel: Out of memory: Killed process 4711 (kvm) total-vm:9000kB, anon-rss:8000kB"),
        (302, "qmeventd[90]: Starting cleanup for 100"),
    )
    failed = [(at, text.replace(" OK", " start failed: QEMU exited")) for at, text in task(5460, "qmstart", 100)]
    lines = (*killed, *task(420, "qmstart", 100), *task(5400, "qmstop", 100), *failed)
    case = quiet_night(tmp_path, *lines, guest="100", outages=("100",), at=at)
    story = StoryReport(make_document(case)).story
    assert (story.outcome.status, story.outcome.is_anything_down) == (status, True)
    assert any("VM 100 is down" in statement.text for statement in story.statements)


def test_a_ticket_without_any_sign_of_its_subject_says_what_is_unknown(tmp_path):
    files = excerpt(*(f"02:{minute:02}:00 CRON[70]: routine message" for minute in range(60)))
    case = case_on_disk(tmp_path, files, outages=("web",), at="02:30")
    assert [sentence.kind for sentence in leading_incident(case).explanation] == ["question"]


def test_a_ticket_about_a_paste_without_a_date_or_a_node_makes_up_neither(tmp_path):
    files = {"pasted.txt": "TASK ERROR: VM 100 is locked (backup)\n"}
    case = case_on_disk(tmp_path, files, outages=("100",))
    assert "the end of the logs is used" not in words_of(case)
    assert explanation_of(case) == ["What happened at that time."]
    with pytest.raises(UsageError, match=r"for example, vm:100\.$"):
        case_on_disk(tmp_path, files, outages=("payroll",))


@pytest.mark.parametrize("at", ["02:31", "02:40"], ids=["in time", "late"])
def test_no_page_calls_a_stop_planned_that_somebody_reported(tmp_path, at):
    case = quiet_night(tmp_path, *task(1800, "qmstop", 100), *task(2100, "qmstart", 100), outages=("100",), at=at)
    report = StoryReport(make_document(case))
    (stop,) = (row for row in report.story.impact if row.planned)
    assert stop.effect == "Down (requested)"
    assert stop.effect in brief_of(case)
    assert "planned" not in case.summary.impact
