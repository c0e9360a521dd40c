"""The stage Decide, which settles what belongs together, what leads, and who did what."""

from collections.abc import Sequence
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.advice.adapt import give_advice
from pveforensics.advice.backup_server_steps import drop_node_steps
from pveforensics.case.compile import compile_case
from pveforensics.clocks.dating.window import TicketTimes, parse_ticket_times
from pveforensics.common.span_index import span_of_times
from pveforensics.findings.acceptance.accepted import AcceptEntry, accept_findings
from pveforensics.incidents.assess import Assessment, assess_case, findings_of_outages
from pveforensics.incidents.at_end import add_state_at_end
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.impact.guest_outages import add_guest_outages
from pveforensics.incidents.linking import order_incidents
from pveforensics.incidents.linking.requirements import add_requirements
from pveforensics.incidents.log_context import find_wall_clock
from pveforensics.incidents.tickets.answer import answer_tickets
from pveforensics.incidents.tickets.matching import TicketMatch
from pveforensics.incidents.tickets.own_findings import word_tickets
from pveforensics.model import Case, Finding, Options
from pveforensics.rulepack import RulePack
from pveforensics.stages.explain import Explained, facts_of
from pveforensics.stages.read import DatedInput
from pveforensics.stages.time_range import drop_earlier_matters, limit_coverage
from pveforensics.summary.accepted_findings import without_accepted
from pveforensics.summary.assemble import settle_case


class Decided(NamedTuple):
    """The case with its incidents, and what was decided about each of them."""

    case: Case
    assessment: Assessment


def decide(
    given: DatedInput, explained: Explained, pack: RulePack, options: Options, entries: Sequence[AcceptEntry]
) -> Decided:
    """Form the incidents, and assess those that the `entries` do not accept."""
    since, _ = given.timeline.window
    case = drop_earlier_matters(_date_incident_time(form_incidents(given, explained, pack, options)), since)
    if entries:
        case = accept_findings(case, entries, findings_of_outages(case))
    history = explained.history
    findings, steps = give_advice(drop_node_steps(case.findings, history.backup_servers), history, case.at_end)
    background, _ = give_advice(case.background, history, case.at_end)
    case = settle_case(replace(case, findings=findings, background=background, steps=steps))
    decided = Decided(*limit_coverage(case, assess_case(without_accepted(case)), since))
    return _answer_tickets(given, explained, decided, pack) if history.tickets else decided


def _answer_tickets(given: DatedInput, explained: Explained, decided: Decided, pack: RulePack) -> Decided:
    """Return the decisions with an incident for each ticket."""
    history, at_end = explained.history, decided.case.at_end
    facts = facts_of(given.names, explained.timeline, history)
    steps = list(decided.case.steps)

    def word(index: CaseIndex, matches: Sequence[TicketMatch]) -> Sequence[Finding]:
        findings, checks = give_advice(word_tickets(index, matches, facts, pack), history, at_end)
        steps.extend(checks)
        return findings

    case, assessment = answer_tickets(*decided, word)
    return Decided(replace(case, steps=tuple(steps)), assessment)


def form_incidents(given: DatedInput, explained: Explained, pack: RulePack, options: Options) -> Case:
    """Return the case with its incidents, and with what is still wrong at its end."""
    verdicts, history, timeline, known = explained
    logs = span_of_times(*(edge for period in timeline.coverage for edge in (period.start, period.end)))
    incidents = order_incidents(verdicts.findings, history, pack.consequences, known, logs)
    case = compile_case(given.sources, given.names, timeline, history, verdicts, incidents, options, pack.sha256)
    case = add_guest_outages(case)
    case = add_state_at_end(case)
    return add_requirements(case)


def _date_incident_time(case: Case) -> Case:
    """Return the case with absolute times in place of values such as `--at -2h`, and with the subjects of its tickets."""
    if tickets := case.history.tickets:
        times = TicketTimes(tickets[0].start, tickets[0].end, tickets[0].day_end)
    else:
        first = min((start for node in case.nodes for start, _ in node.coverage), default=None)
        times = parse_ticket_times(case.options, case.at_end.at, find_wall_clock(case.nodes), first)
    start, end, day_end = (time.iso() if time else None for time in times)
    subjects = tuple(ticket.subject for ticket in tickets)
    return replace(case, options=replace(case.options, outages=subjects, at=start, ended=end, day_end=day_end))
