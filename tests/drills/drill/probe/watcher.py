"""The probe, which looks at all its watches once a second and records each change."""

import threading
import time

from drill.lab import Lab

from .console_watch import ConsoleWatch
from .folding import fold
from .judging import Judge, Readings
from .network_watch import PingWatch, WebWatch
from .readings import OK, ProbeChange


class Probe:
    """Measures a lab from `start` to `stop`. `latest` has the current states, and `changes` their history."""

    def __init__(self, lab: Lab) -> None:
        self.latest: Readings = {}
        self.changes: list[ProbeChange] = []
        self._site = lab.site
        self._source = lab.site.probe
        self._done = threading.Event()
        self._consoles = {machine: ConsoleWatch(lab, machine, self._done) for machine in lab.site.machines}
        self._webs = {node: WebWatch(address, self._source, self._done) for node, address in lab.site.nodes.items()}
        self._addresses = {f"node:{node}": address for node, address in lab.site.nodes.items()}
        self._addresses.update({guest.subject: guest.address for guest in lab.site.watched_guests if guest.address})
        self._pings: PingWatch | None = None
        self._threads: list[threading.Thread] = []

    def start(self) -> None:
        """Begin to watch the consoles."""
        self._launch(*self._consoles.values(), threading.Thread(target=self._record, daemon=True))

    def watch_network(self) -> None:
        """Also watch the addresses, once it is known that they belong to the lab."""
        self._pings = PingWatch(self._addresses.values(), self._source, self._done)
        self._launch(self._pings, *self._webs.values())

    def stop(self) -> None:
        """End all watches."""
        self._done.set()
        for console in self._consoles.values():
            console.hang_up()

    def is_intact(self) -> bool:
        """Return whether no watch has died of an error."""
        return all(thread.is_alive() for thread in self._threads)

    def state(self, subject: str) -> str | None:
        """Return the current state of a subject, if it can be judged."""
        reading = self.latest.get(subject)
        return reading.state if reading else None

    def troubles(self) -> dict[str, str]:
        """Return the subjects that do not work, with their states."""
        return {subject: reading.state for subject, reading in self.latest.items() if reading.state != OK}

    def troubled_since(self, start: float) -> set[str]:
        """Return the subjects that did not work at some time since `start`."""
        return {outage.subject for outage in fold(self.changes) if outage.end_or_never >= start}

    def _launch(self, *threads: threading.Thread) -> None:
        self._threads += threads
        for thread in threads:
            thread.start()

    def _record(self) -> None:
        judge = Judge(self._site)
        while not self._done.is_set():
            now = time.time()
            views = {machine: console.view for machine, console in self._consoles.items()}
            readings = judge.judge(now, views, self._network_readings())
            self.changes += find_changes(now, self.latest, readings)
            self.latest = readings
            for console in self._consoles.values():
                console.hang_up_if_silent()
            self._done.wait(1)

    def _network_readings(self) -> Readings:
        if self._pings is None:
            return {}
        readings = {subject: self._pings.reading(address) for subject, address in self._addresses.items()}
        return readings | {f"web:{node}": web.reading for node, web in self._webs.items()}


def find_changes(now: float, before: Readings, after: Readings) -> list[ProbeChange]:
    """Return how two samples differ."""
    changes = [ProbeChange(now, subject, None) for subject in before if subject not in after]
    for subject, new in after.items():
        old = before.get(subject)
        if old is None or (old.state, old.node) != (new.state, new.node):
            changes.append(ProbeChange(new.at, subject, new.state, new.node))
    return changes
