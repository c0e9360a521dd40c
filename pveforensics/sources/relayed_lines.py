"""Keeps what another node answered from being read as the state of the node that logged the answer."""

from msgspec.structs import replace

from pveforensics.rulepack.reasons import is_relayed
from pveforensics.sources.readings import ScannedLog

_OF_OPERATION = ("replication.", "migration.", "task.", "backup.")
"""These kinds describe the operation, which belongs to the node that runs it, whichever end reported the error."""


def without_relayed_states(scan: ScannedLog) -> ScannedLog:
    """Return a log without the messages about another node. The failed operation still quotes them as its reason."""
    own = tuple(
        record for record in scan.records if record.kind.startswith(_OF_OPERATION) or not is_relayed(record.text)
    )
    return scan if len(own) == len(scan.records) else replace(scan, records=own)
