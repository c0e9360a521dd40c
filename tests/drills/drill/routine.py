"""Ordinary work that breaks nothing. A report must blame none of it."""

from collections.abc import Callable

from .episode import Episode
from .needs import BACKUP_SHARE, CONTAINER, GUEST, ON_ZFS, PLAIN_CONTAINER, PLAIN_GUEST, WITHOUT_REPLICA, Need

_SNAPSHOT_GUEST = GUEST.also(ON_ZFS).also(WITHOUT_REPLICA)
_STOPPABLE_CONTAINER = PLAIN_CONTAINER.also(WITHOUT_REPLICA)
_QUERIES = ("qm list", "pct list", "pvesm status", "zpool status", "df -h", "pveversion")


def _edit_notes(episode: Episode) -> None:
    episode.guests.configure(episode.pick(GUEST), description=f"see ticket {episode.random.randrange(1000, 9999)}")


def _tag(episode: Episode) -> None:
    episode.guests.configure(episode.pick(GUEST), tags=episode.random.choice(["prod", "internal", "monitored"]))


def _look_around(episode: Episode) -> None:
    episode.admin.run(episode.pick_node(), episode.random.choice(_QUERIES))


def _back_up(episode: Episode) -> None:
    episode.guests.back_up(episode.pick(CONTAINER))


def _take_snapshot(episode: Episode) -> None:
    guest, name = episode.pick(_SNAPSHOT_GUEST), f"update{episode.random.randrange(100, 999)}"
    if episode.guests.snapshot(guest, name).ok and episode.random.random() < 0.6:
        episode.guests.delete_snapshot(guest, name)


def _add_user(episode: Episode) -> None:
    user = f"trainee{episode.random.randrange(100, 999)}@pve"
    episode.admin.manage(episode.pick_node(), None, f"pveum user add {user}", "POST /access/users", {"userid": user})


def _restart_guest(episode: Episode) -> None:
    guest = episode.pick(PLAIN_GUEST)
    with episode.logbook.planned(guest.subject):
        episode.guests.command(guest, "reboot")
        episode.pause(6)
        episode.wait_for(guest.subject)


def back_up_in_stop_mode(episode: Episode) -> None:
    """Back up a container, which is down for as long as that takes."""
    guest = episode.pick(_STOPPABLE_CONTAINER)
    with episode.logbook.planned(guest.subject):
        episode.guests.back_up(guest, mode="stop")
        episode.wait_for(guest.subject)


def rotate_logs(episode: Episode) -> None:
    """Do now what the timer does at midnight. It reloads pveproxy."""
    node = episode.pick_node()
    with episode.logbook.planned(f"web:{node}"):
        episode.hardware.happen(node, "the timer of logrotate fires", "systemctl start logrotate.service")
        episode.pause(8)
        episode.wait_for(f"web:{node}")


STOP_MODE_NEEDS = (_STOPPABLE_CONTAINER, BACKUP_SHARE)

_CHORES: dict[Callable[[Episode], None], tuple[Need, ...]] = {
    _edit_notes: (GUEST,),
    _tag: (GUEST,),
    _look_around: (),
    _back_up: (CONTAINER, BACKUP_SHARE),
    _take_snapshot: (_SNAPSHOT_GUEST,),
    _add_user: (),
    _restart_guest: (PLAIN_GUEST,),
    back_up_in_stop_mode: STOP_MODE_NEEDS,
    rotate_logs: (),
}


def do_chores(episode: Episode, count: int) -> None:
    """Let different people do up to `count` of the chores that the base allows."""
    episode.logbook.role = "routine"
    possible = [chore for chore, needs in _CHORES.items() if all(need.is_met(episode.site) for need in needs)]
    if episode.logbook.left_broken:
        # The other chores could run into what is broken, or repair it by accident.
        possible = [_add_user]
    for chore in episode.random.sample(possible, min(count, len(possible))):
        episode.admin.hand_over()
        chore(episode)
        episode.pause(3, 8)
    episode.admin.hand_over()
