"""The removals of guest locks, by a command or at a boot."""

from collections.abc import Iterator

from msgspec.structs import replace

from pveforensics.history.actions.resources import guest_resource
from pveforensics.history.guests.guest_ids import name_guest
from pveforensics.history.guests.guest_requests import requests_between
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model.actions import START_AT_BOOT, Action, ActionTrace, Verb
from pveforensics.sources.task_types import MOVING_TASKS
from pveforensics.timebase import DAY, MINUTE, SECOND, Instant


def find_unlocks(view: TimelineIndex) -> Iterator[Action]:
    """Yield the runs of `qm unlock` and `pct unlock`, which newer versions log without a user."""
    for at, event in view.events_of_all("lock.manual_unlock"):
        sid = name_guest(view, event.fields["vmid"], event.fields["tool"])
        if _ends_migration(view, sid, event.node, at):
            continue
        guest = guest_resource(sid)
        yield Action(at, event.node, Verb.UNLOCK, guest, ActionTrace.EFFECT, event.evidence[:1], has_succeeded=True)


def _ends_migration(view: TimelineIndex, guest: str, node: str, at: Instant) -> bool:
    """Return whether a migration to a node was under way. Its last step runs the unlock command there."""
    tasks = requests_between(view, guest, at.us - DAY, at.us)
    migrations = (task for task in tasks if task.type in MOVING_TASKS and task.node != node)
    # The end of a task can be dated only to the second.
    return any(task.end is not None and at.us <= task.end.us + SECOND for task in migrations)


def find_unlocks_at_boot(view: TimelineIndex) -> Iterator[Action]:
    """Yield each backup lock that the start of all guests removed. Two processes log that."""
    last_us: dict[str, int] = {}
    for at, event in view.events_of_all("lock.stuck_lock_removed"):
        guest = name_guest(view, event.fields["vmid"])
        is_at_boot = event.program in ("pve-guests", "pvesh")
        if is_at_boot and abs(at.us - last_us.get(guest, 0)) > MINUTE:
            unlock = Action(at, event.node, Verb.UNLOCK, guest_resource(guest), ActionTrace.EFFECT, event.evidence[:1])
            yield replace(unlock, actor=START_AT_BOOT, has_succeeded=True)
        last_us[guest] = at.us
