"""Finds the changes on which a failed thing depends, and which took effect after it last worked."""

from bisect import bisect_left, bisect_right
from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import cached_property
from typing import NamedTuple

from pveforensics.common.grouping import group_by_key
from pveforensics.findings.time_order import start_us
from pveforensics.incidents.causes.prerequisites import (
    PARTS,
    Prerequisites,
    excluding_rules,
    prerequisites_of_fault,
    prerequisites_of_need,
    thing_of,
)
from pveforensics.incidents.failures import role_of_requirement
from pveforensics.index.sorted_times import TimeSequence
from pveforensics.model import Change, Finding, GuestOutage, History, RequirementRow
from pveforensics.model.actions import TRUSTED_KEYS, Action, Verb
from pveforensics.model.changes import ChangeRole
from pveforensics.model.outages import Aspect, Capability
from pveforensics.timebase import DAY, FOREVER_US, HOUR, MINUTE, SECOND, Instant, Meaning

_LOOKED_BACK = 64  # At most this many changes of one thing, the latest ones, are considered for a failure.
_SETTLING_US = 5 * MINUTE
"""What is in constant use fails this soon after a harmful setting takes effect. Until then, it had worked."""
_LATENT_US = 7 * DAY
"""A bug in new software can wait this long for the load that triggers it."""

_READ_WHEN_USED = ("file:/etc/pve/", "file:/etc/subuid", "file:/etc/subgid")
_ONLY_AT_BOOT = ("package:kernel", "package:pve-firmware", "package:intel-micro", "package:amd64-micro")
_ALSO_AT_BOOT = ("file:", "package:", "apt:", "interface:", "host:", "storage:", "dataset:")
_NETWORK_FILE = ("file:/etc/network/interfaces", "interface:")
_NETWORK_RELOAD = ("service:networking", "command:ifreload")
_ANY_NETWORK_EDIT = "network"


class CandidateChange(NamedTuple):
    """A change, its time, and the failure that it may have caused, with the unmet `need` behind that if it is known."""

    at: Instant
    change: Change
    failure: Finding
    role: ChangeRole = ChangeRole.CANDIDATE
    need: RequirementRow | None = None
    boot: Instant | None = None
    """The later boot at which it took effect."""

    @property
    def is_suspected_upgrade(self) -> bool:
        """Whether only the kind of error points to a package. No error names the version that brought it."""
        return self.change.kind == "package" and self.need is None


_Dated = tuple[Instant, Change]


class ChangeIndex:
    """The dated changes of a case by what they touch."""

    def __init__(self, history: History, findings: Iterable[Finding], needs: Iterable[RequirementRow] = ()) -> None:
        self._history = history
        dated = _significant(history.changes)
        self._by_key = group_by_key((key, pair) for pair in dated for key in _keys_of(pair[1]))
        self._needs = group_by_key((need.finding, need) for need in needs)
        self._boots_us = group_by_key(sorted((boot.node, boot.start.us) for boot in history.boots if boot.start))
        reloads = ((change.node, at.us) for at, change in dated if change.subject.startswith(_NETWORK_RELOAD))
        self._reloads_us = group_by_key(reloads)
        self._partitions = TimeSequence([each for each in history.partitions if each.start], lambda each: each.start)
        self._end_us = max((boot.end.us for boot in history.boots if boot.end), default=FOREVER_US)
        newest_first = sorted((finding for finding in findings if finding.start), key=start_us, reverse=True)
        self._first_seen_us = {(finding.rule, finding.subject): start_us(finding) for finding in newest_first}

    def candidates_for(
        self, faults: Sequence[Finding], findings: Sequence[Finding] = (), outages: Iterable[GuestOutage] = ()
    ) -> list[CandidateChange]:
        """Return the relevant changes of an incident, each once: the most telling first, and then the newest.

        `faults` are its failures that no other one explains, and `findings` all that it has.
        """
        if not self._by_key:
            return []
        needs = [(need, finding) for finding in findings for need in self._needs_of(finding)]
        first_us = min((fault.start.us for fault in faults if fault.start), default=self._end_us)
        found = []
        for need, finding in needs:
            found += self._behind_need(need, finding, first_us)
        for fault in (*_undiagnosed(faults, [need for need, _ in needs]), *filter(excluding_rules, findings)):
            prerequisites = prerequisites_of_fault(fault, self._history)
            if fault.start or prerequisites.need:
                found += self._touching(prerequisites, fault, fault.start.us if fault.start else first_us)
        found += self._removed_autostarts(faults, outages)
        found.sort(key=_order_of_relevance)
        return [equal[0] for equal in group_by_key((candidate.change, candidate) for candidate in found).values()]

    def restore_behind(self, fault: Finding) -> Action | None:
        """Return the restore that left a guest without the snapshots of its replica.

        Most successful runs leave no trace, so their absence counts only for an hour.
        """
        if fault.rule != "no-common-snapshot" or fault.start is None or len(fault.guests) != 1:
            return None
        restores = self._restores.get(fault.guests[0], ())
        recent = [restore for restore in restores if 0 < fault.start.us - restore.last_us <= HOUR]
        if not recent or not fault.jobs:
            return None
        restore = recent[-1]
        jobs = (Capability(Aspect.JOB, job) for job in fault.jobs)
        runs = filter(None, (self._history.outages.first_success(job, restore.last_us) for job in jobs))
        return None if any(run.at.us < fault.start.us for run in runs) else restore

    @cached_property
    def _restores(self) -> Mapping[str, Sequence[Action]]:
        """The successful restores of each guest, in order of time."""
        restores = (action for action in self._history.actions if action.verb is Verb.RESTORE and action.has_succeeded)
        return group_by_key((restore.guest, restore) for restore in restores)

    def _needs_of(self, finding: Finding) -> Sequence[RequirementRow]:
        return finding.earlier.requirements if finding.earlier else self._needs.get(finding.id, ())

    def _behind_need(self, need: RequirementRow, finding: Finding, failed_us: int) -> list[CandidateChange]:
        """Return the changes behind an unmet need. If it has stopped nothing yet, only a value can point to one."""
        touching = self._touching(prerequisites_of_need(need, finding), finding, failed_us)
        is_forecast = role_of_requirement(finding) not in ("", "cause") and need.purpose != "reach"
        return [candidate for candidate in touching if candidate.role is ChangeRole.CAUSE or not is_forecast]

    def _touching(self, prerequisites: Prerequisites, fault: Finding, failed_us: int) -> list[CandidateChange]:
        """Return the newest change that explains a failure, or else all that may have caused it."""
        # An unmet need describes the time of collection, so an edit that has been replaced is not behind it.
        collected_us = fault.earlier.at.us if fault.earlier else FOREVER_US
        until_us = collected_us if prerequisites.need else failed_us
        candidates = []
        for at, change in self._made_before((*prerequisites.things, *prerequisites.parts, _ANY_NETWORK_EDIT), until_us):
            if at.us > collected_us:
                continue  # What differs from the earlier bundle is the repair.
            is_replaced = change.reverted_at is not None and change.reverted_at.us <= until_us
            if is_replaced or (change.is_pending and prerequisites.has_wear) or not prerequisites.is_touched_by(change):
                continue
            is_cause = prerequisites.is_explained_by(change) or self._is_work_behind(fault, at, change)
            role = ChangeRole.CAUSE if is_cause else ChangeRole.CANDIDATE
            candidate = CandidateChange(at, change, fault, role, prerequisites.need)
            if self._was_untried(candidate, prerequisites, failed_us):
                candidates.append(candidate._replace(boot=self._boot_of_effect(candidate, prerequisites, failed_us)))
        return _narrow_to_cause(list(self._without_unproven(candidates)))

    def _is_work_behind(self, fault: Finding, at: Instant, change: Change) -> bool:
        """Return whether a change has no value, but is a restart or a restore whose effect explains a fault."""
        return _is_restart_behind(change, fault) or _is_task_of(self.restore_behind(fault), at, change)

    def _without_unproven(self, candidates: Sequence[CandidateChange]) -> Iterator[CandidateChange]:
        """Yield the candidates. An edit with which its guest may already have started counts for less, or not at all.

        Backups rewrite the file of a guest, so an edit can be much older than that file's time.
        """
        has_other_cause = any(other.role is ChangeRole.CAUSE and not other.change.guest for other in candidates)
        for candidate in candidates:
            change = candidate.change
            starts_us = self._history.guest_starts_us.get(change.guest, ())
            next_start_us = _next_us(starts_us, change.after.us) if change.after and not change.is_pending else ()
            if not any(started_us < candidate.at.us for started_us in next_start_us):
                yield candidate
            elif candidate.role is ChangeRole.CAUSE and not has_other_cause:
                is_recent = change.after is not None and candidate.at.us - change.after.us < 2 * DAY
                yield candidate if is_recent else candidate._replace(role=ChangeRole.CANDIDATE)

    def _made_before(self, keys: Iterable[object], until_us: int) -> list[_Dated]:
        found: set[_Dated] = set()
        for changes in filter(None, map(self._by_key.get, keys)):
            # The start of a fault may be rounded down to the second.
            last = bisect_left(changes, until_us + SECOND, key=_earliest_us)
            found.update(changes[max(0, last - _LOOKED_BACK) : last])
        return sorted(found, key=lambda pair: (pair[0].us, pair[1].node, pair[1].what))

    def _was_untried(self, candidate: CandidateChange, prerequisites: Prerequisites, failed_us: int) -> bool:
        """Return whether a change had not yet proved harmless when a failure began."""
        at, change, fault = candidate.at, candidate.change, candidate.failure
        is_proven_by_value = candidate.role is ChangeRole.CAUSE and not prerequisites.has_wear
        if change.is_pending:
            return is_proven_by_value
        if prerequisites.distrusted_node and self._was_published(change.node, at.us, failed_us):
            return False
        if guests := _guests_that_cannot_start(prerequisites, fault):
            is_before = is_proven_by_value or _earliest_us((at, change)) <= failed_us + SECOND
            untried = (self._is_after_last_start(candidate, guest, prerequisites, failed_us) for guest in guests)
            return is_before and any(untried)
        if is_proven_by_value:
            return not self._has_lasted_a_boot(at, prerequisites.nodes)
        if prerequisites.is_software(change):
            is_new_fault = self._first_seen_us.get((fault.rule, fault.subject), failed_us) + SECOND > at.us
            return is_new_fault and self._took_effect(candidate, prerequisites, failed_us - _LATENT_US, failed_us)
        return self._took_effect(candidate, prerequisites, self._last_worked_us(candidate, failed_us), failed_us)

    def _was_published(self, node: str, created_us: int, failed_us: int) -> bool:
        """Return whether the cluster had got the new host key of a node before a failure."""
        return any(action.node == node and created_us < action.at.us < failed_us for action in self._published_keys)

    @cached_property
    def _published_keys(self) -> Sequence[Action]:
        return [action for action in self._history.actions if action.resource and action.resource.name == TRUSTED_KEYS]

    def _last_worked_us(self, candidate: CandidateChange, failed_us: int) -> int:
        """Return the time until which the failed thing can be taken to have worked with its settings."""
        change, start = candidate.change, candidate.failure.start
        is_cause = candidate.role is ChangeRole.CAUSE
        if change.is_about("ha_rule", "ha_group"):
            return 0  # Only a recovery tries such a change.
        if change.guest and (change.kind == "task" or is_cause):
            return failed_us - DAY  # Only the next backup or replication tries such a change.
        # What was in effect in an earlier boot worked in that boot.
        nodes = [change.node] if change.node else candidate.failure.nodes
        booted_us = min((self._last_boot_us(node, failed_us) for node in nodes), default=0)
        if failed_us - booted_us <= _SETTLING_US and self.has_joined(candidate.failure, booted_us, failed_us):
            booted_us += SECOND
        if start and start.meaning is not Meaning.OUTPUT:
            return max(booted_us, failed_us - _SETTLING_US)
        return max(booted_us, failed_us - (_LATENT_US if is_cause else DAY))

    def has_joined(self, fault: Finding, booted_us: int, failed_us: int) -> bool:
        """Return whether the nodes of a cluster fault worked together after a boot, which then did not cause it."""
        nodes = set(fault.nodes)
        # A NIC that fails at a known time was working until then.
        is_dated = fault.start is not None and not fault.start.meaning.is_latest
        is_about_nodes = fault.is_about("node", "cluster", "link") or (fault.is_about("card") and is_dated)
        if not is_about_nodes or fault.class_ not in PARTS["cluster"].classes:
            return False
        for period in self._partitions.between(booted_us, failed_us - MINUTE):
            has_lasted = period.start and period.end and period.end.us - period.start.us >= MINUTE
            if has_lasted and any(len(group.nodes) > 1 and nodes.issubset(group.nodes) for group in period.groups):
                return True
        return False

    def _last_boot_us(self, node: str, before_us: int) -> int:
        boots_us = self._boots_us.get(node, [])
        position = bisect_right(boots_us, before_us + SECOND)
        return boots_us[position - 1] if position else 0

    def _is_after_last_start(
        self, candidate: CandidateChange, guest: str, prerequisites: Prerequisites, failed_us: int
    ) -> bool:
        """Return whether a change took effect after a guest last started. The logs may not reach back that far."""
        starts_us = self._history.guest_starts_us.get(guest, ())
        position = bisect_left(starts_us, failed_us)
        if position:
            first_effect_us = min(self._times_of_effect_us(candidate, prerequisites), default=0)
            is_applied_later = candidate.role is ChangeRole.CAUSE and candidate.change.subject.startswith(_NETWORK_FILE)
            last_start_us = starts_us[position - 1]
            is_applied_since = is_applied_later and self._took_effect(
                candidate, prerequisites, last_start_us, failed_us
            )
            return first_effect_us > last_start_us or is_applied_since
        is_about_guest = candidate.role is ChangeRole.CAUSE or bool(candidate.change.guest)
        return is_about_guest or self._took_effect(candidate, prerequisites, failed_us - _LATENT_US, failed_us)

    def _has_lasted_a_boot(self, changed: Instant, nodes: Iterable[str]) -> bool:
        """Return whether a node booted with a change and ran for days before its last boot, so that it must have worked."""
        for boots_us in (self._boots_us.get(node, []) for node in nodes):
            position = bisect_right(boots_us, changed.us)
            if position < len(boots_us) and boots_us[-1] - boots_us[position] > 3 * DAY:
                return True
        return False

    def _took_effect(
        self, candidate: CandidateChange, prerequisites: Prerequisites, worked_us: int, failed_us: int
    ) -> bool:
        """Return whether a change can have taken effect between the time when a thing worked and its failure."""
        if not candidate.change.is_time_exact and candidate.at.us > failed_us:
            return _earliest_us((candidate.at, candidate.change)) <= failed_us and candidate.role is ChangeRole.CAUSE
        return any(worked_us <= us < failed_us + SECOND for us in self._times_of_effect_us(candidate, prerequisites))

    def _times_of_effect_us(self, candidate: CandidateChange, prerequisites: Prerequisites) -> list[int]:
        """Return the time of a change and that of the boot or reload which first read it."""
        subject, made_us = candidate.change.subject, candidate.at.us
        nodes = [candidate.change.node] if candidate.change.node else sorted(prerequisites.nodes)
        later_us = [us for node in nodes for us in _next_us(self._boots_us.get(node, []), made_us)]
        if subject.startswith(_ONLY_AT_BOOT):
            return later_us
        if not _can_wait_for_boot(candidate, prerequisites):
            later_us = [us for us in later_us if us - made_us <= _SETTLING_US]
        if subject.startswith(_NETWORK_FILE):
            reloads_us = _next_us(self._reloads_us.get(candidate.change.node, []), made_us - 2 * SECOND)
            later_us = sorted([*later_us, *reloads_us])[:1]
        return [made_us, *later_us] if subject.startswith(_ALSO_AT_BOOT) else [made_us]

    def _boot_of_effect(
        self, candidate: CandidateChange, prerequisites: Prerequisites, failed_us: int
    ) -> Instant | None:
        """Return the boot right after which an older change showed its effect."""
        for node in sorted(prerequisites.nodes):
            for boot_us in _next_us(self._boots_us.get(node, []), candidate.at.us):
                if not candidate.change.is_pending and 0 <= failed_us - boot_us <= _SETTLING_US:
                    return Instant(boot_us)
        return None

    def _removed_autostarts(
        self, faults: Sequence[Finding], outages: Iterable[GuestOutage]
    ) -> Iterator[CandidateChange]:
        """Yield the changes that turned off "Start at boot" for the guests that stayed down for that reason."""
        left_off = [outage.guest for outage in outages if outage.stays_down == "no_onboot"]
        for fault in faults[:1]:
            is_the_fault = any(match.first.fields.get("why") == "no_onboot" for match in fault.facts)
            role = ChangeRole.CAUSE if is_the_fault and fault.end else ChangeRole.KEEPS_DOWN
            for at, change in self._made_before(
                fault.guests if role is ChangeRole.CAUSE else left_off, start_us(fault)
            ):
                was_in_effect = change.reverted_at is None or change.reverted_at.us > start_us(fault)
                if change.key == "onboot" and change.new in ("", "0") and was_in_effect:
                    yield CandidateChange(at, change, fault, role)


def _order_of_relevance(candidate: CandidateChange) -> tuple[bool, bool, int]:
    return candidate.role is ChangeRole.CANDIDATE, candidate.change.has_unknown_content, -candidate.at.us


def _significant(changes: Iterable[Change]) -> list[_Dated]:
    """Return the dated changes that can explain a failure, by the earliest time at which they can have been made."""
    dated = ((change.at, change) for change in changes if change.at and change.subject and change.topic != "routine")
    return sorted(dated, key=_earliest_us)


def _can_wait_for_boot(candidate: CandidateChange, prerequisites: Prerequisites) -> bool:
    """Return whether a much later boot can still make a change relevant.

    Most files in /etc/pve apply at once, and each start of a container reads the ID maps.
    A file's time alone is no reason to blame it for a full or silent resource.
    """
    subject = candidate.change.subject
    if candidate.change.key or not subject.startswith("file:"):
        return True
    applies_at_once = subject.startswith(_READ_WHEN_USED) and not subject.endswith("corosync.conf")
    return not applies_at_once and not (prerequisites.need and prerequisites.has_wear)


def _narrow_to_cause(candidates: list[CandidateChange]) -> list[CandidateChange]:
    causes = [candidate for candidate in candidates if candidate.role is ChangeRole.CAUSE]
    if not causes:
        # A change that was made after the boot shows that the node was still in use then.
        booted_us = max((candidate.boot.us for candidate in candidates if candidate.boot), default=0)
        since_boot = [candidate for candidate in candidates if candidate.at.us > booted_us + MINUTE]
        return since_boot or candidates
    # A setting that the error names says more than an upgrade to which it merely points.
    cause = max(causes, key=lambda candidate: (not candidate.is_suspected_upgrade, candidate.at.us))
    return [cause, *(candidate for candidate in candidates if _names_user_behind(candidate, cause))]


def _is_task_of(action: Action | None, at: Instant, change: Change) -> bool:
    """Return whether a change is the record of the task behind an action. It has only the second of its start."""
    if action is None or change.kind != "task" or change.guest != action.guest:
        return False
    return action.at.us - SECOND < at.us <= action.last_us


def _keys_of(change: Change) -> Iterator[object]:
    yield thing_of(change)
    yield from (part for part in PARTS.values() if change.subject.startswith((*part.settings, *part.software)))
    if change.is_about("interface", "nic", "host"):
        yield _ANY_NETWORK_EDIT


def _earliest_us(dated: _Dated) -> int:
    at, change = dated
    if change.is_time_exact:
        return at.us
    return change.after.us if change.after else 0


def _next_us(times_us: Sequence[int], after_us: int) -> Sequence[int]:
    position = bisect_right(times_us, after_us)
    return times_us[position : position + 1]


def _undiagnosed(faults: Sequence[Finding], needs: Sequence[RequirementRow]) -> Iterator[Finding]:
    """Yield the faults whose broken part is unknown. Once it is known, a change of anything else is innocent."""
    if any(not need.user.startswith(("vm:", "ct:")) or need.purpose == "reach" for need in needs):
        return
    for fault in filter(_can_follow_change, faults):
        is_of_operation = fault.class_ in ("task_failure", "ha_failure")
        if not is_of_operation or (fault is faults[0] and not needs):
            yield fault


def _can_follow_change(fault: Finding) -> bool:
    """Return False for what a user asked for. A file or an upgrade does not explain why a service was stopped."""
    is_requested = bool(fault.causes) and fault.causes[0].cause in ("operator", "planned")
    has_reason_inside_guest = fault.breaks(Aspect.GUEST_SERVICE) and bool(fault.headline.detail)
    return (
        not is_requested
        and not has_reason_inside_guest
        and fault.class_ not in ("planned_shutdown", "guest_stopped", "misconfiguration")
    )


def _guests_that_cannot_start(prerequisites: Prerequisites, fault: Finding) -> Sequence[str]:
    """Return the guests if the failure is about their start, which is when they read their configuration."""
    if need := prerequisites.need:
        blocks_start = need.user.startswith(("vm:", "ct:")) and need.purpose != "reach" and not prerequisites.has_wear
        return [need.user] if blocks_start else []
    is_start = any(match.first.fields.get("type") in ("qmstart", "vzstart") for match in fault.facts)
    return fault.guests if is_start else []


def _names_user_behind(candidate: CandidateChange, cause: CandidateChange) -> bool:
    """Return whether a record shows who saved or applied the file of a cause whose author is not logged."""
    subject = candidate.change.subject
    applies = subject.startswith(_NETWORK_RELOAD) and cause.change.subject.startswith(_NETWORK_FILE)
    saves = not candidate.change.key and subject in (f"file:{cause.change.file}", cause.change.subject)
    is_anonymous = bool(candidate.change.actor) and not cause.change.actor
    return is_anonymous and (applies or saves) and candidate.at.us >= cause.at.us - 2 * SECOND


def _is_restart_behind(change: Change, fault: Finding) -> bool:
    """Return whether a change is the restart of a service to which the tracker of a fault has traced it."""
    is_traced = any(match.first.fields.get("restarted") for match in fault.facts)
    return is_traced and change.is_about("service") and not set(change.evidence).isdisjoint(fault.evidence)
