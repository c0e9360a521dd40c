"""The state of a node at the end, when its log, its peers and command output end at different times."""

import pytest
from support.bundles.collected_state import case_of, log, output
from support.checks.case_facts import found_status

COROSYNC = (
    "totem {\n cluster_name: wood\n}\nnodelist {\n"
    + "".join(f" node {{\n  name: {name}\n  nodeid: {number}\n }}\n" for number, name in enumerate(("oak", "elm"), 1))
    + "}\n"
)
LINK_LOST = (
    "10:28:00 corosync[5]:   [KNET  ] link: host: 2 link: 0 is down",
    "10:28:00 corosync[5]:   [KNET  ] host: host: 2 has no active links",
)
ELM_LOST = (
    *LINK_LOST,
    "10:28:06 corosync[5]:   [TOTEM ] A new membership (1.2a) was formed. Members left: 2",
    "10:28:06 corosync[5]:   [TOTEM ] Failed to receive the leave message. failed: 2",
    "10:28:06 corosync[5]:   [QUORUM] This node is within the non-primary component and will NOT provide any services.",
    "10:28:06 corosync[5]:   [QUORUM] Members[1]: 1",
)
SHUTDOWN = (
    "10:25:00 systemd-logind[7]: System is rebooting.",
    "10:25:10 systemd[1]: Reached target reboot.target - System Reboot.",
    "10:25:11 systemd-journald[8]: Journal stopped",
)


def pvecm(node, at, *members):
    own = 1 if node == "oak" else 2
    rows = "".join(f"0x0000000{number}          1 {('Qdevice', 'oak', 'elm')[number]}\n" for number in members)
    text = (
        f"Quorum information\n------------------\nNode ID: 0x0000000{own}\nQuorate: {'Yes' if members[1:] else 'No'}\n\n"
        f"Membership information\n----------------------\n    Nodeid      Votes Name\n{rows}"
    )
    return {f"{node}/commands/pvecm.txt": output("pvecm status", text, node=node, at=at)}


def analyzed(folder, outputs, **logs):
    files = {f"{node}/var/log/syslog": text for node, text in logs.items()}
    return case_of(folder, {"oak/etc/pve/corosync.conf": COROSYNC, **files, **outputs})


def states(case):
    return {node.name: node.state for node in case.at_end.nodes}


@pytest.mark.parametrize(("listed_at", "expected"), [("10:29:00", "online"), ("10:24:00", "shut_down")])
def test_a_node_is_back_if_output_lists_it_after_its_shutdown(listed_at, expected, tmp_path):
    elm = log(*SHUTDOWN, node="elm", until="10:24:00")
    case = analyzed(tmp_path, pvecm("oak", listed_at, 1, 2), oak=log(), elm=elm)
    last = next(node for node in case.nodes if node.name == "elm").periods[-1]
    assert (states(case)["elm"], last.state, last.end) == (expected, expected, None)


@pytest.mark.parametrize(("last_line", "expected"), [("10:27:00", "unknown"), ("10:28:03", "online")])
def test_a_node_is_not_online_if_its_links_failed_after_its_last_line(last_line, expected, tmp_path):
    case = analyzed(tmp_path, {}, oak=log(*LINK_LOST, until="10:28:03"), elm=log(node="elm", until=last_line))
    assert states(case)["elm"] == expected


@pytest.mark.parametrize(
    ("quorate_at", "expected"), [("10:29:30", ("online", "recovered")), ("10:27:50", ("no_quorum", "ongoing"))]
)
def test_the_newest_output_of_a_collection_decides(quorate_at, expected, tmp_path):
    outputs = pvecm("oak", "10:29:00", 1) | pvecm("elm", quorate_at, 1, 2)
    case = analyzed(tmp_path, outputs, oak=log(*ELM_LOST, until="10:29:05"))
    assert (states(case)["oak"], case.summary.status) == expected


def test_a_qdevice_is_no_node_that_could_lack_pmxcfs(tmp_path):
    oak = log("09:30:00 pmxcfs[7]: [dcdb] notice: members: 1/7, 2/7")
    case = analyzed(tmp_path, pvecm("oak", "10:29:00", 1, 2, 0), oak=oak)
    assert (states(case), found_status(case)) == ({"elm": "online", "oak": "online"}, "no_failure")


def test_a_boot_within_seconds_is_no_restart_of_journald(tmp_path):
    lines = (
        *SHUTDOWN[:2],
        "10:25:11 systemd[1]: Shutting down.",
        SHUTDOWN[2],
        "10:25:15 systemd-journald[9]: Journal started",
        "10:25:40 systemd[1]: Startup finished in 2.1s (kernel) + 25.8s (userspace) = 27.9s.",
    )

    case = analyzed(tmp_path, {}, oak=log(*lines))

    assert [boot.node for boot in case.history.boots] == ["oak", "oak"]


@pytest.mark.parametrize(("error", "signs"), [("Input/output error", "6"), ("Permission denied", "2")])
def test_failing_writes_show_that_a_database_error_persists(tmp_path, error, signs):
    full = "10:25:00 pmxcfs[3]: [database] crit: commit transaction failed: database or disk is full#010"
    rollback = "10:25:00 pmxcfs[3]: [database] crit: rollback transaction failed: cannot rollback#010"
    write = f"pve-ha-lrm[4]: unable to write lrm status file - unable to open file '/etc/pve/x' - {error}"
    writes = (f"10:{time} {write}" for time in ("25:05", "25:30", "26:00", "26:30"))

    case = analyzed(tmp_path, {}, oak=log(full, rollback, *writes))

    [blocked] = (interval for interval in case.history.intervals if interval.state == "blocked")
    assert blocked.fields["count"] == signs
