"""Finds the versions that correlate with a fault. Clusters are counted, because their cases are not independent."""

import math
from array import array
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

import msgspec
import numpy as np
from numpy.typing import NDArray

from pveforensics.case.fleet_schema import CompanionVersion, VersionCorrelation
from pveforensics.fleet.clusters import UNIDENTIFIED
from pveforensics.fleet.occurrences import ClusterRecord
from pveforensics.fleet.rows import CaseRows

_LEAST_CLUSTERS = 5
_LEAST_RATIO = 3
_FALSE_DISCOVERY_RATE = 0.01
_COMPONENTS = ("kernel", "corosync", "qemu", "zfs", "nic-firmware", "disk-firmware", "bios", "pve-manager")
"""Of versions that always come together, the first in this order names the row. pve-manager causes the fewest faults."""

_Flags = NDArray[np.bool_]


class _Release(NamedTuple):
    """A version of a component."""

    component: str
    version: str


class _TestedPair(msgspec.Struct, frozen=True, gc=False):
    """A version and a rule, with the affected and all clusters that ran the version and that never did."""

    release: _Release
    rule: str
    exposed: tuple[int, int]
    unexposed: tuple[int, int]
    p_value: float

    @property
    def is_strong(self) -> bool:
        """Whether the share of affected clusters is several times as high with the version."""
        exposed_affected, exposed_size = self.exposed
        unexposed_affected, unexposed_size = self.unexposed
        return exposed_affected / exposed_size >= _LEAST_RATIO * unexposed_affected / unexposed_size


class VersionExposure:
    """Collects which cases ran which versions and had which faults. Cases are numbered in the order they are added."""

    def __init__(self) -> None:
        self.cluster_ids: list[str] = []
        self.cluster_of_case: list[int] = []
        self.ran: defaultdict[_Release, list[int]] = defaultdict(list)
        self.ran_at_end: defaultdict[_Release, list[int]] = defaultdict(list)
        # Hundreds of rules are checked in every case, and an array needs half the memory of a list.
        self.checked: defaultdict[str, array[int]] = defaultdict(lambda: array("i"))
        self.affected: defaultdict[str, list[int]] = defaultdict(list)
        self.affected_while_running: defaultdict[tuple[_Release, str], list[int]] = defaultdict(list)

    def add(self, cluster: ClusterRecord) -> None:
        """Add the cases of a cluster. An unidentified one is skipped, since it may be another cluster's case."""
        if cluster.cases[0].sure == UNIDENTIFIED:
            return
        for case in cluster.cases:
            self._add_case(case.rows, len(self.cluster_of_case))
            self.cluster_of_case.append(len(self.cluster_ids))
        self.cluster_ids.append(cluster.cluster_id)

    def _add_case(self, rows: CaseRows, number: int) -> None:
        at_end = _releases_at(rows, None)
        replaced = {_Release(change.component, change.old) for change in rows.changes if change.old}
        for release in at_end:
            self.ran_at_end[release].append(number)
        for release in at_end | replaced:
            self.ran[release].append(number)
        for rule in rows.checked_rules():
            self.checked[rule].append(number)
        for finding in rows.findings:
            if finding.is_fault:
                self.affected[finding.rule].append(number)
                for release in _releases_at(rows, finding.start_us):
                    self.affected_while_running[release, finding.rule].append(number)


def _releases_at(rows: CaseRows, at_us: int | None) -> set[_Release]:
    """Return the versions in a case at a time, by undoing the later changes. None stands for the end of the logs."""
    versions: defaultdict[tuple[str, str], set[str]] = defaultdict(set)
    for each in rows.versions:
        versions[each.node, each.component].add(each.version)
    upgrades = [change for change in rows.changes if change.component and change.at_us is not None]
    for change in sorted(upgrades, key=lambda change: change.at_us or 0, reverse=True):
        if at_us is not None and (change.at_us or 0) > at_us:
            installed = versions[change.node, change.component]
            installed.discard(change.new)
            installed.add(change.old)
    return {_Release(component, each) for (_, component), same in versions.items() for each in same if each}


def find_correlations(exposure: VersionExposure) -> list[VersionCorrelation]:
    """Return the correlations that pass all tests, with the most significant first."""
    counter = _ClusterCounter(exposure)
    tested = list(counter.test_all_pairs())
    threshold = discovery_threshold([pair.p_value for pair in tested], _FALSE_DISCOVERY_RATE)
    if threshold is None:
        return []
    accepted = [pair for pair in tested if pair.p_value <= threshold and pair.is_strong]
    correlations = []
    covered: set[tuple[_Release, str]] = set()
    for pair in sorted(accepted, key=lambda pair: _release_order(pair.release)):
        if (pair.release, pair.rule) in covered:
            continue
        companions = counter.companions(pair.release)
        covered.update((companion, pair.rule) for companion in companions)
        correlations.append(
            VersionCorrelation(
                component=pair.release.component,
                version=pair.release.version,
                rule=pair.rule,
                with_=pair.exposed,
                without=pair.unexposed,
                free_since=counter.count_free_since(pair.release, pair.rule),
                same_as=[CompanionVersion(component=each.component, version=each.version) for each in companions],
                p_value=float(f"{pair.p_value:.3g}"),
                still_running=counter.still_running(pair.release),
            )
        )
    return sorted(correlations, key=lambda each: (each.p_value, each.rule))


def _release_order(release: _Release) -> tuple[int, _Release]:
    is_known = release.component in _COMPONENTS
    return _COMPONENTS.index(release.component) if is_known else len(_COMPONENTS), release


class _ClusterCounter:
    """Counts clusters by the properties of their cases. A set of cases or clusters is an array with a flag for each."""

    def __init__(self, exposure: VersionExposure) -> None:
        self._exposure = exposure
        self._cluster_of_case = np.array(exposure.cluster_of_case, dtype=np.intp)
        self._naming: defaultdict[str, _Flags] = defaultdict(lambda: self._cases(()))
        """The cases that state a version of each component."""
        for release, numbers in exposure.ran.items():
            self._naming[release.component][numbers] = True

    def test_all_pairs(self) -> Iterator[_TestedPair]:
        """Yield every version with every rule that found a fault, if both sides have enough clusters."""
        exposure = self._exposure
        rules = sorted(exposure.affected)
        checked = {rule: self._cases(exposure.checked[rule]) for rule in rules}
        affected = {rule: self._cases(exposure.affected[rule]) for rule in rules}
        for release, numbers in exposure.ran.items():
            running = self._cases(numbers)
            ever_ran = self._clusters(running)
            if np.count_nonzero(ever_ran) < _LEAST_CLUSTERS:
                continue
            never_running = self._naming[release.component] & ~ever_ran[self._cluster_of_case]
            for rule in rules:
                exposed = self._share(self._affected_while_running(release, rule), running & checked[rule])
                unexposed = self._share(affected[rule], never_running & checked[rule])
                if min(size for _, size in (exposed, unexposed)) >= _LEAST_CLUSTERS:
                    yield _TestedPair(release, rule, exposed, unexposed, fisher_p_value(exposed, unexposed))

    def companions(self, release: _Release) -> list[_Release]:
        """Return the versions that ran in exactly the same cases, among the cases that state both components."""
        running = self._cases(self._exposure.ran[release])
        found = []
        for other, numbers in self._exposure.ran.items():
            both_stated = self._naming[release.component] & self._naming[other.component]
            own, others = running & both_stated, self._cases(numbers) & both_stated
            is_common = np.count_nonzero(self._clusters(own)) >= _LEAST_CLUSTERS
            if other != release and is_common and np.array_equal(own, others):
                found.append(other)
        return sorted(found, key=_release_order)

    def count_free_since(self, release: _Release, rule: str) -> tuple[int, int]:
        """Return how many affected clusters were free of the fault after they left the version, and how many left it."""
        exposure = self._exposure
        last_running = self._last_cases(self._cases(exposure.ran[release]))
        is_later = np.arange(len(self._cluster_of_case)) > last_running[self._cluster_of_case]
        was_affected = self._clusters(self._affected_while_running(release, rule))[self._cluster_of_case]
        since = is_later & was_affected & self._naming[release.component] & self._cases(exposure.checked[rule])
        affected_again, departed = self._share(self._cases(exposure.affected[rule]), since)
        return departed - affected_again, departed

    def still_running(self, release: _Release) -> list[str]:
        """Return the ids of the clusters whose newest case with the component ends with this version."""
        last_running = self._last_cases(self._cases(self._exposure.ran_at_end[release]))
        is_current = (last_running >= 0) & (last_running == self._last_cases(self._naming[release.component]))
        return [self._exposure.cluster_ids[index] for index in np.flatnonzero(is_current)]

    def _affected_while_running(self, release: _Release, rule: str) -> _Flags:
        return self._cases(self._exposure.affected_while_running.get((release, rule), ()))

    def _share(self, affected: _Flags, cases: _Flags) -> tuple[int, int]:
        """Return the number of clusters with an affected case among `cases`, and the number with any of `cases`."""
        return int(self._clusters(affected & cases).sum()), int(self._clusters(cases).sum())

    def _cases(self, numbers: Iterable[int]) -> _Flags:
        flags = np.zeros(len(self._cluster_of_case), dtype=np.bool_)
        flags[np.fromiter(numbers, dtype=np.intp)] = True
        return flags

    def _clusters(self, cases: _Flags) -> _Flags:
        flags = np.zeros(len(self._exposure.cluster_ids), dtype=np.bool_)
        flags[self._cluster_of_case[cases]] = True
        return flags

    def _last_cases(self, cases: _Flags) -> NDArray[np.intp]:
        """Return the number of each cluster's newest case among `cases`, or -1 if it has none."""
        last = np.full(len(self._exposure.cluster_ids), -1, dtype=np.intp)
        np.maximum.at(last, self._cluster_of_case[cases], np.flatnonzero(cases))
        return last


def fisher_p_value(exposed: tuple[int, int], unexposed: tuple[int, int]) -> float:
    """Return the p-value of Fisher's exact test that the first group is affected more often than the second.

    Each group is given as the number of affected members and the number of all members.
    """
    exposed_affected, exposed_size = exposed
    unexposed_affected, unexposed_size = unexposed
    affected = exposed_affected + unexposed_affected
    log_all = _log_choose(exposed_size + unexposed_size, affected)
    tail = (
        math.exp(_log_choose(exposed_size, count) + _log_choose(unexposed_size, affected - count) - log_all)
        for count in range(exposed_affected, min(exposed_size, affected) + 1)
    )
    return min(1.0, math.fsum(tail))


def discovery_threshold(p_values: Sequence[float], rate: float) -> float | None:
    """Return the highest p-value that the Benjamini-Hochberg procedure accepts at a false discovery rate, if any."""
    ranked = enumerate(sorted(p_values), start=1)
    return max((p_value for rank, p_value in ranked if p_value <= rate * rank / len(p_values)), default=None)


def _log_choose(total: int, chosen: int) -> float:
    return math.lgamma(total + 1) - math.lgamma(chosen + 1) - math.lgamma(total - chosen + 1)
