"""The guests that an edit of an HA rule or group concerns."""

from msgspec.structs import replace

from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model.actions import Action
from pveforensics.model.dependencies import ResourceKind
from pveforensics.setup.dated import setup_of


def with_guests_of_rule(view: TimelineIndex, edit: Action) -> Action:
    """Return an edit with the guests of its rule as operands. The access log has only the name of that rule."""
    rule = edit.resource
    if rule is None or rule.kind not in (ResourceKind.HA_RULE, ResourceKind.HA_GROUP) or edit.operands:
        return edit
    setup = setup_of(view)
    constraints = ((guest, setup.ha_constraints(guest, edit.at).value) for guest in setup.guest_ids)
    bound = (guest for guest, own in constraints if own and own.affinity and own.affinity.id == rule.name)
    return replace(edit, operands=tuple(sorted(bound)))
