"""The facts of a storage that is unreachable, hangs or is full."""

from pveforensics.bundle.limits import KIB, size_words
from pveforensics.findings.matched_facts import matches_of
from pveforensics.incidents.circumstances.story_context import StoryContext, StoryFact, StoryFacts, first_event
from pveforensics.index.evidence import distinct_lines, lines_of_rows, whole_number

FACTS = {
    "type": "The type of the storage, such as `nfs` or `zfspool`.",
    "server": "The configured server of the storage.",
    "silent_server": "The NFS server that the kernel reported as not responding, with that time.",
    "other_storages": "The other storages of the same server that failed too.",
    "failed_jobs": "The replication jobs of the incident that ran out of space, with the time of the first.",
    "size": "The size of the storage at the time of the collection.",
    "free": "Its free space at that time.",
}


def find_facts(context: StoryContext) -> StoryFacts:
    """Return the facts, unless the story is about several storages."""
    names = {name for finding in context.group for name in finding.storages}
    if len(names) > 1:
        return {}
    name = next(iter(names), "")
    defined = context.setup.storages(context.finding.start)
    storage = defined.or_else({}).get(name)
    outage = context.fields_of("store")
    return {
        "type": storage.type if storage else outage.get("kind"),
        "server": StoryFact(storage.servers, distinct_lines(storage.evidence)) if storage else None,
        "silent_server": first_event(context.cited_events("storage.nfs_down"), "server"),
        "other_storages": _find_other_storages(context, outage.get("other_storages", "")),
        "failed_jobs": _find_failed_jobs(context),
        **_measure(context, name),
    }


def _find_other_storages(context: StoryContext, name: str) -> StoryFact | None:
    failures = context.findings_of("storage_failure")
    return context.fact_of([failure for failure in failures if failure.storages == (name,)], name)


def _find_failed_jobs(context: StoryContext) -> StoryFact | None:
    failures = [failure for failure in context.findings_of("replication_failure") if failure.rule == "target-full"]
    return context.fact_of(failures, sorted({job for failure in failures for job in failure.jobs}))


def _measure(context: StoryContext, name: str) -> StoryFacts:
    listings = context.view.snapshots_of(next(iter(context.finding.nodes), ""), "pvesm_status")
    rows = listings[-1].rows if listings else ()
    row = next((row for row in rows if row["storage"] == name and whole_number(row.get("total"))), None)
    if row is None or not row.get("available", "").isdecimal():
        return {}
    if any(match.fields.get("source") == "dump" for match in matches_of(context.group, "store")):
        return {}  # The output already shows it full, and this status counts reserved blocks as free.
    return {
        "size": StoryFact(size_words(whole_number(row["total"]) * KIB), lines_of_rows(listings[-1], row)),
        "free": size_words(whole_number(row["available"]) * KIB),
    }
