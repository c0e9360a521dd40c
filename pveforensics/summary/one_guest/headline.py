"""The headline about one guest: how long it was down and why, or what the logs can say about a guest that was not."""

from collections.abc import Sequence

from msgspec.structs import replace

from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.causes.root_cause import Explanation
from pveforensics.incidents.durations import duration_of
from pveforensics.incidents.impact.downtime import has_node_survived, is_loss_inferred, network_loss_before
from pveforensics.incidents.impact.exposed_guests import find_node_outages
from pveforensics.incidents.impact.guest_outages import has_ended_boot
from pveforensics.incidents.impact.guest_surroundings import has_failed_to_start
from pveforensics.incidents.impact.guests_at_end import SPARE_RUNNING_GUESTS
from pveforensics.model import Finding, GuestAtEnd, GuestOutage, GuestState, ImpactRow, Phrase
from pveforensics.model.wording import count_words, guest_label
from pveforensics.summary.clauses import Tense, as_sentence, title_of, write_clause
from pveforensics.summary.failure_clause import state_failure
from pveforensics.summary.impact import REASONS_TO_STAY_DOWN
from pveforensics.summary.one_guest.mentions import number_of
from pveforensics.summary.times import Sentence, TimePhrases

_LOGGED_REASONS = {
    "killed": " because the OOM killer terminated it",
    "crashed": " because its process crashed",
    "fence": " after HA lost contact with its node",
    "recovery": " after HA lost contact with its node",
}
"""The reason that the line about a guest's end gives, for a downtime that no finding explains."""
_REPORTS_OF_LOSS = ("fence-pending", "lost-to-ha")
"""The rules that state what HA reported about a node. The loss takes a guest down, and not the report of it."""

_PAST_EFFECTS = {"down": "was down", "hung": "stopped responding", "unreachable": "was unreachable"}
_STATES = {"down": "down", "hung": "unresponsive", "unreachable": "unreachable"}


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

    def about_downtime(self, main: GuestOutage, row: ImpactRow, outages: Sequence[GuestOutage]) -> Sentence:
        """Return the headline for the downtime `main`, whose impact row is `row`. The other downtimes are counted."""
        first = (*self._downtime(main, row), Phrase(f"{self._reason_after_time(main, row)}."))
        if obstacle := self._lasting_obstacle(main):
            return (*first, Phrase(f" {obstacle}"))
        delay = self._past_obstacle(main)
        # A planned stop that a failure prolonged does not allow the statement that no downtime was unplanned.
        others = "" if delay and main.planned else _count_others(main, outages)
        remarks = (self._unknown_reason(main), delay, self._why_not_back(main) or self._outcome(main, row), others)
        return (*first, *(Phrase(f" {each}") for each in remarks if each))

    def _reason_after_time(self, outage: GuestOutage, row: ImpactRow) -> str:
        """Return the reason for a downtime, with the punctuation that joins it to the statement of its time."""
        is_open_stop = outage.planned and row.start is not None and row.duration_s is None and not row.ongoing
        reason = f" {name_requester(outage)}" if is_open_stop and self._is_own_stop(outage) else self._reason(outage)
        loss = network_loss_before(self._index, outage)
        if loss is not None and loss.start == row.start:
            likely = " likely" if is_loss_inferred(loss) else ""
            reason = f". It{likely} lost its network connection then, and went down later{reason}"
        has_inset_time = row.start is not None and row.duration_s is not None and not row.ongoing
        if has_inset_time and reason.startswith(" "):
            reason = f",{reason}"
        return reason

    def _lasting_obstacle(self, outage: GuestOutage) -> str:
        """Return a sentence on an ongoing failure that keeps the guest from starting, other than the stated cause."""
        obstacles = (finding for finding in self._index.look_up(outage.obstacles) if finding.id in self._index.ongoing)
        lasting = [obstacle for obstacle in obstacles if obstacle.id not in outage.ended_by[:1]]
        if outage.down_to is not None or outage.removed or not lasting:
            return ""
        obstacle = max(lasting, key=lambda finding: (self._guest in finding.guests, finding.criticality.rank))
        clause = self._clause(obstacle, outage.node_before, "present")
        if not clause:
            return f"Not resolved: {title_of(obstacle)}."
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
        """Return a statement such as `VM 105 was down for 81 s, starting at 09:02`."""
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
        when = self._times.when(row.start)
        if row.duration_s is None and outage.planned:
            return (Phrase(f"{self._label} was{presumably} stopped", strong=True), *when)
        if row.duration_s is None:
            change = "went down" if state == "down" else "became unavailable"
            return (Phrase(f"{self._label}{presumably} {change}", strong=True), *when)
        statement = f"{self._label} was{presumably} {state} for {duration_of(row)}"
        return (Phrase(statement, strong=True), Phrase(", starting"), *when)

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
        return clause

    def _unknown_reason(self, outage: GuestOutage) -> str:
        if self._may_have_kept_running(outage):
            return f"The log of {outage.node_before} shows no reset, so the guest may have kept running there."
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
        if row.data_age_s:
            return "It was restarted with outdated data."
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

    def about_effect(self, row: ImpactRow, group: Sequence[Finding]) -> Sentence:
        """Return the headline for a guest that a failure affected, although the logs do not show it going down."""
        statement, *when = state_failure(self._index, group, self._times).sentence
        subject = f"{guest_label(self._guest)} "
        # A failure that is about this guest alone already states the effect.
        if {guest for each in group for guest in each.guests} == {self._guest} and statement.text.startswith(subject):
            named = replace(statement, text=f"{self._label} {statement.text.removeprefix(subject)}")
            return (named, *when, Phrase("."))
        return (Phrase(f"{self._label} {_describe_effect(row)}.", strong=True), *self._failure(group))

    def without_downtime(self, group: Sequence[Finding]) -> Sentence:
        """Return the headline for a guest without downtime. `group` is its main failure, if any."""
        first = Phrase(f"The logs show no downtime for {self._label}", strong=True)
        is_named = any(self._guest in finding.guests for finding in group)
        if any(map(self.may_have_stopped_guest, group)):
            affected = Phrase(f"{self._label} was affected by a failure", strong=True)
            return (affected, Phrase(", but the logs do not show whether it was down."), *self._failure(group))
        if not is_named and (end_of_node := self.end_of_node()):
            return (first, *end_of_node, Phrase("."))
        doubt = self.doubt()
        if not group:
            return (first, *doubt, Phrase("."), *self._migrations(), *self._extent(has_doubt=bool(doubt)))
        caveat = () if is_named else (Phrase(", but a failure may have affected it"),)
        return (first, *(doubt or caveat), Phrase("."), *self._failure(group))

    def may_have_stopped_guest(self, failure: Finding) -> bool:
        """Return whether a failure names the guest, and is more than a failed job that leaves a guest running."""
        is_job = failure.class_ in SPARE_RUNNING_GUESTS
        return self._guest in failure.guests and (not is_job or self._has_failed_start())

    def _migrations(self) -> Sentence:
        """Return a sentence on the migrations of the guest, or nothing if there are none."""
        targets = [stay.fields["node"] for stay in self._record.migrations]
        if self._record.stays and self._record.current_stay is None:
            source = self._record.stays[-1].fields["node"]
            return (Phrase(f" It was {'last ' if targets else ''}migrated away from {source}."),)
        if len(targets) > 2:
            return (Phrase(f" It was migrated {len(targets)} times, most recently to {targets[-1]}."),)
        return (Phrase(f" It was migrated to {' and then to '.join(targets)}."),) if targets else ()

    def _has_failed_start(self) -> bool:
        """Return whether a task failed to start the guest, which then was not running."""
        tasks = (f"task:{kind}:{number_of(self._guest)}" for kind in ("qmstart", "vzstart", "hastart"))
        return any(self._index.intervals(f"{task}@{node}", "failed") for task in tasks for node in self._index.nodes)

    def doubt(self) -> Sentence:
        """Return why the logs cannot rule out a downtime, as the end of a sentence, or nothing if they can."""
        if not self._node:
            return (Phrase(", but the bundle does not show which node it runs on"),)
        return self.end_of_node() or self._lack_of_logs()

    def end_of_node(self) -> Sentence:
        """Return the doubt that the worst end or loss of a node raises, if the guest was on that node at the time."""
        ends = [(finding, node) for finding in self._index.case.findings if (node := self._node_ended_by(finding))]
        if ends:
            end, node = max(reversed(ends), key=lambda pair: pair[0].criticality.rank)
            clause = self._clause(end, node) or f"its node {node} went down"
            when = self._times.at("at about", end.start) if end.start else ()
            return (Phrase(f", but {clause}"), *when, Phrase(". It is unknown whether the guest was running there"))
        losses = [outage for outage in find_node_outages(self._index) if outage.has_exposed(self._index, self._record)]
        if not losses:
            return ()
        loss = max(losses, key=lambda outage: outage.start.us)
        outcome = " and did not return" if loss.end is None else ""
        return (
            Phrase(f", but its node {loss.node} {'went down' if loss.is_confirmed else 'became unreachable'}"),
            *self._times.at("at about", loss.start),
            Phrase(f"{outcome}. The state of the guest at that time is unknown"),
        )

    def _node_ended_by(self, finding: Finding) -> str:
        """Return the node that the guest was on, if a finding is about the end of that node."""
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

    def _extent(self, *, has_doubt: bool) -> Sentence:
        """Return a sentence on the period to which the absence of downtime applies."""
        if has_doubt:
            return ()
        spans = self._index.nodes[self._node].coverage
        period = self._times.between(min(start for start, _ in spans), self._index.log_ends[self._node])
        gaps = ", which have gaps" if len(spans) > 1 else ""
        plain = (replace(each, strong=False) for each in period)
        logs = "its nodes" if self._record.migrations else f"its node {self._node}"
        return (Phrase(f" This covers the logs of {logs}"), *plain, Phrase(f"{gaps}."))

    def _failure(self, group: Sequence[Finding]) -> Sentence:
        """Return a second sentence that states a failure."""
        statement, *when = state_failure(self._index, group, self._times).sentence
        opening = Phrase(f" {as_sentence(statement.text).removesuffix('.')}")
        return (opening, *(replace(each, strong=False) for each in when), Phrase("."))


def _state_during(row: ImpactRow) -> str:
    """Return what was true of a guest for the whole period of a row, and not before it."""
    if row.omits_planned_stop:
        return "unable to start"
    return "unavailable" if row.lost_network_first else "down"


def _describe_effect(row: ImpactRow) -> str:
    """Return a verb phrase such as `stopped responding for at least 5 min`, in the tense that fits the row."""
    if row.restart == "doubled":
        return "ran on two nodes at once"
    if row.effect not in _STATES:
        return "lost data"
    duration = f" for {duration_of(row)}" if row.duration_s else ""
    state = "without working storage" if row.disk_access else _STATES[row.effect]
    if row.ongoing:
        return f"{'has been' if duration else 'is'} {state}{duration}"
    if row.disk_access:
        return f"was {state}{duration}"
    if row.effect == "down" and row.end is None and not duration:
        return "went down"  # `was down` would imply that it is back.
    return _PAST_EFFECTS[row.effect] + duration


def name_requester(stop: GuestOutage) -> str:
    """Return `by helpdesk@pve`, or `on request` if no line names who asked for the stop."""
    return f"by {stop.actor}" if stop.actor else "on request"


def _count_others(main: GuestOutage, outages: Sequence[GuestOutage]) -> str:
    """Return a sentence on the downtimes other than `main`."""
    others = len(outages) - 1
    if all(outage.planned for outage in outages):
        more = f"{count_words(others, 'more planned stop')} and " if others else ""
        return f"The logs show {more}no unplanned downtime."
    if not others:
        return ""
    planned = sum(each.planned is True for each in outages)
    if planned == others and not main.planned:
        return f"The logs also show {count_words(planned, 'planned stop')}."
    stops = f", including {count_words(planned, 'planned stop')}" if planned else ""
    return f"It was down {len(outages)} times in these logs{stops}."
