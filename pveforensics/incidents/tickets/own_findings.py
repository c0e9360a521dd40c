"""Gives a ticket that no incident answers a finding, so that it gets an incident, steps and a page like any outage.

The rules that read the `ticket` states know no fault. They only supply the words and the first checks.
"""

from collections.abc import Sequence

from msgspec.structs import replace

from pveforensics.errors import UsageError
from pveforensics.findings.detect import apply_rules
from pveforensics.findings.shared_ids import SharedIds
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.tickets.matching import TicketMatch, TicketVerdict, is_outside_logs
from pveforensics.incidents.tickets.needs import guest_behind, nodes_of_subject
from pveforensics.model import ClosedBy, Facts, Finding, Interval, OutageRow
from pveforensics.model.actions import HOOK_SCRIPT
from pveforensics.model.subject_labels import label_subject, start_with_label
from pveforensics.model.tickets import LATE_US, Ticket
from pveforensics.rulepack import RulePack
from pveforensics.rulepack.clauses import Rule, StateClause
from pveforensics.timebase import DAY, Instant

_SUBJECT = "ticket"


def word_tickets(index: CaseIndex, matches: Sequence[TicketMatch], facts: Facts, pack: RulePack) -> list[Finding]:
    """Return a finding for each of these tickets, in their order. Raises UsageError if the pack has no rule for that."""
    rules = list(filter(_reads_tickets, pack.rules))
    findings: dict[str, Finding] = {}
    for match in matches:
        history = replace(facts.history, intervals=(*facts.history.intervals, _describe(index, match)))
        found = apply_rules(rules, pack.questions, replace(facts, history=history)).findings
        if not found:
            raise UsageError("--outage needs the rule reported-outage, which is not in this rule pack.")
        findings |= {finding.id: finding for finding in SharedIds(pack).mark_findings(found)}
    return list(findings.values())


def _reads_tickets(rule: Rule) -> bool:
    clause = rule.find[0].clause
    return isinstance(clause, StateClause) and any(state.startswith(f"{_SUBJECT}.") for state in clause.states)


def _describe(index: CaseIndex, match: TicketMatch) -> Interval:
    """Return a ticket as a state. A confirmed one needs that only if its rows belong to no incident."""
    ticket, rows = match.ticket, match.rows
    nodes, guest = nodes_of_subject(index, match), guest_behind(index, ticket)
    start, end = rows[0].start, rows[-1].end
    until = end or index.end
    is_measured = match.verdict is TicketVerdict.CONFIRMED
    fields = {
        "needs_ticket": "yes",
        "confirmed": "yes" if is_measured else "no",
        "open": "" if is_measured else "logs" if is_outside_logs(index, match) else "cause",
        "kind": ticket.kind,
        "name": ticket.name,
        "label": start_with_label(label_subject(ticket.subject, index.name_of_guest(guest))),
        "guests": ticket.guest,
        "has_log": "yes" if ticket.guest in index.case.history.logged_guests else "",
        "day_before": Instant(start.us - DAY).utc_words() if start else "",
        "since": Instant(start.us - LATE_US).utc_words() if start else "",
        "until": max(until, start or until).plus(60).utc_words() if until else "",
        "closed_by": ClosedBy.BACK if end else ClosedBy.NOTHING,
        **(_describe_request(index, rows[0]) if is_measured else _describe_defect(ticket)),
    }
    subject = f"{_SUBJECT}:{ticket.name}@{nodes[0] if len(nodes) == 1 else ''}"
    lines = tuple(dict.fromkeys(line for row in rows for line in row.evidence))
    return Interval(subject, "stated", start, end, fields, lines)


def _describe_defect(ticket: Ticket) -> dict[str, str]:
    fields = ticket.defect.fields if ticket.defect else {}
    return {key: fields[key] for key in ("how", "other", "family", "interface", "mtu") if key in fields}


def _purpose_of_pause(index: CaseIndex, row: OutageRow) -> str:
    pauses = (pause for node in index.nodes for pause in index.intervals(f"guest:{row.subject}@{node}", "resumed"))
    is_for_backup = any(pause.start == row.start and pause.fields["why"] == "backup" for pause in pauses)
    return "backup_pause" if is_for_backup else "pause"


def _describe_request(index: CaseIndex, row: OutageRow) -> dict[str, str]:
    """Return who or what asked for the stop of a guest, as far as a line says so."""
    stops = index.downtimes_of(row.subject).around(row.start) if row.start and row.planned else []
    if not stops:
        return {"request": _purpose_of_pause(index, row) if row.planned and row.effect == "paused" else "", "actor": ""}
    request, actor = stops[-1].kind_of_stop, stops[-1].actor or ""
    if request == "reboot" and not actor:
        return {"request": "anonymous_reboot", "actor": ""}
    if actor == HOOK_SCRIPT:
        request = "hook"
    elif stops[-1].removed_by == actor:
        request = "removal"
    elif request not in ("backup", "hibernation", "migration", "reboot", "rollback"):
        request = "stop"
    return {"request": request if actor or request in ("backup", "migration") else "anonymous", "actor": actor}
