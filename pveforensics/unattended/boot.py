"""The run of pveforensics-boot.service, which mails a report if the previous boot did not end cleanly.

A reboot counts as mailed only after the delivery.
"""

import time
from datetime import UTC, datetime
from pathlib import Path

from msgspec.structs import replace

from pveforensics.unattended.boot_report import prepare_mail, short_notice
from pveforensics.unattended.boot_state import WATCH_FILE, BootMail, BootState, read_state, start_watching, write_state
from pveforensics.unattended.election import await_turn
from pveforensics.unattended.journal import log_info, log_warning
from pveforensics.unattended.mail import node_name, send_mail
from pveforensics.unattended.peers import offline_nodes
from pveforensics.unattended.previous_boot import current_boot, find_unexpected_reboot
from pveforensics.unattended.settings import UnattendedSettings
from pveforensics.unattended.store import ResultStore, lock_directory

_POLL_S = 10
_RETRY_S = 180
_MOST_UNSENT = 30

_REBOOT_LOOP = 3
"""A node with this many unreported reboots may never stay up long enough for a report, so it mails at once."""
_REMEMBERED_BOOTS = 200
_REMEMBERED_FINDINGS = 200


def run(settings: UnattendedSettings, store: ResultStore) -> int:
    """Report the unexpected reboots that no mail has covered yet. Return 1 if the mail could not be sent."""
    state = _record_boot(store.directory)
    if not (state.pending or state.unsent):
        return 0
    if state.pending:
        state = _prepare_report(settings, store, state)
    # The stored state keeps its pending reboots during the first attempt, so that the other nodes still wait for it.
    state = deliver_unsent(settings, store.directory, state)
    deadline = time.monotonic() + settings.cluster_wait_seconds
    while state.unsent and time.monotonic() + _RETRY_S <= deadline:
        time.sleep(_RETRY_S)
        state = deliver_unsent(settings, store.directory, state)
    if state.unsent:
        log_warning("The next boot or nightly check sends this mail again.")
    store.remove_old_results(datetime.now(UTC))
    return 1 if state.unsent else 0


def _prepare_report(settings: UnattendedSettings, store: ResultStore, state: BootState) -> BootState:
    """Return the state with a mail in place of the pending reboots, unless another node has reported them."""
    own_name = node_name()
    is_looping = len(state.pending) >= _REBOOT_LOOP
    if is_looping:
        reboots = {own_name: state.pending}
    else:
        _wait_for_cluster(settings)
        reboots = await_turn(own_name, state)
    if not reboots:
        return replace(state, pending=())

    write_state(store.directory, replace(state, is_sender=True))
    if is_looping:
        mail = short_notice(reboots, "The node keeps rebooting before a report is ready.")
    else:
        mail = prepare_mail(reboots, settings, store)
    return replace(state, pending=(), unsent=(*state.unsent, mail)[-_MOST_UNSENT:])


def _record_boot(directory: Path) -> BootState:
    """Judge the previous boot once, and store the verdict first, so that another reset cannot lose it."""
    boot = current_boot()
    state = read_state(directory)
    if state.boot_id == boot.boot_id:
        log_info("The previous boot has already been checked.")
    else:
        reboot = find_unexpected_reboot(boot, state, was_watched=(directory / WATCH_FILE).exists())
        pending = (*state.pending, reboot) if reboot else state.pending
        state = replace(state, boot_id=boot.boot_id, started_s=boot.started_s, pending=pending)
    state = replace(state, is_sender=False)
    write_state(directory, state)
    start_watching(directory)
    return state


def _wait_for_cluster(settings: UnattendedSettings) -> None:
    """Wait a limited time for all nodes, and then for HA and the guests, so that the report shows the recovery."""
    log_info("Waiting for the system to settle before the report.")
    deadline = time.monotonic() + settings.cluster_wait_seconds
    while (offline := offline_nodes()) and time.monotonic() < deadline:
        time.sleep(_POLL_S)
    if offline:
        log_warning(f"Continuing although these nodes are not online in the cluster: {', '.join(offline)}.")
    time.sleep(settings.settle_seconds)


def deliver_unsent(settings: UnattendedSettings, directory: Path, state: BootState) -> BootState:
    """Try each unsent mail once. Store and return the state with those that remain."""
    for unsent in state.unsent:
        if send_mail(settings, unsent.mail):
            state = _record_delivery(state, unsent)
    write_state(directory, state)
    return state


def deliver_left_over(settings: UnattendedSettings, directory: Path) -> None:
    """Send what the boot unit could not, unless that unit is still trying."""
    if not read_state(directory).unsent:
        return
    with lock_directory(directory) as has_lock:
        if has_lock:
            deliver_unsent(settings, directory, read_state(directory))


def _record_delivery(state: BootState, sent: BootMail) -> BootState:
    """Return the state with what a mail covered, so that neither another node nor the nightly check repeats it."""
    return replace(
        state,
        unsent=tuple(mail for mail in state.unsent if mail is not sent),
        mailed=(*state.mailed, *sent.boot_ids)[-_REMEMBERED_BOOTS:],
        mailed_findings=(*state.mailed_findings, *sent.findings)[-_REMEMBERED_FINDINGS:],
    )
