"""What differs from one boot to the next: the kernel, its command line, the BIOS, and the names of NICs and host."""

import itertools
from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.history.nodes import versions
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Change, Evidence, Interval
from pveforensics.model.changes import ValueSource
from pveforensics.timebase import MINUTE, SECOND, Instant

_PARAMETER = LazyPattern(
    r"(?<!\S)(?:\w*iommu|pcie?\w*|net\.\w+|vfio[\w.-]+|\w*hugepages\w*|systemd\.unified\w+)=[\w,.:-]+"
)
"""The kernel parameters that guests and NIC names depend on. Others can hold secrets."""

_Sighting = tuple[Instant, str, tuple[Evidence, ...]]


def find_boot_changes(view: TimelineIndex, intervals: Sequence[Interval]) -> Iterator[Change]:
    """Yield a change for each boot that had another value than the previous logged boot."""
    kernels = group_by_key(
        (boot.node, (boot.start, boot.fields["kernel"], _banner_of(view, boot.node, boot.start) or boot.evidence[:1]))
        for boot in intervals
        if boot.state == "running" and boot.start and boot.fields.get("kernel")
    )
    for node, sightings in kernels.items():
        for change in _differences(node, "the running kernel", "boot:kernel", sightings):
            yield replace(change, topic="kernel", component=versions.KERNEL)
    for node in view.nodes:
        bios = _sightings(view, node, "kernel_firmware", "version")
        for change in _differences(node, "the BIOS version", "boot:bios", bios):
            yield replace(change, component=versions.BIOS)
        for change in _differences(
            node, "the hostname", "file:/etc/hostname", _sightings(view, node, "host_named", "name")
        ):
            yield replace(change, kind="config", key="name")
        yield from _kernel_parameters(view, node)
        yield from _renamed_nics(view, node)


def _banner_of(view: TimelineIndex, node: str, boot: Instant) -> tuple[Evidence, ...]:
    banners = view.events_between(node, boot.us - SECOND, boot.us + MINUTE, "boot_started")
    return tuple(line for _, banner in banners[:1] for line in banner.evidence[:1])


def _sightings(view: TimelineIndex, node: str, kind: str, field: str) -> list[_Sighting]:
    events = view.dated_events(node, kind)
    return [(at, event.fields[field], event.evidence[:1]) for at, event in events if event.fields.get(field)]


def _differences(node: str, thing: str, subject: str, sightings: Sequence[_Sighting]) -> Iterator[Change]:
    in_order = sorted(sightings, key=lambda sighting: sighting[0].us)
    steps = [(old, at, new, lines) for (_, old, _), (at, new, lines) in itertools.pairwise(in_order) if old != new]
    for (old, at, new, lines), following in itertools.zip_longest(steps, steps[1:]):
        change = Change(
            at, node, f"{thing} changed from {old} to {new}", "kernel", lines, old=old, new=new, subject=subject
        )
        reverted_at = following[1] if following else None
        yield replace(change, key="version", old_source=ValueSource.PREVIOUS_BOOT, reverted_at=reverted_at)


def _kernel_parameters(view: TimelineIndex, node: str) -> Iterator[Change]:
    command_lines = _sightings(view, node, "boot_cmdline", "cmdline")
    sightings = [(at, " ".join(sorted(_PARAMETER.findall(text))) or "none", lines) for at, text, lines in command_lines]
    for change in _differences(node, "the kernel parameters for hardware", "boot:cmdline", sightings):
        yield replace(change, key="cmdline")


def _renamed_nics(view: TimelineIndex, node: str) -> Iterator[Change]:
    """Yield the NICs with a new name. A card in another slot, or with several ports at one address, is not traced."""
    named = view.dated_events(node, "change.iface_renamed", "net.iface_named")
    renames = [(view.boot_at(node, at), at, event) for at, event in named]
    by_boot = group_by_key(
        ((event.fields.get("pci"), boot.start), (at, event.fields["new"], event.evidence[:1]))
        for boot, at, event in renames
        if boot
    )
    by_address = group_by_key((address, names[0]) for (address, _), names in by_boot.items() if len(names) == 1)
    for sightings in by_address.values():
        for change in _differences(node, "the name of a NIC", "", sightings):
            yield replace(change, kind="config", key="name", subject=f"nic:{change.old}")
