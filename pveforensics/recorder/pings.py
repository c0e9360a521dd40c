"""Pings the addresses that the node depends on, and judges each from its last replies.

Some servers answer only one ping per second from all senders together, so a target never gets more than one per round.
"""

import os
import socket
import struct
from collections.abc import Mapping
from contextlib import suppress
from typing import NamedTuple

from pveforensics.recorder.interfaces import LiveNetwork
from pveforensics.recorder.logbook import Fields, Reading, Readings

_MOST_TARGETS = 128
_CALM_ROUNDS = 3
"""A target gets one ping in this many rounds, unless it has just lost one."""
_UNANSWERED_ROUNDS = 150
"""The pause grows to this for a target that has never answered, because its firewall may log each ping."""
_MOST_QUICK_PINGS = 150
_PINGS_IN_A_ROW = 3
_LOSSY_GAPS = 3
_LARGE_LOST_PINGS = 4
_PINGS_UNDER_LOSS = 20
"""Under heavy loss, a few pings in a row are often all lost or all answered, so either takes longer to prove."""
_PINGS_PER_LARGE_TRIAL = 50
_MOST_REPLIES = 50


class _IcmpFamily(NamedTuple):
    """The numbers that differ between IPv4 and IPv6. Python has no names for these socket options."""

    family: socket.AddressFamily
    protocol: int
    level: int
    mtu_discover: int
    mtu: int
    request: int
    reply: int
    header_bytes: int


_IPV4 = _IcmpFamily(socket.AF_INET, socket.IPPROTO_ICMP, socket.IPPROTO_IP, 10, 14, 8, 0, 20)
_IPV6 = _IcmpFamily(socket.AF_INET6, socket.IPPROTO_ICMPV6, socket.IPPROTO_IPV6, 23, 24, 128, 129, 40)
_DO_NOT_FRAGMENT = 2
_LARGEST_MTU = 9216
_ECHO_HEADER = struct.Struct("!BBHHH")


class Ping:
    """One echo request, small or of full size. Each has its own socket, so one target cannot clog another."""

    def __init__(self, address: str, number: int, *, is_large: bool) -> None:
        self._is_large = is_large
        self.size = 0
        self._icmp = _IPV6 if ":" in address else _IPV4
        self._identifier = (os.getpid() + number) & 0xFFFF
        self._socket = socket.socket(self._icmp.family, socket.SOCK_RAW | socket.SOCK_NONBLOCK, self._icmp.protocol)
        # Without a route, nothing is sent, and so nothing is answered.
        with suppress(OSError):
            self._send(address)

    def _send(self, address: str) -> None:
        icmp = self._icmp
        self._socket.setsockopt(icmp.level, icmp.mtu_discover, _DO_NOT_FRAGMENT)
        self._socket.connect(socket.getaddrinfo(address, None, flags=socket.AI_NUMERICHOST)[0][4])
        self.size = min(self._socket.getsockopt(icmp.level, icmp.mtu), _LARGEST_MTU)
        padded = self.size - icmp.header_bytes if self._is_large else 0
        self._socket.send(self._request().ljust(padded, b"\0"))

    def _request(self) -> bytes:
        """Return an echo request. A payload of zeros adds nothing to its checksum, which the kernel sets for IPv6."""
        total = (self._icmp.request << 8) + self._identifier
        checksum = ~((total & 0xFFFF) + (total >> 16)) & 0xFFFF
        return _ECHO_HEADER.pack(self._icmp.request, 0, checksum, self._identifier, 0)

    def finish(self) -> bool:
        """Return whether it was answered."""
        with self._socket:
            for _ in range(_MOST_REPLIES):
                try:
                    packet = self._socket.recv(128)
                except BlockingIOError:
                    break
                except OSError:
                    continue  # A router has reported an error.
                if self._is_reply(packet):
                    return True
        return False

    def _is_reply(self, packet: bytes) -> bool:
        offset = (packet[0] & 0xF) * 4 if self._icmp is _IPV4 else 0
        if len(packet) < offset + _ECHO_HEADER.size:
            return False
        kind, _, _, identifier, _ = _ECHO_HEADER.unpack_from(packet, offset)
        return (kind, identifier) == (self._icmp.reply, self._identifier)


class _Streak:
    """The latest pings in a row for which something held."""

    def __init__(self) -> None:
        self.pings = 0
        self.since = 0.0

    def count(self, at: float, *, holds: bool) -> None:
        """Extend or end the streak with a ping."""
        if not self.pings:
            self.since = at
        self.pings = self.pings + 1 if holds else 0


class _LossTally:
    """Counts the small pings since the first that was lost. `gaps` are the series of losses that a reply has ended."""

    def __init__(self, since: float) -> None:
        self.since = since
        self.sent = 0
        self.lost = 0
        self.gaps = 0


class TargetHealth:
    """Paces and judges the pings to one address. It is `unanswered` until its first reply, as it may ignore pings."""

    def __init__(self) -> None:
        self.reading = Reading("unanswered")
        self._lost = _Streak()
        self._answered = _Streak()
        self._large_lost = _Streak()
        self._tally: _LossTally | None = None
        self._has_answered_large = False
        self._pings_until_large = 0
        self._rounds_waited = 0

    def begin_round(self) -> bool:
        """Count a round, and return whether a ping is due in it."""
        self._rounds_waited += 1
        return self._rounds_waited >= self._rounds_between_pings()

    def _rounds_between_pings(self) -> int:
        if self.reading.state == "unanswered":
            return min(self._lost.pings**2, _UNANSWERED_ROUNDS)
        troubled_pings = self._tally.sent if self._tally else self._large_lost.pings
        is_urgent = 0 < troubled_pings < _MOST_QUICK_PINGS and self._answered.pings < _PINGS_IN_A_ROW
        return 1 if is_urgent else _CALM_ROUNDS

    @property
    def wants_large_ping(self) -> bool:
        """Whether the next ping has full size. Its reply proves both the path and its MTU."""
        return self._answered.pings > 0 and self._tally is None and self._pings_until_large <= 0

    def add_ping(self, at: float, *, is_answered: bool) -> None:
        """Take the result of the ping that was due, and was sent at a time."""
        is_large = self.wants_large_ping
        self._rounds_waited = 0
        self._pings_until_large -= 1
        self._has_answered_large |= is_large and is_answered
        if is_large and not self._has_answered_large:
            self._pings_until_large = _PINGS_PER_LARGE_TRIAL
            return
        self._lost.count(at, holds=not is_answered)
        self._answered.count(at, holds=is_answered)
        if self.reading.state == "unanswered":
            self.reading = Reading("answering") if is_answered else self.reading
        elif is_large:
            self._add_large(at, is_answered=is_answered)
        elif self._tally or not is_answered:
            self._add_small(is_answered=is_answered)

    def _add_large(self, at: float, *, is_answered: bool) -> None:
        self._large_lost.count(at, holds=not is_answered)
        if self._large_lost.pings >= _LARGE_LOST_PINGS:
            self.reading = Reading("dropping-large", since=self._large_lost.since)
        elif is_answered and self.reading.state == "dropping-large":
            self.reading = Reading("answering", since=at)

    def _add_small(self, *, is_answered: bool) -> None:
        """Count a small ping that was lost or followed a loss, and update the reading."""
        if self._tally is None:
            self._tally = _LossTally(self._lost.since)
        tally = self._tally
        tally.sent += 1
        if not is_answered:
            tally.lost += 1
        is_first_reply_after_loss = self._answered.pings == 1
        if is_first_reply_after_loss:
            tally.gaps += 1
        # While small pings are lost too, a lost large one says nothing about the MTU.
        self._large_lost.pings = 0
        self.reading = self._judge(tally) or self.reading

    def _judge(self, tally: _LossTally) -> Reading | None:
        """Return the reading that the last small ping proves, or None if it proves nothing new."""
        state = self.reading.state
        is_lossy = tally.gaps >= _LOSSY_GAPS
        loss = {"loss": round(100 * tally.lost / (tally.sent - self._answered.pings))}
        if self._lost.pings >= (_PINGS_UNDER_LOSS if is_lossy else _PINGS_IN_A_ROW):
            tally.gaps = 0 if is_lossy else tally.gaps
            return Reading("silent", since=self._lost.since)
        if self._answered.pings >= (_PINGS_IN_A_ROW if state == "silent" else _PINGS_UNDER_LOSS):
            self._tally = None
            recovery = Reading("answering", since=self._answered.since, notes=loss if is_lossy else {})
            return recovery if state in ("silent", "lossy") else None
        return Reading("lossy", since=None if state == "silent" else tally.since, notes=loss) if is_lossy else None


class _PingedTarget:
    """An address with its ping that is under way, and the path over which it last answered."""

    def __init__(self) -> None:
        self.health = TargetHealth()
        self.path: Fields = {}
        self.ping: Ping | None = None
        self.ping_path: Fields = {}
        self.size = 0


class PingWatch:
    """Sends the pings that are due in a round, and reads the replies in the next."""

    def __init__(self) -> None:
        self._targets: dict[str, _PingedTarget] = {}
        self._rounds = 0
        self._sent_at = 0.0

    def poll(self, now: float, roles: Mapping[str, Fields], network: LiveNetwork) -> Readings:
        """Return the state of each address in `roles`, which says what the address is to the node."""
        self._read_replies()
        foreign = [address for address in roles if address not in network.addresses]
        self._targets = {address: self._targets.get(address) or _PingedTarget() for address in foreign[:_MOST_TARGETS]}
        self._rounds += 1
        self._sent_at = now
        readings = {}
        for address, target in self._targets.items():
            if target.health.begin_round():
                target.ping = Ping(address, self._rounds, is_large=target.health.wants_large_ping)
                target.ping_path = network.path_to(address)
            reading = target.health.reading
            size = target.size if reading.state == "dropping-large" else ""
            readings["target", address] = reading._replace(
                notes={**roles[address], **target.path, **reading.notes, "size": size}
            )
        return readings

    def _read_replies(self) -> None:
        for target in self._targets.values():
            if target.ping is None:
                continue
            is_answered = target.ping.finish()
            target.health.add_ping(self._sent_at, is_answered=is_answered)
            if is_answered:
                # A fault can remove the route, so only that of an answered ping counts.
                target.path = target.ping_path or target.path
                target.size = target.ping.size
            target.ping = None
