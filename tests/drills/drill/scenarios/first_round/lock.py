"""A guest keeps the lock of a task that died."""

import shlex

from drill.episode import Episode
from drill.needs import PLAIN_CONTAINER, SEVERAL_NODES, WITHOUT_REPLICA
from drill.scenarios.registry import scenario

_LONE_CONTAINER = PLAIN_CONTAINER.also(WITHOUT_REPLICA)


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
