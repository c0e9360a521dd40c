"""A stand-in for the lab of site.example.json, on which an episode takes no time."""

import time
from pathlib import Path

from drill.admin import Admin
from drill.lab import Lab
from drill.probe.readings import ProbeReading
from drill.probe.watcher import find_changes
from drill.settings import LabSettings, read_toml
from drill.site import Site
from drill.truth import read_json

HERE = Path(__file__).parent
SITE = read_json(HERE / "site.example.json", Site)
LAB = Lab(read_toml(HERE / "settings.example.toml", LabSettings), "red", SITE)


class ToyCluster:
    """Obeys the commands of a few scenarios on a clock of its own, and reports to the probe."""

    def __init__(self, probe, now=1000.0):
        self.now = now
        self.behind_s = 0
        self.history = []
        """Each command, with the time on the nodes."""
        self.probe = probe
        self._has_nas = True
        self._running = set(SITE.watched_guests)
        self._boots_at = {}

    def install(self, patch):
        patch.setattr("drill.lab._run", self.run)
        patch.setattr(
            Admin, "manage", lambda admin, node, subject, command, *_, **__: admin.run(node, command, subject)
        )
        patch.setattr(time, "sleep", self.sleep)
        patch.setattr(time, "time", lambda: self.now)
        patch.setattr(time, "monotonic", lambda: self.now)

    def age(self, hours):
        self.behind_s -= hours * 3600
        self.sleep(40)

    def run(self, arguments, _limit_s):
        command = arguments[-1]
        self.history.append((self.now - self.behind_s, command))
        if command == "date +%s":
            return 0, f"{self.now - self.behind_s:.0f}"
        if "clock" in arguments:
            self.behind_s = int(command) * 3600
        if "age" in arguments:
            self.age(int(command))
        if "nas" in arguments:
            self._has_nas = command == "ok"
        if command.endswith("systemctl reboot"):
            node = next(node for node, address in SITE.nodes.items() if arguments[-2].endswith(address))
            self._boots_at[node] = self.now + 40
            self._running = {guest for guest in self._running if guest.home != node}
        for guest in SITE.watched_guests:
            if any(text in command for text in (f"{guest.id}.pid", f"-n {guest.id} -pH", f"shutdown {guest.id}")):
                self._running.discard(guest)
            if f"start {guest.id}" in command and self._has_disk(guest):
                self._running.add(guest)
        self.sleep(1)
        return 0, ""

    def sleep(self, seconds):
        self.now += seconds
        if self.probe is None:
            return
        for node in [node for node, at in self._boots_at.items() if at <= self.now]:
            del self._boots_at[node]
            self._running.update(filter(self._has_disk, SITE.guests_on(node)))
        readings = {subject: ProbeReading(state, self.now) for subject, state in self._states()}
        self.probe.changes += find_changes(self.now, self.probe.latest, readings)
        self.probe.latest = readings

    def _has_disk(self, guest):
        return self._has_nas or SITE.storage_of(guest).type != "nfs"

    def _states(self):
        for node in SITE.nodes:
            if node in self._boots_at:
                yield f"node:{node}", "down"
                continue
            yield from ((f"{part}:{node}", "ok") for part in ("node", "web", "quorum"))
            yield from ((share.subject_on(node), "ok" if self._has_nas else "hung") for share in SITE.shares)
        for guest in SITE.watched_guests:
            state = "ok" if self._has_disk(guest) else "hung"
            yield guest.subject, state if guest in self._running else "down"
            yield guest.replication, "ok"
