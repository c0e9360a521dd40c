"""Finds the replication targets to which HA migrates a guest by itself, because a group or rule prefers them.

A migration runs the replication job to its target even if the job is disabled (qemu-server:src/PVE/QemuMigrate.pm).
"""

from collections.abc import Iterator, Sequence

from pveforensics.index.evidence import distinct_lines
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Interval
from pveforensics.setup.collected.affinity import affinity_of
from pveforensics.setup.collected.configuration import Configuration
from pveforensics.setup.parts import HaResource, node_priorities


def track(_view: TimelineIndex, configuration: Configuration, _intervals: Sequence[Interval]) -> Iterator[Interval]:
    """Yield the `failback` state of `guest:<sid>@<node>` for each such target, which is in the field `to`."""
    for resource in configuration.resources or ():
        if resource.failback and resource.should_run and resource.sid in configuration.guests:
            yield from _preferred_targets(configuration, resource)


def _preferred_targets(configuration: Configuration, resource: HaResource) -> Iterator[Interval]:
    """Yield a state for each replication target that has a higher priority than the guest's current node."""
    rule = affinity_of(configuration, resource)
    if rule is None:
        return
    guest = configuration.guests[resource.sid]
    home = guest.current_node
    # A job keeps its old direction in replication.cfg for a while after a recovery, so both of its ends count.
    ends_of_jobs = {node for job in configuration.jobs_of(guest.vmid) for node in (job.source, job.target)}
    priorities = node_priorities(rule, [home, *sorted(ends_of_jobs - {home, ""})])
    own_priority = priorities.get(home, -1)
    is_group = rule not in (configuration.rules or ())
    for node, priority in priorities.items():
        if priority <= own_priority:
            continue
        fields = {"guest": guest.sid, "to": node, "by": "group" if is_group else "rule", "id": rule.id}
        lines = distinct_lines(rule.evidence, resource.evidence)
        yield Interval(f"guest:{guest.sid}@{home}", "failback", None, None, fields, lines)
