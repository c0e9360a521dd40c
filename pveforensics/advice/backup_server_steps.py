"""Keeps advice for Proxmox VE out of the findings about a backup server, which has none of its tools."""

import re
from collections.abc import Sequence

from pveforensics.model import Finding, Remedy

_NODE_WORDS = re.compile(
    r"\b(?:pve(?:cm|sm|sr|sh|node|version|statd|daemon|proxy|report|-[a-z-]+)|pmxcfs|qm|pct|ha-manager|corosync"
    r"|watchdog-mux|HA|[Mm]igrate)\b|/etc/pve"
)


def drop_node_steps(findings: Sequence[Finding], servers: frozenset[str]) -> tuple[Finding, ...]:
    """Return the findings, without the steps for a node in those that concern only backup `servers`."""
    return tuple(
        _for_server(finding) if finding.nodes and servers.issuperset(finding.nodes) else finding for finding in findings
    )


def _for_server(finding: Finding) -> Finding:
    return finding.with_remedies(remedy for remedy in finding.remedies if not _needs_node(remedy))


def _needs_node(remedy: Remedy) -> bool:
    return any(map(needs_proxmox_ve, (remedy.text, remedy.command)))


def needs_proxmox_ve(text: str) -> bool:
    """Return whether a text or command names a tool or feature of a Proxmox VE node."""
    return _NODE_WORDS.search(text) is not None
