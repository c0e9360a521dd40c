"""Delivers the mails about reboots. A reboot counts as mailed only after the delivery."""

from pathlib import Path

from msgspec.structs import replace

from pveforensics.unattended.boot_state import BootMail, BootState, read_state, write_state
from pveforensics.unattended.mail import send_mail
from pveforensics.unattended.settings import UnattendedSettings
from pveforensics.unattended.store import lock_directory

_REMEMBERED_BOOTS = 200
_REMEMBERED_FINDINGS = 200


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
