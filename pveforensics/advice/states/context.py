"""What the finders of states can read."""

import math
import re
from collections.abc import Iterable, Mapping, Sequence
from functools import cached_property

from pveforensics.advice.gate import RepairGate
from pveforensics.advice.needs import Need
from pveforensics.advice.placeholders import Fact
from pveforensics.advice.states.restart_obstacles import RestartObstacles
from pveforensics.common.grouping import group_by_key, only_name
from pveforensics.findings.same_steps import ANY_NODE
from pveforensics.findings.sentences import UNKNOWN_NODE
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.record import AssessedIncident
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Finding, NodeState, Status
from pveforensics.model.history import Placement
from pveforensics.model.wording import guest_label, sort_names
from pveforensics.outages.symptoms.backup_freezes import allows_fuse
from pveforensics.setup.collected.build import configuration_of_view
from pveforensics.setup.collected.configuration import Configuration
from pveforensics.setup.parts import HaResource

PMXCFS_DOWN = ("pmxcfs-stopped", "pmxcfs-not-running", "pmxcfs-database-not-loaded")
PMXCFS_HUNG = ("pmxcfs-hangs", "pmxcfs-blocked", "pmxcfs-offline-by-status")


class StateContext:
    """The case without its accepted findings, its incident records, and the configuration and command output."""

    def __init__(self, index: CaseIndex, incidents: Sequence[AssessedIncident], view: TimelineIndex) -> None:
        self.case = index.case
        self.index = index
        self.incidents = incidents
        self.view = view
        self.nodes = {node.name: node for node in self.case.at_end.nodes}
        self._versions = self.case.history.major_versions()
        self._incidents = {finding.id: incident for incident in incidents for finding in incident.view.findings}
        recovered = {key for key, incident in self._incidents.items() if incident.shown_status is Status.RECOVERED}
        self.gate = RepairGate(self.case.at_end, index.outages, recovered)

    @cached_property
    def configuration(self) -> Configuration:
        """The configuration as it was collected."""
        return configuration_of_view(self.view)

    @cached_property
    def any_node(self) -> str:
        """A node that is online, for a command that works on any. It is `any node` if none is known."""
        online = {name for name, node in self.nodes.items() if node.state is NodeState.ONLINE and not node.absent}
        named = {node.name for node in self.case.nodes if node.name_basis not in ("id", "placeholder")}
        candidates = (online & named) - self.case.history.backup_servers - {UNKNOWN_NODE}
        return next(iter(sort_names(candidates - self.without_quorum or candidates)), ANY_NODE)

    @cached_property
    def without_quorum(self) -> set[str]:
        """The running nodes on which /etc/pve cannot be written."""
        failures = self.index.findings_of_rules((*PMXCFS_DOWN, *PMXCFS_HUNG))
        without_pmxcfs = (node for failure in failures if failure.id in self.index.ongoing for node in failure.nodes)
        nodes = {*self.nodes_in(NodeState.NO_QUORUM, NodeState.CLUSTER_STOPPED), *without_pmxcfs}
        return {node for node in nodes if not self.is_off(node)}

    @cached_property
    def restart_obstacles(self) -> RestartObstacles:
        """What would keep each guest from starting again."""
        return RestartObstacles(self.index, self.configuration, self.without_quorum)

    @cached_property
    def placements(self) -> Mapping[str, Sequence[Placement]]:
        """Whether each HA guest would start, for each node that HA may choose."""
        return group_by_key((placement.guest, placement) for placement in self.case.history.placement)

    def nodes_in(self, *states: NodeState) -> list[str]:
        """Return the nodes that are in one of these states at the end of the logs."""
        return [node.name for node in self.nodes.values() if node.state in states]

    def major_version(self, node: str = "") -> str:
        """Return the major version of Proxmox VE on a node, or else that of all nodes, or an empty string."""
        versions = set(self._versions.values())
        return self._versions.get(node) or only_name(versions)

    def incident_of(self, finding: Finding) -> AssessedIncident | None:
        """Return the record of the incident that has a finding."""
        return self._incidents.get(finding.id)

    def incidents_of(self, *needs: Need) -> list[AssessedIncident]:
        """Return the incidents that have a finding of these needs, by rank."""
        incidents = dict.fromkeys(self.incident_of(finding) for need in needs for finding in need.findings)
        return sorted(filter(None, incidents), key=lambda incident: incident.rank)

    def open_findings(self, *rules: str) -> list[Finding]:
        """Return the findings of these rules whose failures may still need a repair."""
        return list(filter(self.gate.is_open, self.index.findings_of_rules(rules)))

    def is_off(self, node: str) -> bool:
        """Return whether a node must first come back before a command can be typed on it."""
        state = self.nodes.get(node)
        if state is None:
            return False
        is_lost = state.absent and not self.index.has_current_log(node)
        return is_lost or state.state.is_off

    def node_of(self, guest: str) -> str:
        """Return the node that has a guest at the end of the logs, or an empty string."""
        node = self.case.at_end.guest_nodes.get(guest, "")
        return "" if node == UNKNOWN_NODE else node

    def guest_facts(self, guest: str) -> dict[str, Fact]:
        """Return the facts that every procedure about a guest can use."""
        kind, _, vmid = guest.partition(":")
        is_vm = kind != "ct"
        configured = self.configuration.guests.get(guest)
        return {
            "guest": guest,
            "label": guest_label(guest, self.index.record_of(guest).name),
            "vmid": vmid,
            "tool": "qm" if is_vm else "pct",
            "config_dir": "qemu-server" if is_vm else "lxc",
            "node": self.node_of(guest),
            "is_ha": guest in self.ha_resources,
            "is_vm": is_vm,
            "allows_fuse": configured is not None and allows_fuse(configured),
            "restart_obstacles": self.restart_obstacles.describe(guest, self.node_of(guest)),
            **self._replication_facts(guest),
        }

    def _replication_facts(self, guest: str) -> dict[str, Fact]:
        """Return the jobs of a guest, and the other nodes that they connect. A failover reverses a job."""
        jobs = self.configuration.jobs_of(guest.partition(":")[2])
        return {
            "replica_nodes": self.replica_nodes(guest),
            "active_jobs": [job.id for job in jobs if not job.disabled],
        }

    def replica_nodes(self, guest: str) -> list[str]:
        """Return the nodes that the jobs of a guest connect with its current node."""
        jobs = self.configuration.jobs_of(guest.partition(":")[2])
        ends = {node for job in jobs for node in (job.source, job.target) if node}
        sources = {self.node_of(guest)} if self.node_of(guest) else {job.source for job in jobs}
        return sort_names(ends - sources)

    def facts_of_guests(self, guests: Iterable[str]) -> dict[str, Fact]:
        """Return the facts for a procedure that treats several guests together."""
        records = [self.guest_facts(guest) for guest in sort_names(guests)]
        return {"guest_records": records, "has_fuse_guest": any(record["allows_fuse"] for record in records)}

    def required_by(self, guest: str) -> list[str]:
        """Return a guest, its node and the subjects that it depends on, such as `storage:nas@pve1`."""
        dependencies = self.case.history.dependencies
        return [guest, self.node_of(guest), *map(str, dependencies.needs_of(dependencies.guest(guest)))]

    def in_startup_order(self, guests: Iterable[str]) -> list[str]:
        """Return the guests in the order of their `startup` options. Those without one come last."""

        def position(sid: str) -> float:
            guest = self.configuration.guests.get(sid)
            order = re.search(r"(?:^|,)(?:order=)?([0-9]{1,9})", guest.options.get("startup", "")) if guest else None
            return int(order[1]) if order else math.inf

        return sorted(sort_names(guests), key=position)

    @cached_property
    def ha_resources(self) -> dict[str, HaResource]:
        """The settings of each guest that HA manages."""
        return {
            resource.sid: resource for resource in self.configuration.resources or () if resource.state != "ignored"
        }
