"""Findings about the cluster network state only what their lines show."""

from pveforensics.case.document import document_json, make_document
from pveforensics.pipeline import analyze
from pveforensics.report.terminal import terminal_summary
from pveforensics.rulepack import load_pack

DOWN = "[KNET  ] link: host: 2 link: 0 is down"
UP = "[KNET  ] rx: host: 2 link: 0 is up"


def document_of(folder, *lines):
    log = "".join(f"Mar 14 {time} alpha corosync[1532]:   {text}\n" for time, text in lines)
    (folder / "syslog").write_text(log)
    return make_document(analyze([str(folder)], load_pack((), examples=False)))


def test_retransmits_of_one_message_are_not_many_messages(tmp_path):
    lines = [(f"02:13:0{second}", "[TOTEM ] Retransmit List: 1a") for second in range(8)]
    assert b'"Corosync on alpha logged repeated retransmits"' in document_json(document_of(tmp_path, *lines))


def test_token_delay_has_its_own_time_and_an_earlier_pause_does_not_confirm_its_cause(tmp_path):
    pause = "[MAIN  ] Corosync main process was not scheduled for 8795.1104 ms (threshold is 2920.0000 ms)."
    document = document_of(
        tmp_path,
        ("02:12:40", f"{pause} Consider token timeout increase."),
        ("02:13:00", DOWN),
        ("02:13:01", UP),
        ("02:13:02", "[TOTEM ] Token has not been received in 2737 ms"),
    )
    (finding,) = [each for each in document.findings if each.rule == "token-late"]
    assert "first recognized warning is from 02:13:02" in finding.summary
    assert "T02:13:02" in finding.start
    assert finding.causes[0].confidence < 0.95


def test_link_that_went_down_once_is_not_unstable(tmp_path):
    text = " ".join(terminal_summary(document_of(tmp_path, ("02:13:00", DOWN))).split())
    assert "(link 0) went down at 02:13" in text
    assert "(link 0) is down" in text


def findings_of(folder, rule, **logs):
    for node, lines in logs.items():
        (folder / node).mkdir()
        (folder / node / "syslog").write_text("".join(f"Mar 14 {time} {node} {text}\n" for time, text in lines))
    document = make_document(analyze([str(folder)], load_pack((), examples=False)))
    return [finding for finding in document.findings if finding.rule == rule]


def test_nodes_of_a_merged_finding_keep_their_own_times(tmp_path):
    lost, gained = "pmxcfs[900]: [status] notice: node lost quorum", "pmxcfs[900]: [status] notice: node has quorum"
    (finding,) = findings_of(
        tmp_path,
        "lost-quorum",
        alpha=[("02:13:00", lost), ("02:13:14", gained)],
        beta=[("02:13:01", lost), ("02:13:13", gained)],
    )
    assert "alpha lost quorum at 02:13:00 UTC. Quorum was regained at 02:13:14 UTC, after 14 s." in finding.summary
    assert "beta lost quorum at 02:13:01 UTC. Quorum was regained at 02:13:13 UTC, after 12 s." in finding.summary


def test_two_qdevice_outages_are_not_one(tmp_path):
    missed = "corosync-qdevice[60]: Server didn't send echo reply message on time"
    (finding,) = findings_of(tmp_path, "qdevice-lost", alpha=[("02:13:00", missed), ("02:13:45", missed)])
    assert finding.intermittent
    assert "at least 2 times" in finding.summary


def test_each_stage_of_a_fence_has_its_own_time(tmp_path):
    lines = [
        ("02:13:00", "pve-ha-crm[1084]: node 'beta': state changed from 'unknown' => 'fence'"),
        ("02:14:10", "pve-ha-crm[1084]: fencing: acknowledged - got agent lock for node 'beta'"),
    ]
    (finding,) = findings_of(tmp_path, "fenced-by-peers-word", alpha=lines)
    assert "marked it for fencing at 02:13:00 UTC. HA considered it fenced by 02:14:10" in finding.summary
    assert "to unknown" not in finding.summary


def test_restart_loop_of_corosync_costs_quorum_from_its_first_failure(tmp_path):
    lines = [
        ("02:03:00", "systemd[1]: corosync.service: Failed with result 'exit-code'."),
        ("02:11:30", "systemd[1]: corosync.service: Main process exited, code=exited, status=18/n/a"),
    ]
    (finding,) = findings_of(tmp_path, "lost-quorum", alpha=lines)
    assert "at 02:03:00" in finding.summary


def test_loss_of_a_peer_is_dated_by_the_line_that_names_it_and_reported_once(tmp_path):
    document = document_of(
        tmp_path,
        ("02:13:00", "[TOTEM ] A processor failed, forming new configuration."),
        ("02:13:08", "[TOTEM ] A new membership (1.9d) was formed. Members left: 2"),
        ("02:13:08", "[TOTEM ] Failed to receive the leave message. failed: 2"),
    )
    (row,) = [each for each in document.story if "lost contact" in each.text or "unreachable" in each.text]
    assert "T02:13:08" in row.at
