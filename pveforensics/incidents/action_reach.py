"""Finds the actions of a period, and decides what each has to do with a resource that failed."""

from bisect import bisect_left, bisect_right
from collections.abc import Hashable, Iterator, Sequence
from enum import IntEnum
from functools import cached_property
from pathlib import PurePosixPath

from pveforensics.common.grouping import group_by_key
from pveforensics.common.span_index import SpanIndex, span_of_times
from pveforensics.history.actions.logins import index_logins
from pveforensics.incidents.causes.change_reach import (
    PARTS,
    ConfiguredPart,
    Footing,
    footing_of_fault,
    name_thing,
    parts_of,
    terms_in,
)
from pveforensics.incidents.disruptions import Disruption
from pveforensics.index.sorted_times import TimeSequence
from pveforensics.model import Finding, History
from pveforensics.model.actions import HA_STACK, QUORUM, START_AT_BOOT, Action, ActionTrace, Delivery, Verb
from pveforensics.model.dependencies import Resource, ResourceKind
from pveforensics.model.outages import Aspect
from pveforensics.setup.service_table import SERVICES
from pveforensics.timebase import MINUTE

_MOST_AT_EACH_END = 100
"""In a very long outage, the response is among its first and its last actions."""
_FREEING_VERBS = (Verb.REMOVE, Verb.MOVE)
_KINDS_OF_STORAGE = (
    ResourceKind.STORAGE,
    ResourceKind.POOL,
    ResourceKind.DATASET,
    ResourceKind.THIN_POOL,
    ResourceKind.VOLUME_GROUP,
)
_WEB_CERTIFICATES = ("pveproxy-ssl", "pve-ssl")
VERBS_OF_JOBS = {
    Aspect.BACKUP: (Verb.BACK_UP,),
    Aspect.MIGRATION: (Verb.MIGRATE,),
    Aspect.REPLICATION: (),
    Aspect.TASK: (Verb.CREATE, Verb.MOVE, Verb.REMOVE, Verb.RESIZE, Verb.RESTORE, Verb.ROLL_BACK),
}
"""The actions that try such work again. A guest can be started and stopped without any bearing on it."""
_BACKUP_SETTINGS = ("file:/etc/pve/jobs.cfg", "file:/etc/vzdump.conf", "backup_job:")
SSH_SETTINGS = ("file:/etc/ssh/", "file:/root/.ssh/", "service:ssh")
_GUEST_FIREWALL = ("file:/etc/pve/firewall/{vmid}.fw",)
_SETTINGS_OF_ASPECTS = {
    Aspect.BACKUP: _BACKUP_SETTINGS,
    Aspect.BACKUPS: _BACKUP_SETTINGS,
    Aspect.JOB: SSH_SETTINGS,
    Aspect.MIGRATION: SSH_SETTINGS,
    Aspect.LOGIN: ("account:", "file:/etc/pve/user.cfg", "file:/etc/shadow", *PARTS["login"].settings),
    Aspect.OTHER: _GUEST_FIREWALL,
}
"""What a function needs apart from the dependency model, as prefixes of resources."""
_REMOUNT_US = 3 * MINUTE
_WORDS_FOR_NO_SPACE = ("space", "nospace", "ENOSPC", "quota", "io-error")
_GUEST_EDITS = (Verb.CHANGE, Verb.SET, Verb.UNLOCK, Verb.RESIZE, *_FREEING_VERBS)


class Bearing(IntEnum):
    """What an action has to do with a disruption."""

    NONE = 0
    NEARBY = 1
    """It was done on an affected node at the time. It may have been an attempt, but it is never credited."""
    NEEDED = 2
    """It concerns something that the resource needs, or that the failure names."""
    DIRECT = 3


class ActionIndex:
    """The actions, logins and notifications of a case for queries by time."""

    def __init__(self, history: History) -> None:
        significant = (action for action in history.actions if not action.is_routine)
        self._by_key = group_by_key((key, action) for action in significant for key in _keys_of(action))
        self.logins = index_logins(history.logins)
        resets = (boot for boot in history.boots if boot.end and boot.ended_by in ("fencing", "kernel_crash"))
        self.resets = SpanIndex(resets, lambda boot: span_of_times(boot.next_start))
        """The boots that a watchdog or a panic ended, by the start of the next one."""
        by_lack = group_by_key((known.delivery is Delivery.NO_TARGET, known) for known in history.notifications)
        self.notifications = TimeSequence(by_lack[False], lambda attempt: attempt.at)
        self.missing_target = next(iter(by_lack[True]), None)

    def on_resource(self, resource: Resource | None, first_us: int, last_us: int) -> Sequence[Action]:
        """Return the actions on a resource in a period, or for None those that can affect more than their own."""
        actions = self._by_key.get(resource, ())
        begin = bisect_left(actions, first_us, key=lambda action: action.at.us)
        stop = bisect_right(actions, last_us, key=lambda action: action.at.us)
        if stop - begin <= 2 * _MOST_AT_EACH_END:
            return actions[begin:stop]
        return [*actions[begin : begin + _MOST_AT_EACH_END], *actions[stop - _MOST_AT_EACH_END : stop]]


def _keys_of(action: Action) -> Iterator[Hashable]:
    if action.resource:
        yield action.resource
    if not action.is_automatic and (not action.guest or _frees_space(action)):
        yield None


def _frees_space(action: Action) -> bool:
    """Return whether a task removed a guest or a snapshot, or moved a disk."""
    return action.verb in _FREEING_VERBS and action.has_succeeded is True


class ActionReach:
    """What some failures rest on. It is worked out only if there is an action to judge."""

    def __init__(self, failures: Sequence[Finding], history: History) -> None:
        self._failures = failures
        self._history = history
        self.nodes = frozenset(node for failure in failures for node in failure.nodes)

    def bearing_on(self, disruption: Disruption, action: Action) -> Bearing:
        """Return what an action during a disruption has to do with it."""
        if action.resource == disruption.resource:
            return _bearing_on_itself(disruption, action)
        own_node = disruption.resource.node
        if disruption.is_side_effect or (own_node and action.resource and action.resource.node not in ("", own_node)):
            return Bearing.NONE
        if action.verb is Verb.BOOT and disruption.resource.kind is not ResourceKind.NODE:
            return _bearing_of_boot(disruption, action)
        if self.touches(action) or _configures(action, disruption.aspect, disruption.guest):
            return Bearing.NEEDED
        if disruption.is_of_job and action.trace is ActionTrace.EFFECT:
            return Bearing.NONE
        is_of_node = action.resource is None or bool(action.resource.node)
        return Bearing.NEARBY if is_of_node and action.node in self.nodes else Bearing.NONE

    def is_set_up_by(self, action: Action) -> bool:
        """Return whether an action concerns the settings of a function that failed, such as the backup jobs."""
        aspects = {seen.capability.aspect for failure in self._failures for seen in failure.observations}
        return any(_configures(action, aspect) for aspect in aspects)

    def touches(self, action: Action) -> bool:
        """Return whether an action concerns something that the failures name or need, other than their guests."""
        resource = action.resource
        if resource is None:
            return False
        if action.guest:
            return _frees_space(action) and not self._full_storages.isdisjoint(self._storages_before(action))
        if resource.kind is ResourceKind.NODE:
            return resource.name in self.nodes or PARTS["cluster"] in self._parts
        if resource in (QUORUM, HA_STACK):
            return PARTS["cluster" if resource == QUORUM else "ha"] in self._parts
        is_local = not resource.node or resource.node in self.nodes
        if is_local and self._is_named(resource):
            return True
        return any(_belongs_to(part, resource) for part in self._parts if is_local or part.spans_cluster)

    def _is_named(self, resource: Resource) -> bool:
        if name_thing(str(resource)) in self._things:
            return True
        if resource.kind not in (ResourceKind.FILE, ResourceKind.PATH):
            return False
        path = PurePosixPath(resource.name)
        is_certificate = path.stem in _WEB_CERTIFICATES and path.parent.name in self.nodes
        is_needed_path = f"path:{path}" in self._things or str(path) in self._paths
        return is_needed_path or (is_certificate and "service:pveproxy" in self._things)

    def _storages_before(self, action: Action) -> Sequence[str]:
        """Return where a guest had disks before an action. One that is gone can have been anywhere."""
        storages = self._history.storages_at(action.guest, action.at)
        return tuple(self._full_storages) if storages is None else storages

    @cached_property
    def _full_storages(self) -> set[str]:
        capabilities = (seen.capability for failure in self._failures for seen in failure.observations)
        full = {capability.name for capability in capabilities if capability.aspect is Aspect.SPACE}
        if full or self._terms.isdisjoint(_WORDS_FOR_NO_SPACE):
            return full
        named = {name for failure in self._failures for name in failure.storages}
        guests = ((guest, failure.start) for failure in self._failures for guest in failure.guests)
        return named or {name for guest, at in guests for name in self._history.storages_at(guest, at) or ()}

    @cached_property
    def _terms(self) -> set[str]:
        """The words in the errors of the failures."""
        steps = (step for failure in self._failures for match in failure.facts for step in match.steps.values())
        values = {value for step in steps for value in step.fields.values()}
        return {term for value in values for term in terms_in(value)}

    @cached_property
    def _paths(self) -> set[str]:
        """The files that the errors name, and their directories."""
        quoted = (term for failure in self._failures for term in terms_in(failure.headline.detail))
        paths = {term for term in (*self._terms, *quoted) if term.startswith("/")}
        return paths | {path.rpartition("/")[0] for path in paths}

    @cached_property
    def _footings(self) -> list[Footing]:
        return [footing_of_fault(failure, self._history) for failure in self._failures]

    @cached_property
    def _things(self) -> set[str]:
        things = {thing for footing in self._footings for thing in footing.things}
        things.update(name_thing(str(seen.resource)) for failure in self._failures for seen in failure.observations)
        things.update(f"storage:{name}" for failure in self._failures for name in failure.storages)
        for service in [service for unit, service in SERVICES.items() if f"service:{unit}" in things]:
            things.update(f"service:{unit}" for unit in service.needs)
            things.update(f"file:{path}" for path in service.files)
        return things

    @cached_property
    def _parts(self) -> set[ConfiguredPart]:
        """The parts that failed. A guest needs both storage and network, so its error has to name one of them."""
        named = [thing for thing in self._things if thing.partition(":")[2] in self._terms]
        parts = {part for footing in self._footings for part in footing.parts}
        parts.update(parts_of(thing.replace("interface:", "bridge:") for thing in named))
        # Only the subject of a network failure shows whether it is one of the cluster network.
        for class_ in {failure.class_ for failure in self._failures} - {"network_failure"}:
            parts.update(parts_of((), class_))
        if self._full_storages:
            parts.add(PARTS["storage"])
        if any(failure.class_ == "ha_failure" for failure in self._failures):
            parts.add(PARTS["placement"])
        return parts


def _configures(action: Action, aspect: Aspect, guest: str = "") -> bool:
    vmid = guest.partition(":")[2]
    prefixes = tuple(prefix.format(vmid=vmid) for prefix in _SETTINGS_OF_ASPECTS.get(aspect, ()))
    return action.resource is not None and str(action.resource).startswith(prefixes)


def _bearing_of_boot(disruption: Disruption, boot: Action) -> Bearing:
    """Return what a boot has to do with anything but its node. It mounts the storages of that node again."""
    is_after_errors = disruption.aspect is Aspect.STORAGE and disruption.last_failure_us < boot.at.us
    return Bearing.NEEDED if is_after_errors and disruption.end_us - boot.at.us <= _REMOUNT_US else Bearing.NONE


def _bearing_on_itself(disruption: Disruption, action: Action) -> Bearing:
    if disruption.guest and disruption.aspect in VERBS_OF_JOBS:
        return Bearing.DIRECT if action.verb in (*VERBS_OF_JOBS[disruption.aspect], *_GUEST_EDITS) else Bearing.NONE
    if disruption.is_cut_off and action.actor == START_AT_BOOT:
        return Bearing.NONE  # A guest starts whether or not it can be reached.
    return Bearing.NONE if action.verb is Verb.BACK_UP else Bearing.DIRECT


def _belongs_to(part: ConfiguredPart, resource: Resource) -> bool:
    if not resource.name:
        return (ResourceKind.STORAGE if resource.kind in _KINDS_OF_STORAGE else resource.kind) in part.things
    if resource.kind is ResourceKind.NIC:
        return part == PARTS["network"]
    subject = f"{resource.kind}:{resource.name}"
    return subject in part.things or subject.startswith((*part.settings, *part.software))
