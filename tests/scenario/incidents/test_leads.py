"""A fault that no rule knows still gets a useful top of the report, and a healthy node a calm one."""

import json
import random

import pytest
from support.bundles.query_outputs import query_output
from support.checks.case_facts import found_status, leading_incident, missing_from, sequence_of, time_of_day, topics
from support.command_line import run

from pveforensics.authoring.run_examples import MemoryBundle
from pveforensics.case.document import make_document
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.sequence.leads import _find_end_of_old_shutdown
from pveforensics.model import GuestState, NodeState, Options, Status
from pveforensics.model.actions import Verb
from pveforensics.pipeline import make_case
from pveforensics.report.markdown import markdown_summary
from pveforensics.report.postmortem import postmortem_markdown
from pveforensics.report.terminal import terminal_answer, terminal_summary
from pveforensics.rulepack import load_pack
from pveforensics.sources.read import read_sources

PACK = load_pack(examples=False)
SYSLOG = "alpha/var/log/syslog"
SIX_O_CLOCK_S = 1773468000
BOOT = "kernel: Linux version 6.8.12-4-pve (build@proxmox)"
ODD_ERROR = "frobd[77]: fatal: the ring buffer is corrupt"
SUDO = "sudo[700]:     jlee : TTY=pts/0 ; PWD=/root ; USER=root ; COMMAND=/usr/sbin/ifreload -a"
LOST_LINK = (
    "06:00:00 corosync[800]:   [KNET  ] link: host: 2 link: 0 is down",
    "06:00:00 corosync[800]:   [KNET  ] host: host: 2 has no active links",
    "06:00:05 pmxcfs[900]: [status] notice: node lost quorum",
)
FAILED_UNIT = (
    "06:00:00 systemd[1]: pvestatd.service: Main process exited, code=exited, status=1/FAILURE",
    "06:00:00 systemd[1]: pvestatd.service: Failed with result 'exit-code'.",
)
OFFLINE_STORAGE = tuple(f"06:{minute:02}:00 pvestatd[950]: storage 'nas' is not online" for minute in range(31))
RESET = ("06:00:00 pmxcfs[900]: [status] notice: received log", f"06:03:00 {BOOT}")


def log(*lines):
    """Return a system log from 00:00 to 06:30 with these lines, each of which begins with its time."""
    routine = (f"0{hour}:{tens}0:00 CRON[90]: (root) CMD (true)" for hour in range(7) for tens in (0, 3))
    ordered = sorted(
        (f"00:00:00 {BOOT}", "00:00:09 systemd[1]: Started cron.service.", *routine, *lines), key=lambda line: line[:8]
    )
    return {SYSLOG: "".join(f"2026-03-14T{line[:8]}+00:00 alpha {line[9:]}\n" for line in ordered)}


def output(name, command, text, outcome="ok, exit 0"):
    heading = f"### [alpha] {command} ###\n# began 2026-03-14T06:30:05+0000, limit 10 s\n"
    return {f"alpha/commands/{name}.txt": f"{heading}{text}\n# ended 2026-03-14T06:30:06+0000, {outcome}\n"}


VM_LIST = "      VMID NAME   STATUS     MEM(MB)    BOOTDISK(GB) PID\n       100 web    running    512        8.00 1234"
WORKING = output("qm-list", "qm list", VM_LIST)


def analyze(files, **options):
    sources = read_sources(MemoryBundle(files), PACK.signatures, alarm_words=PACK.alarms.all_words)
    return make_case(sources, PACK, Options(**options))


def screen(case):
    return " ".join(terminal_answer(make_document(case)).split())


def leads(case):
    return [lead.text for lead in leading_incident(case).leads]


@pytest.mark.parametrize("seed", range(8))
def test_an_unknown_line_in_place_of_the_cause_is_a_lead_and_harmless_on_a_healthy_node(seed):
    chance = random.Random(seed)
    part = "".join(chance.choices("bcdfgklmprstvz", k=8))
    program = chance.choice(("kernel", "vendord[31]", "agent[412]"))
    line = f"{program}: {part} {chance.choice(('failed', 'hit a fatal error', 'timed out', 'is stuck'))}"
    habit = [f"{time} noisyd[5]: cannot read the sensor" for time in ("01:10:00", "05:59:59")]
    failure = (LOST_LINK, FAILED_UNIT, OFFLINE_STORAGE, RESET)[seed % 4]

    case = analyze(log(f"05:59:{chance.randint(5, 59):02} {line}", *habit, *failure))
    assert leads(case) == [row.text for row in sequence_of(case).activity if part in row.text]
    assert [part in text for text in leads(case)] == [True]
    assert all(part not in incident.cause.text for incident in case.summary.incidents)

    healthy = analyze(log(f"0{chance.randint(1, 4)}:12:00 {line}") | WORKING)
    assert found_status(healthy) is Status.NO_FAILURE
    assert part not in screen(healthy)
    assert part in healthy.unexplained[0].fields["text"]


def test_many_messages_do_not_displace_an_action_and_later_ones_are_no_leads():
    earlier = (f"05:59:5{number} {name}d[7]: the probe failed" for number, name in enumerate("abcd"))
    found = leads(analyze(log(f"05:57:00 {SUDO}", *earlier, *LOST_LINK, f"06:00:20 {ODD_ERROR}")))
    assert len(found) == 3
    assert "jlee" in found[0]
    assert "frobd" not in " ".join(found)


def changed_file(path, seconds_before, **columns):
    changed = SIX_O_CLOCK_S - seconds_before
    row = {"changed": changed, "path": path, "type": "file", "mode": "0644", "uid": 0, "modified": changed} | columns
    listing = query_output("alpha", "changed_files", [row], began="2026-03-14T06:30:05+0000")
    return {"alpha/commands/changed-files.txt": listing}


FAILED_BACKUP = (
    "06:00:00 vzdump[9]: <root@pam> end task UPID:alpha:00000D00:000070CA:69B4F960:vzdump:100:root@pam: unable to find command 'frob'",
)
OLD = SIX_O_CLOCK_S - 10**6


@pytest.mark.parametrize(
    ("failure", "path", "columns", "is_lead"),
    [
        (RESET, "/etc/sysctl.d/tuning.conf", {}, False),
        (RESET, "/etc/modprobe.d/vfio.conf", {}, False),
        (RESET, "/etc/hosts", {}, False),
        (RESET, "/etc", {"type": "directory", "mode": "0755", "modified": OLD}, False),
        (LOST_LINK, "/etc/network/interfaces", {}, True),
        (LOST_LINK, "/etc/network/interfaces", {"modified": OLD}, True),
        (LOST_LINK, "/var/log/pveproxy", {"type": "directory", "modified": OLD}, False),
        (LOST_LINK, "/etc/ssh/sshd_config", {}, False),
        (LOST_LINK, "/etc/pve/user.cfg", {}, False),
        (FAILED_BACKUP, "/etc/vzdump.conf", {}, True),
        (FAILED_BACKUP, "/etc/pve/user.cfg", {}, False),
    ],
)
def test_a_changed_file_is_a_lead_only_if_it_can_bear_on_that_failure(failure, path, columns, is_lead):
    found = leads(analyze(log(*failure) | changed_file(path, 60, **columns)))
    assert [path in text for text in found] == [True] * is_lead


def test_an_attempt_at_a_repair_is_no_lead_of_the_same_incident():
    errors = (
        f"05:5{minute}:{tens}0 pvestatd[950]: storage 'nas' is not online" for minute in (7, 8, 9) for tens in range(6)
    )
    case = analyze(log(*errors, f"05:59:30 {SUDO}", *RESET))
    told_twice = [
        incident
        for incident in case.summary.incidents
        if any("jlee" in lead.text for lead in incident.leads)
        and any("jlee" in step.text for step in incident.response)
    ]
    assert any("jlee" in step.text for incident in case.summary.incidents for step in incident.response)
    assert told_twice == []


def test_a_known_cause_has_no_leads():
    task = "UPID:alpha:00000D00:000070CA:69B4F960:qmstart:100:root@pam:"
    failure = f"06:00:00 pvedaemon[9]: <root@pam> end task {task} bridge 'vmbr7' does not exist"
    assert leads(analyze(log(f"05:59:58 {ODD_ERROR}", failure))) == []


def test_leads_are_masked_and_redacted_in_every_output(tmp_path):
    line = "05:59:59 frobd[77]: handshake with 10.9.8.7 failed, password=hunter2secret"
    (tmp_path / "syslog").write_text(log(f"05:58:00 {SUDO}", line, *LOST_LINK)[SYSLOG])
    outputs = {"-o": "r.html", "--json": "r.json", "--markdown": "r.md", "--postmortem": "p.md"}
    result = run("analyze", "syslog", "--redact", *(part for pair in outputs.items() for part in pair), cwd=tmp_path)
    texts = {"terminal": result.stdout, **{name: (tmp_path / name).read_text() for name in outputs.values()}}
    for name, text in texts.items():
        assert name == "r.md" or "handshake with" in " ".join(text.split())
        assert not [private for private in ("10.9.8.7", "hunter2secret", "jlee") if private in text]


@pytest.mark.parametrize(
    ("time", "state", "at", "is_headline"),
    [
        ("06:25", WORKING, None, True),
        ("02:10", {}, None, True),
        ("02:10", WORKING, "02:12", True),
        ("02:10", WORKING, "04:00", False),
    ],
)
def test_an_unknown_line_heads_a_report_only_if_it_is_close_or_nothing_works(time, state, at, is_headline):
    summary = analyze(log(f"{time}:00 {ODD_ERROR}") | state, at=at).summary
    assert ("ring buffer" in summary.headline) is is_headline
    assert (summary.status is Status.UNKNOWN and not summary.unjudged) is is_headline


def test_a_grave_line_of_every_boot_changes_nothing():
    line = "kernel: frob: the table is corrupt"
    reboot = ("06:20:00 systemd-logind[5]: System is rebooting.", "06:20:30 systemd-journald[3]: Journal stopped")
    case = analyze(log(f"00:00:05 {line}", *reboot, f"06:22:00 {BOOT}", f"06:22:05 {line}"))
    assert case.summary.status is Status.NO_FAILURE
    assert "corrupt" not in screen(case)


def test_an_old_line_stays_out_of_the_texts_about_another_incident():
    document = make_document(analyze(log(f"02:10:00 {ODD_ERROR}", *LOST_LINK)))
    assert document.unexplained[0].background
    for write in (terminal_summary, markdown_summary, postmortem_markdown):
        assert "ring buffer" not in write(document)


def test_a_configuration_alone_gives_no_all_clear():
    case = analyze({"100.conf": "cores: 2\nmemory: 512\nscsi0: local:100/vm-100-disk-0.raw,size=8G\n"})
    assert found_status(case) is Status.UNKNOWN
    assert "collect" in topics(case)
    assert "No check" in case.summary.headline
    assert "No action required" not in screen(case)


def test_a_command_that_timed_out_is_an_open_question_only_of_its_own_subject():
    table = "Filesystem 1K-blocks Used Available Use% Mounted on\n/dev/sda1 1000 100 900 10% /"
    cut = output("df-local", "df -l", table, "limit, exit 124")
    assert "df-local" in terminal_summary(make_document(analyze(log(*OFFLINE_STORAGE) | cut)))
    assert "df-local" not in terminal_summary(make_document(analyze(log(*LOST_LINK) | cut)))


def test_a_task_log_is_advised_only_if_it_has_more_than_the_quoted_error():
    path = "alpha/var/log/pve/tasks/0/UPID:alpha:00000D00:000070CA:69B4F960:vzdump:100:root@pam:"
    error = "TASK ERROR: the frobnicator is missing\n"
    assert "pvenode task log" in screen(analyze({path: f"INFO: starting\n{error}"}))
    assert "pvenode task log" not in screen(analyze({path: error}))


@pytest.mark.parametrize(("at", "is_listed"), [("05:55", True), ("03:00", False)])
def test_the_list_of_a_page_without_an_incident_is_from_the_requested_time(at, is_listed):
    (sequence,) = make_document(analyze(log(f"05:59:00 {SUDO}"), at=at)).sequences
    assert any("jlee" in row.text for row in sequence.rows) is is_listed


def cluster_without_gamma(refusal, lrm):
    members = "".join(f"0x0000000{number} 1 {name}\n" for number, name in enumerate(("alpha", "beta", "gamma"), 1))
    quorum = f"Quorum information\nNodes: 3\nNode ID: 0x00000001\nQuorate: Yes\n\nMembership information\n    Nodeid      Votes Name\n{members}"
    active = "active, Sat Mar 14 06:30:00 2026"
    status = f"quorum OK\nmaster alpha ({active})\nlrm alpha ({active})\nlrm gamma ({lrm or active})\nservice vm:130 (gamma, started)"
    return {
        **load_pack().bases["three-nodes"],
        **log(),
        **output("pvecm-status", "pvecm status", quorum),
        **output("ha-manager-status", "ha-manager status", status),
        "alpha/etc/pve/nodes/gamma/qemu-server/130.conf": "cores: 1\nmemory: 512\n",
        "alpha/collect/cluster.tsv": f"# pveforensics collect 0.4.0 --cluster\noutcome\twhat\twhy\nmissing\tgamma\t{refusal}\n",
    }


def test_a_member_with_a_refused_login_and_a_stale_lrm_is_not_online():
    case = analyze(
        cluster_without_gamma("Permission denied (publickey).", "old timestamp - dead?, Sat Mar 14 06:10:00 2026")
    )
    assert case.summary.status is Status.ONGOING
    assert (leading_incident(case).kind, leading_incident(case).nodes) == ("member-unresponsive", ("gamma",))
    assert {node.name: node.state for node in case.at_end.nodes}["gamma"] is NodeState.UNKNOWN
    assert {guest.guest: guest.state for guest in case.at_end.guests}["vm:130"] is GuestState.UNKNOWN
    assert "VM 130" in screen(case)
    assert "on gamma:" not in screen(case).partition("Log in to gamma")[0]


def test_a_working_member_that_ssh_does_not_reach_is_neither_a_failure_nor_an_all_clear():
    case = analyze(cluster_without_gamma("ssh: connect to host gamma port 22: No route to host", ""))
    assert found_status(case) is Status.UNKNOWN
    assert [node.name for node in case.at_end.nodes if node.login_problem] == ["gamma"]
    assert missing_from(case.summary.headline, "gamma", "SSH") == []


def test_a_node_that_was_powered_off_on_request_is_not_missed():
    files = cluster_without_gamma("ssh: connect to host gamma port 22: No route to host", "")
    leave = log(
        "06:00:00 corosync[800]:   [CFG   ] Node 3 was shut down by sysadmin",
        "06:00:01 corosync[800]:   [TOTEM ] A new membership (1.20) was formed. Members left: 3",
        "06:00:01 corosync[800]:   [QUORUM] Members[2]: 1 2",
    )
    case = analyze({path: text for path, text in files.items() if "/commands/" not in path} | leave)
    assert found_status(case) is Status.NO_FAILURE
    assert (leading_incident(case).category, leading_incident(case).nodes) == ("planned", ("gamma",))


def test_a_restart_of_the_network_below_a_running_guest_is_no_all_clear():
    task = "UPID:alpha:00000D00:000070CA:69B4EB50:qmstart:100:root@pam:"
    start = (f"05:00:00 qm[9]: <root@pam> starting task {task}", f"05:00:02 qm[9]: <root@pam> end task {task} OK")
    restart = "06:20:00 systemd[1]: Finished networking.service - Network initialization."
    summary = analyze(log(*start, restart) | WORKING).summary
    assert summary.status is Status.UNKNOWN
    assert time_of_day(summary.at) == "06:20:00"
    assert missing_from(summary.headline, "network", "alpha") == []


def test_a_restart_of_the_firewall_after_the_leading_incident_is_other_activity():
    lines = log(
        "06:00:00 systemd[1]: pvestatd.service: Main process exited, code=killed, status=11/SEGV",
        "06:02:00 systemd[1]: Started pvestatd.service - PVE Status Daemon.",
        "06:20:00 systemd[1]: Stopping pve-firewall.service - Proxmox VE firewall...",
        "06:20:01 systemd[1]: Stopped pve-firewall.service - Proxmox VE firewall.",
        "06:20:03 systemd[1]: Started pve-firewall.service - Proxmox VE firewall.",
    )
    activity = sequence_of(analyze(lines | WORKING)).activity
    assert [time_of_day(row.at) for row in activity if not missing_from(row.text, "pve-firewall", "alpha")] == [
        "06:20:00"
    ]


def test_the_error_of_a_daemon_names_it_and_what_it_provides():
    case = analyze(log("06:20:00 pvescheduler[9]: ERROR: the queue is jammed"))
    assert leading_incident(case).kind == "daemon-reports-error"
    assert missing_from(case.summary.headline, "pvescheduler", "backup", "replication", "alpha") == []


def test_a_repair_logs_in_to_an_unreachable_node_before_its_first_command_there():
    files = cluster_without_gamma("Permission denied (publickey).", "")
    nodes = {
        name: {"id": number, "online": int(name != "gamma")}
        for number, name in enumerate(("alpha", "beta", "gamma"), 1)
    }
    cluster = {"name": "demo", "version": 3, "nodes": 3, "quorate": 1}
    files["alpha/etc/pve/.members"] = json.dumps(
        {"nodename": "alpha", "version": 5, "cluster": cluster, "nodelist": nodes}
    )
    files["alpha/collect/manifest.tsv"] = (
        "# pveforensics collect 0.4.0 on alpha\n# began 2026-03-14T06:30:00+0000\noutcome\twhat\twhy\n"
    )
    steps = [step for repair in analyze(files).repairs for step in repair.steps]
    first = [step.node for step in steps].index("gamma")
    assert steps[first - 1].text.startswith("Log in to gamma")


@pytest.mark.parametrize(
    ("storage", "error", "minutes", "is_lead"),
    [
        pytest.param("nas", "NFS: frob reclaim failed!", range(40, 70), True, id="its share"),
        pytest.param("nas", "NFS: frob reclaim failed!", range(40, 43), False, id="over before"),
        pytest.param("nas", "CIFS: VFS: frob reclaim failed!", range(40, 70), False, id="other protocol"),
        pytest.param("vault", "NFS: frob reclaim failed!", range(40, 70), False, id="local disk"),
    ],
)
def test_an_early_error_is_a_lead_of_a_hang_only_if_it_concerns_the_storage(storage, error, minutes, is_lead):
    hang = (
        "pvestatd[900]: VM 100 qmp command failed - VM 100 qmp command 'query-proxmox-support' failed - "
        "unable to connect to VM 100 qmp socket - timeout after 51 retries"
    )
    errors = (f"0{5 + minute // 60}:{minute % 60:02}:00 kernel: {error}" for minute in minutes)
    polls = (f"06:0{minute}:{tens}5 {hang}" for minute in range(10) for tens in range(6))
    setup = {
        "alpha/etc/pve/storage.cfg": "nfs: nas\n\tserver 192.0.2.9\n\texport /vm\n\ndir: vault\n\tpath /srv/vault\n",
        "alpha/etc/pve/nodes/alpha/qemu-server/100.conf": f"scsi0: {storage}:100/vm-100-disk-0.raw\n",
    }
    found = leads(analyze(log(*errors, *polls) | setup | WORKING))
    assert any("frob" in text for text in found) is is_lead


@pytest.mark.parametrize(
    ("stopped", "booted", "is_over"),
    [
        pytest.param("01:00", "05:55", True, id="long before"),
        pytest.param("05:54", "05:55", False, id="just before"),
        pytest.param("01:00", "06:05", False, id="still off"),
    ],
)
def test_an_old_shutdown_is_no_lead_once_its_node_has_booted(stopped, booted, is_over):
    shutdown = (
        f"{stopped}:01 systemd-logind[400]: System is powering down.",
        f"{stopped}:20 systemd-journald[300]: Journal stopped",
        f"{booted}:00 {BOOT}",
    )
    lines = (f"00:00:00 {BOOT}", *shutdown)
    case = analyze({SYSLOG: "".join(f"2026-03-14T{line[:8]}+00:00 alpha {line[9:]}\n" for line in lines)})
    (action,) = (action for action in case.history.actions if action.verb is Verb.SHUT_DOWN)
    assert bool(_find_end_of_old_shutdown(CaseIndex(case), action, SIX_O_CLOCK_S * 10**6)) is is_over


def test_a_time_without_an_incident_gets_the_actions():
    assert "jlee" in screen(analyze(log(f"05:59:00 {SUDO}"), at="06:01"))
