"""A lock keeps a guest from being started or managed."""

import shlex

from drill.episode import Episode
from drill.needs import (
    BACKUP_SHARE,
    ON_ZFS,
    ONE_NODE,
    PLAIN_CONTAINER,
    PLAIN_VM,
    SEVERAL_NODES,
    SNIPPETS,
    WITH_CLIENTS,
    WITHOUT_REPLICA,
)
from drill.site import SiteGuest

from .registry import scenario
from .steps import SPARE_ID, kill_task, reboot_into_fault, start_slow_backup

_VM_ON_ZFS = PLAIN_VM.also(ON_ZFS).also(WITHOUT_REPLICA)
_LONE_CONTAINER = PLAIN_CONTAINER.also(WITHOUT_REPLICA)
_SERVED_CONTAINER = _LONE_CONTAINER.also(WITH_CLIENTS)


@scenario(PLAIN_CONTAINER, BACKUP_SHARE)
def backup_killed(episode: Episode) -> None:
    """A slow backup is killed, and its lock later keeps the container from starting."""
    guest = episode.pick(PLAIN_CONTAINER)
    node = guest.home
    episode.label(
        f"{guest} could not be started after a shutdown, because a killed backup had left its backup lock behind.",
        f"{guest.name} would not come back up around TIME",
        [r"backup.*lock", r"lock.*backup"],
        [guest.subject, f"lock:{guest.subject}"],
    )
    start_slow_backup(episode, guest)
    killed_at = episode.begin_fault(node, f"an admin kills the slow backup of {guest} with SIGKILL")
    kill_task(episode, guest, "vzdump")
    episode.logbook.infer(f"backup:{guest.subject}", "failing", killed_at)
    episode.continue_innocently()
    episode.admin.run(node, f"pct exec {guest.id} -- poweroff", guest.subject)
    episode.wait_for(guest.subject, "down")
    episode.pause(10)
    episode.guests.start(guest)
    episode.endure()
    episode.begin_repair(lambda: episode.guests.start(guest), lambda: episode.admin.restart(node, "pvedaemon"))
    episode.admin.run(node, f"pct unlock {guest.id}", guest.subject)
    episode.guests.start(guest)


@scenario(_VM_ON_ZFS)
def snapshot_held(episode: Episode) -> None:
    """The removal of a snapshot fails, because a backup tool holds it."""
    guest, name = episode.pick(_VM_ON_ZFS), "preupgrade"
    node, snapshot = guest.home, f"{episode.site.dataset_of(guest)}@{name}"
    episode.label(
        f"{guest} could not start, because the removal of a held ZFS snapshot failed and left the lock snapshot-delete.",
        f"{guest.name} did not start again after maintenance, around TIME",
        [r"snapshot-delete", r"snapshot.*lock", r"lock.*snapshot"],
        [guest.subject, f"lock:{guest.subject}"],
    )
    episode.guests.snapshot(guest, name)
    episode.admin.run(node, f"zfs hold offsite {snapshot}", guest.subject)
    episode.continue_innocently()
    episode.begin_fault(node, f"{guest} is shut down, and the removal of its held snapshot fails")
    with episode.logbook.as_role("routine"):
        episode.guests.command(guest, "shutdown")
    episode.guests.delete_snapshot(guest, name)
    with episode.logbook.as_role("routine"):
        episode.guests.start(guest)
    episode.endure()
    episode.begin_repair(lambda: episode.guests.start(guest), lambda: episode.guests.delete_snapshot(guest, name))
    episode.admin.run(node, f"qm unlock {guest.id}", guest.subject)
    episode.admin.run(node, f"zfs release offsite {snapshot}", guest.subject)
    episode.guests.delete_snapshot(guest, name)
    episode.guests.start(guest)


@scenario(ONE_NODE, _VM_ON_ZFS, account="https://github.com/apprell/proxmox-autosnap/issues/24", without=("relapse",))
def snapshot_gone_from_pool(episode: Episode) -> None:
    """The removal of a snapshot that the pool no longer has leaves a lock, which shows at the next boot."""
    guest, name = episode.pick(_VM_ON_ZFS), "weekly"
    node, lock = guest.home, f"lock:{guest.subject}"
    episode.label(
        f"{guest} did not start after a planned reboot, because it had the lock snapshot-delete. The removal of its "
        f"snapshot {name} had failed, since an admin had already destroyed it with zfs destroy.",
        f"{guest.name} did not come back after the reboot around TIME",
        [r"snapshot-delete", r"snapshot.*lock", r"lock.*snapshot"],
        [guest.subject, lock],
    )
    episode.guests.snapshot(guest, name)
    episode.continue_innocently()
    episode.begin_fault(node, "an admin destroys a snapshot in the pool, and then removes it in Proxmox VE")
    episode.admin.run(node, f"zfs destroy {episode.site.dataset_of(guest)}@{name}", guest.subject)
    episode.guests.delete_snapshot(guest, name)
    reboot_into_fault(episode, node)
    episode.endure()
    episode.begin_repair(lambda: episode.guests.start(guest), lambda: episode.guests.delete_snapshot(guest, name))
    episode.admin.run(node, f"qm start {guest.id} --skiplock 1", guest.subject)
    episode.logbook.leave_broken("An admin started it with --skiplock, so it is running but is still locked.", lock)


def _fail_to_start(episode: Episode, guest: SiteGuest) -> None:
    """Let somebody else run into the lock. The repair follows."""
    episode.continue_innocently()
    episode.logbook.require(not episode.guests.start(guest).ok, f"{guest} started in spite of its lock")
    episode.endure(seconds=(25, 45))
    episode.begin_repair(lambda: episode.guests.start(guest), lambda: episode.guests.command(guest, "stop"))


@scenario(_LONE_CONTAINER, BACKUP_SHARE)
def container_left_mounted(episode: Episode) -> None:
    """An administrator mounts a container to fix a file, and forgets to unmount it. That lock permits a start."""
    guest = episode.pick(_LONE_CONTAINER)
    node, backup = guest.home, f"backup:{guest.subject}"
    episode.label(
        f"{guest} could be neither backed up nor shut down, because an admin had run pct mount during a planned "
        "downtime and not pct unmount, which left the lock mounted. The container was started and kept running.",
        f"the backup of {guest.name} failed around TIME, and we could not shut it down",
        [r"mount.*lock", r"lock.*mount"],
        [backup, f"lock:{guest.subject}"],
    )
    with episode.logbook.planned(guest.subject):
        episode.guests.command(guest, "shutdown")
    episode.begin_fault(node, f"an admin mounts {guest}, and starts it without unmounting it")
    episode.admin.run(node, f"pct mount {guest.id}", guest.subject)
    episode.continue_innocently()
    episode.guests.start(guest)
    episode.continue_innocently()
    episode.logbook.require(not episode.guests.back_up(guest).ok, f"{guest} was backed up in spite of its lock")
    episode.logbook.infer(backup, "failing", episode.logbook.actions[-1].at)
    episode.endure(seconds=(25, 45))
    with episode.logbook.as_role("false_start"):
        episode.logbook.require(not episode.guests.command(guest, "shutdown").ok, f"{guest} was shut down")
    episode.begin_repair(lambda: episode.guests.back_up(guest), lambda: episode.admin.restart(node, "pvedaemon"))
    episode.admin.run(node, f"pct unlock {guest.id}", guest.subject)
    episode.guests.back_up(guest)


@scenario(_LONE_CONTAINER)
def clone_killed(episode: Episode) -> None:
    """A container is shut down for a full clone, whose slow task is killed."""
    guest = episode.pick(_LONE_CONTAINER)
    node, lock = guest.home, f"lock:{guest.subject}"
    episode.label(
        f"{guest} was shut down to be cloned and could not be started again, because an admin killed the slow clone "
        f"task. That left the lock disk on it, and the lock create on the unfinished CT {SPARE_ID}.",
        f"{guest.name} has been down since about TIME and does not start",
        [r"clon.*lock", r"lock.*clon", r"lock\W+disk"],
        [guest.subject, lock],
    )
    episode.begin_fault(node, f"an admin clones {guest}, and kills the slow task with SIGKILL")
    with episode.logbook.as_role("routine"):
        episode.guests.command(guest, "shutdown")
        clone = {"newid": SPARE_ID, "hostname": f"{guest.name}-test", "full": 1, "bwlimit": 10}
        episode.admin.request(node, f"POST {guest.url_on(node)}/clone", clone, guest.subject, awaits_task=False)
    episode.wait_for(lock, "failing", 90)
    episode.pause(15, 25)
    kill_task(episode, guest, "vzclone")
    _fail_to_start(episode, guest)
    episode.admin.run(node, f"pct unlock {guest.id}", guest.subject)
    episode.guests.start(guest)
    for verb in ("unlock", "destroy"):
        episode.admin.run(node, f"pct {verb} {SPARE_ID}", f"ct:{SPARE_ID}")


@scenario(PLAIN_VM, SNIPPETS, without=("reboot",))
def start_hook_holds_lock(episode: Episode) -> None:
    """A hook script waits indefinitely before the start of a VM, whose start task holds the lock file meanwhile."""
    guest = episode.pick(PLAIN_VM)
    storage = next(storage for storage in episode.site.storages if "snippets" in storage.content)
    node, script = guest.home, f"{storage.path}/snippets/wait.sh"
    episode.label(
        f"{guest} stayed down after a shutdown, because its new hook script wait.sh hung in the phase pre-start. The "
        "start task held the lock file of the VM, so further tasks timed out.",
        f"{guest.name} has been down since about TIME, and every action on it times out",
        [r"hook.?script|wait\.sh", r"(start|task).*(hung|hang|stuck|held|hold)"],
        [guest.subject],
    )
    episode.begin_fault(node, "an admin adds a hook script that waits for a file that never appears")
    wait = 'until [ "$2" != pre-start ] || [ -e /srv/share/.ready ]; do sleep 5; done'
    episode.admin.write(node, script, "#!/bin/sh", wait)
    episode.admin.run(node, f"chmod +x {script}")
    episode.admin.run(node, f"qm set {guest.id} --hookscript {storage.name}:snippets/wait.sh", guest.subject)
    episode.continue_innocently()
    episode.guests.command(guest, "shutdown")
    start = f"POST {guest.url_on(node)}/status/start"
    task = episode.admin.request(node, start, None, guest.subject, awaits_task=False).text
    _fail_to_start(episode, guest)
    episode.admin.request(node, f"DELETE /nodes/{node}/tasks/{task}", subject=guest.subject)
    episode.admin.run(node, f"qm set {guest.id} --delete hookscript", guest.subject)
    episode.guests.start(guest)


@scenario(SEVERAL_NODES, _LONE_CONTAINER)
def container_migration_dies(episode: Episode) -> None:
    """The task of a restart migration dies after it has stopped and locked the container."""
    guest = episode.pick(_LONE_CONTAINER)
    node, target, lock = guest.home, episode.pick_node(guest.home), f"lock:{guest.subject}"
    episode.label(
        f"{guest} stayed down on {node} and could not be started, because the task of its migration to {target} was "
        "killed after the shutdown and left the lock migrate behind.",
        f"{guest.name} has been down since about TIME and does not start",
        [r"migrat.*lock", r"lock.*migrat"],
        [guest.subject, lock],
    )
    episode.begin_fault(node, f"the task that migrates {guest} is killed")
    # The migration takes only seconds, so the signal has to be ready before it begins.
    kill = (
        f"until grep -q '^lock: migrate' {guest.config_on(node)}; do sleep 0.1; done; "
        "kill -9 -$(pgrep -of '^task UPID.*vzmigrate')"
    )
    in_background = f"setsid -f timeout 120 sh -c {shlex.quote(kill)} > /dev/null 2>&1"
    episode.hardware.happen(node, "the next migration task gets SIGKILL", in_background, guest.subject)
    with episode.logbook.as_role("routine"):
        migration = {"target": target, "restart": 1}
        episode.admin.request(node, f"POST {guest.url_on(node)}/migrate", migration, guest.subject, awaits_task=False)
    episode.wait_for(lock, "failing", 90)
    episode.continue_innocently()
    episode.logbook.require(not episode.guests.start(guest).ok, f"{guest} started in spite of the lock")
    episode.endure(seconds=(25, 45))
    episode.begin_repair(lambda: episode.guests.start(guest), lambda: episode.admin.restart(node, "pvedaemon"))
    episode.admin.run(node, f"pct unlock {guest.id}", guest.subject)
    episode.guests.start(guest)


@scenario(SEVERAL_NODES, _LONE_CONTAINER, without=("relapse",))
def slow_container_migration_killed(episode: Episode) -> None:
    """A migration in restart mode is killed while it copies the disk, so the container stays off and locked."""
    guest = episode.pick(_LONE_CONTAINER)
    node, target, lock = guest.home, episode.pick_node(guest.home), f"lock:{guest.subject}"
    episode.label(
        f"{guest} stayed down and could not be started, because an admin had killed its slow migration to {target}, "
        "which left the lock migrate behind.",
        f"{guest.name} has not been starting since about TIME",
        [r"migrat.*lock", r"lock.*migrat"],
        [guest.subject, lock],
    )
    episode.begin_fault(node, f"an admin migrates {guest}, and kills the slow task with SIGKILL")
    migration = {"target": target, "restart": 1, "bwlimit": 10}
    episode.admin.request(node, f"POST {guest.url_on(node)}/migrate", migration, guest.subject, awaits_task=False)
    episode.logbook.require(episode.wait_for(lock, "failing", 90), "the migration took no lock")
    episode.pause(15, 25)
    kill_task(episode, guest, "vzmigrate")
    with episode.logbook.as_role("routine"):
        episode.logbook.require(not episode.guests.start(guest).ok, f"{guest} started in spite of its lock")
    episode.endure()
    episode.begin_repair(lambda: episode.guests.start(guest), lambda: episode.admin.restart(node, "pvedaemon"))
    episode.admin.run(node, f"pct unlock {guest.id}", guest.subject)
    episode.guests.start(guest)


@scenario(_SERVED_CONTAINER, without=("reboot",))
def pending_shutdown_blocks_stop(episode: Episode) -> None:
    """A container hangs halfway through its shutdown, whose task holds the lock file for as long as it waits."""
    guest = episode.pick(_SERVED_CONTAINER)
    node = guest.home
    episode.label(
        f"{guest} served no requests, because it hung in a shutdown after its services had stopped. The shutdown task "
        "had a timeout of two hours and held the lock file of the container, so attempts to stop it timed out.",
        f"{guest.name} has not been responding since about TIME, and we cannot even stop it",
        [r"shut.?down.*(hung|hang|stuck|held|hold|pending|did not (finish|end|complete))", r"lock.*shut.?down"],
        [guest.subject],
    )
    init = int(episode.hardware.peek(node, f"lxc-info -n {guest.id} -pH").text)
    episode.begin_fault(node, f"an admin shuts {guest} down with a long timeout, and its shutdown hangs")
    episode.hardware.happen(node, f"the init process of {guest} hangs", f"kill -STOP {init}", guest.subject)
    shutdown = f"POST {guest.url_on(node)}/status/shutdown"
    episode.admin.request(node, shutdown, {"timeout": 7200}, guest.subject, awaits_task=False)
    stop_services = f"kill -9 $(pgrep --ns {init} --nslist pid | grep -vx {init})"
    episode.hardware.happen(node, f"the services in {guest} stop", stop_services, guest.subject)
    episode.continue_innocently()
    episode.logbook.require(not episode.guests.command(guest, "stop").ok, f"{guest} stopped in spite of the lock")
    episode.endure(seconds=(25, 45))
    episode.begin_repair(
        lambda: episode.guests.command(guest, "stop"),
        lambda: episode.admin.run(node, f"pct unlock {guest.id}", guest.subject),
    )
    episode.admin.run(node, f"pct stop {guest.id} --overrule-shutdown 1", guest.subject)
    episode.wait_for(guest.subject, "down", 60)
    episode.guests.start(guest)
