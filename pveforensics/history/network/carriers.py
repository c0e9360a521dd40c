"""When each NIC and bond of a node had no link. A VLAN or bridge is without an uplink while what it rests on is.

The driver, the bond and the bridge all log the same change, and each of them can be missing: virtio logs no link, and
Open vSwitch writes only its errors to the journal. Any of them therefore begins or ends a loss. A loss has no time
limit, because none of them repeats its message.
"""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from itertools import chain, pairwise

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.common.span_index import SpanIndex, index_intervals
from pveforensics.index.by_node import first_field, remembered, sort_times_by_name
from pveforensics.index.evidence import lines_of_rows
from pveforensics.index.sorted_times import SortedTimes
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Boot, ClosedBy, Event, Evidence
from pveforensics.setup.dated import setup_of
from pveforensics.timebase import FOREVER_US, SECOND, Instant, Meaning

LOST, BACK = "nic_link_down", "nic_link_up"
OF_PORT, OF_BOND = "bond_slave_down", "bond_all_slaves_down"
"""A bond reports both directions with each of these kinds."""
_DISABLED, _PORT_STATE = "bridge_port_down", "bridge_port_state"
_FAILOVER, _OPENED = "net.bond_failover", "net.nic_opened"
_KINDS = (LOST, BACK, OF_PORT, OF_BOND, _DISABLED, _PORT_STATE, _FAILOVER, _OPENED)
SETUP_TAKES_US = 3 * SECOND
"""A bridge has noticed within this time that a port which it has just set up has no link."""


class CarrierLoss(Struct, frozen=True):
    """A period in which a NIC had no link, or a bond had no port with one. `event` is the line that began it."""

    interface: str
    start: Instant
    event: Event
    is_bond: bool = False
    bond: str = ""
    """The bond of which the NIC was a port."""
    end: Instant | None = None
    closed_by: ClosedBy = ClosedBy.NOTHING
    lines: tuple[Evidence, ...] = ()
    """The lines that confirm the loss, followed by that of the return."""

    @property
    def is_stated(self) -> bool:
        """Whether more than its bridge shows the loss. A bridge also disables a port that is only being set up."""
        return self.event.kind != _DISABLED

    @property
    def has_returned(self) -> bool:
        """Whether a line or command output shows the link again."""
        return self.closed_by in (ClosedBy.UP, ClosedBy.DUMP)

    @property
    def evidence(self) -> tuple[Evidence, ...]:
        """All lines, with the first sign of the loss in front."""
        return tuple(dict.fromkeys((*self.event.evidence[:1], *self.lines)))

    @property
    def until_us(self) -> int:
        """The end, which is in the far future if there is none."""
        return self.end.us if self.end else FOREVER_US


class Carriers:
    """The losses of the interfaces of one node, in the order in which they began."""

    def __init__(self, losses: Sequence[CarrierLoss]) -> None:
        self.losses = losses
        self._by_time: SpanIndex[CarrierLoss] = index_intervals(losses)

    def during(self, first_us: int, last_us: int) -> list[CarrierLoss]:
        """Return the losses that a driver or bond shows for some part of a period."""
        return [loss for loss in self._by_time.touching(first_us, last_us) if loss.is_stated]

    def loss_at(self, interface: str, at: Instant) -> CarrierLoss | None:
        """Return the loss that an interface was in at a time."""
        own = (loss for loss in self.during(at.us, at.us) if loss.interface == interface)
        return max(own, key=lambda loss: (loss.start, loss.until_us), default=None)

    def down_until_us(self, interface: str, at: Instant) -> int:
        """Return until when an interface stayed without a link from a time on, which is that time if it had one."""
        own = (loss for loss in self._by_time.touching(at.us, at.us) if loss.interface == interface)
        return max((loss.until_us for loss in own), default=at.us)

    def ports_lost_in(self, bond: CarrierLoss) -> list[CarrierLoss]:
        """Return the losses of the ports that left a bond without a link."""
        ports = (loss for loss in self.during(bond.start.us, bond.start.us) if loss.bond == bond.interface)
        return sorted({port.interface: port for port in ports}.values(), key=lambda port: port.start)

    def outages_of_bond(self, port: CarrierLoss) -> list[CarrierLoss]:
        """Return the periods in which the bond of a failed port had no other one."""
        return [loss for loss in self.during(port.start.us, port.until_us) if loss.interface == port.bond]


def interface_of(event: Event) -> str:
    """Return the NIC that a line of a driver, bond or bridge is about, or else its bond."""
    return first_field(event, "ifname", "iface", "ifname2", "iface2", "slave", "slave2", "bond")


def is_return(event: Event) -> bool:
    """Return whether a line shows that its interface has a link."""
    return event.kind in (BACK, _FAILOVER) or event.fields.get("state", "").startswith(("up", "active", "forwarding"))


class _CarrierReader:
    """Follows the interfaces of one node through its log."""

    def __init__(self, view: TimelineIndex, node: str) -> None:
        self._view = view
        self._node = node
        self._logged_bonds: dict[str, str] = {}
        self._down: dict[str, CarrierLoss] = {}
        self._done: list[CarrierLoss] = []
        self._reselections: dict[str, list[CarrierLoss]] = defaultdict(list)
        """The moments in which each bond had no active interface although it had enough ports with a link."""
        self._ended_boot: Boot | None = None
        self._from_ended_boot: set[str] = set()
        """The interfaces that were down when the last boot ended, and that the new one has not mentioned yet."""

    def read(self, at: Instant, event: Event) -> None:
        """Apply one line."""
        # A VLAN forwards only while the interface below it has a link.
        name = interface_of(event).partition(".")[0]
        if event.kind == OF_PORT and event.fields.get("bond"):
            self._note_port(name, event.fields["bond"])
        bond = self._bond_of(name, at)
        self._from_ended_boot -= {name, bond}
        if is_return(event):
            self._end(name, at, ClosedBy.UP, event.evidence[:1])
            self._end(bond, at, ClosedBy.UP, event.evidence[:1])
        elif event.kind == OF_BOND and name not in self._down and self._can_use_other_ports(name, at):
            self._reselections[name].append(CarrierLoss(name, at, event, is_bond=True, end=at, closed_by=ClosedBy.UP))
        elif event.kind == OF_BOND:
            self._lose_bond(name, at, event)
        elif event.kind == _DISABLED:
            self._disable(name, at, event)
        elif name and event.kind in (LOST, OF_PORT):
            self._lose_nic(name, at, event)

    def end_boot(self, boot: Boot) -> None:
        """Apply the end of a boot. A loss outlasts it only if the next boot sets up that interface too."""
        self._forget_unmentioned()
        self._ended_boot = boot
        for name in [name for name, loss in self._down.items() if not loss.is_stated]:
            self._end(name, boot.end, ClosedBy.BOOT_END)
        self._from_ended_boot = set(self._down)

    def finish(self) -> list[CarrierLoss]:
        """Return all losses. Command output ends those whose return is missing from the log."""
        self._forget_unmentioned()
        for loss in list(self._down.values()):
            for at, lines in _listings_with_link(self._view, self._node, loss):
                self._end(loss.interface, at.meant_as(Meaning.OUTPUT), ClosedBy.DUMP, lines)
        reselections = chain.from_iterable(self._reselections.values())
        return sorted((*self._done, *self._down.values(), *reselections), key=lambda loss: loss.start)

    def _forget_unmentioned(self) -> None:
        for name in sorted(self._from_ended_boot):
            self._end(name, self._ended_boot.end if self._ended_boot else None, ClosedBy.BOOT_END)

    def _note_port(self, port: str, bond: str) -> None:
        self._logged_bonds[port] = bond
        if port in self._down:
            self._down[port] = replace(self._down[port], bond=bond)

    def _bond_of(self, port: str, at: Instant) -> str:
        return self._logged_bonds.get(port) or setup_of(self._view).bond_of(self._node, port, at).or_else("")

    def _lose_nic(self, name: str, at: Instant, event: Event) -> None:
        earlier = self._down.get(name)
        if earlier is not None and earlier.is_stated:
            if earlier.event.kind != event.kind:
                return  # The bond and the driver report the same loss.
            self._end(name, at, ClosedBy.AGAIN)  # The return in between was not logged.
        bond = self._bond_of(name, at)
        self._down[name] = CarrierLoss(name, at, event, bond=bond)
        if bond and self._are_all_ports_down(bond, at):
            self._lose_bond(bond, at, event)

    def _are_all_ports_down(self, bond: str, at: Instant) -> bool:
        """Return whether no port is left. Only the configuration lists the ports that never failed."""
        configured = setup_of(self._view).interfaces_below(self._node, bond, at).or_else(())
        ports = {*configured, *(port for port, own in self._logged_bonds.items() if own == bond)}
        return bool(configured) and all(self._lacks_link(port, at) for port in ports)

    def _lacks_link(self, port: str, at: Instant) -> bool:
        """Return whether a port has lost its link, or has not logged one since the boot as it does at other times."""
        if port in self._down and self._down[port].is_stated:
            return True
        ups = link_ups(self._view, self._node).get(port)
        boot = self._view.boot_at(self._node, at)
        if ups is None or boot is None or boot.start is None:
            return False
        return self._view.covered(self._node, boot.start, at) and not ups.any_between(boot.start.us, at.us)

    def _can_use_other_ports(self, bond: str, at: Instant) -> bool:
        """Return whether an 802.3ad bond that lost a port has enough others. It selects their aggregator without a line."""
        setup = setup_of(self._view)
        needed = setup.ports_for_aggregator(self._node, bond, at).value
        booted_us = self._view.booted_us(self._node, at)
        ups = link_ups(self._view, self._node)
        ports = set(setup.interfaces_below(self._node, bond, at).or_else(()))
        others = ports.difference(self._down)
        working = [port for port in others if port in ups and ups[port].any_between(booted_us, at.us)]
        return bool(needed and others < ports and len(working) >= needed)

    def _disable(self, name: str, at: Instant, event: Event) -> None:
        """Apply the loss of a bridge's port. It confirms that a bond has not found another aggregator in time."""
        reselections = self._reselections[name]
        if reselections and at.us - reselections[-1].start.us <= SETUP_TAKES_US:
            confirmed = reselections.pop()
            self._lose_bond(name, confirmed.start, confirmed.event)
        self._down.setdefault(name, CarrierLoss(name, at, event))

    def _lose_bond(self, name: str, at: Instant, event: Event) -> None:
        earlier = self._down.get(name)
        if earlier is not None and earlier.is_stated:
            self._down[name] = replace(earlier, lines=earlier.lines or event.evidence[:1])
        else:
            self._down[name] = CarrierLoss(name, at, event, is_bond=True)

    def _end(self, name: str, at: Instant | None, closed_by: ClosedBy, lines: tuple[Evidence, ...] = ()) -> None:
        if loss := self._down.pop(name, None):
            end = max(at, loss.start) if at else loss.start
            self._done.append(replace(loss, end=end, closed_by=closed_by, lines=(*loss.lines, *lines)))


def _listings_with_link(
    view: TimelineIndex, node: str, loss: CarrierLoss
) -> Iterator[tuple[Instant, tuple[Evidence, ...]]]:
    """Yield the outputs of `ip` that are newer than a loss and list its interface with a link."""
    for output in view.snapshots_of(node, "ip_addresses", "ip_links"):
        rows = (row for row in output.rows if row["iface"] == loss.interface and "LOWER_UP" in row["flags"].split())
        if output.at is not None and output.at > loss.start:
            yield from ((output.at, lines_of_rows(output, row)) for row in rows)


def changes_of_links(view: TimelineIndex, node: str) -> list[tuple[Instant, Event]]:
    """Return the lines about links, except where a bridge forwards on a new port until it notices that it has none."""
    changes = list(view.dated_events(node, *_KINDS))
    by_interface = group_by_key((interface_of(line), (at, line)) for at, line in changes).values()
    premature = {
        id(line)
        for own in by_interface
        for (at, line), (next_at, next_line) in pairwise(own)
        if (line.kind, next_line.kind) == (_PORT_STATE, _DISABLED) and next_at.us - at.us <= SETUP_TAKES_US
    }
    return [(at, line) for at, line in changes if id(line) not in premature]


@remembered
def carriers_of(view: TimelineIndex, node: str) -> Carriers:
    """Return the history of the links of a node's NICs and bonds."""
    reader = _CarrierReader(view, node)
    ended = [boot for boot in reversed(view.boots_of(node)) if boot.next_start is not None]
    for at, event in changes_of_links(view, node):
        while ended and ended[-1].next_start is not None and ended[-1].next_start <= at:
            reader.end_boot(ended.pop())
        reader.read(at, event)
    for boot in reversed(ended):
        reader.end_boot(boot)
    return Carriers(reader.finish())


@remembered
def link_ups(view: TimelineIndex, node: str) -> Mapping[str, SortedTimes]:
    """Return when a driver or bond logged that each NIC had a link, which it also does at a boot."""
    # A link that drops again with the same timestamp has not returned, although the times alone would suggest it.
    changes = group_by_key(
        ((interface_of(line), at), line) for at, line in view.dated_events(node, LOST, BACK, OF_PORT)
    )
    return sort_times_by_name(change for change, lines in changes.items() if is_return(lines[-1]))
