"""What was done to a running node: starts and stops of units, unmounts, reboots and boots."""

from collections.abc import Iterator, Mapping, Sequence
from itertools import pairwise

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.history.actions.resources import resource_on
from pveforensics.history.nodes.boot_ends import COMPLETE
from pveforensics.history.nodes.daemon_stops import DaemonStop, daemon_stops
from pveforensics.history.storage.named_storages import storages_mounted_by, unmounted_path
from pveforensics.index.by_node import remembered
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.index.web_requests import web_requests
from pveforensics.model import Boot, BootManner, Event
from pveforensics.model.actions import SYSTEMD, Action, ActionTrace, Verb
from pveforensics.model.dependencies import ResourceKind
from pveforensics.setup.service_table import any_unit_named_by
from pveforensics.timebase import FOREVER_US, MINUTE, SECOND, Instant

_Dated = tuple[Instant, Event]

_UNIT_KINDS = ("service.stopped", "service.started", "service.start_failed", "service.restarted")
_REBOOT_KINDS = ("clean_reboot_requested", "clean_kexec_requested", "clean_reboot_target")
_SHUTDOWN_KINDS = (*_REBOOT_KINDS, "clean_poweroff_requested", "clean_target_stopped", "clean_shutdown_target")
LONGEST_BOOT_US = 10 * MINUTE
_LONGEST_RESTART_US = 90 * SECOND
"""systemd gives a unit this long to start."""
_BEFORE_SHUTDOWN_US = 5 * SECOND
"""Units begin to stop before the first target does."""


def find_unit_actions(view: TimelineIndex) -> Iterator[Action]:
    """Yield the starts, stops and restarts of units that are not part of a boot or a shutdown."""
    for boot in view.boots:
        lines = _lines_before_shutdown(view, boot, *_UNIT_KINDS)
        by_unit = group_by_key((any_unit_named_by(event), (at, event)) for at, event in lines)
        by_unit.pop("", None)
        booted_us = _end_of_startup_us(view, boot)
        for unit, own in by_unit.items():
            first_at, first = own[0]
            is_during_startup = first.kind != "service.stopped" and first_at.us <= booted_us
            is_started_by_boot = is_during_startup and not _follows_failure(view, boot, unit, own[0])
            for action in _actions_on_unit(view, boot.node, unit, own[1:] if is_started_by_boot else own):
                # A boot can report a start twice, and each unit that needs a failed one tries to start it again.
                is_early = action.verb is Verb.START and is_started_by_boot and action.at.us - first_at.us < MINUTE
                is_repair = action.has_succeeded and first.kind == "service.start_failed"
                if not is_early or is_repair:
                    yield action
                elif not action.has_succeeded:
                    yield replace(action, actor=SYSTEMD)


def _follows_failure(view: TimelineIndex, boot: Boot, unit: str, line: _Dated) -> bool:
    """Return whether a line is the start of a unit that had already run and failed. The log can lack its first start."""
    at, event = line
    if event.kind != "service.started":
        return False
    failures = view.events_between(boot.node, _span_us(boot)[0], at.us, "service.failed")
    return any(any_unit_named_by(failure) == unit for _, failure in failures)


@remembered
def _ends_of_stops(view: TimelineIndex, node: str) -> Mapping[tuple[str, int], DaemonStop]:
    return {(stop.unit, stop.stopped.us): stop for stop in daemon_stops(view, node)}


def _can_be_restart(view: TimelineIndex, unit: str, begun: Action, at: Instant) -> bool:
    """Return whether a line at this time can still belong to the same request as a stop."""
    tasks = view.events_between(begun.node, begun.at.us - SECOND, begun.at.us, "task.start")
    if any((task.fields["type"], task.fields["tid"]) == ("srvstop", unit) for _, task in tasks):
        return False
    stop = _ends_of_stops(view, begun.node).get((unit, begun.last_us))
    return stop.is_restart if stop else at.us - begun.last_us <= _LONGEST_RESTART_US


def _actions_on_unit(view: TimelineIndex, node: str, unit: str, lines: Sequence[_Dated]) -> Iterator[Action]:
    """Yield the actions in the lines of one unit. A stop that a start follows directly is a restart."""
    resource = resource_on(node, ResourceKind.SERVICE, unit)
    begun: Action | None = None
    for at, event in lines:
        is_stopped = event.fields.get("what") == "Stopped"
        if begun and not is_stopped and not _can_be_restart(view, unit, begun, at):
            yield begun
            begun = None
        action = Action(at, node, Verb.STOP, resource, ActionTrace.EFFECT, event.evidence[:1])
        if event.kind == "service.restarted":
            begun = replace(action, verb=Verb.RESTART, actor=SYSTEMD)
        elif event.kind == "service.stopped":
            begun = replace(begun or action, end=at)
        else:
            verb = Verb.RESTART if begun else Verb.START
            ended = replace(begun or action, verb=verb, end=at, result_lines=action.evidence)
            yield replace(ended, has_succeeded=event.kind == "service.started")
            begun = None
    # systemd has only scheduled a restart that has no result by the end of the boot.
    if begun and begun.actor != SYSTEMD:
        yield begun


def find_unmounts(view: TimelineIndex) -> Iterator[Action]:
    """Yield each time that a storage or a directory was unmounted on a running node, which Proxmox VE does not do by itself."""
    for boot in view.boots:
        for at, event in _lines_before_shutdown(view, boot, "storage.unmounted"):
            storage = resource_on(boot.node, ResourceKind.STORAGE, event.fields["mount"].replace("\\x2d", "-"))
            yield Action(at, boot.node, Verb.UNMOUNT, storage, ActionTrace.EFFECT, event.evidence[:1])
        for at, event in _lines_before_shutdown(view, boot, "filesystem.unmounted"):
            directory = resource_on(boot.node, ResourceKind.PATH, unmounted_path(event))
            yield Action(at, boot.node, Verb.UNMOUNT, directory, ActionTrace.EFFECT, event.evidence[:1])


def find_mounts(view: TimelineIndex) -> Iterator[Action]:
    """Yield each time that systemd mounted the directory of a storage after the startup of its node."""
    for boot in view.boots:
        booted_us = _end_of_startup_us(view, boot)
        for at, event in _lines_before_shutdown(view, boot, "storage.mount_changed"):
            for name in storages_mounted_by(view, event) if at.us > booted_us else ():
                storage = resource_on(boot.node, ResourceKind.STORAGE, name)
                yield Action(
                    at, boot.node, Verb.MOUNT, storage, ActionTrace.EFFECT, event.evidence[:1], is_harmless=True
                )


def find_power_actions(view: TimelineIndex) -> Iterator[Action]:
    """Yield the reboots and shutdowns of nodes, and each boot that no reboot accounts for."""
    for at, user, _, path, lines in web_requests(view):
        match path.split("/"):
            case ["nodes", name, "status"]:
                target = resource_on("", ResourceKind.NODE, view.resolve(name))
                # The request is logged when it has ended, and without saying whether the node is to come back.
                yield Action(at.plus(-1), target.name, Verb.SHUT_DOWN, target, ActionTrace.REQUEST, lines, user)
    for node in view.nodes:
        for boot, following in pairwise((*view.boots_of(node), None)):
            if boot:
                yield from _between_boots(view, boot, following)


def _between_boots(view: TimelineIndex, boot: Boot, following: Boot | None) -> Iterator[Action]:
    resource = resource_on("", ResourceKind.NODE, boot.node)
    lines = _shutdown_lines(view, boot)
    is_reboot = any(event.kind in _REBOOT_KINDS for _, event in lines)
    for at, event in lines[:1]:
        action = Action(at, boot.node, Verb.SHUT_DOWN, resource, ActionTrace.EFFECT, event.evidence[:1], end=boot.end)
        if message := event.fields.get("reason"):
            action = replace(action, detail=f"with the message “{message}”")
        if is_reboot:
            final_lines = view.events_between(boot.node, at.us, _span_us(boot)[1], *COMPLETE)
            action = replace(action, verb=Verb.REBOOT, end=boot.next_start, is_unconfirmed_reboot=not final_lines)
        yield action
    if following and following.start and not is_reboot:
        yield Action(following.start, boot.node, Verb.BOOT, resource, ActionTrace.EFFECT, following.evidence[:1])


def _span_us(boot: Boot) -> tuple[int, int]:
    return boot.start.us if boot.start else 0, boot.end.us if boot.end else FOREVER_US


def _shutdown_lines(view: TimelineIndex, boot: Boot) -> Sequence[_Dated]:
    if boot.manner is not BootManner.CLEAN:
        return ()
    return view.events_between(boot.node, *_span_us(boot), *_SHUTDOWN_KINDS)


def _lines_before_shutdown(view: TimelineIndex, boot: Boot, *kinds: str) -> Sequence[_Dated]:
    first_us, last_us = _span_us(boot)
    if shutdown := _shutdown_lines(view, boot):
        at, event = shutdown[0]
        last_us = at.us - (1 if event.program == "systemd-logind" else _BEFORE_SHUTDOWN_US)
    elif boot.manner is BootManner.CLEAN:
        last_us -= 5 * MINUTE
    return view.events_between(boot.node, first_us, last_us, *kinds)


def _end_of_startup_us(view: TimelineIndex, boot: Boot) -> int:
    """Return the time until which a boot starts units. It can wait for quorum indefinitely."""
    first_us, last_us = _span_us(boot)
    reached = view.events_between(boot.node, first_us, last_us, "boot_target_multiuser")
    return reached[0][0].us if reached else first_us + LONGEST_BOOT_US
