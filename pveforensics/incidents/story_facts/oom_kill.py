"""The facts of a process that the OOM killer terminated because its node ran out of memory."""

from pveforensics.bundle.limits import KIB, size_words
from pveforensics.history.nodes.promised_memory import overcommitment_of_memory
from pveforensics.incidents.circumstances.story_context import StoryContext, StoryFact, StoryFacts
from pveforensics.index.evidence import line_of_field, whole_number

FACTS = {
    "memory": "The size of the node's memory.",
    "promised": "The memory of its running guests, if they had more than that.",
    "has_no_swap": "The node has no swap space.",
    "requester": "The process whose request could not be met.",
    "victim": "The guest that was terminated, or else the name of the process.",
    "held": "The memory that the victim held.",
}


def find_facts(context: StoryContext) -> StoryFacts:
    """Return the size of the node, and the details of the kill if there was only one."""
    return {**_describe_node(context), **_describe_guests(context), **_describe_kill(context)}


def _describe_guests(context: StoryContext) -> StoryFacts:
    node, at = context.only_node, context.finding.start
    found = overcommitment_of_memory(context.view, node, at) if node and at else None
    return {"memory": StoryFact(found.size), "promised": StoryFact(found.promised, found.evidence)} if found else {}


def _describe_node(context: StoryContext) -> StoryFacts:
    node = context.only_node
    listings = context.view.snapshots_of(node, "meminfo") if node else ()
    if not listings:
        return {}
    fields = listings[-1].fields
    return {
        "memory": StoryFact(size_words(int(fields["total_kib"]) * KIB), line_of_field(listings[-1], "total_kib")),
        "has_no_swap": fields.get("swap_kib") == "0",
    }


def _describe_kill(context: StoryContext) -> StoryFacts:
    kills = context.cited_events("oom_kill")
    if len({kill.fields.get("pid") for kill in kills}) != 1:
        return {}
    shortage = context.fields_of("kill")
    is_guest = shortage.get("victim") == "guest"
    held_kib = whole_number(kills[-1].fields.get("rss_kib"))
    return {
        "requester": shortage.get("asked"),
        "victim": context.name_guests([shortage["guest"]]) if is_guest else shortage.get("comm"),
        "held": StoryFact(size_words(held_kib * KIB), kills[-1].evidence) if held_kib else None,
    }
