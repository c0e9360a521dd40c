"""The guests, units, storages and jobs that a failure is about, and the latest evidence of those that are stuck."""

import re
from collections.abc import Iterable, Iterator, Sequence
from itertools import islice
from typing import NamedTuple

from pveforensics.findings.errors.error_messages import ErrorMessage, ErrorMessages
from pveforensics.history.jobs.tasks import tasks_of_node
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.failures import REQUIREMENT_RULE, is_failure, is_only_ticket
from pveforensics.incidents.record import AssessedIncident
from pveforensics.incidents.selection import NEAR_US
from pveforensics.index.evidence import lines_of_rows
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Evidence, Finding, Status
from pveforensics.model.actions import START_AT_BOOT, Action, ActionTrace, Verb
from pveforensics.model.dependencies import ResourceKind
from pveforensics.setup.service_table import unit_of_process
from pveforensics.timebase import FOREVER_US, SECOND

_MOST_OBJECTS = 3
_CONSOLES = ("vncproxy", "vncshell", "termproxy", "spiceproxy", "spiceshell")
_SHARES = ("nfs", "cifs", "cephfs")
_BURST_US = 5 * SECOND
_QUOTED_CHARACTERS = 60
_NAMES_IN_MESSAGES = {
    ResourceKind.GUEST: r"(?i)\b(?:vm|ct|container|lxc-start|lxc|subvol|tap|veth)[ :/'\"-]{{0,2}}{}(?!\d)",
    ResourceKind.STORAGE: r"[/'\"]{}(?![\w-])",
    ResourceKind.JOB: r"(?<![\w-]){}(?![\w-])",
}


class FailedObject(NamedTuple):
    """A guest, unit, storage or job."""

    kind: ResourceKind
    name: str

    def is_described_by(self, message: ErrorMessage) -> bool:
        """Return whether a message names the object or comes from it. systemd only repeats that it failed."""
        if message.program == "systemd":
            return bool(not message.signature and message.text.startswith(f"{self.name}.service"))
        if self.kind is ResourceKind.SERVICE:
            return self.runs_as(message.program)
        if message.signature and message.program.startswith(("pve", "pct", "qm")):
            return False  # These are the symptoms from which the failure is known.
        name = re.escape(self.name.rpartition(":")[2])
        return re.search(_NAMES_IN_MESSAGES[self.kind].format(name), message.text) is not None

    def runs_as(self, process: str) -> bool:
        """Return whether the object is the unit of a process."""
        return self.name in (process, unit_of_process(process))


class WaitingProcess(NamedTuple):
    """A process that was blocked at collection. `layer` is a kind of file system, and `channel` a kernel function."""

    node: str
    name: str
    layer: str
    channel: str
    evidence: tuple[Evidence, ...]


Obstruction = Action | WaitingProcess | ErrorMessage
"""A task that has not ended, a blocked process, or the last error."""


def find_objects(failure: Finding) -> list[FailedObject]:
    """Return what failed. The guests of a failed node, unit or storage only suffer from that."""
    kind = failure.subject_kind
    if kind in (ResourceKind.SERVICE, ResourceKind.STORAGE, ResourceKind.JOB):
        return [FailedObject(ResourceKind(kind), failure.subject_name)]
    is_of_guests = kind == ResourceKind.GUEST or failure.class_ in ("task_failure", "stuck_lock")
    return [FailedObject(ResourceKind.GUEST, guest) for guest in failure.guests[:_MOST_OBJECTS] if is_of_guests]


def is_stated_by(message: ErrorMessage, findings: Iterable[Finding]) -> bool:
    """Return whether a message is the one that a finding quotes or rests on."""
    for finding in findings:
        quote = finding.headline.detail.strip("…")[:_QUOTED_CHARACTERS]
        if (quote and quote in message.text) or any(message.text in line.text for line in finding.proof):
            return True
    return False


def first_of_last_burst(messages: Sequence[ErrorMessage]) -> ErrorMessage:
    """Return the error with which the newest attempt began. Those after it are usually its consequences."""
    newest_us = max(message.at.us for message in messages)
    return next(message for message in messages if newest_us - message.at.us <= _BURST_US)


def find_obstructions(
    index: CaseIndex, incidents: Sequence[AssessedIncident], messages: ErrorMessages, view: TimelineIndex
) -> Iterator[Obstruction]:
    """Yield what the bundle shows last about the first few objects that do not work, for no stated reason."""
    stuck = ((failed, failure) for failure in _unexplained_failures(incidents) for failed in find_objects(failure))
    for failed, failure in islice(stuck, _MOST_OBJECTS):
        tasks = _running_tasks(index, failed)[:1]
        yield from tasks
        can_wait = bool(tasks) or failed.kind is ResourceKind.STORAGE or failure.impact.effect == "hung"
        processes = [process for node in failure.nodes for process in _waiting_processes(view, node)]
        if failed.kind is ResourceKind.STORAGE:
            processes = list(_waiting_for_storage(processes, failure))
        yield from islice((process for process in processes if can_wait or failed.runs_as(process.name)), 1)
        if since := failure.start or index.end:
            yield from _last_error(failed, failure, messages.logged_since(since.us - NEAR_US))


def _waiting_for_storage(processes: Iterable[WaitingProcess], failure: Finding) -> Iterator[WaitingProcess]:
    """Yield the processes that can be waiting for a failed storage. A share blocks only those in its own file system."""
    shares = {match.first.fields.get("kind") for match in failure.facts}.intersection(_SHARES)
    for process in processes:
        is_in_other_layer = bool(shares and process.layer) and process.layer not in shares
        if process.layer != "signal" and not is_in_other_layer:
            yield process


def _last_error(failed: FailedObject, failure: Finding, recent: Iterable[ErrorMessage]) -> Iterator[ErrorMessage]:
    own = (error for error in recent if error.node in failure.nodes and failed.is_described_by(error))
    if errors := [error for error in own if not is_stated_by(error, [failure])]:
        yield first_of_last_burst(errors)


def find_blocked_work(index: CaseIndex, view: TimelineIndex) -> Iterator[WaitingProcess]:
    """Yield a blocked process of each node on which a task has not ended. A hang logs nothing, so no rule may see it."""
    for node in index.nodes:
        process = next(_waiting_processes(view, node), None)
        tasks = tasks_of_node(view, node) if process else ()
        starts = (task.start for task in tasks if task.start and not task.status and task.type not in _CONSOLES)
        if process and any(not index.returns_of(node).any_between(start.us, FOREVER_US) for start in starts):
            yield process


def _unexplained_failures(incidents: Sequence[AssessedIncident]) -> Iterator[Finding]:
    """Yield the first fault of the incidents that persist, and of a leading one that may."""
    for incident in incidents:
        may_persist = incident is incidents[0] and incident.status is Status.UNKNOWN
        if incident.long_standing or not (incident.ongoing or may_persist):
            continue
        root = incident.cause.finding
        is_explained = root.headline.because or root.rule == REQUIREMENT_RULE
        # A ticket does not say that its subject is stuck.
        if not is_explained and is_failure(root) and not is_only_ticket(root):
            yield root


def is_unfinished_task(action: Action) -> bool:
    """Return whether an action is a task without a logged end. An edit is done at once, and logs no result."""
    is_task = action.trace is ActionTrace.TASK and action.change is None and action.verb not in (Verb.CHANGE, Verb.SET)
    # The starts of a boot never log their end.
    return is_task and action.has_succeeded is None and action.end is None and action.actor != START_AT_BOOT


def _last_backup_us(index: CaseIndex, failed: FailedObject) -> int:
    """Return when vzdump last reported a guest as finished. The scheduler logs no end for its tasks."""
    vmid = failed.name.partition(":")[2]
    backups = index.case.history.backups
    return max((backup.end.us for backup in backups if backup.vmid == vmid and backup.end), default=0)


def _running_tasks(index: CaseIndex, failed: FailedObject) -> list[Action]:
    """Return the tasks on an object that have no end, unless a boot or a later successful task shows that they are over."""
    running: list[Action] = []
    for action in index.case.history.actions:
        if action.resource is None or action.resource.name != failed.name or action.trace is not ActionTrace.TASK:
            continue
        if action.has_succeeded:
            running.clear()
        elif is_unfinished_task(action) and index.has_current_log(action.node):
            running.append(action)
    saved_us = _last_backup_us(index, failed)
    running = [task for task in running if task.verb is not Verb.BACK_UP or task.at.us > saved_us]
    return [task for task in running if not index.returns_of(task.node).any_between(task.at.us, FOREVER_US)]


def _waiting_processes(view: TimelineIndex, node: str) -> Iterator[WaitingProcess]:
    for kind in ("process_waits", "processes"):
        for dump in view.snapshots_of(node, kind)[-1:]:
            for row in dump.rows:
                layer = row.get("waits_for") or row.get("layer", "")
                yield WaitingProcess(node, row["name"], layer, row.get("channel", ""), lines_of_rows(dump, row))
