"""The last good backup of each guest."""

import enum

from msgspec import Struct

from pveforensics.model.evidence import Evidence
from pveforensics.timebase import Instant


class BackupState(enum.StrEnum):
    """Why a guest has no backup, or no newer one. The worst comes first."""

    FAILED = "failed"
    ABORTED = "aborted"
    NOT_RUN = "not_run"
    JOB_DISABLED = "job_disabled"
    NO_JOB = "no_job"
    NO_LOGS = "no_logs"
    """The bundle has no log of the guest's node."""
    NOT_LOGGED = "not_logged"
    """The logs show no attempt, but may not reach back far enough."""
    SUCCEEDED = "succeeded"


class GuestBackup(Struct, frozen=True):
    """The last good backup of a guest at the end of the logs. `at` is its start, or None if none is known."""

    guest: str
    name: str
    state: BackupState
    at: Instant | None = None
    storage: str = ""
    evidence: tuple[Evidence, ...] = ()
