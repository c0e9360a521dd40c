"""Words why something was stopped on request. The logs show a request, and never a plan."""

from pveforensics.model.actions import AUTOMATIC_ACTORS, HA, JOBS
from pveforensics.model.incidents import OutageRow

_WITHOUT_ACTOR = {
    "backup": "it was backed up in stop mode",
    "guest": "it was shut down from inside",
    "node_shutdown": "its node was shut down",
    "hibernation": "it was hibernated",
    "migration": "it was migrated",
    "reboot": "it was rebooted",
    "restore": "it was restored from a backup, which replaced its data",
    "lossy_restore": "it was restored from a backup, which discarded its newer changes",
    "rollback": "it was rolled back to a snapshot",
}
_WITH_ACTOR = {
    "hibernation": "hibernated it",
    "migration": "migrated it",
    "reboot": "rebooted it",
    "stop": "stopped it",
}


def describe_request(row: OutageRow) -> str:
    """Return a clause such as `root@pam rebooted it`, or nothing if only the request is known."""
    if row.actor == HA and row.request == "stop":
        return "HA stopped it on request"
    is_requester = row.actor and row.actor not in AUTOMATIC_ACTORS - JOBS
    if is_requester and row.request in _WITH_ACTOR:
        return f"{row.actor} {_WITH_ACTOR[row.request]}"
    return _WITHOUT_ACTOR.get(row.request, "")
