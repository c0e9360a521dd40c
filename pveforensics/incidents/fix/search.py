"""Finds the steps that removed a fault.

For each subject, the first of these that applies decides:

1. A change addressed what the error names, or the recovery was impossible without it.
2. An edit can bear on the failure, and nothing else explains the recovery.
3. A stopped unit that the subject needs was started.
"""

from collections.abc import Container, Iterator, Sequence
from itertools import product
from typing import NamedTuple

from pveforensics.common.grouping import group_by_key
from pveforensics.history.actions.network_edits import is_network_edit
from pveforensics.history.actions.resources import CONFIGURATION
from pveforensics.incidents.action_results import RESTARTS, STARTUP_US, STOPS, JudgedAction, is_change, tries_again
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.causes.prerequisites import PARTS
from pveforensics.incidents.disruptions import ROUNDING_US, Disruption
from pveforensics.incidents.failures import is_failed_start, runs_twice
from pveforensics.incidents.option_effects import EditFit, fit_of_options, is_against_error, is_made_by
from pveforensics.incidents.recoveries import RecoveryKind, RecoveryStep
from pveforensics.incidents.relevance import Relevance, RelevanceTest, belongs_to
from pveforensics.model import Change
from pveforensics.model.actions import Action, ActionTrace, Verb
from pveforensics.model.dependencies import Resource, ResourceKind
from pveforensics.model.outages import Aspect, Capability
from pveforensics.model.response import ActionResult
from pveforensics.timebase import MINUTE, Meaning

NOTICED_US = MINUTE
"""What an edit repairs works again within this time. NFS, the slowest, retries once a minute."""
_NO_EDITS = (Verb.PAUSE, Verb.HIBERNATE, Verb.BLOCK, Verb.UNMOUNT, Verb.UNLOCK)
"""These repair nothing that the error does not name."""
_ASPECTS_OF_STORAGES = (Aspect.STORAGE, Aspect.IO)
_NETWORK_PARTS = ("network", "nic", "sdn", "firewall")
_CLUSTER_PARTS = (*_NETWORK_PARTS, "cluster", "cluster_key")
_PARTS_OF_CONNECTIONS = {
    RecoveryKind.UPLINK: _NETWORK_PARTS,
    RecoveryKind.LINK: _CLUSTER_PARTS,
    RecoveryKind.QDEVICE: _CLUSTER_PARTS,
}
"""Only an edit of these parts can bring each connection back."""


class Credit(NamedTuple):
    """An action that prepared the recovery of a subject."""

    action: Action
    fit: EditFit
    subject: Disruption


class CreditSearch:
    """Tests the changes of one incident against everything that recovered in it."""

    def __init__(
        self, index: CaseIndex, steps: Sequence[JudgedAction], recoveries: Sequence[RecoveryStep], test: RelevanceTest
    ) -> None:
        self._index = index
        self._steps = sorted(steps, key=lambda step: step.action.at.us)
        self._recoveries = recoveries
        self._failures = test.failures
        self._test = test
        self._by_subject = group_by_key((step.disruption, step) for step in self._steps)
        self._needed = [step.action for step in self._steps if step.relevance >= Relevance.NEEDED]
        stops = (step.action for step in self._steps if step.action.verb in STOPS and step.action.guest)
        victims = {subject.guest for subject in self._by_subject}
        self._named_stops = [stop for stop in stops if stop.guest not in victims and test.names_guest(stop.guest)]
        self._returns = [step for step in steps if step.result is ActionResult.ENDED and not step.action.guest]
        self._ended_units = {step.action for step in self._returns}

    def find_all(self) -> Iterator[Credit]:
        """Yield the fixes of each subject."""
        proven = [Credit(step.action, EditFit.CLOSE, step.disruption) for step in self._steps if self._is_proven(step)]
        yield from proven
        repaired = {credit.subject for credit in proven}
        for subject, own in self._by_subject.items():
            if subject.is_side_effect:
                continue
            changes = [step.action for step in own if step.is_final_change]
            if subject in repaired:
                yield from self._choose([change for change in changes if self._undoes_edit(change, subject)], subject)
            else:
                edits = list(self._choose([*changes, *self._stops_of_rivals(subject)], subject))
                yield from edits or self._find_started_units(subject)
        # An uplink or a full storage can have a row without being a subject of any step.
        for back in self._recoveries:
            if back.disruption not in self._by_subject:
                yield from self._find_for_row(back.disruption, {credit.action for credit in proven})

    def _is_proven(self, step: JudgedAction) -> bool:
        if not step.is_final_change or step.result is ActionResult.ENDED:
            return False
        if step.is_indispensable:
            return True
        change = step.action
        # Only a storage is mounted again automatically. Any other unmount merely makes way for the fix.
        if change.verb is Verb.UNMOUNT and change.resource and change.resource.kind is ResourceKind.PATH:
            return False
        return self._test.addresses_error(change) and not self._is_against_error(change)

    def _is_against_error(self, change: Action) -> bool:
        """Return whether the values of a guest's edit show that it cannot have removed the error."""
        if not change.guest:
            return False
        return is_against_error(_options_of(change), self._settings_changed_by(change), self._failures, change.guest)

    def _settings_changed_by(self, edit: Action) -> list[Change]:
        own = (change for change in self._index.case.history.changes if change.guest == edit.guest and change.key)
        return [change for change in own if is_made_by(change, edit)]

    def _undoes_edit(self, change: Action, subject: Disruption) -> bool:
        """Return whether a file was put back whose last edit before an outage can still have been untested.

        An edit takes effect with the next boot at the latest, so one with which the node has come up did no harm.
        """
        if not change.is_reversal:
            return False
        earlier = self._index.actions.on_resource(change.resource, 0, subject.start_us + ROUNDING_US)
        edit = next(filter(is_change, reversed(earlier)), None)
        if edit is None or edit.is_reversal:
            return False
        return not self._index.returns_of(edit.node).any_between(edit.at.us, subject.start_us - STARTUP_US)

    def _find_started_units(self, subject: Disruption) -> Iterator[Credit]:
        """Yield the last start of a unit that a subject needs, if the subject came back after that."""
        needed = (step.action for step in self._by_subject[subject] if step.relevance is Relevance.NEEDED)
        starts = [action for action in needed if _is_start_of_unit(action) and action not in self._ended_units]
        for start in starts[-1:]:
            has_failed_since = self._last_refusal_us(subject) > start.at.us
            if not has_failed_since and self._has_led_to_recovery(start, subject):
                is_immediate = abs(subject.end_us - start.last_us) <= ROUNDING_US
                yield Credit(start, EditFit.CLOSE if is_immediate else EditFit.OPEN, subject)

    def _find_for_row(self, subject: Disruption, proven: Container[Action]) -> Iterator[Credit]:
        needed = (step.action for step in self._steps if step.relevance >= Relevance.NEEDED and not step.action.guest)
        edits = [action for action in needed if is_change(action) and action.at.us <= subject.end_us]
        if not any(edit in proven for edit in edits):
            yield from self._choose(edits, subject)

    def _stops_of_rivals(self, subject: Disruption) -> Iterator[Action]:
        """Yield the stops of other guests that the errors name, such as one with the same address or device."""
        since_us = max(self._last_refusal_us(subject), subject.start_us)
        for stop in self._named_stops if subject.guest else ():
            if stop.guest != subject.guest and since_us < stop.at.us <= subject.end_us:
                yield stop

    def _choose(self, changes: Sequence[Action], subject: Disruption) -> Iterator[Credit]:
        """Yield the changes that fit the failure closely and were still in effect, or else the last that can bear on it."""
        rated = (Credit(change, self._fit_of(change, subject), subject) for change in changes)
        fixes = [fix for fix in rated if fix.fit and self._has_led_to_recovery(fix.action, subject)]
        close = {(fix.action.resource, fix.action.part): fix for fix in fixes if fix.fit is EditFit.CLOSE}
        # One command can change several files.
        yield from close.values() or (fix for fix in fixes if fix.action.at == fixes[-1].action.at)

    def _fit_of(self, change: Action, subject: Disruption) -> EditFit:
        if change.verb in _NO_EDITS or change.has_succeeded is False:
            return EditFit.NONE
        if change.at.us <= subject.start_us + ROUNDING_US:
            return EditFit.NONE  # It belongs to the fault.
        if change.verb in STOPS or self._undoes_edit(change, subject):
            return EditFit.CLOSE
        if change.resource != subject.resource or not change.guest:
            return EditFit.NONE if self._misses_failed_mounts(change) else EditFit.OPEN
        return self._fit_of_guest_edit(change, subject)

    def _misses_failed_mounts(self, change: Action) -> bool:
        """Return whether only its time shows an edit of fstab, which has no entry for the storages that failed."""
        fstab = Resource(ResourceKind.FILE, "/etc/fstab", change.node)
        if change.trace is not ActionTrace.FILE_TIME or change.resource != fstab:
            return False
        dependencies = self._index.case.history.dependencies
        names = {name for failure in self._failures for name in failure.storages}
        needs = (dependencies.needs_of(Resource(ResourceKind.STORAGE, name, change.node)) for name in names)
        mounts = [need for below in needs for need in below if need.kind is ResourceKind.MOUNT]
        return bool(mounts) and not any(dependencies.state_of(mount).is_in_fstab for mount in mounts)

    def _fit_of_guest_edit(self, change: Action, subject: Disruption) -> EditFit:
        if _is_move_of_guest(change):
            has_doubled = any(change.guest in failure.guests for failure in filter(runs_twice, self._failures))
            return EditFit.NONE if has_doubled else EditFit.CLOSE
        if self._is_against_error(change):
            return EditFit.NONE
        if options := _options_of(change):
            return fit_of_options(options, self._failures, subject)
        if change.is_of_snapshot and self._was_only_left_stopped(subject):
            return EditFit.NONE
        if change.verb is not Verb.CHANGE:
            return EditFit.CLOSE if change.verb in (Verb.RESTORE, Verb.ATTACH) else EditFit.OPEN
        can_matter = self._test.can_rest_on_option(change.guest)
        return fit_of_options((), self._failures, subject) if can_matter else EditFit.NONE

    def _was_only_left_stopped(self, subject: Disruption) -> bool:
        """Return whether a guest was down after a failed task, and nothing had refused its start."""
        have_only_tasks_failed = all(failure.class_ == "task_failure" for failure in self._failures)
        return have_only_tasks_failed and not subject.is_of_job and not self._last_refusal_us(subject)

    def _has_led_to_recovery(self, edit: Action, subject: Disruption) -> bool:
        """Return whether the subject came back after an edit, and no other recovery explains that."""
        later = (use for use in self._uses_of(subject) if use.action.at.us >= edit.at.us)
        ending = next((use for use in later if use.result is ActionResult.ENDED), None)
        if _is_move_of_guest(edit):
            return ending is not None  # It could not have started there otherwise.
        has_recovered = not self._was_due_anyway(ending, edit) if ending else self._ends_with(edit, subject)
        return has_recovered and not self._is_explained_otherwise(edit, subject)

    def _was_due_anyway(self, ending: JudgedAction, edit: Action) -> bool:
        """Return whether HA or a boot brought something back at the first try, and no reboot had applied the edit."""
        is_first_try = not (self._last_refusal_us(ending.disruption) or self._repeats_failed_start(ending.action))
        return is_first_try and not ending.is_by_person and self._applied_by(edit).verb is not Verb.REBOOT

    def _repeats_failed_start(self, start: Action) -> bool:
        """Return whether a job or a tool started a guest whose failure is a refused start, which is not a step itself."""
        refused = {guest for failure in filter(is_failed_start, self._failures) for guest in failure.guests}
        return start.guest in refused and start.trace is ActionTrace.TASK and not start.is_of_system

    def _is_explained_otherwise(self, edit: Action, subject: Disruption) -> bool:
        """Return whether another recovery accounts for the end of an outage."""
        if not subject.guest:
            return self._has_other_recovery(edit, edit.at.us, subject.end_us)
        # A guest stays down until it is started, so an earlier recovery can have been all that it needed.
        since_us = max(self._last_refusal_us(subject), subject.start_us, subject.last_failure_us)
        if edit.resource == subject.resource and self._has_storage_returned(since_us, subject.end_us):
            return True
        return self._has_other_recovery(edit, since_us, subject.end_us)

    def _uses_of(self, subject: Disruption) -> list[JudgedAction]:
        return [step for step in self._by_subject.get(subject, ()) if tries_again(step.action, subject)]

    def _last_refusal_us(self, subject: Disruption) -> int:
        """Return when an attempt to bring a subject back last failed, or 0."""
        return max((use.action.at.us for use in self._uses_of(subject) if use.action.has_succeeded is False), default=0)

    def _ends_with(self, edit: Action, subject: Disruption) -> bool:
        """Return whether an outage without a step that ended it was over as soon as an edit could take effect."""
        if subject.end is None:
            return False
        if subject.is_of_job:
            return subject.end.meaning is not Meaning.OUTPUT  # The next run is its next use.
        own = (step.action for step in self._by_subject.get(subject, ()))
        if subject.is_cut_off and any(action.verb is Verb.START and action.at >= edit.at for action in own):
            return False  # A second instance took over.
        if subject.is_lasting or subject.last_failure_us == subject.start_us:
            return subject.end_us <= self._due_us(edit)
        # The end of mere errors is dated by a later use, so they must have stopped with the edit.
        return edit.at.us - NOTICED_US <= subject.last_failure_us <= self._due_us(edit)

    def _has_other_recovery(self, edit: Action, since_us: int, until_us: int) -> bool:
        """Return whether something came back in a period that the edit cannot have brought back."""
        for back in self._recoveries:
            if since_us <= back.at.us <= until_us + ROUNDING_US and not self._has_brought_back(edit, back):
                return True
        returns = (step.action for step in self._returns if since_us <= step.action.at.us <= until_us)
        return any(not _can_have_enabled(edit, action) for action in returns)

    def _has_storage_returned(self, since_us: int, until_us: int) -> bool:
        """Return whether a storage in the errors came back in a period, even if that is another incident."""
        storages = self._test.quoted_names.union(name for failure in self._failures for name in failure.storages)
        lost = (
            Capability(aspect, *key) for key in product(storages, self._test.nodes) for aspect in _ASPECTS_OF_STORAGES
        )
        outages = filter(None, (self._index.outages.latest(capability, until_us) for capability in lost))
        return any(outage.restored_at and since_us <= outage.restored_at.us <= until_us for outage in outages)

    def _has_brought_back(self, edit: Action, back: RecoveryStep) -> bool:
        if back.kind is RecoveryKind.NODE or not edit.at.us - ROUNDING_US <= back.at.us <= self._due_us(edit):
            return False
        if edit.guest:
            return edit.has_freed_space and back.kind in (RecoveryKind.SPACE, RecoveryKind.WRITES)
        parts = _PARTS_OF_CONNECTIONS.get(back.kind)
        if parts is None or is_network_edit(edit):
            return True
        return edit.resource is not None and any(belongs_to(PARTS[name], edit.resource) for name in parts)

    def _due_us(self, edit: Action) -> int:
        """Return by when the effect of an edit has shown."""
        applied = self._applied_by(edit)
        return applied.last_us + (STARTUP_US if applied.verb in (Verb.REBOOT, Verb.BOOT) else NOTICED_US)

    def _applied_by(self, edit: Action) -> Action:
        """Return the next restart of a node or service that was needed, or else the edit itself."""
        restarts = (action for action in self._needed if action.verb in RESTARTS and not action.guest)
        return next((restart for restart in restarts if restart.at >= edit.at), edit)


def _can_have_enabled(edit: Action, success: Action) -> bool:
    """Return whether a service or a storage can owe its return to an edit. A boot and forced quorum need none."""
    return not edit.guest and edit.at <= success.at and success.verb not in (Verb.BOOT, Verb.FORCE)


def _is_start_of_unit(action: Action) -> bool:
    """Return whether somebody started a unit that can bring something back. A stopped firewall blocks nothing."""
    unit = action.resource
    if unit is None or unit.kind is not ResourceKind.SERVICE or belongs_to(PARTS["firewall"], unit):
        return False
    return action.verb is Verb.START and action.has_succeeded is True and not action.is_automatic


def _is_move_of_guest(action: Action) -> bool:
    return action.verb is Verb.MOVE and action.part == CONFIGURATION


def _options_of(edit: Action) -> Sequence[str]:
    """Return the options of a guest that an edit is known to have changed."""
    return edit.options or ([edit.change.key] if edit.change and edit.change.key else [])
