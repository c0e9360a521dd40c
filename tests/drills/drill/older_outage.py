"""An outage that precedes the fault and has nothing to do with it. A report must not lead with it."""

import time

from .episode import Episode
from .logbook import Plan
from .needs import PLAIN_VM

OLDER_OUTAGE_NEEDS = (PLAIN_VM,)

_QUIET_S = 100
"""An older outage ends at least this long before the fault, so that the scorer can tell the two apart."""


def play_older_outage(episode: Episode) -> None:
    """Let a VM crash, and start it again."""
    guest = episode.pick(PLAIN_VM)
    start = time.time()
    kill = f"kill -9 $(cat /run/qemu-server/{guest.id}.pid)"
    episode.hardware.happen(guest.home, f"the process of {guest} crashes", kill, guest.subject)
    episode.pause(30, 35)
    episode.guests.start(guest)
    episode.wait_for(guest.subject)
    episode.logbook.older.append(Plan([guest.subject], start, time.time()))
    episode.pause(_QUIET_S)
