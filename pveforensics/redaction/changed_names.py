"""Collects the names in a change. Those of its old value may be nowhere else in the bundle."""

from pveforensics import model
from pveforensics.case import schema
from pveforensics.model.changes import SECTION_KEY
from pveforensics.redaction.collect import KIND_OF_RESOURCE, Collector
from pveforensics.setup.versions.settings import LINE_SEPARATOR


def collect_from_change(change: model.Change | schema.Change, collector: Collector) -> None:
    """Collect the names in the old and the new value of a change."""
    kind = KIND_OF_RESOURCE.get(change.subject.partition(":")[0], "host")
    for line in (line for value in (change.old, change.new) for line in value.split(LINE_SEPARATOR)):
        key, value = line.partition(" ")[::2] if change.key == SECTION_KEY else (change.key.rpartition(".")[2], line)
        if key in ("name", "hostname") and change.guest:
            collector.add_guest(value, change.guest)
        elif key == "name":
            collector.add(kind, value)
        elif key in ("path", "subdir", "mountpoint"):
            collector.add("share", value)
        elif key != "version":
            collector.read_setting(key, value)
