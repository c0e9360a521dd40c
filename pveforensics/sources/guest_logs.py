"""Keeps the logs of guests apart from those of nodes. A guest can write anything, so it speaks only for itself."""

from collections.abc import Collection, Iterator, Mapping, Sequence

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.sources.host_names import machine_name
from pveforensics.sources.known_machines import ListedGuest, list_guests, names_of_nodes
from pveforensics.sources.read import Sources
from pveforensics.sources.readings import GuestScan, MatchedLine, ScannedLog


def _guests_by_host(sources: Sources, guests: Mapping[str, ListedGuest]) -> dict[str, str]:
    """Return the ID for each host in the logs that has the name of one guest, and of no node."""
    by_name = group_by_key((machine_name(guest.name), sid) for sid, guest in guests.items() if guest.name)
    hosts = {machine_name(host) for log in sources.logs for host in log.hosts}
    owners = {host: by_name[host][0] for host in hosts if host and len(by_name.get(host, ())) == 1}
    nodes = names_of_nodes(sources.logs, sources.documents, guests) if owners else set()
    return {host: sid for host, sid in owners.items() if host not in nodes}


def separate_guest_logs(sources: Sources) -> Sources:
    """Return the sources with the lines of each host that is known as one guest, and not as a node, in `guest_logs`."""
    guests = list_guests(sources.documents)
    owners = _guests_by_host(sources, guests)
    if not owners:
        return sources
    of_nodes: list[ScannedLog] = []
    of_guests = list(sources.guest_logs)
    for log in sources.logs:
        writers = set(map(machine_name, log.hosts)) - {""}
        inside = sorted(writers & owners.keys())
        # The routine lines of a long log are packed, so only a short one can be divided among its hosts.
        if not inside or (len(writers) > 1 and log.routine is not None):
            of_nodes.append(log)
            continue
        for host in inside:
            own = without_hosts(log, writers - {host})
            of_guests.append(GuestScan(owners[host], guests[owners[host]].node, own, sources.signatures))
        if len(inside) < len(writers):
            of_nodes.append(without_hosts(log, inside))
    return sources._replace(logs=tuple(of_nodes), guest_logs=tuple(of_guests))


def without_hosts(log: ScannedLog, hosts: Collection[str]) -> ScannedLog:
    """Return a log without the lines of some machines."""
    if not hosts:
        return log
    return replace(
        log,
        records=tuple(_lines_of_others(log.records, hosts)),
        alarming=tuple(_lines_of_others(log.alarming, hosts)),
        hosts={host: count for host, count in log.hosts.items() if machine_name(host) not in hosts},
        runs_of_hosts={host: runs for host, runs in log.runs_of_hosts.items() if machine_name(host) not in hosts},
    )


def _lines_of_others(lines: Sequence[MatchedLine], hosts: Collection[str]) -> Iterator[MatchedLine]:
    return (line for line in lines if machine_name(line.host) not in hosts)
