"""Words long-standing trouble in one line, and keeps it out of the status and the first steps of a newer incident."""

from collections.abc import Collection, Sequence

from msgspec.structs import replace

from pveforensics.incidents.impact.impact_level import interrupts_backups
from pveforensics.incidents.log_context import LogContext
from pveforensics.incidents.record import AssessedIncident, LongStandingTrouble
from pveforensics.model import AdvisedStep, Phrase
from pveforensics.model.wording import date_words
from pveforensics.summary.clauses import as_sentence, describe, write_clause
from pveforensics.summary.headline import write_headline
from pveforensics.summary.headline_parts import HeadlinePart
from pveforensics.summary.times import TimePhrases

NOTHING_NEW = HeadlinePart((Phrase("Nothing new has failed.", strong=True), Phrase(" ")))


def write_own_headline(logs: LogContext, incident: AssessedIncident, times: TimePhrases) -> HeadlinePart:
    """Return the headline of an incident. The newest one of long-standing trouble stands for all of it."""
    trouble = incident.long_standing
    if trouble is None or trouble.newest != incident.id:
        return write_headline(logs, incident, times)
    return HeadlinePart((Phrase(_describe_trouble(logs, incident, trouble)),))


def _describe_trouble(logs: LogContext, incident: AssessedIncident, trouble: LongStandingTrouble) -> str:
    """Return one sentence with the age of the trouble, its count and its harm."""
    group = incident.view.group
    date = date_words(trouble.since, logs.clock)
    since = f"since at least {date}" if trouble.since.meaning.is_latest else f"since {date}"
    if trouble.days > 1:
        clause = f"{describe(group, logs)} on {trouble.days} days {since}"
    elif lasting := write_clause(group, "perfect", logs):
        clause = f"{lasting} {since}"
    else:
        clause = f"{describe(group, logs)}, without a recovery {since}"
    return as_sentence(clause + _describe_harm(logs, incident, trouble))


def _describe_harm(logs: LogContext, incident: AssessedIncident, trouble: LongStandingTrouble) -> str:
    if incident.storages_without_guests:
        return ", but holds no guest disks"
    if incident.view.head.rule == "scheduled-backup-not-run":
        age = incident.view.head.facts[0].first.fields.get("age")
        return f", so the last good backup is {age} old" if age else ""
    if trouble.days < 2 or len(incident.impact) != 1 or not interrupts_backups(incident.view.head):
        return ""
    last_backup = incident.impact[0].last_backup
    if last_backup is None:
        return ", with no earlier success logged"
    return f", after a last success on {date_words(last_backup, logs.clock)}"


def defer_steps(steps: Sequence[AdvisedStep], findings: Collection[str]) -> tuple[AdvisedStep, ...]:
    """Return the steps with those that concern only these findings moved off the first screen."""

    def deferred(step: AdvisedStep) -> AdvisedStep:
        is_only_about_them = bool(step.findings) and all(key in findings for key in step.findings)
        return replace(step, immediate=False) if is_only_about_them and not step.repair else step

    return tuple(sorted(map(deferred, steps), key=lambda step: not step.immediate))
