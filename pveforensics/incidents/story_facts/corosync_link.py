"""The facts about nodes that lost their corosync connection."""

from pveforensics.incidents.causes.certainty import claimed_causes
from pveforensics.incidents.circumstances.story_context import StoryContext, StoryFact, StoryFacts
from pveforensics.incidents.failures import lines_of
from pveforensics.outlook.cluster_state.network import links_of_member
from pveforensics.outlook.cluster_state.settings import corosync_settings
from pveforensics.setup.dated import setup_of

FACTS = {
    "contact_lost": "The loss of the connection, if it happened once and at a known time.",
    "only_link": "Corosync has a single link.",
    "interface": "The interface of that link, if it has the same name on all of these nodes.",
    "has_other_suspect": "A change or a cause other than the network itself may explain the loss.",
}


def find_facts(context: StoryContext) -> StoryFacts:
    """Return when the connection was lost, and on which link."""
    finding = context.finding
    happened_once = len(context.group) == 1 and not finding.intermittent
    has_other_cause = any(cause.cause != "network" for cause in claimed_causes(finding))
    return {
        "contact_lost": context.fact_of(context.group) if happened_once and finding.start else None,
        "only_link": _find_only_link(context),
        "interface": _find_interface(context),
        "has_other_suspect": has_other_cause or bool(context.incident.changes),
    }


def _find_only_link(context: StoryContext) -> StoryFact | None:
    risks = [risk for risk in context.incident.risks if risk.rule == "one-corosync-link"]
    # A risk that the user had accepted keeps its own sentence, which says so.
    if not risks or any(risk.accepted for risk in risks):
        return None
    return StoryFact(evidence=lines_of(risks), findings=risks)


def _find_interface(context: StoryContext) -> StoryFact | None:
    view, nodes = context.view, context.finding.nodes
    settings = view.remember(corosync_settings, lambda: corosync_settings(view))
    members = (member for member in setup_of(view).members(context.finding.start) if member.name in nodes)
    links = [link for member in members for link in links_of_member(view, settings, member).values()]
    names = {link.interface for link in links}
    if len(links) != len(nodes) or len(names) != 1:
        return None
    return StoryFact(names.pop(), [link.subnet_evidence for link in links if link.subnet_evidence])
