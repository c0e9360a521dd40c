"""The link of a statement opens a line that shows it."""

import html
import re
import tarfile
from functools import cache
from pathlib import Path

import pytest
from support.shared_cases import recording_case, shared_case

from pveforensics.case.document import make_document
from pveforensics.report.html import report_html
from pveforensics.report.page.proof_lines import _without_middle
from pveforensics.report.story.compose import StoryReport

EPISODES = Path(__file__).parents[2] / "drills/episodes/customers-2"


@cache
def report_of(episode):
    return StoryReport(make_document(shared_case(EPISODES / episode / "cluster.tgz")))


@cache
def report_of_recording(name):
    return StoryReport(make_document(recording_case(name)))


def first_line(report, claim):
    return report.doc.evidence[claim.evidence[0]].text if claim.evidence else None


def find_statement(report, kind, words):
    return next(each for each in report.story.statements if each.kind == kind and words in each.text)


@pytest.mark.parametrize(
    ("episode", "kind", "words", "line"),
    [
        ("17-backup-killed", "fix", "unlocked", r"end task \S+:vzstart:111:\S+ OK$"),
        ("17-backup-killed", "trigger", "killed", r"COMMAND=/usr/bin/kill"),
        ("17-backup-killed", "state", "CT 111 is running", r"111\b.*running"),
        ("21-vm-sized-beyond-host", "cause", "CPU cores", r"update VM 101: -cores 4$"),
        ("21-vm-sized-beyond-host", "fix", "CPU cores", r"update VM 101: -cores 2$"),
        ("14-unreplicated-container-fails-over", "remark", "could not start", r"vzstart:150:.* zfs error"),
        ("14-unreplicated-container-fails-over", "remark", "VM 124", r"'vm:124': state changed .* to 'fence'"),
        ("14-unreplicated-container-fails-over", "state", "has not rejoined", r"Members left: 3$"),
        ("14-unreplicated-container-fails-over", "still_affected", "CT 150", r"150:0:bookings:stopped"),
        ("13-weekly-replica-started-manually", "hazard", "from its replica", r":qmstart:301:\S+ OK$"),
        ("28-corosync-config-unparsable", "remark", "syntax error", r"parser error"),
        ("40-one-of-two-nodes-off", "state", "VM 201 is down", r"\b201\b"),
        ("19-wrong-guest-destroyed", "data_loss", "restored", r":vzrestore:110:"),
        ("04-production-node-rebooted-by-mistake", "remark", "were down for", r"\b12[23]\b"),
        ("15-patch-script-leaves-daemons-stopped", "remark", "The same happened", r"Stopped pvedaemon"),
    ],
)
def test_a_statement_first_cites_the_line_that_shows_it(episode, kind, words, line):
    report = report_of(episode)
    assert re.search(line, first_line(report, find_statement(report, kind, words)))


@pytest.mark.parametrize(
    ("episode", "line"),
    [
        ("17-backup-killed", r"end task \S+:vzstart:111:\S+ OK$"),
        ("08-wrong-ha-resource-set-to-stopped", r":qmstart:120:\S+ OK$|VM 120 started"),
        ("13-weekly-replica-started-manually", r"Members joined: 1$"),
        ("14-unreplicated-container-fails-over", r"150:0:bookings:stopped"),
    ],
)
def test_the_status_cites_the_sign_of_work_or_the_state_that_lasts(episode, line):
    report = report_of(episode)
    assert re.search(line, first_line(report, report.story.outcome))


@pytest.mark.parametrize(
    ("episode", "subject", "line"),
    [
        ("04-production-node-rebooted-by-mistake", "node:bne-pve2", r"System is rebooting"),
        ("13-weekly-replica-started-manually", "node:hv1", r"Members left: 1$"),
        ("06-storage-full", "vm:104", r":qmresume:104:"),
        ("21-vm-sized-beyond-host", "vm:101", r":qmshutdown:101:\S+ OK$"),
    ],
)
def test_a_row_cites_a_line_about_its_subject(episode, subject, line):
    report = report_of(episode)
    assert re.search(line, first_line(report, next(row for row in report.story.impact if subject in row.subjects)))


def test_what_no_line_shows_has_no_link():
    report = report_of_recording("guest-firewall-lacks-port")
    assert report.story.outcome.evidence == []
    assert find_statement(report, "effect", "not determined").evidence == []
    assert report_of("29-ordinary-night").story.statements[0].evidence == []


def test_a_guest_that_only_lost_its_storage_leaves_the_link_to_that_storage():
    report = report_of("18-nas-dies")
    lines = {row.is_of_guests: first_line(report, row) for row in report.story.impact}
    assert lines[True] is None
    assert "is not online" in lines[False]


@pytest.mark.parametrize("episode", ["17-backup-killed", "14-unreplicated-container-fails-over"])
def test_the_link_of_each_statement_opens_all_of_its_lines(episode):
    report = report_of(episode)
    top = report_html(report).partition("<h1")[2]
    claims = [each for each in report.story.statements if each.part in ("title", "lead")]
    claims += [report.story.outcome, *(each for each in report.story.statements if each.part == "status")]
    cited = [claim for claim in claims if claim.evidence and not getattr(claim, "in_repair", False)]
    proofs = re.findall(r'<span class="proof".*?</span></span>', top)
    assert len(cited) > 3
    for claim, proof in zip(cited, proofs, strict=False):
        shown = re.findall(r"<b>(.*?)</b> <samp>(.*?)</samp>", html.unescape(proof))
        lines = all_lines(report, claim)
        assert len(shown) == len(lines)
        for line in lines:
            assert any(node == line.node and line.text.strip().endswith(text) for node, text in shown)


def test_an_all_clear_says_what_was_not_found_and_in_which_logs():
    gaps = [each.text for each in report_of("29-ordinary-night").story.statements if each.kind == "gap"]
    assert re.fullmatch(r"No unplanned outage .* in the logs of pve01 from .+ UTC to .+ UTC\.", gaps[0])


@pytest.mark.parametrize(("name", "is_anything_down"), [("qemu-process-killed", True), ("power-cut", False)])
def test_the_status_knows_whether_anything_is_down(name, is_anything_down):
    assert report_of_recording(name).story.outcome.is_anything_down == is_anything_down


FIRST_CUSTOMERS = "../customers-1/"


@pytest.mark.parametrize(
    ("episode", "kind", "words", "line"),
    [
        ("03-ha-local-directory", "occurrence", "reset by its watchdog", r"watchdog expired"),
        ("03-ha-local-directory", "occurrence", "lost quorum", r"non-primary component"),
        ("26-bridge-port-wrong", "remark", "starting at", r" 01:54:"),
    ],
)
def test_a_statement_cites_the_event_that_it_is_about(episode, kind, words, line):
    report = report_of(FIRST_CUSTOMERS + episode)
    assert re.search(line, first_line(report, find_statement(report, kind, words)))


@pytest.mark.parametrize(
    ("episode", "subject", "line"),
    [
        ("06-breaker-takes-two-of-three-nodes", "ct:310", r"Members left: 2 3$"),
        ("26-bridge-port-wrong", "ct:110", r" 01:54:"),
    ],
)
def test_a_row_of_a_container_cites_its_first_stop_or_the_end_of_its_node(episode, subject, line):
    report = report_of(FIRST_CUSTOMERS + episode)
    assert re.search(line, first_line(report, next(row for row in report.story.impact if subject in row.subjects)))


@pytest.mark.parametrize(
    ("episode", "kind", "words", "line"),
    [
        ("21-vm-sized-beyond-host", "step", "It failed because", r"end task \S+:qmstart:101:\S+ MAX 2 vcpus"),
        ("21-vm-sized-beyond-host", "step", "shut down VM 101", r"qmshutdown:101:\S+$|qm shutdown 101"),
        ("05-attached-iso-moved", "step", "at boot because", r"\.iso' does not exist"),
        ("28-corosync-config-unparsable", "step", "restart corosync", r"Failed to start corosync"),
        ("06-storage-full", "failure", "likely paused", r"VM 104 already running"),
        ("19-wrong-guest-destroyed", "failure", "deleted it", r"end task \S+:vzdestroy:110:\S+ OK$"),
        ("19-wrong-guest-destroyed", "fix", "restored", r"end task \S+:vzrestore:110:\S+ OK$"),
    ],
)
def test_the_result_of_a_task_is_cited_unless_the_statement_only_dates_the_request(episode, kind, words, line):
    report = report_of(episode)
    assert re.search(line, first_line(report, find_statement(report, kind, words)))


@pytest.mark.parametrize("episode", ["05-attached-iso-moved", "02-bridge-port-wrong"])
def test_a_vm_that_stopped_with_its_node_cites_the_end_of_its_scope_at_its_place_in_the_log(episode):
    """A large log is searched only for the CPU time that follows this line."""
    report = report_of(episode)
    row = next(row for row in report.story.impact if row.effect == "Down" and row.subjects[0].startswith("vm:"))
    line = report.doc.evidence[row.evidence[0]]
    assert line.text.endswith(f" {row.subjects[0].removeprefix('vm:')}.scope: Deactivated successfully.")
    with tarfile.open(EPISODES / episode / "cluster.tgz") as archive:
        member = next(each for each in archive if each.name.endswith(line.path))
        assert archive.extractfile(member).read().decode().split("\n")[line.line - 1] == line.text


@pytest.mark.parametrize(
    ("episode", "kind", "words", "line"),
    [
        ("26-firewall-lockout", "fix", "cluster.fw", r"cluster\.fw has the modification time 2027-01-04 18:42:57 UTC"),
        ("40-one-of-two-nodes-off", "event", "no QDevice", r"provider: corosync_votequorum"),
        ("40-one-of-two-nodes-off", "occurrence", "waal was shut down", r"Members left: 2$"),
        ("20-second-disk-skips-replication", "occurrence", "dropped out", r"Members left: 2$"),
    ],
)
def test_the_first_line_of_a_file_or_a_membership_is_not_cited_for_what_another_shows(episode, kind, words, line):
    report = report_of(episode)
    assert re.search(line, first_line(report, find_statement(report, kind, words)))


def test_a_guest_that_is_inferred_to_be_down_does_not_cite_its_last_start():
    report = report_of("20-second-disk-skips-replication")
    lines = {row.subjects[0]: first_line(report, row) for row in report.story.impact}
    assert lines["vm:123"] is None
    assert ":stopped:" in lines["vm:122"]


def test_general_knowledge_has_no_link_unlike_what_it_explains():
    report = report_of_recording("qdevice-dead-in-maintenance")
    assert find_statement(report, "event", "Without quorum").evidence == []
    assert "non-primary component" in first_line(report, find_statement(report, "occurrence", "lost quorum"))


def test_a_recovery_that_follows_from_the_end_of_the_errors_keeps_its_row_without_a_link():
    report = report_of_recording("nas-dies-and-start-fails")
    assert find_statement(report, "occurrence", "available again").evidence == []


def test_a_reboot_does_not_show_that_a_guest_had_been_unreachable():
    report = report_of_recording("networking-restarted")
    rows = [row for row in report.story.impact if row.effect == "Unreachable (inferred), then stopped"]
    assert rows
    assert not any(row.evidence for row in rows)
    assert find_statement(report, "remark", "were unavailable").evidence == []


@pytest.mark.parametrize(
    ("name", "kind", "words", "line"),
    [
        ("disk-io-errors", "occurrence", "was mounted again", r"EXT4-fs \(sdb1\): mounted filesystem"),
        ("nas-drops-three-times", "occurrence", "available again", r"storage vmstore is responding"),
    ],
)
def test_a_recovery_cites_its_own_message(name, kind, words, line):
    report = report_of_recording(name)
    assert re.search(line, first_line(report, find_statement(report, kind, words)))


def test_guests_that_waited_for_quorum_cite_that_wait():
    report = report_of(FIRST_CUSTOMERS + "33-half-of-pair-returns-from-blackout")
    assert "waiting for quorum" in all_text(report, find_statement(report, "occurrence", "wait for quorum"))


def test_a_failed_backup_cites_its_error_instead_of_the_result_of_its_job(tmp_path):
    task = "UPID:alpha:00000B08:00012F10:69B4C433:vzdump:101:root@pam:"
    (tmp_path / "syslog").write_text(
        "2026-03-14T02:00:00+00:00 alpha CRON[2101]: (root) CMD (true)\n"
        f"2026-03-14T02:13:07+00:00 alpha vzdump[2823]: <root@pam> starting task {task}\n"
        "2026-03-14T02:13:07+00:00 alpha vzdump[2824]: INFO: Starting Backup of VM 101 (qemu)\n"
        "2026-03-14T02:13:08+00:00 alpha vzdump[2824]: ERROR: Backup of VM 101 failed - storage 'data' is disabled\n"
        f"2026-03-14T02:13:08+00:00 alpha vzdump[2823]: <root@pam> end task {task} job errors\n"
    )
    report = StoryReport(make_document(shared_case(tmp_path)))
    for kind in ("failure", "step"):
        assert first_line(report, find_statement(report, kind, "was disabled")).endswith("'data' is disabled")


def all_lines(report, claim):
    return [report.doc.evidence[key] for key in claim.evidence]


@pytest.mark.parametrize("kind", ["failure", "occurrence"])
def test_an_unclean_shutdown_cites_the_loss_of_the_member_its_last_line_and_the_next_boot(kind):
    report = report_of(FIRST_CUSTOMERS + "07-node-loses-power")
    lines = all_lines(report, find_statement(report, kind, "went down unexpectedly"))
    assert lines[0].text.endswith("Members left: 3")
    boot = next(line for line in lines if line.text.startswith("-- Boot "))
    assert boot.before[-1] in [line.text for line in lines]


@pytest.mark.parametrize("kind", ["failure", "occurrence"])
def test_an_unclean_shutdown_without_a_peer_cites_the_last_second_before_the_next_boot(kind):
    report = report_of(FIRST_CUSTOMERS + "15-lone-server-loses-power")
    last, boot = all_lines(report, find_statement(report, kind, "went down unexpectedly"))[:2]
    assert boot.text.startswith("-- Boot ")
    assert boot.before[-1].startswith(last.written)
    assert 0 < boot.line - last.line <= 3


def test_guests_that_went_down_with_their_node_cite_its_end_and_then_a_start():
    report = report_of(FIRST_CUSTOMERS + "07-node-loses-power")
    row = next(row for row in report.story.impact if "ct:150" in row.subjects)
    for claim in (row, find_statement(report, "remark", "were down for")):
        end, start = all_lines(report, claim)[:2]
        assert end.text.endswith("Members left: 3")
        assert "Started pve-container@150" in start.text


def test_data_at_risk_cites_the_recovery_by_ha_and_then_the_start_on_the_replica():
    report = report_of(FIRST_CUSTOMERS + "16-failover-to-old-replica")
    recovery, start = all_lines(report, find_statement(report, "hazard", "from its replica"))[:2]
    assert recovery.text.endswith("recover service 'vm:122' from fenced node 'bne-pve2' to node 'bne-pve3'")
    assert re.search(r"bne-pve3 .*:qmstart:122:\S+ OK$", start.text)


def test_a_moved_configuration_cites_the_task_that_dates_it_and_as_the_fix_the_one_that_succeeded():
    report = report_of_recording("ha-local-directory")
    move = find_statement(report, "step", "VM 2040 was moved from")
    assert "starting task UPID:blr-n3:00000971:" in first_line(report, move)
    assert re.search(r":qmstart:2040:\S+ OK$", first_line(report, find_statement(report, "fix", "moved")))


def test_a_loss_of_quorum_cites_its_own_message_instead_of_the_error_beside_it(tmp_path):
    (tmp_path / "syslog").write_text(
        "2026-03-14T02:00:00+00:00 alpha CRON[2101]: (root) CMD (true)\n"
        "2026-03-14T02:13:07+00:00 alpha pmxcfs[175]: [quorum] crit: quorum_dispatch failed: CS_ERR_LIBRARY\n"
        "2026-03-14T02:13:07+00:00 alpha pmxcfs[175]: [status] notice: node lost quorum\n"
        "2026-03-14T02:14:06+00:00 alpha pvescheduler[2952]: jobs: cfs-lock 'file-jobs_cfg' error: no quorum!\n"
        "2026-03-14T02:15:00+00:00 alpha corosync[2998]:   [MAIN  ] Corosync Cluster Engine 3.1.9 starting up\n"
        "2026-03-14T02:15:02+00:00 alpha pmxcfs[175]: [status] notice: node has quorum\n"
    )
    report = StoryReport(make_document(shared_case(tmp_path)))
    row = next(row for row in report.story.impact if "quorum:alpha" in row.subjects)
    assert first_line(report, row).endswith("node lost quorum")
    assert first_line(report, find_statement(report, "occurrence", "Corosync on alpha failed")).endswith("LIBRARY")


def all_text(report, claim):
    return "\n".join(line.text for line in all_lines(report, claim))


def test_a_count_of_guests_cites_a_line_for_each():
    report = report_of_recording("rack-loses-power")
    count = find_statement(report, "state", "5 affected guests are running")
    assert len({line.text for line in all_lines(report, count) if "running" in line.text}) == 5


def test_a_headline_cites_its_effect_and_its_cause():
    report = report_of_recording("fenced-after-corosync-stop")
    lines = all_text(report, find_statement(report, "failure", "because femi stopped corosync"))
    assert "watchdog expired" in lines
    assert "systemctl stop corosync" in lines


def test_a_row_of_the_impact_cites_the_stop_and_the_start_of_its_guest():
    report = report_of("21-vm-sized-beyond-host")
    row = next(row for row in report.story.impact if "vm:101" in row.subjects)
    assert re.search(r"(?s):qmshutdown:101:.*:qmstart:101:\S+ OK", all_text(report, row))


def test_the_edit_that_disabled_a_firewall_cites_that_setting():
    report = report_of("26-firewall-lockout")
    assert "enable: 0" in all_text(report, find_statement(report, "step", "cluster.fw")).splitlines()


def test_the_last_edit_of_a_firewall_cites_its_policy_and_its_rules():
    report = report_of("../customers-3/26-guest-firewall-lacks-port")
    row = find_statement(report, "step", "120.fw")
    of_file = [line.text for line in all_lines(report, row) if line.path.endswith("/120.fw")]
    assert {"policy_in: DROP", "IN ACCEPT -p tcp -dport 443"} <= set(of_file)
    assert "taken" not in all_text(report, row)


def test_an_edit_that_only_the_cluster_log_has_keeps_its_values():
    report = report_of("../customers-3/01-second-disk-skips-replication")
    row = find_statement(report, "step", "replicate=0")
    assert first_line(report, row).endswith("update VM 220: -scsi1 ssd:0.03125,replicate=0")


def test_a_guest_that_was_fenced_cites_the_end_of_its_node_and_its_start():
    report = report_of("14-unreplicated-container-fails-over")
    row = next(row for row in report.story.impact if "vm:124" in row.subjects)
    assert re.search(r"(?s)to 'fence'.*link: 0 is down.*qmstart:124", all_text(report, row))


def test_a_long_line_keeps_the_error_at_its_end():
    text = _without_middle("kvm: -blockdev " + "x" * 2000 + ": Read-only file system")
    assert re.fullmatch(r"kvm: -blockdev x+ … \[cut: 2,038 characters\] … x+: Read-only file system", text)
    assert len(text) < 700


def test_a_crash_in_a_log_without_separators_cites_the_line_before_the_next_boot():
    report = report_of_recording("reset-damages-root-disk")
    last, boot = all_lines(report, find_statement(report, "failure", "went down unexpectedly"))[:2]
    assert "Linux version" in boot.text
    assert (last.line, last.text[11:19]) == (boot.line - 1, "11:51:14")


def test_the_page_marks_the_last_line_of_a_boot_and_dates_the_next_boot():
    top = report_html(report_of(FIRST_CUSTOMERS + "15-lone-server-loses-power")).partition("<h1")[2]
    proof = re.search(r'<span class="proof".*?</span></span>', top)[0]
    last, boot = proof.split("the log of this boot ends at this time")
    assert "-- Boot " not in last
    assert re.search(r"\d\d:\d\d:\d\d.*-- Boot ", boot)


def test_the_last_line_of_a_running_node_is_not_marked_as_the_end_of_its_boot():
    [episode] = (EPISODES.parent / "customers-4").glob("35-*")
    report = report_of(episode)
    [node] = report.doc.nodes
    assert node.boots[-1].end in {line.at for line in report.doc.evidence.values()}
    assert "this boot ends" not in report_html(report)


def test_the_logs_of_an_incident_reach_the_end_of_its_outage():
    [episode] = (EPISODES.parent / "customers-4").glob("11-*")
    case = shared_case(episode / "cluster.tgz")
    end = max(row.end for row in case.outages if row.incident == case.summary.incident)
    own = [excerpt for excerpt in case.log_excerpts if excerpt.incident == case.summary.incident]
    assert own[-1].start < end < own[-1].end


def test_a_statement_about_several_guests_cites_the_start_of_each():
    report = report_of_recording("reset-damages-root-disk")
    lines = all_text(report, find_statement(report, "remark", "5 guests were down"))
    assert all(re.search(rf"\b{guest}\b", lines) for guest in (3001, 3002, 3003, 3101, 3102))


def test_a_headline_cites_each_node_that_left_and_the_reset_that_followed():
    report = report_of_recording("two-nodes-shut-down")
    lines = all_text(report, find_statement(report, "failure", "pve2 and pve3"))
    assert all(words in lines for words in ("Members left: 2", "Sync left[1]: 3", "watchdog expired"))
