"""The status line: fixed sentences on what is wrong at the end of the logs, what works, and what is unknown."""

from collections.abc import Collection, Iterator, Mapping, Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.findings.sentences import UNKNOWN_NODE
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.circumstances.state_lines import (
    lines_of_guest_state,
    lines_of_node_state,
    summarize_listings,
)
from pveforensics.incidents.endings.final_state import group_lasting_failures, label_guests, label_nodes
from pveforensics.incidents.endings.unconfirmed_jobs import (
    find_good_runs,
    find_returned_target,
    find_unrepaired_divergences,
)
from pveforensics.incidents.failures import lines_of
from pveforensics.incidents.health import has_recovered
from pveforensics.incidents.impact.guests_at_end import find_state_of_guest
from pveforensics.incidents.status import rests_on_partial_export
from pveforensics.model import Evidence, Finding, GuestAtEnd, OutageRow, SentenceBasis, Status
from pveforensics.model.hedges import hedge
from pveforensics.model.wording import count_words, list_guests, list_nodes, start_with_nodes
from pveforensics.summary.blocked_guests import choose_blockers, state_blockers
from pveforensics.summary.citations import MOST_COUNTED
from pveforensics.summary.clauses import title_of, write_clause
from pveforensics.summary.incident_lines import lines_of_present
from pveforensics.summary.sentences import Sentence

_MOST_FAILURES = 3
_MOST_NAMES = 3

_Patterns = Mapping[str, tuple[str, str]]
"""The sentence for one subject and for several, by their state."""
_BAD_NODES = {
    "down": ("{} is down", "{} are down"),
    "absent": ("{} has not rejoined the cluster", "{} have not rejoined the cluster"),
    "no_quorum": ("{} has no quorum", "{} have no quorum"),
    "cluster_stopped": ("Corosync is not running on {}",) * 2,
    "no_reply": ("{} does not respond to SSH", "{} do not respond to SSH"),
    "no_login": ("{} does not accept SSH logins", "{} do not accept SSH logins"),
}
_OTHER_NODES = {
    "online": ("{} is online", "{} are online"),
    "shut_down": ("{} was shut down", "{} were shut down"),
    "removed": ("{} was removed from the cluster", "{} were removed from the cluster"),
    "unknown": ("It is unknown whether {} is online", "It is unknown whether {} are online"),
}
_LIKELY = hedge(SentenceBasis.LIKELY)
_BAD_GUESTS = {
    "down": ("{} is down", "{} are down"),
    "down_again": ("{} is down again", "{} are down again"),
    "presumably_down": ("{} is presumably down", "{} are presumably down"),
    "likely_down": (f"{{}} is {_LIKELY}down", f"{{}} are {_LIKELY}down"),
    "without_storage": ("The storage of {} is unavailable",) * 2,
    "without_disk": ("{} is running without one of its disks", "{} are running without some of their disks"),
    "likely_without_disk": (
        f"{{}} is {_LIKELY}running without one of its disks",
        f"{{}} {_LIKELY}lack some of their disks",
    ),
    "hung": ("{} is not responding", "{} are not responding"),
}
_OTHER_GUESTS = {
    "running": ("{} is running", "{} are running"),
    "stopped": ("{} is stopped", "{} are stopped"),
    "not_restarted": ("{} was stopped, and the logs show no restart", "{} were stopped, and the logs show no restart"),
    "unknown": ("It is unknown whether {} is running", "It is unknown whether {} are running"),
}
_SUSPENSIONS = ("ha-left-disarmed", "node-left-in-maintenance", "node-closed-to-transfers", "replication-switched-off")
_NO_RESYNC = (
    "This error persists until the replica is resynchronized, and no such repair is logged. "
    "Without it, a failover would lose all changes since the last successful sync."
)


def write_status(
    index: CaseIndex,
    status: Status,
    findings: Sequence[Finding],
    rows: Sequence[OutageRow],
    stated: Collection[str],
    *,
    are_guests_back: bool = False,
) -> list[Sentence]:
    """Return the state of all nodes, and of these findings and the guests of these rows. The title has the `stated` ones."""
    nodes, guests = label_nodes(index, rows), label_guests(index, findings, rows)
    blockers = dict(choose_blockers(index, guests, stated))
    # The sentence on a guest repeats the words of its blocker, unless that is a lock.
    stated = {*stated, *(blocker.id for blocker in blockers.values() if blocker.class_ != "stuck_lock")}
    sentences = [
        *_state_failures(index, group_lasting_failures(index, findings, stated)),
        *_state_nodes(index, nodes, _BAD_NODES),
        *_state_guests(index, guests, _BAD_GUESTS, blockers),
        *_state_doubt(index, status, findings),
        *_state_nodes(index, nodes, _OTHER_NODES),
        *_state_guests(index, guests, _OTHER_GUESTS, blockers),
        *(_state_suspensions(index) if status is Status.RECOVERED or are_guests_back else ()),
    ]
    unknown = "The state of the nodes is unknown" if index.end else "No system log dates the state of the nodes"
    return sentences or [Sentence("The logs show no recovery" if status is Status.ONGOING else unknown)]


def _state_failures(index: CaseIndex, groups: Sequence[Sequence[Finding]]) -> Iterator[Sentence]:
    for group in groups[:_MOST_FAILURES]:
        clause = write_clause(group, "present", index) or f"Not resolved: {title_of(group[0])}"
        yield Sentence(clause, lines_of_present(group))
        if len(group) == 1 and (target := find_returned_target(index, group[0])):
            yield Sentence(f"Its last run failed before {target} was back, and no retry has completed yet")
    if count := len(groups[_MOST_FAILURES:]):
        yield Sentence(f"{count_words(count, 'other problem')} {'is' if count == 1 else 'are'} still unresolved")


def _state_nodes(index: CaseIndex, labels: Mapping[str, str], patterns: _Patterns) -> Iterator[Sentence]:
    by_label = group_by_key((labels[node.name], node) for node in index.case.at_end.nodes if node.name in labels)
    for label, forms in patterns.items():
        if names := [node.name for node in by_label[label]]:
            listed = "the node" if names == [UNKNOWN_NODE] else list_nodes(names, index.count_nodes())
            shown = () if label == "unknown" else by_label[label]
            lines = _one_for_each([lines_of_node_state(index, node) for node in shown])
            yield Sentence(start_with_nodes(forms[len(names) > 1].format(listed)), further_lines=lines)


def _state_guests(
    index: CaseIndex, labels: Mapping[str, str], patterns: _Patterns, blockers: Mapping[str, Finding]
) -> Iterator[Sentence]:
    by_label = group_by_key((label, guest) for guest, label in labels.items())
    for label, forms in patterns.items():
        if not (guests := by_label[label]):
            continue
        # A bare number would read as the total of the cluster or the node.
        counted = f"{'All ' if len(guests) == len(labels) else ''}{len(guests):,} affected guests"
        listed = list_guests(guests) if len(guests) <= _MOST_NAMES else counted
        states = [] if label in ("unknown", "likely_down") else [find_state_of_guest(index, each) for each in guests]
        hosts = {state.node for state in states}
        where = (
            f" on {hosts.pop()}"
            if label == "running" and len(hosts) == 1 and hosts.isdisjoint(("", UNKNOWN_NODE))
            else ""
        )
        yield Sentence(forms[len(guests) > 1].format(listed) + where, further_lines=_prove_states(index, label, states))
        yield from state_blockers(index, guests, blockers)


def _prove_states(index: CaseIndex, label: str, states: Sequence[GuestAtEnd]) -> list[Evidence]:
    if label == "without_storage":  # The listing of such a guest shows only that its process exists.
        return _one_for_each([state.evidence for state in states])
    lines = _one_for_each([lines_of_guest_state(index, state) for state in states])
    counts = summarize_listings(index, states) if len(lines) > MOST_COUNTED else []
    return [*counts, *(line for line in lines if all(line.path != count.path for count in counts))]


def _one_for_each(proofs: Sequence[Sequence[Evidence]]) -> list[Evidence]:
    """Return the best line of each subject. If one has none, the others do not show a sentence about all."""
    return [proof[0] for proof in proofs] if all(proofs) else []


def _state_doubt(index: CaseIndex, status: Status, findings: Sequence[Finding]) -> Iterator[Sentence]:
    """Yield why the status is uncertain, unless its name or the state of a node or guest says that."""
    if rests_on_partial_export(index):
        yield Sentence("The export is incomplete, so the actual state may differ")
    if status is not Status.UNKNOWN:
        return
    losses = (finding for finding in findings if finding.impact.effect == "data_lost")
    if guests := {guest for loss in losses if not has_recovered(index, loss) for guest in loss.guests}:
        yield Sentence(f"It was not determined whether the data of {list_guests(guests)} has been recovered")
    elif runs := find_good_runs(index, findings):
        targets, sources = (list_nodes(run.fields[key] for run in runs) for key in ("target", "source"))
        lines = [line for run in runs for line in run.evidence]
        yield Sentence(f"The logins on {targets} match a whole replication run, and no error followed", lines)
        yield Sentence(f"Confirm the recovery with `pvesr status` on {sources}")
    elif any(find_unrepaired_divergences(index, findings)):
        yield Sentence(_NO_RESYNC)


def _state_suspensions(index: CaseIndex) -> Iterator[Sentence]:
    """Yield the cluster functions that are still suspended. A recovery alone would read as if all of them worked."""
    for rule in _SUSPENSIONS:
        if risks := index.findings_of_rules((rule,)):
            yield Sentence(write_clause(risks, "present", index) or title_of(risks[0]), lines_of(risks))
