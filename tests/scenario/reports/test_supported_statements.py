"""A statement or step names only what the bundle shows."""

from pathlib import Path

import pytest
from support.checks.case_facts import missing_from, whole_story
from support.shared_cases import shared_case

from pveforensics.model.newer_data import NewerData
from pveforensics.summary.newer_data import _describe_fates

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


@pytest.mark.parametrize("newer_data", [NewerData.PRESUMED, NewerData.MAY_BE_GONE, NewerData.ROLLED_BACK])
@pytest.mark.parametrize("blocked", ["yes", "no", "unknown"])
def test_only_a_job_that_can_run_is_said_to_overwrite_data(newer_data, blocked):
    recovery = {"guest": "ct:120", "node_before": "alpha", "maybe_copied_at": ""}
    (text,) = _describe_fates([recovery | {"newer_data": newer_data, "blocked": blocked}])
    assert ("overwrites" in text, "destroys" in text) == (blocked != "yes", blocked == "yes")
