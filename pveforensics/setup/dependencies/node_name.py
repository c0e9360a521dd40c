"""What depends on the name of a node: its entry in /etc/hosts and its directory in /etc/pve/nodes."""

from collections.abc import Iterator, Sequence
from itertools import takewhile
from typing import NamedTuple

from pveforensics.common.grouping import group_by_key
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.row_times import is_after_window, newest_time
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Event, Evidence, join_names
from pveforensics.model.dependencies import DefectKind, Requirement, RequirementPurpose, Resource, ResourceKind
from pveforensics.setup.collected.build import configuration_of_view
from pveforensics.setup.collected.interfaces import Subnet, network_of, parse_ip, parse_subnets
from pveforensics.setup.dependencies.listings import ListedRow, last_change_of
from pveforensics.setup.dependencies.node_defects import NodeDefect, NodeFunction
from pveforensics.setup.parts import Guest, is_set
from pveforensics.sources.host_names import machine_name, short_host_name
from pveforensics.sources.identity import UNKNOWN
from pveforensics.sources.logs.formats.line_reader import LineReader
from pveforensics.timebase import Instant


class ChangedHostName(NamedTuple):
    """The name under which a node has its guests, and the other one that pmxcfs then failed to resolve."""

    former: str
    actual: str
    evidence: tuple[Evidence, ...]


def build(view: TimelineIndex) -> Iterator[Requirement]:
    """Yield the hosts file that each node needs, and the directory of a node that was renamed."""
    for node in view.nodes:
        hosts = Resource(ResourceKind.FILE, "/etc/hosts", node)
        yield NodeFunction.NAME_RESOLUTION.requires(hosts, check_hosts_entry(view, node), RequirementPurpose.START)
        if defect := find_rename(view, node):
            directory = Resource(ResourceKind.FILE, f"/etc/pve/nodes/{defect.expected}", node)
            yield NodeFunction.GUEST_INVENTORY.requires(directory, defect, RequirementPurpose.RUN)


def hosts_entries(view: TimelineIndex, node: str, name: str) -> list[ListedRow]:
    """Return the lines of a node's /etc/hosts that give a name an address other than a loopback address."""
    entries = (ListedRow(row, file) for file in view.snapshots_of(node, "hosts")[-1:] for row in file.rows)
    return [entry for entry in entries if name.lower() in entry["names"].lower().split()]


def subnet_of_name(view: TimelineIndex, node: str) -> Subnet | None:
    """Return the subnet of the address to which the name of a node resolves."""
    named = [entry["address"] for entry in hosts_entries(view, node, node)[:1]]
    addresses = (address for interface in network_of(view, node).live.values() for address in interface.addresses)
    return next(iter(parse_subnets(address for address in addresses if address.partition("/")[0] in named)), None)


def check_hosts_entry(view: TimelineIndex, node: str) -> NodeDefect | None:
    """Return an entry for the node's name whose address is on none of its interfaces, or the lack of any entry."""
    network = network_of(view, node)
    entries = hosts_entries(view, node, node)
    _, address = management_address(view, node)
    if not entries:
        return _find_missing_entry(view, node, address)
    is_current = any(parse_ip(entry["address"]) in network.live_ips for entry in entries)
    if is_current or network.listing is None or parse_ip(address) not in network.live_ips:
        return None
    entry = entries[0]
    lines = distinct_lines(entry.line)
    facts = {"new_line": f"{address} {entry['names']}", "number": entry["line"]}
    return NodeDefect(DefectKind.MISMATCH, address, entry["address"], evidence=lines, problem="outdated", facts=facts)


def _find_missing_entry(view: TimelineIndex, node: str, address: str) -> NodeDefect | None:
    """Return the lack of an entry if pmxcfs failed on it or has not read the file yet. Otherwise, DNS has the name."""
    files = [file for file in view.snapshots_of(node, "hosts")[-1:] if "is_cut" not in file.fields]
    starts = view.events_of(node, "pmxcfs_started", "pmxcfs_start_failed")
    last = next((start for start in reversed(starts) if start.fields.get("node")), None)
    if not files or last is None or last.fields["node"] != node:
        return None
    edited = last_change_of(view, node, "etc/hosts")
    has_failed = last.kind == "pmxcfs_start_failed"
    if not has_failed and not (address and edited and last.at and last.at.us < edited.us):
        return None
    lines = files[0].evidence[:1] + (last.evidence[:1] if has_failed else ())
    problem = "unresolved" if has_failed else "removed"
    return NodeDefect(DefectKind.MISSING, f"{address} {node}".strip(), evidence=lines, problem=problem)


def management_address(view: TimelineIndex, node: str) -> tuple[str, str]:
    """Return the interface with the gateway, or else the only bridge with an address, together with that address."""
    dumps = view.snapshots_of(node, "interfaces")
    rows = [row for dump in dumps[-1:] for row in dump.rows if row.get("address")]
    candidates = [row for row in rows if "gateway" in row] or [row for row in rows if "bridge-ports" in row]
    if len(candidates) != 1:
        return "", ""
    return candidates[0]["iface"], candidates[0]["address"].split()[0].partition("/")[0]


def find_changed_name(view: TimelineIndex, error: Event) -> ChangedHostName | None:
    """Return the change of the host name before pmxcfs logged that it cannot resolve that name, if the bundle shows one."""
    actual = error.fields.get("node") or _logged_host(error) or error.node
    if error.node == UNKNOWN or actual in view.numbered:
        return None
    if actual.lower() != error.node.lower():
        return ChangedHostName(error.node, actual, error.evidence[:1])
    earlier = [
        event for event in takewhile(lambda event: event is not error, view.events_of(error.node)) if event.program
    ]
    # If pmxcfs has run under the new name, the rename was completed.
    witness = next(filter(_is_start_of_pmxcfs, reversed(earlier)), earlier[0] if earlier else error)
    former = (
        witness.fields["node"]
        if witness.kind == "pmxcfs_started" and "node" in witness.fields
        else _logged_host(witness)
    )
    if not former or former.lower() == actual.lower() or view.resolve(former.lower()) != error.node:
        return None
    return ChangedHostName(former, actual, distinct_lines(*error.evidence[:1], *witness.evidence[:1]))


def _is_start_of_pmxcfs(event: Event) -> bool:
    is_unit_started = event.kind == "service.started" and event.fields.get("unit") == "pve-cluster"
    return is_unit_started or event.kind == "pmxcfs_started"


def _logged_host(event: Event) -> str:
    """Return the name in the host column of an event's line, or an empty string."""
    read = LineReader().read(event.text)
    return short_host_name(read[1].host) if read and machine_name(read[1].host) else ""


def find_rename(view: TimelineIndex, node: str) -> NodeDefect | None:
    """Return the directory with the guests of a node that looks for them under another name."""
    name, since, lines = _name_in_use(view, node)
    guests = _stranded_guests(view, node, name) if view.resolve(name) == node else ()
    if not guests:
        return None
    former = guests[0].directory
    storages = (configuration_of_view(view).storages or {}).values()
    facts = {
        "former": former,
        "sids": " ".join(guest.sid for guest in guests if is_set(guest.options, "onboot") and not guest.template),
        "guests": join_names(sorted(guest.vmid for guest in guests), 12),
        "types": " ".join(sorted({guest.type_directory for guest in guests})),
        "storages": " ".join(each.id for each in storages if each.is_usable_on(former) and not each.is_usable_on(name)),
        "clustered": "yes" if former in view.numbered else "",
    }
    evidence = distinct_lines(*lines, *(guest.evidence for guest in guests[:4]))
    return NodeDefect(DefectKind.MISMATCH, former, name, evidence=evidence, problem="renamed", facts=facts, since=since)


def _stranded_guests(view: TimelineIndex, node: str, name: str) -> Sequence[Guest]:
    """Return the guests in the directory of a former name. That of a former peer does not belong to the node."""
    own = (guest for guest in configuration_of_view(view).guests.values() if guest.node == node)
    stranded = group_by_key((guest.directory, guest) for guest in own if guest.directory.lower() != name.lower())
    return next(iter(stranded.values()), ())


def _name_in_use(view: TimelineIndex, node: str) -> tuple[str, Instant | None, tuple[Evidence, ...]]:
    """Return the name under which pmxcfs runs, and since when. It reads the host name only when it starts."""
    collected = view.snapshots_of(node, "members")[-1:]
    if collected and is_after_window(view, newest_time(view)):
        # The directories are those of the collection, by when the name in the analyzed logs may have been changed back.
        name = collected[0].fields.get("nodename", "")
        if not _stranded_guests(view, node, name):
            return name, None, collected[0].evidence[:1]
    starts = [event for event in view.events_of(node, "pmxcfs_started") if event.fields.get("node")]
    if starts:
        name = starts[-1].fields["node"]
        first = [*takewhile(lambda start: start.fields["node"] == name, reversed(starts))][-1]
        if first is not starts[0]:
            return name, first.at, first.evidence[:1]
    for at, event in view.dated_events(node, "host_named"):
        booted = view.starts_of_boots(node).after(at.us - 1)
        if booted and event.fields["name"].partition(".")[0] == node:
            return node, booted, event.evidence[:1]
    for dump in collected:
        return dump.fields.get("nodename", ""), None, dump.evidence[:1]
    return "", None, ()
