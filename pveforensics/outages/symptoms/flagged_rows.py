"""Rows of status output that show a bad state. Rules report them where nothing else explains that state."""

from collections.abc import Iterator, Mapping

from pveforensics.history.cluster.ha_dumps import DEAD, DEAD_AFTER_S
from pveforensics.history.cluster.listed_members import is_outdated_mode
from pveforensics.history.cluster.outdated_copies import is_outdated_status
from pveforensics.index.evidence import lines_of_rows
from pveforensics.index.row_times import is_after_window, row_time
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Interval, NodeClock, Snapshot
from pveforensics.setup.dependencies.services import is_retired
from pveforensics.setup.service_table import ServiceRole, unit_of, unit_or_corosync, units_with
from pveforensics.timebase import Instant

_DRIFT = "detected time drift"
_BAD_DAEMON_STATES = (DEAD, "lost_agent_lock", "wait_for_agent_lock", _DRIFT, "unable to read")
"""How the bad states of the master and the LRMs begin (pve-ha-manager:src/PVE/API2/HA/Status.pm)."""
_BAD_GUEST_STATES = ("fence", "recovery", "freeze", "not found")
_DEBUG_START = "pve-container-debug@"
"""The unit of a failed `pct start --debug` stays failed after the container has started normally."""
_PLANNED_MODES = ("restart mode", "shutdown mode", "disarm mode")


def track(view: TimelineIndex) -> tuple[Interval, ...]:
    """Return `flagged` for HA daemons (`ha:<n>`), HA guests (`guest:<sid>@<n>`) and units (`service:<unit>@<n>`)."""
    # If the command was run repeatedly on a node, the last output counts.
    newest = {dump.node: dump for dump in view.dumps("ha_status")}
    dumps = [dump for dump in newest.values() if not is_outdated_status(view, dump)]
    return (
        *(state for dump in dumps for state in _ha_daemons(view, dump)),
        *(state for dump in dumps for state in _ha_guests(view, dump)),
        *(state for dump in dumps for state in _nodes_in_maintenance(view, dump)),
        *(state for node in view.nodes for state in _units(view, node)),
    )


def _ha_daemons(view: TimelineIndex, dump: Snapshot) -> Iterator[Interval]:
    """Yield the master and the LRMs that `ha-manager status` shows in a bad state."""
    has_quorum_row = "quorate" in dump.fields
    is_complete = has_quorum_row and "is_cut" not in dump.fields
    if is_complete and not any(row["type"] == "service" for row in dump.rows):
        return  # HA is not in use.
    for row in dump.rows:
        state = next(filter(row["status"].startswith, _BAD_DAEMON_STATES), "")
        if not state or row["type"] not in ("master", "lrm") or (state == DEAD and _is_recent(view, dump, row)):
            continue
        if view.is_former_name(row["name"]):
            continue  # The daemon now runs under the new name, which has its own row.
        node = view.resolve(row["name"])
        since = row_time(view, node, row.get("at", "")) if state == DEAD else None
        fields = {"role": row["type"], "status": row["status"], "quorate": "yes" if has_quorum_row else ""}
        yield Interval(f"ha:{node}", "flagged", since, None, fields, lines_of_rows(dump, row))


def _is_recent(view: TimelineIndex, dump: Snapshot, row: Mapping[str, str]) -> bool:
    """Return whether an HA daemon that `ha-manager status` flags as dead has in fact written its status recently.

    The timestamp in `row` is compared with the newest one among the daemons that are not flagged. If it is at most a
    minute older, the daemon is working and the flag only results from a difference between the clocks. The same holds if
    another node shows that the clock of this output is ahead.
    """
    if _is_clock_ahead(view, dump.node):
        return True
    written = _time_of_update(view, dump, row)
    others = (_time_of_update(view, dump, other) for other in dump.rows if DEAD not in other["status"])
    now = max(filter(None, others), default=None)
    return now is not None and written is not None and now.seconds_since(written) <= DEAD_AFTER_S


def _is_clock_ahead(view: TimelineIndex, node: str) -> bool:
    """Return whether `ha-manager status` on another node finds the timestamp of this node's LRM in the future."""
    rows = (row for dump in view.dumps("ha_status") if dump.node != node for row in dump.rows if row["type"] == "lrm")
    return any(view.resolve(row["name"]) == node and row["status"].startswith(_DRIFT) for row in rows)


def _time_of_update(view: TimelineIndex, dump: Snapshot, row: Mapping[str, str]) -> Instant | None:
    """Return a daemon's timestamp on the common clock. It has the time zone of the output, but the daemon's clock."""
    shown = row_time(view, dump.node, row.get("at", ""))
    reader = view.timeline.clocks.get(dump.node, NodeClock())
    writer = view.timeline.clocks.get(view.resolve(row.get("name", "")), NodeClock())
    return shown.plus((reader.offset_s or 0) - (writer.offset_s or 0)) if shown is not None else None


def _ha_guests(view: TimelineIndex, dump: Snapshot) -> Iterator[Interval]:
    """Yield the HA guests in a bad state. A freeze is expected while the LRM of its node restarts or shuts down."""
    restarting = {row["name"] for row in dump.rows if row["type"] == "lrm" and row["status"] in _PLANNED_MODES}
    for row in dump.rows:
        is_planned = row["status"] == "freeze" and row.get("node") in restarting
        if row["type"] == "service" and row["status"] in _BAD_GUEST_STATES and not is_planned:
            subject = f"guest:{row['name']}@{view.resolve(row.get('node', ''))}"
            fields = {"guest": row["name"], "status": row["status"]}
            yield Interval(subject, "flagged", None, None, fields, lines_of_rows(dump, row))


def _nodes_in_maintenance(view: TimelineIndex, dump: Snapshot) -> Iterator[Interval]:
    """Yield `ha:<n>` left_in_maintenance for each running node in that mode."""
    for row in dump.rows:
        if row["status"] == "maintenance mode" and not is_outdated_mode(view, dump, row):
            subject = f"ha:{view.resolve(row['name'])}"
            yield Interval(subject, "left_in_maintenance", None, None, evidence=lines_of_rows(dump, row))


def _container_of(unit: str) -> str:
    """Return the ID of the container that a unit runs, or an empty string."""
    template, _, instance = unit.removesuffix(".service").partition("@")
    return instance if template == "pve-container" else ""


def _is_stopped_daemon(view: TimelineIndex, node: str, row: Mapping[str, str]) -> bool:
    """Return whether an essential unit is inactive, and is not merely waiting for its start."""
    unit = unit_of(row["unit"])
    is_stopped = row["active"] == "inactive" and "job" not in row
    return is_stopped and unit in units_with(ServiceRole.ESSENTIAL) and not is_retired(view, node, unit)


def _seems_selected(view: TimelineIndex, node: str, failed_by: Instant | None) -> bool:
    """Return whether the status of a unit comes without a complete log. `--until` may merely have cut that log off."""
    return not view.whole_coverage(node) and not is_after_window(view, failed_by)


def _units(view: TimelineIndex, node: str) -> Iterator[Interval]:
    """Yield stopped core daemons, and failed units other than those that have a `down` state.

    Many healthy nodes have some failed unit. Such a unit therefore counts only if the bundle has no complete log of the
    node, which suggests that somebody selected this output because it matters. Otherwise it is `listed_failed`.
    """
    dumps = view.snapshots_of(node, "unit_status")
    newest = {row["unit"]: (dump, row) for dump in dumps for row in dump.rows if row["active"]}
    for name, (dump, row) in newest.items():
        is_stopped = _is_stopped_daemon(view, node, row)
        if is_stopped and unit_of(name) == "pve-cluster" and row.get("since"):
            continue  # This has a state of its own, `stopped`.
        is_other_failure = row["active"] == "failed" and not unit_or_corosync(name)
        since = row_time(view, node, row.get("since", ""))
        if is_stopped or (is_other_failure and _seems_selected(view, node, since or dump.at)):
            fields = {"unit": name, "status": row["active"], "vmid": _container_of(name)}
            yield Interval(f"service:{name}@{node}", "flagged", since, None, fields, lines_of_rows(dump, row))
        elif is_other_failure and not name.startswith(_DEBUG_START):
            lines = lines_of_rows(dump, row)
            yield Interval(f"service:{name}@{node}", "listed_failed", None, None, {"unit": name}, lines)
