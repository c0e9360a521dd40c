"""Decides whether a report could have shown a finding of the other report. Only then does its absence mean anything."""

import posixpath
from collections.abc import Iterator, Sequence

import msgspec

from pveforensics.case.restore import restore_time
from pveforensics.case.schema import Document, Event, Finding, Source
from pveforensics.common.grouping import group_by_key
from pveforensics.compare.pairing import has_same_event, node_of_subject, nodes_of, objects_of
from pveforensics.compare.reports import ComparedReport
from pveforensics.compare.schema import Checks, LostSight
from pveforensics.findings.checks import BOOT_END_CLASSES, overlapping_classes
from pveforensics.model import Course, Outcome, join_names
from pveforensics.model.wording import list_nodes, sort_names

SYSTEM_LOGS = frozenset({"syslog", "journal"})
"""Each of these kinds of source can replace any other log of its node."""

GUEST_CONFIGURATION = "guest_config"

_FAILOVER_CLASS = "ha_replication_mismatch"

_REFUSALS = frozenset(
    {"corosync_config_error", "corosync_config_warning", "corosync_address_kept", "pmxcfs_corosync_reload_failed"}
)
_LOADS = frozenset({"corosync_config_reload", "corosync_started"})


class Blindness(msgspec.Struct, frozen=True):
    """Why a report could not have shown a finding, and what would settle the question."""

    why: str
    collect: str = ""


def is_shared(source: Source) -> bool:
    """Return whether a file is the same on all nodes, so that the copy of any node will do."""
    is_in_cluster_file_system = "etc/pve/" in source.path or source.kind.endswith(".cfg")
    return not source.node or is_in_cluster_file_system or source.kind in ("corosync.conf", GUEST_CONFIGURATION)


def can_check(report: ComparedReport, rule: str, node: str) -> bool:
    """Return whether a rule gave a definite result for a node."""
    checks = report.checks[rule]
    has_result = any(check.outcome in (Outcome.FOUND, Outcome.CLEAR) or node in check.searched for check in checks)
    return has_result and node in report.nodes_in_bundle and not any(check.node == node for check in checks)


def find_witnesses(findings: Sequence[Finding], origin: ComparedReport) -> list[str]:
    """Return the nodes in whose own files the findings were seen, as far as the findings are about these nodes."""
    cited = {line.node for finding in findings for line in origin.lines(finding.evidence)} & origin.nodes_in_bundle
    named = cited & {node_of_subject(finding.subject) for finding in findings if not _is_link(finding)}
    return sort_names(named or cited & nodes_of(findings) or cited or nodes_of(findings))


def find_blindness(
    findings: Sequence[Finding], origin: ComparedReport, other: ComparedReport, label: str, *, is_state: bool
) -> Blindness | None:
    """Return why `other` could not have shown these findings of `origin`, or None if it could.

    `label` is the word for `other` in sentences, `old` or `new`.
    """
    rule = findings[0].rule
    witnesses = find_witnesses(findings, origin)
    if not other.checks[rule]:
        return Blindness(
            f"The {label} report was created without the rule {rule}.", "Analyze both bundles with the same rules."
        )
    if is_state:
        blindness = _lacks_files(findings, witnesses, origin, other, label)
    else:
        blindness = _lacks_logs(findings, witnesses, origin, other, label)
    if blindness:
        return blindness
    # The logs would have shown an event even if they have no sign of its component, or only lesser messages.
    if not is_state and witnesses and any(check.searched for check in other.checks[rule]):
        similar = _has_similar_finding(findings, origin, other, label)
        return similar or _has_same_symptom(findings, origin, other, label)
    # A check that found nothing is not listed as passed next to a related finding, but it did run.
    if is_state and all(check.searched for check in other.checks[rule]):
        return _has_related_problem(findings, other, label)
    # A fence whose last lines never reached the disk looks like any other reset.
    if findings[0].class_ in BOOT_END_CLASSES and (blindness := _has_similar_finding(findings, origin, other, label)):
        return blindness
    return _lacks_result(rule, origin, other, label, witnesses)


def doubt_resolution(findings: Sequence[Finding], old: ComparedReport, new: ComparedReport) -> Blindness | None:
    """Return why a state may persist although the check of the new report ran and did not find it."""
    is_corosync_setting = any(source.kind == "corosync.conf" for source in _cited_sources(findings, old))
    if is_corosync_setting and (refusals := standing_refusals(old.document, new.document)):
        nodes = list_nodes(refusal.node for refusal in refusals)
        return Blindness(
            f"corosync.conf no longer shows this, but corosync on {nodes} did not apply an edit of that file.",
            "Collect a bundle after corosync has accepted the configuration.",
        )
    if not old.has_same_analysis(new):
        return Blindness(
            "The new report does not have this finding, but it was created with another version or other rules.",
            "Compare the two bundles instead of their reports.",
        )
    # Whether a guest can fail over depends on the bridges, devices and storages of nodes that the finding does not cite.
    absent = (old.nodes_in_bundle & new.nodes.keys()) - new.nodes_in_bundle
    if absent and findings[0].class_ == _FAILOVER_CLASS:
        return _describe_unchecked(findings[0].rule, sort_names(absent), new, "new")
    return None


def _has_similar_finding(
    findings: Sequence[Finding], origin: ComparedReport, other: ComparedReport, label: str
) -> Blindness | None:
    """Return the blindness of a report in which another rule may describe the same fault from less evidence."""
    class_ = findings[0].class_
    classes = BOOT_END_CLASSES if class_ in BOOT_END_CLASSES else {class_}
    nodes, subjects = nodes_of(findings), {finding.subject for finding in findings}
    is_about_nodes = all(finding.is_about("node") for finding in findings)
    for finding in other.document.findings:
        is_same_thing = finding.subject in subjects or (class_ in BOOT_END_CLASSES and nodes & set(finding.nodes))
        # If all nodes lose each other, one finding replaces those of the individual nodes.
        includes_nodes = is_about_nodes and finding.kind != "state" and nodes < set(finding.nodes)
        is_wider = includes_nodes and finding.is_about("cluster")
        is_similar = finding.class_ in classes and finding.rule != findings[0].rule
        if is_similar and (is_same_thing or is_wider) and _may_replace_others(finding, origin):
            return Blindness(f"The {label} bundle has a finding that may be the same fault: {finding.claim}.")
    return None


def _may_replace_others(finding: Finding, origin: ComparedReport) -> bool:
    """Return whether a finding can be another view of one in `origin`. An event that both reports have is separate."""
    return finding.criticality != "info" and not has_same_event(origin, finding)


def _has_related_problem(findings: Sequence[Finding], other: ComparedReport, label: str) -> Blindness | None:
    """Return the blindness of a report with an unresolved finding that may describe the same state in another way."""
    classes = overlapping_classes(findings[0].class_)
    subjects = {finding.subject for finding in findings}
    objects = objects_of(findings)
    for finding in other.document.findings:
        if finding.class_ not in classes or finding.criticality == "info" or other.has_recovered(finding):
            continue
        if finding.course == Course.EVENT and finding.id not in other.ongoing:
            continue
        its_objects = objects_of([finding])
        shared = objects & its_objects if objects and its_objects else nodes_of(findings) & set(finding.nodes)
        if shared or finding.subject in subjects:
            return Blindness(f"The {label} bundle has a finding that may be the same fault: {finding.claim}.")
    return None


def _has_same_symptom(
    findings: Sequence[Finding], origin: ComparedReport, other: ComparedReport, label: str
) -> Blindness | None:
    """Return the blindness of a report in which the same disk, link or job is in the same state, without a finding."""
    things = {finding.subject for finding in findings if not finding.is_about("node")}
    proof = {line for finding in findings for line in finding.proof}
    symptoms = {
        (interval.subject, interval.state)
        for interval in origin.document.intervals
        if interval.subject in things and not proof.isdisjoint(interval.evidence)
    }
    if any((interval.subject, interval.state) in symptoms for interval in other.document.intervals):
        return Blindness(
            f"The {label} logs have the same kind of messages for it, but they do not amount to a finding."
        )
    return None


def _lacks_result(
    rule: str, origin: ComparedReport, other: ComparedReport, label: str, witnesses: Sequence[str]
) -> Blindness | None:
    """Return the blindness of a check that has no definite result, or whose result cannot be matched by name."""
    outcomes = {check.outcome for check in other.checks[rule]}
    if Outcome.CLEAR in outcomes:
        return None
    if Outcome.FOUND not in outcomes:
        reason = other.checks[rule][0].reason.rstrip(". ")
        return Blindness(f"The check had no result in the {label} bundle. {reason}.", _collect_on(witnesses, label))
    if other.document.guest_story is not None:
        return Blindness(f"The {label} report is limited to one guest.", "Analyze the bundle without `--guest`.")
    if origin.is_redacted or other.is_redacted:
        return Blindness(
            f"The {label} report has a finding of the same rule, which may be this one under another pseudonym.",
            "Compare the bundles, or reports that are not redacted.",
        )
    return None


def _lacks_files(
    findings: Sequence[Finding], witnesses: Sequence[str], origin: ComparedReport, other: ComparedReport, label: str
) -> Blindness | None:
    """Return the blindness of a report that lacks a file from which a state was read."""
    sources = _cited_sources(findings, origin)
    for source in sources:
        is_needed = is_shared(source) or source.node in witnesses
        if is_needed and not has_counterpart(source, other):
            name = posixpath.basename(source.path)
            nodes = [] if is_shared(source) else [source.node]
            owner = f" of {source.node}" if nodes else ""
            return Blindness(
                f"The {label} bundle has no complete counterpart to the file {name}{owner}.", _collect_on(nodes, label)
            )
    rule = findings[0].rule
    if sources and all(map(is_shared, sources)):
        return None
    unchecked = [node for node in witnesses if not can_check(other, rule, node)]
    if not unchecked:
        return None
    blindness = _describe_unchecked(rule, unchecked, other, label)
    # The script would only collect the same files again.
    return Blindness(blindness.why) if _collected_nodes(other).issuperset(unchecked) else blindness


def _collected_nodes(report: ComparedReport) -> set[str]:
    """Return the nodes on which the collection script ran."""
    return {source.node for source in report.document.sources if source.kind == "collect_manifest"}


def _lacks_logs(
    findings: Sequence[Finding], witnesses: Sequence[str], origin: ComparedReport, other: ComparedReport, label: str
) -> Blindness | None:
    """Return the blindness of a report that lacks the logs in which an event was seen."""
    rule = findings[0].rule
    sources = _cited_sources(findings, origin)

    def would_show(node: str) -> bool:
        kinds = SYSTEM_LOGS.union(source.kind for source in sources if source.node == node)
        has_log = any(source.node == node and source.kind in kinds for source in other.document.sources)
        return has_log and can_check(other, rule, node)

    blind = [node for node in witnesses if not would_show(node)]
    # Either end logs the loss of a link, and any peer logs the loss of a node.
    is_one_enough = all(map(_is_link, findings)) or nodes_of(findings).isdisjoint(witnesses)
    if not blind or (is_one_enough and len(blind) < len(witnesses)):
        return None
    blindness = _describe_unchecked(rule, blind, other, label)
    has_all_logs = all(has_counterpart(source, other) for source in sources if source.node in blind)
    # The same logs would be too short again if they were collected at once.
    if blindness.collect and _collected_nodes(other).issuperset(blind) and has_all_logs:
        return Blindness(blindness.why, "Collect a bundle with later logs.")
    return blindness


def _describe_unchecked(rule: str, nodes: Sequence[str], report: ComparedReport, label: str) -> Blindness:
    collect = _collect_on(nodes, label)
    if absent := [node for node in nodes if node not in report.nodes_in_bundle]:
        return Blindness(f"The {label} bundle has no files from {list_nodes(absent)}.", collect)
    reasons = (
        check.reason.rstrip(". ")
        for check in report.checks[rule]
        if check.node in ("", *nodes) and check.outcome not in (Outcome.FOUND, Outcome.CLEAR)
    )
    reason = next(reasons, "The log that showed the finding is missing")
    return Blindness(f"The check had no result for {list_nodes(nodes)} in the {label} bundle. {reason}.", collect)


def _collect_on(nodes: Sequence[str], label: str) -> str:
    """Return the advice for a gap in the new bundle. A gap in the old one can no longer be closed."""
    if label != "new":
        return ""
    return f"Run the script of `pveforensics collect` on {list_nodes(nodes) or 'any node'}."


def _cited_sources(findings: Sequence[Finding], report: ComparedReport) -> list[Source]:
    paths = dict.fromkeys(line.path for finding in findings for line in report.lines(finding.evidence))
    return [report.sources[path] for path in paths if path in report.sources]


def has_counterpart(source: Source, report: ComparedReport) -> bool:
    """Return whether a report has a complete file with the same role as a file of the other report."""
    if source.kind == GUEST_CONFIGURATION:
        return (source.kind, posixpath.basename(source.path)) in report.intact_files
    kinds = SYSTEM_LOGS if source.kind in SYSTEM_LOGS else {source.kind}
    nodes = [node for kind in kinds for node in report.nodes_by_intact_kind.get(kind, ())]
    return bool(nodes) if is_shared(source) else source.node in nodes


def _is_link(finding: Finding) -> bool:
    return finding.is_about("link")


def standing_refusals(*documents: Document) -> list[Event]:
    """Return the last edit of corosync.conf that corosync refused on each node, unless it has loaded the file since."""
    kinds = _REFUSALS | _LOADS
    events = (event for document in documents for event in document.events if event.kind in kinds)
    latest = {event.node: event for event in sorted(events, key=_order)}
    return [event for event in latest.values() if event.kind in _REFUSALS]


def _order(event: Event) -> tuple[int, bool]:
    """Sort by time. A refusal follows the reload that has the same timestamp."""
    moment = restore_time(event.last or event.at)
    return moment.us if moment else 0, event.kind in _REFUSALS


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
