"""The facts of a disk with I/O errors, and of the file system on it."""

from pveforensics.incidents.circumstances.story_context import StoryContext, StoryFacts, first_event

FACTS = {
    "operation": "`READ` or `WRITE`, for the first request that failed.",
    "sector": "The sector of that request.",
    "read_only": "The time at which the kernel made the file system read-only.",
}


def find_facts(context: StoryContext) -> StoryFacts:
    """Return the facts of a single disk or file system."""
    if len(context.group) > 1 or len(context.finding.devices) > 1:
        return {}
    errors = context.cited_events("disk_io_error")
    return {
        "operation": first_event(errors, "op"),
        "sector": first_event(errors, "sector"),
        "read_only": first_event(context.cited_events("filesystem_readonly")),
    }
