"""A node that stays outside the cluster gets its cause in the headline, and a repair of that cause."""

import pytest
from support.checks.case_facts import cause_rule, headline_gives_cause, leading_incident
from support.checks.invariants import find_contradictions
from support.simulations.edited_cluster import END, FAULT, PEERS, EditedCluster

from pveforensics.model import CONFIRMED

LOCAL_CONF = "gamma/etc/corosync/corosync.conf"
ADDRESSES = "gamma/commands/ip-address.txt"
FIREWALL = "gamma/etc/pve/firewall/cluster.fw"


def new_key(cluster):
    cluster.list_key("gamma", "state=present\tdigest=ffee0011", FAULT - 60)
    cluster.restart_alone()


def deleted_key(cluster):
    cluster.list_key("gamma", "state=missing", FAULT - 60)
    cluster.fail_to_restart("Could not open /etc/corosync/authkey: No such file or directory")


def edited_address(cluster):
    cluster.files[LOCAL_CONF] = cluster.corosync_conf().replace("192.0.2.11", "192.0.2.21")
    cluster.restart_alone()


def typo_on_all_nodes(cluster):
    cluster.fail_to_restart("parse error in config: Invalid cipher type")


def local_typo(cluster):
    cluster.files[LOCAL_CONF] = cluster.corosync_conf().replace("secauth: on", "crypto_cipher: aes265")
    typo_on_all_nodes(cluster)


def mistyped_entry(cluster):
    conf = cluster.corosync_conf().replace("192.0.2.13", "192.0.20.13").replace("version: 7", "version: 8")
    cluster.files |= {
        f"{node}/etc/{folder}/corosync.conf": conf for node in cluster.names for folder in ("pve", "corosync")
    }
    cluster.files["gamma/etc/network/interfaces"] = "auto nic1\niface nic1 inet static\n\taddress 192.0.2.13/24\n"
    cluster.restart_alone()


def forgotten_stop(cluster):
    cluster.stop_corosync()


def disabled_unit(cluster):
    cluster.stop_corosync()
    cluster.list_unit("gamma", "inactive (dead)", FAULT + 1, "disabled")


def firewall_rule(cluster):
    cluster.files[FIREWALL] = "[OPTIONS]\nenable: 1\n[RULES]\nIN SSH(ACCEPT)\nOUT DROP -i nic1\n"
    cluster.cut_off()


def nftables_firewall_rule(cluster):
    cluster.files["gamma/etc/pve/nodes/gamma/host.fw"] = "[OPTIONS]\nnftables: 1\n"
    firewall_rule(cluster)


def iptables_rule(cluster):
    chain = "program=iptables\ttable=filter\tchain=INPUT"
    rows = (f"{chain}\thook=input\ttarget=ACCEPT", f"{chain}\tnumber=1\tproto=udp\ttarget=DROP")
    cluster.output("gamma", "packet-filter", "query packet_filter", *rows)
    cluster.cut_off()


def rule_on_peers(cluster, source="192.0.2.13/32"):
    chain = "program=iptables\ttable=filter\tchain=INPUT"
    rows = (f"{chain}\thook=input\ttarget=ACCEPT", f"{chain}\tnumber=1\tsource={source}\ttarget=DROP")
    for peer in ("alpha", "beta"):
        cluster.output(peer, "packet-filter", "query packet_filter", *rows)
    cluster.cut_off()


def mistyped_prefix(cluster):
    cluster.files["gamma/etc/network/interfaces"] = "auto nic1\niface nic1 inet static\n\taddress 192.0.2.13/32\n"
    cluster.cut_off()


def bridged_nic(cluster):
    cluster.files["gamma/etc/network/interfaces"] = (
        "iface nic1 inet static\n\taddress 192.0.2.13/24\niface vmbr1 inet manual\n\tbridge-ports nic1\n"
    )
    cluster.files[ADDRESSES] = cluster.files[ADDRESSES].replace("qdisc mq", "qdisc mq master vmbr1")
    cluster.cut_off()


def bridged_nic_without_address(cluster):
    bridged_nic(cluster)
    cluster.files[ADDRESSES] = cluster.files[ADDRESSES].replace("192.0.2.13/24", "169.254.0.13/16")


def pulled_cable(cluster):
    cluster.list_nic("gamma", "UP,NO-CARRIER")
    cluster.cut_off()


@pytest.mark.parametrize(
    ("fault", "is_fenced", "cause", "action"),
    [
        (new_key, False, "authkey differs from that of alpha", "alpha:/etc/corosync/authkey"),
        (new_key, True, "authkey differs from that of alpha", "alpha:/etc/corosync/authkey"),
        (deleted_key, False, "/etc/corosync/authkey is missing", "alpha:/etc/corosync/authkey"),
        (edited_address, False, "192.0.2.21 instead of 192.0.2.11", "alpha:/etc/corosync/corosync.conf"),
        (local_typo, False, "Invalid cipher type", "alpha:/etc/corosync/corosync.conf"),
        (typo_on_all_nodes, False, "cluster's corosync.conf is invalid", "corosync -t -c"),
        (mistyped_entry, False, "192.0.20.13", "'s/ '192.0.20.13'$/ '192.0.2.13/"),
        (forgotten_stop, False, "stopped", "start corosync"),
        (disabled_unit, False, "corosync service is disabled", "systemctl enable corosync"),
        (firewall_rule, True, "(cluster.fw, line 5)", "pve-firewall stop"),
        (nftables_firewall_rule, False, "(cluster.fw, line 5)", "systemctl stop proxmox-firewall"),
        (mistyped_entry, False, "192.0.20.13", "corosync-cmapctl nodelist | grep -wF 192.0.20.13"),
        (iptables_rule, False, "iptables drops corosync packets", "iptables -I INPUT -s 192.0.2.8/29"),
        (rule_on_peers, True, "peers' firewalls block corosync", "iptables -I INPUT -s 192.0.2.13/32"),
        (mistyped_prefix, False, "/32 instead of /24", "sed -i 3s,/32,/24, /etc/network/interfaces"),
        (bridged_nic, False, "nic1 is a port of vmbr1", "line of nic1 to vmbr1"),
        (bridged_nic_without_address, False, "nic1 is a port of vmbr1", "line of nic1 to vmbr1"),
        (pulled_cable, False, "nic1 has no link", "Restore the link of nic1"),
    ],
)
def test_the_cause_leads_and_is_repaired(fault, is_fenced, cause, action):
    cluster = EditedCluster(ha=is_fenced)
    fault(cluster)
    if is_fenced:
        cluster.fence()

    case = cluster.analyze()

    (repair,) = case.repairs
    assert cause in leading_incident(case).cause.brief
    assert headline_gives_cause(case)
    assert repair.immediate
    assert any(action in (step.command or step.text) for step in repair.steps)
    assert find_contradictions(case) == []


@pytest.mark.parametrize(("fault", "reconnection"), [(new_key, "restart corosync"), (iptables_rule, "iptables -I")])
def test_replication_is_held_before_the_old_node_of_a_recovered_guest_rejoins(fault, reconnection):
    cluster = EditedCluster(ha=True)
    fault(cluster)
    cluster.fence()
    cluster.fence_seen("alpha", "gamma", FAULT + 8, FAULT, guest="vm:100", target="beta")
    cluster.files |= {
        "alpha/etc/pve/storage.cfg": "zfspool: tank\n\tpool tank\n\tcontent images\n",
        "alpha/etc/pve/ha/resources.cfg": "vm: 100\n\tstate started\n",
        "alpha/etc/pve/replication.cfg": "local: 100-0\n\ttarget gamma\n\tsource beta\n",
        "alpha/etc/pve/nodes/beta/qemu-server/100.conf": "cores: 1\nmemory: 512\nscsi0: tank:vm-100-disk-0,size=1G\n",
    }

    repairs = cluster.analyze().repairs

    commands = "\n".join(step.command or "" for repair in repairs if repair.immediate for step in repair.steps)
    assert commands.index("pvesr disable 100-0") < commands.index(reconnection)


@pytest.mark.parametrize("was_local", [True, False])
def test_the_key_is_copied_to_a_node_from_local_mode_only_after_its_database_is_saved(was_local):
    cluster = EditedCluster()
    deleted_key(cluster)
    if was_local:
        cluster.say("gamma", FAULT - 90, "pmxcfs", "[main] notice: forcing local mode (although corosync.conf exists)")

    (repair,) = (each for each in cluster.analyze().repairs if each.procedure == "corosync-setup")

    before_copy = "\n".join(step.command or step.text for step in repair.steps).partition("scp ")[0]
    assert "should rejoin" in before_copy
    assert ("sqlite3" in before_copy) is was_local


def test_a_second_fault_of_the_same_day_has_its_repair_on_the_first_screen():
    cluster = EditedCluster()
    new_key(cluster)
    cluster.say("beta", FAULT - 500, "systemd", "pvestatd.service: Main process exited, code=killed, status=11/SEGV")
    cluster.say("beta", FAULT - 500, "systemd", "pvestatd.service: Failed with result 'signal'.")

    case = cluster.analyze()

    assert len({repair.incident for repair in case.repairs}) == 2
    assert [repair.procedure for repair in case.repairs if repair.immediate] == ["corosync-setup", "services-down"]


def test_a_stop_of_corosync_is_the_confirmed_cause_of_a_fence():
    cluster = EditedCluster(ha=True)
    cluster.stop_corosync()
    cluster.expire("gamma", FAULT, FAULT - 2)
    cluster.corosync(
        "gamma",
        FAULT + 93,
        "MAIN",
        "Could not increase RLIMIT_MEMLOCK, not locking memory: Operation not permitted (1)",
    )
    cluster.rejoin("gamma", FAULT + 80, dirty=True)
    cluster.list_unit("gamma", "active (running)", FAULT + 94)

    case = cluster.analyze()

    assert cause_rule(case) == "corosync-stopped"
    assert leading_incident(case).cause.confidence >= CONFIRMED
    assert headline_gives_cause(case)
    assert any(step.immediate and step.purpose == "prevent" and "pve-ha-lrm" in step.remedy.text for step in case.steps)


def test_the_exit_of_a_configuration_test_is_no_stop():
    cluster = EditedCluster()
    line = (
        f"{cluster.time(END).isoformat()} gamma corosync[9001]:   [MAIN  ] Corosync Cluster Engine exiting normally\n"
    )
    cluster.files["gamma/var/log/syslog"] = cluster.log("gamma") + line

    assert {finding.class_ for finding in cluster.analyze().findings} == {"misconfiguration"}


def test_differences_that_corosync_has_not_read_are_not_blamed():
    cluster = EditedCluster()
    cluster.list_key("gamma", "state=present\tdigest=ffee0011", FAULT - 60)
    cluster.files[LOCAL_CONF] = cluster.corosync_conf().replace("config_version: 7", "config_version: 6")
    cluster.files[FIREWALL] = "[OPTIONS]\nenable: 1\npolicy_in: DROP\n[RULES]\nIN DROP\n"
    cluster.cut_off()

    assert [repair.procedure for repair in cluster.analyze().repairs] == ["no-quorum"]


def test_a_rule_of_the_peers_for_another_address_is_not_blamed():
    cluster = EditedCluster()
    rule_on_peers(cluster, source="192.0.2.99/32")

    assert "corosync-traffic-blocked" not in {finding.rule for finding in cluster.analyze().findings}


def test_a_crash_of_corosync_is_not_put_down_to_earlier_link_faults():
    cluster = EditedCluster()
    cluster.lose((PEERS, ("gamma",)), FAULT - 30, quorate=PEERS)
    joined = {"gamma": PEERS, **dict.fromkeys(PEERS, ("gamma",))}
    cluster.join(cluster.names, FAULT - 8, joined=joined, gained=("gamma",))
    cluster.say("gamma", FAULT, "systemd", "corosync.service: Main process exited, code=killed, status=11/SEGV")
    cluster.say("gamma", FAULT, "systemd", "corosync.service: Failed with result 'signal'.")
    cluster.list_unit("gamma", "failed (Result: signal)", FAULT)
    del cluster.files["gamma/commands/pvecm-status.txt"]
    losses = [finding for finding in cluster.analyze().findings if finding.rule == "lost-quorum"]
    assert [loss.causes[0].cause for loss in losses] == ["network", "daemon_crash"]
