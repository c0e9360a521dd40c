"""Puts the tracked facts about a fence into words: its mechanism, the votes that were missing, and who stayed up."""

from collections.abc import Collection, Iterator, Mapping, Sequence

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key, only_name
from pveforensics.findings.matched_facts import agreed_fields, matches_of
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.model import Case, Finding, Interval
from pveforensics.model.votes import VoteReason, read_reasons
from pveforensics.model.wording import list_nodes
from pveforensics.resources import read_table
from pveforensics.timebase import SECOND

_MECHANISMS: dict[str, dict[str, str]] = read_table(__file__, "fences.toml")
WITHOUT_QUORUM = ("no_quorum", "stalled_then_no_quorum")
_FAULTS_OF_QDEVICE = {"lost": "the QDevice was unreachable", "down": "the QDevice client was not running"}
_LOGGED_REASONS = {VoteReason.REBOOTED, VoteReason.STOPPED, VoteReason.DOWN, VoteReason.COROSYNC_DOWN}
_WITHOUT_CUT = {*_LOGGED_REASONS, VoteReason.UNKNOWN}
CUT_CLAUSES: dict[str, str] = {
    VoteReason.ONLY_COROSYNC: "corosync's traffic was lost while other traffic still arrived",
    VoteReason.FIREWALL_RULE: "a firewall rule dropped corosync's traffic",
}
_RESET_NOTICED_WITHIN_US = 60 * SECOND
"""A finding may be dated this long after the last line of the node, when its peers noticed the reset or its
watchdog was due."""


class FenceFacts(Struct, frozen=True):
    """The last minute before each of some fences, and the loss of votes that cost the first node its quorum."""

    last_minutes: Sequence[Interval] = ()
    lost_votes: Interval | None = None


def find_fence_facts(index: CaseIndex, group: Sequence[Finding], head: Finding) -> FenceFacts:
    """Return what is tracked about a group of equal findings, of which `head` is the most important."""
    lost_votes = _loss_of_votes(index, head, head.nodes[0]) if head.nodes else None
    return FenceFacts(_last_minutes(index, group), lost_votes)


def add_mechanisms(case: Case) -> Case:
    """Return the case with the mechanism and the surviving nodes in the summary of each fence."""
    index = CaseIndex(case)

    def extend(finding: Finding) -> Finding:
        sentences = describe_mechanism(_last_minutes(index, [finding]), index.nodes)
        return replace(finding, summary=f"{finding.summary} {sentences}") if sentences else finding

    return replace(case, findings=tuple(map(extend, case.findings)))


def describe_mechanism(minutes: Sequence[Interval], nodes: Collection[str]) -> str:
    """Return sentences on how the watchdogs of these fences came to expire, and on why other nodes stayed up."""
    return " ".join((*describe_lost_locks(minutes), *describe_survivors(minutes, nodes)))


def describe_lost_locks(minutes: Sequence[Interval]) -> list[str]:
    """Return a sentence for each way in which the watchdogs of these fences came to expire."""
    known = (minute for minute in minutes if minute.fields["mechanism"] in _MECHANISMS)
    by_mechanism = group_by_key((minute.fields["mechanism"], minute) for minute in known)
    return [_fill(_MECHANISMS[name]["sentence"], equals) for name, equals in by_mechanism.items()]


def describe_survivors(minutes: Sequence[Interval], nodes: Collection[str]) -> list[str]:
    """Return sentences on the nodes that stayed up through all of these fences, if the mechanism of one is known."""
    if not any(minute.fields["mechanism"] in _MECHANISMS for minute in minutes):
        return []
    quorate = set.intersection(*(set(minute.fields["quorate"].split()) for minute in minutes))
    unarmed = set.intersection(*(set(minute.fields["unarmed"].split()) for minute in minutes))
    sentences = []
    if quorate:
        # A list that leaves a node out would suggest that this node did not stay up.
        accounted_for = {*quorate, *unarmed, *(minute.node for minute in minutes)}
        bound = "" if accounted_for.issuperset(nodes) else "At least "
        sentences.append(f"{bound}{list_nodes(quorate)} kept quorum and stayed up.")
    if unarmed:
        sentences.append(f"{list_nodes(unarmed)} stayed up because no active HA guest had armed the watchdog there.")
    return sentences


def _last_minutes(index: CaseIndex, group: Sequence[Finding]) -> list[Interval]:
    """Return the record of the last minute before each of these fences."""
    return [minute for finding in group for minute in _minutes_before_reset(index, finding)]


def mechanism_clause(index: CaseIndex, group: Sequence[Finding], cause: str) -> str:
    """Return a clause on why the watchdogs of the fenced nodes expired, as a more exact wording of `cause`.

    The result is empty unless all fences in `group` had the same mechanism and fences.toml assigns it to `cause`. The
    table may have a separate wording for fences that are all marked as `witnessed`.
    """
    minutes = _last_minutes(index, group)
    names = {each.fields["mechanism"] for each in minutes}
    entry = _MECHANISMS.get(names.pop(), {}) if len(names) == 1 else {}
    if entry.get("cause") != cause:
        return ""
    is_witnessed = all(each.fields["witnessed"] for each in minutes)
    return _fill(entry.get("witnessed_clause", entry["clause"]) if is_witnessed else entry["clause"], minutes)


def missing_votes_clause(index: CaseIndex, group: Sequence[Finding]) -> str:
    """Return why the nodes lost quorum, such as `pve2 was rebooted while pve3 was unreachable`, or an empty string.

    The result is empty if the network is known to have failed, or if the reason differs between the nodes of the group.
    For a loss of quorum without a fence, it is also empty unless several faults combined.
    """
    losses = _fields_of_losses(index, group)
    is_fence = group[0].class_ == "fencing"
    clauses = {_describe_votes(loss, is_fence=is_fence) if loss.get("lost") else "" for loss in losses}
    is_compound = all(loss.get("faults") == "several" for loss in losses)
    return clauses.pop() if len(clauses) == 1 and (is_fence or is_compound) else ""


def took_missing_votes(index: CaseIndex, group: Sequence[Finding], causes: Sequence[Finding]) -> bool:
    """Return whether all votes that some nodes lacked were those of the nodes or daemons that `causes` ended."""
    ends = (cause for cause in causes if cause.is_node_end or cause.class_ in ("planned_shutdown", "service_failure"))
    ended = {node for cause in ends for node in cause.nodes}
    reasons = list(map(read_reasons, _fields_of_losses(index, group)))
    return bool(reasons) and all(own and ended >= own.keys() and {*own.values()} <= _LOGGED_REASONS for own in reasons)


def has_lacked_link(index: CaseIndex, group: Sequence[Finding]) -> bool:
    """Return whether some nodes lacked all their missing votes while a NIC of corosync had no link."""
    return {loss.get("reason") for loss in _fields_of_losses(index, group)} == {VoteReason.NO_LINK}


def diagnosis_of(cut: Finding) -> str:
    """Return `only_corosync` or `firewall_rule` if a loss of corosync connectivity spared the rest of the network."""
    return agreed_fields(matches_of([cut], "trouble")).get("diagnosis", "")


def describe_absent_voters(losses: Sequence[Finding]) -> str:
    """Return words such as ` because pve2 was down`. The QDevice alone is no whole reason, so it gets ` while`."""
    fields = agreed_fields(matches_of(losses, "loss"))
    reasons, of_qdevice = read_reasons(fields), _FAULTS_OF_QDEVICE.get(fields.get("qdevice", ""))
    if set(reasons.values()) != {VoteReason.DOWN}:
        return f" while {of_qdevice}" if of_qdevice else ""
    of_nodes = f" because {list_nodes(reasons)} {_was(list(reasons))} down"
    return f"{of_nodes} and {of_qdevice}" if of_qdevice else of_nodes


def describe_what_worked(loss: Interval | None) -> str:
    """Return a sentence on what still worked while a node could not reach its running peers."""
    if loss is None:
        return ""
    unreached = (peer for peer, reason in read_reasons(loss.fields).items() if reason not in _WITHOUT_CUT)
    nodes = list_nodes((loss.node, *unreached))
    sentences = {
        "links": f"At the loss of quorum, corosync was running on {nodes}, and no NIC had logged a loss of its link.",
        "ssh": f"{loss.node} still accepted SSH from corosync's subnet.",
    }
    return " ".join(sentences[name] for name in loss.fields.get("worked", "").split())


def describe_earlier_fault(loss: Interval | None) -> str:
    """Return a sentence on a vote that was already missing when a network failure cost a node its quorum.

    An example is `At that time, pve3 was unreachable, which left no vote to spare.` The result is empty unless there
    were several faults and the nodes that were lost last kept running, which indicates a network failure.
    """
    if loss is None or loss.fields.get("how") != "running" or loss.fields["faults"] != "several":
        return ""
    return f"At that time, {_earlier_faults(loss.fields)}, which left no vote to spare."


def _minutes_before_reset(index: CaseIndex, finding: Finding) -> Iterator[Interval]:
    """Yield, for each fenced node, the `lock_renewal` interval that covers the last minute before this reset.

    Its fields state why the watchdog expired. Nothing is yielded unless the finding is a dated fence.
    """
    if finding.class_ != "fencing" or finding.start is None:
        return
    for node in finding.nodes:
        renewals = index.series(f"node:{node}", "lock_renewal").spans
        near = renewals.touching(finding.start.us - _RESET_NOTICED_WITHIN_US, finding.start.us)
        yield from (minute for minute in near if minute.start and minute.end)


def _fields_of_losses(index: CaseIndex, group: Sequence[Finding]) -> list[Mapping[str, str]]:
    losses = (_loss_of_votes(index, finding, node) for finding in group for node in finding.nodes)
    return [loss.fields if loss else {} for loss in losses]


def _loss_of_votes(index: CaseIndex, finding: Finding, node: str) -> Interval | None:
    """Return the loss of quorum that a finding reports, or that led to its fence.

    A reported loss must begin within 3 s of the finding. One that led to a fence must begin in the node's last minute,
    or up to 30 s before it.
    """
    losses = index.series(f"node:{node}", "votes_lost").starts
    if finding.class_ == "quorum_loss" and finding.start is not None:
        return next(iter(losses.around(finding.start, 3 * SECOND)), None)
    for minute in _minutes_before_reset(index, finding):
        is_without_quorum = minute.fields["mechanism"] in (*WITHOUT_QUORUM, "corosync_down")
        if minute.node == node and is_without_quorum and minute.start and minute.end:
            return next(iter(losses.touching(minute.start.us - 30 * SECOND, minute.end.us)), None)
    return None


def _describe_votes(loss: Mapping[str, str], *, is_fence: bool) -> str:
    """Return a clause such as `pve2 was rebooted while pve3 was unreachable` for the fields of a loss of votes.

    `how` is what happened to the nodes whose votes were lost last. The clause is empty if they kept running, which is a
    network fault, or if nothing is known about them and no vote was missing before.
    """
    lost, earlier = loss["lost"].split(), _earlier_faults(loss)
    if loss["how"] == "running" or (loss["how"] == "unknown" and not earlier):
        return ""
    if _are_all_planned_stops(loss):
        stops = f"{list_nodes((*lost, *loss['away'].split()))} had left the cluster cleanly"
        return f"quorum was lost after {stops}" if is_fence else stops
    verb = {"down": "went down unexpectedly", "unknown": "dropped out of the cluster"}.get(loss["how"])
    if verb is None:
        is_reboot = set(lost) <= set(loss["rebooted"].split())
        verb = f"{_was(lost)} rebooted" if is_reboot else "left the cluster cleanly"
    last = f"{list_nodes(lost)} {verb}"
    return f"{last} while {earlier}" if earlier else f"quorum was lost when {last}"


def _are_all_planned_stops(loss: Mapping[str, str]) -> bool:
    """Return whether the votes were lost in a series of planned stops, none of which was a reboot."""
    has_other_reason = loss["absent"] or loss["qdevice"] or loss["rebooted"]
    return loss["how"] == "planned" and bool(loss["away"]) and not has_other_reason


def _earlier_faults(loss: Mapping[str, str]) -> str:
    """Return a clause on the votes that were already missing, such as `pve3 was unreachable`, or an empty string.

    `away` lists the nodes that had left cleanly, and `absent` those that were unreachable.
    """
    away, absent = loss["away"].split(), loss["absent"].split()
    state = "rebooting" if set(away) <= set(loss["rebooted"].split()) else "offline after a clean stop"
    faults = [
        f"{list_nodes(away)} {_was(away)} {state}" if away else "",
        f"{list_nodes(absent)} {_was(absent)} unreachable" if absent else "",
        _FAULTS_OF_QDEVICE.get(loss["qdevice"], ""),
    ]
    return " and ".join(filter(None, faults))


def _fill(template: str, minutes: Sequence[Interval]) -> str:
    """Return a template of fences.toml with the fenced nodes, and with the HA daemon if it is the same for all."""
    daemon = only_name({each.fields["daemon"] for each in minutes})
    nodes = list_nodes(each.node for each in minutes)
    return template.format(nodes=nodes, daemon=f"the HA {daemon}" if daemon else "an HA service")


def _was(nodes: Sequence[str]) -> str:
    return "was" if len(nodes) == 1 else "were"
