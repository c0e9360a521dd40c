"""Finds where each guest is, whether it runs, and how much memory it has."""

from collections.abc import Iterator, Mapping

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.history.guests.records import EndOfLogs, GuestRecord
from pveforensics.index.copies_of_etc_pve import copy_of_file
from pveforensics.index.evidence import whole_number
from pveforensics.index.row_times import end_of_logs
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import GuestState, NodeAtEnd
from pveforensics.outlook.cluster_state import ClusterNode, GuestRuntime, HaManager
from pveforensics.outlook.cluster_state.ha_manager import newest_ha_status, time_of_ha_status_us
from pveforensics.outlook.cluster_state.recency import UNDATED_US, StateReading, first_line, newest, time_of_dump_us
from pveforensics.outlook.placement import move_stranded_guests_back
from pveforensics.setup.collected.configuration import Configuration
from pveforensics.setup.parts import Guest, ReplicationJob

_MIB = 1024 * 1024
_DEFAULT_MEMORY_MIB = 512  # VMs and containers have the same default.

_RUNS_BY_HA_STATE = {"started": True, "migrate": True, "stopped": False, "fence": False, "recovery": False}
_RUNS_BY_STATE = {GuestState.RUNNING: True, GuestState.STOPPED: False, GuestState.DOWN: False}
_RUNS_BY_LISTED_STATUS = {
    "running": True,
    "paused": True,  # A paused VM keeps its process and its memory.
    "prelaunch": True,
    "io-error": True,
    "internal-error": True,
    "stopped": False,
    "mounted": False,
}


def with_guests_on_last_nodes(
    view: TimelineIndex,
    configuration: Configuration,
    ha: HaManager,
    nodes: Mapping[str, ClusterNode],
    records: Mapping[str, GuestRecord],
) -> Configuration:
    """Return the configuration with each guest on its last known node, which an outdated copy of /etc/pve does not show."""
    logged = _nodes_in_later_logs(view, configuration, nodes, records)
    last_nodes = _nodes_in_other_copy(view, configuration, ha) | logged
    guests = {
        sid: replace(guest, node=last_nodes[sid]) if last_nodes.get(sid) in configuration.nodes else guest
        for sid, guest in configuration.guests.items()
    }
    homes = {guest.vmid: guest.node for guest in guests.values()}
    jobs = configuration.jobs and tuple(_job_from(homes.get(job.vmid, ""), job) for job in configuration.jobs)
    moved = replace(configuration, guests=guests, jobs=jobs)
    # A recovered guest gains the node that it came from. A stranded one stays where its configuration is.
    recovered = move_stranded_guests_back(view, moved).guests
    return replace(moved, guests={sid: guests[sid] if each.landed else each for sid, each in recovered.items()})


def _job_from(home: str, job: ReplicationJob) -> ReplicationJob:
    """Return a job reversed if its guest has moved to the target node."""
    return replace(job, source=job.target, target=job.source) if job.source and job.target == home else job


def _nodes_in_other_copy(view: TimelineIndex, configuration: Configuration, ha: HaManager) -> dict[str, str]:
    """Return the node of each HA guest whose configuration is from a copy of /etc/pve with an older manager_status."""
    since_us = time_of_ha_status_us(view)
    older = (dump for dump in view.dumps("manager_status") if time_of_dump_us(view, dump) < since_us)
    outdated_copies = tuple(f"{copy_of_file(dump)}/" for dump in older)
    return {
        sid: service.node
        for sid, service in (ha.services or {}).items()
        if (guest := configuration.guests.get(sid))
        and guest.evidence
        and guest.evidence.path.startswith(outdated_copies)
    }


def _nodes_in_later_logs(
    view: TimelineIndex,
    configuration: Configuration,
    nodes: Mapping[str, ClusterNode],
    records: Mapping[str, GuestRecord],
) -> dict[str, str]:
    """Return the last logged node of each guest whose configuration was copied before it arrived there.

    Only manager_status dates a copy of /etc/pve. An undated copy is outdated if it has the guest on an offline node.
    """
    status = newest_ha_status(view)
    copied = status.at if status is not None else None
    offline = _offline_nodes(nodes)
    found: dict[str, str] = {}
    for sid, record in records.items():
        stay = record.current_stay
        if stay is None or stay.start is None:
            continue
        guest = configuration.guests.get(sid)
        is_later = stay.start.us > copied.us if copied else guest is not None and guest.node in offline
        if is_later:
            found[sid] = stay.fields["node"]
    return found


def _offline_nodes(nodes: Mapping[str, ClusterNode]) -> set[str]:
    return {name for name, node in nodes.items() if node.is_offline}


def find_guests(
    view: TimelineIndex,
    configuration: Configuration,
    ha: HaManager,
    nodes: Mapping[str, ClusterNode],
    records: Mapping[str, GuestRecord],
) -> dict[str, GuestRuntime]:
    """Return the state of each guest in the configuration, from its record unless a status file is newer."""
    listed = group_by_key(_listings(view))
    booted_us = {boot.node: boot.start.us for boot in view.boots if boot.start is not None}
    offline = _offline_nodes(nodes)
    ha_status_us = time_of_ha_status_us(view)
    nodes_at_end = {name: NodeAtEnd(name, node.last_state, absent=node.is_offline) for name, node in nodes.items()}
    end = EndOfLogs(end_of_logs(view), nodes_at_end)
    found = {}
    for sid, guest in configuration.guests.items():
        logged = _running_by_record(records.get(sid) or GuestRecord(sid), end)
        last = newest((*_running_for_ha(ha, guest, ha_status_us), *listed[sid, guest.node], *logged))
        is_before_boot = last is not None and UNDATED_US < last.at_us < booted_us.get(guest.node, 0)
        if guest.template:
            last = StateReading(UNDATED_US, False, guest.lines.get("template"))
        elif last is not None and last.value and (is_before_boot or guest.node in offline):
            last = None  # It ran before its node restarted or left the cluster, which says nothing about now.
        found[sid] = GuestRuntime(
            node=guest.node,
            is_running=last.value if last else None,
            evidence=last.evidence if last else None,
            memory_bytes=_configured_memory(guest),
            memory_evidence=guest.lines.get("memory"),
        )
    return found


def _running_for_ha(ha: HaManager, guest: Guest, at_us: int) -> Iterator[StateReading[bool | None]]:
    """Yield whether a guest runs if the state of its HA service implies it."""
    service = (ha.services or {}).get(guest.sid)
    if service is not None and service.state in _RUNS_BY_HA_STATE:
        changed = service.evidence.at if service.evidence else None
        yield StateReading(changed.us if changed else at_us, _RUNS_BY_HA_STATE[service.state], service.evidence)


def _running_by_record(record: GuestRecord, end: EndOfLogs) -> Iterator[StateReading[bool | None]]:
    """Yield whether a guest runs according to the logs, dated by its last change. None means that they leave it open."""
    last = record.last_change
    if last is None or last.start is None:
        return
    is_only_started = last is record.current_stay
    is_running = True if is_only_started else _RUNS_BY_STATE.get(record.logged_state(end).state)
    yield StateReading(last.start.us, is_running, None if is_running is None else first_line(last.evidence))


def _listings(view: TimelineIndex) -> Iterator[tuple[tuple[str, str], StateReading[bool | None]]]:
    """Yield the guest and node of each row of `qm list`, `pct list` and `qm status`, and whether the guest runs."""
    for dump in view.dumps("qm_list", "pct_list", "qm_status"):
        kind = "ct" if dump.kind == "pct_list" else "vm"
        at_us = time_of_dump_us(view, dump)
        for row in dump.rows:
            if (runs := _RUNS_BY_LISTED_STATUS.get(row.get("status", ""))) is not None:
                sid = f"{kind}:{row.get('vmid', '')}"
                yield (sid, dump.node), StateReading(at_us, runs, dump.line_of_row(row))


def _configured_memory(guest: Guest) -> int | None:
    """Return the memory in bytes from `memory: 4096` or `memory: current=4096`, or None if the value is invalid."""
    if "memory" not in guest.options:
        return _DEFAULT_MEMORY_MIB * _MIB
    sizes = (whole_number(part.removeprefix("current=")) for part in guest.options["memory"].split(","))
    return max(sizes) * _MIB or None
