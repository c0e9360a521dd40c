"""The stage Explain, which finds why something failed and what could fail next."""

from collections.abc import Iterable, Sequence
from functools import partial
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.common.attempts import attempt
from pveforensics.findings.checks import report_unknown_names
from pveforensics.findings.detect import apply_rules
from pveforensics.findings.errors.unexplained import account_for_errors, drop_lines_of_successful_tasks
from pveforensics.findings.fence_timing import add_fence_timing
from pveforensics.findings.shared_ids import SharedIds
from pveforensics.history.network.carriers import carriers_of
from pveforensics.history.nodes.metric_samples import load_snapshots
from pveforensics.incidents.earlier_failures import (
    EarlierCollection,
    add_cited_sources,
    add_earlier_changes,
    add_earlier_failures,
)
from pveforensics.incidents.linking import KnownLinks
from pveforensics.incidents.unexplained_outages import report_unexplained_outages
from pveforensics.index.process_owners import with_owning_vms
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.index.wrapped_errors import with_failed_backups
from pveforensics.model import Facts, History, Timeline, Verdicts
from pveforensics.outages.fold import with_findings
from pveforensics.resources import rules_folder
from pveforensics.rulepack import RulePack
from pveforensics.rulepack.shadowing import add_shadowed_events
from pveforensics.rulepack.signatures import Signature
from pveforensics.sources.readings import NodeNames
from pveforensics.stages.observe import Observed
from pveforensics.stages.read import DatedInput


class Explained(NamedTuple):
    """The findings, and the history with the outages that they add.

    `known` is what earlier collections showed, and `timeline` also lists the files of theirs that findings cite.
    """

    verdicts: Verdicts
    history: History
    timeline: Timeline
    known: KnownLinks


def explain(given: DatedInput, observed: Observed, earlier: Iterable[EarlierCollection], pack: RulePack) -> Explained:
    """Apply the rules, and give a finding to each error and outage that no rule explains."""
    timeline = _with_load_tables(given.timeline, observed.view, pack)
    facts = facts_of(given.names, timeline, observed.history, pack.signatures)
    verdicts = report_unknown_names(apply_rules(pack.rules, pack.questions, facts, pack.benign, pack.signatures), pack)
    findings = SharedIds(pack).mark_findings(verdicts.findings)
    verdicts = replace(verdicts, findings=add_fence_timing(findings, facts, partial(carriers_of, observed.view)))
    alarms = drop_lines_of_successful_tasks(given.alarms, timeline.snapshots)
    line_count = sum(log.lines for log in given.sources.logs)
    verdicts = account_for_errors(alarms, line_count, verdicts, facts, pack, given.cut_paths)
    notes = list(verdicts.notes)
    diagnosed: list[EarlierCollection] = attempt(
        notes, [], _run_earlier_stages, earlier, loss="the failures in earlier bundles are missing"
    )
    verdicts = replace(verdicts, notes=tuple(notes))
    verdicts, known = add_earlier_failures(verdicts, facts, diagnosed)
    history = add_earlier_changes(observed.history, diagnosed)
    verdicts = report_unexplained_outages(verdicts, with_findings(history, verdicts.findings), facts, pack)
    history = with_findings(history, verdicts.findings)
    timeline = replace(timeline, sources=add_cited_sources(timeline.sources, diagnosed, verdicts, history))
    return Explained(verdicts, history, timeline, known)


def _run_earlier_stages(earlier: Iterable[EarlierCollection]) -> list[EarlierCollection]:
    """Return the earlier collections. They are analyzed only now, and that includes forming their incidents."""
    return list(earlier)


def facts_of(names: NodeNames, timeline: Timeline, history: History, signatures: Sequence[Signature] = ()) -> Facts:
    """Return everything that rules can examine."""
    events = with_failed_backups(add_shadowed_events(timeline.events, signatures))
    return Facts(
        events=tuple(with_owning_vms(events, timeline.snapshots)),
        history=history,
        coverage=timeline.coverage,
        snapshots=timeline.snapshots,
        nodes=names.nodes,
        in_bundle=names.in_bundle,
        without_zone=frozenset(node for node, clock in timeline.clocks.items() if clock.timezone is None),
        settings=timeline.settings,
    )


def _with_load_tables(timeline: Timeline, view: TimelineIndex, pack: RulePack) -> Timeline:
    """Add the metrics as tables if there are custom rules. The built-in ones do not read these costly tables."""
    if pack.folders == (str(rules_folder()),):
        return timeline
    return replace(timeline, snapshots=(*timeline.snapshots, *load_snapshots(view)))
