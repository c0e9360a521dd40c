"""A VM does not start again after a shutdown, because its new settings need a larger or newer node."""

import re

from drill.episode import Episode
from drill.needs import PLAIN_VM, WITHOUT_REPLICA

from .registry import scenario
from .steps import fail_to_restart, option_of

_LONE_VM = PLAIN_VM.also(WITHOUT_REPLICA)


@scenario(_LONE_VM)
def vm_memory_beyond_host(episode: Episode) -> None:
    """A VM is given 163,840 MiB instead of 16,384. The node must have less than that, including its swap."""
    guest = episode.pick(_LONE_VM)
    episode.label(
        f"{guest} did not start, because an admin had given it 160 GiB of memory, which is more than {guest.home} has.",
        f"{guest.name} did not start around TIME",
        [
            r"allocate memory",
            r"(not enough|insufficient|out of|more|too much) (free )?(memory|RAM)",
            r"memory.*163,?840",
        ],
        [guest.subject],
    )
    previous = option_of(episode, guest, "memory") or "512"
    episode.begin_fault(guest.home, "an admin types one digit too many for the memory of a VM")
    episode.guests.configure(guest, memory=163840)
    fail_to_restart(episode, guest)
    episode.guests.configure(guest, memory=previous)
    episode.guests.start(guest)


@scenario(_LONE_VM)
def vm_pinned_to_missing_cpus(episode: Episode) -> None:
    """A VM is pinned to the CPUs that it would have on a larger server."""
    guest = episode.pick(_LONE_VM)
    node = guest.home
    first = max(16, int(episode.hardware.peek(node, "grep -c ^processor /proc/cpuinfo").text))
    cpus = f"{first}-{first + 7}"
    episode.label(
        f"{guest} did not start, because an admin had set its CPU affinity to {cpus}, and {node} has no such CPUs.",
        f"{guest.name} did not start around TIME",
        [r"affinity", r"taskset", r"pinned|pinning"],
        [guest.subject],
    )
    episode.begin_fault(node, "an admin copies the CPU affinity from a larger server")
    episode.admin.run(node, f"qm set {guest.id} --affinity {cpus}", guest.subject)
    fail_to_restart(episode, guest)
    episode.admin.run(node, f"qm set {guest.id} --delete affinity", guest.subject)
    episode.guests.start(guest)


@scenario(_LONE_VM)
def machine_version_too_new(episode: Episode) -> None:
    """A VM is given the machine version of its twin on a server with a newer QEMU."""
    guest = episode.pick(_LONE_VM)
    node = guest.home
    installed = re.findall(r"version (\d+)\.", episode.hardware.peek(node, "kvm --version").text)[0]
    machine = f"pc-i440fx-{int(installed) + 1}.0"
    episode.label(
        f"{guest} did not start, because an admin had set its machine type to {machine}, for which the QEMU on {node} "
        "is too old.",
        f"{guest.name} did not start around TIME",
        [r"machine (type|version)", r"pc-i440fx", r"QEMU.*too old"],
        [guest.subject],
    )
    previous = option_of(episode, guest, "machine")
    episode.begin_fault(node, "an admin copies the machine version from a newer server")
    episode.admin.run(node, f"qm set {guest.id} --machine {machine}", guest.subject)
    fail_to_restart(episode, guest)
    episode.guests.configure(guest, **({"machine": previous} if previous else {"delete": "machine"}))
    episode.guests.start(guest)
