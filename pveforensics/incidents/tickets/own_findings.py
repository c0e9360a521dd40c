"""Gives a ticket that no incident answers a finding, so that it gets an incident, steps and a page like any outage.

The rules that read the `ticket` states know no fault. They only supply the words and the first checks.
"""

from collections.abc import Sequence

from msgspec.structs import replace

from pveforensics.errors import UsageError
from pveforensics.findings.detect import apply_rules
from pveforensics.findings.shared_ids import SharedIds
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.tickets.matching import TicketMatch, is_outside_logs
from pveforensics.incidents.tickets.needs import guest_behind, nodes_of_subject
from pveforensics.model import ClosedBy, Facts, Finding, GuestOutage, Interval, OutageRow
from pveforensics.model.actions import HOOK_SCRIPT
from pveforensics.model.subject_labels import label_subject, start_with_label
from pveforensics.model.tickets import LATE_US, Ticket
from pveforensics.rulepack import RulePack
from pveforensics.timebase import DAY, Instant

_SUBJECT = "ticket"


def word_tickets(index: CaseIndex, matches: Sequence[TicketMatch], facts: Facts, pack: RulePack) -> list[Finding]:
    """Return a finding for each of these tickets, in their order. Raises UsageError if the pack has no rule for that."""
    rules = pack.rules_about(_SUBJECT)
    findings: dict[str, Finding] = {}
    for match in matches:
        history = replace(facts.history, intervals=(*facts.history.intervals, _describe(index, match)))
        found = apply_rules(rules, pack.questions, replace(facts, history=history)).findings
        if not found:
            raise UsageError("--outage needs the rule reported-outage, which is not in this rule pack.")
        findings |= {finding.id: finding for finding in SharedIds(pack).mark_findings(found)}
    return list(findings.values())


def _describe(index: CaseIndex, match: TicketMatch) -> Interval:
    """Return a ticket as a state. One with measured rows needs that only if these belong to no incident."""
    ticket, rows = match.ticket, match.rows
    nodes, guest = nodes_of_subject(index, match), guest_behind(index, ticket)
    start, end = rows[0].start, rows[-1].end
    until = end or index.end
    is_measured = bool(match.measured)
    fields = {
        "needs_ticket": "yes",
        "confirmed": "yes" if is_measured else "no",
        "open": "" if is_measured else "logs" if is_outside_logs(index, match) else "cause",
        "kind": ticket.kind,
        "name": ticket.name,
        "label": start_with_label(label_subject(ticket.subject, index.name_of_guest(guest))),
        **_describe_guest(index, ticket.guest, end),
        "day_before": Instant(start.us - DAY).utc_words() if start else "",
        "since": Instant(start.us - LATE_US).utc_words() if start else "",
        "until": max(until, start or until).plus(60).utc_words() if until else "",
        "closed_by": ClosedBy.BACK if end else ClosedBy.NOTHING,
        **(_describe_reason(index, rows[0]) if is_measured else _describe_defect(ticket)),
    }
    subject = f"{_SUBJECT}:{ticket.name}@{nodes[0] if len(nodes) == 1 else ''}"
    lines = tuple(dict.fromkeys(line for row in rows for line in row.evidence))
    return Interval(subject, "stated", start, end, fields, lines)


def _describe_guest(index: CaseIndex, guest: str, end: Instant | None) -> dict[str, str]:
    history = index.case.history
    return {
        "guests": guest,
        "has_log": "yes" if guest in history.logged_guests else "",
        "is_template": "yes" if end is None and guest in history.templates else "",
    }


def _describe_defect(ticket: Ticket) -> dict[str, str]:
    fields = ticket.defect.fields if ticket.defect else {}
    return {key: fields[key] for key in ("how", "other", "family", "interface", "mtu", "ports") if key in fields}


def _describe_pause(index: CaseIndex, row: OutageRow) -> dict[str, str]:
    pauses = (pause for node in index.nodes for pause in index.intervals(f"guest:{row.subject}@{node}", "resumed"))
    pause = next((pause for pause in pauses if pause.start == row.start), None)
    if pause and pause.fields["why"] == "backup":
        return {"request": "backup_pause", "actor": ""}
    actor = pause.fields["paused_by"] if pause else ""
    return {"request": "pause" if actor else "anonymous_pause", "actor": actor}


def _describe_reason(index: CaseIndex, row: OutageRow) -> dict[str, str]:
    """Return why a guest was stopped or paused, as far as the logs show it."""
    if not row.planned or row.start is None:
        return {"request": "", "actor": ""}
    if stops := index.downtimes_of(row.subject).around(row.start):
        return _describe_request(stops[-1])
    return _describe_pause(index, row) if row.effect == "paused" else {"request": "", "actor": ""}


def _describe_request(stop: GuestOutage) -> dict[str, str]:
    """Return who or what asked for the stop of a guest, as far as a line says so."""
    request, actor = stop.kind_of_stop, stop.actor or ""
    if request == "reboot" and not actor:
        return {"request": "anonymous_reboot", "actor": ""}
    if actor == HOOK_SCRIPT:
        request = "hook"
    elif stop.removed_by == actor:
        request = "removal"
    elif request not in ("backup", "hibernation", "migration", "reboot", "rollback"):
        request = "stop"
    return {"request": request if actor or request in ("backup", "migration") else "anonymous", "actor": actor}
