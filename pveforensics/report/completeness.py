"""Decides whether a reader must be warned of what was not read. The list of sources has all of it in any case."""

from pveforensics.case import schema
from pveforensics.model import Status, join_names
from pveforensics.model.evidence import LIMIT, UNPLACED, is_unfinished_query
from pveforensics.model.wording import count_words
from pveforensics.summary.missing_logs import LOGS_TO_COLLECT

_DUPLICATED_OUTPUT = "/unit-properties.txt"
"""Two other commands also show which services have failed."""


def may_hide_something(doc: schema.Document, lead: schema.IncidentSummary | None) -> bool:
    """Return False if all was read, apart from commands that timed out. `summary/gaps.py` names those that matter."""
    damaged = [entry for entry in doc.not_read if entry.damage]
    if doc.complete:
        return False
    if not damaged or not all(is_unfinished_query(entry.path, entry.reason) for entry in damaged):
        return True
    # An all-clear rests on every check, so only an output that others duplicate can be spared.
    is_all_clear = lead is None or lead.status == Status.NO_FAILURE
    return is_all_clear and not all(entry.path.endswith(_DUPLICATED_OUTPUT) for entry in damaged)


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
