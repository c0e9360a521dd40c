"""The pattern of a UPID, which identifies a task (pve-common:src/PVE/Tools.pm, `upid_encode`)."""

_HEAD = (
    r"UPID{0}(?P<node>[A-Za-z0-9.-]+){0}(?P<pid>[0-9A-Fa-f]{{8}}){0}(?P<pstart>[0-9A-Fa-f]{{8,9}}){0}"
    r"(?P<starttime>[0-9A-Fa-f]{{8}}){0}"
)
_TASK = r"(?P<type>[a-z][a-z_-]*){0}(?P<tid>[^{0}{1}\s]*){0}(?P<user>[^{0}{1}\s]+?){0}"

UPID_HEAD = _HEAD.format(":")
"""The node, the process and the start of a task, which even a truncated line has."""
UPID = (_HEAD + _TASK).format(":", "")
"""A whole UPID with its closing colon. `tid` is the object of the task, such as a VMID."""


def upid_in_file_name(separator: str) -> str:
    """Return the pattern of a UPID with this character in place of its colons, of which the last may be missing."""
    return (_HEAD + _TASK).format(separator, "/") + "?"
