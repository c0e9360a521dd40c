"""Logs that begin with the boot after a crash, and the log of one member, give no all-clear and ask for the rest."""

import json
import random
import re

import pytest
from support.bundles.fleet_bundles import Visit, bundle_files
from support.bundles.pve import case_on_disk, corosync
from support.checks.case_facts import found_status, leading_rows, main_failure, printed_headline, topics
from support.simulations.cluster_simulation import tarball

from pveforensics import pipeline
from pveforensics.advice.log_collection import SAVE_JOURNAL
from pveforensics.case.document import document_json, make_document
from pveforensics.migration.loading import parse_document
from pveforensics.report.brief.html import brief_html
from pveforensics.report.html import report_html
from pveforensics.report.labels import UNJUDGED
from pveforensics.report.markdown import markdown_summary
from pveforensics.report.story.compose import tell_report
from pveforensics.report.terminal import terminal_summary
from pveforensics.rulepack import load_pack

KERNEL = "kernel: Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP"
OPEN_JOURNAL = (
    "systemd-journald[311]: File /var/log/journal/6204cbff/system.journal corrupted or uncleanly shut down, "
    "renaming and replacing."
)
SHUTDOWN = [
    "02:12:00 systemd-logind[702]: System is rebooting.",
    "02:12:10 systemd[1]: Reached target reboot.target - System Reboot.",
    "02:12:10 systemd-journald[301]: Journal stopped",
]


def routine(*times):
    texts = (
        "CRON[2201]: (root) CMD (cd / && run-parts --report /etc/cron.hourly)",
        "systemd[1]: Finished man-db.service - Daily man-db regeneration.",
        "chronyd[150]: Selected source 192.0.2.123",
        "rrdcached[160]: rotating journals",
        "pvestatd[1820]: auth key pair too old, rotating..",
    )
    return [f"{time} {text}" for time in times for text in texts]


def boot(minute):
    return [f"{minute}:00 {KERNEL}", *routine(f"{minute}:05")]


def ring(time, number, members, change, *, has_failed=False):
    texts = [f"[TOTEM ] A new membership (1.{number}) was formed. Members {change}"]
    if has_failed:
        texts.append(f"[TOTEM ] Failed to receive the leave message. failed: {change.partition(': ')[2]}")
    texts.append(f"[QUORUM] Members[{len(members.split())}]: {members}")
    return [f"{time} corosync[9]:   {text}" for text in texts]


def peer(*, has_failed, more=()):
    """Return the log of a node that misses gamma from 02:13 to 02:16."""
    lost = ring("02:13:14", 14, "1 2", "left: 3", has_failed=has_failed)
    if has_failed:
        lost += [f"02:13:07 corosync[9]:   [KNET  ] {text}" for text in DOWN]
    back = ["02:16:20 corosync[9]:   [KNET  ] rx: host: 3 link: 0 is up", *ring("02:16:21", 18, "1 2 3", "joined: 3")]
    return [*routine("01:00:00", "01:30:00", "02:00:00"), *lost, *more, *back, *routine("02:30:00")]


DOWN = ("link: host: 3 link: 0 is down", "host: host: 3 has no active links")
GAMMA = [*boot("02:16"), *ring("02:16:21", 18, "1 2 3", "joined: 1 2"), *routine("02:30:00")]


@pytest.fixture
def analyze(tmp_path):
    def run(*, is_cluster=False, **logs):
        files = {"alpha/etc/corosync/corosync.conf": corosync()} if is_cluster else {}
        for node, rows in logs.items():
            in_order = sorted(rows, key=lambda row: row[:8])
            lines = (
                f"2026-03-{15 if row[:2] > '23' else 14}T{int(row[:2]) % 24:02}{row[2:8]}+00:00" for row in in_order
            )
            files[f"{node}/syslog"] = "".join(
                f"{at} {node} {row[9:]}\n" for at, row in zip(lines, in_order, strict=True)
            )
        return case_on_disk(tmp_path, files)

    return run


def nodes_with_first_boot(case):
    return {line.node for fact in case.summary.facts if fact.topic == "missing_logs" for line in fact.evidence}


def displayed_status(case):
    return tell_report(make_document(case)).story.outcome.status


def test_a_log_that_begins_with_a_recent_boot_gives_no_all_clear(analyze):
    case = analyze(alpha=[*boot("02:16"), *routine("02:30:00")])
    assert printed_headline(case).startswith("alpha booted at 02:16")
    assert (case.summary.status, displayed_status(case)) == ("unknown", "unknown")
    assert nodes_with_first_boot(case) == {"alpha"}


def test_the_command_is_at_the_top_of_every_output_for_the_team(analyze):
    document = make_document(analyze(alpha=[*boot("02:16"), *routine("02:30:00")]))
    command = re.search("journalctl.*--no-pager", SAVE_JOURNAL)[0]
    assert SAVE_JOURNAL in terminal_summary(document).split("\n\n")[1]
    assert command in markdown_summary(document)
    assert command in re.sub("<[^>]*>", "", report_html(document).partition("<h1")[2].partition("<h2")[0])
    assert "journalctl" not in brief_html(document)


@pytest.mark.parametrize(
    "log",
    [
        [*boot("00:10"), *routine(*(f"{hour:02}:30:00" for hour in range(26)))],
        routine("01:00:00", "01:30:00", "02:00:00"),
        [*boot("01:50"), *SHUTDOWN, *boot("02:16"), *routine("02:30:00")],
    ],
    ids=["the boot is older than a day", "no boot is logged", "a planned reboot is logged"],
)
def test_a_sufficient_log_keeps_its_all_clear(analyze, log):
    case = analyze(alpha=log)
    assert displayed_status(case) == "no_failure"
    assert "missing_logs" not in topics(case)


def test_an_open_journal_shows_the_crash_and_leads_over_a_storage_that_came_up_late(analyze):
    polls = [f"02:17:{second}0 pvestatd[1820]: storage 'nas' is not online" for second in range(6)]
    case = analyze(alpha=[*boot("02:16"), f"02:16:02 {OPEN_JOURNAL}", *polls, *routine("02:30:00")])
    assert main_failure(case).rule == "unclean-end-found-at-boot"
    assert nodes_with_first_boot(case) == {"alpha"}


def test_a_failure_that_begins_with_the_boot_names_that_boot(analyze):
    polls = [f"02:17:{second}0 pvestatd[1820]: storage 'nas' is not online" for second in range(6)]
    case = analyze(alpha=[*boot("02:16"), *polls, *routine("02:30:00")])
    top = (each.text for each in tell_report(make_document(case)).story.statements if each.part in ("title", "lead"))
    assert "alpha booted at" in " ".join(top)
    assert nodes_with_first_boot(case) == {"alpha"}


def test_a_later_failure_needs_no_earlier_log(analyze):
    polls = [f"03:17:{second}0 pvestatd[1820]: storage 'nas' is not online" for second in range(6)]
    case = analyze(alpha=[*boot("02:16"), *routine("02:45:00"), *polls, *routine("03:30:00")])
    assert main_failure(case).class_ == "storage_failure"
    assert {"missing_logs", "unexplained_boot"}.isdisjoint(topics(case))


def test_a_node_that_vanished_and_then_booted_went_down(analyze):
    case = analyze(is_cluster=True, alpha=peer(has_failed=True), beta=peer(has_failed=True), gamma=GAMMA)
    assert (main_failure(case).rule, main_failure(case).nodes) == ("restarted-unlogged", ("gamma",))
    assert [(row.subject, row.effect) for row in leading_rows(case)] == [("node:gamma", "down")]
    assert "network_failure" not in {finding.class_ for finding in case.findings}
    assert nodes_with_first_boot(case) == {"gamma"}


def test_a_node_that_left_cleanly_and_then_booted_has_not_failed(analyze):
    case = analyze(is_cluster=True, alpha=peer(has_failed=False), beta=peer(has_failed=False), gamma=GAMMA)
    assert found_status(case) == "no_failure"
    assert nodes_with_first_boot(case) == {"gamma"}


@pytest.mark.parametrize(("acknowledged", "status"), [("02:15:21", "recovered"), ("02:14:21", "no_failure")])
def test_only_a_wait_for_its_lock_shows_that_a_node_was_fenced_after_a_clean_leave(analyze, acknowledged, status):
    fence = [
        "02:13:21 pve-ha-crm[1950]: node 'gamma': state changed from 'online' => 'unknown'",
        "02:14:21 pve-ha-crm[1950]: node 'gamma': state changed from 'unknown' => 'fence'",
        f"{acknowledged} pve-ha-crm[1950]: fencing: acknowledged - got agent lock for node 'gamma'",
    ]
    logs = {"alpha": peer(has_failed=False, more=fence), "beta": peer(has_failed=False), "gamma": GAMMA}
    assert found_status(analyze(is_cluster=True, **logs)) == status


@pytest.mark.parametrize("is_cluster", [True, False], ids=["members from corosync.conf", "members from the log"])
def test_the_log_of_one_member_gives_no_all_clear(analyze, is_cluster):
    case = analyze(is_cluster=is_cluster, alpha=peer(has_failed=False))
    assert case.summary.headline.startswith(
        "Without logs from " + ("beta and gamma" if is_cluster else "2 other nodes")
    )
    assert (case.summary.status, displayed_status(case)) == ("unknown", "unknown")
    assert "missing_logs" in topics(case)


@pytest.mark.parametrize(("has_members", "status"), [(True, "unknown"), (False, "no_failure")])
def test_an_excerpt_gives_no_all_clear_for_a_member_without_a_log(tmp_path, has_members, status):
    texts = ("CRON[21]: (root) CMD (true)", "systemd[1]: Starting man-db.service", "pmxcfs[900]: [dcdb] notice: ok")
    log = "".join(f"2026-03-14T0{hour}:17:01+00:00 alpha {text}\n" for hour in range(1, 6) for text in texts)
    members = {"alpha/etc/pve/corosync.conf": corosync(("alpha", "beta"))} if has_members else {}
    case = case_on_disk(tmp_path, {"alpha/var/log/syslog": log, **members})
    assert not any(each.whole for node in case.nodes for each in node.logs)
    assert (case.summary.status, displayed_status(case)) == (status, status)
    assert ("beta" in case.summary.headline) is has_members


def test_the_logs_of_all_members_keep_their_all_clear(analyze):
    night = routine("01:00:00", "01:30:00", "02:00:00")
    case = analyze(is_cluster=True, alpha=night, beta=night, gamma=night)
    assert displayed_status(case) == "no_failure"
    assert "missing_logs" not in topics(case)


def healthy_archive():
    files = bundle_files(Visit(hours=26, has_commands=False))
    # This file is last and has no log, so that a cut in it leaves the logs of all members.
    return tarball({**files, "gamma/zzz.bin": random.Random(1).randbytes(50_000)}, 1_790_000_000)


@pytest.mark.parametrize("kept", [slice(-20_000), slice(3_000), slice(600)], ids=["most", "some", "little"])
def test_a_cut_archive_gives_no_all_clear(tmp_path, kept):
    (tmp_path / "cut.tgz").write_bytes(healthy_archive()[kept])
    case = pipeline.analyze([str(tmp_path / "cut.tgz")], load_pack())
    summary = case.summary
    assert (summary.status, summary.unjudged, summary.impact_level) == ("unknown", True, "unknown")
    assert re.match(r"[^.]*an outage cannot be", summary.headline)
    assert "shows no failure" not in summary.headline
    assert tell_report(make_document(case)).story.outcome.name == UNJUDGED


def test_the_whole_archive_keeps_its_all_clear(tmp_path):
    (tmp_path / "whole.tgz").write_bytes(healthy_archive())
    summary = pipeline.analyze([str(tmp_path / "whole.tgz")], load_pack()).summary
    assert (summary.status, summary.unjudged, summary.impact_level) == ("no_failure", False, "none")


def test_the_all_clear_of_an_earlier_release_that_lacked_logs_is_loaded_as_unknown(analyze):
    stored = json.loads(document_json(make_document(analyze(is_cluster=True, alpha=peer(has_failed=False)))))
    del stored["summary"]["unjudged"]
    stored["summary"] |= {"status": "no_failure", "impact_level": "none"}
    summary = parse_document(stored).summary
    assert (summary.status, summary.unjudged, summary.impact_level) == ("unknown", True, "unknown")


def test_a_job_that_fails_while_a_fenced_node_is_still_down_belongs_to_its_outage(analyze):
    fence = [
        "02:13:21 pve-ha-crm[1950]: node 'gamma': state changed from 'online' => 'unknown'",
        "02:14:21 pve-ha-crm[1950]: node 'gamma': state changed from 'unknown' => 'fence'",
        "02:14:31 pve-ha-crm[1950]: fencing: acknowledged - got agent lock for node 'gamma'",
        (
            "02:15:50 pvescheduler[77]: 100-0: got unexpected replication job error - command '/usr/bin/ssh -e none "
            "-o 'HostKeyAlias=gamma' root@192.0.2.13 -- pvesr prepare-local-job 100-0' failed: exit code 255"
        ),
    ]
    case = analyze(is_cluster=True, alpha=peer(has_failed=True, more=fence), beta=peer(has_failed=True), gamma=GAMMA)
    (incident,) = (each for each in case.incidents if each.id == case.summary.incident)
    assert {"fenced-by-peers-word", "job-failed"} <= {
        each.rule for each in case.findings if each.id in incident.findings
    }
