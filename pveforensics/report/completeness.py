"""Decides whether a reader must be warned of what was not read. The list of sources has all of it in any case."""

from collections.abc import Sequence

from pveforensics.case import schema
from pveforensics.model import CauseBasis, NotRead, Status, join_names
from pveforensics.model.evidence import LIMIT, UNPLACED, is_unfinished_query
from pveforensics.model.wording import count_words
from pveforensics.summary.gaps import can_show_failure
from pveforensics.summary.missing_logs import LOGS_TO_COLLECT

_DUPLICATED_OUTPUT = "/unit-properties.txt"
"""Two other commands also show which services have failed."""


def may_hide_something(doc: schema.Document, lead: schema.IncidentSummary | None) -> bool:
    """Return False if all was read, apart from commands that timed out and could not have changed the result."""
    damaged = [entry for entry in doc.not_read if entry.damage]
    if doc.complete:
        return False
    if not damaged or not all(is_unfinished_query(entry.path, entry.reason) for entry in damaged):
        return True
    if lead is None or lead.status == Status.NO_FAILURE:
        # An all-clear rests on every check, so only an output that others duplicate can be spared.
        return not all(entry.path.endswith(_DUPLICATED_OUTPUT) for entry in damaged)
    has_open_cause = lead.status == Status.ONGOING and lead.cause.basis == CauseBasis.UNKNOWN
    if lead.status != Status.UNKNOWN and not has_open_cause:
        return False
    return _can_answer(damaged, doc, lead)


def _can_answer(damaged: Sequence[NotRead], doc: schema.Document, lead: schema.IncidentSummary) -> bool:
    """Return whether any of these outputs could have shown the cause or the end of an incident."""
    own = {key for role in lead.roles for key in role.findings}
    classes = {finding.class_ for finding in doc.findings if finding.id in own}
    return any(can_show_failure(entry.path, class_) for entry in damaged for class_ in classes)


def has_no_system_logs(doc: schema.Document) -> bool:
    """Return whether the bundle had no system log. Its status and impact level then rule out no outage."""
    return any(fact.topic == LOGS_TO_COLLECT.topic for fact in doc.summary.facts)


def may_lack_logs(doc: schema.Document) -> bool:
    """Return whether a log may be among what could not be read."""
    damaged = [entry for entry in doc.not_read if entry.damage]
    return not doc.complete and (not damaged or any(entry.may_hide_events for entry in damaged))


def has_only_reached_limits(doc: schema.Document) -> bool:
    """Return whether the bundle is intact, and the report is incomplete only because of its own limits."""
    damaged = [entry for entry in doc.not_read if entry.damage]
    return bool(damaged) and all(entry.reason.startswith(LIMIT) for entry in damaged)


def describe_unplaced_files(doc: schema.Document) -> str:
    """Return the sentences on the files whose node is unknown, or an empty string."""
    paths = [entry.path for entry in doc.not_read if entry.reason == UNPLACED]
    if not paths:
        return ""
    return (
        f"{count_words(len(paths), 'file')} could not be attributed to a node ({join_names(paths, most=3)}), "
        "so this report may be incomplete. "
        "Provide the original archive, or put each file into a directory that is named after its node."
    )
