"""The one search for what was done to something in a period, with or without a finding about it.

A scope says what an action must touch. Triggers, leads, tickets and all-clears differ only in their scope, in their
period, and in what they may conclude.
"""

from collections.abc import Iterator, Sequence
from typing import NamedTuple, Protocol

from pveforensics.common.grouping import group_by_key
from pveforensics.history.actions.network_edits import (
    acts_at_once,
    edits_interfaces,
    is_network_edit,
    lifts_block,
    reads_interfaces,
)
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.causes.prerequisites import PARTS
from pveforensics.incidents.relevance import Relevance, belongs_to
from pveforensics.model.actions import Action
from pveforensics.model.dependencies import Resource
from pveforensics.resources import read_table

_SETTINGS = read_table(__file__, "subject_settings.toml")


class ChangeScope(Protocol):
    """What some changes are sought for. That of a failure is its `RelevanceTest`."""

    def relevance_of(self, action: Action) -> Relevance:
        """Return what an action has to do with it."""


class SubjectScope:
    """The scope of a subject of which no line shows a failure: these `things`, and the settings of its kind."""

    def __init__(self, kind: str, nodes: Sequence[str], things: Sequence[Resource] = (), vmid: str = "") -> None:
        entry = _SETTINGS[kind]
        self._nodes = ("", *nodes)
        self._things = {(resource.kind, resource.name) for resource in things}
        patterns = entry.get("settings", ())
        self._settings = tuple(pattern.format(vmid=vmid, node=node) for pattern in patterns for node in self._nodes)
        self._commands = tuple(pattern.format(vmid=vmid) for pattern in entry.get("commands", ()))
        self._parts = [PARTS[name] for name in entry.get("parts", ())]

    def relevance_of(self, action: Action) -> Relevance:
        """Return POSSIBLE for an action that touches any of this. Without an error, nothing shows more."""
        return Relevance.POSSIBLE if self._is_touched_by(action) else Relevance.NONE

    def _is_touched_by(self, action: Action) -> bool:
        if action.node in self._nodes and PARTS["network"] in self._parts and is_network_edit(action):
            return True
        if action.command.startswith(self._commands):
            return True
        resource = action.resource
        if resource is None or resource.node not in self._nodes:
            return False
        is_named = (resource.kind, resource.name) in self._things or str(resource).startswith(self._settings)
        return is_named or any(belongs_to(part, resource) for part in self._parts)


class AppliedEdit(NamedTuple):
    """A network edit, with the reload or boot that it needed to take effect."""

    edit: Action
    reload: Action | None = None


class ChangeSearch:
    """The actions of a period on some `resources`, and those that can affect more than their own."""

    def __init__(
        self, index: CaseIndex, scope: ChangeScope, resources: Sequence[Resource], first_us: int, last_us: int
    ) -> None:
        self._scope = scope
        self._actions = index.actions.around_resources(resources, first_us, last_us)

    def find_all(self) -> dict[Action, Relevance]:
        """Return those that bear on the scope, in order of time."""
        relevances = ((action, self._scope.relevance_of(action)) for action in self._actions)
        return {action: relevance for action, relevance in relevances if relevance is not Relevance.NONE}

    def find_last_of_each(self) -> Iterator[tuple[Action, Relevance]]:
        """Yield the last action that was carried out on each resource, if the scope needs that resource."""
        done = (action for action in self._actions if action.has_succeeded is not False)
        # The shutdown of a guest does not replace an edit of its configuration.
        by_target = group_by_key(((action.resource, action.part if action.guest else ""), action) for action in done)
        for *_, last in by_target.values():
            if (relevance := self._scope.relevance_of(last)) >= Relevance.NEEDED:
                yield last, relevance

    def find_applied_network_edits(self, since_us: int) -> Iterator[AppliedEdit]:
        """Yield the last network edit of each node that took effect after a time, if the scope needs that network."""
        for actions in group_by_key((action.node, action) for action in self._actions).values():
            edits = (applied for applied in _list_applied_edits(actions, since_us) if not lifts_block(applied.edit))
            needed = [applied for applied in edits if self._scope.relevance_of(applied.edit) >= Relevance.NEEDED]
            yield from needed[-1:]


def _list_applied_edits(actions: Sequence[Action], since_us: int) -> list[AppliedEdit]:
    """Return the network edits of one node in the order in which they took effect. A file waits for its reload."""
    applied: list[AppliedEdit] = []
    pending: list[Action] = []
    for action in actions:
        if edits_interfaces(action):
            pending.append(action)
        elif reads_interfaces(action):
            applied += (AppliedEdit(edit, action) for edit in pending if action.last_us >= since_us)
            pending = []
        elif acts_at_once(action) and action.at.us >= since_us:
            applied.append(AppliedEdit(action))
    return applied
