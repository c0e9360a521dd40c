"""The words for a changed setting and its values."""

from pveforensics.common.marks import WITHHELD
from pveforensics.model.wording import guest_label

_MAIN_PROPERTY = "bridge="
_NAMES_OF_KINDS = {
    "guest": "",
    "file": "",
    "host": "the hosts entry for",
    "firewall": "the firewall of",
    "ha_resource": "the HA resource for",
    "ha_group": "HA group",
    "ha_rule": "HA rule",
    "job": "replication job",
    "backup_job": "backup job",
    "vnet": "VNet",
    "zone": "SDN zone",
}


def _differing_parts(old: str, new: str) -> tuple[str, str]:
    """Return two values without the properties that they share, unless that would leave nothing of one."""
    before, after = old.split(","), new.split(",")
    shared = set(before) & set(after)
    removed = [part for part in before if part not in shared]
    added = [part for part in after if part not in shared]
    if not removed or not added:
        return old, new
    if all(part.startswith(_MAIN_PROPERTY) for part in (*removed, *added)):
        return removed[0].removeprefix(_MAIN_PROPERTY), added[0].removeprefix(_MAIN_PROPERTY)
    return ",".join(removed), ",".join(added)


def word_edit(old: str, new: str) -> tuple[str, str]:
    """Return the verb for an edit of a setting and the words after its object, such as `set` and ` to 4096`."""
    if not new:
        return "removed", ""
    if new == WITHHELD:
        return "changed", ""
    if old in ("", WITHHELD):
        return "set", f" to {new}"
    return "changed", " from {} to {}".format(*_differing_parts(old, new))


def name_subject(subject: str) -> str:
    """Return the words for the subject of a setting, such as `storage nas` or `VM 101`."""
    kind, _, name = subject.partition(":")
    if subject == "firewall:cluster":
        return "the datacenter firewall"
    if kind == "firewall" and name.isdecimal():
        return f"the firewall of guest {name}"  # The name of its file does not show the type of the guest.
    label = guest_label(name) if kind in ("guest", "ha_resource") else name
    return f"{_NAMES_OF_KINDS.get(kind, kind)} {label}".lstrip()
