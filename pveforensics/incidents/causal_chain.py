"""Separates the findings that led to the main failure of an incident from those that merely resulted from it."""

from collections.abc import Iterable, Sequence
from typing import NamedTuple

from pveforensics.common.grouping import group_by_key
from pveforensics.incidents.linking.links import reach_all
from pveforensics.model import Finding, Link


class CausalChain(NamedTuple):
    """The ids of an incident's findings by their part in it. A finding without a link has none of these parts."""

    causes: frozenset[str] = frozenset()
    main: frozenset[str] = frozenset()
    side_effects: frozenset[str] = frozenset()
    roots: frozenset[str] = frozenset()
    """The root cause, and the findings of the same rule on other nodes."""

    def position(self, ids: Sequence[str]) -> int:
        """Return a sort key that puts the steps for a cause first, then those for the main failure."""
        if not self.causes.isdisjoint(ids):
            return 0
        return 2 if self.main.isdisjoint(ids) else 1

    def are_side_effects(self, ids: Sequence[str]) -> bool:
        """Return whether these findings only result from the incident, so that fixing them would prevent nothing."""
        return bool(ids) and self.side_effects.issuperset(ids)


NO_CHAIN = CausalChain()


def trace_chain(
    findings: Sequence[Finding], links: Sequence[Link], main: Iterable[Finding], root: Finding
) -> CausalChain:
    """Return the parts that the findings play, given the links between them and the findings of the main failure."""
    main_ids = frozenset(finding.id for finding in main)
    causes_of = group_by_key((link.effect, link.cause) for link in links)
    upstream = reach_all(main_ids, causes_of)
    risks = {finding.id for finding in findings if finding.class_ == "misconfiguration"}
    effects = frozenset(link.effect for link in links)
    roots = frozenset(finding.id for finding in findings if finding.rule == root.rule)
    return CausalChain(frozenset(upstream - main_ids - risks), main_ids, effects - upstream - risks, roots)
