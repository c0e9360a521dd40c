"""Tells what went wrong after the first failure: it came back, or its repair broke more."""

from collections.abc import Iterator

from pveforensics.incidents.circumstances.relapses import find_nodes_down_again, find_power_off
from pveforensics.incidents.failures import lines_of
from pveforensics.incidents.log_context import LogContext
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model import join_names
from pveforensics.model.wording import list_nodes
from pveforensics.summary.clauses import as_sentence, describe, in_mid_sentence
from pveforensics.summary.stories import kinds
from pveforensics.summary.stories.statements import Statement
from pveforensics.summary.times import opening_time, sentence_time

_MOST_LISTED = 3


def tell_failure_under_repair(logs: LogContext, incident: AssessedIncident) -> Iterator[Statement]:
    """Yield the failure on which people were working when they caused the main one."""
    group = incident.view.failures_under_repair
    if group and (at := group[0].start):
        clause = in_mid_sentence(describe(group, logs), logs.nodes)
        kind = kinds.EARLIER_FAULT if incident.lasting_failures else kinds.FAILURE
        text = as_sentence(f"{opening_time(at)}, {clause}")
        yield Statement(kind, text, lines_of(group), at=at)


def tell_relapses(logs: LogContext, incident: AssessedIncident) -> Iterator[Statement]:
    """Yield when a node went down again. Its story dates only the first time, and the table joins them all."""
    later = incident.relapses
    if not later or incident.long_standing:
        return
    yield from _tell_power_off(logs, incident)
    if not incident.view.head.is_node_end:
        return
    when = join_names([sentence_time(relapse) for relapse in later[:_MOST_LISTED]], _MOST_LISTED)
    if len(later) > _MOST_LISTED:
        when = f"{len(later):,} more times, last {sentence_time(later[-1])}"
    lines = [line for row in reversed(incident.main.rows[1:]) for line in row.evidence[:1]]
    text = f"{list_nodes(find_nodes_down_again(incident))} went down again {when}."
    yield Statement(kinds.RELAPSE, text, lines, at=later[0])


def _tell_power_off(logs: LogContext, incident: AssessedIncident) -> Iterator[Statement]:
    """Yield a long shutdown between the periods of an outage. The table would suggest that all had worked meanwhile."""
    power_off = find_power_off(logs, incident)
    if power_off is None:
        return
    nodes, start, end, lines = power_off
    subject = f"{list_nodes(nodes, logs.count_nodes())} {'was' if len(nodes) == 1 else 'were'}"
    text = f"From {start.utc_words()} to {end.utc_words()}, {subject} shut down on request."
    yield Statement(kinds.RELATED_EVENT, text, lines, at=start)
