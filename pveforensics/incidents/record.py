"""The finished record of an incident. Every output selects among these records and decides nothing again."""

import enum
from collections.abc import Iterable, Sequence

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.incidents.causes.aggravations import Aggravation
from pveforensics.incidents.causes.candidate_changes import CandidateChange
from pveforensics.incidents.causes.common_parts import CommonPart
from pveforensics.incidents.causes.fences import FenceFacts
from pveforensics.incidents.causes.root_cause import RootCause, find_ancestors, has_disrupted_cluster
from pveforensics.incidents.causes.start_delays import StartDelay
from pveforensics.incidents.causes.triggers import Trigger
from pveforensics.incidents.circumstances.details import IncidentDetails
from pveforensics.incidents.failures import (
    is_failure,
    is_lasting_stop,
    is_only_ticket,
    is_orderly_shutdown,
    is_risk,
    is_undone_stop,
)
from pveforensics.incidents.impact.impact_level import ImpactRating
from pveforensics.incidents.impact.lost_uplinks import LostUplink
from pveforensics.incidents.incident_view import IncidentView
from pveforensics.incidents.linking.links import CLASSES
from pveforensics.incidents.milestones import Milestone
from pveforensics.incidents.response import IncidentResponse
from pveforensics.incidents.tickets.matching import TicketMatch, TicketVerdict
from pveforensics.incidents.totals import Totals
from pveforensics.model import (
    AffectedGuest,
    Finding,
    FindingRole,
    GuestOutage,
    IncidentCategory,
    OutageRow,
    Status,
    SubjectTotal,
)
from pveforensics.model.actions import Action
from pveforensics.model.changes import ChangeRole
from pveforensics.model.incidents import FateGroup
from pveforensics.model.outages import Outage
from pveforensics.model.outcomes import IncidentOutcome, service_status
from pveforensics.timebase import MINUTE, Instant


class Tier(enum.IntEnum):
    """How likely an incident is the reason why the bundle was collected, the most likely first."""

    DATA_AT_RISK = enum.auto()  # A guest runs twice, or data is about to be overwritten.
    STILL_OUT = enum.auto()  # It failed on the last day.
    RECENT_FAILURE = enum.auto()  # So did this, but no guest, node, quorum, web interface or replication is still out.
    OUT_FOR_DAYS = enum.auto()  # It had worked, and failed within the last week.
    REQUESTED = enum.auto()
    FAILURE_OF_WEEK = enum.auto()
    MESSAGE = enum.auto()  # It is of the last day, but is not known to have stopped anything.
    SHORT_STOP = enum.auto()
    OLDER_FAILURE = enum.auto()
    TRIFLE = enum.auto()
    HABIT = enum.auto()
    RISK = enum.auto()
    OUTDATED = enum.auto()  # It was minor, and has been over for a week.
    SIDE_EFFECT = enum.auto()  # Planned work was bound to cause it.


class AssessedIncident(Struct, frozen=True, kw_only=True, eq=False):
    """All decisions about one incident. `view` holds its findings, their links and its main failure."""

    view: IncidentView
    category: IncidentCategory
    status: Status
    outcome: IncidentOutcome
    cause: RootCause
    roles: tuple[FindingRole, ...]
    guests: tuple[GuestOutage, ...]
    impact: Sequence[AffectedGuest]
    rows: Sequence[OutageRow]
    totals: Totals
    """The sum of its rows. It has an end only if the incident has recovered."""
    rating: ImpactRating
    at: Instant | None
    """The time of the main failure. Its cause may have begun much earlier."""
    end: Instant | None
    """The time of its last finding or of the last restart of a guest. An ongoing incident outlasts it."""
    main: SubjectTotal
    """The sum of the rows of its main failure, with a period for each time that this occurred."""
    is_main_failure_over: bool
    ongoing: Sequence[Finding]
    graver_effects: Sequence[Finding]
    """What does more harm than the main failure, such as HA's failure to start the guests of a node that went down."""
    interrupted_fault: Finding | None
    """A failure that came first, and lasted until its node went down for no known reason."""
    later_fault: Finding | None
    """A second fault that kept the node from returning to service."""
    risks: Sequence[Finding]
    fence: FenceFacts
    milestones: Sequence[Milestone]
    changes: Sequence[CandidateChange]
    """The changes that touch one of its first faults, the newest first."""
    outages: Sequence[Outage] = ()
    """What failed in it, each with its last success before and its first one after, in order of time."""
    is_without_downtime: bool = False
    """Whether complete logs show that no guest of any incident was out in its time."""
    response: IncidentResponse | None = None
    trigger: Trigger | None = None
    correction: Action | None = None
    """The edit after which its first fault was over."""
    common_part: CommonPart | None = None
    aggravations: Sequence[Aggravation] = ()
    start_delays: Sequence[StartDelay] = ()
    guest_fates: Sequence[FateGroup] = ()
    details: IncidentDetails = IncidentDetails()
    is_unconfirmed: bool = False
    """Whether the main failure is that of a replication job which may have succeeded since."""
    lost_uplinks: Sequence[LostUplink] = ()
    planned_downtimes: Sequence[AffectedGuest] = ()
    """The guests that it stopped, if it is routine work."""
    long_standing: bool = False
    """Whether it is a known problem."""
    is_news: bool = False
    """Whether it is a failure that began or ended in the last week, or that endangers data."""
    is_of_unknown_age: bool = False
    """Whether what failed was never seen working, and people can have lived with that for weeks."""
    tickets: Sequence[TicketMatch] = ()
    """The tickets that it answers, the best answered first."""
    tier: Tier = Tier.RISK
    rank: int = 0

    def has_contributed(self, risk: Finding) -> bool:
        """Return whether a risk played a part. One about guests did only if they stayed down or lost data."""
        if risk.id in {cause.id for cause in find_ancestors(self.view)}:
            return True
        if not risk.guests:
            # Neither storage nor the network of guests depends on corosync, so a spare link would not have helped.
            is_about_links = risk.rule in CLASSES["network_failure"]["repeated_by"]
            is_of_guests = self.view.head.class_ == "storage_failure" or self.view.head.impact.effect == "unreachable"
            is_beside_corosync = is_of_guests or not has_disrupted_cluster(self.view)
            return not (is_about_links and is_beside_corosync)
        can_lose_data = risk.rule != "no-disk-on-candidate"  # A missing disk only prevents a start.
        harmed = {row.guest for row in self.impact if row.end is None or (row.data_age_s and can_lose_data)}
        return not harmed.isdisjoint(risk.guests)

    def answers_ticket_about(self, subject: str) -> bool:
        """Return whether one of its tickets has this subject."""
        return any(match.ticket.subject == subject for match in self.tickets)

    @property
    def shown_status(self) -> Status:
        """Whether the guests work again. It differs from `status` only while data on an old node may need saving."""
        return service_status(self.status, self.outcome.status)

    @property
    def id(self) -> str:
        """The ID of the incident."""
        return self.view.incident.id

    @property
    def faults(self) -> list[Finding]:
        """What has to be corrected, causes first. Its other problems merely result from these, or are risks."""
        view = self.view
        independent = (
            problem for problem in view.problems if not is_risk(problem) and not view.causes_of.get(problem.id)
        )
        faults = (self.cause.finding, *find_ancestors(view), *view.group, *self.graver_effects, *independent)
        return list({fault.id: fault for fault in faults}.values())

    @property
    def is_over_for_guests(self) -> bool:
        """Whether only the data on an old node keeps it open."""
        return self.shown_status is not self.status

    @property
    def lasting_failures(self) -> Sequence[Finding]:
        """The ongoing failures, unless they only concern that data."""
        return () if self.is_over_for_guests else self.ongoing

    @property
    def has_relapsed(self) -> bool:
        """Whether its main failure came back."""
        return len(self.main.periods) > 1

    @property
    def relapses(self) -> list[Instant]:
        """When its main failure came back."""
        return [row.start for row in self.main.rows[1:] if row.start]

    @property
    def has_only_rebooted_guests(self) -> bool:
        """Whether nothing but a reboot of their node during the outage took its guests down."""
        if any(problem.is_node_end for problem in self.view.problems):
            return False
        reboots = {shutdown.id for shutdown in self.view.shutdowns_during_repair}
        rebooted = {down.guest for down in self.guests if not reboots.isdisjoint(down.ended_by)}
        guests = self.totals.guests
        return bool(guests) and all(guest.is_bystander and guest.first.subject in rebooted for guest in guests)

    @property
    def has_diverged_replica(self) -> bool:
        """Whether a replica no longer shares a snapshot with its source."""
        return any(problem.class_ == "replication_divergence" for problem in self.view.problems)

    @property
    def was_repaired_by_change(self) -> bool:
        """Whether it took more than another attempt to end it."""
        if self.correction or self.trigger or self.response is None:
            return bool(self.correction or self.trigger)
        return any(judged.is_final_change for judged in self.response.actions)

    @property
    def is_outage(self) -> bool:
        """Whether a guest, a node, quorum, the web interface or the storage of guests was lost, and that is news."""
        return self.category is IncidentCategory.OUTAGE and not self.long_standing

    @property
    def is_old(self) -> bool:
        """Whether it is a known problem or of unknown age, so that a ticket more likely means something else."""
        return self.long_standing or self.is_of_unknown_age

    @property
    def has_failed(self) -> bool:
        """Whether something went wrong, as opposed to a risk or planned work."""
        return self.category in (IncidentCategory.OUTAGE, IncidentCategory.WARNING)

    @property
    def is_only_reported(self) -> bool:
        """Whether it has nothing but tickets that the bundle does not confirm."""
        return any(match.verdict is TicketVerdict.UNCONFIRMED for match in self.tickets)

    @property
    def rests_on_tickets(self) -> bool:
        """Whether nothing failed in it, so that only its tickets make it an outage."""
        head = self.view.head
        return bool(self.tickets) and (is_only_ticket(head) or not is_failure(head))

    @property
    def late_ticket(self) -> TicketMatch | None:
        """Its best ticket, if that is for a later time at which nothing was found."""
        return find_late_ticket(self.tickets)

    @property
    def unexplained_start(self) -> OutageRow | None:
        """The part of its best ticket that precedes its first fault. A cause cannot follow its effect."""
        reported = self.tickets[0].reported if self.tickets and not self.rests_on_tickets else ()
        first_fault = self.cause.finding.start
        # A fault that is only known to have begun by some time may be as old as the ticket says.
        if not reported or first_fault is None or first_fault.meaning.is_latest or self.long_standing:
            return None
        causes = [known.at for known in self.changes if known.role is ChangeRole.CAUSE]
        causes += [self.trigger.action.at] if self.trigger else []
        onset = min(filter(None, (first_fault, self.view.start, *causes, *(row.start for row in self.rows))))
        is_earlier = onset.us - max(reported[0].start_us, self.tickets[0].latest_start_us) >= MINUTE
        return replace(reported[0], end=onset) if is_earlier else None

    @property
    def is_requested_stop(self) -> bool:
        """Whether it is about a guest that a user stopped, that is normally running, and that is still stopped."""
        return is_lasting_stop(self.view.head)

    @property
    def is_undone_stop(self) -> bool:
        """Whether it is about such a guest that somebody has started again."""
        return is_undone_stop(self.view.head)

    @property
    def is_routine_work(self) -> bool:
        """Whether it is an orderly round of shutdowns or an undone stop."""
        return self.is_undone_stop or is_orderly_shutdown(self.view.head)

    @property
    def has_happened(self) -> bool:
        """Whether it is a failure or a stop at a known time."""
        return self.at is not None and (self.has_failed or self.is_requested_stop or self.is_routine_work)

    @property
    def start_us(self) -> int:
        """The time of the main failure in microseconds, or 0 if it is unknown."""
        return self.at.us if self.at else 0


def find_late_ticket(tickets: Sequence[TicketMatch]) -> TicketMatch | None:
    """Return the first and best of some tickets, if it only follows the outage that answers it."""
    return next((match for match in tickets[:1] if match.verdict is TicketVerdict.EARLIER_OUTAGE), None)


def findings_of_known_problems(incidents: Iterable[AssessedIncident]) -> set[str]:
    """Return the IDs of the findings of those incidents that are known problems."""
    return {finding.id for incident in incidents if incident.long_standing for finding in incident.view.findings}
