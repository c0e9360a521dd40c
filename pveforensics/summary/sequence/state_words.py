"""Words the rows for changes of state. A clause has no time, and a row adds the words that qualify its own."""

from collections.abc import Iterable

from pveforensics.incidents.failures import failure_time
from pveforensics.incidents.log_context import LogContext
from pveforensics.incidents.sequence.entries import Edge, Entry, Milestones
from pveforensics.model.wording import list_guests, list_nodes, start_with_nodes
from pveforensics.summary.clauses import describe, describe_working_again, write_clause
from pveforensics.summary.times import timeline_time
from pveforensics.timebase import MINUTE, SECOND, Instant, Meaning

_LOSSES = {Edge.DROPOUT: "dropped out of the cluster", Edge.LOSS: "lost contact with the HA manager"}


def word_state_clause(logs: LogContext, entry: Entry) -> str:
    """Return what happened, such as `pve2 lost quorum`."""
    if isinstance(entry.source, Milestones):
        names = list_guests(entry.guests) if entry.guests else list_nodes(entry.nodes, logs.count_nodes(entry.at))
        singular, plural = entry.source.reached[0].sentences
        return start_with_nodes((plural if len(entry.guests or entry.nodes) > 1 else singular).replace("{}", names))
    group = entry.findings
    if entry.edge in (Edge.RECOVERY, Edge.SHOWN_WORKING):
        return write_clause(group, "recovered", logs) or describe_working_again(group)
    if entry.edge in (Edge.START, Edge.LAST_MESSAGE):
        return describe(group, logs, is_state=_is_collected_state(entry))
    names = list_nodes(entry.nodes, logs.count_nodes(entry.at)) or "The node"
    return start_with_nodes(f"{names} {_LOSSES.get(entry.edge or Edge.LOSS, 'had been lost')}")


def word_state(logs: LogContext, entry: Entry) -> str:
    """Return the clause with whatever qualifies its time, and with its repeats."""
    return f"{word_state_clause(logs, entry)}{_qualify_time(entry)}.{word_recurrence(entry)}"


def word_recurrence(entry: Entry) -> str:
    """Return the sentence on the repeats that a row counts, after a space, or nothing."""
    if entry.last is None:
        return ""
    return f" This recurred {entry.count - 1:,} times, most recently at {entry.last.utc_words()}."


def _is_collected_state(entry: Entry) -> bool:
    return entry.edge is Edge.START and entry.at.meaning is Meaning.OUTPUT


def _qualify_time(entry: Entry) -> str:
    if isinstance(entry.source, Milestones):
        return _word_spread(each.at for each in entry.source.reached)
    group, qualifier = entry.findings, timeline_time(entry.at)
    if entry.edge is Edge.LAST_MESSAGE:
        return " (last logged occurrence)"
    if _is_collected_state(entry):
        return ""
    if entry.edge is Edge.START and group[0].staggered:
        return f", the first of them{qualifier or ' at about this time'}"
    if entry.edge in _LOSSES:
        qualifier = ""
    is_end = entry.edge in (Edge.RECOVERY, Edge.SHOWN_WORKING)
    times = (each.end if is_end else failure_time(each) for each in group)
    return qualifier or ("" if entry.edge is Edge.SHOWN_WORKING else _word_spread(filter(None, times)))


def _word_spread(times: Iterable[Instant]) -> str:
    """Return ` (within 3 s)` for a row that joins events from different seconds, or else when the last one came."""
    ordered = sorted(times)
    spread = ordered[-1].us // SECOND - ordered[0].us // SECOND if ordered else 0
    if spread * SECOND >= MINUTE:
        return f", the last at {ordered[-1].utc_words()}"
    return f" (within {spread + 1} s)" if spread else ""
