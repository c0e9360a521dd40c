"""The major versions of Proxmox VE in a cluster, and the terms that depend on them."""

from pveforensics.model import History

VERSIONS_WITH_HA_GROUPS = frozenset({"4", "5", "6", "7", "8"})


def major_versions(history: History) -> dict[str, str]:
    """Return the major version of Proxmox VE on each node whose packages are known."""
    packages = (each for each in history.intervals if each.subject.startswith("package:pve-manager@"))
    return {each.node: each.fields.get("version", "").partition(".")[0] for each in packages}


def name_ha_restriction(history: History) -> str:
    """Return what restricts an HA guest to certain nodes. Groups become rules once every node is upgraded."""
    versions = set(major_versions(history).values()) - {""}
    if not versions:
        return "a strict HA rule (a restricted HA group before Proxmox VE 9)"
    return "a restricted HA group" if versions & VERSIONS_WITH_HA_GROUPS else "a strict HA rule"
