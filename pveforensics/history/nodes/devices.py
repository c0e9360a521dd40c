"""Tracks failing hardware other than disks (controllers, PCIe devices, interrupts, CPU cores), and kernel faults."""

from collections.abc import Iterator, Mapping

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.history.episodes import NodeEpisodes, events_of_kinds, is_due_to_shutdown, is_starting, is_stopping
from pveforensics.index.by_node import (
    boot_end_after,
    first_field,
    first_lines,
    for_every_node,
    group_neighbours,
    remembered,
    sort_times_by_name,
)
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import ClosedBy, Event, Evidence, Interval, join_names
from pveforensics.timebase import HOUR, SECOND, Instant

KINDS: Mapping[str, tuple[str, str]] = {
    "hardware.controller_error": ("controller", "failed"),
    "hardware.controller_complaint": ("controller", "few"),
    "hardware.pcie_error": ("pcie", "uncorrected"),
    "hardware.pcie_corrected": ("pcie", "few"),
    "hardware.irq_disabled": ("interrupt", "off"),
    "hardware.device_stuck": ("passed", "stuck"),
    "hardware.iommu_fault": ("iommu", "refused"),
    "hardware.driver_refused": ("refused", "refused"),
}
"""The kind of device and of failure for each event kind. `few` marks errors that matter only in large numbers."""

_FUNCTION = LazyPattern(r"(?P<card>(?:[0-9a-f]{4}:)?(?!00)[0-9a-f]{2}:[0-9a-f]{2})\.[0-7]")
"""Matches a function of a PCI card. Those on bus 00 are unrelated parts of the chipset."""

_SCATTERED_PLACES = 3
"""A kernel bug strikes in the same code again, whereas bad memory strikes anywhere."""

CRASHES, PROGRAMS, SHARE = 4, 3, 0.8
"""A core is suspect after this many crashes of this many programs, if it accounts for this share of all crashes.

Random crashes and those of one faulty program are distributed differently.
"""

GONE, BACK = "hardware.usb_gone", "hardware.usb_back"

_DEVICES = 2
_TIMES = 2
_SHARE = 0.8
"""A hub is suspect if `_DEVICES` devices disconnect `_TIMES` times each, making up this share of all disconnects."""

Loss = tuple[Instant, Event]


@for_every_node
def track(view: TimelineIndex, node: str) -> tuple[Interval, ...]:
    """Return `device:<name>@<n>` failing, `processor:<core>@<n>` suspect, and `node:<n>` kernel_fault.

    The fields `kind` and `how` of a failing device come from `KINDS`.
    """
    return (*_failing_parts(view, node), *_suspect_core(view, node), *_kernel_faults(view, node))


def _failing_parts(view: TimelineIndex, node: str) -> Iterator[Interval]:
    """Yield the periods in which a device reported errors, except during a shutdown.

    Minor errors have `how` set to `few`. A serious error in the same period replaces that value. Otherwise, ten or more
    minor errors become `corrected` for a PCIe device and `complaints` for a controller.
    """
    episodes = NodeEpisodes(view, node, HOUR, marks_startup=True)
    cards = _cards_of_functions(view, node)
    first_name_by_kind: dict[str, str] = {}
    for at, event in events_of_kinds(view, node, *KINDS):
        if is_due_to_shutdown(view, node, at):
            continue
        kind, how = KINDS[event.kind]
        name = _device_of(event)
        name = cards.get((kind, name), name)
        # QEMU does not name the device, but a nearby kernel message does.
        name = name or first_name_by_kind.get(kind, "")
        first_name_by_kind.setdefault(kind, name)
        fields = {"device": name, "kind": kind, "how": how, "driver": first_field(event, "driver", "driver2")}
        episode = episodes.add(at, event, f"device:{name or kind}@{node}", "failing", fields, kind)
        if episode.fields["how"] == "few":
            episode.fields["how"] = how
    for failing in episodes.close():
        has_many_minor_errors = failing.fields["how"] == "few" and int(failing.fields["count"]) >= 10
        how = "corrected" if failing.fields["kind"] == "pcie" else "complaints"
        yield replace(failing, fields={**failing.fields, "how": how}) if has_many_minor_errors else failing


def _device_of(event: Event) -> str:
    return first_field(event, "device", "device2", "device3", "port", "irq", "irq2", "controller")


def _cards_of_functions(view: TimelineIndex, node: str) -> dict[tuple[str, str], str]:
    """Return the address of the card for each kind of error and PCI function, if several of its functions had that."""
    failed = {(KINDS[event.kind][0], _device_of(event)) for event in view.events_of(node, *KINDS)}
    by_card = group_by_key(
        ((kind, found["card"]), name) for kind, name in failed if (found := _FUNCTION.fullmatch(name))
    )
    return {(kind, name): card for (kind, card), names in by_card.items() if len(names) > 1 for name in names}


def _suspect_core(view: TimelineIndex, node: str) -> Iterator[Interval]:
    """Yield the CPU core on which unrelated programs keep crashing, possibly over days or weeks."""
    segfaults = (event for event in view.events_of(node, "process.segfault") if event.fields.get("core"))
    crashes = group_by_key(((event.fields.get("socket") or "0", event.fields["core"]), event) for event in segfaults)
    (socket, core), on_core = max(crashes.items(), key=lambda each: len(each[1]), default=(("", ""), []))
    # A task worker has its UPID in its process name, which would make each task a different program.
    programs = list(dict.fromkeys(event.fields.get("process", "").partition(" UPID:")[0] for event in on_core))
    if len(on_core) >= max(CRASHES, SHARE * sum(map(len, crashes.values()))) and len(programs) >= PROGRAMS:
        cpus = join_names(sorted({event.fields.get("cpu", "") for event in on_core}))
        fields = {"core": core, "cpu": cpus, "programs": join_names(programs, 6), "count": str(len(on_core))}
        fields["closed_by"] = ClosedBy.LAST_MESSAGE
        dated = [event.at for event in on_core if event.at is not None]
        start, end = (dated[0], dated[-1]) if dated else (None, None)
        yield Interval(f"processor:{socket}/{core}@{node}", "suspect", start, end, fields, first_lines(on_core, 12))


_FAULT, _TRACE_END = "kernel_oops", "kernel_trace_end"
_LOCATION, _MODULE, _PROCESS = "kernel_fault_place", "kernel_trace_module", "kernel_trace_process"

_FIELDS_BY_EVENT_KIND = {_LOCATION: ("function", "module"), _MODULE: ("module",), _PROCESS: ("comm", "kernel")}


def _kernel_faults(view: TimelineIndex, node: str) -> Iterator[Interval]:
    """Yield `node:<n>` kernel_fault for each oops.

    `function` and `module` locate the fault, `comm` is the running process, and `kernel` is the kernel version.
    `rebooted` states whether that boot has ended.
    """
    reports = _fault_reports(view, node)
    places = _count_places(view, node, reports)
    for report in reports:
        fields, lines = _read_fault_report(report)
        fields["scattered"] = "yes" if places >= _SCATTERED_PLACES else "no"
        fields["places"] = str(places)
        at = report[0].at
        fields["rebooted"] = "yes" if boot_end_after(view, node, at) is not None else "no"
        yield Interval(f"node:{node}", "kernel_fault", at, at, fields, lines)


def _count_places(view: TimelineIndex, node: str, reports: list[list[Event]]) -> int:
    """Return in how many modules or functions faults began. Those that closely follow another may result from it."""
    places: set[str | None] = set()
    latest_by_boot: dict[object, int] = {}
    for report in reports:
        fields, _ = _read_fault_report(report)
        at = report[0].at
        at_us = at.us if at else 0
        # An excerpt may lack the boots, but another kernel version implies one, and the kernel numbers its oopses.
        boot = boot_end_after(view, node, at), fields.get("kernel")
        is_first = boot not in latest_by_boot or any("[#1]" in event.text for event in report)
        if is_first or at_us - latest_by_boot[boot] > HOUR:
            places.add(fields.get("module") or fields.get("function"))
        latest_by_boot[boot] = at_us
    return len(places - {None, "sysrq_handle_crash"})


def _fault_reports(view: TimelineIndex, node: str) -> list[list[Event]]:
    """Return the lines of kernel faults, grouped into one report per fault."""
    reports: list[list[Event]] = []
    previous: Event | None = None
    for event in view.events_of(node, _FAULT, _LOCATION, _MODULE, _PROCESS, _TRACE_END):
        if reports and _continues_report(reports[-1], event):
            reports[-1].append(event)
        elif event.kind == _FAULT or _is_repeated_location(previous, event):
            reports.append([event])
        previous = event
    return reports


def _continues_report(report: list[Event], event: Event) -> bool:
    """Return whether a line belongs to a report. Without times, a fault that follows a location begins the next one."""
    if event.at is None and event.kind == _FAULT and any(line.kind == _LOCATION for line in report):
        return False
    return _is_same_report(report[0].at, event.at)


def _is_repeated_location(previous: Event | None, event: Event) -> bool:
    """Return whether a line repeats the location right after the end of a trace.

    The kernel does that only for a fault, which identifies a report whose beginning is missing from the log.
    """
    if previous is None or previous.kind != _TRACE_END:
        return False
    return event.kind == _LOCATION and _is_same_report(previous.at, event.at)


def _read_fault_report(report: list[Event]) -> tuple[dict[str, str], tuple[Evidence, ...]]:
    """Return the details of one kernel oops (function, module, process and kernel version) and the lines to cite.

    The first value of each field is kept, because the kernel prints the location of the fault before the call trace,
    which names other functions and modules. The first line and each line that adds a field are cited.
    """
    fields: dict[str, str] = {}
    lines: list[Evidence] = []
    for event in report:
        missing = (name for name in _FIELDS_BY_EVENT_KIND.get(event.kind, ()) if name not in fields)
        new_fields = {name: value for name in missing if (value := event.fields.get(name))}
        fields |= new_fields
        if new_fields or not lines:
            lines += event.evidence[:1]
    return fields, tuple(lines)


def _is_same_report(first: Instant | None, at: Instant | None) -> bool:
    """Return whether two times fit one report, which the kernel writes at once. Two undated lines also match."""
    if at is None or first is None:
        return at is first
    return 0 <= at.us - first.us <= 5 * SECOND


@for_every_node
def track_usb_hubs(view: TimelineIndex, node: str) -> Iterator[Interval]:
    """Yield `hub:<port>@<n>` suspect, from the first to the last disconnect of the hub's devices.

    Devices that disconnect one at a time and reconnect point to a fault of their hub.
    """
    for hub, losses in losses_by_hub(view, node).items():
        ports = sorted({event.fields["port"] for _, event in losses})
        fields = {"hub": hub, "ports": join_names(ports, 8), "number": str(len(ports)), "count": str(len(losses))}
        fields["closed_by"] = ClosedBy.LAST_MESSAGE
        lines = first_lines((event for _, event in losses), 8)
        yield Interval(f"hub:{hub}@{node}", "suspect", losses[0][0], losses[-1][0], fields, lines)


@remembered
def losses_by_hub(view: TimelineIndex, node: str) -> dict[str, list[Loss]]:
    """Return the brief USB disconnects that point to a faulty hub, by the port of that hub.

    The hub of port `1-2.3` is `1-2`. Disconnects within two seconds of each other are ignored, because such devices
    were powered off together.
    """
    losses = _brief_disconnects(view, node)
    occasions = group_neighbours(losses, lambda group, loss: loss[0].us - group[-1][0].us <= 2 * SECOND)
    single = (occasion[0] for occasion in occasions if len(occasion) == 1)
    by_hub = group_by_key((event.fields["port"].rpartition(".")[0], (at, event)) for at, event in single)
    return {hub: own for hub, own in by_hub.items() if hub and _points_to_hub(own, len(losses))}


def _brief_disconnects(view: TimelineIndex, node: str) -> list[Loss]:
    """Return the disconnects outside boots and shutdowns that ended too quickly for a person to have replugged it."""
    returns = sort_times_by_name((event.fields["port"], at) for at, event in view.dated_events(node, BACK))
    found = []
    for at, event in view.dated_events(node, GONE):
        port = event.fields["port"]
        is_brief = port in returns and returns[port].any_between(at.us, at.us + 5 * SECOND)
        if is_brief and not is_starting(view, node, at) and not is_stopping(view, node, at):
            found.append((at, event))
    return found


def _points_to_hub(losses: list[Loss], total: int) -> bool:
    """Return whether several devices of a hub disconnected repeatedly. A single one points to itself or its cable."""
    devices = len({event.fields["port"] for _, event in losses})
    return devices >= _DEVICES and len(losses) >= max(_TIMES * devices, _SHARE * total)
