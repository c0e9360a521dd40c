"""A guest keeps a lock that no task holds."""

from drill.episode import Episode
from drill.needs import PLAIN_CONTAINER, SEVERAL_NODES, WITHOUT_REPLICA
from drill.scenarios.registry import scenario

_LONE_CONTAINER = PLAIN_CONTAINER.also(WITHOUT_REPLICA)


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
    worker = int(episode.hardware.peek(node, "pgrep -of '^task UPID.*vzmigrate'").text)
    episode.admin.run(node, f"kill -9 -- -{worker}", guest.subject)
    with episode.logbook.as_role("routine"):
        episode.logbook.require(not episode.guests.start(guest).ok, f"{guest} started in spite of its lock")
    episode.endure()
    episode.begin_repair(lambda: episode.guests.start(guest), lambda: episode.admin.restart(node, "pvedaemon"))
    episode.admin.run(node, f"pct unlock {guest.id}", guest.subject)
    episode.guests.start(guest)
