"""The facts of a failed restore that a later one made good."""

from pveforensics.history.guests.erased_guests import find_erasing_restore
from pveforensics.history.guests.guest_requests import requests_between
from pveforensics.history.guests.restores import archive_of
from pveforensics.incidents.circumstances.story_context import StoryContext, StoryFact, StoryFacts
from pveforensics.timebase import FOREVER_US

FACTS = {
    "erased": "The failed restore had deleted the disks of its guest, and a later one succeeded.",
    "other_archive": "The archive of that later restore, if it is known to be another one.",
}


def find_facts(context: StoryContext) -> StoryFacts:
    """Return the facts if the story is about a single guest."""
    failure = context.finding
    if context.fields_of("task").get("how") != "restore" or len(failure.guests) != 1 or failure.start is None:
        return {}
    guest = failure.guests[0]
    later = requests_between(context.view, guest, failure.start.us, FOREVER_US)
    success = next((task for task in later if task.definition.purpose == "restore" and task.has_succeeded), None)
    erasing = find_erasing_restore(context.view, guest, success.at.us - 1) if success else None
    if success is None or erasing is None:
        return {}
    first, last = archive_of(context.view, erasing), archive_of(context.view, success)
    return {
        "erased": StoryFact(True, erasing.evidence),
        "other_archive": StoryFact(last, success.evidence) if first and first != last else None,
    }
