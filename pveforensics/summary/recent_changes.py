"""Words the changes that are candidate causes of an incident."""

from collections.abc import Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.findings.sentences import UNKNOWN_NODE
from pveforensics.incidents.candidate_changes import CandidateChange
from pveforensics.incidents.log_context import LogContext
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model import KeyFact
from pveforensics.model.wording import list_nodes
from pveforensics.summary.clauses import as_sentence, describe, in_mid_sentence

_MOST_SHOWN = 3


def describe_recent_changes(logs: LogContext, incident: AssessedIncident) -> KeyFact | None:
    """Return the newest candidate causes among the changes, or None if no change touches what failed."""
    shown = _group_equal(incident.changes)[:_MOST_SHOWN]
    if not shown:
        return None
    newest, *earlier = (_describe_change(logs, equal) for equal in shown)
    detail = _describe_relevance(logs, shown[0][0])
    if earlier:
        detail += f" Before that, {', and '.join(earlier)}."
    evidence = tuple(line for equal in shown for line in equal[0].change.evidence[:1])
    return KeyFact("changes", as_sentence(newest), detail, evidence=evidence)


def _describe_relevance(logs: LogContext, candidate: CandidateChange) -> str:
    """Name the failure that a change may explain, which need not be the one that followed it most closely."""
    clause = in_mid_sentence(describe([candidate.failure], logs.count_nodes()), logs.nodes)
    return f"This change is a candidate cause of a later failure: {clause}."


def name_candidate_cause(logs: LogContext, incident: AssessedIncident) -> str:
    """Return a sentence on the newest change that touches the first fault, or an empty string."""
    touching = [candidate for candidate in incident.changes if candidate.failure.id == incident.cause.finding.id]
    if not touching:
        return ""
    return f"A candidate cause is that {_describe_change(logs, _group_equal(touching)[0])}."


def _group_equal(candidates: Sequence[CandidateChange]) -> list[list[CandidateChange]]:
    """Group the candidates in their order. The same change by the same actor on several nodes is one change."""
    keyed = (((candidate.change.what, candidate.change.actor), candidate) for candidate in candidates)
    return list(group_by_key(keyed).values())


def _describe_change(logs: LogContext, equal: Sequence[CandidateChange]) -> str:
    """Return a clause with the actor, the nodes and the latest time of a change."""
    at, change, _ = equal[0]
    names = {candidate.change.node for candidate in equal} - {"", UNKNOWN_NODE}
    # The text of a command begins with its user.
    who = f" by {change.actor}" if change.actor and change.kind == "task" else ""
    where = f" on {list_nodes(names, logs.count_nodes())}" if names else ""
    when = ", most recently at" if at.seconds_since(equal[-1].at) > 1 else " at"
    return f"{change.what}{who}{where}{when} {at.utc_words()}"
