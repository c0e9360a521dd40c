"""Generates the configuration and last state of a large Proxmox VE 9 cluster, without logs.

The output depends only on the number of nodes and guests.
"""

import json
import random
from collections.abc import Iterator, Sequence
from enum import Enum, auto
from pathlib import Path

from msgspec import Struct

NOW = 1_772_460_420
"""The newest timestamp in the bundle, 2026-03-02 14:07 UTC."""

FRESH_REPLICA_S = 540
OLD_REPLICA_S = 40 * 86_400
NODE_MEMORY_KB = 512 * 1024 * 1024

BundleFile = tuple[str, str]
"""The path and the text of a file."""


class GuestSetup(Enum):
    """How a guest is configured. The last five are mistakes."""

    SHARED = auto()
    PREFERS_NODES = auto()
    KEPT_APART = auto()
    KEPT_TOGETHER = auto()
    REPLICATED = auto()
    WITHOUT_HA = auto()
    NO_REPLICA = auto()
    OLD_REPLICA = auto()
    REPLICA_WITHOUT_RULE = auto()
    RARE_BRIDGE = auto()
    PINNED = auto()


PERCENT = {
    GuestSetup.SHARED: 43,
    GuestSetup.PREFERS_NODES: 12,
    GuestSetup.KEPT_APART: 4,
    GuestSetup.KEPT_TOGETHER: 4,
    GuestSetup.REPLICATED: 12,
    GuestSetup.WITHOUT_HA: 10,
    GuestSetup.NO_REPLICA: 4,
    GuestSetup.OLD_REPLICA: 2,
    GuestSetup.REPLICA_WITHOUT_RULE: 4,
    GuestSetup.RARE_BRIDGE: 3,
    GuestSetup.PINNED: 2,
}
WITH_REPLICA = (GuestSetup.REPLICATED, GuestSetup.OLD_REPLICA, GuestSetup.REPLICA_WITHOUT_RULE)

STORAGE_CFG = """\
dir: local
\tpath /var/lib/vz
\tcontent iso,vztmpl,backup

zfspool: tank
\tpool tank/guests
\tcontent images,rootdir

rbd: ceph
\tmonhost 10.0.30.2 10.0.30.3 10.0.30.4
\tpool guests
\tcontent images,rootdir

nfs: nas
\tserver 10.0.30.5
\texport /guests
\tpath /mnt/pve/nas
\tcontent images,rootdir
"""

PVEVERSION = """\
proxmox-ve: 9.1.0 (running kernel: 6.17.4-2-pve)
pve-manager: 9.1.4 (running version: 9.1.4/0123456789abcdef)
corosync: 3.1.9-pve2
pve-cluster: 9.0.7
pve-ha-manager: 5.1.0
"""


class GeneratedGuest(Struct, frozen=True):
    """A running guest. `partner` is the node after its own, which holds its replica if it has one."""

    vmid: int
    is_container: bool
    node: str
    partner: str
    setup: GuestSetup
    storage: str
    memory_mb: int

    @property
    def sid(self) -> str:
        """The ID of its HA resource."""
        return f"{'ct' if self.is_container else 'vm'}:{self.vmid}"

    @property
    def volume(self) -> str:
        """The name of its disk on the storage."""
        if self.storage == "nas":
            return f"{self.vmid}/vm-{self.vmid}-disk-0.raw"
        is_subvolume = self.is_container and self.storage == "tank"
        return f"{'subvol' if is_subvolume else 'vm'}-{self.vmid}-disk-0"


def write_cluster(folder: Path, node_count: int, guest_count: int) -> None:
    """Write a bundle with one directory per node. The first one holds /etc/pve."""
    nodes = [f"pve{number:02}" for number in range(1, node_count + 1)]
    guests = list(draw_guests(nodes, guest_count))
    files = {f"{nodes[0]}/etc/pve/{path}": text for path, text in cluster_files(nodes, guests)}
    for number, node in enumerate(nodes, 1):
        files |= {f"{node}/{path}": text for path, text in node_files(node, number, guests)}
    for path, text in files.items():
        (folder / path).parent.mkdir(parents=True, exist_ok=True)
        (folder / path).write_text(text, encoding="utf-8")


def draw_guests(nodes: Sequence[str], count: int) -> Iterator[GeneratedGuest]:
    """Yield the guests. Two consecutive ones have the same setup, so that they can share a resource affinity rule."""
    chance = random.Random(0)
    setup, position = GuestSetup.SHARED, 0
    for index in range(count):
        if index % 2 == 0:
            (setup,) = chance.choices(list(PERCENT), list(PERCENT.values()))
            position = chance.randrange(len(nodes))
        elif setup is not GuestSetup.KEPT_TOGETHER:
            position = (position + 1) % len(nodes)
        if setup is GuestSetup.RARE_BRIDGE:
            position -= position % 4  # Only every fourth node has the bridge.
        is_local = setup in (*WITH_REPLICA, GuestSetup.NO_REPLICA)
        yield GeneratedGuest(
            vmid=100 + index,
            is_container=chance.random() < 0.25,
            node=nodes[position],
            partner=nodes[(position + 1) % len(nodes)],
            setup=setup,
            storage="tank" if is_local else chance.choice(("ceph", "ceph", "nas")),
            memory_mb=chance.choice((1024, 2048, 4096, 8192)),
        )


def _section(header: str, **options: object) -> str:
    """Return a section of a Proxmox VE configuration file."""
    return "".join((f"{header}\n", *(f"\t{key} {value}\n" for key, value in options.items()), "\n"))


# --- /etc/pve ------------------------------------------------------------------------------------------


def cluster_files(nodes: Sequence[str], guests: Sequence[GeneratedGuest]) -> Iterator[BundleFile]:
    """Yield the files of /etc/pve."""
    managed = [guest for guest in guests if guest.setup is not GuestSetup.WITHOUT_HA]
    yield "corosync.conf", _corosync_conf(nodes)
    yield "datacenter.cfg", "ha: shutdown_policy=migrate\n"
    yield "storage.cfg", STORAGE_CFG
    yield "replication.cfg", "".join(_replication_job(guest) for guest in guests if guest.setup in WITH_REPLICA)
    yield "ha/resources.cfg", "".join(_section(guest.sid.replace(":", ": "), state="started") for guest in managed)
    yield "ha/rules.cfg", "".join((*_node_rules(managed), *_resource_rules(managed)))
    manager_status = {
        "master_node": nodes[0],
        "node_status": dict.fromkeys(nodes, "online"),
        "service_status": {guest.sid: {"node": guest.node, "running": 1, "state": "started"} for guest in managed},
        "timestamp": NOW,
    }
    yield "ha/manager_status", json.dumps(manager_status)
    lrm_status = json.dumps({"mode": "active", "results": {}, "state": "active", "timestamp": NOW})
    for node in nodes:
        yield f"nodes/{node}/lrm_status", lrm_status
    for guest in guests:
        directory = "lxc" if guest.is_container else "qemu-server"
        yield f"nodes/{guest.node}/{directory}/{guest.vmid}.conf", _guest_conf(guest)


def _corosync_conf(nodes: Sequence[str]) -> str:
    entries = "".join(
        f"  node {{\n    name: {node}\n    nodeid: {number}\n    quorum_votes: 1\n"
        f"    ring0_addr: 10.0.20.{10 + number}\n    ring1_addr: 10.0.21.{10 + number}\n  }}\n"
        for number, node in enumerate(nodes, 1)
    )
    return (
        f"nodelist {{\n{entries}}}\n\nquorum {{\n  provider: corosync_votequorum\n}}\n\n"
        "totem {\n  cluster_name: large\n  config_version: 40\n  token_coefficient: 125\n  version: 2\n}\n"
    )


def _replication_job(guest: GeneratedGuest) -> str:
    return _section(f"local: {guest.vmid}-0", target=guest.partner, source=guest.node)


def _node_rules(guests: Sequence[GeneratedGuest]) -> Iterator[str]:
    """Yield one node affinity rule for all guests of a node that have the same setup."""
    members: dict[tuple[str, str, int], list[str]] = {}
    for guest in guests:
        both_nodes = f"{guest.node}:2,{guest.partner}:1"
        if guest.setup in (GuestSetup.REPLICATED, GuestSetup.OLD_REPLICA):
            members.setdefault((f"replicas-{guest.node}", both_nodes, 1), []).append(guest.sid)
        elif guest.setup is GuestSetup.PREFERS_NODES:
            members.setdefault((f"prefer-{guest.node}", both_nodes, 0), []).append(guest.sid)
        elif guest.setup is GuestSetup.PINNED:
            members.setdefault((f"only-{guest.node}", guest.node, 1), []).append(guest.sid)
    for (name, nodes, strict), sids in members.items():
        yield _section(f"node-affinity: {name}", nodes=nodes, resources=",".join(sids), strict=strict)


def _resource_rules(guests: Sequence[GeneratedGuest]) -> Iterator[str]:
    for setup, affinity in ((GuestSetup.KEPT_APART, "negative"), (GuestSetup.KEPT_TOGETHER, "positive")):
        sids = [guest.sid for guest in guests if guest.setup is setup]
        for number, pair in enumerate(zip(sids[::2], sids[1::2], strict=False)):
            yield _section(f"resource-affinity: {affinity}-{number}", affinity=affinity, resources=",".join(pair))


def _guest_conf(guest: GeneratedGuest) -> str:
    bridge = "vmbr1" if guest.setup is GuestSetup.RARE_BRIDGE else "vmbr0"
    mac = "BC:24:11:" + guest.vmid.to_bytes(3).hex(":").upper()
    disk = f"{guest.storage}:{guest.volume},size=32G"
    if guest.is_container:
        return (
            f"arch: amd64\ncores: 2\nhostname: app{guest.vmid}\nmemory: {guest.memory_mb}\n"
            f"net0: name=eth0,bridge={bridge},hwaddr={mac},ip=dhcp,type=veth\nostype: debian\nrootfs: {disk}\n"
        )
    return (
        f"boot: order=scsi0\ncores: 2\nmemory: {guest.memory_mb}\nname: app{guest.vmid}\n"
        f"net0: virtio={mac},bridge={bridge}\nostype: l26\nscsi0: {disk}\nscsihw: virtio-scsi-single\n"
    )


# --- the files of one node -----------------------------------------------------------------------------


def node_files(node: str, number: int, guests: Sequence[GeneratedGuest]) -> Iterator[BundleFile]:
    """Yield the configuration and the command output of the node with this number."""
    own = [guest for guest in guests if guest.node == node]
    replicas = [guest for guest in guests if guest.partner == node and guest.setup in WITH_REPLICA]
    free_kb = max(0, NODE_MEMORY_KB - 1024 * sum(guest.memory_mb for guest in own))
    yield "etc/hostname", f"{node}\n"
    yield "etc/network/interfaces", _interfaces(number)
    yield "proc/meminfo", f"MemTotal: {NODE_MEMORY_KB} kB\nMemFree: {free_kb} kB\nMemAvailable: {free_kb} kB\n"
    yield "pveversion-v.txt", PVEVERSION
    yield "qm-list.txt", _qm_list([guest for guest in own if not guest.is_container])
    yield "pct-list.txt", _pct_list([guest for guest in own if guest.is_container])
    yield "zfs-list.txt", _zfs_list([guest for guest in (*own, *replicas) if guest.storage == "tank"])
    states = {guest.vmid: _replication_state(guest) for guest in own if guest.setup in WITH_REPLICA}
    yield "var/lib/pve-manager/pve-replication-state.json", json.dumps(states)


def _interfaces(number: int) -> str:
    host = 10 + number
    stanzas = [
        "auto lo\niface lo inet loopback\n",
        f"auto vmbr0\niface vmbr0 inet static\n\taddress 10.0.10.{host}/24\n\tgateway 10.0.10.1\n\tbridge-ports eno1\n",
    ]
    for name, network in (("eno2", 20), ("eno3", 21), ("eno4", 30)):
        stanzas.append(f"auto {name}\niface {name} inet static\n\taddress 10.0.{network}.{host}/24\n")
    if number % 4 == 1:
        stanzas.append("auto vmbr1\niface vmbr1 inet manual\n\tbridge-ports eno5\n")
    return "\n".join(stanzas)


def _qm_list(vms: Sequence[GeneratedGuest]) -> str:
    rows = (f"{vm.vmid:10} app{vm.vmid:<17} running    {vm.memory_mb:<10} {32:12.2f} {9000 + vm.vmid}\n" for vm in vms)
    return "".join(("      VMID NAME                 STATUS     MEM(MB)    BOOTDISK(GB) PID\n", *rows))


def _pct_list(containers: Sequence[GeneratedGuest]) -> str:
    rows = (f"{each.vmid:<10} running                 app{each.vmid}\n" for each in containers)
    return "".join(("VMID       Status     Lock         Name\n", *rows))


def _zfs_list(guests: Sequence[GeneratedGuest]) -> str:
    names = ("tank", "tank/guests", *(f"tank/guests/{guest.volume}" for guest in guests))
    rows = (f"{name:32} 6.20G   740G  6.20G  {'-' if '/vm-' in name else '/' + name}\n" for name in names)
    return "".join((f"{'NAME':32}  USED  AVAIL  REFER  MOUNTPOINT\n", *rows))


def _replication_state(guest: GeneratedGuest) -> dict[str, object]:
    last_try = NOW - FRESH_REPLICA_S
    state = {"fail_count": 0, "last_node": guest.node, "last_sync": last_try, "last_try": last_try}
    if guest.setup is GuestSetup.OLD_REPLICA:
        state |= {"error": "out of space", "fail_count": 1900, "last_sync": NOW - OLD_REPLICA_S}
    return {f"local/{guest.partner}": {**state, "duration": 4.2, "last_iteration": last_try, "storeid_list": ["tank"]}}
