"""What administrators try before they understand a fault. Each function returns whether it had the chance."""

from .episode import Episode
from .needs import HA_GUEST
from .probe.judging import BOOT_GRACE_S
from .probe.readings import OK

_STEADY_S = 25
"""A VM that has just started needs this long to show whether it can write."""


class RepairedByReboot(Exception):  # noqa: N818 - It is no error.
    """Ends a scenario whose own repair is no longer needed."""


class LeftUnrepaired(Exception):  # noqa: N818 - It is no error.
    """Ends a scenario before its repair."""


def give_up(episode: Episode) -> bool:
    """Leave everything as it is, to ask for help."""
    broken = {*episode.symptoms(), *episode.probe.troubles(), *episode.logbook.still_failing()}
    episode.logbook.require(bool(broken), "nothing was left to repair")
    episode.logbook.leave_broken("Nobody had repaired it by the last collection.", *broken)
    raise LeftUnrepaired


def stop_bystander(episode: Episode) -> bool:
    """Shut down a guest to rule it out, unless the fault has already left one to forget."""
    candidates = episode.site.manual_guests
    if any(episode.probe.state(guest.subject) == "down" for guest in candidates):
        return True
    node = _suspected_node(episode)
    guest = next((candidate for candidate in candidates if candidate.home == node), None)
    if guest is None:
        return False
    command = f"{guest.tool} shutdown {guest.id}"
    if episode.admin.run(guest.home, command, guest.subject, on_console=_needs_console(episode, guest.home)).ok:
        episode.logbook.sequels.append(f"An admin shut {guest} down to rule it out.")
    return True


def try_reboot(episode: Episode) -> bool:
    """Reboot the node that seems to be at fault. The probe decides whether that was a false start or a repair."""
    logbook, node = episode.logbook, _suspected_node(episode)
    if node is None or _would_fence_others(episode):
        return False
    first_action, symptoms = len(logbook.actions), episode.symptoms()
    parts = set(episode.probe.latest)
    _reboot(episode, node)
    # The probe calls a part broken only some time after the boot, and must see that before the real repair.
    episode.wait_until(lambda: parts <= episode.probe.latest.keys(), BOOT_GRACE_S + 5)
    episode.wait_until(lambda: _has_started_guests(episode, node), 90, step_s=5)
    remaining = _check_again(episode)
    if symptoms <= remaining:
        logbook.note("reboot", f"An admin rebooted {node}, which did not help.")
        return True
    logbook.credit_as_repair(first_action)
    if remaining:
        logbook.note("helpful-reboot", f"An admin rebooted {node}, which repaired only a part of it.")
        return True
    logbook.note("helpful-reboot", f"In this run, the repair was a reboot of {node}.")
    raise RepairedByReboot


def _suspected_node(episode: Episode) -> str | None:
    """Return a running node that has a symptom, preferably that of the fault."""
    symptoms = episode.symptoms()
    suspects = {node for node in episode.nodes if any(name.endswith((f":{node}", f"@{node}")) for name in symptoms)}
    guests = [guest for guest in episode.site.guests if symptoms & {guest.subject, guest.replication}]
    origin = episode.logbook.fault.node if episode.logbook.fault else None
    ranked = [*map(episode.guests.node_of, guests), *sorted(suspects)]
    ranked.sort(key=lambda node: node != origin)
    return next((node for node in ranked if episode.probe.state(f"node:{node}") != "down"), None)


def _would_fence_others(episode: Episode) -> bool:
    """Return whether HA is in use and a vote is already missing. A reboot would then be a fault of its own."""
    is_vote_missing = any(subject.startswith(("node:", "quorum:")) for subject in episode.probe.troubles())
    return is_vote_missing and HA_GUEST.is_met(episode.site)


def _needs_console(episode: Episode, node: str) -> bool:
    return episode.probe.state(f"web:{node}") != OK or f"link:{node}" in episode.symptoms()


def _reboot(episode: Episode, node: str) -> None:
    """Reboot a node, and reset it if its shutdown hangs."""
    subject = f"node:{node}"
    if _needs_console(episode, node):
        episode.admin.run(node, "systemctl reboot", on_console=True)
    else:
        episode.admin.request_shutdown(node, "reboot")
    went_down = episode.wait_for(subject, "down", 150)
    episode.logbook.end_with_boot(node)
    if not (went_down and episode.wait_for(subject)):
        episode.logbook.sequels.append(f"A shutdown of {node} hung, so an admin cut its power.")
        episode.hardware.cut_power(node)
        episode.wait_for(subject, "down")
        episode.hardware.power_on(node)
        episode.wait_for(subject)


def _has_started_guests(episode: Episode, node: str) -> bool:
    return episode.hardware.peek(node, "systemctl is-active pve-guests").ok


def _check_again(episode: Episode) -> set[str]:
    """Return the symptoms that remain. A failed job must run again to show that, and HA takes its time."""
    symptoms = episode.symptoms()
    failed_jobs = [guest for guest in episode.site.guests if guest.replication in symptoms]
    for guest in failed_jobs:
        episode.guests.replicate(guest)
    if failed_jobs or any(guest.subject in symptoms for guest in HA_GUEST.guests(episode.site)):
        episode.wait_until(lambda: not episode.symptoms(), 60)
    episode.pause(_STEADY_S)
    return episode.symptoms()
