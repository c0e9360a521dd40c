"""For each guest under HA and each node that HA may choose: would it start there, and with which data; and guests that HA moved in vain."""

from collections.abc import Iterator, Mapping

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.history.by_node import sort_times_by_name
from pveforensics.history.estate import AffinityRule, Estate, Guest, HaResource
from pveforensics.history.estate.affinity import (
    HaTarget,
    affinity_of,
    are_all_targets_known,
    ha_targets,
    nodes_taken_by_others,
)
from pveforensics.history.evidence import distinct_lines
from pveforensics.history.placement.checks import PlacementCheck, PlacementRow, check_guest, decisive_check
from pveforensics.history.timeline_index import TimelineIndex
from pveforensics.history.trackers.guest_changes import guest_changes
from pveforensics.model import Evidence
from pveforensics.timebase import Instant, duration_words
from pveforensics.wording import name_guests

_DISK_IS_MISSING = frozenset(
    {
        PlacementRow.REPLICATION_BROKEN,
        PlacementRow.REPLICATED_ELSEWHERE,
        PlacementRow.NOT_REPLICATED,
        PlacementRow.LOCAL_STORAGE,
        PlacementRow.EXCLUDED_FROM_REPLICATION,
    }
)


class GuestPlacement(Struct, frozen=True):
    """One guest on one node. `all` are the verdicts of its disks and devices, `lower` nodes of lower classes that could start it but are not tried."""

    guest: Guest
    node: str
    verdict: PlacementCheck
    all: tuple[PlacementCheck, ...] = ()
    first: bool = True
    lower: tuple[str, ...] = ()


def placements(estate: Estate, now: dict[str, Instant | None]) -> Iterator[GuestPlacement]:
    """The places of all guests that HA starts elsewhere; `now` gives for each home node when the age of copies is counted."""
    for resource in estate.resources or ():
        guest = estate.guests.get(resource.sid)
        if guest is not None and resource.should_run and not guest.template:
            yield from _of_guest(estate, resource, guest, now.get(guest.node))


def _of_guest(estate: Estate, resource: HaResource, guest: Guest, now: Instant | None) -> Iterator[GuestPlacement]:
    bound = affinity_of(estate, resource)
    if resource.group and bound is None:
        why = f"HA group {resource.group} is not defined in the bundle, so the nodes that HA may choose are unknown"
        for node in estate.nodes:
            if node != guest.node:
                yield GuestPlacement(
                    guest,
                    node,
                    PlacementCheck(
                        PlacementRow.UNDETERMINED, "unknown", why, distinct_lines(resource.evidence), bad=False
                    ),
                )
        return
    lines = distinct_lines(resource.evidence, bound.evidence if bound is not None else None)
    chosen, taken = ha_targets(estate, resource, guest.node), nodes_taken_by_others(estate, resource)
    if not chosen and _is_confined(estate, bound, taken):
        verdict = PlacementCheck(
            PlacementRow.NO_OTHER_NODE, "start_fails", _why_no_node_is_left(guest, bound, taken), lines
        )
        yield GuestPlacement(guest, guest.node, verdict, (verdict,))
    places = [_judge_node(estate, guest, bound, each, lines, now) for each in chosen]
    could = tuple(target.node for target in places if not target.first and target.verdict.verdict in ("ok", "stale"))
    blocked = all(target.verdict.verdict == "start_fails" for target in places if target.first)
    yield from (replace(target, lower=could) if blocked and target.first else target for target in places)


def _is_confined(estate: Estate, bound: AffinityRule | None, taken: Mapping[str, str]) -> bool:
    """Return whether rules explain the lack of a target, rather than nodes that are missing from the bundle."""
    return (bound is not None or bool(taken)) and are_all_targets_known(estate, bound)


def _why_no_node_is_left(guest: Guest, bound: AffinityRule | None, taken: Mapping[str, str]) -> str:
    rest = f"the guest stays down if {guest.node} fails"
    if taken:
        others = ", ".join(f"{name_guests(sid)} on {node}" for node, sid in sorted(taken.items()))
        return f"the guest must be kept apart from {others}, which leaves only {guest.node}, so {rest}"
    if bound is not None and bound.avoided:
        return f"{bound.id} excludes all other nodes, so {rest}"
    return f"{bound.id if bound is not None else 'the cluster'} allows only {guest.node}, so {rest}"


def _why_unlisted_node_is_possible(bound: AffinityRule, node: str) -> str:
    condition = "no other node is available" if bound.avoided else "all nodes listed there are down"
    return f"{bound.id} is not strict, so HA may choose {node} if {condition}"


def _judge_node(
    estate: Estate,
    guest: Guest,
    bound: AffinityRule | None,
    candidate: HaTarget,
    lines: tuple[Evidence, ...],
    now: Instant | None,
) -> GuestPlacement:
    every = check_guest(estate, guest, candidate.node, now)
    top = decisive_check(every) or PlacementCheck(
        PlacementRow.SHARED_STORAGE, "ok", "the guest does not depend on any local resources"
    )
    if top.verdict == "start_fails" and top.row in _DISK_IS_MISSING and not candidate.listed and bound is not None:
        why = f"{top.why}; {_why_unlisted_node_is_possible(bound, candidate.node)}"
        top = replace(top, row=PlacementRow.UNRESTRICTED_GROUP, why=why)
    stale = [each for each in every if each.verdict == "stale"]
    if top.verdict == "stale" and len({each.age_s for each in stale}) > 1:
        ages = (
            f"{each.subject} {duration_words(each.age_s) if each.age_s is not None else 'unknown'}" for each in stale
        )
        top = replace(top, why=f"{top.why} (the disks were last synced at different times: {', '.join(ages)})")
    if guest.landed == candidate.node:
        top = replace(top, why=f"{top.why}; HA moved {name_guests(guest.sid)} from {guest.node} to {candidate.node}")
        lines = distinct_lines(guest.landing, *lines)
    return GuestPlacement(
        guest, candidate.node, replace(top, evidence=distinct_lines(*top.evidence, *lines)), every, candidate.first
    )


def move_stranded_guests_back(view: TimelineIndex, estate: Estate) -> Estate:
    """The estate in which each guest that was moved in vain is where its disks are, with `landed` naming the node that it was moved to.

    A recovery moves the configuration and nothing else (pve-ha-manager:src/PVE/HA/Env/PVE2.pm `steal_service`). Seen from the new node
    the disks would seem to be missing on the old one, and the only good copy would pass for a forgotten one. Of a guest that runs where it was
    moved to, `came_from` names the node before.
    """
    guests, jobs, changes = dict(estate.guests), estate.jobs, guest_changes(view)
    started = {(word.guest, word.node): word.at for word in changes if word.what == "started"}
    failures = view.events_of_all("ha_service_start_failed", "ha_service_error_state", "ha_service_in_error")
    failed = sort_times_by_name((event.fields.get("sid", ""), at) for at, event in failures)
    for sid, move in sorted({word.guest: word for word in changes if word.what == "recovered"}.items()):
        guest = guests.get(sid)
        if guest is None or guest.node != move.to or move.was == move.to or move.was not in estate.nodes:
            continue
        moved = replace(guest, node=move.was, landed=move.to, landing=next(iter(move.evidence), None))
        # its jobs as they ran from its old node
        runs_back = [job for job in jobs or () if (job.vmid, job.target, job.source) == (guest.vmid, move.was, move.to)]
        turned = jobs and tuple(
            replace(job, target=move.to, source=move.was) if job in runs_back else job for job in jobs
        )
        found = decisive_check(check_guest(replace(estate, jobs=turned), moved, move.to, move.at))
        has_failed = sid in failed and failed[sid].after(move.at.us - 1) is not None
        runs = (sid, move.to) in started and started[sid, move.to] >= move.at
        is_listed = any(estate.holds(move.to, disk) for disk in guest.disks)
        # a verdict that only says that something may be missing has to be borne out by a start that failed
        is_sure = (
            found is not None and found.verdict == "start_fails" and found.sure >= 0.9 and not runs and not is_listed
        )
        if is_sure or (has_failed and found is not None and found.verdict in ("start_fails", "wrong_data")):
            guests[sid], jobs = moved, turned
        else:
            guests[sid] = replace(guest, came_from=move.was, landing=moved.landing)
    return replace(estate, guests=guests, jobs=jobs)
