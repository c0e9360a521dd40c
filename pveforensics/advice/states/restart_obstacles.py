"""Finds what would keep a guest from starting again. A running guest notices none of it until it is stopped."""

from collections.abc import Collection, Iterator

from pveforensics.common.grouping import group_by_key
from pveforensics.findings.requirements.obstacles import blocks_start
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.model import join_names
from pveforensics.model.outages import Aspect, Capability
from pveforensics.setup.collected.configuration import Configuration
from pveforensics.setup.parts import Guest
from pveforensics.timebase import FOREVER_US

_HARMLESS_LOCKS = ("", "mounted")
"""A container also starts while `pct mount` holds its lock (pve-container:src/lxc-pve-prestart-hook)."""


class RestartObstacles:
    """The obstacles that the bundle shows at the end of the logs. Finding none does not prove that a start works."""

    def __init__(self, index: CaseIndex, configuration: Configuration, without_quorum: Collection[str]) -> None:
        self._index = index
        self._guests = configuration.guests
        self._without_quorum = without_quorum
        pending = (state for state in index.case.history.intervals if state.qualified_state == "change.will_fail")
        self._lacked_by_pending = group_by_key((change.fields["guest"], change.fields["lacks"]) for change in pending)

    def describe(self, guest: str, node: str) -> str:
        """Return the words that complete "The guest cannot start while ...", or an empty string."""
        clauses = list(self._of_cluster(guest, node))
        if configured := self._guests.get(guest):
            clauses += self._of_configuration(configured, node)
        return join_names(list(dict.fromkeys(clauses)), None) if clauses else ""

    def _of_cluster(self, guest: str, node: str) -> Iterator[str]:
        if node in self._without_quorum:
            yield f"{node} has no quorum"
        if self._is_failing(Capability(Aspect.HA_SERVICE, guest)):
            yield "it is in the HA error state"

    def _of_configuration(self, guest: Guest, node: str) -> Iterator[str]:
        if guest.lock not in _HARMLESS_LOCKS:
            yield f"it is locked ({guest.lock})"
        dependencies = self._index.case.history.dependencies
        for unmet in filter(blocks_start, dependencies.unmet(dependencies.guest(guest.sid))):
            yield f"{unmet.resource.name} is not usable for its option {unmet.key}"
        for storage in guest.storages:
            if self._is_failing(Capability(Aspect.STORAGE, storage, node)):
                yield f"storage {storage} is unavailable"
        for resource in self._lacked_by_pending[guest.sid]:
            yield f"a pending change needs the missing {resource}"

    def _is_failing(self, capability: Capability) -> bool:
        outage = self._index.outages.latest(capability, FOREVER_US)
        return outage is not None and outage.is_open
