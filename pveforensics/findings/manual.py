"""The section of the Proxmox VE manual that a finding links to."""

from pveforensics.resources import read_table
from pveforensics.rulepack.clauses import Rule

MANUAL = read_table(__file__, "manual.toml")

_SITE = "https://pve.proxmox.com/"


def manual_section(rule: Rule) -> str:
    """Return the rule's first reference on pve.proxmox.com, or else the default for its component or class."""
    for reference in rule.references:
        if reference.startswith(_SITE):
            return reference.split()[0]
    section = MANUAL["components"].get(rule.component) or MANUAL["classes"].get(rule.class_, "")
    return f"{MANUAL['base']}{section}"
