"""The facts about a guest that HA could not start."""

from collections.abc import Sequence

from pveforensics.incidents.circumstances.story_context import ErrorToQuote, StoryContext, StoryFact, StoryFacts
from pveforensics.model import Finding, Interval, join_names
from pveforensics.timebase import HOUR, MINUTE, SECOND, Instant

FACTS = {
    "moved": "The time at which HA recovered the only guest from a fenced node.",
    "source": "That fenced node.",
    "target": "The node to which HA moved the guest.",
    "start_failed": "The node and the time of the first failed start.",
    "start_error": "The error of that start in quotation marks.",
    "retry_failed": "The other node on which HA last tried in vain, with the time of that failure.",
    "local_storage": "The storage of a disk that the configuration shows to be unavailable on other nodes.",
    "replica_nodes": "The other nodes that have a replica of the guest's disks.",
    "replicated_to": "The targets of the guest's replication jobs, if HA moved it to another node.",
    "only_tried": "All nodes that HA logged as available for the guest, if they omit its replication targets.",
    "gave_up": "The time at which HA put the guest into the error state.",
    "restriction": "Why the HA configuration allows no other node, as a clause.",
}

_FAILED_STARTS = ("guest-start-failed", "container-start-failed", "start-fails", "ha-start-without-disk")


def find_facts(context: StoryContext) -> StoryFacts:
    """Return the steps that HA took for one guest."""
    guests = {guest for finding in context.group for guest in finding.guests}
    start = min((finding.start for finding in context.group if finding.start), default=None)
    if len(guests) != 1 or start is None:
        return {}
    guest = guests.pop()
    move = _find_move(context, guest, start)
    return {
        **move,
        **_find_first_start(context, guest, start),
        **_find_obstacles(context, guest, start),
        "replica_nodes": _find_replicas(context, guest),
        "replicated_to": _find_other_targets(context, guest, move),
        "only_tried": _find_available_nodes(context, guest, start),
        "gave_up": _find_error_state(context, guest, start),
    }


def _about(context: StoryContext, guest: str, *rules: str) -> list[Finding]:
    return [finding for finding in context.findings_of(*rules) if finding.guests == (guest,)]


def _find_move(context: StoryContext, guest: str, start: Instant) -> StoryFacts:
    moves = context.view.events_of_all_with("sid", guest, "ha_service_recovered")
    recent = [(at, move) for at, move in moves if -5 * SECOND <= start.us - at.us <= 10 * MINUTE]
    if not recent:
        return {}
    at, move = max(recent, key=lambda dated: dated[0])
    return {
        "moved": StoryFact(True, move.evidence, at),
        "source": move.fields.get("from"),
        "target": move.fields.get("to"),
    }


def _find_first_start(context: StoryContext, guest: str, start: Instant) -> StoryFacts:
    failures = _about(context, guest, *_FAILED_STARTS)
    cited = {line for failure in (*failures, *context.group) for line in failure.evidence}
    tasks = [task for task in _failed_starts(context, guest, start) if not cited.isdisjoint(task.evidence)]
    ends = [(task.end, task) for task in tasks if task.end]
    if not ends:
        return {}
    at, first = min(ends, key=lambda dated: dated[0])
    retried, last = max(ends, key=lambda dated: dated[0])
    error = first.fields.get("reason")
    return {
        "retry_failed": StoryFact(last.node, last.evidence, retried) if last.node != first.node else None,
        "start_failed": StoryFact(first.node, first.evidence, at, failures),
        "start_error": ErrorToQuote(error) if error else None,
    }


def _failed_starts(context: StoryContext, guest: str, start: Instant) -> Sequence[Interval]:
    kind, _, vmid = guest.partition(":")
    task = "vzstart" if kind == "ct" else "qmstart"
    by_node = (context.index.series(f"task:{task}:{vmid}@{node}", "failed") for node in context.index.nodes)
    failures = (failure for series in by_node for failure in series.starts.around(start, 10 * MINUTE))
    return [failure for failure in failures if failure.fields.get("started_by") == "ha"]


def _find_obstacles(context: StoryContext, guest: str, start: Instant) -> StoryFacts:
    facts: dict[str, StoryFact | None] = {}
    risks = [risk for risk in _about(context, guest, "no-disk-on-candidate") if not risk.accepted]
    for node in context.index.nodes:
        for placement in context.index.intervals(f"guest:{guest}@{node}", "placement"):
            fields = placement.fields
            if fields.get("about") == "nodes":
                facts["restriction"] = StoryFact(fields.get("why", ""), placement.evidence)
            elif fields.get("about") == "disk" and risks:
                storage = _storage_in_error(context, guest, start) or _only_storage(context, guest)
                facts["local_storage"] = StoryFact(storage, placement.evidence, findings=risks) if storage else None
    return facts


def _storage_in_error(context: StoryContext, guest: str, start: Instant) -> str:
    """Return the storage that a failed start names. The configuration can show obstacles on other storages too."""
    volumes = (failure.fields.get("volume", "") for failure in _failed_starts(context, guest, start))
    return next((volume.partition(":")[0] for volume in volumes if ":" in volume), "")


def _only_storage(context: StoryContext, sid: str) -> str:
    """Return the storage that has all data disks of a guest, or an empty string."""
    guest = context.configuration.guests.get(sid)
    storages = {disk.storage for disk in guest.disks if disk.holds_data} if guest else set()
    return storages.pop() if len(storages) == 1 else ""


def _find_other_targets(context: StoryContext, sid: str, move: StoryFacts) -> str | None:
    """Return the nodes to which a guest is replicated, unless one of its jobs involves the node that HA chose."""
    guest = context.configuration.guests.get(sid)
    jobs = context.configuration.jobs_of(guest.vmid) if guest else ()
    has_chosen_end = any(move.get("target") in (job.source, job.target) for job in jobs)
    # A job that runs to the guest's old node has been reversed since, and does not show what existed at the time.
    is_reversed = any(job.target == move.get("source") for job in jobs)
    if not (move and jobs) or has_chosen_end or is_reversed:
        return None
    return join_names(sorted({job.target for job in jobs}))


def _find_available_nodes(context: StoryContext, sid: str, start: Instant) -> StoryFact | None:
    """Return the nodes after which HA had none left to try, unless the guest is replicated to one of them."""
    targets = {job.target for job in context.configuration.jobs_of(sid.partition(":")[2])}
    for at, failure in context.view.events_of_all_with("sid", sid, "ha_service_start_failed"):
        tried = set(failure.fields.get("tried", "").replace(",", " ").split())
        if tried and targets.isdisjoint(tried) and -MINUTE <= at.us - start.us <= HOUR:
            return StoryFact(join_names(sorted(tried)), failure.evidence, at)
    return None


def _find_replicas(context: StoryContext, sid: str) -> StoryFact | None:
    """Return the replication targets that list all disks of a guest, if its own node still lacks them."""
    configuration = context.configuration
    guest = configuration.guests.get(sid)
    if guest is None:
        return None
    disks = [disk for disk in guest.disks if disk.holds_data and configuration.holds(guest.node, disk) is False]
    if not disks:
        return None
    targets = (job.target for job in configuration.jobs_of(guest.vmid))
    nodes = sorted(node for node in targets if all(configuration.holds(node, disk) for disk in disks))
    lines = (configuration.listing(node).evidence.get(configuration.dataset(disks[0])) for node in nodes)
    return StoryFact(join_names(nodes), tuple(filter(None, lines))) if nodes else None


def _find_error_state(context: StoryContext, guest: str, start: Instant) -> StoryFact | None:
    reports = _about(context, guest, "service-in-error")
    for at, change in context.view.events_of_all_with("sid", guest, "crm_service_state_changed"):
        follows_start = change.fields.get("from") == "started" and -MINUTE <= at.us - start.us <= HOUR
        if reports and follows_start and change.fields.get("to") == "error":
            return StoryFact(True, change.evidence, at, reports, (guest,))
    return None
