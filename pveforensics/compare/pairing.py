"""Pairs the findings of two reports by rule, subject and node, never by title."""

from collections.abc import Callable, Sequence

import msgspec

from pveforensics.case.restore import restore_time
from pveforensics.case.schema import Finding
from pveforensics.common.grouping import group_by_key
from pveforensics.compare.reports import ComparedReport
from pveforensics.findings.subjects import CLUSTER

_MOVABLE_THINGS = ("guest:", "job:", "osd:", "ceph:")
"""These are the same thing on any node."""

_SAME_START_S = 5
"""Two rules can date one failure by different lines, which are this close."""


class FindingPair(msgspec.Struct, frozen=True):
    """The findings about one problem in the old and in the new report. One of the lists may be empty."""

    old: tuple[Finding, ...] = ()
    new: tuple[Finding, ...] = ()

    @property
    def findings(self) -> tuple[Finding, ...]:
        """The findings of both reports."""
        return (*self.old, *self.new)


def nodes_of(findings: Sequence[Finding]) -> set[str]:
    """Return the nodes that the findings name."""
    return {node for finding in findings for node in finding.nodes}


def objects_of(findings: Sequence[Finding]) -> set[str]:
    """Return the guests, storages and jobs that the findings name."""
    return {name for finding in findings for name in (*finding.guests, *finding.storages, *finding.jobs)}


def node_of_subject(subject: str) -> str:
    """Return the node in `node:pve1`, `disk:sda@pve1` or `service:ceph-osd@1@pve1`, or an empty string."""
    if subject.startswith("node:"):
        return subject.removeprefix("node:")
    return subject.rpartition("@")[2] if "@" in subject else ""


def pair_findings(old: Sequence[Finding], new: Sequence[Finding]) -> list[FindingPair]:
    """Return one pair for each problem. Every finding is in exactly one pair."""
    singles = [*(FindingPair(old=(each,)) for each in old), *(FindingPair(new=(each,)) for each in new)]
    pairs: list[FindingPair] = []
    for of_rule in group_by_key((single.findings[0].rule, single) for single in singles).values():
        by_subject = group_by_key((single.findings[0].subject, single) for single in of_rule)
        exact = [pair for group in by_subject.values() for pair in _join(group, _are_at_one_place)]
        pairs += _join(exact, _is_part_of_other)
    of_subjects = group_by_key(((pair.findings[0].class_, pair.findings[0].subject), pair) for pair in pairs)
    return [pair for group in of_subjects.values() for pair in _join(group, _is_found_by_other_rule)]


def _is_found_by_other_rule(one: FindingPair, other: FindingPair) -> bool:
    """Return whether each report has only one of two findings that began together, so that they are one failure.

    A more general rule takes over when the log with the details is gone, as after the next run of a replication job.
    """
    old, new = (*one.old, *other.old), (*one.new, *other.new)
    if len(old) != 1 or len(new) != 1 or "state" in (old[0].kind, new[0].kind):
        return False
    return _began_together(old[0], new[0]) and _share_node(one, other)


def has_same_event(report: ComparedReport, finding: Finding) -> bool:
    """Return whether a report has the very event that a finding of another report describes."""
    alike = (own for own in report.document.findings if (own.rule, own.subject) == (finding.rule, finding.subject))
    return any(_began_together(own, finding) for own in alike)


def _began_together(one: Finding, other: Finding) -> bool:
    start, other_start = restore_time(one.start), restore_time(other.start)
    return start is not None and other_start is not None and abs(other_start.seconds_since(start)) <= _SAME_START_S


def _join(pairs: Sequence[FindingPair], are_related: Callable[[FindingPair, FindingPair], bool]) -> list[FindingPair]:
    """Join each pair with the earlier ones to which it is related."""
    joined: list[FindingPair] = []
    for pair in pairs:
        groups = group_by_key((are_related(other, pair), other) for other in joined)
        parts = [*groups[True], pair]
        old = tuple(finding for part in parts for finding in part.old)
        new = tuple(finding for part in parts for finding in part.new)
        joined = [*groups[False], FindingPair(old, new)]
    return joined


def _are_at_one_place(one: FindingPair, other: FindingPair) -> bool:
    """Return whether two pairs with the same subject share a node, or have a subject for which nodes do not matter."""
    finding = other.findings[0]
    # A cluster-wide setting names the nodes that sent their configuration.
    is_cluster_setting = finding.subject == CLUSTER and finding.kind == "state"
    return is_cluster_setting or finding.subject.startswith(_MOVABLE_THINGS) or _share_node(one, other)


def _share_node(one: FindingPair, other: FindingPair) -> bool:
    nodes, other_nodes = nodes_of(one.findings), nodes_of(other.findings)
    return not nodes or not other_nodes or not nodes.isdisjoint(other_nodes)


def _is_part_of_other(one: FindingPair, other: FindingPair) -> bool:
    """Return whether one report has a wider subject for a problem that the other report also has.

    Merged findings and the reports of earlier releases have wider subjects, such as `node:pve1` for `disk:sda@pve1`.
    Without this step, such a problem would be both resolved and new.
    """
    if not ((one.old and other.new) or (one.new and other.old)):
        return False
    if one.old and one.new and other.old and other.new:
        return False
    if not _have_nested_subjects(one, other):
        return False
    objects, other_objects = objects_of(one.findings), objects_of(other.findings)
    if objects and other_objects:
        return not objects.isdisjoint(other_objects)
    return _share_node(one, other)


def _have_nested_subjects(one: FindingPair, other: FindingPair) -> bool:
    subjects = {finding.subject for finding in one.findings}
    other_subjects = {finding.subject for finding in other.findings}
    return any(_includes(a, b) or _includes(b, a) for a in subjects for b in other_subjects)


def _includes(wide: str, narrow: str) -> bool:
    if wide == narrow:
        return False
    if wide.startswith("node:"):
        return node_of_subject(narrow) in ("", node_of_subject(wide))
    return wide in (CLUSTER, narrow.partition("@")[0])
