"""Offers the replicas of the guests whose pool was destroyed, because they are usually newer than any backup.

A run fails on its source before it reaches the target (pve-guest-common:src/PVE/Replication.pm).
"""

from collections.abc import Sequence

from msgspec.structs import replace

from pveforensics.advice.needs import Need
from pveforensics.advice.placeholders import RepairFacts
from pveforensics.advice.states.context import StateContext
from pveforensics.model.wording import sort_names
from pveforensics.setup.collected.configuration import Configuration
from pveforensics.setup.dated import setup_of
from pveforensics.setup.parts import Guest

_DESTROYED = "destroyed-storage"
_FAILING_JOBS = ("failing-replication", "failing-replication-undecided")


def offer_replicas(needs: Sequence[Need], context: StateContext) -> list[Need]:
    """Return the needs. That of a destroyed storage takes over the guests that have a replica, and their failing jobs."""
    remaining = {need: need for need in needs}
    for loss in (need for need in needs if need.procedure == _DESTROYED):
        informed = _with_replicas(loss, context)
        jobs = [need for need in remaining if _is_failing_job_of(need, informed.settles)]
        findings = [finding for need in (loss, *jobs) for finding in need.findings]
        remaining[loss] = replace(informed, findings=findings)
        for need in jobs:
            del remaining[need]
    return list(remaining.values())


def _is_failing_job_of(need: Need, guests: Sequence[str]) -> bool:
    return need.procedure in _FAILING_JOBS and any(guest in guests for guest in need.guests)


def _with_replicas(loss: Need, context: StateContext) -> Need:
    """Return the need of a destroyed storage with the guests that it starts on a replica, and those to restore."""
    guests = sort_names(str(loss.facts.get("loss.fields.guests", "")).split())
    candidates = guests if loss.facts["loss.fields.type"] == "zfsremove" else []
    node = str(loss.facts["node"])
    replicas = {guest: replica for guest in candidates if (replica := _find_replica(context, guest, node))}
    facts: RepairFacts = {
        **loss.facts,
        "replicas": list(replicas.values()),
        "replicated": list(replicas),
        "to_restore": [context.guest_facts(guest) for guest in guests if guest not in replicas],
    }
    return replace(loss, facts=facts, guests=sort_names({*loss.guests, *replicas}), settles=list(replicas))


def _find_replica(context: StateContext, sid: str, node: str) -> RepairFacts | None:
    """Return the facts of the newest replica from which a guest that is still on `node` can start."""
    configuration = context.configuration
    guest = configuration.guests.get(sid)
    if guest is None or guest.node != node:
        return None
    jobs = [job for job in configuration.jobs_of(guest.vmid) if job.target != node]
    complete = [job for job in jobs if _may_have_all_disks(configuration, guest, job.target)]
    if not complete:
        return None
    runs = {job.id: max(setup_of(context.view).successful_runs(job.id), default=None) for job in complete}
    newest = max(complete, key=lambda job: run.us if (run := runs[job.id]) else 0)
    synced = runs[newest.id]
    return {
        **context.guest_facts(sid),
        "target": newest.target,
        "synced_at": synced.utc_words() if synced else "",
    }


def _may_have_all_disks(configuration: Configuration, guest: Guest, target: str) -> bool:
    for disk in (disk for disk in guest.disks if disk.holds_data):
        storage = configuration.storage(disk.storage)
        is_shared = storage is not None and storage.shared
        is_replicated = disk.replicated and bool(configuration.dataset(disk))
        if not is_shared and (not is_replicated or configuration.holds(target, disk) is False):
            return False
    return True
