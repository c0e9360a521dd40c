"""The major versions of Proxmox VE in a cluster, and the terms that depend on them."""

from pveforensics.model import History

VERSIONS_WITH_HA_GROUPS = frozenset({"4", "5", "6", "7", "8"})


def name_ha_restriction(history: History) -> str:
    """Return what restricts an HA guest to certain nodes. Groups become rules once every node is upgraded."""
    versions = set(history.major_versions().values()) - {""}
    if not versions:
        return "a strict HA rule (a restricted HA group before Proxmox VE 9)"
    return "a restricted HA group" if versions & VERSIONS_WITH_HA_GROUPS else "a strict HA rule"
