"""What the boot unit remembers across reboots. The other nodes read it too, to agree on one sender."""

from pathlib import Path
from typing import Literal, NamedTuple

import msgspec

from pveforensics.common.disk import replace_file
from pveforensics.unattended.journal import log_warning
from pveforensics.unattended.mail_text import Mail, MailPart

STATE_FILE = "state.json"

WATCH_FILE = "watching"
"""It exists while the unit is active. systemd removes it when the unit stops, so only a crash leaves it behind."""


class UnexpectedReboot(msgspec.Struct, frozen=True, kw_only=True):
    """A boot that did not end cleanly. All times are seconds since the epoch.

    `last_logged_s` is None if the journal does not have the boot. `restarted_s` is the start of the next boot.
    """

    boot_id: str
    started_s: int
    last_logged_s: int | None = None
    restarted_s: int


class MailedFinding(msgspec.Struct, frozen=True, kw_only=True):
    """An event of an incident that a mail has reported. `affected` has its nodes, guests, storages and jobs."""

    rule: str
    subject: str
    severity: str
    affected: frozenset[str]
    first_us: int
    last_us: int


class RebootAnalysis(NamedTuple):
    """What the analysis gives the mail: the guests and the cause for its subject, its text, and the events in it."""

    outcome: str
    summary: str
    findings: tuple[MailedFinding, ...] = ()
    parts: tuple[MailPart, ...] = ()


class BootMail(msgspec.Struct, frozen=True):
    """A mail with the boots and the events that it reports."""

    mail: Mail
    boot_ids: tuple[str, ...]
    findings: tuple[MailedFinding, ...] = ()


class BootState(msgspec.Struct, frozen=True, kw_only=True):
    """The last boot in which the unit ran, and the reboots that no mail has covered yet.

    `is_sender` is set once this node has begun to prepare the mail. `mailed` has the IDs of the boots, of any node,
    that its recent mails covered, and `mailed_findings` has the events that their reports described. `unsent` has the
    mails that nobody has received yet. A state with another `schema` cannot be decoded, so no node relies on it.
    """

    schema: Literal["pveforensics.boot/1"] = "pveforensics.boot/1"
    boot_id: str = ""
    started_s: int = 0
    pending: tuple[UnexpectedReboot, ...] = ()
    is_sender: bool = False
    mailed: tuple[str, ...] = ()
    mailed_findings: tuple[MailedFinding, ...] = ()
    unsent: tuple[BootMail, ...] = ()


def read_state(directory: Path) -> BootState:
    """Return the stored state, or an empty one if there is none."""
    path = directory / STATE_FILE
    try:
        return msgspec.json.decode(path.read_bytes(), type=BootState)
    except FileNotFoundError:
        return BootState()
    except (OSError, ValueError, msgspec.DecodeError) as error:
        log_warning(f"Cannot read {path}, so it is replaced: {error}")
        return BootState()


def write_state(directory: Path, state: BootState) -> None:
    """Store the state as one line."""
    _write_durably(directory / STATE_FILE, msgspec.json.encode(state) + b"\n")


def start_watching(directory: Path) -> None:
    """Create the file that shows after a crash that the unit was still active."""
    _write_durably(directory / WATCH_FILE, b"")


def _write_durably(path: Path, data: bytes) -> None:
    """Replace a file so that it survives a reset. A full disk is only logged, because the mail may still work."""
    try:
        replace_file(path, data)
    except OSError as error:
        log_warning(f"Cannot write {path}: {error.strerror}.")
