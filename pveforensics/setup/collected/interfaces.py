"""The network of a node, as /etc/network/interfaces configures it and as `ip` shows it."""

import contextlib
import ipaddress
from collections.abc import Iterable, Mapping, Sequence
from functools import cached_property

from msgspec import Struct

from pveforensics.common.grouping import group_by_key
from pveforensics.index.by_node import remembered
from pveforensics.index.evidence import whole_number
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Evidence, Snapshot
from pveforensics.model.dependencies import Resource, ResourceKind
from pveforensics.setup.parts import GUEST_PORT, without_port

IpAddress = ipaddress.IPv4Address | ipaddress.IPv6Address
Subnet = ipaddress.IPv4Network | ipaddress.IPv6Network


_KIND_BY_OPTION = {
    "bridge-ports": ResourceKind.BRIDGE,
    "ovs-ports": ResourceKind.BRIDGE,
    "bond-slaves": ResourceKind.BOND,
    "slaves": ResourceKind.BOND,
    "ovs-bonds": ResourceKind.BOND,
    "vlan-raw-device": ResourceKind.VLAN,
}
"""The options that name the interfaces below another, and what they make that interface."""

_KIND_BY_TYPE = {
    "bridge": ResourceKind.BRIDGE,
    "OVSBridge": ResourceKind.BRIDGE,
    "bond": ResourceKind.BOND,
    "vlan": ResourceKind.VLAN,
    "OVSIntPort": ResourceKind.VLAN,
}


def parse_ip(host: str) -> IpAddress | None:
    """Parse an address that may have a port, such as `10.0.0.1:6789` or `[fd00::1]:3260`. A name gives None."""
    try:
        return ipaddress.ip_address(without_port(host))
    except ValueError:
        return None


def parse_subnets(addresses: Iterable[str]) -> list[Subnet]:
    """Return the subnets of addresses such as `10.0.0.5/24`. Invalid ones are skipped."""
    subnets = []
    for address in addresses:
        with contextlib.suppress(ValueError):
            subnets.append(ipaddress.ip_network(address, strict=False))
    return subnets


def parse_network(text: str) -> Subnet | None:
    """Return the network for an address with or without a prefix length, or None for other text."""
    return next(iter(parse_subnets([text.strip()])), None)


class Stanza(Struct, frozen=True, dict=True):
    """The options of one interface in /etc/network/interfaces or in a file that it includes."""

    name: str
    options: Mapping[str, str]
    file: Snapshot

    @property
    def addresses(self) -> list[str]:
        """The static addresses as they are written, usually with a prefix length."""
        return self.options.get("address", "").split()

    @cached_property
    def subnets(self) -> list[Subnet]:
        """The subnets of the static addresses."""
        return parse_subnets(self.options.get("networks", "").split())

    @property
    def gateway(self) -> str:
        """The first gateway, or the empty text."""
        return self.options.get("gateway", "").partition(" ")[0]

    @property
    def is_addressed(self) -> bool:
        """Whether the node itself uses the interface, with a static address or through DHCP."""
        return "address" in self.options or "method" in self.options

    @property
    def ports_key(self) -> str:
        """The option that names the interfaces below this one, or the empty text."""
        if self.options.get("ovs-type") == "OVSIntPort":
            return "ovs-bridge"
        return next((key for key in _KIND_BY_OPTION if key in self.options), "")

    def has_address(self, ip: IpAddress | None) -> bool:
        """Return whether the interface is configured with this very address."""
        return ip is not None and any(parse_ip(address.partition("/")[0]) == ip for address in self.addresses)

    def line_of(self, key: str = "") -> Evidence | None:
        """Return the line of an option, or else the `iface` line."""
        if f"_{key}_line" not in self.options:
            return self.file.line_of_row(self.options)
        return self.file.line_of_row({"line": self.options[f"_{key}_line"], "text": self.options[f"_{key}_text"]})


class LiveInterface(Struct, frozen=True):
    """An interface in the output of `ip address`."""

    name: str
    type: str
    flags: frozenset[str]
    master: str
    parent: str
    mtu: int
    mac: str
    addresses: tuple[str, ...]
    altnames: tuple[str, ...]
    is_vlan_aware: bool
    index: int
    """The kernel numbers the interfaces in the order in which they were created."""
    evidence: Evidence | None


class NodeNetwork(Struct, frozen=True, dict=True):
    """The interfaces of a node. `listing` is the output of `ip` if it has all of them, and otherwise None."""

    node: str
    stanzas: Mapping[str, Stanza]
    live: Mapping[str, LiveInterface]
    listing: Snapshot | None

    @cached_property
    def _live_by_altname(self) -> Mapping[str, LiveInterface]:
        return {altname: interface for interface in self.live.values() for altname in interface.altnames}

    @cached_property
    def _uplinks_by_master(self) -> Mapping[str, Sequence[str]]:
        return group_by_key((port.master, name) for name, port in self.live.items() if not GUEST_PORT.fullmatch(name))

    @cached_property
    def has_all_stanzas(self) -> bool:
        """Whether the configuration is no excerpt and includes no other files."""
        files = (stanza.file for stanza in self.stanzas.values())
        return "lo" in self.stanzas and not any(file.fields.get("sources") or "is_cut" in file.fields for file in files)

    @cached_property
    def bridges(self) -> list[str]:
        """The names of the configured and the running bridges, without those of guest firewalls."""
        names = (name for name in {**self.stanzas, **self.live} if not GUEST_PORT.fullmatch(name))
        return [name for name in names if self.resource(name).kind is ResourceKind.BRIDGE]

    @cached_property
    def live_ips(self) -> Mapping[IpAddress, str]:
        """The running interface of each address of the node."""
        written = ((address, name) for name, interface in self.live.items() for address in interface.addresses)
        return {ip: name for address, name in written if (ip := parse_ip(address.partition("/")[0]))}

    def find_live(self, name: str) -> LiveInterface | None:
        """Return the running interface with this name or alternative name. `eno1:0` is a label on `eno1`."""
        return self.live.get(name.partition(":")[0]) or self._live_by_altname.get(name)

    def option(self, name: str, key: str) -> str:
        """Return the value of an option of an interface, or the empty text."""
        return self.stanzas[name].options.get(key, "") if name in self.stanzas else ""

    def resource(self, name: str) -> Resource:
        """Return an interface as a bridge, bond, VLAN or NIC, under the name that the kernel logs."""
        live = self.find_live(name)
        stanza = self.stanzas.get(name)
        by_option = _KIND_BY_OPTION.get(stanza.ports_key) if stanza else None
        by_type = _KIND_BY_TYPE.get(self.option(name, "ovs-type") or (live.type if live else ""))
        return Resource(by_option or by_type or _kind_by_name(name), live.name if live else name, self.node)

    def configured_ports(self, name: str) -> list[str]:
        """Return the interfaces that the configuration puts directly below one."""
        key = self.stanzas[name].ports_key if name in self.stanzas else ""
        if not key:
            return [name.rpartition(".")[0]] if "." in name else []
        ports = self.option(name, key).partition("#")[0].split()
        # Open vSwitch lists the node's own internal ports together with the uplinks.
        return [port for port in ports if port != "none" and self.option(port, "ovs-type") != "OVSIntPort"]

    def is_internal_bridge(self, name: str) -> bool:
        """Return whether a bridge is configured to have no uplink."""
        return self.option(name, "bridge-ports") == "none"

    def live_ports(self, name: str) -> Sequence[str]:
        """Return the interfaces that are directly below a running one, without those of guests."""
        live = self.live.get(name)
        if live is not None and live.type == "vlan" and live.parent:
            return [live.parent]
        return self._uplinks_by_master.get(name, ())

    def interfaces_with(self, addresses: Iterable[str]) -> list[str]:
        """Return the interfaces that are configured with one of these addresses."""
        ips = list(map(parse_ip, addresses))
        return [name for name, stanza in self.stanzas.items() if any(map(stanza.has_address, ips))]

    def stanza_near(self, ip: IpAddress) -> tuple[Stanza, Subnet] | None:
        """Return the interface that has an address, or else the one with the smallest subnet around it."""
        matches = ((stanza, subnet) for stanza in self.stanzas.values() for subnet in stanza.subnets if ip in subnet)
        return max(matches, key=lambda match: (match[0].has_address(ip), match[1].prefixlen), default=None)

    def interface_to(self, ip: IpAddress) -> Stanza | None:
        """Return the interface through which the configuration reaches an address, directly or by a gateway."""
        if near := self.stanza_near(ip):
            return near[0]
        return next((stanza for stanza in self.stanzas.values() if stanza.gateway), None)


def _kind_by_name(name: str) -> ResourceKind:
    if "." in name:
        return ResourceKind.VLAN
    if name.startswith("vmbr"):
        return ResourceKind.BRIDGE
    return ResourceKind.BOND if name.startswith("bond") else ResourceKind.NIC


@remembered
def network_of(view: TimelineIndex, node: str) -> NodeNetwork:
    """Return the configured and the running interfaces of a node."""
    stanzas: dict[str, Stanza] = {}
    for file in view.snapshots_of(node, "interfaces"):
        for row in file.rows:
            stanzas[row["iface"]] = _merge_stanza(stanzas.get(row["iface"]), row, file)
    outputs = view.snapshots_of(node, "ip_addresses") or view.snapshots_of(node, "ip_links")
    whole = list(filter(_lists_all_interfaces, outputs))
    live = {row["iface"]: _live_interface(output, row) for output in whole[-1:] or outputs for row in output.rows}
    return NodeNetwork(node, stanzas, live, whole[-1] if whole else None)


def _lists_all_interfaces(output: Snapshot) -> bool:
    """Return whether the output of `ip` is complete. A bridge is UP only through a port, which must then be listed."""
    interfaces = [row for row in output.rows if row["iface"] != "lo"]
    has_only_bridges = all(_kind_by_name(row["iface"]) is ResourceKind.BRIDGE for row in interfaces)
    is_abridged = has_only_bridges and any(row["state"] == "UP" for row in interfaces)
    return output.fields.get("is_whole") == "yes" and "is_cut" not in output.fields and not is_abridged


def _merge_stanza(earlier: Stanza | None, row: Mapping[str, str], file: Snapshot) -> Stanza:
    """Return a stanza with the options that a further file adds, as SDN does. The lines stay those of the first file."""
    if earlier is None:
        return Stanza(row["iface"], row, file)
    added = {key: value for key, value in row.items() if not key.startswith("_") and not earlier.options.get(key)}
    options = {**earlier.options, **added}
    if "bridge-ports" in row:
        ports = f"{options['bridge-ports']} {row['bridge-ports']}".split()
        options["bridge-ports"] = " ".join(dict.fromkeys(ports))
    return Stanza(earlier.name, options, earlier.file)


def _live_interface(output: Snapshot, row: Mapping[str, str]) -> LiveInterface:
    return LiveInterface(
        name=row["iface"],
        type=row["type"],
        flags=frozenset(row["flags"].split()),
        master=row["master"],
        parent=row["parent"],
        mtu=whole_number(row["mtu"]),
        mac=row["mac"],
        addresses=tuple(row["addresses"].split()),
        altnames=tuple(row["altnames"].split()),
        is_vlan_aware=row["vlan_filtering"] in ("1", "yes"),
        index=whole_number(row["index"]),
        evidence=output.line_of_row(row),
    )
