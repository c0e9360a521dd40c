"""The one test of whether an action bears on a failure. Triggers, leads, the steps of a repair and its milestones ask it.

An action bears on a failure if it touches what failed, something that this needed, or a name in the error.
Closeness in time counts only for a command whose effect is unknown. A login bears on nothing.
"""

import re
from collections.abc import Sequence
from enum import IntEnum
from fnmatch import fnmatchcase
from functools import cached_property
from pathlib import PurePosixPath

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.findings.matched_facts import matches_of
from pveforensics.history.actions.network_edits import is_network_edit
from pveforensics.history.actions.resources import CONFIGURATION, vmids_in
from pveforensics.incidents.causes.filtered_traffic import FilterMatch, match_filter_rule
from pveforensics.incidents.causes.prerequisites import (
    PARTS,
    ConfiguredPart,
    Prerequisites,
    full_storage_of,
    name_thing,
    parts_of,
    prerequisites_of_fault,
    terms_in,
    uses_only_other_nics,
)
from pveforensics.incidents.disruptions import Disruption
from pveforensics.incidents.failures import failure_time, has_held_up_guest, is_failed_start, runs_twice
from pveforensics.incidents.option_effects import can_rest_on_volumes, is_held_by_others
from pveforensics.model import Criticality, FailureHarm, Finding, History
from pveforensics.model.actions import HA_STACK, QUORUM, START_AT_BOOT, TRUSTED_KEYS, Action, ActionTrace, Verb
from pveforensics.model.dependencies import Resource, ResourceKind
from pveforensics.model.outages import Aspect
from pveforensics.setup.service_table import SERVICES, ServiceRole
from pveforensics.timebase import FOREVER_US, MINUTE, SECOND

VERBS_OF_JOBS = {
    Aspect.BACKUP: (Verb.BACK_UP,),
    Aspect.MIGRATION: (Verb.MIGRATE,),
    Aspect.REPLICATION: (),
    Aspect.TASK: (Verb.CREATE, Verb.MOVE, Verb.REMOVE, Verb.RESIZE, Verb.RESTORE, Verb.ROLL_BACK),
}
"""The actions that try such work again. A guest can be started and stopped without any bearing on it."""
_GUEST_EDITS = (Verb.CHANGE, Verb.SET, Verb.UNLOCK, Verb.RESIZE, Verb.REMOVE, Verb.MOVE)
_POWER_VERBS = (Verb.START, Verb.STOP, Verb.SHUT_DOWN, Verb.REBOOT, Verb.RESET, Verb.RESUME, Verb.BOOT)
_VOLUME_KINDS = (ResourceKind.DATASET, ResourceKind.VOLUME)
_STORAGE_KINDS = (ResourceKind.STORAGE, ResourceKind.POOL, ResourceKind.THIN_POOL, ResourceKind.VOLUME_GROUP)
_FILE_KINDS = (ResourceKind.FILE, ResourceKind.PATH)
_KINDS_WITH_PATHS = (*_FILE_KINDS, *_VOLUME_KINDS)
_QUOTED_NAME = LazyPattern(r"'([\w.-]+)'")
_SNAPSHOT_OF_VOLUME = LazyPattern(r"(?:vm|subvol)-(?P<vmid>\d+)-disk-\d+[@_](?P<snapshot>[\w-]+)$")
"""ZFS and Ceph put an at sign before the name of a snapshot, and LVM an underscore."""
_WEB_CERTIFICATES = ("pveproxy-ssl", "pve-ssl")
_WITH_OWN_MODULES = LazyPattern(r"lib(?:pve|proxmox)-|qemu-server$|pve-(?:(?:ha-)?manager|cluster|container|firewall)$")
_BACKUP_SETTINGS = ("file:/etc/pve/jobs.cfg", "file:/etc/vzdump.conf", "backup_job:")
_SSH_SETTINGS = ("file:/etc/ssh/", "file:/root/.ssh/", "service:ssh", f"function:{TRUSTED_KEYS}")
_SETTINGS_OF_ASPECTS = {
    Aspect.BACKUP: _BACKUP_SETTINGS,
    Aspect.BACKUPS: _BACKUP_SETTINGS,
    Aspect.JOB: _SSH_SETTINGS,
    Aspect.MIGRATION: _SSH_SETTINGS,
    Aspect.LOGIN: ("account:", "file:/etc/pve/user.cfg", "file:/etc/shadow", *PARTS["login"].settings),
    Aspect.REACHABLE: ("file:/etc/pve/firewall/{vmid}.fw",),
}
"""What a function needs apart from the dependency model, as prefixes of resources."""
_KNOWN_SETTINGS = (
    *_BACKUP_SETTINGS,
    *_SSH_SETTINGS,
    "file:/etc/pve/",
    *(name for part in PARTS.values() for name in part.settings),
)
"""It is known what these are for, so they bear only on the failures that rest on them."""
_WORDS_FOR_NO_SPACE = ("space", "nospace", "ENOSPC", "quota", "io-error")
_WORDS_FOR_SNAPSHOTS = ("snapshot", "snapshot-delete", "snapshots")
_ASPECTS_OF_CONNECTIONS = (Aspect.REACHABLE, Aspect.QUORUM, Aspect.MEMBER, Aspect.QDEVICE)
_RUNNERS_OF_JOBS = ("pvedaemon", "pvescheduler")
_LONGEST_PREPARATION_US = 10 * MINUTE


class Relevance(IntEnum):
    """What an action has to do with a failure."""

    NONE = 0
    POSSIBLE = 1
    """It is a command or a filter rule with an unknown effect, or the restart of a daemon. It is never credited."""
    NEEDED = 2
    """It concerns something that the resource needs, or that the failure names."""
    DIRECT = 3


class RelevanceTest:
    """What some failures rest on. It is worked out only if there is an action to judge."""

    def __init__(self, failures: Sequence[Finding], history: History) -> None:
        self.failures = failures
        self._history = history
        first_hosts = (twice.fields.get("other") for twice in matches_of(list(filter(runs_twice, failures)), "twice"))
        self.nodes = frozenset(node for failure in failures for node in failure.nodes).union(filter(None, first_hosts))

    @property
    def is_harmless(self) -> bool:
        """Whether nothing depends on what failed, as with a metric server. Nobody restarts other daemons for that."""
        are_minor = all(failure.criticality.rank <= Criticality.LOW.rank for failure in self.failures)
        return are_minor and all(failure.traits.harm is FailureHarm.NONE for failure in self.failures)

    def relevance_of(self, action: Action, disruption: Disruption | None = None) -> Relevance:
        """Return what an action has to do with the failures: during one of their disruptions, or else before them."""
        if action.resource in ([disruption.resource] if disruption else self.failed):
            return Relevance.DIRECT if self._bears_on_itself(action, disruption) else Relevance.NONE
        if not action.can_be_repair or (disruption and _is_beside(disruption, action)) or self._cuts_others(action):
            return Relevance.NONE
        can_be_needed = disruption is None or ServiceRole.REPORTS not in _roles_of_service(action)
        if can_be_needed and self._is_needed(action, disruption):
            is_unproven_cause = disruption is None and self._match_filter(action) is FilterMatch.UNKNOWN
            return Relevance.POSSIBLE if is_unproven_cause else Relevance.NEEDED
        return (
            Relevance.POSSIBLE if action.node in self.nodes and self._may_bear(action, disruption) else Relevance.NONE
        )

    def _cuts_others(self, action: Action) -> bool:
        """Return whether a rule of the packet filter, or a NIC that was taken down, misses every failed connection."""
        resource = action.resource
        if resource is None:
            return False
        if resource.kind is ResourceKind.NIC and action.verb is Verb.STOP:
            return self._use_other_nics(resource)
        return self._match_filter(action) is FilterMatch.NO

    def _match_filter(self, action: Action) -> FilterMatch | None:
        """Return whether a command for the packet filter matches a failed connection, or None for other actions."""
        if action.resource is None or action.resource.kind is not ResourceKind.FIREWALL:
            return None
        cluster = self._history.cluster_at(action.at)
        matches = (match_filter_rule(action.command, needs, cluster) for needs in self._prerequisites)
        return max(matches, default=FilterMatch.NO)

    def _use_other_nics(self, nic: Resource) -> bool:
        """Return whether the interfaces below each failure are known, and this is none of them."""
        is_involved = name_thing(str(nic)) in self._things
        are_spared = all(uses_only_other_nics(needs.things, nic, self._history) for needs in self._prerequisites)
        return are_spared and not is_involved

    def is_in_error(self, action: Action) -> bool:
        """Return whether the errors name the resource of an action."""
        resource = action.resource
        if resource is None or not self._is_within_reach(resource.name, resource.node):
            return False
        return resource.name in self.quoted_names or (
            resource.kind in _KINDS_WITH_PATHS and self._is_quoted(resource.name)
        )

    def addresses_error(self, action: Action) -> bool:
        """Return whether an action changed or removed the very thing that the errors name."""
        if action.verb is Verb.UNLOCK:
            return self.says("locked") or any(failure.class_ == "stuck_lock" for failure in self.failures)
        if action.guest:
            return self.says(*action.options) or self.has_value_in_error(action) or self._is_needed(action, None)
        if action.resource in self.failed or self.is_in_error(action) or self._has_replaced_named_value(action):
            return True
        return any(map(self._is_quoted, action.operands))

    def _has_replaced_named_value(self, action: Action) -> bool:
        """Return whether an edit took away a value that the errors name, such as the port that a bridge lacked."""
        change = action.change
        if change is None or change.kind != "config":
            return False
        return any(self.says(term) for term in terms_in(change.old) - terms_in(change.new) if not term.isdecimal())

    def is_of_named_snapshot(self, action: Action) -> bool:
        """Return whether an action is on the storage's part of a snapshot that the failures of its guest name."""
        resource = action.resource
        if resource is None or resource.kind not in _VOLUME_KINDS:
            return False
        found = _SNAPSHOT_OF_VOLUME.search(resource.name)
        if found is None or not self._is_within_reach(resource.name, resource.node):
            return False
        is_of_failed_guest = any(failed.name.partition(":")[2] == found["vmid"] for failed in self.failed)
        return is_of_failed_guest and self.says(found["snapshot"])

    def has_deleted_named_volume(self, action: Action) -> bool:
        """Return whether an action deleted a guest, and with it a volume that the errors name."""
        return action.has_freed_space and not action.part and action.resource in self.owners_of_volumes

    @cached_property
    def owners_of_volumes(self) -> list[Resource]:
        """The guests that own the volumes in the errors, other than those that failed."""
        vmids = vmids_in([name for path in self._quoted_paths for name in path[-1:]])
        owners = (Resource(ResourceKind.GUEST, f"{type_}:{vmid}") for vmid in sorted(vmids) for type_ in ("vm", "ct"))
        return [owner for owner in owners if owner not in self.failed]

    @cached_property
    def storages_of_volumes(self) -> set[Resource]:
        """The storages of the volumes in the errors, as shared ones and on each failed node."""
        names = {term.partition(":")[0] for term in self._terms if ":" in term}
        return {Resource(ResourceKind.STORAGE, name, node) for name in names for node in ("", *self.nodes)}

    @cached_property
    def obstructing_guests(self) -> list[Resource]:
        """The guests for whose startup delay others waited."""
        waits = (match.first.fields.get("waits_for") for failure in self.failures for match in failure.facts)
        return [Resource(ResourceKind.GUEST, guest) for guest in dict.fromkeys(waits) if guest]

    def has_value_in_error(self, action: Action) -> bool:
        """Return whether the errors name an option that a command set, or its value."""
        _, _, options = action.command.partition(" -")
        keys = tuple(word.lstrip("-") for word in f"-{options}".split() if word.startswith("--"))
        return not self.quoted_names.isdisjoint(terms_in(options)) or any(term.startswith(keys) for term in self._terms)

    def is_named(self, action: Action) -> bool:
        """Return whether an action is on a resource that the failures are known to need, and not just on one of its kind."""
        resource = action.resource
        if resource is None or resource.node not in ("", *self.nodes):
            return False
        if name_thing(str(resource)) in self._things or self._is_on_needed_mount(action):
            return True
        path = PurePosixPath(resource.name)
        is_certificate = path.stem in _WEB_CERTIFICATES and path.parent.name in self.nodes
        is_needed = f"path:{path}" in self._things or (is_certificate and "service:pveproxy" in self._things)
        is_parent = action.is_deletion and any(thing.startswith(f"path:{path}/") for thing in self._things)
        return resource.kind in _FILE_KINDS and (is_needed or is_parent)

    def _is_on_needed_mount(self, action: Action) -> bool:
        """Return whether a command names the mount point of a file system that the failures need."""
        resource = action.resource
        if resource is None or resource.kind not in _FILE_KINDS or not action.command:
            return False
        return f"{ResourceKind.MOUNT}:{resource.name}" in self._things and can_rest_on_volumes(self.failures)

    def can_involve(self, guest: str) -> bool:
        """Return whether a guest can have caused the failures, or have held a device or the memory that was needed."""
        is_named = self.names_guest(guest) or any(guest in failure.guests for failure in self.failures)
        return is_named or self._is_held_by_others

    @cached_property
    def _is_held_by_others(self) -> bool:
        return is_held_by_others(self.failures)

    def names_guest(self, guest: str) -> bool:
        """Return whether the errors have the ID of a guest."""
        return self.says(guest, guest.partition(":")[2])

    def says(self, *terms: str) -> bool:
        """Return whether one of these words is in the errors."""
        return not self._terms.isdisjoint(terms)

    @cached_property
    def failed(self) -> list[Resource]:
        """What failed itself. The guests of a node, a service or a storage are only its victims."""
        observed = (seen.resource for failure in self.failures for seen in failure.observations)
        guests = (Resource(ResourceKind.GUEST, thing) for thing in sorted(self._things) if thing[:3] in ("vm:", "ct:"))
        return list(dict.fromkeys((*observed, *guests)))

    def _bears_on_itself(self, action: Action, disruption: Disruption | None) -> bool:
        """Return whether an action on what failed can have to do with the way in which it failed."""
        if action.is_of_snapshot and not self._full_storages and not self.says(*_WORDS_FOR_SNAPSHOTS):
            return disruption is not None and disruption.aspect in (Aspect.TASK, Aspect.UNLOCKED)
        if _is_blind_edit(action) and not self.can_rest_on_option(action.guest):
            return False
        if disruption is None:
            return _can_precede(action)
        if disruption.guest and disruption.aspect in VERBS_OF_JOBS:
            return action.verb in (*VERBS_OF_JOBS[disruption.aspect], *_GUEST_EDITS)
        # A guest starts whether or not it can be reached.
        return action.verb is not Verb.BACK_UP and not (disruption.is_cut_off and action.actor == START_AT_BOOT)

    def can_rest_on_option(self, guest: str) -> bool:
        """Return whether an edit with unknown values can matter. Most options take effect only with a start."""
        if (
            self._full_storages
            or self.says("locked")
            or any(failure.storages or failure.jobs for failure in self.failures)
        ):
            return False
        own = (failure for failure in self.failures if guest in failure.guests and not failure.is_node_end)
        return any(is_failed_start(failure) or failure.impact.effect != "down" for failure in own)

    def _is_needed(self, action: Action, disruption: Disruption | None) -> bool:
        """Return whether an action concerns something that the failures name or need, other than their guests."""
        if action.verb is Verb.BOOT and not (disruption and disruption.resource.kind is ResourceKind.NODE):
            return disruption is not None and disruption.resource.node == action.node
        if action.guest:
            return self._concerns_other_guests(action)
        operands = (name for name in action.operands if self._is_within_reach(name, action.node))
        is_quoted = self.is_in_error(action) or any(map(self._is_quoted, operands))
        is_named = is_quoted or self.is_named(action) or self.is_of_named_snapshot(action)
        is_needed = is_named or self._sets_up(action, disruption)
        return is_needed or self.has_closed_firewall(action) or self._is_of_failed_kind(action)

    def has_closed_firewall(self, action: Action) -> bool:
        """Return whether an action is the very edit of a firewall with which one of the failures begins."""
        if action.change is None or not action.change.is_about("firewall"):
            return False
        return any(line in action.evidence for failure in self.failures for line in failure.evidence[:1])

    def _concerns_other_guests(self, action: Action) -> bool:
        """Return whether work on a guest freed what was lacking, deleted a named volume or changed a startup delay."""
        has_freed = action.has_freed_space and not self._full_storages.isdisjoint(self._storages_before(action))
        is_of_delay = action.resource in self.obstructing_guests and "startup" in action.options
        return has_freed or is_of_delay or self.has_deleted_named_volume(action)

    def _is_of_failed_kind(self, action: Action) -> bool:
        """Return whether an action concerns the kind of thing that failed, although nothing names its resource."""
        is_of_failed_part = self._is_of_failed_part(action) or self.explains_missing_module(action)
        return is_of_failed_part or self._frees_space(action) or self._reroutes(action)

    def explains_missing_module(self, action: Action) -> bool:
        """Return whether Perl lacked the module of this package, or one that its unfinished upgrade can account for."""
        errors = matches_of([each for each in self.failures if each.rule == "perl-modules-broken"], "broken")
        change = action.change
        if change is None or action.node not in self.nodes:
            return False
        modules = {error.fields.get("module", "") for error in errors if error.fields.get("defect") != "syntax"}
        if any(change.name == f"lib{module.replace('::', '-').lower()}-perl" for module in modules):
            return True
        lacks_own_module = any(not module or module.startswith(("PVE::", "Proxmox::")) for module in modules)
        return lacks_own_module and change.is_unfinished and bool(_WITH_OWN_MODULES.match(change.name))

    def names_broken_file(self, action: Action) -> bool:
        """Return whether the errors of a service name a file, and not only as the place in its code that noticed."""
        is_renamed = any(match.first.fields.get("former_name") for each in self.failures for match in each.facts)
        if action.resource is None or action.resource.kind is not ResourceKind.FILE or is_renamed:
            return False
        path = action.resource.name.replace(f"/nodes/{action.node}/", "/local/")
        # pveproxy names only the certificate of a pair.
        name = re.escape(path).replace(r"-ssl\.key", r"-ssl\.(?:key|pem)")
        mention = re.compile(rf"syntax error at {name} |{name}(?![\w./-]| line \d)")
        return any(mention.search(line.text) for failure in self.failures for line in failure.evidence)

    def _reroutes(self, action: Action) -> bool:
        """Return whether a command changed the network of a node that lost a connection."""
        is_local = action.resource is not None and action.resource.node in ("", *self.nodes)
        return is_local and self.has_lost_connection and is_network_edit(action)

    @cached_property
    def has_lost_connection(self) -> bool:
        """Whether a node, a guest or a server could not be reached."""
        is_of_network = any(failure.class_ == "network_failure" for failure in self.failures)
        is_of_share = Aspect.STORAGE in self._aspects and PARTS["network"] in self._parts
        return is_of_network or is_of_share or not self._aspects.isdisjoint(_ASPECTS_OF_CONNECTIONS)

    def _is_of_failed_part(self, action: Action) -> bool:
        """Return whether an action concerns the part of the setup that failed, such as the cluster network."""
        resource = action.resource
        if resource is None:
            return False
        if vmids := vmids_in(action.operands):
            return any(failed.name.partition(":")[2] in vmids for failed in self.failed)
        if resource.kind is ResourceKind.NODE and action.part:
            return bool(self._parts.intersection((PARTS["cluster"], PARTS["ha"])))  # Its maintenance mode is HA's.
        if resource.kind is ResourceKind.NODE:
            return resource.name in self.nodes or PARTS["cluster"] in self._parts
        if resource in (QUORUM, HA_STACK):
            return PARTS["cluster" if resource == QUORUM else "ha"] in self._parts
        is_local = resource.node in ("", *self.nodes)
        return any(belongs_to(part, resource) for part in self._parts if is_local or part.spans_cluster)

    def _frees_space(self, action: Action) -> bool:
        """Return whether something was deleted on a node that was short of space. Its file system is not known."""
        return action.is_deletion and action.node in self.nodes and self.is_short_of_space

    def _sets_up(self, action: Action, disruption: Disruption | None) -> bool:
        """Return whether an action concerns the settings of a function that failed, such as the backup jobs."""
        vmid = disruption.guest.partition(":")[2] if disruption else ""
        aspects = {disruption.aspect} if disruption else self._aspects
        # A guest that waits for its migration needs whatever that needs.
        if self._has_held_up_guest:
            aspects = aspects | self._aspects
        prefixes = (prefix.format(vmid=vmid) for aspect in aspects for prefix in _SETTINGS_OF_ASPECTS.get(aspect, ()))
        return str(action.resource).startswith(tuple(prefixes))

    @cached_property
    def _has_held_up_guest(self) -> bool:
        return any(map(has_held_up_guest, self.failures))

    @cached_property
    def _aspects(self) -> set[Aspect]:
        return {seen.capability.aspect for failure in self.failures for seen in failure.observations}

    def _may_bear(self, action: Action, disruption: Disruption | None) -> bool:
        """Return whether an action on an affected node may have to do with the failures, although nothing shows how."""
        if disruption is None:
            return _has_unknown_effect(action) and -SECOND <= self._onset_us - action.at.us <= MINUTE
        if is_restart_of_daemon(action):
            if self.is_harmless:
                return False
            is_runner = action.resource is not None and action.resource.name in _RUNNERS_OF_JOBS
            return not disruption.is_of_job or (is_runner and bool(action.author))
        # An edit can be made at any time between the last failure and the next attempt.
        end_us = disruption.end_us
        since_us = min(end_us - MINUTE, max(disruption.last_failure_us, end_us - _LONGEST_PREPARATION_US))
        return _has_unknown_effect(action) and since_us <= action.at.us

    def _is_within_reach(self, name: str, node: str) -> bool:
        """Return whether a name on a node means the same thing as in the errors. A replica is on another node."""
        is_replica = any(failure.jobs for failure in self.failures)
        return is_replica or node in ("", *self.nodes) or name.startswith(("/etc/pve/", "/mnt/pve/"))

    def _is_quoted(self, name: str) -> bool:
        """Return whether the errors name a path or something in it. They name a volume only by the end of its path."""
        volume, _, snapshot = name.partition("@") if not name.startswith("/") else (name, "", "")
        is_common_base = snapshot.startswith("__replicate_") and self.says(*_WORDS_FOR_SNAPSHOTS)
        if snapshot and not (is_common_base or self.says(snapshot)):
            return False
        parts = volume.rpartition(":")[2].rstrip("/").split("/")
        for quoted in self._quoted_paths:
            is_same = len(quoted) <= len(parts) and all(map(fnmatchcase, reversed(quoted), reversed(parts)))
            is_parent = len(parts) > 3 and quoted[: len(parts)] == parts
            if is_same or is_parent or quoted[:-1] == parts:
                return True
        return False

    def _storages_before(self, action: Action) -> Sequence[str]:
        """Return where a guest had disks before an action. One that is gone can have been anywhere."""
        storages = self._history.storages_at(action.guest, action.at)
        return tuple(self._full_storages) if storages is None else storages

    @cached_property
    def _onset_us(self) -> int:
        return min((at.us for at in map(failure_time, self.failures) if at), default=FOREVER_US)

    @cached_property
    def is_short_of_space(self) -> bool:
        """Whether a storage or a file system was full."""
        return bool(self._full_storages) or Aspect.SYSTEM_DISK in self._aspects or self.says(*_WORDS_FOR_NO_SPACE)

    @cached_property
    def _full_storages(self) -> set[str]:
        capabilities = (seen.capability for failure in self.failures for seen in failure.observations)
        full = {capability.name for capability in capabilities if capability.aspect is Aspect.SPACE}
        full.update(filter(None, map(full_storage_of, self.failures)))
        if full or not self.says(*_WORDS_FOR_NO_SPACE):
            return full
        named = {name for failure in self.failures for name in failure.storages}
        guests = ((guest, failure.start) for failure in self.failures for guest in failure.guests)
        return named or {name for guest, at in guests for name in self._history.storages_at(guest, at) or ()}

    @cached_property
    def _errors(self) -> set[str]:
        """What the rules read from the lines of the failures."""
        steps = (step for failure in self.failures for match in failure.facts for step in match.steps.values())
        return {
            *(value for step in steps for value in step.fields.values()),
            *(failure.headline.detail for failure in self.failures),
        }

    @cached_property
    def _terms(self) -> set[str]:
        return {term for error in self._errors for term in terms_in(error)}

    @cached_property
    def quoted_names(self) -> set[str]:
        """The names that the errors put in quotation marks, such as those of storages, pools and bridges."""
        return {name for error in self._errors for name in _QUOTED_NAME.findall(error)}

    @cached_property
    def _quoted_paths(self) -> list[list[str]]:
        """The components of the paths and volumes in the errors, without the names of their storages."""
        names = {term.rpartition(":")[2].rstrip("/") for term in self._terms}
        # Btrfs keeps a raw image as the file disk.raw in a directory that has the name of the volume.
        directories = {name.removesuffix(".raw") for name in names if name.endswith(".raw") and vmids_in([name])}
        names.update(directories, (f"{directory}/disk.raw" for directory in directories))
        return [name.split("/") for name in names if "/" in name or vmids_in([name])]

    @cached_property
    def _prerequisites(self) -> list[Prerequisites]:
        return [prerequisites_of_fault(failure, self._history) for failure in self.failures]

    @cached_property
    def _things(self) -> set[str]:
        things = {thing for prerequisites in self._prerequisites for thing in prerequisites.things}
        things.update(name_thing(str(seen.resource)) for failure in self.failures for seen in failure.observations)
        things.update(f"storage:{name}" for failure in self.failures for name in failure.storages)
        for service in [service for unit, service in SERVICES.items() if f"service:{unit}" in things]:
            things.update(f"service:{unit}" for unit in service.needs)
            things.update(f"file:{path}" for path in (*service.files, *service.scripts))
        return things

    @cached_property
    def _parts(self) -> set[ConfiguredPart]:
        """The parts that failed. A guest needs both storage and network, so its error has to name one of them."""
        named = [thing for thing in self._things if thing.partition(":")[2] in self._terms]
        parts = {part for prerequisites in self._prerequisites for part in prerequisites.parts}
        parts.update(parts_of(thing.replace("interface:", "bridge:") for thing in named))
        # Only the subject of a network failure shows whether it is one of the cluster network.
        for class_ in {failure.class_ for failure in self.failures} - {"network_failure"}:
            parts.update(parts_of((), class_))
        if any(prerequisites.missing_bridge for prerequisites in self._prerequisites):
            parts.add(PARTS["network"])
        if self._full_storages:
            parts.add(PARTS["storage"])
        if any(failure.class_ == "ha_failure" for failure in self.failures):
            parts.add(PARTS["placement"])
        return parts


def _is_beside(disruption: Disruption, action: Action) -> bool:
    """Return whether a disruption has no repair of its own, or is that of another node than the action."""
    own_node = disruption.resource.node
    other_node = action.resource.node if action.resource else ""
    return disruption.is_side_effect or (bool(own_node) and other_node not in ("", own_node))


def _can_precede(action: Action) -> bool:
    """Return whether an action on a resource can have led to its failure. A completed operation shows that it worked."""
    if action.has_succeeded is False or action.is_of_system or action.is_ha_request:
        return False
    if not action.guest or action.part or (action.command and action.detail):
        return action.verb not in (Verb.START, Verb.BOOT)
    return action.verb not in (*_POWER_VERBS, Verb.BACK_UP, Verb.CREATE, Verb.UNLOCK)


def _is_blind_edit(action: Action) -> bool:
    """Return whether the access log alone shows the edit of a guest, which may have been a new tag."""
    return action.part == CONFIGURATION and action.trace is ActionTrace.REQUEST and not action.command


def _has_unknown_effect(action: Action) -> bool:
    """Return whether an action is a sudo command of which nothing shows what it is for."""
    resource = action.resource
    if action.trace is not ActionTrace.REQUEST or not action.command:
        return False
    if resource is None or not resource.name:
        return resource is None or (resource.kind is not ResourceKind.ACCOUNT and not vmids_in(action.operands))
    if resource.kind is ResourceKind.SERVICE:
        return resource.name not in SERVICES
    return resource.kind is ResourceKind.FILE and not str(resource).startswith(_KNOWN_SETTINGS)


def is_restart_of_daemon(action: Action) -> bool:
    """Return whether a daemon of Proxmox VE was restarted. They report every failure, so people try them first."""
    # A service that only runs on Perl, such as the proxy of SPICE consoles, takes no part in any task.
    return action.verb is Verb.RESTART and bool(_roles_of_service(action) - {ServiceRole.PERL})


def _roles_of_service(action: Action) -> frozenset[ServiceRole]:
    resource = action.resource
    service = SERVICES.get(resource.name) if resource and resource.kind is ResourceKind.SERVICE else None
    return service.roles if service else frozenset()


def belongs_to(part: ConfiguredPart, resource: Resource) -> bool:
    """Return whether a resource is one of the things, settings or packages of a part."""
    if not resource.name:
        return (ResourceKind.STORAGE if resource.kind in _STORAGE_KINDS else resource.kind) in part.things
    if resource.kind is ResourceKind.NIC:
        return part == PARTS["network"]
    if resource.kind in (ResourceKind.HA_RULE, ResourceKind.HA_GROUP):
        return part == PARTS["placement"]
    subject = f"{resource.kind}:{resource.name}"
    return subject in part.things or subject.startswith((*part.settings, *part.software))
