"""The timeline as people read it: local times, labels and filters. Both engines give the same text."""

import json

import pytest
from typer.testing import CliRunner

from pveforensics.cli import app
from pveforensics.rulepack import load_pack
from pveforensics.sources.saved_text.own_outputs import is_own_output
from pveforensics.timeline import engine
from pveforensics.timeline.kinds import LABELS, MILESTONES, STARTUP, TOPICS, is_any_of, list_names, select_names

SIGNATURES = load_pack(()).signatures
KINDS = {signature.kind for signature in SIGNATURES}

SYSLOG = """\
2025-10-26T02:59:58.250000+02:00 wren pvedaemon[800]: <root@pam> successful auth for user 'root@pam'
2025-10-26T02:59:59.000000+02:00 wren pve-ha-lrm[810]: service status ct:310 stopped
2025-10-26T02:00:01.000000+01:00 wren pve-ha-lrm[810]: service status ct:310 started
2025-10-26T02:00:02.000000+01:00 wren pmxcfs[700]: [status] notice: node lost quorum
2025-10-26T02:00:03.000000+01:00 wren pve-ha-crm[820]: status change slave => wait_for_quorum
2025-10-26T02:00:04.000000+01:00 wren kernel: bond0: (slave eno2): link status definitely up, 1000 Mbps full duplex
"""


@pytest.fixture(params=["columns", "rows"])
def timeline(request, tmp_path, monkeypatch):
    monkeypatch.setattr(engine, "can_use", lambda _: request.param == "columns")
    (tmp_path / "syslog").write_text(SYSLOG)
    command = ["timeline", str(tmp_path), "--timezone", "wren=Europe/Vienna", "--jobs", "1"]
    return lambda *options: CliRunner().invoke(app, [*command, *options], catch_exceptions=False)


def labels_in(done):
    return [row.partition(" wren  ")[2].split()[0] for row in done.stdout.splitlines()]


def test_times_are_local_across_the_end_of_daylight_saving_time(timeline):
    done = timeline("--time-format", "local")
    rows = done.stdout.splitlines()
    assert rows[0].startswith("26 Oct 2025 02:59:58.250 CEST   wren  ")
    assert rows[2].startswith("26 Oct 2025 02:00:01.000 CET   wren  ")
    assert done.stderr == ""


@pytest.mark.parametrize(
    "options", [(), ("--time-format", "local"), ("--all", "--clock-offset", "wren=+1s"), ("--json", "-")]
)
def test_a_saved_timeline_is_not_evidence(timeline, options):
    assert is_own_output(timeline(*options).stdout_bytes)


def test_the_legend_explains_the_marks_that_occur(timeline):
    done = timeline("--clock-offset", "wren=+1s", "--time-format", "local")
    assert " CEST a wren" in done.stdout
    assert done.stderr == "a after a time: The time was corrected for the clock offset of its node.\n"


def test_the_text_has_labels_and_the_files_have_kinds(timeline):
    assert labels_in(timeline("--all", "--kind", "ha_service_*", "--kind", "bond")) == [
        "ha_service_stopped",
        "ha_service_started",
        "bond_slave_up",
    ]
    rows = json.loads(timeline("--kind", "ha_service_started", "--json", "-").stdout)["rows"]
    assert [(row["kind"], row["time"][11:]) for row in rows] == [
        ("ha_service_started", "00:59:59.000000+00:00"),
        ("ha_service_started", "01:00:01.000000+00:00"),
    ]


def test_important_leaves_out_routine_events(timeline):
    labels = labels_in(timeline("--important"))
    assert {"ha_service_stopped", "pmxcfs_quorum_lost"} <= set(labels)
    assert "auth.success" not in labels


def test_json_and_a_table_get_the_same_rows(timeline, tmp_path_factory):
    table = tmp_path_factory.mktemp("out") / "rows.jsonl"
    document = json.loads(timeline("--all", "--json", "-", "-o", str(table)).stdout)
    assert document["rows"] == [json.loads(line) for line in table.read_text().splitlines()]
    assert len(document["rows"]) == 6


@pytest.mark.parametrize(
    ("pattern", "selected", "left_out"),
    [
        ("quor*", {"corosync_quorum_lost", "pmxcfs_quorum_lost", "quorum_wait_at_boot"}, {"knet_link_down"}),
        ("quorum", {"corosync_quorum_gained", "guests_got_quorum"}, {"knet_link_down"}),
        ("ha_*", {"ha_lock_lost", "crm_command", "lrm_status_changed", "node_fence_acknowledged"}, {"hard_lockup"}),
        ("ha", {"ha_lock_lost", "crm_command"}, {"hard_lockup", "nic_tx_hang"}),
        ("Fenc*", {"node_fence_acknowledged", "ha_fencing_failed"}, {"ha_lock_lost"}),
        ("clock_jump", {"clock_jump"}, {"clock_jump_symptom"}),
        ("ha_service_stopped", {"ha_service_stopped"}, {"ha_service_started"}),
    ],
)
def test_a_pattern_selects_its_topic(pattern, selected, left_out):
    names = select_names([pattern], list_names(KINDS))
    assert selected <= names
    assert not left_out & names


def test_the_table_names_only_kinds_and_values_that_signatures_give():
    patterns = [*MILESTONES, *STARTUP, *(pattern for topic in TOPICS.values() for pattern in topic)]
    assert [pattern for pattern in patterns if not any(is_any_of(kind, [pattern]) for kind in KINDS)] == []
    for kind, fields in LABELS.items():
        expressions = " ".join(signature.match for signature in SIGNATURES if signature.kind == kind)
        for field, labels in fields.items():
            assert f"(?P<{field}>" in expressions
            assert all(value in expressions for value in labels)


def test_a_pipe_gets_the_time_and_its_mark_as_one_field(timeline):
    assert timeline().stdout.startswith("2025-10-26T00:59:58.250Z  wren  ")
    assert timeline("--clock-offset", "wren=+1s").stdout.startswith("2025-10-26T00:59:57.250Za wren  ")
