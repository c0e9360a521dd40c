"""Short answers by topic, such as the risk of recurrence or the scope of an all-clear. An empty one is left out."""

from collections.abc import Iterator, Sequence

from pveforensics.findings.time_order import start_us
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.failures import confidence_word, is_risk
from pveforensics.incidents.incident_view import IncidentView
from pveforensics.incidents.notable import view_planned_round
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model import CONFIRMED, Course, Criticality, Finding, KeyFact, join_names
from pveforensics.model.scope import CheckedArea, CheckedScope, NetworkModel
from pveforensics.model.wording import count_words, list_guests
from pveforensics.summary.clauses import as_sentence, describe, title_of
from pveforensics.summary.failure_clause import state_failure
from pveforensics.summary.gaps import describe_deciding_evidence, describe_gaps
from pveforensics.summary.headline_parts import plain_text
from pveforensics.summary.times import TimePhrases
from pveforensics.timebase import DAY

_LONGEST_EXCERPT = 10
_MOST_BENIGN = 2
_AREAS = {
    CheckedArea.GUESTS: "the status of guests",
    CheckedArea.STORAGES: "storages",
    CheckedArea.BRIDGES: "bridges",
    CheckedArea.GATEWAY: "the gateway",
    CheckedArea.TIME_SOURCE: "the time source",
    CheckedArea.SERVICES: "services",
    CheckedArea.WEB_INTERFACE: "the login page",
    CheckedArea.PACKAGE_FILES: "package files",
}
_UNEVALUATED = {
    NetworkModel.WEB_ACCESS: "A firewall rule on {node} could not be checked, and may affect the web interface.",
    NetworkModel.FORWARDING: "A firewall rule on {node} could not be checked, and may affect the traffic of guests.",
    NetworkModel.VLANS: "A guest on {node} uses a VLAN that ends at its bridge, and so needs a router on that node.",
}
_OUT_OF_SIGHT = ("the inside of guests", "access from other networks")


def describe_recurrence(risks: Sequence[Finding], repeats: str) -> KeyFact | None:
    """Return why the failure is likely to happen again, or None if nothing indicates that."""
    reasons = [f"This kind of failure happened {repeats} in these logs."] if repeats else []
    risks = [risk for risk in risks if not risk.accepted]
    reasons += [f"{as_sentence(title_of(risk))} {risk.headline.consequence}".strip() for risk in risks[:1]]
    if not reasons:
        return None
    return KeyFact("recurrence", "High.", " ".join(reasons), tuple(risk.id for risk in risks[:1]))


def describe_later_shutdown(index: CaseIndex, lead: AssessedIncident) -> KeyFact | None:
    """Return the planned shutdowns of the last day, if the leading incident was over more than a day before them.

    A reboot by a script or by mistake looks like planned work, and may be what the bundle was collected for.
    """
    is_lead_chosen = bool(index.case.options.at) or index.case.guest_story is not None
    if is_lead_chosen or lead.ongoing or lead.end is None:
        return None
    stops = [stop for view in view_planned_round(index) for stop in view.group]
    is_much_later = bool(stops) and start_us(stops[0]) - lead.end.us > DAY
    if not is_much_later:
        return None
    times = TimePhrases(index.clock, index.start, index.end)
    statement = plain_text(state_failure(index, stops, times).sentence)
    return KeyFact("later_shutdown", as_sentence(statement), findings=tuple(stop.id for stop in stops))


def describe_configuration_risk(index: CaseIndex, view: IncidentView | None = None) -> KeyFact | None:
    """Return the worst configuration risk. Next to the incident `view`, only one that bears on it counts."""
    in_incident = {finding.id for finding in view.findings} if view else set()
    current = (risk for risk in filter(is_risk, index.case.counted_findings) if not risk.earlier)
    risks = [risk for risk in current if risk.id not in in_incident and _is_notable_risk(risk, view)]
    worst = max(risks, key=lambda each: each.criticality.rank, default=None)
    if worst is None:
        return None
    others = f" The report lists {count_words(len(risks) - 1, 'more risk')}." if len(risks) > 1 else ""
    return KeyFact("risk", as_sentence(title_of(worst)), f"{worst.headline.consequence}{others}".strip(), (worst.id,))


def _is_notable_risk(risk: Finding, view: IncidentView | None) -> bool:
    """Return whether a risk belongs on the first screen. One that has had an effect, such as a lost alert, does."""
    has_had_effect = risk.course is Course.EVENT and risk.start is not None and not risk.reading
    if view is None or has_had_effect:
        return risk.criticality.rank >= Criticality.MEDIUM.rank
    head = view.head
    is_about_same_guest = head.headline.about == "guests" and not set(head.guests).isdisjoint(risk.guests)
    is_related = is_about_same_guest or risk.class_ == head.class_
    least = Criticality.HIGH if is_related else Criticality.CATASTROPHIC
    return risk.criticality.rank >= least.rank


def _explain_benign_excerpt(index: CaseIndex) -> str:
    """Return why the messages of a short excerpt are harmless, since they are the reason why it was sent."""
    if sum(source.lines for source in index.case.sources) > _LONGEST_EXCERPT:
        return ""
    return " ".join(f"{as_sentence(message.text)} {message.why}" for message in index.case.benign[:_MOST_BENIGN])


def describe_confidence(index: CaseIndex, view: IncidentView | None) -> KeyFact:
    """Return how certain the main finding is. The root cause carries its own qualifier."""
    if view is None:
        return KeyFact("confidence", "This result covers only the files provided.", _explain_benign_excerpt(index))
    head = view.head
    # If a line states the failure, the confidence of its rule is only about what that line means.
    answer = f"{confidence_word(CONFIRMED if head.headline.logged else head.confidence).capitalize()}:"
    is_state = not index.is_from_logs(head) and head.end is None
    statement = as_sentence(describe(view.group, index, is_state=is_state))
    return KeyFact("confidence", answer, statement, (head.id,))


def describe_missing_evidence(index: CaseIndex, view: IncidentView | None, root: Finding | None) -> KeyFact | None:
    """Return what the bundle lacks: the logs of nodes, damaged files, and what would settle the cause."""
    gaps = describe_gaps(index)
    if view is not None and root is not None:
        gaps += describe_deciding_evidence(view.head, root)
    return KeyFact("missing_evidence", gaps[0], " ".join(gaps[1:])) if gaps else None


def describe_scope(scope: CheckedScope) -> Iterator[KeyFact]:
    """Yield the key facts `working` and `not_checked`: what was found working, and what could not be checked."""
    if scope.working:
        count = scope.running_guests
        guests = "the guest that should be running" if count == 1 else f"all {count} guests that should be running"
        names = [guests if area is CheckedArea.GUESTS else _AREAS[area] for area in scope.working]
        yield KeyFact("working", _as_list(names))
    if len(scope.unchecked) == len(CheckedArea):
        yield KeyFact("not_checked", "The current state of storages, the network and services.")
    elif scope.working or scope.unchecked:
        unchecked = _as_list([*(_AREAS[area] for area in scope.unchecked), *_OUT_OF_SIGHT])
        obstacles = (scope.firewall, scope.closed_ssh, scope.link_loss, scope.quiet_uplink, *scope.unevaluated[:1])
        lines = tuple(line for obstacle in obstacles if obstacle for line in obstacle.evidence)
        yield KeyFact("not_checked", unchecked, " ".join(_possible_obstacles(scope)), evidence=lines)


def _as_list(names: list[str]) -> str:
    text = join_names(names, None)
    return f"{text[0].upper()}{text[1:]}."


def _possible_obstacles(scope: CheckedScope) -> Iterator[str]:
    """Yield what is common on healthy nodes, but can explain a complaint of which the node shows nothing."""
    if guests := scope.guests_with_edited_firewall:
        yield f"It is unknown whether a firewall change on the last day blocked any clients of {list_guests(guests)}."
    if limit := scope.firewall:
        yield f"The firewall of {limit.node} admits the web interface only from {join_names(limit.networks, 4)}."
    if closed := scope.closed_ssh:
        yield f"On {closed.node}, {closed.program} blocks SSH from {closed.clients}."
    for setting in scope.unevaluated[:1]:
        yield _UNEVALUATED[setting.model].format(node=setting.node)
    if loss := scope.link_loss:
        times = "once" if loss.count == 1 else f"{loss.count} times"
        yield f"NIC {loss.nic} on {loss.node} has lost and regained its link {times} since the boot. No log shows when."
    if quiet := scope.quiet_uplink:
        yield f"Nothing shows recent traffic between {quiet.node} and the network of its gateway {quiet.gateway}."
    if scope.modified_files:
        names = [path.rpartition("/")[2] for path in scope.modified_files]
        yield f"Package files were modified or removed ({join_names(names, 3)}), with no known effect."
