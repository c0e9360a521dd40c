"""Finds where the recorder lost all its targets behind one interface, and what had happened to that interface."""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key, only_name
from pveforensics.common.span_index import SpanIndex
from pveforensics.history.episodes import is_due_to_shutdown
from pveforensics.history.network.second_signs import SecondSigns
from pveforensics.history.nodes.recorded_states import track_filter_changes
from pveforensics.history.nodes.states import NodeCondition, state_at
from pveforensics.index.by_node import remembered
from pveforensics.index.evidence import distinct_lines, whole_number
from pveforensics.index.recorded import RecordedPeriod, recorded_periods
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Interval, join_names
from pveforensics.model.dependencies import ResourceKind
from pveforensics.setup.dated import setup_of
from pveforensics.timebase import FOREVER_US, SECOND, Instant

_TOGETHER_S = 15
_LOSSY_TOGETHER_S = 60
"""Under partial loss, it is chance how many pings to a target pass before the first is lost."""
_SHORTEST_US = 10 * SECOND
"""Applying the network configuration or failing over a bond interrupts the traffic for less than this."""
_SHORTEST_LOSS_US = 30 * SECOND
_LEAST_LOSS = 20
"""A link that a backup or a migration saturates drops some pings too."""
_TROUBLES = ("silent", "lossy", "dropping-large", "flapping")
_LOCAL_FAULTS = {
    ("nic", "gone"): "removed",
    ("nic", "set-down"): "set-down",
    ("port", "gone"): "detached",
    ("nic", "no-carrier"): "no-carrier",
    ("address", "gone"): "unaddressed",
}
"""If several coincide, the first has caused the others."""

_Trouble = list[RecordedPeriod]
"""The consecutive periods in which one target did not answer properly."""


def track(view: TimelineIndex, intervals: Sequence[Interval]) -> Iterator[Interval]:
    """Yield `recorded.path` for each fault of an interface or its network, and the filter changes that cut one."""
    pinging = (node for node in view.nodes if recorded_periods(view, node)["target"])
    paths = [path for node in pinging for path in _paths_of_node(view, node, SecondSigns(view, node, intervals))]
    yield from paths
    yield from track_filter_changes(view, [*intervals, *(path for path in paths if "only_pings" not in path.fields)])


def _paths_of_node(view: TimelineIndex, node: str, signs: SecondSigns) -> Iterator[Interval]:
    """Yield the faults that more than pings show. Of the others, only a loss of unrelated hosts is worth a remark."""
    by_interface = group_by_key((each.first.fields.get("via"), each) for each in recorded_periods(view, node)["target"])
    losses = (loss for via, targets in by_interface.items() if via for loss in _lost_together(view, targets))
    for troubles in losses:
        path = _as_fault(view, troubles)
        if path is None:
            continue
        targets = [trouble[0].first for trouble in troubles]
        if path.fields["fault"] in _LOCAL_FAULTS.values() or signs.confirm(path, targets):
            yield path
        elif "gateway" in path.fields["roles"] and not _changes_near(view, troubles[0][0], "filter"):
            yield replace(path, fields={**path.fields, "only_pings": "yes"})


@remembered
def _local_changes(view: TimelineIndex, node: str) -> SpanIndex[RecordedPeriod]:
    periods = recorded_periods(view, node)
    changes = (period for kind in ("nic", "port", "address", "filter") for period in periods[kind] if period.is_change)
    return SpanIndex(changes, lambda period: (period.first.at.us, period.first.at.us))


def _changes_near(view: TimelineIndex, target: RecordedPeriod, kind: str) -> list[RecordedPeriod]:
    near = _local_changes(view, target.node).around(target.first.at, _TOGETHER_S * SECOND)
    return [change for change in near if change.first.kind == kind]


def _lost_together(view: TimelineIndex, targets: Sequence[RecordedPeriod]) -> Iterator[list[_Trouble]]:
    """Yield the troubles that began together and spared no target. A peer that went down shows nothing."""
    troubles = sorted(_find_troubles(targets), key=lambda trouble: trouble[0].first.at)
    by_start = SpanIndex(troubles, lambda trouble: (trouble[0].first.at.us, trouble[0].first.at.us))
    working = (period for period in targets if period.first.state == "answering")
    answering = SpanIndex(working, lambda period: (period.first.at.us, period.until_us))
    covered_us = -FOREVER_US
    for earliest in troubles:
        start = earliest[0].first.at
        later = start.plus(_LOSSY_TOGETHER_S if _main_symptom([earliest]) == "lossy" else _TOGETHER_S)
        if start.us <= covered_us or is_due_to_shutdown(view, targets[0].node, start):
            continue
        near = by_start.touching(start.us, later.us)
        together = [trouble for trouble in near if not _has_gone_down(view, trouble[0], start.plus(_TOGETHER_S))]
        spared = {period.first.name for period in answering.touching(start.us, later.us)}
        spared -= {trouble[0].first.name for trouble in near}
        if together and (not spared or _has_lost_uplink(view, together)):
            covered_us = later.us
            yield together


def _has_lost_uplink(view: TimelineIndex, troubles: Sequence[_Trouble]) -> bool:
    """Return whether the gateway fell silent with a local fault. What still answers then is not behind that NIC."""
    gateways = (trouble[0] for trouble in troubles if trouble[0].first.fields.get("role") == "gateway")
    return any(gateway.first.state == "silent" and _find_local_fault(view, gateway) for gateway in gateways)


def _find_troubles(targets: Sequence[RecordedPeriod]) -> list[_Trouble]:
    troubles: list[_Trouble] = []
    current: dict[str, _Trouble] = {}
    for period in (period for period in targets if period.first.state in _TROUBLES and period.is_change):
        trouble = current.get(period.first.name)
        if trouble and trouble[-1] is period.previous:
            trouble.append(period)
        else:
            troubles.append([period])
            current[period.first.name] = troubles[-1]
    return troubles


def _has_gone_down(view: TimelineIndex, target: RecordedPeriod, at: Instant) -> bool:
    peer = target.first.fields.get("node")
    return bool(peer) and state_at(view, peer or "", at).condition in (NodeCondition.DOWN, NodeCondition.STOPPING)


def _is_witness(view: TimelineIndex, target: RecordedPeriod) -> bool:
    """Return whether a target should have answered. A peer whose logs are missing may have been shut down."""
    peer = target.first.fields.get("node")
    return not peer or state_at(view, peer, target.first.at.plus(_TOGETHER_S)).is_alive


def _interfaces_below(view: TimelineIndex, target: RecordedPeriod) -> Sequence[str]:
    """Return what the interface of a target rests on. For Open vSwitch, the kernel does not show the recorder that."""
    fields = target.first.fields
    if "below" in fields:
        return fields["below"].split(",")
    ports = _ovs_ports(view, target.node)
    configured = setup_of(view).interfaces_below(target.node, fields["via"], target.first.at).or_else(())
    return configured or (ports if len(ports) == 1 and not _is_on_nic(view, target) else ())


@remembered
def _ovs_ports(view: TimelineIndex, node: str) -> Sequence[str]:
    periods = recorded_periods(view, node)
    ports = {port.first.name for port in periods["port"] if port.first.fields.get("to") == "ovs-system"}
    return sorted(ports & {nic.first.name for nic in periods["nic"]})


def _is_on_nic(view: TimelineIndex, target: RecordedPeriod) -> bool:
    return setup_of(view).interface_named(target.node, target.first.fields["via"]).kind is ResourceKind.NIC


def _find_local_fault(view: TimelineIndex, target: RecordedPeriod) -> RecordedPeriod | None:
    """Return the change of an interface on the path with which a target fell silent."""
    path = [target.first.fields["via"], *_interfaces_below(view, target)]
    for kind, state in _LOCAL_FAULTS:
        alike = (period for period in _changes_near(view, target, kind) if period.first.state == state)
        by_interface = {_interface_of(period): period for period in alike}
        # A bond or bridge loses its carrier with its ports, but takes them down with itself.
        for name in reversed(path) if state == "no-carrier" else path:
            if name in by_interface:
                return by_interface[name]
    return None


def _interface_of(period: RecordedPeriod) -> str:
    if period.first.kind == "address":
        return period.previous.first.fields.get("on", "") if period.previous else ""
    return period.first.name


def _as_fault(view: TimelineIndex, troubles: Sequence[_Trouble]) -> Interval | None:
    """Return the fault, unless it was slight or the other end of a single connection would explain it as well."""
    targets = sorted((trouble[0] for trouble in troubles), key=lambda period: period.first.at)
    symptom = _main_symptom(troubles)
    local = _find_local_fault(view, targets[0]) if symptom == "silent" else None
    if local and local.first.state == "no-carrier" and not _has_known_nic(view, targets[0]):
        return None  # A bridge without a NIC loses its carrier with its last guest.
    first = local or targets[0]
    last = _last_period(troubles, symptom, local)
    fields = {
        **_describe_targets(targets),
        **_describe_interface(view, targets[0], symptom, local),
        "loss": _measured(troubles, "loss"),
        "size": _measured(troubles, "size"),
        "closed_by": last.closed_by,
    }
    if _is_slight(fields, last.until_us - first.first.at.us) or not _is_of_path(view, fields["fault"], targets):
        return None
    signs = filter(None, (first.first, *(target.first for target in targets[:3]), last.following))
    lines = distinct_lines(*(line for sign in signs for line in sign.evidence))
    return Interval(f"recorded:{fields['via']}@{first.node}", "path", first.first.at, last.end, fields, lines)


def _has_known_nic(view: TimelineIndex, target: RecordedPeriod) -> bool:
    return bool(_interfaces_below(view, target)) or _is_on_nic(view, target)


def _describe_interface(
    view: TimelineIndex, target: RecordedPeriod, symptom: str, local: RecordedPeriod | None
) -> dict[str, str]:
    """Return the `fault` and its `nic`. Without a local fault, that is the only interface below, or else the top one."""
    if local:
        return {"fault": _LOCAL_FAULTS[local.first.kind, local.first.state], "nic": _interface_of(local)}
    nic = only_name(_interfaces_below(view, target)) or target.first.fields["via"]
    return {"fault": symptom, "nic": nic, "link": "up" if _has_known_nic(view, target) else ""}


def _last_period(troubles: Sequence[_Trouble], symptom: str, local: RecordedPeriod | None) -> RecordedPeriod:
    """Return the period with which a fault ended. One answer shows that a path is back, but not that a loss is over."""
    choose = max if symptom == "lossy" else min
    last = choose((trouble[-1] for trouble in troubles), key=lambda period: period.until_us)
    has_ended_locally = local and local.following and abs(local.until_us - last.until_us) <= _TOGETHER_S * SECOND
    return local if local and has_ended_locally else last


def _describe_targets(targets: Sequence[RecordedPeriod]) -> dict[str, str]:
    return {
        "via": targets[0].first.fields["via"],
        "roles": " ".join(sorted({target.first.fields.get("role", "") for target in targets})),
        "targets": join_names(sorted(set(map(_name_of, targets)))),
        "hosts": str(len({target.first.name for target in targets})),
    }


def _is_slight(fields: Mapping[str, str], length_us: int) -> bool:
    if fields["fault"] == "lossy":
        return whole_number(fields["loss"]) < _LEAST_LOSS or length_us < _SHORTEST_LOSS_US
    return length_us < _SHORTEST_US


def _main_symptom(troubles: Sequence[_Trouble]) -> str:
    """Return the state in which the targets spent most of the time. Heavy loss looks like silence now and then."""
    durations: Counter[str] = Counter()
    for period in (period for trouble in troubles for period in trouble):
        durations[period.first.state] += period.until_us - period.first.at.us
    return durations.most_common(1)[0][0]


def _is_of_path(view: TimelineIndex, fault: str, targets: Sequence[RecordedPeriod]) -> bool:
    """Return whether the targets themselves cannot explain a fault."""
    has_witness = any(_is_witness(view, target) for target in targets)
    are_several = len({target.first.name for target in targets}) > 1
    match fault:
        case "flapping":
            return False
        case "silent":
            return has_witness and are_several
        case "no-carrier":
            return has_witness or are_several  # A direct cable loses its carrier when the peer is powered off.
        case "lossy" | "dropping-large":
            return any(target.first.fields.get("role") != "gateway" for target in targets)  # Routers limit pings.
    return True


def _name_of(target: RecordedPeriod) -> str:
    fields = target.first.fields
    unnamed = {"gateway": "the gateway", "qdevice": "the QDevice", "storage": f"storage server {target.first.name}"}
    return fields.get("node") or unnamed.get(fields.get("role", ""), target.first.name)


def _measured(troubles: Sequence[_Trouble], key: str) -> str:
    """Return a number from the longest period, which has the most pings. The line that ends it has counted them all."""
    periods = (period for trouble in troubles for period in trouble if key in period.first.fields)
    longest = max(periods, key=lambda period: period.until_us - period.first.at.us, default=None)
    if longest is None:
        return ""
    final = longest.following.fields if longest.following else {}
    return str(whole_number(final.get(key) or longest.first.fields[key]))
