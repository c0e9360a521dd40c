"""Finds how the cluster can do without the nodes that are down, in case they cannot come back."""

import math
from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from functools import cached_property
from itertools import count
from typing import NamedTuple

from pveforensics.advice.needs import Need
from pveforensics.advice.placeholders import Fact, RepairFacts, names_in
from pveforensics.advice.states.context import StateContext
from pveforensics.model import GoodBackup, GuestState, NodeState
from pveforensics.model.wording import sort_names
from pveforensics.outlook.placement.checks import PlacementCheck, PlacementRow, check_guest
from pveforensics.setup.collected.affinity import affinity_of, nodes_taken_by_others
from pveforensics.setup.parts import AffinityRule, Disk, Guest, is_set, node_priorities
from pveforensics.timebase import MINUTE, Instant, upper_bound_words

_WAITING_FOR_NODES = ("node-down", "no-quorum")
_CURRENT_S = 3600
_GAINS = ("votes", "moved", "restored", "relaxed", "on_replica")

_FIRMWARE = ("efi", "tpm")
_WORTH_A_RESTORE_S = 3600
"""A restore takes long, so it replaces a replica only if the backup is this much newer."""


class SurvivingDisks(NamedTuple):
    """The volumes of a guest by what one other node has of them. `replica_age_s` is infinite if nothing limits it."""

    shared: Sequence[Disk]
    replicated: Sequence[Disk]
    lost: Sequence[Disk]
    replica_age_s: float

    @property
    def lost_data(self) -> list[str]:
        """The keys of the lost volumes without which the guest cannot work."""
        return [disk.key for disk in self.lost if disk.kind not in _FIRMWARE]

    @property
    def lost_firmware(self) -> list[str]:
        """The keys of the lost EFI and TPM volumes."""
        return [disk.key for disk in self.lost if disk.kind in _FIRMWARE]

    @property
    def data(self) -> list[Disk]:
        """The volumes with data that the node has."""
        return [disk for disk in (*self.shared, *self.replicated) if disk.kind not in _FIRMWARE]

    def may_be_older_than(self, backup_age_s: float) -> bool:
        """Return whether a replica may lack writes that a backup of this age has."""
        return bool(self.replicated) and backup_age_s < self.replica_age_s

    def is_replaced_by(self, backup_age_s: float) -> bool:
        """Return whether a backup of this age is clearly the best copy of every volume."""
        is_much_newer = backup_age_s + _WORTH_A_RESTORE_S < self.replica_age_s < math.inf
        return is_much_newer and all(disk in self.replicated and disk.is_backed_up for disk in self.data)


def find_alternative(context: StateContext, needs: Sequence[Need]) -> list[tuple[Need, Need]]:
    """Return the need to do without the lost nodes, if that would end an outage, with the need that it replaces."""
    waiting = [need for need in needs if need.procedure in _WAITING_FOR_NODES]
    if not waiting or any(need.facts.get("is_pacemaker") for need in waiting):
        return []
    facts = _facts_without(context, _find_lost(context, waiting), needs)
    is_disarmed = any(need.facts.get("is_disarmed") for need in waiting)
    if not facts or not (is_disarmed or any(map(facts.get, _GAINS))):
        return []
    lost = names_in(facts, "lost")
    facts["is_disarmed"] = is_disarmed
    replaced = next((need for need in waiting if need.subject in lost), waiting[0])
    return [(Need("node-stays-down", lost[0], facts, replaced.findings), replaced)]


def _facts_without(context: StateContext, lost: Sequence[str], needs: Sequence[Need]) -> dict[str, Fact]:
    """Return the facts for continuing without the lost nodes, or none if the other nodes cannot do so safely."""
    survivors = sort_names(set(context.nodes_in(NodeState.ONLINE)) - context.without_quorum)
    votes = 0
    if _is_quorum_lost(context):
        votes = _votes_to_expect(context, context.nodes_in(NodeState.NO_QUORUM), lost)
        survivors = sort_names(context.nodes_in(NodeState.NO_QUORUM)) if votes else []
    if not lost or not survivors:
        return {}
    guests = _Evacuation(context, lost, survivors).facts(needs)
    return {**guests, "lost": lost, "survivor": survivors[0], "votes": str(votes or "")}


def _find_lost(context: StateContext, waiting: Sequence[Need]) -> list[str]:
    running = {need.subject for need in waiting if need.facts.get("power") == "on"}
    missing = set(context.nodes) if _is_quorum_lost(context) else {need.subject for need in waiting}
    return [node for node in sort_names(missing - running) if _may_be_dead(context, node)]


def _may_be_dead(context: StateContext, name: str) -> bool:
    """Return whether a missing node is off, or has left neither a log line nor command output since."""
    node = context.nodes[name]
    if node.state is not NodeState.UNKNOWN:
        return node.state.is_off
    if context.index.has_current_log(name):
        return False
    left_at = _when_lost(context, name)
    outputs = (dump.at for dump in context.view.snapshots_of(name, "collect_manifest", "quorum_status"))
    signs = filter(None, (context.index.log_ends.get(name), *outputs))
    # A node that is being fenced keeps logging until its watchdog expires.
    return all(left_at is not None and sign.us <= left_at.us + MINUTE for sign in signs)


def _is_quorum_lost(context: StateContext) -> bool:
    return bool(context.nodes_in(NodeState.NO_QUORUM)) and not context.nodes_in(NodeState.ONLINE)


def _when_lost(context: StateContext, name: str) -> Instant | None:
    """Return when a node left the cluster, or else when the other nodes lost their quorum."""
    nodes = (name, *context.nodes_in(NodeState.NO_QUORUM))
    return next(filter(None, (context.nodes[node].since for node in nodes)), None)


def _votes_to_expect(context: StateContext, survivors: Collection[str], lost: Collection[str]) -> int:
    """Return the votes of the surviving nodes, or 0 if other nodes may have quorum without them."""
    cluster = context.case.history.cluster
    votes = dict.fromkeys(context.nodes, 1) | {member.name: member.votes for member in cluster.members}
    total = sum(votes.values())
    are_all_accounted_for = votes.keys() == {*survivors, *lost} and (cluster.expected_votes or total) <= total
    if cluster.qdevice or not are_all_accounted_for:
        return 0
    merely_unreachable = sum(votes[node] for node in lost if not context.nodes[node].state.is_off)
    remaining = sum(votes[node] for node in survivors)
    # A majority that has no quorum is split in itself.
    return 0 if 2 * max(merely_unreachable, remaining) > total else remaining


class _Evacuation:
    """Decides where each guest of the lost nodes can start, and with which data."""

    def __init__(self, context: StateContext, lost: Sequence[str], survivors: Sequence[str]) -> None:
        self._context = context
        self._configuration = context.configuration
        self._lost = lost
        self._survivors = survivors
        self._received: Counter[str] = Counter()
        vmids = (int(guest.vmid) for guest in self._configuration.guests.values() if guest.vmid.isdecimal())
        self._free_vmids = count(max(vmids, default=99) + 1)

    def facts(self, needs: Sequence[Need]) -> dict[str, list[RepairFacts]]:
        """Return the lists for the procedure. `needs` shows the guests that HA has already taken from these nodes."""
        names = ("moved", "restored", "recovered", "relaxed", "on_replica", "reversed")
        lists: dict[str, list[RepairFacts]] = {name: [] for name in names}
        for sid in self._context.in_startup_order(self._configuration.guests):
            guest = self._configuration.guests[sid]
            if guest.node in self._lost and self._should_run(guest):
                for name, record in self._evacuate(guest, self._context.guest_facts(sid)):
                    lists[name].append(record)
        for need in needs:
            for name, record in self._after_recovery(need):
                lists[name].append(record)
        return lists

    def _should_run(self, guest: Guest) -> bool:
        at_end = self._context.index.guests_at_end.get(guest.sid)
        state = at_end.state if at_end else GuestState.UNKNOWN
        was_shut_down = self._context.nodes[guest.node].state is NodeState.SHUT_DOWN
        if guest.template or state is GuestState.RUNNING or (state is GuestState.STOPPED and not was_shut_down):
            return False
        is_wanted = is_set(guest.options, "onboot") or guest.sid in self._configuration.sids_to_keep_running
        return is_wanted or any(outage.down_to is None for outage in self._context.index.outages_of(guest.sid))

    def _after_recovery(self, need: Need) -> Iterator[tuple[str, RepairFacts]]:
        if need.unsaved and need.unsaved.node in self._lost:
            yield from (("reversed", {"job": job}) for job in need.unsaved.jobs)
        if need.facts.get("home") not in self._lost:
            return
        if need.procedure == "return-to-newer-data":
            yield "on_replica", need.facts
        elif need.procedure == "guest-without-disk" and (guest := self._configuration.guests.get(need.subject)):
            yield from self._evacuate(guest, {**need.facts, "is_ha": False, "is_stranded": True})

    def _evacuate(self, guest: Guest, known: RepairFacts) -> Iterator[tuple[str, RepairFacts]]:
        facts = {**known, "old_node": guest.node}
        lost_at = _when_lost(self._context, str(known.get("home") or guest.node)) or self._context.index.end
        checks = {node: check_guest(self._configuration, guest, node, lost_at) for node in self._survivors}
        disks = _disks_by_node(guest, checks)
        is_unknown = _has_unknown_verdict(checks.values())
        target = self._best_node(checks, disks)
        surviving = disks[target]
        backup = self._backups.get(guest.vmid)
        backup_age_s = lost_at.seconds_since(backup.at) if backup and lost_at else math.inf
        if backup and surviving.may_be_older_than(backup_age_s):
            facts["newer_backup"] = backup.at.utc_words()
        if surviving.lost and is_unknown and facts["is_ha"]:
            # HA tries another node in any case, and its result shows whether the disks are there.
            jobs = self._configuration.jobs_of(guest.vmid)
            yield from (("reversed", {"job": job.id}) for job in jobs)
            yield "recovered", {**facts, "is_replica": bool(jobs)}
        elif self._needs_restore(guest, surviving, backup_age_s):
            yield from self._restore(guest, {**facts, "may_have_disks": is_unknown}, surviving)
        else:
            self._received[target] += 1
            facts |= {"node": target, "stays": target == guest.node, "may_have_disks": is_unknown}
            yield from self._move(guest, facts | self._loss_facts(guest, facts, surviving), checks[target], surviving)

    def _best_node(self, checks: Mapping[str, Sequence[PlacementCheck]], disks: Mapping[str, SurvivingDisks]) -> str:
        """Return the node with the most disks, then the newest ones, then the fewest other obstacles."""

        def drawbacks(node: str) -> tuple[float, ...]:
            surviving = disks[node]
            obstacles = _obstacles(checks[node], surviving)
            return (
                len(surviving.lost),
                surviving.replica_age_s > _CURRENT_S,
                len(obstacles),
                surviving.replica_age_s,
                self._received[node],
            )

        return min(self._survivors, key=drawbacks)

    def _needs_restore(self, guest: Guest, surviving: SurvivingDisks, backup_age_s: float) -> bool:
        if surviving.lost_data and not surviving.data:
            return True
        return surviving.is_replaced_by(backup_age_s) and self._is_reachable(self._backups[guest.vmid])

    def _restore(
        self, guest: Guest, known: RepairFacts, surviving: SurvivingDisks
    ) -> Iterator[tuple[str, RepairFacts]]:
        facts = {**known, **self._backup_facts(guest), "starts_at_boot": is_set(guest.options, "onboot")}
        facts["is_in_ha"] = bool(known["is_ha"] or known.get("may_be_ha"))
        if surviving.data:
            facts["age"] = upper_bound_words(math.ceil(surviving.replica_age_s))
        if known["is_ha"]:  # HA moves even a disabled guest off a fenced node, which reverses its job.
            yield from (("reversed", {"job": job.id}) for job in self._configuration.jobs_of(guest.vmid))
        yield "restored", facts

    def _loss_facts(self, guest: Guest, known: RepairFacts, surviving: SurvivingDisks) -> dict[str, Fact]:
        """Return the facts for a guest that keeps only some of its volumes. HA cannot start it, so it has to leave HA."""
        if not surviving.lost:
            return {}
        backup = self._backups.get(guest.vmid)
        facts: dict[str, Fact] = {
            "lost_data": surviving.lost_data,
            "lost_firmware": ",".join(surviving.lost_firmware),
            "surviving": [f"{disk.storage}:{disk.volume}" for disk in surviving.data],
            "backed_up": backup.at.utc_words() if backup else "",
            "is_incomplete": True,
        }
        if known["is_ha"]:
            facts |= {"is_ha": False, "may_be_ha": True, "may_lose_rules": True, "may_be_recovered": True}
        return facts

    def _move(
        self, guest: Guest, known: RepairFacts, checks: Sequence[PlacementCheck], surviving: SurvivingDisks
    ) -> Iterator[tuple[str, RepairFacts]]:
        # HA may choose another node, so any of the guest's jobs can be the one that reverses.
        jobs = [
            job.id for job in self._configuration.jobs_of(guest.vmid) if known["is_ha"] or job.target == known["node"]
        ]
        yield from (("reversed", {"job": job}) for job in jobs)
        age_s = math.ceil(_age(checks))
        facts = {**known, "is_replica": bool(jobs), "age": upper_bound_words(age_s) if age_s > 0 else ""}
        if facts["is_ha"]:
            yield "recovered", facts
            yield from (("relaxed", {**facts, **rule}) for rule in self._blocking_rules(guest))
        else:
            yield "moved", {**facts, "obstacle": "; ".join(_obstacles(checks, surviving)), "lock": guest.lock}

    def _blocking_rules(self, guest: Guest) -> Iterator[RepairFacts]:
        """Yield the HA rules or the group that leave a guest none of the surviving nodes."""
        configuration = self._configuration
        resource = self._context.ha_resources[guest.sid]
        bound = affinity_of(configuration, resource)
        allowed = list(node_priorities(bound, self._survivors))
        if bound is not None and not allowed:
            yield _rule_facts(bound, "nodes" if guest.sid in configuration.rules_by_sid else "group")
        if set(allowed or self._survivors).issubset(nodes_taken_by_others(configuration, resource)):
            partners = {guest.sid, *configuration.together.get(guest.sid, ())}
            for rule in configuration.separations:
                if not partners.isdisjoint(rule.resources):
                    yield _rule_facts(rule, "apart")

    @cached_property
    def _backups(self) -> dict[str, GoodBackup]:
        """The newest backup of each guest that is known to be on a shared storage, or else the newest of all."""
        backups = self._context.case.history.backups
        return {backup.vmid: backup for backup in sorted(backups, key=self._is_reachable)}

    def _is_reachable(self, backup: GoodBackup) -> bool:
        storage = self._configuration.storage(backup.volume.partition(":")[0])
        return storage is not None and storage.shared and all(map(storage.is_usable_on, self._survivors))

    def _backup_facts(self, guest: Guest) -> dict[str, Fact]:
        backup = self._backups.get(guest.vmid)
        if backup is None:
            return {}
        node = min(self._survivors, key=self._received.__getitem__)
        storages = (
            self._configuration.storage(disk.storage) for disk in guest.disks if disk.kind in ("disk", "rootfs")
        )
        storage = next((storage.id for storage in storages if storage and storage.is_usable_on(node)), "")
        if not storage or not self._is_reachable(backup):
            return {"backed_up": backup.at.utc_words()}
        self._received[node] += 1
        return {
            "backed_up": backup.at.utc_words(),
            "backup": backup.volume,
            "node": node,
            "storage": storage,
            "new_vmid": str(next(self._free_vmids)),
        }


def _rule_facts(rule: AffinityRule, kind: str) -> RepairFacts:
    return {"rule": rule.id, "kind": kind, "resources": ",".join(sort_names(rule.resources))}


def _disks_by_node(guest: Guest, checks: Mapping[str, Sequence[PlacementCheck]]) -> dict[str, SurvivingDisks]:
    """Return what each node has. If HA has moved the guest to one in vain, that failed start outranks the checks."""
    disks = {node: find_surviving_disks(guest, of_node) for node, of_node in checks.items()}
    tried = disks.get(guest.node)
    if tried is not None and not tried.lost:
        shared = tried.shared if tried.replicated else ()
        disks[guest.node] = SurvivingDisks(shared, (), tried.replicated or tried.shared, 0)
    return disks


def _has_unknown_verdict(checks_by_node: Iterable[Sequence[PlacementCheck]]) -> bool:
    return any(check.verdict == "unknown" for checks in checks_by_node for check in checks)


def _obstacles(checks: Sequence[PlacementCheck], surviving: SurvivingDisks) -> list[str]:
    """Return what keeps a guest from starting, apart from its lost volumes."""
    lost = {disk.key for disk in surviving.lost}
    failed = (check for check in checks if check.verdict in ("start_fails", "wrong_data") and check.subject not in lost)
    return [check.why for check in failed if check.row != PlacementRow.LOCK_SURVIVES_RECOVERY]


def _age(checks: Sequence[PlacementCheck]) -> float:
    return max((check.age_s or 0 for check in checks), default=0)


def find_surviving_disks(guest: Guest, checks: Sequence[PlacementCheck]) -> SurvivingDisks:
    """Return what a node has of a guest's volumes, from the placement checks for that node."""
    disks = [disk for disk in guest.disks if disk.holds_data]
    missing = {check.subject for check in checks if check.verdict not in ("ok", "stale")}
    replicas = {check.subject: check for check in checks if check.verdict == "stale"}
    available = [disk for disk in disks if disk.key not in missing]
    return SurvivingDisks(
        shared=[disk for disk in available if disk.key not in replicas],
        replicated=[disk for disk in available if disk.key in replicas],
        lost=[disk for disk in disks if disk.key in missing],
        replica_age_s=max(map(_age_of, replicas.values()), default=0),
    )


def _age_of(replica: PlacementCheck) -> float:
    return math.inf if replica.age_s is None else replica.age_s
