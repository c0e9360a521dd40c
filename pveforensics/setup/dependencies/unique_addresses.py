"""Finds IP and MAC addresses that a running guest shares with another, or with a node, in one network."""

from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from pveforensics.common.grouping import group_by_key
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.index.by_node import remembered
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Evidence
from pveforensics.model.wording import guest_label
from pveforensics.setup.collected.build import configuration_of_view
from pveforensics.setup.collected.interfaces import network_of, parse_ip
from pveforensics.setup.dependencies.listings import ListedRow
from pveforensics.setup.dependencies.node_defects import listed_status
from pveforensics.setup.parts import Guest
from pveforensics.setup.references import parse_properties

_NIC_OPTION = LazyPattern(r"net\d+")
_MAC = LazyPattern(r"(?i)\b(?:[0-9a-f]{2}:){5}[0-9a-f]{2}(?=,|$)")


class _Segment(NamedTuple):
    """A broadcast domain. `node` is set unless the bridge is known to have a port that joins it to other nodes."""

    bridge: str
    vlan: str
    node: str


class AddressUse(NamedTuple):
    """An address of a guest in its option `key`, or of a node on its interface `key`. `family` is IP or MAC."""

    address: str
    family: str
    segment: _Segment
    node: str
    guest: str
    key: str
    line: Evidence | None
    is_set_inside: bool = False
    """Whether only the running container shows it, which got it from DHCP or from its own files."""

    @property
    def user(self) -> str:
        """The name of its guest or node in a sentence."""
        return guest_label(self.guest) if self.guest else self.node

    @property
    def is_certain(self) -> bool:
        """False for an address of cloud-init, which a clone inherits and its operating system can override."""
        return not self.key.startswith("ipconfig")


class TakenAddress(NamedTuple):
    """An address of a guest that is not running, and its use by a running guest or a node."""

    wanted: AddressUse
    owner: AddressUse

    @property
    def is_certain(self) -> bool:
        """Whether a start would cause a conflict, whatever is configured inside the guests."""
        return self.wanted.is_certain and self.owner.is_certain


def find_conflicts(view: TimelineIndex) -> list[Sequence[AddressUse]]:
    """Return the uses of each address that has several users. Stopped guests and separate VLANs do not count."""
    groups = _uses_by_address(view).values()
    by_user = ({use.guest or use.node: use for use in group} for group in groups)
    # Nodes can share an address on purpose, as an anycast gateway.
    return [list(users.values()) for users in by_user if len(users) > 1 and any(use.guest for use in users.values())]


def find_taken_addresses(view: TimelineIndex) -> Iterator[TakenAddress]:
    """Yield one taken address of each guest that is not running, preferably a certain one."""
    in_use = _uses_by_address(view)
    for guest in configuration_of_view(view).guests.values():
        if guest.template or listed_status(view, guest) == "running":
            continue
        wanted = (use for use in addresses_of_guest(view, guest) if (use.address, use.segment) in in_use)
        if taken := [TakenAddress(use, in_use[use.address, use.segment][0]) for use in wanted]:
            yield max(taken, key=lambda address: address.is_certain)


def shares_address(view: TimelineIndex, guest: Guest) -> bool:
    """Return whether another guest is configured with one of its addresses, as a restored copy is. Neither has to run."""
    owners = _configured_owners(view)
    return any(set(owners.get((use.address, use.segment), ())) - {guest.sid} for use in addresses_of_guest(view, guest))


@remembered
def _configured_owners(view: TimelineIndex) -> Mapping[tuple[str, _Segment], Sequence[str]]:
    guests = (guest for guest in configuration_of_view(view).guests.values() if not guest.template)
    uses = (use for guest in guests for use in addresses_of_guest(view, guest))
    return dict(group_by_key(((use.address, use.segment), use.guest) for use in uses))


@remembered
def _uses_by_address(view: TimelineIndex) -> Mapping[tuple[str, _Segment], Sequence[AddressUse]]:
    """Return the addresses of the nodes and the running guests."""
    uses = [use for node in view.nodes for use in _addresses_of_node(view, node)]
    for guest in configuration_of_view(view).guests.values():
        if listed_status(view, guest) == "running":
            configured = list(addresses_of_guest(view, guest))
            known = {use.address for use in configured}
            uses += (*configured, *(use for use in _addresses_inside(view, guest) if use.address not in known))
    return dict(group_by_key(((use.address, use.segment), use) for use in uses))


def _segment(view: TimelineIndex, node: str, bridge: str, vlan: str) -> _Segment:
    return _Segment(bridge, vlan, "" if network_of(view, node).configured_ports(bridge) else node)


def _addresses_of_node(view: TimelineIndex, node: str) -> Iterator[AddressUse]:
    network = network_of(view, node)
    for ip, interface in network.live_ips.items():
        stanza = network.stanzas.get(interface)
        if stanza is not None and stanza.has_address(ip):
            bridge, _, vlan = interface.partition(".")
            segment = _segment(view, node, bridge, vlan)
            yield AddressUse(str(ip), "IP", segment, node, "", interface, stanza.line_of("address"))


def _addresses_inside(view: TimelineIndex, guest: Guest) -> Iterator[AddressUse]:
    for row in _collected_addresses(view, guest.node).get(guest.vmid, ()):
        key, ip = row["option"], parse_ip(row["address"])
        nic = parse_properties(guest.options.get(key, ""))
        if ip and nic.get("bridge") and nic.get("link_down") != "1":
            segment = _segment(view, guest.node, nic["bridge"], nic.get("tag", ""))
            yield AddressUse(str(ip), "IP", segment, guest.node, guest.sid, key, row.line, is_set_inside=True)


@remembered
def _collected_addresses(view: TimelineIndex, node: str) -> Mapping[str, Sequence[ListedRow]]:
    dumps = view.snapshots_of(node, "container_addresses")[-1:]
    return group_by_key((row.get("vmid", ""), ListedRow(row, dump)) for dump in dumps for row in dump.rows)


def addresses_of_guest(view: TimelineIndex, guest: Guest) -> Iterator[AddressUse]:
    """Yield the addresses of a guest's connected NICs. Those of a VM are known only if cloud-init sets them."""
    has_own_network = "network" in parse_properties(guest.options.get("cicustom", ""))  # It replaces `ipconfig`.
    has_cloud_init = not has_own_network and any(disk.kind == "cloudinit" for disk in guest.disks)
    for key in filter(_NIC_OPTION.fullmatch, guest.options):
        nic = parse_properties(guest.options[key])
        if not nic.get("bridge") or nic.get("link_down") == "1":
            continue
        segment = _segment(view, guest.node, nic["bridge"], nic.get("tag", ""))
        ip_key = key.replace("net", "ipconfig") if has_cloud_init else key
        settings = parse_properties(guest.options.get(ip_key, ""))
        for ip in filter(None, (parse_ip(settings.get(name, "").partition("/")[0]) for name in ("ip", "ip6"))):
            yield AddressUse(str(ip), "IP", segment, guest.node, guest.sid, ip_key, guest.lines.get(ip_key))
        if mac := _MAC.search(guest.options[key]):
            yield AddressUse(mac[0].upper(), "MAC", segment, guest.node, guest.sid, key, guest.lines.get(key))
