"""The scope of an all-clear: what was found working, and what could not be checked."""

from collections.abc import Iterator

from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.status import is_anything_checked
from pveforensics.model import KeyFact, join_names
from pveforensics.model.scope import CheckedArea, CheckedScope, NetworkModel

_NAMES = {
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


def describe_scope(scope: CheckedScope) -> Iterator[KeyFact]:
    """Yield the key facts `working` and `not_checked`."""
    if scope.working:
        count = scope.running_guests
        guests = "the guest that should be running" if count == 1 else f"all {count} guests that should be running"
        names = [guests if area is CheckedArea.GUESTS else _NAMES[area] for area in scope.working]
        yield KeyFact("working", _as_list(names))
    if len(scope.unchecked) == len(CheckedArea):
        yield KeyFact("not_checked", "The current state of guests, storages, network and services.")
    elif scope.working or scope.unchecked:
        unchecked = _as_list([*(_NAMES[area] for area in scope.unchecked), *_OUT_OF_SIGHT])
        obstacles = (scope.firewall, scope.closed_ssh, scope.link_loss, *scope.unevaluated[:1])
        lines = tuple(line for obstacle in obstacles if obstacle for line in obstacle.evidence)
        yield KeyFact("not_checked", unchecked, " ".join(_possible_obstacles(scope)), evidence=lines)


def describe_needed_collection(index: CaseIndex) -> KeyFact | None:
    """Return what to collect if no check of logs or state could run."""
    if is_anything_checked(index):
        return None
    how = "`pveforensics analyze --ssh root@NODE` collects and analyzes both."
    return KeyFact("collect", "The system journal and the current state of each node.", how)


def _as_list(names: list[str]) -> str:
    text = join_names(names, None)
    return f"{text[0].upper()}{text[1:]}."


def _possible_obstacles(scope: CheckedScope) -> Iterator[str]:
    """Yield what is common on healthy nodes, but can explain a complaint of which the node shows nothing."""
    if limit := scope.firewall:
        yield f"The firewall of {limit.node} admits the web interface only from {join_names(limit.networks, 4)}."
    if closed := scope.closed_ssh:
        yield f"On {closed.node}, {closed.program} blocks SSH from {closed.clients}."
    for setting in scope.unevaluated[:1]:
        yield _UNEVALUATED[setting.model].format(node=setting.node)
    if loss := scope.link_loss:
        times = "once" if loss.count == 1 else f"{loss.count} times"
        yield f"NIC {loss.nic} on {loss.node} has lost and regained its link {times} since the boot. No log shows when."
    if scope.modified_files:
        names = [path.rpartition("/")[2] for path in scope.modified_files]
        yield f"Package files were modified or removed ({join_names(names, 3)}), with no known effect."
