"""Gives a finding the wording and the remedy of the error that its lines state."""

from collections.abc import Iterator, Mapping, Sequence
from operator import attrgetter

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.common.grouping import only_name
from pveforensics.findings.apply_rule import FindingDraft
from pveforensics.findings.index import FactMatch
from pveforensics.findings.remedies import write_remedies
from pveforensics.findings.sentences import SentenceWords
from pveforensics.model import Cause, ClosedBy, Evidence, Finding, Remedy
from pveforensics.model.wording import list_guests, repeats_error
from pveforensics.rulepack.clauses import ErrorSource, RemedyTemplate, Rule
from pveforensics.rulepack.errors import KnownError, look_up_error
from pveforensics.rulepack.reasons import (
    FailureReason,
    find_reason_around,
    is_specific,
    is_vague,
    shorten_command,
    unwrap_reason,
)

_BETWEEN_NODES = ("migration", "replication")
"""In these operations, an error without a node's name may come from either end."""
_MEMBERS_COMPARED = 50
_CHARACTERS_COMPARED = 60  # A summary quotes an error if it has this much of its beginning or its end.


class StatedError(Struct, frozen=True):
    """The error of a finding, its entry in `errors.yaml` if it has one, and the values of that entry's placeholders."""

    text: str = ""
    known: KnownError | None = None
    because: str = ""
    fields: Mapping[str, str] = {}
    values: Mapping[str, str] = {}
    said_by: str = ""
    """The node that reported the error, if it is not the one that logged it."""
    explained_guests: int = 0
    """How many guests the explanation holds for, if that is not all of them."""
    exception: "StatedError | None" = None
    """The error of the remaining guests, if they all failed for one known reason."""

    @property
    def facts(self) -> tuple[str, ...]:
        """The kind of error and the values that its explanation states, or nothing without an explanation."""
        if self.known is None or not self.because:
            return ()
        meaning = self.known.meaning
        of_exception = self.exception.facts if self.exception else ()
        return meaning.id, str(self.explained_guests), *_words_of(self).facts_in(meaning.because), *of_exception


def find_stated_error(rule: Rule, draft: FindingDraft, values: Mapping[str, str]) -> StatedError:
    """Return the error that a finding's lines state, or an empty one if there is none.

    For a merged finding, this is the first stated error. Its explanation (`because`) is dropped unless it is true of
    every occurrence and guest, and its text is dropped unless every guest failed with these words.
    """
    if rule.error is None:
        return StatedError()
    members = draft.members[:_MEMBERS_COMPARED] or (draft,)
    errors = _without_differing_nodes([_error_of(rule.error, member, values) for member in members])
    stated = [error for error in errors if error.text]
    if not stated:
        return StatedError()
    # Occurrences that are single lines can be parts of one failure, of which only one states the reason.
    compared = stated if rule.error.lines else errors
    is_shared = all(error.because == stated[0].because for error in compared)
    # A job for several guests states only the reason of the first.
    has_several_guests = rule.error.during == "backup" and any(map(_may_have_other_errors, members))
    is_of_one_guest = has_several_guests and not stated[0].text.startswith("Backup job failed")
    error = stated[0] if is_shared and not is_of_one_guest else replace(stated[0], because="")
    if _is_stated_for_all_guests(error.text, members, errors):
        return error
    return replace(_error_of_most_guests(members, errors, rule.error) or error, text="")


def _error_of_most_guests(
    members: Sequence[FindingDraft], errors: Sequence[StatedError], source: ErrorSource
) -> StatedError | None:
    """Return the error that explains the failed starts or backups of most guests, with that of the others or their number."""
    if source.during not in ("start", "backup"):
        return None
    failed = [(guest, error) for member, error in zip(members, errors, strict=True) for guest in member.finding.guests]
    every = {guest for guest, _ in failed}
    for error in filter(attrgetter("because"), errors):
        explained = {guest for guest, other in failed if other.because == error.because}
        if len(every) > len(explained) > len(every) / 2:
            remaining = [(guest, other) for guest, other in failed if guest not in explained]
            return _with_exception(replace(error, explained_guests=len(explained)), remaining)
    return None


def _with_exception(error: StatedError, remaining: Sequence[tuple[str, StatedError]]) -> StatedError:
    """Return an error whose explanation accounts for the guests that failed with another one."""
    other = remaining[0][1]
    has_one_reason = bool(other.because) and all(each.because == other.because for _, each in remaining)
    if not has_one_reason:
        return replace(error, because=f"{error.because} (for {error.explained_guests} of them)")
    guests = list_guests({guest for guest, _ in remaining})
    return replace(error, because=f"{error.because} or, for {guests}, because {other.because}", exception=other)


def _without_differing_nodes(errors: list[StatedError]) -> list[StatedError]:
    """Return the errors. If several nodes reported the very same one, its explanation names none of them."""
    known = errors[0].known
    is_same_everywhere = len({error.text for error in errors}) == 1 and len({error.said_by for error in errors}) > 1
    if known is None or not is_same_everywhere:
        return errors
    anywhere = (replace(error, values={**error.values, "elsewhere": ""}) for error in errors)
    return [replace(error, because=_words_of(error).fill(known.meaning.because)) for error in anywhere]


def _may_have_other_errors(backup: FindingDraft) -> bool:
    return len(backup.finding.guests) > 1 and not any(match.fields.get("same_error") for match in backup.bound.values())


def _is_stated_for_all_guests(text: str, members: Sequence[FindingDraft], errors: Sequence[StatedError]) -> bool:
    """Return whether every guest of a merged finding failed with these very words."""
    alike = (member for member, error in zip(members, errors, strict=True) if error.text == text)
    guests = {guest for member in alike for guest in member.finding.guests}
    return all(guests.issuperset(member.finding.guests) for member in members)


def _error_of(source: ErrorSource, draft: FindingDraft, values: Mapping[str, str]) -> StatedError:
    """Return the error of one occurrence, with its explanation if `errors.yaml` knows the text."""
    reason = _reason_of(source, draft)
    known = look_up_error(reason.text)
    if known is None:
        return StatedError(reason.text, said_by=reason.node)
    storages = _storage_ids(draft)
    fields = {"storage": only_name(storages), **known.fields}
    fields |= {"during": source.during, "guests": " ".join(draft.finding.guests)}
    fields["reporter"] = reason.node or "the node"
    own = next(iter(draft.bound.values())).fields
    fields.setdefault("unit", own.get("unit", "").removesuffix(".service"))
    fields.setdefault("archive", own.get("archive", ""))
    fields.setdefault("named_volume", own.get("named_volume", ""))
    own_node = "" if source.during in _BETWEEN_NODES else values["node"]
    error = StatedError(
        text=reason.text,
        known=known,
        said_by=reason.node,
        fields=fields,
        values={**values, "node": reason.node or own_node, "elsewhere": reason.node},
    )
    return replace(error, because=_words_of(error).fill(known.meaning.because))


def _storage_ids(draft: FindingDraft) -> list[str]:
    """Return those storages of a finding that are IDs in storage.cfg.

    A state whose lines name only a server, a pool or a device carries that name, and lists the actual IDs in `ids`.
    """
    ids_by_state = [match.fields["ids"].split() for match in draft.bound.values() if "ids" in match.fields]
    if not ids_by_state:
        return list(draft.finding.storages)
    return [name for name in draft.finding.storages if any(name in ids for ids in ids_by_state)]


def _reason_of(source: ErrorSource, draft: FindingDraft) -> FailureReason:
    """Return the reason in the rule's error field or, if that is vague, the one found around the cited lines."""
    wording = SentenceWords(draft.bound, {}, dated=False)
    text = unwrap_reason(wording.value(source.text) or "")
    if not is_vague(text):
        return FailureReason(text, wording.value(source.said_by) or "")
    steps = (draft.bound[name] for name in source.lines if name in draft.bound)
    around = find_reason_around(line for step in steps for line in _lines_of_failure(step))
    # The exit code of a hook script does not say why it failed, but that error still names what did.
    return FailureReason(text) if not around.text and is_specific(text) else around


def _lines_of_failure(step: FactMatch) -> Sequence[Evidence]:
    """Return the lines of a step, without that of a task that made up for a failed unit. It can have its own error."""
    was_made_up_for = step.is_about("service") and step.fields.get("closed_by") == ClosedBy.SUCCEEDED
    return step.evidence[:-1] if was_made_up_for else step.evidence


def _words_of(error: StatedError) -> SentenceWords:
    """Return the placeholder values for the texts in `errors.yaml`, which refer to their fields as the step `error`."""
    return SentenceWords({"error": FactMatch("", None, None, error.fields)}, error.values, dated=True)


def write_steps(
    templates: Sequence[RemedyTemplate],
    error: StatedError,
    wording: SentenceWords,
    fields: Mapping[str, str],
    *,
    over: bool,
) -> tuple[Remedy, ...]:
    """Return the remedies of a finding: those of its rule (`templates`) and those of its known error.

    A rule can have a generic step (`explained: false`) for errors without a remedy of their own. The remedies of the
    error replace that step and take its urgency. If the rule has no generic step, they come first. If the problem is
    `over`, remedies that apply only while it lasts are omitted.
    """
    generic = next((each for each in templates if each.explained is False), None)
    specific = write_remedies(tuple(_steps_of_error(error, generic)), _words_of(error), error.fields, over=over)
    written: list[Remedy] = [] if generic else list(specific)
    for template in templates:
        if template is generic:
            written += specific
        # `explained` limits a step to findings with (true) or without (false) a remedy for their error.
        if template.explained in (None, bool(specific)):
            written += write_remedies((template,), wording, fields, over=over)
    return tuple(written)


def _steps_of_error(error: StatedError, generic: RemedyTemplate | None) -> Iterator[RemedyTemplate]:
    """Yield the remedies of a known error, with the haste and the conditions of the generic step that they replace.

    If the rule has no generic step, they apply only while the problem lasts.
    """
    for step in error.known.meaning.fix if error.known else ():
        if generic is None:
            yield replace(step, lasting=True)
        else:
            yield replace(step, haste=generic.haste, lasting=generic.lasting, while_down=generic.while_down)


def tell_stated_error(finding: Finding, error: StatedError) -> Finding:
    """Return the finding with its error in the headline, and in the summary unless that already quotes it.

    `error.text` is the logged error, and `error.because` is its explanation. The headline omits the text if the
    explanation says all of it. Without a text, only the explanation is added and a command in the headline is
    shortened.
    """
    if error.known is not None:
        finding = replace(finding, error_kind=error.known.meaning.means)
    if not error.text:
        because = finding.headline.because or error.because
        detail = shorten_command(finding.headline.detail)
        return replace(finding, headline=replace(finding.headline, because=because, detail=detail))
    is_paraphrased = bool(error.because) and error.known is not None and error.known.is_complete
    headline = replace(
        finding.headline, because=finding.headline.because or error.because, detail="" if is_paraphrased else error.text
    )
    quote = " ".join(error.text.split()).rstrip(".! ")
    # One of the two quotes may begin with the timestamp and program of the line.
    written = " ".join(finding.summary.split())
    quote_ends = (quote[:_CHARACTERS_COMPARED], quote[-_CHARACTERS_COMPARED:])
    is_quoted = any(end in written for end in quote_ends) or repeats_error(written, quote)
    summary = finding.summary if is_quoted else f"{finding.summary} The log states: “{quote}”."
    if error.said_by and error.said_by not in headline.because:
        summary = f"{summary} The error came from {error.said_by}."
    causes = tuple(map(_without_idle_question, finding.causes))
    return replace(finding, headline=headline, summary=summary, causes=causes)


def _without_idle_question(cause: Cause) -> Cause:
    """Return a cause of a failure with a stated error. No evidence is requested for a cause that nothing suggests."""
    is_mere_guess = not cause.speaks_for and cause.cause != "unknown"
    return replace(cause, decided_by="") if is_mere_guess else cause
