"""Parts of a node that fail, other than its disks: controllers, PCIe devices, interrupts, devices passed to guests, cores, the kernel."""

from collections.abc import Iterator, Mapping

from msgspec.structs import replace

from pveforensics.grouping import group_by_key
from pveforensics.history.by_node import first_field, first_lines, for_every_node
from pveforensics.history.timeline_index import TimelineIndex
from pveforensics.history.trackers.episodes import (
    NodeEpisodes,
    boot_end_after,
    events_of_kinds,
    is_starting,
    is_stopping,
)
from pveforensics.model import Event, Evidence, Interval, join_names
from pveforensics.timebase import SECOND, Instant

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
"""Event kind to the kind of part and how it fails; `few`: only many of them count."""

CRASHES, PROGRAMS, SHARE = 4, 3, 0.8
"""So many crashes, of so many different programs, of which so large a part was on one core: chance and a faulty program spread otherwise."""


@for_every_node
def track(view: TimelineIndex, node: str) -> tuple[Interval, ...]:
    """`device:<name>@<n>` failing, with `kind` and `how` as in `KINDS`, `processor:<core>@<n>` suspect, and `node:<n>` kernel_fault."""
    return (*_failing_parts(view, node), *_suspect_core(view, node), *_kernel_faults(view, node))


def _failing_parts(view: TimelineIndex, node: str) -> Iterator[Interval]:
    episodes = NodeEpisodes(view, node, 3600 * SECOND)
    names: dict[str, str] = {}
    for at, event in events_of_kinds(view, node, *KINDS):
        if is_stopping(view, node, at):
            continue
        kind, how = KINDS[event.kind]
        name = first_field(event, "device", "device2", "device3", "port", "irq", "irq2", "controller")
        name = name or names.get(kind, "")  # QEMU names no device; the kernel names it beside
        names.setdefault(kind, name)
        phase = "starting" if is_starting(view, node, at) else ""
        fields = {
            "device": name,
            "kind": kind,
            "how": how,
            "driver": first_field(event, "driver", "driver2"),
            "phase": phase,
        }
        episode = episodes.add(at, event, f"device:{name or kind}@{node}", "failing", fields, kind)
        if episode.fields["how"] == "few":
            episode.fields["how"] = how
    for failing in episodes.close():
        many = failing.fields["how"] == "few" and int(failing.fields["count"]) >= 10
        how = "corrected" if failing.fields["kind"] == "pcie" else "complaints"
        yield replace(failing, fields={**failing.fields, "how": how}) if many else failing


def _suspect_core(view: TimelineIndex, node: str) -> Iterator[Interval]:
    """The core on which programs crash that have nothing else in common, over days and weeks."""
    segfaults = (event for event in view.events_of(node, "process.segfault") if event.fields.get("core"))
    crashes = group_by_key(((event.fields.get("socket") or "0", event.fields["core"]), event) for event in segfaults)
    (socket, core), here = max(crashes.items(), key=lambda each: len(each[1]), default=(("", ""), []))
    programs = list(dict.fromkeys(event.fields.get("process", "").partition(" UPID:")[0] for event in here))
    if len(here) >= max(CRASHES, SHARE * sum(map(len, crashes.values()))) and len(programs) >= PROGRAMS:
        cpus = join_names(sorted({event.fields.get("cpu", "") for event in here}))
        fields = {"core": core, "cpu": cpus, "programs": join_names(programs, 6), "count": str(len(here))}
        fields["closed_by"] = "last_message"
        dated = [event.at for event in here if event.at is not None]
        start, end = (dated[0], dated[-1]) if dated else (None, None)
        yield Interval(f"processor:{socket}/{core}@{node}", "suspect", start, end, fields, first_lines(here, 12))


_FAULT, _END = "kernel_oops", "kernel_trace_end"
_PLACE, _MODULE, _PROCESS = "kernel_fault_place", "kernel_trace_module", "kernel_trace_process"

_FROM_FIELDS = {_PLACE: ("function", "module"), _MODULE: ("module",), _PROCESS: ("comm", "kernel")}


def _kernel_faults(view: TimelineIndex, node: str) -> Iterator[Interval]:
    """`node:<n>` kernel_fault. Fields: `function` and `module` (where it was), `comm` (the process that ran), `kernel` (its version), `rebooted` since."""
    reports: list[list[tuple[Instant | None, Event]]] = []
    before: tuple[str, Instant | None] = ("", None)
    for at, event in events_of_kinds(view, node, _FAULT, _PLACE, _MODULE, _PROCESS, _END):
        if reports and _are_written_together(reports[-1][0][0], at):
            reports[-1].append((at, event))
        # one whose beginning is lost is known by the place, which is repeated behind the end of a fault's report alone
        elif event.kind == _FAULT or (
            event.kind == _PLACE and before[0] == _END and _are_written_together(before[1], at)
        ):
            reports.append([(at, event)])
        before = (event.kind, at)
    for report in reports:
        fields: dict[str, str] = {}
        lines: list[Evidence] = []
        for _, event in report:  # what a line tells first counts: the place of the fault stands before the way to it
            names = (name for name in _FROM_FIELDS.get(event.kind, ()) if not fields.get(name))
            news = {name: value for name in names if (value := event.fields.get(name))}
            fields |= news
            lines += event.evidence[:1] if news or not lines else ()
        at = report[0][0]
        fields["rebooted"] = "yes" if at is not None and boot_end_after(view, node, at) is not None else "no"
        yield Interval(f"node:{node}", "kernel_fault", at, at, fields, tuple(lines))


def _are_written_together(first: Instant | None, at: Instant | None) -> bool:
    # a report of a hundred lines is written in one go
    return at is first if at is None or first is None else 0 <= at.us - first.us <= 5 * SECOND
