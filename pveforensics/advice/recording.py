"""The measure for an outage whose cause the recorder would have shown."""

from collections.abc import Sequence

from pveforensics.incidents.failures import is_only_observed
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model import AdvisedStep, Finding, History, Remedy

_TURN_ON = Remedy(
    "Turn on the recorder of the pveforensics package on every node. It logs link states, packet loss and firewall "
    "changes, so that the next report can name the cause.",
    "later",
    command="systemctl enable --now pveforensics-recorder",
)


def advise_on_recorder(lead: AssessedIncident | None, history: History) -> list[AdvisedStep]:
    """Return the step that turns the recorder on, if all that is known about an outage is that contact was lost."""
    if lead is None or not lead.is_outage or lead.trigger or lead.correction:
        return []
    root = lead.cause.finding
    if root.headline.because or not _is_bare_loss(root):
        return []
    is_running = any(state.qualified_state == "recorded.running" for state in history.intervals)
    return [] if is_running else [AdvisedStep(_TURN_ON, "later", (root.id,))]


def is_recorder_step(step: AdvisedStep) -> bool:
    """Return whether a step turns the recorder on. That helps with the next report, and not with this outage."""
    return step.remedy.command == _TURN_ON.command


def without_lone_recorder(steps: Sequence[AdvisedStep], lead: AssessedIncident) -> Sequence[AdvisedStep]:
    """Return the steps without that for the recorder, if it would be the only one that the report shows."""
    findings = {finding.id for finding in lead.view.findings}
    others = [step for step in steps if not is_recorder_step(step)]
    return steps if any(not findings.isdisjoint(step.findings) for step in others) else others


def _is_bare_loss(root: Finding) -> bool:
    """Return whether a finding shows only that an uplink, a share or the other nodes stopped responding."""
    if not root.facts:
        return False
    loss = root.facts[0].first
    if is_only_observed(root):
        return loss.fields["aspect"] == "reachable" and loss.fields["basis"] == "inferred"
    if loss.is_about("storage"):
        return loss.fields.get("kind") in ("nfs", "cifs") and not loss.fields.get("how")
    is_corosync_trouble = "shape" in loss.fields
    return is_corosync_trouble and not loss.fields.get("nic_fault") and bool(root.causes)
