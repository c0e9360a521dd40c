"""A node that lost its network is told as that, also from a plain bundle. A fault of the host spares its guests."""

import pytest
from pve import case
from support.checks.laws_of_networks import LAWS_OF_NETWORKS

ADDRESSES = {"alpha": "192.0.2.11", "beta": "192.0.2.12", "gamma": "192.0.2.13"}
START = "<root@pam> end task UPID:alpha:000F4240:05F5E100:69B4C0B0:vzstart:200:root@pam: OK"
RESOLVED = "pmxcfs[14]: [main] notice: resolved node name 'alpha' to '{}' for default node IP address"
IN_SUBNET = "bridge=vmbr0,ip=192.0.2.50/24"


def bundle(lines, *, device=IN_SUBNET, nas="192.0.2.20", address="192.0.2.11", size=3):
    members = enumerate(list(ADDRESSES.items())[:size], 1)
    nodes = "".join(f"node {{\nname: {name}\nnodeid: {key}\nring0_addr: {ip}\n}}\n" for key, (name, ip) in members)
    lines = [*lines, ("02:00:05", RESOLVED.format(address)), ("02:40:00", "CRON[22]: (root) CMD (true)")]
    return {
        "alpha/etc/pve/corosync.conf": f"totem {{\ncluster_name: demo\nversion: 2\n}}\nnodelist {{\n{nodes}}}\n",
        "alpha/etc/pve/storage.cfg": f"nfs: nas\n\tserver {nas}\n\texport /data\n\tpath /mnt/pve/nas\n\tcontent backup\n",
        "alpha/etc/pve/nodes/alpha/lxc/200.conf": f"hostname: web\nnet0: name=eth0,{device}\nonboot: 1\nrootfs: local:200/a.raw\n",
        "alpha/var/log/syslog": "".join(f"2026-03-14T{at}+00:00 alpha {text}\n" for at, text in sorted(lines)),
    }


def lost_peers(*more, peers=(2, 3)):
    polls = ("02:13:17", "02:14:07", "02:15:07", "02:16:02")
    return [
        ("02:01:00", f"pct[9]: {START}"),
        ("02:01:30", "systemd[1]: Started x.service."),
        *(("02:13:07", f"corosync[15]:   [KNET  ] link: host: {peer} link: 0 is down") for peer in peers),
        *((at, "pvestatd[18]: storage 'nas' is not online") for at in polls),
        *(("02:16:07", f"corosync[15]:   [KNET  ] rx: host: {peer} link: 0 is up") for peer in peers),
        *more,
    ]


def sudo(command, at="02:13:04"):
    return at, f"sudo[77]:    ann : TTY=pts/0 ; PWD=/ ; USER=root ; COMMAND=/usr/sbin/{command}"


def cut_off(files):
    report = case(files)
    assert [fault for law in LAWS_OF_NETWORKS for fault in law(report)] == []
    return {row.subject for row in report.outages if row.effect == "unreachable"} & {"node:alpha", "ct:200"}


def test_the_subnet_of_a_guest_shows_the_lost_bridge():
    assert cut_off(bundle(lost_peers())) == {"node:alpha", "ct:200"}


@pytest.mark.parametrize("device", ["bridge=vmbr0,ip=dhcp", "bridge=vmbr1,ip=192.0.2.50/24", f"{IN_SUBNET},tag=20"])
def test_a_guest_has_no_row_if_the_interface_of_its_node_is_unknown(device):
    assert cut_off(bundle(lost_peers(), device=device)) == {"node:alpha"}


def test_guests_may_have_been_cut_off_if_that_interface_is_unknown():
    assert "may have been cut off" in case(bundle(lost_peers(), device="bridge=vmbr0,ip=dhcp")).summary.headline


REMOTE_LOGIN = ("02:14:30", "sshd[5]: Accepted password for root from 203.0.113.9 port 5151 ssh2")
STILL_CONNECTED = {
    "a peer remains": bundle(lost_peers(peers=(2,))),
    "the NAS is in another subnet": bundle(lost_peers(), nas="198.51.100.20"),
    "the node is managed in another subnet": bundle(lost_peers(), address="198.51.100.11"),
    "somebody logs in": bundle(lost_peers(REMOTE_LOGIN)),
    "the NAS can be a guest of the only peer": bundle(lost_peers(peers=(2,)), size=2),
}


@pytest.mark.parametrize("name", STILL_CONNECTED)
def test_no_loss_of_the_network_is_invented(name):
    assert cut_off(STILL_CONNECTED[name]) == set()


@pytest.mark.parametrize(
    ("command", "is_guest_out"),
    [
        (sudo("ip addr del 192.0.2.11/24 dev vmbr0"), False),
        (sudo("ip route replace 192.0.2.0/24 dev tun0"), False),
        (sudo("iptables -I INPUT -j DROP"), False),
        (sudo("sed -i s/192.0.2.11/192.0.3.11/ /etc/network/interfaces"), False),
        (sudo("sed -i s/eno1/eno2/ /etc/network/interfaces"), True),
        (sudo("ip link set eno1 down"), True),
        (sudo("iptables -I FORWARD -j DROP"), True),
        (sudo("ip route add 203.0.113.0/24 dev tun0", "02:05:00"), True),
    ],
)
def test_a_bridge_forwards_despite_a_fault_of_its_host(command, is_guest_out):
    assert cut_off(bundle(lost_peers(command))) == ({"node:alpha", "ct:200"} if is_guest_out else {"node:alpha"})


@pytest.mark.parametrize("is_link_down", [False, True])
def test_the_recorder_tells_a_lost_address_from_a_lost_link(is_link_down):
    states = [
        ("02:00:10", "service recorder is starting (version=0.9.0)"),
        ("02:00:11", "address 192.0.2.11/24 is assigned (on=vmbr0)"),
        ("02:13:09", "address 192.0.2.11/24 is gone (was=assigned age=0)"),
    ]
    if is_link_down:
        states.append(("02:13:09", "nic vmbr0 is set-down (was=up age=0)"))
    lines = ((at, f"pveforensics-recorder[149]: recorder/1 {state}") for at, state in states)
    assert ("ct:200" in cut_off(bundle(lost_peers(*lines), device="bridge=vmbr0,ip=dhcp"))) is is_link_down


@pytest.mark.parametrize(
    ("bridge", "network_starts", "is_out"),
    [("vmbr0", ["02:05:00"], True), ("vmbr0", [], True), ("vmbr9", ["02:00:03"], False), ("vmbr9", [], False)],
)
def test_a_missing_bridge_is_a_lost_network_only_if_the_node_needed_it(bridge, network_starts, is_out):
    lines = [
        ("02:00:00", "kernel: Linux version 6.8.12-4-pve (build@proxmox) #1 SMP"),
        ("02:00:02", "systemd[1]: Started x.service."),
        ("02:00:30", f"pve-guests[31]: bridge '{bridge}' does not exist"),
        *((at, "systemd[1]: Finished networking.service - Network initialization.") for at in network_starts),
    ]
    assert ("node:alpha" in cut_off(bundle(lines, device=f"bridge={bridge},ip=192.0.2.50/24"))) is is_out
