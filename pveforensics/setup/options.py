"""Interprets the values of options in the configuration files of Proxmox VE."""

from collections.abc import Mapping


def is_set(row: Mapping[str, str], key: str) -> bool:
    """Return whether a Boolean option of a configuration section is enabled."""
    return row.get(key, "0") not in ("0", "no", "")


def without_port(host: str) -> str:
    """Return the name or address in a value such as `nas:3260` or `[fd00::1]:3260`."""
    if host.startswith("["):
        return host[1:].partition("]")[0]
    return host.partition(":")[0] if host.count(":") == 1 else host
