"""Marks the edits that let a guest start by giving up what it lacked. The fault of its node remains."""

from collections.abc import Sequence

from msgspec.structs import replace

from pveforensics.history.actions.id_maps import ID_MAP, REFUSED_ID_MAP
from pveforensics.incidents.action_results import JudgedAction
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.option_effects import ids_of_errors, is_made_by
from pveforensics.model import Finding
from pveforensics.model.actions import Action, Verb


def mark_workaround(index: CaseIndex, failures: Sequence[Finding], step: JudgedAction) -> JudgedAction:
    """Return a step as a workaround if it disabled KVM or removed an ID map after that had been refused."""
    edit = step.action
    if not (step.is_final_change and edit.guest):
        return step
    errors = ids_of_errors([failure for failure in failures if edit.guest in failure.guests])
    has_given_up_kvm = "kvm-off" in errors and _has_disabled_kvm(index, edit)
    has_given_up_map = REFUSED_ID_MAP in errors and edit.verb is Verb.REMOVE and ID_MAP in edit.options
    return replace(step, is_workaround=has_given_up_kvm or has_given_up_map)


def _has_disabled_kvm(index: CaseIndex, edit: Action) -> bool:
    own = (change for change in index.case.history.changes if (change.guest, change.key) == (edit.guest, "kvm"))
    return any(change.new == "0" and is_made_by(change, edit) for change in own)
