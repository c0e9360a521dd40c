"""Checks whether each HA guest would start on every node that HA may choose, and with which data.

It also identifies guests that HA has already moved to a node where they cannot run.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from functools import partial

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.history.guests.guest_changes import GuestChangeKind, guest_changes
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Evidence
from pveforensics.model.wording import name_guests
from pveforensics.outlook.placement.checks import (
    PlacementCheck,
    PlacementRow,
    check_guest,
    decisive_check,
    first_nodes_alike,
    is_portable,
    overall_check,
)
from pveforensics.outlook.placement.selection import HaTarget, ha_targets
from pveforensics.setup.collected.affinity import (
    affinity_of,
    are_all_targets_known,
    nodes_taken_by_others,
    possible_nodes,
)
from pveforensics.setup.collected.configuration import Configuration
from pveforensics.setup.parts import AffinityRule, Guest, HaResource, ReplicationJob
from pveforensics.timebase import Instant, duration_words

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
    """The result for one guest on one node.

    `verdict` is the worst of `all` checks of its disks and devices. `lower` lists the nodes that could start the guest
    but that HA does not try because of their lower priority.
    """

    guest: Guest
    node: str
    verdict: PlacementCheck
    all: tuple[PlacementCheck, ...] = ()
    first: bool = True
    lower: tuple[str, ...] = ()


def placements(
    configuration: Configuration, now: dict[str, Instant | None], most: int
) -> tuple[list[GuestPlacement], int]:
    """Return the placements of the guests that HA would restart on another node, and their total number.

    `now` maps each guest's own node to the time at which the age of replicas is measured. Once there are `most`
    placements, those of a guest that can start everywhere are only counted.
    """
    alike = first_nodes_alike(configuration, configuration.nodes)
    distinct_nodes = set(alike.values())
    judged: list[GuestPlacement] = []
    only_counted = 0
    for resource in configuration.resources or ():
        guest = configuration.guests.get(resource.sid)
        if guest is None or not resource.should_run or guest.template:
            continue
        is_full = len(judged) >= most
        if is_full and (count := _count_flawless_targets(configuration, resource, guest, distinct_nodes)):
            only_counted += count
        else:
            judged += _placements_of_guest(configuration, resource, guest, now.get(guest.node), alike)
    return judged, len(judged) + only_counted


def _count_flawless_targets(
    configuration: Configuration, resource: HaResource, guest: Guest, distinct_nodes: Iterable[str]
) -> int:
    """Return the number of nodes that HA may choose for a guest, or 0 if they have to be judged one by one."""
    has_unknown_group = bool(resource.group) and affinity_of(configuration, resource) is None
    if has_unknown_group or nodes_taken_by_others(configuration, resource) or not is_portable(configuration, guest):
        return 0
    checks = (check for node in distinct_nodes for check in check_guest(configuration, guest, node, None))
    if any(check.verdict != "ok" for check in checks):
        return 0
    return len(possible_nodes(configuration, resource, guest.node))


def _placements_of_guest(
    configuration: Configuration, resource: HaResource, guest: Guest, now: Instant | None, alike: Mapping[str, str]
) -> Iterator[GuestPlacement]:
    """Yield, for each node that HA may choose for a guest, whether the guest would start there.

    If the guest's HA group is not defined in the bundle, the result is `unknown` for all other nodes. If its rules
    leave no node to try, a `start_fails` result is yielded for its own node.
    """
    bound = affinity_of(configuration, resource)
    if resource.group and bound is None:
        why = f"HA group {resource.group} is not defined in the bundle, so the nodes that HA may choose are unknown"
        unknown = PlacementCheck(
            PlacementRow.UNDETERMINED, "unknown", why, distinct_lines(resource.evidence), bad=False
        )
        yield from (GuestPlacement(guest, node, unknown) for node in configuration.nodes if node != guest.node)
        return
    lines = distinct_lines(resource.evidence, bound.evidence if bound is not None else None)
    targets = ha_targets(configuration, resource, guest.node)
    taken = nodes_taken_by_others(configuration, resource)
    if not any(target.first for target in targets) and _is_confined(configuration, bound, taken):
        why = _why_no_node_is_left(guest, bound, taken, has_lower_priorities=bool(targets))
        verdict = PlacementCheck(PlacementRow.NO_OTHER_NODE, "start_fails", why, lines)
        yield GuestPlacement(guest, guest.node, verdict, (verdict,))
    judge = partial(_judge_node, configuration, guest, bound, lines=lines, now=now)
    # The verdict on the node to which a guest has been moved says so, and therefore holds for no other.
    can_share = is_portable(configuration, guest) and not guest.landed
    yield from _with_untried_nodes(_judge_once(targets, judge, alike) if can_share else list(map(judge, targets)))


def _judge_once(
    targets: Iterable[HaTarget], judge: Callable[[HaTarget], GuestPlacement], alike: Mapping[str, str]
) -> list[GuestPlacement]:
    """Judge a portable guest on each target, unless it has already passed on a node that is alike."""
    passed: dict[str, GuestPlacement] = {}
    judged = []
    for target in targets:
        if same := passed.get(alike[target.node]):
            judged.append(replace(same, node=target.node, first=target.first))
            continue
        placement = judge(target)
        judged.append(placement)
        if placement.verdict.verdict == "ok":
            passed[alike[target.node]] = placement
    return judged


def _with_untried_nodes(placements: Sequence[GuestPlacement]) -> Sequence[GuestPlacement]:
    """If the start fails on all preferred nodes, add to each of them the lower-priority nodes where it would work."""
    if any(each.first and each.verdict.verdict != "start_fails" for each in placements):
        return placements
    untried = tuple(each.node for each in placements if not each.first and each.verdict.verdict in ("ok", "stale"))
    return [replace(each, lower=untried) if each.first else each for each in placements]


def _is_confined(configuration: Configuration, bound: AffinityRule | None, taken: Mapping[str, str]) -> bool:
    """Return whether rules explain the lack of a target, rather than nodes that are missing from the bundle."""
    return (bound is not None or bool(taken)) and are_all_targets_known(configuration, bound)


def _why_no_node_is_left(
    guest: Guest, bound: AffinityRule | None, taken: Mapping[str, str], *, has_lower_priorities: bool
) -> str:
    """Return the clause that explains why HA has no target. `taken` maps nodes to guests that must be kept apart."""
    rest = f"the guest stays down if {guest.node} fails"
    if taken:
        others = ", ".join(f"{name_guests(sid)} on {node}" for node, sid in sorted(taken.items()))
        apart = f"the guest must be kept apart from {others}"
        if has_lower_priorities:
            return f"{apart}, and HA does not try nodes of a lower priority, so {rest}"
        return f"{apart}, which leaves only {guest.node}, so {rest}"
    if bound is not None and bound.avoided:
        return f"{bound.id} excludes all other nodes, so {rest}"
    return f"{bound.id if bound is not None else 'the cluster'} allows only {guest.node}, so {rest}"


def _why_unlisted_node_is_possible(bound: AffinityRule, node: str) -> str:
    condition = "no other node is available" if bound.avoided else "all nodes listed there are down"
    return f"{bound.id} is not strict, so HA may choose {node} if {condition}"


def _judge_node(
    configuration: Configuration,
    guest: Guest,
    bound: AffinityRule | None,
    candidate: HaTarget,
    lines: tuple[Evidence, ...],
    now: Instant | None,
) -> GuestPlacement:
    """Check a guest on one node, and add the context of its HA rule and of any past move to the worst verdict.

    `bound` is the HA rule or group that ties the guest to nodes, and `lines` are its HA configuration lines. The
    explanation of the worst check is extended if the node is outside a rule that is not strict, if the replicas differ
    in age, or if HA has already moved the guest there (`landed`).
    """
    checks = check_guest(configuration, guest, candidate.node, now)
    worst = overall_check(checks)
    lacks_disk = worst.verdict == "start_fails" and worst.row in _DISK_IS_MISSING
    # The disk was never meant to be on a node outside the rule, so the fault is that the rule is not strict.
    if lacks_disk and not candidate.listed and bound is not None:
        why = f"{worst.why}; {_why_unlisted_node_is_possible(bound, candidate.node)}"
        worst = replace(worst, row=PlacementRow.UNRESTRICTED_GROUP, why=why)
    stale = [check for check in checks if check.verdict == "stale"]
    if worst.verdict == "stale" and len({check.age_s for check in stale}) > 1:
        ages = ", ".join(_describe_disk_age(check) for check in stale)
        worst = replace(worst, why=f"{worst.why} (the disks were last synced at different times: {ages})")
    if guest.landed == candidate.node:
        why = f"{worst.why}; HA moved {name_guests(guest.sid)} from {guest.node} to {candidate.node}"
        worst = replace(worst, why=why)
        lines = distinct_lines(guest.landing, *lines)
    worst = replace(worst, evidence=distinct_lines(*worst.evidence, *lines))
    return GuestPlacement(guest, candidate.node, worst, checks, candidate.first)


def _describe_disk_age(check: PlacementCheck) -> str:
    """Return the name of a replicated disk, followed by the age of its copy."""
    age = duration_words(check.age_s) if check.age_s is not None else "unknown"
    return f"{check.subject} {age}"


def move_stranded_guests_back(view: TimelineIndex, configuration: Configuration) -> Configuration:
    """Return the configuration with each stranded guest assigned to the node that has its disks.

    A guest is stranded if HA recovered it to a node where it cannot run properly. `landed` then names that node. For
    other recovered guests, `came_from` names the previous node.

    A recovery moves only the configuration (pve-ha-manager:src/PVE/HA/Env/PVE2.pm `steal_service`). Without this
    correction, the only good copy of a disk would be reported as a leftover on the old node.
    """
    guests = dict(configuration.guests)
    former_by_job: dict[ReplicationJob, ReplicationJob] = {}
    changes = guest_changes(view)
    last_start = {
        (change.guest, change.node): change.at for change in changes if change.what == GuestChangeKind.STARTED
    }
    last_recovery = {change.guest: change for change in changes if change.what == GuestChangeKind.RECOVERED}
    last_failure_us = _last_start_failures(view)
    for sid, recovery in sorted(last_recovery.items()):
        guest = guests.get(sid)
        # Only a guest that is still where HA recovered it to, and whose old node is still known, can be moved back.
        has_old_node = recovery.was != recovery.to and recovery.was in configuration.nodes
        if guest is None or guest.node != recovery.to or not has_old_node:
            continue
        moved_back = replace(guest, node=recovery.was, landed=recovery.to, landing=next(iter(recovery.evidence), None))
        former_jobs = {job: _job_before_move(job, guest, recovery.was) for job in configuration.jobs_of(guest.vmid)}
        before_move = _with_jobs_of_guest(configuration, guest, tuple(former_jobs.values()))
        check = decisive_check(check_guest(before_move, moved_back, recovery.to, recovery.at))
        has_failed = sid in last_failure_us and last_failure_us[sid] >= recovery.at.us
        has_started = (sid, recovery.to) in last_start and last_start[sid, recovery.to] >= recovery.at
        if _is_stranded(configuration, guest, check, has_failed=has_failed, has_started=has_started):
            guests[sid] = moved_back
            former_by_job |= former_jobs
        else:
            guests[sid] = replace(guest, came_from=recovery.was, landing=moved_back.landing)
    return replace(configuration, guests=guests, jobs=_replace_jobs(configuration.jobs, former_by_job))


def _replace_jobs(
    jobs: tuple[ReplicationJob, ...] | None, replacements: Mapping[ReplicationJob, ReplicationJob]
) -> tuple[ReplicationJob, ...] | None:
    return None if jobs is None else tuple(replacements.get(job, job) for job in jobs)


def _last_start_failures(view: TimelineIndex) -> dict[str, int]:
    """Return when HA last reported a failed start or the error state of each guest, in microseconds."""
    failures = view.events_of_all("ha_service_start_failed", "ha_service_error_state", "ha_service_in_error")
    times = group_by_key((event.fields.get("sid", ""), at.us) for at, event in failures)
    return {sid: max(times_us) for sid, times_us in times.items()}


def _job_before_move(job: ReplicationJob, guest: Guest, old_node: str) -> ReplicationJob:
    """Return a job of the guest with the direction that it had before the guest left its old node."""
    was_reversed = (job.source, job.target) == (guest.node, old_node)
    return replace(job, source=old_node, target=guest.node) if was_reversed else job


def _with_jobs_of_guest(configuration: Configuration, guest: Guest, jobs: tuple[ReplicationJob, ...]) -> Configuration:
    """Return a configuration with only these jobs and the guest's replication states, which is quick to index."""
    known_jobs = None if configuration.jobs is None else jobs
    return replace(configuration, jobs=known_jobs, syncs=configuration.syncs_of(guest.vmid))


def _is_stranded(
    configuration: Configuration, guest: Guest, check: PlacementCheck | None, *, has_failed: bool, has_started: bool
) -> bool:
    """Return whether a guest that HA recovered cannot run properly on its new node.

    `check` is the worst result of checking its disks and devices on that node, or None if there was nothing to check.
    If HA logged a failed start (`has_failed`), any prediction of a failed start or wrong data suffices. Otherwise a
    failed start must be predicted with high confidence, and neither a logged start nor one of its disks on the node
    may contradict it.
    """
    if check is None:
        return False
    if has_failed:
        return check.verdict in ("start_fails", "wrong_data")
    has_disk = any(configuration.holds(guest.node, disk) for disk in guest.disks)
    return check.verdict == "start_fails" and check.sure >= 0.9 and not has_started and not has_disk
