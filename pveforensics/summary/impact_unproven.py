"""What the bundle shows about the guests of an incident for which no effect is logged."""

from collections.abc import Iterator, Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.incidents.failures import interrupts_web_interface, is_failure, nodes_of
from pveforensics.incidents.impact.impact_rows import are_operations
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model import FailureHarm, ImpactRow
from pveforensics.model.wording import list_guests, list_nodes

_SENTENCES = {
    "not_started": ("{} could not be started.", "{} could not be started."),
    "stopped": (
        "{} is stopped, but the logs do not show that this incident stopped it.",
        "{} are stopped, but the logs do not show that this incident stopped them.",
    ),
    "undecided": (
        "{} is stopped, but nothing shows whether it was running before.",
        "{} are stopped, but nothing shows whether they were running before.",
    ),
    "spared": ("No downtime is logged for {} in this incident.", "No downtime is logged for {} in this incident."),
    "on_storage": (
        "{} has a disk on the affected storage. Only the guest's own log would show the effect.",
        "{} have disks on the affected storage. Only the guests' own logs would show the effect.",
    ),
    "unknown": (
        "It is unknown whether this incident caused downtime for {}.",
        "It is unknown whether this incident caused downtime for {}.",
    ),
}


def describe_unproven_effects(rows: Sequence[ImpactRow]) -> Iterator[str]:
    """Yield sentences on the guests whose rows have no effect. Doubt is left for failures that can stop a guest."""
    unproven = (row for row in rows if row.effect == "unknown" and row.restart != "doubled")
    by_outcome = group_by_key((_outcome(row), row.guest) for row in unproven)
    for outcome, (singular, plural) in _SENTENCES.items():
        if named := by_outcome.get(outcome):
            yield (singular if len(named) == 1 else plural).format(list_guests(named))


def _outcome(row: ImpactRow) -> str:
    if row.undecided and row.observed == "stopped":
        return "undecided"
    return row.observed if row.observed in _SENTENCES else "unknown"


def describe_web_outage(incident: AssessedIncident) -> Iterator[str]:
    """Yield for how long the web interface was unavailable, if that is the main failure and it is over."""
    view = incident.view
    nodes = nodes_of(view.group)
    if incident.is_outage and incident.length and len(nodes) == 1 and interrupts_web_interface(view.head):
        yield f"The web interface on {nodes[0]} was unavailable for {incident.length.text}."


def describe_without_guests(incident: AssessedIncident) -> str:
    """Return the impact of an incident in which no guest is named or was down."""
    failures = list(filter(is_failure, incident.view.findings))
    if failures and are_operations(failures):
        return "No guest downtime is logged for this incident."
    are_services = {failure.class_ for failure in failures} == {"service_failure"}
    if are_services and incident.view.head.traits.harm is FailureHarm.NONE:
        return "This failure does not affect running guests."
    if incident.is_main_failure_over and failures and all(map(interrupts_web_interface, failures)):
        return "No guest downtime is logged for this incident."
    if empty_nodes := incident.nodes_without_guests:
        return f"{list_nodes(empty_nodes)} hosted no guests, and no downtime is logged for the guests of other nodes."
    if unused := " or ".join(incident.storages_without_guests):
        return f"No guest has a disk on storage {unused}. Indirect use, such as a bind mount, was not checked."
    return "The effect of this incident on guests is unknown."
