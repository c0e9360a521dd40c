"""The NICs, the ports of bridges and bonds, the addresses and the routes."""

import json
import re
import socket
import struct
from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple

from pveforensics.common.grouping import group_by_key
from pveforensics.recorder.logbook import Reading, Readings, Subject
from pveforensics.recorder.probe import Probe, run_command

_IpRow = dict[str, Any]

_OF_GUEST = re.compile(r"(?:tap|veth|fwbr|fwpr|fwln)\d+[ip]\d+")
_OF_CONTAINER_ENGINE = re.compile(r"veth\w+")
_CONFIGURED_PROTOCOLS = ("kernel", "boot", "static", "dhcp")
"""Routing daemons can have thousands of routes, which change all the time."""
_MOST_ROUTES = 200
_LINKS_ADDRESSES_AND_ROUTES = 0x1 | 0x10 | 0x40 | 0x100 | 0x400
_MOST_NOTIFICATIONS = 1000

# See rtnetlink(7).
_ROUTE_HEADER = struct.Struct("=IHH8xBB10x")
"""The length, type and flags of a message, and the family and prefix length of its route."""
_ATTRIBUTE_HEADER = struct.Struct("=HH")
_RTM_NEWROUTE, _RTM_GETROUTE = 24, 26
_RTA_DST, _RTA_OIF = 1, 4
_NLM_F_REQUEST = 1


class LiveNetwork(NamedTuple):
    """The network at one time. `lower` maps interfaces to those they rest on."""

    readings: Readings
    gateways: tuple[str, ...] = ()
    addresses: frozenset[str] = frozenset()
    lower: Mapping[str, list[str]] = {}

    def path_to(self, address: str) -> dict[str, str]:
        """Return the interface `via` which packets to an address leave, and all the interfaces `below` it."""
        try:
            path = [_ask_for_route(address)]
        except OSError:
            return {}
        for name in path:
            path += [lower for lower in self.lower.get(name, ()) if lower not in path]
        return {"via": path[0], "below": ",".join(path[1:])}


def _ask_for_route(address: str) -> str:
    """Return the interface that the kernel chooses for an address, whoever installed that route. Raises OSError."""
    if scope := address.partition("%")[2]:
        return scope
    family = socket.AF_INET6 if ":" in address else socket.AF_INET
    packed = socket.inet_pton(family, address)
    destination = _ATTRIBUTE_HEADER.pack(_ATTRIBUTE_HEADER.size + len(packed), _RTA_DST) + packed
    length = _ROUTE_HEADER.size + len(destination)
    with socket.socket(socket.AF_NETLINK, socket.SOCK_RAW | socket.SOCK_NONBLOCK, socket.NETLINK_ROUTE) as kernel:
        kernel.send(_ROUTE_HEADER.pack(length, _RTM_GETROUTE, _NLM_F_REQUEST, family, 8 * len(packed)) + destination)
        reply = kernel.recv(4096)
    _, reply_type, *_ = _ROUTE_HEADER.unpack_from(reply)
    offset = _ROUTE_HEADER.size
    while reply_type == _RTM_NEWROUTE and offset < len(reply):
        size, attribute = _ATTRIBUTE_HEADER.unpack_from(reply, offset)
        if attribute == _RTA_OIF:
            return socket.if_indextoname(struct.unpack_from("=I", reply, offset + _ATTRIBUTE_HEADER.size)[0])
        offset += (size + 3) & ~3
    raise OSError(f"There is no route to {address}.")


def read_network() -> LiveNetwork:
    """Return the current network of the node."""
    links = json.loads(run_command("ip", "-json", "address"))
    routes = [row for family in ("-4", "-6") for row in json.loads(run_command("ip", family, "-json", "route"))]
    return describe_network(links, routes)


def describe_network(links: list[_IpRow], routes: list[_IpRow]) -> LiveNetwork:
    """Return the network that the rows of `ip address` and `ip route` show."""
    own = [link for link in links if _is_of_node(link["ifname"])]
    # Of several routes to a network, the first has the lowest metric, and replaces the others in this order.
    configured = list(filter(_is_configured, routes))[:_MOST_ROUTES][::-1]
    readings = dict((*_read_ports(links), *_read_interfaces(own)))
    for row in configured:
        readings["route", _destination(row)] = Reading("set", {"on": row["dev"], "gateway": row.get("gateway", "")})
    return LiveNetwork(
        readings,
        gateways=tuple(_scoped_gateway(row) for row in configured if row["dst"] == "default" and "gateway" in row),
        addresses=frozenset(name.partition("/")[0] for kind, name in readings if kind == "address"),
        lower=group_by_key(_stacked_pairs(own)),
    )


def _read_interfaces(links: list[_IpRow]) -> Iterator[tuple[Subject, Reading]]:
    for link in links:
        name = link["ifname"]
        yield ("nic", name), Reading(_state_of_link(link), {"mtu": link["mtu"]})
        for row in filter(_is_lasting, link.get("addr_info", ())):
            yield ("address", f"{row['local']}/{row['prefixlen']}"), Reading("assigned", {"on": name})


def _stacked_pairs(links: list[_IpRow]) -> Iterator[tuple[str, str]]:
    """Yield each bridge or bond with a port, and each VLAN with its parent."""
    for link in links:
        if "master" in link:
            yield link["master"], link["ifname"]
        if link.get("link"):
            yield link["ifname"], link["link"]


def _is_of_node(name: str) -> bool:
    return name != "lo" and not _OF_GUEST.fullmatch(name) and not _OF_CONTAINER_ENGINE.fullmatch(name)


def _is_lasting(address: _IpRow) -> bool:
    return address.get("scope") == "global" and not address.get("temporary")


def _is_configured(route: _IpRow) -> bool:
    is_unicast = "dev" in route and "type" not in route and not route["dst"].startswith("fe80:")
    return is_unicast and route.get("protocol", "boot") in _CONFIGURED_PROTOCOLS


def _destination(route: _IpRow) -> str:
    everything = "::/0" if "pref" in route else "0.0.0.0/0"
    return everything if route["dst"] == "default" else str(route["dst"])


def _scoped_gateway(route: _IpRow) -> str:
    gateway: str = route["gateway"]
    return f"{gateway}%{route['dev']}" if gateway.startswith("fe80:") else gateway


def _state_of_link(link: _IpRow) -> str:
    if "UP" not in link["flags"]:
        return "set-down"
    return "up" if "LOWER_UP" in link["flags"] else "no-carrier"


def _read_ports(links: list[_IpRow]) -> Iterator[tuple[Subject, Reading]]:
    """Yield the ports of all bridges and bonds, except for the bridges that the firewall of a guest adds."""
    for link in links:
        name, master = link["ifname"], link.get("master", "")
        if name.startswith("fwbr") or master.startswith("fwbr"):
            continue
        is_of_guest = bool(_OF_GUEST.fullmatch(name))
        if master and (is_of_guest or _is_of_node(name)):
            yield ("port", name), Reading("attached", {"to": master})
        elif is_of_guest:
            yield ("port", name), Reading("detached")


class NetworkWatch:
    """Reads the network again whenever the kernel announces a change. Listing hundreds of ports is too slow to repeat."""

    def __init__(self) -> None:
        self._probe = Probe(read_network, interval_s=0)
        self._announcements = socket.socket(socket.AF_NETLINK, socket.SOCK_RAW, socket.NETLINK_ROUTE)
        self._announcements.bind((0, _LINKS_ADDRESSES_AND_ROUTES))
        self._announcements.setblocking(False)
        self._is_outdated = True

    def poll(self, now: float) -> LiveNetwork:
        """Return the newest network, with each reading dated by the round that noticed the change."""
        self._is_outdated |= self._has_announcements()
        noticed = self._probe.started
        status = self._probe.poll(now, is_wanted=self._is_outdated)
        if self._probe.started == now:
            self._is_outdated = False
        if status and status.state == "failing":
            self._is_outdated = True
        network = self._probe.result or LiveNetwork({})
        dated = {subject: reading._replace(since=noticed) for subject, reading in network.readings.items()}
        return network._replace(readings=dated)

    def _has_announcements(self) -> bool:
        for count in range(_MOST_NOTIFICATIONS):
            try:
                self._announcements.recv(1)
            except BlockingIOError:
                return count > 0
            except OSError:
                continue  # The buffer has overflowed, so there were many.
        return True
