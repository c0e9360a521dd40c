"""Gives the row of a failed task what is known about its error."""

from collections.abc import Sequence

from msgspec.structs import replace

from pveforensics.findings.errors.error_messages import ErrorMessage, ErrorMessages
from pveforensics.findings.time_order import start_us
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.circumstances.state_lines import lines_of_failed_backups
from pveforensics.incidents.disruptions import ROUNDING_US
from pveforensics.incidents.failures import is_failed_start
from pveforensics.incidents.record import AssessedIncident
from pveforensics.incidents.sequence.entries import Entry, ListedActions, Weight
from pveforensics.index.evidence import distinct_lines, pid_of_line
from pveforensics.model import Evidence, Finding
from pveforensics.model.actions import Action, Verb


def add_error(index: CaseIndex, incident: AssessedIncident, errors: ErrorMessages | None, entry: Entry) -> Entry:
    """Return a row with the findings and the output of its first attempt, whose error it then cites first."""
    task = next(iter(entry.actions), None)
    if task is None or task.has_succeeded is not False or not task.guest or not isinstance(entry.source, ListedActions):
        return entry
    # A backup job has one result, although each of its guests has a reason of its own.
    of_job = (other for other in entry.actions[1:] if other.verb is Verb.BACK_UP and other.guest != task.guest)
    failures = list({each.id: each for own in (task, *of_job) for each in _find_failures(index, own)}.values())
    output = _find_output(errors, task) if errors and failures else None
    is_of_incident = any(failure in incident.view.findings for failure in failures)
    has_left_guest_down = task.verb is Verb.REBOOT and any(map(is_failed_start, failures))
    span = task.at.us, entry.actions[-1].last_us + ROUNDING_US
    of_guests = lines_of_failed_backups(index, entry.guests, task.node, span)
    return replace(
        entry,
        source=entry.source._replace(failures=failures, output=output, has_left_guest_down=has_left_guest_down),
        evidence=distinct_lines(*_cite_error(task, failures, output), *entry.evidence, *of_guests),
        weight=Weight.ESSENTIAL if is_of_incident else entry.weight,
    )


def _cite_error(task: Action, failures: Sequence[Finding], output: ErrorMessage | None) -> list[Evidence]:
    # The first lines of a finding that began earlier are those of another attempt.
    own = [failure for failure in failures if start_us(failure) >= task.at.us - ROUNDING_US]
    reasons = (line for failure in own if failure.headline.because for line in failure.proof[:1])
    proofs = (line for source in (*own[:1], output) if source for line in source.evidence[:1])
    return [*reasons, *task.result_lines, *proofs]


def _find_failures(index: CaseIndex, task: Action) -> list[Finding]:
    during = index.dated_findings.touching(task.at.us, task.last_us + ROUNDING_US)
    # A finding that began earlier can have merged this attempt, and states a cause only if that holds for all.
    explaining = (each for each in during if start_us(each) >= task.at.us - ROUNDING_US or _explains(each, task))
    own = (each for each in explaining if task.guest in each.guests)
    # While a task hangs, later ones can fail on the same guest for a reason of their own.
    overlapping = index.actions.on_resource(task.resource, task.at.us + 1, task.last_us)
    other_results = {line for other in overlapping for line in other.result_lines}
    return [each for each in own if _reports(each, task, other_results)]


def _explains(finding: Finding, task: Action) -> bool:
    return bool(finding.headline.because) and not set(task.result_lines).isdisjoint(finding.evidence)


def _find_output(errors: ErrorMessages, task: Action) -> ErrorMessage | None:
    """Return an unknown error that the process of a task logged while that ran, such as the message of a hook script."""
    processes = {(line.node, pid_of_line(line.text)) for line in (*task.evidence, *task.result_lines)}
    during = errors.first_logged(task.at.us, task.last_us + ROUNDING_US)
    own = (
        each for each in during for line in each.evidence if (line.node, pid_of_line(line.text) or None) in processes
    )
    return next((message for message in own if not message.signature and task.error not in message.text), None)


def _reports(finding: Finding, task: Action, other_results: set[Evidence]) -> bool:
    """Return whether a finding from the time of a task is about its failure. HA logs a failed start in its own words."""
    if not {*task.evidence, *task.result_lines}.isdisjoint(finding.evidence):
        return finding.class_ == "task_failure" or is_failed_start(finding)
    if not other_results.isdisjoint(finding.proof[:1]):
        return False
    if is_failed_start(finding):
        return task.verb in (Verb.START, Verb.REBOOT)
    return finding.class_ == "task_failure" and task.verb is not Verb.START
