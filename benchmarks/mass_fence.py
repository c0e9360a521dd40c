"""Writes the `collect --cluster` archive of a large cluster in which a switch failure fenced every node.

    python benchmarks/mass_fence.py DIRECTORY [--nodes 16] [--guests 4000]
    python benchmarks/production.py DIRECTORY/cluster/cluster-evidence.tgz

Each node has one day of syslog, its task logs, and its own copy of /etc/pve and of the status of all guests.
HA starts its guests again after the reset, and the others stay down.
"""

import argparse
import json
from collections.abc import Iterator, Sequence
from pathlib import Path

from large_cluster import GeneratedGuest, GuestSetup, cluster_files, draw_guests, node_files
from node_archives import (
    BEGIN,
    DAY_S,
    Cluster,
    FinishedTask,
    Simulation,
    collection_stamp,
    epoch,
    routine_entries,
    simulation_entries,
    syslog_line,
    task_entries,
    task_files,
    write_archive,
    write_cluster_archive,
)

BOOT_AFTER_S = 200
STARTS_AFTER_S = 300


def simulate_fence(cluster: Cluster) -> Simulation:
    """Return the lines of a cluster whose nodes lose each other, are reset by their watchdogs and join again."""
    nodes, boot = cluster.names, cluster.cut_s + BOOT_AFTER_S
    simulation = Simulation(*nodes, begin=BEGIN.isoformat())
    simulation.start_all(ha=nodes, master=nodes[0])
    formed = simulation.lose(tuple((node,) for node in nodes), cluster.cut_s)
    for node in nodes:
        simulation.expire(node, formed, cluster.cut_s - 4)
        simulation.boot(node, boot, dirty=True)
        simulation.start_corosync(node, boot + 15)
    peers = {node: tuple(other for other in nodes if other != node) for node in nodes}
    simulation.join(nodes, boot + 30, joined=peers, gained=nodes)
    return simulation


def is_managed(guest: GeneratedGuest) -> bool:
    """Return whether HA starts a guest after the reset."""
    return guest.setup is not GuestSetup.WITHOUT_HA


def start_tasks(node: str, guests: Sequence[GeneratedGuest], first_s: int) -> Iterator[FinishedTask]:
    """Yield the tasks that start the guests of one node, one per second."""
    for at, guest in enumerate((guest for guest in guests if guest.node == node), first_s):
        kind = "vzstart" if guest.is_container else "qmstart"
        upid = f"UPID:{node}:{at:08X}:{at * 100:08X}:{epoch(at):08X}:{kind}:{guest.vmid}:root@pam:"
        yield FinishedTask(at, upid, "TASK OK\n")


def status_of_guest(cluster: Cluster, guest: GeneratedGuest, at: int) -> str:
    """Return the line of a guest in /etc/pve/.rrd."""
    subject, name, memory = f"pve2.3-vm/{guest.vmid}", f"app{guest.vmid}", guest.memory_mb << 20
    if not is_managed(guest):
        return f"{subject}:0:{name}:stopped:0:{epoch(at)}:2:U:{memory}:U:0:0:U:U:U:U\n"
    uptime = at - cluster.cut_s - STARTS_AFTER_S
    return f"{subject}:{uptime}:{name}:running:0:{epoch(at)}:2:0.05:{memory}:{memory // 2}:0:0:{at}:{at}:0:0\n"


def status_files(cluster: Cluster, node: str, guests: Sequence[GeneratedGuest]) -> dict[str, str]:
    """Return a node's view of all guests. No two are equal, because the nodes are not collected in the same second."""
    at = DAY_S - cluster.names.index(node)
    stamp = collection_stamp(cluster)
    listed = {
        guest.vmid: {"node": guest.node, "type": "lxc" if guest.is_container else "qemu", "version": 1}
        for guest in guests
    }
    services = {guest.sid: {"node": guest.node, "state": "started"} for guest in filter(is_managed, guests)}
    ha_status = (
        f"### [{node}] ha-manager status -v ###\n# began {stamp}, limit 20 s\nquorum OK",
        *(f"service {sid} ({service['node']}, started)" for sid, service in services.items()),
        "full cluster state:",
        json.dumps({"manager_status": {"service_status": services}}, indent=3, separators=(",", " : ")),
        f"# ended {stamp}, ok, exit 0\n",
    )
    return {
        "etc/pve/.rrd": "".join(status_of_guest(cluster, guest, at) for guest in guests),
        "etc/pve/.vmlist": json.dumps({"version": at, "ids": listed}).replace("}, ", "},\n"),
        "commands/ha-manager-status.txt": "\n".join(ha_status),
    }


def write_bundle(folder: Path, cluster: Cluster, guest_count: int) -> None:
    """Write the archive of each node, and that of the cluster."""
    for form in ("archives", "cluster"):
        (folder / form).mkdir(parents=True, exist_ok=True)
    simulation = simulate_fence(cluster)
    guests = list(draw_guests(cluster.names, guest_count))
    managed = list(filter(is_managed, guests))
    shared = {f"etc/pve/{path}": text for path, text in cluster_files(cluster.names, guests)}
    for number, node in enumerate(cluster.names, 1):
        tasks = [
            *start_tasks(node, guests, STARTS_AFTER_S),
            *start_tasks(node, managed, cluster.cut_s + STARTS_AFTER_S),
        ]
        entries = sorted([*simulation_entries(simulation, node), *routine_entries(cluster, node), *task_entries(tasks)])
        texts = shared | dict(node_files(node, number, managed)) | status_files(cluster, node, guests)
        texts["var/log/syslog"] = "".join(syslog_line(node, entry) for entry in entries)
        files = {path: text.encode() for path, text in texts.items()} | task_files(tasks)
        write_archive(folder / "archives" / f"{node}-evidence.tgz", cluster, node, files)
    write_cluster_archive(folder, cluster)


def main() -> None:
    """Write the bundle that the options describe."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("directory", type=Path)
    parser.add_argument("--nodes", type=int, default=16)
    parser.add_argument("--guests", type=int, default=4000)
    options = parser.parse_args()
    write_bundle(options.directory, Cluster(nodes=options.nodes, days=1), options.guests)


if __name__ == "__main__":
    main()
