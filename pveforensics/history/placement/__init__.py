"""For each guest under HA and each node that HA may choose: would it start there, and with which data; and guests that HA moved in vain."""

from collections.abc import Iterator, Mapping

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.history.by_node import sort_times_by_name
from pveforensics.history.estate import AffinityRule, Estate, Guest, HaResource
from pveforensics.history.estate.affinity import HaTarget, affinity_of, ha_targets, nodes_taken_by_others
from pveforensics.history.evidence import distinct_lines
from pveforensics.history.placement.checks import PlacementCheck, check_guest, decisive_check
from pveforensics.history.timeline_index import TimelineIndex
from pveforensics.history.trackers.guest_changes import guest_changes
from pveforensics.model import Evidence
from pveforensics.timebase import Instant, duration_words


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
        why = f"group {resource.group} of {guest.sid} is defined in no file of the bundle: which nodes HA may choose is not known"
        for node in estate.nodes:
            if node != guest.node:
                yield GuestPlacement(
                    guest, node, PlacementCheck(0, "unknown", why, distinct_lines(resource.evidence), bad=False)
                )
        return
    lines = distinct_lines(resource.evidence, bound.evidence if bound is not None else None)
    chosen, taken = ha_targets(estate, resource, guest.node), nodes_taken_by_others(estate, resource)
    if not chosen and (bound is not None or taken):
        verdict = PlacementCheck(26, "start_fails", _why_no_node_is_left(guest, bound, taken), lines)
        yield GuestPlacement(guest, guest.node, verdict, (verdict,))
    places = [_judge_node(estate, guest, bound, each, lines, now) for each in chosen]
    could = tuple(target.node for target in places if not target.first and target.verdict.verdict in ("ok", "stale"))
    blocked = all(target.verdict.verdict == "start_fails" for target in places if target.first)
    yield from (replace(target, lower=could) if blocked and target.first else target for target in places)


def _why_no_node_is_left(guest: Guest, bound: AffinityRule | None, taken: Mapping[str, str]) -> str:
    rest = "if that is lost, the guest stays down until it is back"
    if taken:
        others = ", ".join(f"{sid} on {node}" for node, sid in sorted(taken.items()))
        return f"{guest.sid} must not run beside {others}, and no node is left but {guest.node}: {rest}"
    return f"{bound.id if bound is not None else 'the cluster'} allows no other node than {guest.node}: {rest}"


def _judge_node(
    estate: Estate,
    guest: Guest,
    bound: AffinityRule | None,
    candidate: HaTarget,
    lines: tuple[Evidence, ...],
    now: Instant | None,
) -> GuestPlacement:
    every = check_guest(estate, guest, candidate.node, now)
    top = decisive_check(every) or PlacementCheck(1, "ok", "nothing of the guest is tied to a node")
    # rows that tell of a disk that the node does not have
    if top.verdict == "start_fails" and top.row in {5, 6, 7, 9, 12} and not candidate.listed and bound is not None:
        why = f"{bound.id} does not restrict the guest, so HA may choose {candidate.node} when all its nodes are down; {top.why}"
        top = replace(top, row=27, why=why)
    stale = [each for each in every if each.verdict == "stale"]
    if top.verdict == "stale" and len({each.age_s for each in stale}) > 1:
        ages = (
            f"{each.subject} {duration_words(each.age_s) if each.age_s is not None else 'not known'}" for each in stale
        )
        top = replace(top, why=f"{top.why} (the disks are of different times: {', '.join(ages)})")
    if guest.landed == candidate.node:
        top = replace(top, why=f"HA moved {guest.sid} there from {guest.node}; {top.why}")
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
