"""The status of the data that a failover left on the old node, where nothing proves whether it is still there."""

from collections.abc import Iterator, Mapping, Sequence

from pveforensics.common.grouping import group_by_key
from pveforensics.findings.matched_facts import matches_of
from pveforensics.model import Finding, SentenceBasis
from pveforensics.model.hedges import hedge
from pveforensics.model.wording import list_guests, list_nodes


def find_unproven_overwrites(findings: Sequence[Finding]) -> list[Mapping[str, str]]:
    """Return the fields of the recoveries after which replication can have run back to the old node."""
    failovers = (finding for finding in findings if finding.rule == "came-back-with-old-data")
    return [match.fields for match in matches_of(failovers, "back") if match.fields["overwritten"] == "possibly"]


def describe_unproven_overwrites(findings: Sequence[Finding]) -> Iterator[str]:
    """Yield why there is newer data, what may or has likely become of it, and how to check."""
    recoveries = find_unproven_overwrites(findings)
    for basis, alike in group_by_key((recovery["job_basis"], recovery) for recovery in recoveries).items():
        if basis != "own_disks":
            yield _describe_starts(alike, is_assumed=basis == "assumed")
    by_likelihood = group_by_key((bool(recovery["ran_back_by"]), recovery) for recovery in recoveries)
    if at_risk := by_likelihood.get(False):
        yield f"The next replication overwrites {_name_data(at_risk)}, unless one already has."
    if likely_lost := by_likelihood.get(True):
        yield f"Replication has {hedge(SentenceBasis.LIKELY)}overwritten {_name_data(likely_lost)}."
    if recoveries:
        sources = list_nodes(recovery["node_after"] for recovery in recoveries)
        yield f"To check, run `pvesr status` on {sources}."
    if likely_lost:
        targets = list_nodes(recovery["node_before"] for recovery in likely_lost)
        yield f"If it shows a sync to {targets} after the failover, the data was overwritten."


def _describe_starts(recoveries: Sequence[Mapping[str, str]], *, is_assumed: bool) -> str:
    guests = {recovery["guest"] for recovery in recoveries}
    nodes = list_nodes(recovery["node_after"] for recovery in recoveries)
    is_one = len(guests) == 1
    verb, their, replica = ("was", "its", "its replica") if is_one else ("were", "their", "their replicas")
    origin = f"a local copy of {their} disks, {hedge(SentenceBasis.LIKELY)}{replica}" if is_assumed else replica
    start = f"{list_guests(guests)} {verb} started on {nodes} from {origin}"
    return f"{start}, so any writes after the last sync are missing."


def _name_data(recoveries: Sequence[Mapping[str, str]]) -> str:
    guests = list_guests(recovery["guest"] for recovery in recoveries)
    nodes = list_nodes(recovery["node_before"] for recovery in recoveries)
    return f"the newer data of {guests} on {nodes}"
