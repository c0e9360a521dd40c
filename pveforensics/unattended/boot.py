"""The run of pveforensics-boot.service, which mails a report if the previous boot did not end cleanly."""

import time
from datetime import UTC, datetime
from pathlib import Path

from msgspec.structs import replace

from pveforensics.unattended.boot_report import BootMail, RebootsByNode, prepare_mail, short_notice
from pveforensics.unattended.boot_state import WATCH_FILE, BootState, read_state, start_watching, write_state
from pveforensics.unattended.election import await_turn
from pveforensics.unattended.journal import log_info, log_warning
from pveforensics.unattended.mail import node_name, send_mail
from pveforensics.unattended.peers import offline_nodes
from pveforensics.unattended.previous_boot import current_boot, find_unexpected_reboot
from pveforensics.unattended.settings import UnattendedSettings
from pveforensics.unattended.store import ResultStore

_POLL_S = 10
_REMEMBERED_BOOTS = 200
_REMEMBERED_FINDINGS = 200

_REBOOT_LOOP = 3
"""A node with this many unreported reboots may never stay up long enough for a report, so it mails at once."""


def run(settings: UnattendedSettings, store: ResultStore) -> int:
    """Report the unexpected reboots that no mail has covered yet. Return 1 if the mail could not be sent."""
    state = _record_boot(store.directory)
    if not state.pending:
        return 0
    own_name = node_name()
    is_looping = len(state.pending) >= _REBOOT_LOOP
    if is_looping:
        reboots = {own_name: state.pending}
    else:
        _wait_for_cluster(settings)
        reboots = await_turn(own_name, state)
    if not reboots:
        write_state(store.directory, replace(state, pending=()))
        return 0

    write_state(store.directory, replace(state, is_sender=True))
    if is_looping:
        mail = short_notice(reboots, "The node keeps rebooting before a report is ready.")
    else:
        mail = prepare_mail(reboots, settings, store)
    is_sent = send_mail(settings, mail.subject, mail.text, mail.result, mail.report)

    # A failed mail is not repeated, because every clean reboot would then collect again. Other nodes try their own.
    if is_sent:
        state = _record_mail(state, reboots, mail)
    write_state(store.directory, replace(state, pending=()))
    store.remove_old_results(datetime.now(UTC))
    return 0 if is_sent else 1


def _record_mail(state: BootState, reboots: RebootsByNode, mail: BootMail) -> BootState:
    """Return the state with what a sent mail covered, so that neither another node nor the nightly check repeats it."""
    boot_ids = (reboot.boot_id for pending in reboots.values() for reboot in pending)
    return replace(
        state,
        mailed=(*state.mailed, *boot_ids)[-_REMEMBERED_BOOTS:],
        mailed_findings=(*state.mailed_findings, *mail.findings)[-_REMEMBERED_FINDINGS:],
    )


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
