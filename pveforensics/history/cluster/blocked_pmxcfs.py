"""Finds the times when pmxcfs did not serve its clients, from its own errors and from theirs."""

from msgspec.structs import replace

from pveforensics.history.cluster.quorum import inquorate_spans
from pveforensics.history.episodes import (
    Episode,
    NodeEpisodes,
    events_of_kinds,
    is_due_to_shutdown,
    is_starting,
)
from pveforensics.index.by_node import boot_end_after, remembered
from pveforensics.index.corosync_runs import corosync_runs
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import ClosedBy, Event, Interval
from pveforensics.timebase import FOREVER_US, MINUTE, SECOND, Instant

PMXCFS = "pve-cluster"
RESTART_US = 20 * SECOND
"""A restart of pmxcfs takes less than this."""

SIGNS = (
    "pmxcfs_cpg_failed",
    "pmxcfs_internal_error",
    "pmxcfs_version_error",
    "pmxcfs_data_divergence",
    "pmxcfs_db_error",
    "ha_cluster_fs_unavailable",
    "ha_round_skipped",
)
ALONE = frozenset({"pmxcfs_internal_error", "pmxcfs_version_error", "pmxcfs_data_divergence", "pmxcfs_db_error"})
"""One of these messages proves a blockage. The other signs also occur once with every membership change."""

REFUSED = "pmxcfs_ipc_failed"
_WRITE_FAILED = "lrm_status_write_failed"
_HA_ERRORS = ("crm_state_read_failed", "lrm_state_read_failed", "ha_unexpected_error")
"""These are signs only if their reason is one of `_NO_PMXCFS`."""
_NO_PMXCFS = ("Connection refused", "Transport endpoint is not connected")
HEALED = frozenset({"pmxcfs_sync_done", "pmxcfs_started", "pmxcfs_cluster_connect"})
SETTLES_US = 3 * SECOND
_QUIET_US = 2 * MINUTE
"""The HA services work in rounds of 5 to 10 s, and those of the simulator in rounds of 20 s."""


@remembered
def blocked_pmxcfs(view: TimelineIndex, node: str) -> list[Interval]:
    """Return the times when pmxcfs did not serve its clients, as `service:pve-cluster@<n>` blocked intervals.

    The field `how` is `stuck` if pmxcfs ran but did not work, or `refused` if clients could not connect to it. Each has
    its own episodes, which end after two minutes without an error. A `stuck` one also ends when pmxcfs has synchronized
    or restarted. `sign` is the kind of the most significant event.
    """

    def is_grave(episode: Episode) -> bool:
        """Return whether an episode is worth reporting.

        That takes three errors, or one that proves a blockage. Refusals must also outlast a restart of pmxcfs, as
        during an upgrade. In a brief excerpt, any refusal counts.
        """
        if episode.fields["how"] == "stuck":
            return episode.count >= 3 or episode.fields["sign"] in ALONE
        return (episode.count >= 3 and _outlasts_restart(episode)) or view.is_glimpse(node)

    episodes = NodeEpisodes(view, node, _QUIET_US, is_grave=is_grave)
    subject = f"service:pve-cluster@{node}"
    for at, event in events_of_kinds(view, node, *SIGNS, *_HA_ERRORS, REFUSED, _WRITE_FAILED, *HEALED):
        if event.kind in HEALED:
            # pmxcfs synchronizes its status data separately, which does not show that /etc/pve works again.
            if at is not None and event.fields.get("domain") != "status":
                episodes.end((subject, "blocked", "stuck"), at, ClosedBy.SYNCED)
        elif event.kind == _WRITE_FAILED:
            _prolong_database_error(episodes, (subject, "blocked", "stuck"), at, event)
        elif how := _how_it_fails(view, node, at, event):
            episode = episodes.add(at, event, subject, "blocked", {"unit": PMXCFS, "how": how, "sign": event.kind}, how)
            if event.kind in ALONE:
                episode.fields["sign"] = event.kind
            # After these errors, pmxcfs rejoins its peers only when it is restarted (pve-cluster:src/pmxcfs/dfsm.c,
            # dfsm_restartable).
            if event.kind in ("pmxcfs_internal_error", "pmxcfs_version_error") or _has_stopped_writes(view, event):
                episode.quiet_us = FOREVER_US
    _lapse_brief_refusals(episodes)
    _end_blockage_when_crm_acts(episodes, (subject, "blocked", "stuck"))
    return [_without_false_recovery(interval) for interval in episodes.close()]


def _has_stopped_writes(view: TimelineIndex, error: Event) -> bool:
    """Return whether pmxcfs failed to write its database, in a log that would show the restart that it then needs."""
    is_failed_write = error.kind == "pmxcfs_db_error" and error.fields.get("op", "").endswith("transaction")
    return (
        is_failed_write
        and error.at is not None
        and view.covered(error.node, error.at, error.at.plus(_QUIET_US / SECOND))
    )


def _prolong_database_error(episodes: NodeEpisodes, key: tuple[str, ...], at: Instant | None, write: Event) -> None:
    """Add a failed write to the open database error. pmxcfs logs that error once, and then refuses every write."""
    episodes.close_if_over(key, at)
    episode = episodes.going_on.get(key)
    is_io_error = write.fields.get("error", "").endswith("Input/output error")
    if episode and is_io_error and episode.fields["sign"] == "pmxcfs_db_error":
        episode.add(at, write)


def _end_blockage_when_crm_acts(episodes: NodeEpisodes, key: tuple[str, ...]) -> None:
    """End the open blockage of pmxcfs under `key` if the CRM changed the state of a service soon afterward.

    The CRM cannot do that without pmxcfs, so it shows a recovery. This applies only to a blockage that an HA service
    reported, which its field `sign` shows.
    """
    episode = episodes.going_on.get(key)
    if episode is None or episode.last is None or not episode.fields["sign"].startswith("ha_"):
        return
    span = episode.last.us + SECOND, episode.last.us + episode.quiet_us
    for _, event in episodes.view.events_between(episodes.node, *span, "crm_service_state_changed"):
        episodes.recover(key, event)
        return


def _outlasts_restart(episode: Episode) -> bool:
    """Return whether the errors lasted longer than a restart of pmxcfs takes, or for an unknown time."""
    return episode.start is None or episode.last is None or episode.last.us - episode.start.us >= RESTART_US


def _lapse_brief_refusals(episodes: NodeEpisodes) -> None:
    """Mark brief episodes in which pmxcfs refused connections as possibly over after their last message.

    An ordinary restart of pmxcfs causes such errors, so they do not show that it stayed down. An episode that is
    followed by the end of its boot is not marked.
    """
    for episode in episodes.going_on.values():
        is_brief = episode.fields["how"] == "refused" and not _outlasts_restart(episode)
        if is_brief and boot_end_after(episodes.view, episodes.node, episode.last) is None:
            episode.note_lapse()


def _without_false_recovery(blocked: Interval) -> Interval:
    """Return a blockage of pmxcfs with `closed_by` changed from `quiet` to `last_message` if silence proves nothing.

    pmxcfs does not repeat the errors in `ALONE`, such as a database error, while the fault lasts. A quiet log after one
    of them therefore does not show a recovery.
    """
    if blocked.fields["closed_by"] != ClosedBy.QUIET or blocked.fields["sign"] not in ALONE:
        return blocked
    return replace(blocked, fields={**blocked.fields, "closed_by": ClosedBy.LAST_MESSAGE})


def _is_ha_refused(event: Event) -> bool:
    """Return whether an HA service found no pmxcfs. That is no part of a boot, because HA starts after pmxcfs."""
    is_ha_error = event.kind == "ha_cluster_fs_unavailable" or event.kind in _HA_ERRORS
    return is_ha_error and event.fields.get("error", "").endswith(_NO_PMXCFS)


def _how_it_fails(view: TimelineIndex, node: str, at: Instant | None, event: Event) -> str:
    """Return whether an error shows pmxcfs as `stuck` or its clients as `refused`.

    The result is empty if a boot, a shutdown, a loss of quorum or a stopped corosync explains the error.
    """
    if event.kind in ALONE:
        return "stuck"
    if is_due_to_shutdown(view, node, at):
        return ""
    if _is_ha_refused(event):
        return "refused"
    if event.kind in _HA_ERRORS or _is_coming_up(view, node, at):
        return ""
    if event.kind == REFUSED:
        # Clients get these errors if pmxcfs is not running (pve-cluster:src/PVE/IPCC.xs).
        return "refused" if event.fields.get("error") in _NO_PMXCFS else ""
    return "stuck" if at is not None and _had_working_cluster(view, node, at) else ""


def _is_coming_up(view: TimelineIndex, node: str, at: Instant | None) -> bool:
    """Return whether pmxcfs may not be ready yet after a boot. One that has been stopped since was ready."""
    if at is None or not is_starting(view, node, at):
        return False
    boot = view.boot_at(node, at)
    booted_us = boot.start.us if boot and boot.start else at.us
    return not view.times_of(node, "pmxcfs_stopping").any_between(booted_us, at.us)


def _had_working_cluster(view: TimelineIndex, node: str, at: Instant) -> bool:
    """Return whether neither a loss of quorum nor a stopped corosync explains an error of pmxcfs."""
    windows = inquorate_spans(view, node)
    if windows.at(at.us) is not None or windows.at(at.us - SETTLES_US) is not None:
        return False
    runs = corosync_runs(view, node)
    ran = any(
        (run.start is None or run.start.us + SETTLES_US <= at.us) and (run.end is None or at.us < run.end.us)
        for run in runs
    )
    # Without any run of corosync in the logs, nothing suggests that it was stopped.
    return ran or not runs
