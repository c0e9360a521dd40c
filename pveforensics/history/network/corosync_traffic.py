"""Finds what still worked while running nodes could not reach each other through corosync."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from pveforensics.common.filter_rules import removes_drop_of_corosync
from pveforensics.common.span_index import index_intervals
from pveforensics.history.actions.commands import commands_on
from pveforensics.history.cluster.quorum import inquorate_spans
from pveforensics.history.network.carriers import carriers_of, changes_of_links
from pveforensics.history.network.network_cards import HANGS
from pveforensics.history.nodes.states import corosync_at
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import ClosedBy, Cluster, Evidence, Interval
from pveforensics.model.votes import VoteReason
from pveforensics.setup.dated import setup_of
from pveforensics.timebase import MINUTE, SECOND, Instant

_REJOIN_US = 15 * SECOND
"""Corosync has a membership this long after its packets pass again, so a later login may follow the repair."""
_OTHER_FAULTS = (
    *HANGS,
    "totem_process_pause",
    "qdevice_server_timeout",
    "qdevice_connect_failed",
    "storage.offline",
    "storage.nfs_down",
    "storage.ceph_down",
    "storage.ceph_osd_unheard",
)


class CutDiagnosis(NamedTuple):
    """Why running peers were unreachable. `worked` lists `links` if no NIC failed, and `ssh` if a login arrived."""

    reason: VoteReason = VoteReason.CUT_OFF
    worked: str = ""
    evidence: Sequence[Evidence] = ()


def diagnose_cut(view: TimelineIndex, period: Interval, peers: Sequence[str]) -> CutDiagnosis:
    """Return why a node lacked the votes of peers that were running when its period without quorum began."""
    if not peers or period.start is None:
        return CutDiagnosis()
    start, nodes = period.start, (period.node, *peers)
    if lost := next((line for node in nodes for line in _find_lost_links(view, node, start)), None):
        return CutDiagnosis(VoteReason.NO_LINK, evidence=[lost])
    has_no_fault = all(_has_kept_links(view, node, start) for node in nodes)
    logins = _prove_reachable(view, period, peers) if has_no_fault else []
    # A log without any line about a link may lack the kernel's messages, so its silence says nothing about the NICs.
    has_links = has_no_fault and all(changes_of_links(view, node) for node in nodes)
    worked = " ".join(name for name, is_shown in (("links", has_links), ("ssh", logins)) if is_shown)
    if removals := list(_find_removed_rules(view, period, nodes)):
        return CutDiagnosis(VoteReason.FIREWALL_RULE, worked, (*removals[-1:], *logins))
    return CutDiagnosis(VoteReason.ONLY_COROSYNC if logins else VoteReason.CUT_OFF, worked, logins)


def _find_lost_links(view: TimelineIndex, node: str, at: Instant) -> Iterator[Evidence]:
    """Yield the lines in which a NIC or a whole bond of corosync lost its link."""
    path = setup_of(view).corosync_interfaces(node, at).or_else(())
    losses = carriers_of(view, node).during(at.us - _REJOIN_US, at.us)
    return (loss.evidence[0] for loss in losses if loss.interface in path and not loss.bond)


def _has_kept_links(view: TimelineIndex, node: str, at: Instant) -> bool:
    """Return whether a complete log shows a running corosync, and no NIC that lost its link, hung or was taken down."""
    before = Instant(at.us - MINUTE)
    has_failed = view.times_of(node, "network_interface_down", *HANGS).any_between(before.us, at.us + _REJOIN_US)
    if has_failed or carriers_of(view, node).during(before.us, at.us):
        return False
    return view.covered(node, before, at) and bool(corosync_at(view, node, at).is_running)


def _find_removed_rules(view: TimelineIndex, period: Interval, nodes: Sequence[str]) -> Iterator[Evidence]:
    """Yield the commands that removed a rule against corosync's ports seconds before quorum returned."""
    if period.end is None or period.fields["closed_by"] != ClosedBy.GAINED or period.fields["forced"]:
        return
    for node in nodes:
        for action in commands_on(view, node).between(period.end.us - _REJOIN_US, period.end.us):
            if removes_drop_of_corosync(action.command):
                yield from action.evidence[:1]


def _prove_reachable(view: TimelineIndex, period: Interval, peers: Sequence[str]) -> list[Evidence]:
    """Return the logins that show the network of both sides working. Peers that kept quorum together need none."""
    start = period.start
    if start is None:
        return []
    has_partners = len(peers) > 1 or setup_of(view).votes(start).or_else(Cluster()).qdevice
    unproven = [peer for peer in peers if not has_partners or inquorate_spans(view, peer).at(start.us + _REJOIN_US)]
    logins = []
    for node in (period.node, *unproven):
        at, line = next(_logins_from_subnet(view, node, start, period.end), (None, None))
        if at is None or line is None or any(_has_other_fault(view, each, start, at) for each in (node, *peers)):
            return []
        logins.append(line)
    return logins


def _logins_from_subnet(
    view: TimelineIndex, node: str, start: Instant, end: Instant | None
) -> Iterator[tuple[Instant, Evidence]]:
    """Yield the SSH logins from corosync's subnet in the boot in which a cut began, while that cut is known to last."""
    boot = view.boot_at(node, start)
    last_us = min((at.us for at in (end, boot.end if boot else None) if at), default=start.us) - _REJOIN_US
    for at, login in view.events_between(node, start.us, last_us, "session.opened", "ssh_password_login"):
        if setup_of(view).is_in_corosync_subnet(node, login.fields.get("address", ""), at):
            yield at, login.evidence[0]


def _has_other_fault(view: TimelineIndex, node: str, start: Instant, until: Instant) -> bool:
    """Return whether more than corosync began to fail with the cut, or corosync itself stalled."""
    cut_us = start.us - MINUTE
    times = (view.times_of(node, kind) for kind in _OTHER_FAULTS)
    return any(
        own.any_between(cut_us, until.us + MINUTE) and not own.any_between(cut_us - MINUTE, cut_us) for own in times
    )


def find_cuts_of_corosync(_: TimelineIndex, intervals: Sequence[Interval]) -> Iterator[tuple[int, dict[str, str]]]:
    """Yield the network troubles in which only corosync's traffic failed, with the reason of their loss of quorum."""
    reasons = (VoteReason.ONLY_COROSYNC, VoteReason.FIREWALL_RULE)
    cuts = index_intervals(
        each for each in intervals if each.state == "votes_lost" and each.fields.get("reason") in reasons
    )
    for position, trouble in enumerate(intervals):
        if trouble.state == "network_trouble" and trouble.start:
            for cut in cuts.touching(trouble.start.us, trouble.start.us + MINUTE):
                if cut.node == trouble.node:
                    yield position, {"diagnosis": cut.fields["reason"]}
