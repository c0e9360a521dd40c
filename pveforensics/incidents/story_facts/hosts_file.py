"""The facts about a node name that pmxcfs could not resolve."""

from pveforensics.incidents.circumstances.story_context import StoryContext, StoryFact, StoryFacts
from pveforensics.incidents.fix.conclusion import FixKind
from pveforensics.index.evidence import lines_of_rows
from pveforensics.model import Event
from pveforensics.setup.dependencies.node_name import find_changed_name, management_address

FACTS = {
    "is_name_unresolved": "pmxcfs could not resolve the name of its node.",
    "former_hostname": "The name that the node had before, if pmxcfs could not resolve a new one.",
    "other_hostname": "That new name.",
    "resolved_again": "The time at which pmxcfs resolved the name again, if the steps show only a restart.",
    "wrong_name": "The other name that /etc/hosts gives to the node's address.",
    "correct_entry": "The collected /etc/hosts has an entry for the node's name.",
    "lacks_entry": "The collected /etc/hosts has no such entry, apart from loopback addresses.",
}


def find_facts(context: StoryContext) -> StoryFacts:
    """Return what /etc/hosts says about the node, if pmxcfs failed to resolve its name."""
    cited = context.index.events_cited_by(context.finding)
    error = next((event for event in cited if event.signature == "pmxcfs.resolve_failed"), None)
    if error is None:
        return {}
    if changed := find_changed_name(context.view, error):
        return {
            "former_hostname": StoryFact(changed.former, changed.evidence),
            "other_hostname": StoryFact(changed.actual, changed.evidence),
        }
    if error.fields.get("node") != error.node:
        return {}
    return {
        "is_name_unresolved": StoryFact(evidence=error.evidence[:1]),
        "resolved_again": _find_unexplained_success(context, error),
        **_read_entries(context, error.node),
    }


def _find_unexplained_success(context: StoryContext, error: Event) -> StoryFact | None:
    """Return the first start that resolved the name after the last error. A restart alone corrects no name."""
    response = context.incident.response
    # With any other kind of fix, the steps name it or say that it was not determined.
    if response is None or response.fix.kind is not FixKind.RETURN or error.at is None:
        return None
    last_error = max(at for at, _ in context.view.dated_events(error.node, error.kind))
    for at, start in context.view.events_with(error.node, "node", error.node, "pmxcfs_started"):
        if at > error.at:
            return StoryFact(True, start.evidence[:1], at) if at > last_error else None
    return None


def _read_entries(context: StoryContext, node: str) -> StoryFacts:
    hosts = next(reversed(context.view.snapshots_of(node, "hosts")), None)
    if hosts is None or "is_cut" in hosts.fields:
        return {}
    correct = [row for row in hosts.rows if node.lower() in row["names"].lower().split()]
    _, own_address = management_address(context.view, node)
    # The node's other addresses often have names of their own, such as `pve1-corosync`.
    addresses = {row["address"] for row in correct} or {own_address}
    wrong = next((row for row in hosts.rows if row["address"] in addresses and row not in correct), None)
    return {
        "wrong_name": StoryFact(min(wrong["names"].split(), key=len), lines_of_rows(hosts, wrong)) if wrong else None,
        "correct_entry": StoryFact(bool(correct), lines_of_rows(hosts, *correct)),
        "lacks_entry": StoryFact(not correct, hosts.evidence[:1]),
    }
