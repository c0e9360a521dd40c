"""What the services of a node need, and which of those needs keeps one of them from working."""

from collections.abc import Iterator, Mapping

from pveforensics.history.dependencies import packages
from pveforensics.history.dependencies.node_defects import (
    NodeDefect,
    NodeFunction,
    epoch_time,
    last_boot_start,
    newest_rows,
)
from pveforensics.history.dependencies.service_table import AUTOSTART, PROXY, SERVICES, Service, ServiceRole
from pveforensics.history.dependencies.units import ListedUnit, find_start_obstacle, listed_service
from pveforensics.history.timeline_index import TimelineIndex
from pveforensics.model.dependencies import (
    Defect,
    DefectKind,
    Requirement,
    RequirementPurpose,
    Resource,
    ResourceKind,
    ResourceState,
)
from pveforensics.timebase import Instant

UNIT_OF_FUNCTION = {
    NodeFunction.WEB_INTERFACE: PROXY,
    NodeFunction.GUEST_AUTOSTART: AUTOSTART,
    NodeFunction.STATUS_UPDATES: "pvestatd",
    NodeFunction.SCHEDULED_JOBS: "pvescheduler",
}
"""The service behind each function, the most visible first."""

_UNUSABLE = ("missing", "empty", "invalid")

_BrokenPart = tuple[ResourceKind, str, NodeDefect]


def build(view: TimelineIndex) -> Iterator[Requirement]:
    """Yield the service that each function of each node needs."""
    for node in view.nodes:
        for function, unit in UNIT_OF_FUNCTION.items():
            service = Resource(ResourceKind.SERVICE, unit, node)
            yield Requirement(function.on(node), (service,), RequirementPurpose.RUN)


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
    was_stopped = unit.since is not None and bool(service.port)
    if was_skipped or was_stopped:
        problem = "skipped" if was_skipped else "stopped"
        return NodeDefect(DefectKind.INACTIVE, "active", "inactive", evidence=unit.evidence, problem=problem)
    return Defect(DefectKind.INACTIVE, "active", "inactive", evidence=unit.evidence)


def _broken_parts(view: TimelineIndex, node: str, service: Service, unit: ListedUnit) -> Iterator[_BrokenPart]:
    """Yield what keeps a service from starting, or from working although it runs."""
    if unit.is_down and (obstacle := _broken_program(view, node, service, unit) or _broken_unit(view, node, service)):
        yield obstacle
    if unit.is_down and (defect := _find_taken_port(view, node, service)):
        yield ResourceKind.PORT, str(service.port), defect
    if defect := _find_unusable_certificate(view, node, service):
        yield ResourceKind.FILE, defect.facts["file"], defect
    if service.scripts and (defect := packages.find_damaged_script(view, node, service)):
        yield ResourceKind.FILE, defect.facts["file"], defect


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
    # Packages that depend on a broken one stay unconfigured too, so the libraries come first in the table.
    for package in filter(broken.__contains__, service.packages):
        if does_not_load or broken[package].kind is DefectKind.MISSING:
            return ResourceKind.PACKAGE, package, broken[package]
    damaged = packages.find_damaged_module(view, node) if does_not_load else None
    return (ResourceKind.FILE, damaged.facts["file"], damaged) if damaged else None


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


def _find_unusable_certificate(view: TimelineIndex, node: str, service: Service) -> NodeDefect | None:
    """Return what is wrong with the certificate that a service serves (pve-manager:PVE/Service/pveproxy.pm)."""
    files = {
        row["path"].rpartition("/")[2]: (row, lines) for row, lines in newest_rows(view, node, "certificate_files")
    }
    for name in filter(files.__contains__, service.certificates):
        row, lines = files[name]
        if name != service.certificates[-1] and "missing" in (row["state"], row["private"]):
            continue
        problem, actual = _fault_of_pair(row)
        failed = _first_use(view, node, service, epoch_time(row["modified"]))
        if not problem or failed is None:
            return None
        facts = {"file": row["path"], "name": name}
        return NodeDefect(
            DefectKind.MISMATCH, "valid", actual, evidence=lines, problem=problem, facts=facts, since=failed
        )
    return None


def _first_use(view: TimelineIndex, node: str, service: Service, modified: Instant | None) -> Instant | None:
    """Return when a service loaded a certificate. A running proxy keeps its old one, and a wrong key logs no error."""
    known_us = max((at.us for at in (modified, last_boot_start(view, node)) if at), default=0)
    times = [view.times_of(node, "service.proxy_certificate").after(known_us)]
    started = listed_service(view, node, service.unit).since
    if modified and started and modified.us <= started.us:
        times.append(started)
    return min(filter(None, times), default=None)


def _fault_of_pair(row: Mapping[str, str]) -> tuple[str, str]:
    """Return whether the `certificate` or its `key` is unusable, and how. Both are empty for a usable pair."""
    if row["state"] in _UNUSABLE:
        return "certificate", row["state"]
    if row["private"] in _UNUSABLE:
        return "key", row["private"]
    return ("key", "for another certificate") if row["matches"] == "no" else ("", "")
