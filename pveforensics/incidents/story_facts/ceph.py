"""The facts of a Ceph cluster that blocks I/O."""

from pveforensics.history.storage.ceph_settings import find_low_full_ratio
from pveforensics.incidents.circumstances.story_context import StoryContext, StoryFact, StoryFacts
from pveforensics.index.evidence import line_of_field, lines_of_rows

FACTS = {
    "stopped": "The daemons that were stopped on request, with the time of the last request.",
    "are_several_full": "Whether several OSDs are named. The start of the failure dates only the first.",
    "low_usage": "The usage in percent, if all OSDs are full far below the default full ratio.",
    "replicas": "The `size` of the pools, if all have the same.",
    "min_size": "The `min_size` of the pools, if all have the same.",
}


def find_facts(context: StoryContext) -> StoryFacts:
    """Return what led to the state, and how the pools are configured."""
    health = context.fields_of("health")
    stops = context.cited_events("service.stopped")
    status = find_low_full_ratio(context.view)
    return {
        "stopped": StoryFact(health.get("stopped", ""), stops[-1].evidence, stops[-1].at) if stops else None,
        "are_several_full": len(health.get("who", "").split()) > 1,
        "low_usage": StoryFact(status.fields["usage"], line_of_field(status, "usage")) if status else None,
        **_describe_pools(context),
    }


def _describe_pools(context: StoryContext) -> StoryFacts:
    listing = next(context.view.uncut_dumps("ceph_pools"), None)
    if listing is None:
        return {}
    layouts = {(row.get("type"), row.get("size"), row.get("min_size")) for row in listing.rows}
    if len(layouts) != 1 or listing.rows[-1].get("type") != "replicated":
        return {}
    row = listing.rows[-1]
    return {"replicas": row.get("size"), "min_size": StoryFact(row.get("min_size", ""), lines_of_rows(listing, row))}
