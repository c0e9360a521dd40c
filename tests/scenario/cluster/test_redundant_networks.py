"""Who is cut off follows from the history of each NIC, bond and corosync link. A redundant one cuts off nobody."""

from datetime import datetime

import pytest
from support.bundles.pve import case as case_of
from support.bundles.redundant_cluster import IDS, RedundantCluster
from support.checks.case_facts import fields_of, guests_out, headline_rules, time_of_day

from pveforensics.model import CONFIRMED, LIKELY, Criticality
from pveforensics.model.actions import Verb

BONDS = ("active-backup", "802.3ad", "vlan", "named vlan", "vlan-aware", "ovs")
NO_INTERFACE = "kernel: bond0: now running without any active interface!"
TOKEN_LOST = "corosync[15]:   [TOTEM ] A processor failed, forming new configuration."


def cut_off(case):
    rows = (row for row in case.outages if row.effect == "unreachable" and row.subject == "vm:100")
    return [(time_of_day(row.start), time_of_day(row.end)) for row in rows]


def spans(case, rule):
    return [(time_of_day(each.start), time_of_day(each.end)) for each in case.findings if each.rule == rule]


def states(case, state):
    found = (each for each in case.history.intervals if each.state == state)
    return [(each.node, each.fields["numbers"], time_of_day(each.start)) for each in found]


def dead_bond(network, first="09:00:00"):
    cluster = RedundantCluster(network).nic(first, "eno1", "Down").nic("09:00:00", "eno2", "Down")
    return cluster if network == "ovs" else cluster.log("09:00:00", NO_INTERFACE)


@pytest.mark.parametrize("network", BONDS)
@pytest.mark.parametrize("first", ["09:00:00", "07:00:00"])
def test_a_bond_cuts_off_its_guests_from_its_last_loss_to_its_first_return(network, first):
    case = dead_bond(network, first).nic("09:40:00", "eno1", "Up").nic("09:55:00", "eno2", "Up").case()
    assert cut_off(case) == [("09:00:00", "09:40:00")]
    assert headline_rules(case) == {"bond-lost-all-links"}
    assert case.summary.status == "recovered"
    assert not spans(case, "nic-trouble")


@pytest.mark.parametrize("network", BONDS)
def test_a_bond_that_stays_dead_keeps_its_guests_cut_off(network):
    case = dead_bond(network).case()
    assert guests_out(case) == {"vm:100"}
    assert not spans(case, "bond-member-down")


@pytest.mark.parametrize("port", ["bond0", "bond0.20"])
def test_the_kernel_names_the_bridge_of_a_bond_without_the_configuration(port):
    cluster = dead_bond("").log("09:00:01", f"kernel: vmbr0: port 1({port}) entered disabled state")
    cluster.nic("09:08:00", "eno1", "Up").nic("09:08:00", "eno2", "Up")
    assert cut_off(cluster.case()) == [("09:00:00", "09:08:00")]


def test_open_vswitch_disables_members_that_keep_their_link():
    cluster = RedundantCluster("ovs").log(
        "09:00:00", "ovs-vswitchd[9]: ovs|00065|bond|INFO|bond bond0: all members disabled"
    )
    cluster.log("09:05:00", "ovs-vswitchd[9]: ovs|00069|bond|INFO|bond bond0: active member is now eno2")
    assert cut_off(cluster.case()) == [("09:00:00", "09:05:00")]


@pytest.mark.parametrize("network", BONDS)
def test_ports_that_fail_in_turn_cut_off_nobody(network):
    cluster = RedundantCluster(network).nic("09:00:00", "eno1", "Down").nic("09:30:00", "eno1", "Up")
    case = cluster.nic("09:40:00", "eno2", "Down").nic("09:45:00", "eno2", "Up").case()
    assert not cut_off(case)
    assert {each.criticality for each in case.findings if each.class_ == "network_failure"} == {Criticality.MEDIUM}
    assert case.summary.status == "recovered"


def test_a_bond_that_selects_another_aggregator_has_not_failed():
    cluster = RedundantCluster("802.3ad").nic("09:00:00", "eno1", "Down").log("09:00:00", NO_INTERFACE)
    case = cluster.log("09:00:02", "kernel: bond0: active interface up!").nic("09:04:00", "eno1", "Up").case()
    assert not cut_off(case)
    assert spans(case, "nic-trouble") == [("09:00:00", "09:04:00")]


def bond_with_one_port_left(options=""):
    cluster = RedundantCluster("802.3ad").nic("06:00:50", "eno1", "Up").nic("06:00:50", "eno2", "Up")
    path = "alpha/etc/network/interfaces"
    cluster.files[path] = cluster.files[path].replace("802.3ad\n", f"802.3ad\n{options}")
    return cluster.nic("09:00:00", "eno1", "Down").log("09:00:00", NO_INTERFACE)


def test_a_bond_with_a_working_port_needs_no_logged_return():
    case = bond_with_one_port_left().case()
    assert not cut_off(case)
    assert spans(case, "bond-member-down") == [("09:00:00", None)]
    assert not spans(case, "bond-lost-all-links") + spans(case, "nic-trouble")


def test_such_a_port_that_returns_has_cut_off_nobody():
    case = bond_with_one_port_left().nic("09:30:00", "eno1", "Up").case()
    assert not cut_off(case) + spans(case, "bond-lost-all-links")
    assert case.summary.status == "recovered"


def test_such_a_bond_fails_only_with_its_last_port():
    assert cut_off(bond_with_one_port_left().nic("10:00:00", "eno2", "Down").case()) == [("10:00:00", None)]


def test_a_working_port_does_not_help_a_bond_that_needs_two():
    assert cut_off(bond_with_one_port_left("\tbond-min-links 2\n").case()) == [("09:00:00", None)]


def test_a_bridge_shows_that_a_bond_found_no_other_aggregator():
    cluster = bond_with_one_port_left().log("09:00:01", "kernel: vmbr0: port 1(bond0) entered disabled state")
    assert cut_off(cluster.case()) == [("09:00:00", None)]


@pytest.mark.parametrize(("is_quorate", "is_fenced"), [(True, False), (False, True), (None, True)])
def test_lost_links_show_a_fence_unless_the_next_membership_kept_quorum(is_quorate, is_fenced):
    cluster = RedundantCluster().arm("alpha").knet("09:00:02", 0, "down", is_last=True).log("09:00:04", TOKEN_LOST)
    qdevice = "quorum {\ndevice {\nmodel: net\nnet {\nalgorithm: lms\nhost: 192.0.2.50\n}\n}\n}\n"
    cluster.files["alpha/etc/pve/corosync.conf"] += qdevice
    if is_quorate is not None:
        cluster.membership("09:00:09", "1a8", is_whole=False, nodes=("alpha",))
    if is_quorate:
        cluster.lines["alpha"] = [line for line in cluster.lines["alpha"] if "non-primary" not in line[1]]
    cluster.lines = {"alpha": cluster.reset("09:00:45", "09:04:00").lines["alpha"]}
    assert bool(spans(cluster.case(), "self-fence")) is is_fenced


@pytest.mark.parametrize("network", BONDS)
def test_a_port_that_stays_down_remains_a_fault(network):
    case = RedundantCluster(network).nic("09:00:00", "eno2", "Down").case()
    assert spans(case, "bond-member-down") == [("09:00:00", None)]
    assert case.summary.status == "ongoing"
    assert not cut_off(case)


@pytest.mark.parametrize("network", BONDS)
def test_a_port_that_returns_after_hours_has_returned(network):
    case = RedundantCluster(network).nic("07:00:00", "eno2", "Down").nic("11:30:00", "eno2", "Up").case()
    assert spans(case, "nic-trouble") == [("07:00:00", "11:30:00")]
    assert case.summary.status == "recovered"
    assert not cut_off(case)


@pytest.mark.parametrize("network", BONDS)
@pytest.mark.parametrize(
    ("changes", "expected", "status"),
    [
        (
            ["07:00 eno1 down", "08:00 eno2 down", "11:00 eno2 up", "11:01 eno1 up"],
            [("08:00:00", "11:00:00")],
            "recovered",
        ),
        (["07:00 eno1 down"], [], "ongoing"),
        (["07:00 eno1 down", "07:30 eno1 up", "08:00 eno2 down", "11:00 eno2 up"], [], "recovered"),
    ],
    ids=["all ports", "one stays down", "in turn"],
)
def test_the_lines_of_a_bond_suffice_without_those_of_a_driver(network, changes, expected, status):
    cluster = RedundantCluster(network)
    for at, name, state in map(str.split, changes):
        cluster.port(f"{at}:00", name, state)
    case = cluster.case()
    assert (cut_off(case), case.summary.status) == (expected, status)


def test_a_port_stays_down_after_its_bond_has_returned():
    case = dead_bond("active-backup").nic("09:08:00", "eno2", "Up").case()
    assert cut_off(case) == [("09:00:00", "09:08:00")]
    assert [each.subject for each in case.findings if each.rule == "bond-member-down"] == ["card:eno1@alpha"]


@pytest.mark.parametrize(("has_link", "is_open"), [(False, True), (True, False)])
def test_a_port_stays_down_across_a_boot_that_does_not_bring_it_up(has_link, is_open):
    cluster = RedundantCluster("802.3ad").nic("08:00:00", "eno1", "Down").reset("09:00:00", "09:04:00")
    cluster.log("09:04:05", "kernel: bond0: (slave eno1): Enslaving as a backup interface with a down link")
    if has_link:
        cluster.nic("09:04:09", "eno1", "Up")
    assert bool(spans(cluster.case(), "bond-member-down")) is is_open


@pytest.mark.parametrize("back", ["09:25:00", "11:30:00"])
@pytest.mark.parametrize(
    "line", ["i40e 0000:3b:00.1 eno1: NIC Link is Up", "vmbr0: port 1(eno1) entered forwarding state"]
)
def test_a_link_that_returns_late_has_returned(back, line):
    case = RedundantCluster("single").nic("09:00:00", "eno1", "Down").log(back, f"kernel: {line}").case()
    assert cut_off(case) == [("09:00:00", back)]
    assert case.summary.status == "recovered"


def test_the_return_of_another_nic_ends_nothing():
    case = RedundantCluster("single").nic("09:00:00", "eno1", "Down").nic("09:25:00", "eno2", "Up").case()
    assert guests_out(case) == {"vm:100"}


def isolate(cluster, link):
    cluster.knet("09:00:02", link, "down", is_last=True).log("09:00:04", TOKEN_LOST)
    return cluster.membership("09:00:09", "1a8", is_whole=False)


def rejoin(cluster, link):
    return cluster.knet("09:03:00", link, "up").membership("09:03:01", "1b0", is_whole=True)


@pytest.mark.parametrize(("dead", "since"), [(1, "07:00:00"), (0, "08:59:20")])
def test_an_isolation_is_dated_by_the_last_link_and_names_the_dead_one(dead, since):
    cluster = RedundantCluster(links=2).knet(since, dead, "down")
    case = rejoin(isolate(cluster, 1 - dead), 1 - dead).case()
    assert spans(case, "node-cut-off") == [("09:00:02", "09:03:01")]
    assert spans(case, "flapping-link") == [(since, None)]
    assert states(case, "link_down_before") == states(case, "link_still_down") == [("alpha", str(dead), since)]


def test_a_node_can_return_over_the_link_that_failed_first():
    case = rejoin(isolate(RedundantCluster(links=2).knet("07:00:00", 1, "down"), 0), 1).case()
    assert spans(case, "node-cut-off") == [("09:00:02", "09:03:01")]
    assert states(case, "link_still_down") == [("alpha", "0", "09:00:02")]


@pytest.mark.parametrize(("second_return", "still_down"), [("09:03:02", []), ("", [("alpha", "1", "09:00:01")])])
def test_links_that_fail_together_are_one_isolation(second_return, still_down):
    cluster = rejoin(isolate(RedundantCluster(links=2).knet("09:00:01", 1, "down"), 0), 0)
    case = (cluster.knet(second_return, 1, "up") if second_return else cluster).case()
    assert [start for start, end in spans(case, "node-cut-off") if end] == ["09:00:01"]
    assert not states(case, "link_down_before")
    assert states(case, "link_still_down") == still_down


def test_one_dead_link_isolates_nobody():
    case = RedundantCluster(links=2).knet("07:00:00", 1, "down").case()
    assert {each.rule for each in case.findings if each.class_ == "network_failure"} == {"flapping-link"}
    assert {node.state for node in case.at_end.nodes} == {"online"}


@pytest.mark.parametrize("peer", ["beta", "gamma"])
def test_a_later_drop_to_one_peer_stays_with_the_node_that_lost_all(peer):
    cluster = isolate(RedundantCluster(), 0)
    for at, part, state in (("09:01:30", "rx", "up"), ("09:01:35", "link", "down")):
        for node, other in (("alpha", peer), (peer, "alpha")):
            cluster.log(at, f"corosync[15]:   [KNET  ] {part}: host: {IDS[other]} link: 0 is {state}", node=node)
    case = rejoin(cluster, 0).case()
    assert {node for each in case.findings if each.class_ == "network_failure" for node in each.nodes} == {"alpha"}


@pytest.mark.parametrize(
    ("has_dropped_again", "expected"), [(True, "connection of alpha came back"), (False, "booting")]
)
def test_a_boot_ends_an_isolation_only_if_its_links_held(has_dropped_again, expected):
    cluster = isolate(RedundantCluster().arm("alpha"), 0).reset("09:00:55", "09:02:00")
    if has_dropped_again:
        cluster.knet("09:02:20", 0, "up").knet("09:02:25", 0, "down", is_last=True)
    (incident, *_) = rejoin(cluster, 0).case().summary.incidents
    assert any(expected in step.text for step in incident.response)


@pytest.mark.parametrize(
    ("link_up", "effects"),
    [("09:02:08", ["unreachable", "down"]), ("09:02:55", ["unreachable", "down", "unreachable"])],
)
def test_a_link_that_comes_up_with_the_boot_leaves_no_further_outage(link_up, effects):
    cluster = isolate(RedundantCluster("single").arm("alpha").nic("09:00:00", "eno1", "Down"), 0)
    case = rejoin(cluster.reset("09:00:55", "09:02:00").nic(link_up, "eno1", "Up"), 0).case()
    assert [row.effect for row in case.outages if row.subject == "node:alpha"] == effects


@pytest.mark.parametrize(("has_dropped_again", "result"), [(True, "no_effect"), (False, "unknown")])
def test_a_restart_of_corosync_did_not_help_if_its_links_dropped_again(has_dropped_again, result):
    cluster = isolate(RedundantCluster(), 0)
    cluster.log(
        "09:02:40", "sudo[7]:    ann : TTY=pts/0 ; PWD=/ ; USER=root ; COMMAND=/usr/bin/systemctl restart corosync"
    )
    if has_dropped_again:
        cluster.knet("09:02:45", 0, "up").knet("09:02:50", 0, "down", is_last=True)
    (incident, *_) = rejoin(cluster, 0).case().summary.incidents
    assert [step.result for step in incident.response if step.actor == "ann"] == [result]


def lost_tail(cluster, last_line="09:00:04", booted="09:04:10"):
    return isolate(cluster, 0).reset(last_line, booted).knet("09:30:00", 0, "up")


def fences(case):
    return {node: each.confidence for each in case.findings if each.class_ == "fencing" for node in each.nodes}


@pytest.mark.parametrize("last_line", ["09:00:00", "09:00:02", "09:00:04"])
def test_an_armed_node_whose_log_ends_with_its_links_was_likely_fenced(last_line):
    cluster = RedundantCluster("single").arm("alpha").nic("09:00:00", "eno3", "Down")
    assert LIKELY <= fences(lost_tail(cluster, last_line).case())["alpha"] < CONFIRMED


@pytest.mark.parametrize("armed", [tuple(IDS), ("alpha", "beta")])
def test_the_loss_of_the_switch_fences_each_armed_node(armed):
    cluster = RedundantCluster().arm(*armed).knet("09:00:02", 0, "down", is_last=True, nodes=IDS)
    for node in armed:
        cluster.reset("09:00:03", f"09:04:1{IDS[node]}", node=node)
    case = cluster.knet("09:06:00", 0, "up", nodes=IDS).case()
    assert set(fences(case)) == set(armed)
    assert all(LIKELY <= confidence < CONFIRMED for confidence in fences(case).values())
    assert spans(case, "cluster-split-completely")


def released_watchdog():
    texts = ("HA disarm requested, releasing agent lock and watchdog", "watchdog closed (disabled)")
    return RedundantCluster().arm("alpha").log("08:00:00", *(f"pve-ha-lrm[19]: {text}" for text in texts))


def rack_without_power():
    cluster = RedundantCluster().arm(*IDS).knet("09:00:02", 0, "down", is_last=True)
    for node, last_line in (("alpha", "09:00:03"), ("beta", "08:59:59"), ("gamma", "08:59:59")):
        cluster.reset(last_line, "09:06:00", node=node)
    return cluster


NOT_FENCED = {
    "no HA": lambda: lost_tail(RedundantCluster()),
    "disarmed HA": lambda: lost_tail(released_watchdog()),
    "a boot before the watchdog was due": lambda: lost_tail(RedundantCluster().arm("alpha"), booted="09:00:40"),
    "one link of two": lambda: (
        RedundantCluster(links=2).arm("alpha").knet("09:00:02", 1, "down").reset("09:00:04", "09:04:10")
    ),
    "the peers lose power first": rack_without_power,
}


@pytest.mark.parametrize("name", NOT_FENCED)
def test_lost_links_alone_are_no_fence(name):
    assert not fences(NOT_FENCED[name]().case())


def disarmed(order):
    cluster = RedundantCluster().arm("alpha").reset("09:00:00", "09:04:10")
    return cluster.log("08:00:00", f"pve-ha-crm[18]: {order}", "pve-ha-crm[18]: all LRMs disarmed, HA", node="beta")


def commands_that_start(case):
    steps = (step.command for repair in case.repairs if repair.stage == "guests" for step in repair.steps)
    return [command for command in steps if command and ("start" in command or "arm-ha" in command)]


FREEZE = "disarm: freezing service 'vm:100' (was 'started')"
ARM_AND_START = ["ha-manager crm-command arm-ha", "ha-manager set vm:100 --state started"]


@pytest.mark.parametrize(
    ("order", "commands"),
    [(FREEZE, ARM_AND_START), ("disarm: suspending HA tracking for service 'vm:100'", ["qm start 100"])],
)
def test_disarmed_ha_is_why_a_guest_stays_down(order, commands):
    case = disarmed(order).case()
    assert [row.stays_down for row in case.impact] == ["ha_disarmed"]
    assert commands_that_start(case) == commands


def test_a_disarm_that_has_ended_explains_nothing():
    case = disarmed(FREEZE).log("08:20:00", "pve-ha-lrm[19]: watchdog active").case()
    assert "ha_disarmed" not in {row.stays_down for row in case.impact}
    assert ARM_AND_START[0] not in commands_that_start(case)


def test_a_failed_nic_and_a_late_token_belong_to_the_link_that_failed_first():
    cluster = RedundantCluster("single", links=2).nic("07:59:59", "eno3", "Down").knet("08:00:00", 0, "down")
    cluster.log("08:00:01", "corosync[15]:   [TOTEM ] Token has not been received in 2737 ms")
    case = rejoin(isolate(cluster, 1), 1).case()
    assert {each.rule for each in case.findings if each.class_ == "network_failure"} == {
        "flapping-link",
        "node-cut-off",
    }


def test_the_nic_of_a_link_that_stays_down_still_explains_the_isolation():
    cluster = RedundantCluster("single", links=2).nic("09:00:00", "eno3", "Down").knet("09:00:01", 0, "down")
    assert spans(rejoin(isolate(cluster, 1), 1).case(), "card-lost-link")


@pytest.mark.parametrize(("has_returned", "state"), [(False, "down"), (True, "unstable")])
def test_a_reset_of_the_node_is_no_return_of_its_link(has_returned, state):
    cluster = RedundantCluster(links=2).knet("08:00:00", 0, "down")
    if has_returned:
        cluster.knet("08:00:05", 0, "up").knet("08:00:10", 0, "down").knet("08:00:15", 0, "up")
    case = isolate(cluster, 1).reset("09:00:55", "09:02:00").case()
    first = min(troubles(case), key=lambda trouble: trouble.start)
    assert first.fields["link_state"] == state


def troubles(case):
    return [each for each in case.history.intervals if each.state == "network_trouble"]


@pytest.mark.parametrize(("lost_at", "named"), [("09:00:00", "eno3"), ("09:00:02", "eno3"), ("07:00:00", "")])
def test_a_dead_bond_names_the_nics_that_went_down_with_it(lost_at, named):
    case = dead_bond("active-backup").nic(lost_at, "eno3", "Down").case()
    assert [fields["other_nics"] for fields in fields_of(case, "without_ports")] == [named]


def epoch(at):
    return int(datetime.fromisoformat(f"2026-03-14T{at}Z").timestamp())


@pytest.mark.parametrize(
    ("status", "uptime_s", "sampled", "is_cut_off"),
    [
        ("running", 86400, "09:10:00", True),
        ("running", 60, "09:10:00", False),
        ("stopped", 0, "09:10:00", False),
        ("running", 86400, "07:00:00", False),
    ],
    ids=["ran throughout", "started afterward", "stopped", "old status"],
)
def test_the_uptime_of_a_guest_shows_that_it_ran_during_an_excerpt(status, uptime_s, sampled, is_cut_off):
    files = dead_bond("active-backup").nic("09:08:00", "eno1", "Up").bundle()
    kernel_lines = (line for line in files["alpha/var/log/syslog"].splitlines(keepends=True) if "kernel:" in line)
    files["alpha/var/log/syslog"] = "".join(kernel_lines)
    cpu = "0.1" if uptime_s else "U"
    row = f"{uptime_s}:erp:{status}:0:{epoch(sampled)}:1:{cpu}:67108864:4869734:1073741824:0:70:0:0:0"
    files["alpha/etc/pve/.rrd"] = f"pve2.3-vm/100:{row}\n"
    assert bool(cut_off(case_of(files))) is is_cut_off


@pytest.mark.parametrize(("unlocked_at", "is_action"), [("09:00:29", False), ("09:02:00", True)])
def test_the_unlock_that_ends_a_migration_is_no_action(unlocked_at, is_action):
    task = "UPID:alpha:0000A030:0521DFE1:69B52390:qmigrate:100:root@pam:"
    cluster = RedundantCluster().log("09:00:00", f"pvedaemon[17]: <root@pam> starting task {task}")
    cluster.log("09:00:30", f"pvedaemon[17]: <root@pam> end task {task} OK")
    case = cluster.log(unlocked_at, "qm[489]: executed 'qm unlock 100'", node="beta").case()
    assert any(action.verb is Verb.UNLOCK for action in case.history.actions) is is_action
