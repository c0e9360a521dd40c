"""The facts that every story can use."""

from collections.abc import Sequence

from pveforensics.incidents.causes.certainty import claimed_causes, doubt_about
from pveforensics.incidents.circumstances.story_context import StoryContext, StoryFact, StoryFacts
from pveforensics.incidents.failures import nodes_of
from pveforensics.incidents.milestones import Milestone
from pveforensics.model.wording import sort_names
from pveforensics.summary.clauses import describe, in_mid_sentence
from pveforensics.summary.quotes import quote_error
from pveforensics.summary.stories.general import describe_end, describe_reason, time_of_last
from pveforensics.summary.triggers import told_trigger

FACTS = {
    "failure": "The clause of the rule, with the time of the failure.",
    "rule": "The ID of the rule.",
    "nodes": "The nodes of the failure.",
    "guests": "The guests that the findings name, with their names.",
    "storages": "The storages that the findings name.",
    "devices": "The devices that the findings name.",
    "because": "The reason that the lines state, as a clause.",
    "reason": "The words that join the failure to its cause, such as `, likely because ...`.",
    "error": "The error message in quotation marks.",
    "cause": "The ID of the leading cause, if it is at least possible.",
    "is_main": "It is the main failure of the incident.",
    "is_first": "No other finding led to it.",
    "has_trigger": "The narrative begins with the action that set off the first fault.",
    "is_later_fault": "It is a second fault that kept a node from returning to service.",
    "is_ongoing": "It persists at the end of the logs.",
    "is_doubtful": "The finding is not certain enough to be stated as a fact.",
    "booted": "The time at which all of its nodes had booted again.",
    "rejoined": "The time at which all of its nodes were members again.",
    "recovered": "The time at which it was over.",
}


def find_facts(context: StoryContext) -> StoryFacts:
    """Return the facts that any group of findings has."""
    index, incident, group, finding = context.index, context.incident, context.group, context.finding
    detail = finding.headline.detail
    return {
        "failure": context.fact_of(group, in_mid_sentence(describe(group, index), index.nodes)),
        "rule": finding.rule,
        "nodes": context.name_nodes(nodes_of(group)),
        "guests": context.name_guests(guest for member in group for guest in member.guests),
        "storages": sort_names(storage for member in group for storage in member.storages),
        "devices": sort_names(device for member in group for device in member.devices),
        "because": finding.headline.because,
        "reason": describe_reason(incident, group),
        "error": quote_error(detail) if detail else None,
        "cause": next((cause.cause for cause in claimed_causes(finding)), None),
        "is_main": incident.view.head in group,
        "is_first": incident.cause.finding in group,
        "has_trigger": told_trigger(incident) is not None,
        "is_later_fault": incident.later_fault in group,
        "is_ongoing": any(member.id in index.ongoing for member in group),
        "is_doubtful": bool(doubt_about(finding)),
        **_find_returns(context),
    }


def _find_returns(context: StoryContext) -> StoryFacts:
    ids = {finding.id for finding in context.group}
    of_nodes = (step for step in context.incident.milestones if step.is_recovery and not step.guest)
    returns = [step for step in of_nodes if step.finding.id in ids]
    end = describe_end(context.index, context.group)
    return {
        "booted": _reached_by_all(context, [step for step in returns if step.is_boot]),
        "rejoined": _reached_by_all(context, [step for step in returns if not step.is_boot]),
        "recovered": StoryFact(evidence=end.evidence, at=end.at) if end else None,
    }


def _reached_by_all(context: StoryContext, steps: Sequence[Milestone]) -> StoryFact | None:
    """Return when the last node reached a step, unless one of the failures was not followed by it."""
    reached = {(step.finding.id, step.node) for step in steps}
    if not steps or any((finding.id, node) not in reached for finding in context.group for node in finding.nodes):
        return None
    last = max(steps, key=lambda step: step.at)
    return StoryFact(evidence=(last.line,), at=time_of_last([step.at for step in steps]))
