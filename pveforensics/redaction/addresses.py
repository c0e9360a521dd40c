"""Pseudonyms for IP and MAC addresses that keep what matters for a diagnosis: which of them share a network."""

import ipaddress
import itertools
import re
from collections.abc import Iterable, Iterator

from pveforensics.redaction.name_map import NameMap, Pseudonyms

Address = ipaddress.IPv4Address | ipaddress.IPv6Address
Network = ipaddress.IPv4Network | ipaddress.IPv6Network

_INTERNAL = tuple(
    map(ipaddress.ip_network, ("10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "100.64.0.0/10", "169.254.0.0/16"))
)
_GUEST_PREFIX = "bc:24:11"
_COMMON_MACS = re.compile(r"00:00:00:00:00:00|ff:ff:ff:ff:ff:ff|01:00:5e|01:80:c2|33:33")
_COMMAND = re.compile(r"COMMAND=|\bCMD \(|\b(?:sed|echo) ")
_FOUR_NUMBERS = re.compile(r"(?<!\d)(?=(\d{1,3}(?:\.\d{1,3}){3})(?!\d))")
"""The matches overlap, because any four numbers of `eth1.10.0.0.5` can be the address."""


def parse_address(text: str) -> Address | None:
    """Return the address of a host. Loopback, masks and multicast identify nobody and give None."""
    try:
        address = ipaddress.ip_address(text)
    except ValueError:
        return None
    if address.is_loopback or address.is_multicast or address.is_reserved or address.packed[0] == 0:
        return None
    return address


def find_in_command(text: str) -> list[str]:
    """Return the IPv4 addresses in the command line that a text quotes, if it quotes one.

    Any character can separate the parts of a script or a file name, so none marks a version or an escape there.
    """
    command = _COMMAND.search(text)
    return find_dotted(text[command.end() :]) if command else []


def find_dotted(text: str) -> list[str]:
    """Return all that can be an IPv4 address, whatever precedes or follows it."""
    return list(filter(parse_address, _FOUR_NUMBERS.findall(text)))


def is_internal(address: Address) -> bool:
    """Return whether an IPv4 address is in a range for private networks."""
    return any(address in network for network in _INTERNAL)


def parse_mac(text: str) -> str | None:
    """Return a MAC address in lowercase with colons, or None for one that identifies no device."""
    mac = ":".join(re.findall(r"[0-9a-f]{2}", text.lower()))
    return None if _COMMON_MACS.match(mac) else mac


def mac_candidates(mac: str, numbers: Iterable[int]) -> Iterator[str]:
    """Yield pseudonyms without a vendor. The address of a guest stays recognizable as such."""
    prefix = _GUEST_PREFIX.upper() if mac.startswith(_GUEST_PREFIX) else "02:00:00"
    return (f"{prefix}:{number.to_bytes(3).hex(':')}" for number in numbers)


class AddressBook:
    """Assigns addresses network by network."""

    def __init__(self, name_map: NameMap, pseudonyms: Pseudonyms, networks: Iterable[Network]) -> None:
        self._networks = name_map.networks
        self._pseudonyms = pseudonyms
        self._stated = sorted(networks, key=lambda network: (-network.prefixlen, str(network)))

    def assign(self, spelling: str, nodeid: int | None) -> None:
        """Give the IP address written as `spelling` a pseudonym, so that addresses of one network still share a prefix.

        `nodeid` is the corosync id of the node that has the address, if any. It is preferred as the last number, so
        that node 2 gets an address such as `198.18.1.2`. The address of a network itself keeps the last number 0.
        """
        address = ipaddress.ip_address(spelling)
        network = self._network_of(address)
        preferred = [nodeid] if nodeid and nodeid < 255 else []
        if address == network.network_address:
            preferred = [0]
        pseudonym = self._pseudonyms.assign("ip", str(address), self._candidates(network, preferred))
        # An IPv6 address has several spellings, which must all get the same pseudonym.
        self._pseudonyms.names["ip"].setdefault(spelling, pseudonym)

    def _network_of(self, address: Address) -> Network:
        """Return the smallest network in the bundle that contains an address, or else its /24 (IPv4) or /64 (IPv6)."""
        usual = ipaddress.ip_network((address, 24 if address.version == 4 else 64), strict=False)
        if str(usual) in self._networks:  # An earlier report has decided.
            return usual
        return next((network for network in self._stated if address in network), usual)

    def _candidates(self, network: Network, preferred: list[int]) -> Iterator[str]:
        """Yield the possible pseudonyms for an address in `network`, beginning with the `preferred` host numbers.

        Each real network is mapped to a made-up prefix such as `198.18.1.`. If the caller finds all addresses of that
        prefix taken, the network gets a further prefix, which is stored under the key `NETWORK+1`, and so on.
        """
        for part in itertools.count():
            key = f"{network}+{part}" if part else str(network)
            if key not in self._networks:
                self._networks[key] = self._new_prefix(network)
            # The low numbers come last, because they are left for the nodes.
            yield from (f"{self._networks[key]}{host}" for host in (*preferred, *range(101, 255), *range(33, 101)))

    def _new_prefix(self, network: Network) -> str:
        """Return an unused prefix that stands for a network, such as `198.18.1.`.

        Link-local, private and public networks each have their own series, so that a reader can still tell them apart.
        """
        address = network.network_address
        if address.version == 6 and address.is_link_local:
            return "fe80::" if "fe80::" not in self._networks.values() else f"fe80::{len(self._networks)}:"
        if address.version == 6:
            series = "fd00:db8" if address.packed[0] in (0xFC, 0xFD) else "2001:db8"
        else:
            series = "198.18" if is_internal(address) else "198.19"
        prefixes = (_prefix(series, number) for number in self._pseudonyms.numbers(series))
        return next(prefix for prefix in prefixes if prefix not in self._networks.values())


def _prefix(series: str, number: int) -> str:
    """Return the numbered network of a series. Beyond 255 networks, IPv4 continues in the reserved range 240.0.0.0/4."""
    if ":" in series:
        return f"{series}:{number:x}::"
    if number < 256:
        return f"{series}.{number}."
    return f"{240 + number // 65536}.{number // 256 % 256}.{number % 256}."
