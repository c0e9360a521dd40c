"""The only server is off."""

from drill.episode import Episode
from drill.needs import GUEST, ONE_NODE
from drill.scenarios.registry import scenario


@scenario(ONE_NODE, GUEST, without=("reboot",))
def lone_server_loses_power(episode: Episode) -> None:
    """A server without a UPS loses power, and boots when it returns."""
    node = episode.pick_node()
    episode.label(
        f"{node} and all its guests were down, because the node lost power. The guests started again at boot.",
        "everything was down for a few minutes around TIME",
        [r"power", r"without (a |any )?(clean )?shut", r"unclean|abrupt|crash"],
        [f"node:{node}", *(guest.subject for guest in episode.site.guests)],
    )
    episode.begin_fault(node, "the circuit of the server loses power")
    episode.hardware.cut_power(node)
    episode.pause(60, 100)
    episode.begin_repair()
    episode.hardware.power_on(node)


@scenario(ONE_NODE, GUEST, without=("reboot",))
def host_shut_down_instead_of_guest(episode: Episode) -> None:
    """An administrator means to shut a guest down, but has the node selected. No log shows that it was a mistake."""
    node, actor = episode.pick_node(), episode.admin.name
    episode.label(
        f"{node} and all its guests were down until somebody powered it on, because {actor} shut the node down.",
        "everything was down from about TIME, and we found the server powered off",
        [r"shut.?down|power(ed)?.?off"],
        [f"node:{node}", *(guest.subject for guest in episode.site.guests)],
        requested=True,
    )
    episode.begin_fault(node, "an admin shuts down the node instead of a guest")
    episode.admin.shut_down(node, "shutdown")
    episode.pause(60, 90)
    episode.begin_repair()
    episode.hardware.power_on(node)
