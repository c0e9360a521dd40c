"""Only a gain of quorum ends a period without it, and each missing vote has a reason."""

from pathlib import Path

import pytest
from support.bundles import pve
from support.checks.case_facts import (
    fields_of,
    leading_incident,
    leading_rows,
    listed_rows,
    main_failure,
    marked_rows,
    printed_headline,
    rules_of,
    time_of_day,
)
from support.shared_cases import shared_case

from pveforensics.common.filter_rules import removes_drop_of_corosync
from pveforensics.model import CONFIRMED

EPISODES = Path(__file__).parents[2] / "drills/episodes"
FIVE = ("alpha", "beta", "gamma", "delta", "epsilon")
QDEVICE = "  device {\n    model: net\n    votes: 1\n  }\n"
COROSYNC = "corosync[1532]:  "
BOOT = "kernel: Linux version 6.8.12-4-pve (build@proxmox) #1 SMP"
QUORATE = f"{COROSYNC} [QUORUM] This node is within the primary component and will provide service."
INQUORATE = f"{COROSYNC} [QUORUM] This node is within the non-primary component and will NOT provide any services."
DROP = "iptables -D INPUT -p udp --dport 5405:5412 -j DROP"


def episode(name):
    [archive] = EPISODES.glob(f"customers-{name}-*/cluster.tgz")
    return shared_case(archive)


def periods(case):
    return [state for state in case.history.intervals if state.state == "votes_lost"]


def reasons(case):
    return {period.node: period.fields["reasons"] for period in periods(case)}


def ring(time, members, change=""):
    listed = " ".join(map(str, members))
    number = int(time.replace(":", ""))
    lines = [f"{time} {COROSYNC} [TOTEM ] A new membership ({members[0]}.{number:x}) was formed. Members{change}"]
    if change.startswith(" left"):
        lines.append(f"{time} {COROSYNC} [TOTEM ] Failed to receive the leave message. failed:{change[6:]}")
    return [*lines, f"{time} {COROSYNC} [QUORUM] Members[{len(members)}]: {listed}"]


def start(time, number):
    return [
        f"{time} {COROSYNC} [MAIN  ] Corosync Cluster Engine 3.1.7 starting up",
        *ring(time, [number], f" joined: {number}"),
    ]


def login(time, address="192.0.2.90"):
    return f"{time} sshd[4100]: Accepted publickey for root from {address} port 50000 ssh2: ED25519 SHA256:abc"


def sudo(time, command):
    return f"{time} sudo[4200]:    admin : TTY=pts/0 ; PWD=/root ; USER=root ; COMMAND=/usr/sbin/{command}"


def split(*sides, nodes=pve.NODES, more=None, without=(), back="02:20:00", **options):
    """Return the case of a cluster that falls into `sides`, which list node IDs, at 02:13."""
    everyone = list(range(1, len(nodes) + 1))
    files = {}
    for number, node in enumerate(nodes, 1):
        side = next(side for side in sides if number in side)
        others = [other for other in everyone if other not in side]
        listed = " ".join(map(str, others))
        has_vote_of_qdevice = "quorum" in options and 1 in side
        is_inquorate = 2 * len(side) <= len(nodes) and not has_vote_of_qdevice
        lines = [f"01:00:00 {BOOT}", "01:00:05 systemd[1]: Started cron.service.", *start("01:00:20", number)]
        lines += [*ring("01:00:23", everyone, f" joined: {listed}"), f"01:00:23 {QUORATE}"]
        lines += [f"02:13:01 {COROSYNC} [KNET  ] link: host: {other} link: 0 is down" for other in others]
        lines += [f"02:13:01 {COROSYNC} [KNET  ] host: host: {other} has no active links" for other in others]
        lines += [*ring("02:13:07", side, f" left: {listed}"), *[f"02:13:07 {INQUORATE}"] * is_inquorate]
        if back:
            lines += [*ring(back, everyone, f" joined: {listed}"), *[f"{back} {QUORATE}"] * is_inquorate]
        lines += (f"{hour:02}:{minute}0:30 CRON[2101]: (root) CMD (true)" for hour in (1, 2) for minute in range(6))
        lines += (more or {}).get(node, ())
        if node not in without:
            dated = sorted(lines, key=lambda line: line[:8])
            files[f"{node}/var/log/syslog"] = "".join(f"Mar 14 {line[:8]} {node} {line[9:]}\n" for line in dated)
            files[f"{node}/etc/pve/corosync.conf"] = pve.corosync(nodes, **options)
    return files


def cut_off(*lines, **options):
    return pve.case(split([1, 2], [3], more={"gamma": lines}, **options))


def advises_second_link(case):
    return any("redundant corosync link" in step.remedy.text and step.immediate for step in case.steps)


@pytest.mark.parametrize(
    ("name", "expected"),
    [
        ("1/06", {"hv1": "hv2:down hv3:down"}),
        ("2/28", {"hv3": "hv3:corosync_down"}),
        ("2/31", {"hv3": "hv1:only_corosync hv2:only_corosync"}),
        ("3/14", {"osk-n1": "osk-n2:cut_off osk-n3:cut_off"}),
        ("3/20", {"pmx-b": "pmx-a:firewall_rule"}),
        ("3/29", {"pmx-b": "pmx-b:corosync_down"}),
        ("4/02", {"node2": "node1:only_corosync"}),
        ("4/04", {"px-a": "px-a:corosync_down", "px-b": "px-a:corosync_down"}),
        ("4/20", {"px-b": "px-a:stopped"}),
    ],
)
def test_each_node_has_one_period_with_the_reason_for_each_vote(name, expected):
    case = episode(name)
    assert [(period.node, period.fields["reasons"]) for period in periods(case)] == list(expected.items())


def test_a_failed_restart_of_corosync_is_a_loss_that_the_edit_of_its_file_ends():
    case = episode("3/29")
    [period] = periods(case)
    assert (time_of_day(period.start), period.fields["had_quorum"], period.fields["votes"]) == ("16:37:36", "yes", "")
    [edit] = listed_rows(case, "/etc/corosync/corosync.conf was changed")
    assert time_of_day(edit.at) == "16:38:57"


def test_a_crash_of_corosync_is_the_certain_reason_of_both_nodes():
    case = episode("4/04")
    assert "px-a and px-b" in printed_headline(case)
    assert leading_incident(case).cause.confidence >= CONFIRMED
    assert [period.fields["votes"] for period in periods(case)] == ["", "1"]


def test_a_reset_does_not_end_a_period():
    case = episode("4/12")
    assert [time_of_day(period.end) for period in periods(case)] == ["06:45:15", "06:45:15", "06:45:16"]
    assert not [finding for finding in case.findings if finding.rule == "start-without-quorum"]


@pytest.mark.parametrize("name", ["3/14", "4/18"])
def test_a_restart_just_before_the_collection_leaves_the_loss_ongoing(name):
    assert [row.ongoing for row in leading_rows(episode(name)) if row.kind == "quorum"] == [True]


def test_the_top_names_a_survivor_that_lost_quorum():
    assert "hv1 lost quorum" in printed_headline(episode("1/06"))


@pytest.mark.parametrize("name", ["2/31", "3/20"])
def test_a_second_link_is_no_advice_against_a_packet_filter(name):
    case = episode(name)
    assert leading_incident(case).cause.confidence < CONFIRMED
    assert not advises_second_link(case)


def test_a_second_link_is_advised_if_nothing_is_known_to_have_worked():
    assert advises_second_link(cut_off())


def test_all_partitions_of_five_nodes_share_the_headline():
    case = pve.case(split([1, 2], [3, 4], [5], nodes=FIVE))
    assert sorted(period.fields["votes"] for period in periods(case)) == ["1", "2", "2", "2", "2"]
    assert reasons(case)["alpha"] == "delta:cut_off epsilon:cut_off gamma:cut_off"
    assert "All 5 nodes lost quorum" in printed_headline(case)


@pytest.mark.parametrize(
    ("lines", "reason"),
    [
        ([login("02:15:00")], "only_corosync"),
        ([login("02:15:00", "203.0.113.90")], "cut_off"),
        ([login("02:15:00", "192.0.2.13")], "cut_off"),
        ([login("02:12:58")], "cut_off"),
        ([login("02:19:55")], "cut_off"),
        ([login("02:15:00"), "02:13:00 kernel: igb 0000:03:00.1 eno2: igb: eno2 NIC Link is Down"], "cut_off"),
        ([login("02:15:00"), "02:13:20 pvestatd[1200]: storage 'nas' is not online"], "cut_off"),
        (
            [
                login("02:15:00"),
                "02:13:25 pvestatd[1200]: got timeout",
                "02:13:30 kernel: libceph: mon0 (1)192.0.2.11:6789 session lost, hunting for new mon",
            ],
            "cut_off",
        ),
        ([sudo("02:19:57", DROP)], "firewall_rule"),
        ([sudo("02:15:00", DROP)], "cut_off"),
        ([sudo("02:19:57", "iptables -F")], "cut_off"),
    ],
    ids=["ssh", "other-subnet", "own-address", "before", "at-repair", "nic", "nas", "ceph", "rule", "early", "flush"],
)
def test_only_what_worked_during_the_cut_clears_the_network(lines, reason):
    assert reasons(cut_off(*lines)) == {"gamma": f"alpha:{reason} beta:{reason}"}


def test_the_last_of_two_departures_within_a_second_costs_the_quorum():
    first = ring("02:13:06", [1, 2, 3], " left: 4 5")
    files = split([1, 2], [3, 4, 5], nodes=FIVE, more={"alpha": first})
    files["alpha/var/log/syslog"] = (
        files["alpha/var/log/syslog"].replace("left: 3 4 5", "left: 3").replace("failed: 3 4 5", "failed: 3")
    )
    assert periods(pve.case(files))[0].fields["lost"] == "gamma"


def test_a_login_over_the_second_link_counts():
    case = cut_off(login("02:15:00", "198.51.100.90"), second_link=True)
    assert periods(case)[0].fields["reason"] == "only_corosync"


def test_the_nic_of_corosync_is_the_reason():
    files = split([1, 2], [3], more={"gamma": ["02:13:00 kernel: igb 0000:03:00.1 eno2: igb: eno2 NIC Link is Down"]})
    files["gamma/etc/network/interfaces"] = (
        "auto lo\niface lo inet loopback\n\nauto eno2\niface eno2 inet static\n\taddress 192.0.2.13/24\n"
    )
    assert periods(pve.case(files))[0].fields["reason"] == "no_link"


@pytest.mark.parametrize(("nodes", "worked"), [(["alpha", "beta", "gamma"], "links"), (["gamma"], ""), ([], "")])
def test_only_logs_with_lines_about_links_clear_the_nics(nodes, worked):
    link_up = "02:01:00 kernel: igb 0000:03:00.1 eno2: igb: eno2 NIC Link is Up 1000 Mbps Full Duplex"
    files = split([1, 2], [3], more={node: [link_up] for node in nodes})
    assert periods(pve.case(files))[0].fields["worked"] == worked


def test_without_the_logs_of_the_peers_nothing_is_cleared():
    case = cut_off(login("02:15:00"), without=("alpha", "beta"))
    assert reasons(case) == {"gamma": "alpha:unknown beta:unknown"}
    assert not periods(case)[0].fields["worked"]


@pytest.mark.parametrize(
    ("visited", "options", "reason"),
    [
        (["beta"], {}, "cut_off"),
        (["alpha", "beta"], {}, "only_corosync"),
        (["beta"], {"quorum": QDEVICE}, "only_corosync"),
    ],
    ids=["one-side", "both-sides", "qdevice"],
)
def test_both_nodes_of_a_pair_must_be_shown_reachable(visited, options, reason):
    more = {node: [login("02:15:00")] for node in visited}
    assert reasons(pve.case(split([1], [2], nodes=FIVE[:2], more=more, **options)))["beta"] == f"alpha:{reason}"


def test_the_repair_checks_the_packet_filter_before_the_switch():
    steps = [step for repair in cut_off(login("02:15:00"), back="").repairs for step in repair.steps]
    [filter_check] = [number for number, step in enumerate(steps) if "iptables-save" in (step.command or "")]
    assert all("switch" not in step.text for step in steps[:filter_check])
    assert not [
        step for repair in cut_off(back="").repairs for step in repair.steps if "iptables-save" in (step.command or "")
    ]


def test_a_quorum_that_is_forced_after_a_reboot_ends_the_first_loss():
    stop = f"02:15:00 {COROSYNC} [MAIN  ] Corosync Cluster Engine exiting normally"
    case = cut_off(stop, f"02:17:00 {BOOT}", *start("02:17:20", 3), f"02:25:00 {QUORATE}", back="")
    [period] = periods(case)
    assert (time_of_day(period.start), time_of_day(period.end)) == ("02:13:07", "02:25:00")
    assert period.fields["forced"] == "gamma"
    assert not periods(cut_off())[0].fields["forced"]


@pytest.mark.parametrize(
    ("rule", "has_lost_link", "is_trigger"),
    [
        ("-p udp --dport 5405:5412", False, True),
        ("-p udp --dport 5405:5412", True, False),
        ("-p tcp --dport 8006", True, False),
        ("-p tcp", False, False),
    ],
)
def test_a_new_rule_is_the_trigger_only_if_it_can_have_cut_corosync(rule, has_lost_link, is_trigger):
    link = ["02:13:00 kernel: igb 0000:03:00.1 eno2: igb: eno2 NIC Link is Down"] * has_lost_link
    case = cut_off(sudo("02:12:50", f"iptables -I INPUT {rule} -j DROP"), *link)
    assert bool(marked_rows(case, "trigger")) is is_trigger


def test_a_node_that_boots_into_a_minority_has_not_rejoined():
    files = split(
        [1, 2, 3, 4],
        [5],
        nodes=FIVE,
        more={"epsilon": [f"02:17:00 {BOOT}", *start("02:17:20", 5), *ring("02:17:23", [4, 5], " joined: 4")]},
        back="",
    )
    assert not listed_rows(pve.case(files), "rejoined")


@pytest.mark.parametrize(("has_storm", "first_sign"), [(True, "retransmits"), (False, "")])
def test_retransmits_are_no_loss_of_connectivity_yet(has_storm, first_sign):
    times = (f"02:{minute}:{second}0" for minute in (10, 11, 12) for second in range(6))
    storm = [
        f"{time} {COROSYNC} [TOTEM ] Retransmit List: {4000 + 9 * n:x}" for n, time in enumerate(times)
    ] * has_storm
    backup = "02:09:30 pvescheduler[3100]: INFO: starting new backup job: vzdump --all 1 --storage pbs1"
    case = pve.case(split([1], [2], [3], more=dict.fromkeys(pve.NODES, (backup, *storm))))
    assert {trouble["began_with"] for trouble in fields_of(case, "network_trouble")} == {first_sign}
    assert bool(listed_rows(case, "A backup job had started")) is has_storm


def test_nodes_that_stay_off_after_a_power_cut_belong_to_its_incident():
    files = {}
    for number, node in enumerate(FIVE[:2], 1):
        lines = [
            "00:10:00 CRON[2101]: (root) CMD (true)",
            f"01:00:00 {BOOT}",
            "01:00:05 systemd[1]: Started cron.service.",
        ]
        lines += [
            *start("01:00:20", number),
            *ring("01:00:40", [1, 2], f" joined: {3 - number}"),
            f"06:00:00 {QUORATE}",
        ]
        if node == "alpha":
            lines += [
                "06:00:00 pve-ha-crm[1300]: status change wait_for_quorum => master",
                "06:00:01 pve-ha-crm[1300]: node 'gamma': state changed from 'online' => 'unknown'",
                "06:01:01 pve-ha-crm[1300]: node 'gamma': state changed from 'unknown' => 'fence'",
                "06:01:01 pve-ha-crm[1300]: fencing: acknowledged - got agent lock for node 'gamma'",
            ]
        lines.append("06:30:00 CRON[2101]: (root) CMD (true)")
        files[f"{node}/var/log/syslog"] = "".join(f"Mar 14 {line[:8]} {node} {line[9:]}\n" for line in lines)
        files[f"{node}/etc/pve/corosync.conf"] = pve.corosync(FIVE)
    case = pve.case(files)
    assert reasons(case)["alpha"] == "delta:unknown epsilon:unknown gamma:unknown"
    [incident] = [each for each in case.incidents if "fenced-by-peers-word" in rules_of(case, each.findings)]
    assert "start-without-quorum" in rules_of(case, incident.findings)
    assert main_failure(case).rule != "fenced-by-peers-word"
    assert len([action for action in case.history.actions if action.verb == "force"]) == 1


@pytest.mark.parametrize(
    ("command", "matches"),
    [
        (DROP, True),
        ("iptables -w -D OUTPUT -d 192.0.2.11 -p udp -m udp --dport 5405 -j REJECT", True),
        ("iptables -D INPUT 3", False),
        ("iptables -D INPUT -p tcp --dport 5405 -j DROP", False),
        ("iptables -D INPUT -p udp --dport 161 -j DROP", False),
        ("iptables -D INPUT -p udp --dport 5405 -j ACCEPT", False),
        ("iptables -D INPUT -p udp ! --dport 5405 -j DROP", False),
        ("iptables -D FORWARD -p udp --dport 5405 -j DROP", False),
        ("iptables -A INPUT -p udp --dport 5405 -j DROP", False),
    ],
)
def test_a_firewall_is_named_only_with_a_rule_that_matches(command, matches):
    assert removes_drop_of_corosync(command) is matches
