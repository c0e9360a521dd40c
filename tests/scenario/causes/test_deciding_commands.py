"""A logged edit of the network, the firewall or a needed path is the trigger, and is shown whole."""

import pytest
from support.bundles.pve import case
from support.bundles.repair_logs import START, RepairLog
from support.checks.case_facts import listed_rows

NEW_PORT = "sed -i 's/bridge-ports eno1/bridge-ports eno2/' /etc/network/interfaces"
STORAGES = {"alpha/etc/pve/storage.cfg": "nfs: nas\n\tserver 192.0.2.9\n\texport /vm\n\tcontent images\n"}


def lose_quorum(log):
    log.say(400, "corosync[800]:   [KNET  ] link: host: 2 link: 0 is down")
    log.say(400, "corosync[800]:   [KNET  ] host: host: 2 has no active links")
    log.say(405, "pmxcfs[900]: [status] notice: node lost quorum")
    log.say(900, "pmxcfs[900]: [status] notice: node has quorum")


def lose_share(log):
    for second in range(400, 900, 10):
        log.say(second, "pvestatd[900]: storage 'nas' is not online")


def analyze(failure, commands, files=STORAGES):
    log = RepairLog()
    for second, command in commands.items():
        log.sudo(second, command, "dana")
    failure(log)
    return case(log.files() | files, rules=True)


def causes(report):
    return [change.at.seconds_since(START) for change in report.history.changes if change.role == "cause"]


def opening(report):
    first = listed_rows(report)[0]
    assert (first.mark, first.actor) == ("trigger", "dana")
    return first.text


@pytest.mark.parametrize("failure", [lose_quorum, lose_share])
@pytest.mark.parametrize(
    "command",
    [
        "ip route add blackhole 192.0.2.0/24 metric 5",
        "ip addr flush dev vmbr0",
        "ip link set eno1 nomaster",
        "brctl delif vmbr0 eno1",
        "iptables -I INPUT 1 -m multiport -p udp --dports 111,5405 -j DROP",
        "pvesh create /nodes/alpha/firewall/rules --type in --action DROP --enable 1",
        "sed -i 's/enable: 0/enable: 1/' /etc/pve/firewall/cluster.fw",
    ],
)
def test_an_edit_just_before_a_lost_connection_is_its_trigger(failure, command):
    report = analyze(failure, {380: command, 390: "ip r"})
    assert causes(report) == [380]
    assert command in opening(report)


@pytest.mark.parametrize("reload", ["ifreload -a", "systemctl restart networking"])
def test_an_edit_of_the_interfaces_counts_from_its_reload(reload):
    report = analyze(lose_quorum, {50: NEW_PORT, 395: reload})
    assert causes(report) == [50]
    assert NEW_PORT in opening(report)


@pytest.mark.parametrize(
    "commands",
    [
        {380: NEW_PORT},
        {50: NEW_PORT, 60: "ifreload -a"},
        {50: "ip route add 198.51.100.0/24 via 192.0.2.1"},
        {390: "iptables -A INPUT -p tcp --dport 9100 -j ACCEPT"},
    ],
)
def test_an_edit_that_was_not_applied_or_had_worked_is_no_trigger(commands):
    assert causes(analyze(lose_quorum, commands)) == []


@pytest.mark.parametrize(
    ("command", "expected"),
    [("mv /srv/share/ /srv/old", [100]), ("mv /srv/share/docs /root/", [100]), ("mv /srv/other /srv/old", [])],
)
def test_moving_a_path_that_a_container_needs_is_the_trigger(command, expected):
    def fail_start(log):
        log.task(400, "vzstart", 200, status="startup for container '200' failed")

    config = "hostname: wiki\nmemory: 512\nrootfs: local:200/vm-200-disk-0.raw\nmp0: /srv/share/docs,mp=/docs\n"
    assert causes(analyze(fail_start, {100: command}, {"alpha/etc/pve/nodes/alpha/lxc/200.conf": config})) == expected


RING = "".join(
    f"  node {{\n    name: {name}\n    nodeid: {number}\n    ring0_addr: 192.0.2.{number}\n  }}\n"
    for number, name in enumerate(("alpha", "beta"), 1)
)
CLUSTER = STORAGES | {"alpha/etc/pve/corosync.conf": f"nodelist {{\n{RING}}}\ntotem {{\n  cluster_name: lab\n}}\n"}


@pytest.mark.parametrize(
    ("rule", "cuts"),
    [
        ("iptables -I INPUT -p tcp --dport 23 -j DROP", ()),
        ("nft add rule inet filter input tcp dport 23 drop", ()),
        ("iptables -I INPUT -s 203.0.113.7 -j DROP", ()),
        ("iptables -I FORWARD -i vmbr1 -j DROP", ()),
        ("iptables -I INPUT -p icmp -j DROP", ()),
        ("iptables -I INPUT -p tcp --dport 22 -j DROP", ()),
        ("iptables -I INPUT -p tcp --dport ssh -j DROP", ()),
        ("iptables -I INPUT -p tcp --dport 5900:5999 -j DROP", ()),
        ("nft add rule inet filter input tcp dport { 23, 25 } drop", ()),
        ("iptables -I INPUT ! -s 192.0.2.0/24 -p tcp --dport 8006 -j DROP", ()),
        ("iptables -I INPUT -m set --match-set scanners src -j DROP", ()),
        ("iptables -I DOCKER-USER -s 203.0.113.7 -j DROP", ()),
        ("ip6tables -I INPUT -j DROP", ()),
        ("iptables -D INPUT -s 192.0.2.2 -j DROP", ()),
        ("iptables -I INPUT -p udp --dport 5000:5999 -j DROP", (lose_quorum,)),
        ("iptables -I INPUT -p udp --dport 5406 -j DROP", (lose_quorum,)),
        ("iptables -I INPUT -s 192.0.2.2 -j DROP", (lose_quorum,)),
        ("iptables -I OUTPUT -p tcp --dport 2049 -j DROP", (lose_share,)),
        ("iptables -I OUTPUT -d 192.0.2.8/29 -j DROP", (lose_share,)),
        ("iptables -I INPUT ! -s 203.0.113.7 -j DROP", (lose_quorum, lose_share)),
        ("iptables -I INPUT -d 198.51.100.1 -j DROP", (lose_quorum, lose_share)),
    ],
)
@pytest.mark.parametrize("failure", [lose_quorum, lose_share])
def test_a_rule_for_other_ports_or_hosts_is_no_trigger(failure, rule, cuts):
    report = analyze(failure, {395: rule}, CLUSTER)
    assert causes(report) == ([395] if failure in cuts else [])


@pytest.mark.parametrize(
    ("rule", "expected"),
    [
        ("iptables -I INPUT -s 203.0.113.7 -j DROP", []),
        ("iptables -I INPUT -s 203.0.113.7 -p udp --dport 5405 -j DROP", [395]),
        ("iptables -I INPUT -s 0.0.0.0/0 -j DROP", [395]),
    ],
)
def test_a_rule_for_one_host_is_no_trigger_while_the_peers_are_unknown(rule, expected):
    assert causes(analyze(lose_quorum, {395: rule})) == expected


def test_a_rule_for_other_traffic_does_not_hide_the_trigger_before_it():
    rules = {390: "iptables -I INPUT -s 192.0.2.2 -j DROP", 395: "iptables -I INPUT -p tcp --dport 23 -j DROP"}
    assert causes(analyze(lose_quorum, rules, CLUSTER)) == [390]


@pytest.mark.parametrize(("interface", "expected"), [("eno1", [395]), ("vmbr0", [395]), ("eno2", [])])
def test_a_nic_that_a_share_does_not_use_is_no_trigger(interface, expected):
    bridge = "auto vmbr0\niface vmbr0 inet static\n  address 192.0.2.1/24\n  bridge-ports eno1\n"
    other = "auto eno2\niface eno2 inet static\n  address 10.9.0.2/24\n"
    files = STORAGES | {"alpha/etc/network/interfaces": f"iface eno1 inet manual\n{bridge}{other}"}
    assert causes(analyze(lose_share, {395: f"ip link set {interface} down"}, files)) == expected
