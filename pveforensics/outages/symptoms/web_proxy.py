"""What keeps a running pveproxy from serving anybody: workers that exit as they start, or a new certificate."""

from collections.abc import Iterator, Sequence
from itertools import groupby
from typing import NamedTuple

from pveforensics.history.episodes import NodeEpisodes
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import ClosedBy, Event, Interval
from pveforensics.setup.collected.configuration import Configuration
from pveforensics.setup.dependencies.logins import web_logins
from pveforensics.setup.service_table import PROXY, START_TIMEOUT_S
from pveforensics.timebase import DAY, MINUTE, Instant

_LOADED = "service.certificate_loaded"
_SIGNS_OF_START = (_LOADED, "service.daemon_start", "service.daemon_restart")
_STATES_OF_ERRORS = {"service.proxy_certificate": "proxy_without_key", "service.proxy_error": "proxy_without_log"}
_RESPAWN_S = 5
"""pveproxy replaces a worker that has exited within this time (pve-common:src/PVE/Daemon.pm)."""
_INSTALLATION_US = 15 * MINUTE
"""The work on a certificate takes up to this long: an order through ACME, or the retries of somebody who is locked out."""
_SIGNS_OF_CLIENTS = ("task.start", "guest.updated", "auth.failure", "web.page_served", "web.change")


class _Start(NamedTuple):
    """A start or reload of pveproxy. Its line is that of the custom certificate, if it loaded one."""

    at: Instant
    line: Event
    is_reload: bool


def track_workers(view: TimelineIndex, _: Configuration, __: Sequence[Interval]) -> Iterator[Interval]:
    """Yield the states of `node:<n>` in which the workers of pveproxy could not use a file, and the start that ended them."""
    for node in view.nodes:
        episodes = NodeEpisodes(view, node, 10 * MINUTE)
        for event in view.events_of(node, *_STATES_OF_ERRORS, "service.daemon_start"):
            if event.fields.get("file"):
                episodes.add(event.at, event, f"node:{node}", _STATES_OF_ERRORS[event.kind], dict(event.fields))
            elif event.kind == "service.daemon_start":
                for key, episode in list(episodes.going_on.items()):
                    episodes.close_if_over(key, event.at)
                    if key in episodes.going_on and _have_workers_lasted(view, event, episode.last):
                        episodes.end(key, episode.last, ClosedBy.LAST_MESSAGE)
                        yield Interval(f"node:{node}", "proxy_restarted", event.at, event.at, {}, event.evidence[:1])
        # While the errors last, each respawn repeats them. Once they have stopped, any use can show the recovery.
        for key, episode in list(episodes.going_on.items()):
            if episode.last and view.covered(node, episode.last, episode.last.plus(3 * _RESPAWN_S)):
                episodes.end(key, episode.last, ClosedBy.LAST_MESSAGE)
        yield from episodes.close()


def _have_workers_lasted(view: TimelineIndex, start: Event, last_error: Instant | None) -> bool:
    """Return whether the workers of a new pveproxy ran for so long that their replacements would have failed too."""
    # One event stands for all errors of a minute, so it can begin before the start and end after it.
    if start.program != PROXY or start.at is None or last_error is None or last_error >= start.at:
        return False
    until = start.at.plus(2 * _RESPAWN_S)
    ends = view.events_between(start.node, start.at.us, until.us, *_STATES_OF_ERRORS, "service.daemon_stop")
    has_ended = any(end.program == PROXY and (at > start.at or end.kind in _STATES_OF_ERRORS) for at, end in ends)
    return view.covered(start.node, start.at, until) and not has_ended


def track_certificates(view: TimelineIndex, _: Configuration, __: Sequence[Interval]) -> Iterator[Interval]:
    """Yield `certificate:<file>@<node>` as `withdrawn` if a later start did without it, and else as `unverified`.

    pveproxy names a custom certificate at each start, but logs no error for a key that does not match it.
    """
    for node in view.nodes:
        if not view.events_of(node, _LOADED):
            continue
        runs = [list(run) for _, run in groupby(_read_starts(view, node), lambda start: start.line.kind == _LOADED)]
        # The first start in the logs does not show since when its certificate has been in use.
        for run, later in zip(runs[1:], (*runs[2:], ()), strict=False):
            new, removal = run[0], later[0] if later else None
            until = removal.at if removal else view.last_sign(node)
            if new.line.kind != _LOADED or until is None:
                continue
            # Most certificates work, and silence proves nothing. Whoever is locked out tries again, or collects the logs.
            is_just_installed = removal is None and not new.is_reload and until.us - new.at.us <= _INSTALLATION_US
            if (is_just_installed or _was_retried(run)) and _is_untested(view, node, new.at, until):
                yield _state_of(new, removal)


def _was_retried(run: Sequence[_Start]) -> bool:
    """Return whether pveproxy was restarted twice with a new certificate. The API and log rotation only reload it."""
    return sum(not start.is_reload and start.at.us - run[0].at.us <= _INSTALLATION_US for start in run) > 1


def _read_starts(view: TimelineIndex, node: str) -> Iterator[_Start]:
    """Yield the starts, except those that found no custom certificate because /etc/pve was unavailable."""
    loaded = None
    for at, event in view.dated_events(node, *_SIGNS_OF_START):
        if event.program != PROXY or event.fields.get("pid"):
            continue
        if event.kind == _LOADED:
            loaded = _Start(at, event, is_reload=False)
            continue
        is_reload = event.kind == "service.daemon_restart"
        if loaded and at.seconds_since(loaded.at) <= START_TIMEOUT_S:
            yield loaded._replace(is_reload=is_reload)
        elif not view.events_between(node, at.us - MINUTE, at.plus(_RESPAWN_S).us, "service.proxy_certificate"):
            yield _Start(at, event, is_reload)
        loaded = None


def _is_untested(view: TimelineIndex, node: str, since: Instant, until: Instant) -> bool:
    """Return whether nothing shows how a certificate worked. Nobody does without the web interface for over a day."""
    if until.us - since.us > DAY or not view.covered(node, since, until):
        return False
    earlier_tasks = view.events_between(node, since.us - _INSTALLATION_US, since.us, "task.start")
    if any(task.fields.get("type", "").startswith("acme") for _, task in earlier_tasks):
        return False
    lines = view.events_between(node, since.us, until.us, *_SIGNS_OF_CLIENTS, "service.proxy_certificate")
    if any(line.program in (PROXY, "pvedaemon") for _, line in lines):
        return False
    checks = (dump.at for dump in view.snapshots_of(node, "certificate_files") if dump.at)
    has_login = any(since < at < until for at, _, _ in web_logins(view, node))
    return not has_login and not any(since < at <= until for at in checks)


def _state_of(new: _Start, removal: _Start | None) -> Interval:
    file = new.line.fields["file"]
    subject = f"certificate:{file.rpartition('/')[2]}@{new.line.node}"
    if removal is None:
        return Interval(subject, "unverified", new.at, None, {"file": file}, new.line.evidence[:1])
    lines = (*new.line.evidence[:1], *removal.line.evidence[:1])
    return Interval(subject, "withdrawn", new.at, removal.at, {"file": file, "closed_by": ClosedBy.BACK}, lines)
