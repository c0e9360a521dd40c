"""What the old report could see and the new one cannot, and which checks ran on both."""

import posixpath
from collections.abc import Iterator

from pveforensics.common.grouping import group_by_key
from pveforensics.compare.reports import ComparedReport
from pveforensics.compare.schema import Checks, LostSight
from pveforensics.compare.visibility import has_counterpart, is_shared
from pveforensics.model import Outcome, join_names
from pveforensics.model.wording import list_nodes, sort_names


def find_lost_sight(old: ComparedReport, new: ComparedReport) -> list[LostSight]:
    """Return the nodes and files that only the old bundle has, and the damaged files of the new one."""
    members = {member.name for member in new.document.cluster.members}
    lost = [
        LostSight(what=node, why=f"The new bundle has no files from {node}.")
        for node in sort_names(old.nodes_in_bundle - new.nodes_in_bundle)
        if node in members or not members
    ]
    damaged = (LostSight(what=entry.path, why=entry.reason) for entry in new.document.not_read if entry.damage)
    return [*lost, *_lost_files(old, new), *damaged]


def _lost_files(old: ComparedReport, new: ComparedReport) -> Iterator[LostSight]:
    """Yield the files that the new bundle lacks although it has their nodes, with one entry for each set of nodes."""
    missing = (
        (posixpath.basename(source.path), "" if is_shared(source) else source.node)
        for source in old.intact_sources
        if (is_shared(source) or source.node in new.nodes_in_bundle) and not has_counterpart(source, new)
    )
    names_by_owner = group_by_key(
        (list_nodes(filter(None, nodes)), name) for name, nodes in group_by_key(missing).items()
    )
    for owner, names in sorted(names_by_owner.items()):
        files = join_names(sort_names(names))
        why = f"The new bundle has no complete counterpart to {'this file' if len(names) == 1 else 'these files'}."
        yield LostSight(what=f"{files} of {owner}" if owner else files, why=why)


def compare_checks(old: ComparedReport, new: ComparedReport) -> Checks:
    """Return the names of the checks that passed in both reports, and of those with a result in only one."""
    names = {check.rule: check.name or check.rule for report in (old, new) for check in report.document.checks}
    ran_before, ran_after = _rules_that_ran(old), _rules_that_ran(new)
    passed = _rules_with(old, Outcome.CLEAR) & _rules_with(new, Outcome.CLEAR)
    return Checks(
        passed_in_both=sorted(names[rule] for rule in passed),
        only_old=sorted(names[rule] for rule in ran_before - ran_after),
        only_new=sorted(names[rule] for rule in ran_after - ran_before),
    )


def _rules_that_ran(report: ComparedReport) -> set[str]:
    """Return the rules with a result. This includes those whose pass was withheld, such as for a related finding."""
    searched = {check.rule for check in report.document.checks if check.searched}
    return searched | _rules_with(report, Outcome.FOUND, Outcome.CLEAR)


def _rules_with(report: ComparedReport, *outcomes: Outcome) -> set[str]:
    return {check.rule for check in report.document.checks if check.outcome in outcomes}
