"""Finds the times in which a bridge or its uplink had a smaller MTU than a running guest behind it."""

from bisect import bisect_left
from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from pveforensics.common.grouping import group_by_key
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.history.guests.records import GuestRecord
from pveforensics.index.evidence import distinct_lines, whole_number
from pveforensics.index.recorded import recorded_periods
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Evidence, History
from pveforensics.model.actions import Action
from pveforensics.outages.silences.defects import HeldDefect, was_running
from pveforensics.setup.collected.interfaces import network_of
from pveforensics.setup.dated import setup_of
from pveforensics.setup.dependencies.guest_networks import network_devices
from pveforensics.setup.parts import bridge_of
from pveforensics.setup.references import parse_properties
from pveforensics.timebase import MINUTE, Instant

_USUAL_MTU = 1500
_MTU_OF_BRIDGE = 1
_FIRST_VERSION_THAT_INHERITS = 9
"""Since this version, a VirtIO NIC without an MTU has that of its bridge (qemu-server:src/PVE/QemuServer.pm)."""
_SET_MTU = LazyPattern(r"ip l(?:ink)? set (?:dev )?(?P<interface>[\w.-]+) .*\bmtu (?P<mtu>\d{1,6})\b")


class _LoggedMtu(NamedTuple):
    """The MTU that an interface had from a time on. `is_change` is false if the recorder only found it so."""

    at: Instant
    mtu: int
    evidence: tuple[Evidence, ...]
    is_change: bool = True


def find_small_mtus(view: TimelineIndex, records: Mapping[str, GuestRecord], history: History) -> Iterator[HeldDefect]:
    """Yield a defect of each guest behind an interface whose MTU was lowered. A guest keeps the MTU of its start."""
    found: dict[tuple[str, int], HeldDefect] = {}
    logged = group_by_key((*_recorded(view), *_typed(history.actions)))
    versions = history.major_versions() if logged else {}
    for (node, interface), values in logged.items():
        course = _MtuCourse(view, node, interface, values, whole_number(versions.get(node)))
        for lowered in course.find_reductions():
            for defect in course.find_defects(records, lowered):
                # A bridge follows its port, and both lines are one defect.
                found.setdefault((defect.guest, lowered.at.us // MINUTE), defect)
    return iter(found.values())


def _recorded(view: TimelineIndex) -> Iterator[tuple[tuple[str, str], _LoggedMtu]]:
    for node in view.nodes:
        for period in recorded_periods(view, node).get("nic", ()):
            line = period.first
            if mtu := whole_number(line.fields.get("mtu")):
                is_change = period.is_change and period.previous is not None
                yield (node, line.name), _LoggedMtu(line.at, mtu, line.evidence, is_change)


def _typed(actions: Sequence[Action]) -> Iterator[tuple[tuple[str, str], _LoggedMtu]]:
    for action in actions:
        if found := _SET_MTU.match(action.command):
            yield (action.node, found["interface"]), _LoggedMtu(action.at, int(found["mtu"]), action.evidence[:1])


class _MtuCourse:
    """The MTU of one interface over time, on a node with the major `version` of Proxmox VE."""

    def __init__(
        self, view: TimelineIndex, node: str, interface: str, values: Sequence[_LoggedMtu], version: int
    ) -> None:
        self._view = view
        self._node = node
        self._interface = interface
        self._version = version
        self._values = sorted(values, key=lambda value: value.at)

    def find_reductions(self) -> Iterator[_LoggedMtu]:
        """Yield the changes that lowered the MTU."""
        return (value for value in self._values if value.is_change and value.mtu < self._mtu_before(value.at))

    def find_defects(self, records: Mapping[str, GuestRecord], lowered: _LoggedMtu) -> Iterator[HeldDefect]:
        """Yield a defect for each network device of a running guest that no longer fitted after a reduction."""
        bridges = self._bridges_at(lowered.at)
        for sid, guest in setup_of(self._view).guests_behind(bridges, lowered.at).items():
            record = records.get(sid)
            if record and record.node_at(lowered.at) == self._node and was_running(self._view, record, lowered.at):
                devices = (guest.options[key] for key in network_devices(guest))
                behind = (device for device in devices if bridge_of(device) in bridges)
                yield from filter(None, (self._defect_of(record, device, lowered) for device in behind))

    def _defect_of(self, record: GuestRecord, device: str, lowered: _LoggedMtu) -> HeldDefect | None:
        """Return the time until the MTU was large enough again, or until a start gave the device the smaller one."""
        own = self._own_mtu(record.guest, device)
        starts = [] if own else _starts_of(record)
        last_start = max((start for start in starts if start < lowered.at), default=self._values[0].at)
        needed = own or self._inherited_mtu(bridge_of(device), last_start)
        if not lowered.mtu < needed <= self._mtu_before(lowered.at):
            return None
        raised = next((value for value in self._values if value.at > lowered.at and value.mtu >= needed), None)
        if raised is None and not self._is_still_below(needed):
            return None  # The end is not logged.
        ends = [(start, lowered.evidence) for start in starts if start > lowered.at]
        ends += [(raised.at, distinct_lines(*lowered.evidence, *raised.evidence))] if raised else []
        end, lines = min(ends, key=lambda ending: ending[0].us) if ends else (None, lowered.evidence)
        fields = {"how": "mtu", "interface": self._interface, "mtu": str(lowered.mtu), "guest_mtu": str(needed)}
        return HeldDefect(record.guest, self._node, lowered.at, end, fields, lines)

    def _own_mtu(self, guest: str, device: str) -> int:
        """Return the MTU of a network device, or 0 if it takes that of its bridge at each start."""
        properties = parse_properties(device)
        mtu = whole_number(properties.get("mtu"))
        if mtu > _MTU_OF_BRIDGE:
            return mtu
        is_passed_on = mtu == _MTU_OF_BRIDGE or self._version >= _FIRST_VERSION_THAT_INHERITS
        return 0 if guest.startswith("ct:") or ("virtio" in properties and is_passed_on) else _USUAL_MTU

    def _inherited_mtu(self, bridge: str, start: Instant) -> int:
        """Return the MTU of a bridge at the start of a guest. It can be configured below that of its uplink."""
        mtu = self._mtu_before(start)
        return mtu if bridge == self._interface else min(mtu, self._configured_mtu(bridge) or mtu)

    def _mtu_before(self, at: Instant) -> int:
        if earlier := bisect_left(self._values, at.us, key=lambda value: value.at.us):
            return self._values[earlier - 1].mtu
        if not self._values[0].is_change:
            return self._values[0].mtu
        return next(filter(None, map(self._configured_mtu, self._bridges_at(at))), _USUAL_MTU)

    def _bridges_at(self, at: Instant) -> list[str]:
        return [self._interface, *setup_of(self._view).networks_above(self._node, self._interface, at).or_else(())]

    def _configured_mtu(self, interface: str) -> int:
        stanza = network_of(self._view, self._node).stanzas.get(interface)
        return whole_number(stanza.options.get("mtu")) if stanza else 0

    def _is_still_below(self, needed: int) -> bool:
        live = network_of(self._view, self._node).live.get(self._interface)
        return live is None or live.mtu < needed


def _starts_of(record: GuestRecord) -> list[Instant]:
    return list(filter(None, (*(run.start for run in record.runs), *(down.end for down in record.downtimes))))
