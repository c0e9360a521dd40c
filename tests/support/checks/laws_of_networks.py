"""What every report must say about a lost network, and about the data that a failover left on the old node."""


def only_proof_removes_the_step_that_saves_data(case):
    """The repair names its finding, because a brief has only the repairs of its own incident."""
    saves = [repair for repair in case.repairs if repair.stage == "data" and repair.immediate]
    for failover in (finding for finding in case.findings if finding.rule == "came-back-with-old-data"):
        recovery = failover.facts[0].first.fields
        is_away = case.at_end.guest_nodes.get(recovery["guest"]) == recovery["node_after"]
        is_unproven = recovery["overwritten"] == "possibly" or failover.end is None
        if is_away and is_unproven and not any(failover.id in repair.findings for repair in saves):
            yield f"nothing saves the data of {recovery['guest']}"


LAWS_OF_NETWORKS = (only_proof_removes_the_step_that_saves_data,)
