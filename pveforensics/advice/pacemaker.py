"""Recognizes the logs of a Pacemaker cluster, which shares corosync with Proxmox VE but none of its tools."""

import re

from pveforensics.advice.adapt import revise_remedies
from pveforensics.model import Case, Remedy, Repair

_PACEMAKER_PROGRAMS = ("pacemaker", "crmd", "stonith", "pengine")
_PROXMOX_PROGRAMS = ("pve", "pmxcfs", "proxmox", "watchdog-mux", "qmeventd", "vzdump", "spiceproxy")
_PROXMOX_WORDS = re.compile(
    r"\b(?:pve[\w-]*|pmxcfs|qm|pct|ha-manager|vzdump|watchdog-mux|[Pp]roxmox|HA|web interface)\b"
)


def is_pacemaker_cluster(case: Case) -> bool:
    """Return whether the logs show Pacemaker, and neither a daemon nor a kernel of Proxmox VE."""
    programs = {program for node in case.nodes for log in node.logs for program in log.programs}
    if not any(program.startswith(_PACEMAKER_PROGRAMS) for program in programs):
        return False
    has_proxmox_daemon = any(program.startswith(_PROXMOX_PROGRAMS) for program in programs)
    return not has_proxmox_daemon and not any("-pve" in event.fields.get("release", "") for event in case.events)


def drop_proxmox_steps(case: Case) -> Case:
    """Return the case of a Pacemaker cluster without the steps that need Proxmox VE, and any other case unchanged."""
    if not is_pacemaker_cluster(case):
        return case
    return revise_remedies(case, lambda remedy, _: remedy if _is_general(remedy) else None)


def is_general_repair(repair: Repair) -> bool:
    """Return whether a repair needs no tool or feature of Proxmox VE."""
    return not any(_PROXMOX_WORDS.search(f"{step.text} {step.command or ''}") for step in repair.steps)


def _is_general(remedy: Remedy) -> bool:
    """Return whether a remedy mentions no tool or feature of Proxmox VE, so that it applies to any cluster."""
    return not any(map(_PROXMOX_WORDS.search, (remedy.text, remedy.command, remedy.caution, remedy.expect)))
