"""Guests stop or stop serving, while their node works."""

from drill.episode import Episode
from drill.needs import NO_HA, PLAIN_CONTAINER, PLAIN_GUEST, SEVERAL_NODES, GuestNeed
from drill.scenarios.registry import scenario
from drill.scenarios.steps import listed

_WEB_SERVER = PLAIN_CONTAINER.also(GuestNeed("with a web server", lambda _, guest: guest.service == "http"))


@scenario(PLAIN_CONTAINER)
def customer_powers_container_off(episode: Episode) -> None:
    """Somebody inside a container runs poweroff instead of reboot."""
    guest = episode.pick(PLAIN_CONTAINER)
    episode.label(
        f"{guest} was down, because it was powered off from the inside and nothing started it again.",
        f"{guest.name} was off around TIME, and none of our admins stopped it",
        [r"inside|within|itself", r"without (a |any )?(task|request)"],
        [guest.subject],
    )
    episode.begin_fault(guest.home, "a user of the container runs poweroff")
    episode.hardware.happen(guest.home, f"a user powers {guest} off", f"pct exec {guest.id} -- poweroff", guest.subject)
    episode.endure()
    episode.begin_repair()
    episode.guests.start(guest)


@scenario(_WEB_SERVER)
def container_web_server_hangs(episode: Episode) -> None:
    """The application in a container hangs, while the container keeps running."""
    guest = episode.pick(_WEB_SERVER)
    episode.label(
        f"{guest} kept running but served no requests, because the web server inside it hung.",
        f"{guest.name} has been timing out since about TIME",
        [r"httpd|web server|application", r"inside|within"],
        [guest.subject],
    )
    episode.begin_fault(guest.home, "the web server in the container hangs")
    hang = f"init=$(lxc-info -n {guest.id} -pH) && kill -STOP $(pgrep --ns $init --nslist pid -f '[h]ttpd')"
    episode.hardware.happen(guest.home, f"httpd in {guest} gets SIGSTOP", hang, guest.subject)
    episode.endure()
    episode.begin_repair(lambda: episode.guests.start(guest))
    episode.guests.command(guest, "stop")
    episode.guests.start(guest)


@scenario(SEVERAL_NODES, NO_HA, PLAIN_GUEST, without=("reboot", "forgotten"))
def bulk_shutdown_on_wrong_node(episode: Episode) -> None:
    """An administrator uses "Bulk Shutdown" on the wrong node. No log shows that it was a mistake."""
    guest, actor = episode.pick(PLAIN_GUEST), episode.admin.name
    node, guests = guest.home, episode.site.guests_on(guest.home)
    episode.label(
        f"{listed(guests)} were down, because {actor} ran a bulk shutdown on {node}.",
        f"{guest.name} and other guests were down around TIME",
        [r"bulk|stopall|stop all"],
        [stopped.subject for stopped in guests],
        requested=True,
    )
    episode.begin_fault(node, "an admin shuts down all guests of the wrong node")
    episode.admin.manage(node, f"node:{node}", f"pvesh create /nodes/{node}/stopall", f"POST /nodes/{node}/stopall")
    episode.endure(seconds=(60, 90))
    episode.begin_repair()
    for stopped in guests:
        episode.guests.start(stopped)
