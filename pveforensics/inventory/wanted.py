"""The evidence that a bundle should contain, with the question each piece answers and the command that collects it."""

import re
from collections.abc import Set as AbstractSet

import msgspec
from msgspec import Struct

from pveforensics.resources import read_table

LOG, BOOT_BEFORE, ZONE = "whole log", "boot before", "zone"
"""Requirements other than kinds of files: a complete system log, a log of the previous boot, and the time zone."""

NODE, CLUSTER = "node", "cluster"

ANY_NODE = "NODE"
"""The placeholder in a command for a node whose host name is unknown."""

_HOST = re.compile(r"[A-Za-z0-9](?:[A-Za-z0-9-]{0,62})(?:\.[A-Za-z0-9-]{1,63}){0,10}", re.ASCII)


class WantedEvidence(Struct, frozen=True):
    """One piece of evidence from `wanted.toml`. In a request, `node` names the node, or is empty if any will do."""

    id: str
    what: str
    question: str
    why: str
    command: str
    met_by: frozenset[str]
    scope: str = NODE
    decisive: bool = False
    if_any: frozenset[str] = frozenset()
    node: str = ""


ALL_OF_A_NODE, *WANTED_EVIDENCE = msgspec.convert(
    read_table(__file__, "wanted.toml")["wanted"], tuple[WantedEvidence, ...]
)
"""The request for a node without any files, followed by the individual pieces in order of importance."""


def missing_evidence(
    have: AbstractSet[str], anywhere: AbstractSet[str], facts: AbstractSet[str], scope: str = NODE
) -> tuple[WantedEvidence, ...]:
    """Return the evidence of a scope that is missing from a node (`have`) or from the whole bundle (`anywhere`).

    Evidence for an optional feature is requested only if that feature is among the `facts`.
    """
    return tuple(
        want
        for want in WANTED_EVIDENCE
        if want.scope == scope
        and (not want.if_any or want.if_any & facts)
        and not want.met_by & (anywhere if scope == CLUSTER else have)
    )


def collect_command(node: str) -> str:
    """Return the command that collects and analyzes a node, and the other nodes of its cluster."""
    return f"pveforensics analyze --ssh root@{_ssh_host(node)}"


def _ssh_host(node: str) -> str:
    """Return the name of a node for use in a command, or `NODE` if it is not a valid host name."""
    return node if _HOST.fullmatch(node) and node != "unknown" else ANY_NODE
