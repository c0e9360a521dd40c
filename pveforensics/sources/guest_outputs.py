"""Finds the files that were saved inside a guest. As those of its node, they would show missing NICs or a full disk."""

from collections.abc import Iterator, Sequence
from functools import cached_property
from itertools import takewhile

from pveforensics.bundle.layouts import ROOTS
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.model import NotRead
from pveforensics.model.wording import guest_label
from pveforensics.resources import read_table
from pveforensics.sources.host_names import machine_name
from pveforensics.sources.known_machines import list_guests, names_of_nodes
from pveforensics.sources.readings import Document, ScannedLog

_KINDS = read_table(__file__, "guest_outputs.toml")
_OF_ANY_SYSTEM = frozenset(_KINDS["of_any_system"])
_OF_HARDWARE = frozenset(_KINDS["of_hardware"])
_OF_NODES = frozenset(_KINDS["of_nodes"])

_GUEST_ID = LazyPattern(r"(?a)(?:(?P<container>ct|lxc)|vm|qemu|guest)[-_ ]?(?P<vmid>[1-9]\d{2,8})(?![a-z\d])")
_MAC = LazyPattern(r"(?:[0-9a-f]{2}:){5}[0-9a-f]{2}")
_PART_OF_NODE = LazyPattern(
    r"\b(?:vmbr\d|(?:tap|veth|fwbr)\d+i\d|pve-(?!-|vm-)|pve(?:daemon|proxy|statd|scheduler)|corosync)|/etc/pve|/mnt/pve/"
)
"""A bridge, volume, service or mount point that only a node has. A container also sees `pve-vm--200--disk--0`."""
_LISTS_OF_VOLUMES = frozenset({"lvs", "zfs_list"})
_VOLUME_OF_GUEST = LazyPattern(r"-\d+-disk-\d")


def without_guest_outputs(
    logs: Sequence[ScannedLog], documents: Sequence[Document]
) -> tuple[tuple[ScannedLog, ...], tuple[Document, ...], list[NotRead]]:
    """Return the logs and the documents that remain, and an entry for each file that was left out."""
    left_out = _find_guest_outputs(logs, documents)
    # An output is also searched for messages. Without a host column, they would be attributed to the node.
    other_logs = tuple(log for log in logs if log.hosts or log.path not in left_out)
    other_documents = tuple(document for document in documents if document.path not in left_out)
    return other_logs, other_documents, list(left_out.values())


def _find_guest_outputs(logs: Sequence[ScannedLog], documents: Sequence[Document]) -> dict[str, NotRead]:
    """Return by path why each file from inside a guest is left out."""
    candidates = list(filter(_is_of_any_system, documents))
    if not candidates:
        return {}
    origins = _Origins(logs, documents)
    return {
        document.path: NotRead(document.path, f"appears to come from inside {guest_label(guest)}", damage=False)
        for document in candidates
        if (guest := origins.guest_of(document))
    }


class _Origins:
    """Tells the guest of a file by its prompt, its MAC addresses or its path, unless something shows a node."""

    def __init__(self, logs: Sequence[ScannedLog], documents: Sequence[Document]) -> None:
        self._logs = logs
        self._documents = documents
        self._guests = list_guests(documents)
        self._by_vmid = {sid.partition(":")[2]: sid for sid in self._guests}
        self._by_name = {machine_name(guest.name): sid for sid, guest in self._guests.items()}

    def guest_of(self, document: Document) -> str:
        """Return the ID of the guest in which a file was saved, or an empty string."""
        guest = self._guest_in_prompt(document) or self._guest_in_path(document.path) or self._guest_with_nic(document)
        if guest.startswith("ct:") and document.kind in _OF_HARDWARE:
            return ""
        return guest if guest and not self._shows_node(document) else ""

    def _guest_in_prompt(self, document: Document) -> str:
        hosts = _hosts_in(document)
        return self._by_name.get(hosts.pop(), "") if len(hosts) == 1 else ""

    def _guest_in_path(self, path: str) -> str:
        """Return the guest in `pve1/ct200/df.txt` or `ct200-df.txt`. A whole bundle can also be named after one."""
        for directory, name in reversed(list(_directories_of(path))):
            if name in self._nodes:
                break
            numbered = "" if self._has_counted_directories else self._by_vmid.get(name)
            guest = self._by_name.get(name) or numbered or self._guest_with_id(name)
            if guest and directory not in self._directories_of_nodes:
                return guest
        return self._guest_with_id(path.rpartition("/")[2].lower())

    def _guest_with_id(self, name: str) -> str:
        """Return the guest whose ID begins a name. A VM must be listed, because a nested node can be named `vm101`."""
        found = _GUEST_ID.match(name)
        if not found or found[0] in self._nodes:
            return ""
        vmid = found["vmid"]
        return self._by_vmid.get(vmid, f"ct:{vmid}" if found["container"] else "")

    def _guest_with_nic(self, document: Document) -> str:
        listings = (dump for dump in document.snapshots if dump.kind in ("ip_addresses", "ip_links"))
        macs = [row.get("mac", "") for dump in listings for row in dump.rows]
        if not macs or _has_part_of_node(document):
            return ""
        return next((self._by_mac[mac] for mac in macs if mac in self._by_mac), "")

    def _shows_node(self, document: Document) -> bool:
        if not _is_of_any_system(document):
            return document.kind in _OF_NODES
        return not self._nodes.isdisjoint(_hosts_in(document)) or _has_part_of_node(document)

    @cached_property
    def _by_mac(self) -> dict[str, str]:
        dumps = (dump for document in self._documents for dump in document.snapshots)
        configurations = (dump for dump in dumps if dump.kind == "guest_config" and dump.fields["vmid"])
        return {
            found[0]: self._by_vmid[dump.fields["vmid"]]
            for dump in configurations
            for row in dump.rows
            if row["key"].startswith("net") and (found := _MAC.search(row["value"].lower()))
        }

    @cached_property
    def _nodes(self) -> set[str]:
        # A guest has an /etc/hostname too.
        of_proxmox = (document for document in self._documents if not _is_of_any_system(document))
        return names_of_nodes(self._logs, of_proxmox, self._guests)

    @cached_property
    def _has_counted_directories(self) -> bool:
        """Whether directories are numbered 1, 2 and so on, so that the hundredth is not that of guest 100."""
        names = (name for document in self._documents for _, name in _directories_of(document.path))
        return any(name.isdecimal() and len(name) == 2 for name in names)

    @cached_property
    def _directories_of_nodes(self) -> set[str]:
        """The directories that hold a file of a node, at any depth."""
        paths = [log.path for log in self._logs if not self._nodes.isdisjoint(map(machine_name, log.hosts))]
        paths += [document.path for document in self._documents if self._shows_node(document)]
        return {directory for path in paths for directory, _ in _directories_of(path)}


def _is_of_any_system(document: Document) -> bool:
    return document.kind in _OF_ANY_SYSTEM and all(dump.kind in _OF_ANY_SYSTEM for dump in document.snapshots)


def _hosts_in(document: Document) -> set[str]:
    return set(map(machine_name, (document.hostname, *(dump.node for dump in document.snapshots)))) - {""}


def _has_part_of_node(document: Document) -> bool:
    lines = [setting.text for setting in document.settings]
    lines += [dump.text for dump in document.snapshots]
    lines += [row.get("text", "") for dump in document.snapshots for row in dump.rows]
    stores_guests = document.kind in _LISTS_OF_VOLUMES and any(map(_VOLUME_OF_GUEST.search, lines))
    return stores_guests or any(map(_PART_OF_NODE.search, lines))


def _directories_of(path: str) -> Iterator[tuple[str, str]]:
    """Yield the path and the name of each directory that a user chose, which `etc` or `etc/network` is not."""
    directory = ""
    for name in takewhile(lambda part: part not in ROOTS, path.lower().split("/")[:-1]):
        directory += f"{name}/"
        yield directory, name
