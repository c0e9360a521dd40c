"""A brief shows goals and remedies without their steps or commands, so each must be of use alone."""

import re

from pveforensics.rulepack import load_pack
from pveforensics.rulepack.errors import error_meanings
from pveforensics.rulepack.procedures import FACT

PACK = load_pack(examples=False)

ONE_PER_CLUSTER = {
    "ceph-paused",
    "ha-without-master",
}
"""The object of these repairs has no other name than the one in their goals."""

SAYS_NOTHING = re.compile(
    r"Find out why \S+ (does|do) not start|Restore the Proxmox VE services|Review the complete|the affected (VM|guest)\b"
    r"|Run the (backup|task) again once|this failure"
)
LOG_OF_NODE = re.compile(r"\b(journal|kernel log|corosync log|log of (chrony|the time service))\b")
ELSEWHERE = re.compile(r"\bpeer\b|qnetd|\bBMC\b|\bSMART\b|\ball nodes\b")
"""Such evidence is on another machine than the node of the finding, or is more than a log."""


def goals_of(procedure):
    return filter(None, (procedure.goal, procedure.goal_many, *(goal.text for goal in procedure.goal_when)))


def test_every_goal_names_its_object():
    named = (procedure for procedure in PACK.procedures if procedure.id not in ONE_PER_CLUSTER)
    assert [goal for procedure in named for goal in goals_of(procedure) if not FACT.search(goal)] == []


def test_the_checks_for_an_unexplained_failure_name_their_node():
    general = (rule for rule in PACK.rules if rule.id.startswith(("outage-of-", "unrecognized-")))
    on_node = (remedy.text for rule in general for remedy in rule.remedies if remedy.node == "{node}")
    assert [text for text in on_node if "{" not in text] == []


def test_no_advice_is_a_phrase_that_fits_any_failure():
    goals = [goal for procedure in PACK.procedures for goal in goals_of(procedure)]
    remedies = [remedy.text for rule in PACK.rules for remedy in rule.remedies]
    fixes = [fix.text for meaning in error_meanings() for fix in meaning.fix]
    assert list(filter(SAYS_NOTHING.search, (*goals, *remedies, *fixes))) == []


def test_a_repair_that_saves_replicated_data_begins_by_disabling_the_job():
    saving = [procedure for procedure in PACK.procedures if procedure.id.startswith("newer-data-")]
    while_enabled = [goal.text for each in saving for goal in each.goal_when if "enabled_jobs" in str(goal.when)]
    assert while_enabled
    assert all(goal.startswith("Disable replication") for goal in while_enabled)


def test_no_cause_asks_for_a_log_of_the_node_without_declaring_it():
    own = (each for rule in PACK.rules if not isinstance(rule.causes, str) for each in rule.causes)
    shared = (each for question in PACK.questions for each in question.hypotheses)
    undeclared = (each.decided_by for each in (*own, *shared) if not each.asks_for)
    assert [text for text in undeclared if LOG_OF_NODE.search(text) and not ELSEWHERE.search(text)] == []
