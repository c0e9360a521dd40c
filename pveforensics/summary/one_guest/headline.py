"""The headline about one guest: how long it was down and why, or what the logs can say about a guest that was not."""

from collections.abc import Sequence

from msgspec.structs import replace

from pveforensics.model import Finding, GuestAtEnd, GuestState, ImpactRow, Phrase
from pveforensics.summary.case_index import CaseIndex
from pveforensics.summary.clauses import as_sentence, title_of, write_clause
from pveforensics.summary.downtime import presumably_down_guests
from pveforensics.summary.failures import NODE_ENDING_CLASSES
from pveforensics.summary.headline import state_failure
from pveforensics.summary.incident_view import IncidentView
from pveforensics.summary.one_guest.chain import GuestOutage, has_ended_boot
from pveforensics.summary.one_guest.mentions import number_of
from pveforensics.summary.root_cause import Explanation
from pveforensics.summary.times import Sentence, TimePhrases, duration_of
from pveforensics.wording import count_words, guest_label

_WORDS_BEFORE_START = {"exact": "at", "earliest": "at or after", "latest": "at or before"}

_LOGGED_REASONS = {"killed": " because the OOM killer terminated it", "crashed": " because its process crashed"}

_PAST_EFFECTS = {"down": "was down", "hung": "stopped responding", "unreachable": "was unreachable"}
_STATES = {"down": "down", "hung": "unresponsive", "unreachable": "unreachable"}

_SPARE_RUNNING_GUESTS = ("replication_failure", "stuck_lock", "task_failure")
"""The classes of failures that name a guest without suggesting that it was down."""


class GuestHeadline:
    """Writes the headline about one guest. `index` is that of the whole case, and `node` is empty if it is unknown."""

    def __init__(self, index: CaseIndex, times: TimePhrases, state: GuestAtEnd, node: str) -> None:
        self._index = index
        self._times = times
        self._state = state
        self._node = node
        self._guest = state.guest
        self._label = guest_label(state.guest, index.case.history.guest_names.get(state.guest, ""))

    def about_downtime(self, main: GuestOutage, row: ImpactRow, outages: Sequence[GuestOutage]) -> Sentence:
        """Return the headline for the downtime `main`, whose impact row is `row`. The other downtimes are counted."""
        is_open_stop = main.hit.planned and row.start is not None and row.duration_s is None and not row.ongoing
        reason = " on request" if is_open_stop and not main.causes else self._reason(main)
        has_inset_time = row.start is not None and row.duration_s is not None and not row.ongoing
        if has_inset_time and reason.startswith(" "):
            reason = f",{reason}"
        first = (*self._downtime(main, row), Phrase(f"{reason}."))
        remarks = (self._unknown_reason(main), self._outcome(main, row), _count_others(main, outages))
        return (*first, *(Phrase(f" {each}") for each in remarks if each))

    def _downtime(self, outage: GuestOutage, row: ImpactRow) -> Sentence:
        """Return a statement such as `VM 105 was down for 81 s, starting at 09:02`."""
        is_only_lost = [each.class_ for each in outage.causes] == ["node_lost"] and row.end is None
        is_unproven = is_only_lost or (row.ongoing and self._guest in presumably_down_guests(self._index))
        presumably = " presumably" if is_unproven or outage.interval.fields.get("presumed") == "yes" else ""
        if row.start is None:
            return (Phrase(f"{self._label} was{presumably} down", strong=True), *self._until(row))
        if row.ongoing:
            since = self._times.since(row.start, is_latest=row.start_bound == "latest")
            return (Phrase(f"{self._label} has{presumably} been down", strong=True), *since)
        when = self._times.at(_WORDS_BEFORE_START.get(row.start_bound, "at about"), row.start)
        if row.duration_s is None and outage.hit.planned:
            return (Phrase(f"{self._label} was{presumably} stopped", strong=True), *when)
        if row.duration_s is None:
            return (Phrase(f"{self._label}{presumably} went down", strong=True), *when)
        statement = f"{self._label} was{presumably} down for {duration_of(row)}"
        return (Phrase(statement, strong=True), Phrase(", starting"), *when)

    def _until(self, row: ImpactRow) -> Sentence:
        return self._times.before(row.end) if row.end else ()

    def _reason(self, outage: GuestOutage) -> str:
        """Return the end of the first sentence, such as ` because its node pve3 was reset by its watchdog`."""
        if not outage.causes:
            return " because it was stopped on request" if outage.hit.planned else _logged_reason(outage)
        cause = outage.causes[0]
        clause = self._clause(cause, outage.hit.node_before)
        if not clause:
            return f" after this event: {title_of(cause)}"
        return f"{Explanation(clause, cause.confidence).conjunction} {clause}"

    def _clause(self, finding: Finding, node: str) -> str:
        """Return what a finding says about this guest and its node, even if it covers others too."""
        guests = (self._guest,) if self._guest in finding.guests else finding.guests
        nodes = (node,) if node in finding.nodes else finding.nodes
        clause = write_clause([replace(finding, guests=guests, nodes=nodes)], "past", 0)
        if clause and finding.headline.about == "nodes" and nodes == (node,):
            return f"its node {clause}"
        if clause and finding.headline.about == "guests" and guests == (self._guest,):
            return f"it{clause.removeprefix(guest_label(self._guest))}"
        return clause

    def _unknown_reason(self, outage: GuestOutage) -> str:
        if outage.causes or outage.hit.planned or _logged_reason(outage):
            return ""
        if outage.hit.planned is None:
            return "The logs do not show whether it crashed or was shut down from inside."
        return "The reason was not determined."

    def _outcome(self, outage: GuestOutage, row: ImpactRow) -> str:
        """Return a sentence on what became of the guest. One that is still down needs none."""
        state = self._state
        if row.data_age_s:
            return "It was restarted with outdated data."
        if state.state is GuestState.RUNNING:
            restarted_on = outage.hit.node_after
            if row.end is not None and restarted_on not in ("", state.node):
                return f"It was restarted on {restarted_on} and is now running on {state.node}."
            return f"It is now running on {state.node}."
        if state.state is GuestState.STOPPED:
            return "It is still stopped." if outage.hit.planned and row.end is None else "It is now stopped."
        if row.restart == "unknown":
            return "It is unknown whether HA restarted it."
        if row.recovered_to:
            return f"HA recovered it to {row.recovered_to}, but its start is not in the logs."
        return "The logs show no restart." if row.restart == "not_logged" else ""

    def about_effect(self, row: ImpactRow, view: IncidentView) -> Sentence:
        """Return the headline for a guest that a failure affected, although the logs do not show it going down."""
        statement, *when = state_failure(self._index, view.group, self._times)
        subject = f"{guest_label(self._guest)} "
        # A failure that is about this guest alone already states the effect.
        if {guest for each in view.group for guest in each.guests} == {self._guest} and statement.text.startswith(
            subject
        ):
            return (
                replace(statement, text=f"{self._label} {statement.text.removeprefix(subject)}"),
                *when,
                Phrase("."),
            )
        return (Phrase(f"{self._label} {_describe_effect(row)}.", strong=True), *self._failure(view.group))

    def without_downtime(self, group: Sequence[Finding]) -> Sentence:
        """Return the headline for a guest without downtime. `group` is the main failure that names it, if any."""
        if group and (group[0].class_ not in _SPARE_RUNNING_GUESTS or self._has_failed_start()):
            affected = Phrase(f"{self._label} was affected by a failure", strong=True)
            return (affected, Phrase(", but the logs do not show whether it was down."), *self._failure(group))
        first = Phrase(f"The logs show no downtime for {self._label}", strong=True)
        doubt = self.doubt()
        return (first, *doubt, Phrase("."), *(self._failure(group) if group else self._extent(has_doubt=bool(doubt))))

    def _has_failed_start(self) -> bool:
        """Return whether a task failed to start the guest, which then was not running."""
        tasks = (f"task:{kind}:{number_of(self._guest)}" for kind in ("qmstart", "vzstart", "hastart"))
        return any(self._index.intervals(f"{task}@{node}", "failed") for task in tasks for node in self._index.nodes)

    def doubt(self) -> Sentence:
        """Return why the logs cannot rule out a downtime, as the end of a sentence, or nothing if they can."""
        if not self._node:
            return (Phrase(", but the bundle does not show which node it runs on"),)
        return self._end_of_node() or self._lack_of_logs()

    def _end_of_node(self) -> Sentence:
        """Return the doubt that the worst end of the guest's node raises, or nothing if the node never went down."""
        classes = NODE_ENDING_CLASSES | ({"planned_shutdown"} if has_ended_boot(self._index, self._node) else set())
        ends = [each for each in self._index.case.findings if each.class_ in classes and self._node in each.nodes]
        if end := max(reversed(ends), key=lambda each: each.criticality.rank, default=None):
            clause = self._clause(end, self._node) or f"its node {self._node} went down"
            when = self._times.at("at about", end.start) if end.start else ()
            return (Phrase(f", but {clause}"), *when, Phrase(". It is unknown whether the guest was running there"))
        return ()

    def _lack_of_logs(self) -> Sentence:
        """Return the doubt that a missing, partial or short log of the guest's node raises, or nothing."""
        node = self._index.nodes.get(self._node)
        if node is None or not node.coverage:
            return (Phrase(f", but the bundle has no system log from its node {self._node}"),)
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
        return (Phrase(f" This covers the logs of its node {self._node}"), *plain, Phrase(f"{gaps}."))

    def _failure(self, group: Sequence[Finding]) -> Sentence:
        """Return a second sentence that states a failure."""
        statement, *when = state_failure(self._index, group, self._times)
        opening = Phrase(f" {as_sentence(statement.text).removesuffix('.')}")
        return (opening, *(replace(each, strong=False) for each in when), Phrase("."))


def _describe_effect(row: ImpactRow) -> str:
    """Return a verb phrase such as `stopped responding for at least 5 min`, in the tense that fits the row."""
    if row.restart == "doubled":
        return "ran on two nodes at once"
    if row.effect not in _STATES:
        return "lost data"
    duration = f" for {duration_of(row)}" if row.duration_s else ""
    if row.ongoing:
        return f"{'has been' if duration else 'is'} {_STATES[row.effect]}{duration}"
    if row.effect == "down" and row.end is None and not duration:
        return "went down"  # `was down` would imply that it is back.
    return _PAST_EFFECTS[row.effect] + duration


def _logged_reason(outage: GuestOutage) -> str:
    """Return the reason that the line about a guest's end gives, for a downtime that no finding explains."""
    return _LOGGED_REASONS.get(outage.interval.fields.get("state", ""), "")


def _count_others(main: GuestOutage, outages: Sequence[GuestOutage]) -> str:
    """Return a sentence on the downtimes other than `main`, which is planned only if all of them are."""
    others = len(outages) - 1
    if main.hit.planned:
        more = f"{count_words(others, 'more planned stop')} and " if others else ""
        return f"The logs show {more}no unplanned downtime."
    if not others:
        return ""
    planned = sum(each.hit.planned is True for each in outages)
    if planned == others:
        return f"The logs also show {count_words(planned, 'planned stop')}."
    stops = f", including {count_words(planned, 'planned stop')}" if planned else ""
    return f"It was down {len(outages)} times in these logs{stops}."
