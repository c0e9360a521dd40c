"""Finds the action that set off a failure. It bears on that failure, and it explains the error or the repair undid it."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.history.actions.network_edits import is_network_edit
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.causes.candidate_changes import CandidateChange
from pveforensics.incidents.causes.change_search import ChangeSearch
from pveforensics.incidents.failures import failure_time, is_failed_start, is_failure
from pveforensics.incidents.relevance import Relevance, RelevanceTest
from pveforensics.incidents.response import IncidentResponse
from pveforensics.model import Change, Finding
from pveforensics.model.action_wording import describe_edit
from pveforensics.model.actions import CRON_JOB, NETWORKING, Action, ActionTrace, Verb
from pveforensics.model.changes import ChangeRole
from pveforensics.model.dependencies import Resource, ResourceKind
from pveforensics.model.outages import Aspect, Capability
from pveforensics.timebase import DAY, MINUTE, SECOND

_EDITS = (Verb.CHANGE, Verb.SET, Verb.REMOVE, Verb.MOVE, Verb.DISABLE)
_REMOVALS = (Verb.REMOVE, Verb.MOVE, Verb.RENAME)
_INTERRUPTIONS = (
    Verb.STOP,
    Verb.SHUT_DOWN,
    Verb.ABORT,
    Verb.PAUSE,
    Verb.HIBERNATE,
    Verb.UNMOUNT,
    Verb.BLOCK,
    Verb.DISABLE,
)
_DISRUPTIVE_UNITS = (NETWORKING, "lxc")
"""The start of these does not bring back what their stop took down: the ports of guests, and all containers."""
_LOST_BY_ANY_RESTART = ("guest-ports-left-bridge", "guest-ports-attached-again")
"""A restart of the network causes these whatever was edited before it."""
_SETTLING_US = 10 * MINUTE
"""A guest that starts with a harmful setting can take this long to fail."""
NOTICED_US = 90 * SECOND
"""What was interrupted is missed within this time. A watchdog takes a minute."""
_IMMEDIATE_US = 10 * SECOND
"""If a failure follows the stop of something that it needs within this time, that is no coincidence."""
_LONGEST_DELAY_US = 30 * DAY
_VOLUME = LazyPattern(r" [a-zA-Z][\w.-]*:\w")


class Trigger(NamedTuple):
    """An action that set off the first fault. Unless it is certain, only the order of events points to it."""

    action: Action
    is_certain: bool = False
    is_interruption: bool = False
    """Whether it stopped something that was needed, so that it says more than the errors that followed."""
    applied_by: Action | None = None
    """The reload with which an edit of the network configuration took effect."""


class Origin(NamedTuple):
    """What people did to the thing that failed first: the trigger, the edit that repaired it, and the relevant changes."""

    trigger: Trigger | None
    correction: Action | None
    changes: Sequence[CandidateChange]


def find_origin(
    index: CaseIndex, root: Finding, response: IncidentResponse | None, candidates: Sequence[CandidateChange]
) -> Origin:
    """Return the origin of a first fault. Of a setting and an action that both explain it, the later one is the trigger."""
    failed = failure_time(root) or (response.milestones.first_sign if response else index.end)
    if failed is None or (response is None and not is_failure(root)):
        return Origin(None, None, candidates)
    search = _TriggerSearch(index, root, failed.us)
    candidates = [known for known in candidates if not search.is_bystander(known)]
    correction, undone = search.find_correction(response)
    trigger = _choose_trigger([*search.find_explanations(), *undone], root)
    causes = (known for known in candidates if known.role is ChangeRole.CAUSE and known.failure.id == root.id)
    cause = next(causes, None)
    if cause and not _supersedes(trigger, cause):
        return Origin(search.find_command_behind(cause), correction, candidates)
    if trigger is None:
        return Origin(None, correction, candidates)
    return Origin(trigger, correction, _with_trigger(_corrected_first(candidates, correction), root, trigger.action))


def _choose_trigger(found: Sequence[Trigger], root: Finding) -> Trigger | None:
    """Return the last of the most certain triggers. A restart of the network gives way to the edit that it applied."""
    last = max(found, key=lambda one: (one.is_certain, one.action.at.us), default=None)
    if last is None or root.rule in _LOST_BY_ANY_RESTART:
        return last
    action = last.action
    if action.verb is not Verb.RESTART or action.resource != Resource(ResourceKind.SERVICE, NETWORKING, action.node):
        return last
    edits = (other for other in found if other.action.node == action.node and is_network_edit(other.action))
    return next(edits, last)


def _corrected_first(candidates: Sequence[CandidateChange], correction: Action | None) -> list[CandidateChange]:
    """Return the changes with those first that the repair corrected. One update can set several options."""
    options = correction.options if correction else ()
    return sorted(candidates, key=lambda known: known.change.key not in options)


def _supersedes(trigger: Trigger | None, cause: CandidateChange) -> bool:
    return trigger is not None and trigger.is_certain and trigger.action.at.us > cause.at.us + SECOND


def _with_trigger(candidates: Sequence[CandidateChange], root: Finding, action: Action) -> list[CandidateChange]:
    """Return the trigger as the cause, which clears the mere candidates and any other change behind the first fault."""
    change = _change_of(action, [known.change for known in candidates])
    certain = (known for known in candidates if known.role is not ChangeRole.CANDIDATE)
    others = (known for known in certain if known.role is ChangeRole.KEEPS_DOWN or known.failure.id != root.id)
    return [CandidateChange(action.at, change, root, ChangeRole.CAUSE), *others]


class _TriggerSearch:
    """Searches the actions that bear on one fault and came before it."""

    def __init__(self, index: CaseIndex, root: Finding, failed_us: int) -> None:
        self._index = index
        self._root = root
        self._failed_us = failed_us
        self._test = RelevanceTest([root], index.case.history)

    def is_bystander(self, candidate: CandidateChange) -> bool:
        """Return whether a mere candidate for this fault is the work on a guest that does not bear on it."""
        change = candidate.change
        if candidate.role is not ChangeRole.CANDIDATE or candidate.failure.id != self._root.id or not change.guest:
            return False
        guest = Resource(ResourceKind.GUEST, change.guest)
        recent = self._index.actions.on_resource(guest, candidate.at.us - MINUTE, candidate.at.us + SECOND)
        own = [action for action in recent if not set(action.evidence).isdisjoint(change.evidence)]
        return bool(own) and not any(map(self._test.relevance_of, own))

    def find_explanations(self) -> Iterator[Trigger]:
        """Yield the last action on each resource, if it accounts for the failure."""
        own = [Resource(ResourceKind.GUEST, guest) for guest in self._root.guests[:1]] + self._test.failed[:3]
        own += self._test.owners_of_volumes
        search = ChangeSearch(
            self._index, self._test, own, self._failed_us - _LONGEST_DELAY_US, self._failed_us + SECOND
        )
        for action, relevance in search.find_last_of_each():
            if not _is_only_cron_line(action):
                yield from self._as_trigger(action, relevance)
        yield from self._find_cron_triggers(own)
        if self._test.has_lost_connection:
            edits = search.find_applied_network_edits(self._failed_us - NOTICED_US)
            yield from (Trigger(edit, applied_by=reload) for edit, reload in edits)

    def _find_cron_triggers(self, own: Sequence[Resource]) -> Iterator[Trigger]:
        """Yield the commands of cron that would be triggers if a person had typed them, except for harmless habits."""
        recent = self._index.actions.around_resources(own, self._failed_us - NOTICED_US, self._failed_us + SECOND)
        for action in (action for action in recent if action.actor == CRON_JOB and action.command):
            relevance = self._test.relevance_of(replace(action, actor=""))
            if relevance >= Relevance.NEEDED and not self._has_run_without_effect(action):
                yield from self._as_trigger(action, relevance)

    def _has_run_without_effect(self, action: Action) -> bool:
        """Return whether an earlier run of a command on its node was not followed by a failure of this kind."""
        # A command that runs every minute precedes any failure, so only a run before that period can be compared.
        earlier = self._index.actions.on_resource(action.resource, 0, self._failed_us - NOTICED_US - 1)
        runs = [run for run in earlier if (run.command, run.node) == (action.command, action.node)]
        if not runs:
            return False
        run_us = runs[-1].at.us
        following = self._index.dated_findings.touching(run_us, run_us + NOTICED_US)
        return not any(finding.rule == self._root.rule for finding in following)

    def _as_trigger(self, action: Action, relevance: Relevance) -> Iterator[Trigger]:
        is_untried = not self._has_started_since(action)
        if self._test.has_closed_firewall(action) or (is_untried and self._has_taken_away(action)):
            yield Trigger(action, is_certain=True)
        elif self._has_interrupted(action, relevance):
            is_immediate = self._failed_us - action.at.us <= _IMMEDIATE_US
            is_certain = relevance is Relevance.DIRECT or self._is_subject(action) or is_immediate
            yield Trigger(action, is_certain, is_interruption=relevance is Relevance.NEEDED)
        elif (is_untried and action.verb in _EDITS and self._is_edit_in_error(action)) or (
            is_untried and action.is_deletion and is_failed_start(self._root) and self._test.is_named(action)
        ):
            yield Trigger(action)

    def _is_edit_in_error(self, edit: Action) -> bool:
        """Return whether the errors name the file or the value of an edit, or a storage that it had just reconfigured."""
        if self._root.class_ == "service_failure" and self._has_broken_service(edit):
            return True
        if is_failed_start(self._root) and self._test.has_value_in_error(edit):
            return True
        is_of_storage = edit.resource is not None and edit.resource.kind is ResourceKind.STORAGE
        is_of_content = edit.verb is Verb.REMOVE and bool(edit.part)
        is_reconfigured = is_of_storage and not is_of_content
        is_recent = self._failed_us - edit.at.us <= _SETTLING_US
        return is_reconfigured and is_recent and self._test.is_in_error(edit) and not self._test.is_short_of_space

    def _has_broken_service(self, edit: Action) -> bool:
        """Return whether the errors of a service point to an edited file or package, and it has not started since."""
        units = (unit for unit in self._test.failed if unit.kind is ResourceKind.SERVICE)
        services = (Capability(Aspect.SERVICE, unit.name, unit.node) for unit in units)
        starts = filter(None, (self._index.outages.first_success(service, edit.at.us) for service in services))
        is_named = self._test.names_broken_file(edit) or self._test.explains_missing_module(edit)
        return is_named and all(start.at.us > self._failed_us - NOTICED_US for start in starts)

    def _has_started_since(self, action: Action) -> bool:
        """Return whether a guest of the failure has started since an action. That says nothing about its replica."""
        guests = () if self._root.jobs else self._root.guests
        starts_us = (us for guest in guests for us in self._index.case.history.guest_starts_us.get(guest, ()))
        return any(action.at.us < us < self._failed_us - SECOND for us in starts_us)

    def _has_taken_away(self, action: Action) -> bool:
        """Return whether an action removed or disabled what the error misses. A full storage misses nothing."""
        test = self._test
        if action.resource is None or test.is_short_of_space:
            return False
        if action.guest:
            return test.has_deleted_named_volume(action)
        if action.verb is Verb.DISABLE:
            return test.says("disabled", "masked") and (test.is_named(action) or test.is_in_error(action))
        is_denied = action.command.startswith(("chmod ", "chown ")) and test.says("denied", "executable")
        # pvestatd mounts a share again within seconds.
        is_unmounted = action.verb is Verb.UNMOUNT and action.resource.kind is not ResourceKind.STORAGE
        # A boot mounts a directory again, or fails to do so for another reason.
        is_unmounted &= len(self._index.node_series(action.node).boots.touching(action.at.us, self._failed_us)) <= 1
        is_removed = action.verb in _REMOVALS and not action.part
        if is_removed and self._is_of_current_snapshot(action):
            return True
        return (is_removed or is_denied or is_unmounted) and test.is_in_error(action)

    def _is_of_current_snapshot(self, action: Action) -> bool:
        """Return whether an action is on the snapshot that the failure names, and not on an older one of that name."""
        if not self._test.is_of_named_snapshot(action):
            return False
        # A task that had already begun ran the command itself.
        first_us = action.at.us + SECOND
        # The index leaves out new snapshots, because they are routine.
        own = (other for other in self._index.case.history.actions if other.guest in self._root.guests)
        work = [later for later in own if later.is_of_snapshot and first_us <= later.at.us <= self._failed_us]
        return bool(work) and not any(later.verb is Verb.CREATE for later in work)

    def _has_interrupted(self, action: Action, relevance: Relevance) -> bool:
        """Return whether an action stopped something that was missed at once. A bare stop is the failure itself."""
        resource = action.resource
        if resource is None or resource.kind is ResourceKind.NODE or self._failed_us - action.at.us > NOTICED_US:
            return False
        if relevance is Relevance.DIRECT or self._is_subject(action):
            return action.verb in _INTERRUPTIONS and (bool(action.command) or bool(action.author))
        is_disruptive_restart = action.verb is Verb.RESTART and resource.name in _DISRUPTIVE_UNITS
        is_own_node = action.node in self._test.nodes or resource.kind is not ResourceKind.SERVICE
        return is_own_node and (is_disruptive_restart or (action.verb in _INTERRUPTIONS and bool(action.command)))

    def _is_subject(self, action: Action) -> bool:
        return str(action.resource) == self._root.subject

    def find_correction(self, response: IncidentResponse | None) -> tuple[Action | None, list[Trigger]]:
        """Return the edit among the fixes, and the earlier one that it undid. Of several, one must undo one."""
        steps = response.actions if response and self._root.start else ()
        credited = (judged.action for judged in steps if judged.is_final_change and judged.result.is_credited)
        edits = filter(self._is_later_edit, credited)
        fixes = [edit for edit in edits if self._test.relevance_of(edit) >= Relevance.NEEDED and not edit.is_deletion]
        for fix in reversed(fixes):
            undone = self._find_undone(fix)
            if undone and not (is_failed_start(self._root) and self._has_started_since(undone)):
                return fix, [Trigger(undone)]
        is_unambiguous = len({(fix.resource, fix.part) for fix in fixes}) == 1
        return fixes[-1] if is_unambiguous else None, []

    def _is_later_edit(self, action: Action) -> bool:
        """Return False for an edit during an earlier failure of the incident, which cannot have corrected this one."""
        return _is_edit(action) and action.at.us >= self._failed_us

    def _find_undone(self, fix: Action) -> Action | None:
        """Return the last edit of the same thing before the failure, unless that thing has worked since."""
        settling_us = 0 if self._root.class_ == "task_failure" else _SETTLING_US
        failed_us = self._root.start.us if self._root.start else self._failed_us
        for action in reversed(
            self._index.actions.on_resource(fix.resource, 0 if fix.guest else failed_us - DAY, failed_us)
        ):
            has_worked = action.verb in (Verb.START, Verb.REBOOT) and action.has_succeeded
            if has_worked and failed_us - action.at.us > settling_us:
                return None
            if _edits_same_part(action, fix) and self._test.relevance_of(action) and self._can_be_blamed(action):
                is_same_value = bool(fix.detail) and action.detail == fix.detail
                # The API attaches only a volume that exists, so it was lost afterward.
                return None if is_same_value or (fix.guest and _VOLUME.search(action.detail)) else action
        return None

    def _can_be_blamed(self, edit: Action) -> bool:
        """Return False for an edit of unknown content, unless a running guest failed with it. A chore comes first too."""
        if not edit.has_unknown_content:
            return True
        is_of_task = self._root.class_ == "task_failure" or is_failed_start(self._root)
        return not is_of_task and self._failed_us - edit.at.us <= NOTICED_US

    def find_command_behind(self, cause: CandidateChange) -> Trigger | None:
        """Return the sudo command that made a change. Proxmox VE logs it as root@pam, or only saves the file."""
        change = cause.change
        guests = [Resource(ResourceKind.GUEST, change.guest)] if change.guest else []
        for action in self._index.actions.around_resources(guests, cause.at.us - MINUTE, cause.at.us + SECOND):
            is_same = action.change == change or not set(change.evidence).isdisjoint(action.evidence)
            if is_same and action.command and action.trace is ActionTrace.REQUEST:
                return Trigger(action, is_certain=cause.need is None or cause.need.basis != "suspected")
        return None


def _is_only_cron_line(action: Action) -> bool:
    """Return whether cron started a command, and no later trace shows its result."""
    return action.actor == CRON_JOB and action.trace is ActionTrace.REQUEST and action.end is None


def _edits_same_part(action: Action, fix: Action) -> bool:
    """Return whether an action edited what a later one did, possibly together with other options."""
    return action.verb in _EDITS and (action.part == fix.part or not set(action.options).isdisjoint(fix.options))


def _is_edit(action: Action) -> bool:
    """Return whether an action changed a setting or a file, as opposed to a task or command that deleted data."""
    is_logged_edit = bool(action.part) and action.has_succeeded is None and action.trace >= ActionTrace.TASK
    is_removed_option = action.verb is Verb.REMOVE and (is_logged_edit or bool(action.options))
    return action.verb in (Verb.CHANGE, Verb.SET, Verb.ENABLE) or is_removed_option


def _change_of(action: Action, known: Sequence[Change]) -> Change:
    """Return the record of a trigger. It is a new one if only the action shows the change or its author."""
    is_recorded = (
        change
        for change in known
        if not set(change.evidence).isdisjoint(action.evidence) or (change.key and change.at == action.at)
    )
    recorded = next(is_recorded, action.change)
    if recorded and (recorded.actor or not action.author):
        return recorded
    subject = f"{action.resource.kind}:{action.resource.name}" if action.resource else ""
    change = Change(action.at, action.node, describe_edit(action), "config", action.evidence)
    return replace(change, guest=action.guest, subject=subject, actor=action.author or None)
