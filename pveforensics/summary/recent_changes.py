"""What was changed in the week before an incident: packages, kernels, configuration and administrative tasks."""

from pveforensics.findings.sentences import UNKNOWN_NODE
from pveforensics.history.configuration.changes import COROSYNC_RELOADED
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model import Change, KeyFact
from pveforensics.summary.clauses import as_sentence
from pveforensics.timebase import DAY, HOUR, MINUTE, Instant
from pveforensics.wording import count_words, date_words, list_nodes

_LOOK_BACK_US = 7 * DAY

_NOT_CHANGES = ("login", "routine")
_TOPIC_RANKS = {"cluster": 0, "kernel": 1, "bulk": 4}
_KIND_RANKS = {"kernel": 1, "config": 2, "package": 2, "task": 3}


def describe_recent_changes(
    index: CaseIndex, before: Instant | None, incident: AssessedIncident | None = None
) -> KeyFact | None:
    """Return the most relevant change up to a moment and the number of the others, or None if the bundle cannot tell."""
    changes = [each for each in index.case.history.changes if not {each.kind, each.topic} & set(_NOT_CHANGES)]
    if before is None:
        return None
    period = _describe_period(index, before, incident)
    recent = [(each.at, each) for each in changes if each.at and 0 <= before.us - each.at.us <= _LOOK_BACK_US]
    if not recent:
        return _no_change(index, period)
    relevant = [(at, change) for at, change in recent if _can_bear_on(incident, change)]
    relevant = [(at, change) for at, change in relevant if not _follows_other_change(at, change, recent)]
    return _most_relevant(index, relevant, period) if relevant else None


def _describe_period(index: CaseIndex, before: Instant, incident: AssessedIncident | None) -> str:
    """Return the week that was searched. It ends with the first fault, which can be days before the outage."""
    if incident is None:
        return "the last week of the logs"
    if incident.at is not None and incident.at.us - before.us >= DAY:
        return f"the week before the first fault on {date_words(before, index.clock)}"
    return "the week before the incident"


def _can_bear_on(incident: AssessedIncident | None, change: Change) -> bool:
    """Return whether a change concerns a node or the cluster, or else a guest that the incident affected."""
    if incident is None or not change.guest:
        return True
    is_named = any(change.guest in finding.guests for finding in incident.view.problems)
    return is_named or any(change.guest == row.guest for row in incident.impact)


def _follows_other_change(at: Instant, change: Change, recent: list[tuple[Instant, Change]]) -> bool:
    """Return whether corosync merely reloaded its configuration after another logged change to the cluster."""
    if change.what != COROSYNC_RELOADED:
        return False
    others = (moment for moment, other in recent if other.topic == "cluster" and other.what != COROSYNC_RELOADED)
    return any(abs(at.us - moment.us) <= MINUTE for moment in others)


def _most_relevant(index: CaseIndex, recent: list[tuple[Instant, Change]], period: str) -> KeyFact:
    """Return the key fact for the change with the best rank (the latest among equals), and count the others."""
    at, change = min(recent, key=lambda pair: (_rank(pair[1]), -pair[0].us))
    # The same change on several nodes is one change.
    same = [each for moment, each in recent if each.what == change.what and abs(moment.us - at.us) <= HOUR]
    nodes = list_nodes((each.node for each in same if each.node not in ("", UNKNOWN_NODE)), index.count_nodes())
    first = min(each.at or at for each in same)
    where = f" on {nodes}" if nodes else ""
    detail = f"This was logged{where}{', first' if len(same) > 1 else ''} at {first.utc_words()}."
    if others := len({other.what for _, other in recent if other not in same}):
        detail += f" The logs show at least {count_words(others, 'more change')} in {period}."
    return KeyFact("changes", as_sentence(change.what), detail, evidence=change.evidence[:1])


def _rank(change: Change) -> int:
    """Return how relevant a change is: 0 for what the whole cluster depends on, 4 for a count of other packages."""
    return _TOPIC_RANKS.get(change.topic, _KIND_RANKS.get(change.kind, 2))


def _no_change(index: CaseIndex, period: str) -> KeyFact | None:
    """Return `None found` if the bundle has both package and task logs. Without them, silence proves nothing."""
    joined_kinds = " ".join(index.source_kinds)
    has_package_log = "apt" in joined_kinds or "dpkg" in joined_kinds
    if not has_package_log or "task" not in joined_kinds:
        return None
    return KeyFact("changes", "None found.", f"No change in {period} was detected in the package and task logs.")
