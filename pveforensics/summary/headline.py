"""The headline: what failed, when and why, followed by a sentence on what it affected. It has at most 30 words."""

import re
from collections.abc import Iterable, Iterator, Sequence

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.incidents.causes.certainty import doubt_about
from pveforensics.incidents.causes.root_cause import Explanation
from pveforensics.incidents.durations import duration_between
from pveforensics.incidents.failures import (
    REQUIREMENT_RULE,
    failure_time,
    interrupts_web_interface,
    is_failed_start,
    is_failure,
    role_of_requirement,
)
from pveforensics.incidents.impact.impact_level import find_threats_to_data
from pveforensics.incidents.incident_view import IncidentView, is_same_failure, weigh_finding
from pveforensics.incidents.linking.grouping import daemon_family
from pveforensics.incidents.log_context import LogContext
from pveforensics.incidents.outages import return_of_service
from pveforensics.incidents.record import AssessedIncident
from pveforensics.incidents.start_times import first_seen
from pveforensics.model import CONFIRMED, LIKELY, Course, Criticality, Ending, Finding, ImpactRow, Phrase, join_names
from pveforensics.model.wording import (
    guest_label,
    list_guests,
    list_nodes,
    local_time,
    name_guests,
    without_parentheses,
    zone_words,
)
from pveforensics.rulepack.reasons import is_shortened_command
from pveforensics.summary.clauses import as_sentence, describe, in_mid_sentence, write_clause
from pveforensics.summary.impact import REASONS_TO_STAY_DOWN, describe_impact, group_by_outcome
from pveforensics.summary.recent_changes import headline_sentences
from pveforensics.summary.times import Sentence, TimePhrases
from pveforensics.timebase import MINUTE, SECOND, Instant, Meaning

MOST_WORDS = 30
_FEWEST_QUOTED_WORDS = 3
_FEWEST_WORDS_AFTER_REASON = 8
"""A quote that is cut to fewer words adds nothing to a reason that the headline has already given."""
_OLD_DATA_S = 3600
"""From this age on, the headline states how old the data of a guest is, even at the expense of the reason."""
_SAME_SPAN_US = 15 * SECOND
"""Nodes poll in rounds of their own, so they log the edges of one outage up to this far apart."""

_SENTENCE_END = re.compile(r"(?<!\bvs)(?<!\be\.g)(?<!\bi\.e)\. (?=[A-Z])")
_BEFORE_REASON = re.compile(r"\b(?:because(?! of\b):?|[Cc]ause(?:d by)?:)[\s…]+")
# Code, quotations and parentheses come first, so that a guest inside them stays as it is.
_GUEST = re.compile(r"`[^`]*`|“[^”]*”|\([^()]*\)|\b(?P<type>VM|CT) (?P<vmid>\d+)(?![\w'-])(?P<remark> \()?")


class StatedFacts(Struct, frozen=True):
    """What the top of the first screen says about the end of the logs, so that the status need not repeat it.

    These are the IDs of the failures said to persist, the guests said to be unavailable, and the nodes said to be absent.
    """

    findings: frozenset[str] = frozenset()
    guests: frozenset[str] = frozenset()
    nodes: frozenset[str] = frozenset()

    def __or__(self, other: "StatedFacts") -> "StatedFacts":
        return StatedFacts(self.findings | other.findings, self.guests | other.guests, self.nodes | other.nodes)


def stated_by_failures(failures: Iterable[Finding]) -> StatedFacts:
    """Return what a sentence states if it says that these failures persist."""
    findings: set[str] = set()
    guests: set[str] = set()
    nodes: set[str] = set()
    for failure in failures:
        findings.add(failure.id)
        stops_guests = failure.impact.effect in ("down", "hung") or failure.class_ == "guest_stopped"
        if stops_guests and failure.headline.about == "guests":
            guests.update(failure.guests)
        if failure.headline.node_state or failure.class_ == "node_lost":
            nodes.update(failure.nodes)
    return StatedFacts(frozenset(findings), frozenset(guests), frozenset(nodes))


def plain_text(sentence: Iterable[Phrase]) -> str:
    """Return the text of a sentence without its emphasis."""
    return "".join(phrase.text for phrase in sentence)


def count_headline_words(sentence: Iterable[Phrase]) -> int:
    """Return the number of words that a sentence takes of the headline."""
    return len(plain_text(sentence).split())


def quote_within(text: str, most_words: int) -> str:
    """Return the text in quotation marks, shortened to a number of words."""
    parts = text.replace("“", '"').replace("”", '"').rstrip(". ").split()
    return f"“{' '.join(parts[:most_words])}{'…' if len(parts) > most_words else ''}”"


def quote_error(text: str, most_words: int = MOST_WORDS) -> str:
    """Return an error in quotation marks. One that is too long is quoted from the last reason that it gives."""
    *wrappers, reason = _BEFORE_REASON.split(text)
    is_too_long = len(text.split()) > most_words
    if is_too_long and wrappers and len(reason.split()) >= _FEWEST_QUOTED_WORDS:
        return quote_within(f"…{reason}", most_words)
    return quote_within(_without_middle(text, most_words), most_words)


def _without_middle(text: str, most_words: int) -> str:
    """Return a nested error that is too long without its middle, because the reason follows its last colon."""
    wrappers, _, reason = text.rpartition(": ")
    spare = most_words - len(reason.split())
    if len(text.split()) <= most_words or spare < _FEWEST_QUOTED_WORDS:
        return text
    start = " ".join(wrappers.split()[:spare])
    outer_errors, colon, _ = f"{start} ".rpartition(": ")
    return f"{outer_errors}{colon}…{reason}" if colon else f"{start}… {reason}"


def state_failure(logs: LogContext, group: Sequence[Finding], times: TimePhrases) -> Sentence:
    """Return what happened and when, in the tense that the evidence supports and without a final period."""
    is_open = group[0].course is not Course.EVENT and not any(each.end or each.recovered_by for each in group)
    if is_open and (statement := _state_open_failure(logs, group, times)):
        return statement
    return (Phrase(describe(group, logs), strong=True), *_when(logs, group, times))


def _state_open_failure(logs: LogContext, group: Sequence[Finding], times: TimePhrases) -> Sentence:
    """Return a statement in the present or present perfect, or nothing if only the past tense is safe."""
    start = min(filter(None, (each.start for each in group)), default=None)
    if not any(map(logs.is_from_logs, group)):
        clause = write_clause(group, "present", logs)
        return (Phrase(clause, strong=True), *_as_of(logs, group, times)) if clause else ()
    is_ongoing = all(finding.id in logs.ongoing or finding.class_ == "guest_stopped" for finding in group)
    clause = write_clause(group, "perfect", logs)
    if start is None or not is_ongoing or not clause:
        return ()
    if logs.end is not None and abs(logs.end.seconds_since(start)) < 1:
        return ()  # The logs end with the failure, so they show nothing about the time after it.
    return (Phrase(clause, strong=True), *times.since(start))


def _as_of(logs: LogContext, group: Sequence[Finding], times: TimePhrases) -> Sentence:
    """Return when command output showed a state, if the output has a time."""
    seen = first_seen(logs, group[0]) if is_failure(group[0]) else None
    return times.as_of(seen) if seen and seen.meaning is Meaning.OUTPUT else ()


def _when(logs: LogContext, group: Sequence[Finding], times: TimePhrases) -> Sentence:
    """Return the phrase that dates a group of failures, such as ` at 02:16 for 3 min`; empty if they are undated.

    A node that went down at an unknown time is dated as `before` the end of its finding.
    """
    starts = sorted(filter(None, map(failure_time, group)))
    ends = sorted(filter(None, (each.end or (each.logged_end if is_failed_start(each) else None) for each in group)))
    if not starts:
        is_node_end = group[0].is_node_end
        return times.before(ends[0]) if ends and is_node_end else ()
    if group[0].is_node_end and group[0].course is Course.EVENT:
        return _when_node_ended(logs, group, starts, times)
    if starts[0].meaning is Meaning.TASK_START and not ends:
        return (Phrase(" in a task that began"), *times.at("at", starts[0]))  # Only its start is known.
    return _when_it_lasted(logs, group, starts, ends, times)


def _when_it_lasted(
    logs: LogContext, group: Sequence[Finding], starts: Sequence[Instant], ends: Sequence[Instant], times: TimePhrases
) -> Sentence:
    """Return the start and the duration of one outage, or the span of several occurrences."""
    start = times.when(starts[0])
    if _is_one_outage(group):
        return (*start, Phrase(f" for {duration_between(starts[0], ends[-1])}", strong=True))
    if starts[0].meaning is Meaning.LOG_START:
        return start
    if all(map(logs.has_rejoined_at_once, group)) and starts[0].us == starts[-1].us:
        return (*start, Phrase(" and rejoined within a second", strong=True))
    has_last_sign = any(each.intermittent or _has_fallen_silent(each) for each in group)
    return times.between(starts[0], max([*starts, *ends]) if has_last_sign else starts[-1])


def _has_fallen_silent(finding: Finding) -> bool:
    """Return whether an outage is known to be over, and only its last message dates its end."""
    has_stopped = finding.ending in (Ending.SILENCE, Ending.LAPSED)
    return finding.course is Course.OUTAGE and has_stopped and finding.recovered_by is not None


def _when_node_ended(
    logs: LogContext, group: Sequence[Finding], starts: Sequence[Instant], times: TimePhrases
) -> Sentence:
    """Return the phrase that says when the nodes of a group went down, such as ` at about 02:16`.

    If no line shows a node going down and no peer noticed it, that happened at some time between its last line and its
    next boot. The phrase is then a span (` between 02:16 and 02:40`), as it is for nodes that went down at least a
    minute apart. `starts` are the sorted start times of the findings.
    """
    if stages := _when_peers_fenced(logs, group, starts[0], times):
        return stages
    vague = [finding for finding in group if finding.start and finding.start.meaning is Meaning.LAST_LINE]
    boots = list(filter(None, (finding.end or finding.logged_end for finding in vague)))
    last = max([*starts, *boots])
    if last.us - starts[0].us >= MINUTE:
        return times.between(starts[0], last)
    return times.at("at about", starts[0]) if boots else times.when(starts[0])


def _when_peers_fenced(logs: LogContext, group: Sequence[Finding], lost: Instant, times: TimePhrases) -> Sentence:
    """Return a phrase such as ` between 02:16 and 02:18` for fences that only the HA manager reports.

    The span runs from the loss of the node (`lost`) to the last confirmation of a fence. The result is empty unless
    every finding of the group is such a fence and was confirmed.
    """
    confirmations = [at for fence in group if (at := logs.fence_confirmed_at(fence))]
    if len(confirmations) < len(group):
        return ()
    # The start is only HA's order to fence, which came after the loss, so it is no lower bound.
    if lost.meaning is Meaning.FENCE_ORDER:
        return times.at("by", max(confirmations))
    return times.between(lost, max(confirmations))


def _is_one_outage(group: Sequence[Finding]) -> bool:
    """Return whether the findings share one continuous span whose end is a logged recovery."""
    if any(each.course is Course.EVENT or each.ending is not Ending.RECOVERY or each.intermittent for each in group):
        return False
    if any(finding.recovered_by for finding in group):
        return False
    starts = [each.start.us for each in group if each.start]
    ends = [each.end.us for each in group if each.end]
    if not len(starts) == len(ends) == len(group) or max(ends) - min(starts) < SECOND:
        return False
    return max(starts) - min(starts) <= _SAME_SPAN_US and max(ends) - min(ends) <= _SAME_SPAN_US


def write_headline(
    logs: LogContext, incident: AssessedIncident, times: TimePhrases, repeats: str = "", most_words: int = MOST_WORDS
) -> Sentence:
    """Return the fullest headline that has at most `most_words` words. `repeats` says how often this happened.

    The preferred form is the failure with its reason, followed by one sentence on the impact or another detail. If both
    do not fit, the second sentence is dropped. The reason is shortened or dropped instead if that makes room to say that
    guests are still down or lost data. The last resort is the failure alone.
    """
    if in_order := _after_node_loss(logs, incident, times) or _after_interrupted_fault(logs, incident, times):
        return in_order
    view, impact = incident.view, incident.impact
    forms = _forms_of_failure(logs, incident, times)
    full = _first_that_fits(forms, most_words)
    on_guests = [*_blocked_guests(logs, incident), *_kept_down(incident), *_impact_options(view, impact)]
    on_remainder = list(_remaining_failure(logs, incident))
    urgent = list(on_guests) if any(map(_is_grave, impact)) else []
    # Data that can still be saved matters more than a downtime that is over.
    if find_threats_to_data(incident.ongoing) and not _has_old_data(impact):
        urgent += on_remainder
    elif urgent:
        urgent += _slight_loss_in_brief(_rows_that_add_news(view, impact))
    extras = [*_next_obstacle(view), *_failed_start(logs, view), *_ha_failure(logs, incident), *_sibling_daemons(view)]
    extras += () if repeats else _downtime_in_brief(impact)
    extras += _other_second_sentences(view, incident.cause.reason, repeats, most_words - count_headline_words(full))
    extras += _failed_operation(logs, incident)
    extras += _guests_on_storage(incident)
    options = [(*first, second) for first in forms for second in urgent]
    options += [(*full, *second) for second in headline_sentences(incident, times)]
    options += [(*full, second) for second in (*on_guests, *_absent_nodes(incident), *on_remainder)]
    extra_options = [(*full, second) for second in extras]
    # A known bug explains more than a guest that the first sentence already names.
    options = extra_options + options if view.head.headline.known else options + extra_options
    return _first_that_fits([*options, full], most_words)


def find_stated_facts(
    logs: LogContext, incident: AssessedIncident, times: TimePhrases, headline: Sentence
) -> StatedFacts:
    """Return what a headline says about the end of the logs, which depends on the parts that were chosen for it."""
    view = incident.view
    worst_rows = next(iter(group_by_outcome(_rows_that_add_news(view, incident.impact))), ())
    parts: list[tuple[Iterable[Phrase], StatedFacts]] = [
        (_impact_options(view, incident.impact), _stated_by_rows(worst_rows)),
        (_blocked_guests(logs, incident), _stated_by_rows(incident.impact)),
        (_kept_down(incident), _stated_by_rows(incident.impact)),
        (_state_since_first_report(logs, view, times)[:1], stated_by_failures(view.group)),
        (_absent_nodes(incident), StatedFacts(nodes=frozenset(incident.absent_nodes))),
        (_remaining_failure(logs, incident), stated_by_failures(_remaining_group(incident))),
    ]
    of_ha = _worst_ha_failures(view)
    if of_ha and (clause := write_clause(of_ha, "present", logs)):
        parts.append(([Phrase(f" {as_sentence(clause)}", strong=True)], stated_by_failures(of_ha)))
    groups = [view.group, [incident.later_fault]] if incident.later_fault else [view.group]
    parts += [(_state_open_failure(logs, group, times)[:1], stated_by_failures(group)) for group in groups]
    stated = StatedFacts()
    for options, facts in parts:
        if any(option in headline for option in options):
            stated |= facts
    return stated


def _stated_by_rows(rows: Iterable[ImpactRow]) -> StatedFacts:
    lasting = (row for row in rows if row.ongoing and (row.effect == "down" or row.disk_access))
    return StatedFacts(guests=frozenset(row.guest for row in lasting))


def _first_that_fits(options: Sequence[Sentence], most_words: int) -> Sentence:
    """Return the first option with at most this many words, or else the last one."""
    return next((option for option in options if count_headline_words(option) <= most_words), options[-1])


def _after_node_loss(logs: LogContext, incident: AssessedIncident, times: TimePhrases) -> Sentence:
    """Return the loss of a node, followed by why HA could not start its guests; empty if that is not the incident."""
    view, losses = incident.view, incident.node_loss
    if not losses or doubt_about(view.head):
        return ()
    reason = f" because {view.head.headline.because}" if view.head.headline.because else ""
    failure = as_sentence(describe(view.group, logs) + reason)
    headline = (*state_failure(logs, losses, times), Phrase("."), Phrase(f" {failure}", strong=True))
    return headline if count_headline_words(headline) <= MOST_WORDS else ()


def _after_interrupted_fault(logs: LogContext, incident: AssessedIncident, times: TimePhrases) -> Sentence:
    """Return a failure, followed by the end of its node; empty if there is none or something worse has followed."""
    view, fault = incident.view, incident.interrupted_fault
    if fault is None or incident.ongoing or doubt_about(view.head) or any(map(_is_grave, incident.impact)):
        return ()
    first = (*state_failure(logs, [fault], times), Phrase("."))
    consequence = (Phrase(f" {as_sentence(fault.headline.consequence)}"),) if fault.headline.consequence else ()
    node_end = in_mid_sentence(without_parentheses(describe(view.group, logs)), logs.nodes)
    second = (Phrase(f" Then {node_end}", strong=True), *_when(logs, view.group, times), Phrase("."))
    on_guests = [*_impact_options(view, incident.impact), *_downtime_in_brief(incident.impact)]
    endings = [(*second, sentence) for sentence in on_guests] or [second]
    options = [(*first, *middle, *ending) for middle in (consequence, ()) for ending in endings]
    return _first_that_fits([*options, ()], MOST_WORDS)


def _is_grave(row: ImpactRow) -> bool:
    """Return whether a guest is still down or was restarted with old data."""
    return bool(row.data_age_s) or (row.ongoing and row.effect == "down")


def _has_old_data(impact: Sequence[ImpactRow]) -> bool:
    return any((row.data_age_s or 0) >= _OLD_DATA_S for row in impact)


def _forms_of_failure(logs: LogContext, incident: AssessedIncident, times: TimePhrases) -> list[Sentence]:
    """Return the first sentence with its full reason, with a brief one and without any, as far as these exist."""
    later = incident.later_fault
    if later is not None and _is_led_by_later_fault(incident):
        failure = state_failure(logs, [later], times)
        return [(*failure, Phrase(ending)) for ending in (f" because {later.headline.because}.", ".")]
    failure = _state_main_failure(logs, incident, times)
    if qualifier := doubt_about(incident.view.head):
        failure = (Phrase(qualifier), *failure)
    endings = []
    if reason := incident.cause.reason:
        conjunction = _conjunction(reason, qualifier)
        endings = [f"{conjunction} {name_guests(clause)}." for clause in (reason.clause, reason.brief) if clause]
    forms = [(*failure, Phrase(ending)) for ending in endings]
    if incident.obstacles and is_failed_start(incident.view.head):
        # What keeps a guest down matters more than the time of the attempt.
        undated = Phrase(describe(incident.view.group, logs), strong=True)
        forms += [(undated, Phrase(ending)) for ending in endings]
    return [*forms, (*failure, Phrase("."))]


def _state_main_failure(logs: LogContext, incident: AssessedIncident, times: TimePhrases) -> Sentence:
    """Return the main failure with its time. An outage that is over is dated by its first sign, not by its errors."""
    view = incident.view
    if since_first_report := _state_since_first_report(logs, view, times):
        return since_first_report
    if incident.restored_at and incident.at and incident.is_outage and not view.head.staggered:
        first_sign = (Phrase(describe(view.group, logs), strong=True), *times.when(incident.at))
        if incident.length and view.head.course is Course.FAULT and interrupts_web_interface(view.head):
            return (*first_sign, Phrase(f" for {incident.length.text}", strong=True))
        is_of_one_guest = len(view.guests) == len({start.guests for start in view.group}) == 1
        if view.head.rule == "guest-start-failed" and is_of_one_guest:
            return first_sign
        if returned := return_of_service(incident.outages, view.group):
            return (first_sign[0], *times.between(incident.at, returned))
    return state_failure(logs, view.group, times)


def _state_since_first_report(logs: LogContext, view: IncidentView, times: TimePhrases) -> Sentence:
    """Return a state from command output with the time since which the log shows it, or nothing."""
    since = view.first_report.start if view.first_report else None
    clause = write_clause(view.group, "perfect", logs)
    return (Phrase(clause, strong=True), *times.since(since)) if since and clause else ()


def _is_led_by_later_fault(incident: AssessedIncident) -> bool:
    """Return whether a node came back with a fault that persists and has a known reason, which the reader must fix."""
    later = incident.later_fault
    return later is not None and later in incident.ongoing and bool(later.headline.because)


def _conjunction(explanation: Explanation, qualifier: str) -> str:
    """Return the words before the reason. A qualifier at the start covers the sentence, so they do not repeat it."""
    is_covered = bool(qualifier) and (explanation.confidence or 0) >= LIKELY
    return " because" if is_covered else explanation.conjunction


def _impact_options(view: IncidentView, rows: Sequence[ImpactRow]) -> Iterator[Phrase]:
    """Yield the sentence on guests, then without their names, and without the age of their data."""
    rows = _rows_that_add_news(view, rows)
    # The story says why a guest stays down.
    described = [replace(row, stays_down="") if row.ongoing else row for row in rows]
    for most_names in (3, 1):
        for sentence in describe_impact(described, most_names)[:1]:
            yield Phrase(f" {sentence}", strong=True)
    yield from _affected_in_brief(rows)
    # The impact table gives the age, so a small one need not displace the cause.
    is_slightly_old = all(row.end and 0 < (row.data_age_s or 0) < _OLD_DATA_S for row in rows)
    if rows and is_slightly_old:
        source = "an older replica" if len(rows) == 1 else "older replicas"
        yield Phrase(f" {list_guests(row.guest for row in rows)} restarted from {source}.", strong=True)


def _downtime_in_brief(rows: Sequence[ImpactRow]) -> Iterator[Phrase]:
    if len(rows) > 1 and all(row.effect == "down" and row.end and not row.data_age_s for row in rows):
        yield Phrase(f" {len(rows):,} guests were down.", strong=True)


def _slight_loss_in_brief(rows: Sequence[ImpactRow]) -> Iterator[Phrase]:
    """Yield the shortest sentences on a finished outage in which some of the guests lost a few writes."""
    rolled_back = [row.guest for row in rows if row.data_age_s]
    if not rolled_back or _has_old_data(rows) or any(row.ongoing for row in rows):
        return
    down = [row for row in rows if row.effect == "down"]
    loss = f"{list_guests(rolled_back, 1)} lost recent writes"
    if len(down) > len(rolled_back):
        yield Phrase(f" {len(down):,} guests were down, and {loss}.", strong=True)
    yield Phrase(f" {loss}.", strong=True)


def _affected_in_brief(rows: Sequence[ImpactRow]) -> Iterator[Phrase]:
    """Yield the shortest sentences on guests that lost their storage, for a headline that has a long reason."""
    if rows and all(row.disk_access for row in rows):
        verb = "affects" if all(row.ongoing for row in rows) else "affected"
        for most_names in (3, 1):
            yield Phrase(f" This {verb} {list_guests((row.guest for row in rows), most_names)}.", strong=True)


def _guests_on_storage(incident: AssessedIncident) -> Iterator[Phrase]:
    """Yield the guests with disks on the failed storage, where the logs show no effect on them."""
    head = incident.view.head
    guests = {row.guest for row in incident.impact if row.observed == "on_storage"}.intersection(head.guests)
    if guests and head.class_ == "storage_failure":
        yield Phrase(f" {list_guests(guests, 3)} {'uses' if len(guests) == 1 else 'use'} this storage.")


def _sibling_daemons(view: IncidentView) -> Iterator[Phrase]:
    """Yield the other OSDs, or instances of a unit, that failed like the one in the first sentence."""
    head = view.head
    family = daemon_family(head)
    if not family or head.headline.about != "thing":
        return
    named = {finding.subject for finding in view.group}
    others = (finding for finding in view.problems if finding.rule == head.rule and finding.subject not in named)
    names = {other.subject: other.headline.subject for other in others if daemon_family(other) == family}
    if names:
        yield Phrase(f" The same happened to {join_names(list(names.values()), 3)}.", strong=True)


def _absent_nodes(incident: AssessedIncident) -> Iterator[Phrase]:
    """Yield the sentence on the nodes that went down and have not returned."""
    head = incident.view.head
    if incident.absent_nodes and head.is_node_end and head.course is Course.EVENT:
        verb = "has" if len(incident.absent_nodes) == 1 else "have"
        yield Phrase(f" {list_nodes(incident.absent_nodes)} {verb} not rejoined the cluster.", strong=True)


def _restates(effect: Finding, head: Finding) -> bool:
    """Return whether an effect only repeats that the guests of an explained main failure are down."""
    is_same_outcome = effect.impact.effect == head.impact.effect == "down"
    is_same_guests = head.headline.about == "guests" and set(effect.guests) <= set(head.guests)
    return is_same_outcome and is_same_guests and bool(head.headline.because)


def _blocked_guests(logs: LogContext, incident: AssessedIncident) -> Iterator[Phrase]:
    """Yield the repaired fault because of which a node did not start its guests at boot."""
    later = incident.later_fault
    down = [row for row in incident.impact if row.ongoing]
    if later is None or later.id in logs.ongoing or {row.stays_down for row in down} != {"start_at_boot_failed"}:
        return
    subject = f"{list_guests(row.guest for row in down)} {'is' if len(down) == 1 else 'are'}"
    fault = in_mid_sentence(describe([later], logs), logs.nodes)
    yield Phrase(f" {subject} still down because {fault}.", strong=True)


def _kept_down(incident: AssessedIncident) -> Iterator[Phrase]:
    """Yield the guests that are still down after the loss of a node, with the reason or with the lost writes."""
    down = {row.guest for row in incident.impact if row.ongoing and row.effect == "down" and not row.presumed}
    if not down or not incident.view.head.is_node_end:
        return
    # A second instance, and data that is old or can still be saved, matter more than a guest that needs a start.
    has_run_twice = any(row.restart == "doubled" for row in incident.impact)
    if not (has_run_twice or _has_old_data(incident.impact) or find_threats_to_data(incident.ongoing)):
        yield from _sentences_on_guests_down(incident, down)


def _sentences_on_guests_down(incident: AssessedIncident, down: set[str]) -> Iterator[Phrase]:
    subject = f"{list_guests(down, 1)} {'is' if len(down) == 1 else 'are'}"
    undecided = sum(row.undecided for row in incident.impact)
    if undecided and len(down) > 1:
        subject = f"At least {subject}"
        yield Phrase(f" {subject} still down, and {undecided:,} more may be.", strong=True)
    if rolled_back := {row.guest for row in incident.impact if row.data_age_s}:
        others = list_guests(rolled_back) if len(rolled_back) == 1 else f"{len(rolled_back):,}"
        for ending in (f", and {others} lost recent writes", f", and {others} lost writes", ""):
            yield Phrase(f" {subject} still down{ending}.", strong=True)
        return
    for reason in _reasons_to_stay_down(incident, down):
        yield Phrase(f" {subject} still down {reason}.", strong=True)


def _reasons_to_stay_down(incident: AssessedIncident, down: set[str]) -> Iterator[str]:
    if all(row.stays_down == "no_onboot" for row in incident.impact if row.guest in down):
        singular, plural = REASONS_TO_STAY_DOWN["no_onboot"]
        yield f"because {singular if len(down) == 1 else plural}"
    findings = (*incident.obstacles, *incident.view.findings)
    for obstacle in (finding for finding in findings if down.issubset(finding.guests)):
        if role_of_requirement(obstacle) == "cause" and not doubt_about(obstacle):
            yield f"because {obstacle.headline.reason}"
        elif obstacle.class_ == "stuck_lock" and obstacle in incident.ongoing:
            yield "and locked"


def _next_obstacle(view: IncidentView) -> Iterator[Phrase]:
    """Yield what else would stop a start once the stated cause is corrected."""
    for obstacle in view.findings:
        if role_of_requirement(obstacle) == "next" and obstacle is not view.head:
            yield Phrase(f" Also, {obstacle.headline.reason}.")


def _failed_start(logs: LogContext, view: IncidentView) -> Iterator[Phrase]:
    """Yield the guests that could not start during a storage failure, where the logs do not show their downtime."""
    starts = [task for task in view.problems if task.rule == "guest-start-failed"]
    if starts and view.head.class_ == "storage_failure":
        group = [task for task in starts if task.nodes == starts[0].nodes]
        yield Phrase(f" {as_sentence(describe(group, logs))}", strong=True)


def _ha_failure(logs: LogContext, incident: AssessedIncident) -> Iterator[Phrase]:
    """Yield the worst serious thing that HA did, or failed to do, after the main failure."""
    if group := _worst_ha_failures(incident.view):
        persists = all(_persists(incident, finding) for finding in group)
        yield Phrase(f" {as_sentence(describe(group, logs, is_state=persists))}", strong=True)


def _worst_ha_failures(view: IncidentView) -> list[Finding]:
    effects = {link.effect for link in view.incident.links}
    followed = (finding for finding in view.problems if finding.id in effects and finding not in view.group)
    serious = (finding for finding in followed if finding.criticality.rank >= Criticality.HIGH.rank)
    failures = (finding for finding in serious if finding.class_ == "ha_failure" and not _restates(finding, view.head))
    worst = max(failures, key=weigh_finding, default=None)
    return [finding for finding in view.problems if is_same_failure(worst, finding)] if worst else []


def _persists(incident: AssessedIncident, failure: Finding) -> bool:
    """Return whether a failure is ongoing, or its guests are all still down and nothing shows its end."""
    if failure in incident.ongoing:
        return True
    down = {row.guest for row in incident.impact if row.ongoing}
    is_over = failure.recovered_by is not None or failure.ending is Ending.RECOVERY
    return bool(failure.guests) and down.issuperset(failure.guests) and not is_over


def _remaining_failure(logs: LogContext, incident: AssessedIncident) -> Iterator[Phrase]:
    """Yield the worst failure that persists, where the first sentence is about one that does not."""
    group = _remaining_group(incident)
    if group and (clause := write_clause(group, "present", logs)):
        yield Phrase(f" {as_sentence(clause)}", strong=True)


def _remaining_group(incident: AssessedIncident) -> list[Finding]:
    reason = incident.cause.reason
    stated = (reason.finding if reason else None, incident.later_fault if _is_led_by_later_fault(incident) else None)
    others = [failure for failure in incident.aftermath if failure not in stated]
    worst = max(others, key=weigh_finding, default=None)
    if worst is None or worst.criticality.rank < Criticality.MEDIUM.rank:
        return []
    return [failure for failure in others if is_same_failure(worst, failure)]


def _rows_that_add_news(view: IncidentView, rows: Sequence[ImpactRow]) -> Sequence[ImpactRow]:
    """Return the impact rows that the second sentence of the headline can mention without repeating the first.

    A guest that the first sentence already names is left out, unless its row adds a downtime that has ended.
    """
    about = view.head.headline.about
    named = {guest for finding in view.group for guest in finding.guests}
    # A sentence about nodes, a disk, or a thing that several guests share is taken to name no guest.
    is_shared_thing = about == "thing" and len(named) > 1
    if about == "nodes" or is_shared_thing or view.head.is_about("disk"):
        return rows
    if view.head.impact.effect == "data_lost":  # The first sentence has the age of the data.
        return [row for row in rows if row.guest not in named or not row.data_age_s]
    return [row for row in rows if row.guest not in named or _adds_to_name(row, view.group)]


def _adds_to_name(row: ImpactRow, group: Sequence[Finding]) -> bool:
    """Return whether a row has a finished downtime that the findings do not state, or a disk that was lost with a storage."""
    if row.disk_access or row.end is None:
        return bool(row.disk_access)
    first = group[0]
    has_same_end = first.end is not None and abs(row.end.us - first.end.us) <= SECOND
    if row.effect == "hung":
        return len(first.guests) == 1 and first.end is not None and row.end > first.end and not has_same_end
    has_same_start = bool(row.start and first.start and abs(row.start.us - first.start.us) <= SECOND)
    return row.effect == "down" and not (has_same_start and has_same_end and _is_one_outage(group))


def _quote_log(detail: str, spare: int) -> Phrase:
    """Return a sentence that quotes the log. A shorter introduction, or only the first sentence, avoids a cut.

    `spare` is the number of words that the sentence may have. The introduction `The log states:` takes three of them,
    and `Message:` takes one.
    """
    first_sentence = _SENTENCE_END.split(detail)[0]
    texts = (detail, first_sentence) if len(first_sentence.split()) > 2 * _FEWEST_QUOTED_WORDS else (detail,)
    for text in texts:
        for lead in ("The log states:", "Message:"):
            if len(f"{lead} {text}".split()) <= spare:
                return Phrase(f" {lead} {quote_within(text, spare)}.")
    return Phrase(f" The log states: {quote_error(detail, spare - 3)}.")


def _useful_quote(detail: str, spare: int, *, has_reason: bool) -> Iterator[Phrase]:
    """Yield a headline sentence of at most `spare` words that quotes the log message `detail`.

    Nothing is yielded if too few words of the message fit. If the headline already gives a reason (`has_reason`), a
    quote that has to be cut must be longer to be worth adding.
    """
    # The introduction `The log states:` takes three words.
    most_quoted = spare - 3
    if most_quoted < _FEWEST_QUOTED_WORDS or is_shortened_command(detail):
        return
    quote = _quote_log(detail, spare)
    is_stub = quote.text.endswith("…”.") and most_quoted < _FEWEST_WORDS_AFTER_REASON
    if not (has_reason and is_stub):
        yield quote


def _failed_operation(logs: LogContext, incident: AssessedIncident) -> Iterator[Phrase]:
    """Yield the incident's only failed task, such as a backup, unless the first sentence has a task or a reason."""
    tasks = [problem for problem in incident.view.problems if problem.class_ == "task_failure"]
    is_explained = incident.view.head.class_ == "task_failure" or incident.cause.reason is not None
    if len(tasks) == 1 and not is_explained and tasks[0].confidence >= CONFIRMED:
        yield Phrase(f" {as_sentence(describe(tasks, logs))}")


def _why_service_failed(explanation: Explanation, spare: int) -> Iterator[Phrase]:
    """Yield the reason that a service stated for its failure, where the first sentence names only that failure."""
    cause = explanation.finding
    if cause is None or cause.class_ != "service_failure":
        return
    if cause.headline.because and explanation.clause.startswith(cause.headline.because):
        return
    if cause.headline.because:
        yield Phrase(f" The service failed because {name_guests(cause.headline.because)}.")
    elif cause.headline.detail and spare - 3 >= _FEWEST_QUOTED_WORDS:
        yield _quote_log(cause.headline.detail, spare)


def _other_second_sentences(
    view: IncidentView, explanation: Explanation | None, repeats: str, spare: int
) -> Iterator[Phrase]:
    """Yield the candidates for the headline's second sentence that are not about the impact, the best first.

    They are a known bug, a quote from the log, the reason why a service failed, the number of repeats, and the
    consequence. `spare` is the number of words that the first sentence leaves.
    """
    headline = view.head.headline
    cause = explanation.finding if explanation else None
    if known := headline.known or (cause.headline.known if cause else ""):
        yield Phrase(f" {as_sentence(known)}")
    is_named = cause is not None and cause.rule == REQUIREMENT_RULE
    if headline.detail and len(view.group) == 1 and not is_named:
        yield from _useful_quote(headline.detail, spare, has_reason=bool(headline.because))
    if explanation is not None and not headline.detail:
        yield from _why_service_failed(explanation, spare)
    if repeats:
        yield Phrase(f" This happened {repeats} in these logs.")
    # A consequence that names one node would be read as that of the whole group.
    if headline.consequence and all(other.headline.consequence == headline.consequence for other in view.group):
        yield Phrase(f" {as_sentence(headline.consequence)}")


def add_guest_names(logs: LogContext, incident: AssessedIncident, headline: Sentence) -> Sentence:
    """Return the headline with `VM 105 (web)` for the first mention of each guest, if that displaces nothing."""
    named = _insert_names(logs, incident, headline)
    options = (named, _with_local_zone(logs, incident, named))
    return next((option for option in options if count_headline_words(option) <= MOST_WORDS), headline)


def _insert_names(logs: LogContext, incident: AssessedIncident, headline: Sentence) -> Sentence:
    # A stored report has names only in its impact rows.
    names = {row.guest: row.name for row in incident.impact}
    mentioned: set[str] = set()

    def label(found: re.Match[str]) -> str:
        if not found["type"]:
            return found[0]
        guest = f"{found['type'].lower()}:{found['vmid']}"
        needs_name = guest not in mentioned and not found["remark"]
        mentioned.add(guest)
        name = names.get(guest) or logs.name_of_guest(guest)
        repeats_id = name.replace(" ", "").lower() == guest.replace(":", "")
        return guest_label(guest, name) if needs_name and not repeats_id else found[0]

    return tuple(replace(phrase, text=_GUEST.sub(label, phrase.text)) for phrase in headline)


def _with_local_zone(logs: LogContext, incident: AssessedIncident, headline: Sentence) -> Sentence:
    """Return the headline with the name of the time zone in place of the time in UTC, which saves a word."""
    zones = {zone_words(local_time(moment, logs.clock)) for moment in (incident.at, logs.end) if moment}
    if len(zones) != 1:
        return headline
    zone = zones.pop()
    return tuple(replace(phrase, text=f" {zone}") if phrase.quiet else phrase for phrase in headline)
