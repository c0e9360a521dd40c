"""The facts that the repairs of shares, full storages and file systems have in common."""

from collections.abc import Iterable, Iterator, Mapping

from pveforensics.advice.placeholders import RepairFacts
from pveforensics.advice.states.context import StateContext
from pveforensics.common.grouping import group_by_key
from pveforensics.findings.sentences import UNKNOWN_NODE
from pveforensics.model import ClosedBy, Finding, GuestState, Interval
from pveforensics.model.wording import sort_names


def open_faults(context: StateContext, state: str, *rules: str) -> Iterator[tuple[Interval, tuple[Finding, ...]]]:
    """Yield the latest period in `state` of each subject that open findings of the rules name, with those findings."""
    findings = context.open_findings(*rules)
    by_subject = group_by_key((subject, finding) for finding in findings for subject in _subjects_of(finding))
    periods = [period for period in context.case.history.intervals if period.subject in by_subject]
    periods.sort(key=lambda period: (period.end is None, period.start.us if period.start else 0))
    latest = {period.subject: period for period in periods if period.state == state}
    for subject, period in sorted(latest.items()):
        # A finding about several nodes stays open until the last of them has recovered.
        if period.fields.get("closed_by") != ClosedBy.BACK:
            yield period, tuple(by_subject[subject])


def name_on_node(name: str, node: str) -> str:
    """Return a subject such as `nas on pve1`."""
    return name if node == UNKNOWN_NODE else f"{name} on {node}"


def _subjects_of(finding: Finding) -> set[str]:
    storages = (f"storage:{name}@{node}" for name in finding.storages for node in finding.nodes)
    return {finding.subject, *finding.member_subjects, *storages}


def last_rows(context: StateContext, node: str, kind: str) -> tuple[Mapping[str, str], ...]:
    """Return the table of a node's last command output of a kind."""
    dumps = context.view.snapshots_of(node, kind)
    return dumps[-1].rows if dumps else ()


def guest_records(context: StateContext, guests: Iterable[str]) -> list[RepairFacts]:
    """Return the facts of each guest, for a step that is repeated."""
    return [context.guest_facts(guest) for guest in sort_names(guests)]


def running_guests(context: StateContext) -> set[str]:
    """Return the guests that are known to have a process at the end of the logs."""
    with_process = (GuestState.RUNNING, GuestState.HUNG)
    return {guest.guest for guest in context.case.at_end.guests if guest.state in with_process}
