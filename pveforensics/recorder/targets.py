"""The addresses to ping, which all come from the node's own configuration."""

import ipaddress
import re
import socket
from collections.abc import Iterator
from contextlib import suppress

from pveforensics.recorder.cluster import ClusterView
from pveforensics.recorder.logbook import Fields
from pveforensics.recorder.probe import Probe

_LINK_KEY = re.compile(r"nodelist\.node\.ring(\d)_addr")
_WITH_PORT = re.compile(r"\[(.+)\](?::\d+)?|([^:]+):\d+")
_RESOLVE_S = 3600


def _configured_hosts(view: ClusterView) -> Iterator[tuple[str, Fields]]:
    """Yield each name or address with what it is to the node."""
    for (member, key), host in view.corosync.items():
        if (link := _LINK_KEY.fullmatch(key)) and member != view.node:
            yield host, {"role": "peer", "node": member, "link": link[1]}
        elif key == "quorum.device.net.host":
            yield host, {"role": "qdevice"}
    for name, options in view.storages.items():
        servers = " ".join(options.get(key, "") for key in ("server", "portal", "monhost"))
        for server in filter(None, re.split(r"[\s,;]+", servers)):
            with_port = _WITH_PORT.fullmatch(server)
            yield (with_port[1] or with_port[2]) if with_port else server, {"role": "storage", "storages": name}


class TargetList:
    """Keeps the targets through a fault, in which the default route can vanish and DNS can fail."""

    def __init__(self) -> None:
        self._gateways: tuple[str, ...] = ()
        self._hosts: list[tuple[str, Fields]] = []
        self._addresses: dict[str, str] = {}
        self._resolver = Probe(self._resolve_names, _RESOLVE_S)

    def poll(self, now: float, gateways: tuple[str, ...], view: ClusterView | None) -> dict[str, Fields]:
        """Return the role and the storages of each address. Of several roles, the first one counts."""
        self._gateways = gateways or self._gateways
        hosts = list(_configured_hosts(view)) if view else []
        if hosts != self._hosts:
            self._hosts = hosts
            self._resolver.started = float("-inf")
        self._resolver.poll(now)
        roles: dict[str, Fields] = {}
        for host, role in hosts:
            if address := self._addresses.get(host):
                known = roles.get(address, {})
                storages = ",".join(str(fields["storages"]) for fields in (known, role) if fields.get("storages"))
                roles[address] = {**(known or role), "storages": storages}
        for gateway in self._gateways:
            roles.setdefault(gateway, {"role": "gateway"})
        return roles

    def _resolve_names(self) -> None:
        for host, _ in sorted(self._hosts, key=lambda entry: not _is_address(entry[0])):
            with suppress(OSError, UnicodeError):
                address = str(socket.getaddrinfo(host, None, type=socket.SOCK_RAW)[0][4][0])
                if not ipaddress.ip_address(address).is_loopback:
                    self._addresses[host] = address


def _is_address(host: str) -> bool:
    """Return whether a host needs no DNS server. Such hosts come first, because a lookup can take long."""
    return ":" in host or host.replace(".", "").isdecimal()
