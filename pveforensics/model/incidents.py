"""How findings form incidents, what these did to the guests, and the state at the end."""

import enum
import functools
from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple, Self

from msgspec import Struct, field
from msgspec.structs import asdict, replace

from pveforensics.model.basics import NO_FIELDS, content_id
from pveforensics.model.evidence import Citation, Evidence, Interval
from pveforensics.model.history import NodeState
from pveforensics.timebase import FOREVER_US, Instant, Meaning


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


LOSSY = "lossy"
"""The restore of a backup that lacks what its guest wrote afterward."""
LOSSLESS = "lossless"
"""The restore of a backup that ended as its guest stopped."""
UNPROVEN = "unproven"
"""A restore after such a backup that is not known to have read it, or to have brought back every volume."""


class DowntimeReason(enum.StrEnum):
    """Why a guest was not running between two of its instances. One downtime can have several reasons in turn."""

    NODE_DOWN = "node_down"
    NO_QUORUM = "no_quorum"
    HA_LOCK = "ha_lock"
    """Its node was back, but HA had begun to fence it and was still waiting for its lock."""
    NO_AUTOSTART = "no_onboot"
    FAILBACK = "failback"
    """HA stopped it for a move that was likely a failback."""
    NOT_IN_HA = "not_in_ha"
    REMOVED_FROM_HA = "removed_from_ha"


class GuestOutage(Struct, frozen=True, kw_only=True):
    """A logged stop of a guest with its causes, from which its rows are made. Findings are given by id."""

    interval: Interval
    """What the tracker saw. It alone has the times, and the stops of a guest never overlap."""
    guest: str
    name: str = ""
    node_before: str = ""
    node_after: str = ""
    data_age_s: float | None = None
    planned: bool | None = None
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
    explanations: tuple[Interval, ...] = ()
    """The states `downtime.explained` that began within it."""
    removed: bool = False
    removed_by: str | None = None
    unplanned_from: Instant | None = None
    """When a planned downtime became an outage, because the guest could not start."""
    is_failed_restart: bool = False
    """True if the guest was meant to be right back from the planned stop before `unplanned_from`."""
    is_repair: bool = False
    """True if the guest or its node was stopped on request during the failure in `caused_by`."""

    @property
    def down_from(self) -> Instant | None:
        """The stop, or the last sign of the guest or its node."""
        return self.interval.start

    @property
    def down_to(self) -> Instant | None:
        """The next start, or the first sign that the guest was running again."""
        return self.interval.end

    @property
    def first_known(self) -> Instant | None:
        """The start of the downtime, or its end if only that is known."""
        return self.down_from or self.down_to

    @property
    def is_forgotten(self) -> bool:
        """Whether a reboot that belongs to an outage has left the guest off, because it is not set to start at boot."""
        is_of_outage = self.is_repair or self.unplanned_from is not None
        return is_of_outage and self.stays_down == "no_onboot"

    @property
    def is_left_off(self) -> bool:
        """Whether the guest was stopped during an outage, and nothing has tried to start it since."""
        return self.is_forgotten or (self.is_repair and self.stays_down == "stopped_on_request")

    @property
    def reasons(self) -> tuple[str, ...]:
        """Its `DowntimeReason`s in order of time."""
        fields = self.interval.fields
        is_with_node = fields.get("start_basis") == "node_end" or fields.get("request") == "node_shutdown"
        first = [DowntimeReason.NODE_DOWN.value] if is_with_node else []
        return tuple(dict.fromkeys((*first, *(state.fields["reason"] for state in self.explanations))))

    @property
    def is_stop_without_quorum(self) -> bool:
        """Whether it began on a running node that had no quorum."""
        at_stop = (state.fields["reason"] for state in self.explanations if state.start == self.down_from)
        return DowntimeReason.NO_QUORUM in at_stop

    @property
    def restore(self) -> str:
        """`LOSSY`, `LOSSLESS` or `UNPROVEN` if the guest was restored from a backup during this downtime."""
        return self.interval.fields.get("restore", "")

    @property
    def kind_of_stop(self) -> str:
        """The purpose of a requested stop, such as `reboot`. Sentences do not call a hibernation or rollback a stop."""
        request = self.interval.fields.get("request", "")
        operation = self.interval.fields.get("operation", "")
        return operation if request == "stop" and operation in ("hibernation", "rollback") else request

    @property
    def may_have_been_off(self) -> bool:
        """Whether nothing shows that the guest was running before."""
        return self.interval.fields.get("presumed") == "yes"

    @property
    def lag_s(self) -> int:
        """For how long the guest may have kept running after the last sign of its node."""
        return int(self.interval.fields.get("lag_s") or 0)

    @property
    def recovered_to(self) -> str:
        """The node to which HA recovered the guest, or an empty string."""
        return self.interval.fields.get("recovered_to", "")

    @property
    def was_moved_by_hand(self) -> bool:
        """Whether somebody moved its configuration to another node, which HA would otherwise have done."""
        return self.interval.fields.get("moved") == "by_hand"


class GuestFate(enum.StrEnum):
    """What became of a guest when its node failed or had no quorum. No start need have been tried of one that cannot start."""

    CANNOT_START = "cannot_start"
    COULD_NOT_START = "could_not_start"
    FAILED_BACK = "failed_back"
    SHUT_DOWN_WITH_NODE = "shut_down_with_node"
    NOT_STARTED = "not_started"
    """The next boot of its node did not start it, and nothing shows whether it had been running."""
    UNSEEN = "unseen"
    """Only its configuration shows that it was on a node that failed or left."""
    KEPT_RUNNING = "kept_running"
    NO_STOP_LOGGED = "no_stop_logged"
    IN_DOUBT = "in_doubt"
    """No stop is logged either, but the log has a gap, or its storage or its network may have failed."""


class FateGroup(Struct, frozen=True):
    """The guests with one fate, and their nodes. It has no guests if none is known to have been running."""

    fate: GuestFate
    guests: tuple[str, ...] = ()
    nodes: tuple[str, ...] = ()
    evidence: tuple[Evidence, ...] = ()


class FailureAge(enum.StrEnum):
    """What the bundle shows about the time before a failure, from the newest kind of failure to the oldest."""

    SEEN_WORKING = "seen_working"
    UNKNOWN = "unknown"
    """It was never seen working, so it may have broken at its first error or long before."""
    OLD = "old"
    """It was never seen working, although the logs have watched it for a whole boot or for days."""


class Incident(Struct, frozen=True, dict=True):
    """Findings that belong together, with the root cause first. `findings` and `links` hold finding ids.

    `recurrence` is a phrase such as `third time in 21 days`.
    """

    title: str
    root: str
    findings: tuple[str, ...]
    links: tuple[Link, ...] = ()
    start: Instant | None = None
    end: Instant | None = None
    guests: tuple[GuestImpact, ...] = ()
    backups: tuple[LastBackup, ...] = ()
    recurrence: str = ""
    head: str = ""
    """The id of the finding by which the incident is counted."""
    is_familiar: bool = False
    """Whether it has had the same error for long, or also came and went on an earlier day without stopping a guest."""
    is_habit: bool = False
    long_standing: bool = False
    """Whether it is a known problem."""
    during_repair: tuple[str, ...] = ()
    """The findings about what people stopped, rebooted or broke while they were repairing it."""
    age: FailureAge = FailureAge.SEEN_WORKING

    @functools.cached_property
    def id(self) -> str:
        """`i-` and a hash of the root finding's id."""
        return content_id("i", self.root)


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
    removed: bool = False
    """True if it was removed from the cluster, so that it is not expected back."""
    login_problem: str = ""
    """Why the collection could not log in, unless the node is known to have left: `refused`, `no_reply` and so on."""

    @property
    def is_unreachable(self) -> bool:
        """Whether the collection could not log in to the node. A changed host key does not keep a person out."""
        return self.login_problem not in ("", "host_key")

    @property
    def is_unavailable(self) -> bool:
        """Whether no command can be expected to run on the node."""
        return self.absent or self.removed or self.state.is_off


class GuestAtEnd(Struct, frozen=True):
    """One guest at the end of the logs."""

    guest: str
    state: GuestState = GuestState.UNKNOWN
    node: str = ""
    since: Instant | None = None
    evidence: tuple[Evidence, ...] = ()
    blockers: tuple[str, ...] = ()
    """The IDs of the ongoing failures that keep it from starting, and then that of its last failed start."""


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
    unconfirmed: tuple[str, ...] = ()
    """The ids of the failures that can have ended without a line, so that one command has to decide."""
    citations: tuple[Citation, ...] = ()
    """The lines of each sentence of `brief`, or of the full status in a report without that."""


class GuestFacts(Struct, frozen=True, kw_only=True):
    """What is known about a guest that was out, apart from when and for how long."""

    text: str = ""
    """The effect in words."""
    finding: str = ""
    """The ID of its cause."""
    node_before: str = ""
    node_after: str = ""
    may_be_planned: bool = False
    """True if nothing shows whether its stop was requested."""
    presumed: bool = False
    """True if its node was lost, and nothing shows that the node or the guest stopped."""
    lost_network_first: bool = False
    """True if the guest hung or had no network before it went down, and that time is included."""
    disk_access: str = ""
    """`blocked`, `unwritable` or `failing` if the guest counts as hung because its storage failed while it ran."""
    observed: str = ""
    """What is known despite an unknown effect: `not_started`, `stopped`, `service_down`, `on_storage` or `spared` (by a failed job).
    A guest that was down has `on_storage_before` if it had been running on the failed storage."""
    undecided: bool = False
    """True if the guest is not known to run since its node went down, and nothing shows whether it ran before."""
    restart: str = ""
    """`not_logged` if no later line shows a start, `unknown` without the log that would, or `doubled` for a second instance."""
    restarted_by: str = ""
    """`ha` or `node` (its start at boot), if the logs show that one of them started the guest again."""
    starter: str = ""
    """What started its next instance: `boot`, `ha_recovery`, `ha_failback`, `ha` for any other start by HA, or `user`."""
    reasons: tuple[str, ...] = ()
    """The `DowntimeReason`s of its stop."""
    recovered_to: str = ""
    """The node to which HA recovered the guest without a logged start."""
    stays_down: str = ""
    """Why nothing starts the guest again."""
    data_age_s: float | None = None
    data_lost_earlier: bool = False
    """True if `data_age_s` is a period of lost changes, and not the age of the data with which the guest last started."""
    lost_by_restore: bool = False
    """True if the restore of a backup discarded newer changes."""
    lost_by_failover: bool = False
    """True if the guest was started on a replica, even if `data_age_s` is unknown."""
    newer_data_on: str = ""
    """The node on which renamed volumes preserve the data that the guest wrote after its last sync."""
    newer_data_presumed: bool = False
    newer_data_left_on: str = ""
    """The node whose disks still have that data, which replication has not overwritten and nobody has set aside."""
    newer_data_possibly_on: str = ""
    """The node on which that data was left, if nothing proves whether replication has overwritten it."""
    last_backup: Instant | None = None
    lacks_backup_job: bool = False
    pool: str = ""
    tags: tuple[str, ...] = ()


REPORTED = "reported"
"""The basis of a row that only a ticket states."""
AFTERWARD = "afterward"
"""The condition of a reported row that is later than the measured outage with which it is shown, and no part of that."""
LITTLE_TRAFFIC = "little_traffic"
"""The condition of a reported row that has the edges of a fall of traffic instead of those of its ticket."""
UNWRITABLE = "unwritable"
"""The condition of a running guest on a full or read-only storage. It keeps working until it has to write new data."""
SKIPPED_AT_BOOT = "skipped_at_boot"
"""The condition of a planned row whose guest stayed off after a reboot until somebody started it."""
STILL_STOPPED = "still_stopped"
"""The condition of a planned row whose guest nothing has started since. Nobody is known to miss it."""
NOT_RESTARTED = "not_restarted"
"""The condition of any other planned row without a later start, such as that of a guest which was removed."""


_CLOSE_S = 60
"""A poll or a watchdog notices a change within this time."""


class RowEdge(Struct, frozen=True):
    """The earliest and the latest time at which a row can have begun or ended. None is no limit on that side."""

    earliest: Instant | None = None
    latest: Instant | None = None

    @classmethod
    def around(cls, at: Instant | None, bound: str, *, is_close: bool) -> Self:
        """Return the limits that a time has by its bound alone."""
        if at is None or bound == "exact":
            return cls(at, at)
        if bound == "earliest":
            return cls(at, at.plus(_CLOSE_S) if is_close else None)
        if bound == "latest":
            return cls(at.plus(-_CLOSE_S) if is_close else None, at)
        return cls(at if at.meaning.is_earliest else at.plus(-_CLOSE_S), at.plus(_CLOSE_S))

    def widened(self, seconds: float) -> "RowEdge":
        """Return the edge that also allows a time this much later, or earlier if negative."""
        earliest = self.earliest and self.earliest.plus(min(seconds, 0))
        return RowEdge(earliest, self.latest and self.latest.plus(max(seconds, 0)))


class OutageRow(Struct, frozen=True):
    """One period in which something was unavailable. Every time, duration and count of a report comes from these.

    `subject` is written like `vm:100`, `quorum:pve1` or `storage:nas@pve1`. `effect` is `down`, `paused`, `unreachable`,
    `hung` or `failing`, and `basis` is `logged`, `inferred` or `reported`. `bound` qualifies the duration. `start_bound`
    and `end_bound` are `exact`, `about`, `detected` (by peers), `earliest` or `latest`.

    A guest on which the effect is `unknown` or `data_lost` has a row too, but not among the outages.
    """

    subject: str
    effect: str
    basis: str
    start: Instant | None = None
    end: Instant | None = None
    start_bound: str = "exact"
    end_bound: str = "exact"
    planned: bool = False
    incident: str | None = None
    evidence: tuple[Evidence, ...] = ()
    name: str = ""
    """The name of the guest, if it is about one."""
    ongoing: bool = False
    duration_s: float | None = None
    bound: str = "exact"
    during_repair: bool = False
    condition: str = ""
    """What was wrong if that is more exact than the effect, such as `full` or `left_cluster`."""
    start_close: bool = False
    end_close: bool = False
    """Whether a time that is only a bound is within a poll or a watchdog period of the true one."""
    start_limits: RowEdge | None = None
    end_limits: RowEdge | None = None
    """The limits of an edge, where the logs show others than its bound implies."""
    presumed_running: bool = False
    """Whether a guest was certainly down, and it is only an inference that it had been running."""
    stopped_at: Instant | None = None
    """When a guest was stopped for the restart that did not return it to service. The time until `start` was planned."""
    step_of: tuple[str, ...] = ()
    """The other incidents whose steps have the planned reboot behind this row."""
    unplanned_from: Instant | None = None
    """When a requested stop became this outage. That is `start`, unless the row has been joined with its stop."""
    actor: str | None = None
    """The user, API token, job or HA that a line names as having stopped the guest."""
    request: str = ""
    """The purpose of a requested stop, such as `reboot` or `backup`."""
    proof: tuple[Evidence, ...] = ()
    """The lines that show its start and its end. A row that only follows from another one has none."""
    facts: GuestFacts = GuestFacts()

    def with_facts(self, **changes: Any) -> Self:
        """Return the row with these facts about its guest."""
        return replace(self, facts=replace(self.facts, **changes))

    @property
    def start_edge(self) -> RowEdge:
        """When it can have begun."""
        return self.start_limits or RowEdge.around(self.start, self.start_bound, is_close=self.start_close)

    @property
    def end_edge(self) -> RowEdge:
        """When it can have ended. An ongoing row has lasted for its duration."""
        if self.end_limits:
            return self.end_limits
        if self.ongoing and self.start:
            return RowEdge(self.start.plus(self.duration_s or 0), None)
        return RowEdge.around(self.end, self.end_bound, is_close=self.end_close)

    @property
    def start_us(self) -> int:
        """The time of its start, or 0 if that is unknown."""
        return self.start.us if self.start else 0

    @property
    def end_us(self) -> int:
        """The time of its end, or FOREVER_US if it has none."""
        return self.end.us if self.end else FOREVER_US

    @property
    def time_order(self) -> int:
        """The key that sorts rows by their start, or else by their end. Undated ones come last."""
        return self.start_us or self.end_us

    @property
    def is_reported(self) -> bool:
        """Whether only a ticket states it."""
        return self.basis == REPORTED

    @property
    def kind(self) -> str:
        """The kind of its subject, which is `guest` for both VMs and containers."""
        kind = self.subject.partition(":")[0]
        return "guest" if kind in ("vm", "ct") else kind

    @property
    def is_downtime(self) -> bool:
        """Whether the bundle shows that a guest was down, hung, paused or unreachable."""
        return self.kind == "guest" and self.effect != "failing" and not self.is_reported

    @property
    def was_planned(self) -> bool | None:
        """The same as `planned`, or None if nothing shows whether its guest was stopped on request."""
        return None if self.facts.may_be_planned and not self.planned else self.planned

    @property
    def includes_stop(self) -> bool:
        """Whether `start` has been moved back to the requested stop, so that the guest was first off."""
        return self.unplanned_from not in (None, self.start)

    @property
    def is_estimate(self) -> bool:
        """Whether the true downtime of a guest can be longer or shorter, although its edges suggest a bound."""
        if self.bound == "at_least":
            return self.start_bound in ("about", "detected", "earliest")
        if self.bound == "at_most":
            # The node's own last line gives a strict bound. Its peers notice the loss only seconds after it.
            return self.start_bound == "detected" and self.end_bound != "latest"
        # A second instance may have outlived the last line of its node.
        return self.bound == "about" or self.facts.restart == "doubled"


class SubjectTotal(NamedTuple):
    """All rows of one subject. Those that follow each other without a pause are one period."""

    periods: Sequence[Sequence[OutageRow]]
    seconds: float | None
    """For how long it was out, or None if that is unknown for any period."""
    bound: str

    @property
    def rows(self) -> list[OutageRow]:
        """Its rows in order of time."""
        return [row for period in self.periods for row in period]

    @property
    def first(self) -> OutageRow:
        """The row that has its start."""
        return self.periods[0][0]

    @property
    def last(self) -> OutageRow:
        """The row that has its end."""
        return self.periods[-1][-1]

    @property
    def known_seconds(self) -> float:
        """For how long it was out in the rows that have a duration. This compares outages, and is never stated."""
        return sum(row.duration_s or 0 for row in self.rows) if self.seconds is None else self.seconds

    @property
    def has_onset(self) -> bool:
        """Whether a log dates the start of its last row. Command output shows only a state."""
        return self.last.start is not None and self.last.start.meaning is not Meaning.OUTPUT

    @property
    def is_bystander(self) -> bool:
        """Whether it was out only because of what people did during the outage, and is back."""
        return all(row.during_repair and not row.ongoing for row in self.rows)


class AffectedGuest(GuestFacts, frozen=True, kw_only=True):
    """The facts about a guest in one incident or one period. It has no times of its own, and reads those of its rows."""

    guest: str
    incident: str
    name: str
    effect: str
    """`down`, `hung` (also for a pause), `unreachable`, `data_lost` or `unknown`."""
    actor: str | None
    evidence: tuple[Evidence, ...]
    total: SubjectTotal

    @classmethod
    def from_row(cls, row: OutageRow, total: SubjectTotal | None = None) -> Self:
        """Return the guest with the effect and the facts of a row, and with the times of a total or else of that row."""
        return cls(
            guest=row.subject,
            incident=row.incident or "",
            name=row.name,
            effect="hung" if row.effect == "paused" else row.effect,
            actor=row.actor,
            evidence=row.evidence,
            total=total or SubjectTotal([[row]], row.duration_s, row.bound),
            **asdict(row.facts),
        )

    @property
    def has_known_effect(self) -> bool:
        """Whether it says what happened to the guest. A second instance does, whatever it did to the disks."""
        return self.effect != "unknown" or self.restart == "doubled"

    @property
    def start(self) -> Instant | None:
        """The start of its first row."""
        return self.total.first.start

    @property
    def end(self) -> Instant | None:
        """The end of its last row."""
        return self.total.last.end

    @property
    def ongoing(self) -> bool:
        """Whether its last row lasts to the end of the logs."""
        return self.total.last.ongoing


class RequirementRow(Struct, frozen=True):
    """Something that a guest, storage, job or service needs and lacks. Its first line of evidence configures the need."""

    user: str
    needs: str
    purpose: str
    chain: tuple[str, ...] = ()
    """The resources from the user down to the broken one."""
    defect: str = ""
    expected: str = ""
    actual: str = ""
    basis: str = "shown"
    """`shown` by the collected state, `stated` by an error, or `suspected`."""
    finding: str | None = None
    incident: str | None = None
    evidence: tuple[Evidence, ...] = ()
