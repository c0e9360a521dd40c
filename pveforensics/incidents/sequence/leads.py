"""Selects the rows that preceded a failure whose cause is unknown. A lead is never called a cause."""

import re
from collections.abc import Iterator, Sequence
from itertools import chain, zip_longest

from pveforensics.findings.errors.error_messages import ErrorMessage
from pveforensics.incidents.action_index import INTERRUPTIONS
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.causes.aggravations import AddedHarm
from pveforensics.incidents.causes.certainty import claimed_causes
from pveforensics.incidents.causes.prerequisites import full_storage_of
from pveforensics.incidents.failures import failure_time, is_failure, nodes_of
from pveforensics.incidents.record import AssessedIncident
from pveforensics.incidents.relevance import RelevanceTest
from pveforensics.incidents.selection import NEAR_US
from pveforensics.incidents.sequence.entries import Entry, Weight
from pveforensics.incidents.sequence.subjects import period_of
from pveforensics.model import LIKELY, CauseBasis, Finding
from pveforensics.model.actions import Action
from pveforensics.model.changes import ChangeRole
from pveforensics.model.dependencies import ResourceKind
from pveforensics.timebase import SECOND, Instant

_MOST_LEADS = 3
_QUOTED_CHARACTERS = 60
_CLIENTS_OF_STORAGES = {
    "nfs": {"nfs", "nfs4", "lockd", "sunrpc"},
    "cifs": {"cifs", "smb"},
    "rbd": {"rbd", "libceph"},
    "cephfs": {"ceph", "libceph"},
    "iscsi": {"iscsi", "iscsid"},
}
"""By the type of a storage, the names under which a node logs the errors of its protocol."""


def has_open_cause(incident: AssessedIncident) -> bool:
    """Return whether it is unknown why the first fault of an incident happened."""
    root = incident.cause.finding
    if not incident.has_failed or any(candidate.role is ChangeRole.CAUSE for candidate in incident.changes):
        return False
    if full_storage_of(root) or any(known.harm is AddedHarm.SECOND_COPY for known in incident.aggravations):
        return False
    if incident.cause.basis is CauseBasis.UNKNOWN:
        return True
    if incident.cause.basis is CauseBasis.STATED or root.headline.because or not is_failure(root):
        return False
    return bool(root.causes) and all(cause.confidence < LIKELY for cause in claimed_causes(root))


def choose_leads(index: CaseIndex, incident: AssessedIncident, rows: Sequence[Entry]) -> list[Entry]:
    """Return the latest actions and errors before the fault. They take turns, so that neither hides the other."""
    onset_us, end_us = period_of(index, incident)
    if incident.is_only_reported:
        return [*_select_errors(incident, rows, onset_us - NEAR_US, end_us)][:_MOST_LEADS]
    if not has_open_cause(incident):
        return _select_unproven_trigger(incident, rows)
    failed = failure_time(incident.cause.finding)
    failed_us = failed.us if failed else onset_us
    latest_first = sorted(rows, key=lambda row: -row.at.us)
    actions = _select_actions(index, incident, latest_first, failed_us)
    recent = _select_errors(incident, latest_first, failed_us - NEAR_US, failed_us + SECOND)
    errors = dict.fromkeys((*_select_storage_errors(index, incident, latest_first, failed_us), *recent))
    in_turns = [row for row in chain.from_iterable(zip_longest(actions, errors)) if row]
    return sorted(in_turns[:_MOST_LEADS], key=lambda row: row.at.us)


def _select_unproven_trigger(incident: AssessedIncident, rows: Sequence[Entry]) -> list[Entry]:
    """Return an edit that only its reversal points to. No error confirms it, so the cause stays unknown."""
    trigger = incident.trigger
    if trigger is None or trigger.is_certain or incident.correction is None:
        return []
    return [row for row in rows if incident.cause.basis is CauseBasis.UNKNOWN and trigger.action in row.actions]


def _select_actions(
    index: CaseIndex, incident: AssessedIncident, rows: Sequence[Entry], failed_us: int
) -> Iterator[Entry]:
    """Yield the work that bears on the fault. What was done about an earlier sign of it belongs to the response."""
    test = RelevanceTest([incident.cause.finding], index.case.history)
    responses = {judged.action for judged in incident.response.actions} if incident.response else set()
    for row in rows:
        work = (action for action in _select_work(index, row.actions, failed_us) if action not in responses)
        relevance = list(filter(test.relevance_of, work))
        # A program that saves dozens of files at once touches a relevant one by chance.
        if relevance and (row.weight is not Weight.ROUTINE or relevance == row.actions):
            yield row


def _select_work(index: CaseIndex, actions: Sequence[Action], failed_us: int) -> Iterator[Action]:
    """Return the actions before a fault that can have done harm, and can still have had an effect then."""
    earlier = (action for action in actions if action.at.us <= failed_us)
    work = (action for action in earlier if not (action.is_harmless or action.is_routine or action.is_of_system))
    return (action for action in work if not _find_end_of_old_shutdown(index, action, failed_us))


def _find_end_of_old_shutdown(index: CaseIndex, action: Action, failed_us: int) -> Instant | None:
    """Return the boot that ended a shutdown from long before a fault. Unlike an edit, that has left nothing behind."""
    node = action.resource
    if node is None or node.kind is not ResourceKind.NODE or action.verb not in INTERRUPTIONS:
        return None
    boot = index.returns_of(node.name).after(action.at.us)
    return boot if boot and boot.us < failed_us and action.at.us < failed_us - NEAR_US else None


def _select_storage_errors(
    index: CaseIndex, incident: AssessedIncident, rows: Sequence[Entry], failed_us: int
) -> Iterator[Entry]:
    """Yield the errors of the protocol below what hung, if they lasted until then. Caches can delay the hang."""
    fault, history = incident.cause.finding, index.case.history
    hung = fault.guests if fault.impact.effect == "hung" else ()
    storages = {*fault.storages, *(name for guest in hung for name in history.storages_at(guest, fault.start) or ())}
    types = (history.storage_types.get(name, "") for name in storages)
    clients = {client for type_ in types for client in _CLIENTS_OF_STORAGES.get(type_, ())}
    for row in _select_errors(incident, rows, 0, failed_us):
        error = row.source
        if not isinstance(error, ErrorMessage) or error.last.us < failed_us:
            continue
        if clients.intersection(re.findall(r"\w+", f"{error.program} {error.text}".lower())):
            yield row


def _select_errors(incident: AssessedIncident, rows: Sequence[Entry], first_us: int, last_us: int) -> Iterator[Entry]:
    """Yield the unknown errors that the affected nodes first logged in a period. A known one would be a finding."""
    nodes = nodes_of(incident.view.findings)
    for row in rows:
        error = row.source
        if not isinstance(error, ErrorMessage) or error.signature or _is_stated_by(error, incident.view.group):
            continue
        if first_us <= row.at.us <= last_us and (error.node in nodes or not nodes):
            yield row


def _is_stated_by(message: ErrorMessage, findings: Sequence[Finding]) -> bool:
    """Return whether a message is the one that a finding quotes or rests on."""
    for finding in findings:
        quote = finding.headline.detail.strip("…")[:_QUOTED_CHARACTERS]
        if (quote and quote in message.text) or any(message.text in line.text for line in finding.proof):
            return True
    return False
