"""Collects the names in a change. Those of its old value may be nowhere else in the bundle."""

from pveforensics import model
from pveforensics.case import schema
from pveforensics.history.changes.settings import LINE_SEPARATOR
from pveforensics.model.changes import SECTION_KEY
from pveforensics.redaction.collect import Collector

_KINDS_OF_SUBJECTS = {
    "storage": "storage",
    "host": "host",
    "ha_group": "group",
    "ha_rule": "group",
    "interface": "net",
    "nic": "net",
    "vnet": "net",
    "zone": "net",
    "pool": "pool",
    "dataset": "pool",
    "mapping": "mapping",
}


def collect_from_change(change: model.Change | schema.Change, collector: Collector) -> None:
    """Collect the name of the changed thing, the names in both values, and the users who were logged in."""
    prefix, _, name = change.subject.partition(":")
    kind = _KINDS_OF_SUBJECTS.get(prefix)
    if kind:
        collector.add(kind, name.partition("/")[2] if prefix == "mapping" else name)
    for user in change.open_logins:
        collector.add("user", user)
    for line in (line for value in (change.old, change.new) for line in value.split(LINE_SEPARATOR)):
        key, value = line.partition(" ")[::2] if change.key == SECTION_KEY else (change.key.rpartition(".")[2], line)
        if key in ("name", "hostname") and change.guest:
            collector.add_guest(value, change.guest)
        elif key == "name":
            collector.add(kind or "host", value)
        elif key in ("path", "subdir", "mountpoint"):
            collector.add("share", value)
        elif key != "version":
            collector.read_field(key, value)
            collector.read_text(f"{key}: {value}")
