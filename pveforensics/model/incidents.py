"""How findings form incidents, what these did to the guests, and the state at the end."""

import enum
import functools
from collections.abc import Mapping

from msgspec import Struct, field

from pveforensics.model.actions import HA
from pveforensics.model.basics import NO_FIELDS, content_id
from pveforensics.model.evidence import Citation, Evidence, Interval
from pveforensics.model.history import NodeState
from pveforensics.timebase import FOREVER_US, Instant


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

    @property
    def first_known(self) -> Instant | None:
        """The start of the downtime, or its end if only that is known."""
        return self.down_from or self.down_to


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
    unplanned_from: Instant | None = None
    """When a planned downtime became an outage, because the guest could not start."""
    is_failed_restart: bool = False
    """True if the guest was meant to be right back from the planned stop before `unplanned_from`."""
    is_repair: bool = False
    """True if the guest or its node was stopped on request during the failure in `caused_by`."""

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
    def awaits_quorum(self) -> bool:
        """Whether its node has booted, and starts no guest until it has quorum."""
        return self.interval.fields.get("awaits_quorum") == "yes"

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
    def is_for_migration(self) -> bool:
        """Whether the guest was stopped in order to migrate it, even if it then stayed on its node.

        HA moves a guest with a plain stop, and only its master logs why. A migration during that stop shows it too.
        """
        was_migrated_by_ha = self.actor == HA and self.interval.fields.get("moved") == "migration"
        return self.kind_of_stop == "migration" or was_migrated_by_ha

    @property
    def may_have_been_off(self) -> bool:
        """Whether nothing shows that the guest was running before."""
        return self.interval.fields.get("presumed") == "yes"

    @property
    def recovered_to(self) -> str:
        """The node to which HA recovered the guest, or an empty string."""
        return self.interval.fields.get("recovered_to", "")

    @property
    def was_moved_by_hand(self) -> bool:
        """Whether somebody moved its configuration to another node, which HA would otherwise have done."""
        return self.interval.fields.get("moved") == "by_hand"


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


class ImpactRow(Struct, frozen=True):
    """What happened to a guest in one period, or in all of an incident. `text` describes the effect.

    `bound` qualifies the duration. `start_bound` and `end_bound` are `exact`, `about`, `detected` (by peers),
    `earliest` or `latest`. `restart` is `not_logged` if no later line shows a start, `unknown` if the log that would is
    missing, and `doubled` if a second instance was started. `recovered_to` is the node to which HA recovered a guest
    without a logged start.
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
    """True if the row includes a time in which the guest was still running, but hung or had no network."""
    stays_down: str = ""
    """Why nothing starts the guest again."""
    outage_count: int = 1
    """How many separate downtimes the row joins."""
    observed: str = ""
    """What is known despite an unknown effect: `not_started`, `stopped`, `service_down`, `on_storage` or `spared` (by a failed job).
    A guest that was down has `on_storage_before` if it had been running on the failed storage."""
    disk_access: str = ""
    """`blocked`, `unwritable` or `failing` if the guest counts as hung because its storage failed while it ran."""
    uptime_s: float = 0.0
    """The part of `duration_s` in which the guest is known to have run between its downtimes."""
    undecided: bool = False
    """True if the guest is not known to run since its node went down, and nothing shows whether it ran before."""
    lacks_backup_job: bool = False
    newer_data_on: str = ""
    """The node on which renamed volumes preserve the data that the guest wrote after its last sync."""
    newer_data_presumed: bool = False
    newer_data_left_on: str = ""
    """The node whose disks still have that data, which replication has not overwritten and nobody has set aside."""
    newer_data_possibly_on: str = ""
    """The node on which that data was left, if nothing proves whether replication has overwritten it."""
    data_lost_earlier: bool = False
    """True if `data_age_s` is a period of lost changes, and not the age of the data with which the guest last started."""
    lost_by_restore: bool = False
    """True if the restore of a backup discarded newer changes."""
    lost_by_failover: bool = False
    """True if the guest was started on a replica, even if `data_age_s` is unknown."""
    restarted_by: str = ""
    """`ha` or `node` (its start at boot), if the logs show that one of them started the guest again."""
    pool: str = ""
    tags: tuple[str, ...] = ()
    unplanned_from: Instant | None = None
    """When a planned stop became an outage. The row begins then if it leaves that stop out, and otherwise earlier."""
    planned: bool | None = None
    node_before: str = ""
    node_after: str = ""
    finding: str = ""
    """The id of what caused it. Only the row of one period has this, its nodes, and whether it was planned."""

    @property
    def start_us(self) -> int:
        """The time of its start, or 0 if that is unknown."""
        return self.start.us if self.start else 0

    @property
    def end_us(self) -> int:
        """The time of its end, or FOREVER_US if it has none."""
        return self.end.us if self.end else FOREVER_US

    @property
    def planned_s(self) -> float:
        """The part of `duration_s` that was planned."""
        return self.unplanned_from.seconds_since(self.start) if self.unplanned_from and self.start else 0

    @property
    def omits_planned_stop(self) -> bool:
        """Whether the guest had already been down as planned when the row begins."""
        return self.unplanned_from is not None and self.unplanned_from == self.start

    @property
    def affected_s(self) -> float:
        """The duration without the uptime within it, or 0 if it is unknown."""
        return (self.duration_s or 0) - self.uptime_s

    @property
    def has_known_effect(self) -> bool:
        """Whether it says what happened to the guest. A second instance does, whatever it did to the disks."""
        return self.effect != "unknown" or self.restart == "doubled"


REPORTED = "reported"
"""The basis of a row that only a ticket states."""
AFTERWARD = "afterward"
"""The condition of a reported row that is later than the measured outage with which it is shown, and no part of that."""
LITTLE_TRAFFIC = "little_traffic"
"""The condition of a reported row that has the edges of a fall of traffic instead of those of its ticket."""
SKIPPED_AT_BOOT = "skipped_at_boot"
"""The condition of a planned row whose guest stayed off after a reboot until somebody started it."""
STILL_STOPPED = "still_stopped"
"""The condition of a planned row whose guest nothing has started since. Nobody is known to miss it."""
NOT_RESTARTED = "not_restarted"
"""The condition of any other planned row without a later start, such as that of a guest which was removed."""


class OutageRow(Struct, frozen=True):
    """One period in which something was unavailable. The bounds are those of `ImpactRow`.

    `subject` is written like `vm:100`, `quorum:pve1` or `storage:nas@pve1`. `effect` is `down`, `paused`, `unreachable`,
    `hung` or `failing`, and `basis` is `logged`, `inferred` or `reported`.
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
    presumed_running: bool = False
    """Whether a guest was certainly down, and it is only an inference that it had been running."""
    stopped_at: Instant | None = None
    """When a guest was stopped for the restart that did not return it to service. The time until `start` was planned."""
    step_of: tuple[str, ...] = ()
    """The other incidents whose steps have the planned reboot behind this row."""
    includes_stop: bool = False
    """Whether `start` has been moved back to `stopped_at`, so that the guest was first off."""
    actor: str | None = None
    request: str = ""
    """The purpose of a requested stop, such as `reboot` or `backup`."""
    proof: tuple[Evidence, ...] = ()
    """The line that shows the outage of this subject. A row that only follows from another one has none."""

    @property
    def start_us(self) -> int:
        """The time of its start, or 0 if that is unknown."""
        return self.start.us if self.start else 0

    @property
    def end_us(self) -> int:
        """The time of its end, or FOREVER_US if it has none."""
        return self.end.us if self.end else FOREVER_US

    @property
    def is_reported(self) -> bool:
        """Whether only a ticket states it."""
        return self.basis == REPORTED

    @property
    def kind(self) -> str:
        """The kind of its subject, which is `guest` for both VMs and containers."""
        kind = self.subject.partition(":")[0]
        return "guest" if kind in ("vm", "ct") else kind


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
