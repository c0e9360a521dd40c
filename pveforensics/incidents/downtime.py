"""The impact row of a guest that was down: what the logs show of its restart, and which of its times are bounds."""

from collections.abc import Sequence

from msgspec.structs import replace

from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.incident_view import IncidentView
from pveforensics.model import NODE_ENDING_CLASSES, Finding, GuestImpact, GuestState, ImpactRow, Interval
from pveforensics.timebase import MINUTE, Instant, Meaning
from pveforensics.wording import list_nodes

_END_BOUNDS = {"handed_to_lrm": "earliest", "seen_running": "latest"}

_FENCE_TAKES_S = 120.0
"""HA gets the lock of a lost node this long after its last renewal."""

_SAME_START_US = 15 * MINUTE
"""An LRM starts a guest within this time after the CRM's order."""


def downtime_interval(index: CaseIndex, hit: GuestImpact) -> Interval | None:
    """Return the interval from which the downtime of a guest was taken."""
    downs = index.series(f"guest:{hit.guest}", "down").starting_at(hit.down_from)
    return next((down for down in downs if down.end == hit.down_to), None)


def has_kept_running(index: CaseIndex, hit: GuestImpact) -> bool:
    """Return whether the guest was still running on its old node when HA started it on the new one."""
    if hit.down_to is None:
        return False
    doubled = index.series(f"guest:{hit.guest}@{hit.node_after}", "doubled").starts.around(hit.down_to, _SAME_START_US)
    return any(interval.fields.get("other") == hit.node_before for interval in doubled)


def row_of_downtime(index: CaseIndex, view: IncidentView, hits: Sequence[GuestImpact]) -> ImpactRow:
    """Return the row for all downtimes of one guest in one incident."""
    row = row_of_hits(index, view.findings, hits)
    if len(hits) == 1:
        row = with_network_loss(index, row, hits[0], view.findings, view.start)
    return replace(row, incident=view.incident.id, evidence=row.evidence or view.head.evidence[:1])


def network_loss_before(index: CaseIndex, hit: GuestImpact) -> Interval | None:
    """Return the time directly before a downtime in which the guest was running without a network."""
    losses = index.series(f"guest:{hit.guest}@{hit.node_before}", "no_network").ending_at(hit.down_from)
    return losses[0] if losses else None


def is_loss_inferred(loss: Interval) -> bool:
    """Return whether a loss of the network is only likely, because the bridge may have an uplink that is not logged."""
    return loss.fields.get("basis") == "logged"


def begins_with_network_loss(index: CaseIndex, row: ImpactRow) -> bool:
    """Return whether the guest of a row was unreachable before it went down, and the row includes that time."""
    downs = index.record_of(row.guest).downtimes
    losses = index.network_losses_at(row.guest, row.start)
    return any(down.fields.get("node_before") == loss.node for loss in losses for down in downs)


def _is_start_of_outage(index: CaseIndex, findings: Sequence[Finding], hit: GuestImpact, loss: Interval) -> bool:
    """Return whether a guest is known to have gone down, and was on that node when it lost its network."""
    down = downtime_interval(index, hit)
    if down is None:
        return False
    is_known_down = down.fields.get("presumed") != "yes" and not _is_presumed(findings, down)
    return is_known_down and index.record_of(hit.guest).node_at(loss.start) == hit.node_before


def with_network_loss(
    index: CaseIndex, row: ImpactRow, hit: GuestImpact, findings: Sequence[Finding], since: Instant | None
) -> ImpactRow:
    """Start the row when the guest lost its network, because its users lost it then. The incident began at `since`."""
    loss = network_loss_before(index, hit)
    if loss is None or loss.start is None or since is None or loss.start.us < since.us:
        return row
    if row.restart == "unknown" or not _is_start_of_outage(index, findings, hit, loss):
        return row
    is_likely = is_loss_inferred(loss)
    if is_likely and (row.end is None or row.end_bound == "earliest"):
        return row
    text = f"{'Likely unreachable' if is_likely else 'Unreachable'}, then {row.text[:1].lower()}{row.text[1:]}"
    row = replace(row, text=text, start=loss.start, start_bound="exact", bound="at_most" if is_likely else "exact")
    return _with_bound(replace(row, evidence=(*loss.evidence[:1], *row.evidence)), has_gaps=False)


def row_of_hits(index: CaseIndex, findings: Sequence[Finding], hits: Sequence[GuestImpact]) -> ImpactRow:
    """Return the row for downtimes of one guest, without an incident. `findings` may show how its node went down."""
    downs = [downtime_interval(index, hit) or Interval("", "down", hit.down_from, hit.down_to) for hit in hits]
    row = ImpactRow(
        guest=hits[-1].guest,
        incident="",
        name=hits[-1].name,
        effect="down",
        data_age_s=max(filter(None, (hit.data_age_s for hit in hits)), default=None),
        evidence=tuple(line for down in downs for line in down.evidence),
    )
    row = _with_end(index, row, downs[-1])
    has_gaps = len(downs) > 1 and row.end is not None
    first = downs[0] if has_gaps else downs[-1]
    if row.ongoing and _is_presumed(findings, first):
        row = _with_presumed_start(index, row, first)
    else:
        row = _with_start(findings, row, first, has_gaps=has_gaps)
    row = _with_bound(row, has_gaps=has_gaps)
    if row.restart == "unknown":
        return replace(row, text=_describe_unseen_restart(downs[-1]))
    return replace(row, text=_describe_effect(index, row, hits, first, findings))


def is_presumably_down(index: CaseIndex, guest: str) -> bool:
    """Return whether a guest's last downtime has no end and is only presumed, so that no sentence states it as fact."""
    for hit, incident in index.hits_of(guest):
        down = downtime_interval(index, hit) if hit.down_to is None and not hit.planned else None
        if down is not None and _is_presumed(index.findings_of(incident), down):
            return True
    return False


def _is_presumed(findings: Sequence[Finding], down: Interval) -> bool:
    """Return whether neither a line shows the guest end or fail to start, nor a finding a fence, crash or unclean boot."""
    state = down.fields.get("state")
    is_end_logged = state in ("killed", "crashed", "ended", "stopped")
    if is_end_logged or not down.fields.get("lag_s"):
        return False
    if any(finding.class_ in NODE_ENDING_CLASSES - {"node_lost"} for finding in findings):
        return False
    start = f"running:{down.subject.removeprefix('guest:')}"
    return state != "error" or not any(start in finding.needs_working for finding in findings)


def has_node_survived(index: CaseIndex, down: Interval) -> bool:
    """Return whether the node from which HA recovered a guest kept logging without a reboot until after that restart.

    The guest may then have kept running there.
    """
    node = index.node_series(down.fields.get("node_before", ""))
    start, end = down.start, down.end
    if start is None or end is None or not down.fields.get("recovered_to"):
        return False
    earliest = start.plus(-_FENCE_TAKES_S)
    boots = node.boots.touching(earliest.us, end.us)
    has_ended = any(boot.has_ended and boot.end and earliest.us <= boot.end.us <= end.us for boot in boots)
    return not has_ended and any(end.us <= last.us for _, last in node.coverage.around(start))


def _has_failed_over(index: CaseIndex, down: Interval) -> bool:
    """Return whether HA fenced the node of a guest and restarted the guest, and the node's log does not contradict it."""
    is_restarted = down.end is not None and bool(down.fields.get("recovered_to"))
    return is_restarted and not has_node_survived(index, down)


def _with_end(index: CaseIndex, row: ImpactRow, down: Interval) -> ImpactRow:
    """Add the end of the downtime. HA's order to start a guest is its end only if something shows the guest running.

    Without an end, the row is marked as ongoing if the guest is known to be down. Otherwise, its restart is `unknown`
    if the logs of other nodes are missing, and `not_logged` if they are not.
    """
    state = index.guests_at_end[row.guest].state if row.guest in index.guests_at_end else None
    is_latest = down in index.intervals(down.subject, "down")[-1:]
    basis = down.fields.get("end_basis", "")
    has_run_again = state is GuestState.RUNNING or not is_latest
    if down.end is not None and (basis != "handed_to_lrm" or has_run_again):
        return replace(row, end=down.end, end_bound=_END_BOUNDS.get(basis, "exact"))
    # The guest did restart, but at an unknown time.
    if has_run_again:
        return row
    if state is GuestState.DOWN and down.end is None:
        return replace(row, ongoing=True)
    if down.fields.get("unseen_on"):
        return replace(row, restart="unknown")
    return replace(row, restart="not_logged", recovered_to=down.fields.get("recovered_to", ""))


def _with_presumed_start(index: CaseIndex, row: ImpactRow, down: Interval) -> ImpactRow:
    """Start a downtime that is only presumed when the watchdog of the lost node must have fired.

    The guest may run until then, so the row has no start if the logs end earlier.
    """
    if down.start is None or index.end is None:
        return row
    latest = down.start.plus(int(down.fields["lag_s"])).meant_as(Meaning.DETECTED)
    return replace(row, start=latest, start_bound="latest") if latest.us < index.end.us else row


def _with_start(findings: Sequence[Finding], row: ImpactRow, down: Interval, *, has_gaps: bool) -> ImpactRow:
    """Return the impact row with the start of the downtime, and with the `start_bound` that follows from its meaning.

    `lag_s` is how much longer the guest may have kept running. `has_gaps` means that the row joins several downtimes.
    """
    start = down.start
    if start is None:
        return row
    lag_s = int(down.fields.get("lag_s") or 0)
    is_presumed = down.fields.get("presumed") == "yes"
    if start.meaning is Meaning.ITSELF and not is_presumed:
        return replace(row, start=start)
    if lag_s and row.end is None and start.meaning is not Meaning.FENCE_ORDER:
        return replace(row, start=start.meant_as(Meaning.PEER_REPORT), start_bound="about")
    if start.meaning.is_latest or (lag_s and row.end_bound == "earliest"):
        # An isolated node keeps running its guests until its watchdog fires.
        return replace(row, start=start.plus(lag_s).meant_as(Meaning.DETECTED), start_bound="latest")
    if row.ongoing:
        return replace(row, start=start, start_bound="about")
    is_fenced = any(finding.class_ == "fencing" for finding in findings)
    return _with_node_end(row, start, is_fenced=is_fenced, is_presumed=is_presumed, has_gaps=has_gaps)


def _with_node_end(row: ImpactRow, start: Instant, *, is_fenced: bool, is_presumed: bool, has_gaps: bool) -> ImpactRow:
    """Return the row of a guest that went down with its node, whose last sign of life is `start`."""
    if start.meaning is Meaning.PEER_REPORT:
        # The gaps between several downtimes outweigh the seconds that peers need to notice a loss.
        return replace(row, start=start, start_bound="about" if has_gaps else "detected", bound="at_most")
    is_end_near = is_fenced or start.meaning is Meaning.LAST_LINE_BEFORE_LOSS
    if is_end_near and not is_presumed:
        return replace(row, start=start.meant_as(Meaning.LAST_LINE_BEFORE_LOSS), start_bound="about", bound="at_most")
    return replace(row, start=start.meant_as(Meaning.LAST_LINE), start_bound="earliest")


def _with_bound(row: ImpactRow, *, has_gaps: bool) -> ImpactRow:
    """Add whether the measured downtime is a lower or an upper bound of the true one.

    The start is dropped, so that no duration is shown, if the error could go either way or the lower bound is zero.
    """
    may_be_longer = row.start_bound == "latest" or row.end_bound == "earliest"
    may_be_shorter = has_gaps or row.start_bound == "earliest" or row.end_bound == "latest"
    is_empty = may_be_longer and row.start is not None and row.end is not None and row.start.us >= row.end.us
    if is_empty or (may_be_longer and may_be_shorter):
        return replace(row, start=None, start_bound="exact")
    if may_be_longer:
        return replace(row, bound="at_least")
    return replace(row, bound="at_most") if may_be_shorter else row


def _describe_effect(
    index: CaseIndex, row: ImpactRow, hits: Sequence[GuestImpact], first: Interval, findings: Sequence[Finding]
) -> str:
    """Return the text for the effect column of the impact table, such as `Down, restarted on pve2`.

    `hits` are all downtimes of the guest in the incident, and `first` is the one that gives the row its start.
    """
    if len(hits) > 1:
        effect = f"Down {len(hits)} times"
    elif hits[0].planned and first.fields.get("state") in ("stopped", "ended"):
        effect = "Stopped on request"
    elif _is_presumed(findings, first) and not _has_failed_over(index, first):
        effect = "Presumably down"  # The node was only unreachable, and no fence is confirmed.
    else:
        effect = "Down"
    caveat = " (its state before the outage is unknown)" if first.fields.get("presumed") == "yes" else ""
    return effect + _describe_restart(row, hits[-1].node_after) + caveat


def _describe_unseen_restart(down: Interval) -> str:
    """Return the effect cell for a guest that HA may have started on a node whose logs are missing."""
    node, unseen = down.fields["node_before"], list_nodes(down.fields["unseen_on"].split())
    return f"Stopped on {node}. Whether HA started it elsewhere is unknown without logs from {unseen}"


def _describe_restart(row: ImpactRow, node: str) -> str:
    """Return the words on the restart that follow the effect, such as `, restarted on pve2`; they may be empty."""
    if row.end is not None:
        return f", restarted on {node}" if node else ", restarted"
    if row.recovered_to:
        return f". HA recovered it to {row.recovered_to}, but its start is not in the logs"
    return ", no restart logged" if row.restart == "not_logged" else ""
