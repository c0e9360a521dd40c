"""The source of a replication takes a path that its replica cannot follow."""

from drill.episode import Episode
from drill.needs import PLAIN_VM, WITH_REPLICA
from drill.scenarios.registry import scenario
from drill.waiting import wait_between_jobs

_REPLICATED_VM = PLAIN_VM.also(WITH_REPLICA)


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
