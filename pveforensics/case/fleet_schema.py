"""The schema pveforensics.fleet/1 of fleet.json, from which the overview page and the terminal summary are made.

Keys are only ever added. Times are RFC 3339 strings in UTC with milliseconds, or None. Every list is in reading order,
with the most urgent entry first. docs/reference/fleet-tables.md explains how the numbers are counted.
"""

import msgspec

from pveforensics.case.schema import Span, Time

FLEET_SCHEMA = "pveforensics.fleet/1"
MOST_NAMED_CLUSTERS = 500  # Only the most urgent clusters are named on the page and get a report.


class FleetGenerator(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """The program and rules of a run. `now` is the time that ages refer to, and `key` identifies the input."""

    name: str = "pveforensics"
    version: str = ""
    rules_sha256: str = ""
    now: Time = None
    timezone: str | None = None
    key: str = ""


class FleetTotals(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """The numbers of files by status and of clusters by property. `start` and `end` span all logs."""

    files: int = 0
    analyzed: int = 0
    partial: int = 0
    duplicate: int = 0
    not_analyzed: int = 0
    clusters: int = 0
    customers: int = 0
    start: Time = None
    end: Time = None
    recent_days: int = 30
    stale_days: int = 90
    recent_clusters: int = 0
    """The clusters with logs from the last `recent_days`."""
    stale_clusters: int = 0
    """The clusters without logs from the last `stale_days`."""
    clusters_with_recurrences: int = 0
    clusters_with_risks: int = 0
    """The clusters with a configuration risk whose status is `present`."""
    clusters_matched_by_name: int = 0
    """The clusters that have no usable machine ids."""


class FleetRule(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """A rule that the document mentions. `title` is its general name, without nodes or guests."""

    title: str = ""
    class_: str = msgspec.field(name="class", default="")
    kind: str = ""


class FleetFault(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """One occurrence of a fault. `action` is the first step that its report recommends."""

    rule: str
    subject: str = ""
    title: str = ""
    criticality: str = "info"
    confidence: float = 0.0
    nodes: list[str] = []
    start: Time = None
    action: str = ""
    began_with: str = ""
    """The title of the root cause of its incident, if that is another finding."""
    incident_severity: str = ""
    """The severity of its whole incident. Older documents lack it."""
    recovered: bool = False
    """True if the logs show that its incident ended."""


class FleetCluster(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """One cluster. Everything from `case_id` to `ongoing` describes its newest case."""

    cluster_id: str
    customer: str = ""
    name: str = ""
    sure: float = 1.0
    nodes: list[str] = []
    cases: int = 1
    case_id: str = ""
    path: str = ""
    ticket: str = ""
    document: str = ""
    report: str = ""
    """The path of the report below the output directory. Only the first 500 clusters have one."""
    as_of: Time = None
    age_days: int | None = None
    stale: bool = False
    """True if the logs are undated or more than `stale_days` old, so that today's state is unknown."""
    status: str = "unknown"
    """The `summary.status` of the case document."""
    unjudged: bool = False
    """True if nothing failed in that case, but logs that could have shown an outage are missing or unread."""
    severity: str = "info"
    headline: str = ""
    ongoing: list[FleetFault] = []
    """The failures that had not ended when the logs did, the worst first."""
    periods: list[Span] = []
    """The periods that the logs of all cases cover."""
    faults: list[FleetFault] = []
    """Every occurrence that counts, in all cases, in order of time."""
    new_faults: list[FleetFault] = []
    """The faults of the last `recent_days` whose rule was checked and never found in the earlier cases."""


class FleetRecurrence(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """A fault that affected the same subject of a cluster repeatedly. `title` and `action` are those of the last."""

    cluster_id: str
    rule: str
    subject: str = ""
    nodes: list[str] = []
    occurrences: int = 0
    cases: int = 0
    last: Time = None
    times: list[Time] = []
    criticality: str = "info"
    possible: bool = False
    """True if fewer than two of the occurrences have a confidence of 0.75 or more."""
    title: str = ""
    action: str = ""
    began_with: str = ""


class RecurringRule(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """The sum of all recurrences of one rule."""

    rule: str
    criticality: str = "info"
    clusters: int = 0
    occurrences: int = 0
    last: Time = None
    months: dict[str, int] = {}
    """The number of occurrences in each month that has any, such as `2026-11`, in UTC."""


class CompanionVersion(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """A version that was installed together with a correlated one."""

    component: str
    version: str


class VersionCorrelation(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """A version that correlates with a fault. Each pair of numbers counts clusters: this many, of so many."""

    component: str
    version: str
    rule: str
    with_: tuple[int, int] = msgspec.field(name="with", default=(0, 0))
    """The affected clusters among those that ran the version."""
    without: tuple[int, int] = (0, 0)
    """The affected clusters among those that never did."""
    free_since: tuple[int, int] = msgspec.field(name="left", default=(0, 0))
    """The clusters that have been free of the fault since, among the affected ones that left the version."""
    same_as: list[CompanionVersion] = []
    """The versions that came with this one, so that any of them could be the cause."""
    p_value: float = 1.0
    still_running: list[str] = []
    """The ids of the clusters that ran the version in the newest case that names the component."""


class FleetRisk(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """A configuration risk in a cluster's newest complete case. `status` is `present`, or `unknown` if that is stale."""

    cluster_id: str
    rule: str
    nodes: list[str] = []
    as_of: Time = None
    age_days: int | None = None
    status: str = "present"
    criticality: str = "info"
    title: str = ""
    action: str = ""


class FleetFile(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """A file that was not analyzed in full. For a duplicate, `duplicate_of` is the path of the file that counts."""

    path: str
    reason: str = ""
    customer: str = ""
    duplicate_of: str = ""


class FleetDocument(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """The result of a fleet run. `clusters` lists all clusters in the order in which to contact their owners."""

    schema: str = FLEET_SCHEMA
    generator: FleetGenerator = FleetGenerator()
    totals: FleetTotals = FleetTotals()
    rules: dict[str, FleetRule] = {}
    clusters: list[FleetCluster] = []
    recurrences: list[FleetRecurrence] = []
    recurring_rules: list[RecurringRule] = []
    versions: list[VersionCorrelation] = []
    risks: list[FleetRisk] = msgspec.field(name="bombs", default_factory=list)
    unread: list[FleetFile] = []
    partial: list[FleetFile] = []
    duplicates: list[FleetFile] = []
