"""The impact row of a guest that was down: what the logs show of its restart, and which of its times are bounds."""

from collections.abc import Mapping, Sequence

from msgspec.structs import replace

from pveforensics.history.operations.logged_tasks import automatic_channel_of
from pveforensics.history.operations.record import Channel
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.model import GuestImpact, GuestOutage, GuestState, ImpactRow, Interval
from pveforensics.model.hedges import hedge, likely_if
from pveforensics.model.incidents import LOSSY
from pveforensics.model.newer_data import IN_DOUBT
from pveforensics.model.wording import list_nodes
from pveforensics.timebase import MINUTE, Instant, Meaning

_END_BOUNDS = {"handed_to_lrm": "earliest", "seen_running": "latest"}

_STAYS_DOWN = {
    "no_onboot": ", not set to start at boot",
    "start_at_boot_failed": ", its start at boot failed",
    "ha_disarmed": ", HA is disarmed",
    "removed": ", then removed",
}

_FENCE_TAKES_S = 120.0
"""HA gets the lock of a lost node this long after its last renewal."""

RESTART_US = 15 * MINUTE
"""A start that follows a requested stop within this time is part of the same work."""


def network_loss_before(index: CaseIndex, outage: GuestImpact) -> Interval | None:
    """Return the time directly before a downtime in which the guest was running without a network."""
    losses = index.series(f"guest:{outage.guest}@{outage.node_before}", "no_network").ending_at(outage.down_from)
    return losses[0] if losses else None


def is_loss_inferred(loss: Interval) -> bool:
    """Return whether a loss of the network is only likely, because the bridge may have an uplink that is not logged."""
    return loss.fields.get("basis") == "logged"


def _with_network_loss(index: CaseIndex, row: ImpactRow, outage: GuestOutage) -> ImpactRow:
    """Start the row when the guest lost its network in the same incident, because its users lost it then."""
    loss = network_loss_before(index, outage)
    incident = index.incident_of(outage.caused_by)
    since = incident.start if incident else None
    if loss is None or loss.start is None or since is None or loss.start.us < since.us:
        return row
    is_unproven = outage.presumed or outage.may_have_been_off
    if is_unproven or index.record_of(outage.guest).node_at(loss.start) != outage.node_before:
        return row
    is_likely = is_loss_inferred(loss)
    if is_likely and (row.end is None or row.end_bound == "earliest"):
        return row
    state = hedge(likely_if(is_likely), "{Adverb} unreachable") or "Unreachable"
    text = f"{state}, then {row.text[:1].lower()}{row.text[1:]}"
    row = replace(row, text=text, start=loss.start, start_bound="exact", bound="at_most" if is_likely else "exact")
    row = replace(row, lost_network_first=True, evidence=(*loss.evidence[:1], *row.evidence))
    return _with_bound(row)


def row_of_outages(index: CaseIndex, outages: Sequence[GuestOutage]) -> ImpactRow:
    """Return the row of an outage. For several, it has their words, and `totals.sum_impact` supplies the times."""
    last = outages[-1]
    row = ImpactRow(
        guest=last.guest,
        incident=last.incident,
        name=last.name,
        effect="down",
        data_age_s=max(filter(None, (outage.data_age_s for outage in outages)), default=None),
        evidence=tuple(line for outage in outages for line in outage.interval.evidence),
        outage_count=len(outages),
        actor=last.actor,
        stays_down=last.stays_down,
        lost_by_restore=any(outage.restore == LOSSY for outage in outages),
        restarted_by=restarted_by(last),
    )
    row = _with_preserved_data(index, row, outages)
    if row.data_age_s and not row.newer_data_on:
        row = replace(row, data_lost_earlier=not last.data_age_s or "on_own_disks" in last.interval.fields)
    row = _with_end(index, row, last)
    first = outages[0] if row.end is not None else last
    row = replace(row, presumed=first.presumed and not _has_failed_over(index, first))
    row = _with_start_of(index, row, first)
    row = _with_bound(row)
    if row.restart == "unknown":
        return replace(row, text=_describe_unseen_restart(last.interval))
    row = replace(row, text=_describe_effect(row, outages, first))
    began_with_failure = len(outages) == 1 and not last.planned and not last.unplanned_from
    return _with_network_loss(index, row, last) if began_with_failure else row


def _with_start_of(index: CaseIndex, row: ImpactRow, first: GuestOutage) -> ImpactRow:
    if first.unplanned_from:
        start = first.down_from if first.is_failed_restart else first.unplanned_from
        return replace(row, start=start, unplanned_from=first.unplanned_from)
    if row.ongoing and first.presumed:
        return _with_presumed_start(index, row, first.interval)
    is_dated_by_boot = first.state == "node" and first.down_from and first.down_from.meaning is Meaning.DETECTED
    if row.end and is_dated_by_boot and first.may_have_been_off:
        return row  # Nothing dates the crash, and the seconds since the boot would pass for the downtime.
    return _with_start(index, row, first)


def has_dated_stop(down: Interval) -> bool:
    """Return whether a guest that was known to run was stopped at a known time."""
    return down.start is not None and down.start.meaning is Meaning.ITSELF and down.fields.get("presumed") != "yes"


def is_restart(down: Interval, started: Instant) -> bool:
    """Return whether a running guest was stopped so shortly before a start that both are the same work."""
    return down.start is not None and has_dated_stop(down) and started.us - down.start.us <= RESTART_US


def restarted_by(outage: GuestOutage) -> str:
    """Return what started the guest again. The start is the last line of a downtime that has ended."""
    channel = automatic_channel_of(*outage.interval.evidence[-1:])
    return channel.value if outage.down_to and channel in (Channel.HA, Channel.NODE) else ""


def is_presumably_down(index: CaseIndex, guest: str) -> bool:
    """Return whether a guest's last downtime has no end and is only presumed, so that no sentence states it as fact."""
    return any(last.presumed and last.down_to is None and not last.planned for last in index.outages_of(guest)[-1:])


def has_node_survived(index: CaseIndex, outage: GuestOutage) -> bool:
    """Return whether the node from which HA recovered a guest kept logging without a reboot until after that restart.

    The guest may then have kept running there.
    """
    node = index.node_series(outage.node_before)
    start, end = outage.interval.start, outage.interval.end
    if start is None or end is None or not outage.recovered_to:
        return False
    earliest = start.plus(-_FENCE_TAKES_S)
    boots = node.boots.touching(earliest.us, end.us)
    has_ended = any(boot.has_ended and boot.end and earliest.us <= boot.end.us <= end.us for boot in boots)
    return not has_ended and any(end.us <= last.us for _, last in node.coverage.around(start))


def _has_failed_over(index: CaseIndex, outage: GuestOutage) -> bool:
    """Return whether HA fenced the node of a guest and restarted the guest, and the node's log does not contradict it."""
    is_restarted = outage.interval.end is not None and bool(outage.recovered_to)
    return is_restarted and not has_node_survived(index, outage)


def _with_preserved_data(index: CaseIndex, row: ImpactRow, outages: Sequence[GuestOutage]) -> ImpactRow:
    rollbacks: list[Mapping[str, str]] = []
    for outage in outages:
        restores = index.series(f"guest:{row.guest}@{outage.node_after}", "restored")
        rollbacks += (restored.fields for restored in restores.starting_at(outage.interval.end))
    return with_newer_data(row, rollbacks)


def with_newer_data(row: ImpactRow, rollbacks: Sequence[Mapping[str, str]]) -> ImpactRow:
    """Return the row with the node that has the newer data. After several rollbacks, that would be only part of it."""
    row = replace(row, lost_by_failover=bool(rollbacks))
    if len(rollbacks) != 1:
        return row
    (rollback,) = rollbacks
    if rollback.get("saved") in ("yes", "likely"):
        return replace(row, newer_data_on=rollback["node_before"], newer_data_presumed=rollback["saved"] == "likely")
    if rollback.get("job_basis") == "own_disks":
        return row
    if rollback.get("newer_data") in IN_DOUBT:
        return replace(row, newer_data_possibly_on=rollback["node_before"])
    return replace(row, newer_data_left_on=rollback["node_before"]) if rollback.get("overwritten") == "no" else row


def _with_end(index: CaseIndex, row: ImpactRow, outage: GuestOutage) -> ImpactRow:
    """Add the end of the downtime. HA's order to start a guest is its end only if something shows the guest running.

    Without an end, the row is marked as ongoing if the guest is known to be down. Otherwise, its restart is `unknown`
    if the logs of other nodes are missing, and `not_logged` if they are not.
    """
    down = outage.interval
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
    return replace(row, restart="not_logged", recovered_to=outage.recovered_to)


def _with_presumed_start(index: CaseIndex, row: ImpactRow, down: Interval) -> ImpactRow:
    """Start a downtime that is only presumed when the watchdog of the lost node must have fired.

    The guest may run until then, so the row has no start if the logs end earlier.
    """
    if down.start is None or index.end is None:
        return row
    latest = down.start.plus(int(down.fields["lag_s"])).meant_as(Meaning.DETECTED)
    return replace(row, start=latest, start_bound="latest") if latest.us < index.end.us else row


def _with_start(index: CaseIndex, row: ImpactRow, outage: GuestOutage) -> ImpactRow:
    """Return the impact row with the start of the downtime, and with the `start_bound` that follows from its meaning.

    `lag_s` is how much longer the guest may have kept running.
    """
    start = outage.interval.start
    if start is None:
        return row
    lag_s = int(outage.interval.fields.get("lag_s") or 0)
    is_presumed = outage.may_have_been_off
    if start.meaning is Meaning.ITSELF and not is_presumed:
        return replace(row, start=start)
    if lag_s and row.end is None and start.meaning is not Meaning.FENCE_ORDER:
        return replace(row, start=start.meant_as(Meaning.PEER_REPORT), start_bound="about")
    if start.meaning.is_latest or (lag_s and row.end_bound == "earliest"):
        # An isolated node keeps running its guests until its watchdog fires.
        return replace(row, start=start.plus(lag_s).meant_as(Meaning.DETECTED), start_bound="latest")
    if row.ongoing:
        return replace(row, start=start, start_bound="earliest" if start.meaning is Meaning.LAST_LINE else "about")
    return _with_node_end(row, start, is_fenced=_is_fenced_at_once(index, outage, start), is_presumed=is_presumed)


def _is_fenced_at_once(index: CaseIndex, outage: GuestOutage, last_sign: Instant) -> bool:
    """Return whether a fence ended the node of a guest, and its log does not break off before the watchdog was due."""
    is_fenced = any(finding.class_ == "fencing" for finding in index.look_up(outage.ended_by))
    return is_fenced and not index.series(f"node:{outage.node_before}", "watchdog_due").spans.around(last_sign)


def _with_node_end(row: ImpactRow, start: Instant, *, is_fenced: bool, is_presumed: bool) -> ImpactRow:
    """Return the row of a guest that went down with its node, whose last sign of life is `start`."""
    if start.meaning is Meaning.PEER_REPORT:
        return replace(row, start=start, start_bound="detected", bound="at_most")
    is_end_near = is_fenced or start.meaning is Meaning.LAST_LINE_BEFORE_LOSS
    if is_end_near and not is_presumed:
        return replace(row, start=start.meant_as(Meaning.LAST_LINE_BEFORE_LOSS), start_bound="about", bound="at_most")
    return replace(row, start=start.meant_as(Meaning.LAST_LINE), start_bound="earliest")


def _with_bound(row: ImpactRow) -> ImpactRow:
    """Add whether the measured downtime is a lower or an upper bound of the true one.

    The start is dropped, so that no duration is shown, if the error could go either way or the lower bound is zero.
    """
    may_be_longer = row.start_bound == "latest" or row.end_bound == "earliest"
    may_be_shorter = row.start_bound == "earliest" or row.end_bound == "latest"
    is_empty = may_be_longer and row.start is not None and row.end is not None and row.start.us >= row.end.us
    if is_empty or (may_be_longer and may_be_shorter):
        return replace(row, start=None, start_bound="exact")
    if may_be_longer:
        return replace(row, bound="at_least")
    return replace(row, bound="at_most") if may_be_shorter else row


def _describe_effect(row: ImpactRow, outages: Sequence[GuestOutage], first: GuestOutage) -> str:
    """Return the text for the effect column, such as `Down, restarted on pve2`. `first` gives the row its start."""
    if len(outages) > 1:
        effect = f"Down {len(outages)} times"
    elif first.is_repair:
        effect = "Stopped during the outage"
    elif first.planned and first.state in ("stopped", "ended"):
        effect = f"Stopped by {first.actor}" if first.actor else "Stopped on request"
    else:
        effect = "Presumably down" if row.presumed else "Down"
    caveat = " (its state before the outage is unknown)" if first.may_have_been_off else ""
    return effect + _describe_restart(row, outages[-1].node_after) + caveat


def _describe_unseen_restart(down: Interval) -> str:
    """Return the effect cell for a guest that HA may have started on a node whose logs are missing."""
    node, unseen = down.fields["node_before"], list_nodes(down.fields["unseen_on"].split())
    return f"Stopped on {node}. Whether HA started it elsewhere is unknown without logs from {unseen}"


def _describe_restart(row: ImpactRow, node: str) -> str:
    """Return the words on the restart that follow the effect, such as `, restarted on pve2`; they may be empty."""
    if row.end is not None:
        return f", restarted on {node}" if node else ", restarted"
    if row.stays_down in _STAYS_DOWN:
        return _STAYS_DOWN[row.stays_down]
    if row.recovered_to:
        return f". HA recovered it to {row.recovered_to}, but its start is not in the logs"
    return ", no restart logged" if row.restart == "not_logged" else ""
