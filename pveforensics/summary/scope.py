"""The scope of a report without a failure: what was checked, and what the bundle lacks."""

from collections.abc import Iterator

from pveforensics.incidents.case_index import CaseIndex
from pveforensics.model import KeyFact, Status, join_names
from pveforensics.model.scope import CheckedArea, CheckedScope, NetworkModel
from pveforensics.model.wording import list_guests
from pveforensics.summary.clauses import as_sentence
from pveforensics.summary.gaps import describe_gaps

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


def describe_scope(index: CaseIndex, status: Status) -> Iterator[KeyFact]:
    """Yield the key facts of a report that no new failure leads."""
    if status is Status.NO_FAILURE and index.case.guest_story is None:
        yield from _describe_checks(index.case.history.scope)
    yield from filter(None, (_explain_benign_excerpt(index), _describe_missing_evidence(index)))


def _explain_benign_excerpt(index: CaseIndex) -> KeyFact | None:
    """Return why the messages of a short excerpt are harmless, since they are the reason why it was sent."""
    messages = index.case.benign[:_MOST_BENIGN]
    if not messages or sum(source.lines for source in index.case.sources) > _LONGEST_EXCERPT:
        return None
    return KeyFact("benign", " ".join(f"{as_sentence(message.text)} {message.why}" for message in messages))


def _describe_missing_evidence(index: CaseIndex) -> KeyFact | None:
    """Return what the bundle lacks, such as the logs of nodes or the rest of a damaged file."""
    gaps = describe_gaps(index)
    return KeyFact("missing_evidence", gaps[0], " ".join(gaps[1:])) if gaps else None


def _describe_checks(scope: CheckedScope) -> Iterator[KeyFact]:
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
