"""Generates the syslogs of a cluster for a month, and knows when each guest was down. Times are true seconds."""

import datetime
import random
from dataclasses import dataclass, field
from typing import NamedTuple

from support.bundles.pve import corosync

BEGIN = datetime.datetime(2026, 6, 1, tzinfo=datetime.UTC)
DAY_S = 86_400
NODES = ("alpha", "beta", "gamma")
_HEARTBEAT_S = 3_000
_BOOT_TO_START_S = 30


def stamp(second):
    return (BEGIN + datetime.timedelta(seconds=second)).isoformat(timespec="microseconds")


class Downtime(NamedTuple):
    start: int
    end: int
    is_requested: bool


@dataclass
class SimulatedGuest:
    """One guest from its first start to its removal. `stays` has the time of each arrival, with the node."""

    vmid: int
    stays: list[tuple[int, str]]
    removed: int | None = None
    downtimes: list[Downtime] = field(default_factory=list)
    down_since: tuple[int, bool] | None = None

    @property
    def node(self):
        return self.stays[-1][1]

    def end_downtime(self, at):
        self.downtimes.append(Downtime(self.down_since[0], at, self.down_since[1]))
        self.down_since = None


class ClusterMonth:
    """A cluster whose methods write what happens, and must be called in order of time."""

    def __init__(self, days=30, nodes=NODES):
        self.end = days * DAY_S
        self.nodes = nodes
        self.guests = {}
        """The last guest with each ID."""
        self.gaps = {}
        self._steps = []
        self._lines = {node: [] for node in nodes}
        self._off = {node: [] for node in nodes}
        self._pid = 5000

    def _log(self, node, at, text):
        self._lines[node].append((at, text))

    def task(self, guest, at, kind, *inner, node=None, takes_s=2):
        """Write a task that ends at this time, together with its own lines."""
        node = node or guest.node
        self._pid += 1
        began = round(BEGIN.timestamp()) + self._on_clock(at - takes_s)
        upid = f"UPID:{node}:{self._pid:08X}:{9 * self._pid:08X}:{began:08X}:{kind}:{guest.vmid}:root@pam:"
        self._log(node, at - takes_s, f"pvedaemon[1850]: <root@pam> starting task {upid}")
        for line in (*inner, f"pvedaemon[1850]: <root@pam> end task {upid} OK"):
            self._log(node, at, line)

    def _on_clock(self, at):
        return at + sum(seconds for stepped, seconds in self._steps if stepped <= at)

    def create(self, at, vmid, node):
        guest = self.guests[vmid] = SimulatedGuest(vmid, [(at, node)])
        self.task(guest, at - 20, "qmcreate")
        self.task(guest, at, "qmstart", f"systemd[1]: Started {vmid}.scope.")
        return guest

    def start(self, at, guest):
        self.task(guest, at, "qmstart", f"systemd[1]: Started {guest.vmid}.scope.")
        guest.end_downtime(at)

    def stop(self, at, guest):
        self.task(guest, at, "qmstop", f"systemd[1]: {guest.vmid}.scope: Deactivated successfully.")
        guest.down_since = at, True

    def kill(self, at, guest):
        scope, pid = f"{guest.vmid}.scope", f"{guest.vmid}1"
        for line in (
            f"kernel: oom-kill:constraint=CONSTRAINT_NONE,nodemask=(null),cpuset=qemu.slice,mems_allowed=0,global_oom,task_memcg=/qemu.slice/{scope},task=kvm,pid={pid},uid=0",
            f"kernel: Out of memory: Killed process {pid} (kvm) total-vm:9000000kB, anon-rss:8000000kB, file-rss:0kB, shmem-rss:0kB, UID:0 pgtables:17000kB oom_score_adj:0",
            f"systemd[1]: {scope}: A process of this unit has been killed by the OOM killer.",
        ):
            self._log(guest.node, at, line)
        guest.down_since = at, False

    def migrate(self, at, guest, target):
        """Move a running guest without downtime."""
        self.task(guest, at - 20, "qmstart", f"systemd[1]: Started {guest.vmid}.scope.", node=target)
        self.task(guest, at, "qmigrate", f"systemd[1]: {guest.vmid}.scope: Deactivated successfully.", takes_s=30)
        guest.stays.append((at, target))

    def destroy(self, at, guest):
        """Remove a guest that is down."""
        self.task(guest, at, "qmdestroy", takes_s=0)
        guest.end_downtime(at)
        guest.removed = at

    def crash(self, at, node, booted):
        """Cut the power of a node. The guests that were running are started after its boot."""
        self._off[node].append((at, booted))
        self._log(
            node, booted, "kernel: Linux version 6.14.11-4-pve (build@proxmox) #1 SMP PREEMPT_DYNAMIC PMX 6.14.11-4"
        )
        self._log(node, booted + 2, "systemd-journald[301]: Journal started")
        for guest in self.guests.values():
            if guest.node == node and not (guest.removed or guest.down_since):
                guest.down_since = at, False
                self.start(booted + _BOOT_TO_START_S, guest)

    def step_clocks(self, at, seconds):
        """Correct the time source of all nodes."""
        self._steps.append((at, seconds))
        for node in self.nodes:
            self._log(node, at - 1, f"chronyd[811]: System clock wrong by {seconds}.000000 seconds")
            self._log(node, at, f"chronyd[811]: System clock was stepped by {seconds}.000000 seconds")

    def files(self):
        """Return the bundle as text by path."""
        files = {f"{self.nodes[0]}/etc/pve/corosync.conf": corosync(self.nodes)} if self.nodes[1:] else {}
        for guest in (guest for guest in self.guests.values() if not guest.removed):
            path = f"{self.nodes[0]}/etc/pve/nodes/{guest.node}/qemu-server/{guest.vmid}.conf"
            files[path] = f"name: app{guest.vmid}\nmemory: 1024\nonboot: 1\n"
        return files | {f"{node}/var/log/syslog": self._write_syslog(node) for node in self.nodes}

    def _write_syslog(self, node):
        first, last = self.gaps.get(node, (0, 0))
        beats = sorted({*range(0, self.end, _HEARTBEAT_S), self.end, first, last})
        running = (at for at in beats if not any(start <= at <= end for start, end in self._off[node]))
        cron = ((at, "CRON[2201]: (root) CMD (cd / && run-parts --report /etc/cron.hourly)") for at in running)
        lines = sorted((*self._lines[node], *cron), key=lambda line: line[0])
        return "".join(f"{stamp(self._on_clock(at))} {node} {text}\n" for at, text in lines if not first < at < last)

    def covered_s(self, guest, start, end):
        """Return for how long of a period the guest existed, and the logs of the node that had it are in the bundle."""
        departures = (*(at for at, _ in guest.stays[1:]), guest.removed or self.end)
        total = 0
        for (arrived, node), left in zip(guest.stays, departures, strict=True):
            first, last = max(start, arrived), min(end, left)
            gap = self.gaps.get(node, (0, 0))
            total += max(0, last - first) - max(0, min(last, gap[1]) - max(first, gap[0]))
        return total

    def list_downtimes(self, guest):
        """Return the downtimes of a guest, of which the last one may last until the logs end."""
        lasting = [Downtime(guest.down_since[0], self.end, guest.down_since[1])] if guest.down_since else []
        return [*guest.downtimes, *lasting]


def random_month(seed, *, has_crashes=False, has_gaps=False, has_steps=False, guests=8, turns=240):
    """Return a month in which one thing happens in each turn. The turns are far enough apart for a boot or a step."""
    draw = random.Random(seed)
    month = ClusterMonth()
    turn_s = month.end // (turns + 1)
    for number in range(guests):
        month.create(100 + 60 * number, 100 + number, draw.choice(NODES))
    for node in draw.sample(NODES, 2) if has_gaps else ():
        first = draw.randrange(10, turns - 40)
        month.gaps[node] = (turn_s * first - turn_s // 8, turn_s * (first + draw.randrange(2, 30)) - turn_s // 8)
    for turn in range(1, turns):
        at = turn * turn_s + draw.randrange(turn_s // 4)
        # No report could know of a crash, a step, a move or a removal without its lines.
        is_logged = not any(first < at < last for first, last in month.gaps.values())
        luck = draw.random() if is_logged else 1
        if has_crashes and luck < 0.02:
            month.crash(at, draw.choice(NODES), at + draw.randrange(60, turn_s // 2))
        elif has_steps and 0.02 <= luck < 0.03:
            month.step_clocks(at, draw.choice((-1800, -300, 300, 1800, 7200)))
        else:
            _act_on_guest(month, draw, at, is_logged=is_logged)
    return month


def _act_on_guest(month, draw, at, *, is_logged):
    guest, luck = draw.choice(list(month.guests.values())), draw.random()
    if guest.removed:
        if is_logged and luck < 0.3:
            month.create(at, draw.choice((guest.vmid, max(month.guests) + 1)), draw.choice(NODES))
    elif guest.down_since:
        (month.destroy if is_logged and luck < 0.1 else month.start)(at, guest)
    elif is_logged and luck < 0.2:
        month.migrate(at, guest, draw.choice([node for node in NODES if node != guest.node]))
    else:
        (month.kill if luck < 0.35 else month.stop)(at, guest)
        if draw.random() < 0.8:
            month.start(at + draw.randrange(100, 1200), guest)


def busy_month(stops, guests=400):
    """Return a month in which the guests are stopped in turn for ten minutes. One stop in a hundred is an OOM kill."""
    month = ClusterMonth()
    created = [month.create(100 + 5 * number, 100 + number, NODES[number % 3]) for number in range(guests)]
    for number in range(stops):
        at, guest = 3600 + number * ((month.end - 7200) // stops), created[number % guests]
        (month.kill if number % 101 == 100 else month.stop)(at, guest)
        month.start(at + 600, guest)
    return month
