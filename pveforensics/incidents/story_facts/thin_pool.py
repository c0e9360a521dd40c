"""The facts of a full LVM thin pool: its size, who filled it, and what the kernel did with further writes."""

import re
from collections.abc import Iterator, Mapping
from typing import NamedTuple

from pveforensics.bundle.limits import MIB, size_words
from pveforensics.history.storage.thin_provisioning import find_first_warning, find_grown_guest, overcommitment_of_pool
from pveforensics.incidents.circumstances.story_context import (
    StoryContext,
    StoryFact,
    StoryFacts,
    first_event,
)
from pveforensics.index.evidence import lines_of_rows
from pveforensics.metrics.samples import MetricSubject
from pveforensics.model import Snapshot
from pveforensics.model.wording import count_words
from pveforensics.setup.dependencies.disks import name_thin_pool
from pveforensics.setup.parts import parse_mib

FACTS = {
    "pool": "The name of the pool, such as `pve/data`.",
    "size": "The size of the pool when it was full.",
    "disks": "The number of guest disks in the pool, if together they are larger than the pool.",
    "provisioned": "The total size of these disks.",
    "largest": "The guest that uses more than half of the pool.",
    "largest_share": "How much of the pool that guest uses.",
    "writer": "The guest that did nearly all writing in the hour before.",
    "warning": "The usage in percent and the time of the first warning that led up to it.",
    "group_free": "The free space of the volume group.",
    "queued": "The time from which the kernel queued writes.",
    "rejected": "The time from which the kernel rejected writes.",
}

_GUEST_DISK = re.compile(r"vm-(?P<vmid>\d+)-disk-\d+")
_POOL_AND_USAGE = re.compile(r"(?P<pool>\S+)(?:\s+(?P<percent>\d{1,3}[.,]\d+))?")


class _ThinVolume(NamedTuple):
    vmid: str
    size_mib: int
    used_mib: float
    row: Mapping[str, str]


def find_facts(context: StoryContext) -> StoryFacts:
    """Return the facts. The listings describe the failure only while it lasts, because the repair changes the sizes."""
    node = context.only_node
    if not node or len(context.group) > 1:
        return {}
    switches = context.cited_events("storage.thin_full")
    times = {
        "queued": first_event(event for event in switches if event.fields.get("mode") == "queue IO"),
        "rejected": first_event(event for event in switches if event.fields.get("mode") == "error IO"),
    }
    pool = name_thin_pool(context.view, node, context.fields_of("store"))
    facts = {**times, **_describe_lead_up(context, node, pool)}
    listings = context.view.snapshots_of(node, "lvs")
    if not listings or context.finding.id not in context.index.ongoing:
        return facts
    return {**facts, **_measure_pool(context, listings[-1], pool), "group_free": _free_space(context, node, pool)}


def _describe_lead_up(context: StoryContext, node: str, pool: str) -> StoryFacts:
    view, at = context.view, context.finding.start
    if at is None or not pool:
        return {}
    storage = MetricSubject("storage", context.fields_of("store").get("storage", ""), node)
    facts = {"pool": StoryFact(pool)}
    if found := overcommitment_of_pool(view, storage, at):
        facts["size"] = StoryFact(found.size, found.evidence)
        facts["disks"] = StoryFact(count_words(found.user_count, "guest disk"))
        facts["provisioned"] = StoryFact(found.promised)
    if grown := find_grown_guest(view, storage, at):
        guest, sample = grown
        facts["writer"] = StoryFact(context.name_guests([guest]).value, (sample,))
    if warning := find_first_warning(view, node, pool, at):
        facts["warning"] = StoryFact(warning.fields["percent"].partition(".")[0], warning.evidence[:1], warning.at)
    return facts


def _measure_pool(context: StoryContext, listing: Snapshot, pool: str) -> StoryFacts:
    row = next((row for row in listing.rows if f"{row['vg']}/{row['lv']}" == pool), None)
    if row is None or not (size_mib := parse_mib(row["size"])):
        return {}
    facts = {"pool": StoryFact(pool), "size": StoryFact(size_words(size_mib * MIB), lines_of_rows(listing, row))}
    volumes = list(_volumes_in(listing, pool))
    provisioned_mib = sum(volume.size_mib for volume in volumes)
    if provisioned_mib <= size_mib:
        return facts
    facts["disks"] = StoryFact(count_words(len(volumes), "guest disk"))
    facts["provisioned"] = StoryFact(size_words(provisioned_mib * MIB))
    largest = max(volumes, key=lambda volume: volume.used_mib)
    percent = round(100 * largest.used_mib / size_mib)
    if percent > 50 and (guest := context.configuration.guest_of(largest.vmid)):
        facts["largest"] = context.name_guests([guest.sid])
        facts["largest_share"] = StoryFact(
            "all" if percent >= 100 else f"{percent}%", lines_of_rows(listing, largest.row)
        )
    return facts


def _volumes_in(listing: Snapshot, pool: str) -> Iterator[_ThinVolume]:
    """Yield the guest disks of a pool. A clone counts as empty, because its usage includes the blocks of its origin."""
    for row in listing.rows:
        disk = _GUEST_DISK.fullmatch(row["lv"])
        usage = _POOL_AND_USAGE.match(row.get("rest", ""))
        if disk and usage and f"{row['vg']}/{usage['pool']}" == pool:
            size_mib = parse_mib(row["size"])
            percent = float((usage["percent"] or "0").replace(",", "."))
            yield _ThinVolume(disk["vmid"], size_mib, size_mib * percent / 100, row)


def _free_space(context: StoryContext, node: str, pool: str) -> StoryFact | None:
    listings = context.view.snapshots_of(node, "pvs")
    if not listings:
        return None
    rows = [row for row in listings[-1].rows if pool.startswith(f"{row['vg']}/")]
    free_mib = sum(parse_mib(row["free"]) for row in rows)
    return StoryFact(size_words(free_mib * MIB), lines_of_rows(listings[-1], *rows)) if free_mib else None
