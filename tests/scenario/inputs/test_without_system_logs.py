"""A bundle without a system log can prove a failure, but gets no all-clear. It asks for the logs instead."""

import os
import subprocess

import pytest
from support.checks.case_facts import headline_rules, topics
from support.checks.invariants import find_false_statements
from support.simulations import compose

from pveforensics.advice.log_collection import is_log_collection
from pveforensics.authoring.run_examples import MemoryBundle
from pveforensics.case.document import make_document
from pveforensics.fleet.rows import rows_of_document
from pveforensics.model import ImpactLevel, Options, Purpose, Status
from pveforensics.pipeline import make_case
from pveforensics.report.brief.html import brief_html
from pveforensics.report.completeness import has_no_system_logs
from pveforensics.report.html import report_html
from pveforensics.report.labels import STATUSES, UNJUDGED
from pveforensics.report.markdown import markdown_summary
from pveforensics.report.postmortem import postmortem_markdown
from pveforensics.report.terminal import terminal_summary
from pveforensics.rulepack import load_pack
from pveforensics.sources.read import read_sources
from pveforensics.sources.saved_text.own_outputs import is_own_output
from pveforensics.summary.missing_logs import CANNOT_JUDGE
from pveforensics.summary.stored_incidents import lead_with_time

PACK = load_pack(examples=False)
FENCE = compose.SCENARIOS["isolated-node-fenced"]().files
CONFIGURATION = {
    "alpha/etc/pve/corosync.conf": FENCE["alpha/etc/corosync/corosync.conf"].decode(),
    "alpha/etc/pve/nodes/alpha/qemu-server/105.conf": "name: web\ncores: 2\nmemory: 512\nonboot: 1\n",
}
QUORUM = """\
Quorum information
------------------
Date:             Sat Mar 14 06:30:05 2026
Quorum provider:  corosync_votequorum
Nodes:            {votes}
Node ID:          0x00000001
Ring ID:          1.2a
Quorate:          {is_quorate}

Votequorum information
----------------------
Expected votes:   3
Highest expected: 3
Total votes:      {votes}
Quorum:           2{blocked}
Flags:            {flags}
"""
QUORATE = {"alpha/pvecm-status.txt": QUORUM.format(votes=3, is_quorate="Yes", blocked="", flags="Quorate")}
BLOCKED = {"alpha/pvecm-status.txt": QUORUM.format(votes=1, is_quorate="No", blocked=" Activity blocked", flags="")}
TASK = "UPID:alpha:00001000:00002000:69B4E000:{kind}:105:root@pam:"
BACKUP_LOG = (
    "2026-03-14 01:00:02 INFO: Starting Backup of VM 105 (qemu)\n"
    "2026-03-14 01:00:02 INFO: status = running\n"
    "2026-03-14 01:02:10 INFO: Finished Backup of VM 105 (00:02:08)\n"
)
QUIET_LOG = "".join(f"2026-03-14T0{hour}:17:01+00:00 alpha CRON[90]: (root) CMD (true)\n" for hour in range(7))


def task_list(kind):
    return {"alpha/var/log/pve/tasks/index": f"{TASK.format(kind=kind)} 69B4E010 OK\n"}


HEALTHY_STATES = {
    "configuration": CONFIGURATION,
    "quorum": QUORATE,
    "configuration and quorum": CONFIGURATION | QUORATE,
    "task list": task_list("vzdump"),
    "requested stop": CONFIGURATION | QUORATE | task_list("qmshutdown"),
    "log of a backup": QUORATE | {"alpha/var/log/vzdump/qemu-105.log": BACKUP_LOG},
}


def analyze(files, **options):
    sources = read_sources(MemoryBundle(files), PACK.signatures, alarm_words=PACK.alarms.all_words)
    return make_case(sources, PACK, Options(**options))


def collection_steps(report):
    return [step for step in report.steps if is_log_collection(step.remedy.command)]


@pytest.mark.parametrize("name", HEALTHY_STATES)
def test_a_healthy_state_leads_with_the_collection_of_logs(name):
    case = analyze(HEALTHY_STATES[name])
    document = make_document(case)
    assert (case.summary.status, case.summary.impact_level) == (Status.UNKNOWN, ImpactLevel.UNKNOWN)
    assert document.summary.unjudged
    assert rows_of_document(document).is_unjudged
    assert CANNOT_JUDGE.text in f"{case.summary.headline} {case.at_end.brief}"
    first_steps = [(step.remedy.command.split()[0], step.purpose, step.immediate) for step in case.steps[:2]]
    assert first_steps == [("pveforensics", Purpose.NOW, True), ("(umask", Purpose.NOW, True)]
    assert find_false_statements(case) == []


@pytest.mark.parametrize("write", [report_html, brief_html, terminal_summary, markdown_summary, postmortem_markdown])
def test_no_output_gives_an_all_clear(write):
    text = write(make_document(analyze(CONFIGURATION | QUORATE)))
    assert UNJUDGED in text
    assert "short-iso-precise" in text
    denials = (STATUSES["no_failure"], "No failure was", "Impact: none", "No immediate action", "No unplanned impact")
    assert [denial for denial in denials if denial in text] == []


def test_a_healthy_state_says_what_the_other_files_show():
    assert analyze(QUORATE).summary.headline == f"{CANNOT_JUDGE.text} The other files show no failure."


def test_the_saved_summary_is_not_taken_for_evidence():
    assert is_own_output(terminal_summary(make_document(analyze(QUORATE))).encode())


def test_a_failure_that_the_state_proves_still_leads():
    case = analyze(CONFIGURATION | BLOCKED)
    document = make_document(case)
    assert case.summary.status is Status.ONGOING
    assert has_no_system_logs(document)
    assert not document.summary.unjudged
    assert CANNOT_JUDGE.text not in case.summary.headline
    assert not is_log_collection(case.steps[0].remedy.command)
    assert [(step.purpose, step.immediate) for step in collection_steps(case)] == [(Purpose.DIAGNOSE, True)] * 2
    assert "short-iso-precise" in brief_html(document)
    assert find_false_statements(case) == []


def test_a_ticket_that_nothing_confirms_leads_with_the_collection_of_logs():
    case = analyze(CONFIGURATION | QUORATE, outages=("105",), at="2026-03-14T02:00Z")
    assert [step.purpose for step in collection_steps(case)] == [Purpose.NOW] * 2


def test_a_stored_report_with_another_lead_asks_for_the_logs_once():
    document = lead_with_time(make_document(analyze(CONFIGURATION | BLOCKED)), "2026-03-14T06:30:00Z")
    assert len(collection_steps(document)) == 2
    assert has_no_system_logs(document)


@pytest.mark.parametrize("path", ["alpha/var/log/syslog", "paste.txt"])
def test_one_quiet_system_log_keeps_the_all_clear_of_a_single_node(path):
    guests = {name: text for name, text in CONFIGURATION.items() if "corosync" not in name}
    case = analyze(guests | {path: QUIET_LOG})
    assert case.summary.status is Status.NO_FAILURE
    assert "collect" not in topics(case)
    assert collection_steps(case) == []
    assert STATUSES["no_failure"] in terminal_summary(make_document(case))


def test_the_file_that_the_journal_command_saves_is_a_system_log_of_its_node(tmp_path):
    programs = {
        "hostname": "echo alpha",
        "journalctl": "echo '2026-03-14T02:14:05.120000+00:00 alpha pmxcfs[900]: [status] notice: node lost quorum'",
    }
    for name, script in programs.items():
        (tmp_path / name).write_text(f"#!/bin/sh\n{script}\n")
        (tmp_path / name).chmod(0o755)
    command = collection_steps(analyze(QUORATE))[1].remedy.command
    environment = {"PATH": f"{tmp_path}{os.pathsep}{os.defpath}"}
    subprocess.run(["/bin/sh", "-c", command], cwd=tmp_path, env=environment, check=True)
    (saved,) = tmp_path.glob("*.log")
    case = analyze(CONFIGURATION | {saved.name: saved.read_text()})
    assert [source.node for source in case.sources if source.format] == ["alpha"]
    assert "lost-quorum" in headline_rules(case)
    assert collection_steps(case) == []
