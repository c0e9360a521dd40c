"""Names the Ceph daemons that were missing during an unhealthy period, and decides whether planned work explains that."""

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from pveforensics.common.grouping import only_name
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import BootManner, Event, Interval, join_names
from pveforensics.model.wording import sort_names
from pveforensics.timebase import FOREVER_US, MINUTE, SECOND, Instant

MOST_DAEMONS = 3
"""A sentence names at most this many daemons."""
_CHECK_DELAY_US = 5 * SECOND
"""A health check fails within this time after an OSD was marked as down."""
_STOP_DELAY_US = 2 * MINUTE
"""Ceph reports the effect of a stopped daemon within this time."""
_TYPE_OF_COMPLAINT = {"silent": "mon.", "monitor": "mon.", "inactive": "osd.", "osd": "osd."}

_DOWN = LazyPattern(r"(?P<daemon>osd\.\d+|mon\.[\w-]+) (?:\((?:[^)]*\bhost=(?P<host>[\w.-]+))?)?.*\bis down")
_LOST_OSD = LazyPattern(r"(osd\.\d+)(?: on ([\w.-]+))?")
_CRASH = LazyPattern(r"(?P<daemon>\w+\.[\w-]+) crashed on host (?P<host>[\w-]+)")
_UNIT = LazyPattern(r"ceph-(?P<type>osd|mon|mgr|mds)@(?P<id>[\w-]+)(?:\.service)?")

_STOP_US = 3 * MINUTE
"""Ceph reports an OSD as down within this time of the order to stop it."""
_RECOVERY_US = 10 * MINUTE
"""Restarted OSDs are up and have caught up within this time."""
_FLAG_CHECKS = ("OSDMAP_FLAGS", "OSD_FLAGS")
"""The health checks for flags of the whole cluster, and for flags of single OSDs or hosts."""


def name_absent_daemons(view: TimelineIndex, health: Interval, blocked_at: Instant | None) -> Interval:
    """Return the period with a completed list `lost` of OSDs, and with the fields `stopped` and `absent_monitors`."""
    fields = {**health.fields, "stopped": "", "absent_monitors": ""}
    prefix = _TYPE_OF_COMPLAINT.get(fields["how"])
    if health.start is None or prefix is None:
        return replace(health, fields=fields)
    onset_us = (blocked_at or health.start).us
    stops = _find_stops(view, prefix, health.start.us - _STOP_DELAY_US, onset_us)
    fields["stopped"] = join_names([_with_host(daemon, stop.node) for daemon, stop in stops.items()], MOST_DAEMONS)
    end_us = health.end.us if health.end else FOREVER_US
    reports = _find_reports(view, prefix, health.start.us - _CHECK_DELAY_US, onset_us if blocked_at else end_us)
    if prefix == "osd.":
        fields["lost"] = _complete_lost_osds(fields["lost"], reports, stops)
    else:
        fields["absent_monitors"] = join_names(sort_names(reports.keys() - stops.keys()), MOST_DAEMONS)
    exits = _find_exits(view, fields["lost"], health.start.us - _STOP_DELAY_US, onset_us + _CHECK_DELAY_US)
    lines = [line for event in (*exits.values(), *stops.values(), *reports.values()) for line in event.evidence[:1]]
    evidence = distinct_lines(*health.evidence[:1], *lines[:4], *health.evidence[1:])
    return replace(health, fields=fields, evidence=evidence)


def date_from_monitor_stop(view: TimelineIndex, health: Interval, spell: Interval) -> Interval:
    """Start a spell without quorum at the stop that cost the majority. The other monitors complain only later."""
    if spell.state != "silent" or spell.start is None or health.start is None or not health.fields["mons"]:
        return spell
    stops = _find_stops(view, "mon.", max(health.start.us, spell.start.us - _STOP_DELAY_US), spell.start.us)
    stop = max(stops.values(), key=lambda event: event.at.us if event.at else 0, default=None)
    if stop is None or stop.at is None:
        return spell
    # Each election starts a new list of absent monitors.
    elections = _events(view, health.start.us, spell.start.us, "storage.ceph_mon_quorum")
    elected_us = max((event.at.us for event in elections if event.at), default=health.start.us)
    absent = stops.keys() | _find_reports(view, "mon.", elected_us, stop.at.us).keys()
    if elected_us > stop.at.us or 2 * len(absent) < int(health.fields["mons"]):
        return spell
    return replace(spell, start=stop.at, evidence=distinct_lines(*stop.evidence[:1], *spell.evidence))


def _events(view: TimelineIndex, first_us: int, last_us: int, *kinds: str) -> Iterator[Event]:
    return (event for node in view.nodes for _, event in view.events_between(node, first_us, last_us, *kinds))


def _find_reports(view: TimelineIndex, prefix: str, first_us: int, last_us: int) -> dict[str, Event]:
    """Return a line for each daemon of one type that the monitors named as down."""
    events = _events(view, first_us, last_us, "storage.ceph_daemon_down")
    return {event.fields["daemon"]: event for event in events if event.fields["daemon"].startswith(prefix)}


def _find_stops(view: TimelineIndex, prefix: str, first_us: int, last_us: int) -> dict[str, Event]:
    """Return the order to stop each daemon of one type that had not been started again by `last_us`."""
    stops: dict[str, Event] = {}
    for event in _events(view, first_us, last_us, "service.started", "service.stopped"):
        daemon = daemon_of_unit(event.fields.get("unit", ""))
        if event.kind == "service.started":
            stops.pop(daemon, None)
        # systemd also logs "Stopped" before it restarts a unit that crashed.
        elif daemon.startswith(prefix) and event.fields.get("what") == "Stopping":
            stops[daemon] = event
    return stops


def _find_exits(view: TimelineIndex, lost: str, first_us: int, last_us: int) -> dict[str, Event]:
    """Return the first abnormal exit of each lost OSD. The shared line links the failure of its unit to the period."""
    osds = {name.partition(" on ")[0] for name in lost.split(", ") if name}
    exits: dict[str, Event] = {}
    for event in _events(view, first_us, last_us, "service.exited"):
        daemon = daemon_of_unit(event.fields.get("unit", ""))
        if daemon in osds:
            exits.setdefault(daemon, event)
    return exits


def _complete_lost_osds(lost: str, reports: dict[str, Event], stops: dict[str, Event]) -> str:
    """Add the OSDs that no peer reported as failed, such as those that marked themselves down."""
    names = {name.partition(" on ")[0]: name for name in lost.split(", ") if name}
    for osd, report in reports.items():
        host = stops[osd].node if osd in stops else report.fields.get("host", "")
        names.setdefault(osd, _with_host(osd, host))
    # For a long list, the count in the health check says more.
    return ", ".join(names.values()) if len(names) <= MOST_DAEMONS else lost


def _with_host(daemon: str, host: str) -> str:
    return f"{daemon} on {host}" if host and daemon != f"mon.{host}" else daemon


def daemon_of_unit(unit: str) -> str:
    """Return `osd.1` for `ceph-osd@1.service`, or the empty text for a unit that is no Ceph daemon."""
    found = _UNIT.fullmatch(unit)
    return f"{found['type']}.{found['id']}" if found else ""


def find_down_daemons(view: TimelineIndex, problems: Sequence[Interval]) -> dict[str, str]:
    """Return the host of each daemon that is down, which is empty if unknown. `problems` are the open health periods.

    Ceph's own list counts if there is one, because the logs also name daemons that have returned or were removed.
    """
    stopped = dict(_stopped_units(view))
    listed = dict(sorted(_listed_as_down(view)))  # An entry with a host replaces one without.
    logged = dict(sorted(pair for problem in problems for pair in _LOST_OSD.findall(problem.fields["lost"])))
    own_hosts = find_crashed_daemons(view) | stopped
    down = listed or logged | stopped
    return {daemon: own_hosts.get(daemon) or _node_of_bucket(view, bucket) for daemon, bucket in down.items()}


def find_crashed_daemons(view: TimelineIndex) -> dict[str, str]:
    """Return the host of each daemon that Ceph lists as recently crashed."""
    crashes = (_CRASH.match(row["what"]) for dump in view.dumps("ceph_status") for row in dump.rows)
    return {crash["daemon"]: crash["host"] for crash in crashes if crash}


def _node_of_bucket(view: TimelineIndex, bucket: str) -> str:
    """Return the node of a CRUSH host, which can have any name, such as `pve1-ssd`. It is empty if unknown."""
    members = {member.name for member in view.members}
    if len(members) < 2 or bucket in members or bucket in view.nodes:
        return bucket
    named = [node for node in members if f"-{node}-" in f"-{bucket}-".replace("_", "-")]
    return only_name(named)


def _listed_as_down(view: TimelineIndex) -> Iterator[tuple[str, str]]:
    for dump in view.dumps("ceph_status"):
        for found in filter(None, (_DOWN.match(row["what"]) for row in dump.rows)):
            kind, _, name = found["daemon"].partition(".")
            is_named_after_host = kind == "mon" and name in view.nodes
            yield found["daemon"], name if is_named_after_host else found["host"] or ""


def _stopped_units(view: TimelineIndex) -> Iterator[tuple[str, str]]:
    for node in view.nodes:
        events = view.dated_events(node, "service.started", "service.stopped")
        last_kinds = {daemon_of_unit(event.fields.get("unit", "")): event.kind for _, event in events}
        yield from ((daemon, node) for daemon, kind in last_kinds.items() if daemon and kind == "service.stopped")


def find_maintenance(view: TimelineIndex, health: Interval) -> str:
    """Return the planned work that explains an unhealthy period: `shutdown` of a node, `restart` of OSDs, or empty.

    A shutdown counts only with `noout` set, which shows that the outage was prepared. A restart must be over, without
    an OSD reported as failed, and needs either `noout` and an order to stop an OSD, or a restart task.
    """
    start, end = health.start, health.end
    if health.fields["how"] not in ("osd", "monitor", "manager") or start is None:
        return ""
    has_noout = _is_noout_set(view, start)
    if has_noout and _is_node_shut_down(view, start):
        return "" if _has_lost_other_host(view, health, start) else "shutdown"
    if end is None or health.fields["how"] != "osd" or _has_osd_failed(view, start, end):
        return ""
    if has_noout and _is_osd_stopped(view, start):
        return "restart"
    return "restart" if _is_during_restart_task(view, start, end) else ""


def _is_noout_set(view: TimelineIndex, moment: Instant) -> bool:
    """Return whether the last health messages before that moment show `noout`, for the cluster or for some OSDs."""
    checks: set[str] = set()
    messages = sorted(view.events_of_all("storage.ceph_health", "storage.ceph_healthy"), key=lambda each: each[0].us)
    for event in (event for at, event in messages if at.us <= moment.us):
        code, text = event.fields.get("code", ""), event.fields.get("what", "")
        if not code:  # A summary lists all checks that fail.
            checks = set()
        elif code not in _FLAG_CHECKS:
            continue
        checks.discard(code)
        if event.kind == "storage.ceph_health":
            # Ceph writes `noout` for the flag of the cluster and `NOOUT` for that of single OSDs or hosts.
            checks |= {check for check, flag in zip(_FLAG_CHECKS, ("noout", "NOOUT"), strict=True) if flag in text}
    return bool(checks)


def _is_node_shut_down(view: TimelineIndex, moment: Instant) -> bool:
    """Return whether any node was shut down cleanly around that time."""
    first, last = moment.us - _STOP_US, moment.us + _STOP_US
    return any(view.ends_of_boots(node, BootManner.CLEAN).any_between(first, last) for node in view.nodes)


def _has_lost_other_host(view: TimelineIndex, health: Interval, start: Instant) -> bool:
    """Return whether an OSD failed during the period on a node whose log shows no shutdown."""
    last = health.end.us if health.end else FOREVER_US
    failures = view.events_between(health.node, start.us, last, "storage.ceph_osd_failed")
    hosts = {event.fields.get("host", "") for _, event in failures}
    logged = (host for host in view.nodes if host in hosts and view.boots_of(host))
    first = start.us - _STOP_US
    return not all(view.ends_of_boots(host, BootManner.CLEAN).any_between(first, last) for host in logged)


def _has_osd_failed(view: TimelineIndex, start: Instant, end: Instant) -> bool:
    """Return whether its peers reported an OSD as failed. An OSD that is stopped cleanly marks itself down."""
    return any(_events(view, start.us, end.us, "storage.ceph_osd_failed"))


def _is_osd_stopped(view: TimelineIndex, moment: Instant) -> bool:
    """Return whether systemd or a task began to stop an OSD shortly before that moment."""
    first, last = moment.us - _STOP_US, moment.us + SECOND
    orders = _events(view, first, last, "service.stopped", "task.start")
    return any(_is_osd_task(event, "srvstop", "srvrestart") or _stops_osd_unit(event) for event in orders)


def _stops_osd_unit(event: Event) -> bool:
    """Return whether systemd began to stop a running OSD."""
    # systemd also logs "Stopped" before it restarts a unit that crashed, but "Stopping" only for a running one.
    return event.fields.get("what") == "Stopping" and event.fields.get("desc", "").startswith("Ceph object storage")


def _is_osd_task(event: Event, *types: str) -> bool:
    """Return whether an event belongs to a task of one of these types that acts on an OSD."""
    return event.fields.get("type") in types and "osd" in event.fields.get("tid", "")


def _is_during_restart_task(view: TimelineIndex, start: Instant, end: Instant) -> bool:
    """Return whether the period began with a successful task that restarts OSDs, and ended soon after it."""
    tasks = [
        (at, event) for at, event in view.events_of_all("task.start", "task.end") if _is_osd_task(event, "srvrestart")
    ]
    ends = {event.fields["upid"]: at for at, event in tasks if event.fields.get("status") == "OK"}
    spans = [
        (at.us, ends[event.fields["upid"]].us)
        for at, event in tasks
        if event.kind == "task.start" and event.fields["upid"] in ends
    ]
    begins_with_task = any(first <= start.us <= last + _STOP_US for first, last in spans)
    return begins_with_task and any(first <= end.us <= last + _RECOVERY_US for first, last in spans)
