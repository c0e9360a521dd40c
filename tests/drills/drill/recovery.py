"""Brings back what is still out once the cause is repaired, which depends on the detours that were taken."""

from .episode import Episode
from .scenarios.steps import retry_replication, wait_for_ha_state
from .site import SiteGuest

_INFRASTRUCTURE = ("node:", "quorum:", "web:", "storage:")


def recover(episode: Episode, forgotten_s: float = 0) -> None:
    """Start the guests and repeat the jobs. One guest without "Start at boot" is noticed `forgotten_s` later."""
    episode.logbook.role = "repair"
    site = episode.site
    episode.wait_until(lambda: episode.is_healthy(_INFRASTRUCTURE), 300)
    episode.wait_until(lambda: not _out_of_order(episode, site.guests), 60)
    manual_guests = _out_of_order(episode, site.manual_guests)
    forgotten = episode.random.choice(manual_guests) if forgotten_s and manual_guests else None
    for guest in (*site.guests, *manual_guests):
        if guest != forgotten:
            _bring_back(episode, guest)
    _repeat_jobs(episode)
    if forgotten:
        episode.wait_until(lambda: not _out_of_order(episode, site.guests))
        episode.pause(forgotten_s)
        episode.admin.hand_over()
        if _bring_back(episode, forgotten):
            text = f"{forgotten}, which does not start at boot, was forgotten and brought back last."
            episode.logbook.note("forgotten", text)


def _out_of_order(episode: Episode, guests: list[SiteGuest]) -> list[SiteGuest]:
    return [guest for guest in guests if episode.needs_repair(guest.subject)]


def _bring_back(episode: Episode, guest: SiteGuest) -> bool:
    """Return whether a guest needed help."""
    if not episode.needs_repair(guest.subject):
        return False
    state = episode.probe.state(guest.subject)
    if guest.ha and state == "down":
        return _clear_ha_error(episode, guest)
    if state != "down":
        episode.guests.command(guest, "stop")
        episode.wait_for(guest.subject, "down", 60)
    episode.guests.start(guest)
    return True


def _clear_ha_error(episode: Episode, guest: SiteGuest) -> bool:
    if not wait_for_ha_state(episode, guest, guest.home, "error", limit_s=0):
        return False
    episode.guests.request_ha_state(guest, "disabled")
    episode.pause(20)
    episode.guests.request_ha_state(guest, "started")
    return True


def _repeat_jobs(episode: Episode) -> None:
    for guest in episode.site.guests:
        if f"backup:{guest.subject}" in episode.logbook.still_failing() - episode.logbook.left_broken:
            episode.guests.back_up(guest)
    retry_replication(episode)
