"""Plays a scenario under the conditions of its episode."""

from collections.abc import Collection
from contextlib import suppress

from .conditions import Condition
from .detours import LeftUnrepaired, RepairedByReboot, give_up, stop_bystander, try_reboot
from .episode import Episode
from .recovery import recover
from .scenarios.registry import DrillScenario
from .truth import HEALTHY


def play_scenario(
    episode: Episode,
    scenario: DrillScenario,
    conditions: Collection[Condition],
    late_s: float,
    *,
    unrepaired: bool = False,
) -> None:
    """Cause the fault and repair it. A forgotten guest and a relapse wait half as long as a late response."""
    if scenario.kind == HEALTHY:
        scenario.play(episode)
        return
    if "late" in conditions:
        episode.response_delay_s = late_s * episode.random.uniform(0.8, 1.2)
    if "reboot" in conditions:
        episode.detours.append(try_reboot)
    if "forgotten" in conditions:
        episode.detours.append(stop_bystander)
    if unrepaired:
        episode.detours.append(give_up)
    choices = episode.random.getstate()
    _play_once(episode, scenario)
    if unrepaired:
        return
    recover(episode, late_s / 2 if "forgotten" in conditions else 0)
    if "relapse" in conditions and _return_to_normal(episode):
        episode.pause(late_s / 2)
        # The same choices lead to the same victim.
        episode.random.setstate(choices)
        _play_once(episode, scenario)
        episode.logbook.require(episode.has_expected_effects(), "the relapse did not have the same effects")
        episode.logbook.note("relapse", "After the recovery, the same fault happened a second time.")
        recover(episode)


def _play_once(episode: Episode, scenario: DrillScenario) -> None:
    episode.admin.hand_over()
    with suppress(RepairedByReboot, LeftUnrepaired):
        scenario.play(episode)
    episode.detours.clear()


def _return_to_normal(episode: Episode) -> bool:
    """Move the guests home that HA has recovered elsewhere, and return whether all is as before the fault."""
    episode.logbook.role = "routine"
    if not episode.wait_until(episode.is_healthy, 300):
        return False
    for guest in episode.site.guests:
        if episode.guests.node_of(guest) != guest.home:
            with episode.logbook.planned(guest.subject):
                if not episode.guests.migrate(guest, guest.home):
                    return False
    return True
