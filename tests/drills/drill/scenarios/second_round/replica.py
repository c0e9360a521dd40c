"""A ZFS replica no longer matches its source."""

from drill.episode import Episode
from drill.needs import CLUSTER, NO_HA, PLAIN_VM, WITH_REPLICA
from drill.scenarios.registry import scenario
from drill.scenarios.steps import retry_replication
from drill.waiting import wait_between_jobs

_REPLICATED_VM = PLAIN_VM.also(WITH_REPLICA)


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
