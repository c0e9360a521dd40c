"""The schema pveforensics.compare/1 of a comparison. Keys are only ever added.

The document contains every sentence and number of the page, so the output formats only arrange them. Times are RFC 3339
strings in UTC, or None.
"""

# This module avoids `from __future__ import annotations`, which would make msgspec parse every type again.
from typing import Literal

import msgspec

from pveforensics.case.incident_lookup import UNRANKED
from pveforensics.case.schema import AtEnd, Evidence, Generator, Remedy, Repair, Span, Time
from pveforensics.compare.identity import ClusterMatch
from pveforensics.model import Acceptance, BundleInfo, Phrase, WallClock

SCHEMA = "pveforensics.compare/1"

RowStatus = Literal["new", "worse", "still_there", "cannot_tell", "quiet", "repaired"]
STATUSES: tuple[RowStatus, ...] = ("new", "worse", "still_there", "cannot_tell", "quiet", "repaired")
"""The statuses in the order of their urgency."""


class Period(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """One of the two inputs and the time that its logs cover.

    `label` names it in tables, such as `June`, `18 June` or `Old`. `coverage` has the spans in which any node has logs.
    `nodes` are all known nodes, and `nodes_in_bundle` those that sent files.
    """

    name: str = ""
    label: str = ""
    bundles: list[BundleInfo] = []
    cluster: str = ""
    nodes: list[str] = []
    nodes_in_bundle: list[str] = []
    start: Time = None
    end: Time = None
    coverage: list[Span] = []
    complete: bool = True
    redacted: bool = False
    version: str = ""
    rules_sha256: str = ""


class Observation(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """What one input shows of a row. `outcome` is `found`, `clear` or `unknown`, and `text` is its table cell.

    `findings` are ids in the JSON report of that input. `occurrences` has their times for the diagram. `ongoing` is
    True if one of them is a failure that lasts until the end of the logs.
    """

    outcome: Literal["found", "clear", "unknown"] = "unknown"
    text: str = ""
    count: int = 0
    criticality: str = ""
    confidence: float = 0.0
    title: str = ""
    summary: str = ""
    nodes: list[str] = []
    findings: list[str] = []
    occurrences: list[Span] = []
    ongoing: bool = False


class Row(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """What became of one finding.

    `result` is the status in words, such as `Not seen in 3 days of logs`, and `why` explains it. `title`, `criticality`
    and `confidence` are those of the newer finding, if there is one. `kind` is `event` or `state`. `head` is False for a
    finding that only accompanies another one in its incident. `collect` says what would settle an unknown status.
    `earlier` is True for an event that only the new bundle shows, but that was over or quiet before the old logs end.
    `too_soon` is True for a past event whose absence means nothing, because the new logs add less than an hour.
    `recurred` is True for an event that happened again after the old logs end, and is not worse.
    `incident_rank` is the rank of its incident in the newer report that has the finding, or None without an incident.
    """

    id: str = ""
    status: RowStatus
    rule: str
    subject: str = ""
    nodes: list[str] = []
    guests: list[str] = []
    kind: str = "event"
    head: bool = True
    title: str = ""
    criticality: str = "info"
    confidence: float = 0.0
    result: str = ""
    why: str = ""
    collect: str = ""
    old: Observation = Observation()
    new: Observation = Observation()
    evidence_old: list[Evidence] = []
    evidence_new: list[Evidence] = []
    accepted: Acceptance | None = None
    earlier: bool = False
    too_soon: bool = False
    recurred: bool = False
    incident_rank: int | None = None

    @property
    def order_in_report(self) -> tuple[bool, int]:
        """A sort key that puts the main failures first, in the order of their incidents."""
        return not self.head, self.incident_rank or UNRANKED

    @property
    def may_be_new(self) -> bool:
        """Whether the new bundle has the finding, and it is unknown whether the problem existed before."""
        return self.status == "cannot_tell" and self.new.outcome == "found" and not self.earlier

    @property
    def is_history(self) -> bool:
        """Whether the row is a past event that says nothing about a change between the bundles."""
        return self.earlier or self.too_soon


class Difference(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """Something that changed between the inputs. `kind` is `version`, `setting`, `node` or `logged`.

    `node` is empty for the whole cluster, and `at` is None unless a log dates the change. A `logged` change is a
    sentence in `what`, without `old` and `new`.
    """

    what: str
    node: str = ""
    old: str = ""
    new: str = ""
    at: Time = None
    kind: str = ""
    evidence: list[Evidence] = []


class LostSight(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """Something that the old input shows and the new one does not, with the reason."""

    what: str
    why: str = ""


class Action(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """A recommended step from the new report, with the ids of the rows that it addresses."""

    rows: list[str] = []
    remedy: Remedy
    immediate: bool = False
    in_repair: bool = False


class Fact(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """One answer at the top of the report, with the ids of the rows that it is about.

    `topic` is `resolved`, `new_or_worse`, `changes`, `confidence` or `missing_evidence`.
    """

    topic: str
    answer: str = ""
    detail: str = ""
    rows: list[str] = []


class Summary(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """The top of the report. `severity` is the highest of the new and worse rows, and `counts` is by status."""

    headline: str = ""
    headline_parts: list[Phrase] = []
    severity: str = "info"
    counts: dict[str, int] = {}
    facts: list[Fact] = []
    clock: WallClock = WallClock()


class Checks(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """The names of the checks that passed in both inputs, and of those that could run on only one."""

    passed_in_both: list[str] = []
    only_old: list[str] = []
    only_new: list[str] = []


class Comparison(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """The whole document.

    `swapped` is True if the inputs were given in the wrong order. `gap_s` is the time between their logs, and is
    negative if they overlap. `at_end` is that of the new report. If it says that a recovery is unknown,
    `at_end_problem` names the problem. `unchanged` names what is the same in both.
    """

    schema: str = SCHEMA
    generator: Generator = Generator()
    summary: Summary = Summary()
    old: Period = Period()
    new: Period = Period()
    swapped: bool = False
    gap_s: float | None = None
    same_cluster: ClusterMatch = ClusterMatch()
    at_end: AtEnd = AtEnd()
    at_end_problem: str = ""
    actions: list[Action] = []
    repairs: list[Repair] = []
    rows: list[Row] = []
    changes: list[Difference] = []
    unchanged: list[str] = []
    lost_sight: list[LostSight] = []
    checks: Checks = Checks()
    notes: list[str] = []
