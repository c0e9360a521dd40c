"""Words the rows for changes of state. A clause has no time."""

from pveforensics.incidents.failures import failure_time
from pveforensics.incidents.log_context import LogContext
from pveforensics.incidents.sequence.entries import Edge, Entry, Milestones
from pveforensics.model import join_names
from pveforensics.model.wording import list_guests, list_nodes, start_with_nodes
from pveforensics.summary.clauses import describe, describe_working_again, write_clause
from pveforensics.summary.sequence.remarks import describe_with_doubt, word_reason
from pveforensics.summary.times import word_spread
from pveforensics.timebase import SECOND, Meaning

_MOST_NAMES = 4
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
    """Return the sentence for the timeline of the chart, and for the note on its line in a log excerpt."""
    return f"{word_state_clause(logs, entry)}{_qualify_time(entry)}.{_word_recurrence(entry)}"


def word_state_row(logs: LogContext, entry: Entry) -> str:
    """Return the sentence for the list, in which the first occurrence of a failure has its reason."""
    clause = describe_with_doubt(entry.findings, logs) if entry.edge is Edge.START else word_state_clause(logs, entry)
    reason = word_reason(entry.findings) if entry.details else ""
    return f"{clause}{_qualify_time(entry)}{reason}.{_word_recurrence(entry)}"


def word_boot(logs: LogContext, boot: Entry) -> str:
    """Return the sentence on a boot and what it brought, such as `pve1 booted and started 5 guests within 31 s`."""
    verbs = ["booted"]
    if any(not part.guests for part in boot.after_boot):
        verbs.append("rejoined the cluster")
    if boot.guests:
        verbs.append(f"started {list_guests(set(boot.guests), _MOST_NAMES)}")
    times = (at for part in boot.after_boot for at in (part.at, *(action.at for action in part.actions)))
    seconds = max(times).us // SECOND - boot.at.us // SECOND
    nodes = list_nodes(boot.nodes, logs.count_nodes(boot.at))
    return start_with_nodes(f"{nodes} {join_names(verbs, None)} within {max(seconds, 1)} s.")


def _word_recurrence(entry: Entry) -> str:
    """Return the sentence on the repeats that a row counts, after a space, or nothing."""
    if entry.last is None:
        return ""
    return f" This recurred {entry.count - 1:,} times, most recently at {entry.last.utc_words()}."


def _is_collected_state(entry: Entry) -> bool:
    return entry.edge is Edge.START and entry.at.meaning is Meaning.OUTPUT


def _qualify_time(entry: Entry) -> str:
    """Return the words for a time that holds only for the first of the things in a row, or for its last message."""
    if isinstance(entry.source, Milestones):
        return word_spread(each.at for each in entry.source.reached)
    if entry.edge is Edge.LAST_MESSAGE:
        return " (last logged occurrence)"
    if entry.edge is Edge.START and entry.findings[0].staggered and not _is_collected_state(entry):
        return " (not all at once)"
    if entry.edge is Edge.SHOWN_WORKING or entry.at.meaning is not Meaning.ITSELF:
        return ""
    times = (each.end if entry.edge is Edge.RECOVERY else failure_time(each) for each in entry.findings)
    return word_spread(filter(None, times))
