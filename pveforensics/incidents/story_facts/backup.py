"""The facts of a failed backup."""

from msgspec.structs import replace

from pveforensics.incidents.circumstances.story_context import StoryContext, StoryFact, StoryFacts
from pveforensics.incidents.impact.last_backups import backups_by_guest
from pveforensics.rulepack.errors import look_up_error

FACTS = {
    "unsaved": "The guests whose backup failed.",
    "user": "The user who started the backup, unless it is root@pam, who also runs scheduled jobs.",
    "has_unsuitable_tmpdir": "The temporary directory did not accept the file attributes of a container.",
    "last_good": "The time of the guest's last successful backup, if none has succeeded since the failure.",
    "next_good": "The time of its first successful backup after the failure.",
}


def find_facts(context: StoryContext) -> StoryFacts:
    """Return the facts of the task, and of the other backups if it concerns a single guest."""
    task = context.fields_of("task")
    guests = sorted({guest for finding in context.group for guest in finding.guests})
    only_unsaved = [row.guest for row in context.incident.impact if row.effect == context.finding.impact.effect]
    error = look_up_error(task.get("reason", ""))
    return {
        "has_unsuitable_tmpdir": error is not None and error.meaning.id == "backup-tmpdir-unsuitable",
        "unsaved": replace(context.name_guests(guests), guests=sorted(set(guests).intersection(only_unsaved))),
        "user": task.get("user") if task.get("user") != "root@pam" else None,
        **(_find_other_backups(context, guests[0]) if len(guests) == 1 else {}),
    }


def _find_other_backups(context: StoryContext, guest: str) -> StoryFacts:
    by_vmid = context.view.remember(backups_by_guest, lambda: backups_by_guest(context.index.case.history.backups))
    backups = by_vmid.get(guest.partition(":")[2])
    failed = max(filter(None, (finding.end or finding.start for finding in context.group)), default=None)
    if not backups or failed is None:
        return {}
    if later := next((backup for backup in backups if backup.at > failed), None):
        return {"next_good": StoryFact(evidence=later.evidence, at=later.at)}
    return {"last_good": StoryFact(evidence=backups[-1].evidence, at=backups[-1].at)}
