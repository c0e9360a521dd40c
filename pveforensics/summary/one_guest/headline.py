"""Selects what the headline about one guest states: its downtime and the cause, or what the logs can say without one."""

from collections.abc import Sequence

from msgspec.structs import replace

from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.causes.root_cause import Explanation
from pveforensics.incidents.circumstances.extent import is_logged_at
from pveforensics.incidents.failures import is_failure
from pveforensics.incidents.impact.downtime import has_node_survived, is_loss_inferred, network_loss_before
from pveforensics.incidents.impact.exposed_guests import find_node_outages
from pveforensics.incidents.impact.guest_outages import has_ended_boot
from pveforensics.incidents.impact.guest_surroundings import has_failed_to_start
from pveforensics.incidents.impact.impact_rows import are_operations
from pveforensics.incidents.length_words import joint_duration
from pveforensics.incidents.network_restarts import find_network_restart
from pveforensics.incidents.one_guest.traces import has_failed_start_task
from pveforensics.incidents.record import AssessedIncident
from pveforensics.incidents.selection import NEAR_US
from pveforensics.incidents.totals import join_adjoining
from pveforensics.incidents.unanswered_commands import find_unanswered_commands
from pveforensics.model import Finding, GuestAtEnd, GuestOutage, GuestState, ImpactRow, Phrase
from pveforensics.model.hedges import hedge, likely_if
from pveforensics.model.wording import count_words, guest_label, name_guests
from pveforensics.summary.clauses import Tense, as_sentence, in_mid_sentence, title_of, write_clause
from pveforensics.summary.failure_clause import state_failure
from pveforensics.summary.headline_parts import HeadlinePart, fit_headline, remark
from pveforensics.summary.impact import REASONS_TO_STAY_DOWN
from pveforensics.summary.times import Sentence, TimePhrases
from pveforensics.timebase import SECOND, Instant, duration_words

_LOGGED_REASONS = {
    "killed": " because the OOM killer terminated it",
    "crashed": " because its process crashed",
    "fence": " after HA lost contact with its node",
    "recovery": " after HA lost contact with its node",
}
"""The reason that the line about a guest's end gives, for a downtime that no finding explains."""
_REPORTS_OF_LOSS = ("fence-pending", "lost-to-ha")
"""The rules that state what HA reported about a node. The loss takes a guest down, and not the report of it."""

_EFFECTS = {
    "down": ("went down", "down"),
    "hung": ("stopped responding", "unresponsive"),
    "unreachable": ("became unreachable", "unreachable"),
}
"""How each effect began, and the state while it lasts."""
_WITHOUT_STORAGE = ("lost access to its disk", "without access to its disk")


class GuestHeadline:
    """Writes the headline about one guest. `index` is that of the whole case, and `node` is empty if it is unknown."""

    def __init__(self, index: CaseIndex, times: TimePhrases, state: GuestAtEnd, node: str) -> None:
        self._index = index
        self._times = times
        self._state = state
        self._node = node
        self._guest = state.guest
        self._record = index.record_of(state.guest)
        self._label = guest_label(state.guest, self._record.name)

    def about_downtime(
        self, main: GuestOutage, own: ImpactRow, outages: Sequence[GuestOutage], incident: AssessedIncident | None
    ) -> Sentence:
        """Return the headline for the downtime `main`, whose impact row is `own`. `incident` caused or prolonged it."""
        row = join_adjoining(own, incident.rows) if incident else own
        downtime = HeadlinePart(self._downtime(main, row))
        if incident and row.start_us < own.start_us:
            # The guest was already out when it went down, so the reason for that stop is not the cause.
            kept_down, reasons = [], self._causes(incident, incident.view.group)
        else:
            kept_down = self._why_kept_down(main, incident)
            reasons = [] if kept_down else [self._reason_for_stop(main, row)]
        forms = [downtime.explained_by(f"{reason}.") for reason in (*reasons, "")]
        urgent = _remarks(
            *kept_down,
            self._lasting_obstacle(main),
            "It was restarted with outdated data." if row.data_age_s else "",
            self._doubt_about_end(main),
        )
        is_running = self._state.state is GuestState.RUNNING
        others = _remarks(
            self._why_not_back(main),
            self._past_obstacle(main),
            self._unknown_reason(main),
            "" if is_running else self._outcome(main, row),
            self._lost_network(main, row),
            "" if incident and incident.has_failed else _count_others(main, outages),  # Its story lists them.
            self._outcome(main, row),
        )
        return fit_headline(forms, [(forms, urgent), (forms[:1], others)]).sentence

    def _reason_for_stop(self, outage: GuestOutage, row: ImpactRow) -> str:
        is_open_stop = outage.planned and row.start is not None and row.duration_s is None and not row.ongoing
        return f" {name_requester(outage)}" if is_open_stop and self._is_own_stop(outage) else self._reason(outage)

    def _why_kept_down(self, outage: GuestOutage, incident: AssessedIncident | None) -> list[str]:
        """Return the sentences on the failure that kept the guest down after a requested stop, the fullest first."""
        ends = self._index.look_up(outage.ended_by[:1])
        was_requested = any(not is_failure(end) or has_failed_to_start(end) for end in ends) or not outage.ended_by
        if incident is None or outage.planned or not was_requested or outage.state in _LOGGED_REASONS:
            return []
        verb = "stayed" if outage.down_to else "stays"
        return [f"It {verb} down{cause}." for cause in self._causes(incident, incident.view.group)]

    def _causes(self, incident: AssessedIncident, group: Sequence[Finding]) -> list[str]:
        """Return the words from `because` on, the fullest first. A failure of the guest itself has its own reason."""
        failure = min(group, key=lambda each: (self._guest not in each.guests, self._node not in each.nodes))
        reason = incident.cause.reason
        clause = self._clause(failure, self._node)
        general = [f"{Explanation(clause, failure.confidence).conjunction} {clause}"] if clause else []
        if reason is None or failure.headline.about != "guests":
            return general
        # What the same fault did to another guest is no cause.
        return [
            f"{reason.conjunction} {name_guests(reason.clause)}",
            *(general if self._is_subject_of(failure) else ()),
        ]

    def _is_subject_of(self, failure: Finding) -> bool:
        return failure.headline.about == "guests" and self._guest in failure.guests

    def _lost_network(self, outage: GuestOutage, row: ImpactRow) -> str:
        """Return a sentence on the loss of the network with which a downtime began, or nothing."""
        loss = network_loss_before(self._index, outage)
        if loss is None or loss.start != row.start:
            return ""
        return f"It {hedge(likely_if(is_loss_inferred(loss)))}lost its network connection first."

    def _lasting_obstacle(self, outage: GuestOutage) -> str:
        """Return a sentence on an ongoing failure that keeps the guest from starting, other than the stated cause."""
        obstacles = (finding for finding in self._index.look_up(outage.obstacles) if finding.id in self._index.ongoing)
        lasting = [obstacle for obstacle in obstacles if obstacle.id not in outage.ended_by[:1]]
        if outage.down_to is not None or outage.removed or not lasting:
            return ""
        obstacle = max(lasting, key=lambda finding: (self._guest in finding.guests, finding.criticality.rank))
        clause = self._clause(obstacle, outage.node_before, "present")
        clause = clause or write_clause([obstacle], "past", self._index) or title_of(obstacle)
        because = obstacle.headline.because
        return as_sentence(f"{clause} because {because}" if because else clause)

    def _past_obstacle(self, outage: GuestOutage) -> str:
        """Return a sentence on the worst failure that can have delayed the restart, even if it is over."""
        if any(map(has_failed_to_start, self._index.look_up(outage.ended_by[:1]))):
            return ""
        delays = self._index.look_up(outage.prolonged_by)
        worst = max(delays, key=lambda finding: finding.criticality.rank, default=None)
        clause = self._clause(worst, outage.node_before) if worst else ""
        return f"{'During that time' if outage.interval.end else 'After that'}, {clause}." if clause else ""

    def _downtime(self, outage: GuestOutage, row: ImpactRow) -> Sentence:
        """Return a statement such as `VM 105 went down at 09:02 for 81 s`."""
        ends = [each.class_ for each in self._index.look_up(outage.ended_by)]
        is_only_lost = ends == ["node_lost"] and row.end is None
        is_unproven = is_only_lost or (row.ongoing and row.presumed)
        is_unproven = is_unproven or self._may_have_kept_running(outage)
        presumably = " presumably" if is_unproven or outage.may_have_been_off else ""
        state = _state_during(row)
        if row.start is None:
            return (Phrase(f"{self._label} was{presumably} down", strong=True), *self._until(row))
        if row.ongoing:
            since = self._times.since(row.start)
            return (Phrase(f"{self._label} has{presumably} been {state}", strong=True), *since)
        if row.duration_s is None and outage.planned:
            return (Phrase(f"{self._label} was{presumably} stopped", strong=True), *self._times.when(row.start))
        change = "went down" if state == "down" else f"became {state}"
        statement = Phrase(f"{self._label}{presumably} {change}", strong=True)
        return (statement, *self._times.lasting(row.start, joint_duration([row])))

    def _may_have_kept_running(self, outage: GuestOutage) -> bool:
        """Return whether only HA's records show a downtime, and the log of the guest's node shows no reset."""
        is_only_reported = all(cause.class_ == "node_lost" for cause in self._index.look_up(outage.ended_by))
        is_by_ha = outage.state in ("fence", "recovery")
        return is_by_ha and is_only_reported and has_node_survived(self._index, outage)

    def _until(self, row: ImpactRow) -> Sentence:
        return self._times.before(row.end) if row.end else ()

    def _reason(self, outage: GuestOutage) -> str:
        """Return the end of the first sentence, such as ` because its node pve3 was reset by its watchdog`."""
        if self._is_own_stop(outage):
            return f" because it was stopped {name_requester(outage)}"
        if not outage.ended_by:
            return _LOGGED_REASONS.get(outage.state) or self._circumstance(outage)
        cause = self._index.findings[outage.ended_by[0]]
        if cause.rule in _REPORTS_OF_LOSS and outage.node_before:
            return f" because its node {outage.node_before} was lost"
        # A finding about the end of the guest's process only repeats that it went down, apart from its reason.
        is_own_end = outage.state == "ended" and cause.headline.about == "guests"
        own_reason = cause.headline.because if is_own_end else ""
        clause = own_reason or self._clause(cause, outage.node_before)
        if not clause:
            return f" after this event: {title_of(cause)}"
        return f"{Explanation(clause, cause.confidence).conjunction} {clause}"

    def _is_own_stop(self, outage: GuestOutage) -> bool:
        """Return whether the guest was stopped on request, and not with its node."""
        ends = self._index.look_up(outage.ended_by)
        return bool(outage.planned) and outage.state != "node" and all(end.class_ == "guest_stopped" for end in ends)

    def _circumstance(self, outage: GuestOutage) -> str:
        """Return the failure that was affecting the guest, although no line shows that it ended the guest."""
        clause = self._clause(self._index.findings[outage.caused_by], outage.node_before) if outage.caused_by else ""
        return f" after {clause}" if clause else ""

    def _clause(self, finding: Finding, node: str, tense: Tense = "past") -> str:
        """Return what a finding says about this guest and its node, even if it covers others too."""
        guests = (self._guest,) if self._guest in finding.guests else finding.guests
        nodes = (node,) if node in finding.nodes else finding.nodes
        clause = write_clause([replace(finding, guests=guests, nodes=nodes)], tense, self._index)
        if clause and finding.headline.about == "nodes" and nodes == (node,):
            return f"its node {clause}"
        if clause and finding.headline.about == "guests" and guests == (self._guest,):
            return f"it{clause.removeprefix(guest_label(self._guest))}"
        return in_mid_sentence(clause, self._index.nodes) if clause else ""

    def _doubt_about_end(self, outage: GuestOutage) -> str:
        if not self._may_have_kept_running(outage):
            return ""
        return f"{outage.node_before} logged no reset, so the guest may have kept running there."

    def _unknown_reason(self, outage: GuestOutage) -> str:
        if outage.caused_by or outage.planned or outage.state in _LOGGED_REASONS:
            return ""
        if self._index.case.options.cause:
            return ""
        if outage.planned is None:
            return "The logs do not show whether it crashed or was shut down from inside."
        return "The reason was not determined."

    def _why_not_back(self, outage: GuestOutage) -> str:
        """Return a sentence on the removal of the guest or on why nothing starts it, or nothing."""
        last = self._index.outages_of(self._guest)[-1]
        if last.removed and last.down_to is None:
            removal = "It was then removed" if outage is last else "It has since been removed"
            return f"{removal} by {last.removed_by}." if last.removed_by else f"{removal}."
        if outage.stays_down in REASONS_TO_STAY_DOWN:
            reason, _ = REASONS_TO_STAY_DOWN[outage.stays_down]
            return as_sentence(reason)
        return ""

    def _outcome(self, outage: GuestOutage, row: ImpactRow) -> str:
        """Return a sentence on what became of the guest."""
        state = self._state
        if state.state is GuestState.RUNNING:
            restarted_on = outage.node_after
            if row.end is not None and restarted_on not in ("", state.node):
                return f"It was restarted on {restarted_on} and is now running on {state.node}."
            return f"It is now running on {state.node}."
        if state.state is GuestState.STOPPED:
            return "It is still stopped." if outage.planned and row.end is None else "It is now stopped."
        if row.restart == "unknown":
            return "It is unknown whether HA restarted it."
        if row.recovered_to:
            return f"HA recovered it to {row.recovered_to}, but its start is not in the logs."
        return "The logs show no restart." if row.restart == "not_logged" else ""

    def about_effect(self, row: ImpactRow, incident: AssessedIncident, group: Sequence[Finding]) -> Sentence:
        """Return the headline for a guest that a failure affected, although the logs do not show it going down."""
        own = [replace(failure, guests=(self._guest,)) for failure in group if self._is_subject_of(failure)]
        if own and not (row.ongoing and row.start):
            statement, *when = state_failure(self._index, own, self._times).sentence
            named = replace(statement, text=statement.text.replace(guest_label(self._guest), self._label, 1))
            effect = HeadlinePart((named, *when))
            # The last cause would repeat the statement.
            causes = self._causes(incident, group)[:-1] if incident.view.head in group else []
        else:
            effect = HeadlinePart(self._effect(row))
            causes = self._causes(incident, group)
        return fit_headline([effect.explained_by(f"{cause}.") for cause in (*causes, "")], ()).sentence

    def _effect(self, row: ImpactRow) -> Sentence:
        """Return a statement such as `VM 105 stopped responding at 09:02 for 81 s`, in the tense that fits the row."""
        past, state = _WITHOUT_STORAGE if row.disk_access else _EFFECTS.get(row.effect, ("lost data", ""))
        if row.restart == "doubled":
            past, state = "ran on two nodes at once", ""
        if row.ongoing and state:
            verb, when = ("has been", self._times.since(row.start)) if row.start else ("is", ())
            return (Phrase(f"{self._label} {verb} {state}", strong=True), *when)
        when = self._times.lasting(row.start, joint_duration([row])) if row.start else ()
        return (Phrase(f"{self._label} {past}", strong=True), *when)

    def about_services(self, group: Sequence[Finding]) -> Sentence:
        """Return the headline for a running guest whose own log shows that services in it were down."""
        own = [failure for failure in group if self._guest in failure.guests]
        statement, *when = state_failure(self._index, own, self._times).sentence
        error = [(Phrase(f" {own[0].headline.consequence}"),)] if len(own) == 1 and own[0].headline.consequence else []
        return _followed_by_one((statement, *when, Phrase(".")), *error)

    def without_downtime(self, group: Sequence[Finding]) -> Sentence:
        """Return the headline for a guest without downtime. `group` is its main failure, if any."""
        downtime = "unplanned downtime" if self._index.outages_of(self._guest) else "downtime"
        first = Phrase(f"The logs show no {downtime} for {self._label}", strong=True)
        is_named = any(self._guest in finding.guests for finding in group)
        if any(map(self.may_have_stopped_guest, group)):
            doubt = Phrase(f"The logs do not show whether {self._label} was down.", strong=True)
            return _followed_by_one((doubt,), *self._failure(group))
        if not is_named and (end_of_node := self.end_of_node()):
            return _followed_by_one((first, *end_of_node, Phrase(".")), (Phrase(" Its state then is unknown."),))
        caveat = self.doubt()
        if not group:
            return _followed_by_one((first, *caveat, Phrase(".")), self._migrations(), () if caveat else self._extent())
        if not caveat and not is_named:
            caveat = (Phrase(", but a failure may have affected it"),)
        return _followed_by_one((first, *caveat, Phrase(".")), *self._failure(group))

    def nothing_near(self, at: Instant, outage: GuestOutage | None, incident: AssessedIncident | None) -> Sentence:
        """Return the headline for a time close to which nothing was found, with the nearest downtime or incident."""
        when, *in_utc = self._times.at("of", at)
        date, _, time = when.text.rpartition(" of ")
        text = f"No downtime of {self._label} was found within {duration_words(NEAR_US / SECOND)} of {time}{date}"
        first = (Phrase(text, strong=True), *in_utc, *self._lack_of_evidence_at(at), Phrase("."))
        start = outage.first_known if outage else incident.at if incident else None
        if start is None:
            return first
        nearest = Phrase(f" The nearest {'one' if outage else 'incident'} was")
        dated, *_ = self._times.when(start)
        return _followed_by_one(first, (nearest, replace(dated, strong=False), Phrase(".")))

    def _lack_of_evidence_at(self, at: Instant) -> Sentence:
        if not self._node or self._node not in self._index.log_ends:
            return self.doubt()
        is_covered = is_logged_at(self._index, self._record.node_at(at) or self._node, at)
        return self._lack_of_logs() if is_covered else (Phrase(", but the logs do not cover that time"),)

    def may_have_stopped_guest(self, failure: Finding) -> bool:
        """Return whether a failure names the guest, and is more than a failed job that leaves a guest running."""
        return self._guest in failure.guests and (
            not are_operations([failure]) or has_failed_start_task(self._index, self._guest)
        )

    def _migrations(self) -> Sentence:
        """Return a sentence on the migrations of the guest, or nothing if there are none."""
        targets = [stay.fields["node"] for stay in self._record.migrations]
        if self._record.stays and self._record.current_stay is None:
            source = self._record.stays[-1].fields["node"]
            return (Phrase(f" It was {'last ' if targets else ''}migrated away from {source}."),)
        if len(targets) > 2:
            return (Phrase(f" It was migrated {len(targets)} times, most recently to {targets[-1]}."),)
        return (Phrase(f" It was migrated to {' and then to '.join(targets)}."),) if targets else ()

    def doubt(self) -> Sentence:
        """Return why the logs cannot rule out a downtime, as the end of a sentence, or nothing if they can."""
        if not self._node:
            return (Phrase(", but the bundle does not show which node it runs on"),)
        return self.end_of_node() or self._lack_of_logs() or self._silent_fault()

    def _silent_fault(self) -> Sentence:
        """Return the doubt that a QMP timeout or a restart of the network raises. Neither stops the guest."""
        for timeout in find_unanswered_commands(self._index):
            if timeout.guest == self._guest:
                return (Phrase(", but it did not respond to a QMP command"), *self._times.at("at", timeout.at))
        restart = find_network_restart(self._index)
        if restart is None or self._guest not in restart.guests:
            return ()
        cause = Phrase(f", but it was {restart.confidence} cut off by a restart of the network")
        return (cause, *self._times.at("at", restart.at))

    def end_of_node(self) -> Sentence:
        """Return the doubt that the worst end or loss of a node raises, if the guest was on that node at the time."""
        ends = [(finding, node) for finding in self._index.case.findings if (node := self._node_ended_by(finding))]
        if ends:
            end, node = max(reversed(ends), key=lambda pair: pair[0].criticality.rank)
            clause = self._clause(end, node) or f"its node {node} went down"
            when = self._times.at("at about", end.start) if end.start else ()
            return (Phrase(f", but {clause}"), *when)
        losses = [outage for outage in find_node_outages(self._index) if outage.has_exposed(self._index, self._record)]
        if not losses:
            return ()
        loss = max(losses, key=lambda outage: outage.start.us)
        event = Phrase(f", but its node {loss.node} {'went down' if loss.is_confirmed else 'became unreachable'}")
        return (event, *self._times.at("at about", loss.start), Phrase("" if loss.end else " and did not return"))

    def _node_ended_by(self, finding: Finding) -> str:
        """Return the node that the guest was on, if a finding is about an end of it that no downtime covers."""
        if any(finding.id in outage.ended_by for outage in self._index.outages_of(self._guest)):
            return ""
        node = self._record.node_at(finding.start) if self._record.stays else self._node
        is_shutdown = finding.class_ == "planned_shutdown" and has_ended_boot(self._index, node)
        return node if node in finding.nodes and (is_shutdown or finding.is_node_end) else ""

    def _lack_of_logs(self) -> Sentence:
        """Return the doubt that a missing, partial or short log of the guest's node raises, or nothing."""
        for name in (self._node, *(stay.fields["node"] for stay in self._record.stays)):
            if name not in self._index.log_ends:
                return (Phrase(f", but the bundle has no system log from its node {name}"),)
        node = self._index.nodes[self._node]
        if node.logs and not any(log.whole and not log.is_kernel_only for log in node.logs):
            return (Phrase(f", but the bundle has only partial logs from its node {self._node}"),)
        if not self._index.has_current_log(self._node):
            end_of_log = self._times.at("at", self._index.log_ends[self._node])
            return (Phrase(f", but the log of its node {self._node} ends early,"), *end_of_log)
        return ()

    def _extent(self) -> Sentence:
        """Return a sentence on the period to which the absence of downtime applies."""
        spans = self._index.nodes[self._node].coverage
        period = self._times.between(min(start for start, _ in spans), self._index.log_ends[self._node])
        gaps = ", which have gaps" if len(spans) > 1 else ""
        plain = (replace(each, strong=False) for each in period)
        logs = "its nodes" if self._record.migrations else f"its node {self._node}"
        return (Phrase(f" This covers the logs of {logs}"), *plain, Phrase(f"{gaps}."))

    def _failure(self, group: Sequence[Finding]) -> list[Sentence]:
        """Return a second sentence that states a failure, with its time and without it."""
        statement, *when = state_failure(self._index, group, self._times).sentence
        opening = Phrase(f" {as_sentence(statement.text).removesuffix('.')}")
        return [(opening, *(replace(each, strong=False) for each in when), Phrase(".")), (opening, Phrase("."))]


def _remarks(*sentences: str) -> list[HeadlinePart]:
    return [remark(sentence, strong=False) for sentence in sentences if sentence]


def _followed_by_one(first: Sentence, *seconds: Sentence) -> Sentence:
    """Return a first sentence with the first of the others that is not empty and fits after it."""
    forms = [HeadlinePart(first)]
    return fit_headline(forms, [(forms, [HeadlinePart(second) for second in seconds if second])]).sentence


def _state_during(row: ImpactRow) -> str:
    """Return what was true of a guest for the whole period of a row, and not before it."""
    if row.omits_planned_stop:
        return "unable to start"
    return "unavailable" if row.lost_network_first else "down"


def name_requester(stop: GuestOutage) -> str:
    """Return `by helpdesk@pve`, or `on request` if no line names who asked for the stop."""
    return f"by {stop.actor}" if stop.actor else "on request"


def _count_others(main: GuestOutage, outages: Sequence[GuestOutage]) -> str:
    """Return a sentence on the downtimes other than `main`."""
    others = len(outages) - 1
    if not others:
        return ""
    if all(outage.planned for outage in outages):
        return f"The logs show {count_words(others, 'more requested stop')} and no other downtime."
    planned = sum(each.planned is True for each in outages)
    if planned == others and not main.planned:
        return f"The logs also show {count_words(planned, 'requested stop')}."
    stops = f", including {count_words(planned, 'requested stop')}" if planned else ""
    return f"It was down {len(outages)} times in these logs{stops}."
