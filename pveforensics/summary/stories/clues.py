"""Tells the facts that narrow down why something failed or stayed down, where no line states that."""

from collections.abc import Iterator

from pveforensics.history.storage.sampled_storages import find_exhaustion
from pveforensics.history.storage.storage_signs import STORAGE_EVENTS, may_be_storage_trouble
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.failures import (
    failure_time,
    is_orderly_shutdown,
    lacks_path_in_hook,
    lines_of,
    quoted_reason,
)
from pveforensics.incidents.notable import find_guest_stops_of_round
from pveforensics.incidents.record import AssessedIncident
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.metrics.samples import MetricSample, MetricSubject, Quantity
from pveforensics.model import CauseBasis, Finding, NarrativeRole, NarrativeTopic, cite_sample
from pveforensics.model.actions import Verb
from pveforensics.model.outages import Depth
from pveforensics.model.wording import list_guests, list_nodes
from pveforensics.setup.earlier.storages import storages_at
from pveforensics.summary.stories.statements import Statement
from pveforensics.summary.times import opening_time
from pveforensics.timebase import MINUTE, Instant


def tell_failed_hook(incident: AssessedIncident) -> Iterator[Statement]:
    """Yield in which hook the start of a container failed, or what its exit status means."""
    root = incident.cause.finding
    hooks = {match.first.fields.get("hook", "") for match in root.facts}
    if incident.cause.reason or len(hooks) != 1 or not (hook := hooks.pop()):
        return
    if quoted_reason(root):
        yield Statement(
            NarrativeRole.MECHANISM, f"This error came from a {hook} hook of the container.", lines_of([root])
        )
    elif lacks_path_in_hook(root) and not incident.trigger:
        text = "The exit status of that hook points to a missing path, such as the source of a bind mount."
        yield Statement(NarrativeRole.MECHANISM, text, lines_of([root]))


def tell_full_storage(index: CaseIndex, incident: AssessedIncident, view: TimelineIndex) -> Iterator[Statement]:
    """Yield that the storage of a guest had filled up when the guest failed without an error of its own."""
    root = incident.cause.finding
    at = failure_time(root)
    if at is None or not _is_unexplained_failure_of_guest(incident):
        return
    guest, node = root.guests[0], root.nodes[0]
    own = index.case.history.storages_at(guest, at)
    remark = f" It held a disk of {list_guests([guest])}." if own else ""
    # After a move of its disks, nothing shows where they had been.
    names = own or _find_storages_for_disks(view, guest, at)
    store = view.timeline.metric_store
    for storage in store.subjects("storage"):
        is_candidate = storage.node == node and storage.name in names
        full = find_exhaustion(store, storage, None, at) if is_candidate else None
        # A storage that was never seen with free space has not changed.
        if full and full.persists and full.last_free:
            since = full.first.at
            text = f"By {since.utc_words()}, storage {storage.name} on {node} had filled up.{remark}"
            yield Statement(NarrativeRole.MECHANISM, text, [cite_sample(full.first, Quantity.DISK_USED)], at=since)


def _find_storages_for_disks(view: TimelineIndex, guest: str, at: Instant) -> list[str]:
    """Return the storages that can have held the disks of a guest, as opposed to only backups or ISO images."""
    content = "images" if guest.startswith("vm:") else "rootdir"
    storages = storages_at(view, at).value or {}
    return [name for name, storage in storages.items() if content in storage.options.get("content", content)]


def _is_unexplained_failure_of_guest(incident: AssessedIncident) -> bool:
    root = incident.cause.finding
    is_open = incident.cause.basis is CauseBasis.UNKNOWN or root.rule == "guest-process-ended"
    is_of_one_guest = incident.view.depth is Depth.GUEST and len(root.guests) == len(root.nodes) == 1
    return is_open and is_of_one_guest and not (incident.trigger or quoted_reason(root))


def tell_unaffected_clients(incident: AssessedIncident, view: TimelineIndex) -> Iterator[Statement]:
    """Yield which other nodes kept using a storage that one node could not reach, and the test that follows from it."""
    root = incident.cause.finding
    if not _is_unexplained_loss_of_storage(root) or root.start is None or root.end is None:
        return
    node, name = root.nodes[0], root.storages[0]
    storage = (storages_at(view, root.start).value or {}).get(name)
    if storage is None or not storage.servers:
        return
    peers = [peer for peer in view.nodes if peer != node and storage.is_usable_on(peer)]
    samples = [_find_undisturbed_poll(view, peer, name, root.start, root.end) for peer in peers]
    if not samples or not all(samples):
        return
    lines = [cite_sample(sample, Quantity.DISK_USED) for sample in samples if sample]
    text = f"{list_nodes(peers)} also had storage {name} active, and logged no storage error during the outage."
    yield Statement(NarrativeRole.MECHANISM, text, lines, topic=NarrativeTopic.EXPLANATION)
    test = f"To determine the cause, check the network path from {node} to the storage server, and whether the server blocked {node}."
    yield Statement(NarrativeRole.UNKNOWN, test, topic=NarrativeTopic.NEXT_TEST)


def _is_unexplained_loss_of_storage(failure: Finding) -> bool:
    is_single = len(failure.nodes) == len(failure.storages) == 1
    return failure.rule == "storage-offline" and is_single and not failure.headline.because


def _find_undisturbed_poll(
    view: TimelineIndex, node: str, storage: str, start: Instant, end: Instant
) -> MetricSample | None:
    """Return a sample that a node took of a storage within a period, if its log covers that and has no storage error."""
    events = view.events_between(node, start.us - MINUTE, end.us + MINUTE, *STORAGE_EVENTS)
    if any(may_be_storage_trouble(event) for _, event in events) or not view.covered(node, start, end):
        return None
    samples = view.timeline.metric_store.samples(MetricSubject("storage", storage, node), start, end)
    within = (sample for sample in samples if start <= sample.start and sample.at <= end)
    return next((sample for sample in within if sample.percent(Quantity.DISK_USED) is not None), None)


def tell_stale_mount(index: CaseIndex, incident: AssessedIncident) -> Iterator[Statement]:
    """Yield that a share stayed unusable after its server was back, until somebody unmounted it.

    Proxmox VE looks at the mount only after the server has passed its check (pve-storage:src/PVE/Storage.pm).
    """
    root = incident.cause.finding
    steps = incident.response.steps if incident.response else ()
    if not any(step.action.verb is Verb.UNMOUNT and step.result.is_credited for step in steps):
        return
    cited = [(event.at, event) for event in index.events_cited_by(root) if event.at]
    last_offline = max((at for at, event in cited if event.kind == "storage.offline"), default=None)
    unusable = [(at, event) for at, event in cited if event.kind == "storage.unreachable"]
    if last_offline is None or not unusable:
        return
    at, first = min(unusable, key=lambda dated: dated[0])
    if at > last_offline:
        text = f"{opening_time(at)}, the server responded again, but the mount stayed unusable, likely because it was stale."
        yield Statement(NarrativeRole.MECHANISM, text, first.evidence, "stale", at, topic=NarrativeTopic.EXPLANATION)


def tell_left_out(index: CaseIndex, incident: AssessedIncident) -> Iterator[Statement]:
    """Yield which guests needed a manual start after a boot, unless that is the main failure."""
    is_reboot = is_orderly_shutdown(incident.view.head)
    stops = find_guest_stops_of_round(index, incident.view.group) if is_reboot else incident.guests
    late = [down for down in stops if "left_out" in down.interval.fields]
    guests = {down.guest for down in late}.difference(incident.view.head.guests)
    if not guests:
        return
    text = f"{list_guests(guests)} had to be started manually, because “Start at boot” was not enabled."
    lines = [line for down in late if down.guest in guests for line in down.interval.evidence[-1:]]
    yield Statement(NarrativeRole.MECHANISM, text, lines, "started manually", topic=NarrativeTopic.EXPLANATION)
