"""What the bundle shows about the guests of an incident for which no effect is logged."""

from collections.abc import Container, Iterator, Sequence

from pveforensics.grouping import group_by_key
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.failures import is_failure
from pveforensics.incidents.guests_at_end import (
    RULES_ABOUT_COPIES,
    SPARE_RUNNING_GUESTS,
    find_state_of_guest,
    is_failed_start,
)
from pveforensics.model import NODE_ENDING_CLASSES, Finding, GuestState, ImpactRow
from pveforensics.wording import list_guests, list_nodes

_CONFINED_TO_NODES = NODE_ENDING_CLASSES | {"network_failure", "quorum_loss"}

_SENTENCES = {
    "not_started": ("{} could not be started.", "{} could not be started."),
    "stopped": (
        "{} is stopped, but the logs do not show that this incident stopped it.",
        "{} are stopped, but the logs do not show that this incident stopped them.",
    ),
    "spared": ("No downtime is logged for {} in this incident.", "No downtime is logged for {} in this incident."),
    "unknown": (
        "It is unknown whether this incident caused downtime for {}.",
        "It is unknown whether this incident caused downtime for {}.",
    ),
}


def describe_unproven_effects(
    index: CaseIndex, findings: Sequence[Finding], rows: Sequence[ImpactRow]
) -> Iterator[str]:
    """Yield sentences on the guests whose rows have no effect. Doubt is left for failures that can stop a guest."""
    guests = (row.guest for row in rows if row.effect == "unknown" and row.restart != "doubled")
    failures = list(filter(is_failure, findings))
    not_started = {guest for failure in filter(is_failed_start, failures) for guest in failure.guests}
    spared = {guest for failure in failures for guest in failure.guests} if _are_operations(findings) else set()
    by_outcome = group_by_key((_outcome(index, guest, not_started, spared), guest) for guest in guests)
    for outcome, (singular, plural) in _SENTENCES.items():
        if named := by_outcome.get(outcome):
            yield (singular if len(named) == 1 else plural).format(list_guests(named))


def _outcome(index: CaseIndex, guest: str, not_started: Container[str], spared: Container[str]) -> str:
    """Return the key in `_SENTENCES` for a guest. `spared` has the guests for which only an operation failed."""
    if guest in not_started:
        return "not_started"
    if find_state_of_guest(index, guest).state is GuestState.STOPPED:
        return "stopped"
    return "spared" if guest in spared else "unknown"


def _are_operations(findings: Sequence[Finding]) -> bool:
    """Return whether nothing but tasks and jobs failed."""
    failures = filter(is_failure, findings)
    return all(failure.class_ in SPARE_RUNNING_GUESTS or failure.rule in RULES_ABOUT_COPIES for failure in failures)


def describe_without_guests(index: CaseIndex, findings: Sequence[Finding]) -> str:
    """Return the impact of an incident in which no guest is named or was down."""
    failures = list(filter(is_failure, findings))
    if failures and _are_operations(failures):
        return "No guest downtime is logged for this incident."
    nodes = {node for failure in failures for node in failure.nodes}
    if all(failure.class_ in _CONFINED_TO_NODES for failure in failures) and _had_no_guests(index, nodes, failures):
        return f"{list_nodes(nodes)} hosted no guests, and no downtime is logged for the guests of other nodes."
    return "The effect of this incident on guests is unknown."


def _had_no_guests(index: CaseIndex, nodes: set[str], failures: Sequence[Finding]) -> bool:
    """Return whether these nodes are a minority of the cluster, and every guest is known to have been elsewhere."""
    is_minority = 0 < 2 * len(nodes) < index.count_nodes()
    # Only the list of pmxcfs is known to name every guest.
    if not is_minority or "vmlist" not in index.source_kinds:
        return False
    start = min(filter(None, (failure.start for failure in failures)), default=None)
    hosts = (record.nodes_between(start, None) for record in index.guests.values() if not record.is_template)
    return all(known and known.isdisjoint(nodes) for known in hosts)
