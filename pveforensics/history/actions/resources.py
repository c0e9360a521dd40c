"""Names the actor and the resource of an action in one way, so that its traces from different sources meet."""

import re
from collections.abc import Iterable

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.common.upid import UPID
from pveforensics.model import Evidence
from pveforensics.model.actions import HA, SCHEDULER
from pveforensics.model.dependencies import Resource, ResourceKind

_GUEST_FILE = LazyPattern(r"/etc/pve/(?:nodes/[^/]+/|local/)?(?P<type>qemu-server|lxc)/(?P<vmid>\d+)\.conf")
_GUEST_VOLUME = LazyPattern(r"(?<![a-z])(?:vm|base|subvol)-(?P<vmid>\d+)-")
_KINDS_OF_CLUSTER = frozenset(
    {
        ResourceKind.BACKUP_JOB,
        ResourceKind.FUNCTION,
        ResourceKind.GUEST,
        ResourceKind.HA_GROUP,
        ResourceKind.HA_RULE,
        ResourceKind.JOB,
        ResourceKind.NODE,
    }
)

CONFIGURATION = "the configuration"
"""The part of a guest that its file stands for."""
METADATA = "the metadata"
"""The part of a file that changes with its owner, its mode or its name."""

_USER_OF_TASK = re.compile(UPID)
_USER_OF_REQUEST = re.compile(r"\]: <(?P<user>[^>\s]+@[^>\s]+)> ")
_USER_OF_SUDO = re.compile(r"\bsudo(?:\[\d+\])?: +(?P<user>[a-z_][\w.-]*) : .*\bCOMMAND=")
_SERVICE = LazyPattern(r'(?P<name>pve(?<!\wpve)(?:-ha-lrm|-ha-crm|scheduler|-guests))(?:\[\d+\]:|: |")')
_ACTORS_OF_SERVICES = {"pve-ha-lrm": HA, "pve-ha-crm": HA, "pvescheduler": SCHEDULER, "pve-guests": None}
"""These services run their tasks as root@pam, although no user asked. pve-guests only follows its node's shutdown."""


def resource_on(node: str, kind: ResourceKind, name: str) -> Resource:
    """Return a resource as a node sees it. The configuration file of a guest stands for that guest."""
    if kind is ResourceKind.FILE:
        if found := _GUEST_FILE.fullmatch(name):
            return guest_resource(f"{'ct' if found['type'] == 'lxc' else 'vm'}:{found['vmid']}")
        name = name.replace("/etc/pve/local/", f"/etc/pve/nodes/{node}/") if node else name
    if kind is ResourceKind.SERVICE:
        name = name.removesuffix(".service")
    is_shared = kind in _KINDS_OF_CLUSTER or name.startswith("/etc/pve/")
    return Resource(kind, name, "" if is_shared else node)


def guest_resource(sid: str) -> Resource:
    """Return a guest such as `vm:100`, wherever it is."""
    return Resource(ResourceKind.GUEST, sid)


def vmids_in(names: Iterable[str]) -> list[str]:
    """Return the numbers of the guests whose volumes are among some names."""
    return [found["vmid"] for found in filter(None, map(_GUEST_VOLUME.search, names))]


def actor_of(*lines: Evidence) -> str | None:
    """Return the user, API token, `SCHEDULER` or `HA` that the lines of one action name, or None."""
    if service := service_of(*lines):
        return _ACTORS_OF_SERVICES[service]
    for line in lines:
        for pattern in (_USER_OF_TASK, _USER_OF_REQUEST, _USER_OF_SUDO):
            if found := pattern.search(line.text):
                return found["user"]
    return None


def service_of(*lines: Evidence) -> str:
    """Return the service that logged one of these lines, if it is one that acts on guests by itself."""
    services = filter(None, (_SERVICE.search(line.text) for line in lines))
    return next((service["name"] for service in services), "")
