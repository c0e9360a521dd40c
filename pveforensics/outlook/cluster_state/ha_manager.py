"""Finds the last known status of the HA manager, and its cluster-wide settings."""

from collections.abc import Iterator, Mapping

from msgspec.structs import replace

from pveforensics.history.guests.guest_changes import GuestChange, GuestChangeKind, guest_changes
from pveforensics.index.by_node import remembered
from pveforensics.index.copies_of_etc_pve import copy_of_file
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Interval, Snapshot
from pveforensics.outlook.cluster_state import HaManager, HaServiceStatus
from pveforensics.outlook.cluster_state.recency import (
    UNDATED_US,
    StateReading,
    first_line,
    newest,
    newest_dump,
    quorate_dumps,
    time_of_dump_us,
)
from pveforensics.outlook.cluster_state.settings import datacenter_settings
from pveforensics.setup.collected.build import version_numbers
from pveforensics.setup.collected.configuration import Configuration
from pveforensics.timebase import MINUTE

_STATE_OF_STATUS_WORD = {"disabled": "stopped", "starting": "started", "stopping": "request_stop"}
"""The words of `ha-manager status` that differ from the state in manager_status."""

_WORDS_OF_UNMANAGED = ("queued", "ignored", "deleting")
_TRUE_WORDS = ("1", "yes", "on", "true")


@remembered
def newest_ha_status(view: TimelineIndex) -> Snapshot | None:
    """Return the newest manager_status, or the output of `ha-manager status` if there is none about as new."""
    file = newest_dump(view, view.dumps("manager_status"))
    output = newest_dump(view, quorate_dumps(view, "ha_status"))
    if file is None or output is None:
        return file or output
    # The file has more details, and both are usually collected within moments of each other.
    is_outdated = output.at is not None and output.at.us - time_of_dump_us(view, file) > 5 * MINUTE
    return output if is_outdated else file


def time_of_ha_status_us(view: TimelineIndex) -> int:
    """Return when the newest HA status held. Log messages after that time supersede it."""
    status = newest_ha_status(view)
    return UNDATED_US if status is None else time_of_dump_us(view, status)


def find_ha_manager(view: TimelineIndex, configuration: Configuration, intervals: tuple[Interval, ...]) -> HaManager:
    """Return the newest status of HA with all later logged changes, and the settings in datacenter.cfg."""
    status = newest_ha_status(view)
    master = newest(_masters(view, intervals))
    disarm = newest(_disarm_modes(view, intervals))
    datacenter = datacenter_settings(view, copy_of_file(status) if status else "")
    has_file = any(source.path.endswith("datacenter.cfg") for source in view.timeline.sources)
    return HaManager(
        master=master.value if master else None,
        services=_services(view, configuration),
        disarm_mode=disarm.value if disarm else "",
        evidence=master.evidence if master else None,
        has_datacenter_cfg=bool(datacenter.by_key) or has_file or configuration.whole,
        shutdown_policy=datacenter.value("datacenter.ha.shutdown_policy", "conditional"),
        shutdown_policy_evidence=datacenter.line("datacenter.ha.shutdown_policy"),
        scheduler=datacenter.value("datacenter.crs.ha", "basic"),
        rebalances_automatically=datacenter.value("datacenter.crs.ha-auto-rebalance").lower() in _TRUE_WORDS,
        version=_version(view, master.value if master else ""),
    )


def _masters(view: TimelineIndex, intervals: tuple[Interval, ...]) -> Iterator[StateReading[str]]:
    """Yield the master in the HA status, and each node that the logs show becoming master."""
    status = newest_ha_status(view)
    if status is not None and (name := status.fields.get("master_node") or status.fields.get("master")):
        row = next((row for row in status.rows if row.get("type") == "master"), {})
        yield StateReading(time_of_ha_status_us(view), view.resolve(name), status.line_of_row(row))
    for term in intervals:
        if term.subject == "ha:master":
            yield StateReading(term.start.us if term.start else UNDATED_US, term.state, first_line(term.evidence))


def _disarm_modes(view: TimelineIndex, intervals: tuple[Interval, ...]) -> Iterator[StateReading[str]]:
    """Yield the resource mode of disarmed HA, or an empty string for armed HA, from the status and the logs."""
    if (status := newest_ha_status(view)) is not None:
        fencing = status.fields.get("fencing", "")
        stated = status.fields.get("disarm") or (fencing if fencing.startswith("disarm") else "")
        mode = "ignore" if "ignore" in stated else "freeze"
        yield StateReading(time_of_ha_status_us(view), mode if stated else "")
    for period in intervals:
        if period.subject == "ha:cluster" and period.state == "disarmed" and (at := period.end or period.start):
            yield StateReading(at.us, "" if period.end else "freeze")


def _version(view: TimelineIndex, master: str) -> tuple[int, ...] | None:
    """Return the version of pve-ha-manager on the master, or else the oldest one."""
    installed = [
        (dump.node != master, numbers)
        for dump in view.dumps("pveversion")
        for row in dump.rows
        if row["package"] == "pve-ha-manager" and (numbers := version_numbers(row["version"]))
    ]
    return min(installed)[1] if installed else None


def _services(view: TimelineIndex, configuration: Configuration) -> dict[str, HaServiceStatus] | None:
    """Return the services in the HA status with their later logged changes, or None if there is no status.

    Logs alone show only the services that changed, so the others would seem to be unmanaged.
    """
    status = newest_ha_status(view)
    if status is None:
        return None
    rows = (row for row in status.rows if row.get("type") == "service" and row.get("status") not in _WORDS_OF_UNMANAGED)
    services = {row["name"]: _service(view, status, row) for row in rows}
    since_us = time_of_ha_status_us(view)
    for change in guest_changes(view):
        if change.at.us > since_us and change.guest in services:
            services[change.guest] = _after_change(services[change.guest], change, configuration)
    return services


def _service(view: TimelineIndex, status: Snapshot, row: Mapping[str, str]) -> HaServiceStatus:
    word = row.get("status", "")
    return HaServiceStatus(
        state=row.get("crm_state") or _STATE_OF_STATUS_WORD.get(word, word) or row.get("state", ""),
        node=view.resolve(row.get("node", "")),
        target=row.get("target", ""),
        evidence=status.line_of_row(row),
    )


def _after_change(service: HaServiceStatus, change: GuestChange, configuration: Configuration) -> HaServiceStatus:
    """Return a service with the state or the node that a log message gives it."""
    line = first_line(change.evidence)
    if change.what == GuestChangeKind.STATE:
        return replace(service, state=change.to, target="", evidence=line)
    node = _node_after_change(change)
    return replace(service, node=node, evidence=line) if node in configuration.nodes else service


def _node_after_change(change: GuestChange) -> str:
    """Return the node on which a log message shows a guest, or an empty string if it shows none."""
    if change.what == GuestChangeKind.RECOVERED:
        return change.to
    return change.node if change.what == GuestChangeKind.STARTED else ""
