"""Relates a loss of a link that only the counter of its NIC shows to a loss of the cluster network."""

from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model.scope import UnloggedLinkLoss

_RULES_WITHOUT_CAUSE = ("one-end-unknown", "node-cut-off")


def find_suspect_link(index: CaseIndex, incident: AssessedIncident) -> UnloggedLinkLoss | None:
    """Return the NIC to check first. Its counter has no time, so it proves nothing, and it begins with the boot."""
    loss = index.case.history.scope.link_loss
    failure = incident.cause.finding
    is_unexplained = failure.rule in _RULES_WITHOUT_CAUSE and incident.trigger is None
    if loss is None or not is_unexplained or loss.node not in failure.nodes:
        return None
    boots = (boot.start for boot in index.nodes[loss.node].boots[-1:] if boot.start)
    has_ended_in_last_boot = failure.end is not None and all(booted < (failure.start or booted) for booted in boots)
    return loss if has_ended_in_last_boot else None
