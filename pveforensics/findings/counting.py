"""Derives the keys by which findings are compared and counted across bundles: their kind, and an incident's head."""

from collections.abc import Iterable, Mapping, Sequence

from pveforensics.model import Course, FindingKind, Link
from pveforensics.rulepack.clauses import Rule, SnapshotClause, StateClause

_STATES_OF_CONFIGURATION = ("config.", "guest.placement", "package.installed")


def kind_of_rule(rule: Rule) -> FindingKind:
    """Return whether the findings of a rule are events or states.

    Unless the rule says otherwise, a state is a lasting problem that the configuration or command output shows. A fault
    that only logs show is an event, because a later log without it does not prove a repair.
    """
    if rule.kind is not None:
        return rule.kind
    is_state = rule.course is not Course.EVENT and _starts_from_current_state(rule)
    return FindingKind.STATE if is_state else FindingKind.EVENT


def _starts_from_current_state(rule: Rule) -> bool:
    clause = rule.find[0].clause
    if isinstance(clause, StateClause):
        return all(state.startswith(_STATES_OF_CONFIGURATION) for state in clause.states)
    return isinstance(clause, SnapshotClause)


def choose_head(root: str, causal_order: Sequence[str], links: Iterable[Link], ranks: Mapping[str, int]) -> str:
    """Return the id of the last of an incident's most severe findings, such as the fence after a loss of quorum.

    `ranks` has the rank of each finding's severity. A finding that merely overlaps the incident is never its head.
    """
    linked = {root}.union(*((link.cause, link.effect) for link in links))
    candidates = [finding for finding in causal_order if finding in linked and finding in ranks]
    return max(reversed(candidates), key=ranks.__getitem__, default=root)
