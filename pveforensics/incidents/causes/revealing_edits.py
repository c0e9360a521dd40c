"""Reads the cause of a failure from its repair: what was edited just before the first success had been wrong."""

from collections.abc import Sequence
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.incidents.action_reach import ActionReach
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.causes.candidate_changes import CandidateChange
from pveforensics.incidents.response import IncidentResponse
from pveforensics.model import Change, Finding
from pveforensics.model.action_wording import describe_edit
from pveforensics.model.actions import Action, Verb
from pveforensics.model.changes import ChangeRole
from pveforensics.model.dependencies import ResourceKind
from pveforensics.timebase import DAY, MINUTE

_EDITS = (Verb.CHANGE, Verb.SET, Verb.REMOVE)
_SETTLING_US = 10 * MINUTE
"""A guest that starts with a harmful setting can take this long to fail."""
_VOLUME = LazyPattern(r" [a-zA-Z][\w.-]*:\w")


class RevealingEdit(NamedTuple):
    """The edit that preceded the first success, and the earlier edit of the same thing if that is known."""

    fix: Action
    origin: Action | None = None


def find_revealing_edit(index: CaseIndex, root: Finding, response: IncidentResponse | None) -> RevealingEdit | None:
    """Return the edit that repaired the first fault of an incident. Of several, one must undo an earlier edit."""
    if response is None or root.start is None:
        return None
    reach = ActionReach([root], index.case.history)
    credited = (judged.action for judged in response.actions if judged.result.is_credited)
    fixes = [action for action in filter(_is_edit, credited) if (_is_of_guest(root, action) or reach.touches(action))]
    for fix in reversed(fixes):
        if origin := _find_origin(index, fix, root.start.us, 0 if root.class_ == "task_failure" else _SETTLING_US):
            return RevealingEdit(fix, origin)
    return RevealingEdit(fixes[-1]) if len({(fix.resource, fix.part) for fix in fixes}) == 1 else None


def _is_edit(action: Action) -> bool:
    """Return whether an action changed a setting or a file, as opposed to a task or command that deleted data."""
    is_removed_option = action.verb is Verb.REMOVE and action.has_succeeded is None and not action.command
    return action.verb in (Verb.CHANGE, Verb.SET) or (is_removed_option and bool(action.part))


def _is_of_guest(root: Finding, action: Action) -> bool:
    """Return whether the guest itself failed. The guests of other faults are only their victims."""
    is_own_failure = root.class_ == "task_failure" or root.subject.startswith(ResourceKind.GUEST)
    return is_own_failure and action.guest in root.guests


def _find_origin(index: CaseIndex, fix: Action, failed_us: int, settling_us: int) -> Action | None:
    """Return the last edit of the same thing before the failure, unless that thing has worked since."""
    earlier = index.actions.on_resource(fix.resource, 0 if fix.guest else failed_us - DAY, failed_us)
    for action in reversed(earlier):
        has_worked = action.verb in (Verb.START, Verb.REBOOT) and action.has_succeeded
        if has_worked and failed_us - action.at.us > settling_us:
            return None
        if action.verb in _EDITS and action.part == fix.part:
            is_same_value = bool(fix.detail) and action.detail == fix.detail
            # The API attaches only a volume that exists, so it was lost afterward.
            return None if is_same_value or (fix.guest and _VOLUME.search(action.detail)) else action
    return None


def confirm_changes(
    candidates: Sequence[CandidateChange], root: Finding, edit: RevealingEdit | None
) -> Sequence[CandidateChange]:
    """Return the relevant changes of an incident. One that the repair undid is its cause, and clears the others."""
    if edit is None or edit.origin is None or any(known.role is ChangeRole.CAUSE for known in candidates):
        return candidates
    change = _change_of(edit.origin, [known.change for known in candidates])
    others = (known for known in candidates if known.role is ChangeRole.KEEPS_DOWN)
    return [CandidateChange(edit.origin.at, change, root, ChangeRole.CAUSE), *others]


def _change_of(origin: Action, known: Sequence[Change]) -> Change:
    """Return the record of an edit. It is a new one if only the action shows the edit or its author."""
    recorded = next((change for change in known if change.key and change.at == origin.at), origin.change)
    author = None if origin.login else origin.actor or None
    if recorded and (recorded.actor or not author):
        return recorded
    subject = f"{origin.resource.kind}:{origin.resource.name}" if origin.resource else ""
    change = Change(origin.at, origin.node, describe_edit(origin), "config", origin.evidence)
    return replace(change, guest=origin.guest, subject=subject, actor=author)
