"""What prevents an all-clear although no rule has found a failure. Each doubt leads the report."""

from collections.abc import Sequence

from pveforensics.case.restore import restore_time
from pveforensics.findings.sentences import UNKNOWN_NODE
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.circumstances.extent import has_recognized_lines
from pveforensics.incidents.circumstances.quiet_logs import (
    count_unexplained_ends,
    find_silent_network,
    find_unexplained_restarts,
)
from pveforensics.incidents.circumstances.state_lines import lines_of_node_state
from pveforensics.incidents.endings.outcome import EndEvidence
from pveforensics.incidents.failures import lines_of, nodes_of
from pveforensics.incidents.network_restarts import (
    find_network_restart,
    find_unconfirmed_guests,
    has_just_restarted_network,
)
from pveforensics.incidents.notable import find_doubtful_web_edit, find_unverified_certificate, last_round
from pveforensics.incidents.selection import is_new_at_requested_time
from pveforensics.incidents.status import find_missing_nodes
from pveforensics.incidents.unanswered_commands import UnansweredCommand, find_unanswered_commands
from pveforensics.model import Event, NodeState, StoryRow, join_names
from pveforensics.model.advice import AdvisedStep, Purpose, Remedy
from pveforensics.model.findings import has_no_effect
from pveforensics.model.scope import CheckedArea
from pveforensics.model.wording import count_words, guest_label, list_guests, list_nodes, start_with_nodes
from pveforensics.summary.clauses import describe
from pveforensics.summary.opening import Opening
from pveforensics.summary.quotes import quote_error
from pveforensics.summary.sentences import Sentence
from pveforensics.summary.times import at_time, between_times, since_time
from pveforensics.summary.total_words import times_words

_FAILED_CHECKS = {
    CheckedArea.STORAGES: "Not all enabled storages were active on {}",
    CheckedArea.GATEWAY: "The default gateway of {} did not respond",
}


def find_doubt(index: CaseIndex) -> Opening | None:
    """Return the opening about something that may be out without logging any further error."""
    errors = (error for error in index.case.unexplained if not has_no_effect(error))
    at_requested_time = [error for error in errors if is_new_at_requested_time(index.case, error)]
    return (
        _empty_window(index)
        or _unrecognized_error(index, at_requested_time)
        or _unreachable_nodes(index)
        or _network_restart(index)
        or _unanswered_command(index)
        or _unconfirmed_uplink(index)
        or _silent_network(index)
        or _unconfirmed_web_interface(index)
        or _unverified_certificate(index)
    )


def find_unexplained(index: CaseIndex) -> Opening | None:
    """Return the opening about an error or a restart for which no rule accounts."""
    return (
        _unrecognized_error(index, index.case.unresolved_errors)
        or _unexplained_restart(index)
        or _unrecognized_input(index)
    )


def _doubt(*headline: Sentence, timeline: Sequence[StoryRow] = (), checks: Sequence[Remedy] = ()) -> Opening:
    steps = [AdvisedStep(check, "doubtful", (), immediate=True, purpose=Purpose.NOW) for check in checks]
    return Opening(headline, timeline=tuple(timeline), steps=steps, evidence=EndEvidence(is_in_doubt=True))


def _empty_window(index: CaseIndex) -> Opening | None:
    """Return the period of the logs if `--since` and `--until` exclude all of them."""
    case = index.case
    since, until = (restore_time(option) for option in (case.options.since, case.options.until))
    spans = [(source.first, source.last) for source in case.sources if source.first and source.last]
    if not spans or any((since or first).us <= last.us and first.us <= (until or last).us for first, last in spans):
        return None
    first, last = min(first for first, _ in spans), max(last for _, last in spans)
    extent = Sentence(f"The logs cover {first.utc_words()} to {last.utc_words()}")
    return _doubt(Sentence("There is no log line in the period of --since and --until"), extent)


def _unreachable_nodes(index: CaseIndex) -> Opening | None:
    names = find_missing_nodes(index)
    if not names:
        return None
    missing = (node for node in index.case.at_end.nodes if node.name in names)
    lines = [line for node in missing for line in lines_of_node_state(index, node)]
    clause = f"{start_with_nodes(list_nodes(names))} could not be collected"
    reason = Sentence(clause, lines, cause=" because the SSH login failed")
    return _doubt(reason, Sentence("The remaining logs do not show why"))


def find_failed_check(index: CaseIndex) -> Opening | None:
    """Return the opening about what did not work at the time of collection, although no rule accounts for it."""
    case = index.case
    # The failure may have been accepted, or may belong to a time outside the window.
    if case.options.accept or case.options.until:
        return None
    online = {node.name for node in case.at_end.nodes if node.state is NodeState.ONLINE}
    for check in case.history.scope.failed:
        if nodes := online.intersection(check.nodes):
            failure = Sentence(_FAILED_CHECKS[check.area].format(list_nodes(nodes)), when=" at the time of collection")
            return _doubt(failure, Sentence("The cause is unknown"))
    return None


def _network_restart(index: CaseIndex) -> Opening | None:
    """Return a restart of the network below running guests, whose effect no line shows."""
    restart = find_network_restart(index)
    if restart is None:
        return None
    clause = f"The network was restarted on {restart.node}"
    effect = f", which {restart.confidence} cut off {count_words(len(restart.guests), 'running guest')}"
    title = Sentence(clause, restart.evidence, at_time(restart.at) + effect)
    rows = [StoryRow(restart.at, "", "", f"{clause}.", (restart.node,), evidence=restart.evidence)]
    guests = list_guests(find_unconfirmed_guests(index, restart))
    if not guests:
        return _doubt(title, timeline=rows)
    expect = "a port of each running guest on its `vmbr` bridge. A reboot through Proxmox VE attaches a missing one."
    goal = f"Check that {guests} can be reached over the network"
    check = Remedy(goal, "look", "bridge link show", node=restart.node, expect=expect)
    return _doubt(title, Sentence(f"{guests} may still be cut off"), timeline=rows, checks=[check])


def _unanswered_command(index: CaseIndex) -> Opening | None:
    """Return the last QMP timeout after which nothing shows that its VM responded again."""
    timeouts = find_unanswered_commands(index)
    if not timeouts:
        return None
    guest, at, error = timeouts[-1]
    clause = f"{guest_label(guest, index.name_of_guest(guest))} did not respond to a QMP command"
    row = StoryRow(at, "", "", f"{clause}.", (error.node,), evidence=error.evidence[-1:])
    question = Sentence(f"It is unknown whether {guest_label(guest)} was only busy or is still hung")
    checks = list(map(_check_of_vm, timeouts))
    return _doubt(Sentence(clause, row.evidence, at_time(at)), question, timeline=[row], checks=checks)


def _check_of_vm(timeout: UnansweredCommand) -> Remedy:
    goal = f"Check that {guest_label(timeout.guest)} responds, and that its console works"
    command = f"qm status {timeout.event.fields['vmid']} --verbose"
    expect = "a `running-qemu` line. Without it, QEMU did not respond, even if the status is `running`."
    return Remedy(goal, "look", command, node=timeout.event.node, expect=expect)


def _unconfirmed_uplink(index: CaseIndex) -> Opening | None:
    """Return a node that may have been plugged into another network, where it would log no error."""
    uplink = index.case.history.scope.quiet_uplink
    if uplink is None or not uplink.has_lost_link or index.case.options.until:
        return None
    if has_just_restarted_network(index, uplink.node):
        return None  # That emptied the ARP table, so even a stale entry shows a recent reply.
    reason = (
        "Its uplink lost and regained its link at an unknown time,"
        f" and no recent reply from gateway {uplink.gateway} is recorded"
    )
    expect = "replies. If there are none, check the cable, and whether the router has changed."
    goal = f"Check that the gateway responds to {uplink.node}, and that its subnet has not changed"
    check = Remedy(goal, "look", f"ping -c 3 {uplink.gateway}", node=uplink.node, expect=expect)
    question = Sentence(f"It is unknown whether {uplink.node} can be reached")
    return _doubt(question, Sentence(reason, uplink.evidence), checks=[check])


def _silent_network(index: CaseIndex) -> Opening | None:
    """Return the guests that received nothing. Without a ticket, that proves neither an outage nor health."""
    silence = find_silent_network(index)
    if silence is None or silence.start is None:
        return None
    guests, network = list_guests(silence.fields["guests"].split()), silence.fields["network"]
    question = f"It is unknown whether {guests} {'were' if silence.end else 'have been'} reachable"
    period = between_times(silence.start, silence.end) if silence.end else since_time(silence.start)
    reason = Sentence(f"They received almost nothing from {network}, unlike other guests", silence.evidence)
    edges = ((silence.start, f"Traffic from {network} stopped."), (silence.end, f"The silence on {network} ended."))
    why = "The time is estimated from the metrics of the guests."
    rows = [
        StoryRow(at, "", "", text, (silence.node,), basis="inferred", why=why, evidence=silence.evidence)
        for at, text in edges
        if at
    ]
    goal = f"Check the logs of the router of {network}, and of the switch to which {silence.node} is connected"
    return _doubt(Sentence(question, when=period), reason, timeline=rows, checks=[Remedy(goal, "look")])


def _unconfirmed_web_interface(index: CaseIndex) -> Opening | None:
    """Return an edit that may have left the web interface blank, although pveproxy still serves it."""
    edit = find_doubtful_web_edit(index)
    if edit is None or index.case.options.until:
        return None
    node = edit.action.node
    clause = f"The file {edit.path.rpartition('/')[2]} was modified"
    when = f"{at_time(edit.action.at)}, and pveproxy was then restarted {times_words(len(edit.restarts))}"
    test = (
        f"Open the web interface of {node} in a private browser window, because an error in this script leaves it blank"
    )
    check = Remedy(f"{test}. If it is blank, undo the edit of {edit.path}", "look", expect="the login dialog.")
    events = [(edit.action, f"{clause}."), *((restart, "pveproxy was restarted.") for restart in edit.restarts)]
    rows = [StoryRow(action.at, "", "", text, (node,), evidence=action.evidence[:1]) for action, text in events]
    question = Sentence(f"It is unknown whether the web interface of {node} works")
    return _doubt(question, Sentence(clause, edit.action.evidence, when), timeline=rows, checks=[check])


def _unverified_certificate(index: CaseIndex) -> Opening | None:
    """Return a new certificate that may have locked everybody out."""
    new = find_unverified_certificate(index)
    if new is None or new.start is None or index.case.options.until:
        return None
    clause = f"pveproxy loaded the new certificate {new.fields['file']}"
    row = StoryRow(new.start, "", "", f"{clause}.", (new.node,), evidence=new.evidence)
    expect = "the login page. A TLS error means that the certificate or its key is unusable."
    goal = "Check that pveproxy accepts connections, because it logs no error for a key that does not match"
    check = Remedy(goal, "look", "curl -k https://localhost:8006", node=new.node, expect=expect)
    title = Sentence(f"A new certificate of the web interface of {new.node} is unverified")
    reason = Sentence(clause, new.evidence, f"{at_time(new.start)}, and no login is logged since then")
    return _doubt(title, reason, timeline=[row], checks=[check])


def _unrecognized_error(index: CaseIndex, errors: Sequence[Event]) -> Opening | None:
    """Quote the most serious message that no rule explains, without a claim about its cause."""
    if not errors:
        return None
    error, fields = errors[0], errors[0].fields
    nodes = tuple(node for node in fields["nodes"].split() if node != UNKNOWN_NODE)
    subject = start_with_nodes(list_nodes(nodes, index.count_nodes(error.at))) or "The node"
    meaning = fields.get("says", "").partition(". ")[0]
    clause = f"{subject} logged an {'error' if meaning else 'unrecognized error'}"
    when = f" {'at' if error.count == 1 else 'starting at'} {error.at.utc_words()}" if error.at else ""
    title = Sentence(clause, error.evidence, f"{when}: {quote_error(fields['text'])}.")
    count = f"The logs contain {len(errors)} kinds of unrecognized errors" if len(errors) > 1 else ""
    lines = index.lines_at(error.at, error.evidence) if error.at else ()
    rows = [StoryRow(error.at, "", "", f"{clause}.", nodes, evidence=lines[:1])] if lines else []
    # No finding covers a known error, so nothing else would give the reader its step.
    command, goal = fields.get("command"), fields.get("check", "").removesuffix(".")
    checks = [Remedy(goal, "look", command, node=join_names(nodes, None))] if command else []
    remarks = [Sentence(meaning or count)] if meaning or count else []
    return _doubt(title, *remarks, timeline=rows, checks=checks)


def _unexplained_restart(index: CaseIndex) -> Opening | None:
    """Return the last restarts whose reason is not in the logs."""
    restarts = last_round(find_unexplained_restarts(index.case))
    if not restarts:
        return None
    # Each restart lies between the last line before it and the first line after it.
    starts = [restart.start for restart in restarts if restart.start]
    ends = [restart.end for restart in restarts if restart.end]
    if starts:
        when = between_times(min(starts), max(ends)) if ends else f" at or after {min(starts).utc_words()}"
    else:
        when = f" before {max(ends).utc_words()}" if ends else ""
    headline = [Sentence(describe(restarts, index), lines_of(restarts), when)]
    nodes = nodes_of(restarts)
    if (count := max(len(restarts), count_unexplained_ends(index, nodes))) > max(len(nodes), 1):
        headline.append(Sentence(f"This happened {times_words(count)} in all"))
    return Opening(headline, findings=restarts, evidence=EndEvidence(is_in_doubt=True))


def _unrecognized_input(index: CaseIndex) -> Opening | None:
    if has_recognized_lines(index.case):
        return None
    return _doubt(Sentence("The input could not be assessed"), Sentence("None of its lines was recognized"))
