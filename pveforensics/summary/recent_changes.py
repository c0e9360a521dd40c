"""Words the changes that are relevant to an incident, and the last ones before an all-clear."""

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.common.marks import WITHHELD
from pveforensics.findings.sentences import UNKNOWN_NODE
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.causes.candidate_changes import CandidateChange
from pveforensics.incidents.causes.prerequisites import terms_in
from pveforensics.incidents.circumstances.listed_changes import find_untried_changes
from pveforensics.incidents.log_context import LogContext
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model import Change, Evidence, KeyFact, Phrase, join_names
from pveforensics.model.action_wording import describe_setting
from pveforensics.model.change_wording import name_subject, word_edit
from pveforensics.model.changes import HOST_KEYS, SECTION_KEY, ChangeRole, ValueSource
from pveforensics.model.edit_phrases import phrase_of
from pveforensics.model.hedges import hedge, likely_if
from pveforensics.model.wording import guest_label, list_nodes
from pveforensics.summary.clauses import as_sentence, describe, in_mid_sentence
from pveforensics.summary.times import Sentence, TimePhrases
from pveforensics.summary.triggers import describe_trigger, told_trigger, trigger_clause
from pveforensics.timebase import MINUTE, Instant

_PENDING = "It is not in effect yet."
_MOST_SHOWN = 3
_LONGEST_HEADLINE_VALUES = 70
_SOURCES = {
    ValueSource.BASELINE: "the baseline",
    ValueSource.RECORDER: "the recorder",
    ValueSource.SNAPSHOT: "the guest's snapshot",
    ValueSource.RUNNING_STATE: "the running state",
    ValueSource.OTHER_NODE: "an older copy of the file in the cluster",
    ValueSource.PACKAGE_BACKUP: "the copy that the package upgrade left",
    ValueSource.IFUPDOWN_COPY: "the copy that ifupdown2 saved",
}

_Dated = tuple[Instant, Change]


def describe_recent_changes(logs: LogContext, incident: AssessedIncident) -> KeyFact | None:
    """Return the changes that explain or may have caused an incident, or None if no change touches what failed."""
    if told_trigger(incident):
        of_others = [
            known
            for known in incident.changes
            if known.failure.id != incident.cause.finding.id or known.role is ChangeRole.KEEPS_DOWN
        ]
        return describe_recent_changes(logs, replace(incident, changes=of_others, trigger=None, correction=None))
    if incident.long_standing:
        # Under an all-clear, a mere candidate for a known problem would read as a suspect for today.
        proven = [known for known in incident.changes if known.role is not ChangeRole.CANDIDATE]
        incident = replace(incident, changes=proven)
    shown = _group_equal([(candidate.at, candidate.change) for candidate in incident.changes])[:_MOST_SHOWN]
    if not shown:
        revealed = name_revealed_cause(logs, incident)
        return KeyFact("changes", revealed) if revealed else None
    return _as_fact(logs, shown, " ".join(_describe_relevance(logs, incident)))


def describe_last_changes(index: CaseIndex, guests: Sequence[str] = ()) -> KeyFact | None:
    """Return the newest changes that could matter although nothing has failed, or that could matter to some guests."""
    recent = find_untried_changes(index)
    if guests:
        recent = list(_without_other_guests(recent, guests))
    shown = _group_equal(recent)[:_MOST_SHOWN]
    if not shown:
        return None
    return _as_fact(index, shown, _PENDING if recent[0][1].is_pending else "")


def _without_other_guests(changes: Sequence[_Dated], guests: Sequence[str]) -> Iterator[_Dated]:
    """Yield the changes that can bear on some guests. Another guest may be their router, so its NICs count."""
    for at, change in changes:
        is_local = bool(change.guest and change.key) and not change.key.startswith("net")
        if change.guest in guests or not is_local:
            yield at, change


def _as_fact(logs: LogContext, shown: Sequence[Sequence[_Dated]], remark: str) -> KeyFact:
    first, *others = (_describe_change(logs, equal) for equal in shown)
    is_newest_first = all(equal[0][0].us < shown[0][0][0].us for equal in shown[1:])
    more = f"{'Before that' if is_newest_first else 'In addition'}, {', and '.join(others)}." if others else ""
    evidence = tuple(line for equal in shown for line in equal[0][1].evidence[:1])
    return KeyFact("changes", as_sentence(first), f"{remark} {more}".strip(), evidence=evidence)


def _is_main_cause(incident: AssessedIncident, candidate: CandidateChange) -> bool:
    is_of_main_failure = candidate.failure.id in (incident.cause.finding.id, incident.view.head.id)
    return candidate.role is ChangeRole.CAUSE and is_of_main_failure


def _describe_candidate(incident: AssessedIncident, candidate: CandidateChange, clause: str) -> Iterator[str]:
    """Yield what a change may have caused. One that only touches the same guest does not compete with a stated reason."""
    root = incident.cause.finding
    if candidate.change.has_unknown_content:
        yield "Which option was changed is not in the logs."
    elif not candidate.need and candidate.failure.id != root.id:
        yield f"This change is a candidate cause of a later failure: {clause}."
    elif candidate.need or not root.headline.because:
        yield "This change is a candidate cause."


def _describe_relevance(logs: LogContext, incident: AssessedIncident) -> Iterator[str]:
    """Yield sentences on what the first change has to do with the failure, and on how it is known."""
    candidate = incident.changes[0]
    change = candidate.change
    clause = in_mid_sentence(describe([candidate.failure], logs), logs.nodes)
    if candidate.role is ChangeRole.KEEPS_DOWN:
        yield f"This is why {guest_label(change.guest)} did not start at boot."
    elif _is_main_cause(incident, candidate):
        is_suspected = candidate.need is not None and candidate.need.basis == "suspected"
        yield f"This change is the {hedge(likely_if(is_suspected or _is_only_likely(incident)))}cause."
        yield from _describe_correction(incident)
    elif candidate.role is ChangeRole.CAUSE:
        yield f"This change is the reason why {clause}."
    else:
        yield from _describe_candidate(incident, candidate, clause)
    if change.is_pending:
        yield _PENDING
    if candidate.boot:
        yield f"The failure began with the next boot, at {candidate.boot.utc_words()}."
    if change.old and change.old_source in _SOURCES:
        yield f"The old value is from {_SOURCES[change.old_source]}."
    if change.open_logins:
        yield f"The author is not logged. Only {join_names(change.open_logins)} was logged in when the file was saved."


def _is_only_likely(incident: AssessedIncident) -> bool:
    """Return whether no value of the first change is known to be wrong, so that it is only the likely cause."""
    first = incident.changes[0]
    is_uncertain_trigger = incident.trigger is not None and not incident.trigger.is_certain
    return first.is_suspected_upgrade or (is_uncertain_trigger and not first.change.key)


def _describe_correction(incident: AssessedIncident) -> Iterator[str]:
    fix = incident.correction
    if fix and fix.resource and incident.changes[0].change.name == fix.resource.name:
        yield f"The failure ended after it was corrected at {fix.at.utc_words()}."


def name_revealed_cause(logs: LogContext, incident: AssessedIncident) -> str:
    """Return a sentence on the change that caused the failure, or an empty string."""
    cause = next((candidate for candidate in incident.changes if candidate.role is ChangeRole.CAUSE), None)
    if cause is None:
        return ""
    # The reason in a headline covers a wrong setting, but neither an upgrade nor a new key.
    is_news = cause.is_suspected_upgrade or cause.change.subject == HOST_KEYS
    has_story = is_news or incident.correction or incident.trigger or cause.change.actor
    return name_candidate_cause(logs, incident) if has_story else ""


def name_candidate_cause(logs: LogContext, incident: AssessedIncident) -> str:
    """Return a sentence on the change that best accounts for the first fault, or an empty string."""
    of_root = (candidate for candidate in incident.changes if candidate.failure.id == incident.cause.finding.id)
    touching = [candidate for candidate in of_root if candidate.role is not ChangeRole.KEEPS_DOWN]
    if not touching:
        return ""
    equal = _group_equal([(candidate.at, candidate.change) for candidate in touching])[0]
    likely = hedge(likely_if(_is_only_likely(incident)))
    if action := told_trigger(incident):
        return f"This was {likely}triggered at {action.at.utc_words()}, when {describe_trigger(action)}."
    if touching[0].role is not ChangeRole.CAUSE:
        is_suspect = not touching[0].change.has_unknown_content
        return f"A candidate cause is that {_describe_change(logs, equal)}." if is_suspect else ""
    cause = touching[0].change
    deed = _describe_edit(cause) or f"{cause.what}{_name_author(cause)}"
    where = "" if cause.guest else _name_nodes(logs, equal)
    return f"The failure was {likely}triggered{_name_time(equal)}, when {deed}{where}."


def _describe_edit(cause: Change, *, names_owner: bool = True) -> str:
    """Return the clause in which an administrator would put the edit behind a failure, or an empty string."""
    phrase = phrase_of(cause)
    return describe_setting(cause, phrase, names_owner=names_owner) if phrase else ""


def name_cause_briefly(incident: AssessedIncident) -> str:
    """Return the change that caused the first fault as a short sentence."""
    for candidate in incident.changes:
        if candidate.failure.id == incident.cause.finding.id and candidate.role is ChangeRole.CAUSE:
            remark = hedge(likely_if(_is_only_likely(incident)), " ({adjective})")
            edit = _describe_edit(replace(candidate.change, actor=None))
            return as_sentence((edit or candidate.change.what) + remark)
    return ""


def lines_of_change(incident: AssessedIncident) -> tuple[Evidence, ...]:
    """Return the lines of the action or change that the sentences above call the cause."""
    if action := told_trigger(incident):
        return action.evidence
    causes = [candidate for candidate in incident.changes if candidate.role is ChangeRole.CAUSE]
    causes.sort(key=lambda candidate: candidate.failure.id != incident.cause.finding.id)
    return causes[0].change.evidence if causes else ()


def headline_sentences(incident: AssessedIncident, times: TimePhrases) -> Iterator[Sentence]:
    """Yield a second sentence for the headline, with and without its time, if one edit caused the incident."""
    if clause := trigger_clause(incident):
        yield (Phrase(f" {clause}."),)
        return
    causes = [candidate for candidate in incident.changes if _is_main_cause(incident, candidate)]
    if len(causes) != 1 or not causes[0].change.file:
        return
    at, change = causes[0].at, causes[0].change
    is_owner_named = incident.view.head.guests == (change.guest,)
    clause = _describe_edit(change, names_owner=not is_owner_named) or _describe_option(causes[0])
    clause = clause if change.actor else as_sentence(clause).removesuffix(".")
    if change.is_time_exact:
        yield Phrase(f" {clause}"), *(part for part in times.at("at", at) if not part.quiet), Phrase(".")
    yield (Phrase(f" {clause}."),)


def _describe_option(cause: CandidateChange) -> str:
    """Return a short clause with the key and the value, for an edit that has no phrase."""
    change = cause.change
    if change.key == SECTION_KEY:
        return as_sentence(change.what).removesuffix(".")
    verb, values = word_edit(change.old, change.new if change.old else _deciding_part(cause))
    if len(values) > _LONGEST_HEADLINE_VALUES or WITHHELD in values:
        verb, values = "changed", ""
    option = change.key if change.guest else f"{change.key} of {name_subject(change.subject)}"
    return f"{change.actor} {verb} {option}{values}" if change.actor else f"Option {option} was {verb}{values}"


def _deciding_part(cause: CandidateChange) -> str:
    """Return the property of a new value that names the broken resource, or else the whole value."""
    name = cause.need.needs.partition("@")[0].partition(":")[2] if cause.need else ""
    return next((part for part in cause.change.new.split(",") if name in terms_in(part)), cause.change.new)


def _group_equal(changes: Sequence[_Dated]) -> list[list[_Dated]]:
    """Group the changes in their order. The same change by the same actor on several nodes is one change."""
    return list(group_by_key(((change.what, change.actor), (at, change)) for at, change in changes).values())


def _describe_change(logs: LogContext, equal: Sequence[_Dated]) -> str:
    """Return a clause with the actor, the nodes and the latest time of a change."""
    _, change = equal[0]
    return f"{change.what}{_name_author(change)}{_name_nodes(logs, equal)}{_name_time(equal)}"


def _name_author(change: Change) -> str:
    # The text of a command begins with its user.
    is_command = change.kind == "config" and change.is_about("command", "service")
    return f" by {change.actor}" if change.actor and not is_command else ""


def _name_nodes(logs: LogContext, equal: Sequence[_Dated]) -> str:
    # The HA master logs the mode of every node, so its own name would only mislead.
    names = {change.node for _, change in equal if change.subject != "ha:mode"} - {"", UNKNOWN_NODE}
    return f" on {list_nodes(names, logs.count_nodes(equal[0][0]))}" if names else ""


def _name_time(equal: Sequence[_Dated]) -> str:
    at, change = equal[0]
    if change.is_time_exact:
        when = ", most recently at" if at.seconds_since(equal[-1][0]) > 1 else " at"
    elif change.after and at.us - change.after.us > MINUTE:
        when = f" between {change.after.utc_words()} and"
    else:
        when = " no later than"
    return f"{when} {at.utc_words()}"
