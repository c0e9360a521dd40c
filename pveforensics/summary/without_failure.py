"""What leads a report that has no failure: an unrecognized error, a risk, planned work, or a healthy log."""

from collections.abc import Sequence

from msgspec.structs import replace

from pveforensics.case.restore import restore_time
from pveforensics.common.grouping import group_by_key
from pveforensics.findings.sentences import UNKNOWN_NODE
from pveforensics.findings.time_order import start_us
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.circumstances.extent import find_nodes_with_logs, has_recognized_lines
from pveforensics.incidents.circumstances.quiet_logs import (
    count_tasks_without_end,
    count_unexplained_ends,
    find_failed_units,
    find_last_rollback,
    find_network_edit,
    find_silent_network,
    find_waits_after_start,
)
from pveforensics.incidents.circumstances.state_lines import lines_of_node_state
from pveforensics.incidents.failures import is_orderly_shutdown, lines_of
from pveforensics.incidents.network_restarts import (
    find_network_restart,
    find_restarted_guests,
    find_unconfirmed_guests,
    has_just_restarted_network,
)
from pveforensics.incidents.notable import find_doubtful_web_edit, find_stops_before_removal, last_round
from pveforensics.incidents.rank import first_ranked, sort_known_problems
from pveforensics.incidents.record import AssessedIncident, Tier
from pveforensics.incidents.selection import is_new_at_requested_time
from pveforensics.incidents.standing import is_dispensable, is_mere_message
from pveforensics.incidents.status import find_missing_nodes, is_anything_checked
from pveforensics.incidents.system_logs import lacks_system_logs
from pveforensics.incidents.unanswered_commands import UnansweredCommand, find_unanswered_commands
from pveforensics.model import (
    Case,
    Course,
    Event,
    Finding,
    GuestOutage,
    IncidentCategory,
    NodeState,
    Outcome,
    Phrase,
    Status,
    StoryRow,
    join_names,
)
from pveforensics.model.advice import AdvisedStep, Purpose, Remedy
from pveforensics.model.findings import has_no_effect
from pveforensics.model.guest_logs import SOURCE_KIND as GUEST_LOG
from pveforensics.model.scope import CheckedArea
from pveforensics.model.wording import (
    count_words,
    date_words,
    guest_label,
    list_guests,
    list_nodes,
    start_with_nodes,
    time_words,
)
from pveforensics.summary.citations import cited
from pveforensics.summary.clauses import describe
from pveforensics.summary.headline import write_headline
from pveforensics.summary.headline_parts import (
    MOST_WORDS,
    HeadlinePart,
    StatedFacts,
    count_headline_words,
    first_that_fits,
)
from pveforensics.summary.known_problems import NO_OUTAGE, NOTHING_NEW, remark_on_other_storages, state_known_problem
from pveforensics.summary.missing_logs import CANNOT_JUDGE, DOUBTS
from pveforensics.summary.opening import Opening
from pveforensics.summary.planned_rounds import (
    describe_downtime_of_work,
    find_last_round,
    find_recent_round,
    name_planned_work,
    state_planned_work,
)
from pveforensics.summary.planned_stops import (
    describe_planned_stops,
    find_planned_stops,
    list_planned_stops,
)
from pveforensics.summary.quotes import quote_within
from pveforensics.summary.times import Sentence, TimePhrases, timeline_time
from pveforensics.summary.total_words import times_words
from pveforensics.timebase import (
    DAY,
    FOREVER_US,
    HOUR,
    MINUTE,
    Instant,
    duration_words,
    longest_pause_us,
)

_SHORTEST_QUOTE = 5
"""A quotation of fewer words is left out."""


_MOST_NAMED_GUESTS = 2

_NO_FAILURE = Phrase("No failure was found", strong=True)
_NOTHING_FAILED = Phrase("No failure was found in these logs")
_NO_OTHER_FAILURE = Phrase("Apart from accepted findings, no failure was found", strong=True)
_FAILED_CHECKS = {
    CheckedArea.STORAGES: "Not all enabled storages were active on {}",
    CheckedArea.GATEWAY: "The default gateway of {} did not respond",
}


def open_without_failure(index: CaseIndex, times: TimePhrases, incidents: Sequence[AssessedIncident]) -> Opening:
    """Return the most important thing to say if all incidents are risks, planned work or outdated."""
    errors = (error for error in index.case.unexplained if not has_no_effect(error))
    at_requested_time = [error for error in errors if is_new_at_requested_time(index.case, error)]
    doubt = (
        _empty_window(index.case, times)
        or _unrecognized_error(index, times, at_requested_time)
        or _unreachable_nodes(index)
    )
    return doubt or _work_beside_known_problem(index, times, incidents) or _most_notable(index, times, incidents)


def _most_notable(index: CaseIndex, times: TimePhrases, incidents: Sequence[AssessedIncident]) -> Opening:
    return (
        _failed_check(index)
        or _unconfirmed_availability(index, times)
        or _unconfirmed_web_interface(index, times)
        or _worst_risk(index, times, incidents)
        or _unrecognized_error(index, times, index.case.unresolved_errors)
        or _removed_guest(index, times, incidents)
        or _planned_work(index, times, incidents)
        or _unexplained_restart(index, times)
        or _nothing_to_judge(index.case)
        or _nothing_checked(index)
        or _state_without_logs(index)
        or _healthy_logs(index, times)
    )


def open_with_known_problem(
    index: CaseIndex, times: TimePhrases, problem: AssessedIncident, incidents: Sequence[AssessedIncident]
) -> Opening:
    """Return that nothing new has failed, if that is so, with the newest known problem."""
    doubt = _unconfirmed_availability(index, times) or _unconfirmed_web_interface(index, times)
    if doubt := doubt or (None if problem.absent_nodes else _unreachable_nodes(index)):
        return doubt
    statements = list(state_known_problem(index, problem))
    preface = _choose_preface(index, incidents)
    options = [preface + statement for statement in statements]
    if others := remark_on_other_storages(problem, incidents):
        options.insert(0, options[0] + others)
    headline = first_that_fits(options, MOST_WORDS)
    # The stops of the last day are what users can have noticed.
    stops = list_planned_stops(find_planned_stops(index))
    remarks = [statement.sentence for statement in statements] if preface.sentence else None
    if problem.tier is not Tier.HABIT:
        opening = Opening.about(problem, headline)
        return replace(opening, remarks=remarks, timeline=stops, is_draft=not preface.sentence)
    # A habit needs no repair, so it is named without becoming the subject of the report.
    if _has_new_error(index):
        return open_without_failure(index, times, incidents)
    return Opening(headline.sentence, Status.NO_FAILURE, remarks=remarks)


def _choose_preface(index: CaseIndex, incidents: Sequence[AssessedIncident]) -> HeadlinePart:
    """Return what can be ruled out beside the known problems."""
    if _is_surely_nothing_new(index, incidents):
        return NOTHING_NEW
    return NO_OUTAGE if is_without_outage(index, incidents) else HeadlinePart()


def _is_surely_nothing_new(index: CaseIndex, incidents: Sequence[AssessedIncident]) -> bool:
    """Return False also beside a failure of unknown age, which may be new."""
    return is_nothing_new(index, incidents) and not any(incident.is_of_unknown_age for incident in incidents)


def is_without_outage(index: CaseIndex, incidents: Sequence[AssessedIncident]) -> bool:
    """Return whether nothing has failed but for known problems that no guest depends on, and minor messages."""

    def is_negligible(failure: AssessedIncident) -> bool:
        if failure.long_standing:
            return is_dispensable(failure)
        return failure.tier is Tier.TRIFLE and is_mere_message(failure)

    failures = (incident for incident in incidents if incident.has_failed)
    return all(map(is_negligible, failures)) and not _has_new_error(index)


def open_with_undone_stop(
    index: CaseIndex, times: TimePhrases, stop: AssessedIncident, incidents: Sequence[AssessedIncident]
) -> Opening:
    """Return the headline of a stop. It names the worst known problem if that fits."""
    statement = write_headline(index, stop, times)
    worst = _find_worst_known(incidents)
    if worst is None:
        return Opening.about(stop, statement)
    options = [statement.followed_by(" ") + problem for problem in state_known_problem(index, worst)]
    return Opening.about(stop, first_that_fits([*options, statement], MOST_WORDS))


def _find_worst_known(incidents: Sequence[AssessedIncident]) -> AssessedIncident | None:
    return next(iter(sort_known_problems(incidents)), None)


def is_nothing_new(index: CaseIndex, incidents: Sequence[AssessedIncident]) -> bool:
    """Return whether the logs show no failure of the last week, and nothing that may be one."""
    return not any(incident.is_news for incident in incidents) and not _has_new_error(index)


def _has_new_error(index: CaseIndex) -> bool:
    """Return whether an unrecognized error or an unexplained restart of the last day may be a new failure."""
    day_ago_us = index.end.us - DAY if index.end else 0
    times = [error.at for error in index.case.unresolved_errors if not _is_as_old_as_logs(index, error)]
    times += (restart.end for restart in filter(_is_unexplained_restart, index.case.findings))
    return any(at is None or at.us > day_ago_us for at in times)


def _is_as_old_as_logs(index: CaseIndex, error: Event) -> bool:
    """Return whether a program keeps repeating an error that is there from the first minute of the logs.

    A log is often cut to begin with a failure, so neither a burst nor an error of the kernel counts as old.
    """
    if index.start is None or index.end is None or error.at is None or error.program == "kernel":
        return False
    last = error.last or error.at
    continues = error.count > 1 and index.end.us - last.us <= longest_pause_us(error.at, last, error.count)
    return continues and error.at.us - index.start.us <= MINUTE


def admit_accepted_failures(opening: Opening) -> Opening:
    """Return an opening that does not deny the failures that were accepted."""
    admissions = {_NO_FAILURE: _NO_OTHER_FAILURE, _NOTHING_FAILED: Phrase("Only accepted failures were found")}
    # Behind a doubt about the logs, the denial has lost its emphasis.
    admissions[replace(_NO_FAILURE, strong=False)] = replace(_NO_OTHER_FAILURE, strong=False)
    return replace(opening, headline=tuple(admissions.get(part, part) for part in opening.headline))


def withhold_all_clear(opening: Opening) -> Opening:
    """Return an opening that denies no outage, for a bundle without system logs."""
    options = [HeadlinePart(_replace_denial(opening.headline, doubt)) for doubt in DOUBTS]
    return replace(opening, headline=first_that_fits(options, MOST_WORDS).sentence)


def qualify_all_clear(opening: Opening, doubt: Sentence) -> Opening:
    """Return the opening with a doubt about the logs in front of its denial of an outage, if it begins with one."""
    has_denial = _replace_denial(opening.headline[:1], CANNOT_JUDGE) != opening.headline[:1]
    if not doubt or not (has_denial or opening.replaces_all_clear):
        return opening
    plain = tuple(replace(part, strong=False) for part in opening.headline)
    denial, remarks = _split_first_sentence(plain) if has_denial else ((), plain)
    # What follows the denial, such as a known problem or a requested stop, takes its place.
    endings = (remarks, _split_first_sentence(remarks)[0]) if remarks else (denial,)
    options = [HeadlinePart((*doubt, *ending)) for ending in endings]
    return replace(opening, headline=first_that_fits(options, MOST_WORDS).sentence)


def _split_first_sentence(headline: Sentence) -> tuple[Sentence, Sentence]:
    """Return the first sentence of a headline, and the others."""
    for position, part in enumerate(headline):
        last_words, period, following = f"{part.text} ".partition(". ")
        if period:
            rest = [each for each in (Phrase(following[:-1]), *headline[position + 1 :]) if each.text.strip()]
            rest[:1] = (replace(first, text=first.text.lstrip()) for first in rest[:1])
            return (*headline[:position], replace(part, text=f"{last_words}.")), tuple(rest)
    return headline, ()


def _replace_denial(headline: Sentence, doubt: Phrase) -> Sentence:
    with_period = replace(doubt, text=f"{doubt.text}.")
    replacements = {
        _NO_FAILURE: doubt,
        _NOTHING_FAILED: doubt,
        NOTHING_NEW.sentence[0]: with_period,
        NO_OUTAGE.sentence[0]: with_period,
    }
    return tuple(replacements.get(part, part) for part in headline)


def _empty_window(case: Case, times: TimePhrases) -> Opening | None:
    """Return a headline that gives the period of the logs if `--since` and `--until` exclude all of them, or None."""
    since, until = (restore_time(option) for option in (case.options.since, case.options.until))
    spans = [(source.first, source.last) for source in case.sources if source.first and source.last]
    if not spans or any(_overlaps(first, last, since, until) for first, last in spans):
        return None
    first = min(first for first, _ in spans)
    last = max(last for _, last in spans)

    def in_full(moment: Instant) -> str:
        return f"{date_words(moment, times.clock, year=True)} {time_words(moment, times.clock)}"

    window = "between --since and --until"
    if since is not None and last.us < since.us:
        window = f"after {in_full(since)} (--since)"
    elif until is not None and first.us > until.us:
        window = f"before {in_full(until)} (--until)"
    zone = " UTC" if times.clock.zone == "UTC" else ""
    extent = Phrase(f" The logs cover {in_full(first)} to {in_full(last)}{zone}.")
    return Opening((Phrase(f"There is no log line {window}.", strong=True), extent), Status.UNKNOWN)


def _overlaps(first: Instant, last: Instant, since: Instant | None, until: Instant | None) -> bool:
    return (since is None or since.us <= last.us) and (until is None or first.us <= until.us)


def _unreachable_nodes(index: CaseIndex) -> Opening | None:
    """Return a headline about the nodes that could not be collected, which no all-clear would cover."""
    names = find_missing_nodes(index)
    if not names:
        return None
    lines = (
        line for node in index.case.at_end.nodes if node.name in names for line in lines_of_node_state(index, node)
    )
    clause = cited(f"{start_with_nodes(list_nodes(names))} could not be collected", lines, strong=True)
    reason = Phrase(" because the SSH login failed. The remaining logs do not show why.")
    return Opening((clause, reason), Status.UNKNOWN)


def _failed_check(index: CaseIndex) -> Opening | None:
    """Return a headline about something that was found not to work, although no rule accounts for it."""
    case = index.case
    # The failure may have been accepted, or may belong to a time outside the window.
    if case.options.accept or case.options.until:
        return None
    online = {node.name for node in case.at_end.nodes if node.state is NodeState.ONLINE}
    for check in case.history.scope.failed:
        if nodes := online.intersection(check.nodes):
            clause = Phrase(_FAILED_CHECKS[check.area].format(list_nodes(nodes)), strong=True)
            return Opening((clause, Phrase(" at the time of collection. The cause is unknown.")), Status.UNKNOWN)
    return None


def _unconfirmed_availability(index: CaseIndex, times: TimePhrases) -> Opening | None:
    """Return a headline about guests or a node that may be out without logging any further error."""
    doubt = _network_restart(index, times) or _unanswered_command(index, times)
    return doubt or _unconfirmed_uplink(index) or _silent_network(index, times)


def _silent_network(index: CaseIndex, times: TimePhrases) -> Opening | None:
    """Return a headline about guests that received nothing. Without a ticket, that proves neither outage nor health."""
    silence = find_silent_network(index)
    if silence is None or silence.start is None:
        return None
    silent = silence.fields["guests"].split()
    guests, network = list_guests(silent, _MOST_NAMED_GUESTS), silence.fields["network"]
    doubt = Phrase(f"It is unknown whether {guests} {'were' if silence.end else 'have been'} reachable", strong=True)
    period = times.between(silence.start, silence.end) if silence.end else times.since(silence.start)
    reason = cited(f". They received almost nothing from {network}, unlike other guests.", silence.evidence)
    edges = ((silence.start, f"Traffic from {network} stopped"), (silence.end, f"The silence on {network} ended"))
    why = "The time is estimated from the metrics of the guests."
    row = StoryRow(silence.start, "", "", "", (silence.node,), basis="inferred", why=why, evidence=silence.evidence)
    rows = tuple(replace(row, at=at, text=f"{text}{timeline_time(at)}.") for at, text in edges if at)
    goal = f"Check the logs of the router of {network}, and of the switch to which {silence.node} is connected"
    step = _check_now(Remedy(goal, "look"))
    return Opening((doubt, *period, reason), Status.UNKNOWN, timeline=rows, steps=(step,))


def _check_now(check: Remedy) -> AdvisedStep:
    return AdvisedStep(check, "doubtful", (), immediate=True, purpose=Purpose.NOW)


def _unconfirmed_uplink(index: CaseIndex) -> Opening | None:
    """Return a headline about a node that may have been plugged into another network, where it would log no error."""
    uplink = index.case.history.scope.quiet_uplink
    if uplink is None or not uplink.has_lost_link or index.case.options.until:
        return None
    if has_just_restarted_network(index, uplink.node):
        return None  # That emptied the ARP table, so even a stale entry shows a recent reply.
    clause = Phrase(f"It is unknown whether {uplink.node} can be reached.", strong=True)
    reason = (
        " Its uplink lost and regained its link at an unknown time,"
        f" and no recent reply from gateway {uplink.gateway} is recorded."
    )
    expect = "replies. If there are none, check the cable, and whether the router has changed."
    goal = f"Check that the gateway responds to {uplink.node}, and that its subnet has not changed"
    command = f"ping -c 3 {uplink.gateway}"
    check = Remedy(goal, "look", command, node=uplink.node, expect=expect)
    step = _check_now(check)
    return Opening(
        (clause, Phrase(reason)),
        Status.UNKNOWN,
        steps=(step,),
        stated=StatedFacts(unconfirmed_nodes=frozenset({uplink.node})),
    )


def _unconfirmed_web_interface(index: CaseIndex, times: TimePhrases) -> Opening | None:
    """Return a headline about an edit that may have left the web interface blank, although pveproxy still serves it."""
    edit = find_doubtful_web_edit(index)
    if edit is None or index.case.options.until or index.case.guest_story is not None:
        return None
    node, at = edit.action.node, edit.action.at
    clause = f"The file {edit.path.rpartition('/')[2]} was modified"
    doubt = Phrase(f"It is unknown whether the web interface of {node} works.", strong=True)
    restarts = Phrase(f", and pveproxy was then restarted {times_words(len(edit.restarts))}.")
    test = (
        f"Open the web interface of {node} in a private browser window, because an error in this script leaves it blank"
    )
    check = Remedy(f"{test}. If it is blank, undo the edit of {edit.path}", "look", expect="the login dialog.")
    step = _check_now(check)
    events = [(edit.action, f"{clause}."), *((restart, "pveproxy was restarted.") for restart in edit.restarts)]
    rows = (StoryRow(action.at, "", "", text, (node,), evidence=action.evidence[:1]) for action, text in events)
    headline = (doubt, cited(f" {clause}", edit.action.evidence), *times.at("at", at), restarts)
    return Opening(headline, Status.UNKNOWN, timeline=tuple(rows), steps=(step,))


def _network_restart(index: CaseIndex, times: TimePhrases) -> Opening | None:
    """Return a headline about a restart of the network below running guests, whose effect no line shows."""
    restart = find_network_restart(index)
    if restart is None:
        return None
    clause = f"The network was restarted on {restart.node}"
    row = StoryRow(restart.at, "", "", f"{clause}.", (restart.node,), evidence=restart.evidence)
    effect = f", which {restart.confidence} cut off {count_words(len(restart.guests), 'running guest')}."
    failure = HeadlinePart((cited(clause, restart.evidence, strong=True), *times.at("at", restart.at), Phrase(effect)))
    restarted, unconfirmed = find_restarted_guests(index, restart), find_unconfirmed_guests(index, restart)
    has = "has" if len(restarted) == 1 else "have"
    attached = f"{list_guests(restarted, _MOST_NAMED_GUESTS)} {has} since been restarted and attached again"
    if not unconfirmed:
        forms = [failure.followed_by(f" {attached}."), failure] if restarted else [failure]
        return Opening(first_that_fits(forms, MOST_WORDS).sentence, Status.UNKNOWN, timeline=(row,))
    guests = list_guests(unconfirmed, _MOST_NAMED_GUESTS)
    forms = [failure.followed_by(f" {guests} may still be cut off."), failure]
    goal = f"Check that {guests} can be reached over the network" + (f". {attached}" if restarted else "")
    expect = "a port of each running guest on its `vmbr` bridge. A reboot through Proxmox VE attaches a missing one."
    step = _check_now(Remedy(goal, "look", "bridge link show", node=restart.node, expect=expect))
    return Opening(first_that_fits(forms, MOST_WORDS).sentence, Status.UNKNOWN, timeline=(row,), steps=(step,))


def _unanswered_command(index: CaseIndex, times: TimePhrases) -> Opening | None:
    """Return a headline about the last QMP timeout after which nothing shows that its VM responded again."""
    timeouts = find_unanswered_commands(index)
    if not timeouts:
        return None
    guest, at, error = timeouts[-1]
    label = guest_label(guest)
    clause = f"{guest_label(guest, index.name_of_guest(guest))} did not respond to a QMP command"
    row = StoryRow(at, "", "", f"{clause}.", (error.node,), evidence=error.evidence[-1:])
    doubt = Phrase(f". It is unknown whether {label} was only busy or is still hung.")
    headline = (cited(clause, row.evidence, strong=True), *times.at("at", at), doubt)
    return Opening(headline, Status.UNKNOWN, timeline=(row,), steps=tuple(map(_check_of_vm, timeouts)))


def _check_of_vm(timeout: UnansweredCommand) -> AdvisedStep:
    goal = f"Check that {guest_label(timeout.guest)} responds, and that its console works"
    command = f"qm status {timeout.event.fields['vmid']} --verbose"
    expect = "a `running-qemu` line. Without it, QEMU did not respond, even if the status is `running`."
    return _check_now(Remedy(goal, "look", command, node=timeout.event.node, expect=expect))


def mention_removed_guest(index: CaseIndex, times: TimePhrases, opening: Opening) -> Opening:
    """Add the recent removal of guests that were in use. No incident has it."""
    stops = find_stops_before_removal(index)
    if not stops:
        return opening
    removal = _state_removal(index, times, stops, f" {list_guests(stop.guest for stop in stops)}")
    return replace(opening, headline=(*opening.headline, *removal), is_draft=False)


def _state_removal(index: CaseIndex, times: TimePhrases, stops: Sequence[GuestOutage], names: str) -> Sentence:
    moments = [stop.down_from for stop in stops if stop.down_from]
    when = times.between(moments[0], moments[-1]) if len(stops) > 1 else times.at("at", moments[0])
    lines = stops[0].interval.evidence
    clause = f"{names} {'were' if len({stop.guest for stop in stops}) > 1 else 'was'} stopped"
    return (
        cited(clause, (*index.lines_at(moments[0], lines), *lines), strong=True),
        *when,
        Phrase(" and then removed."),
    )


def _removed_guest(index: CaseIndex, times: TimePhrases, incidents: Sequence[AssessedIncident]) -> Opening | None:
    """Return a headline about the removal of guests that were in use, if nothing has happened since."""
    stops = find_stops_before_removal(index)
    at = stops[-1].down_from if stops else None
    if at is None or _failed_units(index.case) or _has_new_error(index):
        return None
    if any(incident.has_happened and incident.start_us > at.us for incident in incidents):
        return None
    failures = [incident for incident in incidents if incident.has_failed]
    if any(failure.status is not Status.RECOVERED for failure in failures):
        return None
    names, timeline = _name_removed(index, stops, at)
    removal = _state_removal(index, times, stops, names)
    if not failures:
        return Opening(removal, Status.NO_FAILURE, timeline=timeline)
    # Below this headline, the recovery from those failures would read as the return of the guest.
    remark = Phrase(f" The report also lists {count_words(len(failures), 'earlier failure')}.")
    return Opening((*removal, remark), Status.UNKNOWN, timeline=timeline)


def _name_removed(index: CaseIndex, stops: Sequence[GuestOutage], at: Instant) -> tuple[str, tuple[StoryRow, ...]]:
    """Return the names of the guests, and the row of a single stop. Several have only the rows of their tasks."""
    if len(stops) > 1:
        return list_guests(stop.guest for stop in stops), ()
    [stop] = stops
    name = guest_label(stop.guest, index.name_of_guest(stop.guest))
    lines = index.lines_at(at, stop.interval.evidence)
    row = StoryRow(at, "", "", f"{name} was stopped.", (stop.node_before,), evidence=lines[:1])
    return name, (row,) if lines else ()


def _unrecognized_error(index: CaseIndex, times: TimePhrases, errors: Sequence[Event]) -> Opening | None:
    """Quote the most serious message that no rule explains, without a claim about its cause."""
    if not errors:
        return None
    error = errors[0]
    nodes = tuple(node for node in error.fields["nodes"].split() if node != UNKNOWN_NODE)
    subject = start_with_nodes(list_nodes(nodes, index.count_nodes(error.at))) or "The node"
    when = times.at("at" if error.count == 1 else "starting at", error.at) if error.at else ()
    if error.fields.get("says"):
        clause = f"{subject} logged an error"
        headline = _with_meaning((cited(clause, error.evidence, strong=True), *when), error)
    else:
        clause = f"{subject} logged an unrecognized error"
        begin: Sentence = (cited(clause, error.evidence, strong=True), *when)
        if (kinds := len(errors)) > 1:
            count = Phrase(f"The logs contain {kinds} kinds of unrecognized errors.", strong=True)
            begin = (count, cited(f" {subject} logged one", error.evidence), *when)
        quote = quote_within(error.fields["text"], MOST_WORDS - count_headline_words(begin))
        headline = (*begin, Phrase(f": {quote}."))
    lines = index.lines_at(error.at, error.evidence) if error.at else ()
    row = StoryRow(error.at, "", "", f"{clause}.", nodes, evidence=lines[:1])
    steps, remarks = _checks_of_error(error, nodes), _remark_on_old_error(index, times, error, subject)
    return Opening(headline, Status.UNKNOWN, timeline=(row,) if lines else (), steps=steps, remarks=remarks)


def _checks_of_error(error: Event, nodes: Sequence[str]) -> tuple[AdvisedStep, ...]:
    """Return the check for a known error. No finding covers it, so nothing else would give the reader a step."""
    if not error.fields.get("command"):
        return ()
    text = error.fields["check"].removesuffix(".")
    return (_check_now(Remedy(text, "look", command=error.fields["command"], node=join_names(nodes, None))),)


def _remark_on_old_error(index: CaseIndex, times: TimePhrases, error: Event, subject: str) -> list[Sentence] | None:
    """Return short sentences on an error from before the last day, which is not why somebody looks at the logs now."""
    if error.at is None or index.end is None or error.at.us >= index.end.us - DAY:
        return None
    remark = f"{subject} first logged an error on {date_words(error.at, times.clock)}"
    endings = (f": {quote_within(error.fields['text'], _SHORTEST_QUOTE)}.", ".")
    return [(cited(f"{remark}{ending}", error.evidence),) for ending in endings]


def _with_meaning(begin: Sentence, error: Event) -> Sentence:
    """Complete the headline about a known message that no finding covers with what that message means."""
    meaning = Phrase(f" {error.fields['says'].partition('. ')[0].removesuffix('.')}.")
    spare_words = MOST_WORDS - count_headline_words((*begin, meaning))
    quote = f": {quote_within(error.fields['text'], spare_words)}" if spare_words >= _SHORTEST_QUOTE else ""
    return (*begin, Phrase(f"{quote}."), meaning)


def _worst_risk(index: CaseIndex, times: TimePhrases, incidents: Sequence[AssessedIncident]) -> Opening | None:
    """Return a headline that says that nothing failed, and names the planned work of the last day and the worst risk."""
    risk = first_ranked(incidents)
    if risk is None or risk.category is not IncidentCategory.RISK:
        return None
    alone = Opening.about(risk, write_headline(index, risk, times))
    alone = replace(alone, remarks=(alone.headline, write_headline(index, risk, times, most_words=1).sentence))
    is_in_doubt = bool(index.case.unresolved_errors) or any(map(_is_unexplained_restart, index.case.findings))
    if index.end is None or is_in_doubt or any(incident.has_failed for incident in incidents):
        return alone
    stops = find_recent_round(index)
    work = f" {name_planned_work(index, stops)}" if stops else ""
    for preface, named in ((f".{work} ", stops), (". ", [])):
        begin = (_NOTHING_FAILED, cited(preface, lines_of(named)))
        rest = write_headline(index, risk, times, most_words=MOST_WORDS - count_headline_words(begin)).sentence
        # The reason for a risk matters more than the preface.
        if alone.headline[: len(rest)] == rest and count_headline_words((*begin, *rest)) <= MOST_WORDS:
            return replace(alone, headline=(*begin, *rest), findings=named)
    return alone


def _planned_work(index: CaseIndex, times: TimePhrases, incidents: Sequence[AssessedIncident]) -> Opening | None:
    """Return a headline about the last round of planned shutdowns, which does not deny the `incidents` around it."""
    stops = find_last_round(index)
    if not stops:
        return None
    work = next((incident for incident in incidents if is_orderly_shutdown(incident.view.head)), None)
    others = [each for each in incidents if each.tier not in (Tier.REQUESTED, Tier.SHORT_STOP, Tier.RISK)]
    statement = state_planned_work(index, times, stops)
    if outdated := sum(incident.has_failed for incident in others):
        remark = Phrase(f" The report also lists {count_words(outdated, 'separate failure')}.")
        # The status is that of the planned work, so a node that is back leaves nothing unknown.
        status = Status.RECOVERED if all(stop.end for stop in stops) else Status.NO_FAILURE
        return Opening(_with_downtime(statement, work, (remark,)), status, findings=stops, planned_work=work)
    if others:
        headline = _with_downtime(statement, work, (Phrase(" The errors around that time were side effects."),))
        return Opening(headline, Status.NO_FAILURE, findings=stops, planned_work=work)
    return _network_edit(index, times, stops) or _uneventful_work(index, statement, stops, work)


def _work_beside_known_problem(
    index: CaseIndex, times: TimePhrases, incidents: Sequence[AssessedIncident]
) -> Opening | None:
    """Return a headline about the shutdowns of the last day that also names the worst known problem."""
    work = first_ranked(incidents)
    worst = _find_worst_known(incidents)
    if work is None or not is_orderly_shutdown(work.view.head) or worst is None or _has_new_error(index):
        return None
    if doubt := _unconfirmed_availability(index, times):
        return doubt
    stops = work.view.group
    preface = NOTHING_NEW if _is_surely_nothing_new(index, incidents) else HeadlinePart()
    dated = preface + HeadlinePart(state_planned_work(index, times, stops))
    undated = preface + HeadlinePart((cited(name_planned_work(index, stops), lines_of(stops)),))
    problems = list(state_known_problem(index, worst))
    options = [begin.followed_by(" ") + problem for problem in problems for begin in (dated, undated)]
    headline = first_that_fits([*options, dated, undated], MOST_WORDS)
    remarks = [problem.sentence for problem in problems] if preface.sentence else None
    return Opening(headline.sentence, Status.NO_FAILURE, findings=stops, planned_work=work, remarks=remarks)


def _uneventful_work(
    index: CaseIndex, statement: Sentence, stops: Sequence[Finding], work: AssessedIncident | None
) -> Opening | None:
    """Return an all-clear with the planned shutdowns, unless they are older than a day and guests were stopped since.

    A power-off of running guests is stated without the all-clear.
    """
    if work is None and find_planned_stops(index):
        return None
    if work and work.has_powered_off_guests:
        # Nothing shows whether that was meant, and the guests stayed down until somebody powered the node on.
        headline = _with_downtime(statement, work, _failed_units(index.case))
        return Opening(headline, Status.NO_FAILURE, findings=stops, planned_work=work)
    # Only `No failure was found` is emphasized in this headline.
    plain = (replace(part, strong=False) for part in statement)
    warning = _failed_units(index.case)
    headline = _with_downtime((_NO_FAILURE, Phrase(". "), *plain), work, warning)
    return Opening(headline, Status.NO_FAILURE, findings=stops, planned_work=work, remarks=[warning])


def _with_downtime(statement: Sentence, work: AssessedIncident | None, warning: Sentence) -> Sentence:
    """Return a statement followed by the downtime of the guests and a warning, as far as these fit."""
    endings = [*((downtime, *warning) for downtime in describe_downtime_of_work(work)), warning, ()]
    return first_that_fits([HeadlinePart((*statement, *ending)) for ending in endings], MOST_WORDS).sentence


def _network_edit(index: CaseIndex, times: TimePhrases, stops: Sequence[Finding]) -> Opening | None:
    """Return a headline about an edit of the network configuration that is newer than the planned stops."""
    if index.end is None or index.case.options.at or _failed_units(index.case):
        return None
    first_us = max(index.end.us - HOUR, *(stop.end.us if stop.end else FOREVER_US for stop in stops))
    found = find_network_edit(index, first_us, index.end.us)
    if found is None:
        return None
    edit, moved = found
    node, at = edit.node, edit.at
    clause = f"The network configuration of {node} was changed"
    address = f" Its address is now {moved.new} instead of {moved.old}." if moved else ""
    why = "This is when the file was last saved."
    row = StoryRow(at, "", "", f"{clause}.", (node,), basis="inferred", why=why, evidence=edit.evidence[:1])
    of_address = cited(f".{address}", moved.evidence if moved else ())
    remark = (cited(clause, edit.evidence), *times.at("at", at), of_address)
    return Opening((_NO_FAILURE, Phrase(". "), *remark), Status.NO_FAILURE, timeline=(row,), remarks=[remark])


def _unexplained_restart(index: CaseIndex, times: TimePhrases) -> Opening | None:
    """Return a headline about the last restarts whose reason is not in the logs."""
    unexplained = list(filter(_is_unexplained_restart, index.case.findings))
    if not unexplained:
        return None
    series = _restarts_of_last_week(unexplained)
    restarts = series if len(series) > 1 else last_round(unexplained)
    count = _count_restarts(index, restarts, unexplained)
    # Each restart lies between the last line before it and the first line after it.
    starts = [restart.start for restart in restarts if restart.start is not None]
    ends = [restart.end for restart in restarts if restart.end is not None]
    if starts and ends:
        when = times.between(min(starts), max(ends))
    elif starts:
        when = times.at("at or after", min(starts))
    else:
        when = times.before(max(ends)) if ends else ()
    headline = (cited(describe(restarts, index), lines_of(restarts), strong=True), *when, Phrase(f".{count}"))
    return Opening(headline, Status.UNKNOWN, findings=restarts)


def _count_restarts(index: CaseIndex, shown: Sequence[Finding], restarts: Sequence[Finding]) -> str:
    """Return a sentence on how often nodes restarted in the period of the headline and in all, or an empty string."""
    nodes = {restart.nodes for restart in shown}
    alike = [restart for restart in restarts if restart.nodes in nodes and restart.rule == shown[-1].rule]
    total = max(len(alike), count_unexplained_ends(index, (name for names in nodes for name in names)))
    is_series = len(shown) > len(nodes)
    if total <= len(shown):
        return f" This happened {len(shown)} times." if is_series else ""
    recent = f"{len(shown)} times in that period, and " if is_series else ""
    return f" This happened {recent}{total} times in all."


def _restarts_of_last_week(restarts: Sequence[Finding]) -> list[Finding]:
    """Return the restarts in the week up to the last one, if all of them are alike and of one node."""
    last = restarts[-1]
    recent = [each for each in restarts if each.end and last.end and last.end.us - each.end.us <= 7 * DAY]
    return recent if all((each.rule, each.nodes) == (last.rule, last.nodes) for each in recent) else []


def _is_unexplained_restart(finding: Finding) -> bool:
    """Return whether a gap in the evidence is about something that a node did, which is to boot or to go down."""
    return finding.class_ == "evidence_gap" and bool(finding.headline.says) and finding.headline.about == "nodes"


def _nothing_to_judge(case: Case) -> Opening | None:
    """Return a headline that says that the input could not be assessed, or None if any line was recognized."""
    if has_recognized_lines(case):
        return None
    headline = (Phrase("The input could not be assessed.", strong=True), Phrase(" None of its lines was recognized."))
    return Opening(headline, Status.UNKNOWN)


def _nothing_checked(index: CaseIndex) -> Opening | None:
    """Return a headline that withholds the all-clear from files in which no failure could have shown."""
    if is_anything_checked(index):
        return None
    if any(check.outcome in (Outcome.CLEAR, Outcome.FOUND) for check in index.case.checks):
        return Opening((CANNOT_JUDGE, Phrase(". Only the configuration was checked.")), Status.NO_FAILURE)
    return Opening((CANNOT_JUDGE, Phrase(". No check of logs or state could run.")), Status.UNKNOWN)


def _state_without_logs(index: CaseIndex) -> Opening | None:
    """Return a headline that says what a bundle has instead of system logs, or None if it has any."""
    case = index.case
    if not lacks_system_logs(case):
        return None
    extent = ". The state at the time of collection shows no failure."
    if any(entry.may_hide_events for entry in case.not_read):
        extent = ". Part of the bundle could not be read."
    elif case.history.logged_guests:
        extent = ". The bundle has logs of guests, but no system logs of a node."
    elif index.nodes_with_task_logs():
        extent = ". The records of tasks show no failure, but they cover only tasks."
    return Opening((CANNOT_JUDGE, Phrase(extent), *_tasks_without_end(case)), Status.NO_FAILURE)


def _healthy_logs(index: CaseIndex, times: TimePhrases) -> Opening:
    """Return `No failure was found` with the extent of the evidence, and at most one remark."""
    case = index.case
    # Only logs have a format. A file that holds several logs has an entry for each.
    logs = [source for source in case.sources if source.format and source.kind != GUEST_LOG]
    by_path = group_by_key((source.path, source.lines) for source in logs)
    lines = sum(map(max, by_path.values()))
    nodes = find_nodes_with_logs(case)
    scope = f" in {count_words(lines, 'line')}"
    if nodes:
        scope += f" from {list_nodes(nodes, index.count_nodes())}"
    headline = (_NO_FAILURE, Phrase(f"{scope}."))
    return _with_remark(index, times, headline)


def _with_remark(index: CaseIndex, times: TimePhrases, headline: Sentence) -> Opening:
    """Add the first of these: a rollback, failed units, tasks without a result, a logged risk, stops, a slow HA start."""
    case = index.case
    opening = _with_rollback(index, times, headline)
    if opening.timeline:
        return opening
    remark = _failed_units(case) or _tasks_without_end(case) or _logged_risk(case)
    opening = (
        Opening((*headline, *remark), Status.NO_FAILURE) if remark else _with_planned_stops(index, times, headline)
    )
    return replace(opening, remarks=[remark])


def _with_planned_stops(index: CaseIndex, times: TimePhrases, headline: Sentence) -> Opening:
    """Return an all-clear with any planned stops of guests, which matter more than the extent of the logs."""
    stops = find_planned_stops(index)
    if not stops:
        return Opening((*headline, *_slow_ha_start(index)), Status.NO_FAILURE)
    beginnings = (headline, (_NO_FAILURE, Phrase(".")))
    endings = describe_planned_stops(times, stops)
    options = [HeadlinePart((*beginning, *ending)) for ending in endings for beginning in beginnings]
    sentence = first_that_fits(options, MOST_WORDS).sentence
    return Opening(sentence, Status.NO_FAILURE, timeline=list_planned_stops(stops))


def _failed_units(case: Case) -> Sentence:
    """Mention the failed units that are not among the services of Proxmox VE, because only the user can judge them."""
    units = find_failed_units(case)
    if not units:
        return ()
    others = f" and {count_words(len(units) - 1, 'other unit')}" if len(units) > 1 else ""
    return (Phrase(f" However, systemd lists {units[0]}{others} as failed."),)


def _logged_risk(case: Case) -> Sentence:
    """Mention the newest error that shows only a minor risk, such as undelivered mail."""
    risks = (finding for finding in case.findings if finding.class_ == "misconfiguration" and not finding.accepted)
    logged = [risk for risk in risks if risk.course is Course.EVENT and len(risk.title.split()) <= MOST_WORDS // 2]
    newest = max(logged, key=start_us, default=None)
    return (cited(f" {newest.title}.", lines_of([newest])),) if newest else ()


def _tasks_without_end(case: Case) -> Sentence:
    """Mention task logs without a result, because such a task may have hung or failed after its last line."""
    count = count_tasks_without_end(case)
    if not count:
        return ()
    subject = "One task log ends" if count == 1 else f"{count} task logs end"
    return (Phrase(f" {subject} without a result.", strong=True),)


def _slow_ha_start(index: CaseIndex) -> Sentence:
    """Mention a long wait of the CRM. Only its state is named, because a CRM without resources stays in it too."""
    waits = [(seconds, node) for node in index.nodes for seconds in find_waits_after_start(index, node)]
    if not waits:
        return ()
    longest = duration_words(max(seconds for seconds, _ in waits))
    bound = "up to " if len({seconds for seconds, _ in waits}) > 1 else ""
    nodes = list_nodes(dict.fromkeys(node for _, node in waits), index.count_nodes())
    return (Phrase(f" After starting, HA stayed in `wait_for_quorum` for {bound}{longest} on {nodes}."),)


def _with_rollback(index: CaseIndex, times: TimePhrases, headline: Sentence) -> Opening:
    """Return the opening, with a sentence on the last rollback if all rollbacks concern the same guest.

    A rollback is mentioned because it discards data on request and often surprises somebody else.
    """
    last = find_last_rollback(index.case)
    if last is None or last.at is None or not last.evidence:
        return Opening(headline, Status.NO_FAILURE)
    clause = f"{guest_label(last.guest)} was rolled back to a snapshot"
    why = "This is the start time of the task."
    row = StoryRow(last.at, "", "", f"{clause}.", (last.node,), basis="inferred", why=why, evidence=last.evidence[:1])
    second = (cited(f" {clause}", last.evidence, strong=True), *times.at("at", last.at), Phrase("."))
    return Opening((*headline, *second), Status.NO_FAILURE, timeline=(row,), remarks=[second])
