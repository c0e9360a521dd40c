"""What a fleet run keeps of each file and of each case document. Times are microseconds since 1970 in UTC."""

import json
import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import TypeVar

import msgspec

from pveforensics.case import schema
from pveforensics.case.incident_lookup import UNRANKED
from pveforensics.common.grouping import group_by_key
from pveforensics.compare.identity import ClusterIdentity
from pveforensics.compare.reports import parse_spans
from pveforensics.model import POSSIBLE, BootManner, Criticality, FindingKind, Outcome
from pveforensics.model.outages import RELAPSE_US
from pveforensics.report.phrases import time_us
from pveforensics.timebase import HOUR, SECOND, merge_spans

_SURROGATE = re.compile(r"[\ud800-\udfff]")
_Row = TypeVar("_Row", bound=msgspec.Struct)


class FileRow(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """One file that was given. `status` is analyzed, partial, duplicate or not_analyzed.

    `case_id` is unique, also for a duplicate, so that joins do not double any rows. `duplicate_of` is the `case_id` of
    the file that counts. `document` is the path of the case document below the output directory.
    """

    case_id: str
    path: str
    status: str
    customer: str = ""
    ticket: str = ""
    reason: str = ""
    duplicate_of: str = ""
    size: int | None = None
    modified_ms: int | None = None
    seconds: float | None = None
    rules: str = ""
    document: str = ""


class MainFailure(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """The finding after which the report names an incident, with the title of its root cause if that is another one."""

    rule: str
    title: str
    confidence: float
    began_with: str = ""


class FindingRow(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """One finding. It is a `head` if a period of its incident is counted by it, or if it belongs to no incident.

    One head has the first `action` of its whole incident, and in `began_with` the title of the root cause, if that is
    another finding. An ongoing finding has that title too. The root cause, `incident_severity` and `recovered` are
    those of the report. `leads_report` marks the failure that its headline is about. `incident_rank` is that of the
    report, and `main` is None if the finding is the main failure itself.
    """

    finding_id: str
    rule: str
    rule_title: str = ""
    incident_id: str = ""
    head: bool = True
    ongoing: bool = False
    class_: str = ""
    kind: str = FindingKind.EVENT.value
    criticality: str = Criticality.INFO.value
    confidence: float = 0.0
    subject: str = ""
    nodes: tuple[str, ...] = ()
    guests: tuple[str, ...] = ()
    start_us: int | None = None
    end_us: int | None = None
    cause: str = ""
    title: str = ""
    action: str = ""
    began_with: str = ""
    accepted: bool = False
    incident_severity: str = ""
    recovered: bool = False
    leads_report: bool = False
    incident_rank: int = UNRANKED
    main: MainFailure | None = None
    first_action_s: float | None = None
    recovery_s: float | None = None

    @property
    def main_rule(self) -> str:
        """The rule of the main failure of this finding's incident."""
        return self.main.rule if self.main else self.rule

    def named_by_incident(self) -> "FindingRow":
        """Return the row with the title and the root cause that the report gives its incident."""
        if self.main is None:
            return self
        confidence = min(self.confidence, self.main.confidence)
        return msgspec.structs.replace(
            self, title=self.main.title, began_with=self.main.began_with, confidence=confidence
        )

    @property
    def level(self) -> int:
        """The criticality from 0 for info to 4 for catastrophic."""
        return Criticality(self.criticality).rank

    @property
    def is_significant(self) -> bool:
        """Whether the finding is severe and certain enough to be counted, and was not accepted."""
        return self.level > 0 and self.confidence >= POSSIBLE and not self.accepted

    @property
    def is_fault(self) -> bool:
        """Whether the finding is an event that counts toward recurrences and correlations."""
        return self.kind == FindingKind.EVENT and self.head and self.is_significant


class NodeRow(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """One node of a case."""

    node: str
    nodeid: int | None = None
    machine_id: str = ""
    in_bundle: bool = False
    log_hours: float = 0.0
    boots: int = 0
    unclean_boots: int = 0


class VersionRow(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """The version of a component at the end of a node's logs."""

    node: str
    component: str
    version: str
    device: str = ""


class ChangeRow(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """One change. Only a change of a version has a `component`."""

    node: str = ""
    at_us: int | None = None
    kind: str = ""
    component: str = ""
    old: str = ""
    new: str = ""
    text: str = ""
    actor: str = ""


class CheckGroup(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """The rules with one outcome. Their ids are joined by spaces, since hundreds of strings need far more memory."""

    outcome: str
    rules: str
    node: str = ""


class CaseRows(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """Everything that the tables need of one case. It can be pickled, and msgspec can encode and decode it.

    `as_of_us` is the end of the logs or, in a bundle without logs, the time that its command output shows.
    """

    identity: ClusterIdentity = ClusterIdentity()
    periods: tuple[tuple[int, int], ...] = ()
    as_of_us: int | None = None
    status: str = "unknown"
    is_unjudged: bool = False
    severity: str = Criticality.INFO.value
    headline: str = ""
    findings: tuple[FindingRow, ...] = ()
    nodes: tuple[NodeRow, ...] = ()
    versions: tuple[VersionRow, ...] = ()
    changes: tuple[ChangeRow, ...] = ()
    checks: tuple[CheckGroup, ...] = ()

    def checked_rules(self) -> set[str]:
        """Return the rules that could have found their fault on at least one node with logs."""
        checked: set[str] = set()
        unchecked_on: dict[str, set[str]] = {}
        for group in self.checks:
            if group.outcome == Outcome.COULD_NOT_CHECK:
                unchecked_on[group.node] = set(group.rules.split())
            else:
                checked.update(group.rules.split())
        unchecked_anywhere = set().union(*unchecked_on.values())
        for node in self.nodes:
            if node.log_hours:
                checked |= unchecked_anywhere - unchecked_on.get("", set()) - unchecked_on.get(node.node, set())
        return checked


RowReader = Callable[[FileRow], CaseRows]
"""Returns the rows of an analyzed or partial file. It is called several times for each, so it should not keep them."""


def rows_of_document(document: schema.Document) -> CaseRows:
    """Return the rows of a case."""
    spans = merge_spans(span for node in document.nodes for span in parse_spans(node.coverage))
    outcomes = group_by_key(((check.outcome, check.node), check.rule) for check in document.checks)
    rows = CaseRows(
        identity=ClusterIdentity.from_document(document),
        periods=tuple((start.us, end.us) for start, end in spans),
        as_of_us=spans[-1][1].us if spans else time_us(document.at_end.at),
        status=document.summary.status,
        is_unjudged=document.summary.unjudged,
        severity=document.summary.severity,
        headline=document.summary.headline,
        findings=tuple(_finding_rows(document)),
        nodes=tuple(_node_row(node) for node in document.nodes),
        versions=tuple(
            VersionRow(node=node.name, component=each.component, device=each.device, version=each.version)
            for node in document.nodes
            for each in node.versions
        ),
        changes=tuple(_change_row(change) for change in document.changes),
        checks=tuple(
            CheckGroup(outcome=outcome, node=node, rules=" ".join(rules))
            for (outcome, node), rules in sorted(outcomes.items())
        ),
    )
    return with_valid_text(rows)


def with_valid_text(row: _Row) -> _Row:
    """Return a value with its lone surrogates escaped. They stand for undecodable bytes, which UTF-8 cannot hold."""
    text = json.dumps(msgspec.to_builtins(row), ensure_ascii=False)
    escaped = _SURROGATE.sub(lambda found: rf"\\u{ord(found[0]):04x}", text)
    return msgspec.json.decode(escaped, type=type(row))


def _finding_rows(document: schema.Document) -> Iterator[FindingRow]:
    rule_titles = {check.rule: check.name for check in document.checks}
    incident_facts = dict(_incident_facts_by_finding(document))
    actions = _first_actions(document, incident_facts)
    ongoing = set(document.at_end.ongoing)
    titles = {finding.id: finding.title for finding in document.findings}
    other_periods = set(_other_periods_of_heads(document))
    leading = {summary.head for summary in document.summary.incidents if summary.incident == document.summary.incident}
    for finding in document.findings:
        facts = incident_facts.get(finding.id, _IncidentFacts(head_id=finding.id))
        is_head = finding.id == facts.head_id
        names_root = (is_head or finding.id in ongoing) and finding.id != facts.root_id
        milestones = facts.milestones if is_head else schema.ResponseMilestones()
        yield FindingRow(
            finding_id=finding.id,
            rule=finding.rule,
            rule_title=rule_titles.get(finding.rule, ""),
            incident_id=facts.incident_id,
            head=is_head or finding.id in other_periods,
            ongoing=finding.id in ongoing,
            class_=finding.class_,
            kind=finding.kind,
            criticality=finding.criticality,
            confidence=finding.confidence,
            subject=finding.subject,
            nodes=tuple(finding.nodes),
            guests=tuple(finding.guests),
            start_us=time_us(finding.start),
            end_us=time_us(finding.end),
            cause=finding.best_cause.cause if finding.best_cause else "",
            title=finding.title,
            action=actions.get(finding.id, ""),
            began_with=titles.get(facts.root_id, "") if names_root else "",
            accepted=finding.accepted is not None,
            incident_severity=facts.severity,
            recovered=facts.recovered,
            leads_report=finding.id in leading,
            incident_rank=facts.rank,
            main=None if finding.id == facts.main_id else facts.main,
            first_action_s=_seconds_between(milestones.first_sign, milestones.first_action),
            recovery_s=_seconds_between(milestones.first_sign, milestones.restored),
        )


def _other_periods_of_heads(document: schema.Document) -> Iterator[str]:
    """Yield the ids of the findings in which the main fault of an incident occurred at another time.

    A known problem is one incident for all of its days. Counting it once would count the bundles, not the failures.
    """
    findings = {finding.id: finding for finding in document.findings}
    for incident in document.incidents:
        head = findings.get(incident.head or incident.root)
        if head is None or head.start is None:
            continue
        for other in filter(None, map(findings.get, incident.findings)):
            is_same_fault = (other.rule, other.subject) == (head.rule, head.subject)
            if is_same_fault and _are_apart(head, other):
                yield other.id


def _are_apart(one: schema.Finding, other: schema.Finding) -> bool:
    gaps_s = (_seconds_between(one.end, other.start), _seconds_between(other.end, one.start))
    return any(gap_s is not None and gap_s * SECOND > RELAPSE_US for gap_s in gaps_s)


def _seconds_between(start: str | None, end: str | None) -> float | None:
    start_us, end_us = time_us(start), time_us(end)
    return None if start_us is None or end_us is None else (end_us - start_us) / SECOND


class _IncidentFacts(msgspec.Struct, frozen=True, gc=False):
    """What the findings of one incident share."""

    head_id: str
    incident_id: str = ""
    root_id: str = ""
    severity: str = ""
    recovered: bool = False
    rank: int = UNRANKED
    main_id: str = ""
    milestones: schema.ResponseMilestones = schema.ResponseMilestones()
    main: MainFailure | None = None


def _incident_facts_by_finding(document: schema.Document) -> Iterator[tuple[str, _IncidentFacts]]:
    """Yield the id of each finding that belongs to an incident, with the facts of that incident."""
    summaries = {summary.incident: summary for summary in document.summary.incidents}
    findings = {finding.id: finding for finding in document.findings}
    for incident in document.incidents:
        facts = _IncidentFacts(incident.head or incident.root, incident.id)
        if summary := summaries.get(incident.id):
            facts = msgspec.structs.replace(
                facts,
                root_id=summary.cause.finding,
                rank=summary.rank,
                main_id=summary.head,
                milestones=summary.milestones,
                main=_main_failure(summary, findings),
                severity=summary.severity,
                recovered=summary.status == "recovered",
            )
        for finding_id in incident.findings:
            yield finding_id, facts


def _main_failure(summary: schema.IncidentSummary, findings: Mapping[str, schema.Finding]) -> MainFailure | None:
    main = findings.get(summary.head)
    if main is None:
        return None
    root = findings.get(summary.cause.finding, main)
    began_with = "" if root is main else root.title
    return MainFailure(rule=main.rule, title=main.title, confidence=main.confidence, began_with=began_with)


def _with_heads(finding_ids: Sequence[str], incident_facts: Mapping[str, _IncidentFacts]) -> list[str]:
    """Return the ids with the main finding of each incident, which stands for all of its findings."""
    return [*finding_ids, *(incident_facts[each].head_id for each in finding_ids if each in incident_facts)]


def _first_actions(document: schema.Document, incident_facts: Mapping[str, _IncidentFacts]) -> dict[str, str]:
    """Map finding ids to the goal of their most urgent repair, or else to the first recommended step.

    A step with a caution is left out, since only its report warns.
    """
    advised = [(each, step.remedy) for step in document.steps for each in _with_heads(step.findings, incident_facts)]
    own = [(finding.id, remedy) for finding in document.findings for remedy in finding.remedies]
    states = {finding.id for finding in document.findings if finding.kind == FindingKind.STATE}
    actions: dict[str, str] = {}
    for repair in document.repairs:
        for finding_id in _with_heads(repair.findings, incident_facts):
            actions.setdefault(finding_id, f"Follow the steps in the report: {repair.goal}")
    for finding_id, remedy in (*advised, *own):
        # A state needs no diagnosis, so its repair comes first.
        is_diagnosis_of_state = finding_id in states and remedy.step == "look"
        if remedy.step != "hold" and not is_diagnosis_of_state:
            actions.setdefault(finding_id, "" if remedy.caution else remedy.text)
    return actions


def _node_row(node: schema.Node) -> NodeRow:
    return NodeRow(
        node=node.name,
        nodeid=node.nodeid,
        machine_id=node.machine_id,
        in_bundle=node.in_bundle,
        log_hours=sum(end.us - start.us for start, end in merge_spans(parse_spans(node.coverage))) / HOUR,
        boots=len(node.boots),
        unclean_boots=sum(boot.manner == BootManner.UNCLEAN for boot in node.boots),
    )


def _change_row(change: schema.Change) -> ChangeRow:
    return ChangeRow(
        node=change.node,
        at_us=time_us(change.at),
        kind=change.kind,
        component=change.component,
        old=change.old,
        new=change.new,
        text=change.what,
        actor=change.actor or "",
    )
