"""Interprets the values of options in the configuration files of Proxmox VE."""

from collections.abc import Mapping


def is_set(row: Mapping[str, str], key: str) -> bool:
    """Return whether a Boolean option of a configuration section is enabled."""
    return row.get(key, "0") not in ("0", "no", "")
