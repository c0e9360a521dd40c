"""Looks up the keys of corosync.conf and datacenter.cfg, each from a single copy of the file."""

from collections.abc import Mapping

from msgspec import Struct, field

from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Evidence, Interval


class FileSettings(Struct, frozen=True):
    """The settings of one file by their dotted keys, such as `quorum.device.model`."""

    by_key: Mapping[str, Interval] = field(default_factory=dict)

    def value(self, key: str, default: str = "") -> str:
        """Return the value of a key, or the default if the file does not set it."""
        return self.by_key[key].state if key in self.by_key else default

    def line(self, *keys: str) -> Evidence | None:
        """Return the line of the first of these keys that the file sets."""
        return next((self.by_key[key].evidence[0] for key in keys if key in self.by_key), None)


def corosync_settings(view: TimelineIndex) -> FileSettings:
    """Return the settings of the corosync.conf from which the cluster configuration was taken."""
    return _settings_of_file(view, view.cluster.evidence[0].path) if view.cluster.evidence else FileSettings()


def datacenter_settings(view: TimelineIndex, preferred_copy: str) -> FileSettings:
    """Return the settings of datacenter.cfg, from the preferred copy of /etc/pve if that has the file."""
    paths = [each.evidence[0].path for each in view.timeline.settings if each.setting_key.startswith("datacenter.")]
    if not paths:
        return FileSettings()
    return _settings_of_file(view, next((path for path in paths if path.startswith(f"{preferred_copy}/")), paths[0]))


def _settings_of_file(view: TimelineIndex, path: str) -> FileSettings:
    own = (each for each in view.timeline.settings if each.evidence and each.evidence[0].path == path)
    return FileSettings({each.setting_key: each for each in own})
