"""Finds what keeps pmxcfs from working on a node, which decides how it is repaired."""

from collections.abc import Sequence

from pveforensics.advice.states.context import StateContext
from pveforensics.model import Event, Finding, NodeState
from pveforensics.setup.dependencies.node_name import find_changed_name, management_address
from pveforensics.timebase import MINUTE

_OBSTACLES = {
    "hosts": ("Unable to resolve node name", "Unable to get local IP address"),
    "space": ("disk is full", "No space left"),
    "database": ("memdb_open failed",),
    "files": ("mountpoint is not empty", "fuse_mount error: File exists"),
    "mount": ("Transport endpoint is not connected",),
}
"""What pmxcfs logs when it gives up (pve-cluster:src/pmxcfs/pmxcfs.c). The first match counts."""


def pmxcfs_facts(context: StateContext, node: str, findings: Sequence[Finding]) -> dict[str, str | bool]:
    """Return the `obstacle` that must be removed before pmxcfs can work, and the names that this takes."""
    errors = _last_errors(context, node, findings)
    obstacle = _obstacle(context, node, findings, errors)
    changed = find_changed_name(context.view, errors[-1]) if obstacle == "hosts" else None
    members = [member.name for member in context.view.cluster.members]
    interface, address = management_address(context.view, node) if not members or node in members else ("", "")
    online = (each.name for each in context.nodes.values() if each.state is NodeState.ONLINE)
    peers = (peer for peer in online if peer != node and {peer, node} <= set(members))
    return {
        "obstacle": obstacle,
        "former_name": changed.former if changed else "",
        "interface": interface,
        "address": address,
        "peer": next(peers, ""),
    }


def _last_errors(context: StateContext, node: str, findings: Sequence[Finding]) -> list[Event]:
    """Return the errors of the last attempts to start. Earlier attempts may have failed for a reason that is gone."""
    errors = context.view.events_of(node, "pmxcfs_start_failed", "pmxcfs_db_error")
    failed_us = min((finding.start.us for finding in findings if finding.start), default=0)
    last_us = max((error.at.us for error in errors if error.at), default=0)
    return [error for error in errors if error.at is None or error.at.us >= max(failed_us, last_us) - MINUTE]


def _obstacle(context: StateContext, node: str, findings: Sequence[Finding], errors: Sequence[Event]) -> str:
    logged = "\n".join(line.text for error in errors for line in error.evidence)
    stated = next((name for name, messages in _OBSTACLES.items() if any(text in logged for text in messages)), "")
    # An intact database cannot be opened on a full disk either.
    if stated in ("", "database") and _is_disk_full(context, node, findings):
        return "space"
    return stated


def _is_disk_full(context: StateContext, node: str, findings: Sequence[Finding]) -> bool:
    is_cause = any(cause.cause == "disk_full" for finding in findings for cause in finding.causes[:1])
    return is_cause or any(node in finding.nodes for finding in context.open_findings("root-full"))
