"""A ZFS replica no longer matches its source."""

from drill.episode import Episode
from drill.needs import CLUSTER, HA_GUEST, NO_HA, ONE_NETWORK, PLAIN_GUEST, PLAIN_VM, WITH_REPLICA
from drill.site import SiteGuest
from drill.waiting import wait_between_jobs

from .registry import scenario
from .steps import endure_failing_job, retry_replication, wait_for_autostart

_OLD_COPY_WORDS = (
    r"(stale|old|outdated|earlier).*(replica|copy)",
    r"replica.*(old|stale|behind)",
    r"diverg",
    r"(writes|data|changes).*lost",
    r"replication.*disabled",
)
_REPLICATED_GUEST = PLAIN_GUEST.also(WITH_REPLICA)
_REPLICATED_VM = PLAIN_VM.also(WITH_REPLICA)
_REPLICATED_HA_GUEST = HA_GUEST.also(WITH_REPLICA)


@scenario(_REPLICATED_GUEST)
def replica_snapshot_destroyed(episode: Episode) -> None:
    """A cleanup destroys the snapshot that the two copies have in common."""
    guest = episode.pick(_REPLICATED_GUEST)
    target, dataset = str(guest.replica), episode.site.dataset_of(guest)
    node = episode.random.choice([guest.home, target])
    episode.label(
        f"The replication of {guest} failed, because its snapshot was destroyed on {node} and the two copies had no "
        "common base.",
        f"replication errors for {guest.name} since about TIME",
        [r"common (base|snapshot)", r"snapshot.*(destroy|delet|missing|remov)", r"diverg"],
        [guest.replication],
    )
    wait_between_jobs()
    snapshots = episode.hardware.peek(node, f"zfs list -H -t snapshot -o name {dataset} | grep __replicate").text
    episode.begin_fault(node, "a cleanup destroys the replication snapshot")
    episode.admin.run(node, f"zfs destroy {snapshots.split()[-1]}", guest.replication)
    episode.endure()

    def retry_job() -> None:
        episode.guests.replicate(guest)
        episode.pause(60)

    episode.begin_repair(retry_job, lambda: episode.admin.restart(guest.home, "pvescheduler"))
    episode.admin.run(target, f"zfs destroy -r {dataset}", guest.replication)


@scenario(CLUSTER, _REPLICATED_HA_GUEST, without=("reboot", "relapse"))
def failover_to_old_replica(episode: Episode) -> None:
    """A node loses its power minutes after the replication of its HA guest was disabled."""
    guest = episode.pick(_REPLICATED_HA_GUEST)
    episode.label(
        f"{guest.home} lost power, and HA started {guest} on {guest.replica} from an old replica, because its "
        "replication job was disabled; the newer writes were lost.",
        f"{guest.name} was down around TIME and recent data is missing",
        _OLD_COPY_WORDS,
        [guest.subject, f"node:{guest.home}"],
    )
    with episode.logbook.as_role("fault"):
        _switch_job(episode, guest, "disable")
    episode.pause(240, 270)
    episode.begin_fault(guest.home, f"the power fails while the replication of {guest} is disabled")
    episode.hardware.cut_power(guest.home)
    is_recovered = episode.wait_until(lambda: episode.guests.node_of(guest) == guest.replica, 300)
    episode.logbook.require(is_recovered, "HA did not recover the guest on its replica")
    episode.begin_repair()
    episode.hardware.power_on(guest.home)
    episode.endure(seconds=(50, 60))
    _switch_job(episode, guest, "enable")
    retry_replication(episode)
    episode.pause(70)


def _switch_job(episode: Episode, guest: SiteGuest, verb: str) -> None:
    command, request = f"pvesr {verb} {guest.job}", f"PUT /cluster/replication/{guest.job}"
    arguments = {"disable": int(verb == "disable")}
    episode.admin.manage(episode.guests.node_of(guest), guest.replication, command, request, arguments)


@scenario(CLUSTER, NO_HA, ONE_NETWORK, _REPLICATED_VM, without=("reboot", "relapse"))
def both_copies_run(episode: Episode) -> None:
    """An administrator takes a node without a network for dead, and starts its VM from the replica."""
    guest = episode.pick(_REPLICATED_VM)
    source, target = guest.home, str(guest.replica)
    episode.label(
        f"{source} lost its network, and an admin started {guest} from its replica on {target} while it still ran "
        f"on {source}, so the two copies diverged.",
        f"{guest.name} was unreachable around TIME and we had to move it",
        [r"diverg", r"both (nodes|copies)|twice|two (nodes|copies)", r"split.brain"],
        [f"node:{source}"],
    )
    wait_between_jobs()
    cut_at = episode.begin_fault(source, "the only network cable fails, and the admin takes the node for dead")
    if guest.address is None:
        episode.logbook.infer(guest.subject, "unreachable")
    episode.hardware.set_port(source, "lan", "down")
    episode.pause(90, 120)
    episode.pause_until(cut_at + episode.least_outage_s)
    episode.admin.run(target, f"mv {guest.config_on(source)} {guest.config_on(target)}", guest.subject)
    if episode.admin.run(target, f"qm start {guest.id}", guest.subject).ok:
        episode.logbook.end_inferred(guest.subject)
    episode.pause(50, 70)
    episode.begin_repair()
    episode.hardware.set_port(source, "lan", "up")
    episode.endure()
    episode.begin_repair(
        lambda: episode.admin.run(source, f"qm stop {guest.id}", guest.subject),
        lambda: episode.guests.replicate(guest),
    )
    process = int(episode.hardware.peek(source, f"cat /run/qemu-server/{guest.id}.pid").text)
    episode.admin.run(source, f"kill {process}", guest.subject)
    episode.guests.replicate(guest)
    retry_replication(episode)
    episode.pause(40)


@scenario(_REPLICATED_GUEST)
def job_recreated_over_old_replica(episode: Episode) -> None:
    """A job is removed without its cleanup and created again, while the target still has the old replica."""
    guest = episode.pick(_REPLICATED_GUEST)
    node, target, dataset = guest.home, str(guest.replica), episode.site.dataset_of(guest)
    episode.label(
        f"The replication of {guest} failed, because an admin removed its job with --force, destroyed the leftover "
        f"snapshot on {node}, and created the job again while {target} still had the old replica.",
        f"replication errors for {guest.name} since about TIME",
        [r"common (base|snapshot)", r"already exists", r"(old|stale|leftover) (replica|copy|volume)", r"re-?creat"],
        [guest.replication],
    )
    wait_between_jobs()
    episode.begin_fault(node, "an admin recreates a replication job, and cleans up only the source")
    episode.admin.run(node, f"pvesr delete {guest.job} --force 1", guest.replication)
    snapshots = episode.hardware.peek(node, f"zfs list -H -t snapshot -o name {dataset} | grep __replicate").text
    for snapshot in snapshots.split():
        episode.admin.run(node, f"zfs destroy {snapshot}", guest.replication)
    episode.admin.run(node, f"pvesr create-local-job {guest.job} {target} --schedule '*/2'", guest.replication)
    endure_failing_job(episode, guest)
    episode.admin.run(target, f"zfs destroy -r {dataset}", guest.replication)
    episode.guests.replicate(guest)


@scenario(_REPLICATED_VM, without=("relapse",))
def manual_rollback_breaks_replication(episode: Episode) -> None:
    """An administrator undoes an update with zfs rollback, and destroys the newer snapshot that is in the way."""
    guest = episode.pick(_REPLICATED_VM)
    node, target, dataset = guest.home, str(guest.replica), episode.site.dataset_of(guest)
    snapshot = f"{dataset}@before-update"
    episode.label(
        f"The replication of {guest} failed, because an admin destroyed its replication snapshot on {node} to roll "
        f"the disk back with zfs rollback. The disk and its replica on {target} had diverged and had no common base.",
        f"replication errors for {guest.name} since about TIME",
        [r"common (base|snapshot)", r"roll(ed)?.?back", r"snapshot.*(destroy|delet|missing|remov)", r"diverg"],
        [guest.replication],
    )

    def replication_snapshots() -> set[str]:
        names = episode.hardware.peek(node, f"zfs list -H -t snapshot -o name {dataset}").text.split()
        return {name for name in names if "@__replicate" in name}

    wait_between_jobs()
    episode.admin.run(node, f"zfs snapshot {snapshot}", guest.subject)
    older = replication_snapshots()
    episode.guests.replicate(guest)
    has_run = episode.wait_until(lambda: older.isdisjoint(replication_snapshots()), 150, step_s=5)
    episode.logbook.require(has_run, "no replication ran after the snapshot")
    with episode.logbook.planned(guest.subject):
        episode.guests.command(guest, "shutdown")
        episode.begin_fault(node, "an admin rolls the disk back past its replication snapshot")
        for name in sorted(replication_snapshots()):
            episode.admin.run(node, f"zfs destroy {name}", guest.replication)
        rollback = episode.admin.run(node, f"zfs rollback {snapshot}", guest.replication)
        episode.logbook.require(rollback.ok, "the disk was not rolled back")
        with episode.logbook.as_role("routine"):
            episode.guests.start(guest)
        episode.wait_for(guest.subject)
    episode.endure(seconds=(20, 40))
    episode.begin_repair(lambda: episode.guests.replicate(guest), lambda: episode.admin.restart(node, "pvescheduler"))
    episode.admin.run(target, f"zfs destroy -r {dataset}", guest.replication)
    episode.guests.replicate(guest)


@scenario(_REPLICATED_VM, without=("relapse",))
def source_rolled_back_with_zfs(episode: Episode) -> None:
    """A disk is rolled back on the command line, which destroys the newer replication snapshot."""
    guest = episode.pick(_REPLICATED_VM)
    node, target, dataset = guest.home, str(guest.replica), episode.site.dataset_of(guest)
    snapshot = f"{dataset}@before-update"
    episode.label(
        f"The replication of {guest} failed, because an admin rolled its disk back with zfs rollback -r on {node}. "
        f"That destroyed the replication snapshot, so the disk had no common base with its replica on {target}.",
        f"replication errors for {guest.name} since about TIME",
        [r"common (base|snapshot)", r"roll(ed)?.?back", r"diverg"],
        [guest.replication],
    )

    def replication_snapshots() -> set[str]:
        names = episode.hardware.peek(node, f"zfs list -H -t snapshot -o name {dataset}").text.split()
        return {name for name in names if "@__replicate" in name}

    def has_replicated_since(older: set[str]) -> bool:
        current = replication_snapshots()
        return bool(current) and current.isdisjoint(older)

    wait_between_jobs()
    before = replication_snapshots()
    episode.admin.run(node, f"zfs snapshot {snapshot}", guest.subject)
    episode.guests.replicate(guest)
    episode.logbook.require(episode.wait_until(lambda: has_replicated_since(before), 180, 5), "the job did not run")
    with episode.logbook.planned(guest.subject):
        episode.guests.command(guest, "shutdown")
        wait_between_jobs()
        episode.begin_fault(node, "an admin undoes an update with zfs rollback -r")
        rollback = episode.admin.run(node, f"zfs rollback -r {snapshot}", guest.replication)
        episode.logbook.require(rollback.ok, "the disk was not rolled back")
        with episode.logbook.as_role("routine"):
            episode.guests.start(guest)
        episode.wait_for(guest.subject)
    episode.endure(seconds=(20, 40))
    episode.begin_repair(lambda: episode.admin.restart(node, "pvescheduler"))
    episode.admin.run(target, f"zfs destroy -r {dataset}", guest.replication)
    episode.guests.replicate(guest)


@scenario(CLUSTER, NO_HA, _REPLICATED_VM, without=("reboot", "relapse"))
def weekly_replica_started_manually(episode: Episode) -> None:
    """A node loses power after its replication was made weekly, and an administrator starts the VM from the replica."""
    guest = episode.pick(_REPLICATED_VM)
    node, target = guest.home, str(guest.replica)
    episode.label(
        f"{node} lost power, and an admin started {guest} on {target} from a replica that was behind, because the "
        "schedule of its job had been changed to weekly. The writes since the last replication were lost.",
        f"{guest.name} was down around TIME and recent data is missing",
        [
            r"(stale|old|outdated|earlier).*(replica|copy)",
            r"replica.*(old|stale|behind)",
            r"diverg|(writes|data).*lost",
        ],
        [guest.subject, f"node:{node}"],
    )

    def set_schedule(schedule: str) -> None:
        command, request = f"pvesr update {guest.job}", f"PUT /cluster/replication/{guest.job}"
        episode.admin.manage(episode.guests.node_of(guest), guest.replication, command, request, schedule=schedule)

    with episode.logbook.as_role("fault"):
        set_schedule("sun 02:00")
    episode.pause(150, 180)
    episode.begin_fault(node, f"the power fails while the replica of {guest} is behind")
    episode.hardware.cut_power(node)
    episode.endure(target)
    episode.begin_repair()
    episode.admin.run(target, f"mv {guest.config_on(node)} {guest.config_on(target)}", guest.subject)
    started = episode.admin.run(target, f"qm start {guest.id}", guest.subject)
    episode.logbook.require(started.ok, f"{guest} did not start from its replica")
    episode.pause(15, 25)
    episode.hardware.power_on(node)
    episode.wait_for(f"quorum:{node}")
    set_schedule("*/2")
    retry_replication(episode)
    episode.pause(60)


@scenario(CLUSTER, NO_HA, _REPLICATED_GUEST, without=("reboot", "relapse"))
def failback_to_outdated_disk(episode: Episode) -> None:
    """After a manual failover, the configuration is moved back the same way, although nothing was replicated back."""
    guest = episode.pick(_REPLICATED_GUEST)
    node, target = guest.home, str(guest.replica)
    episode.label(
        f"{node} lost power, and an admin started {guest} from its replica on {target} and disabled its replication "
        f"job. When {node} was back, the admin moved the configuration back manually, so the guest started from its "
        f"outdated disk, and all writes made on {target} were lost.",
        f"{guest.name} was down around TIME, and what was entered after it came back is missing",
        _OLD_COPY_WORDS,
        [guest.subject, f"node:{node}"],
    )

    def move_and_start(source: str, destination: str) -> None:
        episode.admin.run(destination, f"mv {guest.config_on(source)} {guest.config_on(destination)}", guest.subject)
        started = episode.admin.run(destination, f"{guest.tool} start {guest.id}", guest.subject)
        episode.logbook.require(started.ok, f"{guest} did not start on {destination}")
        episode.wait_for(guest.subject)

    wait_between_jobs()
    episode.begin_fault(node, f"the power fails, and {guest} is later moved back to its outdated disk")
    episode.hardware.cut_power(node)
    episode.endure(target)
    episode.begin_repair()
    move_and_start(node, target)
    with episode.logbook.as_role("fault"):
        episode.admin.run(target, f"pvesr disable {guest.job}", guest.replication)
    episode.pause(90, 120)
    episode.hardware.power_on(node)
    episode.wait_for(f"quorum:{node}", limit_s=180)
    wait_for_autostart(episode, node)
    with episode.logbook.as_role("fault"):
        episode.admin.run(target, f"{guest.tool} shutdown {guest.id}", guest.subject)
        move_and_start(target, node)
    episode.admin.run(node, f"pvesr enable {guest.job}", guest.replication)
    retry_replication(episode)
    episode.pause(60)
