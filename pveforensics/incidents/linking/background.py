"""Keeps known problems out of new incidents, unless something new depended on them."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import pairwise

from pveforensics.incidents.failures import is_failure, is_risk
from pveforensics.model import Criticality, FailureHarm, Finding, Link
from pveforensics.outages.ages import FailureAges, is_undated_state, start_us
from pveforensics.outages.known_problems import KnownFailures, is_never_known
from pveforensics.timebase import DAY, MINUTE


class Background:
    """The findings of the known problems, and what may be joined with them."""

    def __init__(self, problems: Sequence[KnownFailures], by_id: Mapping[str, Finding], links: Sequence[Link]) -> None:
        self._by_id = by_id
        # A job that has long been failing has another error while its target is down, but it has not stopped working.
        explained = {link.effect for link in links if not is_undated_state(by_id[link.cause])}
        self._problems = [_with_explained_errors(problem, explained) for problem in problems]
        self._ids = {failure.id for problem in self._problems for failure in problem.failures}
        self._unbroken = {failure.id for problem in problems if problem.is_unbroken for failure in problem.failures}
        self._beginnings = {first.id for problem in problems if problem.is_unbroken for first in problem.failures[:1]}
        self._causes_of_news = {link.cause for link in links if link.effect not in self._ids}

    def has(self, finding: Finding) -> bool:
        """Return whether a finding is part of a known problem."""
        return finding.id in self._ids

    def allows_link(self, cause_id: str, effect_id: str) -> bool:
        """Return whether a finding may be the cause of another, or be joined with one that needed its subject."""
        if self.allows_pair(cause_id, effect_id):
            return True
        cause, effect = self._by_id[cause_id], self._by_id[effect_id]
        if cause_id not in self._ids:
            return is_risk(cause) and cause_id not in self._causes_of_news
        return _share_a_thing(cause, effect) or _is_needed_by_node(cause)

    def allows_pair(self, *ids: str) -> bool:
        """Return whether two findings may be joined although neither depended on the other."""
        if self._ids.isdisjoint(ids):
            return True
        one, other = (self._by_id[key] for key in ids)
        return (is_undated_state(one) or is_undated_state(other)) and _share_a_thing(one, other)

    def is_partly_over(self, ids: tuple[str, str], ages: FailureAges, collected_us: int | None) -> bool:
        """Return whether two storages were lost together days ago, and the errors of one ended on the last day.

        The other one is then what remains of that outage, and not a problem of its own.
        """
        ended, remaining = sorted((self._by_id[key] for key in ids), key=lambda finding: finding.end is None)
        are_of_storages = ended.class_ == "storage_failure" and ended.rule == remaining.rule
        if not are_of_storages or remaining.id not in self._beginnings or ended.end is None or collected_us is None:
            return False
        began_together = abs(start_us(ended) - start_us(remaining)) <= MINUTE
        has_just_ended = start_us(ended) < collected_us - DAY <= ended.end.us
        return began_together and has_just_ended and ages.was_seen_working(remaining)

    def pair_unbroken(self) -> Iterator[tuple[str, str]]:
        """Yield pairs of IDs that chain the findings of each problem that never recovered."""
        for problem in self._problems:
            if problem.is_unbroken:
                yield from pairwise(failure.id for failure in problem.failures)

    def pair_periods(self, groups: Iterable[Sequence[Finding]]) -> Iterator[tuple[str, str]]:
        """Yield pairs of IDs that chain the findings of each problem, as far as they are in these groups."""
        members = {finding.id for group in groups for finding in group}
        for problem in self._problems:
            yield from pairwise(failure.id for failure in problem.failures if failure.id in members)

    def is_habit(self, group: Sequence[Finding]) -> bool:
        """Return whether a group that is a known problem only comes and goes."""
        return self._unbroken.isdisjoint(finding.id for finding in group)

    def is_known(self, group: Sequence[Finding]) -> bool:
        """Return whether a group has nothing but known problems and the collected state that confirms them."""
        others = [finding for finding in group if finding.id not in self._ids]
        if len(others) == len(group):
            return False
        return all(is_undated_state(other) and not is_never_known(other) for other in filter(is_failure, others))


def _with_explained_errors(problem: KnownFailures, explained: set[str]) -> KnownFailures:
    side_effects = (failure for failure in problem.other_errors if failure.id in explained)
    return problem._replace(failures=[*problem.failures, *side_effects])


def _things_of(finding: Finding) -> set[str]:
    return {*finding.guests, *finding.storages, *finding.jobs}


def _share_a_thing(one: Finding, other: Finding) -> bool:
    is_same_subject = bool(one.subject) and one.subject == other.subject and not one.is_about("node")
    return is_same_subject or not _things_of(one).isdisjoint(_things_of(other))


def _is_needed_by_node(failure: Finding) -> bool:
    """Return whether a failure is that of a link, a vote or a daemon, on which anything on its nodes can depend."""
    if failure.is_node_end:
        return True
    is_harmless = failure.criticality is Criticality.LOW or failure.traits.harm is FailureHarm.NONE
    return not is_harmless and not _things_of(failure) and not failure.is_about("storage")
