"""The NFS server fails."""

import time

from drill.episode import Episode
from drill.needs import BACKUP_JOB, BACKUP_SHARE, CONTAINER, NAS_VM, ONE_NODE

from .registry import scenario
from .steps import listed, next_schedule


@scenario(NAS_VM)
def nas_dies(episode: Episode) -> None:
    """The NAS stops answering, so its hard mounts hang."""
    guest = episode.pick(NAS_VM)
    episode.label(
        f"The NFS server stopped answering, so its storages hung on all nodes, and so did {guest}.",
        f"{guest.name} froze around TIME and the GUI was full of question marks",
        [r"(NAS|NFS|storage).*(offline|not online|unreachable|unavailable|respond|answer|hung|hang)"],
        [guest.subject, *episode.on_each_node(f"storage:{guest.storage}@")],
    )
    episode.begin_fault(None, "the NAS crashes")
    episode.hardware.set_nas("off")
    episode.endure()
    episode.begin_repair(
        lambda: episode.admin.restart(episode.pick_node(), "pvestatd"),
        lambda: episode.admin.restart(episode.pick_node(), "pvedaemon"),
    )
    episode.hardware.set_nas("ok")


@scenario(CONTAINER, BACKUP_SHARE, BACKUP_JOB)
def nas_share_full(episode: Episode) -> None:
    """Another client fills the share for backups shortly before the job runs."""
    containers, share = CONTAINER.guests(episode.site), episode.site.backup_storage
    name = episode.guests.backup_share()
    episode.label(
        f"The backups of {listed(containers)} failed, because the NFS storage {name} was full.",
        "the backup job failed around TIME",
        [r"\bfull\b", r"space"],
        episode.on_each_node(f"storage:{name}@"),
    )
    job_at = _bring_backup_forward(episode)
    episode.pause(25)
    episode.begin_fault(None, "another client fills the backup share")
    episode.hardware.set_nas("full", share)
    episode.wait_until(lambda: time.time() > job_at + 25, 180)
    for guest in containers:
        episode.logbook.infer(f"backup:{guest.subject}", "failing", job_at)
    since = episode.logbook.clock.on_nodes(job_at)
    for node in sorted({guest.home for guest in containers}):
        failure = episode.hardware.peek(
            node, f"journalctl --since @{since:.0f} | grep -iE 'pvescheduler.*(error|space)'"
        )
        episode.logbook.require(failure.ok, f"no backup failed on {node}")
    episode.endure()
    episode.begin_repair(
        lambda: episode.guests.back_up(episode.pick(CONTAINER)),
        lambda: episode.admin.restart(episode.pick_node(), "pvestatd"),
    )
    episode.hardware.set_nas("ok", share)


def _bring_backup_forward(episode: Episode) -> float:
    """Move the backup job to a minute that is about to come, and return that time."""
    job_at, schedule = next_schedule(episode)
    episode.admin.request(episode.pick_node(), f"PUT /cluster/backup/{episode.site.backup_job}", {"schedule": schedule})
    episode.admin.hand_over()
    return job_at


@scenario(ONE_NODE, NAS_VM)
def nas_export_denied(episode: Episode) -> None:
    """The node is removed from the access list of an export while it reboots."""
    guest = episode.pick(NAS_VM)
    node, share = guest.home, episode.site.storage_of(guest)
    dependents = [other for other in episode.site.guests if other.storage == share.name]
    expected = [share.subject_on(node), *(dependent.subject for dependent in dependents)]
    episode.label(
        f"{guest} did not start after a planned reboot, because the NFS server refused to mount {share.name}.",
        f"{guest.name} did not come back after the reboot around TIME",
        [r"denied|refus", rf"\b{share.name}\b.*mount|mount.*\b{share.name}\b"],
        expected,
    )
    episode.begin_fault(None, "during a planned reboot of the node, it is removed from the access list of the export")
    with episode.logbook.planned(*episode.probe.latest.keys() - expected):
        with episode.logbook.as_role("routine"):
            episode.admin.shut_down(node, "reboot")
        episode.hardware.set_nas("denied", share)
        episode.wait_for(f"web:{node}")
    episode.endure()
    episode.begin_repair(lambda: episode.guests.start(guest), lambda: episode.admin.restart(node, "pvestatd"))
    episode.hardware.set_nas("ok", share)
    episode.pause(20)
    for dependent in dependents:
        episode.guests.start(dependent)


@scenario(NAS_VM)
def nas_image_share_full(episode: Episode) -> None:
    """Snapshots on the NAS use up the space of the share that has the disks of VMs."""
    guest = episode.pick(NAS_VM)
    share = episode.site.storage_of(guest)
    dependents = [other for other in NAS_VM.guests(episode.site) if other.storage == share.name]
    episode.label(
        f"QEMU paused {listed(dependents)} with an I/O error, because the NFS storage {share.name} was full.",
        f"{guest.name} froze around TIME",
        [r"\bfull\b", r"space"],
        [guest.subject, *episode.on_each_node(f"storage:{share.name}@")],
    )
    episode.begin_fault(None, "snapshots on the NAS fill the share")
    episode.hardware.set_nas("full", share)
    episode.endure()
    episode.begin_repair(
        lambda: episode.guests.command(guest, "resume"), lambda: episode.admin.restart(guest.home, "pvestatd")
    )
    episode.hardware.set_nas("ok", share)
    episode.pause(10, 20)
    for dependent in dependents:
        episode.guests.command(dependent, "resume")
