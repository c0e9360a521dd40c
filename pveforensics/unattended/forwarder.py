"""Watches proxmox-mail-forward, which passes root's mail to the notification targets.

It tries each target once and always exits with 0, so its journal is the only sign of a lost mail.
"""

import re
import time
from typing import NamedTuple

from pveforensics.unattended.commands import query

_PROGRAM = "proxmox-mail-forward"
_PROCESS_NAME = _PROGRAM[:15]  # The kernel truncates the name.
_FAILURE = re.compile(r"could not (?:notify|forward mail|read mail).*")
_SUCCESS = "notified via target"
_POLL_S = 2
_START_LIMIT_S = 20
_RUN_LIMIT_S = 180


class Forwarding(NamedTuple):
    """Why a target did not receive a mail, and whether any did. Both are empty if the journal shows nothing."""

    failure: str = ""
    has_reached_target: bool = False


def await_forwarding(sent_s: float) -> Forwarding:
    """Wait until the forwarder has handled the mail that was sent at this time, and return the outcome."""
    command = ["journalctl", "--quiet", "--output=cat", f"--identifier={_PROGRAM}", f"--since=@{sent_s:.6f}"]
    previous = ""
    for waited_s in range(0, _RUN_LIMIT_S, _POLL_S):
        messages = query(command)
        if messages is None:
            return _read_outcome(previous)
        is_quiet = messages == previous and (bool(messages) or waited_s >= _START_LIMIT_S)
        if is_quiet and not query(["pgrep", "-x", _PROCESS_NAME]):
            return _read_outcome(query(command) or messages)
        previous = messages
        time.sleep(_POLL_S)
    return Forwarding(f"{_PROGRAM} did not finish within {_RUN_LIMIT_S} seconds", _SUCCESS in previous)


def _read_outcome(messages: str) -> Forwarding:
    failure = _FAILURE.search(messages)
    return Forwarding(f"{_PROGRAM} {failure[0].rstrip('.!')}" if failure else "", _SUCCESS in messages)
