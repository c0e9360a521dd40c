"""Finds what a repaired storage failure has left: file systems and guests to check, and space that will run out."""

import math
from collections.abc import Iterator, Sequence
from itertools import pairwise, takewhile

from pveforensics.advice.needs import Need
from pveforensics.advice.placeholders import RepairFacts
from pveforensics.advice.states.context import StateContext
from pveforensics.advice.states.failed_writes import unchecked_guests
from pveforensics.advice.states.storage_facts import name_on_node
from pveforensics.index.evidence import whole_number
from pveforensics.metrics.samples import MetricSubject, Quantity
from pveforensics.model import Finding, StepMatch, join_names
from pveforensics.model.wording import count_words
from pveforensics.setup.dependencies.listings import listing_of
from pveforensics.setup.parts import Storage
from pveforensics.timebase import FOREVER_US, Instant

_CHECKS = {
    "yes": "leftover-file-system-errors",
    "xfs": "leftover-xfs-corruption",
    "lost_writes": "leftover-lost-writes",
}
"""The procedure for each value of the field `unchecked`."""
_NEARLY_FULL_PERCENT = 90
_FEWEST_SAMPLES = 10
_TREND_S = 6 * 3600
_WARNING_HOURS = 48
"""A trend of a few hours says nothing about a longer time."""


def find_storage_leftovers(context: StateContext) -> Iterator[Need]:
    """Yield a need for each file system and storage whose last failure is over, but has left work."""
    failures = (each for each in context.case.findings if each.class_ in ("storage_failure", "resource_exhaustion"))
    matched = ((match.first, failure) for failure in failures for match in failure.facts)
    in_order = sorted(matched, key=lambda pair: pair[0].start.us if pair[0].start else FOREVER_US)
    latest = {(fault.node, _name_of(fault), _is_lack_of_space(fault)): (fault, each) for fault, each in in_order}
    with_own_fault = {fault.fields.get("owner") for fault, _ in latest.values()}
    for fault, failure in latest.values():
        if not context.gate.is_shown_working(failure):
            continue
        if fault.fields.get("unchecked"):
            yield _check_of_file_system(context, fault, failure)
        elif _is_lack_of_space(fault):
            yield from _low_space(context, fault, failure)
        for guest in unchecked_guests(context, fault):
            if guest not in with_own_fault:
                facts = {**context.guest_facts(guest), "is_vm": guest.startswith("vm:")}
                yield Need("leftover-failed-writes", guest, facts, (failure,))


def _is_lack_of_space(fault: StepMatch) -> bool:
    return fault.fields.get("how") == "full" or _is_of_root(fault)


def _is_of_root(fault: StepMatch) -> bool:
    return fault.subject.startswith(("filesystem:root@", "filesystem:/var@"))


def _name_of(fault: StepMatch) -> str:
    fields = fault.fields
    if _is_of_root(fault):
        return "the root file system"
    if "listed_as" in fields:
        return fields["owner"] or fields["mount"] or f"/dev/{fields['listed_as'] or fields['dev']}"
    return f"storage {fields.get('storage')}"


def _check_of_file_system(context: StateContext, fault: StepMatch, failure: Finding) -> Need:
    owner, name = fault.fields["owner"], _name_of(fault)
    guest = context.configuration.guests.get(owner)
    vmid = owner.removeprefix("ct:") if owner.startswith("ct:") else ""
    disks = guest.disks if guest and vmid else ()
    keys = {f"{disk.storage}:{disk.volume}": disk.key for disk in disks if disk.holds_data and not disk.is_subvolume}
    volumes = [fault.fields["volume"]] if fault.fields["volume"] in keys else list(keys)
    # Without options, `pct fsck` checks only the root disk, and skips a file system that is marked clean.
    checks = [f"`pct fsck {vmid} --device {keys[volume]} --force 1`" for volume in volumes]
    facts: RepairFacts = {
        **(context.guest_facts(owner) if vmid else {}),
        "name": name,
        "node": guest.node if guest else fault.node,
        "vmid": vmid,
        "volumes": volumes,
        **_split_by_access(context, volumes),
        "checks": join_names(checks, None) or f"`pct fsck {vmid} --force 1` with `--device` for each of its volumes",
    }
    return Need(_CHECKS[fault.fields["unchecked"]], name, facts, (failure,))


def _split_by_access(context: StateContext, volumes: Sequence[str]) -> RepairFacts:
    """Return the volumes that have a path, and the RBD images, for which `pvesm path` can return an address instead."""
    with_path, images = [], []
    for volume in volumes:
        name, _, image = volume.partition(":")
        storage = context.configuration.storage(name)
        if storage is not None and storage.type == "rbd":
            images.append(_place_of_image(storage, image))
        else:
            with_path.append(volume)
    return {"volumes_with_path": with_path, "ceph_images": images}


def _place_of_image(storage: Storage, volume: str) -> str:
    """Return the end of the path under which an RBD image is mapped. Its name is unique only within its pool."""
    image = volume.rpartition("/")[2]  # The name of a linked clone follows that of its base image.
    parts = (storage.options.get("pool", "rbd"), storage.options.get("namespace", ""), image)
    return "/".join(filter(None, parts))


def _low_space(context: StateContext, fault: StepMatch, failure: Finding) -> Iterator[Need]:
    node, storage = fault.node, fault.fields.get("storage", "")
    if _is_of_root(fault):
        row, subject = listing_of(context.view, node, "df", "mount").rows.get("/"), MetricSubject("node", node)
    else:
        row = listing_of(context.view, node, "pvesm_status", "storage").rows.get(storage)
        subject = MetricSubject("storage", storage, node)
    # It is normal for all space of a volume group to be allocated.
    if row is None or row.source.at is None or row["type"] == "lvm":
        return
    percent = whole_number(row["percent"].rstrip("%").partition(".")[0])
    hours = _hours_until_full(context, subject, row.source.at)
    high_percent = str(percent) if percent >= _NEARLY_FULL_PERCENT else ""
    if hours or high_percent:
        name = _name_of(fault)
        time_left = count_words(hours, "hour") if hours else ""
        facts: RepairFacts = {
            "name": name,
            "node": node,
            "percent": str(percent),
            "high_percent": high_percent,
            "time_left": time_left,
        }
        yield Need("leftover-low-space", name_on_node(name, node), facts, (failure,))


def _hours_until_full(context: StateContext, subject: MetricSubject, now: Instant) -> int:
    """Return when the growth since space was last freed will use up the rest, or 0 unless it is steady and fast."""
    samples = context.view.timeline.metric_store.samples(subject, now.plus(-_TREND_S), None)
    usage = [(sample.at, percent) for sample in samples if (percent := sample.percent(Quantity.DISK_USED))]
    changes = (later - earlier for (_, later), (_, earlier) in pairwise(reversed(usage)))
    rises = list(takewhile(lambda change: change >= 0, changes))
    growth = sum(rises)
    # A single jump, such as a restore, is no trend.
    if len(rises) < _FEWEST_SAMPLES or max(rises) >= growth * 2 / 3:
        return 0
    (since, _), (until, percent) = usage[-len(rises) - 1], usage[-1]
    hours = (100 - percent) / growth * until.seconds_since(since) / 3600
    return math.ceil(hours) if hours <= _WARNING_HOURS else 0
