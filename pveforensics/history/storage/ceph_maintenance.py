"""Decides whether Ceph's OSDs were down because of planned work."""

from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import BootManner, Event, Interval
from pveforensics.timebase import FOREVER_US, MINUTE, SECOND, Instant

_STOP_US = 3 * MINUTE
"""Ceph reports an OSD as down within this time of the order to stop it."""
_RECOVERY_US = 10 * MINUTE
"""Restarted OSDs are up and have caught up within this time."""
_FLAG_CHECKS = ("OSDMAP_FLAGS", "OSD_FLAGS")
"""The health checks for flags of the whole cluster, and for flags of single OSDs or hosts."""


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
    return any(view.events_between(node, start.us, end.us, "storage.ceph_osd_failed") for node in view.nodes)


def _is_osd_stopped(view: TimelineIndex, moment: Instant) -> bool:
    """Return whether systemd or a task began to stop an OSD shortly before that moment."""
    first, last = moment.us - _STOP_US, moment.us + SECOND
    orders = (
        event
        for node in view.nodes
        for _, event in view.events_between(node, first, last, "service.stopped", "task.start")
    )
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
