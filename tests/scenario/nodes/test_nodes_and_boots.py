"""How nodes are named and counted, and how their boots and state are reported, when the logs are excerpts."""

import pytest
from support.bundles.pve import case, case_on_disk, excerpt
from support.checks.case_facts import headline_rules, leading_incident, missing_from

from pveforensics.case.document import make_document
from pveforensics.model import Options
from pveforensics.pipeline import analyze
from pveforensics.report.html import report_html
from pveforensics.report.terminal import terminal_summary
from pveforensics.rulepack import load_pack


@pytest.fixture(scope="module")
def pack():
    return load_pack((), examples=False)


@pytest.fixture
def report(tmp_path, pack):
    """Return the JSON report for rows of `HH:MM:SS program: text` by node, and for further files."""

    def run(logs, files=()):
        for node, rows in logs.items():
            (tmp_path / node).mkdir()
            lines = (f"2026-03-14T{row[:8]}+00:00 {node} {row[9:]}\n" for row in rows)
            (tmp_path / node / "syslog").write_text("".join(lines))
        for name, text in dict(files).items():
            (tmp_path / name).write_text(text)
        return make_document(analyze([str(tmp_path)], pack, Options()))

    return run


def text_of(document):
    return " ".join(terminal_summary(document).split())


def states(document):
    return {node.name: node.state for node in document.at_end.nodes}


def departure(time, ring):
    return [
        f"{time} corosync[9]:   [TOTEM ] A new membership (1.{ring}) was formed. Members left: 2",
        f"{time} corosync[9]:   [TOTEM ] Failed to receive the leave message. failed: 2",
        f"{time} corosync[9]:   [QUORUM] Members[2]: 1 3",
    ]


def blocked(time, uptime):
    return f"{time} kernel: [{uptime:5}.000000] INFO: task sync:77 blocked for more than 120 seconds."


def test_a_bare_id_is_not_a_host_name_and_the_size_is_a_minimum(report):
    document = report({"birch": departure("02:10:05", 10)})
    text = text_of(document)
    assert (leading_incident(document).kind, document.summary.at[11:19]) == ("vanished", "02:10:05")
    assert "corosync node 2" in document.summary.headline
    assert "node2" not in text
    assert (document.summary.node_count, document.summary.is_node_count_exact) == (3, False)
    assert "no logs from corosync node 2" not in text
    assert {node.name: node.name_basis for node in document.nodes}["node2"] == "id"


def test_a_host_that_is_called_like_an_id_keeps_its_name(report):
    assert "corosync node 7" not in text_of(report({"node7": departure("02:10:05", 10)}))


def test_a_node_that_left_twice_is_unreachable_since_the_second_time(report):
    document = report({"birch": [*departure("02:10:05", 10), *departure("05:20:05", 18)]})
    assert ("05:20" in document.summary.headline, document.summary.status) == (True, "ongoing")
    assert [(row.start[11:19], row.end) for row in document.outages][-1] == ("05:20:05", None)
    assert "regained" not in text_of(document)


def test_a_log_that_ends_in_a_token_loss_does_not_show_that_the_node_is_online(report):
    line = "02:10:00 corosync[9]:   [TOTEM ] A processor failed, forming new configuration."
    assert states(report({"birch": [line]}))["birch"] == "unknown"


def test_only_a_live_lrm_shows_that_its_node_is_online(report):
    status = (
        "quorum OK\nmaster birch (active, Sat Mar 14 02:11:00 2026)\nlrm birch (active, Sat Mar 14 02:11:00 2026)\n"
        "lrm cedar (idle, Sat Mar 14 02:11:00 2026)\nlrm maple (old timestamp - dead?, Sat Mar 14 02:05:00 2026)\n"
    )
    found = states(report({"birch": ["02:10:00 CRON[5]: (root) CMD (true)"]}, {"birch/ha-status.txt": status}))
    assert (found["cedar"], found["maple"]) == ("online", "unknown")


def test_an_uptime_that_begins_again_shows_a_boot_with_an_unknown_end(report):
    rows = [blocked("02:00:00", 900), blocked("04:04:00", 240), blocked("04:06:00", 360)]
    first, second = report({"birch": rows}).nodes[0].boots
    assert first.manner == "unknown"
    assert second.start.startswith("2026-03-14T04:00:00")


def test_kernel_messages_that_a_logger_repeats_show_no_boot(report):
    rows = [blocked("02:00:00", 900), blocked("04:04:00", 240), blocked("04:04:00", 360)]
    assert len(report({"birch": rows}).nodes[0].boots) == 1


def test_a_reboot_without_a_next_boot_is_not_reported_as_complete(report):
    rows = [
        "02:00:00 systemd-logind[7]: System is rebooting.",
        "02:00:20 systemd[1]: Reached target reboot.target - System Reboot.",
        "02:00:21 systemd-journald[4]: Journal stopped",
    ]
    document = report({"birch": rows})
    assert [(row.subject, row.planned, row.end) for row in document.outages] == [("node:birch", True, None)]
    assert "shut down for a reboot" in text_of(document)


@pytest.mark.parametrize("has_rebooted", [True, False])
@pytest.mark.parametrize(
    "fault", ["BUG: kernel NULL pointer dereference, address: 0000000000000020", "PANIC at arc.c:71:arc_release()"]
)
def test_no_reboot_is_advised_after_the_node_has_rebooted(report, fault, has_rebooted):
    boot = "kernel: Linux version 6.8.12-4-pve (build@proxmox) #1 SMP"
    rows = [f"01:00:00 {boot}", f"02:00:00 kernel: {fault}", *([f"02:10:00 {boot}"] if has_rebooted else [])]
    assert ("then reboot it" in repr(report({"oak": rows}))) != has_rebooted


def test_stops_of_services_alone_do_not_show_a_plan(report):
    rows = [
        "02:12:00 pvestatd[18]: received signal TERM",
        "02:12:00 pvestatd[18]: server stopped",
        "02:12:01 pvedaemon[17]: server closing",
        "02:12:02 corosync[44]:   [MAIN  ] Corosync Cluster Engine exiting normally",
        "02:12:03 pmxcfs[39]: [main] notice: exit proxmox configuration filesystem (0)",
        "05:14:30 kernel: Linux version 6.8.12-4-pve (build@proxmox) #1 SMP",
    ]
    assert "oak was shut down after a clean stop of its services" in text_of(report({"oak": rows}))


@pytest.mark.parametrize(
    "later",
    [
        pytest.param(["02:12:01 pvedaemon[17]: server shutdown (restart)"], id="restart"),
        pytest.param(["02:17:01 CRON[71]: (root) CMD (true)"], id="five more minutes of the log"),
    ],
)
def test_stops_of_services_expire_as_signs_of_a_shutdown(report, later):
    rows = [
        "02:12:00 pvestatd[18]: server stopped",
        "02:12:01 pvedaemon[17]: server closing",
        "02:12:01 pveproxy[19]: server closing",
        *later,
        "05:14:30 kernel: Linux version 6.8.12-4-pve (build@proxmox) #1 SMP",
    ]
    assert report({"oak": rows}).nodes[0].boots[0].ended_by == "unclean_unknown"


def test_each_boot_of_a_journal_without_known_messages_has_its_own_time(report):
    boots = [f"2026-0{month}-11T08:00:00+00:00 birch backup-agent[61]: ready\n" for month in (1, 2, 3)]
    journal = f"{boots[0]}-- Boot {'a' * 32} --\n{boots[1]}-- Boot {'b' * 32} --\n{boots[2]}"
    document = report({}, {"agent.txt": journal})
    assert (headline_rules(document), document.summary.at[:16]) == ({"boot-end-unknown"}, "2026-02-11T08:00")
    assert missing_from(document.summary.headline, "birch", "2026-02-11", "2026-03-11") == []


def test_the_excerpts_of_a_terminal_session_are_dated_separately(report):
    session = (
        "root@birch:~# journalctl -b -n 1 -o short-iso\n"
        "2019-02-03T10:00:00+00:00 birch pvestatd[1820]: starting server\n"
        "root@birch:~# journalctl -t systemd-fsck\n"
        "Oct 02 08:00:00 birch systemd-fsck[388]: fsck.fat 4.2\n"
        "Feb 20 08:00:00 birch systemd-fsck[388]: fsck.fat 4.2\n"
        "Jun 20 08:00:00 birch systemd-fsck[388]: fsck.fat 4.2\n"
        f"-- Boot {'a' * 32} --\n"
        "Oct 20 08:00:00 birch systemd-fsck[388]: fsck.fat 4.2\n"
        f"-- Boot {'b' * 32} --\n"
        "Feb 03 09:59:00 birch systemd-fsck[388]: Dirty bit is set. Fs was not properly unmounted\n"
    )
    document = report({}, {"session.txt": session})
    (crash,) = (finding for finding in document.findings if finding.rule == "boot-without-shutdown")
    assert (crash.start[:10], crash.end[:10]) == ("2018-10-20", "2019-02-03")


def test_crashes_that_only_login_records_show_are_counted(report):
    ends = {"11:40": "still running", "10:15": "crash", "07:50": "crash"}
    rows = (f"reboot   system boot  6.8.12-4-pve     Sat Mar 14 {at}:00 2026 - {end}\n" for at, end in ends.items())
    document = report({}, {"last.txt": "root@birch:~# last -F reboot\n" + "".join(rows)})
    assert [finding.rule for finding in document.findings].count("boot-without-shutdown") == 2
    assert [incident.kind for incident in document.summary.incidents].count("boot-without-shutdown") == 2


REBOOT_IN_SYSLOG = [
    "01:17:00 CRON[9]: (root) CMD (true)",
    "02:17:50 systemd-logind[7]: System is rebooting.",
    "02:20:00 kernel: Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP",
    "02:20:10 systemd[1]: Started cron.service - Regular background program processing daemon.",
    "03:17:00 CRON[9]: (root) CMD (true)",
]
REBOOT_IN_LOGIN_RECORDS = (
    "root@birch:~# last -xF\n"
    "reboot   system boot  6.8.12-4-pve     Sat Mar 14 02:20:00 2026   still running\n"
    "shutdown system down  6.8.12-4-pve     Sat Mar 14 02:18:00 2026 - Sat Mar 14 02:20:00 2026  (00:02)\n"
)


@pytest.mark.parametrize(
    ("logs", "files"), [({"birch": REBOOT_IN_SYSLOG}, {}), ({}, {"last.txt": REBOOT_IN_LOGIN_RECORDS})]
)
def test_the_first_line_of_a_unit_long_after_a_boot_is_not_another_boot(report, logs, files):
    lines = [f"2026-03-14T0{hour}:00:00+00:00 birch backup-agent[61]: ready\n" for hour in (1, 3)]
    document = report(logs, {"agent.txt": f"-- Boot {'a' * 32} --\n".join(lines), **files})
    # The log of the agent alone rules out no outage.
    assert (document.summary.status, document.summary.unjudged) == (
        ("no_failure", False) if logs else ("unknown", True)
    )
    assert [finding.rule for finding in document.findings if finding.class_ == "evidence_gap"] == []


@pytest.mark.parametrize("level", ["ERROR", "Warning", "info"])
def test_a_log_level_is_not_a_node(level):
    files = {
        "alpha/job.log": f"2026-03-14 02:00:00 {level} tar: short read\n",
        "alpha/status.txt": "pvestatd[9]: storage 'nas' is not online\n",
    }
    assert {node for each in case(files).findings for node in each.nodes} == {"alpha"}


def test_an_excerpt_without_a_start_shows_no_boot(tmp_path):
    document = make_document(case_on_disk(tmp_path, excerpt("02:10:07 CRON[2101]: (root) CMD (true)")))
    assert [boot.start for boot in document.nodes[0].boots] == [None]
    assert "No boot detected" in report_html(document)
