"""Turns each kind of configuration file into settings by section and key, so that one comparison serves them all."""

from collections.abc import Callable, Iterable, Iterator, Mapping
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.common.marks import WITHHELD
from pveforensics.common.masking import mask_secrets
from pveforensics.common.setting_values import shown_value
from pveforensics.model import Evidence, Snapshot
from pveforensics.model.changes import SECTION_KEY

INTERFACES = "/etc/network/interfaces"
HOSTS = "/etc/hosts"
COROSYNC_CONF = "/etc/pve/corosync.conf"
CLUSTER_FIREWALL = "/etc/pve/firewall/cluster.fw"
STORAGE_CFG = "/etc/pve/storage.cfg"
LINE_SEPARATOR = " | "
"""This joins the values of a key that a file repeats, such as lxc.mount.entry."""

_IGNORED_KEY = LazyPattern(
    r"lock|parent|snap(?:time|state)|vmstate|running.*|vmgenid|meta|digest|unused\d+|source|remove_job|networks"
    r"|config_version|description|comments?|notes-template|delete|revert|skiplock|force|background_delay"
)
"""Proxmox VE writes these keys by itself, or they hold notes, or they are no settings."""
_SIZE = LazyPattern(r",size=[\d.]+[KMGT]?(?=,|$)")
_MOST_REPEATS = 200
_DECIDING_KEY = LazyPattern(r"enable|policy_(?:in|out)|rules|address|gateway|bridge[-_]ports|bond[-_]slaves")
"""The settings of a firewall, of the network and of /etc/hosts that decide what can be reached."""


class FileId(NamedTuple):
    """A configuration file. `node` is empty for one that the cluster shares."""

    path: str
    node: str = ""


class SettingValue(NamedTuple):
    """A value as outputs may show it, with its line. An empty one is not set."""

    text: str
    line: Evidence | None = None


SettingKey = tuple[str, str]
"""The subject of the section, such as `storage:nas`, and the key in it."""
Settings = Mapping[SettingKey, SettingValue]
SettingLine = tuple[str, str, str, Evidence | None]
"""The subject, key, value and line of a setting."""

UNSET = SettingValue("")


def gather_settings(lines: Iterable[SettingLine]) -> dict[SettingKey, SettingValue]:
    """Return the settings that people edit, without secrets and free text."""
    repeats: dict[SettingKey, list[SettingValue]] = {}
    for subject, key, value, line in lines:
        if not _IGNORED_KEY.fullmatch(key):
            shown = mask_secrets(shown_value(key, " ".join(value.split())))
            cited = line
            # Only here is it known that the line of an unfamiliar key is a setting.
            if line and WITHHELD in shown and line.text.lstrip().startswith(key):
                cited = replace(line, text=f"{key}: {shown}", derived=True)
            repeats.setdefault((subject, key), []).append(SettingValue(shown, cited))
    return {
        key: SettingValue(LINE_SEPARATOR.join(value.text for value in values[:_MOST_REPEATS]), values[0].line)
        for key, values in repeats.items()
    }


def properties_of(value: str) -> frozenset[str]:
    """Return the parts of a value, whose order means nothing. Proxmox VE keeps the size of a disk up to date."""
    return frozenset(_SIZE.sub("", value).split(","))


def file_of_guest(guest: str) -> FileId:
    """Return the configuration file of a guest, under the path that it has on whichever node owns it."""
    kind, _, vmid = guest.partition(":")
    return FileId(f"/etc/pve/{'lxc' if kind == 'ct' else 'qemu-server'}/{vmid}.conf")


def guest_of(dump: Snapshot) -> str:
    """Return the guest that a configuration belongs to."""
    return f"{dump.fields['type']}:{dump.fields['vmid']}"


def guest_lines(dump: Snapshot, section: str = "") -> Iterator[SettingLine]:
    """Yield the settings in one section of a guest's configuration."""
    subject = f"guest:{guest_of(dump)}"
    for row in dump.rows:
        if row["section"] == section:
            yield subject, row["key"], row["value"], dump.line_of_row(row)


def _section_lines(kind: str) -> Callable[[Snapshot], Iterator[SettingLine]]:
    """Return the reader for a file with one row for each section. `kind` is that of the subjects."""

    def read(dump: Snapshot) -> Iterator[SettingLine]:
        for row in dump.rows:
            name = row.get("_id") or row["iface"]
            subject = f"{kind}:{row['_type']}:{name}" if kind == "ha_resource" else f"{kind}:{name}"
            line = dump.line_of_row(row)
            yield subject, SECTION_KEY, row.get("_type", kind), line
            for key, value in row.items():
                if not key.startswith("_") and key not in ("iface", SECTION_KEY):
                    own = {"line": row.get(f"_{key}_line", ""), "text": row.get(f"_{key}_text", "")}
                    yield subject, key, value, dump.line_of_row(own) if own["line"] else line

    return read


def _mapping_lines(dump: Snapshot) -> Iterator[SettingLine]:
    for row in dump.rows:
        if "node" in row:
            value = ",".join(f"{key}={row[key]}" for key in ("node", "id", "path", "iommugroup") if key in row)
            yield f"mapping:{dump.fields['type']}/{row['_id']}", "map", value, dump.line_of_row(row)


def _host_lines(dump: Snapshot) -> Iterator[SettingLine]:
    for row in dump.rows:
        yield f"host:{min(row['names'].split(), key=len)}", "address", row["address"], dump.line_of_row(row)


def _firewall_lines(dump: Snapshot) -> Iterator[SettingLine]:
    subject = f"firewall:{dump.fields['owner'] or 'cluster'}"
    for row in dump.rows:
        is_option = row["section"] == "options"
        key, value = (row["key"], row["value"]) if is_option else (row["section"].partition(" ")[0], row["text"])
        if row["enabled"] != "no":
            yield subject, key, value, dump.line_of_row(row)


def _assignment_lines(dump: Snapshot) -> Iterator[SettingLine]:
    for key, value in dump.fields.items():
        if key[:1].isupper():
            yield f"file:{identify_file(dump).path}", key, value, dump.evidence[0]


_FORMATS: Mapping[str, tuple[str, Callable[[Snapshot], Iterator[SettingLine]]]] = {
    "guest_config": ("", guest_lines),
    "interfaces": (INTERFACES, _section_lines("interface")),
    "hosts": (HOSTS, _host_lines),
    "storage_cfg": (STORAGE_CFG, _section_lines("storage")),
    "ha_resources": ("/etc/pve/ha/resources.cfg", _section_lines("ha_resource")),
    "ha_groups": ("/etc/pve/ha/groups.cfg", _section_lines("ha_group")),
    "ha_rules": ("/etc/pve/ha/rules.cfg", _section_lines("ha_rule")),
    "replication_cfg": ("/etc/pve/replication.cfg", _section_lines("job")),
    "jobs_cfg": ("/etc/pve/jobs.cfg", _section_lines("backup_job")),
    "sdn_vnets": ("/etc/pve/sdn/vnets.cfg", _section_lines("vnet")),
    "sdn_zones": ("/etc/pve/sdn/zones.cfg", _section_lines("zone")),
    "mapping": ("", _mapping_lines),
    "firewall_config": ("", _firewall_lines),
    "ha_defaults": ("/etc/default/pve-ha-manager", _assignment_lines),
    "grub_defaults": ("/etc/default/grub", _assignment_lines),
    "pveproxy_defaults": ("/etc/default/pveproxy", _assignment_lines),
}
"""The path and the reader for each kind of snapshot. Kinds without a path have several files."""

FILE_KINDS = tuple(_FORMATS)
SHARED_FILES = (CLUSTER_FIREWALL, *(path for path, _ in _FORMATS.values() if path.startswith("/etc/pve/")))


def identify_file(dump: Snapshot) -> FileId:
    """Return the file that a snapshot of one of the `FILE_KINDS` shows."""
    fields = dump.fields
    if dump.kind == "guest_config":
        return file_of_guest(guest_of(dump))
    if dump.kind == "mapping":
        return FileId(f"/etc/pve/mapping/{fields['type']}.cfg")
    if dump.kind == "firewall_config" and fields["scope"] == "host":
        return FileId(f"/etc/pve/nodes/{fields['owner'] or dump.node}/host.fw")
    if dump.kind == "firewall_config":
        return FileId(f"/etc/pve/firewall/{fields['owner'] or 'cluster'}.fw")
    path, _ = _FORMATS[dump.kind]
    if included := dump.evidence[0].path.partition("/interfaces.d/")[2]:
        path = f"{INTERFACES}.d/{included}"
    return FileId(path, "" if path in SHARED_FILES else dump.node)


def read_deciding_lines(dump: Snapshot) -> list[Evidence]:
    """Return the lines that matter most in a snapshot of one of the `FILE_KINDS`. Most kinds have none."""
    _, read = _FORMATS[dump.kind]
    return list(dict.fromkeys(line for _, key, _, line in read(dump) if line and _DECIDING_KEY.fullmatch(key)))


def read_settings(dump: Snapshot) -> dict[SettingKey, SettingValue]:
    """Return the settings in a snapshot of one of the `FILE_KINDS`."""
    _, read = _FORMATS[dump.kind]
    return gather_settings(read(dump))
