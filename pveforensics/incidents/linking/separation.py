"""Joins related findings into groups, but never an outage that had recovered with one that began later.

A link is only an inference from times and names. The history of the resources outranks it, so that no single wrong link
or missing end can make one incident of two outages.
"""

from collections.abc import Collection, Iterable, Iterator, Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.findings.losses import is_series_of_outages, losses_around, losses_reported_by
from pveforensics.findings.time_order import start_us
from pveforensics.model import Criticality, Finding
from pveforensics.model.outages import (
    RELAPSE_US,
    Aspect,
    Outages,
)
from pveforensics.timebase import FOREVER_US, SECOND

_Pair = tuple[Finding, Finding]

_SETTLED_US = 30 * SECOND  # For this long, the return of one node can still upset the others.
_CAUSES_OF_RELAPSES = ("hardware_error", "network_failure", "resource_exhaustion", "storage_failure")


class _IncidentDraft:
    """Findings that belong together, and the extent of the outages that they report."""

    def __init__(self, finding: Finding, history: Outages) -> None:
        outages = losses_reported_by(history, finding)
        self.ids = [finding.id]
        self.nodes = {outage.node for outage in outages}
        self.has_fence = finding.class_ == "fencing"
        self.began_us = min((outage.noticed_us for outage in outages), default=FOREVER_US)
        # A guest or storage that stays out is a leftover, and does not keep the outage open for later ones.
        decisive = (
            outage for outage in outages if outage.capability.aspect is Aspect.ONLINE or outage.end_us < FOREVER_US
        )
        self.recovered_us = max((outage.end_us for outage in decisive), default=-FOREVER_US)
        self.is_outage = any(not outage.is_dropout for outage in outages)

    def absorb(self, other: "_IncidentDraft") -> None:
        """Add the findings and outages of another draft."""
        self.ids += other.ids
        self.nodes |= other.nodes
        self.has_fence |= other.has_fence
        self.is_outage |= other.is_outage
        self.began_us = min(self.began_us, other.began_us)
        self.recovered_us = max(self.recovered_us, other.recovered_us)

    def was_over_before(self, later: "_IncidentDraft") -> bool:
        """Return whether all its outages had recovered when the first outage of another draft began."""
        if not self.is_outage or self.recovered_us == -FOREVER_US or later.began_us == FOREVER_US:
            return False
        may_be_relapse = later.has_fence or not self.nodes.isdisjoint(later.nodes)
        return self.recovered_us + (RELAPSE_US if may_be_relapse else _SETTLED_US) < later.began_us

    def is_outlasted_by(self, cause: Finding) -> bool:
        """Return whether a fault that led to the outage was still logged after it, and so had not been repaired."""
        if is_series_of_outages(cause):
            return True
        is_fault = cause.class_ in _CAUSES_OF_RELAPSES and cause.criticality is not Criticality.INFO
        if not is_fault or cause.start is None or cause.start.us > self.began_us:
            return False
        signs = (line for line in cause.evidence if line not in cause.recovery_proof)
        return any(line.at and line.at.us > self.recovered_us + RELAPSE_US for line in signs)


def join_findings(
    findings: Sequence[Finding],
    pairs: Iterable[tuple[str, str]],
    history: Outages,
    continuations: Collection[tuple[str, str]] = (),
) -> list[list[Finding]]:
    """Return the groups that pairs of ids connect, in the order of the findings. A cause comes first in its pair.

    The pairs in `continuations` are parts of one problem, so the pause between them is no recovery.
    """
    by_id = {finding.id: finding for finding in findings}
    drafts = {finding.id: _IncidentDraft(finding, history) for finding in findings}
    all_pairs = (*pairs, *sorted(continuations))
    for cause, effect in _closest_first([(by_id[one], by_id[other]) for one, other in all_pairs], history):
        of_cause = drafts[cause.id]
        of_effect = drafts[effect.id]
        if of_cause is of_effect or of_effect.was_over_before(of_cause):
            continue
        has_recovered = of_cause.was_over_before(of_effect) and (cause.id, effect.id) not in continuations
        if has_recovered and not of_cause.is_outlasted_by(cause):
            continue
        smaller, larger = sorted((of_cause, of_effect), key=lambda draft: len(draft.ids))
        larger.absorb(smaller)
        drafts.update(dict.fromkeys(smaller.ids, larger))
    return list(group_by_key((drafts[finding.id], finding) for finding in findings).values())


def _closest_first(pairs: Sequence[_Pair], history: Outages) -> Iterator[_Pair]:
    """Yield the pairs in such an order that a finding which fits two outages joins the nearer one.

    A condition, such as a setting, was seen at collection. It goes with its latest effects and those that persist.
    """
    of_events = (pair for pair in pairs if not _is_condition(pair[0]))
    yield from sorted(of_events, key=lambda pair: abs(_seen_us(pair[0]) - _seen_us(pair[1])))
    for of_condition in group_by_key((pair[0].id, pair) for pair in pairs if _is_condition(pair[0])).values():
        latest_us = max(start_us(effect) for _, effect in of_condition)
        for condition, effect in sorted(of_condition, key=lambda pair: -_seen_us(pair[1])):
            is_still_out = any(latest_us <= outage.end_us for outage in losses_around(history, effect))
            if is_still_out or effect.end is None or latest_us <= effect.end.us + RELAPSE_US:
                yield condition, effect


def _is_condition(finding: Finding) -> bool:
    return finding.start is None or finding.class_ == "misconfiguration"


def _seen_us(finding: Finding) -> int:
    """Return the start of a finding. One without a start shows the state after all logs."""
    return finding.start.us if finding.start else FOREVER_US
