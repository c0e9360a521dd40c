"""What the rules found, ruled out or could not check."""

import enum
import functools
import textwrap
from collections.abc import Iterable, Mapping
from typing import Self

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.common.masking import mask_secrets
from pveforensics.model.advice import AdvisedStep, Remedy
from pveforensics.model.basics import NO_FIELDS, Criticality, content_id
from pveforensics.model.evidence import Event, Evidence
from pveforensics.model.incidents import RequirementRow
from pveforensics.model.outages import Aspect, Capability, Observation
from pveforensics.model.subjects import HasSubject
from pveforensics.timebase import Instant


class Reason(Struct, frozen=True, gc=False):
    """One piece of evidence for or against a cause, with its lines."""

    text: str
    weight: float
    evidence: tuple[Evidence, ...] = ()


class Cause(Struct, frozen=True, gc=False):
    """A possible cause of a finding with its score between 0 and 1."""

    cause: str
    confidence: float
    speaks_for: tuple[Reason, ...] = ()
    speaks_against: tuple[Reason, ...] = ()
    decided_by: str = ""


class RuledOut(Struct, frozen=True):
    """A cause that the evidence excludes."""

    cause: str
    why: str
    evidence: tuple[Evidence, ...] = ()


class Measure(Struct, frozen=True):
    """One step of a fence with its expected duration, its measured duration if known, and its start."""

    step: str
    expected_s: tuple[float, float]
    measured_s: float | None
    note: str = ""
    start: Instant | None = None


class Course(enum.StrEnum):
    """How a kind of finding develops over time."""

    EVENT = "event"  # It happens at one time, like a reset or a failed task.
    OUTAGE = "outage"  # It lasts, and the logs show its end: by a message, or because repeated messages stop.
    FAULT = "fault"  # It lasts until it is repaired, so silence proves nothing. A failing disk is one.


class FindingKind(enum.StrEnum):
    """Whether a finding happened, or holds in the configuration or at collection time and can be repaired."""

    EVENT = "event"
    STATE = "state"


class Ending(enum.StrEnum):
    """What the end time of a finding stands for."""

    OPEN = "open"  # The logs show no end.
    RECOVERY = "recovery"  # A line shows the recovery.
    SILENCE = "silence"  # It is the last message, and the log continues without another.
    INTERRUPTED = "interrupted"  # The node or daemon that reported it stopped.
    LAST_MESSAGE = "last_message"  # It is the last message, and nothing is known about the time after it.
    LAPSED = "lapsed"  # A repeating message stopped, but the log after it is too sparse or short to show a recovery.


class Headline(Struct, frozen=True, gc=False):
    """The parts from which sentences about a finding are built; `docs/development/writing-rules.md` describes each.

    `about` says what the subject is: `nodes`, `guests` or a `thing`. `reason_elsewhere` is `reason` with the names of
    the nodes, for a sentence about other nodes.
    """

    subject: str = ""
    says: str = ""
    many: str = ""
    reason: str = ""
    weight: int = 0
    detail: str = ""
    known: str = ""
    since: str = ""
    since_many: str = ""
    now: str = ""
    now_many: str = ""
    recovered: str = ""
    nodes_after: str = ""
    because: str = ""
    consequence: str = ""
    reason_elsewhere: str = ""
    about: str = "nodes"
    node_state: str = ""
    lead: str = ""
    logged: bool = False
    """The cited lines state this clause. A low confidence then concerns only what the event means."""
    because_many: str = ""
    inferred: bool = False
    """No line states `because`, which is therefore only likely."""
    mechanism: str = ""
    question: str = ""


class GuestEffect(Struct, frozen=True):
    """What a finding does to the guests that it names: `down`, `hung`, `unreachable`, `data_lost` or `unknown`."""

    effect: str = "unknown"
    text: str = ""


class FailureHarm(enum.StrEnum):
    """What a failure means for guests, where their downtime does not show it."""

    RUNS_TWICE = "runs_twice"
    SPLIT_BRAIN = "split_brain"
    OVERWRITES_DATA = "overwrites_data"
    DAMAGES_DATA = "damages_data"
    COPIES_ONLY = "copies_only"
    """Only the backups or external replicas of a guest are affected."""
    BACKUP_STATUS = "backup_status"
    """Status queries of a backup server fail, which shows no failed backup."""
    NONE = "none"
    """Running guests do not depend on what has failed."""


class RuleTraits(Struct, frozen=True):
    """What a rule declares about its findings, so that later stages need not know its id."""

    harm: FailureHarm | None = None
    interrupts: str = ""
    """The service that guests lack while the failure lasts."""
    weighed_as: tuple[str, ...] = ()
    """The causes under which other findings weigh this one, besides those of its class."""
    predicts: str = ""
    """The harm in a `whatif` scenario that only restates this risk."""
    split_from: tuple[str, ...] = ()
    """The rules that reported these findings in earlier releases, and whose accept entries still cover them."""


class Acceptance(Struct, frozen=True):
    """Why the user accepts a finding, and the last day (`2027-03-31`, in UTC) on which that holds."""

    reason: str
    expires: str | None = None


class EarlierSighting(Struct, frozen=True):
    """When an earlier bundle showed a state that the newest one lacks, and the requirements that were then unmet."""

    at: Instant
    requirements: tuple[RequirementRow, ...] = ()


class StepMatch(Struct, HasSubject, frozen=True, gc=False):
    """The event, state or command output that one step of a rule matched. Only a state has a `subject`."""

    node: str = ""
    start: Instant | None = None
    end: Instant | None = None
    fields: Mapping[str, str] = NO_FIELDS
    evidence: tuple[Evidence, ...] = ()
    subject: str = ""


class RuleMatch(Struct, frozen=True, gc=False):
    """One time that a rule held, with the matches of its steps by name. A merged finding has several.

    Stories and repairs read these instead of searching the history again.
    """

    steps: Mapping[str, StepMatch]
    guests: tuple[str, ...] = ()

    @property
    def first(self) -> StepMatch:
        """The match of the first step, which is what the rule is about."""
        return next(iter(self.steps.values()))

    def __hash__(self) -> int:
        # Findings are hashable, although the fields of a match are not.
        return hash((self.first.node, self.guests))


NODE_ENDING_CLASSES = frozenset({"fencing", "unclean_boot", "kernel_crash", "node_lost"})
"""The classes of findings in which a node went down unexpectedly."""


class Finding(Struct, HasSubject, frozen=True, dict=True):
    """A rule's conclusion, with its severity, its confidence, the affected objects and all of its evidence."""

    rule: str
    class_: str
    criticality: Criticality
    confidence: float
    title: str
    summary: str
    nodes: tuple[str, ...] = ()
    guests: tuple[str, ...] = ()
    storages: tuple[str, ...] = ()
    jobs: tuple[str, ...] = ()
    start: Instant | None = None
    end: Instant | None = None
    evidence: tuple[Evidence, ...] = ()
    causes: tuple[Cause, ...] = ()
    ruled_out: tuple[RuledOut, ...] = ()
    remedies: tuple[Remedy, ...] = ()
    stopwatch: tuple[Measure, ...] = ()
    why: str = ""
    docs: str = ""
    references: tuple[str, ...] = ()
    headline: Headline = Headline()
    devices: tuple[str, ...] = ()
    course: Course = Course.EVENT
    ending: Ending = Ending.LAST_MESSAGE
    intermittent: bool = False
    severity_reason: str = ""
    impact: GuestEffect = GuestEffect()
    proof: tuple[Evidence, ...] = ()
    manual: str = ""
    staggered: bool = False
    """True if it was merged over guests that were first affected at different times."""
    subject: str = ""
    """What the finding is about, such as `disk:sda@pve1`. It stays the same when the fault recurs."""
    variant: str = ""
    """A digest of the facts that distinguish the failures of one rule, such as the device, the manner and the error."""
    error_kind: str = ""
    """What the error that it states `means` in `errors.yaml`, such as `io_error`."""
    member_subjects: tuple[str, ...] = ()
    """The subjects of the findings that were merged into this one, or of the guests that a risk lists."""
    accepted: Acceptance | None = None
    kind: FindingKind = FindingKind.EVENT
    needs_working: tuple[str, ...] = ()
    """What command output must show to be working for this failure to be over, such as `pool:tank@pve1`."""
    recovered_by: Instant | None = None
    """The time of the output or later success that shows this, if no recovery is logged. It had ended by then."""
    recovery_proof: tuple[Evidence, ...] = ()
    logged_end: Instant | None = None
    """The end of an event that has no `end` because it left a node or guest down."""
    published_rule: str = ""
    """The id of the rule in the finished case, if a user's rule and a built-in one share an id."""
    omitted_periods: tuple[tuple[Instant, Instant | None], ...] = ()
    """When the same failure occurred in a series before this one, without a finding because its rule found too many."""
    reading: bool = False
    """True for a mere measurement, such as a high load. It can explain a failure, but is none by itself."""
    needs_ticket: bool = False
    """True if the bundle would not show it without `--outage`."""
    background: bool = False
    """True for an unknown message without a shown effect, whose subject works. It belongs to no incident."""
    traits: RuleTraits = RuleTraits()
    earlier: EarlierSighting | None = None
    facts: tuple[RuleMatch, ...] = ()
    """What the rule matched, in order of time. A redacted finding and one from a stored report have none."""
    observations: tuple[Observation, ...] = ()
    """What it shows to have failed or recovered. Like `facts`, these are not stored."""

    @functools.cached_property
    def id(self) -> str:
        """`f-` and a hash of rule, nodes, subjects and start, or of the end where that alone is known."""
        subjects = (*self.nodes[:1], *self.guests, *self.storages, *self.jobs, *self.devices)
        rule = self.published_rule or self.rule
        return content_id("f", rule, *subjects, moment.us if (moment := self.start or self.end) else "")

    def with_remedies(self, remedies: Iterable[Remedy]) -> Self:
        """Return the finding with these remedies."""
        # Most findings keep their remedies, and copies of thousands of them would take several megabytes.
        remedies = tuple(remedies)
        return self if remedies == self.remedies else replace(self, remedies=remedies)

    def breaks(self, aspect: Aspect) -> bool:
        """Return whether this failure is over only once something works in that way again."""
        return any(Capability.parse(need).aspect is aspect for need in self.needs_working if need.startswith(aspect))

    @property
    def is_node_end(self) -> bool:
        """Whether the finding reports that a node went down."""
        return self.class_ in NODE_ENDING_CLASSES

    @property
    def is_undated(self) -> bool:
        """Whether neither its start nor its end is known."""
        return self.start is None and self.end is None

    def __repr__(self) -> str:
        return describe_finding(self.rule, self.criticality, self.title)


def describe_finding(rule: str, criticality: str, title: str) -> str:
    """Return the repr of a finding. It is one short line, whereas the fields include every cited log line."""
    return f"<Finding {rule} ({criticality}): {textwrap.shorten(mask_secrets(title), 140, placeholder=' ...')!r}>"


class Outcome(enum.StrEnum):
    """The result of a rule on this bundle."""

    FOUND = "found"
    CLEAR = "clear"
    COULD_NOT_CHECK = "could_not_check"
    NOT_APPLICABLE = "not_applicable"


class Check(Struct, frozen=True):
    """One rule's outcome with its reason. For `could_not_check`, the reason says what to collect."""

    rule: str
    outcome: Outcome
    reason: str
    node: str = ""
    name: str = ""
    class_: str = ""
    searched: tuple[str, ...] = ()
    """For `not_applicable`, the nodes on which the rule could have found the fault and did not."""


class Benign(Struct, frozen=True):
    """An alarming line that is harmless or only a side effect of a finding, and the reason."""

    text: str
    why: str
    evidence: tuple[Evidence, ...] = ()
    rule: str = ""
    places: frozenset[tuple[str, int]] = frozenset()
    """The path and number of every line that the rule accepts. A case that was restored from a report has none."""


class ErrorRelevance(enum.StrEnum):
    """How much an error that no rule explains matters at the end of the logs, the most first."""

    OPEN = "open"  # It is new, or nothing shows that its node works.
    RECURRING = "recurring"  # It is old and still being logged by a node that works.
    PASSED = "passed"
    HABITUAL = "habitual"  # It is logged at every boot, or only where the log begins.


def has_no_effect(error: Event) -> bool:
    """Return whether the subject of an unexplained error is shown to work, so that the error heads no report."""
    return bool(error.fields.get("no_effect"))


class Verdicts(Struct, frozen=True):
    """The results of the rules. `unexplained` has one event for each kind of error that no rule explains."""

    findings: tuple[Finding, ...] = ()
    steps: tuple[AdvisedStep, ...] = ()
    checks: tuple[Check, ...] = ()
    benign: tuple[Benign, ...] = ()
    unexplained: tuple[Event, ...] = ()
    notes: tuple[str, ...] = ()
    limits: tuple[str, ...] = ()
    """What a limit on the matches or findings of a rule left out, one clause each."""
    background: tuple[Finding, ...] = ()
    """The findings that are background. They are kept apart from `findings`, so that no decision can rest on them."""
    chronic_lines: frozenset[tuple[str, int]] = frozenset()
    """The path and number of the background lines that are as old as their logs, and therefore no leads."""

    @property
    def all_findings(self) -> tuple[Finding, ...]:
        """The findings and the background, as a report lists them."""
        return (*self.findings, *self.background)

    def with_all_findings(self, findings: Iterable[Finding]) -> Self:
        """Return a copy with other findings, among which the background is set apart."""
        by_background = group_by_key((finding.background, finding) for finding in findings)
        return replace(self, findings=tuple(by_background[False]), background=tuple(by_background[True]))

    @property
    def unresolved_errors(self) -> tuple[Event, ...]:
        """The unexplained errors that can head a report."""
        errors = (error for error in self.unexplained if not has_no_effect(error))
        return tuple(error for error in errors if error.fields.get("relevance") in (None, ErrorRelevance.OPEN))
