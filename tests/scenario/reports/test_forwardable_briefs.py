"""A brief needs no correction by hand: its steps, rows and quoted lines state what happened, and nothing else."""

import pytest
from msgspec.structs import replace
from support.bundles.storage_logs import BOOT, CFG, END, NFS, THIN, analyzed, periods, polls
from support.checks.case_facts import leading_impact, leading_rows, missing_from
from support.checks.report_text import report_text
from support.documents.anonymized import BriefWriter
from support.recordings.index import recording_path
from support.shared_cases import recording_case

from pveforensics.case import schema
from pveforensics.case.document import make_document
from pveforensics.model import Options
from pveforensics.model.action_wording import describe_actions
from pveforensics.model.actions import HA, Action, ActionTrace, Verb
from pveforensics.model.dependencies import Resource, ResourceKind
from pveforensics.model.outages import Capability
from pveforensics.pipeline import analyze
from pveforensics.report.brief.content import Brief
from pveforensics.report.html import report_html
from pveforensics.report.story.compose import StoryReport
from pveforensics.report.story.data_loss import describe_data_loss
from pveforensics.rulepack import load_pack
from pveforensics.timebase import Instant

NOT_ONLINE = "storage 'nas' is not online"
NO_METRICS = "status update error: couldn't create carbon socket [192.0.2.9]:2003 - No route to host"


def brief_of(name):
    document = make_document(recording_case(name))
    report = StoryReport(document)
    return Brief(report)


@pytest.mark.parametrize(
    ("nodes", "expected"),
    [
        ("ba", "VM 101 on a and VM 100 on b"),
        ("bab", "VM 101 on a, and VM 100 and VM 102 on b"),
        ("aa", "VM 100 and VM 101 on a"),
        ("ababa", "5 guests on a and b"),
    ],
)
def test_a_step_names_each_guest_with_its_own_node(nodes, expected):
    guests = (Resource(ResourceKind.GUEST, f"vm:{vmid}") for vmid in range(100, 105))
    starts = [
        Action(Instant(0), node, Verb.START, guest, ActionTrace.TASK, actor=HA)
        for node, guest in zip(nodes, guests, strict=False)
    ]
    assert describe_actions(starts) == f"HA started {expected}"


@pytest.mark.parametrize(
    ("name", "guest", "node"),
    [("seven-outages", "vm:102", "pve2"), ("fenced-three-times", "ct:430", ""), ("manual-recovery", "ct:202", "")],
    ids=["left", "overwritten", "saved"],
)
def test_data_that_is_left_on_the_old_node_is_told_apart(name, guest, node):
    row = leading_impact(recording_case(name))[guest]
    assert row.data_age_s
    assert (row.newer_data_left_on, row.newer_data_possibly_on) == (node, "")


@pytest.mark.parametrize(("name", "node"), [("both-copies-run", "garza"), ("both-copies-run-collected", "")])
def test_data_counts_as_lost_only_if_its_overwriting_is_proven(name, node):
    row = leading_impact(recording_case(name))["vm:704"]
    assert (row.newer_data_left_on, row.newer_data_possibly_on) == ("", node)


def test_a_job_that_still_fails_after_a_reboot_is_not_expected():
    (job,) = (row for row in leading_rows(recording_case("corosync-nic-renamed")) if row.kind == "replication")
    assert (job.ongoing, job.planned) == (True, False)


@pytest.mark.parametrize(
    ("name", "proofs"),
    [
        ("idmap-not-delegated-during", ["newgidmap failed", "startup for container '201' failed"]),
        ("config-db-duplicate-during", ["duplicate name '100.conf'", "repeated too quickly"]),
        ("share-hangs-until-reset", ["unable to activate storage 'synology'", "Started pve-container@201"]),
        ("vm-killed", ["7003.scope: Deactivated", "qmstart:7003"]),
        ("second-address-in-migration-network", ["-get_migration_ip' failed"]),
        ("power-cut-one-node-returns", ["19:38:05 2026 - crash", "vzstart:162"]),
        ("corosync-nic-renamed", ["nic1: interface not recognized"]),
        ("qemu-process-killed", ["103.scope"]),
        ("access-log-owned-by-root-during", ["access.log' - Permission denied"]),
        ("vpn-route", []),
    ],
)
def test_the_evidence_has_the_lines_that_prove_the_headline(name, proofs):
    texts = [each.line.text for each in brief_of(name).lines]
    assert len(texts) == len(proofs)
    assert [proof for proof in proofs if not any(proof in text for text in texts)] == []


@pytest.mark.parametrize(
    ("name", "label"),
    [
        ("vm-killed", "09:25 WAT:"),
        ("clock-lost-in-power-cut", "07:18 UTC-3 (the clock was wrong):"),
        ("second-address-in-migration-network", ""),
    ],
)
def test_a_line_that_shows_another_time_has_that_of_the_page(name, label):
    assert brief_of(name).lines[0].label == label


def test_a_hidden_address_leaves_no_mark_at_the_end_of_a_clause():
    login = schema.Event(id="login", kind="session.opened", fields={"user": "kofi", "address": "10.0.0.90"})
    private = BriefWriter(schema.Document(schema=schema.SCHEMA, events=[login]))
    assert private.prose("SSH failed at 10.0.0.90. It is on 10.0.0.20.") == "SSH failed. It is on 10.0.0.20."


@pytest.mark.parametrize(("error", "has_row"), [(NOT_ONLINE, True), ("timeout waiting on systemd", False)])
def test_a_storage_that_is_late_at_boot_has_a_row_if_a_guest_needed_it(error, has_row):
    start = (4030, f"pvesh[80]: Starting VM 100 failed: {error}")
    report = analyzed((4000, BOOT), *polls(NOT_ONLINE, 4020, 4100), start, files={CFG: THIN + NFS})
    assert bool(periods(report, "storage:nas@alpha")) is has_row


@pytest.mark.parametrize(("seconds", "has_recovered"), [((-90, -80), True), ((-90,), False)], ids=["two", "one"])
def test_only_a_further_round_of_metric_errors_shows_that_a_poll_passed(seconds, has_recovered):
    parts = ("node", "qemu", "lxc")
    rounds = [(END + second, f"pvestatd[90]: {part} {NO_METRICS}") for second in seconds for part in parts]
    report = analyzed(*polls(NOT_ONLINE, END - 700, END - 100), *rounds, files={CFG: THIN + NFS})
    assert (report.history.outages.unrecovered(Capability.parse("storage:nas@alpha")) is None) is has_recovered


def test_an_all_clear_beside_a_known_problem_tells_the_planned_stops():
    rows = [row for row in brief_of("ordinary-night-plain").sequence if "backed up" in row.text]
    assert [row.guests for row in rows] == [["ct:244"], ["ct:241"]]


@pytest.mark.parametrize(("name", "is_told"), [("corosync-switch-rebooted", True), ("fenced-three-times", False)])
def test_a_long_shutdown_between_two_periods_is_told(name, is_told):
    assert any("were shut down" in row.text for row in brief_of(name).sequence) is is_told


def test_detached_guests_belong_to_the_incident_of_the_edit_that_cost_their_node_its_quorum():
    subjects = {row.subject for row in leading_rows(recording_case("restart-without-authkey"))}
    assert subjects >= {"ct:202", "vm:101", "quorum:pve3"}


@pytest.mark.parametrize(("name", "has_row"), [("disk-stall-hung-tasks", True), ("backup-killed", False)])
def test_a_backup_that_failed_with_a_storage_has_a_row_beside_the_guests(name, has_row):
    subjects = (subject for row in brief_of(name).rows for subject in row.subjects)
    assert any(subject.startswith("backup:") for subject in subjects) is has_row


def text_of_report(name):
    return report_text(report_html(StoryReport(make_document(recording_case(name)))))


def test_several_rollbacks_are_not_told_as_one_loss():
    assert "rolled back 3 times, and lost up to 3 min 45 s of changes each time" in text_of_report("fenced-three-times")
    assert "VM 320 (pgsql) lost up to 4 min 11 s of changes." in text_of_report("repair-causes-fence")


def test_the_rollbacks_of_one_guest_share_a_sentence_unless_one_left_newer_data():
    case = analyze([str(recording_path("fenced-three-times"))], load_pack(examples=False), Options(guest="430"))
    document = make_document(case)
    losses = [row for row in document.impact if row.data_age_s]
    assert sorted(row.data_age_s for row in losses) == [82, 153, 225]
    text = describe_data_loss(losses, document.downtimes)
    assert (text.count("CT 430"), missing_from(text, "3 times", "3 min 45 s")) == (1, [])
    losses[-1] = replace(losses[-1], newer_data_left_on="prox01")
    assert missing_from(describe_data_loss(losses, document.downtimes), "3 min 45 s", "only on prox01") == []


def test_a_stopped_guest_is_not_expected_to_return_with_its_storage():
    text = text_of_report("nas-export-denied")
    assert "Otherwise: Repair the storage" in text
    assert "continues by itself" not in text
    assert "Stop until" not in text


def test_a_pool_that_is_back_is_not_expected_to_be_importable():
    assert "zpool import" not in text_of_report("pool-missing-after-reboot")
