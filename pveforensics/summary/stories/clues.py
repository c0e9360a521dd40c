"""Tells the facts that narrow down why something failed or stayed down, where no line states that."""

from collections.abc import Iterable, Iterator

from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.circumstances.storage_clues import FullStorage, UnaffectedClients
from pveforensics.incidents.failures import is_orderly_shutdown, lines_of, quoted_reason
from pveforensics.incidents.notable import find_guest_stops_of_round
from pveforensics.incidents.record import AssessedIncident
from pveforensics.metrics.samples import Quantity
from pveforensics.model import cite_sample
from pveforensics.model.wording import list_guests, list_nodes
from pveforensics.summary.stories import kinds
from pveforensics.summary.stories.statements import Statement, state_event
from pveforensics.timebase import Meaning


def tell_failed_hook(incident: AssessedIncident) -> Iterator[Statement]:
    """Yield in which hook the start of a container failed."""
    root = incident.cause.finding
    hooks = {match.first.fields.get("hook", "") for match in root.facts}
    if incident.cause.reason or len(hooks) != 1 or not quoted_reason(root):
        return
    if hook := hooks.pop():
        yield Statement(kinds.FAILED_HOOK, f"This error came from a {hook} hook of the container.", lines_of([root]))


def tell_full_storages(storages: Iterable[FullStorage]) -> Iterator[Statement]:
    """Yield that the storage of a guest had filled up when the guest failed without an error of its own."""
    for storage, sample, guest in storages:
        remark = f", which held a disk of {list_guests([guest])}," if guest else ""
        clause = f"Storage {storage.name} on {storage.node}{remark} had filled up"
        lines = [cite_sample(sample, Quantity.DISK_USED)]
        yield state_event(kinds.FULL_STORAGE, sample.at.meant_as(Meaning.DETECTED), clause, lines, ())


def tell_unaffected_clients(clients: UnaffectedClients | None) -> Iterator[Statement]:
    """Yield which other nodes kept using a storage that one node could not reach, and the test that follows from it."""
    if clients is None:
        return
    name, node, peers, samples = clients
    lines = [cite_sample(sample, Quantity.DISK_USED) for sample in samples]
    text = f"{list_nodes(peers)} also had storage {name} active, and logged no storage error during the outage."
    yield Statement(kinds.UNAFFECTED_PEERS, text, lines)
    test = f"To determine the cause, check the network path from {node} to the storage server, and whether the server blocked {node}."
    yield Statement(kinds.NEXT_TEST, test)


def tell_left_out(index: CaseIndex, incident: AssessedIncident) -> Iterator[Statement]:
    """Yield which guests needed a manual start after a boot, unless that is the main failure."""
    is_reboot = is_orderly_shutdown(incident.view.head)
    stops = find_guest_stops_of_round(index, incident.view.group) if is_reboot else incident.guests
    late = [down for down in stops if "left_out" in down.interval.fields]
    guests = {down.guest for down in late}.difference(incident.view.head.guests)
    if not guests:
        return
    text = f"{list_guests(guests)} had to be started manually, because “Start at boot” was not enabled."
    lines = [line for down in late if down.guest in guests for line in down.interval.evidence[-1:]]
    yield Statement(kinds.STAYED_DOWN, text, lines, "started manually")
