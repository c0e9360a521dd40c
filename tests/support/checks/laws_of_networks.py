"""What every report must say about a lost network, and about the data that a failover left on the old node."""

from pveforensics.timebase import MINUTE


def only_proof_removes_the_step_that_saves_data(case):
    """The repair names its finding, because a brief has only the repairs of its own incident."""
    saves = [repair for repair in case.repairs if repair.stage == "data" and repair.immediate]
    for failover in (finding for finding in case.findings if finding.rule == "came-back-with-old-data"):
        recovery = failover.facts[0].first.fields
        is_away = case.at_end.guest_nodes.get(recovery["guest"]) == recovery["node_after"]
        is_unproven = recovery["overwritten"] == "possibly" or failover.end is None
        if is_away and is_unproven and not any(failover.id in repair.findings for repair in saves):
            yield f"nothing saves the data of {recovery['guest']}"


def _begun_with(case, at_us):
    return [row for row in case.outages if row.start and abs(row.start_us - at_us) <= MINUTE]


def a_node_that_lost_all_its_peers_is_out(case):
    for lost in (row for row in case.outages if row.kind == "quorum" and row.start and not row.planned):
        node = lost.subject.partition(":")[2]
        own = (row for row in _begun_with(case, lost.start_us) if row.subject.endswith((f":{node}", f"@{node}")))
        kinds = {row.kind for row in own if row.incident == lost.incident}
        if {"qdevice", "storage"} <= kinds and "node" not in kinds:
            yield f"{node} lost quorum, its QDevice and a storage, but not its network"


def a_bridge_forwards_without_its_address(case):
    for path in (state for state in case.history.intervals if state.fields.get("fault") == "unaddressed"):
        for row in _begun_with(case, path.start.us):
            if row.subject.startswith(("vm:", "ct:")) and row.effect == "unreachable":
                yield f"{row.subject} is cut off by the address of {path.node}"


def a_node_without_its_main_bridge_is_out(case):
    """All recorded nodes have their address on vmbr0."""
    for event in case.events:
        is_missing = event.kind == "guest.bridge_missing" and event.program == "pve-guests"
        lacks_port = event.kind == "net.ifreload_error" and event.fields.get("port")
        if (is_missing or lacks_port) and "vmbr0" in event.fields.values():
            rows = (row for row in case.outages if row.subject == f"node:{event.node}")
            if not any(row.effect == "unreachable" for row in rows):
                yield f"{event.node} has a network without vmbr0"


LAWS_OF_NETWORKS = (
    only_proof_removes_the_step_that_saves_data,
    a_node_that_lost_all_its_peers_is_out,
    a_bridge_forwards_without_its_address,
    a_node_without_its_main_bridge_is_out,
)
