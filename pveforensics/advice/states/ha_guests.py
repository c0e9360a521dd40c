"""Finds the guests that are on a node without their disks, or in the error state."""

from collections.abc import Iterable, Iterator, Mapping, Sequence

from msgspec.structs import replace

from pveforensics.advice.needs import Need
from pveforensics.advice.placeholders import RepairFacts
from pveforensics.advice.states.context import StateContext
from pveforensics.common.grouping import group_by_key
from pveforensics.findings.matched_facts import matches_of
from pveforensics.findings.pve_versions import VERSIONS_WITH_HA_GROUPS
from pveforensics.history.guests.guest_changes import GuestChangeKind, guest_changes, since_last_run
from pveforensics.model import Finding, GuestState
from pveforensics.model.outages import Aspect, Capability
from pveforensics.model.plan_conditions import ConditionKind, PlanCondition
from pveforensics.outlook.cluster_state.ha_manager import find_ha_manager
from pveforensics.outlook.placement.checks import PlacementRow, check_guest
from pveforensics.setup.parts import ALWAYS_SHARED, Disk, HaResource
from pveforensics.timebase import FOREVER_US

_LEFT_DISK_RULE = "started-without-its-disk"
_DISK_RULES = (_LEFT_DISK_RULE, "ha-start-without-disk")
_ERROR_RULE = "service-in-error"
_START_RULES = ("start-fails", "guest-start-failed")
_FIRST_VERSION_WITH_PURGE = (5, 0, 7)
_RUN_STATES = {GuestState.RUNNING: "running", GuestState.DOWN: "stopped", GuestState.STOPPED: "stopped"}


def find_failed_ha_guests(context: StateContext) -> Iterator[Need]:
    """Yield the needs of these guests. The repair for a missing disk also clears the error state."""
    findings = context.index.in_order(context.index.findings_of_rules((*_DISK_RULES, _ERROR_RULE, *_START_RULES)))
    if not findings:
        return
    guests = _HaGuests(context)
    for guest, about_guest in group_by_key((guest, each) for each in findings for guest in each.guests).items():
        yield from guests.needs_of(guest, about_guest)


class _HaGuests:
    """What the status, the configuration and the log of HA show about each guest."""

    def __init__(self, context: StateContext) -> None:
        self._context = context
        self._configuration = context.configuration
        self._manager = find_ha_manager(context.view, context.configuration, context.case.history.intervals)
        self._changes = group_by_key((change.guest, change) for change in guest_changes(context.view))
        self._resources = {resource.sid: resource for resource in context.configuration.resources or ()}
        unused = (interval for interval in context.case.history.intervals if interval.state == "on_unused_replica")
        self._on_unused_replica = {interval.fields["guest"] for interval in unused}

    def needs_of(self, guest: str, findings: Sequence[Finding]) -> Iterator[Need]:
        """Return the needs of one guest, given the findings about its failed starts and its error state."""
        current = [finding for finding in findings if self._context.gate.is_open(finding)]
        errors = [finding for finding in findings if finding.rule == _ERROR_RULE]
        is_in_error = bool(errors) and self.is_in_error(guest, errors[-1])
        return _with_error_state(
            self._choose(guest, current, findings, is_in_error=is_in_error), is_in_error=is_in_error
        )

    def _choose(
        self, guest: str, current: Sequence[Finding], findings: Sequence[Finding], *, is_in_error: bool
    ) -> Iterable[Need]:
        lacks_disk = self.lacks_disk(guest, current)
        if lacks_disk and _left_disk(guest, current):
            return self.disk_needs(guest, current)
        if guest in self._on_unused_replica and self._run_state(guest) == "stopped":
            return self.return_needs(guest, current or findings[-1:])
        # Without a recovery, the disk may merely be unavailable. The repair of the error state checks that first.
        if lacks_disk and (self._home(guest) or not is_in_error):
            return self.disk_needs(guest, current)
        errors = [finding for finding in findings if finding.rule == _ERROR_RULE]
        return [self.error_need(guest, current or errors[-1:])] if is_in_error else ()

    def return_needs(self, guest: str, findings: Sequence[Finding]) -> Iterator[Need]:
        """Yield the needs of a guest that never started on its replica, so that moving it back loses nothing."""
        home = self._home(guest)
        jobs = self._configuration.jobs_of(guest.partition(":")[2])
        facts: RepairFacts = {
            **self._context.guest_facts(guest),
            "is_ha": self._configuration.resources is None or guest in self._context.ha_resources,
            "home": home,
            "at_home": [{"node": home}],
            "both_nodes": [home, self._context.node_of(guest)],
            "jobs": [job.id for job in jobs if not job.disabled],
            "all_jobs": [job.id for job in jobs],
            "failure": _last_reason(findings),
        }
        yield Need("stranded-guest-replication", guest, facts, findings, guests=(guest,))
        yield Need("return-to-newer-data", guest, facts, findings, guests=(guest,), settles=(guest,))

    def lacks_disk(self, guest: str, findings: Sequence[Finding]) -> bool:
        """Return whether a start missed a disk that may be on another node, and the guest has not run since."""
        if self._run_state(guest) == "running" or not any(finding.rule in _DISK_RULES for finding in findings):
            return False
        if guest in self._configuration.guests and not self._local_disks(guest):
            return False
        home = _left_disk(guest, findings).get("left_on") or self._home(guest)
        return not home or home != self._context.node_of(guest)

    def disk_needs(self, guest: str, findings: Sequence[Finding]) -> Iterator[Need]:
        """Yield the need to move a guest back, after the need to stop its replication if it has any."""
        context = self._context
        start = _left_disk(guest, findings)
        home = start.get("left_on", "")
        local = self._local_disks(guest)
        # A migration has taken the disks along that are not on a storage with the option `shared`.
        disks = [disk for disk in local if start.get("left_by") != "migration" or self._is_marked_shared(disk, start)]
        is_split = len(disks) < len(local)
        storages = {disk.storage for disk in disks}
        disks += (disk for disk in self._own_cdrom_volumes(guest) if disk.storage in storages)
        jobs = [job.id for job in self._configuration.jobs_of(guest.partition(":")[2]) if not job.disabled]
        facts: RepairFacts = {
            **context.guest_facts(guest),
            **self._removal_facts(guest),
            "home": home,
            "ha_guest": guest if self._may_be_managed(guest) else "",
            "may_be_ha": self._may_be_managed(guest),
            "storages": sorted(storages),
            "volumes": [disk.name for disk in disks],
            "jobs": jobs,
            "is_split": is_split,
            **self._facts_of_shared_option(start.get("left_storage", "")),
            **self._replicas_beside(guest, home),
        }
        # Even if this disk is gone, the former node may have the newest data of the others.
        former = home or self._home(guest)
        if former and jobs:
            yield Need("stranded-guest-replication", guest, {**facts, "home": former}, findings, guests=(guest,))
        yield Need(
            "guest-without-disk",
            subject=guest,
            facts=facts,
            findings=tuple(findings),
            guests=(guest,),
            settles=(guest,),
        )

    def is_in_error(self, guest: str, last_report: Finding) -> bool:
        """Return whether the error state may persist. The status of HA decides, or else its last logged change."""
        if service := (self._manager.services or {}).get(guest):
            return service.state == "error"
        if not self._may_be_managed(guest) or self._has_left_error_state(guest):
            return False
        states = [change for change in self._changes[guest] if change.what == GuestChangeKind.STATE]
        has_failed_to_stop = bool(states) and (states[-1].was, states[-1].to) == ("request_stop", "error")
        return has_failed_to_stop or self._context.gate.is_open(last_report)

    def error_need(self, guest: str, findings: Sequence[Finding]) -> Need:
        """Return the need to clear the error state without stopping a guest that runs."""
        context = self._context
        resource = self._resources.get(guest, HaResource(guest))
        state = self._run_state(guest)
        host = context.node_of(guest)
        is_host_usable = host in context.nodes and not context.nodes[host].is_unavailable
        missing = self._missing_bridges(guest, host)
        facts: RepairFacts = {
            **context.guest_facts(guest),
            **self._removal_facts(guest),
            **_settings_of(resource),
            "node": host if is_host_usable else context.any_node,
            "host": host,
            "state": state,
            "request": "started" if resource.should_run or state == "running" else "stopped",
            "missing": missing,
            "lacks_disk": self.lacks_disk(guest, findings),
            "failure": "" if missing else _last_reason(findings),
        }
        return Need(
            "ha-error-state", subject=guest, facts=facts, findings=tuple(findings), guests=(guest,), settles=(guest,)
        )

    def _has_left_error_state(self, guest: str) -> bool:
        error = self._context.index.outages.latest(Capability(Aspect.HA_SERVICE, guest), FOREVER_US)
        return error is not None and error.worked_again is not None

    def _may_be_managed(self, guest: str) -> bool:
        return self._configuration.resources is None or guest in self._resources

    def _run_state(self, guest: str) -> str:
        at_end = self._context.index.guests_at_end.get(guest)
        return _RUN_STATES.get(at_end.state, "unknown") if at_end else "unknown"

    def _home(self, guest: str) -> str:
        """Return the node from which HA first recovered the guest after it last ran, or an empty string."""
        restarts = filter(None, (outage.down_to for outage in self._context.index.outages_of(guest)))
        changes = since_last_run(self._changes[guest], restarts)
        return next((change.was for change in changes if change.what == GuestChangeKind.RECOVERED), "")

    def _replicas_beside(self, guest: str, home: str) -> RepairFacts:
        """Return the nodes with a replica, and whether a job involves `home`, which has the original disks."""
        nodes = self._context.replica_nodes(guest)
        return {"replica_nodes": [node for node in nodes if node != home], "has_job_with_home": home in nodes}

    def _local_disks(self, guest: str) -> list[Disk]:
        """Return the data disks that are not known to be available on all nodes."""
        configured = self._configuration.guests.get(guest)
        disks = []
        for disk in configured.disks if configured else ():
            storage = self._configuration.storage(disk.storage)
            is_everywhere = storage is not None and storage.type in ALWAYS_SHARED and storage.nodes is None
            if disk.storage and disk.kind not in ("cdrom", "cloudinit", "unused") and not is_everywhere:
                disks.append(disk)
        return disks

    def _is_marked_shared(self, disk: Disk, start: Mapping[str, str]) -> bool:
        storage = self._configuration.storage(disk.storage)
        return disk.storage == start["left_storage"] or (storage is not None and storage.shared)

    def _facts_of_shared_option(self, storage_id: str) -> RepairFacts:
        """Return the directory that is still marked as shared. With `is_mountpoint`, a share may belong there."""
        storage = self._configuration.storage(storage_id)
        if storage is None or storage.type != "dir" or not storage.marked_shared:
            return {}
        return {"marked": storage.id, "path": storage.directory, "is_mount_point": bool(storage.required_mount_point)}

    def _own_cdrom_volumes(self, guest: str) -> list[Disk]:
        """Return the guest's own volumes in CD/DVD drives. A start needs them, but replication skips them."""
        configured = self._configuration.guests.get(guest)
        if configured is None:
            return []
        prefix = f"vm-{configured.vmid}-"
        return [disk for disk in configured.disks if disk.kind == "cdrom" and disk.name.startswith(prefix)]

    def _missing_bridges(self, guest: str, node: str) -> list[str]:
        configured = self._configuration.guests.get(guest)
        checks = check_guest(self._configuration, configured, node, None) if configured else ()
        failed = (check for check in checks if check.verdict == "start_fails")
        return sorted({check.missing for check in failed if check.row == PlacementRow.BRIDGE_MISSING})

    def _removal_facts(self, guest: str) -> RepairFacts:
        """Return whether `ha-manager remove` has an option to keep the guest's HA rules, and may otherwise drop them."""
        can_keep_rules = (self._manager.version or ()) >= _FIRST_VERSION_WITH_PURGE
        may_have_rules = self._context.major_version(self._context.node_of(guest)) not in VERSIONS_WITH_HA_GROUPS
        return {"purge": "0" if can_keep_rules else "", "may_lose_rules": may_have_rules and not can_keep_rules}


def _left_disk(guest: str, findings: Sequence[Finding]) -> Mapping[str, str]:
    """Return the fields of the last start of a guest whose disk had stayed on another node, if there is one."""
    starts = matches_of((finding for finding in findings if finding.rule == _LEFT_DISK_RULE), "start")
    return next((start.fields for start in reversed(starts) if start.fields["guest"] == guest), {})


def _with_error_state(needs: Iterable[Need], *, is_in_error: bool) -> Iterator[Need]:
    for need in needs:
        state = PlanCondition(ConditionKind.HA_READY, str(need.facts["vmid"]), holds=not is_in_error)
        yield replace(need, facts={**need.facts, "is_in_error": is_in_error}, conditions=(state,))


def _last_reason(findings: Sequence[Finding]) -> str:
    return next((finding.headline.because for finding in reversed(findings) if finding.headline.because), "")


def _settings_of(resource: HaResource) -> dict[str, str]:
    """Return the settings of a resource that differ from the defaults. A group has its own failback setting."""
    return {
        "group": resource.group,
        "max_restart": "" if resource.max_restart == 1 else str(resource.max_restart),
        "max_relocate": "" if resource.max_relocate == 1 else str(resource.max_relocate),
        "failback": "" if resource.failback or resource.group else "0",
    }
