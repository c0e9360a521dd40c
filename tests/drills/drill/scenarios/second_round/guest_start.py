"""A guest does not start again after a shutdown, because of a change that did no harm while it ran."""

from drill.episode import Episode
from drill.needs import PLAIN_VM
from drill.scenarios.registry import scenario
from drill.scenarios.steps import fail_to_restart, option_of


@scenario(PLAIN_VM)
def vm_sized_beyond_host(episode: Episode) -> None:
    """A VM is given more cores than its node has."""
    guest = episode.pick(PLAIN_VM)
    node, previous = guest.home, option_of(episode, guest, "cores") or "1"
    cores = 2 * int(episode.hardware.peek(node, "grep -c ^processor /proc/cpuinfo").text)
    episode.label(
        f"{guest} did not start, because it had been given {cores} cores, which is more than {node} has.",
        f"{guest.name} did not start around TIME",
        [r"vcpus|\bcores\b"],
        [guest.subject],
    )
    episode.begin_fault(node, "an admin applies a vendor's sizing, which the node cannot provide")
    episode.guests.configure(guest, cores=cores)
    fail_to_restart(episode, guest)
    episode.guests.configure(guest, cores=previous)
    episode.guests.start(guest)
