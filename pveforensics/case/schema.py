"""The schema pveforensics.case/1 of the JSON report, used both for writing and for reading.

Most classes have a counterpart of the same name in `model/`, which documents them. A reader ignores unknown keys,
so it can also render a newer report, and `migration` fills in what an older one lacks. Times are RFC 3339 strings in
UTC with milliseconds, or None.
"""

# This module avoids `from __future__ import annotations`, which would make msgspec parse every type again.
from typing import Annotated, Any

import msgspec

from pveforensics.model import (
    Acceptance,
    BundleInfo,
    FindingRole,
    Group,
    GuestEffect,
    Headline,
    Link,
    NotRead,
    WallClock,
    describe_finding,
)
from pveforensics.model.advice import DoneMeasure
from pveforensics.model.subjects import HasSubject

SCHEMA = "pveforensics.case/1"
Time = (
    Annotated[str, msgspec.Meta(pattern=r"^\d{4}-[01]\d-[0-3]\dT[0-2]\d:[0-5]\d:[0-5]\d(\.\d+)?(Z|[+-]\d\d:\d\d)$")]
    | None
)


class Generator(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """The program, rules and options that produced the report. `now` is the time of the run."""

    name: str = "pveforensics"
    version: str = ""
    rules_sha256: str = ""
    options: dict[str, Any] = {}
    now: str | None = None


class Member(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    name: str
    nodeid: int = 0
    votes: int = 1


class Cluster(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    name: str = ""
    nodes: list[str] = []
    expected_votes: int | None = None
    quorum: int | None = None
    qdevice: bool = False
    qdevice_votes: int = 0
    two_node: bool = False
    wait_for_all: bool = False
    last_man_standing: bool = False
    auto_tie_breaker: bool = False
    token_ms: int | None = None
    links: int = 0
    members: list[Member] = []


class Span(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    start: Time = None
    end: Time = None


class Boot(Span, frozen=True, kw_only=True, gc=False):
    """One boot of a node. `ended_by` is the verdict, and `manner` is what the log markers alone show."""

    ended_by: str = ""
    manner: str = ""
    why: str = ""
    next_start: Time = None
    boot_id: str = ""
    evidence: list[str] = []


class AnchorPair(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """One protocol round that two nodes logged: the id of this node's line, the other node, and the id of its line."""

    kind: str = ""
    node: str = ""
    own: str = ""
    other: str = ""


class ClockOffset(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    start: Time = None
    offset_s: float = 0.0
    error_s: float = 0.0
    anchors: dict[str, int] = {}
    against: list[str] = []
    stepped_s: float = 0.0
    pairs: list[AnchorPair] = []


class ComponentVersion(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    component: str
    device: str = ""
    version: str = ""
    evidence: list[str] = []


class NodePeriod(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    state: str = "unknown"
    start: Time = None
    end: Time = None
    since: Time = None
    basis: str = "own_log"
    absent: bool = False
    planned: bool = False
    evidence: list[str] = []


class Node(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    name: str
    name_basis: str = ""
    nodeid: int | None = None
    in_bundle: bool = False
    timezone: str | None = None
    timezone_basis: str = ""
    year_basis: str = ""
    year_sources: list[str] = []
    clock_offset_s: float = 0.0
    clock_error_s: float = 0.0
    clock_offsets: list[ClockOffset] = []
    boots: list[Boot] = []
    coverage: list[Span] = []
    machine_id: str = ""
    addresses: list[str] = []
    versions: list[ComponentVersion] = []
    periods: list[NodePeriod] = []


class Source(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    path: str
    node: str = ""
    kind: str = ""
    size: int = 0
    sha256: str = ""
    lines: int = 0
    first: Time = None
    last: Time = None
    format: str = ""
    recognized: int = 0
    converted: bool = False


class Interval(msgspec.Struct, HasSubject, frozen=True, kw_only=True, gc=False):
    subject: str
    state: str
    start: Time = None
    end: Time = None
    start_error_s: float | None = None
    end_error_s: float | None = None
    node: str = ""
    fields: dict[str, str] = {}
    evidence: list[str] = []


class Event(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    id: str
    kind: str
    node: str = ""
    at: Time = None
    error_s: float | None = None
    basis: str = ""
    fields: dict[str, str] = {}
    count: int = 1
    last: Time = None
    evidence: list[str] = []


class Partition(Span, frozen=True, kw_only=True, gc=False):
    groups: list[Group] = []


class Belief(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    node: str
    start: Time = None
    end: Time = None
    quorate: bool | None = None
    members: list[str] = []
    master: str = ""
    lrm: str = ""


class RequirementRow(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    user: str
    needs: str
    purpose: str = "start"
    chain: list[str] = []
    defect: str = ""
    expected: str = ""
    actual: str = ""
    basis: str = "shown"
    finding: str | None = None
    incident: str | None = None
    evidence: list[str] = []


class Placement(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    guest: str
    node: str = ""
    verdict: str = "unknown"
    row: int | None = None
    why: str = ""
    evidence: list[str] = []


class Change(msgspec.Struct, HasSubject, frozen=True, kw_only=True, gc=False):
    at: Time = None
    node: str = ""
    what: str = ""
    kind: str = ""
    evidence: list[str] = []
    topic: str = ""
    guest: str = ""
    component: str = ""
    old: str = ""
    new: str = ""
    actor: str | None = None
    subject: str = ""
    key: str = ""
    file: str = ""
    old_source: str = ""
    is_time_exact: bool = True
    after: Time = None
    reverted_at: Time = None
    is_pending: bool = False
    open_logins: list[str] = []
    incident: str | None = None
    role: str = ""


class Reason(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """One piece of evidence for a cause (`weight` above 0) or against it."""

    text: str
    weight: float = 0.0
    evidence: list[str] = []


class Cause(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """A possible cause. `for` and `against` list evidence ids, and `reasons` describe the same evidence in words."""

    cause: str
    confidence: float = 0.0
    speaks_for: list[str] = msgspec.field(name="for", default_factory=list)
    speaks_against: list[str] = msgspec.field(name="against", default_factory=list)
    reasons: list[Reason] = []
    decided_by: str = ""


class RuledOut(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    cause: str
    why: str = ""
    evidence: list[str] = []


class Remedy(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """One recommended step. The keys are in reading order: the node, the action, the caution, the command, the result."""

    step: str = "press"
    node: str = ""
    text: str
    caution: str = ""
    command: str = ""
    expect: str = ""
    repair: str = ""


class AdvisedStep(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    haste: str
    findings: list[str] = []
    remedy: Remedy
    immediate: bool = False
    purpose: str = ""
    repair: str = ""
    replaces_repair: bool = False


class RepairStep(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """One step of a repair. `command` is null for manual work, and a step that `continues` shares the previous number."""

    role: str = "check"
    text: str
    node: str = ""
    command: str | None = None
    expect: str = ""
    otherwise: str = ""
    continues: bool = False
    decides: bool = False


class Repair(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """The procedure that ends one state. The first row of `table` is its header."""

    id: str = ""
    incident: str = ""
    procedure: str = ""
    stage: str = "guests"
    goal: str
    cautions: list[str] = []
    steps: list[RepairStep] = []
    afterward: list[str] = []
    table: list[list[str]] = []
    findings: list[str] = []
    guests: list[str] = []
    immediate: bool = False
    requires: list[str] = []
    alternative_to: str | None = None
    precaution: bool = False
    untested: bool = False
    manual: str = ""


class Measure(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    step: str
    expected_s: tuple[float, float] = (0.0, 0.0)
    measured_s: float | None = None
    note: str = ""
    start: Time = None


class Finding(msgspec.Struct, HasSubject, frozen=True, kw_only=True, gc=False):
    id: str
    rule: str = ""
    class_: str = msgspec.field(name="class", default="")
    criticality: str = "info"
    confidence: float = 0.0
    title: str = ""
    summary: str = ""
    headline: Headline = Headline()
    why: str = ""
    nodes: list[str] = []
    guests: list[str] = []
    storages: list[str] = []
    jobs: list[str] = []
    start: Time = None
    end: Time = None
    evidence: list[str] = []
    causes: list[Cause] = []
    ruled_out: list[RuledOut] = []
    remedies: list[Remedy] = []
    stopwatch: list[Measure] = []
    docs: str = ""
    manual: str = ""
    references: list[str] = []
    course: str = ""
    ending: str = ""
    intermittent: bool = False
    severity_reason: str = ""
    impact: GuestEffect = GuestEffect()
    proof: list[str] = []
    subject: str = ""
    accepted: Acceptance | None = None
    kind: str = "event"
    needs_working: list[str] = []
    recovered_by: Time = None
    logged_end: Time = None
    recovery_proof: list[str] = []
    start_meaning: str = "itself"
    reading: bool = False
    needs_ticket: bool = False
    background: bool = False

    @property
    def claim(self) -> str:
        """The title as a part of a sentence."""
        return self.title.rstrip(". ")

    @property
    def best_cause(self) -> Cause | None:
        """The most probable cause."""
        return max(self.causes, key=lambda cause: cause.confidence, default=None)

    def __repr__(self) -> str:
        return describe_finding(self.rule, self.criticality, self.title)


class GuestImpact(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    guest: str
    name: str = ""
    down_from: Time = None
    down_to: Time = None
    data_age_s: float | None = None
    node_before: str = ""
    node_after: str = ""
    planned: bool | None = None


class LastBackup(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    guest: str
    at: Time = None
    age_s: float | None = None
    evidence: list[str] = []


class GuestBackup(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    guest: str
    name: str = ""
    state: str = ""
    at: Time = None
    storage: str = ""
    evidence: list[str] = []


class Impact(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    guests: list[GuestImpact] = []
    backups: list[LastBackup] = []


class Incident(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    id: str
    title: str = ""
    start: Time = None
    end: Time = None
    root: str = ""
    findings: list[str] = []
    links: list[Link] = []
    impact: Impact = Impact()
    recurrence: str = ""
    head: str = ""
    long_standing: bool = False
    during_repair: list[str] = []
    is_familiar: bool = False
    age: str = ""


class Check(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    rule: str
    outcome: str = ""
    reason: str = ""
    node: str = ""
    name: str = ""
    class_: str = msgspec.field(name="class", default="")
    searched: list[str] = []


class Benign(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    text: str
    why: str = ""
    rule: str = ""
    evidence: list[str] = []


class UnexplainedLine(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """Lines of one kind that look like errors and that no rule explains.

    `relevance` is open, recurring, passed or habitual. `background` lines have no bearing on the subject of the report.
    With `no_effect`, the bundle shows that what the lines are about works.
    """

    text: str
    says: str = ""
    program: str = ""
    nodes: list[str] = []
    count: int = 1
    start: Time = None
    end: Time = None
    weight: int = 0
    relevance: str = "open"
    no_effect: bool = False
    background: bool = False
    evidence: list[str] = []


class Evidence(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """One line of one file. `at` is the node's own time in UTC, and `written` is the timestamp as it was logged.

    A `derived` text was assembled from values in the file and is not a quotation. A `converted` line is from a file in
    another format, such as JSON, and has the text and number that it got in the conversion.
    """

    path: str
    line: int = 0
    node: str = ""
    at: Time = None
    written: str = ""
    text: str = ""
    match: tuple[int, int] | None = None
    before: tuple[str, ...] = ()
    after: tuple[str, ...] = ()
    derived: bool = False
    converted: bool = False


class NodeAtEnd(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    name: str
    state: str = "unknown"
    since: Time = None
    absent: bool = False
    removed: bool = False
    login_problem: str = ""
    evidence: list[str] = []


class GuestAtEnd(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    guest: str
    state: str = "unknown"
    node: str = ""
    since: Time = None
    evidence: list[str] = []
    blockers: list[str] = []


class Citation(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    evidence: list[str] = []


class AtEnd(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    at: Time = None
    ongoing: list[str] = []
    statement: str = ""
    detail: str = ""
    brief: str = ""
    nodes: list[NodeAtEnd] = []
    guests: list[GuestAtEnd] = []
    citations: list[Citation] = []


class ImpactRow(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    guest: str
    name: str = ""
    incident: str = ""
    effect: str = "unknown"
    text: str = ""
    start: Time = None
    end: Time = None
    ongoing: bool = False
    duration_s: float | None = None
    bound: str = "exact"
    data_age_s: float | None = None
    last_backup: Time = None
    evidence: list[str] = []
    start_bound: str = "exact"
    end_bound: str = "exact"
    restart: str = ""
    recovered_to: str = ""
    actor: str | None = None
    presumed: bool = False
    lost_network_first: bool = False
    disk_access: str = ""
    stays_down: str = ""
    outage_count: int = 1
    observed: str = ""
    uptime_s: float = 0.0
    undecided: bool = False
    lacks_backup_job: bool = False
    newer_data_on: str = ""
    newer_data_presumed: bool = False
    newer_data_left_on: str = ""
    newer_data_possibly_on: str = ""
    data_lost_earlier: bool = False
    lost_by_restore: bool = False
    lost_by_failover: bool = False
    restarted_by: str = ""
    pool: str = ""
    tags: list[str] = []
    unplanned_from: Time = None


class StoryRow(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    at: Time = None
    incident: str = ""
    finding: str = ""
    nodes: list[str] = []
    guests: list[str] = []
    text: str = ""
    basis: str = "logged"
    why: str = ""
    key: bool = True
    evidence: list[str] = []
    label: str = ""
    bound: str = "exact"


class SequenceRow(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    at: Time = None
    kind: str = "action"
    text: str = ""
    short: str = ""
    node: str = ""
    actor: str | None = None
    guests: list[str] = []
    count: int = 1
    basis: str = "logged"
    result: str = "unknown"
    mark: str = ""
    evidence: list[str] = []
    bound: str = "exact"
    is_key: bool = False


class EventSequence(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    incident: str = ""
    rows: list[SequenceRow] = []
    activity: list[SequenceRow] = []
    start: Time = None
    end: Time = None
    omitted: int = 0
    unread: int = 0
    has_suspected_change: bool = False


class Annotation(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    at: Time = None
    text: str = ""
    incident: str | None = None
    kind: str = "note"


class ExcerptLine(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    at: Time = None
    node: str = ""
    path: str = ""
    line: int = 0
    program: str = ""
    text: str = ""
    note: str = ""
    routine: bool = False
    unusual: bool = False


class LogExcerpt(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    incident: str = ""
    start: Time = None
    end: Time = None
    omitted: int = 0
    incomplete_nodes: list[str] = []
    lines: list[ExcerptLine] = []


class MetricPoint(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    at: Time = None
    value: float = 0.0
    resolution_s: int = 10


class MetricSeries(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    subject: str = ""
    quantity: str = ""
    label: str = ""
    usual: float | None = None
    points: list[MetricPoint] = []


class MetricChart(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    title: str = ""
    unit: str = "percent"
    series: list[MetricSeries] = []


class BackupPeriod(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    start: Time = None
    end: Time = None


class LeadUp(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    incident: str = ""
    text: str = ""
    start: Time = None
    end: Time = None
    at: Time = None
    label: str = ""
    backups: list[BackupPeriod] = []
    charts: list[MetricChart] = []
    evidence: list[str] = []
    notable: bool = False
    guest: str = ""
    until: Time = None
    actions: list[Time] = []


class KeyFact(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    topic: str
    answer: str = ""
    detail: str = ""
    findings: list[str] = []
    evidence: list[str] = []


class ExplanationSentence(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    kind: str = "state"
    text: str = ""
    evidence: list[str] = []
    basis: str = "derived"


class Lead(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """An action, a login or a new message that preceded a failure whose cause is unknown. It is not a cause."""

    at: Time = None
    node: str = ""
    text: str = ""
    evidence: list[str] = []


class IncidentCause(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    text: str = ""
    brief: str = ""
    basis: str = "unknown"
    confidence: float | None = None
    finding: str = ""
    origin: str = ""
    change: str = ""


class ResponseStep(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    at: Time = None
    node: str = ""
    actor: str | None = None
    text: str = ""
    result: str = "unknown"
    basis: str = "logged"
    evidence: list[str] = []
    automatic: bool = False
    routine: bool = False
    short: str = ""
    bound: str = "exact"


class ResponseMilestones(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    first_sign: Time = None
    notified: Time = None
    first_action: Time = None
    restored: Time = None


class IncidentOutcome(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    status: str = "unconfirmed"
    end: Time = None
    end_bound: str = "exact"
    basis: str = "unknown"


class IncidentLines(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    headline: list[Citation] = []
    change: list[str] = []
    fix: list[str] = []
    outcome: list[str] = []
    hazard: list[str] = []
    data_loss: list[str] = []
    exposure: list[str] = []


class FateGroup(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    fate: str
    guests: list[str] = []
    nodes: list[str] = []
    evidence: list[str] = []


class IncidentSummary(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    incident: str
    title: str = ""
    head: str = ""
    kind: str = ""
    severity: str = "info"
    status: str = "unknown"
    start: Time = None
    end: Time = None
    nodes: list[str] = []
    roles: list[FindingRole] = []
    impact_level: str = "unknown"
    impact_reason: str = ""
    explanation: list[ExplanationSentence] = []
    leads: list[Lead] = []
    headline: str = ""
    cause: IncidentCause = IncidentCause()
    category: str = "warning"
    rank: int = 0
    long_standing: bool = False
    response: list[ResponseStep] = []
    milestones: ResponseMilestones = ResponseMilestones()
    detection: str = ""
    hazard: str = ""
    fix: str = ""
    is_of_unknown_age: bool = False
    outcome: IncidentOutcome = IncidentOutcome()
    lines: IncidentLines = IncidentLines()
    without_time: str = ""
    guest_sentences: list[str] = []
    guest_fates: list[FateGroup] = []

    @property
    def kind_title(self) -> str:
        """The title of all incidents of its kind."""
        return f"{self.title}, and similar incidents"


class Summary(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    headline: str = ""
    severity: str = "info"
    severity_reason: str = ""
    status: str = "unknown"
    incident: str | None = None
    findings: list[str] = []
    root_cause: str | None = None
    at: Time = None
    clock: WallClock = WallClock()
    node_count: int = 0
    is_node_count_exact: bool = False
    impact: str = ""
    impact_level: str = ""
    impact_reason: str = ""
    gaps: list[str] = []
    facts: list[KeyFact] = []
    incidents: list[IncidentSummary] = []
    selection: str = ""
    news_status: str | None = None
    unjudged: bool = False
    begins_with_boot: bool = False
    citations: list[Citation] = []
    without_cause: str = ""


class IncidentPage(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """The keys that would differ if the incident of its `summary` led. `repairs` has the IDs of the immediate ones."""

    summary: Summary = Summary()
    at_end: AtEnd = AtEnd()
    steps: list[AdvisedStep] = []
    repairs: list[str] = []


class DowntimeRow(ImpactRow, frozen=True, kw_only=True, gc=False):
    planned: bool | None = None
    node_before: str = ""
    node_after: str = ""
    finding: str = ""
    reasons: list[str] = []
    starter: str = ""


class OutageRow(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    subject: str
    effect: str = "failing"
    start: Time = None
    end: Time = None
    start_bound: str = "exact"
    end_bound: str = "exact"
    planned: bool = False
    basis: str = "logged"
    incident: str | None = None
    evidence: list[str] = []
    name: str = ""
    ongoing: bool = False
    duration_s: float | None = None
    bound: str = "exact"
    during_repair: bool = False
    condition: str = ""
    start_close: bool = False
    end_close: bool = False
    presumed_running: bool = False
    stopped_at: Time = None
    step_of: list[str] = []
    actor: str | None = None
    request: str = ""
    proof: list[str] = []


class SummedDowntime(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    count: int = 0
    duration_s: float | None = 0.0
    bound: str = "exact"


class GuestAvailability(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    guest: str
    name: str = ""
    unplanned: SummedDowntime = SummedDowntime()
    requested: SummedDowntime = SummedDowntime()
    start: Time = None
    end: Time = None
    covered_s: float = 0.0
    availability: float | None = None
    availability_min: float = 0.0
    availability_without_requested: float | None = None
    availability_without_requested_min: float = 0.0
    is_removed: bool = False


class TicketOutcome(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    subject: str
    start: Time = None
    end: Time = None
    confirmed: bool = False
    incident: str | None = None


class Downtime(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    start: Time = None
    end: Time = None
    planned: bool | None = None


class GuestStory(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """The guest of --guest, its downtimes, and the ids of the findings that the summary covers."""

    guest: str
    name: str = ""
    down: list[Downtime] = []
    findings: list[str] = []


class StoryPhrase(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """A piece of a statement. Its `role` is person, api_token or address, or empty for words that anybody may read."""

    text: str
    role: str = ""


class StoryCommand(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """What to type on which node, and what to expect. `line` is empty for manual work."""

    node: str = ""
    line: str = ""
    expected: str = ""


class StoryStatement(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """One statement of a story. `phrases` add up to its text, and exist only if that mentions a person or a client."""

    part: str
    kind: str
    basis: str
    text: str
    evidence: list[str] = []
    phrases: list[StoryPhrase] = []
    label: str = ""
    short: str = ""
    at: Time = None
    node: str = ""
    guests: list[str] = []
    count: int = 1
    result: str = ""
    incident: str = ""
    repair: str = ""
    command: StoryCommand | None = None
    in_repair: bool = False
    is_internal: bool = False
    bound: str = "exact"
    is_key: bool = False


class StoryOutcome(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """The status of one incident. `name` is its display name, and `end_bound` is exact, latest or reported."""

    status: str = "unknown"
    name: str = ""
    is_over: bool = False
    end: Time = None
    end_bound: str = "exact"
    checked_at: Time = None
    evidence: list[str] = []
    is_anything_down: bool = False


class StoryPeriod(Span, frozen=True, kw_only=True, gc=False):
    """A period of an outage. It may have begun before an open start, or lasted beyond an open end."""

    certainty: str = "measured"
    has_open_start: bool = False
    has_open_end: bool = False


class StoryImpact(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """One row of the impact table, which sums up the outages of its subjects."""

    what: str
    effect: str = ""
    start: str = ""
    until: str = ""
    duration: str = ""
    last_backup: str = ""
    subjects: list[str] = []
    is_of_guests: bool = False
    planned: bool = False
    ongoing: bool = False
    periods: list[StoryPeriod] = []
    evidence: list[str] = []


class StoryProof(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """The lines that can prove the cause, the failure or the recovery, the best first."""

    claim: str
    evidence: list[str] = []


class Story(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """What every output tells about one incident, or about the whole bundle if `incident` is empty."""

    incident: str = ""
    subject: str = ""
    at: Time = None
    shows_seconds: bool = False
    outcome: StoryOutcome = StoryOutcome()
    statements: list[StoryStatement] = []
    impact: list[StoryImpact] = []
    steps_title: str = ""
    activity: list[StoryStatement] = []
    activity_note: str = ""
    repairs: list[str] = []
    proofs: list[StoryProof] = []


class OriginalPassage(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """What an earlier release wrote about an incident. `quoted` is a log line, and `at` dates the times in the text."""

    incident: str = ""
    label: str
    text: str = ""
    quoted: str = ""
    items: list[str] = []
    evidence: list[str] = []
    at: Time = None


class NextFailure(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """The result of all single failures, as the whatif command predicts it."""

    text: str
    criticality: str = "info"
    fail: list[str] = []
    bad: int = 0
    unknown: int = 0
    total: int = 0
    scenario: str = ""
    offline: tuple[str, ...] = ()


class Redaction(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """The limits of --redact: how many names are also ordinary words, and whether configuration files supplied names."""

    ordinary_names: int = 0
    has_configuration: bool = False


class Document(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    schema: str
    generator: Generator = Generator()
    complete: bool = True
    summary: Summary = Summary()
    stories: list[Story] = []
    pages: list[IncidentPage] = []
    original_summary: list[OriginalPassage] = []
    at_end: AtEnd = AtEnd()
    impact: list[ImpactRow] = []
    downtimes: list[DowntimeRow] = []
    outages: list[OutageRow] = []
    availability: list[GuestAvailability] = []
    are_totals_omitted: bool = False
    reported: list[TicketOutcome] = []
    story: list[StoryRow] = []
    sequences: list[EventSequence] = []
    annotations: list[Annotation] = []
    log_excerpts: list[LogExcerpt] = []
    metrics: list[LeadUp] = []
    guest_story: GuestStory | None = None
    bundles: list[BundleInfo] = []
    cluster: Cluster = Cluster()
    nodes: list[Node] = []
    sources: list[Source] = []
    not_read: list[NotRead] = []
    intervals: list[Interval] = []
    intervals_total: int = 0
    events: list[Event] = []
    events_total: int = 0
    partitions: list[Partition] = []
    beliefs: list[Belief] = []
    placement: list[Placement] = []
    requirements: list[RequirementRow] = []
    backups: list[GuestBackup] = []
    changes: list[Change] = []
    findings: list[Finding] = []
    repairs: list[Repair] = []
    steps: list[AdvisedStep] = []
    prevention_done: list[DoneMeasure] = []
    next_failure: NextFailure | None = None
    incidents: list[Incident] = []
    checks: list[Check] = []
    benign: list[Benign] = []
    unexplained: list[UnexplainedLine] = []
    notes: list[str] = []
    redaction: Redaction | None = None
    evidence: dict[str, Evidence] = {}
