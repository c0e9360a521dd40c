"""Runs on a node for as long as it is up, and prints a line of JSON each second. It starts no process.

The line maps each subject to its state and to the age of that state in seconds, so the node's clock does not matter.
Only running guests are listed, and the node that has a guest's configuration lists its lock.
The probe sends this file as the argument of `python3 -c`, so it uses only the standard library.
"""

import json
import os
import re
import socket
import sys
import threading
import time
from collections.abc import Callable, Iterator
from functools import partial
from pathlib import Path
from typing import Any, TextIO

States = dict[str, tuple[str, float]]
"""The state of each subject, and the monotonic time since which it is known to hold."""

CHECK_PERIOD_S = 2
HUNG_AFTER_S = 8
NO_WRITES_S = 15
"""Every guest of a base writes to its disk every few seconds, so a VM that stops doing so is waiting for it."""
FULL_BELOW_BYTES = 1 << 20

PVE = Path("/etc/pve")
QEMU = Path("/run/qemu-server")
REPLICATION_STATE = Path("/var/lib/pve-manager/pve-replication-state.json")


class BlockingCheck(threading.Thread):
    """Repeats a check in a thread of its own, so that a hung mount holds up nothing else and has only one waiter."""

    def __init__(self, check: Callable[[], States], hung_subject: str | None = None) -> None:
        super().__init__(daemon=True)
        self._check = check
        self._hung_subject = hung_subject
        self._states: States = {}
        self._began_at: float | None = None
        self.start()

    def run(self) -> None:
        """Check until the process ends."""
        while True:
            self._began_at = time.monotonic()
            try:
                self._states = self._check()
            except (OSError, ValueError, KeyError):
                self._states = {}
            self._began_at = None
            time.sleep(CHECK_PERIOD_S)

    def states(self) -> States:
        """Return the last result, unless the check hangs."""
        began_at = self._began_at
        if began_at is None or time.monotonic() - began_at < HUNG_AFTER_S:
            return self._states
        return {self._hung_subject: ("hung", began_at)} if self._hung_subject else {}


class VmCheck:
    """Asks the monitor of one QEMU process whether its guest runs and writes."""

    def __init__(self, vmid: str) -> None:
        self._vmid = vmid
        self._writes = 0
        self._wrote_at = time.monotonic()

    def __call__(self) -> States:
        """Return the state of the VM."""
        return {f"vm:{self._vmid}": self._state()}

    def _state(self) -> tuple[str, float]:
        status, disks = self._ask("query-status", "query-blockstats")
        now = time.monotonic()
        writes = sum(disk["stats"]["wr_operations"] for disk in disks)
        # A guest that is still booting has not written yet.
        if writes != self._writes or not writes or not status["running"]:
            self._writes, self._wrote_at = writes, now
        if status["status"] in ("inmigrate", "postmigrate", "prelaunch", "shutdown"):
            return "down", now
        if not status["running"]:
            return "paused", now
        if now - self._wrote_at > NO_WRITES_S:
            return "hung", self._wrote_at + CHECK_PERIOD_S
        port = Path(f"/sys/class/net/tap{self._vmid}i0")
        is_unplugged = port.exists() and not (port / "master").exists()
        return "unreachable" if is_unplugged else "ok", now

    def _ask(self, *commands: str) -> list[Any]:
        """Return the answers. The monitor serves one client at a time, so the connection is closed at once."""
        with socket.socket(socket.AF_UNIX) as connection:
            connection.connect(str(QEMU / f"{self._vmid}.qmp"))
            with connection.makefile("rw") as stream:
                stream.readline()
                return [_execute(stream, command) for command in ("qmp_capabilities", *commands)][1:]


def _execute(stream: TextIO, command: str) -> Any:
    """Return the answer to a command. Events can precede it, and so can answers that an earlier client gave up on."""
    request_id = f"sampler-{command}"
    stream.write(json.dumps({"execute": command, "id": request_id}) + "\n")
    stream.flush()
    while (answer := json.loads(stream.readline())).get("id") != request_id:
        continue
    return answer["return"]


def check_storage(subject: str, path: str) -> States:
    """Return whether a file system is mounted, answers and has space."""
    if f" {path} " not in Path("/proc/self/mounts").read_text():
        return {subject: ("down", time.monotonic())}
    try:
        usage = os.statvfs(path)
        is_usable = usage.f_bavail * usage.f_frsize >= FULL_BELOW_BYTES
    except OSError:
        is_usable = False
    return {subject: ("ok" if is_usable else "failing", time.monotonic())}


def check_cluster(node: str) -> States:
    """Return the quorum, and the locks and replication jobs of this node's guests."""
    now = time.monotonic()
    members = json.loads((PVE / ".members").read_text())
    failures = {}
    if "cluster" in members:
        failures[f"quorum:{node}"] = None if members["cluster"]["quorate"] else "down"
    jobs = json.loads(REPLICATION_STATE.read_text() or "{}") if REPLICATION_STATE.exists() else {}
    for kind, folder in (("vm", "qemu-server"), ("ct", "lxc")):
        for config in (PVE / "nodes" / node / folder).glob("*.conf"):
            current_section = f"\n{config.read_text()}".partition("\n[")[0]
            failures[f"lock:{kind}:{config.stem}"] = "failing" if "\nlock:" in current_section else None
            has_failed = any(job.get("fail_count") for job in jobs.get(config.stem, {}).values())
            failures[f"replication:{config.stem}-0"] = "failing" if has_failed else None
    return {subject: (failure or "ok", now) for subject, failure in failures.items()}


def running_containers() -> States:
    """Return the containers that have a command socket, which is how Proxmox VE finds them too."""
    sockets = Path("/proc/net/unix").read_text(errors="replace")
    return {f"ct:{vmid}": ("ok", time.monotonic()) for vmid in re.findall(r"@/var/lib/lxc/(\d+)/command", sockets)}


def running_vms() -> Iterator[str]:
    """Yield the IDs of the VMs whose process exists."""
    for pid_file in QEMU.glob("*.pid"):
        try:
            name = Path("/proc", pid_file.read_text().strip(), "comm").read_text()
        except OSError:
            continue
        if name.startswith(("kvm", "qemu")):
            yield pid_file.stem


def sample(node: str, mounts: dict[str, str]) -> None:
    """Print the states until the console is closed. `mounts` maps the subjects of storages to their paths."""
    checks = [BlockingCheck(partial(check_storage, subject, path), subject) for subject, path in mounts.items()]
    checks.append(BlockingCheck(partial(check_cluster, node)))
    vm_checks: dict[str, BlockingCheck] = {}
    while True:
        states = running_containers()
        for check in checks:
            states.update(check.states())
        for vmid in running_vms():
            if vmid not in vm_checks:
                vm_checks[vmid] = BlockingCheck(VmCheck(vmid), f"vm:{vmid}")
            states.update(vm_checks[vmid].states())
        now = time.monotonic()
        line = {subject: (state, round(now - since, 1)) for subject, (state, since) in states.items()}
        sys.stdout.write(json.dumps(line) + "\n")
        sys.stdout.flush()
        time.sleep(1)


if __name__ == "__main__":
    sample(sys.argv[1], json.loads(sys.argv[2]))
