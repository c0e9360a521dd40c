"""Words the rows for what preceded a failure and is neither an action nor a finding of its chain."""

from collections.abc import Collection, Iterator

from pveforensics.common.grouping import group_by_key
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.circumstances.disk_errors import find_earlier_disk_errors
from pveforensics.incidents.failures import (
    is_failed_start,
    lines_of,
)
from pveforensics.incidents.log_context import LogContext
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model import Finding, join_names
from pveforensics.model.wording import list_guests, list_nodes, sort_names
from pveforensics.summary.clauses import describe
from pveforensics.summary.stories import kinds
from pveforensics.summary.stories.statements import Statement, state_event

_MOST_DEVICES = 6


def tell_failure_under_repair(logs: LogContext, incident: AssessedIncident) -> Iterator[Statement]:
    """Yield the failure on which people were working when they caused the main one."""
    group = incident.view.failures_under_repair
    if group and (at := group[0].start):
        kind = kinds.EARLIER_FAULT if incident.lasting_failures else kinds.FAILURE
        yield state_event(kind, at, describe(group, logs), lines_of(group), logs.nodes)


def tell_new_kernels(logs: LogContext, incident: AssessedIncident) -> Iterator[Statement]:
    """Yield the installation and the first boot of each kernel that was new when its node crashed."""
    by_versions = group_by_key(((new.boot.old, new.boot.new), new) for new in incident.particulars.new_kernels)
    for alike in by_versions.values():
        (boot, installation), nodes = alike[0], list_nodes(new.boot.node for new in alike)
        if installation and installation.at and len(alike) == 1:
            clause = f"Kernel {boot.new} was installed on {nodes}"
            yield state_event(kinds.NEW_KERNEL, installation.at, clause, installation.evidence[:1], logs.nodes)
        if boot.at:
            clause = f"{nodes} booted kernel {boot.new} instead of {boot.old}"
            lines = [line for new in alike for line in new.boot.evidence[:1]]
            yield state_event(kinds.NEW_KERNEL, boot.at, clause, lines, logs.nodes)


def tell_unrequested_stops(incident: AssessedIncident, covered: Collection[str]) -> Iterator[Statement]:
    """Yield that no task had stopped the guests whose start was then refused."""
    head = incident.view.head
    is_refusal = is_failed_start(head) or head.class_ == "stuck_lock"
    is_told = any(end.rule == "guest-process-ended" and end.id in covered for end in incident.view.findings)
    if is_told or not is_refusal:
        return
    for stop in (stop for stop in incident.guests if stop.guest in head.guests):
        if stop.down_from and stop.interval.fields.get("unrequested") == "yes":
            clause = f"{list_guests([stop.guest])} stopped without a stop or shutdown task"
            yield state_event(kinds.UNREQUESTED_STOP, stop.down_from, clause, stop.interval.evidence[:1], ())


def tell_earlier_disk_errors(
    index: CaseIndex, incident: AssessedIncident, covered: Collection[str]
) -> Iterator[Statement]:
    """Yield the disk errors that a node logged in the last day before it hung or went down."""
    head = incident.view.head
    errors = [error for error in find_earlier_disk_errors(index, incident) if error.fault.id not in covered]
    if not errors:
        return
    devices = sort_names({name for error in errors for name in _devices_of(error.fault)})
    where = f" on {join_names(devices, _MOST_DEVICES)}" if devices else ""
    clause = f"{head.nodes[0]} began to log disk errors{where}"
    yield state_event(kinds.DISK_ERRORS, errors[0].at, clause, (errors[0].line, errors[-1].line), index.nodes)


def _devices_of(fault: Finding) -> list[str]:
    states = (match.first.fields for match in fault.facts)
    return list(filter(None, (state.get("devs") or state.get("dev") or state.get("device") for state in states)))
