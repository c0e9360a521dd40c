"""What the services of a node need, and which of those needs keeps one of them from working."""

from collections.abc import Iterator

from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Evidence
from pveforensics.model.dependencies import (
    Defect,
    DefectKind,
    Requirement,
    RequirementPurpose,
    Resource,
    ResourceKind,
    ResourceState,
)
from pveforensics.setup.collected.build import configuration_of_view
from pveforensics.setup.dependencies import packages, web_proxy
from pveforensics.setup.dependencies.jobs import backup_jobs
from pveforensics.setup.dependencies.listings import last_change_of
from pveforensics.setup.dependencies.mounts import find_boot_mount
from pveforensics.setup.dependencies.node_defects import (
    NodeDefect,
    NodeFunction,
    epoch_time,
    is_recent_edit,
    newest_rows,
)
from pveforensics.setup.dependencies.units import ListedUnit, find_start_obstacle, listed_service
from pveforensics.setup.service_table import AUTOSTART, PROXY, PROXY_DEFAULTS, SERVICES, SSH, Service, ServiceRole
from pveforensics.timebase import Instant

UNIT_OF_FUNCTION = {
    NodeFunction.WEB_INTERFACE: PROXY,
    NodeFunction.GUEST_AUTOSTART: AUTOSTART,
    NodeFunction.STATUS_UPDATES: "pvestatd",
    NodeFunction.SCHEDULED_JOBS: "pvescheduler",
    NodeFunction.SSH_ACCESS: SSH,
}
"""The service behind each function, the most visible first."""


_BrokenPart = tuple[ResourceKind, str, NodeDefect]


def build(view: TimelineIndex) -> Iterator[Requirement]:
    """Yield the service that each function of each node needs."""
    for node in view.nodes:
        for function, unit in UNIT_OF_FUNCTION.items():
            if not is_retired(view, node, unit):
                yield function.requires(Resource(ResourceKind.SERVICE, unit, node), None, RequirementPurpose.RUN)


def is_retired(view: TimelineIndex, node: str, unit: str) -> bool:
    """Return whether a unit is the scheduler, was turned off, and has no job to run."""
    is_scheduler = unit == UNIT_OF_FUNCTION[NodeFunction.SCHEDULED_JOBS]
    if not is_scheduler or listed_service(view, node, unit).startup not in ("disabled", "masked"):
        return False
    configuration = configuration_of_view(view)
    has_backups = any(job.is_enabled and job.scope.node in ("", node) for job in backup_jobs(view))
    is_collected = configuration.storages is not None and bool(view.snapshots_of(node, "collect_manifest"))
    return is_collected and not configuration.jobs and not has_backups


def describe_service(view: TimelineIndex, resource: Resource) -> ResourceState:
    """Return the services, packages and files that a service needs, and whether it is running."""
    service = SERVICES.get(resource.name)
    if service is None:
        return ResourceState()
    node = resource.node
    unit = listed_service(view, node, service.unit)

    def require(kind: ResourceKind, name: str, defect: Defect | None = None) -> Requirement:
        return Requirement(resource, (Resource(kind, name, node),), RequirementPurpose.RUN, defect=defect)

    requirements = (
        *(require(ResourceKind.SERVICE, other) for other in service.needs),
        *(require(*part) for part in _broken_parts(view, node, service, unit)),
        *(require(ResourceKind.PACKAGE, package) for package in service.packages),
        *(require(ResourceKind.FILE, path) for path in service.files),
    )
    return ResourceState(requirements, _own_defect(view, node, service, unit), is_seen=bool(unit.active))


def _own_defect(view: TimelineIndex, node: str, service: Service, unit: ListedUnit) -> Defect | None:
    """Return the state of a service that is down, for when none of its needs explains that."""
    if unit.active == "failed":
        return Defect(DefectKind.FAILED, "active", "failed", evidence=unit.evidence)
    if unit.active != "inactive" or unit.is_queued:
        return None
    users = (listed_service(view, node, other.unit) for other in SERVICES.values() if service.unit in other.needs)
    # Older versions of systemd do not show a queued start, but they would have held back the users of the service too.
    was_skipped = unit.startup and unit.since is None and any(user.since for user in users)
    was_stopped = unit.since is not None and (bool(service.port) or _was_stopped_alone(view, node, service))
    if was_skipped or was_stopped:
        problem = "skipped" if was_skipped else "stopped"
        return NodeDefect(DefectKind.INACTIVE, "active", "inactive", evidence=unit.evidence, problem=problem)
    return Defect(DefectKind.INACTIVE, "active", "inactive", evidence=unit.evidence)


def _was_stopped_alone(view: TimelineIndex, node: str, service: Service) -> bool:
    """Return whether an essential daemon is stopped although everything that it needs is running."""
    is_essential = service.roles.issuperset((ServiceRole.DAEMON, ServiceRole.ESSENTIAL))
    return is_essential and all(listed_service(view, node, other).active == "active" for other in service.needs)


def _broken_parts(view: TimelineIndex, node: str, service: Service, unit: ListedUnit) -> Iterator[_BrokenPart]:
    """Yield what keeps a service from starting, or from working although it runs."""
    if service.unit == SSH:  # It may be turned off, or be started by its socket.
        yield from map(_as_file, _broken_ssh_files(view, node, unit))
        return
    parts = list(_certain_parts(view, node, service, unit))
    yield from parts
    if parts:
        return
    if unit.active == "failed" and (defect := _find_breaking_edit(view, node, service)):
        yield _as_file(defect)
    if service.unit == PROXY and (defect := web_proxy.find_bad_response(view, node)):
        yield ResourceKind.PORT, str(service.port), defect


def _certain_parts(view: TimelineIndex, node: str, service: Service, unit: ListedUnit) -> Iterator[_BrokenPart]:
    if unit.active == "inactive" and (defect := find_boot_mount(view, node)):
        yield ResourceKind.MOUNT, defect.expected, defect
        return
    if unit.is_down and (obstacle := _broken_program(view, node, service, unit) or _broken_unit(view, node, service)):
        yield obstacle
    if unit.is_down and (defect := _find_taken_port(view, node, service)):
        yield ResourceKind.PORT, str(service.port), defect
    if service.unit == PROXY:
        yield from map(_as_file, web_proxy.find_broken_files(view, node))


def _as_file(defect: NodeDefect) -> _BrokenPart:
    return ResourceKind.FILE, defect.facts["file"], defect


def _broken_unit(view: TimelineIndex, node: str, service: Service) -> _BrokenPart | None:
    name = f"{service.unit}.service"
    defect = find_start_obstacle(view, node, name)
    return (ResourceKind.UNIT, defect.facts.get("culprit", name), defect) if defect else None


def _broken_program(view: TimelineIndex, node: str, service: Service, unit: ListedUnit) -> _BrokenPart | None:
    """Return the package or file because of which the program of a service does not run.

    A package that is only partly installed often works, so it counts only if Perl has also reported an error.
    """
    does_not_load = ServiceRole.PERL in service.roles and unit.active == "failed" and packages.module_errors(view, node)
    broken = packages.broken_packages(view, node)
    was_only_stopped = (unit.active, unit.startup) == ("inactive", "enabled")
    # Packages that depend on a broken one stay unconfigured too, so the libraries come first in the table.
    for package in filter(broken.__contains__, service.packages):
        if does_not_load or (broken[package].kind is DefectKind.MISSING and not was_only_stopped):
            return ResourceKind.PACKAGE, package, broken[package]
    if does_not_load and (library := packages.find_removed_library(view, node)):
        return ResourceKind.PACKAGE, library.facts["package"], library
    damaged = packages.find_damaged_module(view, node) if does_not_load else None
    damaged = damaged or packages.find_missing_program(view, node, service)
    return _as_file(damaged) if damaged else None


def _find_taken_port(view: TimelineIndex, node: str, service: Service) -> NodeDefect | None:
    """Return the other program that listens on the port of a service."""
    for row, lines in newest_rows(view, node, "listening_ports"):
        is_other_program = row["process"] and not row["process"].startswith(service.unit)
        if (row["protocol"], row["port"]) == ("tcp", str(service.port)) and is_other_program:
            facts = {"port": row["port"]}
            return NodeDefect(
                DefectKind.IN_USE, service.unit, row["process"], evidence=lines, problem="port", facts=facts
            )
    return None


def _find_breaking_edit(view: TimelineIndex, node: str, service: Service) -> NodeDefect | None:
    """Return a recently edited file of a failed service that had started before the edit, and never since."""
    if any(listed_service(view, node, other).is_down for other in service.needs):
        return None
    starts = view.events_with(node, "unit", service.unit, "service.started")
    for path, modified, lines in _own_settings(view, node, service):
        if starts and modified and starts[-1][0].us < modified.us and is_recent_edit(view, node, modified):
            return NodeDefect(DefectKind.MISMATCH, evidence=lines, problem="edit", facts={"file": path})
    return None


def _own_settings(
    view: TimelineIndex, node: str, service: Service
) -> Iterator[tuple[str, Instant | None, tuple[Evidence, ...]]]:
    """Yield the optional files that change how a service starts, each with the time of its last edit."""
    for row, lines in newest_rows(view, node, "custom_units"):
        if row["unit"] == f"{service.unit}.service":
            yield row["path"], epoch_time(row["modified"]), lines
    for dump in view.snapshots_of(node, "pveproxy_defaults")[-1:] if service.unit == PROXY else ():
        yield PROXY_DEFAULTS, last_change_of(view, node, PROXY_DEFAULTS[1:]), dump.evidence[:1]


def _broken_ssh_files(view: TimelineIndex, node: str, unit: ListedUnit) -> Iterator[NodeDefect]:
    """Yield what keeps root from logging in through SSH. A running sshd keeps its previous configuration."""
    for row, lines in newest_rows(view, node, "login_faults"):
        keeps_sshd_down = row["part"] in ("sshd_config", "host_keys") and unit.active == "failed"
        if keeps_sshd_down or row["part"] in ("shell", "home"):
            facts = {"file": row["path"], "number": row["number"]}
            yield NodeDefect(DefectKind.MISMATCH, actual=row["name"], evidence=lines, problem=row["part"], facts=facts)
