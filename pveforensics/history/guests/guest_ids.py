"""Tells containers from VMs, because many messages give only the number of a guest."""

from pveforensics.index.by_node import remembered
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Snapshot
from pveforensics.setup.dated import setup_of


def name_guest(view: TimelineIndex, number: str, task: str = "") -> str:
    """Return `ct:105` if the task type or any other source shows a container, and otherwise `vm:105`."""
    is_container = number in container_numbers(view) or _is_task_of_containers(task)
    return f"{'ct' if is_container else 'vm'}:{number}"


def _is_task_of_containers(task: str) -> bool:
    """Return whether a task type applies only to containers. Despite its name, `vzdump` also backs up VMs."""
    return task in ("move_volume", "push_file", "pull_file") or (task.startswith(("vz", "pct")) and task != "vzdump")


@remembered
def container_numbers(view: TimelineIndex) -> frozenset[str]:
    """Return the IDs that configurations, tasks or HA show to be containers. Many messages give only the number."""
    numbers = setup_of(view).container_numbers
    for node in view.nodes:
        for event in view.events_of(node, "task.start", "task.end", "ha_service_started", "crm_service_state_changed"):
            sid = event.fields.get("sid", "")
            if sid.startswith("ct:"):
                numbers.add(sid[3:])
            elif _is_task_of_containers(event.fields.get("type", "")):
                numbers.add(event.fields.get("tid", ""))
        listed = view.events_of(node, "task.listed_error", "task.listed_success")
        numbers.update(row.fields["vmid"] for row in listed if row.fields.get("gtype") == "CT")
    for dump in view.timeline.snapshots:
        numbers.update(_containers_in_output(dump))
    return frozenset(numbers - {""})


def _containers_in_output(dump: Snapshot) -> set[str]:
    """Return the numbers that a task log, a list or an HA status shows to be containers."""
    if dump.kind == "pct_list":
        return {row.get("vmid", "") for row in dump.rows}
    if dump.kind in ("task_log", "task_list"):
        records = (dump.fields, *dump.rows)
        guests = dump.fields.get("guests", "").split()
        numbers = {each.get("tid", "") for each in records if _is_task_of_containers(each.get("type", ""))}
        return numbers | {guest[3:] for guest in guests if guest.startswith("ct:")}
    if dump.kind not in ("ha_status", "manager_status"):
        return set()
    services = (row.get("name", "") for row in dump.rows)
    return {sid[3:] for sid in services if sid.startswith("ct:")}


def settle_guest_types(view: TimelineIndex, guests: str) -> str:
    """Return the guest IDs with their actual types. Many messages call a container `VM 105` or `vm-105-disk-0`."""
    return " ".join(name_guest(view, guest[3:]) if guest.startswith("vm:") else guest for guest in guests.split())
