"""The headline, in one grammar: subject, effect, time, duration and cause, and then a sentence on the guests.

Each part is selected together with the facts that it states. The fullest combination of at most 30 words is the draft.
The finished headline adds the names and the downtime of the guests, whatever their length.
"""

import math
import re
from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from pveforensics.incidents.causes.certainty import doubt_about
from pveforensics.incidents.causes.root_cause import Explanation
from pveforensics.incidents.failures import REQUIREMENT_RULE, is_failed_start, lines_of
from pveforensics.incidents.length_words import describe_length
from pveforensics.incidents.log_context import LogContext
from pveforensics.incidents.record import AssessedIncident
from pveforensics.incidents.totals import SubjectTotal, as_estimate, sum_by_subject
from pveforensics.model import LIKELY, Finding, NarrativeSentence, Phrase, SentenceBasis, WallClock
from pveforensics.model.hedges import hedge
from pveforensics.model.outages import Depth
from pveforensics.model.wording import (
    date_words,
    guest_label,
    is_same_day,
    local_time,
    name_guests,
    time_words,
    without_parentheses,
    zone_words,
)
from pveforensics.summary.cause import name_change
from pveforensics.summary.citations import cited
from pveforensics.summary.clauses import as_sentence, describe, in_mid_sentence
from pveforensics.summary.failure_clause import state_failure, state_main_failure
from pveforensics.summary.headline_parts import (
    MOST_WORDS,
    HeadlineFact,
    HeadlinePart,
    Pairing,
    ReasonPhrase,
    count_headline_words,
    first_that_fits,
    fit_headline,
    remark,
)
from pveforensics.summary.impact import is_grave
from pveforensics.summary.incident_lines import lines_of_first_stop, lines_of_guests
from pveforensics.summary.recent_changes import headline_sentences, lines_of_change
from pveforensics.summary.remarks import (
    describe_downtime,
    downtime_in_brief,
    estimate_downtimes,
    further_remarks,
    remark_on_graver_effect,
    remarks_on_guests,
    remarks_on_present,
    urgent_remarks,
)
from pveforensics.summary.stories.kinds import CONSEQUENCE
from pveforensics.summary.times import Sentence, TimePhrases
from pveforensics.summary.total_words import date_past_failure, describe_guests
from pveforensics.summary.triggers import deed_as_reason, suspected_deed
from pveforensics.timebase import MINUTE

_FAULTS_OF_RESOURCES = ("storage_failure", "hardware_error")
_SAME_LENGTH = 0.1
_UNKNOWN_AGE = remark("It is unknown when this fault began.", strong=False)
# Code, quotations and parentheses come first, so that a guest inside them stays as it is.
_GUEST = re.compile(r"`[^`]*`|“[^”]*”|\([^()]*\)|\b(?P<type>VM|CT) (?P<vmid>\d+)(?![\w'-])(?P<remark> \()?")


def write_headline(
    logs: LogContext, incident: AssessedIncident, times: TimePhrases, most_words: int = MOST_WORDS
) -> HeadlinePart:
    """Return the fullest headline that has at most `most_words` words.

    If the failure, its reason and a second sentence do not all fit, the second sentence is dropped. The reason is
    shortened or dropped instead if that makes room for an urgent one. The last resort is the failure alone.
    """
    if in_order := _after_repair_attempt(logs, incident, times) or _after_interrupted_fault(logs, incident, times):
        return in_order
    *explained, bare = _forms_of_failure(logs, incident, times, with_duration=True)
    # The table of outages has the duration, so that gives way to the cause and to the guests.
    *shorter, shortest = _forms_of_failure(logs, incident, times, with_duration=False)
    forms = [*explained, *shorter, bare, shortest]
    full = first_that_fits(forms, most_words)
    without_duration = first_that_fits([*shorter, shortest], most_words)
    before_guests = [without_duration] if _do_guests_give_duration(incident) else [full, without_duration]
    choices: list[Pairing] = [
        _with_graver_effect(logs, incident, forms),
        ([*explained, *shorter] or forms, [_UNKNOWN_AGE] if _lacks_beginning(incident) else []),
        (forms, urgent_remarks(logs, incident)),
        ([full], list(_remarks_on_change(logs, incident, times))),
        (before_guests, remarks_on_guests(logs, incident)),
        ([full], remarks_on_present(logs, incident)),
    ]
    spare = most_words - count_headline_words(full.sentence)
    further = ([full], list(further_remarks(logs, incident, spare)))
    # A known bug explains more than a guest that the first sentence already names.
    choices.insert(0 if incident.view.head.headline.known else len(choices), further)
    choices.append(([without_duration], list(downtime_in_brief(incident))))
    return fit_headline(forms, choices, most_words)


def _remarks_on_change(logs: LogContext, incident: AssessedIncident, times: TimePhrases) -> Iterator[HeadlinePart]:
    """Yield the short forms of the sentence on the change behind an incident. Only a failure's story has the full one."""
    for sentence in headline_sentences(incident, times):
        part = HeadlinePart(sentence).shown_by(lines_of_change(incident))
        yield part.as_abridgment() if name_change(logs, incident) else part


def _lacks_beginning(incident: AssessedIncident) -> bool:
    """Return whether the time of a failure would be mistaken for its beginning, which no change dates either."""
    return incident.is_of_unknown_age and is_failed_start(incident.view.head) and incident.trigger is None


def _do_guests_give_duration(incident: AssessedIncident) -> bool:
    """Return whether the guests were out for about as long as the main failure lasted, so that one duration is enough."""
    guests, main = incident.totals.guests, incident.main
    if not guests or not main.stated_seconds or (main.first.start_bound == "latest" and not incident.has_relapsed):
        return False  # The first sentence then has the edges of the outage instead of its duration.
    return math.isclose(guests[0].seconds or 0, main.stated_seconds, rel_tol=_SAME_LENGTH)


def _after_repair_attempt(logs: LogContext, incident: AssessedIncident, times: TimePhrases) -> HeadlinePart | None:
    """Return the failure that people were repairing, followed by the larger one that they caused, if both are over."""
    view = incident.view
    repaired = view.failures_under_repair
    since = repaired[0].start if repaired else None
    if since is None or incident.lasting_failures or incident.has_relapsed or doubt_about(view.head):
        return None
    first = cited(without_parentheses(describe(repaired, logs)), logs.lines_of_failures(repaired), strong=True)
    second = in_mid_sentence(without_parentheses(describe(view.group, logs)), logs.nodes)
    later = cited(f". During the outage, {second}.", lines_of(view.group), strong=True)
    both = HeadlinePart((first, *times.when(since), later))
    remarks = [*urgent_remarks(logs, incident), *remarks_on_guests(logs, incident), *downtime_in_brief(incident)]
    options = [both + ending for ending in remarks]
    if view.depth is Depth.DATA or not any(map(is_grave, incident.impact)):
        options.append(both)
    return next((option for option in options if count_headline_words(option.sentence) <= MOST_WORDS), None)


def _after_interrupted_fault(logs: LogContext, incident: AssessedIncident, times: TimePhrases) -> HeadlinePart | None:
    """Return a failure, followed by the end of its node, unless there is none or something worse has followed."""
    view, fault = incident.view, incident.interrupted_fault
    if fault is None or incident.lasting_failures or doubt_about(view.head) or any(map(is_grave, incident.impact)):
        return None
    first = state_failure(logs, [fault], times).followed_by(".").telling(fault)
    consequence = fault.headline.consequence
    beginnings = [first.followed_by(f" {as_sentence(consequence)}"), first] if consequence else [first]
    node_end = in_mid_sentence(without_parentheses(describe(view.group, logs)), logs.nodes)
    second = HeadlinePart(
        (Phrase(f" Then {node_end}", strong=True), *date_past_failure(incident.main, times), Phrase("."))
    ).shown_by(lines_of(view.group))
    on_guests = [*remarks_on_guests(logs, incident), *downtime_in_brief(incident)]
    endings = [second + ending for ending in on_guests] or [second]
    options = (beginning + ending for beginning in beginnings for ending in endings)
    return next((option for option in options if count_headline_words(option.sentence) <= MOST_WORDS), None)


def _with_graver_effect(logs: LogContext, incident: AssessedIncident, forms: Sequence[HeadlinePart]) -> Pairing:
    """Return the main failure with a graver effect, which matters more than the time."""
    second = remark_on_graver_effect(logs, incident)
    if second is None:
        return (), ()
    in_one_zone = replace(forms[-1], sentence=_with_local_zone(logs, incident, forms[-1].sentence))
    return (*forms, in_one_zone, _state_undated(logs, incident).followed_by(".")), (second,)


def _state_undated(logs: LogContext, incident: AssessedIncident) -> HeadlinePart:
    group = incident.view.group
    return HeadlinePart((cited(describe(group, logs), logs.lines_of_failures(group), strong=True),))


def _forms_of_failure(
    logs: LogContext, incident: AssessedIncident, times: TimePhrases, *, with_duration: bool
) -> list[HeadlinePart]:
    """Return the first sentence with its full reason, with a brief one and without any, as far as these exist."""
    later = incident.later_fault
    if later is not None and incident.is_led_by_later_fault:
        failure = state_failure(logs, [later], times)
        return [failure.explained_by(f" because {later.headline.because}."), failure.followed_by(".")]
    failure = state_main_failure(logs, incident, times, with_duration=with_duration)
    if qualifier := doubt_about(incident.view.head):
        failure = HeadlinePart((Phrase(qualifier),)) + failure
    endings = list(_reasons(incident, qualifier))
    forms = [failure + ending for ending in endings]
    if incident.obstacles and is_failed_start(incident.view.head):
        # What keeps a guest down matters more than the time of the attempt.
        undated = _state_undated(logs, incident)
        forms += [undated + ending for ending in endings]
    return [*forms, failure.followed_by(".")]


def _reasons(incident: AssessedIncident, qualifier: str) -> Iterator[HeadlinePart]:
    """Yield the end of the first sentence with its full reason, and then with a brief one."""
    reason = incident.cause.reason
    if reason is None:
        if deed := suspected_deed(incident):
            yield HeadlinePart((ReasonPhrase(f", {hedge(SentenceBasis.LIKELY)}because {deed}."),))
        return
    conjunction = _conjunction(reason, qualifier)
    if deed := deed_as_reason(incident):
        yield HeadlinePart((ReasonPhrase(f"{conjunction} {name_guests(deed)}."),))
    else:
        full = HeadlinePart((ReasonPhrase(f"{conjunction} {name_guests(reason.clause)}."),), facts=HeadlineFact.REASON)
        root = incident.cause.finding
        # The error of a failure names an unmet requirement in its own words.
        named = reason.finding or (root if root.rule == REQUIREMENT_RULE else None)
        yield full.telling(named) if named and _is_whole_as_reason(named) else full
    if reason.brief:
        yield HeadlinePart((ReasonPhrase(f"{conjunction} {name_guests(reason.brief)}."),))


def _is_whole_as_reason(cause: Finding) -> bool:
    """Return whether a reason says all about its finding. Those of networks and nodes leave out who and how often."""
    is_about_resource = cause.class_ in _FAULTS_OF_RESOURCES or bool(cause.storages)
    return (is_about_resource and not cause.headline.because) or cause.rule == REQUIREMENT_RULE


def _conjunction(explanation: Explanation, qualifier: str) -> str:
    """Return the words before the reason. A qualifier at the start covers the sentence, so they do not repeat it."""
    is_covered = bool(qualifier) and (explanation.confidence or 0) >= LIKELY
    return " because" if is_covered else explanation.conjunction


def finish_headline(
    logs: LogContext, incident: AssessedIncident, draft: HeadlinePart, story: Sequence[NarrativeSentence]
) -> Sentence:
    """Return the headline of an incident as every output has it: with names, and with who was out for how long."""
    downtimes = list(_remarks_on_downtime(incident, draft, logs.clock))
    has_downtime = _has_downtime(incident, draft)
    is_only_word_on_guests = HeadlineFact.GUESTS in draft.facts and not has_downtime
    abridged = 0 if is_only_word_on_guests else draft.abridged
    if HeadlineFact.CONSEQUENCE in draft.facts and any(sentence.kind == CONSEQUENCE for sentence in story):
        abridged = 1
    own = draft.sentence[: len(draft.sentence) - abridged]
    return add_names(logs, incident, (*own, *downtimes))


def write_onset(logs: LogContext, incident: AssessedIncident, times: TimePhrases, headline: Sentence) -> Sentence:
    """Return what failed, when and why, in words that hold whether or not it is over. The reason is the headline's."""
    failure = Phrase(doubt_about(incident.view.head) + describe(incident.view.group, logs))
    start = incident.main.first.start
    when = times.when(start) if start and not incident.long_standing else ()
    reasons = (phrase for phrase in headline if isinstance(phrase, ReasonPhrase))
    # The reason of a later fault does not explain this failure.
    ending = Phrase(".") if incident.is_led_by_later_fault else next(reasons, Phrase("."))
    return add_names(logs, incident, (failure, *when, ending))


def _remarks_on_downtime(incident: AssessedIncident, headline: HeadlinePart, clock: WallClock) -> Iterator[Phrase]:
    """Yield a sentence on the guests that are still out and one on those that are back, unless they are stated."""
    guests = estimate_downtimes(incident)
    if not guests:
        yield from _remarks_on_forced_shutdown(incident, headline)
    if not _has_downtime(incident, headline):
        return
    stated = (
        frozenset() if HeadlineFact.GUESTS in headline.facts else headline.stated.guests | incident.guests_of_main_rows
    )
    lasting = _lasting_guests(guests, headline)
    restored = [guest for guest in guests if guest.last.end]
    news = (alike for alike in (lasting, restored) if not stated.issuperset(guest.first.subject for guest in alike))
    for alike in news:
        if not _repeats_failure(incident, alike, headline):
            earlier_start = _earlier_start(incident, alike, clock)
            ending = earlier_start + _doubt_about_end(incident, alike)
            of_start = lines_of_first_stop(incident, alike) if earlier_start else ()
            lines = (*of_start, *lines_of_guests(incident, {guest.first.subject for guest in alike}))
            yield cited(f" {describe_downtime(incident, alike)}{ending}.", lines)


def _lasting_guests(guests: Sequence[SubjectTotal], headline: HeadlinePart) -> list[SubjectTotal]:
    """Return the guests that are still out, unless their sentence would only repeat the status that they are down."""
    lasting = [guest for guest in guests if guest.last.ongoing]
    if HeadlineFact.GUESTS in headline.facts or any(guest.last.effect != "down" for guest in lasting):
        return lasting
    return lasting if lasting and describe_length(lasting) else []


def _repeats_failure(incident: AssessedIncident, guests: Sequence[SubjectTotal], headline: HeadlinePart) -> bool:
    """Return whether the first sentence already says that just these guests were out, and for how long."""
    head = incident.view.head
    named = {guest for failure in incident.view.group for guest in failure.guests}
    if head.headline.about != "guests" or named != {guest.first.subject for guest in guests}:
        return False
    if describe_length(guests):
        return _do_guests_give_duration(incident) and HeadlineFact.DURATION in headline.facts
    return head.impact.effect == "unreachable" and guests[0].last.ongoing


def _remarks_on_forced_shutdown(incident: AssessedIncident, headline: HeadlinePart) -> Iterator[Phrase]:
    """Yield the downtime for a shutdown that a fault has prompted. Its stops were requested, but nobody planned them."""
    is_forced = incident.has_failed and incident.view.head.class_ == "planned_shutdown"
    if not is_forced or HeadlineFact.GUESTS in headline.facts:
        return
    guests = sum_by_subject(as_estimate(row) for row in incident.rows if row.kind == "guest")
    if guests and all(guest.last.end for guest in guests):
        lines = lines_of_guests(incident, {guest.first.subject for guest in guests})
        yield cited(f" {describe_guests(guests, 3)}.", lines)


def _has_downtime(incident: AssessedIncident, headline: HeadlinePart) -> bool:
    """Return whether guests were out. If the headline says that they run on a failing disk, that would claim more."""
    can_still_read = all(row.ongoing and row.disk_access in ("unwritable", "failing") for row in incident.impact)
    is_outage = incident.is_outage and bool(estimate_downtimes(incident))
    return is_outage and not (HeadlineFact.GUESTS in headline.facts and can_still_read)


def _doubt_about_end(incident: AssessedIncident, guests: Sequence[SubjectTotal]) -> str:
    """Return the words without which errors that merely stopped, as with their poller, would read as a recovery."""
    have_only_fallen_silent = all(guest.last.end and guest.last.end_bound == "earliest" for guest in guests)
    are_running = incident.restarted_guests.issuperset(guest.first.subject for guest in guests)
    is_confirmed = are_running or incident.is_main_failure_over
    return ", with no confirmed recovery" if have_only_fallen_silent and not is_confirmed else ""


def _earlier_start(incident: AssessedIncident, guests: Sequence[SubjectTotal], clock: WallClock) -> str:
    """Return when guests went down, if the failure showed only later, as a lock does when it refuses a start."""
    first = min((guest.first for guest in guests), key=lambda row: row.start_us)
    is_earlier = first.start_bound == "exact" and first.start_us + MINUTE < incident.start_us
    holds_for_each = all(guest.first.start_us - first.start_us <= MINUTE for guest in guests)
    is_news = is_earlier and holds_for_each and not incident.view.failures_under_repair
    if first.start is None or not is_news:
        return ""
    is_day_known = incident.at is not None and is_same_day(first.start, incident.at, clock)
    date = "" if is_day_known else f" on {date_words(first.start, clock)}"
    return f", starting{date} at {time_words(first.start, clock)}"


def add_names(logs: LogContext, incident: AssessedIncident, headline: Sentence) -> Sentence:
    """Return the headline with `VM 105 (web)` for the first mention of each guest."""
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
