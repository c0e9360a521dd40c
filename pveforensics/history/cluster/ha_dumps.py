"""Tracks what the HA state files and `ha-manager status` show: stuck services, dead LRMs and last signs of life."""

from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.history.cluster.ha_daemons import (
    guests_set_aside,
    resource_mode,
    still_disarmed,
    times_disarmed,
    watchdog_armed_at,
)
from pveforensics.history.cluster.membership import unreachable_nodes
from pveforensics.history.cluster.outdated_copies import has_ended_without_quorum, is_outdated_status
from pveforensics.history.episodes import end_of_logs_us, events_about, newest_of
from pveforensics.history.guests.guest_changes import GuestChange, GuestChangeKind, changes_by_guest, guest_changes
from pveforensics.history.nodes.states import NodeDeath, find_node_deaths
from pveforensics.index.copies_of_etc_pve import copy_of_file
from pveforensics.index.evidence import lines_of_rows
from pveforensics.index.row_times import row_time
from pveforensics.index.sorted_times import SortedSpans
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import ClosedBy, Event, Evidence, Interval, Snapshot
from pveforensics.setup.dated import setup_of
from pveforensics.setup.service_table import START_TIMEOUT_S
from pveforensics.timebase import MINUTE, Instant, Meaning

_LRM_UNIT = "pve-ha-lrm.service"
DEAD_AFTER_S = 60.0
"""An LRM writes its status every 5 to 10 s. `ha-manager status` flags it after 30 s (src/PVE/API2/HA/Status.pm)."""

DEAD = "old timestamp - dead?"

_LONGEST_WAIT_US = 15 * MINUTE
"""A fence takes two minutes and a reboot rarely ten, so a service that waits longer is stuck."""
_RECOVERY_US = 2 * MINUTE  # Armed HA would not have recovered a guest sooner.
_STUCK_STATES = {"error": "error", "recovery": "unplaced"}
_NOT_TO_RUN = ("stopped", "request_stop", "stopping", "disabled", "ignored", "error")


def track(view: TimelineIndex) -> tuple[Interval, ...]:
    """Return the states that HA's own status shows.

    These are `guest:<sid>@<n>` error, unplaced and stuck (on the node that HA waits for), `ha:<n>` dead, silent and
    armed, and `node:<n>` last_word.
    """
    return (
        *_services(view),
        *_services_waiting_for_lost_node(view),
        *_services_that_waited_for_arming(view),
        *_services_listed_as_frozen(view),
        *_queued_services(view),
        *stale_lrms(view),
        *_dead_in_files(view),
        *_last_signs_of_life(view),
    )


# --- services ----------------------------------------------------------------------------------------


class _ListedService(NamedTuple):
    """The row of a service in one status."""

    dump: Snapshot
    row: Mapping[str, str]
    node: str

    @property
    def state(self) -> str:
        """`error`, `unplaced`, or an empty string if the service is not stuck in either."""
        return _STUCK_STATES.get(self.row.get("state") or self.row.get("status", ""), "")


def _services(view: TimelineIndex) -> Iterator[Interval]:
    """Yield the HA services that a status shows in the state `error` or `recovery`."""
    listed = (
        (row.get("name") or row.get("sid", ""), _ListedService(dump, row, view.resolve(row.get("node", ""))))
        for dump in view.dumps("manager_status", "ha_status")
        for row in dump.rows
        if row.get("type") == "service"
    )
    for sid, listings in group_by_key(listed).items():
        distinct = {(listing.state, listing.dump.at): listing for listing in reversed(listings) if listing.state}
        if sid:
            yield from (_stuck_service(view, sid, listing, listings) for listing in reversed(distinct.values()))


def _stuck_service(
    view: TimelineIndex, sid: str, stuck: _ListedService, listings: Sequence[_ListedService]
) -> Interval:
    """Return the state of a service. Repeated outputs that show how it got there also date it, and name its old node."""
    shown_at = _time_of_status(stuck.dump)
    working = {_time_of_status(each.dump): each for each in listings if not each.state}
    earlier = [working[time] for time in sorted(working) if "" < time < shown_at]
    at = stuck.dump.at
    if at is None and earlier:
        at = time_of_output(view, stuck.dump)
    elsewhere = [each for each in earlier if each.node != stuck.node][-1:]
    fields = {"sid": sid, "node": stuck.node, "source": stuck.dump.kind}
    fields["moved_from"] = elsewhere[0].node if elsewhere else ""
    lines = tuple(line for each in (stuck, *elsewhere) for line in lines_of_rows(each.dump, each.row))
    return Interval(f"guest:{sid}@{stuck.node}" if stuck.node else f"guest:{sid}", stuck.state, at, at, fields, lines)


def time_of_output(view: TimelineIndex, status: Snapshot) -> Instant | None:
    """Return when `ha-manager status` was run. With quorum, its newest timestamp is only seconds older."""
    if status.at is not None or status.fields.get("quorate") != "yes":
        return status.at
    stated = row_time(view, status.node, _time_of_status(status))
    return stated.meant_as(Meaning.OUTPUT) if stated else None


def _services_waiting_for_lost_node(view: TimelineIndex) -> Iterator[Interval]:
    """Yield the services that HA has not recovered from a node that is still unreachable.

    `ha` is `disarmed` if HA is, and otherwise the last logged state of the service, `fence` or `freeze`.
    """
    homes = nodes_of_services(view)
    missing = _missing_nodes(view)
    disarmed = still_disarmed(view)
    states = {change.guest: change for change in guest_changes(view) if change.what == GuestChangeKind.STATE}
    if disarmed is not None:
        yield from _left_by_disarmed_ha(view, disarmed, missing, states)
        return
    end_us = end_of_logs_us(view)
    lacks_quorum = any(has_ended_without_quorum(view, name) for name in view.nodes if name not in missing)
    for sid, last in sorted(states.items()):
        node = homes.get(sid, "")
        if last.to in ("fence", "freeze") and node in missing and end_us - last.at.us >= _LONGEST_WAIT_US:
            fields = {"guest": sid, "ha": last.to, "node": node, "lacks_quorum": "yes" if lacks_quorum else "no"}
            yield Interval(f"guest:{sid}@{node}", "stuck", last.at, None, fields, last.evidence)


def _services_listed_as_frozen(view: TimelineIndex) -> Iterator[Interval]:
    """Yield the services of a long-missing node that only `ha-manager status` shows as frozen."""
    if still_disarmed(view) is not None:
        return
    missing = _missing_nodes(view)
    seen = {change.guest for change in guest_changes(view) if change.to == "freeze"}
    for dump in view.dumps("ha_status"):
        listed_at = row_time(view, dump.node, _time_of_status(dump))
        for row in dump.rows:
            lost = missing.get(view.resolve(row["node"])) if row["status"] == "freeze" else None
            if lost is None or lost.start is None or listed_at is None or row["name"] in seen:
                continue
            if listed_at.us - lost.start.us >= _LONGEST_WAIT_US:
                seen.add(row["name"])
                fields = {"guest": row["name"], "ha": "freeze", "node": lost.node}
                since = lost.start.meant_as(Meaning.DETECTED)  # HA freezes a service before its node leaves.
                yield Interval(
                    f"guest:{row['name']}@{lost.node}", "stuck", since, None, fields, lines_of_rows(dump, row)
                )


def _missing_nodes(view: TimelineIndex) -> dict[str, Interval]:
    """Return the absence of each node that the quorate partition has lost and not seen again."""
    lasting = (lost for lost in unreachable_nodes(view) if lost.end is None)
    return {lost.node: lost for lost in lasting if lost.fields.get("side") == "quorate"}


def _left_by_disarmed_ha(
    view: TimelineIndex, disarmed: Interval, missing: Mapping[str, Interval], states: Mapping[str, GuestChange]
) -> Iterator[Interval]:
    """Yield the services on the `missing` nodes that armed HA would recover. `states` has their last logged states."""
    homes = nodes_of_services(view)
    mode = resource_mode(view)
    logged = {sid: last.evidence for sid, last in states.items() if last.to not in _NOT_TO_RUN}
    # The manager logs no change of state for the services that it stops tracking.
    set_aside = dict.fromkeys(guests_set_aside(view) - states.keys(), ())
    for sid, lines in sorted((set_aside | logged | _services_listed_to_run(view)).items()):
        if lost := missing.get(homes.get(sid, "")):
            fields = {
                "guest": sid,
                "ha": "disarmed",
                "mode": mode,
                "node": lost.node,
                "waiting": "yes",
                "missing": "yes",
            }
            yield Interval(f"guest:{sid}@{lost.node}", "stuck", lost.start, None, fields, (*disarmed.evidence, *lines))


def _services_that_waited_for_arming(view: TimelineIndex) -> Iterator[Interval]:
    """Yield the services that went down with their node while HA was disarmed, once that node or HA is back."""
    periods = SortedSpans.build(times_disarmed(view))
    for death in find_node_deaths(view) if times_disarmed(view) else ():
        disarmed = periods.at(death.at.us) if death.sure else None
        if disarmed is None or (disarmed.end is None and death.node in _missing_nodes(view)):
            continue
        yield from _services_left_down(view, death, disarmed)


def _services_left_down(view: TimelineIndex, death: NodeDeath, disarmed: Interval) -> Iterator[Interval]:
    """Yield each service of a failed node until HA was armed again, or until somebody started its guest."""
    for sid, changes in changes_by_guest(view).items():
        if _node_of_running_service([change for change in changes if change.at <= death.at]) != death.node:
            continue
        starts = (change.at for change in changes if change.what == GuestChangeKind.STARTED)
        end = min(filter(None, (disarmed.end, *(at for at in starts if at > death.at))), default=None)
        if end is not None and end.us - death.at.us < _RECOVERY_US:
            continue
        fields = {"guest": sid, "ha": "disarmed", "node": death.node, "missing": "no"}
        fields |= {"waiting": "no", "closed_by": ClosedBy.CHANGE} if end else {"waiting": "yes"}
        lines = (*disarmed.evidence, *death.evidence[:1])
        yield Interval(f"guest:{sid}@{death.node}", "stuck", death.at, end, fields, lines)


def _node_of_running_service(changes: Sequence[GuestChange]) -> str:
    """Return the node on which an HA guest runs after these changes, or an empty string if it does not."""
    node = ""
    is_managed = False
    for change in changes:
        is_managed |= change.what == GuestChangeKind.STATE or change.to == "ha"
        if change.what == GuestChangeKind.STARTED or change.to == "started":
            node = change.node or node
        elif change.to in _NOT_TO_RUN or (change.what == GuestChangeKind.STOPPED and change.node == node):
            node = ""
    return node if is_managed else ""


def _services_listed_to_run(view: TimelineIndex) -> dict[str, tuple[Evidence, ...]]:
    """Return the services in a status of the manager that armed HA would recover, with their lines."""
    dumps = view.dumps("manager_status", "ha_status")
    rows = ((dump, row) for dump in dumps for row in dump.rows if row.get("type") == "service")
    wanted = ((dump, row) for dump, row in rows if (row.get("status") or row.get("state")) not in _NOT_TO_RUN)
    return {row.get("name") or row["sid"]: lines_of_rows(dump, row) for dump, row in wanted}


def nodes_of_services(view: TimelineIndex) -> dict[str, str]:
    """Return the node of each guest according to the HA status, or else according to its configuration."""
    homes = {name: view.resolve(node) for name, node in setup_of(view).last_nodes.items() if node}
    for dump in view.dumps("ha_status", "manager_status"):
        for row in dump.rows:
            if row.get("type") == "service" and row.get("node"):
                homes[row.get("name") or row.get("sid", "")] = view.resolve(row["node"])
    return homes


def _queued_services(view: TimelineIndex) -> Iterator[Interval]:
    """Yield the services that `ha-manager status` shows as queued while no master can process them."""
    # If the command was run repeatedly, the latest output counts. A node with quorum has the current state.
    dumps = (dump for dump in view.dumps("ha_status") if dump.fields.get("quorate"))
    last = {
        row["name"]: (dump, row)
        for dump in sorted(dumps, key=lambda dump: (dump.fields["quorate"] == "yes", _time_of_status(dump)))
        for row in dump.rows
        if row.get("type") == "service" and row.get("name")
    }
    for sid, (dump, row) in last.items():
        lacks_quorum = dump.fields["quorate"] == "no"
        names_no_master = not dump.fields.get("master") and "is_cut" not in dump.fields
        is_without_master = DEAD in dump.fields.get("master_status", "") or names_no_master
        if row.get("status") == "queued" and (lacks_quorum or is_without_master):
            node = view.resolve(row.get("node", ""))
            fields = {"guest": sid, "ha": "queued", "node": node, "lacks_quorum": "yes" if lacks_quorum else "no"}
            fields["watchdog"] = "failed" if _has_watchdog_failed(view, node) else ""
            yield Interval(f"guest:{sid}@{node}", "stuck", None, None, fields, lines_of_rows(dump, row))


def _has_watchdog_failed(view: TimelineIndex, node: str) -> bool:
    """Return whether the last attempt of HA to open the watchdog of a node failed."""
    events = view.events_of(node, "watchdog_open_failed", "ha_daemon_failed", "ha_watchdog_armed")
    attempts = [event for event in events if event.kind != "ha_daemon_failed" or _names_watchdog(event)]
    return bool(attempts) and attempts[-1].kind != "ha_watchdog_armed"


def _names_watchdog(event: Event) -> bool:
    return any("watchdog" in line.text for line in event.evidence)


# --- LRMs that had stopped writing while the manager still counted on their node ---------------------


def stale_lrms(view: TimelineIndex) -> Iterator[Interval]:
    """Yield the LRMs that `ha-manager status` flags with an old timestamp."""
    for dump in view.dumps("ha_status"):
        lrms = _reliable_lrm_rows(view, dump)
        written = {row["name"]: row_time(view, view.resolve(row["name"]), row.get("at", "")) for row in lrms}
        dead = {row["name"]: row for row in lrms if row["status"].startswith(DEAD)}
        now = max((at for name, at in written.items() if at is not None and name not in dead), default=None)
        for name, row in dead.items():
            since = written[name]
            # If the status is about as recent as those of the live LRMs, only the node's clock is behind.
            is_recent = now is not None and since is not None and now.seconds_since(since) <= DEAD_AFTER_S
            if not is_recent:
                yield from _unless_booting(view, _stale_lrm(view, dump, row, since), dump.at or now)


def _unless_booting(view: TimelineIndex, stale: Interval, read_at: Instant | None) -> Iterator[Interval]:
    """Yield an outdated status with its end, unless it was read before the LRM of a booting node had its turn."""
    if read_at and not stale.fields["startup"]:
        boots = view.starts_of_boots(stale.node)
        is_booting = boots.any_between(read_at.plus(-START_TIMEOUT_S).us, read_at.us)
        failures = view.events_with(stale.node, "unit", _LRM_UNIT, "service.start_failed")
        has_failed_in_this_boot = any(not boots.any_between(at.us, read_at.us) for at, _ in failures)
        if is_booting and not has_failed_in_this_boot:
            return
    yield _ended_by_newer_status(view, stale)


def _reliable_lrm_rows(view: TimelineIndex, dump: Snapshot) -> list[Mapping[str, str]]:
    """Return the LRM rows of a status that can be trusted.

    Without quorum, the output is a frozen copy. If the quorum line is missing, or the node receives no updates although
    it has quorum, only its own LRM is reliable.
    """
    quorate = dump.fields.get("quorate", "")
    lrms = [row for row in dump.rows if row["type"] == "lrm" and not view.is_former_name(row["name"])]
    if quorate == "no":
        return []
    if not quorate or is_outdated_status(view, dump):
        return [row for row in lrms if view.resolve(row["name"]) == dump.node]
    return lrms


def _stale_lrm(view: TimelineIndex, dump: Snapshot, row: Mapping[str, str], since: Instant | None) -> Interval:
    """Return an LRM with an outdated status as `dead`, or as `silent` if the whole node may be down."""
    node = view.resolve(row["name"])
    startup, unit_lines = _disabled_lrm_unit(view, node)
    state = "dead" if unit_lines or _counts_as_online(view, dump, node, since) else "silent"
    fields = {"age_s": "", "source": dump.kind, "startup": startup}
    return Interval(f"ha:{node}", state, since or dump.at, None, fields, (*lines_of_rows(dump, row), *unit_lines))


def _ended_by_newer_status(view: TimelineIndex, stale: Interval) -> Interval:
    """End a period in which an LRM wrote no status (`stale`), if later output shows that the LRM is working again.

    The period ends at the first newer timestamp of that LRM in any `ha-manager status`. If the node's log shows that
    the LRM was started before that timestamp, the period ends at that start. Without newer output, the period is
    returned unchanged.
    """
    if stale.start is None:
        return stale
    rows = ((dump, row) for dump in view.dumps("ha_status") for row in dump.rows if row["type"] == "lrm")
    live = ((dump, row) for dump, row in rows if view.resolve(row["name"]) == stale.node and DEAD not in row["status"])
    dated = ((row_time(view, stale.node, row.get("at", "")), lines_of_rows(dump, row)) for dump, row in live)
    later = [(at, lines) for at, lines in dated if at is not None and at.us > stale.start.us]
    if not later:
        return stale
    end, lines = min(later, key=lambda each: each[0].us)
    # The output only bounds the end. The log of the node may show when the LRM was started.
    changes = view.events_between(stale.node, stale.start.us + MINUTE, end.us, "lrm_status_changed")
    starts = ((at, (*event.evidence[:1], *lines)) for at, event in changes if event.fields.get("from") == "startup")
    end, lines = next(starts, (end, lines))
    return replace(
        stale, end=end, fields={**stale.fields, "closed_by": ClosedBy.DUMP}, evidence=(*stale.evidence, *lines)
    )


def _time_of_status(dump: Snapshot) -> str:
    """Return the latest local time in an output of `ha-manager status`, which sorts as text."""
    return max((row.get("at", "") for row in dump.rows), default="")


def _dead_in_files(view: TimelineIndex) -> Iterator[Interval]:
    """Yield the LRMs of online nodes whose status file in /etc/pve is much older than the manager's.

    Only the newest copy of /etc/pve is used, because it comes from the node that was quorate last.
    """
    manager = newest_of(view.dumps("manager_status"))
    if manager is None or manager.at is None:
        return
    written_at = (
        row_time(view, view.resolve(manager.fields.get("master_node", "")), manager.fields.get("timestamp", ""))
        or manager.at
    )
    for status in view.dumps("lrm_status"):
        last = row_time(view, status.node, status.fields.get("timestamp", "")) or status.at
        age = written_at.seconds_since(last) if last is not None else 0
        is_same_copy = copy_of_file(status) == copy_of_file(manager)
        if status.node and is_same_copy and _node_state(manager, status.node) == "online" and age > DEAD_AFTER_S:
            startup, lines = _disabled_lrm_unit(view, status.node)
            fields = {"age_s": f"{age:.0f}", "source": "lrm_status", "startup": startup}
            evidence = (*status.evidence, *manager.evidence, *lines)
            stale = Interval(f"ha:{status.node}", "dead", last, None, fields, evidence)
            yield from _unless_booting(view, stale, written_at)


def _disabled_lrm_unit(view: TimelineIndex, node: str) -> tuple[str, tuple[Evidence, ...]]:
    """Return `disabled` or `masked` and the line that shows it, if the LRM's unit is stopped and in that state."""
    for dump in view.snapshots_of(node, "unit_status"):
        for row in dump.rows:
            is_stopped_lrm = row["unit"] == _LRM_UNIT and row["active"] != "active"
            if is_stopped_lrm and row.get("startup") in ("disabled", "masked"):
                return row["startup"], lines_of_rows(dump, row)
    return "", ()


def _counts_as_online(view: TimelineIndex, status: Snapshot, node: str, since: Instant | None) -> bool:
    """Return whether the HA manager still considered a node online.

    The sources, best first, are the manager's state file, its log, the node's own activity, and the services that
    remain on the node.
    """
    states = {_node_state(dump, node) for dump in view.dumps("manager_status")}
    if any(states):
        return "online" in states
    if changes := events_about(view, node, "crm_node_state_changed"):
        _, latest = max(changes, key=lambda change: change[0].us)
        return latest.fields.get("to") == "online"
    if node in (view.resolve(status.node), view.resolve(status.fields.get("master", ""))):
        return True  # The node produced this status itself, or it is the master.
    last = view.last_sign(node)
    wrote_since = last is not None and since is not None and last.seconds_since(since) > DEAD_AFTER_S
    return wrote_since or _keeps_its_services(view, status, node)


def _keeps_its_services(view: TimelineIndex, status: Snapshot, node: str) -> bool:
    """Return whether a complete status lists services on the node, and none that waits for fencing or recovery."""
    services = (row for row in status.rows if row["type"] == "service")
    statuses = {row["status"] for row in services if view.resolve(row.get("node", "")) == node}
    return "is_cut" not in status.fields and bool(statuses) and statuses.isdisjoint({"fence", "recovery"})


def _node_state(manager: Snapshot, node: str) -> str:
    """Return the state of a node in the HA manager's status file, or an empty string if it is not listed."""
    return next(
        (row.get("status", "") for row in manager.rows if row.get("type") == "node" and row.get("name") == node), ""
    )


# --- last signs of life ------------------------------------------------------------------------------


def _last_signs_of_life(view: TimelineIndex) -> Iterator[Interval]:
    """Yield the last sign of life of each node in the replicated cluster state.

    These are its last LRM status and its last cluster log entry. Its last metrics are used if it has neither. An active
    LRM status also yields `ha:<n>` armed, unless the log already shows the state of the watchdog.
    """
    dated = ((sign.start.us, sign) for sign in _signs_of_life(view) if sign.start is not None and sign.node)
    newest = {(sign.fields["source"], sign.node): sign for _, sign in sorted(dated, key=lambda each: each[0])}
    for (source, node), sign in newest.items():
        # The LRM opens the watchdog before it becomes `active` and closes it afterward (src/PVE/HA/LRM.pm).
        is_active = sign.fields.get("lrm") == "active"
        if is_active and sign.start is not None and watchdog_armed_at(view, node, sign.start) is None:
            yield replace(sign, subject=f"ha:{node}", state="armed", fields={"closed_by": ClosedBy.LAST_WORD})
        if source != "metrics" or not {("lrm_status", node), ("clusterlog", node)} & newest.keys():
            yield sign


def _signs_of_life(view: TimelineIndex) -> Iterator[Interval]:
    """Yield every dated sign of life in LRM status files, the cluster log and the metrics.

    pvestatd sends metrics every 10 s, so a node whose metrics lag behind those of its peers has been silent since.
    """
    for dump in view.dumps("lrm_status"):
        fields = {"source": dump.kind, "lrm": dump.fields.get("state", ""), "mode": dump.fields.get("mode", "")}
        yield Interval(f"node:{dump.node}", "last_word", dump.at, dump.at, fields, dump.evidence)
    for dump in view.dumps("metrics", "clusterlog"):
        for row in dump.rows:
            if row.get("vmid"):
                continue
            at = row_time(view, dump.node, row.get("time", ""))
            fields = {"source": dump.kind}
            if dump.kind == "metrics":
                node = row.get("name", "")
                lines = lines_of_rows(dump, row)
            else:
                node = row.get("node", "")
                lines = dump.evidence
                fields["entry"] = " ".join(filter(None, (row.get("tag"), row.get("user"), row.get("msg"))))[:200]
            yield Interval(f"node:{view.resolve(node)}", "last_word", at, at, fields, lines)
