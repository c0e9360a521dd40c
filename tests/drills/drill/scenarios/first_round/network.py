"""A single node or a guest drops off the network."""

from drill.episode import Episode
from drill.needs import ONE_NODE, PLAIN_CONTAINER, WITH_ADDRESS
from drill.scenarios.interfaces import lan_port
from drill.scenarios.registry import scenario
from drill.scenarios.steps import cut_off_guests_with, option_of

_ADDRESSED_CONTAINER = PLAIN_CONTAINER.also(WITH_ADDRESS)


@scenario(ONE_NODE)
def lone_server_unplugged(episode: Episode) -> None:
    """Somebody tidies the patch panel, and unplugs the only server."""
    node = episode.pick_node()
    port = lan_port(episode, node)
    episode.label(
        f"{node} and its guests were unreachable and cut off from the NAS, because the cable of {port} was unplugged.",
        f"{node} and everything on it was unreachable around TIME",
        [r"carrier|cable", rf"{port}.*(link|down)"],
        [f"node:{node}"],
    )
    cut_off_guests_with(episode, node)
    episode.begin_fault(node, "somebody unplugs the wrong patch cable")
    episode.hardware.set_port(node, "lan", "down")
    episode.endure(node, on_console=True)
    episode.begin_repair(lambda: episode.admin.restart(node, "pveproxy", on_console=True))
    episode.hardware.set_port(node, "lan", "up")


@scenario(_ADDRESSED_CONTAINER)
def container_gets_foreign_address(episode: Episode) -> None:
    """An administrator gives the wrong container an address in another subnet."""
    guest = episode.pick(_ADDRESSED_CONTAINER)
    network, octets = option_of(episode, guest, "net0"), str(guest.address).split(".")
    octets[2] = str(int(octets[2]) ^ 1)
    wrong = ".".join(octets)
    episode.label(
        f"{guest} kept running but was unreachable, because an admin had changed the address of its net0 from "
        f"{guest.address} to {wrong}.",
        f"{guest.name} was unreachable around TIME, although it was running",
        [wrong, r"net0", r"\b(IP|address)\b.*chang|chang.*\b(IP|address)\b"],
        [guest.subject],
    )
    episode.begin_fault(guest.home, "an admin changes the address of the wrong container")
    episode.guests.configure(guest, net0=network.replace(f"ip={guest.address}/", f"ip={wrong}/"))
    episode.endure()
    episode.begin_repair(lambda: episode.admin.run(guest.home, "pve-firewall restart"))
    episode.guests.configure(guest, net0=network)
