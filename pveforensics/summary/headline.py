"""The headline of an incident, in one grammar: subject, effect, time, duration and cause, and then the guests."""

import math
import re
from collections import Counter
from collections.abc import Iterator, Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.findings.matched_facts import matches_of
from pveforensics.incidents.causes.aggravations import AddedHarm
from pveforensics.incidents.causes.certainty import doubt_about
from pveforensics.incidents.causes.fences import describe_absent_voters
from pveforensics.incidents.failures import (
    has_left_data,
    is_failed_failover,
    is_orderly_shutdown,
    is_power_off,
    is_return_to_old_disks,
    last_lines_of,
    lines_of,
    nodes_of,
    runs_twice,
)
from pveforensics.incidents.incident_view import is_same_failure
from pveforensics.incidents.length_words import describe_length
from pveforensics.incidents.log_context import LogContext
from pveforensics.incidents.record import AssessedIncident
from pveforensics.incidents.totals import as_estimate, join_restarts, sum_by_subject, sum_rows
from pveforensics.model import LIKELY, Course, Evidence, Finding, OutageRow, SentenceBasis, SubjectTotal, join_names
from pveforensics.model.actions import Action, Verb
from pveforensics.model.hedges import hedge
from pveforensics.model.incidents import FateGroup, GuestFate
from pveforensics.model.newer_data import IN_DOUBT
from pveforensics.model.wording import guest_label, list_guests, list_nodes, name_guests, repeats_error
from pveforensics.rulepack.reasons import is_shortened_command
from pveforensics.summary.citations import MOST_COUNTED, first_lines, join_proofs, lines_of_reason, lines_of_subjects
from pveforensics.summary.clauses import describe, in_mid_sentence
from pveforensics.summary.failure_clause import state_failure, state_main_failure
from pveforensics.summary.quotes import quote_error
from pveforensics.summary.sentences import Sentence
from pveforensics.summary.sequence.remarks import word_reason
from pveforensics.summary.tickets.headline import state_tickets
from pveforensics.summary.total_words import (
    date_lasting_failure,
    date_past_failure,
    describe_guests,
    has_stated_duration,
)
from pveforensics.summary.triggers import action_as_reason, origin_of_service_failure, suspected_action
from pveforensics.timebase import MINUTE

_REASONS_TO_STAY_DOWN = {
    "no_onboot": ("it is not set to start at boot", "they are not set to start at boot"),
    "start_at_boot_failed": ("its start at boot failed", "their start at boot failed"),
    "ha_disarmed": ("HA is disarmed", "HA is disarmed"),
}
"""The reasons that the failure itself does not suggest, for one guest and for several."""
_FATES = {
    GuestFate.CANNOT_START: "{guests} {was} stopped, and cannot be started while {nodes} {has} no quorum",
    GuestFate.COULD_NOT_START: "{guests} {was} stopped, and could not be started while {nodes} had no quorum",
    GuestFate.FAILED_BACK: "Part of the downtime of {guests} was "
    + hedge(SentenceBasis.LIKELY)
    + "due to HA's failback to {nodes}",
    GuestFate.SHUT_DOWN_WITH_NODE: "{guests} {was} shut down with {nodes}",
    GuestFate.NOT_STARTED: "{guests} did not start with {nodes}, and it is unknown whether {they} had been running",
    GuestFate.UNSEEN: "The logs do not show what happened to {guests} on {nodes}",
    GuestFate.KEPT_RUNNING: "{guests} kept running on {nodes}",
    GuestFate.NO_STOP_LOGGED: "No stop is logged for {guests} on {nodes}",
    GuestFate.IN_DOUBT: "No stop is logged for {guests} on {nodes}, but it is unknown whether {they} kept working",
}
_LOSSES_OF_WEB_INTERFACE = {
    True: ("The web interface of {} was down", "The web interface of {} has been down"),
    False: ("The web interface of {} was not usable", "The web interface of {} has not been usable"),
}
_Rows = Sequence[OutageRow]
_SAME_LENGTH = 0.1
_MOST_NAMES = 3
_QUORUM_RULES = ("lost-quorum", "start-without-quorum")
_REQUESTS = ("planned_shutdown", "guest_stopped")
# Code, quotations and parentheses come first, so that a guest inside them stays as it is.
_GUEST = re.compile(r"`[^`]*`|“[^”]*”|\([^()]*\)|\b(?P<type>VM|CT) (?P<vmid>\d+)(?![\w'-])(?P<remark> \()?")


class Headlines:
    """Writes the headline of each incident once, from the `rows` of the record of downtime."""

    def __init__(self, logs: LogContext, rows: _Rows) -> None:
        self.rows = rows
        self._logs = logs
        self._rows_by_incident = group_by_key((row.incident, row) for row in rows)
        self._written: dict[str, list[Sentence]] = {}

    def rows_of(self, incident: AssessedIncident) -> Sequence[OutageRow]:
        """Return the rows of an incident. Unlike those that it was assessed with, they include its requested stops."""
        return self._rows_by_incident[incident.id]

    def write(self, incident: AssessedIncident) -> list[Sentence]:
        """Return the title of an incident and the sentences that continue it."""
        if incident.id not in self._written:
            self._written[incident.id] = _write_headline(self._logs, incident, self.rows_of(incident))
        return self._written[incident.id]


def _write_headline(logs: LogContext, incident: AssessedIncident, rows: _Rows) -> list[Sentence]:
    if incident.is_only_reported or incident.late_ticket:
        return add_names(logs, state_tickets(logs, incident))
    guests = _sum_guests(incident, rows)
    is_as_long, is_same = _lasts_as_long(incident, guests), _has_same_subjects(incident, guests)
    is_lasting = incident.main.last.ongoing and all(guest.last.ongoing for guest in guests)
    is_repeat = is_same and (is_as_long or is_lasting)
    # Two durations of the same outage would read as a contradiction.
    main = _state_main(logs, incident, rows, with_duration=is_repeat or not (is_as_long or is_same))
    failures = [*_put_in_order(logs, incident, main), *_state_siblings(incident), *_state_effects(logs, incident, main)]
    on_guests = () if is_repeat else _state_guests(incident, guests, rows)
    return add_names(
        logs,
        [
            *_state_lost_writes(logs, incident),
            *failures,
            *on_guests,
            *_state_web_interface(incident, rows),
            *_state_second_starts(incident),
            *_state_losses_of_quorum(logs, incident),
            *(_state_threat(logs, incident) or _state_detail(incident, main)),
            *map(_state_fate, incident.guest_fates),
        ],
    )


def _state_lost_writes(logs: LogContext, incident: AssessedIncident) -> Iterator[Sentence]:
    """Yield what the response cost a guest, which matters more than the outage that it ended."""
    stated = (*incident.view.group, *incident.graver_effects)
    returns = [each for each in incident.view.problems if is_return_to_old_disks(each) and each not in stated]
    for loss in returns[-1:]:
        yield Sentence(describe([loss], logs), lines_of([loss]), cause=word_reason([loss]))


def write_undated(logs: LogContext, incident: AssessedIncident) -> str:
    """Return what failed and why, in words that hold whether or not it is over."""
    clause = doubt_about(incident.view.head) + describe(incident.view.group, logs)
    [sentence] = add_names(logs, [Sentence(clause, cause=_word_cause(incident))])
    return sentence.text


def _state_main(logs: LogContext, incident: AssessedIncident, rows: _Rows, *, with_duration: bool) -> Sentence:
    failure = state_main_failure(logs, incident, with_duration=with_duration)
    cause = _word_cause(incident)
    failure = failure._replace(clause=doubt_about(incident.view.head) + failure.clause, cause=cause)
    group, total = incident.view.group, incident.main
    of_cause = _lines_of_cause(logs, incident) if cause else ()
    of_others = (line for other in group for line in lines_of([other])[:1])
    lines = [*first_lines(failure.lines), *of_cause, *_lines_of_end(logs, incident, rows)[:1], *of_others]
    lines += lines_of_subjects(logs, group, [*lines, *(line for row in rows for line in row.proof[:1])])
    return failure._replace(further_lines=logs.with_times(lines, total.first.start, total.last.end))


def _lines_of_end(logs: LogContext, incident: AssessedIncident, rows: _Rows) -> Sequence[Evidence]:
    """Return what shows the last time that the title states. A row that only the title uses has no proof."""
    last = incident.main.last
    if last.end is None or last.end == last.start:
        return last.proof[1:]
    of_rows = [line for row in (last, *rows) if row.end == last.end for line in row.proof[1:2]]
    return logs.lines_at(last.end, (*of_rows, *last_lines_of(incident.view.group))) or of_rows


def _lines_of_cause(logs: LogContext, incident: AssessedIncident) -> Iterator[Evidence]:
    if incident.trigger:
        yield from incident.trigger.action.evidence[:1]
    if lost_votes := incident.fence.lost_votes:
        yield from first_lines(lost_votes.evidence[1:])  # The first line is the loss itself.
    if reason := incident.cause.reason:
        yield from lines_of_reason(reason.finding or incident.view.head)
        yield from lines_of_subjects(logs, [reason.finding], ()) if reason.finding else ()


def _word_cause(incident: AssessedIncident) -> str:
    """Return the words from the conjunction on, or nothing if the cause is unknown."""
    reason = incident.cause.reason
    if reason is None:
        action = suspected_action(incident)
        return f", {hedge(SentenceBasis.LIKELY)}because {action}" if action else ""
    # A qualifier at the start covers the whole sentence.
    is_qualified = bool(doubt_about(incident.view.head)) and (reason.confidence or 0) >= LIKELY
    conjunction = " because" if is_qualified else reason.conjunction
    return (
        f"{conjunction} {name_guests(action_as_reason(incident) or reason.clause)}{origin_of_service_failure(incident)}"
    )


def _put_in_order(logs: LogContext, incident: AssessedIncident, main: Sentence) -> list[Sentence]:
    """Return the main failure, after the one during which it happened. Only a failure that lasts always comes first."""
    view, interrupted = incident.view, incident.interrupted_fault
    earlier = view.failures_under_repair or ([interrupted] if interrupted else [])
    if is_failed_failover(view.head) and is_orderly_shutdown(incident.cause.finding):
        shutdown = state_failure(logs, [incident.cause.finding])
        return [main, shutdown._replace(clause=f"The outage began when {in_mid_sentence(shutdown.clause, logs.nodes)}")]
    if not earlier or incident.lasting_failures or incident.has_relapsed or doubt_about(view.head):
        return [main]
    first = state_failure(logs, earlier)._replace(cause=word_reason(earlier[:1]))
    return [first, main._replace(clause=f"During the outage, {in_mid_sentence(main.clause, logs.nodes)}")]


def _state_siblings(incident: AssessedIncident) -> Iterator[Sentence]:
    """Yield the other daemons or replication jobs of which the title is just as true."""
    head = incident.view.head
    if head.headline.about != "thing" or not (head.jobs or head.subject_kind in ("service", "osd")):
        return

    def course_of(failure: Finding) -> tuple[object, ...]:
        return failure.rule, failure.nodes, failure.headline.says, failure.end is None

    named = {failure.headline.subject for failure in incident.view.group}
    # A daemon that failed only for lack of the main one is no second case. Jobs do not need each other.
    view = incident.view
    independent = (other for other in view.problems if other.jobs or head.id not in view.causes_of[other.id])
    alike = (other for other in independent if course_of(other) == course_of(head))
    if others := {other.headline.subject: other for other in alike if other.headline.subject not in named}:
        lines = [line for name in sorted(others) for line in lines_of([others[name]])[:1]]
        yield Sentence(f"The same happened to {join_names(sorted(others), _MOST_NAMES)}", further_lines=lines)


def _state_web_interface(incident: AssessedIncident, rows: _Rows) -> Iterator[Sentence]:
    """Yield what users lost with a service, unless the title is about the web interface itself."""
    head = incident.view.head
    is_of_daemon = head.rule == "perl-modules-broken" or (head.is_about("service") and head.subject_name != "pveproxy")
    if not is_of_daemon or not any(row.kind == "service" and row.effect == "down" for row in rows):
        return
    totals = sum_by_subject(row for row in join_restarts(rows) if row.kind == "web" and not row.planned)
    for total in totals[:_MOST_NAMES]:
        past, lasting = _LOSSES_OF_WEB_INTERFACE[total.last.effect == "down"]
        when = date_lasting_failure(total) if total.last.ongoing else date_past_failure(total)
        clause = lasting if total.last.ongoing else past
        yield Sentence(clause.format(total.last.subject.removeprefix("web:")), total.last.proof, when)


def _state_losses_of_quorum(logs: LogContext, incident: AssessedIncident) -> Iterator[Sentence]:
    """Yield the losses of quorum of the nodes for which no other sentence states that, or the fence that followed."""
    view = incident.view
    stated = (each for each in (*view.group, *incident.graver_effects) if each.class_ in ("quorum_loss", "fencing"))
    named = set(nodes_of(list(stated)))
    for loss in view.own_problems:
        if loss.rule in _QUORUM_RULES and not named.issuperset(loss.nodes):
            group = [other for other in view.own_problems if is_same_failure(loss, other)]
            named.update(nodes_of(group))
            sentence = state_failure(logs, group)._replace(cause=describe_absent_voters(group))
            is_repeated = min(Counter(node for other in group for node in other.nodes).values(), default=0) > 1
            yield sentence._replace(clause=f"{sentence.clause} more than once") if is_repeated else sentence


def list_stated_effects(incident: AssessedIncident) -> list[Sequence[Finding]]:
    """Return what did more harm than the main failure, and what kept its node from returning."""
    later = incident.later_fault
    is_news = (
        later and (later.headline.because or later.class_ == "storage_failure") and later not in incident.graver_effects
    )
    # A failed start that is over would seem to hold for each of several outages. The list has it with its time.
    graver = incident.graver_effects
    are_past_starts = all(each.impact.effect == "down" and each not in incident.ongoing for each in graver)
    groups = (() if incident.has_relapsed and are_past_starts else graver, [later] if later and is_news else [])
    return [group for group in groups if group and not doubt_about(group[0])]


def _state_effects(logs: LogContext, incident: AssessedIncident, main: Sentence) -> Iterator[Sentence]:
    for failures in list_stated_effects(incident):
        worst = failures[0]
        is_state = worst.course is not Course.EVENT and worst in incident.ongoing
        clause, cause = describe(failures, logs, is_state=is_state), word_reason([worst])
        yield Sentence(clause, lines_of(failures), cause="" if cause == main.cause else cause)


def _sum_guests(incident: AssessedIncident, rows: _Rows) -> Sequence[SubjectTotal]:
    """Return the downtime of each guest as the table has it. Requested stops count if the incident is about them."""
    measured = [as_estimate(row) for row in rows if row.kind == "guest" and not row.is_reported]
    return sum_rows(measured).guests or (sum_by_subject(measured) if incident.view.head.class_ in _REQUESTS else ())


def _lasts_as_long(incident: AssessedIncident, guests: Sequence[SubjectTotal]) -> bool:
    """Return whether the guests were out for about as long as the title can say that the main failure lasted."""
    main = incident.main
    if not (guests and main.seconds and has_stated_duration(main)):
        return False
    return math.isclose(guests[0].seconds or 0, main.seconds, rel_tol=_SAME_LENGTH)


def _has_same_subjects(incident: AssessedIncident, guests: Sequence[SubjectTotal]) -> bool:
    """Return whether the title says of just these guests that they were out."""
    head = incident.view.head
    named = {guest for failure in incident.view.group for guest in failure.guests}
    is_about_outage = head.headline.about == "guests" and (head.impact.effect != "unknown" or head.class_ in _REQUESTS)
    return is_about_outage and named == {guest.first.subject for guest in guests}


def _lines_of_guest(guest: SubjectTotal, rows: _Rows) -> list[Evidence]:
    """Return the lines of all outages of a guest, or nothing if no line shows how they began."""
    span = range(guest.first.start_us, guest.last.end_us + 1)
    own = [row for row in rows if row.subject == guest.first.subject and row.start_us in span] or guest.rows
    return [line for row in own for line in row.proof] if own[0].proof else []


def _state_guests(incident: AssessedIncident, guests: Sequence[SubjectTotal], rows: _Rows) -> Iterator[Sentence]:
    """Yield a sentence each on the guests that are still out, that are back, and whose return is not known."""
    by_course = group_by_key(((not guest.last.ongoing, guest.last.end is None), guest) for guest in guests)
    for course in sorted(by_course):
        alike = by_course[course]
        if runs_twice(incident.view.head) and not (alike[0].last.end or alike[0].last.ongoing):
            continue  # Only the second instance may have ended.
        proofs = [_lines_of_guest(guest, rows) for guest in alike[:MOST_COUNTED]]
        lines = join_proofs(proofs) if all(proofs) else []
        when = _qualify_downtime(incident, alike) + _date_stop(incident, alike)
        cause = _name_killer(incident, alike) or _explain_downtime(incident, alike)
        yield Sentence(describe_guests(alike), (), when, cause, lines, is_on_guests=True)


def _state_second_starts(incident: AssessedIncident) -> Iterator[Sentence]:
    """Yield why guests that ran twice lack data: somebody started their replicas while they were still running."""
    rolled_back = {guest.guest for guest in incident.impact if guest.lost_by_failover}
    harms = (each for each in incident.aggravations if each.harm is AddedHarm.SECOND_COPY)
    starts = (each.action for each in harms if each.guest in rolled_back)
    steps = [step.action for step in incident.response.steps] if incident.response else []
    return (
        _state_second_start(own, steps)
        for own in group_by_key(((each.author, each.node), each) for each in starts).values()
    )


def _state_second_start(starts: Sequence[Action], steps: Sequence[Action]) -> Sentence:
    first = starts[0]
    forced = [step for step in steps if step.verb is Verb.FORCE and step.author == first.author and step.at < first.at]
    its, replicas, was = (
        ("lacks its", "its replica", "it was") if len(starts) == 1 else ("lack their", "their replicas", "they were")
    )
    deed = "forced quorum and started" if forced else "started"
    cause = f" because {first.author} {deed} {replicas} on {first.node} while {was} still running"
    lines = [line for action in (*forced[-1:], *starts) for line in action.evidence[:1]]
    return Sentence(f"{list_guests(start.guest for start in starts)} {its} latest changes", lines, cause=cause)


def _state_fate(group: FateGroup) -> Sentence:
    was, they = ("was", "it") if len(group.guests) == 1 else ("were", "they")
    guests, has = list_guests(group.guests) or "any guest", "has" if len(group.nodes) == 1 else "have"
    text = _FATES[group.fate].format(guests=guests, nodes=list_nodes(group.nodes), was=was, they=they, has=has)
    return Sentence(text, further_lines=group.evidence, is_on_guests=True)


def _qualify_downtime(incident: AssessedIncident, guests: Sequence[SubjectTotal]) -> str:
    """Return the words without which a downtime would be blamed on the failure, or taken for all of it."""
    if incident.has_only_rebooted_guests:
        is_off = any(map(is_power_off, incident.view.shutdowns_during_repair))
        return " during a node shutdown" if is_off else " during a node reboot"
    is_measured = all(guest.last.end for guest in guests) and bool(describe_length(guests))
    omits_stop = all(guest.first.unplanned_from and not guest.first.includes_stop for guest in guests)
    return " beyond a requested stop" if is_measured and omits_stop else ""


def _date_stop(incident: AssessedIncident, guests: Sequence[SubjectTotal]) -> str:
    """Return when guests went down, if the failure showed only later, as a lock does when it refuses a start."""
    first = min((guest.first for guest in guests), key=lambda row: row.start_us)
    is_earlier = first.start_bound == "exact" and first.start_us + MINUTE < incident.start_us
    holds_for_each = all(guest.first.start_us - first.start_us <= MINUTE for guest in guests)
    return f", starting at {first.start.utc_words()}" if first.start and is_earlier and holds_for_each else ""


def _name_killer(incident: AssessedIncident, guests: Sequence[SubjectTotal]) -> str:
    """Return how a lack of memory took these guests down, which the title does not say."""
    subjects = {guest.first.subject for guest in guests}
    are_killed = {stop.state for stop in incident.guests if stop.guest in subjects} == {"killed"}
    is_of_memory = are_killed and incident.view.head.rule == "out-of-memory"
    return f" because the OOM killer terminated {'it' if len(guests) == 1 else 'them'}" if is_of_memory else ""


def _explain_downtime(incident: AssessedIncident, guests: Sequence[SubjectTotal]) -> str:
    """Return why nothing starts these guests again, if that is the same for all and the title does not say it."""
    lasting = {guest.first.subject for guest in guests if guest.last.ongoing}
    reasons = {row.stays_down for row in incident.impact if row.guest in lasting}
    forms = _REASONS_TO_STAY_DOWN.get(reasons.pop()) if len(reasons) == 1 else None
    if forms is None or incident.view.head.headline.about == "guests":
        return ""
    was_only_down = all(row.effect == "down" for guest in guests for row in guest.rows)
    return f"{' because' if was_only_down else ', and'} {forms[len(guests) > 1]}"


def _state_threat(logs: LogContext, incident: AssessedIncident) -> list[Sentence]:
    """Return that the newest data of a guest can still be saved from the next replication, if that is news."""
    stated = (*incident.view.group, *incident.graver_effects)
    threats = (failover for failover in incident.ongoing if has_left_data(failover) and failover not in stated)
    for failover in threats:
        recoveries = (recovery.fields for recovery in matches_of([failover], "back"))
        if not any(fields["newer_data"] in IN_DOUBT or fields["other_target"] for fields in recoveries):
            group = incident.view.with_equals(failover)
            return [Sentence(describe(group, logs, is_state=True), lines_of(group))]
    return []


def _state_detail(incident: AssessedIncident, main: Sentence) -> Iterator[Sentence]:
    """Yield a known bug, or else the reason of the service that failed, or else the error of a failure without a cause."""
    head, reason = incident.view.head, incident.cause.reason
    root = reason.finding if reason else None
    error = head.headline.detail
    if known := head.headline.known or (root.headline.known if root else ""):
        yield Sentence(known)
    elif reason and root and root.class_ == "service_failure" and root.headline.because not in reason.clause:
        lines = sorted(lines_of([root]), key=lambda line: " systemd[" in line.text)  # systemd gives no reason.
        yield Sentence("The service failed", lines, cause=word_reason([root]), further_lines=root.proof)
    elif error and not (main.cause or repeats_error(main.clause, error) or is_shortened_command(error)):
        lines = sorted(lines_of([head]), key=lambda line: error not in line.text)
        yield Sentence(f"The log states: {quote_error(error)}.", lines)


def add_names(logs: LogContext, sentences: Sequence[Sentence]) -> list[Sentence]:
    """Return the sentences with `VM 105 (web)` for the first mention of each guest."""
    mentioned: set[str] = set()

    def label(found: re.Match[str]) -> str:
        if not found["type"]:
            return found[0]
        guest = f"{found['type'].lower()}:{found['vmid']}"
        needs_name = guest not in mentioned and not found["remark"]
        mentioned.add(guest)
        name = logs.name_of_guest(guest)
        repeats_id = name.replace(" ", "").lower() == guest.replace(":", "")
        return guest_label(guest, name) if needs_name and not repeats_id else found[0]

    return [
        each._replace(clause=_GUEST.sub(label, each.clause), cause=_GUEST.sub(label, each.cause)) for each in sentences
    ]
