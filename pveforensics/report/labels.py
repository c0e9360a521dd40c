"""Display names for the enum values of the JSON report."""

from collections.abc import Mapping

from pveforensics.case import schema
from pveforensics.model import IncidentCategory, Status
from pveforensics.report.phrases import capitalize

STATUSES = {"ongoing": "Ongoing", "recovered": "Recovered", "unknown": "Unknown", "no_failure": "No failure"}

LEADS = "Leads"
LONG_STANDING = "Long-standing"
OTHER_PROBLEMS = "Also wrong now"

TOPICS = {
    "root_cause": "Root cause",
    "recurrence": "Risk of recurrence",
    "risk": "Configuration risk",
    "changes": "Recent changes",
    "confidence": "Confidence",
    "missing_evidence": "Missing evidence",
    "scope": "Scope",
    "working": "Found working",
    "not_checked": "Not checked",
    "collect": "What to collect",
    "requested_time": "Around the requested time",
    "new_messages": "New messages",
    "latest_evidence": "Latest evidence",
    "accepted": "Accepted findings",
}

NARRATIVE_PARTS = {"contributing": "Why this became an outage", "unknown": "Still unknown"}
"""The roles of sentences that have a paragraph of their own. All others form the first paragraph."""

ROLES = {
    "root_cause": "Root cause",
    "failure": "Failure",
    "consequence": "Consequence",
    "related": "Related",
    "risk": "Risk",
    "planned": "Planned",
    "evidence_gap": "Missing evidence",
}

CLASSES = {
    "fencing": "Fencing",
    "unclean_boot": "Node resets",
    "planned_shutdown": "Planned shutdowns",
    "guest_stopped": "Stopped guests",
    "quorum_loss": "Quorum",
    "network_failure": "Network",
    "node_lost": "Node availability",
    "service_failure": "Services",
    "storage_failure": "Storage",
    "stuck_lock": "Locks",
    "replication_failure": "Replication",
    "replication_divergence": "Replica consistency",
    "ha_replication_mismatch": "HA and replication",
    "ha_failure": "HA",
    "kernel_crash": "Kernel",
    "hardware_error": "Hardware",
    "resource_exhaustion": "Resources",
    "clock_jump": "Clocks",
    "task_failure": "Tasks",
    "misconfiguration": "Configuration",
    "near_miss": "Near misses",
    "evidence_gap": "Log coverage",
    "": "General",
}

BOOT_ENDS = {
    "clean_shutdown": "Ended cleanly",
    "fencing": "Ended unexpectedly (best explanation is a watchdog reset)",
    "kernel_crash": "Ended unexpectedly (best explanation is a kernel crash)",
    "power_loss": "Ended unexpectedly (best explanation is a power loss)",
    "unclean_unknown": "No clean shutdown was detected",
    "end_of_log": "No end detected",
    "": "The end is unknown",
}

PLACEMENTS = {
    "ok": "Would start",
    "stale": "Would start with old data",
    "start_fails": "Would fail to start",
    "wrong_data": "Would start with the wrong data",
    "unknown": "Unknown",
}


def label_of(labels: Mapping[str, str], value: str) -> str:
    """Return the display name of a value. One that a later release added is spelled out in words."""
    return labels.get(value) or capitalize(value.replace("_", " "))


def status_of_incident(incident: schema.IncidentSummary) -> str:
    """Return the display name of an incident's status. A risk has no recovery that could be known or unknown."""
    if incident.category == IncidentCategory.RISK and incident.status in (Status.NO_FAILURE, Status.UNKNOWN):
        return "Risk"
    return label_of(STATUSES, incident.status)
