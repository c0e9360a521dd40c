"""The one order in which findings are preferred where a sentence has room for only one of them."""

from typing import NamedTuple

from pveforensics.incidents.failures import is_failure
from pveforensics.model import Finding

_CLASSES_BY_HARM = (
    "task_failure",
    "clock_jump",
    "stuck_lock",
    "network_failure",
    "service_failure",
    "replication_failure",
    "quorum_loss",
    "hardware_error",
    "ha_replication_mismatch",
    "storage_failure",
    "resource_exhaustion",
    "replication_divergence",
    "ha_failure",
    "node_lost",
    "kernel_crash",
    "unclean_boot",
    "fencing",
)
"""The most harmful class comes last."""
_HARM = {class_: position for position, class_ in enumerate(_CLASSES_BY_HARM)}


class Seriousness(NamedTuple):
    """The sort key of a finding. A later field only breaks the ties of the earlier ones, and the highest key wins."""

    is_failure: bool
    severity: int
    precedence: int
    """The `weight` in the headline of its rule, which puts a specific finding before a general one."""
    has_start: bool
    """Whether it says when it began, which a reading in command output does not."""
    harm: int
    is_open: bool


def seriousness_of(finding: Finding) -> Seriousness:
    """Return the sort key of a finding."""
    return Seriousness(
        is_failure=is_failure(finding),
        severity=finding.criticality.rank,
        precedence=finding.headline.weight,
        has_start=finding.start is not None,
        harm=_HARM.get(finding.class_, 0),
        is_open=finding.start is not None and finding.end is None and finding.recovered_by is None,
    )


def is_more_harmful(one: Finding, other: Finding) -> bool:
    """Return whether a finding is more severe than another, or as severe and precedes it by its rule or its class."""
    own, others = seriousness_of(one), seriousness_of(other)
    return (own.severity, own.precedence, own.harm) > (others.severity, others.precedence, others.harm)
