"""Finds the nodes that their peers lost or that left as planned, and the times when corosync was running.

The sources are the logs and command output.
"""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from itertools import chain, combinations, pairwise
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.common.span_index import SpanIndex, index_intervals
from pveforensics.history.cluster.listed_members import credible_rows, is_outdated_mode, member_rows
from pveforensics.history.cluster.quorum import (
    corosync_stops,
    inquorate_spans,
    logs_quorum,
    windows_without_quorum,
)
from pveforensics.history.nodes.boot_records import runs_by_uptime, start_of_first_boot
from pveforensics.index.by_node import last_end, remembered, sort_times_by_name
from pveforensics.index.corosync_runs import ANNOUNCED, corosync_runs
from pveforensics.index.evidence import distinct_lines, line_of_field, lines_of_rows, whole_number
from pveforensics.index.logged_rings import RingMembership, names_in
from pveforensics.index.rings import leaves_by_node, losses_by_ring, ring_memberships
from pveforensics.index.row_times import newest_time, row_time
from pveforensics.index.sorted_times import SortedTimes, TimeSequence
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import ClosedBy, Cluster, Event, Evidence, Interval, Snapshot, join_names
from pveforensics.model.wording import sort_names
from pveforensics.setup.dated import setup_of
from pveforensics.timebase import FOREVER_US, HOUR, MINUTE, SECOND, Instant

_RESTART_S = 25.0
"""A restart of pve-cluster takes less than this, and so does the time from the last log line to the collection."""

SHUTDOWN_STEP_US = 3 * MINUTE
"""In a shutdown, corosync stops within this time of the guests and the LRM."""

_SAME_CHANGE_US = 2 * SECOND
"""pmxcfs logs a membership change of corosync within this time."""


def track(view: TimelineIndex) -> tuple[Interval, ...]:
    """Return the states of nodes as their peers saw them, and the states of corosync on each node.

    These are `node:<n>` unreachable, missed, short_of_votes and quorate_apart, and `service:corosync@<n>` running and
    down.
    """
    found = []
    for node, runs in ((node, corosync_runs(view, node)) for node in view.nodes):
        for run, after in zip(runs, (*runs[1:], None), strict=False):
            subject, fields = f"service:corosync@{node}", {"unit": "corosync", "ended": run.ended}
            found.append(
                Interval(subject, "running", run.start, run.end, {**fields, "version": run.version}, run.evidence)
            )
            if run.end is not None:
                found.append(
                    Interval(subject, "down", run.end, after.seen if after else None, fields, run.evidence[-1:])
                )
    return (*found, *unreachable_nodes(view), *_missed_in_dumps(view), *_missed_by_votes(view), *_quorate_apart(view))


class _QuorateSide(NamedTuple):
    """A `pvecm status` that shows quorum, with its time and the IDs of the members that it lists."""

    at: Instant
    node_ids: set[str]
    dump: Snapshot


def _quorate_apart(view: TimelineIndex) -> Iterator[Interval]:
    """Yield each pair of nodes whose `pvecm status` shows that both had quorum without the other (split-brain)."""
    sides = sorted(_quorate_sides(view), key=lambda side: whole_number(side.dump.fields.get("expected_votes")))
    reported: set[tuple[str, str]] = set()
    for side, other_side in combinations(sides, 2):
        dump, other = side.dump, other_side.dump
        if not _are_split(side, other_side) or (dump.node, other.node) in reported:
            continue
        reported.add((dump.node, other.node))
        fields = {
            "other": other.node,
            "votes": dump.fields.get("total", ""),
            "expected": dump.fields.get("expected_votes", ""),
            "other_votes": other.fields.get("total", ""),
            "other_expected": other.fields.get("expected_votes", ""),
        }
        start = _start_of_split(view, side.at, dump, other)
        yield Interval(f"node:{dump.node}", "quorate_apart", start, None, fields, _proof_of_split(dump, other))


def _quorate_sides(view: TimelineIndex) -> Iterator[_QuorateSide]:
    """Yield each dated `pvecm status` with quorum that could be one side of a split-brain."""
    for dump in view.dumps("quorum_status"):
        # With these flags, one node after another may be quorate alone, as during a round of reboots.
        may_take_turns = not {"2Node", "Qdevice"}.isdisjoint(dump.fields.get("flags", "").split())
        if dump.at and dump.fields.get("quorate") == "yes" and not may_take_turns:
            node_ids = {row["nodeid"] for row in member_rows(dump)}
            yield _QuorateSide(dump.at, node_ids, dump)


def _are_split(one: _QuorateSide, other: _QuorateSide) -> bool:
    """Return whether two outputs are from the same cluster, at most an hour apart, and share no member."""
    cluster = one.dump.fields.get("name")
    if not cluster or cluster != other.dump.fields.get("name") or not one.node_ids or not other.node_ids:
        return False
    return one.node_ids.isdisjoint(other.node_ids) and abs(one.at.us - other.at.us) <= HOUR


def _start_of_split(view: TimelineIndex, seen: Instant, *dumps: Snapshot) -> Instant:
    """Return when a split-brain began, which is when the second of its two partitions became quorate.

    `dumps` are the `pvecm status` outputs of the partitions. For each, the node's log is searched for a gain of quorum
    between its last membership change and the time of that output. If neither log shows one, the result is `seen`, the
    time at which the split-brain was observed.
    """
    gains = []
    for dump in dumps:
        at_us = dump.at.us if dump.at else 0
        rings = [ring for ring in ring_memberships(view, dump.node) if ring.at.us <= at_us]
        windows = (
            each for each in windows_without_quorum(view, dump.node) if each.fields["closed_by"] == ClosedBy.GAINED
        )
        gains += [each.end for each in windows if each.end and rings and rings[-1].at.us < each.end.us <= at_us]
    return max(gains, default=seen)


def _proof_of_split(dump: Snapshot, other: Snapshot) -> tuple[Evidence, ...]:
    """Return the member lists, which differ, before the two lines that report quorum, which read the same."""
    members = (*lines_of_rows(dump, *dump.rows)[:1], *lines_of_rows(other, *other.rows)[:2])
    return distinct_lines(*members, *dump.evidence, *other.evidence)


def _missed_in_dumps(view: TimelineIndex) -> Iterable[Interval]:
    """Return each node that command output shows as missing, from the first output that does.

    This is the only trace of a lost node if no log covers the loss. A logged departure of pmxcfs takes precedence.
    """
    found = pmxcfs_departures(view)
    for dump in view.dumps("cluster_status", "members", "node_list", "quorum_status", "ha_status"):
        if dump.fields.get("quorate") == "no":
            continue  # A node without quorum misses all of its peers, wherever the fault is.
        for name, lines in _missing_nodes(view, dump):
            if name:
                node = view.resolve(name)
                found.setdefault(node, _missed_node(view, dump, node, lines))
    return found.values()


def _missed_node(view: TimelineIndex, dump: Snapshot, node: str, lines: tuple[Evidence, ...]) -> Interval:
    """Return a node as `missed`, or as `without_pmxcfs` if corosync lists it in the same collection.

    The online flag in `.members` and in the API shows the membership of pmxcfs, not that of corosync.
    """
    is_flag_of_pmxcfs = dump.kind in ("cluster_status", "members", "node_list")
    manifests = view.snapshots_of(dump.node, "collect_manifest")
    is_one_collection = len({manifest.at for manifest in manifests if manifest.at}) == 1
    statuses = [status for status in view.snapshots_of(dump.node, "quorum_status") if status.rows]
    own_rows = [[row for row in status.rows if view.resolve(row.get("nodeid", "")) == node] for status in statuses]
    if not (is_flag_of_pmxcfs and is_one_collection and statuses and all(own_rows)):
        return Interval(f"node:{node}", "missed", dump.at, None, {}, lines)
    as_member = lines_of_rows(statuses[0], *own_rows[0])
    return Interval(f"node:{node}", "without_pmxcfs", statuses[0].at, None, {"logged": "no"}, (*lines, *as_member))


def _missing_nodes(view: TimelineIndex, dump: Snapshot) -> Iterator[tuple[str, tuple[Evidence, ...]]]:
    """Yield the name and the evidence of each node that the output shows as offline, being fenced or not listed."""
    for row in credible_rows(view, dump):
        # Disarmed HA fences no node, so only the age of its status shows the loss.
        is_lost_while_disarmed = row.get("status") == "disarm mode" and is_outdated_mode(view, dump, row)
        if row.get("online") == "no" or is_lost_while_disarmed:
            yield row.get("name", ""), lines_of_rows(dump, row)
    for row in dump.rows:
        if row.get("type") == "service" and "fence" in (row.get("status"), row.get("state")):
            yield row.get("node", ""), lines_of_rows(dump, row)
    missing_votes = whole_number(dump.fields.get("expected_votes")) - whole_number(dump.fields.get("total"))
    # An excerpt of the output may lack the member list.
    if dump.kind == "quorum_status" and dump.rows and missing_votes > 0:
        for name in _unlisted_members(view, dump, missing_votes):
            yield name, lines_of_rows(dump, *dump.rows)


def _unlisted_members(view: TimelineIndex, dump: Snapshot, missing_votes: int) -> list[str]:
    """Return the configured members that a `pvecm status` does not list.

    Members with an unknown node ID are included only if they account for exactly the remaining missing votes.
    """
    members = setup_of(view).members(dump.at)
    listed = {row.get("nodeid") for row in dump.rows}
    unlisted = [member.name for member in members if member.nodeid and str(member.nodeid) not in listed]
    without_id = [member.name for member in members if not member.nodeid]
    # A listed node may be one of those with an unknown ID, and a missing vote may be that of a QDevice.
    are_all_identified = listed <= {str(member.nodeid) for member in members}
    has_qdevice = "Qdevice" in dump.fields.get("flags", "")
    if are_all_identified and not has_qdevice and len(unlisted) + len(without_id) == missing_votes:
        return unlisted + without_id
    return unlisted


def _missed_by_votes(view: TimelineIndex) -> Iterator[Interval]:
    """Yield the nodes that the last `pvecm status` lacks, for bundles in which no configuration lists the members.

    Earlier outputs may name the missing nodes. If they do not, only the number of missing votes is reported.
    """
    dumps = [dump for dump in view.uncut_dumps("quorum_status") if dump.rows]
    if view.timeline.clusters or not dumps:
        return
    last = max(reversed(dumps), key=lambda dump: dump.at.us if dump.at else 0)
    votes = whole_number(last.fields.get("total"))
    expected = whole_number(last.fields.get("expected_votes"))
    if _lacks_qdevice_vote(last) or last.fields.get("quorate") != "yes" or not 0 < votes < expected:
        return
    missing = _listed_only_earlier(dumps, last)
    lines = distinct_lines(*line_of_field(last, "total"), *line_of_field(last, "expected_votes"), *last.evidence)
    if len(missing) == expected - votes:
        for name in missing:
            yield Interval(f"node:{view.resolve(name)}", "missed", last.at, None, {}, lines)
        return
    fields = {
        "votes": str(votes),
        "expected": str(expected),
        "needed": last.fields.get("quorum", ""),
        "count": str(expected - votes),
    }
    yield Interval(f"node:{last.node}", "short_of_votes", last.at, None, fields, lines)


def _lacks_qdevice_vote(dump: Snapshot) -> bool:
    """Return whether a QDevice is configured but casts no vote. `pvecm status` lists it with the node ID 0."""
    rows = {row.get("nodeid"): row for row in dump.rows}
    return rows["0"]["votes"] == "0" if "0" in rows else "Qdevice" in dump.fields.get("flags", "")


def _listed_only_earlier(dumps: Iterable[Snapshot], last: Snapshot) -> list[str]:
    """Return the names of the nodes that some `pvecm status` lists, but the last one does not."""
    rows = chain.from_iterable(dump.rows for dump in dumps)
    names = {row["nodeid"]: row["name"] for row in rows if row.get("nodeid") and row.get("name")}
    listed = {row.get("nodeid") for row in last.rows}
    return [name for node_id, name in names.items() if node_id not in listed]


@remembered
def nodes_never_back(view: TimelineIndex) -> Mapping[str, int]:
    """Return the nodes without a log that never rejoined the cluster, each with the time of its loss.

    A node counts only if its loss left an observer alone, and that observer later joined other nodes. This shows that
    the lost node was down, and not the observer's network.
    """
    rings = {node: ring_memberships(view, node) for node in view.nodes}
    all_rings = sorted(chain.from_iterable(rings.values()), key=lambda ring: ring.at.us)
    last_listed_us = {name: ring.at.us for ring in all_rings for name in ring.members}
    gone: dict[str, int] = {}
    for node, own_rings in rings.items():
        last_with_peers_us = max((ring.at.us for ring in own_rings if len(ring.members) > 1), default=0)
        for before, ring in pairwise(own_rings):
            if ring.members == (node,) and ring.at.us < last_with_peers_us:
                without_log = (name for name in before.members if name not in view.naming.in_bundle)
                gone |= {name: ring.at.us for name in without_log if last_listed_us[name] < ring.at.us}
    return gone


@remembered
def unreachable_nodes(view: TimelineIndex) -> tuple[Interval, ...]:
    """Return the times when nodes were lost to their peers, merging the reports of all observers.

    Observers with and without quorum get separate intervals, because an isolated node reports all of its peers as lost.
    """
    leaves = leaves_by_node(view)
    losses = sorted((loss for node in view.nodes for loss in _losses(view, node, leaves)), key=lambda loss: loss[0].us)
    groups: list[list[Interval]] = []
    latest_groups: dict[tuple[str, str], list[Interval]] = {}
    for at, loss in losses:
        key = loss.subject, loss.fields["side"]
        # A report joins the latest group for its node and side if it overlaps one of that group's last eight reports.
        if any(other.end is None or at.us <= other.end.us + SECOND for other in latest_groups.get(key, [])[-8:]):
            latest_groups[key].append(loss)
        else:
            latest_groups[key] = [loss]
            groups.append(latest_groups[key])
    found = []
    for group in groups:
        manners = {loss.fields["manner"] for loss in group}
        # One observer that saw a clean leave is enough, because the others may have missed its message.
        manner = next((each for each in ("clean", "vanished") if each in manners), "unknown")
        fields = {**group[0].fields, "manner": manner, **_observers(group)}
        lines = distinct_lines(*(line for loss in group for line in loss.evidence))[:6]
        end = _end_of_loss(view, group)
        meanwhile, end = _activity_during_loss(view, replace(group[0], end=end))
        fields |= {"meanwhile": meanwhile, "closed_by": _what_ended_loss(view, group[0].node, end)}
        found.append(_with_shutdown(view, replace(group[0], end=end, fields=fields, evidence=lines)))
    return (*found, *_shutdowns_before_logs(view, {loss.node for loss in found}))


@remembered
def losses_of_node(view: TimelineIndex, node: str) -> tuple[Interval, ...]:
    """Return the times when any of its peers could not reach a node, sorted by start."""
    return tuple(loss for loss in unreachable_nodes(view) if loss.node == node)


@remembered
def losses_by_start(view: TimelineIndex, node: str) -> TimeSequence[Interval]:
    """Return `losses_of_node` for queries by their start."""
    return TimeSequence(losses_of_node(view, node), lambda loss: loss.start)


@remembered
def losses_by_span(view: TimelineIndex, node: str) -> SpanIndex[Interval]:
    """Return `losses_of_node` for queries by the time that they lasted."""
    return index_intervals(losses_of_node(view, node))


@remembered
def _last_shutdowns(view: TimelineIndex) -> Mapping[str, tuple[Instant, Snapshot]]:
    """Return the nodes whose last LRM status is that of a shutdown. A mere stop of corosync leaves it as it was."""
    statuses = sorted(view.dumps("lrm_status"), key=lambda status: whole_number(status.fields.get("timestamp")))
    newest = {status.node: status for status in statuses}
    return {
        node: (at, status)
        for node, status in newest.items()
        if status.fields.get("mode") == "shutdown"
        and (at := row_time(view, node, status.fields.get("timestamp", "")) or status.at)
    }


def _with_shutdown(view: TimelineIndex, loss: Interval) -> Interval:
    """Mark the clean leave of a node whose log is missing, if its last LRM status shows that it was shut down."""
    shutdown = _last_shutdowns(view).get(loss.node)
    if shutdown is None or loss.start is None or loss.fields["manner"] != "clean" or loss.fields["meanwhile"]:
        return loss
    written, status = shutdown
    if abs(loss.start.us - written.us) > SHUTDOWN_STEP_US or view.covered(loss.node, loss.start, loss.start):
        return loss
    return replace(loss, fields={**loss.fields, "meanwhile": "shut_down"}, evidence=(*loss.evidence, *status.evidence))


def _shutdowns_before_logs(view: TimelineIndex, logged: Collection[str]) -> Iterator[Interval]:
    """Yield the missing nodes whose last LRM status, which stays in /etc/pve, is that of a shutdown."""
    for missed in _missed_in_dumps(view):
        has_other_signs = missed.state != "missed" or missed.node in logged or view.last_sign(missed.node)
        if not has_other_signs and (shutdown := _last_shutdowns(view).get(missed.node)):
            since, status = shutdown
            fields = dict.fromkeys(("seen_by", "observers", "meanwhile", "closed_by"), "")
            fields |= {"manner": "clean", "side": "quorate"}
            yield Interval(missed.subject, "unreachable", since, None, fields, (*status.evidence, *missed.evidence))


def _end_of_loss(view: TimelineIndex, reports: Sequence[Interval]) -> Instant | None:
    """Return when the last observer stopped missing a node, or None if one still does.

    An observer whose log ends before the node rejoined says nothing about that return.
    """
    ends = [report.end for report in reports if report.end is not None]
    end = last_end(ends) if ends else _return_in_own_log(view, reports)
    still_missing = [report.fields["seen_by"] for report in reports if report.end is None]
    if end is None or not still_missing:
        return end
    has_rejoined = _what_ended_loss(view, reports[0].node, end) == ClosedBy.JOINED
    last_lines = filter(None, map(view.last_sign, still_missing))
    return end if has_rejoined and all(last_line.us < end.us for last_line in last_lines) else None


def _return_in_own_log(view: TimelineIndex, reports: Sequence[Interval]) -> Instant | None:
    """Return when a lost node itself logged the next membership with one of the observers that had lost it."""
    observers = {report.fields["seen_by"] for report in reports}
    lost_us = max((report.start.us for report in reports if report.start), default=FOREVER_US)
    later = (ring for ring in ring_memberships(view, reports[0].node) if ring.at.us > lost_us)
    return next((ring.at for ring in later if observers.intersection(ring.present)), None)


def return_after_log_end(view: TimelineIndex, observer: str, lost: str) -> Instant | None:
    """Return when other nodes saw `lost` rejoin, if it was absent when the log of `observer` ended."""
    last_line = view.last_sign(observer)
    if last_line is None:
        return None
    for loss in losses_of_node(view, lost):
        has_rejoined = loss.fields["closed_by"] == ClosedBy.JOINED
        if has_rejoined and loss.start and loss.end and loss.start.us <= last_line.us < loss.end.us:
            return loss.end
    return None


def _observers(losses: Iterable[Interval]) -> dict[str, str]:
    """Return the fields that name the nodes that reported the losses."""
    names = sorted({loss.fields["seen_by"] for loss in losses})
    return {"seen_by": " ".join(names), "observers": join_names(sort_names(names), most=None)}


def _what_ended_loss(view: TimelineIndex, node: str, end: Instant | None) -> ClosedBy:
    """Return `joined` if the node was a member again at that time, or `stopped` if only its observers stopped."""
    if end is None:
        return ClosedBy.NOTHING
    joins = _times_in_rings(view).get(node)
    return ClosedBy.JOINED if joins is not None and joins.any_between(end.us, end.us) else ClosedBy.STOPPED


@remembered
def _times_in_rings(view: TimelineIndex) -> Mapping[str, SortedTimes]:
    """Return, for each node, the times of the memberships that list it."""
    rings = (ring for node in view.nodes for ring in ring_memberships(view, node))
    return sort_times_by_name((name, ring.at) for ring in rings for name in ring.present)


def _activity_during_loss(view: TimelineIndex, loss: Interval) -> tuple[str, Instant | None]:
    """Return whether a node kept running or rebooted while its peers could not reach it, and when that period ended.

    Each uptime in command output gives a `run` from the boot to the time of the command. The answer is `ran_on` if one
    run began at least a minute before the loss and lasted through it. It is `restarted` if a run or the beginning of
    the node's log shows a boot during the loss, and the end is then the time at which the node rejoined. Otherwise it
    is empty. Except for `restarted`, the end is that of `loss`.
    """
    if loss.start is None:
        return "", loss.end
    runs = [run for run in runs_by_uptime(view) if run.subject == loss.subject]
    before_loss_us = loss.start.us - MINUTE
    for run in runs:
        if run.start and run.end and run.start.us < before_loss_us < run.end.us:
            covers_loss = loss.end is None or loss.end.us <= run.end.us
            return "ran_on" if covers_loss else "", loss.end
    return _reboot_during_loss(view, loss, loss.start, runs)


def _reboot_during_loss(
    view: TimelineIndex, loss: Interval, lost: Instant, runs: Sequence[Interval]
) -> tuple[str, Instant | None]:
    """Return `restarted` with the return of the node if its log or an uptime shows a boot, or else the loss's end."""
    # The observer may have gone down before the node returned, so the end of the loss is not the time of its return.
    joins = _times_in_rings(view).get(loss.node)
    back = joins.after(lost.us) if joins else None
    booted = start_of_first_boot(view, loss.node)
    if booted and lost.us < booted.us and (back is None or booted.us < back.us):
        # Its own log lists it as a member as soon as its corosync starts, even while it is alone.
        is_still_missed = loss.end is None or booted.us < loss.end.us
        return "restarted", loss.end if is_still_missed else back
    if any(_is_unlogged_boot_between(run, lost.us - MINUTE, back) for run in runs):
        return "restarted", back
    return "", loss.end


def _is_unlogged_boot_between(run: Interval, since_us: int, until: Instant | None) -> bool:
    """Return whether a boot that no log contains began between `since_us` and `until`, which may be open.

    `run` is derived from an uptime in command output and starts at that boot.
    """
    if run.fields["logged"] != "no" or run.start is None:
        return False
    return since_us <= run.start.us and (until is None or run.start.us < until.us)


def _losses(view: TimelineIndex, node: str, leaves: Mapping[str, SortedTimes]) -> Iterator[tuple[Instant, Interval]]:
    """Yield each loss of a peer that one node logged, with its time.

    A loss also ends when the node's own corosync stops, because the node observes nothing after that.
    """
    ends = corosync_stops(view, node)
    windows = inquorate_spans(view, node)
    is_quorum_logged = logs_quorum(view, node)
    for ring, losses in losses_by_ring(ring_memberships(view, node), node):
        if is_quorum_logged or setup_of(view).votes(ring.at).or_else(Cluster()).quorum is not None:
            side = "inquorate" if windows.at((ring.settled or ring.at).us + SECOND) else "quorate"
        else:
            # Without quorum data, the observer is presumed quorate if it lost one peer or at most half of the nodes.
            side = "quorate" if len(ring.departed) <= max(1, len(ring.members)) else "unknown"
        for lost, returned in losses:
            end = min(filter(None, (ends.after(ring.at.us), returned)), default=None)
            fields = {"manner": _manner_of_leave(ring, lost, leaves), "seen_by": node, "side": side}
            # This peer was down for good, so its loss is real even though it left the observer without quorum.
            if ring.at.us >= nodes_never_back(view).get(lost, FOREVER_US):
                end, fields["side"] = None, "quorate"
            # The other lines list only the members that remain.
            lines = tuple(sorted(ring.evidence[:3], key=lambda line: "Members left" not in line.text))
            yield ring.at, Interval(f"node:{lost}", "unreachable", ring.at, end, fields, lines)


def _manner_of_leave(ring: RingMembership, lost: str, leaves: Mapping[str, SortedTimes]) -> str:
    """Return how a node left the membership: `clean`, `vanished` (without a leave message) or `unknown`."""
    if lost in leaves and leaves[lost].any_between(ring.at.us - MINUTE, ring.at.us + 5 * SECOND):
        return "clean"
    if lost in ring.failed:
        return "vanished"
    # Corosync lists the nodes that failed with each membership, so one that it does not list left cleanly.
    return "clean" if ring.by_corosync and ring.id else "unknown"


def pmxcfs_departures(view: TimelineIndex) -> dict[str, Interval]:
    """Return the open `without_pmxcfs` state of each such node, from the log of a peer.

    A node whose pmxcfs cannot write its database leaves only the group `dcdb`, so `.members` still shows it as online.
    """
    found: dict[str, Interval] = {}
    for peer in view.nodes:
        for node, state in _seen_by(view, peer):
            found.setdefault(node, state)
    return found


def _seen_by(view: TimelineIndex, peer: str) -> Iterator[tuple[str, Interval]]:
    """Yield the departures in the log of a peer whose later `pvecm status` still lists the node."""
    statuses = [dump for dump in view.snapshots_of(peer, "quorum_status") if dump.fields.get("quorate") == "yes"]
    status = statuses[-1] if statuses else None
    if status is None or status.at is None:
        return
    until = status.at.plus(-_RESTART_S)
    changes_us = [ring.at.us for ring in ring_memberships(view, peer) if ring.by_corosync]
    members = {view.resolve(row["nodeid"]): row for row in member_rows(status)}
    for node, (at, event) in _last_departures(view, peer, members).items():
        follows_corosync = any(change_us >= at.us - _SAME_CHANGE_US for change_us in changes_us)
        if node in members and not follows_corosync and at.us < until.us and view.covered(peer, at, until):
            lines = (*event.evidence[:1], *lines_of_rows(status, members[node]))
            yield node, Interval(f"node:{node}", "without_pmxcfs", at, None, {"logged": "yes"}, lines)


def _last_departures(view: TimelineIndex, peer: str, nodes: Iterable[str]) -> dict[str, tuple[Instant, Event]]:
    """Return the line in which each node left the database group, unless it has returned since."""
    departures: dict[str, tuple[Instant, Event]] = {}
    before = set(nodes)  # The log may begin with the departure.
    for at, event in view.dated_events(peer, "pmxcfs_members"):
        if event.fields.get("domain") != "dcdb":
            continue
        members = set(names_in(view, event.fields.get("members")))
        # A peer that is alone in the group has just started its own pmxcfs.
        departed = before - members if len(members) > 1 else set()
        departures = {node: last for node, last in departures.items() if node not in members}
        departures.update(dict.fromkeys(sorted(departed), (at, event)))
        before = members
    return departures


def track_announced_stops(view: TimelineIndex) -> tuple[Interval, ...]:
    """Return a `stop_announced` interval of `node:<n>` for each line that announces a stop of its corosync.

    Every member logs it with the ID of the node that stops.
    """
    return tuple(
        Interval(f"node:{view.resolve(event.fields['node'])}", "stop_announced", at, at, {}, event.evidence[:1])
        for at, event in view.events_of_all(ANNOUNCED)
        if "node" in event.fields
    )


def track_removed_nodes(view: TimelineIndex) -> tuple[Interval, ...]:
    """Return `node:<n>` removed for each node that has not joined again, as it does after a reinstallation.

    Nobody waits for the return of such a node, so its outage is over.
    """
    signs = sorted(_signs_of_removal(view), key=lambda sign: sign.start.us if sign.start else 0)
    joins = ((ring.at.us, name) for node in view.nodes for ring in ring_memberships(view, node) for name in ring.joined)
    last_join_us = {name: at_us for at_us, name in sorted(joins)} if signs else {}
    # A node that is still configured has been added again, or its removal failed.
    cluster = setup_of(view).votes(newest_time(view)).or_else(Cluster())
    members = {member.name for member in cluster.members} if cluster.is_from_corosync_conf else set()
    removals: dict[str, Interval] = {}
    for sign in signs:
        if sign.start and sign.start.us > last_join_us.get(sign.node, 0) and sign.node not in members:
            removals.setdefault(sign.node, sign)
    return tuple(removals.values())


def _signs_of_removal(view: TimelineIndex) -> Iterator[Interval]:
    """Yield each `pvecm delnode`, and each time that HA found a node missing from the configured members."""
    for at, event in view.events_of_all("change.node_removed", "crm_node_deleted", "crm_node_state_changed"):
        if event.fields.get("to", "gone") == "gone":
            node = view.resolve(event.fields.get("node", ""))
            yield Interval(f"node:{node}", "removed", at, None, evidence=event.evidence[:1])
    for dump in view.dumps("manager_status"):
        for row in dump.rows:
            if row.get("type") == "node" and row.get("status") == "gone":
                node = view.resolve(row.get("name", ""))
                yield Interval(f"node:{node}", "removed", dump.at, None, evidence=lines_of_rows(dump, row))
