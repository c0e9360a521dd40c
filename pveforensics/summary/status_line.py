"""The status line: what is wrong at the end of the logs, then what is known to work, then what is unknown."""

from collections import Counter, defaultdict
from collections.abc import Collection, Hashable, Iterator, Mapping, Sequence

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.findings.sentences import UNKNOWN_NODE
from pveforensics.findings.time_order import end_us
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.circumstances.final_state import (
    GuestLeftBehind,
    find_all_guests,
    find_guests_left_behind,
    is_in_emergency_mode,
    is_likely_down,
)
from pveforensics.incidents.circumstances.last_messages import recurs_until_end
from pveforensics.incidents.circumstances.state_lines import (
    lines_of_guest_state,
    lines_of_node_state,
    prove_row,
    summarize_listings,
)
from pveforensics.incidents.endings.unconfirmed_jobs import find_returned_target, find_unrepaired_divergences
from pveforensics.incidents.failures import (
    has_left_data,
    is_failed_start,
    is_failure,
    is_lasting_stop,
    is_only_ticket,
    lines_of,
)
from pveforensics.incidents.health import has_recovered
from pveforensics.incidents.impact.downtime import is_presumably_down
from pveforensics.incidents.impact.downtime_rows import row_of_outage
from pveforensics.incidents.impact.guests_at_end import find_lasting_disk_loss, find_state_of_guest, is_left_shut_down
from pveforensics.incidents.incident_view import failure_key, is_mirror, is_same_job
from pveforensics.incidents.outage_rows import row_of_guest
from pveforensics.incidents.seriousness import seriousness_of
from pveforensics.incidents.status import find_missing_nodes, rests_on_partial_export
from pveforensics.incidents.unanswered_commands import find_unanswered_commands
from pveforensics.model import (
    AtEnd,
    Course,
    Criticality,
    Ending,
    Evidence,
    Finding,
    GuestAtEnd,
    GuestState,
    ImpactRow,
    NodeAtEnd,
    NodeState,
    Phrase,
    SentenceBasis,
    Status,
    join_names,
)
from pveforensics.model.hedges import hedge
from pveforensics.model.wording import count_words, list_guests, list_nodes, sort_names, start_with_nodes
from pveforensics.summary.citations import cited
from pveforensics.summary.clauses import as_sentence, title_of, write_clause
from pveforensics.summary.headline_parts import StatedFacts
from pveforensics.summary.impact import describe_unproven_effects
from pveforensics.summary.incident_lines import lines_of_present
from pveforensics.summary.newer_data import describe_left_data
from pveforensics.summary.times import Sentence

_MOST_FAILURES = 2
_MOST_NAMED_NODES = 2
_MOST_NAMES = 3
_MOST_UNSEEN_GUESTS = 8

_BAD_NODES = {
    "down": ("{} is down.", "{} are down."),
    "absent": ("{} has not rejoined the cluster.", "{} have not rejoined the cluster."),
    "no_quorum": ("{} has no quorum.", "{} have no quorum."),
    "cluster_stopped": ("Corosync is stopped on {}.", "Corosync is stopped on {}."),
    "no_reply": ("{} does not respond to SSH.", "{} do not respond to SSH."),
    "no_login": ("{} does not accept SSH logins.", "{} do not accept SSH logins."),
}
_GOOD_NODES = {
    "online": ("{} is online.", "{} are online."),
    "shut_down": ("{} was shut down.", "{} were shut down."),
    "removed": ("{} was removed from the cluster.", "{} were removed from the cluster."),
}
_UNKNOWN_NODES = {"unknown": ("It is unknown whether {} is online.", "It is unknown whether {} are online.")}
_BAD_GUESTS = {
    "down": ("{} is down.", "{} are down."),
    "presumably_down": ("{} is presumably down.", "{} are presumably down."),
    "without_storage": ("The storage of {} has failed.", "The storage of {} has failed."),
    "hung": ("{} is not responding.", "{} are not responding."),
}
_STOPPED_GUESTS = {"stopped": ("{} is stopped.", "{} are stopped.")}
_LIKELY_DOWN = hedge(SentenceBasis.LIKELY, "{adverb} down.")
_UNKNOWN_GUESTS = {
    "likely_down": ("{} is " + _LIKELY_DOWN, "{} are " + _LIKELY_DOWN),
    "unknown": ("It is unknown whether {} is running.", "It is unknown whether {} are running."),
}

_CUT_OFF = ("network_failure", "quorum_loss", "node_lost")
"""While such a failure lasts, its sentence is the state of its nodes. They may be running, but hardly online."""

_IMPAIR_RUNNING_GUESTS = ("storage_failure", "network_failure")
_SUSPENSIONS = ("ha-left-disarmed", "node-left-in-maintenance", "node-closed-to-transfers", "replication-switched-off")
_NEVER_STOPPED = ("on_storage", "spared")
_NO_RESYNC = (
    "This error persists until the replica is resynchronized, and no such repair is logged. "
    "Without it, a failover would lose all changes since the last successful sync."
)
_OPEN_PROBLEM = "It is unknown whether the problem persists."
_OPEN_CAUSE = "It is unknown whether the cause has been fixed."
_OPEN_RETRY = "It is unknown whether an attempt after the last failure succeeded."
OPEN_OUTCOMES = frozenset({_OPEN_PROBLEM, _OPEN_CAUSE, _OPEN_RETRY})
"""The sentences that only say that the outcome is unknown. A status that the administrator states answers them."""
_UNDATED = "The bundle has no system log that dates the state of the nodes."
_NO_STATE = "The state of the nodes is unknown."

_Patterns = dict[str, tuple[str, str]]
_RULES_OF_FAILED_UNITS = ("base-service-failed", "daemon-crashed", "daemon-start-limit", "inactive-daemon")
_LISTED_UNIT = "unit-in-bad-state"
_UNIT_BEHIND_RULE = {"lrm-dead": "pve-ha-lrm"}
"""The findings that add nothing once this unit of their node is listed as failed."""
_FEWEST_LISTED_UNITS = 3
_MOST_LISTED_UNITS = 8
_FEWEST_COUNTED_GUESTS = 3


def write_status(
    index: CaseIndex,
    status: Status,
    leading: Sequence[Finding],
    impact: Sequence[ImpactRow],
    stated: StatedFacts | None = None,
) -> list[Sentence]:
    """Return a text each on what is wrong, what works and what is unknown, as far as there is any.

    Below a headline that has `stated` some facts, it leaves those out, and counts the guests that are running.
    """
    known = stated or StatedFacts()
    bad, at_end = _describe_problems(index, leading, known)
    if stated is not None:
        at_end = _without_nodes(at_end, stated.unconfirmed_nodes)
        at_end = _without_bystanders(index, at_end, leading, impact)
    undecided = _find_undecided_stops(impact)
    good = _describe_good_news(index, at_end, status, leading, stated, has_undecided=bool(undecided))
    unknown = _describe_unknown(index, at_end, impact)
    if status is Status.ONGOING:
        unknown += describe_unproven_effects(undecided)
    if at_end.at is None and not good and not bad:
        unknown = [_UNDATED]
    doubt = _describe_doubt(index, status, leading, has_known_effect=bool(bad or known.guests or known.nodes))
    bad += _describe_guests_of_absent_nodes(index, status)
    remarks = list(filter(None, [describe_left_data(leading)] if status is Status.UNKNOWN else []))
    remarks += doubt
    # No line shows that something is unknown.
    parts = (
        [*bad, *map(Phrase, remarks)],
        [*good, *_describe_leftovers(index, status, known)],
        [*map(Phrase, unknown)],
    )
    otherwise = "The logs show no recovery." if status is Status.ONGOING else _NO_STATE
    return [_with_spaces(part) for part in filter(None, parts)] or [(Phrase(otherwise),)]


def _with_spaces(sentences: Sequence[Phrase]) -> Sentence:
    return tuple(replace(sentence, text=f" {sentence.text}") for sentence in sentences)


def _describe_guests_of_absent_nodes(index: CaseIndex, status: Status) -> Iterator[Phrase]:
    """Yield the guests of a node that was shut down, and those that an all-clear does not cover, because theirs left."""
    nodes = index.case.at_end.nodes
    absent = {node.name for node in nodes if _label(node) == "absent" and status is Status.NO_FAILURE}
    absent |= {node.name for node in nodes if is_left_shut_down(index, node.name)}
    if not absent or index.case.guest_story is not None:
        return
    left_behind = find_guests_left_behind(index, absent)
    yield from _describe_stopped_guests(index, [guest for guest in left_behind if guest.was_shut_down])
    yield from map(Phrase, _describe_unseen_guests([guest for guest in left_behind if not guest.was_shut_down]))


def _describe_stopped_guests(index: CaseIndex, stopped: Sequence[GuestLeftBehind]) -> Iterator[Phrase]:
    for node, own in group_by_key((record.node, record.guest) for record in stopped).items():
        verb = "was" if len(own) == 1 else "were"
        stops = (row_of_outage(index, outage) for guest in own for outage in index.outages_of(guest)[-1:])
        lines = (line for stop in stops for line in prove_row(index, row_of_guest(index, stop, {})))
        yield cited(f"{list_guests(own, _MOST_UNSEEN_GUESTS)} {verb} shut down before {node} left.", lines)


def _describe_unseen_guests(unseen: Sequence[GuestLeftBehind]) -> Iterator[str]:
    if unseen:
        guests = list_guests((record.guest for record in unseen), _MOST_UNSEEN_GUESTS)
        nodes = list_nodes({record.node for record in unseen})
        # These guests may have been shut down, or may keep running on a node that has only stopped corosync.
        yield f"{guests} on {nodes} {'is' if len(unseen) == 1 else 'are'} not known to be running."


def _find_undecided_stops(impact: Sequence[ImpactRow]) -> list[ImpactRow]:
    return [row for row in impact if row.undecided and row.observed == "stopped"]


def _describe_good_news(
    index: CaseIndex,
    at_end: AtEnd,
    status: Status,
    leading: Sequence[Finding],
    stated: StatedFacts | None,
    *,
    has_undecided: bool,
) -> Sequence[Phrase]:
    """Return what worked at the end. A guest on a storage that only fell silent is listed as running even if it hangs."""
    unrecovered = [failure for failure in leading if _has_only_fallen_silent(index, failure)]
    if unrecovered and status is not Status.RECOVERED:
        return [*_describe_last_sign(index, unrecovered), *_node_sentences(index, at_end, _GOOD_NODES)]
    if stated is None:
        return _describe_working(index, at_end)
    totals = _describe_totals(index, at_end, stated, has_undecided=has_undecided)
    return totals or _describe_working_briefly(index, _without_stated(at_end, stated), status)


def _without_bystanders(
    index: CaseIndex, at_end: AtEnd, leading: Sequence[Finding], impact: Sequence[ImpactRow]
) -> AtEnd:
    """Leave out the running guests that only have a disk on a failed storage. Their name alone would explain nothing."""
    incidents = {incident.id for finding in leading if (incident := index.incident_of(finding.id))}
    were_out = {row.guest for row in impact if row.has_known_effect and row.incident in incidents}
    storage_failures = (failure for failure in index.look_up(at_end.ongoing) if failure.class_ == "storage_failure")
    exposed = {guest for failure in storage_failures for guest in failure.guests} - were_out
    guests = (guest for guest in at_end.guests if guest.state is not GuestState.RUNNING or guest.guest not in exposed)
    return replace(at_end, guests=tuple(guests))


def _has_only_fallen_silent(index: CaseIndex, failure: Finding) -> bool:
    """Return whether the errors of a storage that guests may need have stopped without any sign that it works."""
    is_of_storage = failure.class_ == "storage_failure" and _may_impair_running_guests(failure)
    return is_of_storage and failure.end is not None and not has_recovered(index, failure)


def _describe_last_sign(index: CaseIndex, failures: Sequence[Finding]) -> Iterator[Phrase]:
    last = max(failures, key=end_us)
    if last.end and last.ending is not Ending.RECOVERY:
        subject = f"Storage {last.storages[0]}" if len(last.storages) == 1 else "The storage"
        yield cited(
            f"{subject} was last seen failing at {last.end.utc_words()}.", index.lines_at(last.end, last.evidence)
        )


def _describe_leftovers(index: CaseIndex, status: Status, stated: StatedFacts) -> Iterator[Phrase]:
    """Yield the cluster functions that are still suspended. A recovery alone would read as if all of them worked."""
    for rule in _SUSPENSIONS if status is Status.RECOVERED else ():
        risks = [risk for risk in index.findings_of_rules((rule,)) if risk.id not in stated.findings]
        if risks:
            yield cited(as_sentence(write_clause(risks, "present", index) or title_of(risks[0])), lines_of(risks))


def _describe_problems(index: CaseIndex, leading: Sequence[Finding], stated: StatedFacts) -> tuple[list[Phrase], AtEnd]:
    """Return the sentences on what is wrong and not yet stated, and the states that remain to be described."""
    members = tuple(node for node in index.case.at_end.nodes if _is_member(index, node))
    at_end = _without_unrelated_guests(index, replace(index.case.at_end, nodes=members), leading)
    ongoing = _find_distinct_failures(index, stated)
    known = [failure for failure in ongoing if failure.id in stated.findings]
    units, others = _list_failed_units([failure for failure in ongoing if failure.id not in stated.findings])
    failures = _group_failures(_without_jobs_of(known, others), leading)
    described = [known, *failures[:_MOST_FAILURES]]
    at_end = _without_described_guests(at_end, described)
    news = _without_stated(at_end, stated)
    sentences = [*units, *_ongoing_failures(index, failures)]
    sentences += _node_sentences(index, news, _BAD_NODES)
    sentences += _guest_sentences(index, news, _BAD_GUESTS, dict(_qualified_states(index, news)))
    return sentences, _without_cut_off_nodes(at_end, described)


def _find_distinct_failures(index: CaseIndex, stated: StatedFacts) -> list[Finding]:
    """Return the ongoing failures, except those that only repeat a state, a downtime or another failure."""
    at_end = index.case.at_end
    unshown = (failure for failure in index.look_up(at_end.ongoing) if not _is_shown_by_states(failure, at_end))
    ongoing = [failure for failure in unshown if not _repeats_downtime(failure, stated)]
    explained = {failure.subject for failure in ongoing if failure.rule != _LISTED_UNIT}
    return [failure for failure in ongoing if failure.rule != _LISTED_UNIT or failure.subject not in explained]


def _repeats_downtime(failure: Finding, stated: StatedFacts) -> bool:
    """Return whether a failure only says again that some of the guests of the headline are down."""
    return failure.rule == "guest-not-running" and stated.guests.issuperset(failure.guests)


def _describe_working(index: CaseIndex, at_end: AtEnd) -> list[Phrase]:
    nodes = _node_sentences(index, at_end, _GOOD_NODES)
    return [*nodes, *_running_guests(index, at_end), *_guest_sentences(index, at_end, _STOPPED_GUESTS)]


def _describe_working_briefly(index: CaseIndex, at_end: AtEnd, status: Status) -> list[Phrase]:
    """Return what works, with one sentence for several guests if all of these are running again."""
    are_running = len(at_end.guests) > 1 and all(guest.state is GuestState.RUNNING for guest in at_end.guests)
    if status is not Status.RECOVERED or not are_running or at_end.ongoing:
        return _describe_working(index, at_end)
    running = cited("All affected guests are running.", _lines_of_states(index, at_end.guests))
    return [*_node_sentences(index, at_end, _GOOD_NODES), running]


def _describe_totals(index: CaseIndex, at_end: AtEnd, stated: StatedFacts, *, has_undecided: bool) -> list[Phrase]:
    """Return the state of the nodes with the number of running guests, or nothing if that number is unknown."""
    # Guests on a failed storage or network may be running, but their number would read as an all-clear.
    is_misleading = any(map(_may_impair_running_guests, index.look_up(at_end.ongoing)))
    # So would a count that includes a guest whose reported outage has no end.
    is_misleading |= any(ticket.end is None and not ticket.confirmed for ticket in index.case.reported)
    # A VM that hangs is listed as running too.
    is_misleading |= bool(find_unanswered_commands(index))
    states = {guest.guest: guest.state for guest in index.case.at_end.guests}
    explained = {guest for guest, state in states.items() if state is GuestState.DOWN}
    explained.update(guest for guest in stated.guests if states.get(guest) is GuestState.STOPPED)
    guests = "" if is_misleading else _count_running_guests(index, explained, has_undecided=has_undecided)
    if not guests:
        return []
    lines = _lines_of_count(index)
    nodes = list(_node_sentences(index, at_end, _GOOD_NODES))
    if len(nodes) == 1:
        return [cited(f"{nodes[0].text.removesuffix('.')}, and {guests}.", lines)]
    return [*nodes, cited(as_sentence(guests), lines)]


def _lines_of_count(index: CaseIndex) -> list[Evidence]:
    """Return the listings, and then the lines of the running guests, or those of all guests if none is running."""
    states = [find_state_of_guest(index, guest) for guest in sort_names(find_all_guests(index))]
    running = [state for state in states if state.state is GuestState.RUNNING]
    return [*summarize_listings(index, states), *_lines_of_states(index, running or states)]


def _lines_of_states(index: CaseIndex, states: Sequence[GuestAtEnd]) -> list[Evidence]:
    """Return a line for each of these guests, first for those that a listing shows."""
    by_listing = sorted(states, key=lambda state: not index.record_of(state.guest).listings)
    return [line for state in by_listing for line in lines_of_guest_state(index, state)[:1]]


def _may_impair_running_guests(failure: Finding) -> bool:
    """Return whether a network or a storage has failed, other than a minor one without the disks of any guest."""
    is_minor = failure.criticality.rank <= Criticality.LOW.rank
    is_unused_storage = is_minor and bool(failure.storages) and not failure.guests
    return failure.class_ in _IMPAIR_RUNNING_GUESTS and not is_unused_storage


def _describe_unknown(index: CaseIndex, at_end: AtEnd, impact: Sequence[ImpactRow]) -> list[str]:
    in_emergency = {node.name for node in at_end.nodes if is_in_emergency_mode(index, node.name)}
    nodes = _node_sentences(index, _without_nodes(_without_hosts(at_end), in_emergency), _UNKNOWN_NODES)
    hosts = _guests_out_of_reach(index.case.at_end)
    others = replace(at_end, guests=tuple(guest for guest in at_end.guests if guest.guest not in hosts))
    others = _with_guests_in_doubt(index, others, impact)
    likely_down = {state.guest: "likely_down" for state in others.guests if is_likely_down(index, state.guest)}
    sentences = [each.text for each in (*nodes, *_guest_sentences(index, others, _UNKNOWN_GUESTS, likely_down))]
    hosts = {guest: node for guest, node in hosts.items() if not is_left_shut_down(index, node)}
    if hosts:
        # No other part of the first screen names these guests.
        guests = list_guests(list(hosts), _MOST_UNSEEN_GUESTS)
        sentences.append(f"The state of {guests} on {list_nodes(set(hosts.values()))} is unknown.")
    return sentences


def _describe_doubt(
    index: CaseIndex, status: Status, leading: Sequence[Finding], *, has_known_effect: bool
) -> list[str]:
    """Return a sentence on why the status is uncertain, if it is."""
    if rests_on_partial_export(index):
        return ["The export is incomplete, so the actual state may differ."]
    if status is not Status.UNKNOWN or all(map(is_only_ticket, leading)):
        return []
    if find_missing_nodes(index):
        return []  # The sentence about that node is the reason.
    if any(map(has_left_data, leading)):
        return []  # The sentence about that data is the reason.
    losses = (finding for finding in leading if finding.impact.effect == "data_lost")
    if guests := {guest for loss in losses if not has_recovered(index, loss) for guest in loss.guests}:
        return [f"It was not determined whether the data of {list_guests(guests)} has been recovered."]
    if any(find_unrepaired_divergences(index, leading)):
        return [_NO_RESYNC]
    return _describe_unknown_outcome(index, leading, has_known_effect=has_known_effect)


def _without_stated(at_end: AtEnd, stated: StatedFacts) -> AtEnd:
    nodes = tuple(node for node in at_end.nodes if node.name not in stated.nodes)
    guests = tuple(guest for guest in at_end.guests if guest.guest not in stated.guests)
    return replace(at_end, nodes=nodes, guests=guests)


def _without_jobs_of(known: Sequence[Finding], failures: Sequence[Finding]) -> list[Finding]:
    """Leave out the failures that only say again that the job of a known failure is failing."""
    failing = {failure.jobs for failure in known if _is_failing_job(failure)}
    return [failure for failure in failures if not (_is_failing_job(failure) and failure.jobs in failing)]


def _is_failing_job(failure: Finding) -> bool:
    return bool(failure.jobs) and (failure.class_ == "replication_failure" or failure.rule == "no-common-snapshot")


def _with_guests_in_doubt(index: CaseIndex, at_end: AtEnd, impact: Sequence[ImpactRow]) -> AtEnd:
    """Leave out the guests whose rows show that they are back, or do not suggest that they ever stopped."""
    open_rows = (row for row in impact if row.observed not in _NEVER_STOPPED and not _shows_return(row))
    settled = {row.guest for row in impact} - {row.guest for row in open_rows}
    guests = (each for each in at_end.guests if each.guest not in settled or is_likely_down(index, each.guest))
    return replace(at_end, guests=tuple(guests))


def _shows_return(row: ImpactRow) -> bool:
    return row.end is not None and row.end_bound != "earliest"


def _describe_unknown_outcome(index: CaseIndex, leading: Sequence[Finding], *, has_known_effect: bool) -> list[str]:
    """Return what is unknown about the leading findings. `has_known_effect` means that something is named as down."""
    if {finding.class_ for finding in leading} - {"planned_shutdown", "misconfiguration"} == {"task_failure"}:
        return [] if all(_is_settled_by_listing(index, finding) for finding in leading) else [_OPEN_RETRY]
    if all(finding.class_ == "evidence_gap" for finding in leading):
        return ["It is unknown whether the restart was planned."]
    if any(each.is_node_end for each in leading):
        return []  # The states of its nodes and guests are the reason.
    if any(recurs_until_end(index, finding) for finding in leading):
        return ["The failure was still occurring at the end of the logs."]
    # After "VM 101 is down", doubt about "the problem" would read as doubt about that.
    return [_OPEN_CAUSE if has_known_effect else _OPEN_PROBLEM]


def _is_settled_by_listing(index: CaseIndex, finding: Finding) -> bool:
    """Return whether a finding is no failure, or a failed start of guests whose present state is known."""
    states = (find_state_of_guest(index, guest).state for guest in finding.guests)
    return not is_failure(finding) or (is_failed_start(finding) and GuestState.UNKNOWN not in states)


def _group_failures(failures: Sequence[Finding], leading: Sequence[Finding]) -> list[list[Finding]]:
    """Return the failures with equal ones together, those of the leading incident first."""
    leading_ids = {finding.id for finding in leading}
    findings = sorted(failures, key=lambda failure: (failure.id in leading_ids, seriousness_of(failure)), reverse=True)
    groups: dict[Hashable, list[Finding]] = defaultdict(list)
    # Only failures of one job are compared, because every guest can have a failure of its own.
    firsts_by_jobs: dict[tuple[str, ...], list[Finding]] = defaultdict(list)
    for finding in findings:
        if finding.jobs and any(is_same_job(first, finding) for first in firsts_by_jobs[finding.jobs]):
            continue
        group = groups[failure_key(finding)]
        if not group:
            firsts_by_jobs[finding.jobs].append(finding)
        group.append(finding)
    return list(groups.values())


def _ongoing_failures(index: CaseIndex, groups: Sequence[Sequence[Finding]]) -> Iterator[Phrase]:
    """Yield a sentence for each of the first two groups, and then name the one remaining finding or count them all.

    A group is skipped if it is the other end of a lost connection that was already described. Lost data is not counted,
    because every report states it apart from the status.
    """
    remaining = (failure for group in groups[_MOST_FAILURES:] for failure in group)
    others = [failure for failure in remaining if failure.impact.effect != "data_lost"]
    named = list(groups[:_MOST_FAILURES])
    if len(others) == 1:
        described = [failure for group in named for failure in group]
        if distinct := _without_jobs_of(described, others):
            named.append(distinct)
    for position, group in enumerate(named):
        if any(is_mirror(group[0], earlier[0]) for earlier in named[:position]):
            continue
        clause = write_clause(group, "present", index)
        yield cited(as_sentence(clause) if clause else f"Not resolved: {title_of(group[0])}.", lines_of_present(group))
        yield from map(Phrase, _describe_pending_retry(index, group))
    if len(others) > 1:
        yield Phrase(f"{count_words(len(others), 'other problem')} are still unresolved.")


def _describe_pending_retry(index: CaseIndex, group: Sequence[Finding]) -> Iterator[str]:
    if len(group) == 1 and (target := find_returned_target(index, group[0])):
        yield f"Its last run failed before {target} was back, and no retry has completed yet."


def _is_member(index: CaseIndex, node: NodeAtEnd) -> bool:
    """Return whether the status line should count a name as a cluster node.

    A placeholder for a directory of the bundle does not count. Neither does a bare corosync ID whose state is unknown,
    because it may be a named node that is already listed.
    """
    basis = index.nodes[node.name].name_basis
    return basis != "placeholder" and (basis, _label(node)) != ("id", "unknown")


def _without_unrelated_guests(index: CaseIndex, at_end: AtEnd, leading: Sequence[Finding]) -> AtEnd:
    """Leave out the guests that only an incident that is neither leading nor ongoing affected, unless they are down."""
    if index.case.guest_story is not None:
        return at_end
    current = {*(finding.id for finding in leading), *at_end.ongoing}
    incidents = [incident for incident in index.case.incidents if not current.isdisjoint(incident.findings)]
    related = {guest for key in current for guest in index.findings[key].guests}
    related.update(hit.guest for incident in incidents for hit in incident.guests if hit.planned is not True)
    related.update(_guests_out_of_reach(at_end))
    impaired = (GuestState.DOWN, GuestState.HUNG)
    guests = (guest for guest in at_end.guests if guest.guest in related or guest.state in impaired)
    return replace(at_end, guests=tuple(guests))


def _guests_out_of_reach(at_end: AtEnd) -> dict[str, str]:
    """Return the node of each guest whose state is unknown because that node could not be collected."""
    unreachable = {node.name for node in at_end.nodes if node.is_unreachable}
    unknown = (guest.guest for guest in at_end.guests if guest.state is GuestState.UNKNOWN)
    return {guest: node for guest in unknown if (node := at_end.guest_nodes.get(guest, "")) in unreachable}


def _without_hosts(at_end: AtEnd) -> AtEnd:
    """Leave out the nodes on which a guest is said to run, because doubt about them would contradict that."""
    hosts = {guest.node for guest in at_end.guests if guest.state is GuestState.RUNNING}
    return _without_nodes(at_end, hosts)


def _without_nodes(at_end: AtEnd, names: Collection[str]) -> AtEnd:
    return replace(at_end, nodes=tuple(node for node in at_end.nodes if node.name not in names))


def _cuts_off(failure: Finding) -> bool:
    """Return whether a failure separates its nodes from the cluster, which then lists them as offline."""
    if failure.traits.harm == "none" and failure.criticality.rank < Criticality.HIGH.rank:
        return False  # A redundant link or port is down.
    is_only_of_guests = failure.headline.about == "guests"
    return (failure.class_ in _CUT_OFF and not is_only_of_guests) or failure.rule == "pmxcfs-offline-by-status"


def _without_cut_off_nodes(at_end: AtEnd, groups: Sequence[Sequence[Finding]]) -> AtEnd:
    """Leave out the nodes that one of these failures cuts off, because calling them online would mislead."""
    cut_off = {node for group in groups for each in group if _cuts_off(each) for node in each.nodes}
    return _without_nodes(at_end, cut_off)


def _without_described_guests(at_end: AtEnd, groups: Sequence[Sequence[Finding]]) -> AtEnd:
    """Leave out the guests that a sentence about an ongoing failure describes, unless their state adds to it."""
    findings = [each for group in groups for each in group if each.headline.about == "guests"]
    subjects = {guest for each in findings for guest in each.guests}
    impaired = {guest for each in findings if each.impact.effect in ("down", "hung") for guest in each.guests}

    def adds_news(guest: GuestAtEnd) -> bool:
        if guest.state in (GuestState.DOWN, GuestState.HUNG):
            return guest.guest not in impaired
        return guest.guest not in subjects

    return replace(at_end, guests=tuple(filter(adds_news, at_end.guests)))


def _is_shown_by_states(finding: Finding, at_end: AtEnd) -> bool:
    """Return whether the sentences about nodes and guests already say that this failure persists."""
    # An event is ongoing only because it left a node or guest down, and their states say so.
    if finding.course is Course.EVENT or is_lasting_stop(finding):
        return True
    labels = {_label(node) for node in at_end.nodes if node.name in finding.nodes}
    if finding.headline.node_state:
        return finding.headline.node_state in labels
    is_about_nodes = finding.is_node_end or finding.class_ == "network_failure"
    return is_about_nodes and bool(labels) and labels <= {"down", "absent"}


def _label(node: NodeAtEnd) -> str:
    """Return the key of a node's sentence: its state, or `absent` if it is only known to have left the cluster."""
    if node.removed:
        return "removed"
    if node.is_unreachable:
        return "no_reply" if node.login_problem == "no_reply" else "no_login"
    return "absent" if node.absent and node.state is NodeState.UNKNOWN else node.state.value


def _node_sentences(index: CaseIndex, at_end: AtEnd, patterns: _Patterns) -> Iterator[Phrase]:
    """Yield a sentence for each state in `patterns` that some node is in, naming those nodes."""
    by_state = group_by_key((_label(node), node) for node in at_end.nodes)
    for state, (singular, plural) in patterns.items():
        if names := [node.name for node in by_state[state]]:
            listed = "the node" if names == [UNKNOWN_NODE] else list_nodes(names, index.count_nodes())
            sentence = (singular if len(names) == 1 else plural).format(listed)
            lines = (line for node in by_state[state] for line in lines_of_node_state(index, node)[:1])
            yield cited(as_sentence(start_with_nodes(sentence)), lines)


def _qualified_states(index: CaseIndex, at_end: AtEnd) -> Iterator[tuple[str, str]]:
    """Yield each guest whose plain state would claim more than the logs show, with the key of its sentence."""
    for guest in at_end.guests:
        if guest.state is GuestState.DOWN and is_presumably_down(index, guest.guest):
            yield guest.guest, "presumably_down"
        elif guest.state is GuestState.HUNG and find_lasting_disk_loss(index, guest.guest, index.ongoing):
            yield guest.guest, "without_storage"


def _guest_sentences(
    index: CaseIndex, at_end: AtEnd, patterns: _Patterns, qualified: dict[str, str] | None = None
) -> Iterator[Phrase]:
    """Yield a sentence for each state in `patterns` that some guest is in. `qualified` overrides states by guest."""
    labels = qualified or {}
    by_state = group_by_key((labels.get(guest.guest, guest.state.value), guest) for guest in at_end.guests)
    for state, (singular, plural) in patterns.items():
        if guests := by_state.get(state):
            sentence = (singular if len(guests) == 1 else plural).format(_name_guests(guests))
            # The listing of a guest without its storage shows only that its process exists.
            yield cited(sentence, guests[0].evidence if state == "without_storage" else _lines_of_states(index, guests))


def _running_guests(index: CaseIndex, at_end: AtEnd) -> Iterator[Phrase]:
    """Yield the sentences on running guests, first on those that have no network."""
    losses = (failure for failure in index.look_up(at_end.ongoing) if failure.impact.effect == "unreachable")
    unreachable = {(node, guest): loss for loss in losses for node in loss.nodes for guest in loss.guests}
    running = [guest for guest in at_end.guests if guest.state is GuestState.RUNNING]
    if cut_off := [guest for guest in running if (guest.node, guest.guest) in unreachable]:
        sentence = f"{_name_guests(cut_off)} {'is' if len(cut_off) == 1 else 'are'} running but unreachable."
        yield cited(sentence, lines_of([unreachable[cut_off[0].node, cut_off[0].guest]]))
    reachable = (guest for guest in running if (guest.node, guest.guest) not in unreachable)
    yield from _guests_by_node(index, group_by_key((guest.node, guest) for guest in reachable))


def _guests_by_node(index: CaseIndex, by_node: Mapping[str, Sequence[GuestAtEnd]]) -> Iterator[Phrase]:
    """Yield a sentence per node on its running guests, or a single one without nodes if there are more than two."""
    if len(by_node) > _MOST_NAMED_NODES:
        everywhere = [guest for guests in by_node.values() for guest in guests]
        yield cited(f"{_name_guests(everywhere)} are running.", _lines_of_states(index, everywhere))
        return
    for node, guests in by_node.items():
        sentence = f"{_name_guests(guests)} {'is' if len(guests) == 1 else 'are'} running on {node}."
        yield cited(sentence, _lines_of_states(index, guests))


def _name_guests(states: Sequence[GuestAtEnd]) -> str:
    """Return the names or their number. A bare number would read as the total of the cluster or the node."""
    guests = [state.guest for state in states]
    return list_guests(guests, _MOST_NAMES) if len(guests) <= _MOST_NAMES else f"{len(guests):,} affected guests"


def _list_failed_units(failures: Sequence[Finding]) -> tuple[list[Phrase], list[Finding]]:
    """Return a sentence on the nodes with the longest list of failed units, and the failures that it leaves out."""
    failed = (failure for failure in failures if failure.rule in _RULES_OF_FAILED_UNITS)
    by_node = group_by_key((node, _unit_of(failure)) for failure in failed for node in failure.nodes)
    units = max((sort_names(names) for names in by_node.values()), key=len, default=[])
    if len(units) < _FEWEST_LISTED_UNITS:
        return [], list(failures)
    nodes = {node for node, names in by_node.items() if sort_names(names) == units}
    others = [failure for failure in failures if _unit_of(failure) not in units or not nodes.issuperset(failure.nodes)]
    sentence = f"On {list_nodes(nodes)}, {join_names(units, _MOST_LISTED_UNITS)} are not running."
    listed = (failure for failure in failures if failure.rule in _RULES_OF_FAILED_UNITS and failure not in others)
    return [cited(sentence, lines_of(listed))], others


def _unit_of(failure: Finding) -> str:
    """Return the unit whose failure a finding amounts to, such as `ceph-osd@1`, or an empty string."""
    if failure.rule not in _RULES_OF_FAILED_UNITS:
        return _UNIT_BEHIND_RULE.get(failure.rule, "")
    return failure.subject_name


def _count_running_guests(index: CaseIndex, explained: Collection[str], *, has_undecided: bool) -> str:
    """Return a clause such as `7 of 8 guests are running`, where the others are the `explained` guests.

    Any other stopped guest is left out, because it would read as a larger outage. The result is empty if the state of
    a guest is unknown. With `has_undecided`, nothing shows how many were running before.
    """
    guests = find_all_guests(index)
    if len(guests) < _FEWEST_COUNTED_GUESTS or not guests.issuperset(explained):
        return ""
    states = {guest: find_state_of_guest(index, guest).state for guest in guests}
    unexplained = Counter(state for guest, state in states.items() if guest not in explained)
    if unexplained.keys() - {GuestState.RUNNING, GuestState.STOPPED}:
        return ""
    running = unexplained[GuestState.RUNNING]
    if running == len(guests):
        return f"all {running:,} guests are running"
    if not running:
        return "no guest is running"
    verb = "is" if running == 1 else "are"
    if not explained or has_undecided:
        return f"{count_words(running, 'guest')} {verb} running"
    counted = "active guests" if unexplained[GuestState.STOPPED] else "guests"
    return f"{running:,} of {running + len(explained):,} {counted} {verb} running"
