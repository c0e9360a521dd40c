"""Problems that nobody repairs. Each brings its own guest, storage or job, so that no scenario depends on it."""

from collections.abc import Callable, Iterable
from ipaddress import ip_network
from random import Random
from typing import NamedTuple

from .episode import Episode
from .needs import BACKUP_SHARE, GUEST, WITH_REPLICA, Need
from .site import Site

_REPLICATED_GUEST = GUEST.also(WITH_REPLICA)
_DEAD_HOST = 249
"""The host number of an address that no base uses. No base has guest IDs from 900 to 999, either."""


class ChronicProblem(NamedTuple):
    """A problem that has been planted. While it lasts, the journal of `node` gets lines that match `symptom`."""

    text: str
    subjects: list[str]
    node: str
    symptom: str


Planter = Callable[[Episode], ChronicProblem]


def _dead_address(site: Site, node: str) -> str:
    return str(ip_network(f"{site.nodes[node]}/24", strict=False)[_DEAD_HOST])


def _create_vm(episode: Episode, node: str, vmid: int, options: str) -> None:
    name = episode.random.choice(["win11-test", "sandbox", "k3s-trial", "old-crm", "demo", "staging-db"])
    episode.admin.run(node, f"qm create {vmid} --name {name} --memory 128 --kvm 0 {options}", f"vm:{vmid}")


def _nas_retired(episode: Episode) -> ChronicProblem:
    node, name = episode.pick_node(), episode.random.choice(["synology-old", "ds218", "offsite-nfs"])
    share = f"--server {_dead_address(episode.site, node)} --export /volume1/pve --content backup,iso"
    # Only a disabled storage can be added without its server.
    episode.admin.run(node, f"pvesm add nfs {name} {share} --disable 1")
    episode.admin.run(node, f"pvesm set {name} --disable 0")
    subjects = episode.on_each_node(f"storage:{name}@")
    return ChronicProblem(f"The NFS server of the storage {name} is off.", subjects, node, f"pvestatd.*{name}")


def _usb_disk_unplugged(episode: Episode) -> ChronicProblem:
    node, name = episode.pick_node(), episode.random.choice(["usb-rotate", "wd-elements", "rdx"])
    episode.admin.run(node, f"pvesm add dir {name} --path /mnt/{name} --content backup --nodes {node}")
    episode.admin.run(node, f"pvesm set {name} --is_mountpoint yes")
    text = f"The disk of the storage {name} is not mounted on {node}."
    return ChronicProblem(text, [f"storage:{name}@{node}"], node, f"pvestatd.*{name}")


def _iso_deleted(episode: Episode) -> ChronicProblem:
    node, vmid = episode.pick_node(), episode.random.randrange(900, 920)
    path = "/var/lib/vz/template/iso/installer.iso"
    episode.admin.run(node, f"truncate -s 1M {path}")
    _create_vm(episode, node, vmid, "--onboot 1 --cdrom local:iso/installer.iso")
    episode.admin.run(node, f"rm {path}")
    episode.admin.run(node, f"qm start {vmid}", f"vm:{vmid}")
    text = f"VM {vmid} has never started, because its ISO image is gone."
    return ChronicProblem(text, [f"vm:{vmid}"], node, "installer.iso.*does not exist")


def _vm_oversized(episode: Episode) -> ChronicProblem:
    node, vmid = episode.pick_node(), episode.random.randrange(920, 940)
    _create_vm(episode, node, vmid, "--onboot 1 --sockets 4 --cores 64")
    episode.admin.run(node, f"qm start {vmid}", f"vm:{vmid}")
    text = f"VM {vmid} has never started, because it has more vCPUs than {node}."
    return ChronicProblem(text, [f"vm:{vmid}"], node, "vcpus allowed per VM")


def _job_of_deleted_guest(episode: Episode) -> ChronicProblem:
    node, vmid = episode.pick_node(), episode.random.randrange(940, 960)
    # The scheduler starts after the guests, and creates the directory in which a new job is locked.
    episode.wait_until(lambda: episode.hardware.peek(node, "systemctl is-active pvescheduler").ok, 120)
    schedule = episode.hardware.peek(node, "date -d '+90 seconds' +%H:%M").text
    job = {"vmid": vmid, "node": node, "schedule": schedule, "storage": episode.guests.backup_share()}
    episode.admin.request(node, "POST /cluster/backup", {**job, "repeat-missed": 1})
    text = f"A daily backup job fails, because its VM {vmid} does not exist."
    return ChronicProblem(text, [f"backup:vm:{vmid}"], node, f"Backup of VM {vmid} failed")


def _replica_blocked(episode: Episode) -> ChronicProblem:
    model, vmid = episode.pick(_REPLICATED_GUEST), episode.random.randrange(960, 980)
    source, target, disk = model.home, str(model.replica), f"vm-{vmid}-disk-0"
    for node in (target, source):
        episode.admin.run(node, f"pvesm alloc {model.storage} {vmid} {disk} 4M")
    _create_vm(episode, source, vmid, f"--scsi0 {model.storage}:{disk}")
    episode.admin.run(source, f"pvesr create-local-job {vmid}-0 {target} --schedule '*/15'", f"replication:{vmid}-0")
    text = f"The replication of the stopped VM {vmid} has never worked, because {target} has a leftover disk."
    return ChronicProblem(text, [f"replication:{vmid}-0"], source, f"pvescheduler.*({vmid}-0|{disk})")


def _exporter_crashes(episode: Episode) -> ChronicProblem:
    node, unit = episode.pick_node(), episode.random.choice(["pve-exporter", "fan-control", "ups-poller"])
    command = f"/usr/bin/python3 -m {unit.replace('-', '_')}"
    service = ("[Service]", f"ExecStart={command}", "Restart=always", "RestartSec=45")
    episode.admin.write(
        node, f"/etc/systemd/system/{unit}.service", *service, "[Install]", "WantedBy=multi-user.target"
    )
    episode.admin.run(node, f"systemctl enable --now {unit}")
    text = f"{unit}.service keeps failing on {node}, because its Python module is missing."
    return ChronicProblem(text, [f"service:{unit}@{node}"], node, f"{unit}.service: Failed")


def _offsite_copy_fails(episode: Episode) -> ChronicProblem:
    node, path = episode.pick_node(), "/etc/systemd/system/offsite-copy"
    copy = f"/usr/bin/scp -B -o ConnectTimeout=10 /etc/vzdump.conf {_dead_address(episode.site, node)}:"
    episode.admin.write(node, f"{path}.service", "[Service]", "Type=oneshot", f"ExecStart={copy}")
    timer = ("[Timer]", "OnActiveSec=30", "OnCalendar=*:0/5")
    episode.admin.write(node, f"{path}.timer", *timer, "[Install]", "WantedBy=timers.target")
    episode.admin.run(node, "systemctl enable --now offsite-copy.timer")
    text = f"offsite-copy.service fails every 5 minutes on {node}, because its target is unreachable."
    return ChronicProblem(text, [f"service:offsite-copy@{node}"], node, "offsite-copy.service: Failed")


def _metric_server_gone(episode: Episode) -> ChronicProblem:
    node = episode.pick_node()
    options = (f"\tserver {_dead_address(episode.site, node)}", "\tport 2003", "\tproto tcp")
    episode.admin.write(node, "/etc/pve/status.cfg", "graphite: carbon", *options)
    return ChronicProblem("The metric server is unreachable.", ["metrics:carbon"], node, "pvestatd.*(graphite|carbon)")


def _dashboard_locked_out(episode: Episode) -> ChronicProblem:
    node, user = episode.pick_node(), "dashboard@pve"
    url = f"https://{episode.site.nodes[node]}:8006/api2/json/access/ticket"
    script = "/usr/local/bin/dashboard-poll"
    episode.admin.write(node, script, f"curl -ks -m 20 -o /dev/null -d 'username={user}&password=expired' {url}")
    episode.admin.write(node, "/etc/cron.d/dashboard", f"* * * * * root sh {script}")
    text = f"A script on {node} fails to log in as {user} every minute."
    return ChronicProblem(text, [f"login:{user}"], node, f"authentication failure.*{user}")


# Those that wait for a schedule come first, so that the others are planted in the meantime.
_FAILURES: dict[Planter, tuple[Need, ...]] = {
    _job_of_deleted_guest: (BACKUP_SHARE,),
    _replica_blocked: (_REPLICATED_GUEST,),
    _nas_retired: (),
    _usb_disk_unplugged: (),
    _iso_deleted: (),
    _vm_oversized: (),
}
_NUISANCES = (_dashboard_locked_out, _offsite_copy_fails, _exporter_crashes, _metric_server_gone)


def draw_planters(seed: int, site: Site) -> list[Planter]:
    """Choose one or two failures of a guest, storage or job, and one or two problems that only fill the logs."""
    random = Random(f"chronic {seed}")
    failures = [planter for planter, needs in _FAILURES.items() if all(need.is_met(site) for need in needs)]
    chosen = random.sample(failures, random.randint(1, 2)) + random.sample(_NUISANCES, random.randint(1, 2))
    return [planter for planter in (*failures, *_NUISANCES) if planter in chosen]


def missing_symptoms(episode: Episode, problems: Iterable[ChronicProblem]) -> list[str]:
    """Wait until each problem has failed since the boot, and return a complaint for each that has not."""

    def has_failed(problem: ChronicProblem) -> bool:
        search = f"journalctl --boot | grep -qE '{problem.symptom}'"
        return episode.wait_until(lambda: episode.hardware.peek(problem.node, search).ok, 150, step_s=6)

    return [f"{problem.subjects[0]} was not seen to fail" for problem in problems if not has_failed(problem)]
