"""Names the resource of an action in one way, so that its traces from different sources meet."""

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.model.dependencies import Resource, ResourceKind

_GUEST_FILE = LazyPattern(r"/etc/pve/(?:nodes/[^/]+/|local/)?(?P<type>qemu-server|lxc)/(?P<vmid>\d+)\.conf")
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
