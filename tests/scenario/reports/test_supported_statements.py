"""A statement or step names only what the bundle shows."""

from pathlib import Path

from support.checks.case_facts import missing_from, whole_story
from support.shared_cases import shared_case

EPISODES = Path(__file__).parents[2] / "drills/episodes"


def episode(name):
    return shared_case(EPISODES / name / "cluster.tgz")


def advice_of(case, rule):
    return " ".join(remedy.text for finding in case.findings if finding.rule == rule for remedy in finding.remedies)


def test_the_schedule_at_the_collection_does_not_describe_an_earlier_failover():
    story = whole_story(episode("customers-2/13-weekly-replica-started-manually"))
    assert missing_from(story, "last sync", "every 2 min") == ["every 2 min"]


def test_a_rule_that_drops_connections_is_not_said_to_reject_them():
    case = episode("customers-2/26-firewall-lockout")
    assert missing_from(case.summary.headline + whole_story(case), "blocked the connections", "reject") == ["reject"]
