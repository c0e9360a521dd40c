"""Combines what the nodes and the workstation see into one state for each subject."""

from collections.abc import Mapping

from drill.site import Site, SiteGuest

from .console_watch import MachineView
from .readings import OK, ProbeReading

Readings = dict[str, ProbeReading]

BOOT_GRACE_S = 60
"""The web interface, the quorum and the storages count as broken after a boot only if they take longer than this."""
START_GRACE_S = 20
"""A machine or guest that has just started needs up to this long to answer pings."""
SERVICE_GRACE_S = 60
"""A guest that serves nobody this long after it started or resumed has a fault of its own."""


class Judge:
    """Judges one sample after another, and remembers what has worked since each boot."""

    def __init__(self, site: Site) -> None:
        self._site = site
        self._previous: Readings = {}
        self._worked_since: dict[str, float] = {}
        self._started_at: dict[str, float] = {}
        self._last_halt: Readings = {}

    def judge(self, now: float, views: Mapping[str, MachineView], network: Mapping[str, ProbeReading]) -> Readings:
        """Return the subjects that can be judged. `network` has the results of pings, handshakes and clients."""
        readings: Readings = {}
        for machine, view in views.items():
            readings.update(self._judge_machine(now, machine, view, network))
        for guest in self._site.watched_guests:
            readings.update(self._judge_guest(now, guest, views, network))
        self._previous = {subject: readings[subject] for subject in readings if subject not in self._site.chronic}
        return self._previous

    def _judge_machine(
        self, now: float, machine: str, view: MachineView, network: Mapping[str, ProbeReading]
    ) -> Readings:
        subject = f"node:{machine}"
        if not view.is_up:
            return {subject: ProbeReading("down", view.since)}
        parts = {name: reading for name, reading in view.readings.items() if name.startswith(("quorum:", "storage:"))}
        parts.update({name: network[name] for name in (subject, f"web:{machine}") if name in network})
        readings = {subject: ProbeReading(OK, view.since)}
        for name, reading in parts.items():
            if reading.state == OK:
                self._worked_since[name] = view.since
            if self._worked_since.get(name) == view.since:
                readings[name] = reading
            elif now - view.since > BOOT_GRACE_S:
                readings[name] = reading._replace(at=view.since)
        return readings

    def _judge_guest(
        self, now: float, guest: SiteGuest, views: Mapping[str, MachineView], network: Mapping[str, ProbeReading]
    ) -> Readings:
        lock = f"lock:{guest.subject}"
        owner = _owner(lock, views)
        known = views[owner].readings if owner else self._previous
        subjects = [lock, guest.replication] if guest.replica else [lock]
        readings = {subject: known[subject] for subject in subjects if subject in known}
        previous = self._previous.get(guest.subject)
        process = _process(guest, owner, views)
        if process is None:
            self._started_at[guest.subject] = now
            node = owner or (previous.node if previous else None)
            lost_power = node is not None and not views[node].is_up
            readings[guest.subject] = ProbeReading("down", views[node].since if node and lost_power else now, node)
            self._last_halt[guest.subject] = ProbeReading("down", now)
        elif guest.service:
            readings[guest.subject] = self._with_clients(now, guest, process, network.get(guest.subject))
        else:
            readings[guest.subject] = self._with_ping(now, guest, process, network.get(guest.subject))
        return readings

    def _with_clients(
        self, now: float, guest: SiteGuest, process: ProbeReading, clients: ProbeReading | None
    ) -> ProbeReading:
        """Return what the clients saw. A stop, pause or hang lasts until their first answer after it."""
        halt = self._last_halt.get(guest.subject)
        if _is_monitor_starting(process, halt):
            process = process._replace(state="down")
        if process.state != OK:
            self._last_halt[guest.subject] = ProbeReading(process.state, now)
            return process
        if clients is None:
            return ProbeReading("down", now, process.node)
        if halt is None:
            # The last answer of a quiet guest can be minutes old, and must not date its migration.
            return process if clients.state == OK else clients._replace(node=process.node)
        if clients.state == OK and clients.at > halt.at:
            del self._last_halt[guest.subject]
            return clients._replace(node=process.node)
        if clients.state == OK or now - halt.at < SERVICE_GRACE_S:
            return ProbeReading(halt.state, now, process.node)
        return ProbeReading(clients.state, max(clients.at, halt.at), process.node)

    def _with_ping(
        self, now: float, guest: SiteGuest, process: ProbeReading, ping: ProbeReading | None
    ) -> ProbeReading:
        previous = self._previous.get(guest.subject)
        if _is_monitor_starting(process, previous):
            return ProbeReading("down", now, process.node)
        if process.state != OK or ping is None or ping.state == OK:
            return process
        started_at = self._started_at.get(guest.subject, 0)
        is_starting = now - started_at < START_GRACE_S
        if is_starting and ping.at < started_at:
            return ProbeReading("down", now, process.node)
        return ProbeReading(ping.state, max(ping.at, started_at), process.node)


def _is_monitor_starting(process: ProbeReading, before: ProbeReading | None) -> bool:
    """Return whether a VM only seems to hang. Its monitor does not respond until QEMU has set up its devices."""
    return process.state == "hung" and before is not None and before.state == "down"


def _owner(lock: str, views: Mapping[str, MachineView]) -> str | None:
    """Return the node that has the guest's configuration. A node without quorum may have an outdated copy."""

    def lacks_quorum(node: str) -> bool:
        quorum = views[node].readings.get(f"quorum:{node}")
        return quorum is not None and quorum.state != OK

    return min((node for node, view in views.items() if lock in view.readings), key=lacks_quorum, default=None)


def _process(guest: SiteGuest, owner: str | None, views: Mapping[str, MachineView]) -> ProbeReading | None:
    """Return the state of the guest's process. During a migration or a split there are two, and the better counts."""
    processes = [
        view.readings[guest.subject]._replace(node=node)
        for node, view in views.items()
        if guest.subject in view.readings
    ]
    return min(processes, key=lambda process: (process.state != OK, process.node != owner), default=None)
