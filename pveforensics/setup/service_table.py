"""The services of a node, with their order and with the services, ports, files and packages that they need."""

from collections.abc import Iterable, Iterator
from enum import StrEnum

from msgspec import Struct, convert
from msgspec.structs import replace

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.model import Event
from pveforensics.resources import read_table

COROSYNC = "corosync"
PMXCFS = "pve-cluster"
PROXY = "pveproxy"
PROXY_DEFAULTS = "/etc/default/pveproxy"
SSH = "ssh"
AUTOSTART = "pve-guests"

START_TIMEOUT_S = 90
"""By default, systemd gives up on a start after this time. A shorter wait is part of an ordinary boot."""

RESULTS = {
    "timeout": "hang",
    "watchdog": "hang",
    "start-limit-hit": "start_limit",
    "signal": "crash",
    "core-dump": "crash",
    "oom-kill": "crash",
}
"""The kind of failure that each result of a systemd unit means. Any other result means `failed`."""


class ServiceRole(StrEnum):
    """The groups to which a service can belong."""

    DAEMON = "daemon"  # It runs on every node by default, and needs only a start after a failure.
    ESSENTIAL = "essential"  # No working setup has it turned off.
    CLUSTER = "cluster"  # Stopping it can cost the node its quorum or its HA lock.
    HA = "ha"
    PERL = "perl"
    REPORTS = "reports"  # It only reports on storages and guests, so its errors are signs of their failure.
    BACKGROUND = "background"  # Neither guests nor logins wait for it.
    STARTS_GUESTS = "starts_guests"  # Guests may not be started while it is down.


class Service(Struct, frozen=True, forbid_unknown_fields=True):
    """A systemd service. `needs` has the services without which it cannot work."""

    unit: str
    descriptions: tuple[str, ...] = ()
    """Before version 249, systemd logs these without the name of the unit."""
    process: str = ""
    """The name of its main process, if that is not the name of the unit."""
    roles: frozenset[ServiceRole] = frozenset()
    needs: tuple[str, ...] = ()
    port: int = 0
    packages: tuple[str, ...] = ()
    files: tuple[str, ...] = ()
    certificates: tuple[str, ...] = ()
    """It serves the first of these files that exists in /etc/pve/local."""
    scripts: tuple[str, ...] = ()
    """The files without which a browser shows a blank page."""


_TABLE = read_table(__file__, "service_table.toml")
PERL_PACKAGES: tuple[str, ...] = tuple(_TABLE["perl_packages"].split())


def _read_services() -> Iterator[Service]:
    yield from map(Service, _TABLE["others"].split())
    for unit, keys in (_TABLE["system"] | _TABLE["proxmox"]).items():
        service = convert({"unit": unit, **keys}, Service)
        shared = PERL_PACKAGES if ServiceRole.PERL in service.roles else ()
        yield replace(service, packages=(*service.packages, *shared))


SERVICES = {service.unit: service for service in _read_services()}
"""All services, in the order in which they start."""

SSH_PORT = 22
WEB_PORT = SERVICES[PROXY].port
OPTIONAL_UNITS: frozenset[str] = frozenset(_TABLE["others"].split())
PROXMOX_UNITS: frozenset[str] = frozenset(_TABLE["proxmox"])

_TRACKED = SERVICES.keys() - {"corosync"}  # The runs of corosync are read from its own messages.
_INSTANCE_UNIT = LazyPattern(r"^(?:ceph-(?:osd|mon|mgr|mds|volume)|zfs-import|dnsmasq)@\S+$")
_UNIT_BY_DESCRIPTION = {text: service.unit for service in SERVICES.values() for text in service.descriptions}
_UNIT_BY_PROCESS = {service.process: service.unit for service in SERVICES.values() if service.process}


def units_with(*roles: ServiceRole) -> tuple[str, ...]:
    """Return the units that have all of these roles, in the order in which they start."""
    return tuple(unit for unit, service in SERVICES.items() if service.roles.issuperset(roles))


def in_start_order(units: Iterable[str]) -> list[str]:
    """Return the units that are in the table, in the order in which they start."""
    wanted = set(units)
    return [unit for unit in SERVICES if unit in wanted]


def unit_of(unit: str, description: str = "") -> str:
    """Return the short name of a tracked unit, or the empty text for any other. `unit` may end with `.service`.

    Without a unit name, systemd's description is used. For example, `Import ZFS pool tank` gives `zfs-import@tank`.
    """
    name = unit.strip().removesuffix(".service")
    if not name and description:
        name = _UNIT_BY_DESCRIPTION.get(description.strip(), "")
        pool = description.strip().removeprefix("Import ZFS pool ")
        name = name or (f"zfs-import@{pool.rstrip('.')}" if pool != description.strip() else "")
    return name if name in _TRACKED or _INSTANCE_UNIT.match(name) else ""


def _unit_field(event: Event) -> str:
    """Return the unit in a line of systemd. A masked unit has no description, so its name takes that place."""
    description = event.fields.get("desc", "")
    return event.fields.get("unit") or (description if description.endswith(".service") else "")


def unit_named_by(event: Event) -> str:
    """Return the tracked unit that a line of systemd names, by its name or by its description."""
    return unit_of(_unit_field(event), event.fields.get("desc", ""))


def any_unit_named_by(event: Event) -> str:
    """Return the same as `unit_named_by`, or corosync."""
    is_corosync = _unit_field(event).removesuffix(".service") == COROSYNC
    return COROSYNC if is_corosync or event.fields.get("desc") == "Corosync Cluster Engine" else unit_named_by(event)


def unit_or_corosync(unit: str) -> str:
    """Return the short name of a tracked unit or of corosync, whose log has trackers of its own."""
    return "corosync" if unit == "corosync.service" else unit_of(unit)


def unit_of_process(process: str) -> str:
    """Return the tracked unit whose main process has this name, or the empty text. A worker has another name."""
    return unit_of(_UNIT_BY_PROCESS.get(process, process))
