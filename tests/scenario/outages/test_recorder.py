"""What the lines of the recorder add to a report, and what they must not."""

import json
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest
from journal_files import entry, export, written
from support.bundles.recorded_node import RecordedNode
from support.checks.case_facts import cause_rule, leading_incident, listed_rows, missing_from
from support.checks.invariants import find_contradictions
from support.checks.outage_properties import analyze_recording
from support.command_line import run
from support.recordings.index import recording_path
from support.recordings.unpacking import unpack
from support.shared_cases import recording_case

from pveforensics import pipeline
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.incident_view import view_incidents
from pveforensics.model import Ending, Status
from pveforensics.recorder.logbook import Reading
from pveforensics.rulepack import load_pack

RULES = Path(__file__).parents[3] / "rules"
BOOT = datetime(2026, 3, 14, 2, tzinfo=UTC)
START, END, LAST = (BOOT + timedelta(minutes=minutes) for minutes in (13, 16, 25))
LAN = {"via": "vmbr0", "below": "eno1"}
GATEWAY, NAS = "192.0.2.1", "192.0.2.20"
STORAGES = f"nfs: nas\n\texport /pve\n\tpath /mnt/pve/nas\n\tserver {NAS}\n\tcontent backup\n"


def alpha():
    targets = {GATEWAY: {"role": "gateway", **LAN}, NAS: {"role": "storage", **LAN}}
    return RecordedNode("alpha", targets, storages=["nas"], guests=["vm:100"])


def logged(at, text):
    return f"{at:%Y-%m-%dT%H:%M:%S.%f%z} alpha {text}\n"


def bundle(folder, lines):
    """Write a node whose journal has these lines among ordinary ones."""
    programs = ("systemd[1]: Started cron.service.", "CRON[21]: (root) CMD (true)", "smartd[9]: ok", "chronyd[8]: ok")
    ordinary = [logged(BOOT + timedelta(minutes=minute), programs[minute % 4]) for minute in range(26)]
    files = {"journal.log": "".join(sorted((*ordinary, *lines.splitlines(keepends=True))))}
    files |= {"etc/pve/storage.cfg": STORAGES, "etc/pve/nodes/alpha/qemu-server/100.conf": "memory: 2048\n"}
    for name, text in files.items():
        (folder / "alpha" / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / "alpha" / name).write_text(text)
    return folder


def recorded_findings(case):
    return [finding for finding in case.findings if finding.rule.startswith("recorded-")]


def is_near(instant, expected):
    return abs((instant.as_datetime() - expected).total_seconds()) <= 10


def hung_share(node):
    return node.during(START, END, "storage", "nas", "hung")


FAULTS = {
    "recorded-no-carrier": lambda node: node.lose(START, END).during(START, END, "nic", "eno1", "no-carrier"),
    "recorded-interface-down": lambda node: node.lose(START, END).during(START, END, "nic", "eno1", "set-down"),
    "recorded-peers-silent": lambda node: hung_share(node).lose(START, END),
    "recorded-packet-loss": lambda node: hung_share(node).lose(START, END, share=0.6),
    "recorded-large-packets-lost": lambda node: hung_share(node).lose(START, END, only_large=True),
    "recorded-server-silent": lambda node: hung_share(node).lose(START, END, [NAS]),
    "recorded-filter-change": lambda node: hung_share(node).during(START, END, "filter", "packets", "loaded", hash="1"),
    "recorded-storage-hang": hung_share,
    "recorded-web-hang": lambda node: node.during(START, END, "service", "pveproxy", "hung"),
    "recorded-guest-pause": lambda node: node.during(START, END, "guest", "vm:100", "paused"),
}


@pytest.mark.parametrize("rule", FAULTS)
def test_a_repaired_fault_is_the_cause_with_its_times(tmp_path, rule):
    case = analyze_recording(bundle(tmp_path, FAULTS[rule](alpha()).lines(BOOT, LAST)))
    assert (cause_rule(case), case.summary.status) == (rule, Status.RECOVERED)
    (finding,) = (finding for finding in case.findings if finding.rule == rule)
    assert is_near(finding.start, START)
    assert is_near(finding.end, END)
    assert find_contradictions(case) == []


def test_two_hangs_stay_apart_although_the_errors_of_pvestatd_run_together(tmp_path):
    again, over = END + timedelta(minutes=2), END + timedelta(minutes=4)
    node = hung_share(alpha()).during(again, over, "storage", "nas", "hung")
    polls = (START + timedelta(seconds=seconds) for seconds in range(8, 600, 10))
    errors = (logged(at, "pvestatd[5]: storage 'nas' is not online") for at in polls if at < END or again < at < over)
    case = analyze_recording(bundle(tmp_path, node.lines(BOOT, LAST) + "".join(errors)))
    first, second = (row for row in case.outages if row.subject == "storage:nas@alpha")
    assert all(map(is_near, (first.start, first.end, second.start, second.end), (START, END, again, over)))


@pytest.mark.parametrize(("state", "count"), [("set-down", 1), ("no-carrier", 2)])
def test_a_second_outage_is_a_relapse_only_with_the_same_recorded_cause(tmp_path, state, count):
    again, over = END + timedelta(minutes=4), END + timedelta(minutes=6)
    node = FAULTS["recorded-interface-down"](alpha()).lose(again, over).during(again, over, "nic", "eno1", state)
    assert len(analyze_recording(bundle(tmp_path, node.lines(BOOT, LAST))).incidents) == count


def test_an_edit_that_only_its_reversal_points_to_stays_a_lead(tmp_path):
    edit = "pveforensics-recorder[812]: recorder/1 file /etc/pve/storage.cfg is edited (section=nas option=export {})"
    edited = START - timedelta(seconds=20)
    edits = logged(edited, edit.format("old=/pve new=/old")) + logged(END, edit.format("old=/old new=/pve"))
    incident = leading_incident(analyze_recording(bundle(tmp_path, hung_share(alpha()).lines(BOOT, LAST) + edits)))
    assert [step.result for step in incident.response] == ["prepared", "ended"]
    assert [lead.at.as_datetime() for lead in incident.leads] == [edited]


def test_an_outage_shortly_before_the_end_of_the_log_ends_when_the_share_responds(tmp_path):
    start, end = LAST - timedelta(minutes=4), LAST - timedelta(seconds=45)
    node = alpha().during(start, end, "storage", "nas", "hung")
    polls = (start + timedelta(seconds=seconds) for seconds in range(8, 170, 10))
    errors = (logged(at, "pvestatd[5]: storage 'nas' is not online") for at in polls)
    case = analyze_recording(bundle(tmp_path, node.lines(BOOT, LAST) + "".join(errors)))
    (offline,) = (finding for finding in case.findings if finding.rule == "storage-offline")
    assert offline.ending is Ending.RECOVERY
    assert is_near(offline.end, end)


@pytest.mark.parametrize(("error", "rule"), [("ESTALE", "share-mount-stale"), ("EIO", "storage-offline")])
def test_the_error_of_the_recorder_explains_a_missing_directory(tmp_path, error, rule):
    node = alpha().during(START, END, "storage", "nas", "failing", error=error)
    polls = (START + timedelta(seconds=seconds) for seconds in range(8, 170, 10))
    message = "unable to activate storage 'nas' - directory '/mnt/pve/nas' does not exist or is unreachable"
    errors = (logged(at, f"pvestatd[5]: {message}") for at in polls)
    case = analyze_recording(bundle(tmp_path, node.lines(BOOT, LAST) + "".join(errors)))
    assert {finding.rule for finding in case.findings} & {"share-mount-stale", "storage-offline"} == {rule}


def test_a_guest_is_unreachable_while_its_port_is_out_of_the_bridge(tmp_path):
    node = alpha().during(START, END, "port", "tap100i0", "detached")
    node.healthy["port", "tap100i0"] = Reading("attached")
    (row,) = analyze_recording(bundle(tmp_path, node.lines(BOOT, LAST))).outages
    assert (row.subject, row.effect) == ("vm:100", "unreachable")
    assert all(map(is_near, (row.start, row.end), (START, END)))


def test_the_uplink_leads_the_storage_behind_it_in_an_outage_that_is_too_short_to_count(tmp_path):
    end = START + timedelta(seconds=25)
    node = (
        alpha()
        .lose(START, end)
        .during(START, end, "nic", "eno1", "no-carrier")
        .during(START, end, "storage", "nas", "hung")
    )
    errors = (logged(START + timedelta(seconds=each), "pvestatd[5]: storage 'nas' is not online") for each in (9, 19))
    folder = bundle(tmp_path, node.lines(BOOT, LAST) + "".join(errors))
    (folder / "alpha/etc/pve/storage.cfg").write_text(STORAGES.replace("backup", "images"))
    (folder / "alpha/etc/pve/nodes/alpha/qemu-server/100.conf").write_text("scsi0: nas:100/vm-100-disk-0.raw\n")
    (view,) = view_incidents(CaseIndex(analyze_recording(folder)))
    assert (view.head.rule, view.depth) == ("recorded-no-carrier", None)


def test_a_firewall_change_is_not_blamed_for_a_pulled_cable(tmp_path):
    node = FAULTS["recorded-filter-change"](FAULTS["recorded-no-carrier"](alpha()))
    rules = {finding.rule for finding in analyze_recording(bundle(tmp_path, node.lines(BOOT, LAST))).findings}
    assert "recorded-no-carrier" in rules
    assert "recorded-filter-change" not in rules


def test_the_hourly_state_ends_a_fault_whose_last_line_was_lost(tmp_path):
    lines = FAULTS["recorded-web-hang"](alpha()).lines(BOOT - timedelta(minutes=100), LAST).splitlines(keepends=True)
    case = analyze_recording(bundle(tmp_path, "".join(line for line in lines if "was=hung" not in line)))
    (finding,) = recorded_findings(case)
    assert case.summary.status is Status.RECOVERED
    assert finding.end.meaning.is_latest


def task(at, kind):
    upid = f"UPID:alpha:{at.second:08X}:00000001:{int(at.timestamp()):08X}:{kind}:100:ops@pve:"
    end = logged(at + timedelta(seconds=2), f"pvedaemon[7]: <ops@pve> end task {upid} OK")
    return logged(at, f"pvedaemon[7]: <ops@pve> starting task {upid}") + end


def halted_until_restart(state):
    """Return the lines of a VM that is in a state until it is stopped, and the time at which it is running again."""
    stopped, running = END + timedelta(seconds=2), END + timedelta(seconds=32)
    node = (
        alpha().during(START, stopped, "guest", "vm:100", state).during(stopped, running, "guest", "vm:100", "stopped")
    )
    return node.lines(BOOT, LAST) + task(END, "qmstop") + task(END + timedelta(seconds=30), "qmstart"), running


@pytest.mark.parametrize(
    ("state", "rule"), [("internal-error", "recorded-guest-pause"), ("shutdown", "recorded-guest-power-off")]
)
def test_a_stop_and_a_start_end_the_halt_of_a_vm(tmp_path, state, rule):
    lines, running = halted_until_restart(state)
    case = analyze_recording(bundle(tmp_path, lines))
    assert (cause_rule(case), case.summary.status) == (rule, Status.RECOVERED)
    (row,) = case.impact
    assert is_near(row.start, START)
    assert row.end.as_datetime() == running
    assert find_contradictions(case) == []


def test_the_stop_of_qmeventd_is_the_trigger_of_a_vm_that_stays_powered_off(tmp_path):
    command = "sudo[8]:      ann : PWD=/ ; USER=root ; COMMAND=/usr/bin/systemctl stop qmeventd"
    lines = logged(START - timedelta(seconds=30), command) + halted_until_restart("shutdown")[0]
    opening = listed_rows(analyze_recording(bundle(tmp_path, lines)))[0]
    assert opening.mark == "trigger"
    assert missing_from(opening.text, "ann", "qmeventd") == []


def test_the_last_sign_of_a_downtime_is_not_taken_for_a_start(tmp_path):
    rule = (RULES / "findings/service_failure/recorded-guest-pause.yaml").read_text()
    own = tmp_path / "rules/findings/service_failure/recorded-guest-pause.yaml"
    own.parent.mkdir(parents=True)
    own.write_text(rule.replace("effect: hung", "effect: down"))
    node = alpha().during(START, LAST, "guest", "vm:100", "paused")
    folder = bundle(tmp_path / "bundle", node.lines(BOOT, END, is_stopped=True))
    case = pipeline.analyze([str(folder)], load_pack([str(tmp_path / "rules")], examples=False))
    assert [(row.effect, row.total.last.end_bound) for row in case.impact] == [("down", "earliest")]
    assert not [row for row in listed_rows(case) if row.kind == "recovery" and "start" in row.text]


def test_a_fault_that_lasts_is_ongoing(tmp_path):
    node = alpha().during(START, LAST, "service", "pveproxy", "hung")
    assert analyze_recording(bundle(tmp_path, node.lines(BOOT, LAST))).summary.status is Status.ONGOING


def test_a_fault_is_not_known_to_last_beyond_the_stop_of_the_recorder(tmp_path):
    node = alpha().during(START, LAST, "service", "pveproxy", "hung")
    case = analyze_recording(bundle(tmp_path, node.lines(BOOT, END, is_stopped=True)))
    assert case.summary.status is Status.UNKNOWN


BRIEFLY = START + timedelta(seconds=8)
PAUSE_TASK = "pvedaemon[7]: <ops@pve> starting task UPID:alpha:00000001:00000001:69B4C42C:qmpause:100:ops@pve:"
PAUSE_END = f"{PAUSE_TASK.replace('starting', 'end')} OK"
HARMLESS = {
    "targets that never answered": lambda node: node.lose(BOOT - timedelta(1), LAST).lines(BOOT, LAST),
    "only the gateway": lambda node: node.lose(START, END, [GATEWAY]).lines(BOOT, LAST),
    "slight loss": lambda node: node.lose(START, END, share=0.1).lines(BOOT, LAST),
    "a reload of the network": lambda node: node.lose(START, BRIEFLY).lines(BOOT, LAST),
    "an unused NIC": lambda node: node.during(START, END, "nic", "eno4", "no-carrier").lines(BOOT, LAST),
    "a new firewall rule": lambda node: node.during(START, END, "filter", "packets", "loaded").lines(BOOT, LAST),
    "a restart of the recorder": lambda node: node.lines(BOOT, START, is_stopped=True) + node.lines(END, LAST, pid=9),
    "a backup": lambda node: node.during(START, END, "guest", "vm:100", "frozen", lock="backup").lines(BOOT, LAST),
    "a migration": lambda node: node.during(START, END, "guest", "vm:100", "paused", lock="migrate").lines(BOOT, LAST),
    "the arrival of a VM": lambda node: node.during(START, END, "guest", "vm:101", "paused").lines(BOOT, LAST),
    "a requested pause": lambda node: (
        FAULTS["recorded-guest-pause"](node).lines(BOOT, LAST) + logged(START, PAUSE_TASK) + logged(START, PAUSE_END)
    ),
    "a stray line": lambda node: (
        node.lines(BOOT, LAST)
        + logged(START, "pveforensics-recorder[4711]: recorder/1 service pveproxy is hung (was=responding age=6)")
    ),
}


@pytest.mark.parametrize("name", HARMLESS)
def test_nothing_harmless_is_a_failure(tmp_path, name):
    case = analyze_recording(bundle(tmp_path, HARMLESS[name](alpha())))
    assert (recorded_findings(case), case.summary.status) == ([], Status.NO_FAILURE)


def as_json(entries):
    return "".join(f"{json.dumps(fields)}\n" for fields in entries).encode()


@pytest.mark.parametrize("encode", [written, export, as_json])
def test_a_journal_shows_that_a_user_forged_the_lines(tmp_path, encode):
    messages = ("service recorder is starting", "service pveproxy is hung (was=responding age=6)")

    def findings_from(unit):
        lines = (
            entry(number, "pveforensics-recorder", f"recorder/1 {message}", _SYSTEMD_UNIT=unit)
            for number, message in enumerate(messages)
        )
        (tmp_path / "journal").write_bytes(encode([*lines, entry(600)]))
        return recorded_findings(analyze_recording(tmp_path / "journal"))

    assert findings_from("pveforensics-recorder.service")
    assert not findings_from("session-4.scope")


def with_reverted_edit(node, key, right, wrong):
    node.edit(START, "/etc/pve/storage.cfg", section="nas", option=key, old=right, new=wrong)
    return node.edit(END, "/etc/pve/storage.cfg", section="nas", option=key, old=wrong, new=right)


def test_a_reverted_edit_is_a_change_with_both_values(tmp_path):
    node = with_reverted_edit(alpha(), "export", "/pve", "/pev")
    case = analyze_recording(bundle(tmp_path, node.lines(BOOT, LAST)))
    edit, reversal = (change for change in case.history.changes if change.key)
    assert (edit.subject, edit.key, edit.old, edit.new) == ("storage:nas", "export", "/pve", "/pev")
    assert is_near(edit.at, START)
    assert is_near(reversal.at, END)
    assert case.summary.status is Status.NO_FAILURE


def test_redaction_covers_what_only_the_recorder_names(tmp_path):
    node = with_reverted_edit(hung_share(alpha()).lose(START, END), "server", NAS, "filer.acme-internal.example.net")
    node.targets["203.0.113.77"] = {"role": "peer", "node": "kestrel", **LAN}
    node.lose(START, END).edit(
        START, "/etc/pve/nodes/alpha/qemu-server/100.conf", option="name", old="payroll", new="ledger"
    )
    bundle(tmp_path / "in", node.lines(BOOT, LAST))
    outputs = ("-o", "report.html", "--json", "report.json")
    assert run("analyze", "in", "--redact", *outputs, cwd=tmp_path).returncode == 0
    shown = (tmp_path / "report.html").read_text() + (tmp_path / "report.json").read_text()
    assert "is edited" in shown
    private = ("alpha", NAS, "203.0.113.77", "acme-internal", "kestrel", "payroll", "ledger")
    assert [name for name in private if name in shown] == []


def advises_recorder(case):
    return any("pveforensics-recorder" in step.remedy.command for step in case.steps)


def test_an_outage_that_the_logs_show_too_stays_one_and_gets_its_cause(tmp_path):
    folder = unpack(recording_path("switch-reboots"), tmp_path)
    without = recording_case("switch-reboots")
    off, on = datetime(2026, 12, 30, 0, 14, 52, tzinfo=UTC), datetime(2026, 12, 30, 0, 16, 16, tzinfo=UTC)
    for name, peer, address in (("hv1", "hv2", "10.77.10.12"), ("hv2", "hv1", "10.77.10.11")):
        targets = {address: {"role": "peer", "node": peer, **LAN}, "10.77.10.1": {"role": "gateway", **LAN}}
        node = RecordedNode(name, targets).lose(off, on).during(off, on, "nic", "eno1", "no-carrier")
        lines = node.lines(off - timedelta(minutes=1), on + timedelta(seconds=30))
        (folder / name / "var/log/recorder.log").write_text(lines)
    case = analyze_recording(folder)
    assert cause_rule(case) == "recorded-switch-lost"
    assert len(case.summary.incidents) == len(without.summary.incidents)
    assert sorted(row.subject for row in case.outages) == sorted(row.subject for row in without.outages)
    assert all(
        is_near(row.start, off) for row in case.outages if row.effect == "unreachable" and row.subject[:4] == "node"
    )
    assert (advises_recorder(without), advises_recorder(case)) == (True, False)


def analyze_with(folder, lines, **files):
    """Analyze the usual node with other `interfaces`, `storages` or `vm` files."""
    paths = {
        "interfaces": "network/interfaces",
        "storages": "pve/storage.cfg",
        "vm": "pve/nodes/alpha/qemu-server/100.conf",
    }
    etc = bundle(folder, lines) / "alpha/etc"
    (etc / "network").mkdir()
    for name, text in files.items():
        (etc / paths[name]).write_text(text)
    return analyze_recording(folder)


def has_one_period(case, subject, start=START, end=END):
    (row,) = (row for row in case.outages if row.subject == subject)
    return is_near(row.start, start) and is_near(row.end, end) and case.summary.status is Status.RECOVERED


@pytest.mark.parametrize("loss", [{}, {"share": 0.6}, {"only_large": True}])
@pytest.mark.parametrize("end", [END, LAST])
def test_lost_pings_alone_are_no_outage(tmp_path, loss, end):
    case = analyze_with(tmp_path, alpha().lose(START, end, **loss).lines(BOOT, LAST))
    assert (case.outages, case.summary.status) == ((), Status.NO_FAILURE)
    assert {finding.criticality for finding in recorded_findings(case)} == {"info"}


def test_a_firewall_that_drops_only_pings_is_not_blamed_for_a_later_hang(tmp_path):
    enabled = BOOT + timedelta(minutes=2)
    node = hung_share(alpha()).lose(enabled, LAST).during(enabled, LAST, "filter", "packets", "loaded", hash="1")
    case = analyze_with(tmp_path, node.lines(BOOT, LAST))
    assert [row.subject for row in case.outages] == ["storage:nas@alpha"]
    assert not {"recorded-filter-change", "recorded-peers-silent"} & {finding.rule for finding in case.findings}


def test_a_server_on_the_node_does_not_hide_the_fault_of_the_uplink(tmp_path):
    node = alpha().lose(START, END, [GATEWAY]).during(START, END, "nic", "eno1", "set-down")
    assert has_one_period(analyze_with(tmp_path, node.lines(BOOT, LAST)), "node:alpha")


def test_the_ports_of_open_vswitch_come_from_the_configuration(tmp_path):
    node = FAULTS["recorded-no-carrier"](RecordedNode("alpha", {GATEWAY: {"role": "gateway", "via": "vmbr0"}}))
    bridge = "auto vmbr0\niface vmbr0 inet manual\n\tovs_type OVSBridge\n\tovs_ports bond0\n"
    bond = "auto bond0\niface bond0 inet manual\n\tovs_type OVSBond\n\tovs_bonds eno1 eno2\n"
    assert cause_rule(analyze_with(tmp_path, node.lines(BOOT, LAST), interfaces=bridge + bond)) == "recorded-no-carrier"


def test_the_stop_of_a_storage_vm_is_no_fault_of_its_bridge(tmp_path):
    node = RecordedNode("alpha", {NAS: {"role": "storage", "via": "vmbr0"}}).lose(START, END)
    lines = node.during(START, END, "nic", "vmbr0", "no-carrier").lines(BOOT, LAST)
    polls = (START + timedelta(seconds=seconds) for seconds in range(8, 180, 10))
    lines += "".join(logged(at, "pvestatd[5]: storage 'nas' is not online") for at in polls)
    lines += task(START, "qmshutdown") + task(END, "qmstart")
    bridge = "auto vmbr0\niface vmbr0 inet static\n\taddress 192.0.2.11/24\n\tbridge-ports none\n"
    case = analyze_with(tmp_path, lines, interfaces=bridge, vm="memory: 2048\nnet0: virtio,bridge=vmbr0\n")
    (offline,) = (finding for finding in case.findings if finding.rule == "storage-offline")
    assert (recorded_findings(case), offline.causes[0].cause) == ([], "server_off")


MEANWHILE = (START + timedelta(seconds=50), START + timedelta(seconds=100))


@pytest.mark.parametrize(("state", "details"), [("paused", {"lock": "backup"}), ("unknown", {})])
def test_a_pause_lasts_until_the_guest_runs(tmp_path, state, details):
    node = FAULTS["recorded-guest-pause"](alpha()).during(*MEANWHILE, "guest", "vm:100", state, **details)
    assert has_one_period(analyze_with(tmp_path, node.lines(BOOT, LAST)), "vm:100")


@pytest.mark.parametrize("onboot", [0, 1])
def test_sleep_is_an_outage_of_a_guest_that_should_run(tmp_path, onboot):
    lines = alpha().during(START, END, "guest", "vm:100", "suspended").lines(BOOT, LAST)
    assert len(analyze_with(tmp_path, lines, vm=f"memory: 2048\nonboot: {onboot}\n").outages) == onboot


def test_a_soft_mount_that_hangs_and_fails_in_turn_has_one_outage(tmp_path):
    node = hung_share(alpha())
    for failed in (START + timedelta(seconds=seconds) for seconds in range(10, 170, 12)):
        node.during(failed, failed + timedelta(seconds=6), "storage", "nas", "failing")
    assert has_one_period(analyze_with(tmp_path, node.lines(BOOT, LAST)), "storage:nas@alpha")


@pytest.mark.parametrize(("state", "status"), [("unmounted", Status.ONGOING), ("responding", Status.UNKNOWN)])
def test_an_unmount_is_no_recovery(tmp_path, state, status):
    lines = hung_share(alpha()).during(END, LAST, "storage", "nas", state).lines(BOOT, LAST)
    lines += logged(END, r"systemd[1]: srv-usb\x2ddisk.mount: Deactivated successfully.")
    case = analyze_with(tmp_path, lines, storages="dir: nas\n\tpath /srv/usb-disk/pve\n\tcontent backup\n")
    assert case.summary.status is status


def test_a_server_that_is_configured_by_name_is_found_by_its_storages(tmp_path):
    node = FAULTS["recorded-server-silent"](alpha())
    node.targets[NAS]["storages"] = "iso,nas"
    case = analyze_with(tmp_path, node.lines(BOOT, LAST), storages=STORAGES.replace(NAS, "nas.example.net"))
    assert cause_rule(case) == "recorded-server-silent"


def test_lines_that_a_terminal_has_padded_are_read(tmp_path):
    lines = hung_share(alpha()).lines(BOOT, LAST).replace("\n", " \t \n")
    assert has_one_period(analyze_with(tmp_path, lines), "storage:nas@alpha")


def test_an_edit_that_a_busy_recorder_noticed_late_has_the_time_of_its_file():
    case = recording_case("firewall-rules-added")
    edits = [change for change in case.history.changes if change.subject.startswith("firewall:")]
    assert sorted(edit.at.iso()[11:16] for edit in edits) == ["16:26"] * 3


@pytest.mark.parametrize(("state", "effects"), [("hung", ["hung"]), ("responding", [])])
def test_a_guest_hangs_with_a_share_only_if_the_recorder_found_its_mount_hung(tmp_path, state, effects):
    node = alpha().during(START, END, "storage", "nas", state)
    polls = (START + timedelta(seconds=seconds) for seconds in range(8, 170, 10))
    errors = (logged(at, "pvestatd[5]: storage 'nas' is not online") for at in polls)
    started = logged(BOOT + timedelta(minutes=1), "pvedaemon[7]: VM 100 started with PID 800.")
    folder = bundle(tmp_path, node.lines(BOOT, LAST) + started + "".join(errors))
    (folder / "alpha/etc/pve/nodes/alpha/qemu-server/100.conf").write_text("scsi0: nas:100/vm-100-disk-0.raw\n")
    case = analyze_recording(folder)
    assert [row.effect for row in case.outages if row.subject == "vm:100"] == effects
