"""Steps that several scenarios share."""

import time
from collections.abc import Iterable
from datetime import datetime
from zoneinfo import ZoneInfo

from drill.episode import Episode
from drill.needs import GUEST, WITH_REPLICA
from drill.site import SiteGuest

SPARE_ID = 990
"""The ID of a guest that a scenario creates."""

_SCHEDULER_NOTICE_S = 70
"""The scheduler of each node has to run once before the new time of a job."""


def listed(guests: Iterable[SiteGuest]) -> str:
    """Return the guests for a sentence."""
    return ", ".join(map(str, guests))


def cut_off_guests_with(episode: Episode, node: str) -> None:
    """Declare that the guests of a node are unreachable whenever it is. The probe cannot ping all of them."""
    guests = [guest.subject for guest in episode.site.guests_on(node) if guest.address is None]
    episode.logbook.cut_off_with[f"node:{node}"] = guests


def subjects_of_node(episode: Episode, node: str) -> list[str]:
    """Return everything that is out while a node is off: its parts, its guests, and all replication jobs."""
    parts = [subject for subject in episode.probe.latest if subject.endswith((f":{node}", f"@{node}"))]
    guests = [guest.subject for guest in episode.site.guests if episode.guests.node_of(guest) == node]
    return [*parts, *guests, *(guest.replication for guest in episode.site.guests)]


def wait_for_ha_state(episode: Episode, guest: SiteGuest, node: str, state: str, limit_s: float = 300) -> bool:
    """Return whether HA, as a node sees it, gave a guest a state in time."""
    has_state = f"ha-manager status | grep '{guest.subject} .*{state}'"
    return episode.wait_until(lambda: episode.hardware.peek(node, has_state).ok, limit_s, step_s=5)


def retry_replication(episode: Episode) -> None:
    """Retry the jobs that failed during an outage, instead of waiting for their back-off."""
    replicated = GUEST.also(WITH_REPLICA).guests(episode.site)
    if not replicated:
        return
    for subject in episode.on_each_node("quorum:"):
        episode.wait_for(subject, limit_s=150)
    episode.pause(15, 20)
    for guest in replicated:
        if episode.needs_repair(guest.replication):
            episode.guests.replicate(guest)


def await_fence(episode: Episode, node: str) -> None:
    """Wait until a node has been reset and is back. The reset also ends the fault."""
    episode.endure(episode.pick_node(node), seconds=(5, 15))
    episode.begin_repair()


def fail_to_restart(episode: Episode, guest: SiteGuest) -> None:
    """Let somebody shut a guest down, and find that it does not start again. The repair follows."""
    episode.continue_innocently()
    episode.guests.command(guest, "shutdown")
    episode.pause(5, 15)
    episode.logbook.require(not episode.guests.start(guest).ok, f"{guest} started in spite of the fault")
    episode.endure()
    episode.begin_repair(lambda: episode.guests.start(guest), lambda: episode.admin.restart(guest.home, "pvedaemon"))


def option_of(episode: Episode, guest: SiteGuest, key: str) -> str:
    """Return the current value of a guest's option."""
    return episode.hardware.peek(guest.home, f"sed -n 's/^{key}: //p; /^\\[/q' {guest.config_on(guest.home)}").text


def reboot_into_fault(episode: Episode, node: str) -> None:
    """Let somebody reboot a node as planned. Only what the fault keeps from returning counts as an outage."""
    episode.continue_innocently()
    with episode.logbook.planned(*episode.probe.latest.keys() - episode.logbook.label.expected):
        episode.admin.reboot(node)
        episode.wait_for(f"web:{node}")


def wait_for_autostart(episode: Episode, node: str) -> None:
    """Wait until a node that is booting has tried to start all its guests."""
    has_ended = "systemctl is-active pve-guests || systemctl is-failed pve-guests"
    episode.wait_until(lambda: episode.hardware.peek(node, has_ended).ok, 300, step_s=5)


def root_of(container: SiteGuest) -> str:
    """Return a shell expression for the root directory of a running container."""
    return f"/proc/$(lxc-info -n {container.id} -pH)/root"


def newest_archive(episode: Episode, container: SiteGuest) -> str:
    """Return the path of a container's last backup."""
    pattern = f"/mnt/pve/{episode.guests.backup_share()}/dump/vzdump-lxc-{container.id}-*.tar.zst"
    return episode.hardware.peek(container.home, f"ls {pattern} | tail -n 1").text


def start_slow_backup(episode: Episode, container: SiteGuest) -> None:
    """Start a backup that takes long enough to be interrupted, and let it run for a moment."""
    backup = {"vmid": container.id, "storage": episode.guests.backup_share(), "mode": "snapshot", "bwlimit": 40}
    request = f"POST /nodes/{container.home}/vzdump"
    episode.admin.request(container.home, request, backup, container.subject, awaits_task=False)
    episode.wait_for(f"lock:{container.subject}", "failing", 90)
    episode.pause(8, 15)


def kill_task(episode: Episode, guest: SiteGuest, task_type: str) -> None:
    """Let an administrator kill a running task with SIGKILL, so that it cannot clean up."""
    worker = int(episode.hardware.peek(guest.home, f"pgrep -of '^task UPID.*{task_type}'").text)
    episode.admin.run(guest.home, f"kill -9 -- -{worker}", guest.subject)


def next_schedule(episode: Episode) -> tuple[float, str]:
    """Return the first minute for which a job can be scheduled, as a real time and as a schedule."""
    job_at = (time.time() + _SCHEDULER_NOTICE_S) // 60 * 60 + 60
    on_nodes = datetime.fromtimestamp(episode.logbook.clock.on_nodes(job_at), ZoneInfo(episode.site.timezone))
    return job_at, f"{on_nodes:%H:%M}"


def endure_failing_job(episode: Episode, guest: SiteGuest) -> None:
    """Wait until a replication job has failed and somebody has noticed. The repair follows."""
    episode.endure(seconds=(20, 40))
    episode.begin_repair(
        lambda: episode.guests.replicate(guest), lambda: episode.admin.restart(guest.home, "pvescheduler")
    )
