"""Words why guests are still down: what blocks their start, or how their last start failed."""

from collections.abc import Collection, Iterator, Mapping, Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.failures import is_failed_start, lines_of, quoted_reason
from pveforensics.model import Finding
from pveforensics.model.wording import list_guests
from pveforensics.summary.clauses import in_mid_sentence, write_clause
from pveforensics.summary.quotes import quote_error
from pveforensics.summary.sentences import Sentence
from pveforensics.summary.sequence.remarks import word_reason


def choose_blockers(
    index: CaseIndex, guests: Collection[str], stated: Collection[str]
) -> Iterator[tuple[str, Finding]]:
    """Yield each guest with its first blocker that can be worded, unless a `stated` failure says why it did not start."""
    explained = {guest for failure in filter(is_failed_start, index.look_up(stated)) for guest in failure.guests}
    for state in index.case.at_end.guests:
        if state.guest in guests and state.guest not in explained:
            worded = [each for each in index.look_up(state.blockers) if each.headline.now or is_failed_start(each)]
            yield from ((state.guest, blocker) for blocker in worded[:1])


def state_blockers(index: CaseIndex, guests: Sequence[str], blockers: Mapping[str, Finding]) -> Iterator[Sentence]:
    """Yield a sentence for each reason, to follow the one that says that the `guests` are down."""
    reasons = ((_word_blocker(index, guest, blockers[guest]), guest) for guest in guests if guest in blockers)
    for predicate, blocked in group_by_key(reasons).items():
        pronoun = "It" if len(guests) == 1 else "They"
        subject = pronoun if len(blocked) == len(guests) else list_guests(blocked)
        lines = [line for guest in blocked for line in lines_of([blockers[guest]])[:1]]
        yield Sentence(f"{subject} {predicate}", further_lines=lines)


def _word_blocker(index: CaseIndex, guest: str, blocker: Finding) -> str:
    if blocker.class_ == "stuck_lock":
        return "cannot start until the lock is released"
    if not is_failed_start(blocker):
        return f"cannot start while {in_mid_sentence(write_clause([blocker], 'present', index), index.nodes)}"
    reason = word_reason([blocker]) or _word_error(index, blocker)
    unstarted = index.record_of(guest).unstarted
    if unstarted and unstarted.fields.get("at_boot") and unstarted.fields["managed"] == "no":
        return f"failed to start at boot{reason}, and Proxmox VE does not retry such a start"
    return f"failed to start{reason}"


def _word_error(index: CaseIndex, start: Finding) -> str:
    if error := quoted_reason(start):
        return f" with the error {quote_error(error)}"
    incident = index.incident_of(start.id)
    has_cause = incident is not None and any(link.effect == start.id for link in incident.links)
    return "" if has_cause else " for an unknown reason"
