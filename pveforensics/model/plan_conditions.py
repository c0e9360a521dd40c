"""The vocabulary in which the steps of a repair declare what they need and what they change."""

import enum
from typing import NamedTuple


class ConditionKind(enum.StrEnum):
    """Something that holds in a healthy cluster."""

    # There is no subject.
    HA_MASTER = "ha_master"
    # The subject is a node.
    ONLINE = "online"
    QUORUM = "quorum"
    SCHEDULER = "scheduler"
    SAFE_TO_REJOIN = "safe_to_rejoin"
    # The subject is a replication job.
    JOB_ENABLED = "job_enabled"
    # The subject is a VMID. That of `failback` can also be an HA group.
    HA_READY = "ha_ready"
    HA_ACTIVE = "ha_active"
    FAILBACK = "failback"
    UNLOCKED = "unlocked"
    RUNNING = "running"
    # The subject is a VMID, a job or a dataset.
    DATA_SAVED = "data_saved"


class PlanCondition(NamedTuple):
    """A statement such as `unlocked 100`. A change without a subject applies to all subjects."""

    kind: ConditionKind
    subject: str = ""
    holds: bool = True

    @classmethod
    def parse(cls, text: str) -> "PlanCondition":
        """Read `[not] KIND [SUBJECT]`. Raises ValueError if the kind is not in the vocabulary."""
        kind, _, subject = text.removeprefix("not ").partition(" ")
        return cls(ConditionKind(kind), subject, holds=not text.startswith("not "))
