"""The data model that all stages share: evidence, events, intervals, findings, incidents and the case.

All values are frozen. An unknown time is `None`, and is never guessed.
"""

import enum
import functools
import hashlib
import re
import textwrap
from collections.abc import Iterable, Mapping, Sequence

from msgspec import Struct, field

from pveforensics.masking import mask_fields, mask_secrets
from pveforensics.metrics.samples import MetricSample, Quantity
from pveforensics.metrics.store import MetricStore
from pveforensics.timebase import MINUTE, Instant


class _NoFields(dict[str, str]):
    """An empty dictionary that is hashable, as Python 3.11 requires of a field's default. It must not be modified."""

    def __hash__(self) -> int:  # type: ignore[override]
        return 0


NO_FIELDS: Mapping[str, str] = _NoFields()

# These are the lowest confidences at which a finding or a cause is called confirmed, likely and possible.
CONFIRMED = 0.95
LIKELY = 0.75
POSSIBLE = 0.4


def content_id(prefix: str, *parts: object) -> str:
    """Return an id that is derived from content, so that it stays the same when unrelated logs are added."""
    digest = hashlib.sha256("\x1f".join(map(str, parts)).encode("utf-8", "surrogatepass")).hexdigest()
    return f"{prefix}-{digest[:12]}"


class Criticality(enum.StrEnum):
    """The severity of a finding. Use `rank` to compare two values."""

    INFO = "info"
    LOW = "low"
    MEDIUM = "medium"
    HIGH = "high"
    CATASTROPHIC = "catastrophic"

    @functools.cached_property
    def rank(self) -> int:
        """The position from 0 for info to 4 for catastrophic."""
        return list(Criticality).index(self)


def join_names(names: Sequence[str], most: int | None = 4) -> str:
    """Return `alpha, beta and gamma`, or `alpha, beta, gamma and 5 more` if there are more than `most` names."""
    shown = names if most is None or len(names) <= most else (*names[: most - 1], f"{len(names) - most + 1} more")
    return " and ".join(filter(None, (", ".join(shown[:-1]), *shown[-1:])))


def is_id_name(name: str) -> bool:
    """Return whether a name has the form `node2`, which a node gets if only its corosync ID is known."""
    return re.fullmatch(r"node\d+", name) is not None


class BundleInfo(Struct, frozen=True):
    """One input with its base name, size in bytes and SHA-256. A directory's hash is that of its files' hashes."""

    name: str
    size: int = 0
    sha256: str = ""


class SourceInfo(Struct, frozen=True):
    """One file of the bundle that was recognized and read."""

    path: str
    node: str
    kind: str
    size: int
    sha256: str
    lines: int = 0
    first: Instant | None = None
    last: Instant | None = None
    format: str = ""
    recognized: int = 0
    converted: bool = False
    """True if the file was in another format, such as JSON. Lines and their numbers are then those of the result."""
    lines_of_nodes: tuple[tuple[str, int], ...] = ()
    """The number of lines that each node wrote, if the file is a log of several nodes."""


LIMIT = "limit: "
"""Begins the reason of a `NotRead` entry that a limit caused."""

REMARK = "note: "
"""Begins the reason of a `NotRead` entry that is only a remark on a file."""

NOT_COLLECTED = f"{REMARK}--max-size was reached, so "
"""This begins the remark on a manifest of `collect` that lists shortened or omitted logs."""


class NotRead(Struct, frozen=True):
    """A file that was skipped or read only in part, and the reason. `damage` is False for a file of unknown type."""

    path: str
    reason: str
    damage: bool = True


class Evidence(Struct, frozen=True, eq=False, gc=False):
    """One line, run of NUL bytes or table row of a file in the bundle, where a claim can be verified."""

    path: str
    line: int
    node: str
    text: str
    written: str = ""
    at: Instant | None = None
    match: tuple[int, int] | None = None
    before: tuple[str, ...] = ()
    after: tuple[str, ...] = ()
    derived: bool = False
    """True if `text` was put together from values in the file, so that it is no quotation."""

    def __eq__(self, other: object) -> bool:
        return isinstance(other, Evidence) and self._identity() == other._identity()

    def __hash__(self) -> int:
        return hash((self.path, self.line))

    def _identity(self) -> tuple[str, int, str, str, str]:
        """Return what identifies the line. Its computed time, its match and its context are not part of that."""
        return self.path, self.line, self.node, self.text, self.written

    @property
    def id(self) -> str:
        """A hash of the path, line number and masked text, so that no secret can be guessed from it."""
        return content_id("e", self.path, self.line, mask_secrets(self.text))


def cite_sample(sample: MetricSample, *quantities: Quantity) -> Evidence:
    """Return a sample as evidence, with the given values and its resolution."""
    # The time is part of the text, because nothing else distinguishes the rows of an RRD file.
    text = f"{sample.at.utc_words()} {sample.describe(quantities)}"
    return Evidence(sample.path, sample.line, sample.recorder, text, at=sample.at, derived=True)


class Event(Struct, frozen=True, gc=False):
    """Something that a log line reports at one time on one node.

    `kind` is a name from `rules/events`, such as `corosync_quorum_lost`. `at` is in UTC, on the node's own clock until
    the clocks are aligned. `seq` orders a node's lines that have equal or no timestamps. A storm of repeated lines has
    their `count` and the time of the `last` one.
    """

    kind: str
    node: str
    at: Instant | None
    fields: Mapping[str, str] = NO_FIELDS
    evidence: tuple[Evidence, ...] = ()
    count: int = 1
    last: Instant | None = None
    seq: int = 0
    program: str = ""
    signature: str = ""
    boot: str = ""

    @property
    def id(self) -> str:
        """`ev-` and a hash of kind, node, moment and fields without their secrets."""
        return content_id(
            "ev", self.kind, self.node, self.at.us if self.at else "", sorted(mask_fields(self.fields).items())
        )


LAPSED_AT = "lapsed_at"
"""The field of an open interval whose messages stopped too early: the time of the last one, in microseconds."""


class ClosedBy(enum.StrEnum):
    """What ended a state. These are the values of the `closed_by` field of an interval."""

    NOTHING = ""  # The state is open, or its tracker does not say.
    ALIVE = "alive"  # The unit logged a line again.
    BACK = "back"  # A line reports the storage, device or service as working again.
    CHANGE = "change"  # The HA daemon logged its next state.
    CLOSED = "closed"  # The watchdog was closed.
    CORRECTED = "corrected"  # The clock was right again.
    DUMP = "dump"  # Later command output no longer shows the state.
    GAINED = "gained"  # The node gained quorum.
    IDLE = "idle"  # The LRM became idle.
    JOINED = "joined"  # The node was a member again.
    SEEN = "seen"  # The guest was seen running.
    STARTED = "started"  # The unit or guest started.
    SUCCEEDED = "succeeded"  # A later run of the job succeeded.
    SYNCED = "synced"  # pmxcfs finished a synchronization.
    UP = "up"  # The link came up.
    QUIET = "quiet"  # The messages stopped, and the log continues.
    AGAIN = "again"  # The unit failed again.
    BOOT_END = "boot_end"  # The boot ended.
    END_OF_BOOT = "end_of_boot"  # The boot ended. Quorum windows use this spelling, which rules rely on.
    KILL = "kill"  # The OOM killer ended a process.
    RESTART = "restart"  # A new process of the HA daemon started.
    RESTARTED = "restarted"  # Corosync was started again.
    STOPPED = "stopped"  # The observing service stopped, or HA left the guest stopped.
    LAST_MESSAGE = "last_message"  # Nothing is known after the last message.
    LAST_WORD = "last_word"  # The state is known from a single output.
    LINES_MISSING = "lines_missing"  # The line that ended the state is not in the log.
    RESILVERED = "resilvered"  # A resilver finished, but no line shows the device online.
    REQUEST_STOP = "request_stop"  # HA was asked to stop the guest.
    FREEZE = "freeze"  # HA froze the service.
    IGNORED = "ignored"  # HA stopped managing the guest.


class Interval(Struct, frozen=True, gc=False):
    """A period in which a subject was in a state. An edge that the logs do not show is None.

    Subjects look like `node:pve1`, `link:pve1/pve2/0`, `ha:pve1`, `ha:master`, `guest:vm:100`, `service:corosync@pve1`
    or `setting:<node>/<key>`. A setting is a state with open edges, so that rules deal only with points in time and
    periods.
    """

    subject: str
    state: str
    start: Instant | None
    end: Instant | None
    fields: Mapping[str, str] = NO_FIELDS
    evidence: tuple[Evidence, ...] = ()

    @property
    def node(self) -> str:
        """The node the subject belongs to, or an empty string."""
        kind, _, rest = self.subject.partition(":")
        if kind in ("node", "ha", "crm", "qdevice", "clock"):
            return "" if self.subject == "ha:master" else rest
        if kind in ("link", "setting"):
            return rest.partition("/")[0]
        return rest.rpartition("@")[2] if "@" in rest else ""


def working_things(intervals: Iterable[Interval]) -> dict[str, Interval]:
    """Return the things that command output shows to be working, such as `pool:tank@pve1`, with that output."""
    shown = (interval for interval in intervals if interval.subject.startswith("working:"))
    return {interval.subject.removeprefix("working:"): interval for interval in shown}


class Coverage(Struct, frozen=True):
    """A period for which a node's log exists and would have shown an event.

    `programs` are the daemons seen in the file. `whole` is True for a full system log with several programs and all
    priorities. A log of one unit, or one filtered by priority, proves nothing about other messages. `log` is equal for
    the files of a log that was rotated without a gap, and empty for a single file. `is_cut` means that many lines are
    truncated.
    """

    node: str
    start: Instant
    end: Instant
    path: str
    programs: frozenset[str] = frozenset()
    whole: bool = True
    log: str = ""
    is_cut: bool = False
    last_line: Evidence | None = None
    lines: int | None = None
    is_kernel_only: bool = False
    first_line: int | None = None
    """The number of the period's first line, unless the lines of the file had to be reordered."""
    lacks_records: bool = False
    """True for an export with only part of a search result. The missing lines may be from any time."""


def latest_line(spans: Iterable[Coverage]) -> Evidence | None:
    """Return the latest of the spans' last lines. At equal times, a complete system log is preferred."""
    candidates = [(line.at.us, span.whole, line) for span in spans if (line := span.last_line) and line.at]
    return max(candidates, key=lambda candidate: candidate[:2])[2] if candidates else None


class Snapshot(Struct, frozen=True):
    """The output of a command such as `pvecm status`, with its table in `rows`.

    `at` is the time that the output states, if any, and `saved` is the time of its file.
    """

    kind: str
    node: str
    at: Instant | None
    fields: Mapping[str, str] = NO_FIELDS
    rows: tuple[Mapping[str, str], ...] = ()
    evidence: tuple[Evidence, ...] = ()
    saved: Instant | None = None
    derived_texts: frozenset[str] = frozenset()
    """The texts of the dump and its rows that are not in the file verbatim."""

    def line_of_row(self, row: Mapping[str, str]) -> Evidence | None:
        """Return the evidence for a table row, or None if the snapshot has no evidence.

        A row that lacks its own line number or text takes that of the snapshot's first line.
        """
        if not self.evidence:
            return None
        head = self.evidence[0]
        digits, text = row.get("_line") or row.get("line", ""), row.get("_text") or row.get("text") or head.text
        # The number comes from the bundle, so a value that is no plausible line number is ignored.
        number = int(digits) if digits.isdecimal() and len(digits) < 16 else 0
        return Evidence(head.path, number or head.line, self.node, text, at=self.at, derived=text in self.derived_texts)


class Member(Struct, frozen=True):
    """A node as corosync.conf or a membership block names it; `nodeid` 0 means unknown."""

    name: str
    nodeid: int = 0
    votes: int = 1
    addresses: tuple[str, ...] = ()


class Cluster(Struct, frozen=True):
    """The configuration of the cluster, with votes counted as corosync counts them."""

    name: str = ""
    members: tuple[Member, ...] = ()
    expected_votes: int | None = None
    quorum: int | None = None
    qdevice: bool = False
    qdevice_votes: int = 0
    two_node: bool = False
    wait_for_all: bool = False
    last_man_standing: bool = False
    auto_tie_breaker: bool = False
    token_ms: int | None = None
    token_coefficient_ms: int | None = None
    config_version: int | None = None
    links: int = 0
    evidence: tuple[Evidence, ...] = ()
    consensus_ms: int | None = None
    auto_tie_breaker_node: str = ""
    allow_downscale: bool = False
    is_from_corosync_conf: bool = False


class BootManner(enum.StrEnum):
    """How a boot ended according to the log markers alone. A stored report with another value gets the first."""

    UNKNOWN = "unknown"  # The boot ended, but the log cannot show how.
    CLEAN = "clean"  # The log has shutdown messages.
    UNCLEAN = "unclean"  # A later boot follows without them, in a log that would show them.
    OPEN = "open"  # The log ends first.


class Boot(Struct, frozen=True):
    """One boot of a node, from its first log line to its last.

    `why` explains the `manner` of its end. `next_start` is the first line of the next boot. `ended_by` is the verdict,
    which is filled in after the rules have run.
    """

    node: str
    start: Instant | None
    end: Instant | None
    manner: BootManner = BootManner.OPEN
    why: str = ""
    next_start: Instant | None = None
    boot_id: str = ""
    ended_by: str = ""
    evidence: tuple[Evidence, ...] = ()

    @property
    def has_ended(self) -> bool:
        """Whether the boot is known to be over, in whatever manner."""
        return self.manner != BootManner.OPEN


class AnchorPair(Struct, frozen=True):
    """One protocol round in the logs of this node and of `node`. `kind` is a key of `ClockOffset.anchors`."""

    kind: str
    node: str
    own: Evidence
    other: Evidence


class ClockOffset(Struct, frozen=True):
    """The seconds by which a node's clock is ahead of the common clock from `start` on.

    `start` is on the node's own clock, and None means from its first line. `anchors` counts the protocol rounds that
    prove the offset, by kind: `ring` (a ring id), `sync` (a pmxcfs synchronization), `group` (its members) and `leave`
    (an announced departure). It is empty if the time service is the source. `against` has the nodes that were compared,
    and `stepped` is the part that clock steps added.
    """

    start: Instant | None
    seconds: float
    error: float
    anchors: Mapping[str, int]
    against: tuple[str, ...] = ()
    stepped: float = 0.0
    pairs: tuple[AnchorPair, ...] = ()


class YearSource(enum.StrEnum):
    """Where the year of a log's timestamps comes from."""

    STATED = "stated"
    UNKNOWN = "unknown"
    OPTION = "option"
    PATH = "path"
    OTHER_DATES = "other_dates"
    EARLIER_DATES = "earlier_dates"
    FILE_TIME = "file_time"
    KERNEL_BUILD = "kernel_build"

    @property
    def is_assumed(self) -> bool:
        """Whether nothing in the bundle confirms the year. Copying a file changes its modification time."""
        return self in (YearSource.EARLIER_DATES, YearSource.FILE_TIME, YearSource.KERNEL_BUILD)


_YEAR_BASES_OF_OLDER_REPORTS = {
    "stated": YearSource.STATED,
    "unknown": YearSource.UNKNOWN,
    "--year": YearSource.OPTION,
    "file time": YearSource.FILE_TIME,
    "date in its name": YearSource.PATH,
    "after the kernel": YearSource.KERNEL_BUILD,
    "first year after": YearSource.EARLIER_DATES,
    "": YearSource.OTHER_DATES,
}


def read_year_sources(stored: Sequence[str], basis: str) -> tuple[YearSource, ...]:
    """Return the sources of a node's years. A JSON report of an earlier release has only the text of `year_basis`."""
    if stored or not basis:
        return tuple(YearSource(each) for each in stored if each in tuple(YearSource))
    return (next(source for text, source in _YEAR_BASES_OF_OLDER_REPORTS.items() if text in basis),)


class ComponentVersion(Struct, frozen=True):
    """The version of a component, such as the kernel. `device` is the NIC or disk that a firmware belongs to."""

    component: str
    device: str = ""
    version: str = ""
    evidence: tuple[Evidence, ...] = ()


class NodeState(enum.StrEnum):
    """The state of a node. `SHUT_DOWN` is planned, and `DOWN` is not."""

    ONLINE = "online"
    NO_QUORUM = "no_quorum"
    CLUSTER_STOPPED = "cluster_stopped"
    SHUT_DOWN = "shut_down"
    DOWN = "down"
    UNKNOWN = "unknown"


class PeriodBasis(enum.StrEnum):
    """What shows the state of a node: its own log, a last line that it cannot have survived, its peers, or commands."""

    OWN_LOG = "own_log"
    FATAL_LINE = "fatal_line"
    PEERS = "peers"
    OUTPUT = "output"


class NodePeriod(Struct, frozen=True):
    """A period in which a node was in one state. `end` is None if the state outlasts the logs.

    `since` is when the state began, which may be before the logs show it (`start`), or None if that is unknown.
    `absent` means that the node's peers had lost it. `planned` means that it was shut down or left the cluster cleanly.
    """

    state: NodeState
    start: Instant | None = None
    end: Instant | None = None
    since: Instant | None = None
    basis: PeriodBasis = PeriodBasis.OWN_LOG
    absent: bool = False
    planned: bool = False
    evidence: tuple[Evidence, ...] = ()


class NodeInfo(Struct, frozen=True):
    """One node of the cluster, whether or not the bundle has its logs.

    `name_basis` is `stated` if a file names the node, and `assumed` if the name comes only from a path. Such a name is
    a `placeholder` if the members of the cluster are known by other names. A placeholder is not counted as a member.
    The basis is `id` for a name such as `node2` that represents a corosync id, which may be that of a named node.

    `year_sources` are values of `YearSource`. The one that dates the most lines comes first.
    """

    name: str
    nodeid: int | None = None
    in_bundle: bool = False
    timezone: str | None = None
    timezone_basis: str = ""
    year_basis: str = ""
    clock_offset_s: float = 0.0
    clock_error_s: float = 0.0
    clock_offsets: tuple[ClockOffset, ...] = ()
    boots: tuple[Boot, ...] = ()
    coverage: tuple[tuple[Instant, Instant], ...] = ()
    last_line: Evidence | None = None
    name_basis: str = ""
    year_sources: tuple[str, ...] = ()
    logs: tuple["Coverage", ...] = ()
    """The spans of its log files. A case that was restored from a report has none."""
    machine_id: str = ""
    addresses: tuple[str, ...] = ()
    """Its corosync ring addresses."""
    versions: tuple[ComponentVersion, ...] = ()
    periods: tuple[NodePeriod, ...] = ()
    """Its states in order of time. Its state is unknown between them."""


class Group(Struct, frozen=True):
    """Nodes that formed one ring together."""

    ring: str = ""
    nodes: tuple[str, ...] = ()
    votes: int = 0
    quorate: bool | None = None


class Partition(Struct, frozen=True):
    """How the cluster was divided in a span of time."""

    start: Instant | None
    end: Instant | None
    groups: tuple[Group, ...]


class Belief(Struct, frozen=True):
    """One node's view of the cluster during a period, whether or not it was correct."""

    node: str
    start: Instant | None
    end: Instant | None
    quorate: bool | None
    members: tuple[str, ...] = ()
    master: str = ""
    lrm: str = ""


class NodeClock(Struct, frozen=True):
    """How a node's timestamps were interpreted: the time zone, the sources of zone and year, and the clock offset."""

    timezone: str | None = None
    timezone_basis: str = ""
    year_basis: str = ""
    offset_s: float = 0.0
    error_s: float = 0.0
    offsets: tuple[ClockOffset, ...] = ()
    year_sources: tuple[str, ...] = ()


class MisdatedBoot(Struct, frozen=True):
    """A boot whose clock showed the wrong times from `first_us` to `last_us`, and was then moved by `step_us`."""

    boot_id: str
    first_us: int
    last_us: int
    step_us: int

    def has_shown(self, time_us: int) -> bool:
        """Return whether the wrong clock showed a time, which may have been truncated to minutes."""
        return self.first_us - MINUTE <= time_us <= self.last_us


class Timeline(Struct, frozen=True):
    """Everything that was read, with times and node names assigned. This is the input of the trackers.

    `events` are sorted by time on the common clock, and then by `seq`. Undated ones come last, in file order.
    `settings` are open intervals (`setting:<node>/<key>`). `clock_states` show when a node's clock was wrong or was
    stepped, and `window` has the times of `--since` and `--until`.
    """

    events: tuple[Event, ...]
    coverage: tuple[Coverage, ...] = ()
    snapshots: tuple[Snapshot, ...] = ()
    settings: tuple[Interval, ...] = ()
    clusters: tuple[Cluster, ...] = ()
    clocks: Mapping[str, NodeClock] = field(default_factory=dict)
    sources: tuple[SourceInfo, ...] = ()
    notes: tuple[str, ...] = ()
    clock_states: tuple[Interval, ...] = ()
    window: tuple[Instant | None, Instant | None] = (None, None)
    misdated_boots: Mapping[str, Sequence[MisdatedBoot]] = field(default_factory=dict)
    metric_store: MetricStore = field(default_factory=MetricStore)


class Placement(Struct, frozen=True):
    """Whether a guest under HA would start on a node that HA may choose, and with which data.

    `verdict` is `ok`, `stale`, `start_fails`, `wrong_data` or `unknown`; `row` the row of the decision table it rests on (0: none);
    `age_s` how old the data would be, in seconds.
    """

    guest: str
    node: str
    verdict: str
    row: int
    why: str
    age_s: float | None = None
    evidence: tuple[Evidence, ...] = ()


class Change(Struct, frozen=True):
    """What was changed on a node, and when: packages, kernels, configuration. `kind` is package, kernel, config, task or login."""

    at: Instant | None
    node: str
    what: str
    kind: str = "package"
    evidence: tuple[Evidence, ...] = ()
    topic: str = ""
    guest: str = ""
    component: str = ""
    """The component, as in `ComponentVersion`, whose version changed from `old` to `new`."""
    old: str = ""
    new: str = ""
    actor: str | None = None
    """The user, API token, job or HA that the line of the change names."""
    subject: str = ""
    """What was changed, such as `package:corosync` or `file:/etc/hosts`. A change without one explains no failure."""


class GoodBackup(Struct, frozen=True):
    """A successful backup of a guest. It has the data as of `at`, when it started."""

    vmid: str
    at: Instant
    evidence: tuple[Evidence, ...] = ()


class History(Struct, frozen=True):
    """The states and periods that the trackers reconstructed from events, settings and command output."""

    cluster: Cluster
    intervals: tuple[Interval, ...] = ()
    boots: tuple[Boot, ...] = ()
    partitions: tuple[Partition, ...] = ()
    beliefs: tuple[Belief, ...] = ()
    notes: tuple[str, ...] = ()
    placement: tuple[Placement, ...] = ()
    changes: tuple[Change, ...] = ()
    backups: tuple[GoodBackup, ...] = ()
    guest_names: Mapping[str, str] = NO_FIELDS
    last_output: Instant | None = None
    """The latest time that a quorum status or a task log states. It dates a case without logs."""
    limits: tuple[str, ...] = ()
    """What a limit of the analysis left out, one clause each."""
    containers: frozenset[str] = frozenset()
    """The guest numbers that the bundle shows to be containers."""
    guest_nodes: Mapping[str, str] = NO_FIELDS
    """The node that has the configuration of each guest."""
    guest_storages: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    """The storages that hold the disks of each configured guest."""
    templates: frozenset[str] = frozenset()
    """The guests that are templates, which never run."""
    machine_ids: Mapping[str, str] = NO_FIELDS
    versions: Mapping[str, tuple[ComponentVersion, ...]] = field(default_factory=dict)
    """The versions of each node at the end of the logs."""
    journal_starts: Mapping[str, Instant] = field(default_factory=dict)
    """The time of the oldest entry that the journal of each node still has, if that is known."""
    node_periods: Mapping[str, tuple[NodePeriod, ...]] = field(default_factory=dict)
    is_standalone: bool = False
    """Whether the only node is shown to belong to no cluster."""

    @property
    def backup_servers(self) -> frozenset[str]:
        """The hosts that run Proxmox Backup Server and are not nodes."""
        return frozenset(interval.node for interval in self.intervals if interval.state == "backup_server")


class Facts(Struct, frozen=True):
    """Everything that rules can examine."""

    events: tuple[Event, ...]
    history: History
    coverage: tuple[Coverage, ...] = ()
    snapshots: tuple[Snapshot, ...] = ()
    nodes: tuple[str, ...] = ()
    in_bundle: frozenset[str] = frozenset()
    settings: tuple[Interval, ...] = ()
    without_zone: frozenset[str] = frozenset()
    """The nodes whose local timestamps were read as UTC because their time zone is unknown."""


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


class Remedy(Struct, frozen=True, gc=False):
    """A check (`look`), an action to avoid (`hold`), a fix (`press`) or a follow-up (`later`).

    `node` is where to run the command, `expect` describes its output, and a dangerous command has a `caution`. `pve`
    lists the major versions that have the command, or is empty for all. `acts` is what a step does in addition to its
    command, and `forbids` is what no other step may do. Both hold the beginnings of commands.

    `haste` is one of HASTES, or empty for the default of the finding's class. A step with `while_down` is obsolete once
    the finding's guests are running again. `follows_check` marks a step that depends on the result of a `look`, and
    `reaches` names a node that the command connects to.
    """

    text: str
    step: str = "press"
    command: str = ""
    caution: str = ""
    node: str = ""
    expect: str = ""
    pve: str = ""
    acts: tuple[str, ...] = ()
    forbids: tuple[str, ...] = ()
    haste: str = ""
    while_down: bool = False
    follows_check: bool = False
    reaches: str = ""
    restores: str = ""
    """`node` or `guest` for a step of a repair that brings one of them back."""
    while_same_boot: bool = False
    """The step is done or moot once the finding's nodes have booted again."""
    while_offline: bool = False
    """The step is moot once the finding's nodes are online again and no guest is down."""
    lasting: bool = False
    """The step is moot once the problem is over."""
    goal: str = ""
    """What the step achieves. Steps with the same goal are one action, however their rules word it."""
    cause: str = ""
    """The step applies only if one of these words is the finding's leading cause, or with `unknown`, if no cause is likely."""
    requires: "Precondition | None" = None
    """What must hold before the step is safe. After `give_advice`, the check that establishes it has this too."""
    follows_return: bool = False
    """The step needs a node that an earlier step of its repair brings back."""
    standalone: str = ""
    """The text that replaces `text` on a node that belongs to no cluster."""


class Precondition(Struct, frozen=True):
    """What must hold before a dangerous step is taken, and the check that establishes it.

    `id` names the evidence that can establish it, and is empty if only the check can. Without such evidence, the report
    has the check in place of the step. Its expected result then names the step, with the command only if
    `quotes_command` is set. `otherwise` says what to do about any other result.
    """

    check: Remedy
    id: str = ""
    otherwise: str = ""
    quotes_command: bool = False
    withheld: str = ""
    """The command or text of the step that this check replaces in a report."""


class Purpose(enum.StrEnum):
    """What a step is for."""

    NOW = "now"  # It ends an outage or protects data, or it checks a state that the logs leave open.
    DIAGNOSE = "diagnose"
    PREVENT = "prevent"


class AdvisedStep(Struct, frozen=True, gc=False):
    """One thing to do after reading the report, how urgent it is, and the ids of all findings that ask for it."""

    remedy: Remedy
    haste: str
    findings: tuple[str, ...]
    immediate: bool = False
    purpose: str = ""
    """A `Purpose`. It is empty until the steps are ordered, and in older reports."""
    repair: str = ""
    """The id of the repair from which this step was copied, if any."""


class RepairStage(enum.StrEnum):
    """What a repair restores. Repairs are carried out in this order."""

    DATA = "data"
    QUORUM = "quorum"
    STORAGE = "storage"
    SERVICES = "services"
    GUESTS = "guests"
    REDUNDANCY = "redundancy"

    @property
    def rank(self) -> int:
        """The position of the stage, from 0 for `data`."""
        return list(RepairStage).index(self)


class StepRole(enum.StrEnum):
    """The part that a step plays in a repair."""

    CHECK = "check"
    PROTECT = "protect"
    CHANGE = "change"
    VERIFY = "verify"


class RepairStep(Struct, frozen=True, gc=False):
    """One command of a repair, or manual work if `command` is None."""

    role: StepRole
    text: str
    node: str = ""
    command: str | None = None
    expect: str = ""
    otherwise: str = ""
    continues: bool = False
    """True for a further command of the previous step. It has the same text, and gets no number of its own."""


class Repair(Struct, frozen=True, kw_only=True):
    """The procedure that ends one state, with the names of this cluster. The first screen has `immediate` ones whole."""

    id: str
    incident: str = ""
    procedure: str = ""
    stage: RepairStage = RepairStage.GUESTS
    goal: str
    cautions: tuple[str, ...] = ()
    steps: tuple[RepairStep, ...] = ()
    afterward: tuple[str, ...] = ()
    table: tuple[tuple[str, ...], ...] = ()
    """A header and a row for each subject, if there are so many that the steps name only the first."""
    findings: tuple[str, ...] = ()
    guests: tuple[str, ...] = ()
    immediate: bool = False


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
    """The parts from which sentences about a finding are built; `docs/development/rules-format.md` describes each.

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


class GuestEffect(Struct, frozen=True):
    """What a finding does to the guests that it names: `down`, `hung`, `unreachable`, `data_lost` or `unknown`."""

    effect: str = "unknown"
    text: str = ""


class Acceptance(Struct, frozen=True):
    """Why the user accepts a finding, and the last day (`2027-03-31`, in UTC) on which that holds."""

    reason: str
    expires: str | None = None


NODE_ENDING_CLASSES = frozenset({"fencing", "unclean_boot", "kernel_crash", "node_lost"})
"""The classes of findings in which a node went down unexpectedly."""


class Finding(Struct, frozen=True, dict=True):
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
    member_subjects: tuple[str, ...] = ()
    """The subjects of the findings that were merged into this one, or of the guests that a risk lists."""
    accepted: Acceptance | None = None
    kind: FindingKind = FindingKind.EVENT
    needs_working: tuple[str, ...] = ()
    """What command output must show to be working for this failure to be over, such as `pool:tank@pve1`."""
    recovered_by: Instant | None = None
    """The time of the output that shows this, if no recovery is logged. The failure ended at or before that time."""
    recovery_proof: tuple[Evidence, ...] = ()
    logged_end: Instant | None = None
    """The end of an event that has no `end` because it left a node or guest down."""
    published_rule: str = ""
    """The id of the rule in the finished case, if a user's rule and a built-in one share an id."""
    omitted_repeats: int = 0
    """How many findings of its rule a limit left out. All findings of the rule have the same number."""
    reading: bool = False
    """True for a mere measurement, such as a high load. It can explain a failure, but is none by itself."""

    @functools.cached_property
    def id(self) -> str:
        """`f-` and a hash of rule, nodes, subjects and start, or of the end where that alone is known."""
        subjects = (*self.nodes[:1], *self.guests, *self.storages, *self.jobs, *self.devices)
        rule = self.published_rule or self.rule
        return content_id("f", rule, *subjects, moment.us if (moment := self.start or self.end) else "")

    def __repr__(self) -> str:
        return describe_finding(self.rule, self.criticality, self.title)


def describe_finding(rule: str, criticality: str, title: str) -> str:
    """Return the repr of a finding. It is one short line, whereas the fields include every cited log line."""
    return f"<Finding {rule} ({criticality}): {textwrap.shorten(mask_secrets(title), 140, placeholder=' ...')!r}>"


class Link(Struct, frozen=True, gc=False):
    """States that one finding led to another, and gives the reason."""

    cause: str = field(name="from")
    effect: str = field(name="to")
    why: str = ""


class GuestImpact(Struct, frozen=True):
    """The downtime of a guest. `data_age_s` is the age of its data when it restarted, or None if that is unknown."""

    guest: str
    name: str = ""
    down_from: Instant | None = None
    down_to: Instant | None = None
    data_age_s: float | None = None
    node_before: str = ""
    node_after: str = ""
    planned: bool | None = None


class LastBackup(Struct, frozen=True):
    """The last good backup of a guest before an incident, and its age then. Both are None if the bundle shows none."""

    guest: str
    at: Instant | None = None
    age_s: float | None = None
    evidence: tuple[Evidence, ...] = ()


class GuestOutage(GuestImpact, frozen=True, kw_only=True):
    """One period in which a guest was down, and why. The periods of a guest never overlap. Findings are given by id."""

    interval: Interval
    state: str = ""
    """How the guest went down, such as `killed` or `fence`."""
    incident: str = ""
    """The incident of `caused_by`. A requested stop can also belong to the failure that was affecting the guest."""
    caused_by: str | None = None
    ended_by: tuple[str, ...] = ()
    """The findings that show the end of the guest or its node, the most informative first."""
    obstacles: tuple[str, ...] = ()
    """The failures of that time that name the guest or prevent starts on its nodes."""
    prolonged_by: tuple[str, ...] = ()
    """The obstacles that can have delayed the restart."""
    presumed: bool = False
    """True if its node was lost, and nothing shows that the node or the guest stopped."""
    kept_running: bool = False
    """True if only HA took the guest for down, and started a second instance."""
    actor: str | None = None
    stays_down: str = ""
    """Why nothing starts the guest again, such as `no_onboot`."""
    removed: bool = False
    removed_by: str | None = None


class Incident(Struct, frozen=True, dict=True):
    """Findings that belong together, with the root cause first. `findings` and `links` hold finding ids.

    `trigger` is the id of a finding or the text of an event. `recurrence` is a phrase such as `third time in 21 days`.
    """

    title: str
    root: str
    findings: tuple[str, ...]
    links: tuple[Link, ...] = ()
    start: Instant | None = None
    end: Instant | None = None
    guests: tuple[GuestImpact, ...] = ()
    backups: tuple[LastBackup, ...] = ()
    trigger: str = ""
    recurrence: str = ""
    head: str = ""
    """The id of the finding by which the incident is counted."""

    @functools.cached_property
    def id(self) -> str:
        """`i-` and a hash of the root finding's id."""
        return content_id("i", self.root)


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


class Status(enum.StrEnum):
    """The status of an incident at the end of the logs."""

    ONGOING = "ongoing"
    RECOVERED = "recovered"
    UNKNOWN = "unknown"
    NO_FAILURE = "no_failure"


class ImpactLevel(enum.StrEnum):
    """What an incident did to the guests. The values are in ascending order, and `rank` compares them."""

    NONE = "none"
    UNKNOWN = "unknown"
    MINOR = "minor"
    MAJOR = "major"
    CRITICAL = "critical"

    @property
    def rank(self) -> int:
        """The position of the level, from 0 for `none`."""
        return list(ImpactLevel).index(self)


class GuestState(enum.StrEnum):
    """The state of a guest at the end of the logs. `STOPPED` is planned, and `DOWN` is not."""

    RUNNING = "running"
    STOPPED = "stopped"
    DOWN = "down"
    HUNG = "hung"
    UNKNOWN = "unknown"


class NodeAtEnd(Struct, frozen=True):
    """One node at the end of the logs. `absent` means that it left the cluster and its peers never saw it again."""

    name: str
    state: NodeState = NodeState.UNKNOWN
    since: Instant | None = None
    evidence: tuple[Evidence, ...] = ()
    absent: bool = False

    @property
    def is_unavailable(self) -> bool:
        """Whether no command can be expected to run on the node."""
        return self.absent or self.state in (NodeState.DOWN, NodeState.SHUT_DOWN)


class GuestAtEnd(Struct, frozen=True):
    """One guest at the end of the logs."""

    guest: str
    state: GuestState = GuestState.UNKNOWN
    node: str = ""
    since: Instant | None = None
    evidence: tuple[Evidence, ...] = ()


class AtEnd(Struct, frozen=True):
    """The cluster at the end of the logs. `ongoing` holds the ids of the failures that persist.

    `statement` and `detail` are the full status, which can be read without the headline.
    """

    at: Instant | None = None
    ongoing: tuple[str, ...] = ()
    nodes: tuple[NodeAtEnd, ...] = ()
    guests: tuple[GuestAtEnd, ...] = ()
    statement: str = ""
    detail: str = ""
    guest_nodes: Mapping[str, str] = NO_FIELDS
    """The node of every guest whose location is known, even if no incident affected it."""
    brief: str = ""
    """The status for use below the headline. It leaves out what the headline states."""


class ImpactRow(Struct, frozen=True):
    """What one incident did to one guest. `text` describes the effect, and `bound` qualifies the duration.

    `start_bound` and `end_bound` are `exact`, `about`, `detected` (by peers), `earliest` or `latest`. `restart` is
    `not_logged` if no later line shows a start, `unknown` if the log that would is missing, and `doubled` if a second
    instance was started. `recovered_to` is the node to which HA recovered a guest without a logged start.
    """

    guest: str
    incident: str
    name: str = ""
    effect: str = "unknown"
    text: str = ""
    start: Instant | None = None
    end: Instant | None = None
    ongoing: bool = False
    duration_s: float | None = None
    bound: str = "exact"
    data_age_s: float | None = None
    last_backup: Instant | None = None
    evidence: tuple[Evidence, ...] = ()
    start_bound: str = "exact"
    end_bound: str = "exact"
    restart: str = ""
    recovered_to: str = ""
    actor: str | None = None
    """The user, API token, job or HA that a line names as having stopped the guest."""
    presumed: bool = False
    """True if its node was lost, and nothing shows that the node or the guest stopped."""
    lost_network_first: bool = False
    """True if the row includes a time in which the guest was still running, but without a network."""
    stays_down: str = ""
    """Why nothing starts the guest again."""
    outage_count: int = 1
    """How many separate downtimes the row joins."""
    observed: str = ""
    """What is known despite an unknown effect: `not_started`, `stopped`, `on_storage` or `spared` (only a job failed)."""
    disk_access: str = ""
    """`blocked`, `unwritable` or `failing` if the guest counts as hung because its storage failed while it ran."""
    uptime_s: float = 0.0
    """The part of `duration_s` in which the guest is known to have run between its downtimes."""
    lacks_backup_job: bool = False

    @property
    def affected_s(self) -> float:
        """The duration without the uptime within it, or 0 if it is unknown."""
        return (self.duration_s or 0) - self.uptime_s


class StoryRow(Struct, frozen=True, gc=False):
    """One row of an incident's timeline. A row is `logged` or `inferred`; at most ten of an incident are `key` rows.

    Up to five key rows have a `label`, which is their text in the chart. `bound` qualifies the time as in `ImpactRow`.
    """

    at: Instant | None
    incident: str
    finding: str
    text: str
    nodes: tuple[str, ...] = ()
    guests: tuple[str, ...] = ()
    basis: str = "logged"
    why: str = ""
    evidence: tuple[Evidence, ...] = ()
    key: bool = True
    label: str = ""
    bound: str = "exact"


class ExcerptLine(Struct, frozen=True):
    """One line of a system log, dated on the common clock. `text` is the message without its timestamp, host and program.

    `note` explains the line in a few words. A `routine` line is neither cited nor a sign of trouble.
    """

    at: Instant | None
    node: str
    path: str
    line: int
    program: str
    text: str
    note: str = ""
    routine: bool = False
    first_error: bool = False


class LogExcerpt(Struct, frozen=True):
    """The lines of all nodes around some steps of an incident. `omitted` counts those that a limit left out."""

    incident: str
    start: Instant | None
    end: Instant | None
    lines: tuple[ExcerptLine, ...] = ()
    omitted: int = 0
    incomplete_nodes: tuple[str, ...] = ()
    """The nodes of the omitted lines. Such a node was not silent, even if none of its lines is shown."""


class MetricPoint(Struct, frozen=True, gc=False):
    """A single sample, or the average of the `resolution_s` seconds that end at its time."""

    at: Instant
    value: float
    resolution_s: int


class MetricSeries(Struct, frozen=True, gc=False):
    """One quantity of a subject such as `node:pve1`. `usual` is its median over the days before, if that is known."""

    subject: str
    quantity: str
    label: str
    usual: float | None
    points: tuple[MetricPoint, ...]


class MetricChart(Struct, frozen=True, gc=False):
    """Series that share an axis, whose unit is `percent` or `bytes_per_second`."""

    title: str
    unit: str
    series: tuple[MetricSeries, ...]


class BackupPeriod(Struct, frozen=True, gc=False):
    """A period in which a backup was running. `end` is None if the logs do not show it."""

    start: Instant
    end: Instant | None


class LeadUp(Struct, frozen=True):
    """What the metrics show around an incident. `at` is the time of the failure, and `label` is its name."""

    incident: str
    text: str
    start: Instant
    end: Instant
    at: Instant
    label: str
    backups: tuple[BackupPeriod, ...]
    charts: tuple[MetricChart, ...]
    evidence: tuple[Evidence, ...]
    notable: bool = False
    """Whether the text is worth showing without the charts."""


class Phrase(Struct, frozen=True):
    """A part of the headline. `strong` parts carry its core, and `quiet` parts repeat a time in UTC."""

    text: str
    strong: bool = False
    quiet: bool = False


class KeyFact(Struct, frozen=True):
    """One answer on the first screen, with the findings and lines that it rests on.

    `topic` is `root_cause`, `recurrence`, `changes`, `confidence`, `missing_evidence` or `scope`.
    """

    topic: str
    answer: str
    detail: str = ""
    findings: tuple[str, ...] = ()
    evidence: tuple[Evidence, ...] = ()


class NarrativeRole(enum.StrEnum):
    """The part that a sentence plays in the narrative of an incident."""

    UNKNOWN = "unknown"  # What the bundle cannot show.
    TRIGGER = "trigger"
    MECHANISM = "mechanism"
    EFFECT = "effect"
    RECOVERY = "recovery"
    CONTRIBUTING = "contributing"  # Why the fault became an outage.


class NarrativeSentence(Struct, frozen=True, gc=False):
    """One sentence of "What happened". `link` is the part of its text that leads to its first line, or empty."""

    role: NarrativeRole
    text: str
    evidence: tuple[Evidence, ...] = ()
    link: str = ""
    starts_paragraph: bool = False


class FindingRole(Struct, frozen=True, gc=False):
    """The part that equal findings play in an incident.

    `role` is `root_cause`, `failure`, `consequence`, `related`, `risk`, `planned` or `evidence_gap`.
    """

    role: str
    findings: tuple[str, ...]


class IncidentCategory(enum.StrEnum):
    """What kind of matter an incident is."""

    WARNING = "warning"  # Something failed, but no guest, node, quorum or storage of guests was lost.
    OUTAGE = "outage"
    RISK = "risk"  # Nothing has failed yet.
    PLANNED = "planned"  # It is requested work with its side effects.


class CauseBasis(enum.StrEnum):
    """How the cause of an incident is known."""

    UNKNOWN = "unknown"
    STATED = "stated"  # The lines of the main failure give the reason.
    WEIGHED = "weighed"  # The evidence for and against several causes was weighed.
    LINKED = "linked"  # Another finding led to the main failure.


class IncidentCause(Struct, frozen=True, gc=False):
    """The cause of an incident in full sentences (`text`) and in a few words (`brief`, which is empty if it is unknown).

    `finding` is the id of the first finding in the chain, which is the main failure if nothing else led to that.
    """

    text: str = ""
    brief: str = ""
    basis: CauseBasis = CauseBasis.UNKNOWN
    confidence: float | None = None
    finding: str = ""


class IncidentSummary(Struct, frozen=True, gc=False):
    """One incident. `title` and `start` describe its main failure `head`, and equal incidents share a `kind`.

    `rank` is 1 for the incident that matters most.
    """

    incident: str
    title: str
    head: str
    kind: str = ""
    kind_title: str = ""
    severity: Criticality = Criticality.INFO
    status: Status = Status.UNKNOWN
    start: Instant | None = None
    end: Instant | None = None
    nodes: tuple[str, ...] = ()
    roles: tuple[FindingRole, ...] = ()
    impact: str = ""
    impact_level: ImpactLevel = ImpactLevel.UNKNOWN
    impact_reason: str = ""
    chart_label: str = ""
    narrative: tuple[NarrativeSentence, ...] = ()
    headline: str = ""
    cause: IncidentCause = IncidentCause()
    category: IncidentCategory = IncidentCategory.WARNING
    rank: int = 0


class OtherProblem(Struct, frozen=True):
    """Something that is wrong at the end of the logs, apart from the subject of the headline."""

    text: str
    incident: str = ""
    findings: tuple[str, ...] = ()


class OverviewRow(Struct, frozen=True):
    """An outage or ongoing failure with its repeats. `incidents` holds their ids, the newest first."""

    incidents: tuple[str, ...]
    title: str
    impact_level: ImpactLevel = ImpactLevel.UNKNOWN
    status: Status = Status.UNKNOWN
    duration: str = ""
    effect: str = ""
    cause: str = ""
    pattern: str = ""


class Overview(Struct, frozen=True):
    """The outages of a bundle that has several. `newest` and `warnings` hold the ids of incidents."""

    rows: tuple[OverviewRow, ...] = ()
    newest: str = ""
    warnings: tuple[str, ...] = ()


class WallClock(Struct, frozen=True):
    """The time zone in which the report shows times, and whether the zone or the year had to be assumed."""

    zone: str = "UTC"
    assumed: bool = False
    year_assumed: bool = False


class Summary(Struct, frozen=True):
    """What the first screen says. `at` is the time whose date heads the report."""

    headline: str = ""
    headline_parts: tuple[Phrase, ...] = ()
    severity: Criticality = Criticality.INFO
    severity_reason: str = ""
    status: Status = Status.UNKNOWN
    incident: str | None = None
    findings: tuple[str, ...] = ()
    root_cause: str | None = None
    at: Instant | None = None
    clock: WallClock = WallClock()
    node_count: int = 0
    is_node_count_exact: bool = False
    impact: str = ""
    impact_level: ImpactLevel = ImpactLevel.UNKNOWN
    impact_reason: str = ""
    narrative: tuple[NarrativeSentence, ...] = ()
    facts: tuple[KeyFact, ...] = ()
    incidents: tuple[IncidentSummary, ...] = ()
    overview: Overview = Overview()
    other_problems: tuple[OtherProblem, ...] = ()
    selection: str = ""
    """The sentence that says which incident `--at` selected."""


class DowntimeRow(ImpactRow, frozen=True):
    """One period in which a guest was, or may have been, unavailable. `finding` is the id of what caused it.

    `bound` is `about` if the row was cut at an inexact edge of another one, so that the two do not overlap.
    """

    planned: bool | None = None
    node_before: str = ""
    node_after: str = ""
    finding: str = ""


class Downtime(Struct, frozen=True):
    """A period in which a guest was down. `planned` is None if the logs do not show whether its end was requested."""

    start: Instant | None
    end: Instant | None
    planned: bool | None


class GuestStory(Struct, frozen=True):
    """The guest that a report is about, with the ids of the findings that name it or led to one of its downtimes."""

    guest: str
    name: str = ""
    down: tuple[Downtime, ...] = ()
    findings: tuple[str, ...] = ()


class NodeEndQuery(Struct, frozen=True):
    """Selects the crashes, resets and fencings of a node after a time."""

    node: str
    after_us: int


class Options(Struct, frozen=True):
    """The options of a run that change the content of its case."""

    since: str | None = None
    until: str | None = None
    timezone: str | None = None
    year: int | None = None
    rules: tuple[str, ...] = ()
    redact: bool = False
    now: str | None = None
    jobs: int = 1
    accept: str | None = None
    """The path of the file that lists the accepted findings."""
    accept_text: str | None = None
    """The content of that file, if it is not on the disk. `accept` is then only its name in messages."""
    guest: str | None = None
    """The guest that the report is about: `105`, `vm:105`, `ct:200` or a name."""
    timezones: Mapping[str, str] = {}
    """The time zone of single nodes, by node name. It overrides what the bundle indicates."""
    clock_offsets: Mapping[str, float] = {}
    """The seconds by which the clock of a node was ahead, by node name. They replace the measured offset."""
    skips_absent_nodes: bool = False
    """Whether `timezones` and `clock_offsets` may name nodes of other bundles, as they do for a fleet."""
    logs: bool = True
    """Whether the case gets log excerpts."""
    at: str | None = None
    """The time whose incident leads the report. Once the logs are dated, it is in RFC 3339 form."""
    lead: tuple[NodeEndQuery, ...] = ()
    """The incident of the first of these ends that the logs show leads the report, even if another one is worse."""

    def manual_clocks(self) -> dict[str, dict[str, object]]:
        """Return the time zones and clock offsets that were set for single nodes, as `generator.options` has them."""
        settings: dict[str, Mapping[str, object]] = {"timezones": self.timezones, "clock_offsets": self.clock_offsets}
        return {name: dict(by_node) for name, by_node in settings.items() if by_node}


class NextFailure(Struct, frozen=True):
    """The result of all single failures, as `whatif` predicts it.

    Of `total` failures, `bad` are not tolerated and `unknown` may not be. `fail` is the worst of the former.
    """

    text: str
    criticality: str = "info"
    fail: tuple[str, ...] = ()
    bad: int = 0
    unknown: int = 0
    total: int = 0
    scenario: str = ""
    offline: tuple[str, ...] = ()


class Case(Verdicts, frozen=True, kw_only=True):
    """The complete result of a run, from which all outputs are produced."""

    version: str
    rules_sha256: str
    options: Options
    bundles: tuple[BundleInfo, ...]
    history: History
    nodes: tuple[NodeInfo, ...]
    sources: tuple[SourceInfo, ...] = ()
    not_read: tuple[NotRead, ...] = ()
    events: tuple[Event, ...] = ()
    incidents: tuple[Incident, ...] = ()
    guest_outages: tuple[GuestOutage, ...] = ()
    repairs: tuple[Repair, ...] = ()
    summary: Summary = Summary()
    at_end: AtEnd = AtEnd()
    impact: tuple[ImpactRow, ...] = ()
    downtimes: tuple[DowntimeRow, ...] = ()
    story: tuple[StoryRow, ...] = ()
    log_excerpts: tuple[LogExcerpt, ...] = ()
    metrics: tuple[LeadUp, ...] = ()
    guest_story: GuestStory | None = None
    next_failure: NextFailure | None = None
    metric_store: MetricStore = field(default_factory=MetricStore)

    @property
    def counted_findings(self) -> tuple[Finding, ...]:
        """The findings that count for the summary, the steps and `--fail-on`."""
        counted = (finding for finding in self.findings if finding.accepted is None)
        if self.guest_story is None:
            return tuple(counted)
        in_story = set(self.guest_story.findings)
        return tuple(finding for finding in counted if finding.id in in_story)

    @property
    def complete(self) -> bool:
        """False if a file in the bundle was damaged, was unsafe or exceeded a limit."""
        return not any(skipped.damage for skipped in self.not_read)
